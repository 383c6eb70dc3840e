"""Look-ups in a design's VMs and groups.

Generating a variant makes dozens of designs that differ only in a link or a node's size. They all share one index, so
that none of them reads a thousand VMs again.
"""

from dataclasses import dataclass

from designer.base.grouping import group_by, multimap
from designer.base.lazy import cached_property
from designer.base.memoize import memoize, sharing
from designer.model.workload import ResourceGroup, VirtualMachine


@dataclass(frozen=True, eq=False)
class WorkloadIndex:
    """The VMs and groups of one or more designs, and what they refer to."""

    vms: tuple[VirtualMachine, ...]
    groups: tuple[ResourceGroup, ...]

    @memoize(same=sharing("vms", "groups"))
    def shared(self) -> WorkloadIndex:
        """Return a recent index of the same VMs and groups, or else this one."""
        return self

    @cached_property
    def vm_by_id(self) -> dict[str, VirtualMachine]:
        return {vm.id: vm for vm in self.vms}

    @cached_property
    def group_by_id(self) -> dict[str, ResourceGroup]:
        return {group.id: group for group in self.groups}

    @cached_property
    def group_by_vm(self) -> dict[str, ResourceGroup]:
        return {group.vm: group for group in self.groups}

    @cached_property
    def homes(self) -> tuple[str, ...]:
        """The node of each VM, in order."""
        return tuple(vm.node for vm in self.vms)

    @cached_property
    def vms_by_node(self) -> dict[str, list[VirtualMachine]]:
        return group_by(self.vms, lambda vm: vm.node)

    @cached_property
    def distinct_groups(self) -> tuple[ResourceGroup, ...]:
        """The first group of each equivalence class (``class_key``), in order."""
        first: dict[str, ResourceGroup] = {}
        for group in self.groups:
            first.setdefault(group.class_key, group)
        return tuple(first.values())

    @cached_property
    def kept_apart(self) -> frozenset[str]:
        """The ids of the VMs whose groups have an anti-affinity class."""
        return frozenset(group.vm for group in self.groups if group.anti_affinity)

    @cached_property
    def role_ids(self) -> frozenset[str]:
        """The ids of the roles that are no VMs."""
        return frozenset(vm.id for vm in self.vms if not vm.is_vm)

    @cached_property
    def vms_with_lists(self) -> list[VirtualMachine]:
        """The VMs that have several LUNs, or name their migration networks."""
        return [vm for vm in self.vms if len(vm.luns) > 1 or vm.migration_networks]

    @cached_property
    def groups_without_vm(self) -> list[ResourceGroup]:
        return [group for group in self.groups if group.vm not in self.vm_by_id]

    @cached_property
    def vms_by_lun(self) -> dict[str, list[VirtualMachine]]:
        return multimap((lun_id, vm) for vm in self.vms for lun_id in vm.luns)

    @cached_property
    def named_nodes(self) -> frozenset[str]:
        """The nodes that run a VM, or that a group names as an owner."""
        return frozenset(self.vms_by_node).union(*(group.named_owners for group in self.distinct_groups))
