"""VM placement after a failure: which nodes are tried, in what order, and which one is chosen."""

from collections.abc import Callable, Iterable, Iterator, Mapping

from designer.base.ids import natural_key
from designer.model.design import Design
from designer.model.workload import VirtualMachine
from designer.resilience.cluster.admission import Loads, in_start_order, needed_mib
from designer.resilience.cluster.condition import Case
from designer.resilience.cluster.failover_kind import FailoverKind, FailoverOption
from designer.resilience.cluster.storage_affinity import Claims
from designer.resilience.cluster.votes import Quorum
from designer.resilience.failover.failed_resources import keeps_down
from designer.resilience.failover.options import choices, choose_with_anti_affinity, preferred_owners
from designer.resilience.failover.pending_timeout import never_online
from designer.resilience.failover.representatives import vm_classes
from designer.storage.failover_table import RoleAction
from designer.topology.reach import reach_in

_AT_ONCE, _AFTER_COPY, _MANUAL_START = range(3)
_MANUAL = (FailoverKind.MANUAL_SWAP, FailoverKind.MANUAL_TAKE_OVER)


def surviving_nodes(case: Case, quorum: Quorum, counts: Mapping[str, int]) -> tuple[str, ...]:
    """Return the nodes with quorum, or else the best partition to force it on: most VMs, simplest failover.

    ``counts`` gives the number of VMs that a VM represents; the default is 1.
    """

    def cost(nodes: tuple[str, ...]) -> tuple[int, int]:
        design, classes = case.design, vm_classes(case)
        open_to = {first: choices(case, design.vm(first), nodes) for first in classes.members}
        orders = ((open_to[classes.of[vm.id]].in_order(preferred_owners(design, vm)), vm) for vm in design.vms)
        best = [(next(order, None), counts.get(vm.id, 1)) for order, vm in orders]
        return sum(n for first, n in best if not first), sum(n * first.effort for first, n in best if first)

    if quorum.living:
        return quorum.living
    partitions = sorted((standing.nodes for standing in quorum.standings), key=lambda ids: min(map(natural_key, ids)))
    if case.down.switches:
        partitions = [nodes for nodes in partitions if reach_in(case.design, case.down).worth_forcing[nodes[0]]]
    return partitions[0] if len(partitions) == 1 else min(partitions, key=cost, default=())


def choose_option(
    design: Design, vm: VirtualMachine, turns: Iterable[Iterable[FailoverOption]], loads: Loads, *, mib: int
) -> FailoverOption | None:
    """Return the best option of the first tier that has a compatible node with ``mib`` free, or None."""
    if vm.id in design.kept_apart:
        fitting = ([option for option in turn if loads.admits(option.node, vm, mib)] for turn in turns)
        return choose_with_anti_affinity(design, vm, next(filter(None, fitting), ()), loads.vms)
    for turn in turns:
        for option in turn:
            if loads.admits(option.node, vm, mib):
                return option
    return None


def place_in_start_order(
    design: Design,
    waiting: Iterable[VirtualMachine],
    turns_of: Callable[[VirtualMachine], Iterable[Iterable[FailoverOption]]],
    *,
    loads: Loads,
    claims: Claims,
    has_quorum: bool,
) -> Iterator[tuple[VirtualMachine, FailoverOption | None]]:
    """Yield each VM with its option or None. The caller must update ``loads`` and ``claims`` before the next.

    No memory is reserved for a waiting VM. Immediate automatic starts come first, then those waiting for a resync, then
    manual ones, each wave in start order. Without quorum all starts are manual.
    """
    left = [(vm, _AT_ONCE) for vm in in_start_order(design, waiting)]
    for wave in (_AT_ONCE, _AFTER_COPY, _MANUAL_START) if has_quorum else (_MANUAL_START,):
        now, left = left, []
        for vm, earliest in now:
            if earliest > wave:  # memory only runs shorter, so no quicker option opens up
                left.append((vm, earliest))
                continue
            turns = turns_of(vm)
            if claims.binds(vm.id):
                turns = [claims.unclaimed(vm.id, turn) for turn in turns]
            option = choose_option(design, vm, turns, loads, mib=needed_mib(vm))
            if option is not None and _wave_of(option) > wave:
                left.append((vm, _wave_of(option)))
            else:
                yield vm, option


def _wave_of(option: FailoverOption) -> int:
    if option.effort in _MANUAL:
        return _MANUAL_START
    return _AFTER_COPY if option.decision is not None and option.decision.action is RoleAction.WAIT else _AT_ONCE


def comes_online(case: Case, quorum: Quorum, vm: VirtualMachine, effort: FailoverKind) -> bool:
    """Whether this start succeeds: no resource times out, and a VM that never ran is not started manually."""
    if vm.id in case.before.idle and (not quorum.winners or effort in _MANUAL or keeps_down(case, vm) is not None):
        return False
    return not quorum.winners or never_online(case.design, vm, effort) is None
