"""A design (variant): its elements, settings and layout, lookups by id, and referential integrity checks."""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import chain
from typing import Self

from pydantic import Field, model_validator

from designer.base.errors import IntegrityBroken, UnknownElement
from designer.base.frozen import Frozen
from designer.base.grouping import group_by
from designer.base.ids import IdText
from designer.base.lazy import cached_property
from designer.base.texts import Message, msg
from designer.model.architecture import Architecture
from designer.model.array import Array, ConsistencyGroup, LunPair
from designer.model.classes import Classes
from designer.model.design_platform import Platform
from designer.model.era import Era
from designer.model.existing import ExistingPart
from designer.model.layout import Layout
from designer.model.link import Network, NetworkLink, ReplicationLink, SanLink, SanProtocol, WitnessPath
from designer.model.mediator import Mediator
from designer.model.node import Node
from designer.model.note import Note, Waiver
from designer.model.policy import ClusterSettings
from designer.model.pool import StoragePool
from designer.model.product_size import NO_LISTED_SIZES, ListedSizes
from designer.model.replica import ReplicaProduct, ReplicaSettings
from designer.model.requirements import RESTART_ON_SITE_ID, SMALL_CLIENT_MIB, SMALL_CLIENT_VMS
from designer.model.site import Site, SiteRole
from designer.model.storage.catalogue import BETWEEN_POOLS
from designer.model.surroundings import Arrow, ExternalBox
from designer.model.switch import NetworkLayout, Switch
from designer.model.view import View
from designer.model.vm_devices import Device, devices_in
from designer.model.witness import Witness, WitnessKind
from designer.model.workload import ResourceGroup, VirtualMachine
from designer.model.workload_index import WorkloadIndex

Element = (
    Site
    | Node
    | Array
    | StoragePool
    | Mediator
    | LunPair
    | ConsistencyGroup
    | VirtualMachine
    | ResourceGroup
    | Network
    | Switch
    | ReplicationLink
    | NetworkLink
    | SanLink
    | WitnessPath
    | Witness
    | Note
    | ExternalBox
    | Arrow
)
Link = ReplicationLink | NetworkLink | SanLink | WitnessPath

COLLECTION_TYPES: dict[str, type[Frozen]] = {
    "sites": Site,
    "nodes": Node,
    "arrays": Array,
    "pools": StoragePool,
    "mediators": Mediator,
    "luns": LunPair,
    "consistency_groups": ConsistencyGroup,
    "vms": VirtualMachine,
    "groups": ResourceGroup,
    "networks": Network,
    "switches": Switch,
    "replication_links": ReplicationLink,
    "network_links": NetworkLink,
    "san_links": SanLink,
    "witness_paths": WitnessPath,
    "notes": Note,
    "boxes": ExternalBox,
    "arrows": Arrow,
}
"""The fields of :class:`Design` that hold elements in tuples, in the order the file and every listing use."""
COLLECTIONS = tuple(COLLECTION_TYPES)
ANNOTATIONS = ("notes", "boxes", "arrows")
"""The collections that no rule and no simulation reads."""


class Design(Frozen):
    """One variant of the cluster. It is self-contained, so variants can be edited and compared independently.

    Collections keep creation order. Broken references raise ``IntegrityBroken``; design flaws are reported as findings
    instead.
    """

    id: IdText
    label: str = Field(min_length=1, max_length=120)
    typed_label: str = Field(default="", max_length=120)
    """The label that the architect last typed. While ``label`` equals it, the program does not rename the variant."""
    description: str = Field(default="", max_length=8000)
    sites: tuple[Site, ...] = Field(default=(), fail_fast=True)
    nodes: tuple[Node, ...] = Field(default=(), fail_fast=True)
    arrays: tuple[Array, ...] = Field(default=(), fail_fast=True)
    pools: tuple[StoragePool, ...] = Field(default=(), max_length=2)
    mediators: tuple[Mediator, ...] = Field(default=(), max_length=1)
    luns: tuple[LunPair, ...] = Field(default=(), fail_fast=True)
    consistency_groups: tuple[ConsistencyGroup, ...] = Field(default=(), fail_fast=True)
    vms: tuple[VirtualMachine, ...] = Field(default=(), fail_fast=True)
    groups: tuple[ResourceGroup, ...] = Field(default=(), fail_fast=True)
    networks: tuple[Network, ...] = Field(default=(), fail_fast=True)
    switches: tuple[Switch, ...] = Field(default=(), fail_fast=True)
    replication_links: tuple[ReplicationLink, ...] = Field(default=(), fail_fast=True)
    network_links: tuple[NetworkLink, ...] = Field(default=(), fail_fast=True)
    san_links: tuple[SanLink, ...] = Field(default=(), fail_fast=True)
    witness_paths: tuple[WitnessPath, ...] = Field(default=(), fail_fast=True)
    witness: Witness | None = None
    cluster: ClusterSettings = ClusterSettings()
    notes: tuple[Note, ...] = Field(default=(), fail_fast=True)
    boxes: tuple[ExternalBox, ...] = Field(default=(), fail_fast=True)
    arrows: tuple[Arrow, ...] = Field(default=(), fail_fast=True)
    waivers: tuple[Waiver, ...] = Field(default=(), fail_fast=True)
    layout: Layout = Layout()
    platform: Platform | None = None
    """What the first nodes and arrays of a design that is drawn by hand will be."""
    network_layout: NetworkLayout | None = None
    """How new nodes are cabled; None in a design without switches."""
    san: SanProtocol = SanProtocol.FC
    """How nodes reach arrays; iSCSI needs switches."""
    has_chosen_fibre_channel: bool = False
    """Whether the architect chose it over iSCSI, so that proposals get it too. As a mere default it is no choice."""
    is_proposal: bool = False
    """True while it is as Propose variants made it, apart from facts, prices and layout. The next one replaces it."""
    orders_by_need: bool = False
    """Whether arrays and switches are ordered by need (docs/model/sizes.md). Otherwise they are as entered."""
    had_local_paths: bool = False
    """Whether the hosts reached only their own site's array when the last replication link was deleted."""
    listed_sizes: ListedSizes = NO_LISTED_SIZES
    is_today: bool = False
    """Whether it is the record of the cluster that the client has (docs/today.md). A project has at most one."""
    existing_parts: tuple[ExistingPart, ...] | None = None
    """Today's parts, in a variant that changes Today; None in any other."""

    @model_validator(mode="after")
    def _validate(self) -> Self:
        # Runs again whenever the design is added to a project; the result is cached.
        _ = self.holds_together
        return self

    @cached_property
    def holds_together(self) -> bool:
        """Always true; raises ``IntegrityBroken`` for an inconsistent design."""
        check_integrity(self)
        return True

    @cached_property
    def by_id(self) -> dict[str, Element]:
        """Every element of the design by its id, in listing order."""
        indexed: dict[str, Mapping[str, Element]] = {"vms": self.workload.vm_by_id, "groups": self.workload.group_by_id}
        by_id: dict[str, Element] = {}
        for name in COLLECTIONS:
            by_id |= indexed.get(name) or {element.id: element for element in getattr(self, name)}
        return by_id if self.witness is None else by_id | {self.witness.id: self.witness}

    @cached_property
    def workload(self) -> WorkloadIndex:
        return WorkloadIndex(self.vms, self.groups).shared()

    @cached_property
    def shown_boxes(self) -> tuple[ExternalBox, ...]:
        """The boxes that apply to this variant: not those at a site that it lacks, nor frames round what it lacks."""
        return tuple(filter(self._is_shown, self.boxes))

    def _is_shown(self, box: ExternalBox) -> bool:
        if not box.is_frame:
            return box.site is None or isinstance(self.find(box.site), Site)
        place = self.layout.place_of(box.id)
        if place is None or not place.members:
            return True
        present = (self.by_id[key] for key in place.members if key in self.by_id)
        return any(
            not isinstance(member, ExternalBox) or (not member.is_frame and self._is_shown(member))
            for member in present
        )

    @property
    def client_boxes(self) -> tuple[ExternalBox, ...]:
        """The shown boxes that the architect has drawn and that stand for something, which a frame does not."""
        return tuple(box for box in self.shown_boxes if not box.is_repository and not box.is_frame)

    @property
    def frames(self) -> tuple[ExternalBox, ...]:
        """The frames that this variant shows."""
        return tuple(box for box in self.shown_boxes if box.is_frame)

    @property
    def laid_out_boxes(self) -> tuple[ExternalBox, ...]:
        """The shown boxes that take up room in the overview."""
        return tuple(box for box in self.shown_boxes if not box.is_floating)

    @property
    def laid_out_notes(self) -> tuple[Note, ...]:
        """The notes that take up room in the overview."""
        return tuple(note for note in self.notes if not note.is_floating)

    @cached_property
    def floating_ids(self) -> frozenset[str]:
        """The frames, and the boxes and notes of the other views. They push nothing, and nothing pushes them."""
        drawn: tuple[ExternalBox | Note, ...] = (*self.boxes, *self.notes)
        return frozenset(element.id for element in drawn if element.is_floating)

    def view_of(self, element_id: str) -> View | None:
        """Return the view of a box, arrow or note; None for a part of the cluster, which any view may show."""
        element = self.find(element_id)
        return element.view if isinstance(element, ExternalBox | Arrow | Note) else None

    @property
    def shown_arrows(self) -> tuple[Arrow, ...]:
        """The arrows that this variant shows: it has the elements at their ends, and those differ."""
        hidden = {element.id for element in self.boxes + self.arrows} - {box.id for box in self.shown_boxes}
        return tuple(
            element
            for element in self.arrows
            if element.a != element.b and all(end in self.by_id and end not in hidden for end in element.ends)
        )

    @property
    def pool(self) -> StoragePool | None:
        """The pool that spans both racks of a campus cluster."""
        return next((pool for pool in self.pools if pool.site is None), None)

    @property
    def mediator(self) -> Mediator | None:
        return self.mediators[0] if self.mediators else None

    @property
    def replica(self) -> ReplicaSettings | None:
        """How VMs are replicated, if each site is a cluster of its own."""
        return self.cluster.replica

    @property
    def generated_settings(self) -> tuple[ReplicaSettings, ...]:
        """The replication settings that can hold an automatic value, which only those of Hyper-V Replica can."""
        return (self.replica,) if self.replica and self.replica.product is ReplicaProduct.HYPER_V else ()

    @property
    def architecture(self) -> Architecture:
        """A third site, for the witness, does not count; the two racks of a campus cluster do."""
        if self.replica is not None:
            return Architecture.TWO_CLUSTERS
        return Architecture.STRETCHED if self.site_with_role(SiteRole.SECONDARY) else Architecture.ONE_SITE

    @property
    def changes_today(self) -> bool:
        return self.existing_parts is not None

    @property
    def is_in_service(self) -> bool:
        """Whether the cluster exists: it is Today, or changes Today. Any other variant is still to be built."""
        return self.is_today or self.changes_today

    @property
    def growth_percent(self) -> int | None:
        """The growth that is stated. Today is judged for the load that it has, so it has none."""
        return None if self.is_today else self.cluster.requirements.workload_growth_percent

    @property
    def planned_growth_percent(self) -> int:
        """The growth that servers, volumes and links are all sized for. Where none is stated, none is planned."""
        return self.growth_percent or 0

    @property
    def has_thin_volumes(self) -> bool:
        """Whether it has arrays, and these may be smaller than their volumes."""
        requirements = self.cluster.requirements
        return bool(self.arrays) and (requirements.sizes_by_use or requirements.data_reduction > 1)

    @property
    def is_single_site(self) -> bool:
        return self.architecture is Architecture.ONE_SITE

    @property
    def requires_restart_on_site(self) -> bool:
        """Whether a failed node's VMs must restart at their site. Read this, and not the stored target."""
        return self.cluster.targets.restart_on_site and not self.is_restart_on_site_dropped

    @cached_property
    def is_restart_on_site_dropped(self) -> bool:
        """Whether the default target does not apply, because a small client has both sites in one location.

        The stored target stays, so it returns with a distance or more VMs. One that was stated or confirmed holds.
        """
        requirements = self.cluster.requirements
        is_assumed = self.cluster.targets.restart_on_site and RESTART_ON_SITE_ID not in requirements.confirmed
        if not is_assumed or not requirements.one_location or self.is_single_site:
            return False
        return self.is_for_small_client

    @property
    def is_for_small_client(self) -> bool:
        """Whether the VMs are so few and so small that one server at each site is a usual design."""
        memory_mib = sum(vm.memory.used_mib for vm in self.vms)
        return 0 < len(self.vms) <= SMALL_CLIENT_VMS and memory_mib <= SMALL_CLIENT_MIB

    @property
    def is_stretched(self) -> bool:
        return self.architecture is Architecture.STRETCHED

    @property
    def uses_iscsi(self) -> bool:
        """Whether nodes reach arrays over the Ethernet switches."""
        is_on_arrays = not self.pools or bool(self.replica and self.arrays)
        return self.san is SanProtocol.ISCSI and bool(self.switches) and is_on_arrays

    def is_pooled(self, lun: LunPair) -> bool:
        """Whether the LUN is a volume of the pool that spans racks."""
        return bool(self.pools) and self.pool is not None and lun.r1.array == self.pool.id

    @cached_property
    def node_ids(self) -> frozenset[str]:
        return frozenset(node.id for node in self.nodes)

    @cached_property
    def site_by_node(self) -> dict[str, str]:
        """The id of each node's site, by node id."""
        return {node.id: node.site for node in self.nodes}

    @cached_property
    def pool_by_node(self) -> dict[str, StoragePool]:
        """The pool that each node can use and gives its drives to, by node id."""
        return {node.id: pool for pool in self.pools for node in self.nodes if pool.site in {None, node.site}}

    @cached_property
    def pool_nodes(self) -> tuple[Node, ...]:
        """The nodes whose drives belong to a storage pool."""
        return tuple(node for node in self.nodes if node.drives and node.id in self.pool_by_node)

    @cached_property
    def eras(self) -> frozenset[Era]:
        """The Windows versions that the nodes run."""
        return frozenset(node.os for node in self.nodes)

    @cached_property
    def vm_networks(self) -> frozenset[Device]:
        """The networks that the VMs explicitly name as their own."""
        return frozenset(net for vm in self.vms if vm.networks and vm.is_vm for net in devices_in(vm.networks))

    @cached_property
    def witness_host(self) -> Node | VirtualMachine | None:
        """The node or VM of this design that serves its file share witness."""
        witness = self.witness
        if witness is None or witness.kind is not WitnessKind.FILE_SHARE or witness.hosted_by is None:
            return None
        return self.node(witness.hosted_by) if witness.hosted_by in self.node_ids else self.vm(witness.hosted_by)

    @property
    def share_site(self) -> str | None:
        """The site of a file share witness. If a node or VM hosts it, that is the host's site, wherever it is drawn."""
        host = self.witness_host
        if host is None:
            return None if self.witness is None else self.witness.site
        return host.site if isinstance(host, Node) else self.node(host.node).site

    @cached_property
    def classes(self) -> Classes:
        """The equivalence classes of the VMs, the LUNs and the nodes."""
        hosts = frozenset(
            arbiter.hosted_by for arbiter in (self.witness, *self.mediators) if arbiter and arbiter.hosted_by
        )
        return Classes(self.vms, self.groups, self.luns, self.nodes, self.san_links, hosts)

    @cached_property
    def reduced(self) -> Self:
        """The design with one VM of each class, and without the groups and LUNs that only the other VMs use."""
        kept = self.classes.vms.counts
        if len(kept) == len(self.vms):
            return self
        vms = self.vms_by_id(kept)
        spare = {lun_id for vm in self.vms for lun_id in vm.luns}.difference(*(vm.luns for vm in vms))
        return self.evolve(
            vms=vms,
            groups=tuple([group for group in self.groups if group.vm in kept]),
            luns=tuple([lun for lun in self.luns if lun.id not in spare]),
            notes=(),
            layout=Layout(),
        )

    @cached_property
    def kept_apart(self) -> frozenset[str]:
        """The ids of the VMs whose groups have an anti-affinity class."""
        return self.workload.kept_apart

    def partners_among(self, vm_id: str, others: Iterable[str]) -> list[str]:
        """Return those of the other VMs whose groups share an anti-affinity class with this VM's."""
        group = self.group_of(vm_id)
        if group is None or not group.anti_affinity:
            return []
        classes = set(group.anti_affinity)
        groups = (self.group_of(other) for other in others if other != vm_id)
        return [other.vm for other in groups if other is not None and classes.intersection(other.anti_affinity)]

    @cached_property
    def _luns_by_array(self) -> dict[str, list[LunPair]]:
        luns: dict[str, list[LunPair]] = {array.id: [] for array in self.arrays}
        luns |= {pool.id: [] for pool in self.pools}
        for lun in self.luns:
            for copy in lun.copies:
                luns[copy.array].append(lun)
        return luns

    @cached_property
    def _san_links_by_node(self) -> dict[str, list[SanLink]]:
        return group_by(self.san_links, lambda link: link.node)

    def elements(self) -> Iterator[Element]:
        """Every element, collection by collection in the order of :data:`COLLECTIONS`, the witness last."""
        witness = () if self.witness is None else (self.witness,)
        return chain(*(getattr(self, name) for name in COLLECTIONS), witness)

    def links(self) -> tuple[Link, ...]:
        """Return all links: replication, IP, SAN, then witness paths."""
        return (*self.replication_links, *self.network_links, *self.san_links, *self.witness_paths)

    def find(self, element_id: str) -> Element | None:
        return self.by_id.get(element_id)

    def site(self, site_id: str) -> Site:
        """The site with this id; raises :class:`UnknownElement`."""
        return self._element_of_type(site_id, Site)

    def node(self, node_id: str) -> Node:
        """The node with this id; raises :class:`UnknownElement`."""
        return self._element_of_type(node_id, Node)

    def array(self, array_id: str) -> Array:
        """The array with this id; raises :class:`UnknownElement`."""
        return self._element_of_type(array_id, Array)

    @property
    def stores(self) -> tuple[Array | StoragePool, ...]:
        return (*self.arrays, *self.pools)

    def store(self, store_id: str) -> Array | StoragePool:
        """The array or pool with this id; raises :class:`UnknownElement`."""
        element = self.by_id.get(store_id)
        return element if isinstance(element, StoragePool) else self.array(store_id)

    def site_of(self, store_id: str) -> str:
        """The id of the store's site; empty for a pool that spans racks."""
        return self.store(store_id).site or ""

    def lun(self, lun_id: str) -> LunPair:
        """The LUN pair with this id; raises :class:`UnknownElement`."""
        return self._element_of_type(lun_id, LunPair)

    def vm(self, vm_id: str) -> VirtualMachine:
        """The VM with this id; raises :class:`UnknownElement`."""
        return self._element_of_type(vm_id, VirtualMachine)

    def vms_by_id(self, vm_ids: Iterable[str]) -> tuple[VirtualMachine, ...]:
        """The VMs with these ids, in this order; raises ``KeyError``."""
        return tuple(map(self.workload.vm_by_id.__getitem__, vm_ids))

    def network(self, network_id: str) -> Network:
        """The cluster network with this id; raises :class:`UnknownElement`."""
        return self._element_of_type(network_id, Network)

    def switch(self, switch_id: str) -> Switch:
        """The switch with this id; raises :class:`UnknownElement`."""
        return self._element_of_type(switch_id, Switch)

    @cached_property
    def peer_links(self) -> tuple[tuple[str, str], ...]:
        """The pairs of switches that a peer link joins, each once."""
        pairs = {
            frozenset((s.id, s.peer)): (s.id, s.peer) for s in reversed(self.switches) if s.peer not in {None, s.id}
        }
        return tuple(sorted((first, second) for first, second in pairs.values() if second))

    @property
    def routes(self) -> tuple[NetworkLink, ...]:
        """The IP links that end on switches, if there are several."""
        links = tuple(link for link in self.network_links if link.switches)
        return links if len(links) > 1 else ()

    def group_of(self, vm_id: str) -> ResourceGroup | None:
        """Return the VM's resource group, or None if the VM is not clustered."""
        return self.workload.group_by_vm.get(vm_id)

    def san_links_of(self, node_id: str) -> Sequence[SanLink]:
        return self._san_links_by_node.get(node_id, ())

    def site_with_role(self, role: SiteRole) -> Site | None:
        """The first site with this role, or None."""
        return next((site for site in self.sites if site.role is role), None)

    @property
    def data_sites(self) -> tuple[Site, ...]:
        """All sites but the third, in the order of ``sites``."""
        return tuple(site for site in self.sites if site.role is not SiteRole.THIRD)

    def nodes_in(self, site_id: str) -> tuple[Node, ...]:
        return tuple(node for node in self.nodes if node.site == site_id)

    def node_count(self, role: SiteRole) -> int:
        """Count the nodes of the site with this role; 0 if there is no such site."""
        site = self.site_with_role(role)
        return 0 if site is None else len(self.nodes_in(site.id))

    def arrays_in(self, site_id: str) -> tuple[Array, ...]:
        return tuple(array for array in self.arrays if array.site == site_id)

    def switches_in(self, site_id: str) -> tuple[Switch, ...]:
        """The site's switches by id, so that the first is side A wherever it is listed."""
        return tuple(sorted((switch for switch in self.switches if switch.site == site_id), key=lambda it: it.id))

    def vms_on(self, node_id: str) -> tuple[VirtualMachine, ...]:
        """The VMs that run on a node at the start, in order."""
        return tuple(self.workload.vms_by_node.get(node_id, ()))

    def vms_using(self, lun_id: str) -> Sequence[VirtualMachine]:
        """The VMs that have a disk on a LUN, in order."""
        return self.workload.vms_by_lun.get(lun_id, ())

    def luns_on(self, array_id: str) -> tuple[LunPair, ...]:
        """The LUNs that have a copy on an array, in order."""
        return tuple(self._luns_by_array.get(array_id, ()))

    def name_of(self, element_id: str) -> str:
        """Return the element's display name, or the id if it has none."""
        element = self.find(element_id)
        return getattr(element, "name", element_id) if element is not None else element_id

    def _element_of_type[Kind: Frozen](self, element_id: str, kind: type[Kind]) -> Kind:
        element = self.by_id.get(element_id)
        if not isinstance(element, kind):
            raise UnknownElement(
                "element-unknown",
                msg("The design {design} has no element “{id}” of this type.", design=self.label, id=element_id),
                subjects=(element_id,),
            )
        return element


def oldest_era(design: Design) -> Era | None:
    """Return the oldest Windows version among the nodes, whose limits apply to the cluster; None without nodes."""
    return min((node.os for node in design.nodes), key=list(Era).index, default=None)


def deciding_restart_on_site(designs: Sequence[Design]) -> Sequence[Design]:
    """Return the variants whose target "restart on site" counts: those with two sites, or else all.

    A design with a single site has nowhere else to restart its VMs.
    """
    return [design for design in designs if not design.is_single_site] or designs


def check_integrity(design: Design) -> None:
    """Raise ``IntegrityBroken`` for the first duplicate id or dangling reference."""
    _check_unique(design)
    for owner, what, target, kinds in _references(design):
        if not isinstance(design.by_id.get(target), kinds):
            raise _broken(
                "reference-broken",
                msg(
                    "{owner}: {what} refers to “{target}”, which is not in the design.",
                    owner=owner,
                    what=what,
                    target=target,
                ),
                owner,
                target,
            )
    _check_ends(design)
    _check_pools(design)
    _check_groups(design)


def _check_unique(design: Design) -> None:
    if len(design.by_id) < sum(len(getattr(design, name)) for name in COLLECTIONS) + (design.witness is not None):
        counts = Counter(element.id for element in design.elements())
        twice, count = next(entry for entry in counts.items() if entry[1] > 1)
        raise _broken("id-twice", msg("The id “{id}” occurs {n} times in the design.", id=twice, n=count), twice)
    repeating = [owner for owner, listed in _lists_without_repeats(design) if len(set(listed)) != len(listed)]
    repeating += [group.id for group in design.workload.distinct_groups if group.lists_twice]
    if repeating:
        owner = repeating[0]
        raise _broken("listed-twice", msg("{owner}: an entry is listed twice.", owner=owner), owner)


def _lists_without_repeats(design: Design) -> Iterator[tuple[str, tuple[str, ...]]]:
    for vm in design.workload.vms_with_lists:
        yield vm.id, vm.luns
        yield vm.id, vm.migration_networks
    for link in design.network_links:
        yield link.id, link.networks
    for node in design.nodes:
        yield node.id, tuple(nic.network for nic in node.nics)
        yield node.id, tuple(port.name for port in node.ports)
    yield "layout", tuple(place.element for place in design.layout.places)
    yield "layout", tuple(route.link for route in design.layout.routes)


# Created once, because a design has thousands of references and is checked on every edit.
_ITS_SITE = msg("its site")
_ITS_NETWORK = msg("its network")
_ITS_SWITCH = msg("its switch")
_ITS_ARRAY = msg("its array")
_ITS_CONSISTENCY_GROUP = msg("its consistency group")
_ITS_NODE = msg("its server")
_ITS_LUN = msg("its LUN")
_ITS_VM = msg("its VM")
_ITS_OWNER = msg("its owner")
_ITS_END = msg("its endpoint")
_ITS_HOST = msg("its host")
_ITS_CARRIER = msg("its carrier link")
_ITS_CALLOUT_TARGET = msg("its callout target")
_A_PLACE = msg("a position")
_A_ROUTE = msg("a route")

_Reference = tuple[str, Message, str, tuple[type[Frozen], ...]]


def _references(design: Design) -> Iterator[_Reference]:
    """Yield the references to check as (owner id, description, target id, allowed types).

    LUNs, VMs and groups number in the hundreds, so their valid references are filtered out early.
    """
    yield from _place_references(design)
    yield from _storage_references(design)
    yield from _workload_references(design)
    yield from _link_references(design)
    yield from _setting_references(design)


def _place_references(design: Design) -> Iterator[_Reference]:
    for node in design.nodes:
        yield node.id, _ITS_SITE, node.site, (Site,)
        for nic in node.nics:
            yield node.id, _ITS_NETWORK, nic.network, (Network,)
        yield from ((node.id, _ITS_SWITCH, port.switch, (Switch,)) for port in node.ports if port.switch)
    for switch in design.switches:
        yield switch.id, _ITS_SITE, switch.site, (Site,)
        if switch.peer is not None:
            yield switch.id, _ITS_SWITCH, switch.peer, (Switch,)
    for array in design.arrays:
        yield array.id, _ITS_SITE, array.site, (Site,)
    yield from ((pool.id, _ITS_SITE, pool.site, (Site,)) for pool in design.pools if pool.site is not None)
    for mediator in design.mediators:
        if mediator.site is not None:
            yield mediator.id, _ITS_SITE, mediator.site, (Site,)
        if mediator.hosted_by is not None:
            yield mediator.id, _ITS_HOST, mediator.hosted_by, (VirtualMachine,)


def _storage_references(design: Design) -> Iterator[_Reference]:
    arrays = {array.id for array in design.arrays}
    pools = {pool.id for pool in design.pools}
    for lun in design.luns:
        fits_pools = lun.r2 is None or lun.technology in BETWEEN_POOLS
        if not lun.arrays <= arrays and not (fits_pools and lun.arrays <= pools):
            yield from ((lun.id, _ITS_ARRAY, copy.array, (Array,)) for copy in lun.copies)
        if lun.consistency_group is not None:
            yield lun.id, _ITS_CONSISTENCY_GROUP, lun.consistency_group, (ConsistencyGroup,)


def _workload_references(design: Design) -> Iterator[_Reference]:
    workload, nodes, luns = design.workload, design.node_ids, {lun.id for lun in design.luns}
    # In a sound design, the index answers for all VMs at once. Each is read only to name the broken reference.
    has_all_places = workload.named_nodes <= nodes and workload.vms_by_lun.keys() <= luns
    for vm in workload.vms_with_lists if has_all_places else design.vms:
        if vm.node not in nodes or not luns.issuperset(vm.luns):
            yield vm.id, _ITS_NODE, vm.node, (Node,)
            yield from ((vm.id, _ITS_LUN, lun_id, (LunPair,)) for lun_id in vm.luns)
        for network in vm.migration_networks:
            yield vm.id, _ITS_NETWORK, network, (Network,)
    for group in workload.groups_without_vm:
        yield group.id, _ITS_VM, group.vm, (VirtualMachine,)
    for group in () if has_all_places else workload.distinct_groups:
        for owner in sorted(group.named_owners - nodes):
            yield group.id, _ITS_OWNER, owner, (Node,)


def _link_references(design: Design) -> Iterator[_Reference]:
    for replication in design.replication_links:
        for end in (replication.a, replication.b):
            yield replication.id, _ITS_END, end, (Array, StoragePool)
        if replication.carried_by is not None:
            yield replication.id, _ITS_CARRIER, replication.carried_by, (NetworkLink,)
    for link in design.network_links:
        for end in (link.a, link.b):
            yield link.id, _ITS_END, end, (Site,)
        for network in link.networks:
            yield link.id, _ITS_NETWORK, network, (Network,)
        yield from ((link.id, _ITS_SWITCH, switch, (Switch,)) for switch in link.switches)
    for san in design.san_links:
        yield san.id, _ITS_END, san.node, (Node,)
        yield san.id, _ITS_END, san.array, (Array,)
        if san.carried_by is not None:
            yield san.id, _ITS_CARRIER, san.carried_by, (ReplicationLink,)
    for path in design.witness_paths:
        yield path.id, _ITS_SITE, path.site, (Site,)


def _setting_references(design: Design) -> Iterator[_Reference]:
    witness = design.witness
    if witness is not None:
        for what, target, kinds in (
            (_ITS_SITE, witness.site, (Site,)),
            (_ITS_ARRAY, witness.array, (Array,)),
            (_ITS_HOST, witness.hosted_by, (Node, VirtualMachine)),
        ):
            if target is not None:
                yield witness.id, what, target, kinds
    for note in design.notes:
        if note.about is not None:
            yield note.id, _ITS_CALLOUT_TARGET, note.about, (Frozen,)
    quorum = design.cluster.quorum
    for site_id in (quorum.preferred_site, quorum.core_group_site):
        if site_id is not None:
            yield "quorum", _ITS_SITE, site_id, (Site,)
    link_kinds = (ReplicationLink, NetworkLink, SanLink, WitnessPath, Arrow)
    for place in design.layout.places:
        yield "layout", _A_PLACE, place.element, (Site, Node, Array, StoragePool, Mediator, Witness, Note, ExternalBox)
    for route in design.layout.routes:
        yield "layout", _A_ROUTE, route.link, link_kinds


def _check_ends(design: Design) -> None:
    links: tuple[ReplicationLink | NetworkLink, ...] = (*design.replication_links, *design.network_links)
    for link in links:
        if link.a == link.b:
            raise _broken("link-to-itself", msg("{link} has the same element at both ends.", link=link.name), link.id)
    for lun in design.luns:
        if len(lun.arrays) < len(lun.copies):
            raise _broken("pair-on-one-array", msg("{lun} has both copies on one array.", lun=lun.name), lun.id)
        if lun.writable is not None and lun.writable not in lun.arrays:
            raise _broken(
                "writable-elsewhere", msg("{lun} is writable on an array that has no copy of it.", lun=lun.name), lun.id
            )


def _check_pools(design: Design) -> None:
    if len(design.pools) > max(len({pool.site for pool in design.pools} - {None}), 1):
        text = msg("A site can have only one storage pool.")
        raise _broken("pools-overlap", text, *(pool.id for pool in design.pools))
    for link in design.replication_links:
        if design.pool is not None and design.pool.id in {link.a, link.b}:
            raise _broken("pool-replicated", msg("A pool that spans racks has no replication link."), link.id)


def _check_groups(design: Design) -> None:
    if len(design.workload.group_by_vm) < len(design.groups):
        counts = Counter(group.vm for group in design.groups)
        vm_id, count = next(entry for entry in counts.items() if entry[1] > 1)
        raise _broken("vm-in-two-groups", msg("The VM “{vm}” is in {n} groups.", vm=vm_id, n=count), vm_id)
    for group in design.workload.distinct_groups:
        _ = group.holds_together


def _broken(code: str, message: Message, *subjects: str) -> IntegrityBroken:
    return IntegrityBroken(code, message, subjects=tuple(dict.fromkeys(subjects)))
