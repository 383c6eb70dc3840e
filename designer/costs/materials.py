"""The bill of materials: identical components grouped into lots."""

from collections import Counter, defaultdict
from collections.abc import Callable, Hashable, Iterable

from msgspec import Struct

from designer.analysis.by_architecture import analysis_of
from designer.base.texts import Message, msg
from designer.infrastructure.topology.carriers import carriers_of
from designer.infrastructure.two_clusters.own_disks import mirrored_gib, own_disks_gib
from designer.model.array import Array
from designer.model.defaults.names import at_site_text
from designer.model.design import Design
from designer.model.existing import ExistingPart
from designer.model.link import NetworkLink, ReplicationLink
from designer.model.node import Node
from designer.model.products import includes_mirroring
from designer.model.project_data.part_kinds import ethernet_rates, spelled_kind
from designer.model.site import Site, SiteRole
from designer.model.switch import Switch
from designer.planning.network.cables import BETWEEN_SITES, FIBRE_CHANNEL, PEER_CABLES, Cable, CableUse, cables_of
from designer.planning.network.fabrics import InterSwitchLink, inter_switch_links
from designer.planning.network.gateways import fcip_gateways
from designer.planning.network.switching import fitting_port_count
from designer.planning.sizing.array_need import needed_gib, ordered_gib

_UPLINK_AND_ROUTE = 2
_CABLE = "cable"


class Lot[Part: (Node, Array, Switch, ReplicationLink | NetworkLink)](Struct, frozen=True):
    """Components with the same specification."""

    parts: tuple[Part, ...]

    @property
    def example(self) -> Part:
        """The first component; the others differ only in name and location."""
        return self.parts[0]

    @property
    def ids(self) -> tuple[str, ...]:
        return tuple(part.id for part in self.parts)


def servers(design: Design) -> tuple[Lot[Node], ...]:
    """Group the nodes by hardware specification."""

    def made_of(node: Node) -> Hashable:
        processors = node.cpu_vendor, node.cpu_family, node.sockets, node.cores_per_socket, node.threads_per_core
        adapters = node.hbas, node.hba_rate_mbit, ethernet_rates(node)
        return (
            processors,
            node.memory_mib,
            node.assumed_sizes,
            adapters,
            node.drives,
            node.drives and node.drive_gib,
            node.preset,
        )

    return _lots(design.nodes, made_of)


def switches(design: Design) -> tuple[Lot[Switch], ...]:
    """Group the switches by port count and priority flow control."""
    return _lots(design.switches, lambda switch: (switch.model, switch.ports, switch.pfc))


def assumed_switches(design: Design) -> tuple[Switch, ...]:
    """Return a pair for each site with new servers, if no network is designed. Leaving it out must save nothing."""
    site_ids = dict.fromkeys(node.site for node in design.nodes if not node.owned)
    if design.switches or design.is_in_service or not design.orders_by_need or not site_ids:
        return ()
    node_ports = 2 if design.pools else 1
    device_ports = max(node_ports * len(design.nodes_in(key)) + len(design.arrays_in(key)) for key in site_ids)
    ports = fitting_port_count(design, device_ports + PEER_CABLES + _UPLINK_AND_ROUTE)
    switch = Switch(id="assumed", name="Switch", site=design.nodes[0].site, ports=ports, pfc=bool(design.pools))
    return tuple(switch.evolve(site=site_id) for site_id in site_ids for _ in range(2))


def arrays(design: Design) -> tuple[Lot[Array], ...]:
    """Group the arrays by family, model and size."""
    return _lots(
        design.arrays,
        lambda array: (
            array.family,
            array.model,
            array.usable_gib is None,
            ordered_gib(design, array),
            array.known_drive_kind,
            array.storage_processors,
            array.preset,
            holds_only_survivors(design, array),
            includes_mirroring(design, array.id),
        ),
    )


def holds_only_survivors(design: Design, array: Array) -> bool:
    """Whether it is ordered for its volumes, and these are smaller than the other site's because of the tiers."""
    if array.usable_gib is not None or not any(vm.kept_local for vm in design.vms):
        return False
    if array.planned_gib and all(other.planned_gib == array.planned_gib for other in design.arrays):
        return False  # it was given its mirror's size
    is_second = design.site(array.site).role is SiteRole.SECONDARY
    return is_second and any(needed_gib(design, array) < needed_gib(design, other) for other in design.arrays)


def lines(design: Design) -> tuple[Lot[ReplicationLink | NetworkLink], ...]:
    """Return one lot per link. A link carried by another is omitted."""
    links: list[ReplicationLink | NetworkLink] = [
        link for link in design.replication_links if not carriers_of(design, link)
    ]
    links += design.network_links
    return tuple(Lot((link,)) for link in links)


def circuits_of(design: Design, link: ReplicationLink | NetworkLink) -> tuple[Cable, ...]:
    """Return the cables between the sites that are bought as this link; none in a design without switches."""
    for_hosts = {circuit.link for circuit in inter_switch_links(design) if not circuit.replicates}
    between = (cable for cable in cables_of(design) if cable.use in BETWEEN_SITES and cable.link == link.id)
    return tuple(cable for cable in between if cable.use is not CableUse.ISL or link.id not in for_hosts)


def host_circuits(design: Design) -> dict[tuple[int, int], list[InterSwitchLink]]:
    """Group the inter-switch links that only hosts need by speed in Mbit/s and distance in km."""
    distances = {link.id: link.distance_km for link in design.replication_links}
    lots = defaultdict(list)
    for circuit in inter_switch_links(design):
        if not circuit.replicates:
            lots[circuit.rate_mbit, distances[circuit.link]].append(circuit)
    return lots


class CableLot(Struct, frozen=True):
    """Cables of one medium and speed, counted by site."""

    is_fibre_channel: bool
    rate_mbit: int
    by_site: Counter[str]

    @property
    def kind(self) -> str:
        return spelled_kind(_CABLE, "fc" if self.is_fibre_channel else "ethernet", self.rate_mbit)


def local_cables(design: Design) -> tuple[CableLot, ...]:
    """Group the cables to order within the sites. A change of Today orders those that it has more than Today."""
    if design.is_today:
        return ()
    laid = [part for part in design.existing_parts or () if part.kind.startswith(f"{_CABLE}/")]
    # Where Today's cables are not recorded, all that joins owned devices is taken to be there.
    lots = _cable_lots(design, of_new_devices=design.changes_today and not laid)
    added = []
    for lot in lots:
        existing = Counter({site: part.count for part in laid if part.kind == lot.kind for site in part.subjects})
        if more := lot.by_site - existing:
            added.append(CableLot(lot.is_fibre_channel, lot.rate_mbit, more))
    return tuple(added)


def existing_cables(today: Design) -> tuple[ExistingPart, ...]:
    """Return Today's cables of each kind and site, with the site as their subject."""
    return tuple(
        ExistingPart(kind=lot.kind, count=count, subjects=(site_id,))
        for lot in _cable_lots(today, of_new_devices=False)
        for site_id, count in lot.by_site.items()
    )


def _cable_lots(design: Design, *, of_new_devices: bool) -> tuple[CableLot, ...]:
    lots: defaultdict[tuple[bool, int], Counter[str]] = defaultdict(Counter)
    sites = {device.id: device.site for device in design.arrays + design.nodes + design.switches}
    sites |= {gateway.id: gateway.site for gateway in fcip_gateways(design)}
    new_ids = {device.id for device in design.arrays + design.nodes + design.switches if not device.owned}
    for cable in cables_of(design) if design.switches else ():
        is_laid = of_new_devices and new_ids.isdisjoint((cable.a.element, cable.b.element))
        if cable.use not in BETWEEN_SITES and cable.a.element in sites and not is_laid:
            lots[cable.use in FIBRE_CHANNEL, cable.rate_mbit][sites[cable.a.element]] += 1
    return tuple(CableLot(*kind, lots[kind]) for kind in sorted(lots))


class DriveLot(Struct, frozen=True):
    """The pool's drives of one size, and the nodes that hold them."""

    drive_gib: int
    count: int
    nodes: tuple[str, ...]


def drives(design: Design) -> tuple[DriveLot, ...]:
    """Group the drives of the storage pool by size."""
    holders = [node for node in design.nodes if node.drives and node.id in design.pool_by_node]
    return tuple(
        DriveLot(lot.example.drive_gib, sum(node.drives for node in lot.parts), tuple(node.id for node in lot.parts))
        for lot in _lots(holders, lambda node: node.drive_gib)
    )


def local_storage(design: Design) -> dict[str, int]:
    """Return the GiB to order for each single host: what its VMs and replicas need, or else what its drives hold."""
    hosts = (host.nodes[0] for host in analysis_of(design).single_hosts() if not host.pools)
    return {node.id: mirrored_gib(node) for node in hosts if node.drives} | own_disks_gib(design)


def fabric_sites(design: Design) -> tuple[Site, ...]:
    """Return the sites whose storage fabrics serve an array. A design with switches names the fabrics' own."""
    return tuple(site for site in design.sites if site.fabrics and design.arrays_in(site.id))


def mediator_host(design: Design) -> Message | None:
    """Describe what the mediator runs on; None without one."""
    mediator = design.mediator
    if mediator is None:
        return None
    if mediator.hosted_by is not None:
        return msg("in {vm}", vm=design.name_of(mediator.hosted_by))
    if mediator.site is None:
        return msg("cloud service")
    return msg("1 server or VM {where}", where=at_site_text(design.name_of(mediator.site)))


def _lots[
    Part: (Node, Array, Switch, ReplicationLink | NetworkLink),
](parts: Iterable[Part], alike: Callable[[Part], Hashable]) -> tuple[Lot[Part], ...]:
    lots: dict[Hashable, list[Part]] = {}
    for part in parts:
        lots.setdefault((alike(part), part.owned), []).append(part)
    return tuple(Lot(tuple(parts_of_lot)) for parts_of_lot in lots.values())
