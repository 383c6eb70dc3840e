"""Let a site's Storage Spaces Direct pool, and the drives of a single host, follow the site's nodes."""

from math import ceil

from designer.editing.support.naming import free_id
from designer.infrastructure.two_clusters.sizing import disks_gib
from designer.model.design import Design
from designer.model.node import Node
from designer.model.pool import StoragePool
from designer.model.reference import limits
from designer.planning.carried_writes import with_writes_of
from designer.planning.platforms import platform_of
from designer.planning.replaced_parts import with_parts
from designer.planning.storage_plans import plan_for, without_drives
from designer.planning.structure.storage_change import with_enough_drives, with_fitting_pools


def missing_pools(design: Design) -> list[StoragePool]:
    """Return a new pool for each cluster that is to have one and has none."""
    product, built = platform_of(design).product, {pool.site for pool in design.pools}
    if not product.pooled_sites or not design.nodes:
        return []
    plan = plan_for(product)
    return [
        pool.evolve(copies=plan.usual_copies(count))
        for pool in plan.pools(design, 2, lambda key: free_id(key, design.by_id))
        if pool.site not in built and (count := len(design.nodes_in(pool.site or ""))) > 1
    ]


def with_following_drives(before: Design, design: Design) -> Design:
    """Fit the pools and the drives to the nodes that have come, gone or moved since ``before``."""
    moved = {(node.id, node.site) for node in before.nodes} ^ {(node.id, node.site) for node in design.nodes}
    has_lost_store = len(design.pools + design.arrays) < len(before.pools + before.arrays)
    if before.pools and design.platform == before.platform and (moved or has_lost_store):
        design = design.evolve(platform=platform_of(before))  # so that the same storage can return
    if not moved:
        return design
    plan, sites = plan_for(platform_of(design).product), {site for _, site in moved}

    def fitted(node: Node) -> Node:
        if design.arrays_in(node.site) and node.id not in design.pool_by_node:
            needs_hbas = (node.id, node.site) in moved and not node.hbas and not design.uses_iscsi
            return without_drives(node).evolve(hbas=limits.MIN_HOST_PATHS.value if needs_hbas else node.hbas)
        peers = [peer for peer in design.nodes_in(node.site) if (peer.id, peer.site) not in moved]
        if node.site not in sites or (node in peers and len(peers) > 1):
            return node
        return plan.fitted_node(design, node.with_fields_of((*peers, node)[0], ("drives", "drive_gib")))

    design = _without_lone_pools(design.evolve(nodes=tuple(map(fitted, design.nodes))))
    return with_enough_drives(with_fitting_pools(before, design))


def _without_lone_pools(design: Design) -> Design:
    """Drop the pools that have no cluster left; their VMs stay on the host's own drives."""
    gone = [pool for pool in design.pools if pool.site and len(design.nodes_in(pool.site)) < 2]
    if not gone:
        return design
    volumes, disks = {lun.id for pool in gone for lun in design.luns_on(pool.id)}, disks_gib(design)
    vms = (
        vm
        if volumes.isdisjoint(vm.luns)
        else vm.evolve(luns=(), disk_gib=ceil(disks[vm.id]), assumed_sizes=vm.assumed_sizes)
        for vm in design.vms
    )
    pools = tuple(pool for pool in design.pools if pool not in gone)
    luns = tuple(lun for lun in design.luns if lun.id not in volumes)
    return with_writes_of(with_parts(design, pools=pools, luns=luns, vms=tuple(vms)), design)
