"""Summarize a played scenario as a list of lines, each with a title and a result.

The Simulate page, the film's ruler and the document show these lines. A line is one action, such as "Drain P1". Actions
of one kind that start together, such as the moves of all volumes, share a line.
"""

from collections.abc import Iterable, Iterator, Sequence
from enum import StrEnum

from msgspec import Struct
from msgspec.structs import replace

from designer.base.texts import (
    Message,
    capitalised,
    msg,
    msg_n,
    sentences,
    with_full_stop,
    with_semicolons,
    without_full_stop,
)
from designer.base.units import US_PER_MIN, US_PER_MS, duration_text
from designer.engine.kernel.step_kind import StepKind
from designer.engine.kernel.timeline import ActionResult, Timeline
from designer.engine.narration.actions import action_title, started_vms
from designer.engine.narration.link_costs import costs_of_change, end_of_slowdown
from designer.engine.narration.names import vms_text
from designer.engine.narration.slow_migration import SESSIONS_DROP, unconverged_clause
from designer.model.design import Design
from designer.model.scenario import RECOVERIES, Action, ActionKind
from designer.model.workload import VirtualMachine

_MOVES_OF_VMS = frozenset({ActionKind.MIGRATE, ActionKind.QUICK, ActionKind.MOVE})
_POWER = frozenset({ActionKind.SHUTDOWN, ActionKind.START})
_MOVING_ALL = frozenset({ActionKind.DRAIN, ActionKind.EVACUATE, ActionKind.FAILBACK})
_NOTICED_PAUSE_US = 2_000_000
"""The usual blackouts of a live migration are shorter, and a line that describes a move leaves them out."""


class Harm(StrEnum):
    """How badly a line of a scenario ended, from the mildest to the worst."""

    NONE = "none"
    UNFINISHED = "unfinished"
    """The action was refused or cut short, or something stayed behind."""
    INTERRUPTED = "interrupted"
    """A VM restarted, is off as planned, or paused for longer than its connections last."""
    DOWN = "down"
    """A VM is down at the end other than as planned, or changes were lost."""


class ScenarioLine(Struct, frozen=True):
    """One line of a played scenario: an action, or several of one kind that start together.

    ``places`` are indices into ``Timeline.actions``. ``result`` covers them all, and has the first one's action.
    """

    places: range
    title: Message
    result: ActionResult
    harm: Harm


def lines_of(design: Design, timeline: Timeline) -> tuple[ScenarioLine, ...]:
    lines = []
    for places in _places_by_line(design, [result.action for result in timeline.actions]):
        results = timeline.actions[places.start : places.stop]
        result = _combined(results)
        title = line_title(design, [each.action for each in results])
        lines.append(ScenarioLine(places, title, result, _harm(result, timeline.tcp_tolerance_us)))
    return tuple(lines)


def brief_text(design: Design, line: ScenarioLine) -> Message | None:
    """Give the one fact of a line's result that matters most, without a full stop. A quiet wait has none."""
    result = line.result
    if result.refusal is not None:
        return msg("Refused: {reason}", reason=result.refusal)
    fact = _interruption_fact(design, result) or _moves_fact(design, result) or _pause_fact(design, result)
    fact = fact or next((step.text for step in result.test_steps), None)
    fact = _with_slowness(design, result, fact)
    if planned := planned_off_fact(design, result):
        fact = with_semicolons(fact, planned)
    if cut_short := cut_short_fact(result):
        fact = capitalised(cut_short) if fact is None else with_semicolons(fact, cut_short)
    if result.lost_us != 0:
        return msg("Changes are lost") if fact is None else msg("{fact}; changes are lost", fact=fact)
    if fact is not None or result.action.kind is ActionKind.WAIT:
        return fact
    if result.reported_shut_down:
        return msg("Off as planned: {what}", what=vms_text(design, result.reported_shut_down))
    if had_nothing_to_move(result):
        return msg("Nothing to move")
    if result.has_other_outage:
        return msg("No further interruption")
    if result.busy_us >= US_PER_MIN and result.action.kind is not ActionKind.FAIL:
        return msg("No interruption; takes {time}", time=duration_text(result.busy_us))
    return msg("No interruption")


def _with_slowness(design: Design, result: ActionResult, fact: Message | None) -> Message | None:
    """Add to a fact what a slow migration has cost, and put the gravest effect of a degraded link before it."""
    if result.unconverged:
        clause = unconverged_clause(design, result.unconverged)
        fact = capitalised(clause) if fact is None else with_semicolons(fact, clause)
    if drops_sessions(design, result):
        fact = with_semicolons(fact, SESSIONS_DROP)
    if effects := link_effects(design, result):
        return effects[0] if fact is None else sentences(with_full_stop(effects[0]), fact)
    return fact


def link_effects(design: Design, result: ActionResult) -> list[Message]:
    """Return a clause for each cost of the links that the action has degraded, and one for those that it has mended."""
    if result.link_change is None:
        return []
    effects = [cost.effect for cost in costs_of_change(design, result.link_change)]
    if end := end_of_slowdown(design, result.link_change):
        effects.append(end)
    return effects


def drops_sessions(design: Design, result: ActionResult) -> bool:
    """Whether a live migration has paused its VM for longer than TCP sessions survive."""
    return result.live_pause_us > design.cluster.migration.tcp_tolerance_ms * US_PER_MS


def cut_short_fact(result: ActionResult) -> Message | None:
    """Return a clause that says when the action's work was broken off, or None if it was not."""
    return msg("cut short after {time}", time=duration_text(result.busy_us)) if result.is_cut_short else None


def had_nothing_to_move(result: ActionResult) -> bool:
    """Whether a drain, an evacuation or a failback found nothing to move.

    It is false while any VM is down, because that VM may be one that should have moved.
    """
    is_idle = not (result.moved or result.stayed or result.vms_down or result.is_anything_left)
    return result.action.kind in _MOVING_ALL and is_idle


def is_only_pause(design: Design, result: ActionResult) -> bool:
    """Whether the VMs that were interrupted continued without a restart, and their users' connections survived."""
    tolerance_us = design.cluster.migration.tcp_tolerance_ms * US_PER_MS
    return not (result.protected_restarts or result.reported_down) and result.protected_outage_us <= tolerance_us


def planned_off_fact(design: Design, result: ActionResult) -> Message | None:
    """Return a clause about the VMs that are or were off as their tier plans, or None if there are none.

    Their time is no part of the outage.
    """
    if result.back_from_planned_off:
        vms, time = vms_text(design, result.back_from_planned_off), duration_text(result.planned_off_us)
        return msg("{vms} back after {time} off as planned", vms=vms, time=time)
    if result.reported_planned_off:
        return msg("{vms} off as planned", vms=vms_text(design, result.reported_planned_off))
    return None


def other_vms_pause(result: ActionResult) -> Message | None:
    """Return a clause about the VMs that only paused while others restarted, or None if there are none."""
    if result.unconverged or not (result.restarted and result.vm_pause_us):
        return None
    return msg("other VMs pause for up to {time}", time=duration_text(result.vm_pause_us))


def _interruption_fact(design: Design, result: ActionResult) -> Message | None:
    """Return a clause about what is down, did not move or restarted, in that order; None if nothing did."""
    has_restarts = bool(result.protected_restarts and result.restart_outage_us) and not result.unconverged
    if result.reported_down:
        down = msg("{what} still down", what=vms_text(design, result.reported_down))
        are_others_back = has_restarts and set(result.vms_down).isdisjoint(result.protected_restarts)
        return with_semicolons(down, _back_fact(design, result)) if are_others_back else down
    if result.stayed:
        staying = _vms_or_volumes_text(design, result.stayed)
        if not result.moved:
            return msg("Not moved: {what}", what=staying)
        return msg(
            "Moved {moved}; {what} could not move", moved=_vms_or_volumes_text(design, result.moved), what=staying
        )
    if result.unconverged and result.restarted:
        return without_full_stop(msg("Restarted: {what}.", what=vms_text(design, result.restarted)))
    if not has_restarts:
        return None
    if result.action.kind in RECOVERIES:  # the outage began earlier
        return _back_fact(design, result)
    what, time = vms_text(design, result.protected_restarts), duration_text(result.restart_outage_us)
    return with_semicolons(msg("Outage of {what}: up to {time}", what=what, time=time), other_vms_pause(result))


def _back_fact(design: Design, result: ActionResult) -> Message:
    vm_ids, time_us = result.protected_restarts, result.restart_outage_us
    if result.continued and not result.vms_down:
        vm_ids, time_us = (*vm_ids, *result.continued), result.protected_outage_us
    what, time = vms_text(design, vm_ids), duration_text(time_us)
    return msg("{what} back after an outage of up to {time}", what=what, time=time)


def _moves_fact(design: Design, result: ActionResult) -> Message | None:
    if not result.moved:
        return None
    what = _vms_or_volumes_text(design, result.moved)
    if result.unconverged:
        return msg("Moved {what}", what=what)
    if result.is_cut_short:  # its time is that of the interruption, and the moves may have ended earlier
        moved = msg("Moved {what}", what=what)
    else:
        moved = msg("Moved {what} in {time}", what=what, time=duration_text(result.busy_us))
    if result.protected_outage_us < _NOTICED_PAUSE_US:
        return moved
    return with_semicolons(moved, stop_fact(design, result))


def stop_fact(design: Design, result: ActionResult) -> Message:
    """Word the longest interruption as a pause or, if a VM restarted or lost its connections, as an outage."""
    time = duration_text(result.protected_outage_us)
    if is_only_pause(design, result):
        return msg("pause of {time}", time=time)
    return msg("outage of {time}", time=time)


def _vms_or_volumes_text(design: Design, ids: Sequence[str]) -> Message | str:
    """Name or count the VMs among the ids. If there are none, count the ids as volumes."""
    if vm_ids := [key for key in ids if isinstance(design.find(key), VirtualMachine)]:
        return vms_text(design, vm_ids)
    return msg_n("{n} volume", "{n} volumes", len(ids))


def _pause_fact(design: Design, result: ActionResult) -> Message | None:
    if result.unconverged:
        return None
    if result.io_pause_us > result.protected_outage_us:
        return msg("I/O pauses for {time}", time=duration_text(result.io_pause_us))
    return capitalised(stop_fact(design, result)) if result.protected_outage_us else None


def _places_by_line(design: Design, actions: Sequence[Action]) -> Iterator[range]:
    """Yield, for each line, the indices of its actions. A line counts its targets, so it has none of them twice."""
    first = 0
    targets: set[str] = set()
    for place, action in enumerate(actions):
        if place and (action.target in targets or not _shares_line(design, actions[place - 1], action)):
            yield range(first, place)
            first = place
            targets.clear()
        targets.add(action.target)
    if actions:
        yield range(first, len(actions))


def _shares_line(design: Design, earlier: Action, later: Action) -> bool:
    if later.after_ms != 0 or later.kind is not earlier.kind:
        return False
    if later.kind in _POWER:
        return all(isinstance(design.find(action.target), VirtualMachine) for action in (earlier, later))
    if later.kind is ActionKind.REPAIR:  # many VMs do not fit into the target of one action
        return bool(started_vms(earlier) and started_vms(later))
    return later.kind in {*_MOVES_OF_VMS, ActionKind.MOVE_VOLUME}


def line_title(design: Design, actions: Sequence[Action]) -> Message:
    """Name actions of one kind that start together."""
    kind, count = actions[0].kind, len(actions)
    if count == 1:
        return action_title(design, actions[0])
    if kind is ActionKind.SHUTDOWN:
        return msg_n("Shut down {n} VM", "Shut down {n} VMs", count)
    if kind in {ActionKind.START, ActionKind.REPAIR}:
        return msg_n("Start {n} VM", "Start {n} VMs", len({key for action in actions for key in started_vms(action)}))
    nodes = tuple(design.name_of(node_id) for node_id in _unique(action.to or "" for action in actions))
    if kind is ActionKind.MOVE_VOLUME:
        return msg_n("Move {n} volume to {nodes}", "Move {n} volumes to {nodes}", count, nodes=nodes)
    return msg_n("Move {n} VM to {nodes}", "Move {n} VMs to {nodes}", count, nodes=nodes)


def _combined(results: Sequence[ActionResult]) -> ActionResult:
    """Merge the results of a line's actions into one.

    The line is refused only if all its actions are. Otherwise a refused move counts as a VM or volume that stayed.
    """
    accepted = [result for result in results if result.refusal is None]
    if len(results) == 1 or not accepted:
        return replace(results[0], steps=range(results[0].steps.start, results[-1].steps.stop))
    moved = _unique(key for result in results for key in result.moved)
    reasons: dict[str, Message] = {}
    for result in results:
        reasons.update(zip(result.stayed, result.why_stayed, strict=True))
        if result.refusal is not None and result.action.kind not in _POWER and result.action.target not in moved:
            reasons[result.action.target] = msg("Refused: {reason}", reason=result.refusal)
    losses_us = [result.lost_us for result in results]
    last = max(accepted, key=lambda result: result.steps.stop)
    longest = max(results, key=lambda result: (result.busy_us, result.is_cut_short))
    return replace(
        last,
        action=results[0].action,
        start_us=results[0].start_us,
        steps=range(results[0].steps.start, last.steps.stop),
        moved=moved,
        stayed=tuple(reasons),
        why_stayed=tuple(reasons.values()),
        restarted=_unique(key for result in results for key in result.restarted),
        outage_us=max(result.outage_us for result in results),
        io_pause_us=max(result.io_pause_us for result in results),
        restart_outage_us=max(result.restart_outage_us for result in results),
        busy_us=longest.busy_us,
        is_cut_short=longest.is_cut_short,
        own_down=_unique(key for result in results for key in result.own_down),
        continued=_unique(key for result in results for key in result.continued),
        vm_pause_us=max(result.vm_pause_us for result in results),
        back_from_planned_off=_unique(key for result in results for key in result.back_from_planned_off),
        live_pause_us=max(result.live_pause_us for result in results),
        unconverged=_unique(key for result in results for key in result.unconverged),
        planned_off_us=max(result.planned_off_us for result in results),
        protected_outage_us=max(result.protected_outage_us for result in results),
        lost_us=None if None in losses_us else max(lost_us or 0 for lost_us in losses_us),
    )


def _harm(result: ActionResult, tcp_tolerance_us: int) -> Harm:
    if result.lost_us != 0 or result.reported_down:
        return Harm.DOWN
    if result.refusal is not None or result.stayed or result.is_cut_short:
        return Harm.UNFINISHED
    if any(step.kind is StepKind.TEST_COPIES_NOT_STARTED for step in result.test_steps):
        return Harm.UNFINISHED
    if result.restarted or result.own_down or max(result.outage_us, result.io_pause_us) > tcp_tolerance_us:
        return Harm.INTERRUPTED
    return Harm.NONE


def _unique(ids: Iterable[str]) -> tuple[str, ...]:
    return tuple(dict.fromkeys(ids))
