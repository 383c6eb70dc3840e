"""The course of one event in each variant: how many VMs run when, and the ending in the words of the assessment."""

from collections.abc import Callable, Sequence
from copy import replace
from math import inf

from msgspec import Struct

from designer.analysis.single_verdicts import verdicts_of
from designer.assessment.effect import Effect
from designer.assessment.effects import FailureKind, effect_of, single_effects
from designer.assessment.failure_answers import failure_answer, kept_data_note
from designer.assessment.outcome_words import Judgement, joined
from designer.assessment.worst_case import WorstCase
from designer.base.errors import DesignerError, UnknownElement
from designer.base.texts import Message, msg, with_aside
from designer.base.units import microseconds
from designer.engine.kernel.timeline import Timeline
from designer.engine.run import PlayedScenario, run
from designer.engine.scripted_failover import with_failover
from designer.engine.sequence.timed_form import as_sequence, single_failure
from designer.engine.status.ending import ending_of
from designer.engine.status.run_kind import displayed_outcome, is_single_move, recovery_step, single_move_of_vm
from designer.film.joint.counterparts import counterpart, scenario_counterpart
from designer.film.joint.events import JointEvent, failure_name
from designer.film.joint.run_counts import counts_of_run
from designer.film.joint.scenario_course import as_spared, scenario_course
from designer.film.joint.shared_failure import shared_failure
from designer.film.joint.variant_course import Journey, VariantCourse
from designer.film.next_action import next_recovery
from designer.model.design import Design
from designer.model.scenario import MOVEMENT_KINDS, ActionKind, Scenario
from designer.resilience.cluster.condition import at_start
from designer.resilience.cluster.fault_syntax import Instant, Loss, LossKind, parse_target
from designer.resilience.evaluation.verdict import evaluate_in_turn

_BY_HAND = {
    LossKind.QUORUM: msg("An administrator forces quorum"),
    LossKind.PROMOTE: msg("An administrator promotes the replicas"),
    LossKind.FAILOVER: msg("An administrator starts the replicas"),
    LossKind.VM: msg("An administrator starts the VMs"),
}
_DOES_NOT_APPLY = msg("This event does not apply to this variant.")


class JointCourses(Struct, frozen=True):
    title: Message
    courses: tuple[VariantCourse, ...]

    @property
    def is_playable(self) -> bool:
        return any(course.counts for course in self.courses)

    @property
    def is_scenario(self) -> bool:
        """Whether the variants play a whole scenario, line by line, and not one failure or move."""
        return any(course.lines for course in self.courses)

    @property
    def end_us(self) -> int:
        """When the last variant has settled; a minute where nothing changes after the event."""
        return max((course.settled_us for course in self.courses), default=0) or microseconds(60)


_Play = Callable[[Design, Scenario], PlayedScenario]


def _play_as_written(design: Design, scenario: Scenario) -> PlayedScenario:
    return PlayedScenario(scenario.name, scenario, run(design, scenario, checks_invariants=False))


def joint_courses(
    designs: Sequence[Design],
    event: JointEvent,
    progress: Callable[[float], None] = lambda _share: None,
    play: _Play = _play_as_written,
) -> JointCourses:
    """Run the event in each design. ``progress`` gets the share that is done, and may raise to cancel.

    A generated scenario needs the runbook's ``play_scenario`` as ``play``.
    """
    title = event.title
    if isinstance(event.what, FailureKind):
        target = event.target or _chosen_failure(designs, event.what, progress)
        event = replace(event, target=target)
        if target is not None:
            title = with_aside(title, failure_name(designs, target))
    courses = []
    for number, design in enumerate(designs):
        progress(number / len(designs))
        try:
            courses.append(_course(design, event, designs, play=play))
        except DesignerError as error:
            courses.append(VariantCourse(design, _why_not(design, error, designs)))
    progress(1.0)
    return JointCourses(title, tuple(courses))


def _chosen_failure(designs: Sequence[Design], kind: FailureKind, progress: Callable[[float], None]) -> str | None:
    variants = []
    for design in designs:
        progress(0.0)  # lets the caller cancel
        if _runs_vms(design):
            variants.append((design, single_effects(design)))
    return shared_failure(variants, kind)


def _runs_vms(design: Design) -> bool:
    return len(at_start(design).idle) < len(design.vms)


def _why_not(design: Design, error: DesignerError, designs: Sequence[Design]) -> Message:
    """Say why the event cannot be played in this variant.

    A variant may have the element and still not the failure, such as a node without a pool drive.
    """
    if not isinstance(error, UnknownElement) or not error.subjects:
        return error.message
    if any(subject in design.by_id for subject in error.subjects):
        return _DOES_NOT_APPLY
    names = tuple(_name_elsewhere(subject, designs) for subject in error.subjects)
    return msg("This variant has no {names}.", names=names)


def _name_elsewhere(element: str, designs: Sequence[Design]) -> str:
    """Look up the name of a missing element in the other variants."""
    return next((design.name_of(element) for design in designs if element in design.by_id), element)


def _course(design: Design, event: JointEvent, designs: Sequence[Design], *, play: _Play) -> VariantCourse:
    what = event.what
    if own_event := dict(event.own_events).get(design.id):
        course = _course(design, own_event, (design,), play=play)
        is_other_failure = isinstance(own_event.what, str) and own_event.title != event.title
        return replace(course, cause=failure_name((design,), own_event.key)) if is_other_failure else course
    if not _runs_vms(design):
        return VariantCourse(design, msg("VMs cannot run") if design.vms else msg("No VMs yet"))
    if isinstance(what, Scenario):
        return _of_scenario(design, what, designs, play)
    target = event.target if isinstance(what, FailureKind) else what
    if target is None:
        return VariantCourse(design, _DOES_NOT_APPLY)
    own_target = counterpart(target, design, designs)
    instants = parse_target(own_target, design)
    if isinstance(what, FailureKind):
        kind = what
    else:
        is_node = [loss.kind for instant in instants for loss in instant] == [LossKind.NODE]
        kind = FailureKind.NODE if is_node else FailureKind.SITE
    course = _assessed(design, kind, instants)
    own_name = failure_name((design,), own_target)
    return course if own_name == failure_name(designs, target) else replace(course, cause=own_name)


def _of_scenario(design: Design, scenario: Scenario, designs: Sequence[Design], play: _Play) -> VariantCourse:
    """Play the scenario's counterpart in this variant, and return its course.

    A single move has its own words for how it ends.
    """
    own = scenario_counterpart(scenario, design, designs)
    actions = scenario.every_action()
    if len(actions) == 1 and actions[0].kind in MOVEMENT_KINDS:
        return _played(design, own.scenario)
    played = play(design, own.scenario)
    course = scenario_course(design, played, own.skipped)
    course = replace(course, remarks=(*own.substitutions, *course.remarks))
    is_spared = own.is_spared or any(addition.action.kind is ActionKind.FAIL for addition in played.unplayed)
    return as_spared(course) if is_spared else course


def _assessed(design: Design, kind: FailureKind, instants: tuple[Instant, ...]) -> VariantCourse:
    """Follow the failure, to the worse ending of a race, and end on the words that Compare has for it."""
    verdict = evaluate_in_turn(design, instants, verdicts_of(design))
    effect = effect_of(design, instants, verdict)
    worst = WorstCase((effect,))
    answer = failure_answer(design, kind, worst, with_time=effect.is_race)
    kept = kept_data_note(effect)
    endings = (_played(design, with_failover(design, single_failure(ending))) for ending in _endings(design, effect))
    return replace(
        max(endings, key=lambda course: (-course.counts[-1].running, course.settled_us)),
        ending=answer.text,
        note=joined(answer.note, kept),
        data_note=kept or answer.loss,
        tone=answer.tone,
        recovery_us=microseconds(worst.rto_s) if worst.rto_s < inf else 0,
    )


def _endings(design: Design, effect: Effect) -> list[str]:
    winners = (Loss(LossKind.RACE, site.id) for site in design.sites if design.nodes_in(site.id))
    return [f"{winner}+{effect.event}" for winner in winners] if effect.is_race else [effect.event]


def _run_with_administrator(design: Design, scenario: Scenario) -> tuple[Scenario, Timeline]:
    """Run the scenario, and continue with whatever an administrator can do for the VMs short of a repair."""
    timeline = run(design, scenario, checks_invariants=False)
    while timeline.left_down and (actions := next_recovery(design, timeline)):
        scenario = as_sequence(scenario, timeline.actions)
        scenario = scenario.evolve(sequence=(*scenario.sequence, *actions))
        timeline = run(design, scenario, checks_invariants=False)
    return scenario, timeline


def _played(design: Design, scenario: Scenario) -> VariantCourse:
    scenario, timeline = _run_with_administrator(design, scenario)
    counts, ending = counts_of_run(design, timeline), ending_of(design, timeline)
    journey = _journey(timeline)
    done = (result for result in timeline.actions if result.refusal is None)
    acts = {result.start_us: _BY_HAND[step] for result in done if (step := recovery_step(result.action))}
    tone = Judgement.GOOD if displayed_outcome(timeline).is_favourable and not acts else Judgement.DOUBTFUL
    return VariantCourse(
        design,
        ending.title,
        note=ending.detail,
        tone=Judgement.BAD if timeline.left_down else tone,
        counts=counts,
        acts=tuple(sorted(acts.items())),
        work=_work(design, journey) if is_single_move(timeline) else None,
        scenario=scenario,
        journey=journey,
    )


def _journey(timeline: Timeline) -> Journey | None:
    """Return the way of the one VM that the run moves, if that arrives."""
    move = single_move_of_vm(timeline)
    if move is None or not move.moved:
        return None
    vm_id = move.action.target
    outage = next((outage for outage in timeline.ended_outages if outage.vm == vm_id), None)
    if outage is None:
        return None
    return Journey(vm_id, timeline.start.vm(vm_id).node, timeline.end.vm(vm_id).node, outage.start_us, outage.end_us)


def _work(design: Design, journey: Journey | None) -> Message:
    if journey is None:
        return msg("The move is in progress")
    vm, source, target = map(design.name_of, (journey.vm, journey.source, journey.target))
    return msg("{vm} moves from {source} to {target}", vm=vm, source=source, target=target)
