"""Each card of If this fails now, and each lane, is held against playing the whole scenario with that failure.

For other seeds, set ``CARD_SEEDS`` to the first and their number: ``CARD_SEEDS="100 500" pytest THIS_FILE``.
"""

import os
from dataclasses import dataclass
from functools import cache
from random import Random

import pytest

from designer.drawing.graphics.ink import Role
from designer.engine.run import run
from designer.engine.simulation import Simulation
from designer.film.if_fails.cards import outlook_cards
from designer.film.if_fails.outlook import Lookout
from designer.film.lanes import vm_lane
from designer.film.next_action import next_recovery
from designer.model.array import ReplicationMode
from designer.model.scenario import Action, ActionKind, Scenario
from tests.support.ledger.designs import design_named
from tests.support.ledger.stories import seeded_story, written_story

FIRST, COUNT = map(int, os.environ.get("CARD_SEEDS", "0 33").split())
SEEDS = range(FIRST, FIRST + COUNT)
WRITING = Action(kind=ActionKind.WAIT, wait_ms=1000)
"""A copy that can lag loses nothing until the VMs have written something."""


@dataclass(frozen=True)
class Played:
    """What has happened from a failure until the administrator has done all that needs no repair."""

    stopped: set[str]
    down: set[str]
    redirected: set[str]
    has_lost: bool
    switches_async_volume: bool
    """The failover table allows for seconds of lost data then, even with both arrays connected."""
    has_forced_quorum: bool
    is_manual: bool
    moved_before: set[str]


def timeline_of(design, actions):
    if not actions:
        return Simulation(design).timeline()
    return run(design, Scenario(id="replay", name="replay", sequence=tuple(actions)), checks_invariants=False)


def down_in(state):
    return {vm.id for vm in state.vms if vm.down_since_us is not None}


def play(design, actions, event=None):
    before = timeline_of(design, actions)
    actions = [*actions, Action(kind=ActionKind.FAIL, target=event)] if event else [*actions]
    unattended = timeline = timeline_of(design, actions)
    while further := next_recovery(design, timeline):
        actions += further
        timeline = timeline_of(design, actions)

    start, end = before.end, timeline.end
    stopped = set().union(*(down_in(step.state) for step in timeline.steps[len(before.steps) :]))
    stopped |= {vm.id for vm in end.vms if vm.held_us != start.vm(vm.id).held_us}
    stopped -= down_in(start)
    results = timeline.actions[len(before.actions) :]
    return Played(
        stopped=stopped,
        down=down_in(end) - set(timeline.shut_down),
        redirected={vm.id for vm in end.vms if vm.through and not start.vm(vm.id).through} - down_in(start),
        has_lost=any(result.lost_us != 0 for result in results),
        switches_async_volume=any(
            pair.writable != start.pair(pair.id).writable and design.lun(pair.id).mode is ReplicationMode.ASYNC
            for pair in end.pairs
        ),
        has_forced_quorum=any(result.action.target.startswith("quorum:") for result in results),
        is_manual=bool((stopped & down_in(unattended.end)) - down_in(end)),
        moved_before={vm.id for vm in start.vms if vm.node != design.vm(vm.id).node},
    )


@cache
def healthy_failures(design_name):
    """Return every single failure of the healthy design, as played, by its kind."""
    design = design_named(design_name)
    by_kind = {}
    for result in Lookout(design).designed.results:
        by_kind.setdefault(result.kind, []).append(play(design, [WRITING], result.event))
    return by_kind


def untruths_of_card(design, actions, card, played, anyway):
    label, note = str(card.text), str(card.note or "")
    adds_loss = played.has_lost and not anyway.has_lost
    can_destroy_copy = card.event.startswith(("site:", "array:", "drive:"))
    if label in {"No impact", "No further impact"}:
        needs_more = played.has_forced_quorum and not anyway.has_forced_quorum and played.down != anyway.down
        if note or played.stopped or played.redirected or adds_loss or needs_more or played.down - anyway.down:
            yield "has an impact"
    if label == "No impact" and (played.down or played.has_lost):
        yield "is silent about the VMs that are down"
    if adds_loss and "lost" not in note and label != "Restore from backup":
        yield "is silent about lost changes"
    if "recent data is lost" in note and not played.has_lost:
        yield "claims lost changes"
    can_lose = can_destroy_copy or played.switches_async_volume
    if "may be lost" in note and not can_lose and not play(design, [*actions, WRITING], card.event).has_lost:
        yield "claims that data may be lost"
    if "lost" in note and anyway.has_lost and not (played.stopped or can_destroy_copy):
        yield "is charged with the loss of the recovery"


def is_worse(played, healthy, vm_count):
    most_down = max(len(other.down) for other in healthy)
    is_newly_manual = played.is_manual and not any(other.is_manual or other.down for other in healthy)
    is_newly_lossy = played.has_lost and not any(other.has_lost or other.down for other in healthy)
    are_few_and_moved = played.stopped <= played.moved_before and len(played.stopped) <= max(1, vm_count / 10)
    is_newly_stopping = not are_few_and_moved and not any(other.stopped for other in healthy)
    return len(played.down) > most_down or is_newly_manual or is_newly_lossy or is_newly_stopping


@pytest.mark.every_case
@pytest.mark.sweep(every=7)
@pytest.mark.parametrize("seed", SEEDS)
def test_each_card_says_what_playing_its_failure_gives(seed):
    story = seeded_story(seed)

    check_cards(story, Random(seed).randint(1, len(story.lines)))


@pytest.mark.every_case
@pytest.mark.parametrize(
    ("design_name", "text"),
    [
        ("iscsi", "evacuate site-p; fail link:link-lan+link:link-lan-b"),
        ("article", "migrate vm-01 s1; migrate vm-02 s1"),
        ("article", "fail site:site-p; repair quorum:s1; repair promote:lun-01/array-s; repair site:site-p"),
    ],
)
def test_so_it_does_in_states_that_few_seeds_reach(design_name, text):
    story = written_story(design_name, text)

    check_cards(story, len(story.lines))


def check_cards(story, action_count):
    design, actions = story.design, [result.action for result in story.play().actions[:action_count]]
    lookout = Lookout(design)
    outlook = lookout.after(actions)
    kinds = {result.event: result.kind for result in outlook.results}
    anyway = play(design, actions)

    untruths = []
    for card in outlook_cards(lookout, outlook):
        if not card.event:
            continue
        played = play(design, actions, card.event)
        found = list(untruths_of_card(design, actions, card, played, anyway))
        healthy = healthy_failures(story.design_name)[kinds[card.event]]
        if not outlook.worse and is_worse(played, healthy, len(design.vms)):
            found.append("is worse, but protection is as designed")
        untruths += (f"{card.event}: “{card.text}, {card.note}” {untruth}" for untruth in found)

    assert not untruths, f"after {len(actions)} actions of: {story.command}"


@pytest.mark.every_case
@pytest.mark.sweep(every=7)
@pytest.mark.parametrize("seed", SEEDS)
def test_an_outage_begins_in_the_lane_under_a_line_that_has_one(seed):
    story = seeded_story(seed)
    timeline = story.play()

    for part in vm_lane(timeline):
        if part.role is not Role.ONLINE:
            above = [result for result in timeline.actions if part.step in result.steps]
            assert any(result.outage_us or result.vms_down for result in above), story.command
