"""Take the second site away from VMs, and give it back (docs/tiers.md)."""

from collections.abc import Set as AbstractSet

from designer.infrastructure.two_clusters.clusters import each_cluster
from designer.model.design import Design
from designer.model.set_values import is_fixed
from designer.model.value_kind import ValueKind
from designer.model.workload import ResourceGroup, VirtualMachine
from designer.planning.extent import main_sites
from designer.planning.replaced_parts import with_parts
from designer.planning.storage_choice import local_csvs
from designer.planning.structure.volumes import enlarged


def local_vms(design: Design) -> frozenset[str]:
    return frozenset(vm.id for vm in design.vms if vm.kept_local)


def confined_vms(design: Design) -> frozenset[str]:
    """Return those that are kept local by their possible owners, rather than by having no replica."""
    cluster = each_cluster(design)[0]
    sites = _sites(cluster, cluster.node_ids)
    groups = (group for group in cluster.groups if cluster.vm(group.vm).kept_local)
    return frozenset(group.vm for group in groups if _sites(cluster, group.hosts or cluster.node_ids) < sites)


def unmarked(vm: VirtualMachine) -> VirtualMachine:
    return vm.evolve(kept_local=False, replicated=True) if vm.kept_local else vm


def with_confined(design: Design, vm_ids: AbstractSet[str]) -> Design:
    """Keep exactly these VMs of one cluster on the primary site's nodes. They are still to be placed."""
    if not (touched := vm_ids | local_vms(design)):
        return design

    def owned(group: ResourceGroup) -> ResourceGroup:
        if is_fixed(group, ValueKind.POSSIBLE_OWNERS):
            return group
        nodes = design.nodes_in(main_sites(design)[0].id) if group.vm in vm_ids else design.nodes
        owners = tuple(node.id for node in nodes)
        if is_fixed(group, ValueKind.PREFERRED_OWNERS):
            return group.evolve(possible_owners=owners)
        preferred = (key for key in dict.fromkeys((*group.preferred_owners, *owners)) if key in owners)
        return group.evolve(possible_owners=owners, preferred_owners=tuple(preferred))

    vms = (vm.evolve(kept_local=vm.id in vm_ids, replicated=True) if vm.id in touched else vm for vm in design.vms)
    return design.evolve(vms=tuple(vms), groups=tuple(owned(it) if it.vm in touched else it for it in design.groups))


def without_local_csvs(design: Design) -> Design:
    """Merge them into the first other CSV, of their own store if it has one."""
    local = local_csvs(design)
    others = [lun for lun in design.luns if lun.csv and lun.id not in local]
    if not local or not others:
        return design
    target = min(others, key=lambda lun: lun.writable_array != next(iter(local.values())).r1.array)
    grown = enlarged(target, sum(lun.r1.size_gib for lun in local.values()))
    vms = (vm.evolve(luns=tuple({target.id if key in local else key: 0 for key in vm.luns})) for vm in design.vms)
    luns = (grown if lun is target else lun for lun in design.luns if lun.id not in local)
    return with_parts(design, vms=tuple(vms), luns=tuple(luns))


def _sites(design: Design, node_ids: frozenset[str]) -> set[str]:
    return {design.node(key).site for key in node_ids}
