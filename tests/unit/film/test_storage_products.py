"""Films on today's storage products: their captions, and what the frames show."""

import re

import pytest

from designer.base.texts import ENGLISH
from designer.drawing.graphics.marks import texts_of
from designer.drawing.graphics.ruler import BundledRuler
from designer.engine.run import run
from designer.film.film import Film
from designer.model.scenario import Action, ActionKind, Movement, MovementKind, Scenario
from designer.model.storage.catalogue import (
    ACTIVECLUSTER,
    OFFERED,
    PEER_PERSISTENCE,
    S2D_CAMPUS,
    S2D_STRETCH,
    STORAGE_REPLICA,
)
from designer.model.switch import NetworkLayout
from designer.resilience.evaluation.matrix import row
from tests.support.designs import changed
from tests.support.product_designs import design_on
from tests.support.shipped import sample_project
from tests.support.switched import on_iscsi, switched, team_on_one_switch

WITHOUT_R1 = [product for product in OFFERED if product.words.source != "R1"]


def _film(design, *targets, movement=None):
    actions = tuple(Action(kind=ActionKind.FAIL, target=target, at_ms=60_000 * n) for n, target in enumerate(targets))
    timeline = run(design, Scenario(id="run", name="Run", movement=movement, actions=actions))
    return Film(design, timeline, BundledRuler(), ENGLISH)


def _migration(design):
    return _film(design, movement=Movement(kind=MovementKind.LIVE, vm=design.vms_on("p1")[0].id, to="s1"))


def _shown(film, beat, key=None, share=0.9):
    """The caption and the other texts after this share of a beat, or those of one item."""
    scene = film.captioned(film.cue_at(beat.start_s + share * beat.length_s))
    marks = scene.marks if key is None else scene.by_key[key].marks
    return " | ".join(text.text for text, _ in texts_of(marks)).replace("\u00a0", " ")


def _beat(film, words):
    return next(beat for beat in film.beats if words in ENGLISH.render(beat.title))


@pytest.mark.sweep(every=4)
@pytest.mark.parametrize("product", WITHOUT_R1, ids=lambda product: product.id)
def test_no_frame_uses_the_words_of_srdf(product):
    design = design_on(product, nodes=1)

    for film in (_migration(design), _film(design, "site:site-p")):
        shown = " ".join(_shown(film, beat) for beat in film.beats)

        assert not re.findall(r"\bR[12]\b|swap|Enabler|Partitioned|Failed Over|SyncInProg", shown)


def test_a_vm_that_leaves_its_volume_behind_has_redirected_io():
    film = _migration(design_on(STORAGE_REPLICA))
    shown = _shown(film, _beat(film, "disks are at"))

    assert "redirected I/O via P1" in shown
    assert "Source, writable" in shown
    assert "Destination, not mounted" in shown


def test_a_volume_move_pauses_io_and_then_changes_the_source():
    design = design_on(STORAGE_REPLICA)
    film = _film(design, movement=Movement(kind=MovementKind.MOVE_VOLUME, lun=design.luns[0].id, to="s1"))

    switch = _beat(film, "CSV-01 switches to Array S")
    scenes = [film.frame(film.step_cue(step)) for step in switch.steps]

    assert str(switch.detail).startswith("Disk I/O paused for 5\u00a0s (an assumed figure).")
    assert any("I/O paused" in text.text for scene in scenes for text, _ in texts_of(scene.by_key["array-p"].marks))


def test_a_failed_array_stops_all_vms_and_its_failback_moves_only_volumes():
    design = sample_project("three-variants").design("two-plus-two")
    array = [Action(kind=kind, target="array:array-p") for kind in (ActionKind.FAIL, ActionKind.REPAIR)]
    timeline = run(design, Scenario(id="run", name="Run", sequence=(*array, Action(kind=ActionKind.FAILBACK))))
    film = Film(design, timeline, BundledRuler(), ENGLISH)

    assert _beat(film, "10 VMs stop responding").start_s < _beat(film, "4 volumes switch to Array P").start_s
    assert not [beat for beat in film.beats if re.search("nothing|migrate", str(beat.title))]


def test_separated_arrays_pause_and_one_stops():
    film = _film(design_on(ACTIVECLUSTER), "mediator", "link:link-replication")
    pause = _beat(film, "Access to 4 volumes stalls")

    assert "Mediator: failed" in _shown(film, _beat(film, "Failure: mediator"))
    assert "I/O paused" in _shown(film, pause, "array-p", share=0.6)
    assert "I/O stopped" in _shown(film, pause, "array-s", share=0.6)
    assert "I/O" not in _shown(film, film.beats[-1], "array-p")


def test_the_loss_of_the_preferred_site_names_the_array_that_continues():
    film = _film(design_on(ACTIVECLUSTER), "site:site-p")

    assert "Only Array S now serves the data of 4 volumes" in _shown(film, _beat(film, "no longer copied"))


def test_a_vm_beside_a_standby_array_writes_to_the_other_site():
    film = _migration(design_on(PEER_PERSISTENCE))

    assert "I/O to the other site" not in _shown(film, film.beats[0])
    assert "I/O to the other site" in _shown(film, _beat(film, "cleans up"))


def test_a_pool_shows_its_failed_drive_and_the_progress_of_the_repair():
    design = design_on(S2D_CAMPUS)
    film = _film(design, "drive:p1")
    repair = _beat(film, "on P1 are complete again")

    assert re.search("repair [1-9]. %", _shown(film, repair, "pool", share=0.3))
    assert "1 drive failed" in _shown(film, repair, "p1")
    assert "repair" not in _shown(film, film.beats[-1], "pool")


def test_a_lost_node_degrades_only_the_pool_of_its_site():
    film = _film(design_on(S2D_STRETCH), "node:p1")

    assert "degraded" in _shown(film, film.beats[-1], "pool-p")
    assert "2 copies" in _shown(film, film.beats[-1], "pool-s")


def test_the_close_up_of_a_stretch_cluster_shows_both_pools():
    film = _migration(design_on(S2D_STRETCH))
    beat = _beat(film, "disks are at")

    assert "Source, writable" in _shown(film, beat, "lun-01:site-p")
    assert "Pool S" in _shown(film, beat, "pool-s")


@pytest.mark.sweep(every=3)
@pytest.mark.parametrize("product", ["activecluster", "storage-replica"])
@pytest.mark.parametrize(
    "event", ["path:site-p", "fabric:site-p", "fabric-shared:site-p", "array:array-p", "link:{path}~loss=1"]
)
def test_nothing_speaks_of_fibre_channel_on_iscsi(product, event):
    design = on_iscsi(product, nodes=(1, 1))
    event = event.format(path=design.san_links[0].id)
    film, judged = _film(design, event), row(design, event)
    steps = [text for step in film.timeline.steps for text in (step.text, step.why, step.otherwise)]
    sentence = " ".join(map(str, (judged.title, judged.verdict.reason, *steps)))
    shown = " ".join(_shown(film, beat) for beat in film.beats)

    assert re.findall(r"Fibre|\bFC\b|HBA|WWPN|[Ff]abric", sentence + shown) == []


@pytest.mark.every_case
def test_a_virtual_switch_without_links_is_narrated_before_the_migration():
    design = team_on_one_switch(switched(layout=NetworkLayout.SEPARATE_STORAGE), "p1")
    film = _film(design, "switch:switch-p-a")
    shown = [_shown(film, beat) for beat in film.beats]

    assert "Users can no longer reach VM-01 on P1" in shown[2]
    assert "The cluster checks that VM-01 can move" in shown[3]


@pytest.mark.slow
def test_the_caption_counts_as_many_redirected_vms_as_the_picture():
    design = sample_project("three-variants").design("two-plus-one")
    actions = Action(kind=ActionKind.DRAIN, target="p1"), Action(kind=ActionKind.FAIL, target="node:p2")
    film = Film(design, run(design, Scenario(id="run", name="Run", sequence=actions)), BundledRuler(), ENGLISH)

    shown = _shown(film, _beat(film, "disks are at"))

    assert "10 VMs run at Kolín, but their disks are at Praha" in shown
    assert "redirected I/O · 10 VMs" in shown


@pytest.mark.slow
def test_a_vm_that_returns_to_its_volume_is_not_drawn_with_its_former_carrier():
    design = changed(design_on(STORAGE_REPLICA), "vms", "vm-01", node="s1")
    film = _film(design, movement=Movement(kind=MovementKind.LIVE, vm="vm-01", to="p1"))
    handover = film.beats.index(_beat(film, "hands"))

    assert all("redirected I/O via P1" in _shown(film, beat) for beat in film.beats[:handover])
    assert not any("I/O via" in _shown(film, beat) for beat in film.beats[handover:])
