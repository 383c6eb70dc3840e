"""Paste a fragment into a design: assign new ids and names, and resolve references.

Sites, nodes and arrays come this way only when they start a design or return to it; ``equipment`` draws their other
copies beforehand.

A reference resolves to the copy pasted with it, else to the element with that id in the target design, else to the
first suitable element there. An unresolved optional reference is dropped; an unresolved required one refuses the paste.
A design has one site per role and one witness: duplicates are not added, and a duplicate site's members go into the
existing site.

A link's end resolves to the copy, else to the element with that id. Links are skipped if both ends already exist, if a
SAN link would cross sites, or if a replication link would stay within one site because its array changed sites. A node
or array that changed sites, or whose links have no other end, is cabled like its new neighbours.
"""

import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field

from msgspec import Struct

from designer.base.errors import EditRefused
from designer.base.texts import Message, msg
from designer.editing.commands.elements import with_home_site
from designer.editing.layout.shifting import ends_of, pinned, with_places
from designer.editing.layout.spacing import collision_free_offset, with_free_positions
from designer.editing.support import allowed_connections
from designer.editing.support.auto_storage import with_site_pools, with_volumes_following
from designer.editing.support.cabling import cabled
from designer.editing.support.lookups import with_element, with_new
from designer.editing.support.naming import (
    copied_id,
    free_computer_name,
    free_name,
    names_in,
    network_names_in,
    next_node_name,
    node_id,
)
from designer.editing.support.new_elements import (
    QUORUM_MODES,
    emptiest_node,
    groups_with_owners,
    with_mediator_paths,
)
from designer.editing.support.volumes import fitted_lun, fitted_node, shared_volume, volume_loads, with_set_csv_count
from designer.editing.undo.command import refusal
from designer.infrastructure.topology.address_plan import claims_of, unclaimed
from designer.model.addresses import Address
from designer.model.array import Array, ConsistencyGroup, LunCopy, LunPair
from designer.model.design import Design, Element
from designer.model.layout import Place, Route, Waypoint
from designer.model.link import Network, NetworkLink, ReplicationLink, SanLink, SanProtocol, WitnessPath
from designer.model.mediator import Mediator
from designer.model.node import Nic, Node
from designer.model.note import Note
from designer.model.ownership import as_bought
from designer.model.pool import StoragePool
from designer.model.reference import limits
from designer.model.set_values import as_automatic, as_set
from designer.model.site import Site
from designer.model.surroundings import Arrow, ExternalBox
from designer.model.switch import NetworkLayout, Switch
from designer.model.value_kind import ValueKind
from designer.model.witness import Witness, WitnessKind
from designer.model.workload import ResourceGroup, VirtualMachine
from designer.planning.network.host_ports import uncabled
from designer.planning.network.layouts import with_network
from designer.planning.network.san import with_supported_san

_ORDER: tuple[type[Element], ...] = (
    Site,
    Network,
    Switch,
    ConsistencyGroup,
    Node,
    Array,
    StoragePool,
    LunPair,
    VirtualMachine,
    Mediator,
    ResourceGroup,
    ReplicationLink,
    NetworkLink,
    SanLink,
    Witness,
    WitnessPath,
    ExternalBox,
    Note,
    Arrow,
)
_BLUEPRINT_NODE = re.compile(r"^[psw]\d+$")


class Fragment(Struct, frozen=True):
    """Copied elements in listing order, with their positions and link routes.

    ``background`` lists networks and consistency groups that are added only to a design that has none. ``along`` lists
    VMs and their dependants that are pasted only if the design can hold them. ``halves`` are LUNs that had a copy on an
    array in the fragment; that copy is restored where the design's LUN lacks it. A design whose first nodes these are
    takes their ``network_layout`` and ``san``, unless it has a layout. ``unrestricted`` are the groups that every node
    of their design may own.
    """

    elements: tuple[Element, ...]
    places: tuple[Place, ...] = ()
    routes: tuple[Route, ...] = ()
    background: frozenset[str] = frozenset()
    along: frozenset[str] = frozenset()
    halves: tuple[LunPair, ...] = ()
    network_layout: NetworkLayout | None = None
    san: SanProtocol = SanProtocol.FC
    unrestricted: frozenset[str] = frozenset()


def pasted(
    design: Design,
    fragment: Fragment,
    *,
    offset: tuple[int, int] | None,
    inside: str | None,
    elsewhere: frozenset[str] = frozenset(),
    drawn: Mapping[str, str] | None = None,
) -> Design:
    """Add the fragment at the offset or at a free position; refuse if nothing can be added.

    Boxes and arrows also avoid the ids that are in use ``elsewhere``. ``drawn`` gives the ids of the copies that the
    design has already, by those of their originals.
    """
    receiver = _PasteContext(design, inside, fragment.along, elsewhere, fragment.unrestricted, dict(drawn or {}))
    added = tuple(receiver.receive(_wanted(design, fragment)))
    if not added and drawn:
        return design
    if not added:
        raise refusal("nothing-to-paste", _why_nothing_is_added(design, fragment))
    new_nodes = tuple(element.id for element in added if isinstance(element, Node))
    after = cabled(with_new(design, added), receiver.newcomers(fragment.elements))
    if all(isinstance(element, LunPair) for element in added):
        after = with_set_csv_count(after, added)
    if any(isinstance(element, Mediator) for element in added):
        after = with_mediator_paths(after)
    if whole := tuple(receiver.made_whole(fragment.halves)):
        after = with_element(after, *whole)
    if new_nodes:
        grown = groups_with_owners(design, [after.node(node_id) for node_id in new_nodes])
        after = with_site_pools(after.evolve(groups=(*grown, *after.groups[len(grown) :])))
    witness = next((element for element in added if isinstance(element, Witness)), None)
    if witness is not None:
        quorum = after.cluster.quorum.evolve(mode=QUORUM_MODES[witness.kind])
        after = after.evolve(cluster=after.cluster.evolve(quorum=quorum))
    after = with_volumes_following(after, {element.id for element in added if isinstance(element, VirtualMachine)})
    if new_nodes and not design.nodes and design.network_layout is None and fragment.network_layout is not None:
        after = with_network(with_supported_san(after.evolve(san=fragment.san)), fragment.network_layout)
    return _with_layout(after, fragment, receiver, offset)


def _why_nothing_is_added(design: Design, fragment: Fragment) -> Message:
    if any(isinstance(element, Witness) for element in fragment.elements):
        return msg("This cluster already has a witness and can have only one.")
    if any(isinstance(element, Mediator) for element in fragment.elements):
        return msg("The variant {design} already has a mediator.", design=design.label)
    return msg("The variant “{design}” already contains all these elements.", design=design.label)


def count_skipped(design: Design, fragment: Fragment, *, inside: str | None) -> tuple[int, int]:
    """Count the VMs that would be skipped and the LUN copies that would not be restored; zeros if refused."""
    receiver = _PasteContext(design, inside, fragment.along)
    try:
        for _ in receiver.receive(_wanted(design, fragment)):
            pass
    except EditRefused:
        return 0, 0
    vms = sum(
        isinstance(element, VirtualMachine) and element.id not in receiver.new_ids for element in fragment.elements
    )
    return vms, len(fragment.halves) - sum(1 for _ in receiver.made_whole(fragment.halves))


def _wanted(design: Design, fragment: Fragment) -> Iterator[Element]:
    """Yield the elements to paste. Nodes that leave iSCSI for Fibre Channel get host adapters."""
    has_own = {Network: bool(design.networks), ConsistencyGroup: bool(design.consistency_groups)}
    needs_hbas = (fragment.san, design.san) == (SanProtocol.ISCSI, SanProtocol.FC) and not design.pools
    return (
        element.evolve(hbas=limits.MIN_HOST_PATHS.value) if needs_hbas and isinstance(element, Node) else element
        for element in fragment.elements
        if element.id not in fragment.background or not has_own.get(type(element), False)
    )


def _copied_members(place: Place, new_ids: Mapping[str, str]) -> tuple[str, ...] | None:
    """Return the copies of a frame's members. A frame that is copied without any holds what it comes to enclose."""
    return tuple(new_ids[key] for key in place.members or () if key in new_ids) or None


def _with_layout(design: Design, fragment: Fragment, receiver: _PasteContext, offset: tuple[int, int] | None) -> Design:
    """Add the shifted positions and routes.

    Elements that changed sites get a free position there unless an offset is given.
    """
    new_ids = receiver.new_ids
    strayed = receiver.strayed if offset is None else set[str]()
    places = [
        place.evolve(element=new_ids[place.element], locked=False, members=_copied_members(place, new_ids))
        for place in fragment.places
        if place.element in new_ids and place.element not in strayed
    ]
    there = pinned(receiver.design, with_places(design, places))
    dx, dy = collision_free_offset(there, tuple(place.element for place in places)) if offset is None else offset
    layout = there.layout.with_places(*(place.evolve(x=place.x + dx, y=place.y + dy) for place in places))
    for route in fragment.routes:
        if route.link in new_ids and _keeps_waypoints(design, new_ids[route.link], receiver):
            points = tuple(Waypoint(x=point.x + dx, y=point.y + dy) for point in route.waypoints)
            layout = layout.with_route(Route(link=new_ids[route.link], waypoints=points))
    strays = [new_ids[old_id] for old_id in new_ids if old_id in strayed]
    return with_free_positions(design.evolve(layout=layout), strays)


def _keeps_waypoints(design: Design, link_id: str, receiver: _PasteContext) -> bool:
    """Whether both ends of the link are new; otherwise the copied waypoints would make a detour."""
    return all(end not in receiver.design.by_id for end in ends_of(design, link_id))


@dataclass(slots=True)
class _PasteContext:
    """State of one paste: the target design and the elements added so far."""

    design: Design
    inside: str | None
    along: frozenset[str] = frozenset()
    elsewhere: frozenset[str] = frozenset()
    unrestricted: frozenset[str] = frozenset()
    new_ids: dict[str, str] = field(default_factory=dict)
    added: dict[str, Element] = field(default_factory=dict)
    met: dict[str, str] = field(default_factory=dict)
    """Maps old ids to the existing elements that replace them."""
    strayed: set[str] = field(default_factory=set)
    """Old ids of the elements that changed sites."""
    taken_addresses: frozenset[Address] = field(init=False)

    def __post_init__(self) -> None:
        self.taken_addresses = frozenset(claim.address for claim in claims_of(self.design))

    def newcomers(self, elements: Iterable[Element]) -> set[str]:
        """Return the ids to cable like their new neighbours: those that changed sites or had SAN links."""
        parted = {end for link in elements if isinstance(link, SanLink) for end in (link.node, link.array)}
        return {self.new_ids[old_id] for old_id in self.strayed | parted if old_id in self.new_ids}

    def receive(self, elements: Iterable[Element]) -> Iterator[Element]:
        """Yield the elements to add, with references resolved, in dependency order."""
        for element in sorted(elements, key=lambda element: _ORDER.index(type(element))):
            yield from self._received(element)

    def _received(self, element: Element) -> Iterator[Element]:
        match element:
            case Site() | Witness():
                fitted = self._singleton(element)
            case StoragePool() | Mediator():
                fitted = self._pool_or_mediator(element)
            case Node() | Array() | Switch():
                fitted = self._switch(element) if isinstance(element, Switch) else self._node_or_array(element)
            case LunPair():
                fitted = self._lun(element) if element.id not in self.along or self._can_hold(element) else None
            case VirtualMachine():
                is_held = element.id not in self.along or all(self._is_lun_available(lun_id) for lun_id in element.luns)
                fitted = self._vm(self._at_selected_site(element)) if is_held else None
            case ResourceGroup():
                fitted = self._group(element)
            case ReplicationLink() | NetworkLink() | SanLink() | WitnessPath():
                fitted = self._link(element)
            case Note():
                fitted = element.evolve(about=self._resolve(element.about, _ORDER))
            case _:
                fitted = self._box_or_arrow(element) if isinstance(element, ExternalBox | Arrow) else element
        if fitted is not None:
            yield self._named(element.id, as_bought(fitted))

    def _named(self, old_id: str, element: Element) -> Element:
        taken = self.design.by_id.keys() | self.added.keys()
        new_id = copied_id(old_id, taken | self.elsewhere if isinstance(element, ExternalBox | Arrow) else taken)
        if isinstance(element, Node) and _BLUEPRINT_NODE.match(old_id) and new_id != old_id:
            new_id = node_id(self._site(element.site), taken)
        changes: dict[str, object] = {"id": new_id}
        if isinstance(element, ResourceGroup):
            changes["name"] = getattr(self.added[element.vm], "name", element.name)
        elif not isinstance(element, SanLink | Note | ExternalBox | Arrow):
            wanted = new_id.upper() if element.name == old_id.upper() else element.name
            names = names_in(self.design) | {getattr(other, "name", "") for other in self.added.values()}
            if isinstance(element, Node) and (wanted in names or wanted != element.name):
                wanted = next_node_name(self.design.nodes_in(element.site), names) or wanted
            free = free_computer_name if isinstance(element, Node) else free_name
            changes["name"] = free(wanted, names)
        if isinstance(element, VirtualMachine) and element.network_name:
            pasted = {other.network_name for other in self.added.values() if isinstance(other, VirtualMachine)}
            changes["network_name"] = free_computer_name(element.network_name, network_names_in(self.design) | pasted)
        renewed = unclaimed(element.evolve(**changes), self.taken_addresses)
        self.new_ids[old_id] = new_id
        self.added[new_id] = renewed
        return renewed

    def _resolve(self, old_id: str | None, kind: type[Element] | tuple[type[Element], ...]) -> str | None:
        """Map ``old_id`` to an id in the target design."""
        if old_id is None:
            return None
        here = self.new_ids.get(old_id) or self.met.get(old_id) or old_id
        element = self.added.get(here) or self.design.find(here)
        return here if isinstance(element, kind) else None

    def _resolve_all(self, old_ids: Iterable[str], kind: type[Element]) -> tuple[str, ...]:
        new_ids = (self._resolve(old_id, kind) for old_id in old_ids)
        return tuple(dict.fromkeys(here for here in new_ids if here is not None))

    def _site(self, site_id: str) -> Site:
        site = self.added.get(site_id)
        return site if isinstance(site, Site) else self.design.site(site_id)

    def _box_or_arrow(self, element: ExternalBox | Arrow) -> Element | None:
        """Skip an arrow that exists, a repository, and a box that comes with its site to a variant that shares it."""
        if isinstance(element, Arrow):
            a, b = self._end(element.a, _ORDER), element.b and self._end(element.b, _ORDER)
            course = a, b, element.free_end, element.view
            is_drawn = any((other.a, other.b, other.free_end, other.view) == course for other in self.design.arrows)
            return element.evolve(a=a, b=b) if a and (b or element.b is None) and not is_drawn else None
        if element.is_floating:
            return element
        home, brings_site = self._resolve(element.site, Site), element.site in self.new_ids | self.met
        is_there_already = brings_site and home == element.site and element in self.design.boxes
        if element.is_repository or is_there_already:
            return None
        site_id = home if brings_site else self._resolve(self.inside, Site) or home
        if site_id != element.site:
            self.strayed.add(element.id)
        return element.evolve(site=site_id)

    def _singleton(self, element: Site | Witness) -> Element | None:
        """Return the site or witness to add, or None if the design already has one."""
        if isinstance(element, Witness):
            return self._witness(element)
        there = self.design.site_with_role(element.role)
        if there is None:
            return element
        self.met[element.id] = there.id
        return None

    def _pool_or_mediator(self, element: StoragePool | Mediator) -> Element | None:
        """Return the pool or mediator to add, or None if the design already has one."""
        there = self.design.pools if isinstance(element, StoragePool) else self.design.mediators
        if there:
            self.met[element.id] = next((other for other in there if other.site == element.site), there[0]).id
            return None
        if isinstance(element, StoragePool):
            site = self._resolve(element.site, Site)
            if element.site is not None and site is None:
                raise no_host_error(element.name, self.design.label)
            return element.evolve(site=site)
        site = self._resolve(self.inside, Site) or self._resolve(element.site, Site)
        if site != element.site:
            self.strayed.add(element.id)
        return element.evolve(site=site, hosted_by=self._resolve(element.hosted_by, VirtualMachine))

    def _witness(self, witness: Witness) -> Witness | None:
        if self.design.witness is not None:
            return None
        array = self._resolve(witness.array, Array)
        if witness.kind is WitnessKind.DISK and array is None:
            raise no_host_error(witness.name, self.design.label)
        host = self._resolve(witness.hosted_by, (Node, VirtualMachine))
        return witness.evolve(site=self._resolve(witness.site, Site), array=array, hosted_by=host)

    def _node_or_array(self, element: Node | Array) -> Element:
        """Place a node or array in its pasted site, the requested site, its old site or the first allowed one."""
        chosen = self.inside if self.inside is not None and isinstance(self.design.find(self.inside), Site) else None
        own = self.new_ids.get(element.site)
        candidates = (own, chosen, self._resolve(element.site, Site), *(site.id for site in self.design.sites))
        for site_id in candidates:
            if site_id is not None and (site_id == own or self._is_allowed_in(type(element), site_id)):
                if site_id not in {own, element.site}:
                    self.strayed.add(element.id)
                return self._at_site(element, site_id)
        raise no_host_error(element.name, self.design.label)

    def _is_allowed_in(self, kind: type[Node | Array], site_id: str) -> bool:
        return allowed_connections.placement_refusal(self.design, kind, site_id) is None

    def _at_site(self, element: Node | Array, site_id: str) -> Element:
        if isinstance(element, Array):
            return element.evolve(site=site_id)
        resolved = ((nic, self._resolve(nic.network, Network)) for nic in element.nics)
        nics = {network: nic.evolve(network=network) for nic, network in resolved if network is not None}
        node = element.evolve(site=site_id, nics=tuple[Nic, ...](nics.values()))
        return fitted_node(self.design, node if self._can_keep_ports(node) else uncabled(node))

    def _can_keep_ports(self, node: Node) -> bool:
        """Whether the design has the node's switches and a node with the same adapters; else its layout applies."""
        has_switches = all(isinstance(self.design.find(port.switch), Switch) for port in node.ports if port.switch)
        return not node.ports or (has_switches and _adapters(node) in map(_adapters, self.design.nodes))

    def _switch(self, switch: Switch) -> Switch:
        """Return the switch without its peer link. A design without a network layout cannot hold one."""
        site_id = self._resolve(self.inside, Site) or self._resolve(switch.site, Site)
        if site_id is None or self.design.network_layout is None:
            raise no_host_error(switch.name, self.design.label)
        return switch.evolve(site=site_id, peer=None)

    def _lun(self, lun: LunPair) -> LunPair:
        copies: list[LunCopy] = []
        for copy in lun.copies:
            array = self._resolve(copy.array, (Array, StoragePool))
            if array is not None and array not in {other.array for other in copies}:
                copies.append(copy.evolve(array=array))
        if not copies:
            copies += [lun.r1.evolve(array=store.id) for store in self.design.arrays[:1] or self.design.pools[:2]]
        if not copies:
            raise no_host_error(lun.name, self.design.label)
        writable = self._resolve(lun.writable, (Array, StoragePool))
        resolved = lun.evolve(
            r1=copies[0],
            r2=copies[1] if len(copies) > 1 else None,
            writable=writable if writable in {copy.array for copy in copies} else None,
            consistency_group=self._resolve(lun.consistency_group, ConsistencyGroup),
        )
        return resolved if copies[0].array in self.added else fitted_lun(self.design, resolved)

    def _can_hold(self, lun: LunPair) -> bool:
        """Whether there is an array for the LUN, and capacity on every array that gets a copy."""
        stores = (*self.design.arrays, *self.design.pools, *self.added.values())
        if not any(isinstance(element, Array | StoragePool) for element in stores):
            return False
        return all(self._has_capacity(copy) for copy in self._lun(lun).copies)

    def _has_capacity(self, copy: LunCopy, reserved: int = 0) -> bool:
        """Whether the array has capacity for the copy besides its LUNs and ``reserved`` GiB."""
        if self.design.has_thin_volumes:  # they may total more than the array has; ST49 judges their need
            return True
        array = self.added.get(copy.array) or self.design.by_id[copy.array]
        usable = getattr(array, "usable_gib", None)
        luns = (*self.design.luns, *(element for element in self.added.values() if isinstance(element, LunPair)))
        taken = sum(other.size_gib for lun in luns for other in lun.copies if other.array == copy.array)
        return usable is None or taken + reserved + copy.size_gib <= usable

    def _is_lun_available(self, lun_id: str) -> bool:
        """Whether the LUN was pasted or is a shared one that already exists."""
        return lun_id in self.new_ids or (lun_id not in self.along and self._resolve(lun_id, LunPair) is not None)

    def made_whole(self, halves: Iterable[LunPair]) -> Iterator[LunPair]:
        """Yield the design's unreplicated LUNs with their second copy restored on a pasted array."""
        reserved: dict[str, int] = {}
        for was in halves:
            here = self.design.find(was.id)
            copies = [copy.evolve(array=self.new_ids.get(copy.array, copy.array)) for copy in was.copies]
            fresh = [copy for copy in copies if copy.array in self.added]
            left = [copy.array for copy in copies if copy not in fresh]
            if not isinstance(here, LunPair) or here.r2 is not None or [here.r1.array] != left or len(fresh) != 1:
                continue
            back, known = fresh[0], reserved.get(fresh[0].array, 0)
            if self._at_one_site(back.array, here.r1.array) or not self._has_capacity(back, known):
                continue
            reserved[back.array] = known + back.size_gib
            first, second = (back, here.r1) if copies[0] is back else (here.r1, back)
            writable = None if was.writable is None else self.new_ids.get(was.writable, was.writable)
            yield here.evolve(r1=first, r2=second, writable=writable)

    def _at_selected_site(self, vm: VirtualMachine) -> VirtualMachine:
        """A VM that is pasted into another site belongs to that site, as one that is dropped there."""
        site_id = self._resolve(self.inside, Site)
        node_ids = {node.id for node in self.design.nodes if node.site == site_id}
        if site_id is None or not node_ids or vm.node in node_ids or vm.node in self.new_ids:
            return vm
        moved = vm.evolve(node=emptiest_node(self.design, site_id).id, home_site=None)
        return with_home_site(self.design, as_automatic(moved, ValueKind.NODE))

    def _vm(self, vm: VirtualMachine) -> VirtualMachine:
        chosen = self._resolve(self.inside, Node)
        own = self.new_ids.get(vm.node)
        home = own or chosen or self._resolve(vm.node, Node) or next((node.id for node in self._nodes()), None)
        if home is None:
            raise no_host_error(vm.name, self.design.label)
        networks = self._resolve_all(vm.migration_networks, Network)
        luns = self._resolve_all(vm.luns, LunPair)
        if vm.luns and not luns:
            site_id = getattr(self.added.get(home) or self.design.node(home), "site", "")
            volume = shared_volume(self.design, site_id, volume_loads(self.design))
            luns = () if volume is None else (volume.id,)
        if chosen and not own:
            vm = as_set(vm, ValueKind.NODE)
        return vm.evolve(node=home, luns=luns, migration_networks=networks)

    def _group(self, group: ResourceGroup) -> ResourceGroup | None:
        vm_id = self.new_ids.get(group.vm)
        if vm_id is None:
            return None
        possible = self._resolve_all(group.possible_owners, Node)
        if not possible or group.id in self.unrestricted:
            possible = tuple(dict.fromkeys((*possible, *(node.id for node in self._nodes()))))
        return group.with_hosts(lambda hosts: self._resolve_all(hosts, Node)).evolve(
            vm=vm_id, preferred_owners=self._resolve_all(group.preferred_owners, Node), possible_owners=possible
        )

    def _link(self, link: ReplicationLink | NetworkLink | SanLink | WitnessPath) -> Element | None:
        match link:
            case ReplicationLink():
                return self._replication(link)
            case NetworkLink():
                a, b = self._end(link.a, Site), self._end(link.b, Site)
                networks = self._resolve_all(link.networks, Network)
                return link.evolve(a=a, b=b, networks=networks, switches=()) if self._joins_new(a, b) else None
            case SanLink():
                return self._san(link)
            case WitnessPath():
                site_id = self._end(link.site, Site)
                new_witness = any(isinstance(element, Witness) for element in self.added.values())
                taken = {path.site for path in self.design.witness_paths}
                return link.evolve(site=site_id) if new_witness and site_id not in {None, *taken} else None

    def _replication(self, link: ReplicationLink) -> ReplicationLink | None:
        a, b = self._end(link.a, Array), self._end(link.b, Array)
        if not self._joins_new(a, b) or ({link.a, link.b} & self.strayed and self._at_one_site(a, b)):
            return None
        return link.evolve(a=a, b=b, carried_by=self._resolve(link.carried_by, NetworkLink))

    def _san(self, link: SanLink) -> SanLink | None:
        node, array = self._end(link.node, Node), self._end(link.array, Array)
        if not self._joins_new(node, array) or self._at_one_site(node, array) != (link.carried_by is None):
            return None
        carrier = self._resolve(link.carried_by, ReplicationLink)
        if link.carried_by is not None and carrier is None:
            return None
        return link.evolve(node=node, array=array, carried_by=carrier)

    def _end(self, old_id: str, kind: type[Element] | tuple[type[Element], ...]) -> str | None:
        """Resolve a link's end to its copy, else the original; never to an unrelated copy that took its id."""
        here = self.new_ids.get(old_id) or self.met.get(old_id)
        return here or (old_id if isinstance(self.design.find(old_id), kind) else None)

    def _at_one_site(self, a: str | None, b: str | None) -> bool:
        ends = [self.added.get(end or "") or self.design.by_id[end or ""] for end in (a, b)]
        return len({getattr(end, "site", None) for end in ends}) == 1

    def _joins_new(self, a: str | None, b: str | None) -> bool:
        return a is not None and b is not None and a != b and (a in self.added or b in self.added)

    def _nodes(self) -> Iterator[Node]:
        yield from self.design.nodes
        yield from (element for element in self.added.values() if isinstance(element, Node))


def _adapters(node: Node) -> tuple[int, set[tuple[str, str]]]:
    """Return the number of ports, and the network and port of each adapter."""
    return len(node.ports), {(nic.network, nic.port) for nic in node.nics}


def no_host_error(name: str, design: str) -> Exception:
    message = msg("{what} cannot be pasted: {design} has no element that can host it.", what=name, design=design)
    return refusal("nowhere-to-paste", message)
