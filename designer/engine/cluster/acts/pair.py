"""Stage handlers for replication pairs: role swaps and the copy of unreplicated data."""

from msgspec.structs import replace

from designer.base.texts import msg
from designer.engine.kernel.event_context import EventContext, Narration
from designer.engine.kernel.machines.volume import PAIR, PairTrigger
from designer.engine.kernel.queries import replicates
from designer.engine.kernel.state import MOVEMENTS, Act, Phase, Procedure, ProcedureKind, Stage
from designer.engine.narration.pair import (
    explain_copy_back,
    explain_pending_writes,
    explain_running_resync,
    explain_swap_failed,
    loss_text,
)
from designer.engine.narration.storage import wording_of
from designer.infrastructure.storage.access import reachable_arrays
from designer.infrastructure.storage.pair import R2_WRITABLE
from designer.model.array import PairState, ReplicationMode


def change_if_possible(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Apply the stage's transition to a pair; skip it if another VM already did it or the link has failed."""
    assert stage.pair is not None
    assert stage.trigger is not None
    trigger = PairTrigger(stage.trigger)
    pair = context.pair(stage.pair)
    if (pair.state, trigger) not in PAIR.moves:
        return
    if trigger in _TO_OTHER_SIDE and _is_already_failed_over(context, procedure, pair.id):
        stages = (
            Stage(planned.phase, Act.WAIT, planned.duration_us) if planned.pair == pair.id else planned
            for planned in procedure.stages
        )
        context.put_procedure(replace(procedure, stages=tuple(stages)))
        return
    if trigger in _NEEDS_LINK and not replicates(context.plan, context.down, stage.pair):
        return
    if trigger is PairTrigger.SWAP and pair.id in context.state.no_swap:
        if procedure.kind is ProcedureKind.RESYNC:
            context.drop(procedure)  # nothing left to do: R1 is up to date and keeps its role
        name = context.plan.name
        narration = explain_swap_failed(name(pair.id), name(pair.target or pair.source), name(pair.source))
        context.record_stage(narration, stage, subject=pair.id)
        return
    change_pair(context, stage.pair, trigger, stage.phase, duration_us=stage.duration_us)


def _is_already_failed_over(context: EventContext, procedure: Procedure, pair_id: str) -> bool:
    """Whether an earlier VM in the queue has already failed their shared LUN over to the target side."""
    plan = context.plan
    if procedure.kind is not ProcedureKind.RESTART or not plan.shares_luns:
        return False
    return context.pair(pair_id).writable in reachable_arrays(plan.design, context.down, plan.nodes[procedure.target])


_TO_OTHER_SIDE = frozenset(
    {
        PairTrigger.FAIL_OVER,
        PairTrigger.RETURN,
        PairTrigger.TAKE_OVER,
        PairTrigger.TAKE_OVER_BESIDE,
        PairTrigger.TAKE_BACK,
        PairTrigger.TAKE_BACK_BESIDE,
    }
)
_NEEDS_LINK = frozenset(
    {
        PairTrigger.FAIL_OVER,
        PairTrigger.SWAP,
        PairTrigger.SYNCHRONIZED,
        PairTrigger.RETURN,
        PairTrigger.RESUME,
        PairTrigger.UPDATE,
    }
)


def send_rest(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Record that a pair sends its unreplicated data while nothing writes to it."""
    assert stage.pair is not None
    pair, name = context.pair(stage.pair), context.plan.name
    returns = pair.state in R2_WRITABLE
    if (returns or procedure.kind not in MOVEMENTS) and not stage.duration_us:
        return
    if returns:
        narration = explain_copy_back(name(pair.id), name(pair.source), name(pair.target or pair.source))
    else:
        narration = explain_pending_writes(name(pair.id), name(pair.target or pair.source))
    context.record_stage(narration, stage, subject=pair.id)


def record_copying(context: EventContext, stage: Stage) -> None:
    """Record that a resync started earlier is still running."""
    assert stage.pair is not None
    pair, name = context.pair(stage.pair), context.plan.name
    ends = (pair.source, pair.target or pair.source)
    first, second = reversed(ends) if pair.state in R2_WRITABLE else ends
    context.record_stage(explain_running_resync(name(pair.id), name(first), name(second)), stage, subject=pair.id)


def change_pair(
    context: EventContext,
    pair_id: str,
    trigger: PairTrigger,
    phase: Phase,
    *,
    duration_us: int = 0,
    saying: Narration | None = None,
) -> None:
    """Apply a transition to a pair and record it with any data loss; ``saying`` overrides the explanation."""
    pair, name, before = context.pair(pair_id), context.plan.name, context.writes(pair_id)
    is_async = context.plan.luns[pair.id].mode is ReplicationMode.ASYNC
    if trigger is PairTrigger.SYNCHRONIZED and pair.state is PairState.SYNC_IN_PROGRESS and is_async:
        trigger = PairTrigger.CAUGHT_UP  # an asynchronous copy always lags
    context.pair_does(pair_id, trigger)
    design, lun = context.plan.design, context.plan.luns[pair_id]
    wording = wording_of(design, lun)
    explanation = wording.cite(design, lun, saying or wording.explain_change(design, context.down, pair, trigger))
    account = context.writes(pair_id)
    if account.lost > before.lost:
        old, within_us = name(pair.writable or pair.source), account.lost_us - before.lost_us
        loss = loss_text(old, account.lost - before.lost, within_us)
        explanation = replace(explanation, text=msg("{what}. {loss}", what=explanation.text, loss=loss))
    context.record(
        explanation,
        phase=phase,
        subject=pair_id,
        before=pair.state.value,
        after=context.pair(pair_id).state.value,
        duration_us=duration_us,
    )
