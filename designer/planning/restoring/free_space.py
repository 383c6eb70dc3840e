"""The disk space at a site into which VMs can be restored after a failure.

It is what the surviving stores have not allocated, and what the VMs and replicas leave free on shared volumes and on a
single host's own disks. Volumes are planned with a reserve, and after a disaster a restore may use it.
"""

from collections.abc import Iterable

from designer.infrastructure.storage.capacity.pool_capacity import capacity_of
from designer.infrastructure.storage.pool_repair import lost_stores, surviving_pools
from designer.infrastructure.topology.down import Down
from designer.infrastructure.two_clusters.clusters import clusters_of, each_cluster, is_single_host
from designer.infrastructure.two_clusters.own_disks import mirrored_gib, own_disks_gib
from designer.infrastructure.two_clusters.sizing import disks_gib, history_share
from designer.model.design import Design
from designer.model.workload import VirtualMachine
from designer.planning.sizing.array_need import contents_of, ordered_gib


def free_space_gib(design: Design, down: Down, site_id: str) -> float:
    cluster = _cluster_at(design, site_id)
    lost = lost_stores(design, down)
    free_gib = 0.0
    store_ids = set()
    for array in design.arrays_in(site_id):
        if array.id in lost:
            continue
        contents = contents_of(design, array)
        free_gib += (ordered_gib(design, array) - contents.logs_gib) * design.cluster.requirements.data_reduction
        if contents.data_gib is None:
            free_gib -= contents.volumes_gib
            store_ids.add(array.id)
        else:  # the free space on these thin volumes is only what the array has left
            free_gib -= contents.data_gib
    pools = tuple(surviving_pools(cluster, site_id, lost))
    for pool in pools:
        free_gib += capacity_of(cluster, pool).free_gib
        store_ids.add(pool.id)
    if is_single_host(cluster) and not pools:
        free_gib += _free_on_own_disks_gib(design, cluster)
    return free_gib + _free_on_volumes_gib(design, cluster, store_ids)


def _cluster_at(design: Design, site_id: str) -> Design:
    """The standby has its replicas among its VMs."""
    first = each_cluster(design)[0]
    return first if first.nodes_in(site_id) else clusters_of(design).with_replicas


def _free_on_volumes_gib(design: Design, cluster: Design, store_ids: set[str]) -> float:
    """A log or a VM's own cluster disk cannot take another VM."""
    sizes_gib = {}
    for lun in cluster.luns:
        is_shared = lun.csv or is_single_host(cluster)
        if is_shared and lun.arrays & store_ids:
            sizes_gib[lun.id] = lun.r1.size_gib
    vms = [vm for vm in cluster.vms if not sizes_gib.keys().isdisjoint(vm.luns)]
    return max(sum(sizes_gib.values()) - _taken_gib(design, vms), 0)


def _free_on_own_disks_gib(design: Design, cluster: Design) -> float:
    """A host whose drives are not known has the space that the bill orders."""
    host = cluster.nodes[0]
    usable_gib = mirrored_gib(host) if host.drives else own_disks_gib(design).get(host.id, 0)
    vms = [vm for vm in cluster.vms if not vm.luns]
    return max(usable_gib - _taken_gib(design, vms), 0)


def _taken_gib(design: Design, vms: Iterable[VirtualMachine]) -> float:
    """Return the VMs' whole disks after growth, with the recovery points of those that are replicas."""
    disks = disks_gib(design)
    taken_gib = 0.0
    for vm in vms:
        original = design.vm(vm.id)
        history = history_share(design, original) if vm.node != original.node else 0
        taken_gib += disks[vm.id] * (1 + history)
    return taken_gib * (1 + design.planned_growth_percent / 100)
