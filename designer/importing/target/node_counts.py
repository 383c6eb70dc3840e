"""Propose node counts for one workload on one Windows version, and refuse those that cannot be built.

No design gets its sizes here: ``generate`` gives them, and ``load`` reads them from the built design.
"""

from collections.abc import Callable, Sequence
from copy import replace
from functools import partial

from designer.base.errors import DesignerError
from designer.base.texts import Message, msg
from designer.base.units import memory_text
from designer.importing.target.by_architecture import sizing_for, sizing_of
from designer.importing.target.load import is_within_host_limits
from designer.importing.target_options import Target
from designer.model.era import Era, facts
from designer.model.node import root_reserve_mib
from designer.model.workload import USUAL_DISK_GIB, VirtualMachine
from designer.planning.arithmetic.hardware import THREADS_PER_CORE, NodeSize, node_sizes, usual_hardware_era
from designer.planning.labels import label_of
from designer.planning.sizing.disk_demand import DiskDemand
from designer.planning.sizing.nodes import Margins, totals_of
from designer.planning.storage_choice import Variant
from designer.planning.storage_plans import plan_for

_PROPOSALS = 3


class NodeCounts:
    """Finds how many nodes run all VMs after a failure. ``counts`` are the nodes that a site can have."""

    def __init__(self, vms: Sequence[VirtualMachine], target: Target, era: Era, counts: range) -> None:
        self._vms, self._target, self._era = vms, target, era
        self._sizing = sizing_for(target.storage)
        self._counts = [count for count in counts if self._can_build(self._sizing.smallest(count), counts)]
        self._most_nodes = self._counts[-1]
        largest = self._sizing.smallest(self._most_nodes)._replace(product=target.storage)
        self._pool_mib = max(cluster.pool_mib for cluster in self._sizing.clusters(largest))
        self._limits = facts(era)
        self._totals = totals_of(vms)
        self._is_given = target.node_size is not None or target.node_memory_mib is not None
        margins = Margins(target.growth_percent, target.headroom_percent, target.vcpus_per_core)
        self._need = partial(margins.share, self._totals)

    def variants(self) -> tuple[Variant, ...]:
        """Return the requested or the proposed variants. Raises ``DesignerError`` beyond the version's limits."""
        if (reason := self._unsupported()) is not None:
            raise DesignerError("sizing-unsupported", reason)
        wanted = [Variant(*entry) for entry in self._target.nodes] or map(self._sizing.smallest, self._proposed())
        variants = dict.fromkeys(choice._replace(product=choice.product or self._target.storage) for choice in wanted)
        for variant in variants:
            if (reason := self._impossible(variant)) is not None:
                raise DesignerError("sizing-nodes", reason)
        return tuple(variants)

    def _can_build(self, variant: Variant, counts: range) -> bool:
        plan, copies, shape = plan_for(self._target.storage), self._target.copies, variant[:2]
        keeps_copies = copies is None or plan.copies_misfit(copies, plan.mirror_nodes(*shape)) is None
        return variant.primary in counts and plan.allows(*shape) and keeps_copies

    def _suffices(self, survivors: int, size: NodeSize | None) -> bool:
        size = size or self._size(survivors)
        need = self._need(survivors)
        available_mib = size.memory_mib - root_reserve_mib(size.memory_mib) - self._pool_mib
        is_supported = is_within_host_limits(self._totals, survivors, self._era, self._target.growth_percent)
        return is_supported and available_mib >= need.memory_mib and size.cores >= need.cores()

    def _size(self, survivors: int) -> NodeSize:
        """Return the given size, or the least with which this many nodes run the VMs."""
        need = self._need(survivors)
        need = replace(need, memory_mib=need.memory_mib + self._pool_mib)
        size = self._target.node_size or need.size(usual_hardware_era(self._era))
        return replace(size, memory_mib=self._target.node_memory_mib or size.memory_mib)

    def _fewest(self, suffices: Callable[[int], bool]) -> int | None:
        return next(filter(suffices, self._counts), None)

    def _fewest_of(self, size: NodeSize | None) -> int | None:
        return self._fewest(lambda count: self._suffices(count, size))

    def _proposed(self) -> list[int]:
        """Return the fewest nodes per site that do, of a usual size if possible; then counts with smaller nodes."""
        usual = None if self._is_given else self._fewest_of(node_sizes(usual_hardware_era(self._era))[-1])
        fewest = usual or self._fewest_of(None)
        if fewest is None:
            raise DesignerError("sizing-no-fit", self._no_fit())
        enough = self._holding_disks(range(fewest, self._most_nodes + 1))
        counts = [count for count in enough if count <= 2 * enough[0] + _PROPOSALS]
        first_of_size = {self._size(count): count for count in reversed(counts)}.values()
        return sorted(sorted(counts, key=lambda count: count not in first_of_size)[:_PROPOSALS])

    def _holding_disks(self, counts: Sequence[int]) -> Sequence[int]:
        """Keep the counts at which the nodes' drives can hold the VMs' disks; all of them if none can."""
        target = self._target
        disks_gib = sum(USUAL_DISK_GIB if vm.disk_gib is None else vm.disk_gib for vm in self._vms)
        demand = DiskDemand(disks_gib, disks_gib, target.growth_percent, target.volumes, target.copies)
        holding = []
        for count in counts:
            variant = self._sizing.smallest(count)
            if demand.fits(target.storage, variant.primary, variant.secondary, self._era):
                holding.append(count)
        return holding or counts

    def _no_fit(self) -> Message:
        size = self._size(self._most_nodes)
        need, name = max(zip(self._totals.needs_mib, (vm.name for vm in self._vms), strict=True))
        if need > size.memory_mib - root_reserve_mib(size.memory_mib) - self._pool_mib:
            return msg(
                "{vm} needs {memory} and does not fit a server of {size}. Choose larger servers, or exclude the VM.",
                vm=name,
                memory=memory_text(need),
                size=size.label,
            )
        if self._totals.widest > size.cores * THREADS_PER_CORE:
            return msg(
                "{vm} has more vCPUs than a server of {size} has logical processors. Choose larger servers, or "
                "exclude the VM.",
                vm=max(self._vms, key=lambda vm: vm.vcpus).name,
                size=size.label,
            )
        return self._sizing.none_fits(self._most_nodes, size)

    def _unsupported(self) -> Message | None:
        most = self._limits
        for vm in self._vms:
            if vm.memory.is_dynamic and not most.dynamic_memory:
                return msg(
                    "{vm} uses Dynamic Memory, which {os} lacks. Choose a later Windows version.",
                    vm=vm.name,
                    os=most.label,
                )
            if vm.vcpus > most.max_vcpus_per_vm or vm.memory.largest_mib > most.max_vm_memory_mib:
                return msg(
                    "{vm} is too large for {os}, whose VMs have at most {vcpus} vCPUs and {memory}. Choose a later "
                    "Windows version, or exclude the VM.",
                    vm=vm.name,
                    os=most.label,
                    vcpus=most.max_vcpus_per_vm,
                    memory=memory_text(most.max_vm_memory_mib),
                )
        if len(self._vms) > most.max_vms_per_cluster:
            return msg(
                "A cluster on {os} runs at most {most} VMs, not {count}. Choose fewer clusters or VMs.",
                os=most.label,
                most=most.max_vms_per_cluster,
                count=len(self._vms),
            )
        if self._size(1).memory_mib > most.max_host_memory_mib:
            return msg(
                "A server on {os} has at most {memory}.", os=most.label, memory=memory_text(most.max_host_memory_mib)
            )
        return None

    def _impossible(self, variant: Variant) -> Message | None:
        """Say why no node that the version supports would do; a size that the user gave is only reported."""
        sizing = sizing_of(variant)
        label = label_of(*variant)
        totals, survivors, _ = zip(*sizing.clusters(variant), strict=True)
        if max(totals) > self._limits.max_nodes:
            return msg(
                "A cluster on {os} has at most {most} servers; {label} has more.",
                os=self._limits.label,
                most=self._limits.max_nodes,
                label=label,
            )
        if self._is_given or self._is_possible(min(survivors)):
            return None
        fewest = self._fewest(self._is_possible)
        return self._no_fit() if fewest is None else sizing.too_few(label, fewest, self._era)

    def _is_possible(self, survivors: int) -> bool:
        most = self._limits.max_host_memory_mib
        has_memory = self._need(survivors).memory_mib <= most - root_reserve_mib(most)
        return has_memory and is_within_host_limits(self._totals, survivors, self._era, growth_percent=0)
