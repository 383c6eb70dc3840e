"""Where the stopped VMs start: the failover options in the order of policy, admitted to memory in start order."""

from collections.abc import Hashable, Iterable
from itertools import tee

from designer.base.record import record
from designer.model.workload import VirtualMachine
from designer.resilience.cluster.admission import Loads, needed_mib
from designer.resilience.cluster.condition import Case
from designer.resilience.cluster.failover_kind import Option
from designer.resilience.cluster.isolation import held_us
from designer.resilience.cluster.outcome import Outcome, VmVerdict
from designer.resilience.cluster.votes import Quorum
from designer.resilience.evaluation.recovery import Recovery, claims_of
from designer.resilience.evaluation.vm_verdicts import kept_down, outcome_of, started, stranded, without_room
from designer.resilience.failover.durations import notice_us
from designer.resilience.failover.failed_resources import repeated_failover
from designer.resilience.failover.options import options
from designer.resilience.failover.pending_timeout import never_online
from designer.resilience.failover.placement import (
    comes_online,
    open_options,
    option_tiers,
    place_in_start_order,
    surviving_nodes,
)
from designer.resilience.failover.representatives import as_own, representatives, timing_key, with_luns_of_class
from designer.storage.failover_table import DataLoss


@record
class Start:
    """A VM's start. ``verdict`` is that of a VM that takes as long, on any node and without the wait for others.

    ``released_us`` is when the cluster has noticed the failure and stopped waiting for the VM's node.
    """

    vm: VirtualMachine
    option: Option
    verdict: VmVerdict
    released_us: int


class _Failover:
    """The options of one representative VM, which hold for all VMs like it."""

    def __init__(self, case: Case, quorum: Quorum, vm: VirtualMachine, nodes: tuple[str, ...]) -> None:
        self.vm = vm
        self.options = open_options(case, vm, nodes)
        self.timing_key = timing_key(case, quorum, vm)
        tiers = option_tiers(case, quorum, vm, self.options)
        self._tiers = [tier if isinstance(tier, tuple) else tee(tier)[0] for tier in tiers]

    def tiers(self) -> list[Iterable[Option]]:
        """Return the options in tiers. A manual one is worked out when the first VM gets as far as trying it."""
        return [tier if isinstance(tier, tuple) else tee(tier)[1] for tier in self._tiers]


class _Starter:
    """Starts VMs. Those that take equally long share one verdict for each way to start, whatever the node."""

    def __init__(self, case: Case, quorum: Quorum) -> None:
        self._case, self._quorum = case, quorum
        self._known: dict[Hashable, tuple[VmVerdict, int] | None] = {}

    def start(self, vm: VirtualMachine, failover: _Failover, option: Option) -> Start | None:
        """Return the start of ``vm`` by one of its representative's options; None if it does not come online."""
        key = failover.timing_key, option.effort, option.data_loss, option.row, bool(option.beside), option.over_limit
        if key not in self._known:
            self._known[key] = self._timed(failover.vm, option)
        timed = self._known[key]
        return None if timed is None else Start(vm, as_own(option, failover.vm, vm), *timed)

    def _timed(self, vm: VirtualMachine, option: Option) -> tuple[VmVerdict, int] | None:
        case, quorum = self._case, self._quorum
        if not comes_online(case, quorum, vm, option.effort):
            return None
        noticed = notice_us(case, quorum, vm) if quorum.winners else 0
        return started(case, quorum, vm, option), noticed + held_us(case, quorum, vm.id)


def restart_stopped(recovery: Recovery) -> list[Start]:
    """Place the undecided VMs and return their starts, in order. Those that stay off get their verdicts."""
    case, quorum, stopped = recovery.case, recovery.quorum, recovery.undecided()
    nodes, first_of = surviving_nodes(case, quorum, {}), representatives(case, stopped)
    failovers = {
        vm.id: _Failover(case, quorum, vm if recovery.claims.binds(vm.id) else with_luns_of_class(case, vm), nodes)
        for vm in stopped
        if first_of[vm.id] is vm
    }
    starter, starts = _Starter(case, quorum), []
    for vm, option in place_in_start_order(
        case.design,
        stopped,
        lambda vm: failovers[first_of[vm.id].id].tiers(),
        loads=recovery.loads,
        claims=recovery.claims,
        has_quorum=bool(quorum.winners),
    ):
        failover = failovers[first_of[vm.id].id]
        start = None if option is None else starter.start(vm, failover, option)
        if start is None:
            recovery.verdicts[vm.id] = _left_off(recovery, vm, failover.options, option)
        else:
            recovery.place(vm, start.option.node, start.option)
            starts.append(start)
    return starts


def _left_off(recovery: Recovery, vm: VirtualMachine, found: tuple[Option, ...], tried: Option | None) -> VmVerdict:
    """Return the verdict that says why the VM does not start."""
    case = recovery.case
    if vm.id in case.before.idle:
        return VmVerdict(vm.id, Outcome.O, None, DataLoss.NONE, None, started=False, never_ran=True)
    if tried is not None:
        return kept_down(vm, never_online(case.design, vm, tried.effort) or "")
    if not found:
        return stranded(case, vm)
    unclaimed = recovery.claims.open(vm.id, found)
    if not unclaimed:
        return VmVerdict(vm.id, Outcome.O, None, DataLoss.NONE, None, started=False, bound=True)
    return without_room(recovery.quorum, vm, unclaimed[0])


def fail_over_faulty_groups(recovery: Recovery) -> None:
    """Fail over the groups of running VMs that have a faulty additional resource."""
    case, quorum, verdicts = recovery.case, recovery.quorum, recovery.verdicts
    broken = {resource.partition("/")[0] for resource in case.down.resources}
    for vm in case.design.vms if broken else ():
        group = case.design.group_of(vm.id)
        untouched = group is not None and group.id in broken and verdicts[vm.id].outcome is Outcome.N
        way = repeated_failover(case, vm, _available_options(recovery, vm)) if untouched else None
        if way is not None:
            outcome = outcome_of(way.option, quorum)
            verdicts[vm.id] = VmVerdict(vm.id, outcome, way.option.node, DataLoss.NONE, way.runs_us, started=True)
            recovery.failovers[vm.id] = way.option


def _available_options(recovery: Recovery, vm: VirtualMachine) -> tuple[Option, ...]:
    """Return a group's options while other VMs stay put: nodes with enough memory and no storage conflict."""
    case = recovery.case
    verdicts = ((other, recovery.verdicts[other.id]) for other in case.design.vms if other.id != vm.id)
    others = [(other, verdict) for other, verdict in verdicts if verdict.started]
    claims, loads = claims_of(case, (verdict for _, verdict in others)), Loads(case.design)
    for other, verdict in others:
        if verdict.node is not None:
            loads.add(other, verdict.node)
    unclaimed = claims.open(vm.id, options(case, vm, recovery.quorum.living))
    return tuple(option for option in unclaimed if loads.has_room(option.node, needed_mib(vm)))
