"""Write a sequence as ``--do`` takes it, and operate a simulation at random."""

from random import Random

from designer.engine.kernel.state import CLUSTER
from designer.engine.kernel.step_kind import StepKind
from designer.engine.run import run
from designer.engine.simulation import Simulation, rules_for
from designer.model.design import Design
from designer.model.scenario import EVERY_MOVEMENT, Action, ActionKind, Scenario

_REFUSALS = {
    StepKind.ACTION_REFUSED,
    StepKind.MOVE_REFUSED,
    StepKind.DRAIN_REFUSED,
    StepKind.VOLUME_MOVE_REFUSED,
    StepKind.FORCED_QUORUM_REFUSED,
}
_WAITS_MS = (1000, 60_000, 1_200_000, 28_800_000)


def do(line):
    """The action of a line such as ``migrate vm-01 s1``, ``fail node:p1@20`` or ``wait 600``; times are seconds."""
    line, _, after_s = line.partition("@")
    verb, *words = line.split()
    if verb == "wait":
        fields = {"wait_ms": round(float(words[0]) * 1000)}
    elif verb == "vote":
        fields = {"target": words[0], "vote": int(words[1])}
    elif verb == "cancel":
        fields = {"target": words[0] if words else EVERY_MOVEMENT}
    else:
        fields = dict(zip(("target", "to"), words, strict=False))
    return Action(kind=ActionKind(verb), after_ms=round(float(after_s) * 1000) if after_s else None, **fields)


def sequence(*lines):
    return Scenario(id="test", name="test", sequence=tuple(map(do, lines)))


def played(design, *lines):
    """The run of these lines, which must violate no invariant."""
    timeline = run(design, sequence(*lines))
    assert timeline.violations == ()
    return timeline


def operate_at_random(design: Design, chance: Random, count: int, first: tuple[Action, ...] = ()) -> Simulation:
    """After the ``first``, take ``count`` offered actions, a third of them in the middle of the one before."""
    simulation, rules = Simulation(design), rules_for(design)
    simulation.play(*first)
    for _ in range(count):
        state, start = simulation.state, {}
        if simulation.results and chance.random() < 1 / 3:
            state, start = _moment_in_last_action(simulation, chance)
        action = _offered_action(design, rules, state, chance).evolve(**start)
        (result,) = simulation.play(action)
        assert result.refusal is None, f"{written(simulation)}: {result.refusal}"
    return simulation


def _moment_in_last_action(simulation, chance):
    """A state on the way, and the fields of an action that is injected there."""
    last, timeline = simulation.results[-1], simulation.timeline()
    earliest_us = last.start_us
    steps = [timeline.steps[index] for index in last.steps]
    time_us = chance.choice([earliest_us, *(step.time_us + chance.choice((0, 700_000)) for step in steps)])
    after_ms = (min(time_us, last.end_us) - earliest_us) // 1000
    # Not every change of the state has a step, so the state is taken from a run that stops at this moment.
    start = {"after_ms": after_ms, "injected": True}
    probe = Action(kind=ActionKind.WAIT, wait_ms=0, **start)
    probed = run(simulation.design, Scenario(id="probe", name="probe", sequence=(*simulation.actions, probe)))
    return probed.steps[probed.actions[-1].steps.start].state, start


def _offered_action(design, rules, state, chance):
    """Each kind of action is as likely as any other, however many elements offer it."""
    by_kind = {}
    for element_id in (CLUSTER, *design.by_id):
        for offer in rules.offers(state, element_id):
            if offer.refusal is None:
                by_kind.setdefault(offer.action.kind, []).append(offer.action)
    action = chance.choice(by_kind[chance.choice(sorted(by_kind))])
    return action.evolve(wait_ms=chance.choice(_WAITS_MS)) if action.kind is ActionKind.WAIT else action


def written(simulation):
    return "; ".join(
        action.command if action.after_ms is None else f"{action.command}@{action.after_ms / 1000}"
        for action in simulation.actions
    )


def broken_promises(simulation: Simulation) -> list[str]:
    """What a run of offered actions must never show."""
    timeline = simulation.timeline()
    whole = run(simulation.design, Scenario(id="whole", name="whole", sequence=simulation.actions))
    broken = [f"{violation.promise} at step {violation.step}" for violation in timeline.violations]
    if whole != timeline:
        broken.append("continuing differs from replaying")
    for result in timeline.actions:
        is_cancel = result.action.kind is ActionKind.CANCEL  # a cancelled volume move has the same kind of step
        if result.steps and not is_cancel and timeline.steps[result.steps.start].kind in _REFUSALS:
            broken.append(f"{result.action.command}: {timeline.steps[result.steps.start].text}")
    if list(timeline.times_us) != sorted(timeline.times_us) or max(timeline.times_us, default=0) > timeline.total_us:
        broken.append("steps out of time")
    if any(node.is_stopping for node in timeline.end.nodes):
        broken.append("a shutdown never ends")
    return broken
