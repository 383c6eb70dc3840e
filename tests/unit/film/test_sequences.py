"""The film of a sequence narrates each action by itself, and ends on the final state."""

import random

import pytest

from designer.base.texts import ENGLISH
from designer.drawing.graphics.ink import Role
from designer.drawing.graphics.marks import texts_of
from designer.drawing.graphics.ruler import BundledRuler
from designer.engine.kernel.state import CLUSTER
from designer.engine.simulation import Simulation
from designer.engine.status.run_status import status_of
from designer.film.closeup import has_closeup
from designer.film.film import Film
from designer.film.lateral import compare_with_lateral
from designer.film.status_rows import status_rows
from designer.model.scenario import Action, ActionKind
from tests.support.film_beats import beats_of, narrated_phases
from tests.support.replica import replicated

DESIGN = replicated(product="activecluster")
HOUR_MS = 3_600_000


def act(verb, target="", **arguments):
    return Action(kind=ActionKind(verb), target=target, **arguments)


def played(*actions, design=DESIGN):
    simulation = Simulation(design, checks_invariants=False)
    simulation.play(*actions)
    return simulation.timeline()


def titles(timeline):
    return [ENGLISH.render(beat.title) for beat in beats_of(DESIGN, timeline)]


def test_a_migration_there_and_back_is_two_beats_on_the_whole_design():
    timeline = played(act("migrate", "vm-01", to="s1"), act("migrate", "vm-01", to="p1"))

    assert [title.partition(" in ")[0] for title in titles(timeline)[1:]] == [
        "VM-01 moves to S1",
        "VM-01 moves to P1",
        "All VMs are running on their original servers",
    ]
    assert not has_closeup(timeline)
    assert compare_with_lateral(DESIGN, timeline) is None


@pytest.mark.every_case
def test_a_node_that_is_switched_off_is_not_described_as_a_failure():
    timeline = played(act("drain", "p1"), act("shutdown", "p1"), act("start", "p1"), act("resume", "p1"))

    assert {"P1 is switched off", "P1 is switched on", "P1 leaves maintenance mode"} <= set(titles(timeline))
    assert not [title for title in titles(timeline) if "fail" in title.lower() or "down" in title.split()]
    assert {"failure", "detection", "repair"}.isdisjoint(narrated_phases(DESIGN, timeline))


@pytest.mark.every_case
def test_the_diagram_does_not_call_a_site_failed_that_was_shut_down():
    film = Film(DESIGN, played(act("shutdown", "site-p")), BundledRuler(), ENGLISH)

    frame = film.frame(film.cue_at(film.length_s))

    words = [text.text for item in frame.items for text, _ in texts_of(item.marks)]
    assert words.count("switched off") == 4, "the site, two servers and the array"
    assert not [word for word in words if "failed" in word]


def test_a_wait_takes_the_same_screen_time_however_long_it_is():
    short, long = (beats_of(DESIGN, played(act("wait", wait_ms=time_ms))) for time_ms in (1000, 8 * HOUR_MS))

    assert [beat.length_s for beat in short] == [beat.length_s for beat in long]


@pytest.mark.every_case
def test_the_ending_describes_the_failure_after_a_drain():
    timeline = played(act("drain", "p1"), act("fail", "nodes:site-p+nodes:site-s"))

    assert titles(timeline)[-1] == "All VMs are down"


def test_a_vm_that_was_shut_down_is_counted_as_planned():
    state = played(act("shutdown", "vm-01")).end

    vms, *_ = status_rows(DESIGN, state, status_of(DESIGN, state))

    assert (str(vms.value), vms.role) == (f"{len(DESIGN.vms) - 1} of {len(DESIGN.vms)} running", Role.PENDING)


@pytest.mark.slow
@pytest.mark.parametrize("product", ["storage-replica", "activecluster", "s2d-campus", "srdf-ce"])
@pytest.mark.parametrize("seed", range(3))
def test_any_offered_actions_are_narrated_in_order(product, seed):
    design, choice = replicated(1, 1, product=product), random.Random(seed).choice
    elements = [CLUSTER, *(element.id for element in (*design.nodes, *design.sites, design.vms[0]))]
    simulation = Simulation(design, checks_invariants=False)
    for _ in range(8):
        simulation.play(choice(simulation.rules.offers(simulation.state, choice(elements))).action)
    timeline = simulation.timeline()

    beats = beats_of(design, timeline)

    assert [step for beat in beats for step in beat.steps] == list(range(len(timeline.steps)))
    assert all(ENGLISH.render(beat.title) for beat in beats)
