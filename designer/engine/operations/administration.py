"""Manual operations on replication pairs: suspend, resume, split, promote and R1 update.

The verbs are SRDF's (docs/model/storage.md; S30). In MirrorView, suspend is fracture and resume is synchronize. A
consistency group is handled as a unit.
"""

from dataclasses import replace

from designer.base.texts import Message, msg
from designer.base.units import US_PER_MS
from designer.engine.cluster.acts.pair import change_pair
from designer.engine.kernel.event_context import EventContext
from designer.engine.kernel.events import Promote
from designer.engine.kernel.machines.volume import PAIR, PairTrigger
from designer.engine.kernel.queries import replicates
from designer.engine.kernel.state import PairCondition, Phase, Waiting
from designer.engine.narration.pair import (
    explain_manual_promote,
    explain_manual_resume,
    explain_manual_suspend,
    explain_rejection,
)
from designer.engine.narration.storage import wording_of
from designer.engine.transfer.resync import is_changing, lacks_changes, start_copying
from designer.model.array import PairState
from designer.model.products import words_of
from designer.resilience.cluster.fault_syntax import Loss, LossKind, describe
from designer.storage.failover_table import CopyAge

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

MANUAL_OPERATIONS = frozenset({LossKind.PAIR, LossKind.SPLIT, LossKind.PROMOTE, LossKind.UPDATE})
"""Scenario targets that are manual operations, not faults or repairs."""


def stop_pair(turn: EventContext, loss: Loss) -> None:
    """Suspend or split the pair that the target names."""
    suspends = loss.kind is LossKind.PAIR
    trigger = _T.SUSPEND if suspends else _T.SPLIT
    changed = False
    for pair_id in turn.plan.together(loss.id):
        pair = turn.pair(pair_id)
        usable = pair.state is not PairState.SYNC_IN_PROGRESS or suspends
        if (pair.state, trigger) not in PAIR.moves or not usable:
            continue
        turn.drop_procedure_of(pair_id)
        name = turn.plan.name
        ends = (name(pair.source), name(pair.target or pair.source))
        narration = explain_manual_suspend(name(pair_id), *ends) if suspends else None
        change_pair(turn, pair_id, trigger, Phase.MANUAL, saying=narration)
        turn.put_pair(replace(turn.pair(pair_id), by_hand=True))
        changed = True
    if not changed:
        _record_rejection(turn, loss, msg("The pair is not replicating."))


def resume_pair(turn: EventContext, loss: Loss) -> None:
    """Resume, promote or update the pair that the target names."""
    match loss.kind:
        case LossKind.PAIR:
            _resume(turn, loss)
        case LossKind.UPDATE:
            _update(turn, loss)
        case _:
            _request_promotion(turn, loss)


def _state_name(turn: EventContext, pair: PairCondition) -> str:
    return words_of(turn.plan.design, turn.plan.luns[pair.id]).state(pair.state)


def _resume(turn: EventContext, loss: Loss) -> None:
    members = turn.plan.together(loss.id)
    ready = tuple(member for member in members if turn.pair(member).state in _RESUME_TRANSITIONS)
    down = turn.down
    pair = turn.pair(loss.id)
    if pair.state is PairState.SPLIT:
        reason = msg("The copies have diverged: first promote the side whose copy you want to keep.")
    elif not ready:
        reason = msg("There is nothing to resume in the state {state}.", state=_state_name(turn, pair))
    elif not all(replicates(turn.plan, down, member) for member in ready):
        reason = wording_of(turn.plan.design, turn.plan.luns[loss.id]).disconnected
    elif any(_is_reversing(turn, member) for member in ready):
        reason = msg("Replication is being reversed.")
    else:
        turn.record(explain_manual_resume(turn.plan.name(loss.id)), phase=Phase.MANUAL, subject=loss.id)
        for state in dict.fromkeys(turn.pair(member).state for member in ready):
            alike = tuple(member for member in ready if turn.pair(member).state is state)
            for member in alike:
                turn.drop_procedure_of(member)
            start_copying(turn, alike, _RESUME_TRANSITIONS[state])
        return
    _record_rejection(turn, loss, reason)


def _update(turn: EventContext, loss: Loss) -> None:
    down = turn.down
    members = tuple(
        member for member in turn.plan.together(loss.id) if turn.pair(member).state is PairState.FAILED_OVER
    )
    if not members:
        _record_rejection(turn, loss, msg("Only a pair in the Failed Over state has changes to copy back."))
    elif not all(replicates(turn.plan, down, member) for member in members):
        _record_rejection(turn, loss, wording_of(turn.plan.design, turn.plan.luns[loss.id]).disconnected)
    else:
        start_copying(turn, members, (_T.UPDATE, _T.SYNCHRONIZED))


def _request_promotion(turn: EventContext, loss: Loss) -> None:
    """Start a manual promotion; it takes as long as a storage failover by the cluster (docs/model/timings.md)."""
    ways = _promotions(turn, loss)
    if not ways:
        return
    lun_id, _, array_id = loss.id.partition("/")
    timings = turn.plan.timings
    together = all(_NEEDS_BOTH_ARRAYS.intersection(way) for way in ways.values())
    time_us = (timings.takeover_link_up_ms if together else timings.takeover_link_down_ms) * US_PER_MS
    why = wording_of(turn.plan.design, turn.plan.luns[lun_id]).promotion_why
    narration = explain_manual_promote(turn.plan.name(lun_id), turn.plan.name(array_id), why)
    turn.record(narration, phase=Phase.MANUAL, subject=lun_id, duration_us=time_us)
    turn.call(Promote(loss), delay_us=time_us)


def promote(turn: EventContext, loss: Loss) -> None:
    """Make the target's array the writable side, if the pair state still allows it."""
    ways = _promotions(turn, loss)
    behind = tuple(member for member, way in ways.items() if _T.RETURN in way and lacks_changes(turn, member))
    for member in behind:
        _note_decision(turn, member)
    start_copying(turn, behind, (_T.UPDATE, _T.SYNCHRONIZED, _T.RETURN, _T.SYNCHRONIZED))
    for member, way in ways.items():
        if member in behind:
            continue
        turn.drop_procedure_of(member)
        _note_decision(turn, member)
        for trigger in way:
            change_pair(turn, member, trigger, Phase.MANUAL)
    turn.reevaluate()


def _promotions(turn: EventContext, loss: Loss) -> dict[str, tuple[PairTrigger, ...]]:
    """Return the transitions of each affected pair; if the promotion is impossible, record why and return none."""
    lun_id, _, array_id = loss.id.partition("/")
    pair, members = turn.pair(lun_id), turn.plan.together(lun_id)
    ways = {member: way for member in members if (way := _promotion_triggers(turn, turn.pair(member), array_id))}
    if array_id in turn.down.arrays:
        reason = msg("The array is down.")
    elif array_id in turn.down.pools:
        reason = msg("The pool is offline.")
    elif any(_is_reversing(turn, member) for member in members):
        reason = msg("Replication is being reversed.")
    elif not ways:
        reason = msg("The state {state} does not allow it.", state=_state_name(turn, pair))
    else:
        return ways
    _record_rejection(turn, loss, reason)
    return {}


def _note_decision(turn: EventContext, pair_id: str) -> None:
    """Mark the recovery as manual if a VM was waiting for an administrator."""
    if any(turn.vm(vm_id).waits_for is Waiting.PERSON for vm_id in turn.plan.vms_of_lun[pair_id]):
        turn.set(quorum=replace(turn.state.quorum, by_hand=True))


def _promotion_triggers(turn: EventContext, pair: PairCondition, array_id: str) -> tuple[PairTrigger, ...]:
    """Return the transitions that make the array writable; none if it already is or cannot be."""
    up = replicates(turn.plan, turn.down, pair.id)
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


def _is_reversing(turn: EventContext, pair_id: str) -> bool:
    return is_changing(turn, pair_id) and turn.procedure_of(pair_id) is None


def _record_rejection(turn: EventContext, loss: Loss, reason: Message) -> None:
    narration = explain_rejection(describe(turn.plan.design, ((loss,),)), reason)
    turn.record(narration, phase=Phase.MANUAL, subject=loss.id.partition("/")[0])
