"""What can be played in all variants, and its counterpart in each of them."""

from collections.abc import Sequence
from dataclasses import replace

from designer.assessment.effects import FailureKind
from designer.base.errors import UnknownElement
from designer.base.record import record
from designer.base.texts import Message, msg, msg_in
from designer.engine.narration.actions import action_title
from designer.engine.sequence.older_form import actions_in_order
from designer.film.titles import sequence_title
from designer.help.choice_labels import movement_kind_name
from designer.model.design import Design, Element
from designer.model.scenario import FAULT_KINDS, MOVEMENT_KINDS, Action, ActionKind, Scenario
from designer.model.site import SiteRole
from designer.resilience.cluster.action_targets import check_targets
from designer.resilience.cluster.fault_syntax import Instant, Loss, LossKind, describe, format_target, parse_target

_LONGEST_TARGET = 300
"""Leaves room in an action's target for the winner of a race."""


@record
class JointEvent:
    """``what`` is a kind of failure, a fault expression, or a script that runs as it stands.

    All variants play the same failure of a kind: ``target``, or else the one that ``shared_failure`` chooses.
    """

    key: str
    title: Message
    what: FailureKind | str | Scenario
    target: str | None = None


def joint_events(designs: Sequence[Design]) -> tuple[JointEvent, ...]:
    """Return the loss of each site, then each other kind of failure that some variant has."""
    sites = {site.role: site.id for design in reversed(designs) for site in design.sites if design.nodes_in(site.id)}
    kinds = (
        (FailureKind.NODE, msg("A node fails"), sites),
        (FailureKind.LINK, msg("A link or switch fails"), any(it.network_links or it.switches for it in designs)),
        (FailureKind.ARRAY, msg("An array or drive fails"), any(it.arrays or it.pools for it in designs)),
    )
    return (
        *(joint_failure(designs, str(Loss(LossKind.SITE, sites[role]))) for role in SiteRole if role in sites),
        *(JointEvent(kind.value, title, kind) for kind, title, exists in kinds if exists),
    )


def joint_failure(designs: Sequence[Design], target: str) -> JointEvent:
    title = msg("Failure: {what}", what=target)
    if found := _parsed(designs, target):
        design, instants = found
        first, *others = (loss for instant in instants for loss in instant)
        if first.kind is LossKind.SITE and not others:
            title = msg_in("title", "{site} is lost", site=design.name_of(first.id))
        else:
            title = msg("Failure: {what}", what=describe(design, instants))
    return JointEvent(target, title, target)


def joint_scenario(designs: Sequence[Design], scenario: Scenario) -> JointEvent:
    """Faults that all come at once are one failure, which the assessment can judge."""
    by_name = JointEvent(scenario.id, msg("{value}", value=scenario.name), scenario)
    try:
        actions = actions_in_order(scenario)
    except UnknownElement:  # each variant's card gives the reason
        return by_name
    if len(actions) == 1 and actions[0].kind in MOVEMENT_KINDS:
        return JointEvent(scenario.id, movement_kind_name(MOVEMENT_KINDS[actions[0].kind]), scenario)
    if any(action.kind not in FAULT_KINDS for action in actions):
        having_all = (design for design in designs if _has_targets(design, actions))
        if (design := next(having_all, None)) is None:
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


def _has_targets(design: Design, actions: Sequence[Action]) -> bool:
    try:
        for action in actions:
            check_targets(design, action)
    except UnknownElement:
        return False
    return True


def counterpart(target: str, design: Design, designs: Sequence[Design]) -> str:
    """Word a fault for this design: an element that it lacks is its own one in the same position.

    That must not be an element which both designs have: a variant that has only LAN B does not lose it for LAN A.
    """
    if (found := _parsed((design, *designs), target)) is None:
        return target
    source, instants = found
    own = _positions(design)
    ids = {}
    for position, key in _positions(source).items():
        if key not in design.by_id and position in own and own[position] not in source.by_id:
            ids[key] = own[position]
    return format_target(tuple(tuple(replace(it, id=ids.get(it.id, it.id)) for it in instant) for instant in instants))


def failure_name(designs: Sequence[Design], target: str) -> Message:
    """Name what fails, as the first design that has it does."""
    if (found := _parsed(designs, target)) is None:
        return msg("{name}", name=target)
    design, instants = found
    first, *others = (loss for instant in instants for loss in instant)
    if first.kind is LossKind.NODE and not others:
        return msg("{name}", name=design.name_of(first.id))
    return describe(design, instants)


def _positions(design: Design) -> dict[tuple[str, int], str]:
    """Return the elements' ids by their list and their number in it."""
    lists: dict[str, Sequence[Element]] = {"links": design.network_links, "replication": design.replication_links}
    for site in design.sites:
        lists[f"{site.role} site"] = (site,)
        lists[f"{site.role} nodes"] = design.nodes_in(site.id)
        lists[f"{site.role} arrays"] = design.arrays_in(site.id)
        lists[f"{site.role} switches"] = design.switches_in(site.id)
    return {(name, number): element.id for name, elements in lists.items() for number, element in enumerate(elements)}


def _parsed(designs: Sequence[Design], target: str) -> tuple[Design, tuple[Instant, ...]] | None:
    """Parse a fault in the first design that has its elements."""
    for design in designs:
        try:
            return design, parse_target(target, design)
        except UnknownElement:
            continue
    return None
