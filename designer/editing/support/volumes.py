"""Fit new and pasted volumes, VMs and nodes to the design's storage product."""

from collections import Counter
from collections.abc import Iterable

from designer.editing.support.by_architecture import editing_of
from designer.infrastructure.storage.copies import is_left_unreplicated
from designer.infrastructure.storage.lookup import kind_for, pool_of, uses_arrays
from designer.infrastructure.storage.site_affinity import csv_sites
from designer.model.array import Array, LunCopy, LunPair
from designer.model.design import Design, Element
from designer.model.node import Node
from designer.model.pool import StoragePool
from designer.model.products import generic_product, has_unknown_storage, product_for, product_of
from designer.planning.platforms import platform_of
from designer.planning.storage_choice import local_csvs
from designer.planning.storage_plans import CAMPUS_PRODUCT, STRETCH_PRODUCT


def is_shared(design: Design, lun: LunPair) -> bool:
    """Whether the volume is a CSV that takes any number of VMs and outlives them."""
    return lun.csv and product_of(design, lun).uses_csv


def exclusive_luns(design: Design, element_ids: set[str]) -> set[str]:
    """Return the LUNs that only the VMs among these elements use. A shared CSV is never one of them."""
    used_by_them = {lun_id for vm in design.vms if vm.id in element_ids for lun_id in vm.luns}
    used_by_others = {lun_id for vm in design.vms if vm.id not in element_ids for lun_id in vm.luns}
    return {lun_id for lun_id in used_by_them - used_by_others if not is_shared(design, design.lun(lun_id))}


def is_out_of_reach(design: Design, lun: LunPair, site_id: str) -> bool:
    """Whether the volume belongs to the other cluster of two."""
    return site_id not in editing_of(design).sites_using(lun)


def stores_at(design: Design, site_id: str) -> tuple[Array | StoragePool, ...]:
    return *(pool for pool in design.pools if pool.site in {None, site_id}), *design.arrays_in(site_id)


def takes_arrays(design: Design) -> bool:
    """Whether an array can be added: beside a pool, only for the other cluster."""
    if design.platform is not None and design.platform.product.pooled_sites:
        return design.platform.product.array is not None
    return uses_arrays(design)


def volume_loads(design: Design) -> Counter[str]:
    """Count the VMs on each LUN."""
    return Counter(lun_id for vm in design.vms for lun_id in vm.luns)


def shared_volume(design: Design, site_id: str, loads: Counter[str]) -> LunPair | None:
    """Return the CSV with the fewest VMs, preferring those served from this site; None if there is none to use."""
    shared = [lun for lun in design.luns if is_shared(design, lun) and not is_out_of_reach(design, lun, site_id)]
    local, owners = local_csvs(design), csv_sites(design)

    def rank(lun: LunPair) -> tuple[bool, bool, int]:
        serving_site = owners.get(lun.id) or design.site_of(lun.writable_array)
        has_one_copy = lun.id in local or is_left_unreplicated(design, lun)
        return has_one_copy, serving_site != site_id, loads[lun.id]

    return min(shared, key=rank, default=None)


def fitted_lun(design: Design, lun: LunPair) -> LunPair:
    """Give a new LUN the product of the design's other LUNs; in a design with only a pool, it goes into the pool."""
    if design.pool is not None and (not design.arrays or pool_of(design, lun)):
        copy = LunCopy(array=design.pool.id, size_gib=lun.r1.size_gib)
        return lun.evolve(r1=copy, r2=None, writable=None, technology=CAMPUS_PRODUCT.technology)
    if has_unknown_storage(design):
        return lun.evolve(technology=generic_product(design.cluster.generic_arrays).technology)
    used = {other.technology for other in design.luns if other.r2 is not None}
    if len(used) == 1:
        return lun.evolve(technology=used.pop())
    if pool_of(design, lun) is not None and not platform_of(design).product.pooled_sites:
        return lun.evolve(technology=STRETCH_PRODUCT.technology)
    fits_arrays = kind_for(product_for(lun.technology)).has_arrays
    return lun if fits_arrays else lun.evolve(technology=LunPair.model_fields["technology"].default)


def fitted_node(design: Design, node: Node) -> Node:
    """Give a node without drives those of the pool's other nodes."""
    like = next((other for other in design.nodes if other.drives), None)
    if not design.pools or like is None or node.drives:
        return node
    return node.evolve(drives=like.drives, drive_gib=like.drive_gib)


def with_set_csv_count(design: Design, elements: Iterable[Element]) -> Design:
    """If a CSV is among the elements that the architect adds or deletes, their number is no longer automatic."""
    has_csv = any(isinstance(element, LunPair) and element.csv for element in elements)
    if has_csv and design.cluster.automatic_csvs:
        return design.evolve(cluster=design.cluster.evolve(automatic_csvs=False))
    return design
