"""Which VMs stay off as planned, because their tier is restored from backup. The evaluator and the engine ask here."""

from collections.abc import Collection, Iterable

from designer.base.texts import Message, msg_n
from designer.infrastructure.topology.down import Down
from designer.infrastructure.two_clusters.clusters import Clusters
from designer.model.design import Design
from designer.model.tiers import is_from_backup


def off_as_planned(design: Design, down: Down, off: Iterable[str]) -> set[str]:
    """Return those of the VMs that are ``off`` that may stay so, because their site or its storage is lost.

    The loss of all of a site's nodes counts too, unless it has only one, which is a component.
    """
    if not (design.cluster.requirements.tiers and (down.sites or down.arrays or len(down.nodes) > 1)):
        return set()
    sites = down.sites.union(array.site for array in design.arrays if array.id in down.arrays)
    nodes = {site.id: {node.id for node in design.nodes_in(site.id)} for site in design.sites}
    sites |= {site_id for site_id, own in nodes.items() if len(own) > 1 and own <= down.nodes}
    stores = down.arrays.union(pool.id for pool in design.pools if pool.site in sites)
    return {
        vm.id
        for vm in map(design.vm, off)
        if is_from_backup(design, vm)
        and (design.node(vm.node).site in sites or any(design.lun(it).writable_array in stores for it in vm.luns))
    }


def not_failed_over(clusters: Clusters, down: Down, off: Collection[str]) -> set[str]:
    """With two clusters, the primary site also counts as lost when all its VMs are ``off``, whatever the cause."""
    design, vms = clusters.design, clusters.primary.vms
    is_lost = bool(design.cluster.requirements.tiers) and all(vm.id in off for vm in vms)
    return off_as_planned(design, down, off).union(vm.id for vm in vms if is_lost and is_from_backup(design, vm))


def planned_off_text(count: int) -> Message:
    return msg_n(
        "{n} VM stays off as planned, to be restored from backup.",
        "{n} VMs stay off as planned, to be restored from backup.",
        count,
    )
