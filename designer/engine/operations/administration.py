"""Manual operations on replication pairs: suspend, resume, split, promote and R1 update.

The verbs are SRDF's (docs/model/storage.md; S30). In MirrorView, suspend is fracture and resume is synchronize. A
consistency group is handled as a unit.
"""

from msgspec.structs import replace

from designer.base.texts import Message, msg
from designer.base.units import US_PER_MS
from designer.engine.cluster.acts.pair import change_pair
from designer.engine.cluster.pausing import turn_off, waiting_for_volumes
from designer.engine.cluster.restart_policy import move_by_hand
from designer.engine.kernel.event_context import EventContext
from designer.engine.kernel.events import Promote
from designer.engine.kernel.machines.volume import PAIR, PairTrigger
from designer.engine.kernel.queries import replicates
from designer.engine.kernel.state import PairCondition, Phase, VmCondition, Waiting
from designer.engine.narration.pair import (
    explain_manual_promote,
    explain_manual_resume,
    explain_manual_suspend,
    explain_rejection,
)
from designer.engine.narration.pausing import PROMOTED
from designer.engine.narration.storage import wording_of
from designer.engine.transfer.resync import is_changing, lacks_changes, start_copying
from designer.infrastructure.storage.access import reachable_arrays
from designer.infrastructure.storage.failover_table import NO_COPY, CopyAge
from designer.model.array import PairState
from designer.model.products import words_of
from designer.resilience.cluster.fault_syntax import Loss, LossKind, describe

_T = PairTrigger
_RESUME_TRANSITIONS = {
    PairState.PARTITIONED: (_T.RESUME, _T.SYNCHRONIZED),
    PairState.SUSPENDED: (_T.RESUME, _T.SYNCHRONIZED),
    PairState.FAILED_OVER: (_T.UPDATE, _T.SYNCHRONIZED, _T.SWAP, _T.SYNCHRONIZED),
    PairState.R1_UPDATING: (_T.SYNCHRONIZED, _T.SWAP, _T.SYNCHRONIZED),
    PairState.R1_UPDATED: (_T.SWAP, _T.SYNCHRONIZED),
}
"""Transitions that restore protection from the writable side; after a storage failover R1 is updated first."""

_NEEDS_BOTH_ARRAYS = frozenset({_T.FAIL_OVER, _T.RETURN})
"""A promotion in which both arrays take part begins with one of these transitions."""

_NOT_REPLICATING = msg("The pair is not replicating.")
MANUAL_OPERATIONS = frozenset({LossKind.PAIR, LossKind.SPLIT, LossKind.PROMOTE, LossKind.UPDATE})
"""Scenario targets that are manual operations, not faults or repairs."""


def why_rejected(context: EventContext, loss: Loss, *, is_repair: bool) -> Message | None:
    """Return why the storage would reject one of the ``MANUAL_OPERATIONS``, or None."""
    if not is_repair:
        return None if _stoppable(context, loss) else _NOT_REPLICATING
    match loss.kind:
        case LossKind.PAIR:
            return _why_not_resumed(context, loss)
        case LossKind.UPDATE:
            return _why_not_updated(context, loss)
        case _:
            return _why_not_promoted(context, loss) or _why_in_use(context, loss)


def stop_pair(context: EventContext, loss: Loss) -> None:
    """Suspend or split the pair that the target names."""
    suspends, name = loss.kind is LossKind.PAIR, context.plan.name
    members = _stoppable(context, loss)
    for pair in map(context.pair, members):
        context.drop_procedure_of(pair.id)
        ends = (name(pair.source), name(pair.target or pair.source))
        narration = explain_manual_suspend(name(pair.id), *ends) if suspends else None
        change_pair(context, pair.id, _T.SUSPEND if suspends else _T.SPLIT, Phase.MANUAL, saying=narration)
        context.put_pair(replace(context.pair(pair.id), by_hand=True))
    if not members:
        _record_rejection(context, loss, _NOT_REPLICATING)


def _stoppable(context: EventContext, loss: Loss) -> list[str]:
    suspends = loss.kind is LossKind.PAIR
    trigger = _T.SUSPEND if suspends else _T.SPLIT
    members = []
    for pair in map(context.pair, context.plan.together(loss.id)):
        is_usable = pair.copy is not CopyAge.NONE and (pair.state is not PairState.SYNC_IN_PROGRESS or suspends)
        if is_usable and (pair.state, trigger) in PAIR.moves:
            members.append(pair.id)
    return members


def resume_pair(context: EventContext, loss: Loss) -> None:
    """Resume, promote or update the pair that the target names."""
    match loss.kind:
        case LossKind.PAIR:
            _resume(context, loss)
        case LossKind.UPDATE:
            _update(context, loss)
        case _:
            _request_promotion(context, loss)


def _state_name(context: EventContext, pair: PairCondition) -> str:
    return words_of(context.plan.design, context.plan.luns[pair.id]).state(pair.state)


def resumable(context: EventContext, lun_id: str) -> tuple[str, ...]:
    """Return the pairs of the LUN's consistency group that a resume would set copying."""
    return tuple(pair for pair in context.plan.together(lun_id) if context.pair(pair).state in _RESUME_TRANSITIONS)


def _why_not_resumed(context: EventContext, loss: Loss) -> Message | None:
    pair, ready = context.pair(loss.id), resumable(context, loss.id)
    if pair.copy is CopyAge.NONE:
        return NO_COPY
    if pair.state is PairState.SPLIT:
        return msg("The copies have diverged: first promote the side whose copy you want to keep.")
    if not ready:
        return msg("There is nothing to resume in the state {state}.", state=_state_name(context, pair))
    if not all(replicates(context.plan, context.down, member) for member in ready):
        return wording_of(context.plan.design, context.plan.luns[loss.id]).disconnected
    if any(_is_reversing(context, member) for member in ready):
        return msg("Replication is being reversed.")
    return None


def _resume(context: EventContext, loss: Loss) -> None:
    if (reason := _why_not_resumed(context, loss)) is not None:
        _record_rejection(context, loss, reason)
        return
    ready = resumable(context, loss.id)
    context.record(explain_manual_resume(context.plan.name(loss.id)), phase=Phase.MANUAL, subject=loss.id)
    for state in dict.fromkeys(context.pair(member).state for member in ready):
        alike = tuple(member for member in ready if context.pair(member).state is state)
        for member in alike:
            context.drop_procedure_of(member)
        start_copying(context, alike, _RESUME_TRANSITIONS[state])


def _failed_over(context: EventContext, lun_id: str) -> tuple[str, ...]:
    return tuple(pair for pair in context.plan.together(lun_id) if context.pair(pair).state is PairState.FAILED_OVER)


def _why_not_updated(context: EventContext, loss: Loss) -> Message | None:
    members = _failed_over(context, loss.id)
    if not members:
        return msg("Changes can be copied back only while the pair is in the Failed Over state.")
    if not all(replicates(context.plan, context.down, member) for member in members):
        return wording_of(context.plan.design, context.plan.luns[loss.id]).disconnected
    return None


def _update(context: EventContext, loss: Loss) -> None:
    if (reason := _why_not_updated(context, loss)) is not None:
        _record_rejection(context, loss, reason)
        return
    start_copying(context, _failed_over(context, loss.id), (_T.UPDATE, _T.SYNCHRONIZED))


def _request_promotion(context: EventContext, loss: Loss) -> None:
    """Start a manual promotion; it takes as long as a storage failover by the cluster (docs/model/timings.md)."""
    ways = _promotions(context, loss)
    if not ways:
        return
    lun_id, _, array_id = loss.id.partition("/")
    timings = context.plan.timings
    together = all(_NEEDS_BOTH_ARRAYS.intersection(way) for way in ways.values())
    time_us = (timings.takeover_link_up_ms if together else timings.takeover_link_down_ms) * US_PER_MS
    why = wording_of(context.plan.design, context.plan.luns[lun_id]).promotion_why
    narration = explain_manual_promote(context.plan.name(lun_id), context.plan.name(array_id), why)
    context.record(narration, phase=Phase.MANUAL, subject=lun_id, duration_us=time_us)
    context.call(Promote(loss), delay_us=time_us)


def promote(context: EventContext, loss: Loss) -> None:
    """Make the target's array the writable side, if the pair state still allows it."""
    ways = _promotions(context, loss)
    behind = tuple(member for member, way in ways.items() if _T.RETURN in way and lacks_changes(context, member))
    for vm_id in waiting_for_volumes(context, ways):
        context.drop_procedure_of(vm_id)
        turn_off(context, vm_id, PROMOTED)
    for member in behind:
        _note_decision(context, member)
    start_copying(context, behind, (_T.UPDATE, _T.SYNCHRONIZED, _T.RETURN, _T.SYNCHRONIZED))
    for member, way in ways.items():
        if member in behind:
            continue
        context.drop_procedure_of(member)
        _note_decision(context, member)
        for trigger in way:
            change_pair(context, member, trigger, Phase.MANUAL)
    context.reevaluate()


def _promotions(context: EventContext, loss: Loss) -> dict[str, tuple[PairTrigger, ...]]:
    """Return the transitions of each affected pair; if the promotion is impossible, record why and return none."""
    lun_id, _, array_id = loss.id.partition("/")
    reason = _why_not_promoted(context, loss)
    if reason is None and context.plan.luns[lun_id].csv:  # on a plain disk, the VMs restart instead
        reason = _why_in_use(context, loss)
    if reason is not None:
        _record_rejection(context, loss, reason)
        return {}
    members = map(context.pair, context.plan.together(lun_id))
    return {pair.id: way for pair in members if (way := _promotion_triggers(context, pair, array_id))}


def _why_not_promoted(context: EventContext, loss: Loss) -> Message | None:
    lun_id, _, array_id = loss.id.partition("/")
    pair, members = context.pair(lun_id), context.plan.together(lun_id)
    if pair.copy is CopyAge.NONE:
        return NO_COPY
    if array_id in context.down.arrays:
        return msg("The array is down.")
    if array_id in context.down.pools:
        return msg("The pool is offline.")
    if any(_is_reversing(context, member) for member in members):
        return msg("Replication is being reversed.")
    if any(_promotion_triggers(context, context.pair(member), array_id) for member in members):
        return None
    if pair.copy is CopyAge.PARTIAL and array_id != pair.writable:
        return msg("The copy is incomplete, because its resync has not finished.")
    return msg("The state {state} does not allow it.", state=_state_name(context, pair))


def _why_in_use(context: EventContext, loss: Loss) -> Message | None:
    lun_id, _, array_id = loss.id.partition("/")
    pairs = map(context.pair, context.plan.together(lun_id))
    is_in_use = any(_is_newer_copy_in_use(context, pair, array_id) for pair in pairs)
    return msg("VMs are running on the newer copy.") if is_in_use else None


def _is_newer_copy_in_use(context: EventContext, pair: PairCondition, array_id: str) -> bool:
    """Whether the promotion would put older disks under running VMs, in a cluster that reaches both copies."""
    way, plan = _promotion_triggers(context, pair, array_id), context.plan
    if array_id == pair.writable or pair.copy is not CopyAge.OLD or not way or _NEEDS_BOTH_ARRAYS.intersection(way):
        return False
    members = (plan.nodes[node_id] for node_id in context.state.quorum.active_members)
    is_reached = any(array_id in reachable_arrays(plan.design, context.down, node) for node in members)
    return is_reached and any(context.vm(vm_id).condition is VmCondition.RUNNING for vm_id in plan.vms_of_lun[pair.id])


def _note_decision(context: EventContext, pair_id: str) -> None:
    """Let the administrator move the VMs that were waiting for this decision."""
    for vm_id in context.plan.vms_of_lun[pair_id]:
        if context.vm(vm_id).waits_for is Waiting.PERSON:
            move_by_hand(context, vm_id)


def _promotion_triggers(context: EventContext, pair: PairCondition, array_id: str) -> tuple[PairTrigger, ...]:
    """Return the transitions that make the array writable; none if it already is or cannot be."""
    up = replicates(context.plan, context.down, pair.id)
    here = array_id == pair.writable
    sides_open = pair.arrays_writable == (array_id,)
    match pair.state:
        case PairState.SPLIT:
            return (_T.PROMOTE_TARGET if array_id == pair.target else _T.PROMOTE_SOURCE,)
        case PairState.PARTITIONED | PairState.SUSPENDED if here:
            return () if sides_open else (_T.PROMOTE_SOURCE,)
        case PairState.PARTITIONED | PairState.SUSPENDED:
            return () if pair.copy is CopyAge.PARTIAL else (_T.PROMOTE_TARGET,)
        case PairState.SYNCHRONIZED if len(pair.arrays_writable) > 1:
            return ()
        case PairState.SYNCHRONIZED | PairState.CONSISTENT if not here:
            return (_T.FAIL_OVER, _T.SWAP, _T.SYNCHRONIZED) if up else (_T.TAKE_OVER,)
        case PairState.FAILED_OVER | PairState.R1_UPDATED if not here:
            alone = () if pair.copy is CopyAge.PARTIAL else (_T.PROMOTE_SOURCE,)
            return (_T.RETURN, _T.SYNCHRONIZED) if up else alone
        case _:
            return ()


def _is_reversing(context: EventContext, pair_id: str) -> bool:
    return is_changing(context, pair_id) and context.procedure_of(pair_id) is None


def _record_rejection(context: EventContext, loss: Loss, reason: Message) -> None:
    narration = explain_rejection(describe(context.plan.design, ((loss,),)), reason)
    context.record(narration, phase=Phase.MANUAL, subject=loss.id.partition("/")[0])
