"""The words for the result of one action, and the headline of a whole run, for the terminal, the film and the window.

The headline's title is always the final state, so that a move which succeeded cannot hide the failure after it. Its
detail tells the worst on the way, and what is left to put right::

    All VMs are down
    The outage began during “Failure: node S1”. VM-01 stays off: P1 is paused. P1 is still paused. S1 is still down.
"""

from collections.abc import Collection, Iterator, Sequence

from designer.base.texts import Message, msg, msg_n, sentence_of, sentences
from designer.base.units import duration_text
from designer.engine.kernel.outages import EndedOutage, OutageKind
from designer.engine.kernel.state import ClusterState, NodeCondition, VmCondition, VmState
from designer.engine.kernel.step_kind import StepKind
from designer.engine.kernel.timeline import ActionResult, Timeline
from designer.engine.narration.actions import action_title
from designer.engine.narration.by_architecture import missing_replicas
from designer.engine.narration.lines import (
    had_nothing_to_move,
    is_only_pause,
    lines_of,
    other_vms_pause,
    planned_off_fact,
)
from designer.engine.narration.replica import lost_text
from designer.engine.narration.simplifications import simplification_texts
from designer.help.role_texts import counted
from designer.model.array import LunPair, PairState
from designer.model.design import Design
from designer.model.scenario import ActionKind
from designer.model.services import services_of
from designer.model.workload import VirtualMachine
from designer.replica.clusters import each_cluster
from designer.resilience.cluster.votes import Votes, last_voter
from designer.resilience.evaluation.vote_texts import LAST_NODE_NEEDS_WITNESS
from designer.resilience.failover.planned_off import planned_off_text
from designer.storage.capacity.logs import log_volumes

_MOST_NAMES = 3
_PROTECTED = frozenset({PairState.SYNCHRONIZED, PairState.CONSISTENT})
_WHY_DOWN = frozenset({StepKind.VM_STAYS_OFF, StepKind.DECISION_NEEDED, StepKind.VM_AWAITS_RESYNC})

_Names = tuple[str | Message, ...]


def result_text(design: Design, result: ActionResult) -> Message:
    """Say in a few short sentences what one action did. They do not repeat its title."""
    if result.refusal is not None:
        return msg("Refused: {reason}.", reason=result.refusal)
    return sentences(
        _time_taken(result),
        *_moves(design, result),
        *_stays(design, result),
        _restarts(design, result),
        *_interruptions(design, result),
        None if result.lost_us == 0 else lost_text(result.lost_us),
    )


def headline(design: Design, timeline: Timeline) -> tuple[Message, Message | None]:
    """Return a title without a full stop, and the detail in sentences, or None if there is nothing to add."""
    details = (
        *_lasting_outage(design, timeline),
        *partner_texts(design, timeline),
        *_worst_interruptions(design, timeline),
        *_data_loss(timeline.end),
        *_unfinished_actions(design, timeline.actions),
        *_off_on_purpose(design, timeline),
        *_missing_nodes(design, timeline.end),
        *_redirection(design, timeline),
        *_missing_protection(design, timeline.end),
        *simplification_texts(design, timeline),
    )
    return _final_state(design, timeline), sentences(*details) if details else None


def partner_texts(design: Design, timeline: Timeline) -> Iterator[Message]:
    """The engine plays only VMs, so say where a service outlives a member that ends down."""
    down = set(timeline.still_down)
    for service in services_of(design):
        members = [timeline.end.vm(vm.id) for vm in service.members]
        running = [vm.id for vm in members if vm.condition is VmCondition.RUNNING and vm.id not in down]
        if not running or all(vm.id not in down for vm in members):
            continue
        if service.is_group and service.active.id in running:
            yield msg("{vm} carries on with {service}.", vm=service.active.name, service=service.name)
        else:
            partner = design.name_of(running[0])
            yield msg("{vm} takes over {service}, which is not simulated.", vm=partner, service=service.name)


def _time_taken(result: ActionResult) -> Message | None:
    if result.action.kind is ActionKind.FAIL and result.end_us > result.start_us:
        return msg("Settled after {time}.", time=duration_text(result.end_us - result.start_us))
    if result.action.kind is ActionKind.WAIT or not result.busy_us:
        return None
    return msg("Took {time}.", time=duration_text(result.busy_us))


def _moves(design: Design, result: ActionResult) -> Iterator[Message]:
    vm_ids = [element_id for element_id in result.moved if isinstance(design.find(element_id), VirtualMachine)]
    volume_ids = [element_id for element_id in result.moved if isinstance(design.find(element_id), LunPair)]
    moved: list[Message | str] = []
    if len(volume_ids) == 1:
        moved.append(design.name_of(volume_ids[0]))
    elif volume_ids:
        moved.append(msg_n("{n} volume", "{n} volumes", len(volume_ids)))
    if vm_ids:
        moved.append(_counted(design, vm_ids))
    if moved:
        yield msg("Moved: {what}.", what=tuple(moved))
    elif had_nothing_to_move(result):
        yield msg("There was nothing to move.")


def _stays(design: Design, result: ActionResult) -> Iterator[Message]:
    """Give the reason of the first that stayed, which names it. The others usually share that reason."""
    if result.why_stayed:
        yield msg("{title}.", title=result.why_stayed[0])
    if len(result.stayed) > 1:
        yield msg("Not moved either: {names}.", names=_names(design, result.stayed[1:]))


def _restarts(design: Design, result: ActionResult) -> Message | None:
    if not result.restarted:
        return None
    what = _counted(design, result.restarted)
    if result.action.kind is ActionKind.START:
        return msg("Started: {what}.", what=what)
    return msg("Restarted: {what}.", what=what)


def _interruptions(design: Design, result: ActionResult) -> Iterator[Message]:
    time = duration_text(result.protected_outage_us)
    if result.left_down:
        # The time is left out: an outage that goes on is only as long as the action happens to be.
        yield msg("Down: {names}.", names=_names(design, result.left_down))
    elif not is_only_pause(design, result):
        yield msg("Longest outage: {time}.", time=time)
    elif result.protected_outage_us:
        yield msg("Longest pause: {time}.", time=time)
    if pause := other_vms_pause(result):
        yield sentence_of(pause)
    if result.io_pause_us > result.protected_outage_us:
        yield msg("Longest I/O pause: {time}.", time=duration_text(result.io_pause_us))
    if planned := planned_off_fact(design, result):
        yield sentence_of(planned)
    if result.shut_down:
        yield msg("Shut down as planned: {names}.", names=_names(design, result.shut_down))
    if not (result.vms_down or result.outage_us or result.io_pause_us):
        yield msg("No outage.")


def _final_state(design: Design, timeline: Timeline) -> Message:
    vms = timeline.end.vms
    has_roles = _has_roles(design, [vm.id for vm in vms])
    if timeline.left_down:
        return _down_title(design, timeline.still_down)
    running = [vm for vm in vms if vm.condition is VmCondition.RUNNING and vm.down_since_us is None]
    if not running:
        return msg("No role is running") if has_roles else msg("No VM is running")
    if len(running) < len(vms) and has_roles:
        return msg_n(
            "{n} of {total} roles is running", "{n} of {total} roles are running", len(running), total=len(vms)
        )
    if len(running) < len(vms):
        return msg_n("{n} of {total} VMs is running", "{n} of {total} VMs are running", len(running), total=len(vms))
    all_running = msg("All roles are running") if has_roles else msg("All VMs are running")
    return _with_places(design, timeline, all_running)


def _down_title(design: Design, down: Collection[str]) -> Message:
    has_roles, total = _has_roles(design, [vm.id for vm in design.vms]), len(design.vms)
    if len(down) == total:
        return msg("All roles are down") if has_roles else msg("All VMs are down")
    if has_roles:
        return msg_n("{n} of {total} roles is down", "{n} of {total} roles are down", len(down), total=total)
    return msg_n("{n} of {total} VMs is down", "{n} of {total} VMs are down", len(down), total=total)


def _with_places(design: Design, timeline: Timeline, running: Message) -> Message:
    before, after = timeline.start.vms, timeline.end.vms
    away_count = sum(old.node != new.node for old, new in zip(before, after, strict=True))
    if not away_count:
        return msg("{running} on their original nodes", running=running)
    sites_before = {design.node(vm.node).site for vm in before}
    sites_after = {design.node(vm.node).site for vm in after}
    if len(sites_after) == 1 and sites_after != sites_before:
        return msg("{running} at {site}", running=running, site=design.name_of(sites_after.pop()))
    return msg_n("{running}, {n} on another node", "{running}, {n} on other nodes", away_count, running=running)


def _lasting_outage(design: Design, timeline: Timeline) -> Iterator[Message]:
    """Say when the VM that has been down longest went down, and what it waits for."""
    if (vm := _down_longest(timeline)) is None:
        return
    since_us = vm.down_since_us or 0
    off = (other for other in timeline.end.vms if other.id in timeline.planned_off)
    first_us = min((since_us, *(other.down_since_us for other in off if other.down_since_us is not None)))
    if cause := _action_at(design, timeline, first_us):
        yield msg("The outage began during “{action}”.", action=cause)
    if vm.waits_for is None:
        return
    for step in reversed(timeline.steps):
        if step.subject == vm.id and step.kind in _WHY_DOWN and step.time_us >= since_us:
            yield msg("{title}.", title=step.text)
            return


def _down_longest(timeline: Timeline) -> VmState | None:
    left_down = set(timeline.left_down)
    vms = (vm for vm in timeline.end.vms if vm.id in left_down)
    return min(vms, key=lambda vm: vm.down_since_us or 0, default=None)


def _worst_interruptions(design: Design, timeline: Timeline) -> Iterator[Message]:
    """Lead with the outage of the VMs that should have run, and tell apart those that were off as planned."""
    if longest := _longest_interruption(design, timeline):
        yield longest
    io_pause_us = max((result.io_pause_us for result in timeline.actions), default=0)
    if io_pause_us > max((result.protected_outage_us for result in timeline.actions), default=0):
        yield msg("Longest I/O pause: {time}.", time=duration_text(io_pause_us))
    if planned := timeline.ended(OutageKind.PLANNED_OFF):
        yield msg_n(
            "Apart from that, {n} VM was off as planned for {time}.",
            "Apart from that, {n} VMs were off as planned for {time}.",
            len({outage.vm for outage in planned}),
            time=duration_text(max(outage.length_us for outage in planned)),
        )


def _longest_interruption(design: Design, timeline: Timeline) -> Message | None:
    """Give the longest outage that has ended, unless a longer one still lasts. Without any, give the longest pause."""
    outage = _longest(timeline.ended(OutageKind.OUTAGE))
    down_longest = _down_longest(timeline)
    if down_longest is not None:  # the one that lasts has no length yet, and may well become the longest
        lasting_us = timeline.total_us - (down_longest.down_since_us or 0)
        if outage is None or outage.length_us <= lasting_us:
            return None
        return msg("An earlier outage lasted {time}.", time=duration_text(outage.length_us))
    if outage is None:
        pause = _longest(timeline.ended(OutageKind.PAUSE))
        return None if pause is None else msg("Longest pause: {time}.", time=duration_text(pause.length_us))
    time = duration_text(outage.length_us)
    cause = _action_at(design, timeline, outage.start_us)
    if cause is None or len(timeline.actions) == 1:
        return msg("Longest outage: {time}.", time=time)
    return msg("The longest outage, {time}, began with “{action}”.", time=time, action=cause)


def _longest(outages: Sequence[EndedOutage]) -> EndedOutage | None:
    return max(outages, key=lambda outage: outage.length_us, default=None)


def _action_at(design: Design, timeline: Timeline, time_us: int) -> Message | None:
    """Name the line that an outage beginning at this time belongs to: the latest one that interrupted a VM."""
    for line in reversed(lines_of(design, timeline)):
        result = line.result
        if result.start_us > time_us or not (result.outage_us or result.vms_down):
            continue
        # The next line can start at the very instant at which the outage began.
        if all(vm.down_since_us != time_us for vm in timeline.state_after(result.steps.start - 1).vms):
            return line.title
    return None


def _data_loss(end: ClusterState) -> Iterator[Message]:
    losses_us = [account.lost_us for account in end.writes]
    for _, lost_us in end.replica_losses:
        if lost_us is None:
            yield lost_text(None)
            return
        losses_us.append(lost_us)
    if any(losses_us):
        yield lost_text(max(losses_us))


def _unfinished_actions(design: Design, results: Sequence[ActionResult]) -> Iterator[Message]:
    refused = [result for result in results if result.refusal is not None]
    if len(refused) == 1 and (reason := refused[0].refusal):
        yield msg("“{action}” was refused: {reason}.", action=action_title(design, refused[0].action), reason=reason)
    elif refused:
        yield msg("Refused: {reason}.", reason=_titles(design, refused))
    # An action that was tried again counts with its last result.
    last_results = {result.action.command: result for result in results if result.refusal is None}
    if incomplete := [result for result in last_results.values() if result.stayed]:
        yield msg("Not completed: {actions}.", actions=_titles(design, incomplete))


def _off_on_purpose(design: Design, timeline: Timeline) -> Iterator[Message]:
    if timeline.shut_down:
        yield msg("Shut down as planned: {names}.", names=_names(design, timeline.shut_down))
    if timeline.planned_off:
        yield planned_off_text(len(timeline.planned_off))


def _missing_nodes(design: Design, end: ClusterState) -> Iterator[Message]:
    off = [node.id for node in end.nodes if node.is_switched_off]
    paused = [node.id for node in end.nodes if node.paused and not node.is_switched_off]
    failed = [node.id for node in end.nodes if node.condition is NodeCondition.DOWN and not node.is_switched_off]
    if paused:
        yield msg_n("{nodes} is still paused.", "{nodes} are still paused.", len(paused), nodes=_names(design, paused))
    if off:
        yield msg_n("{nodes} is switched off.", "{nodes} are switched off.", len(off), nodes=_names(design, off))
    if failed:
        yield msg_n("{nodes} is still down.", "{nodes} are still down.", len(failed), nodes=_names(design, failed))
    if not any(quorum.living for quorum in end.quorums):
        yield msg("The cluster has no quorum.")
    if lacks_witness_of_last_node(design, end):
        yield LAST_NODE_NEEDS_WITNESS


def lacks_witness_of_last_node(design: Design, state: ClusterState) -> bool:
    """Whether a cluster has stopped although its last voting node runs, because that lacks the witness."""
    for cluster, quorum in zip(each_cluster(design), state.quorums, strict=True):
        node_id = last_voter(cluster, Votes(quorum.votes, quorum.witness_votes, quorum.members))
        if not quorum.living and node_id is not None and state.node(node_id).condition is NodeCondition.STOPPED:
            return True
    return False


def unprotected_storage(design: Design, state: ClusterState) -> Message | None:
    """Say which storage lacks a current second copy; None if none does."""
    if state.pools_offline:
        return msg("A storage pool is offline.")
    if any(node.missed_us or node.unrebuilt for node in state.nodes):
        return msg("A storage pool is degraded.")
    logs = log_volumes(design)
    replicated = (pair for pair in state.pairs if pair.target is not None and pair.id not in logs)
    count = sum(pair.state not in _PROTECTED for pair in replicated)
    return msg_n("{n} volume is unprotected.", "{n} volumes are unprotected.", count) if count else None


def _redirection(design: Design, timeline: Timeline) -> Iterator[Message]:
    """Name the nodes that carry the disk I/O of running VMs which had direct access at first."""
    direct = {vm.id for vm in timeline.start.vms if not vm.through}
    running = (vm for vm in timeline.end.vms if vm.id in direct and vm.condition is VmCondition.RUNNING)
    if carriers := tuple(dict.fromkeys(vm.through for vm in running if vm.through)):
        yield msg("Disk I/O is redirected through {nodes}.", nodes=_names(design, carriers))


def _missing_protection(design: Design, end: ClusterState) -> Iterator[Message]:
    if unprotected := unprotected_storage(design, end):
        yield unprotected
    yield from missing_replicas(end)


def _has_roles(design: Design, vm_ids: Sequence[str]) -> bool:
    return not all(design.vm(vm_id).is_vm for vm_id in vm_ids)


def _counted(design: Design, vm_ids: Sequence[str]) -> Message | str:
    """Name a single VM, and count several."""
    if len(vm_ids) == 1:
        return design.name_of(vm_ids[0])
    return counted(len(vm_ids), roles=_has_roles(design, vm_ids))


def _names(design: Design, ids: Sequence[str]) -> _Names:
    return _shortened([design.name_of(element_id) for element_id in ids])


def _titles(design: Design, results: Sequence[ActionResult]) -> _Names:
    return _shortened([msg("“{name}”", name=action_title(design, result.action)) for result in results])


def _shortened(names: Sequence[str | Message]) -> _Names:
    if len(names) <= _MOST_NAMES + 1:
        return tuple(names)
    return (*names[:_MOST_NAMES], msg_n("{n} more", "{n} more", len(names) - _MOST_NAMES))
