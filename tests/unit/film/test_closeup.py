"""The close-up of a migration shows the engine's state without captions."""

from functools import cache
from itertools import combinations, pairwise

import pytest

from designer.assets.translations import translator
from designer.base.texts import ENGLISH, Translator
from designer.base.units import duration_text
from designer.drawing.graphics.ink import Role
from designer.drawing.graphics.marks import Path, text_bounds, texts_of
from designer.drawing.graphics.ruler import BundledRuler
from designer.drawing.graphics.scene import Scene
from designer.engine.kernel.state import Act, VmCondition
from designer.engine.run import run
from designer.film.beat import Cue
from designer.film.closeup import has_closeup
from designer.film.closeup_layout import single_migration
from designer.film.closeup_luns import ACTIVE_PATH
from designer.film.closeup_memory import PageState, memory_maps, round_volumes
from designer.film.film import Film
from designer.model.array import ReplicationTechnology
from designer.model.design import Design
from designer.model.era import Era
from designer.model.scenario import Action, Movement, MovementKind, Scenario
from designer.model.workload import FurtherResource
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from tests.support.designs import changed, changed_all, sound
from tests.support.plain_texts import words
from tests.support.sample_projects import article
from tests.support.scripts import fails

RESOURCES = ("Virtual Machine", "Virtual Machine Configuration", "Physical Disk", "Cluster Enabler")


@cache
def article_design() -> Design:
    return next(design for design in article().designs if design.id == "two-plus-one")


def film_of(
    design: Design, to: str = "s1", *actions: Action, kind=MovementKind.LIVE, language: Translator = ENGLISH
) -> Film:
    scenario = Scenario(id="move", name="Move", movement=Movement(kind=kind, vm="vm-01", to=to), actions=actions)
    return Film(design, run(design, scenario), BundledRuler(), language)


def frames(film: Film) -> list[Scene]:
    """The opening frame, then the frame at the end of each step."""
    cues = (Cue(0, -1, 0), *(film.step_cue(step) for step in range(len(film.timeline.steps))))
    return [film.frame(cue) for cue in cues]


def changes(values: list) -> list:
    return [values[0], *(after for before, after in pairwise(values) if after != before)]


def step_of(film: Film, act: Act) -> int:
    procedures = (step.state.procedure_of("vm-01") for step in film.timeline.steps)
    return next(index for index, found in enumerate(procedures) if found and found.stage and found.stage.act is act)


def arrow_direction(scene: Scene) -> str:
    line, *heads = scene.by_key["lun-01:replication"].marks
    if len(heads) != 1:
        return "both" if heads else "none"
    return "right" if line.curve.coordinates[-2] > line.curve.coordinates[0] else "left"


def lit_paths(scene: Scene) -> list[str]:
    return [
        item.key
        for item in scene.items
        if item.key.startswith("san-") and isinstance(item.marks[0], Path) and item.marks[0].stroke == ACTIVE_PATH
    ]


def with_technology(technology: ReplicationTechnology, **more: object) -> Design:
    design = changed_all(build(Blueprint(2, 2, vms=2, era=Era.W2019)), "luns", technology=technology, **more)
    return changed_all(design, "groups", cluster_enabler_resource=False)


def crowded() -> Design:
    design = build(Blueprint(8, 7, WitnessPlace.THIRD, vms=3))
    design = changed(changed_all(design, "vms", luns=()), "vms", "vm-01", luns=("lun-01", "lun-02", "lun-03"))
    further = (FurtherResource(id="ip", name="IP address"), FurtherResource(id="agent", name="Backup agent " * 6))
    design = changed(design, "groups", design.groups[0].id, further_resources=further)
    for collection in ("sites", "nodes", "arrays", "luns", "vms", "networks", "network_links"):
        design = changed_all(design, collection, name="A very long name from Žďár nad Sázavou, second floor")
    return design


@pytest.mark.every_case
def test_every_step_changes_the_picture():
    shown = frames(film_of(article_design()))
    assert all(before.marks != after.marks for before, after in pairwise(shown))


@pytest.mark.every_case
def test_the_opening_is_the_healthy_start():
    opening = frames(film_of(article_design()))[0]
    assert [words(opening, f"resource:{name}")[-1] for name in RESOURCES] == ["Online"] * 4
    assert words(opening, "outage") + words(opening, "outage:name") == ["0 s", "paused so far"]
    assert words(opening, "network:label") == ["Live Migration · 1 Gbit/s", "over LAN"]
    assert words(opening, "p2")[0] == "P2"


@pytest.mark.every_case
def test_resources_go_offline_top_down_and_come_online_bottom_up():
    shown = frames(film_of(article_design()))
    tops = [shown[0].by_key[f"resource:{name}"].bounds.y for name in RESOURCES]
    assert tops == sorted(tops)
    rows = [(name, words(scene, f"resource:{name}")) for scene in shown for name in RESOURCES]
    pending = changes([(name, row[-1]) for name, row in rows if row[-1] in {"Going offline", "Coming online"}])
    assert pending == [
        *((name, "Going offline") for name in RESOURCES),
        *((name, "Coming online") for name in reversed(RESOURCES)),
    ]


@pytest.mark.every_case
def test_the_vm_is_not_shown_as_online_during_the_blackout():
    film = film_of(article_design())
    steps = enumerate(film.timeline.steps)
    paused = [at for at, step in steps if step.state.vm("vm-01").condition is VmCondition.PAUSED]

    states = {words(film.frame(film.step_cue(at)), f"resource:{RESOURCES[0]}")[-1] for at in paused}

    assert "Paused" in states
    assert "Online" not in states


@pytest.mark.every_case
def test_the_roles_swap_and_the_arrow_turns_while_cluster_enabler_comes_online():
    shown = frames(film_of(article_design()))
    sides = [(words(scene, "lun-01:site-p")[1], words(scene, "lun-01:site-s")[1]) for scene in shown]
    assert changes(sides) == [
        ("source (R1), writable", "copy (R2), read-only"),
        ("source (R1), read-only", "copy (R2), writable"),
        ("copy (R2), read-only", "source (R1), writable"),
    ]
    assert changes([arrow_direction(scene) for scene in shown]) == ["right", "none", "left"]
    assert changes([lit_paths(scene) for scene in shown]) == [["san-p1"], [], ["san-s1"]]
    swapping = [scene for scene in shown if "swapping R1 and R2" in words(scene, "mirroring")]
    assert {words(scene, "resource:Cluster Enabler")[-1] for scene in swapping} == {"Coming online"}
    assert not [text for scene in shown for text, _ in texts_of(scene.marks) if "Failed" in text.text]


@pytest.mark.every_case
def test_the_elapsed_time_runs_through_the_copy_and_the_blackout_ends_at_that_of_the_run():
    """The first round sends 28,800 MiB over 1 Gbit/s, which takes more than four minutes."""
    film = film_of(article_design())
    copied, last = film.frame(film.step_cue(step_of(film, Act.SEND))), frames(film)[-1]
    minutes, unit = words(copied, "elapsed")[0].split()[1:]

    assert (4 < float(minutes) < 5, unit) == (True, "min")
    assert words(copied, "outage") == ["0 s"]
    assert words(last, "outage") == [f"{film.timeline.blackout_us / 1e6:.1f} s"]


def test_a_drain_is_no_closeup_and_has_both_clocks_too():
    design = build(Blueprint(2, 1, vms=4))
    scenario = Scenario(id="drain", name="Drain", movement=Movement(kind=MovementKind.DRAIN, node="p1"))
    film = Film(design, run(design, scenario), BundledRuler(), ENGLISH)
    first, last = (film.frame(film.cue_at(screen_s)) for screen_s in (0, film.length_s))

    assert not film.is_closeup
    assert words(first, "overview:clock") == ["elapsed", "0 s", "blackout", "0 s"]
    assert words(last, "overview:clock")[3].split() == str(duration_text(film.timeline.blackout_us)).split()


@pytest.mark.every_case
def test_the_filled_drum_changes_sides_with_the_writable_copy():
    def filled(scene: Scene) -> list[str]:
        cards = {key: scene.by_key[key].marks for key in ("array-p", "array-s")}
        return [key for key in cards if any(getattr(mark, "fill", None) is Role.REPLICATION for mark in cards[key])]

    assert changes([filled(scene) for scene in frames(film_of(article_design()))]) == [["array-p"], ["array-s"]]


def test_dirty_pages_follow_the_rounds():
    """Rounds 2 and 3 send 4,330 and 754 of 28,800 MiB, which is 14.4 and 2.5 of 96 pages."""
    film = film_of(article_design())
    timeline, migration = film.timeline, single_migration(film.timeline)
    first = step_of(film, Act.SEND)
    counts = []
    for step in timeline.steps[first : first + 3]:
        maps = memory_maps(migration, step.state, step.end_us, round_volumes(timeline, migration))
        counts.append((maps["p1"].pages.count(PageState.DIRTY), maps["s1"].pages.count(PageState.CURRENT)))
    assert counts == [(15, 81), (3, 93), (1, 95)]


def test_the_card_travels_and_pages_flow_unless_motion_is_reduced():
    film = film_of(article_design())
    owner, sending = film.step_cue(step_of(film, Act.OWNER)), film.step_cue(step_of(film, Act.SEND))
    cues = [Cue(owner.beat, owner.step, owner.time_us, progress) for progress in (0.0, 0.5, 1.0)]
    lefts = [film.frame(cue).by_key["vm"].bounds.x for cue in cues]
    assert lefts[0] < lefts[1] < lefts[2]
    assert all(film.frame(cue, reduced_motion=True) == film.frame(owner) for cue in cues)
    assert "network:flow" in film.frame(sending).by_key
    assert "network:flow" not in film.frame(sending, reduced_motion=True).by_key


@pytest.mark.every_case
def test_within_a_site_the_roles_stay():
    shown = frames(film_of(article_design(), "p2"))
    assert {words(scene, "lun-01:site-p")[1] for scene in shown} == {"source (R1), writable"}
    assert {arrow_direction(scene) for scene in shown} == {"right"}
    assert changes([lit_paths(scene) for scene in shown]) == [["san-p1"], [], ["san-p2"]]


@pytest.mark.every_case
def test_a_migration_from_the_secondary_site_keeps_the_sites_in_place():
    shown = frames(film_of(from_secondary(), "p1"))
    assert shown[0].by_key["site-p"].bounds.x < shown[0].by_key["site-s"].bounds.x
    assert changes([arrow_direction(scene) for scene in shown]) == ["left", "none", "right"]


def from_secondary() -> Design:
    design = changed(sound(), "vms", "vm-01", node="s1")
    lun = design.lun("lun-01")
    return changed(design, "luns", lun.id, r1=lun.r2, r2=lun.r1)


@pytest.mark.every_case
@pytest.mark.parametrize(
    ("technology", "directions"),
    [(ReplicationTechnology.VPLEX_METRO, ["both"]), (ReplicationTechnology.STORAGE_REPLICA, ["right", "none", "left"])],
)
def test_other_replication_has_no_r1_or_r2(technology, directions):
    shown = frames(film_of(with_technology(technology)))
    assert changes([arrow_direction(scene) for scene in shown]) == directions
    assert not [text for scene in shown for text, _ in texts_of(scene.marks) if "R1" in text.text or "R2" in text.text]


@pytest.mark.parametrize(
    ("target", "key"), [("node:s1", "s1"), ("array:array-s", "array-s"), ("link:link-lan", "network:label")]
)
def test_a_fault_is_shown_where_it_strikes(target, key):
    shown = frames(film_of(article_design(), "s1", fails(target, 100)))
    assert "failed" not in " ".join(words(shown[0], key))
    assert "failed" in " ".join(words(shown[-1], key))


@pytest.mark.every_case
def test_a_rollback_brings_the_stack_online_on_the_source():
    shown = frames(film_of(article_design(), "s1", fails(f"link:{article_design().replication_links[0].id}", 307.3)))
    assert "Offline" in {words(scene, "resource:Virtual Machine")[-1] for scene in shown}
    assert words(shown[-1], "resource:Virtual Machine") == ["Virtual Machine", "Online"]
    assert lit_paths(shown[-1]) == ["san-p1"]
    assert arrow_direction(shown[-1]) != "left"


@pytest.mark.every_case
def test_a_restart_on_the_source_counts_as_downtime():
    last = frames(film_of(article_design(), "s1", fails("node:s1", 313)))[-1]
    assert words(last, "outage:name") == ["downtime so far"]


@pytest.mark.parametrize("target", ["node:p2", "site:site-s"])
def test_no_closeup_when_more_than_the_migration_is_at_stake(target):
    assert not has_closeup(film_of(article_design(), "s1", fails(target, 100)).timeline)


CASES = {
    "quick": lambda language: film_of(sound(), kind=MovementKind.QUICK, language=language),
    "planned": lambda language: film_of(sound(), kind=MovementKind.MOVE, language=language),
    "crowded": lambda language: film_of(crowded(), language=language),
    "local": lambda language: film_of(from_secondary(), "s2", language=language),
    "csv": lambda language: film_of(with_technology(ReplicationTechnology.VPLEX_METRO, csv=True), language=language),
    "replica": lambda language: film_of(with_technology(ReplicationTechnology.STORAGE_REPLICA), language=language),
}


@pytest.mark.sweep(every=7)
@pytest.mark.parametrize("case", CASES)
@pytest.mark.parametrize("language", ["en", "cs"])
def test_frames_stay_within_bounds_and_texts_apart(case, language):
    film = CASES[case](translator(language))
    assert has_closeup(film.timeline)
    for scene in frames(film):
        assert film.bounds.contains(scene.bounds)
        assert len(scene.by_key) == len(scene.items)
        boxes = [(text.text, transform.apply_to_rect(text_bounds(text))) for text, transform in texts_of(scene.marks)]
        assert not [(a, b) for (a, first), (b, second) in combinations(boxes, 2) if first.overlaps(second)]


def test_a_node_beside_the_close_up_keeps_its_name():
    design = article_design()
    renamed = tuple(node.evolve(name="FRA-HV-02") if node.id == "p2" else node for node in design.nodes)
    film = film_of(design.evolve(nodes=renamed))

    card = film.frame(film.step_cue(0)).by_key["p2"]

    assert "FRA-HV-02" in [text.text for text, _ in texts_of(card.marks)]
