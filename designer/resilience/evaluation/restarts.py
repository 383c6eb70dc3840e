"""Where the stopped VMs start.

The VMs come off a :class:`StartQueue` one at a time. Each takes its first failover option whose node has room, or
displaces VMs of lower priority. Its start is entered in the :class:`RecoveryState` before the next VM chooses, so
that one sees the memory that is left, and the side to which shared storage has moved.
"""

from collections.abc import Hashable, Iterable, Iterator, Sequence

from msgspec import Struct

from designer.infrastructure.storage.failover_table import DataLoss
from designer.model.health import paused_nodes
from designer.model.workload import VirtualMachine
from designer.resilience.cluster.admission import Loads, needed_mib
from designer.resilience.cluster.condition import Case
from designer.resilience.cluster.failover_kind import FailoverKind, FailoverOption
from designer.resilience.cluster.host_fit import why_off
from designer.resilience.cluster.outcome import Outcome, VmVerdict
from designer.resilience.cluster.votes import Quorum
from designer.resilience.evaluation.recovery import RecoveryState, VmStart, Wave, claims_of
from designer.resilience.evaluation.vm_verdicts import kept_down, outcome_of, started, stranded, without_room
from designer.resilience.failover.durations import decided_us, storage_failover_us
from designer.resilience.failover.failed_resources import repeated_failover
from designer.resilience.failover.options import options
from designer.resilience.failover.pending_timeout import never_online
from designer.resilience.failover.placement import StartQueue, choose_option, comes_online
from designer.resilience.failover.preemption import Preemptions
from designer.resilience.failover.representatives import as_own
from designer.resilience.failover.vm_failover import Failover


def restart_stopped(recovery: RecoveryState) -> list[VmStart]:
    """Place the undecided VMs and return their starts, in order. Those that stay off get their verdicts.

    The VMs that they displace are noted in ``recovery.waves``, and get their verdicts when the starts are timed.
    """
    stopped = recovery.undecided()
    if not stopped:
        return []
    return _Restarts(recovery, stopped).place_all()


def fail_over_faulty_groups(recovery: RecoveryState) -> None:
    """Fail over the groups of running VMs that have a faulty additional resource."""
    case, quorum, verdicts = recovery.case, recovery.quorum, recovery.verdicts
    broken = {resource.partition("/")[0] for resource in case.down.resources}
    for vm in case.design.vms if broken else ():
        group = case.design.group_of(vm.id)
        untouched = group is not None and group.id in broken and recovery.verdict_of(vm.id).outcome is Outcome.N
        way = repeated_failover(case, vm, _available_options(recovery, vm)) if untouched else None
        if way is not None:
            outcome = outcome_of(way.option, quorum)
            verdicts[vm.id] = VmVerdict(vm.id, outcome, way.option.node, DataLoss.NONE, way.runs_us, started=True)
            recovery.failovers[vm.id] = way.option


class _Restarts:
    """Places the stopped VMs of one recovery."""

    def __init__(self, recovery: RecoveryState, stopped: Sequence[VirtualMachine]) -> None:
        self._recovery = recovery
        self._design = recovery.case.design
        self._failovers = recovery.ways.of(stopped)
        self._queue = StartQueue(self._design, stopped, has_quorum=bool(recovery.quorum.winners))
        self._starter = _Starter(recovery.case, recovery.quorum)
        self._starts: list[VmStart] = []

    def place_all(self) -> list[VmStart]:
        for wave in self._queue.waves():
            preemptions = Preemptions(self._design, self._recovery.loads)
            self._recovery.waves.append(Wave(preemptions))
            for vm in self._queue.take(wave, preemptions):
                self._place(vm, wave, preemptions)
        return self._starts

    def _place(self, vm: VirtualMachine, wave: int, preemptions: Preemptions) -> None:
        """Start the VM, leave it off, or postpone it to a later wave."""
        if vm.id not in self._failovers:  # it was running until another VM displaced it
            self._failovers |= self._recovery.ways.of((vm,))

        # Look for a node that has room, and then for a better one on which room can be made.
        option = choose_option(self._design, vm, self._shortlists(vm), self._recovery.loads, mib=needed_mib(vm))
        preemption = None
        if self._queue.has_preemption and preemptions.is_worth_trying(vm, option):
            preemption = preemptions.choose(vm, self._preempting_options(vm), option)
        if preemption is not None:
            option = preemption.option

        # A VM that starts later takes nothing now. It chooses again in its own wave.
        due_wave = self._queue.wave_for(option, wave)
        if due_wave > wave:
            self._queue.postpone(vm, due_wave)
            return

        if preemption is not None:
            preemptions.carry_out(vm, preemption)
        self._enter(vm, option)

    def _shortlists(self, vm: VirtualMachine) -> Iterable[Iterable[FailoverOption]]:
        """Return the VM's options that agree with the sides on which earlier VMs use its storage."""
        shortlists = self._recovery.at_resumed_sides(vm, self._failovers[vm.id].shortlists(vm))
        claims = self._recovery.claims
        if not claims.binds(vm.id):
            return shortlists
        return [claims.unclaimed(vm.id, shortlist) for shortlist in shortlists]

    def _preempting_options(self, vm: VirtualMachine) -> Iterator[FailoverOption]:
        for shortlist in self._shortlists(vm):
            for option in shortlist:
                if _may_preempt(self._recovery, vm, option):
                    yield option

    def _enter(self, vm: VirtualMachine, option: FailoverOption | None) -> None:
        """Enter in the recovery that the VM starts by this option, or why it stays off."""
        recovery = self._recovery
        failover = self._failovers[vm.id]
        start = None
        if option is not None and vm.id not in recovery.case.before.unfit:
            start = self._starter.start(vm, failover, option)

        if self._queue.has_preemption and recovery.is_displaced(vm.id):
            if start is not None:  # otherwise it stays saved
                recovery.restore(start)
        elif start is None:
            recovery.verdicts[vm.id] = _left_off(recovery, vm, failover, option)
        else:
            recovery.start(start)
            self._starts.append(start)


class _StartTimes(Struct, frozen=True):
    """The fields of a :class:`VmStart` that are the same for VMs that fail over alike."""

    verdict: VmVerdict
    released_us: int
    storage_us: int


class _Starter:
    """Works out the starts. VMs with the same failover and the same kind of option share the times, on any node."""

    def __init__(self, case: Case, quorum: Quorum) -> None:
        self._case = case
        self._quorum = quorum
        self._known: dict[Hashable, _StartTimes | None] = {}

    def start(self, vm: VirtualMachine, failover: Failover, option: FailoverOption) -> VmStart | None:
        """Return the start of ``vm`` by one of its representative's options; None if it does not come online."""
        key = failover, option.effort, option.data_loss, option.row, bool(option.beside), option.over_limit
        if key not in self._known:
            self._known[key] = self._times(failover.vm, option)
        times = self._known[key]
        if times is None:
            return None
        return VmStart(vm, as_own(option, failover.vm, vm), times.verdict, times.released_us, times.storage_us)

    def _times(self, vm: VirtualMachine, option: FailoverOption) -> _StartTimes | None:
        case = self._case
        if not comes_online(case, self._quorum, vm, option.effort):
            return None
        verdict = started(case, self._quorum, vm, option)
        released_us = verdict.held_us + decided_us(case, self._quorum, vm, verdict.outcome, row=option.row)
        return _StartTimes(verdict, released_us, storage_failover_us(case.design, vm, verdict.outcome))


def _may_preempt(recovery: RecoveryState, vm: VirtualMachine, option: FailoverOption) -> bool:
    """Whether the VM may displace others on the option's node.

    A crashed guest is passed on only to a node that has room, and a VM that will not start displaces nothing.
    """
    case = recovery.case
    if vm.id in case.down.vms or vm.id in case.before.unfit:
        return False
    if option.effort >= FailoverKind.MANUAL_SWAP and recovery.is_unattended:
        return False
    return comes_online(case, recovery.quorum, vm, option.effort)


def _left_off(
    recovery: RecoveryState, vm: VirtualMachine, failover: Failover, tried: FailoverOption | None
) -> VmVerdict:
    """Return the verdict that says why the VM does not start."""
    case = recovery.case
    if vm.id in case.before.idle:
        loss = stranded(case, vm).data_loss
        is_missed = vm.id in case.before.unfit and vm.node in case.down.nodes and recovery.quorum.standings
        misfit = why_off(case.design, vm, (vm.node,)) if is_missed else None
        return VmVerdict(vm.id, Outcome.O, None, loss, None, started=False, never_ran=True, misfit=misfit)
    if tried is not None:
        return kept_down(vm, never_online(case.design, vm, tried.effort) or "")
    if not failover.choices.by_node:
        return stranded(case, vm)
    best = next(recovery.claims.unclaimed(vm.id, failover.options(vm)), None)
    if best is None:
        return VmVerdict(vm.id, Outcome.O, None, DataLoss.NONE, None, started=False, bound=True)
    return without_room(recovery.quorum, vm, best, why_off(case.design, vm, failover.choices.by_node))


def _available_options(recovery: RecoveryState, vm: VirtualMachine) -> tuple[FailoverOption, ...]:
    """Return a group's options while other VMs stay put: nodes on which it fits, with no storage conflict."""
    case = recovery.case
    verdicts = ((other, recovery.verdict_of(other.id)) for other in case.design.vms if other.id != vm.id)
    others = [(other, verdict) for other, verdict in verdicts if verdict.started]
    claims, loads = claims_of(case, (verdict.vm for _, verdict in others if verdict.node)), Loads(case.design)
    for other, verdict in others:
        if verdict.node is not None:
            loads.add(other, verdict.node)
    paused = paused_nodes(case.design)
    offered = (way for way in options(case, vm, recovery.quorum.active_members) if way.node not in paused)
    unclaimed = claims.open(vm.id, tuple(offered))
    return tuple(option for option in unclaimed if loads.admits(option.node, vm, needed_mib(vm)))
