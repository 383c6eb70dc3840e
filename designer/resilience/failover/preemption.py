"""Preemption: where memory is short, the cluster saves VMs of lower priority to start one of higher priority.

Suppose that a High VM needs 16 GiB, and the only surviving node has 4 GiB free and runs four Low VMs of 8 GiB. The
last two of those in the start order are saved, and the High VM starts once their memory is free. The two displaced VMs
then take their turn among the VMs that wait for a node. They are restored wherever there is room, or stay saved.

The evaluator and the engine both ask here. Each gives its own view of the nodes, as :class:`Hosts`. The sources
(docs/model/memory.md) do not say which VMs Windows chooses, so every rule for that choice here is an assumption.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from heapq import heappop, heappush
from operator import is_
from typing import Protocol

from msgspec import Struct

from designer.base.memoize import memoize
from designer.base.units import US_PER_S
from designer.model.design import Design
from designer.model.era import facts
from designer.model.tiers import start_priority
from designer.model.workload import StartPriority, VirtualMachine
from designer.resilience.cluster.admission import held_at_least_mib, in_start_order, needed_mib
from designer.resilience.cluster.failover_kind import FailoverKind, FailoverOption
from designer.resilience.cluster.host_fit import incompatibility
from designer.resilience.failover.options import choose_with_anti_affinity
from designer.resilience.failover.pending_timeout import never_online

_RANKS = {StartPriority.NONE: 0, StartPriority.LOW: 1, StartPriority.MEDIUM: 2, StartPriority.HIGH: 3}


class Hosts(Protocol):
    """The VMs that use the nodes' memory while VMs are being placed."""

    def vms_on(self, node_id: str) -> Sequence[VirtualMachine]:
        """Return the VMs that run on the node or are about to."""

    def free_on(self, node_id: str) -> tuple[int, int]:
        """Return the MiB that the node has left, and how many more VMs it may run."""

    def release(self, vm: VirtualMachine, node_id: str) -> None:
        """Stop counting a VM that is to be saved."""

    def add(self, vm: VirtualMachine, node_id: str) -> None:
        """Count a released VM again, because it need not be saved after all."""


class Preemption(Struct, frozen=True):
    """A VM can start by this option if the ``displaced`` VMs are saved first."""

    option: FailoverOption
    displaced: tuple[VirtualMachine, ...]


class Displacement(Struct, frozen=True):
    """The ``vm`` is saved on the ``node`` to make room for the VM ``by``."""

    vm: VirtualMachine
    node: str
    by: VirtualMachine


class Preemptions:
    """The preemptions among VMs that are placed together.

    ``displaced`` holds the VMs to save, by id. A VM that is placed on one of the ``crowded`` nodes from now on waits
    until the displaced VMs there are saved.
    """

    def __init__(self, design: Design, hosts: Hosts) -> None:
        self._design = design
        self._hosts = hosts
        self._priorities = _priorities(design)
        self._candidates: dict[str, list[VirtualMachine]] = {}
        self._unplaced: list[tuple[int, str]] = []
        """A heap of the displaced VMs whose turn has not come, by their place in the start order."""
        self.displaced: dict[str, Displacement] = {}
        self.crowded: set[str] = set()

    def may_displace(self, vm: VirtualMachine) -> bool:
        """Whether the design has any VM that would give way to this one."""
        return vm.id in self._priorities.preemptors

    def is_worth_trying(self, vm: VirtualMachine, free: FailoverOption | None) -> bool:
        """Whether preemption could do better than ``free``, the VM's best option on a node that has room already."""
        return self.may_displace(vm) and (free is None or _is_manual(free))

    def choose(
        self, vm: VirtualMachine, options: Iterable[FailoverOption], free: FailoverOption | None
    ) -> Preemption | None:
        """Return how to make room for the VM; None if that is impossible or needless.

        ``free`` is the best of the ordered ``options`` whose node has room already. The cluster takes that one, unless
        it needs an administrator and preemption would start the VM automatically.
        """
        if not self.is_worth_trying(vm, free):
            return None
        possible = []
        for option in options:
            if free is not None and _is_manual(option):
                continue
            displaced = self._to_save(option.node, vm, needed_mib(vm))
            if displaced and self._would_start(vm, option):
                possible.append(Preemption(option, displaced))
        return self._least_harmful(vm, possible) if possible else None

    def carry_out(self, vm: VirtualMachine, preemption: Preemption) -> None:
        """Release the memory of the VMs that give way to ``vm``."""
        self._displace(preemption.displaced, preemption.option.node, vm)

    def in_turn(self, waiting: Iterable[VirtualMachine]) -> Iterator[VirtualMachine]:
        """Yield the ``waiting`` VMs, which are in start order, and among them those that are displaced meanwhile."""
        places = self._priorities.places
        for vm in waiting:
            while self._unplaced and self._unplaced[0][0] < places[vm.id]:
                yield from self._next_displaced()
            yield vm
        while self._unplaced:
            yield from self._next_displaced()

    def _would_start(self, vm: VirtualMachine, option: FailoverOption) -> bool:
        """Whether only memory keeps the VM from starting by this option."""
        design = self._design
        return not (incompatibility(design, design.node(option.node), vm) or never_online(design, vm, option.effort))

    def _next_displaced(self) -> Iterator[VirtualMachine]:
        """Yield the next displaced VM, unless it can stay: a larger VM may have given way on its node since."""
        _, vm_id = heappop(self._unplaced)
        displacement = self.displaced[vm_id]
        vm, node = displacement.vm, self._design.node(displacement.node)
        instead = self._to_save(node.id, vm, held_at_least_mib((vm,), node.os))
        if instead is None:
            yield vm
            return
        self._displace(instead, node.id, displacement.by)
        self._hosts.add(vm, node.id)
        del self.displaced[vm_id]

    def _displace(self, vms: Iterable[VirtualMachine], node_id: str, by: VirtualMachine) -> None:
        for vm in vms:
            self._hosts.release(vm, node_id)
            self.crowded.add(node_id)
            self._candidates[node_id].remove(vm)
            self.displaced[vm.id] = Displacement(vm, node_id, by)
            heappush(self._unplaced, (self._priorities.places[vm.id], vm.id))

    def _to_save(self, node_id: str, vm: VirtualMachine, mib: int) -> tuple[VirtualMachine, ...] | None:
        """Return the VMs to save so that the node has ``mib`` for ``vm``; None if all below it would not suffice."""
        ranks, era = self._priorities.ranks, self._design.node(node_id).os
        free_mib, free_slots = self._hosts.free_on(node_id)

        # Take VMs from the end of the start order until there is room.
        taken = []
        candidates = iter(self._candidates_on(node_id))
        while free_mib < mib or free_slots < 1:
            candidate = next(candidates, None)
            if candidate is None or ranks[candidate.id] >= ranks[vm.id]:
                return None
            taken.append(candidate)
            free_mib += held_at_least_mib((candidate,), era)
            free_slots += 1

        # A large VM may have made smaller ones needless. The more important of those are spared first.
        needed = []
        for candidate in reversed(taken):
            held_mib = held_at_least_mib((candidate,), era)
            if free_mib - held_mib >= mib and free_slots > 1:
                free_mib -= held_mib
                free_slots -= 1
            else:
                needed.append(candidate)
        return tuple(needed)

    def _candidates_on(self, node_id: str) -> list[VirtualMachine]:
        """Return the node's VMs that could be displaced, from the end of the start order.

        VMs are placed in start order, so one that arrives later never gives way to those that follow it.
        """
        if node_id not in self._candidates:
            priorities = self._priorities
            vms = [vm for vm in self._hosts.vms_on(node_id) if vm.id in priorities.displaceable]
            self._candidates[node_id] = sorted(vms, key=lambda vm: priorities.places[vm.id], reverse=True)
        return self._candidates[node_id]

    def _least_harmful(self, vm: VirtualMachine, possible: list[Preemption]) -> Preemption:
        """Prefer an automatic start, then the lowest priority displaced, then the fewest VMs, then the usual order."""

        def harm(preemption: Preemption) -> tuple[bool, int, int]:
            highest_rank = max(self._priorities.ranks[other.id] for other in preemption.displaced)
            return _is_manual(preemption.option), highest_rank, len(preemption.displaced)

        least = min(map(harm, possible))
        best = {preemption.option: preemption for preemption in possible if harm(preemption) == least}
        neighbours = {}
        if vm.id in self._design.kept_apart:
            for option in best:
                neighbours[option.node] = [other.id for other in self._hosts.vms_on(option.node)]
        chosen = choose_with_anti_affinity(self._design, vm, best, neighbours)
        assert chosen is not None
        return best[chosen]


def displaceable_vms(design: Design) -> frozenset[str]:
    """Return the VMs that would give way to some other VM; none if the design has no preemption."""
    return _priorities(design).displaceable


def saved_state_us(design: Design, memory_mib: int) -> int:
    """Return the microseconds to write this much memory to a saved state, or to read it back."""
    return -(-memory_mib * US_PER_S // design.cluster.timings.save_rate_mib_s)


class _Priorities(Struct, frozen=True):
    """Who displaces whom. ``ranks`` rise with the priority, and ``places`` count along the start order."""

    preemptors: frozenset[str]
    displaceable: frozenset[str]
    ranks: Mapping[str, int]
    places: Mapping[str, int]


_NO_PREEMPTION = _Priorities(frozenset(), frozenset(), {}, {})


@memoize(same=is_)
def _priorities(design: Design) -> _Priorities:
    """Only clustered VMs take part. With the cluster's defaults, each displaces any of lower priority (S520, S521)."""
    if not all(facts(era).start_priorities for era in design.eras):
        return _NO_PREEMPTION
    if not design.cluster.requirements.tiers and len({vm.priority for vm in design.vms}) < 2:
        return _NO_PREEMPTION
    clustered = [vm for vm in design.vms if vm.is_vm and design.group_of(vm.id) is not None]
    ranks = {vm.id: _RANKS[start_priority(design, vm)] for vm in clustered}
    lowest, highest = min(ranks.values(), default=0), max(ranks.values(), default=0)
    if lowest == highest:
        return _NO_PREEMPTION
    arbiter_hosts = {arbiter.hosted_by for arbiter in (design.witness, *design.mediators) if arbiter}
    return _Priorities(
        preemptors=frozenset(vm_id for vm_id, rank in ranks.items() if rank > lowest),
        displaceable=frozenset(vm_id for vm_id, rank in ranks.items() if rank < highest) - arbiter_hosts,
        ranks=ranks,
        places={vm.id: place for place, vm in enumerate(in_start_order(design, design.vms))},
    )


def _is_manual(option: FailoverOption) -> bool:
    return option.effort >= FailoverKind.MANUAL_SWAP
