"""Automatic storage: volumes for the VMs, then replication and host paths, or the pool.

A pool is built as soon as its nodes are drawn. Two arrays replicate only once the user has linked them.
"""

from collections.abc import Collection, Iterable
from copy import replace

from designer.base.ids import next_id
from designer.editing.layout.spacing import with_free_positions
from designer.editing.support.lookups import with_element, with_new
from designer.editing.support.naming import free_id, free_name, names_in
from designer.editing.support.new_elements import new_lun
from designer.editing.support.removal import without
from designer.editing.support.site_pools import missing_pools
from designer.editing.support.volumes import is_out_of_reach, is_shared, shared_volume, stores_at, volume_loads
from designer.infrastructure.storage.capacity.usage import volume_usage
from designer.infrastructure.storage.follow_vms import reversed_pair, with_storage_following
from designer.infrastructure.storage.lookup import is_replicated, kind_for, kind_of
from designer.infrastructure.storage.site_affinity import csv_sites, displaced_vms
from designer.model.array import ARRAY_MODEL_FIELDS, Array, LunPair
from designer.model.defaults.names import DefaultNames
from designer.model.design import Design
from designer.model.node import Node
from designer.model.pool import StoragePool
from designer.model.products import has_unknown_storage
from designer.model.set_values import is_fixed, values_of
from designer.model.storage.catalogue import OFFERED
from designer.model.storage.product import StorageProduct
from designer.model.value_kind import ValueKind
from designer.model.workload import USUAL_DISK_GIB, VirtualMachine
from designer.planning.arithmetic.packing import volume_size_gib
from designer.planning.extent import inter_site_links, main_sites, node_counts
from designer.planning.generate import generate_values
from designer.planning.platforms import configured_platform, platform_of
from designer.planning.sizing.csv_packing import is_independent
from designer.planning.storage_choice import (
    USUAL_VOLUMES,
    MediatorPlace,
    host_paths,
    is_unstretched,
    mediator_place,
    storage_choice_of,
    usual_choice,
)
from designer.planning.storage_plans import plan_for
from designer.planning.structure.storage_change import (
    remote_paths,
    with_enough_drives,
    with_fitting_pools,
    with_storage,
)
from designer.planning.structure.volumes import resized
from designer.planning.variants import with_product


def has_storage_at_both_sites(design: Design) -> bool:
    sites = main_sites(design)
    return len(sites) == 2 and all(stores_at(design, site.id) for site in sites)


def unlinked_arrays(design: Design) -> tuple[Array, ...]:
    """Return an array at each site of a stretched cluster whose replication is still to be set up; otherwise none."""
    if design.replication_links or is_unstretched(design) or any(lun.r2 for lun in design.luns):
        return ()
    arrays = tuple(array for site in main_sites(design) for array in design.arrays_in(site.id)[:1])
    return arrays if len(arrays) == 2 and configured_platform(design).product in OFFERED else ()


def with_automatic_storage(design: Design, words: DefaultNames) -> Design:
    """Set up the storage as far as it needs no link between two arrays, which the user draws."""
    return with_volumes(design) if unlinked_arrays(design) else with_wired_storage(design, words)


def with_wired_storage(design: Design, words: DefaultNames) -> Design:
    """Give the VMs volumes, and replicate them or build the pool as soon as both sites can hold a copy."""
    product, sites = configured_platform(design).product, main_sites(design)
    design = with_volumes(with_site_pools(design))
    is_ready = len(sites) == 2 and all(plan_for(product).can_hold_copy(design, site.id) for site in sites)
    if product in OFFERED and is_ready and not is_replicated(design):
        return with_volumes(on_product(design, product, words))
    return design


def with_site_pools(design: Design) -> Design:
    """Build the pool of each site that has become a cluster, and put its VMs there."""
    if not (pools := missing_pools(design)):
        return design
    plan = plan_for(platform_of(design).product)
    nodes = (plan.fitted_node(design, node) for pool in pools for node in design.nodes_in(pool.site or ""))
    home = main_sites(design)[0].id
    primary_first = tuple(sorted((*design.pools, *pools), key=lambda pool: pool.site != home))
    return with_enough_drives(with_volumes(with_element(design, *nodes).evolve(pools=primary_first)))


def on_product(design: Design, product: StorageProduct, words: DefaultNames) -> Design:
    """Put a design with two sites on the product with its usual options. Every symbol stays where it is."""
    csvs, place = sum(lun.csv for lun in design.luns), mediator_place(design)
    counts = node_counts(design)
    is_same_product = product == configured_platform(design).product
    # Another product brings its usual mediator. Linking the arrays, or naming the storage that exists, adds none.
    keeps_place = is_same_product or place is not MediatorPlace.NONE or has_unknown_storage(design)
    choice = usual_choice(product, counts[0], counts[-1]).keeping(None, place if keeps_place else None)
    choice = replace(choice, volumes=csvs if csvs > 1 else USUAL_VOLUMES)
    if old := storage_choice_of(design):
        choice = replace(choice, interval_s=old.interval_s, product_name=old.product_name)
        if design.cluster.automatic_csvs:  # another number would count as the architect's
            choice = replace(choice, volumes=old.volumes)
        if any(design.site(pool.site).role in product.pooled_sites for pool in design.pools[:1] if pool.site):
            choice = replace(choice, copies=old.copies)
    if is_same_product:  # the drawing has only become complete
        after = with_storage(design, choice, words)
        # The arrays keep a family that the architect has chosen. If it needs another product, a finding offers that.
        drawn = [array for array in after.arrays if array.id in design.by_id]
        chosen = [array.with_fields_of(design.array(array.id), ARRAY_MODEL_FIELDS) for array in drawn]
        after = with_element(after, *chosen)
        if not design.replication_links:
            after = generate_values(after, values_of(after, [link.id for link in inter_site_links(after)]))
    else:
        after = with_product(design, choice, words)
    after = after.evolve(layout=design.layout.without(frozenset(design.by_id.keys() - after.by_id.keys())))
    return with_free_positions(after, [key for key in after.by_id if key not in design.by_id])


def with_volumes(design: Design) -> Design:
    """Give each VM and role without a disk a volume, if there is storage."""
    if not design.arrays and not design.pools:
        return design
    return _with_volumes_for(design, vms_without_volume(design))


def with_volumes_at_own_site(design: Design, vm_ids: Collection[str]) -> Design:
    """Put these new or moved VMs on CSVs of their site, where Windows would otherwise move them to the other.

    A CSV whose VMs are all at one site goes to that site. From any other, the VMs change to a CSV that their site has,
    to an empty one, or to a new one.
    """
    if not displaced_vms(design):
        return design
    vms = [vm for vm in design.vms if vm.id in vm_ids and vm.is_vm and len(vm.luns) == 1]
    design = _with_csvs_following(design, {vm.luns[0] for vm in vms})

    # A CSV stays with the VMs that were there before, however many have come.
    earlier = with_element(design, *(vm.evolve(luns=()) for vm in vms))
    earlier_loads = volume_loads(earlier)
    sites = dict(csv_sites(design))
    sites.update((key, site) for key, site in csv_sites(earlier).items() if earlier_loads[key])
    leaving = []
    for vm in vms:
        volume = design.lun(vm.luns[0])
        if volume.r2 is not None and volume.id in sites and sites[volume.id] != design.node(vm.node).site:
            leaving.append(vm.evolve(luns=()))
    return _with_volumes_for(with_element(design, *leaving), leaving) if leaving else design


def _with_csvs_following(design: Design, lun_ids: Collection[str]) -> Design:
    """Reverse each of these CSVs whose VMs are all at the site of its replica, where that is possible."""
    for lun_id, site_id in csv_sites(design).items():
        volume = design.lun(lun_id)
        vm_sites = {design.node(vm.node).site for vm in design.vms_using(lun_id)}
        has_left = lun_id in lun_ids and len(vm_sites) == 1 and site_id not in vm_sites
        if has_left and volume.r2 is not None and is_independent(volume):
            design = with_element(design, reversed_pair(volume))
    return design


def _with_volumes_for(design: Design, vms: Iterable[VirtualMachine]) -> Design:
    loads, waiting = volume_loads(design), list[VirtualMachine]()
    for vm in vms:
        site_id = design.node(vm.node).site
        volume = shared_volume(design, site_id, loads) if vm.is_vm else None
        if volume is None or not loads[volume.id] or _needs_another_volume(design, volume, site_id):
            design = with_volume_for(_with_room_for(design, waiting), vm)
            loads, waiting = volume_loads(design), []
        else:  # stored together, since each update checks the whole design
            waiting.append(vm.evolve(luns=(volume.id,)))
            loads[volume.id] += 1
    return _with_room_for(design, waiting)


def vms_without_volume(design: Design) -> list[VirtualMachine]:
    """Return the VMs and roles that have no disk that they can use, and are to get one."""
    return [
        vm
        for vm in design.vms
        if all(is_out_of_reach(design, design.lun(key), design.node(vm.node).site) for key in vm.luns)
        and not stays_without_volume(design, vm)
    ]


def stays_without_volume(design: Design, vm: VirtualMachine) -> bool:
    """Whether a cluster in service has the VM outside its volumes. Only an edit of that VM moves its disks."""
    is_recorded_so = design.is_in_service and not vm.luns and is_fixed(vm, ValueKind.VOLUMES)
    return is_recorded_so and any(other.luns for other in design.vms)


def has_all_volumes(design: Design) -> bool:
    """Whether no VM or role waits for a volume."""
    return all(vm.luns or stays_without_volume(design, vm) for vm in design.vms)


def with_volumes_following(design: Design, vm_ids: Collection[str]) -> Design:
    """Let the storage of moved VMs follow. In another cluster they need a volume of its own, or a host's disks."""
    if design.replica is None:
        return with_volumes_at_own_site(with_storage_following(design, vm_ids), vm_ids)
    strays = [vm for vm in vms_without_volume(design) if vm.luns or vm.id in vm_ids]
    for vm in strays:
        design = with_volume_for(design, vm)
    left = {key for vm in strays for key in vm.luns} - volume_loads(design).keys()
    design = without(design, tuple(key for key in left if not is_shared(design, design.lun(key))))
    return with_enough_drives(design) if vm_ids else design


def with_volume_for(design: Design, vm: VirtualMachine) -> Design:
    """Put the VM on a CSV that its site can write to, or on a LUN of its own, and make room for its disk."""
    product, site_id = platform_of(design).product, design.node(vm.node).site
    if design.replica is not None and not stores_at(design, site_id):
        return with_element(design, vm.evolve(luns=()))
    is_modern = design.platform is not None or design.replica is not None
    is_sharing = vm.is_vm and product.uses_csv and (is_modern or any(lun.csv for lun in design.luns))
    loads = volume_loads(design)
    volume = shared_volume(design, site_id, loads) if is_sharing else None
    if volume is None or (loads[volume.id] and _needs_another_volume(design, volume, site_id)):
        volume = _new_volume(design, vm, product, shared=is_sharing)
        design = with_new(design, [volume])
    elif _is_written_elsewhere(design, volume, site_id):
        design = with_element(design, reversed_pair(volume))
    return _with_room_for(design, [vm.evolve(luns=(volume.id,))])


def _with_room_for(design: Design, vms: Collection[VirtualMachine]) -> Design:
    """Store the VMs, and grow those of their automatic volumes that are then overfull."""
    if not vms:
        return design
    design = with_element(design, *vms)
    usages = volume_usage(design)
    for volume in map(design.lun, {vm.luns[0] for vm in vms} & usages.keys()):
        if usages[volume.id].is_overfull and not is_fixed(volume, ValueKind.VOLUME_SIZE):
            size_gib = volume_size_gib(usages[volume.id].used_gib, shared=volume.csv)
            design = with_element(design, resized(volume, size_gib))
    logs = plan_for(platform_of(design).product).missing_logs(design.luns, design.vms, design.by_id)
    return with_enough_drives(with_new(design, logs) if logs else design)


def with_node_storage(before: Design, design: Design, node: Node) -> Design:
    """Give a new node the paths to the other site's array that its peers have, or its share of the pool."""
    own = design.san_links_of(node.id)
    is_uniform = not before.san_links or any(path.carried_by for path in before.san_links)
    if is_uniform and host_paths(platform_of(design).product) and not any(path.carried_by for path in own):
        taken = design.by_id
        design = with_new(design, remote_paths(own, design.replication_links, lambda key: free_id(key, taken)))
    return with_site_pools(with_fitting_pools(before, design))


def _needs_another_volume(design: Design, volume: LunPair, site_id: str) -> bool:
    """Without replication, no later step spreads the VMs of a drawn design over the usual number of volumes."""
    if design.platform is not None and is_unstretched(design):
        return len(design.luns_on(volume.r1.array)) < min(USUAL_VOLUMES, len(design.nodes_in(site_id)))
    is_owned_elsewhere = volume.r2 is not None and csv_sites(design).get(volume.id, site_id) != site_id
    return is_owned_elsewhere or _is_written_elsewhere(design, volume, site_id)


def _is_written_elsewhere(design: Design, volume: LunPair, site_id: str) -> bool:
    is_one_sided = volume.r2 is not None and kind_for(platform_of(design).product).has_one_source
    return is_one_sided and design.site_of(volume.writable_array) != site_id


def _new_volume(design: Design, vm: VirtualMachine, product: StorageProduct, *, shared: bool) -> LunPair:
    site_id = design.node(vm.node).site
    stores: tuple[Array | StoragePool, ...] = (*stores_at(design, site_id), *design.pools, *design.arrays)
    model = next((lun for lun in design.luns if lun.csv and lun.r2 is not None), None) if shared else None
    # Active-active arrays must prefer the same side for all volumes (ST39).
    keeps_side = model is not None and not kind_of(design, model).has_one_source
    store = design.store(model.writable_array) if model is not None and keeps_side else stores[0]
    lun = new_lun(design, store).evolve(id=next_id("lun-", design.by_id, digits=2))
    if model is not None:
        lun = lun.with_fields_of(model, ("mode", "no_preference"))
    name = free_name("CSV-01" if shared else "LUN-01", names_in(design))
    size_gib = volume_size_gib(vm.disk_gib or USUAL_DISK_GIB, shared=shared)
    second = lun.r2 if is_replicated(design) else None
    return resized(lun.evolve(name=name, csv=shared, technology=product.technology, r2=second), size_gib)
