"""Wire a new element as the New cluster wizard would, whatever was drawn before it.

Only what concerns the new element is added, so a link that the user removed does not return with the next VM.
The replication link between two arrays and the mediator never come with another element: each has its own outline.
"""

from designer.base.texts import msg
from designer.editing.layout import bounds
from designer.editing.layout.bounds import Box
from designer.editing.layout.shifting import with_places
from designer.editing.layout.spacing import with_free_positions
from designer.editing.support import auto_storage
from designer.editing.support.cabling import cabled
from designer.editing.support.lookups import with_element, with_new
from designer.editing.support.naming import free_id, free_name, names_in
from designer.editing.support.new_elements import new_mediator, new_site, new_witness, with_paths_from, with_witness
from designer.editing.support.platform_change import started_on
from designer.editing.support.removal import without
from designer.editing.support.usual_routes import as_usual_route
from designer.editing.undo.command import refusal
from designer.infrastructure.storage.lookup import kind_for
from designer.infrastructure.storage.racks import rack_links
from designer.infrastructure.two_clusters.clusters import voting_clusters
from designer.infrastructure.two_clusters.links import site_links
from designer.model.array import Array, LunPair
from designer.model.defaults.names import DefaultNames
from designer.model.design import Design
from designer.model.design_platform import Platform
from designer.model.layout import Place
from designer.model.mediator import Mediator
from designer.model.node import Nic, Node
from designer.model.set_values import values_of
from designer.model.site import Site, SiteRole
from designer.model.value_kind import ValueKind
from designer.model.witness import Witness, WitnessKind
from designer.model.workload import USUAL_DISK_GIB, VirtualMachine
from designer.planning.extent import main_sites
from designer.planning.generate import generate_values
from designer.planning.network.layouts import suitable_layout, with_following_network, with_network
from designer.planning.platforms import configured_platform, platform_of, template
from designer.planning.sizing.distance import is_one_location, site_distance_km, with_stated_distance
from designer.planning.storage_choice import MediatorPlace, is_unstretched, mediator_places
from designer.planning.storage_plans import plan_for, without_drives
from designer.planning.structure.storage_change import with_enough_drives


def prepared(design: Design) -> Design:
    """Give a design that has neither a platform nor any hardware the wizard's default platform."""
    if design.platform is not None or design.nodes or design.arrays or design.pools:
        return design
    return started_on(design, platform_of(design))


def wired(before: Design, after: Design, element_id: str, words: DefaultNames, *, is_copy: bool = False) -> Design:
    """Return the design ``after`` with all that its new element needs, such as links, volumes or a third site.

    ``before`` is the design without the element. The first array becomes the product's usual one, unless it ``is_copy``
    of another.
    """
    match element := after.by_id[element_id]:
        case Site(role=role) if role is not SiteRole.THIRD:
            check_site_role(before, role)
            return with_witness_paths(with_lan(after))
        case Node():
            return _with_node(before, after, element, words)
        case Array():
            return _with_array(before, after, element, words, is_copy=is_copy)
        case VirtualMachine():
            return _with_vm(before, after, element)
        case LunPair() if auto_storage.unlinked_arrays(before):  # the link will bring its second copy
            return with_element(after, element.evolve(r2=None, writable=None))
        case Witness(kind=WitnessKind.FILE_SHARE) if (array := _witness_array(after, element)) is not None:
            disk = new_witness(before, WitnessKind.DISK, array.id, "").evolve(id=element.id)
            return with_free_positions(with_witness(before, disk), (disk.id,))
        case Witness() | Mediator():
            return with_witness_paths(_at_third_site(after, element, words) if _needs_site(after, element) else after)
        case _:
            return after


def with_lan(design: Design) -> Design:
    """Link the primary and the secondary site, if both exist, with a LAN that carries all networks."""
    sites = main_sites(design)
    if len(sites) < 2 or site_links(design):
        return design
    usual = template(platform_of(design)).network_links[0]
    lan = usual.evolve(
        id=free_id(usual.id, design.by_id),
        name=free_name(usual.name, names_in(design)),
        a=sites[0].id,
        b=sites[1].id,
        networks=tuple(network.id for network in design.networks),
    )
    if not is_one_location(design):
        design = with_stated_distance(design, site_distance_km(design) or usual.distance_km or None)
    lan = as_usual_route(design, lan)
    design = with_new(design, [lan])
    return generate_values(design, values_of(design, [lan.id]))


def with_witness_paths(design: Design) -> Design:
    """Give both sites a path to a witness or mediator outside them."""
    sites, witness = main_sites(design), design.witness
    homes = {mediator.site for mediator in design.mediators}
    homes |= set() if witness is None or witness.kind is WitnessKind.DISK else {witness.site}
    if homes <= {site.id for site in sites}:
        return design
    return with_paths_from(design, (site.id for site in sites))


def with_usual_mediator(design: Design, words: DefaultNames) -> Design:
    """Add the mediator at the third site, which comes with it if there is none, and a path to it from both sites."""
    mediator = new_mediator(design, None, "")
    return with_witness_paths(_at_third_site(with_new(design, [mediator]), mediator, words))


def check_site_role(design: Design, role: SiteRole) -> None:
    """Refuse a site that the storage product has no use for."""
    if role is SiteRole.SECONDARY and platform_of(design).product.is_for_one_site:
        reason = msg(
            "This storage product does not replicate, so the variant can have only one site. To add a second site, "
            "choose another storage product."
        )
        raise refusal("cannot-stand-there", reason)


def _witness_array(design: Design, witness: Witness) -> Array | None:
    """Return the array that should hold a disk witness in place of this file share; None to keep the share.

    A disk is used if each cluster keeps to one site and has an array, unless the share is at a third site.
    """
    may_have_disk = is_unstretched(design) and plan_for(platform_of(design).product).has_disk_witness
    clusters = voting_clusters(design) if may_have_disk else ()
    is_outside = witness.site is not None and design.site(witness.site).role is SiteRole.THIRD
    return clusters[0].arrays[0] if clusters and not is_outside and all(part.arrays for part in clusters) else None


def _with_node(before: Design, design: Design, node: Node, words: DefaultNames) -> Design:
    """Give a new node its hardware, its part in the quorum settings, and its storage."""
    platform = platform_of(before)

    # A later node was created as a copy of its neighbour. The first had none to copy, so it follows the wizard.
    if not before.nodes:
        if not before.networks:
            design = _with_usual_networks(design, platform)
        design = _with_usual_server(design, node, platform)

    is_first_at_primary = design.site(node.site).role is SiteRole.PRIMARY and not before.nodes_in(node.site)
    if is_first_at_primary and design.platform is not None and not is_unstretched(design):
        design = _with_quorum_site(design, node.site, platform)

    with_storage = auto_storage.with_node_storage(before, design, design.node(node.id))
    # The first node has brought the network layout, which does not know of its paths to the other site's array yet.
    design = with_storage if before.nodes else with_following_network(design, with_storage)
    # Without arrays, the nodes' drives are the storage, so this node may be the one that completes a pool.
    if not kind_for(platform.product).has_arrays and not auto_storage.has_storage_at_both_sites(design):
        design = auto_storage.with_wired_storage(design, words)

    # The links between racks carry the storage ports of every node, so they grow with the node count.
    return generate_values(design, [(link.id, ValueKind.BANDWIDTH) for link in rack_links(design)])


def _with_usual_networks(design: Design, platform: Platform) -> Design:
    """Replace the default networks, which came with the first node, by the wizard's."""
    networks = template(platform).networks
    if platform.product.is_for_one_site:
        networks = tuple(network.evolve(stretched=True) for network in networks)
    return design.evolve(networks=networks)


def _with_usual_server(design: Design, placeholder: Node, platform: Platform) -> Design:
    """Replace the first node by the wizard's server, cabled and sized. It keeps its id, name, site and networks."""
    usual = template(platform).nodes[0]
    nics = tuple(Nic(network=nic.network, rate_mbit=usual.nics[0].rate_mbit) for nic in placeholder.nics)
    server = usual.evolve(id=placeholder.id, name=placeholder.name, site=placeholder.site, nics=nics)

    # The placeholder's SAN paths were made for its own adapters, so the server is cabled anew.
    old_path_ids = tuple(path.id for path in design.san_links_of(placeholder.id))
    design = with_element(without(design, old_path_ids), server)
    design = cabled(design, (server.id,))

    if design.platform is not None and design.network_layout is None:
        design = with_network(design, suitable_layout(design))
    return generate_values(design, [(server.id, ValueKind.MEMORY), (server.id, ValueKind.CPU)])


def _with_quorum_site(design: Design, site_id: str, platform: Platform) -> Design:
    """Put the core group at this site, and make it the preferred site if the wizard's cluster has one."""
    has_preferred_site = template(platform).cluster.quorum.preferred_site is not None
    preferred_site = site_id if has_preferred_site else None
    quorum = design.cluster.quorum.evolve(preferred_site=preferred_site, core_group_site=site_id)
    return design.evolve(cluster=design.cluster.evolve(quorum=quorum))


def _with_array(before: Design, design: Design, array: Array, words: DefaultNames, *, is_copy: bool) -> Design:
    usual = template(platform_of(before)).arrays
    if (not usual and not before.arrays) or design.site(array.site).role in platform_of(before).product.pooled_sites:
        reason = msg(
            "Storage Spaces Direct uses the servers' own drives. To add an array, choose another storage product."
        )
        raise refusal("cannot-stand-there", reason, array.site)
    if not usual or before.arrays_in(array.site):
        return design
    if not before.arrays and not is_copy:
        design = with_element(design, usual[0].evolve(id=array.id, name=array.name, site=array.site))
    if design.site(array.site).role is SiteRole.PRIMARY:  # it is listed first, whichever array was drawn first
        design = design.evolve(arrays=(design.array(array.id), *before.arrays))
    design = auto_storage.with_automatic_storage(design, words)
    return with_element(design, *map(without_drives, design.nodes_in(array.site)))


def _with_vm(before: Design, design: Design, vm: VirtualMachine) -> Design:
    usual, group = template(configured_platform(before)), design.group_of(vm.id)
    if design.platform is not None and group is not None:
        has_enabler = usual.groups[0].cluster_enabler_resource
        design = with_element(
            design, group.evolve(cluster_enabler_resource=has_enabler, disk_depends_on_enabler=has_enabler)
        )
        if vm.is_vm and vm.disk_gib is None:
            vm = vm.evolve(disk_gib=USUAL_DISK_GIB)
    if design.platform is None and design.replica is None and not any(lun.csv for lun in design.luns):
        return design
    design = with_element(design, vm.evolve(luns=())).evolve(luns=before.luns)
    if design.arrays or design.pools:
        design = auto_storage.with_volume_for(design, design.vm(vm.id))
    return with_enough_drives(design) if is_unstretched(design) else design


def _needs_site(design: Design, element: Witness | Mediator) -> bool:
    if isinstance(element, Witness):
        return element.site is None and element.kind is WitnessKind.FILE_SHARE
    return element.site is None and MediatorPlace.CLOUD not in mediator_places(platform_of(design).product)


def _at_third_site(design: Design, element: Witness | Mediator, words: DefaultNames) -> Design:
    """Put the element into the third site. A new one is drawn around it if there is room, else above the others."""
    third, boxes = design.site_with_role(SiteRole.THIRD), bounds.boxes(design)
    frame: Box | None = None
    if third is None:
        third = new_site(design, SiteRole.THIRD, "", words)
        frame = bounds.padded(boxes.pop(element.id)) if design.layout.place_of(element.id) else None
        design = with_new(design, [third])
    design = with_element(design, element.evolve(site=third.id))
    if frame is not None and not any(map(frame.meets, boxes.values())):
        return with_places(
            design, [Place(element=third.id, x=frame.x, y=frame.y, width=frame.width, height=frame.height)]
        )
    design = design.evolve(layout=design.layout.without(frozenset({element.id})))
    return with_free_positions(design, (third.id, element.id))
