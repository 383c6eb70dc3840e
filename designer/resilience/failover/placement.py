"""VM placement after a failure: in which order the stopped VMs are placed, and which node each of them takes.

VMs are placed one at a time, and no memory is reserved for one that starts later. They therefore have to be placed in
the order in which they really start. That is the start order within each of three waves:

1. the VMs that start automatically and at once,
2. those that wait for a resync,
3. those that an administrator starts.

Suppose that a High VM needs a manual storage failover, and a Low VM restarts automatically. The Low VM is placed in the
first wave and the High VM in the third, so the Low VM may take the last free memory unless the cluster preempts it.
"""

from collections.abc import Iterable, Iterator, Mapping

from designer.base.ids import natural_key
from designer.infrastructure.storage.failover_table import RoleAction
from designer.infrastructure.topology.links import nodes_without_uplink
from designer.infrastructure.topology.reach import reach_in
from designer.model.design import Design
from designer.model.workload import VirtualMachine
from designer.resilience.cluster.admission import Loads, in_start_order
from designer.resilience.cluster.condition import Case
from designer.resilience.cluster.failover_kind import FailoverKind, FailoverOption
from designer.resilience.cluster.votes import Quorum
from designer.resilience.failover.failed_resources import keeps_down
from designer.resilience.failover.options import (
    choices,
    choose_with_anti_affinity,
    needs_check_when_forced,
    preferred_owners,
)
from designer.resilience.failover.pending_timeout import never_online
from designer.resilience.failover.preemption import Preemptions, displaceable_vms
from designer.resilience.failover.representatives import vm_classes

_WAVES = range(3)
_AT_ONCE, _AFTER_RESYNC, _MANUAL_START = _WAVES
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

    if quorum.active_members:
        return quorum.active_members
    partitions = sorted((standing.nodes for standing in quorum.standings), key=lambda ids: min(map(natural_key, ids)))
    if nodes_without_uplink(case.design, case.down):
        partitions = [nodes for nodes in partitions if reach_in(case.design, case.down).worth_forcing[nodes[0]]]
    return partitions[0] if len(partitions) == 1 else min(partitions, key=cost, default=())


def choose_option(
    design: Design, vm: VirtualMachine, turns: Iterable[Iterable[FailoverOption]], loads: Loads, *, mib: int
) -> FailoverOption | None:
    """Return the best option of the first shortlist in ``turns`` that has a compatible node with ``mib`` free."""
    if vm.id in design.kept_apart:
        for shortlist in turns:
            fitting = [option for option in shortlist if loads.admits(option.node, vm, mib)]
            if fitting:
                return choose_with_anti_affinity(design, vm, fitting, loads.vms)
        return None
    for shortlist in turns:
        for option in shortlist:
            if loads.admits(option.node, vm, mib):
                return option
    return None


class StartQueue:
    """The VMs that wait for a node. The queue decides only their order, and places none of them.

    A VM's wave depends on the option that it gets, and that depends on the VMs placed before it. So every VM is first
    tried in the earliest wave, and is postponed if its option belongs to a later one.
    """

    def __init__(self, design: Design, vms: Iterable[VirtualMachine], *, has_quorum: bool) -> None:
        self._waiting = in_start_order(design, vms)
        self._postponed_to: dict[str, int] = {}
        self._has_quorum = has_quorum
        self.has_preemption = bool(self._waiting and displaceable_vms(design))

    def waves(self) -> Iterator[int]:
        """Yield the number of each wave, for as long as VMs wait."""
        # Without quorum too: a VM that starts as soon as quorum is forced takes its memory before one whose storage
        # an administrator has yet to check.
        for wave in _WAVES:
            if self._waiting:
                yield wave

    def take(self, wave: int, preemptions: Preemptions) -> Iterator[VirtualMachine]:
        """Take the VMs of a wave off the queue, in start order. Those that the wave displaces come up among them."""
        vms: Iterable[VirtualMachine] = self._waiting
        self._waiting = []
        if self.has_preemption:
            vms = preemptions.in_turn(vms)
        for vm in vms:
            if self._postponed_to.get(vm.id, _AT_ONCE) > wave:
                self._waiting.append(vm)
            else:
                yield vm

    def wave_for(self, option: FailoverOption | None, current_wave: int) -> int:
        """Return the earliest wave in which to decide a VM with this best option; None means that no node takes it."""
        if option is None:
            # A preemption in a later wave may free more memory than it needs.
            may_find_room = self.has_preemption and current_wave != _MANUAL_START
            return current_wave + 1 if may_find_room else current_wave
        if option.effort in _MANUAL:
            return _MANUAL_START
        if not self._has_quorum and needs_check_when_forced(option):
            return _MANUAL_START
        waits_for_resync = option.decision is not None and option.decision.action is RoleAction.WAIT
        return _AFTER_RESYNC if waits_for_resync else _AT_ONCE

    def postpone(self, vm: VirtualMachine, wave: int) -> None:
        """Put a VM back until a later wave."""
        self._postponed_to[vm.id] = wave
        self._waiting.append(vm)


def comes_online(case: Case, quorum: Quorum, vm: VirtualMachine, effort: FailoverKind) -> bool:
    """Whether this start succeeds: no resource times out, and a VM that never ran is not started manually."""
    if vm.id in case.before.idle and (not quorum.winners or effort in _MANUAL or keeps_down(case, vm) is not None):
        return False
    return not quorum.winners or never_online(case.design, vm, effort) is None
