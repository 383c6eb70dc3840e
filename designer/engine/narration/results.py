"""The words for the result of one action, for the terminal, the window and the documents."""

from collections.abc import Iterator

from designer.base.texts import Message, msg, sentence_of, sentences, with_full_stop
from designer.base.units import duration_text
from designer.engine.kernel.step_kind import StepKind
from designer.engine.kernel.timeline import ActionResult, RunOutcome
from designer.engine.narration.lines import (
    cut_short_fact,
    drops_sessions,
    had_nothing_to_move,
    is_only_pause,
    link_effects,
    other_vms_pause,
    planned_off_fact,
)
from designer.engine.narration.names import first_names, vms_text, volumes_text
from designer.engine.narration.replica import lost_text
from designer.engine.narration.slow_migration import SESSIONS_DROP, unconverged_text
from designer.model.array import LunPair
from designer.model.design import Design
from designer.model.scenario import ActionKind
from designer.model.workload import VirtualMachine


def result_text(design: Design, result: ActionResult) -> Message:
    """Say in a few short sentences what one action did. They do not repeat its title."""
    if result.refusal is not None:
        return msg("Refused: {reason}.", reason=result.refusal)
    return sentences(
        *map(with_full_stop, link_effects(design, result)),
        _time_taken(result),
        *(with_full_stop(step.text) for step in result.test_steps),
        *_moves(design, result),
        *_not_moved(design, result),
        _restarts(design, result),
        *_interruptions(design, result),
        None if result.lost_us == 0 else lost_text(result.lost_us),
    )


def _time_taken(result: ActionResult) -> Message | None:
    if result.unconverged and not result.is_cut_short:
        return None  # most of it would be the pause
    is_only_degradation = result.action.kind is ActionKind.FAIL and result.link_change and not result.outage_us
    if is_only_degradation:
        return None  # what it waits for is the work of other actions
    if result.action.kind is ActionKind.FAIL and result.end_us > result.start_us:
        return msg("Settled after {time}.", time=duration_text(result.end_us - result.start_us))
    if cut_short := cut_short_fact(result):
        return sentence_of(cut_short)
    is_unfinished = result.action.kind in {ActionKind.FAILOVER, ActionKind.PLANNED_FAILOVER} and bool(result.left_down)
    is_time_quoted = any(step.kind is StepKind.TEST_READY for step in result.test_steps)
    if result.action.kind is ActionKind.WAIT or is_unfinished or is_time_quoted or not result.busy_us:
        return None
    return msg("Took {time}.", time=duration_text(result.busy_us))


def _moves(design: Design, result: ActionResult) -> Iterator[Message]:
    vm_ids = [element_id for element_id in result.moved if isinstance(design.find(element_id), VirtualMachine)]
    volume_ids = [element_id for element_id in result.moved if isinstance(design.find(element_id), LunPair)]
    moved: list[Message | str] = []
    if volume_ids:
        moved.append(volumes_text(design, volume_ids))
    if vm_ids:
        moved.append(vms_text(design, vm_ids))
    if moved:
        yield msg("Moved: {what}.", what=tuple(moved))
    elif had_nothing_to_move(result):
        yield msg("There was nothing to move.")


def _not_moved(design: Design, result: ActionResult) -> Iterator[Message]:
    """Yield sentences about the VMs and volumes that did not move.

    Only the first gets its reason, which names it. The others usually share that reason.
    """
    if result.why_stayed:
        yield with_full_stop(result.why_stayed[0])
    # A shutdown does not try to move a VM that fits nowhere, so its list would be incomplete.
    if len(result.stayed) > 1 and result.action.kind is not ActionKind.SHUTDOWN:
        yield msg("Not moved either: {names}.", names=first_names(design, result.stayed[1:]))


def _restarts(design: Design, result: ActionResult) -> Message | None:
    if not result.restarted:
        return None
    what = vms_text(design, result.restarted)
    if result.action.kind is ActionKind.START:
        return msg("Started: {what}.", what=what)
    if result.action.kind is ActionKind.RESTORE:
        return msg("Restored and started: {what}.", what=what)
    return msg("Restarted: {what}.", what=what)


def _longest_interruption(design: Design, result: ActionResult) -> Message | None:
    if result.reported_down:
        # The time is left out: an outage that goes on is only as long as the action happens to be.
        return msg("Down: {names}.", names=first_names(design, result.reported_down))
    if result.unconverged:
        return unconverged_text(design, result.unconverged)
    if not result.protected_outage_us:
        return None
    time = duration_text(result.protected_outage_us)
    if is_only_pause(design, result):
        return msg("Longest pause: {time}.", time=time)
    return msg("Longest outage: {time}.", time=time)


def _interruptions(design: Design, result: ActionResult) -> Iterator[Message]:
    if longest := _longest_interruption(design, result):
        yield longest
    if drops_sessions(design, result):
        yield sentence_of(SESSIONS_DROP)
    if pause := other_vms_pause(result):
        yield sentence_of(pause)
    if result.io_pause_us > result.protected_outage_us:
        yield msg("Longest I/O pause: {time}.", time=duration_text(result.io_pause_us))
    if planned := planned_off_fact(design, result):
        yield with_full_stop(planned)  # it begins with a name, which keeps its case
    if result.reported_shut_down:
        yield msg("Shut down as planned: {names}.", names=first_names(design, result.reported_shut_down))
    # The VMs of a failed move or shutdown were interrupted, although their outage belongs to the failure.
    has_failed = result.outcome is RunOutcome.FAILED or (
        result.is_cut_short and result.action.kind is ActionKind.SHUTDOWN
    )
    if not (result.own_down or result.outage_us or result.io_pause_us or has_failed):
        yield msg("No further outage.") if result.has_other_outage else msg("No outage.")
