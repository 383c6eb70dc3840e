"""Memory usage and pressure of each node, in normal operation and after each planned failure.

Placement comes from :mod:`designer.analysis.figures.survivors` and allocation from
:mod:`designer.resilience.cluster.admission` (docs/model/memory.md). Panels, documents and rules share these values.
"""

from collections.abc import Callable, Sequence
from enum import StrEnum
from functools import cache

from msgspec import Struct

from designer.analysis.design_cache import is_same_to_rules
from designer.analysis.figures.survivors import Placement, after_losses, not_counted_text, settled
from designer.analysis.lookups import ids
from designer.base.memoize import memoize
from designer.base.texts import Decimal, Message, msg, msg_n, sentences
from designer.base.units import MIB_PER_GIB, memory_text, percent_text
from designer.model.design import Design
from designer.model.node import Node
from designer.model.reference import limits
from designer.model.workload import VirtualMachine
from designer.resilience.cluster.admission import Share, demand_mib, floor_mib, share_out, target_mib
from designer.resilience.evaluation.name_lists import named


class PressureLevel(StrEnum):
    """Memory pressure level of a node, lowest first."""

    COMFORTABLE = "comfortable"
    STEADY = "steady"
    SQUEEZED = "squeezed"
    STARVED = "starved"


class NodeMemory(Struct, frozen=True):
    """The memory of one node in one cluster state, in MiB; all sums include per-VM overhead.

    ``to_start_mib`` is the VMs' total startup memory (formula A), ``wanted_mib`` their target (B), ``largest_mib``
    their maximum (C) and ``assigned_mib`` their allocation. ``needed_mib`` is their demand without the buffer, but at
    least the memory that cannot be reclaimed. ``squeezed`` lists the VMs below their target.
    ``dynamic_pressure_percent`` is the highest pressure among VMs with Dynamic Memory, or None if there are none; a
    static VM always counts as 100 %, however empty its node is.
    """

    node: str
    available_mib: int
    needed_mib: int
    to_start_mib: int
    wanted_mib: int
    largest_mib: int
    assigned_mib: int
    shares: tuple[Share, ...]
    squeezed: tuple[str, ...]
    ease: PressureLevel
    reason: Message
    dynamic_pressure_percent: int | None = None

    @property
    def free_mib(self) -> int:
        """Unassigned memory; negative if the node is overcommitted."""
        return self.available_mib - self.assigned_mib

    @property
    def highest_pressure_percent(self) -> int:
        """The highest ratio of demand to assigned memory among the VMs; 0 without VMs."""
        return max((share.pressure_percent for share in self.shares), default=0)

    @property
    def load(self) -> float:
        """Needed memory as a fraction of available memory."""
        return self.needed_mib / max(self.available_mib, 1)

    @property
    def use(self) -> Message:
        """Needed and available memory as text; the first may exceed the second."""
        return use_text(self.needed_mib, self.available_mib)


def use_text(needed_mib: int, available_mib: int) -> Message:
    return msg(
        "{needed} of {available}\u00a0GiB",
        needed=Decimal(needed_mib / MIB_PER_GIB, 1, keep_zeros=False),
        available=Decimal(available_mib / MIB_PER_GIB, 1, keep_zeros=False),
    )


def highest_pressure(shares: Sequence[Share]) -> Share:
    """Return the share with the highest memory pressure; ties go to the lowest VM id."""
    return min(shares, key=lambda share: (-share.pressure_percent, share.vm))


class MemoryAfter(Struct, frozen=True):
    """The memory of the surviving nodes. ``lost`` is the failed node or site, or None in normal operation."""

    lost: str | None
    nodes: tuple[NodeMemory, ...]
    not_started: tuple[str, ...]
    reason: Message

    def of(self, node_id: str) -> NodeMemory | None:
        """Return a node's figures, or None if it has failed."""
        return next((usage for usage in self.nodes if usage.node == node_id), None)


@memoize(same=is_same_to_rules)
def memory_figures(design: Design) -> tuple[MemoryAfter, ...]:
    """Return normal operation, then each planned failure: every node, and every site with several nodes."""
    return tuple(_after(design, placement) for placement in (settled(design), *after_losses(design)))


@memoize(same=is_same_to_rules)
def node_memories(design: Design) -> Callable[[str, tuple[str, ...]], NodeMemory]:
    """Return :func:`node_memory` by ids, remembering its results: a failure changes the load of only a few nodes."""
    return cache(lambda node_id, vm_ids: node_memory(design.node(node_id), design.vms_by_id(vm_ids)))


def node_memory(node: Node, vms: Sequence[VirtualMachine]) -> NodeMemory:
    overhead = sum(vm.memory.overhead_mib for vm in vms)
    shares = share_out(node, vms)
    squeezed = tuple(share.vm for share in shares if share.assigned_mib < share.target_mib)
    wanted = sum(target_mib(vm.memory) for vm in vms) + overhead
    largest = sum(vm.memory.largest_mib for vm in vms) + overhead
    ease = _pressure_level(node, shares, squeezed, largest)
    pressures = (share.pressure_percent for vm, share in zip(vms, shares, strict=True) if vm.memory.is_dynamic)
    return NodeMemory(
        node=node.id,
        available_mib=node.available_mib,
        needed_mib=sum(max(floor_mib(vm.memory, node.os), demand_mib(vm.memory)) for vm in vms) + overhead,
        to_start_mib=sum(vm.memory.startup_mib for vm in vms) + overhead,
        wanted_mib=wanted,
        largest_mib=largest,
        assigned_mib=sum(share.assigned_mib for share in shares) + overhead,
        shares=shares,
        squeezed=squeezed,
        ease=ease,
        reason=_reason(node, vms, shares, ease, wanted=wanted, largest=largest),
        dynamic_pressure_percent=max(pressures, default=None),
    )


def _after(design: Design, placement: Placement) -> MemoryAfter:
    off, memory_of = ids(placement.left_out), node_memories(design)
    reason = _not_started_text(design, off) if off else msg("All VMs are placed.")
    return MemoryAfter(
        lost=placement.lost,
        nodes=tuple(memory_of(node.id, ids(load)) for node, load in placement.loads),
        not_started=off,
        reason=sentences(reason, not_counted_text(design, placement.lost)),
    )


def _not_started_text(design: Design, off: tuple[str, ...]) -> Message:
    return msg_n(
        "{vms} does not fit and stays off.", "{vms} do not fit and stay off.", len(off), vms=named(design, off)
    )


def _pressure_level(node: Node, shares: tuple[Share, ...], squeezed: tuple[str, ...], largest: int) -> PressureLevel:
    highest = max((share.pressure_percent for share in shares), default=0)
    if highest > limits.UNUSABLE_PRESSURE_PERCENT.value:
        return PressureLevel.STARVED
    if squeezed:
        return PressureLevel.SQUEEZED
    return PressureLevel.COMFORTABLE if largest <= node.available_mib else PressureLevel.STEADY


def _reason(
    node: Node,
    vms: Sequence[VirtualMachine],
    shares: tuple[Share, ...],
    ease: PressureLevel,
    *,
    wanted: int,
    largest: int,
) -> Message:
    available = memory_text(node.available_mib)
    if ease is PressureLevel.COMFORTABLE:
        return msg(
            "All VMs can grow to their maximum: {largest} of {available}.",
            largest=memory_text(largest),
            available=available,
        )
    if ease is PressureLevel.STEADY:
        return msg(
            "Every VM gets what it requires ({wanted} of {available}), but not all can reach their maximum at once.",
            wanted=memory_text(wanted),
            available=available,
        )
    hardest = highest_pressure(shares)
    name = next(vm.name for vm in vms if vm.id == hardest.vm)
    return msg(
        "The VMs require {wanted} and {available} is available. {vm} has the highest memory pressure: {pressure}.",
        wanted=memory_text(wanted),
        available=available,
        vm=name,
        pressure=percent_text(hardest.pressure_percent),
    )
