"""What can be played in all variants."""

from collections.abc import Sequence
from copy import replace

from msgspec import Struct

from designer.assessment.effects import FailureKind
from designer.assessment.failure_names import FAILURE_TITLES
from designer.base.errors import UnknownElement
from designer.base.texts import Message, as_message, msg, msg_in
from designer.engine.narration.actions import action_title
from designer.engine.sequence.timed_form import actions_in_order
from designer.engine.standard_scenarios.catalogue import applicable_names, standard_scenario
from designer.film.joint.counterparts import design_with_targets, parsed_fault
from designer.film.titles import sequence_title
from designer.infrastructure.storage.racks import worded_for
from designer.model.design import Design
from designer.model.labels.choice_labels import movement_kind_name
from designer.model.scenario import FAULT_KINDS, MOVEMENT_KINDS, USUAL_START_MIN, ActionKind, Scenario, ScenarioName
from designer.model.site import SiteRole
from designer.resilience.cluster.fault_syntax import Loss, LossKind, describe

_LONGEST_TARGET = 300
"""Leaves room in an action's target for the winner of a race."""


class JointEvent(Struct, frozen=True):
    """``what`` is a kind of failure, a fault expression, or a scenario.

    All variants play the same failure of a kind: ``target``, or else the one that ``shared_failure`` chooses.
    Of a standard scenario, a variant plays its ``own_events`` entry, which names its own elements.
    """

    key: str
    title: Message
    what: FailureKind | str | Scenario
    target: str | None = None
    own_events: tuple[tuple[str, JointEvent], ...] = ()


def joint_events(designs: Sequence[Design]) -> tuple[JointEvent, ...]:
    """Return the loss of each site, then each other kind of failure that some variant has."""
    sites = {site.role: site.id for design in reversed(designs) for site in design.sites if design.nodes_in(site.id)}
    exists = {
        FailureKind.NODE: bool(sites),
        FailureKind.LINK: any(design.network_links or design.switches for design in designs),
        FailureKind.ARRAY: any(design.arrays or design.pools for design in designs),
    }
    return (
        *(joint_failure(designs, str(Loss(LossKind.SITE, sites[role]))) for role in SiteRole if role in sites),
        *(JointEvent(kind.value, worded_for(FAILURE_TITLES[kind], *designs), kind) for kind in exists if exists[kind]),
    )


def joint_failure(designs: Sequence[Design], target: str) -> JointEvent:
    title = msg("Failure: {what}", what=target)
    if found := parsed_fault(designs, target):
        design, instants = found
        first, *others = (loss for instant in instants for loss in instant)
        if first.kind is LossKind.SITE and not others:
            title = msg_in("title", "{site} is lost", site=design.name_of(first.id))
        else:
            title = msg("Failure: {what}", what=describe(design, instants))
    return JointEvent(target, title, target)


def joint_generated(name: ScenarioName, begins_at_min: int = USUAL_START_MIN) -> JointEvent:
    """Let each variant play the scenario of its own runbook."""
    scenario = Scenario(id=name.value, name=str(name.title), from_runbook=name, begins_at_min=begins_at_min)
    return JointEvent(name.value, name.title, scenario)


def joint_saved(designs: Sequence[Design], scenario: Scenario) -> JointEvent:
    """A saved scenario goes by its name."""
    return replace(joint_scenario(designs, scenario), title=as_message(scenario.name))


def joint_standard(designs: Sequence[Design], name: str, begins_at_min: int = USUAL_START_MIN) -> JointEvent:
    """Let each variant play its own form of a standard scenario. The first that has one gives the title.

    Raises ``UnknownElement`` if the scenario applies to no variant.
    """
    applicable = [design for design in designs if name in applicable_names(design)]
    own_events = []
    for design in applicable or designs:
        # The course of a failure adds the failover that it needs.
        scenario = standard_scenario(design, name, adds_failover=False).evolve(begins_at_min=begins_at_min)
        own_events.append((design.id, joint_scenario((design,), scenario)))
    _, first_event = own_events[0]
    return replace(first_event, own_events=tuple(own_events))


def joint_scenario(designs: Sequence[Design], scenario: Scenario) -> JointEvent:
    """Faults that all come at once are one failure, which the assessment can judge."""
    by_name = JointEvent(scenario.id, as_message(scenario.name), scenario)
    if scenario.from_runbook is not None:
        return by_name
    try:
        actions = actions_in_order(scenario)
    except UnknownElement:  # each variant's card gives the reason
        return by_name
    if len(actions) == 1 and actions[0].kind in MOVEMENT_KINDS:
        return JointEvent(scenario.id, movement_kind_name(MOVEMENT_KINDS[actions[0].kind]), scenario)
    if any(action.kind not in FAULT_KINDS for action in actions):
        if (design := design_with_targets(designs, actions)) is None:
            return by_name
        return JointEvent(scenario.id, sequence_title([action_title(design, action) for action in actions]), scenario)

    instants: list[list[str]] = []
    for action in actions:
        if action.after_ms != 0 or not instants:
            instants.append([])
        if action.kind is ActionKind.FAIL:
            instants[-1].append(action.target)
    if not any(instants):
        return by_name
    event = joint_failure(designs, ">".join("+".join(targets) for targets in instants if targets))
    is_plain = len(instants[0]) == len(actions) and len(event.key) <= _LONGEST_TARGET
    return event if is_plain else JointEvent(scenario.id, event.title, scenario)


def failure_name(designs: Sequence[Design], target: str) -> Message:
    """Name what fails, as the first design that has it does."""
    if (found := parsed_fault(designs, target)) is None:
        return as_message(target)
    design, instants = found
    first, *others = (loss for instant in instants for loss in instant)
    if first.kind is LossKind.NODE and not others:
        return as_message(design.name_of(first.id))
    return describe(design, instants)
