"""Factories for new elements: a unique id and name, and defaults copied from their neighbours."""

from collections import Counter
from collections.abc import Iterable, Sequence
from enum import StrEnum
from itertools import chain, takewhile

from designer.base.ids import next_id
from designer.base.texts import Message, msg
from designer.editing.layout import bounds
from designer.editing.support import allowed_connections
from designer.editing.support.lookups import with_new
from designer.editing.support.naming import (
    ROLE_LETTERS,
    free_computer_name,
    free_id,
    free_name,
    names_in,
    network_names_in,
    next_node_name,
    node_id,
    workload_number,
)
from designer.editing.support.volumes import fitted_lun, is_shared, shared_volume, volume_loads
from designer.editing.support.witness_name import WITNESS_NAMES
from designer.editing.undo.command import refusal
from designer.infrastructure.storage.lookup import kinds_of
from designer.model.array import Array, ConsistencyGroup, LunCopy, LunPair, ReplicationLicence
from designer.model.defaults.names import ENGLISH_NAMES, DefaultNames
from designer.model.design import Design, Element
from designer.model.link import Network, NetworkRole, WitnessPath
from designer.model.mediator import Mediator
from designer.model.node import CpuVendor, Nic, Node
from designer.model.note import Note
from designer.model.policy import QuorumMode
from designer.model.pool import StoragePool
from designer.model.products import products_of
from designer.model.reference.cpu_generations import CpuOrder, cpu_order, suits_windows_version
from designer.model.set_values import set_in_all
from designer.model.site import Site, SiteRole
from designer.model.value_kind import ValueKind
from designer.model.witness import Witness, WitnessKind
from designer.model.workload import ResourceGroup, VirtualMachine, WorkloadKind, change_by_class
from designer.planning.arithmetic.hardware import cpu_families, usual_hardware_era
from designer.planning.arithmetic.packing import owners_by_turn
from designer.planning.network.traffic import default_networks


class ElementKind(StrEnum):
    """Element types offered by the palette."""

    SITE = "site"
    NODE = "node"
    ARRAY = "array"
    VM = "vm"
    LUN = "lun"
    CONSISTENCY_GROUP = "consistency-group"
    NETWORK = "network"
    WITNESS = "witness"
    NOTE = "note"
    MEDIATOR = "mediator"
    BOX = "box"


_PRESENT_AMD_FAMILY = "EPYC Turin"
_ROLE_PREFIXES = {WorkloadKind.FILE_SERVER: "FS", WorkloadKind.SQL_SERVER: "SQL", WorkloadKind.GENERIC_SERVICE: "SVC"}
QUORUM_MODES = {
    WitnessKind.FILE_SHARE: QuorumMode.NODE_AND_FILE_SHARE,
    WitnessKind.DISK: QuorumMode.NODE_AND_DISK,
    WitnessKind.CLOUD: QuorumMode.NODE_AND_CLOUD,
}


def free_role(design: Design, role: SiteRole | None) -> SiteRole:
    """Return the given role, or the first unused one; refuse a role that a site has."""
    free = [candidate for candidate in SiteRole if design.site_with_role(candidate) is None]
    wanted = role or (free[0] if free else None)
    if wanted is None or wanted not in free:
        raise refusal("sites-complete", msg("A variant has at most one primary, one secondary and one third site."))
    return wanted


def new_site(design: Design, role: SiteRole | None, name: str, words: DefaultNames = ENGLISH_NAMES) -> Site:
    """Create a site with the given role, or with the first unused role."""
    wanted = free_role(design, role)
    site_id = free_id(f"site-{ROLE_LETTERS[wanted]}", design.by_id)
    return Site(id=site_id, name=_unique_name(design, name or words.site(wanted)), role=wanted)


def new_node(design: Design, site: Site, name: str) -> Node:
    """Create a voting node with the hardware, OS and networks of its site's first node, or else the design's."""
    new_id = node_id(site, design.by_id)
    wanted = _unique_name(design, name or next_node_name(design.nodes_in(site.id), names_in(design)) or new_id.upper())
    model_node = next(iter(design.nodes_in(site.id)), next(iter(design.nodes), None))
    if model_node is None:
        nics = tuple(Nic(network=network.id) for network in design.networks)
        return Node(id=new_id, name=wanted, site=site.id, nics=nics)
    model_node = model_node.without_addresses().evolve(set_values=set_in_all(design.nodes_in(model_node.site)))
    model_node = _as_sold_today(design, model_node)
    return model_node.evolve(id=new_id, name=wanted, site=site.id, votes=1, owned=False)


def _as_sold_today(design: Design, node: Node) -> Node:
    """A server that is bought for a cluster in service has a present CPU of the same vendor, not its neighbour's."""
    if not (design.changes_today and node.owned):
        return node
    era = usual_hardware_era(node.os)
    family = cpu_families(era)[0] if node.cpu_vendor is CpuVendor.INTEL else _PRESENT_AMD_FAMILY
    set_values = tuple(kind for kind in node.set_values if kind is not ValueKind.CPU_FAMILY)
    bought = node.running(node.os, era).evolve(cpu_family=family, cpu_year=None, preset="", set_values=set_values)
    return bought if cpu_order(bought, node) is CpuOrder.NEWER and suits_windows_version(bought) else node


def node_like(design: Design, original: Node, new: Node) -> Node:
    """Give a new node the hardware and the set values of the original, which may come from another design."""
    node = _as_sold_today(design, original).evolve(id=new.id, name=new.name, site=new.site, owned=False)
    if ValueKind.VOTE not in original.set_values:
        node = node.evolve(votes=new.votes)

    # Adapters and drives suit the networks and the storage of one design. Those that do not fit here are replaced.
    fits_networks = any(_adapters(other) == _adapters(node) for other in design.nodes)
    if not fits_networks:
        node = node.with_fields_of(new, ("nics", "ports", "teaming", "hbas", "hba_rate_mbit"))
    if ValueKind.DRIVES not in original.set_values:
        node = node.with_fields_of(new, ("drives", "drive_gib", "pool_reserve_mib"))
    return node


def _adapters(node: Node) -> tuple[object, ...]:
    return node.without_addresses().nics, node.ports, node.hbas


def with_first_networks(design: Design) -> Design:
    """Add the default networks to a design without nodes or networks; existing LAN links carry them."""
    if design.nodes or design.networks:
        return design
    networks = default_networks()
    carried = tuple(network.id for network in networks)
    return design.evolve(
        networks=networks, network_links=tuple(link.evolve(networks=carried) for link in design.network_links)
    )


def with_node(design: Design, node: Node) -> Design:
    """Add the node, also as a possible owner of every group that all nodes may own, as a real cluster does."""
    return design.evolve(nodes=(*design.nodes, node), groups=groups_with_owners(design, (node,)))


def groups_with_owners(design: Design, nodes: Sequence[Node]) -> tuple[ResourceGroup, ...]:
    """Return the groups, with the new nodes added as owners of those that all existing nodes may own."""
    everybody, node_ids = design.node_ids, tuple(node.id for node in nodes)
    if not everybody or not node_ids:
        return design.groups

    def widened(group: ResourceGroup) -> ResourceGroup:
        if set(group.possible_owners) != everybody:
            return group
        return group.with_hosts(lambda hosts: (*hosts, *node_ids) if set(hosts) == everybody else hosts).evolve(
            possible_owners=(*group.possible_owners, *node_ids),
            preferred_owners=_extended_owners(design, group.preferred_owners, nodes),
        )

    return change_by_class(design.groups, widened)


def new_array(
    design: Design, site: Site, name: str, words: DefaultNames = ENGLISH_NAMES, *, original: Array | None = None
) -> Array:
    """Create an array like the original, or else like the existing ones; the first one gets a replication licence."""
    letter = ROLE_LETTERS[site.role]
    new_id = free_id(f"array-{letter}", design.by_id)
    wanted = _unique_name(design, name or words.array_at(letter.upper()))
    if original is not None:
        return original.evolve(id=new_id, name=wanted, site=site.id, owned=False)
    model_array = next(iter(design.arrays_in(site.id)), next(iter(design.arrays), None))
    if model_array is None:
        return Array(id=new_id, name=wanted, site=site.id, licences=(ReplicationLicence.MIRRORVIEW_S,))
    return model_array.evolve(id=new_id, name=wanted, site=site.id, owned=False, address="", wwpns=())


def new_workloads(design: Design, wanted: Iterable[tuple[Node, str]], *, shares: bool = True) -> list[Element]:
    """Create a VM and its resource group on each node. Unnamed VMs are numbered.

    With ``shares``, a VM goes on the least used CSV and gets the disk size of the VMs there. If there is no
    CSV, it gets a LUN of its own in the pool or on its site's array.
    """
    loads = volume_loads(design)
    usual = Counter(vm.disk_gib for vm in design.vms if vm.is_vm).most_common(1)
    names, added = {name.casefold() for name in names_in(design)}, list[Element]()

    def named(text: str) -> str:
        free = free_name(text, names) if text.casefold() in names else text
        names.add(free.casefold())
        return free

    # The volumes of a drawn design come before its VMs, and would leave gaps in their numbers.
    numbered = design.by_id.keys() - ({lun.id for lun in design.luns} if design.platform else set())
    number = "0"
    for node, name in wanted:
        number = workload_number(numbered, least=int(number) + 1)
        vm = VirtualMachine(id=f"vm-{number}", name=named(name.strip() or f"VM-{number}"), node=node.id, guest_os="")
        volume = shared_volume(design, node.site, loads) if shares else None
        if volume is not None:
            loads[volume.id] += 1
            vm = vm.evolve(luns=(volume.id,))
            for disk_gib, _ in usual:
                vm = vm.evolve(disk_gib=disk_gib)
        stores: tuple[Array | StoragePool, ...] = (*design.arrays_in(node.site), *_pools_at(design, node.site))
        for array in stores[:1] if volume is None else ():
            lun = _lun(design, array, free_id(f"lun-{number}", design.by_id), named(f"LUN-{number}"))
            added.append(lun)
            vm = vm.evolve(luns=(lun.id,))
        added += [vm, new_group(design, vm, f"group-{number}", added)]
    return added


def new_role(design: Design, node: Node, kind: WorkloadKind, name: str = "") -> list[Element]:
    """Create a clustered role like :func:`new_workloads`; one that is not a VM gets a free network name."""
    if kind is WorkloadKind.VIRTUAL_MACHINE:
        return new_workloads(design, [(node, name)])
    network_name = free_computer_name(f"{_ROLE_PREFIXES[kind]}-01", network_names_in(design) | names_in(design))
    return [
        element.evolve(kind=kind, network_name=network_name) if isinstance(element, VirtualMachine) else element
        for element in new_workloads(design, [(node, name.strip() or network_name)], shares=False)
    ]


def new_group(design: Design, vm: VirtualMachine, group_id: str, added: Sequence[Element] = ()) -> ResourceGroup:
    """Create a VM's group. Preferred owners are its node, the same site, then the rest; all are possible owners.

    ``added`` are new elements that the design does not hold yet.
    """
    home = design.node(vm.node)
    earlier = takewhile(lambda other: other.id != vm.id, chain(design.vms, added))
    turn = sum(isinstance(other, VirtualMachine) and other.node == home.id for other in earlier)
    near = owners_by_turn([node.id for node in design.nodes_in(home.site)], home.id, turn)
    far = [node.id for node in design.nodes if node.site != home.site]
    return ResourceGroup(
        id=group_id,
        name=vm.name,
        vm=vm.id,
        preferred_owners=(*near, *far),
        possible_owners=tuple(node.id for node in design.nodes),
    )


def new_lun(design: Design, array: Array | StoragePool, name: str = "") -> LunPair:
    """Create a LUN paired with the array's replication partner, else with the first array at another site.

    In a pool, or beside other CSVs, it is a CSV.
    """
    number = workload_number(design.by_id)
    shared = [lun for lun in design.luns if is_shared(design, lun)]
    if not shared and isinstance(array, Array):
        return _lun(design, array, f"lun-{number}", _unique_name(design, name or f"LUN-{number}"))
    wanted = _unique_name(design, name or f"CSV-{len(shared) + 1:02d}")
    return _lun(design, array, f"lun-{number}", wanted).evolve(csv=True)


def host_storage(design: Design, inside: str | None) -> Array | StoragePool:
    """Choose the pool or the array for a new LUN."""
    pools = [pool for pool in design.pools if inside and inside in {pool.id, pool.site}]
    if not design.arrays:
        pools += [*_pools_at(design, inside), *design.pools]
    return pools[0] if pools else host_array(design, inside)


def _pools_at(design: Design, site_id: str | None) -> list[StoragePool]:
    return [pool for pool in design.pools if pool.site in {None, site_id}]


def new_mediator(design: Design, site_id: str | None, name: str) -> Mediator:
    """Create the mediator of the design's active-active arrays, at a site or (None) in the cloud."""
    if design.mediator is not None:
        message = msg("The variant {design} already has a mediator.", design=design.label)
        raise refusal("mediator-twice", message, design.mediator.id)
    products = products_of(design) or (() if design.platform is None else (design.platform.product,))
    arbitration = next((product.arbitration for product in products if product.arbitration), None)
    if arbitration is None:
        message = msg("Only active-active arrays have a mediator. Change the storage product first.")
        raise refusal("no-arbitration", message)
    return Mediator(
        id=free_id("mediator", design.by_id), name=_unique_name(design, name or arbitration.mediator), site=site_id
    )


def with_mediator_paths(design: Design) -> Design:
    """Give each site with an array a path to a mediator outside the two sites, if it has none."""
    sites = dict.fromkeys(array.site for array in design.arrays)
    if design.mediator is None or design.mediator.site in sites:
        return design
    return with_paths_from(design, sites)


def with_paths_from(design: Design, site_ids: Iterable[str]) -> Design:
    """Give a witness path to each of these sites that has none."""
    for site_id in site_ids:
        if all(path.site != site_id for path in design.witness_paths):
            design = with_new(design, [new_witness_path(design, site_id)])
    return design


def new_witness_path(design: Design, site_id: str) -> WitnessPath:
    letter = ROLE_LETTERS[design.site(site_id).role]
    name = _unique_name(design, f"Path {letter.upper()}")
    return WitnessPath(id=free_id(f"path-{letter}", design.by_id), name=name, site=site_id)


def new_witness(design: Design, kind: WitnessKind, inside: str | None, name: str) -> Witness:
    """Create a file share, disk or cloud witness. A design has at most one."""
    if design.witness is not None:
        message = msg(
            "The variant {design} already has a witness, and a cluster can have only one.", design=design.label
        )
        raise refusal("witness-twice", message, design.witness.id)
    witness = Witness(
        id=free_id("witness", design.by_id), name=_unique_name(design, name or WITNESS_NAMES[kind]), kind=kind
    )
    if kind is WitnessKind.CLOUD:
        return witness
    if kind is WitnessKind.DISK:
        mirrored = any(kind.has_mediator for kind in kinds_of(design))
        return witness.evolve(array=host_array(design, inside).id, size_mib=1024, mirrored=mirrored)
    return witness.evolve(site=inside)


def new_network(design: Design, name: str, words: DefaultNames = ENGLISH_NAMES) -> Network:
    """Create a network with the client role only."""
    new_id = next_id("net-", design.by_id)
    wanted = _unique_name(design, name or words.network_number(new_id.removeprefix("net-")))
    return Network(id=new_id, name=wanted, roles=(NetworkRole.CLIENT,))


def new_note(design: Design, text: str, words: DefaultNames = ENGLISH_NAMES) -> Note:
    return Note(id=next_id("note-", design.by_id), text=text or words.note)


def new_consistency_group(design: Design, name: str) -> ConsistencyGroup:
    new_id = next_id("cg-", design.by_id)
    return ConsistencyGroup(id=new_id, name=_unique_name(design, name or f"CG {new_id.removeprefix('cg-')}"))


def host_site(design: Design, kind: type[Node | Array], inside: str | None, point: tuple[int, int] | None) -> Site:
    """Choose the site for a new node or array: the named one, the one under the point, else the first allowed."""
    under = bounds.site_at(design, *point) if inside is None and point is not None else None
    wanted = inside if inside is not None else under.id if under is not None else None
    if wanted is not None:
        reason = allowed_connections.placement_refusal(design, kind, wanted)
        if reason is not None:
            raise refusal("cannot-stand-there", reason, wanted)
        return design.site(wanted)
    for site in design.sites:
        if allowed_connections.placement_refusal(design, kind, site.id) is None:
            return site
    raise refusal("no-site", msg("Servers and arrays belong to a site. Add a primary or secondary site first."))


def host_node(design: Design, inside: str | None) -> Node:
    """Choose the node for a new VM: the named one, the first in the named site, else the primary site's first."""
    if inside is not None:
        host = design.find(inside)
        if isinstance(host, Node):
            return host
        nodes = design.nodes_in(inside) if isinstance(host, Site) else ()
        if nodes:
            return nodes[0]
        raise refusal("no-node", msg("A VM needs a server; {host} has none.", host=design.name_of(inside)), inside)
    if design.nodes:
        return min(design.nodes, key=lambda node: design.site(node.site).role is not SiteRole.PRIMARY)
    raise refusal("no-node", msg("A VM needs a server. Add a server first."))


def emptiest_node(design: Design, site_id: str) -> Node:
    """Return the site's first node of those with the fewest VMs."""
    return min(design.nodes_in(site_id), key=lambda node: len(design.vms_on(node.id)))


def host_array(design: Design, inside: str | None) -> Array:
    """Choose the array for a new LUN or witness disk: the named one, the named site's first, else the design's."""
    if inside is not None:
        host = design.find(inside)
        if isinstance(host, Array):
            return host
        site_id = host.id if isinstance(host, Site) else host.site if isinstance(host, Node) else ""
        arrays = design.arrays_in(site_id)
        if arrays:
            return arrays[0]
        raise refusal("no-array", msg("A LUN needs an array; {host} has none.", host=design.name_of(inside)), inside)
    if design.arrays:
        return design.arrays[0]
    raise refusal("no-array", msg("A LUN needs an array. Add an array first."))


def with_witness(design: Design, witness: Witness) -> Design:
    """Add the witness and switch to the matching quorum mode."""
    quorum = design.cluster.quorum.evolve(mode=QUORUM_MODES[witness.kind])
    return with_new(design, [witness]).evolve(cluster=design.cluster.evolve(quorum=quorum))


def kind_label(kind: ElementKind, workload_kind: WorkloadKind = WorkloadKind.VIRTUAL_MACHINE) -> Message:
    """Return the undo label for adding an element of this type."""
    return _ADD_ROLE_LABELS.get(workload_kind, _ADD_LABELS[kind])


_ADD_ROLE_LABELS = {
    WorkloadKind.FILE_SERVER: msg("Add a file server"),
    WorkloadKind.SQL_SERVER: msg("Add a SQL Server instance"),
    WorkloadKind.GENERIC_SERVICE: msg("Add a generic service"),
}
_ADD_LABELS: dict[ElementKind, Message] = {
    ElementKind.SITE: msg("Add a site"),
    ElementKind.NODE: msg("Add a server"),
    ElementKind.ARRAY: msg("Add an array"),
    ElementKind.VM: msg("Add a VM"),
    ElementKind.LUN: msg("Add a LUN"),
    ElementKind.CONSISTENCY_GROUP: msg("Add a consistency group"),
    ElementKind.NETWORK: msg("Add a network"),
    ElementKind.WITNESS: msg("Add a witness"),
    ElementKind.BOX: msg("Add a box"),
    ElementKind.NOTE: msg("Add a note"),
    ElementKind.MEDIATOR: msg("Add a mediator"),
}


def _lun(design: Design, array: Array | StoragePool, lun_id: str, name: str) -> LunPair:
    partner = _replication_partner(design, array) if array.site else None
    second = LunCopy(array=partner) if partner and type(design.store(partner)) is type(array) else None
    return fitted_lun(design, LunPair(id=lun_id, name=name, r1=LunCopy(array=array.id), r2=second))


def _unique_name(design: Design, wanted: str) -> str:
    return free_name(wanted.strip(), names_in(design))


def _extended_owners(design: Design, owners: tuple[str, ...], nodes: Sequence[Node]) -> tuple[str, ...]:
    """Add the nodes to a preferred owner list that ranks all nodes; leave a partial list unchanged.

    A new node follows the last node of its site, so it is tried before the other site (rule CL11).
    """
    if set(owners) != design.node_ids:
        return owners
    ranked = [design.node(node_id) for node_id in owners]
    for node in nodes:
        behind = (place for place, owner in enumerate(ranked, 1) if owner.site == node.site)
        ranked.insert(max(behind, default=len(ranked)), node)
    return tuple(node.id for node in ranked)


def _replication_partner(design: Design, array: Array | StoragePool) -> str | None:
    for link in design.replication_links:
        if array.id in {link.a, link.b}:
            return link.b if link.a == array.id else link.a
    return next((other.id for other in design.arrays if other.site != array.site), None)
