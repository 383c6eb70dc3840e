"""If this fails now equals a replay of the scenario with that failure, and at the start agrees with Design."""

from random import Random

import pytest

from designer.analysis.single_verdicts import verdicts_of
from designer.assessment.effects import single_effects
from designer.assessment.failure_answers import failure_answer
from designer.engine.run import run
from designer.engine.simulation import Simulation
from designer.film.if_fails.cards import outlook_cards
from designer.film.if_fails.outlook import KINDS, Lookout
from designer.film.next_action import next_recovery
from designer.infrastructure.storage.failover_table import DataLoss
from designer.model.scenario import Action, ActionKind, Scenario
from designer.resilience.cluster.outcome import MANUAL, Outcome
from designer.resilience.evaluation.single_failures import left_down, worse_ending
from tests.support.ledger.designs import NAMES, design_named
from tests.support.ledger.stories import seeded_story


def played(design, actions):
    return run(design, Scenario(id="replay", name="replay", sequence=tuple(actions)), checks_invariants=False)


def replayed_answer(design, actions, event):
    """Play everything from the start for each step of the administrator, and read the states."""
    before = played(design, actions) if actions else Simulation(design).timeline()
    actions = [*actions, Action(kind=ActionKind.FAIL, target=event)]
    unattended = timeline = played(design, actions)
    while further := next_recovery(design, timeline):
        actions += further
        timeline = played(design, actions)

    def down_in(state):
        return {vm.id for vm in state.vms if vm.down_since_us is not None}

    later_states = [step.state for step in timeline.steps[len(before.steps) :]]
    stopped = set().union(*map(down_in, later_states))
    stopped |= {vm.id for vm in timeline.end.vms if vm.held_us != before.end.vm(vm.id).held_us}
    stopped -= down_in(before.end)
    returned = stopped - down_in(timeline.end)
    recovery = "manual" if returned & down_in(unattended.end) else "automatic"
    if not returned:
        recovery = "impossible" if stopped else "none"
    down_count = sum(vm.down_since_us is not None and not vm.is_shut_down for vm in timeline.end.vms)
    has_lost = any(result.lost_us != 0 for result in timeline.actions[len(before.actions) :])
    return recovery, down_count, has_lost


@pytest.mark.every_case
@pytest.mark.sweep(every=7)
@pytest.mark.parametrize("seed", range(66))
def test_every_answer_equals_a_replay_with_that_failure(seed):
    story = seeded_story(seed)
    design, actions = story.design, [result.action for result in story.play().actions]
    lookout = Lookout(design)
    for count in sorted({Random(seed).randrange(len(actions)), len(actions)}):
        results = lookout.after(actions[:count]).results

        answers = {result.event: (result.recovery, result.down_count, result.loses_changes) for result in results}

        assert answers == {event: replayed_answer(design, actions[:count], event) for event in answers}, story.command


@pytest.mark.every_case
@pytest.mark.sweep(every=11)
@pytest.mark.parametrize("seed", range(132))
def test_a_branch_goes_on_as_the_run_would_and_leaves_it_alone(seed):
    story = seeded_story(seed)
    actions = [result.action for result in story.play().actions]
    cut = max(place for place, action in enumerate(actions) if action.after_ms is None or not place)
    rest = [*actions[cut:], Action(kind=ActionKind.WAIT, wait_ms=40 * 86_400_000)]  # in which every timer runs out
    simulation = Simulation(story.design)
    simulation.play(*actions[:cut])
    earlier_count = len(simulation.timeline().steps)

    branch = simulation.branch()
    branch.play(*rest)
    simulation.play(*rest)

    whole = played(story.design, [*actions[:cut], *rest])
    assert simulation.timeline().fingerprint == whole.fingerprint
    assert [(step.time_us, step.state) for step in branch.timeline().steps] == [
        (step.time_us, step.state) for step in whole.steps[earlier_count:]
    ]


@pytest.mark.every_case
@pytest.mark.sweep(every=5)
@pytest.mark.parametrize("name", NAMES)
def test_before_the_first_action_it_agrees_with_design(name):
    """Design asks the evaluator, which shares no run with the engine, and gives the worse ending of a race."""
    design = design_named(name)
    lookout = Lookout(design)
    outlook = lookout.designed
    effects = {effect.event: effect for effect in single_effects(design).of()}

    for loss in {result.loss for result in outlook.results}:
        result = max((result for result in outlook.results if result.loss == loss), key=lambda result: result.gravity)
        verdict = worse_ending(verdicts_of(design)((loss,)))
        off = {vm.vm for vm in left_down(verdict) if not vm.started or vm.outcome is Outcome.O} | {*verdict.left_out}
        is_manual = any(vm.started and vm.outcome in MANUAL for vm in verdict.affected)
        loses_data = verdict.data_loss is not DataLoss.NONE or effects[str(loss)].rpo_s > 0

        assert (result.needs_administrator, result.down_count, result.loses_data) == (
            is_manual,
            len(off),
            loses_data,
        ), loss
    for kind, card in zip(KINDS, outlook_cards(lookout, outlook), strict=True):
        in_design = failure_answer(design, kind, single_effects(design).worst_on_card(kind))
        assert (card.text, card.tone) == (in_design.text, in_design.tone)
