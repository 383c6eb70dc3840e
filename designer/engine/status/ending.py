"""The ending of a run, for the terminal, the film, the window and the documents.

The title is the final state, so that a move which succeeded cannot hide the failure after it. Of what is over, the
detail states only the longest outage and lost data. Then it names all that is still to put right::

    The VMs recovered automatically
    The longest downtime was 2.7 min. Praha is down. 4 volumes are unprotected.
"""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from designer.base.texts import Message, msg, msg_n, sentences, with_full_stop
from designer.base.units import duration_text
from designer.engine.backup.job import restore_obstacle
from designer.engine.kernel.guest_status import is_running
from designer.engine.kernel.outages import OutageKind
from designer.engine.kernel.queries import seen_at
from designer.engine.kernel.state import VmState
from designer.engine.kernel.step_kind import StepKind
from designer.engine.kernel.timeline import ActionResult, Timeline
from designer.engine.narration.actions import action_title
from designer.engine.narration.lines import lines_of
from designer.engine.narration.names import Names, nodes_text, vms_text
from designer.engine.narration.replica import lost_text, replica_warnings
from designer.engine.narration.slow_migration import unconverged_text
from designer.engine.status.after_repair import after_repair_texts
from designer.engine.status.facts import FactKind, FactReader, ReplicaGap, StateFact, running_test_count
from designer.engine.status.reasons import WHY_WAITING, detour_text
from designer.engine.status.run_kind import is_single_failure, single_move_of_vm
from designer.engine.status.run_status import RunStatus, status_of
from designer.engine.status.simplifications import simplification_texts
from designer.engine.status.unfinished import unfinished_actions
from designer.model.design import Design
from designer.model.labels.role_texts import has_only_vms
from designer.model.scenario import ActionKind
from designer.model.services import services_of
from designer.resilience.evaluation.name_lists import abbreviated_list, named
from designer.resilience.failover.planned_off import planned_off_text


class Ending(NamedTuple):
    """The ``title`` has no full stop. The ``detail`` is in sentences, or None if there is nothing to add."""

    title: Message
    detail: Message | None

    @property
    def text(self) -> Message:
        """The whole ending in sentences."""
        return sentences(with_full_stop(self.title), self.detail)


def ending_of(design: Design, timeline: Timeline, *, with_causes: bool = True) -> Ending:
    """Word how the run has ended. ``with_causes`` quotes the actions with which the outages began."""
    status = status_of(design, seen_at(timeline.end, timeline.total_us))
    details = (
        *_lasting_outage(design, timeline, with_cause=with_causes),
        *_partner_texts(design, timeline),
        _longest_interruption(design, timeline, with_cause=with_causes),
        status.outdated_copy if status.lost_us == 0 else lost_text(status.lost_us),
        _test_text(timeline),
        *_unfinished(design, timeline),
        *_off_as_planned(design, timeline),
        *status.faults,
        *after_repair_texts(design, timeline, status),
        detour_text(design, timeline.start, timeline.end),
        _race_text(design, timeline),
        *replica_warnings(timeline.end.replica),
        *simplification_texts(design, timeline),
    )
    return Ending(_title(design, timeline, status), sentences(*details) if any(details) else None)


def running_title(design: Design, status: RunStatus) -> Message:
    """Say how many VMs run."""
    running, total, only_vms = status.running_count, status.vm_count, has_only_vms(design)
    if not total:
        return msg("The design has no VMs")
    if running == total:
        return msg("All VMs are running") if only_vms else msg("All roles are running")
    if not running:
        return msg("No VM is running") if only_vms else msg("No role is running")
    if only_vms:
        return msg_n("{n} of {total} VMs is running", "{n} of {total} VMs are running", running, total=total)
    return msg_n("{n} of {total} roles is running", "{n} of {total} roles are running", running, total=total)


def _title(design: Design, timeline: Timeline, status: RunStatus) -> Message:
    if timeline.left_down:
        return _down_title(design, status)
    if (move := single_move_of_vm(timeline)) is not None and (title := _move_title(design, timeline, move)):
        return title
    running = running_title(design, status)
    if status.not_running or not status.vm_count:
        return running
    if is_single_failure(timeline) and timeline.ended(OutageKind.OUTAGE):
        return _recovery_title(design, is_manual=len(timeline.actions) > 1)
    return _title_with_locations(design, timeline, status, running)


def _down_title(design: Design, status: RunStatus) -> Message:
    down, total, only_vms = len(status.not_running), status.vm_count, has_only_vms(design)
    if down == total:
        return msg("All VMs are down") if only_vms else msg("All roles are down")
    if only_vms:
        return msg_n("{n} of {total} VMs is down", "{n} of {total} VMs are down", down, total=total)
    return msg_n("{n} of {total} roles is down", "{n} of {total} roles are down", down, total=total)


def _move_title(design: Design, timeline: Timeline, move: ActionResult) -> Message | None:
    """Say where the VM of a run's only move is, if that is all that has changed, and nothing has followed the move."""
    if any(result.steps.start >= move.steps.stop for result in timeline.actions if result is not move):
        return None
    vm = timeline.end.vm(move.action.target)
    before_and_after = zip(timeline.start.vms, timeline.end.vms, strict=True)
    have_others_moved = any(old.node != new.node for old, new in before_and_after if old.id != vm.id)
    if have_others_moved or not is_running(timeline.end, vm):
        return None
    name, node = design.name_of(vm.id), design.name_of(vm.node)
    if vm.node == timeline.start.vm(vm.id).node:
        has_left = any(step.kind is StepKind.OWNER_CHANGED and step.subject == vm.id for step in timeline.steps)
        return None if has_left else msg("{vm} stays on {node}", vm=name, node=node)
    return msg("{vm} is now on {node}", vm=name, node=node)


def _recovery_title(design: Design, *, is_manual: bool) -> Message:
    if has_only_vms(design):
        return (
            msg("The VMs are back after manual intervention") if is_manual else msg("The VMs recovered automatically")
        )
    return (
        msg("The roles are back after manual intervention") if is_manual else msg("The roles recovered automatically")
    )


def _title_with_locations(design: Design, timeline: Timeline, status: RunStatus, running: Message) -> Message:
    """Add to the title ``running`` where the VMs are: on their original nodes, all at one site, or elsewhere."""
    if not status.away:
        return msg("{running} on their original servers", running=running)
    sites_before = {design.node(vm.node).site for vm in timeline.start.vms}
    sites_after = {design.node(vm.node).site for vm in timeline.end.vms}
    if len(sites_after) == 1 and sites_after != sites_before:
        return msg("{running} at {site}", running=running, site=design.name_of(sites_after.pop()))
    return msg_n(
        "{running}, {n} of them on another server",
        "{running}, {n} of them on other servers",
        len(status.away),
        running=running,
    )


def _left_down(timeline: Timeline) -> list[VmState]:
    """Return the VMs that should run and do not, the one that has been down longest first."""
    left_down = set(timeline.left_down)
    return sorted((vm for vm in timeline.end.vms if vm.id in left_down), key=lambda vm: vm.down_since_us or 0)


def _lasting_outage(design: Design, timeline: Timeline, *, with_cause: bool) -> Iterator[Message]:
    """Name the cause of the outage that has lasted longest, and say what the VMs wait for."""
    vms = _left_down(timeline)
    if vms and with_cause and (cause := _cause_title(design, timeline, vms[0].down_by)):
        yield _beginning_text(design, timeline, vms[0], cause)
    # Only a running cluster keeps its reasons up to date.
    has_cluster = any(quorum.active_members for quorum in timeline.end.quorums)
    reasons = dict.fromkeys(vm.waits_for for vm in vms if has_cluster)
    yield from (WHY_WAITING[reason] for reason in reasons if reason in WHY_WAITING)
    if _awaits_failover(timeline) and any(_has_replica(design, timeline, vm.id) for vm in vms):
        yield msg("Only an administrator can start the replicas.")


def _beginning_text(design: Design, timeline: Timeline, first: VmState, cause: Message) -> Message:
    """Say that the outage of the ``first`` VM began with the ``cause``.

    The title also counts the VMs that are off as planned. If those went off earlier, this says which VMs it means.
    """
    down = [timeline.end.vm(vm_id) for vm_id in timeline.still_down]
    earlier = (vm for vm in down if (vm.down_since_us or 0) <= (first.down_since_us or 0))
    left_down = set(timeline.left_down)
    if all(vm.down_by == first.down_by or vm.id in left_down for vm in earlier):
        return msg("The outage began at the step “{action}”.", action=cause)
    struck = [vm.id for vm in down if vm.down_by == first.down_by]
    return msg("The outage of {vms} began at the step “{action}”.", vms=vms_text(design, struck), action=cause)


def _has_replica(design: Design, timeline: Timeline, vm_id: str) -> bool:
    unreversed = StateFact(FactKind.REPLICA_GAP, vm_id, ReplicaGap.UNREVERSED)
    return design.vm(vm_id).replicated and unreversed not in FactReader(design).facts(timeline.end)


def _awaits_failover(timeline: Timeline) -> bool:
    """Whether the engine has asked for a failover between two clusters, and none has followed."""
    kinds = (step.kind for step in reversed(timeline.steps))
    last = next((kind for kind in kinds if kind in {StepKind.FAILOVER_NEEDED, StepKind.FAILOVER_STARTED}), None)
    return last is StepKind.FAILOVER_NEEDED


def _cause_title(design: Design, timeline: Timeline, action: int | None) -> Message | None:
    """Return the title of the scenario's line that holds this action, as the cause of an outage.

    Return None if the cause is obvious, as in a run of one line, or ambiguous, because another failure began at the
    same instant.
    """
    lines = lines_of(design, timeline)
    if action is None or len(lines) == 1 or is_single_failure(timeline):
        return None
    blamed = timeline.actions[action]
    together = [
        other
        for other in timeline.actions
        if other.steps.start < blamed.steps.stop and blamed.steps.start < other.steps.stop
    ]
    if sum(other.action.kind is ActionKind.FAIL and other.start_us == blamed.start_us for other in together) > 1:
        return None
    return next((line.title for line in lines if action in line.places), None)


def _partner_texts(design: Design, timeline: Timeline) -> Iterator[Message]:
    """Yield a sentence for each service that has one member down at the end and another running.

    The engine plays only VMs, so the run itself does not show that the service continues.
    """
    down, end = set(timeline.still_down), timeline.end
    for service in services_of(design):
        running = [vm.id for vm in service.members if is_running(end, end.vm(vm.id))]
        if not running or all(vm.id not in down for vm in service.members):
            continue
        if service.is_group and service.active.id in running:
            yield msg("{vm} carries on with {service}.", vm=service.active.name, service=service.name)
        else:
            partner = design.name_of(running[0])
            yield msg("{vm} takes over {service}, which is not shown.", vm=partner, service=service.name)


def _longest_interruption(design: Design, timeline: Timeline, *, with_cause: bool) -> Message | None:
    """Return a sentence on the longest outage that has ended; without any, on the longest pause.

    Return None if an outage that still lasts is longer.
    """
    if timeline.unconverged:
        return _with_unknown_downtime(design, timeline)
    outage = max(timeline.ended(OutageKind.OUTAGE), key=lambda outage: outage.length_us, default=None)
    if lasting := _left_down(timeline):
        if outage is None or outage.length_us <= timeline.total_us - (lasting[0].down_since_us or 0):
            return None
        return msg("An earlier outage lasted {time}.", time=duration_text(outage.length_us))
    if outage is None:
        return _longest_pause(design, timeline)
    outage = max((outage, *timeline.ended(OutageKind.PAUSE)), key=lambda outage: outage.length_us)
    if is_single_failure(timeline):
        # VMs run on for a while without quorum, and a recovery time counts from the failure.
        recovery_us = max(ended.end_us for ended in timeline.ended(OutageKind.OUTAGE)) - timeline.actions[0].start_us
        if recovery_us > outage.length_us:
            return msg("The last VM ran again {time} after the failure.", time=duration_text(recovery_us))
    time = duration_text(outage.length_us)
    longest = msg("The longest downtime was {time}.", time=time)
    if timeline.planned_outages:
        longest = msg("The longest downtime was {time}, not counting the VMs that rely on backup.", time=time)
    cause = _cause_title(design, timeline, outage.action) if with_cause else None
    return sentences(longest, cause and msg("It began at the step “{action}”.", action=cause))


def _with_unknown_downtime(design: Design, timeline: Timeline) -> Message:
    """Name the VMs whose memory copy has not converged, and give the longest of the other outages."""
    unknown = unconverged_text(design, timeline.unconverged)
    known_us = [outage.length_us for outage in timeline.ended(OutageKind.OUTAGE) if not outage.is_unconverged]
    if not known_us:
        return unknown
    return sentences(unknown, msg("Another outage lasted {time}.", time=duration_text(max(known_us))))


def _longest_pause(design: Design, timeline: Timeline) -> Message | None:
    pause_us = max((pause.length_us for pause in timeline.ended(OutageKind.PAUSE)), default=0)
    if timeline.io_pause_us > pause_us:
        time = duration_text(timeline.io_pause_us)
        if timeline.io_pause_us > timeline.arbitration_pause_us:
            return msg("Disk I/O paused for {time} (an assumed figure).", time=time)
        return msg("Disk I/O paused for {time}.", time=time)
    if pause_us:
        return msg("The longest pause was {time}.", time=duration_text(pause_us))
    if timeline.ended_outages or timeline.still_down or not design.vms:
        return None
    return msg("No VM was interrupted.") if has_only_vms(design) else msg("No role was interrupted.")


def _unfinished(design: Design, timeline: Timeline) -> Iterator[Message]:
    """Name what was refused or left undone. A single such action is given with its reason."""
    results = list(unfinished_actions(design, timeline))
    refused = [result for result in results if result.refusal is not None]
    incomplete = [result for result in results if result.refusal is None]
    if len(refused) == 1 and (reason := refused[0].refusal):
        yield msg("“{action}” was refused: {reason}.", action=action_title(design, refused[0].action), reason=reason)
    elif refused:
        yield msg("Refused: {reason}.", reason=_titles(design, refused))
    if incomplete:
        yield msg("The cluster did not complete {actions}.", actions=_titles(design, incomplete))
    if incomplete and incomplete[-1] is timeline.actions[-1]:
        yield with_full_stop(incomplete[-1].why_stayed[0])


def _titles(design: Design, results: Sequence[ActionResult]) -> Names:
    return abbreviated_list([msg("“{name}”", name=action_title(design, result.action)) for result in results])


def _off_as_planned(design: Design, timeline: Timeline) -> Iterator[Message]:
    crashed = [vm.id for vm in timeline.end.vms if vm.has_crashed_in_shutdown]
    if clean := [vm_id for vm_id in timeline.shut_down if vm_id not in crashed]:
        yield msg("Shut down as planned: {names}.", names=named(design, clean))
    if crashed:
        yield msg("Off after a shutdown that was cut short: {names}.", names=named(design, crashed))
    if timeline.planned_off:
        yield from _planned_off_texts(design, timeline)


def _planned_off_texts(design: Design, timeline: Timeline) -> Iterator[Message]:
    """Count the VMs whose tier relies on backup. Promise their restore only if nothing prevents it."""
    count = len(timeline.planned_off)
    obstacle = restore_obstacle(design, timeline.end)
    if obstacle is None:
        yield planned_off_text(count)
    else:
        yield msg_n("{n} VM stays off as planned.", "{n} VMs stay off as planned.", count)
        yield msg("A complete restore from backup is not possible now, because {reason}.", reason=obstacle)


def _test_text(timeline: Timeline) -> Message | None:
    """Say what the last test failover has shown; None without one whose copies have finished starting."""
    for result in reversed(timeline.actions):
        if result.action.kind is ActionKind.FAIL and result.vms_down:
            return None  # the story has turned to a real outage
        for step in result.test_steps:
            if step.kind is StepKind.TEST_READY:
                return msg_n(
                    "In the test failover, {count} of {n} VM started within {time}.",
                    "In the test failover, {count} of {n} VMs started within {time}.",
                    len(step.state.test_copies),
                    count=running_test_count(step.state),
                    time=duration_text(step.time_us - result.start_us),
                )
    return None


def _race_text(design: Design, timeline: Timeline) -> Message | None:
    rivals = timeline.end.quorum.rivals
    if len(rivals) < 2:
        return None
    winners = nodes_text(design, rivals[0])
    return msg(
        "If the other side had reached the witness first, {nodes} would be out of the cluster instead.", nodes=winners
    )
