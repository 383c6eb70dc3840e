"""The stage interpreter: advance procedures stage by stage, and call the handler of each stage's act.

A procedure is driven by a chain of ``Advance`` events. Each begins one stage, calls its handler from ``_ACTS``, and
schedules the next event for the end of that stage. Two rules keep the chain simple:

- Events are never removed from the queue. If a fault aborts a procedure, or a new bandwidth moves the end of its stage,
  the old event still arrives, and is ignored as stale. Whoever moves the end of a stage schedules a new event.
- A handler may end its procedure with ``context.drop``, as a failed precheck does. The chain then stops.
"""

from collections.abc import Callable

from msgspec.structs import replace

from designer.engine.cluster.acts.attempts import end_tries, fail_or_pause, restart_service, stall, try_again
from designer.engine.cluster.acts.checks import check_hosts, check_memory, check_state, check_storage
from designer.engine.cluster.acts.group import hand_over, move_resource, take_down_rest, terminate
from designer.engine.cluster.acts.guest import (
    boot,
    connect,
    pause,
    preempt,
    restart_guest,
    restore,
    resume,
    run_on,
    save,
    send,
    send_state,
    shut_down,
    switch_off,
)
from designer.engine.cluster.acts.pair import change_if_possible, record_copying, send_rest
from designer.engine.cluster.isolation import end_quarantine, end_resiliency_period, isolate, quarantine
from designer.engine.cluster.membership import arbitrate, detect, regroup, regroup_if_needed, settle
from designer.engine.cluster.pausing import await_storage, end_volume_failover, record_paused
from designer.engine.cluster.restart_policy import retry_resource
from designer.engine.cluster.waits import hold_for_regroup, hold_for_update
from designer.engine.kernel.event_context import PRIORITY_OF, EventContext
from designer.engine.kernel.events import Advance, MoveNext
from designer.engine.kernel.queries import are_connected
from designer.engine.kernel.state import MOVEMENTS, Act, Procedure, ProcedureKind, Stage, StageTag
from designer.engine.kernel.timeline import RunOutcome
from designer.engine.narration.group import explain_failback_window, explain_retry
from designer.engine.narration.movement import explain_cleanup, explain_completion, explain_rollback_end
from designer.engine.operations.degradation import await_silence, fall_silent
from designer.engine.operations.guest_power import end_guest_start, end_guest_stop, start_guest, stop_guest
from designer.engine.operations.pool_repair import begin_repair, end_repair
from designer.engine.operations.volume_move import hand_volume_over, hold_volume
from designer.engine.transfer.bandwidth import begin_transfer
from designer.infrastructure.topology.down import Down

_BY_BOTH_NODES = frozenset({Act.OWNER, Act.FINISH})
"""Acts of a migration that need both the source and the target."""


def advance(context: EventContext, serial: int, index: int | None = None) -> None:
    """Handle an ``Advance`` event: the stage ``index`` of the procedure ``serial`` ends, and its next stage begins."""
    procedure = context.plan.procedures.numbered(context.state, serial)
    if procedure is None or _is_stale_event(procedure, index, context.now_us):
        return
    if procedure.action is not None:
        context.action = procedure.action  # another action may have rescheduled the stage
    advanced = replace(procedure, index=procedure.index + 1, since_us=context.now_us)
    advanced = begin_transfer(context, advanced)
    stage = advanced.stages[advanced.index]
    was_held = _hold_if_needed(context, advanced, stage)
    if was_held:
        return
    if advanced.index == len(advanced.stages) - 1:
        _run_last_stage(context, advanced, stage)
    else:
        _run_stage(context, advanced, stage)


def _is_stale_event(procedure: Procedure, ending_index: int | None, now_us: int) -> bool:
    """Whether the stage that an event was to end has ended earlier, or has been extended."""
    has_ended_earlier = ending_index is not None and ending_index != procedure.index
    return has_ended_earlier or procedure.has_time_left(now_us)


def _hold_if_needed(context: EventContext, procedure: Procedure, stage: Stage) -> bool:
    """Insert a wait before a migration's stage that cannot begin yet, and return whether one was inserted."""
    if stage.act in _BY_BOTH_NODES and procedure.kind in MOVEMENTS:
        return hold_for_regroup(context, procedure)
    if stage.act is Act.CHECK_STORAGE:
        return hold_for_update(context, procedure)
    return False


def _run_stage(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Perform the stage's act, and schedule the end of the stage."""
    context.put_procedure(procedure)
    _ACTS[stage.act](context, procedure, stage)
    was_dropped = context.plan.procedures.numbered(context.state, procedure.serial) is None
    if not was_dropped:
        context.call(Advance(procedure.serial, procedure.index), PRIORITY_OF[procedure.kind], stage.duration_us)


def _run_last_stage(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Remove the procedure and perform its last act, whose steps thus show it as finished."""
    context.drop(procedure)
    _ACTS[stage.act](context, procedure, stage)
    # Failures during the cleanup were deferred because the VM was migrating; apply them now.
    may_have_deferred_failures = procedure.kind in MOVEMENTS and context.down != Down()
    context.reevaluate(parts=may_have_deferred_failures)


def _wait(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    if procedure.kind is ProcedureKind.RESYNC and stage.trigger is None and stage.duration_us:
        record_copying(context, stage)
    elif stage.trigger == StageTag.STALL:
        stall(context, procedure, stage)


def _clean_up(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    context.put_procedure(replace(procedure, reserved_mib=0))
    heard = are_connected(context.plan, context.state, procedure.source, procedure.target)
    vm, source = map(context.plan.name, (procedure.subject, procedure.source))
    narration = explain_cleanup(vm, source, heard=heard, is_vm=context.plan.is_vm(procedure.subject))
    context.record_stage(narration, stage, subject=procedure.subject, before="running")


def _finish(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """End a migration, the restart attempts of a failed disk, or the wait for a retry or failback window."""
    if procedure.kind in {ProcedureKind.RETRY, ProcedureKind.FAILBACK}:
        group = next(group for group in context.state.groups if group.id == procedure.subject)
        explain = explain_retry if procedure.kind is ProcedureKind.RETRY else explain_failback_window
        context.record(explain(context.plan.name(group.vm)), phase=stage.phase, subject=group.vm)
        if stage.resource is not None:
            retry_resource(context, group, stage.resource)
        return
    if procedure.kind is ProcedureKind.RESTART:
        end_tries(context, procedure, stage)
        return
    vm_id, plan = procedure.subject, context.plan
    vm, source, target = map(plan.name, (vm_id, procedure.source, procedure.target))
    if procedure.is_rollback:
        context.conclude(vm_id, RunOutcome.FAILED)
        narration = explain_rollback_end(vm, source, is_vm=plan.is_vm(vm_id))
        context.record(narration, phase=stage.phase, subject=vm_id, before="running")
    else:
        context.conclude(vm_id, RunOutcome.COMPLETED)
        narration = explain_completion(vm, target, is_vm=plan.is_vm(vm_id))
        context.record(narration, phase=stage.phase, subject=vm_id, before=source, after=target)
    context.call(MoveNext())


def _rejoin(context: EventContext, procedure: Procedure, stage: Stage) -> None:  # noqa: ARG001 - one protocol for all acts
    """End a node's quarantine and let it rejoin if it is reachable."""
    end_quarantine(context, procedure.subject, by_hand=False)
    regroup_if_needed(context, contact_changed=True)


_ACTS: dict[Act, Callable[[EventContext, Procedure, Stage], None]] = {
    Act.WAIT: _wait,
    Act.CHECK_STATE: check_state,
    Act.CHECK_HOSTS: check_hosts,
    Act.CHECK_MEMORY: check_memory,
    Act.CHECK_STORAGE: check_storage,
    Act.CONNECT: connect,
    Act.SEND: send,
    Act.PAUSE: pause,
    Act.SEND_STATE: send_state,
    Act.SAVE: save,
    Act.PREEMPT: preempt,
    Act.SAVED: switch_off,
    Act.SHUT_DOWN: shut_down,
    Act.SWITCHED_OFF: switch_off,
    Act.RESOURCE: move_resource,
    Act.OWNER: hand_over,
    Act.PAIR: change_if_possible,
    Act.DRAIN: send_rest,
    Act.RESUME: resume,
    Act.RESTORE: restore,
    Act.BOOT: boot,
    Act.RUNNING: run_on,
    Act.TIDY: _clean_up,
    Act.FINISH: _finish,
    Act.FAIL_RESOURCE: fail_or_pause,
    Act.RESTART_GUEST: restart_guest,
    Act.RETRY: try_again,
    Act.MEND: restart_service,
    Act.TERMINATE: terminate,
    Act.TAKE_DOWN: take_down_rest,
    Act.DETECT: detect,
    Act.REGROUP: regroup,
    Act.ARBITRATE: arbitrate,
    Act.SETTLE: settle,
    Act.AWAIT_SILENCE: await_silence,
    Act.FALL_SILENT: fall_silent,
    Act.ISOLATE: isolate,
    Act.GIVE_UP_NODE: end_resiliency_period,
    Act.PAUSE_CRITICAL: record_paused,
    Act.AWAIT_STORAGE: await_storage,
    Act.CONTINUE: end_volume_failover,
    Act.KEEP_OUT: quarantine,
    Act.LET_IN: _rejoin,
    Act.REPAIR_POOL: begin_repair,
    Act.POOL_REPAIRED: end_repair,
    Act.HOLD_VOLUME: hold_volume,
    Act.OWN_VOLUME: hand_volume_over,
    Act.STOP_GUEST: stop_guest,
    Act.GUEST_STOPPED: end_guest_stop,
    Act.START_GUEST: start_guest,
    Act.GUEST_STARTED: end_guest_start,
}
