"""The capacity that an array needs. Sizing, the rules, the bill and the documents all take it from here.

By default it is the full size of the array's volumes. If the project sizes arrays by used space, it is the VMs' data
after growth, with the reserve that a volume has. Either is divided by the data reduction ratio. For example, 20 TiB
used, 20 % growth, at most 80 % full and 2:1 need 15 TiB. Replication logs always count in full.
"""

from collections import defaultdict
from math import ceil

from msgspec import Struct

from designer.infrastructure.storage.capacity.logs import log_volumes
from designer.infrastructure.two_clusters.clusters import clusters_of, each_cluster
from designer.infrastructure.two_clusters.sizing import disks_gib, history_share
from designer.model.array import Array
from designer.model.design import Design
from designer.model.workload import VOLUME_FILL_PERCENT, VirtualMachine
from designer.planning.arithmetic.packing import whole_tib_in_gib


class ArrayContents(Struct, frozen=True):
    """What an array holds before data reduction. ``volumes_gib`` is the size of its volumes other than the logs.

    ``data_gib`` is what the VMs use of those after growth; None unless arrays are sized by used space.
    """

    volumes_gib: int
    logs_gib: int
    data_gib: float | None


def needed_gib(design: Design, array: Array) -> int:
    """Return the capacity that the array needs for its volumes, with those of replicas and their history."""
    contents = contents_of(design, array)
    space_gib: float = contents.volumes_gib
    if contents.data_gib is not None:
        # A thin volume never takes more than its size.
        space_gib = min(contents.data_gib * 100 / VOLUME_FILL_PERCENT, space_gib)
    reduced_gib = space_gib / design.cluster.requirements.data_reduction
    return ceil(round(reduced_gib, 6)) + contents.logs_gib


def contents_of(design: Design, array: Array) -> ArrayContents:
    log_ids = log_volumes(design)
    volumes_gib = logs_gib = 0
    for cluster in each_cluster(design):
        for lun in cluster.luns:
            size_gib = sum(copy.size_gib for copy in lun.copies if copy.array == array.id)
            if lun.id in log_ids:
                logs_gib += size_gib
            else:
                volumes_gib += size_gib
    data_gib = _data_gib(design, array) if design.cluster.requirements.sizes_by_use else None
    return ArrayContents(volumes_gib, logs_gib, data_gib)


def counted_gib(design: Design, vm: VirtualMachine) -> float:
    """Return what arrays are sized for of a VM's disks, before growth. A VM whose use is unknown counts in full."""
    if vm.used_disk_gib is None or not design.cluster.requirements.sizes_by_use:
        return disks_gib(design)[vm.id]
    return vm.used_disk_gib if vm.disk_gib is None else min(vm.used_disk_gib, vm.disk_gib)


def _data_gib(design: Design, array: Array) -> float:
    """Return the data on the array after growth. A cluster disk that no VM uses counts in full."""
    cluster = each_cluster(design)[0]
    if array.id not in cluster.by_id:
        cluster = clusters_of(design).with_replicas
    growth = 1 + design.planned_growth_percent / 100

    by_volume = defaultdict[str, float](float)
    for vm in cluster.vms:
        original = design.vm(vm.id)
        vm_gib = counted_gib(design, original)
        if vm.node != original.node:  # a replica, which has recovery points
            vm_gib += disks_gib(design)[vm.id] * history_share(design, original)
        # A VM on several volumes is divided among them by their sizes.
        sizes = {lun_id: cluster.lun(lun_id).r1.size_gib for lun_id in vm.luns}
        for lun_id, size_gib in sizes.items():
            by_volume[lun_id] += growth * vm_gib * size_gib / sum(sizes.values())

    data_gib = 0.0
    log_ids = log_volumes(design)
    for lun in cluster.luns_on(array.id):
        if lun.id in by_volume:
            data_gib += by_volume[lun.id]
        elif not lun.csv and lun.id not in log_ids:
            data_gib += lun.r1.size_gib * VOLUME_FILL_PERCENT / 100
    return data_gib


def ordered_gib(design: Design, array: Array) -> int:
    """Return the capacity that a price is for: the entered one, or else the planned one if it holds the volumes."""
    if array.usable_gib is not None:
        return array.usable_gib
    least_gib = needed_gib(design, array)
    return array.planned_gib if array.planned_gib >= least_gib else whole_tib_in_gib(least_gib)
