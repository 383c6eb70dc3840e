"""The parts of a design that have a price, each with the kind under which its price is typed."""

from collections import Counter
from collections.abc import Iterable, Iterator
from copy import replace

from designer.analysis.by_architecture import analysis_of
from designer.analysis.rules.products import fitting_product
from designer.base.grouping import group_by
from designer.base.texts import Message, as_message, msg, msg_n, with_aside, with_commas
from designer.base.units import MIB_PER_GIB, memory_text, rate_text
from designer.costs.additions import added_parts
from designer.costs.backup import (
    LINE_TITLE,
    REPOSITORY_TITLE,
    is_replaced_by_repositories,
    repository_details,
    repository_spec,
)
from designer.costs.bom_item import BomItem, PartGroup
from designer.costs.equipment_titles import array_text, cpu_family_text, fabric_switch_text, switch_text
from designer.costs.licences import LicenceCount, licence_counts, unit_name
from designer.costs.materials import (
    arrays,
    assumed_switches,
    existing_cables,
    fabric_sites,
    holds_only_survivors,
    host_circuits,
    lines,
    local_storage,
    servers,
    switches,
)
from designer.costs.specifications import EqualUnits, RepositorySpec
from designer.infrastructure.backup.connection import repository_ports_text
from designer.infrastructure.backup.plan import backup_plan
from designer.infrastructure.two_clusters.clusters import each_cluster, used_witness_paths
from designer.infrastructure.two_clusters.own_disks import keeps_logs
from designer.model.design import Design
from designer.model.drives import drives_text
from designer.model.existing import ExistingPart
from designer.model.labels.choice_labels import name_of_choice
from designer.model.link import NetworkLink, Rdma, ReplicationLink
from designer.model.node import Node
from designer.model.products import includes_mirroring
from designer.model.project_data.part_kinds import (
    MIRRORING,
    array_kind,
    box_kind,
    server_kind,
    spelled_kind,
    switch_kind,
)
from designer.model.site import SiteRole
from designer.model.unknowns import has_unknown_size, known_size_text
from designer.model.witness import Witness, WitnessKind
from designer.planning.extent import inter_site_links
from designer.planning.network.circuit_speeds import bandwidth_text, ordered_circuit_mbit
from designer.planning.network.fabrics import FabricSwitch, fabric_switches
from designer.planning.network.gateways import fcip_gateways
from designer.planning.network.host_ports import node_port_mbit, sold_nic_mbit
from designer.planning.sizing.array_need import ordered_gib
from designer.planning.sizing.distance import is_own_fibre

FABRIC, MEDIATOR, OWN_DISKS, WITNESS_LINK = "fabric", "mediator", "own-disks", "witness-link"
FCIP_GATEWAY, FIBRE = "fcip-gateway", "fibre"
REPOSITORY = "repository"
BACKUP_LINE = "backup-line"


def parts_of(design: Design) -> tuple[BomItem, ...]:
    """Return the parts to order."""
    return tuple(part for part in listed_parts(design) if not part.owned)


def marked_existing(item: Message | str) -> Message:
    return msg("Existing: {item}", item=item)


def listed_parts(design: Design) -> tuple[BomItem, ...]:
    """Return the cluster's parts in the order of their groups. A change of Today has only those that it adds."""
    groups = (
        server_parts,
        array_parts,
        own_disk_parts,
        switch_parts,
        _gateways,
        _links,
        _licences,
        product_parts,
        backup_parts,
        _others,
    )
    return _beside_today(design, (part for group in groups for part in group(design)))


def existing_parts_of(today: Design) -> tuple[ExistingPart, ...]:
    """Return what the variants that change Today need to know of its parts."""
    parts = (*listed_parts(today), *_boxes(today))
    priced = (ExistingPart(kind=part.kind, count=part.count, subjects=part.subjects) for part in parts)
    return (*priced, *existing_cables(today))


def box_parts(design: Design) -> tuple[BomItem, ...]:
    """Return the boxes around the cluster, unless they exist today. Only those with a price are bought."""
    return tuple(part for part in _beside_today(design, _boxes(design)) if not part.owned)


def _beside_today(design: Design, parts: Iterable[BomItem]) -> tuple[BomItem, ...]:
    if design.is_today:
        return tuple(replace(part, owned=True) for part in parts)
    return tuple(added_parts(design, parts) if design.changes_today else parts)


def _boxes(design: Design) -> Iterator[BomItem]:
    for box in design.client_boxes:
        title = with_commas(as_message(box.name), box.detail or None)
        is_replaced = is_replaced_by_repositories(design, box.name, box.icon)
        yield BomItem(box_kind(box), PartGroup.BOXES, title, 1, (box.id,), box.price, is_replaced=is_replaced)


def server_text(design: Design, node: Node) -> Message:
    """Describe a server by its CPUs and memory, and one that is bought also by its adapters."""
    if has_unknown_size(node):
        return with_aside(msg("Server"), known_size_text(node))
    server = msg(
        "Server with {sockets} × {cores} cores ({family}), {memory}",
        sockets=node.sockets,
        cores=node.cores_per_socket,
        family=cpu_family_text(design, node),
        memory=memory_text(node.memory_mib),
    )
    return server if node.owned else with_commas(server, adapters_text(design, node))


def adapters_text(design: Design, node: Node) -> Message:
    """List the node's adapters, and what its networks demand of them."""
    adapters = [msg("{n} × HBA {rate}", n=node.hbas, rate=rate_text(node.hba_rate_mbit))] if node.hbas else []
    adapters += _network_adapters(node)
    kinds = {design.network(nic.network).rdma for nic in node.nics}
    return with_commas(
        as_message(tuple(adapters)) if adapters else msg("no adapters"),
        msg("the NICs must support RDMA (RoCEv2) and DCB") if Rdma.ROCE in kinds else None,
        msg("the NICs must support RDMA (iWARP)") if Rdma.IWARP in kinds else None,
    )


def witness_text(witness: Witness) -> Message | None:
    """Name what the witness needs; None for a disk, which is part of an array."""
    return {
        WitnessKind.CLOUD: msg("Cloud witness: Azure storage account"),
        WitnessKind.FILE_SHARE: msg("File share witness: share on a file server"),
    }.get(witness.kind)


def licence_kind(licence: LicenceCount) -> str:
    return spelled_kind("licence", licence.product, licence.metric.value)


def host_circuit_kind(design: Design, rate_mbit: int, distance_km: int) -> str:
    kind = spelled_kind("inter-switch-link", rate_mbit, distance_km)
    return spelled_kind(FIBRE, kind) if is_own_fibre(design) else kind


def _network_adapters(node: Node) -> Iterator[Message]:
    """Count the cards by their ports, the fastest first."""
    cards = Counter((port.card, port.rate_mbit) for port in node.ports)
    kinds = Counter([(rate, ports) for (_, rate), ports in cards.items()] or [(nic.rate_mbit, 1) for nic in node.nics])
    for (rate, ports), count in sorted(kinds.items(), reverse=True):
        card = msg("{n} × NIC {rate}", n=count, rate=rate_text(sold_nic_mbit(rate)))
        sold = ports + ports % 2  # no card has three ports
        yield card if ports == 1 else msg_n("{card} with {n} port each", "{card} with {n} ports each", sold, card=card)


def server_parts(design: Design) -> Iterator[BomItem]:
    for lot in servers(design):
        node = lot.example
        title = server_text(design, node)
        if node.drives and node.id in design.pool_by_node:
            title = with_commas(title, drives_text(node))
        kind = server_kind(design, node)
        yield BomItem(kind, PartGroup.SERVERS, title, len(lot.parts), lot.ids, owned=node.owned, preset=node.preset)


def array_parts(design: Design) -> Iterator[BomItem]:
    for lot in arrays(design):
        array = lot.example
        title = array_text(design, array)
        if holds_only_survivors(design, array):
            title = with_commas(title, msg("sized only for the VMs that must survive a site loss"))
        kind = array_kind(array, ordered_gib(design, array))
        if includes_mirroring(design, array.id):
            kind = spelled_kind(kind, MIRRORING)
        yield BomItem(kind, PartGroup.ARRAYS, title, len(lot.parts), lot.ids, owned=array.owned, preset=array.preset)


def own_disk_parts(design: Design) -> Iterator[BomItem]:
    """Yield the local storage of each single host, with its drives if they are known."""
    for node_id, gib in local_storage(design).items():
        node = design.node(node_id)
        title = with_commas(own_disks_text(design, node_id), drives_text(node) if node.drives else None)
        yield BomItem(
            spelled_kind(OWN_DISKS, gib),
            PartGroup.ARRAYS,
            title,
            1,
            (node_id,),
            owned=node.owned and node.drives > 0,
            drives=EqualUnits(node.drives, node.drive_gib) if node.drives else None,
        )


def own_disks_text(design: Design, host_id: str) -> Message:
    size = memory_text(local_storage(design)[host_id] * MIB_PER_GIB)
    if keeps_logs(design, host_id):
        return msg("Local disks of a single host, at least {size} usable for VMs and replication logs", size=size)
    return msg("Local disks of a single host, at least {size} usable", size=size)


def switch_parts(design: Design) -> Iterator[BomItem]:
    for lot in switches(design):
        switch = lot.example
        kind = switch_kind(switch)
        yield BomItem(
            kind,
            PartGroup.SWITCHES,
            switch_text(design, lot.parts),
            len(lot.parts),
            lot.ids,
            owned=switch.owned,
            rate_mbit=node_port_mbit(design),
        )
    if assumed := assumed_switches(design):
        rate_mbit = node_port_mbit(design)
        title = with_commas(
            switch_text(design, assumed), rate_text(rate_mbit), msg("assumed until the network is designed")
        )
        sites = tuple(switch.site for switch in assumed)
        yield BomItem(switch_kind(assumed[0]), PartGroup.SWITCHES, title, len(sites), sites=sites, rate_mbit=rate_mbit)


def fabric_parts(design: Design) -> Iterator[BomItem]:
    """Yield the Fibre Channel switches. Unless they are ordered by need, all sizes have one price."""
    if not (design.switches or design.orders_by_need):
        title = msg("Fibre Channel fabric (one or more switches)")
        for owned, alike_sites in group_by(fabric_sites(design), lambda site: site.fabrics_owned).items():
            sites = tuple(site.id for site in alike_sites for _ in range(site.fabrics))
            yield BomItem(FABRIC, PartGroup.OTHER, title, len(sites), owned=owned, sites=sites)
        return

    def kind_and_ownership(switch: FabricSwitch) -> tuple[str, bool]:
        kind = spelled_kind(FABRIC, switch.ports) if design.orders_by_need else FABRIC
        return kind, design.site(switch.site).fabrics_owned

    for (kind, owned), alike in group_by(fabric_switches(design), kind_and_ownership).items():
        sites = tuple(switch.site for switch in alike)
        title = fabric_switch_text(design, alike)
        rate_mbit = max(switch.rate_mbit for switch in alike)
        yield BomItem(kind, PartGroup.OTHER, title, len(sites), owned=owned, sites=sites, rate_mbit=rate_mbit)


def _links(design: Design) -> Iterator[BomItem]:
    for lot in lines(design):
        link = lot.example
        kind, title = _link_kind(design, link)
        kind = spelled_kind(kind, link.rate_mbit, link.distance_km)
        is_fibre = is_own_fibre(design) and link in inter_site_links(design)
        yield BomItem(
            spelled_kind(FIBRE, kind) if is_fibre else kind,
            PartGroup.LINKS,
            with_commas(title, _ordered_bandwidth(design, link), _supply(link.distance_km, is_fibre=is_fibre)),
            1,
            lot.ids,
            owned=link.owned,
        )
    for (rate, km), circuits in host_circuits(design).items():
        title = with_commas(
            msg("Inter-switch link for host paths"), rate_text(rate), _supply(km, is_fibre=is_own_fibre(design))
        )
        names = tuple(f"ISL {circuit.fabric}" for circuit in circuits)
        yield BomItem(host_circuit_kind(design, rate, km), PartGroup.LINKS, title, len(circuits), names)


def _gateways(design: Design) -> Iterator[BomItem]:
    for owned, count in Counter(gateway.owned for gateway in fcip_gateways(design)).items():
        yield BomItem(FCIP_GATEWAY, PartGroup.SWITCHES, msg("FCIP gateway"), count, owned=owned)


def _ordered_bandwidth(design: Design, link: ReplicationLink | NetworkLink) -> Message:
    """A replication link is ordered as one circuit for each path: "2 × 8 Gbit/s"."""
    if isinstance(link, NetworkLink):
        return bandwidth_text(design, link)
    rate = rate_text(ordered_circuit_mbit(design, link))
    return msg("{n} × {rate}", n=link.paths, rate=rate) if link.paths > 1 else rate


def _supply(km: int, *, is_fibre: bool) -> Message | None:
    if is_fibre:
        return msg("private fibre with optics")
    return msg("{n}\u00a0km", n=km) if km else None


def _link_kind(design: Design, link: ReplicationLink | NetworkLink) -> tuple[str, Message]:
    if isinstance(link, ReplicationLink):
        return spelled_kind("replication-link", link.paths), msg("Replication link")
    if any(design.site(end).role is SiteRole.THIRD for end in (link.a, link.b)):
        return "third-site-link", msg("Network link to the third site")
    return "network-link", msg("Inter-site network link")


def _licences(design: Design) -> Iterator[BomItem]:
    """Yield each product by the unit that it is sold in. Nobody is to order an enabler that cannot run the arrays."""
    fitting, enabler = fitting_product(design), name_of_choice(design.cluster.enabler.product)
    for licence in licence_counts(design):
        product: Message | str = licence.product
        if fitting and product == enabler:
            product = fitting
        title = msg("{product}, {unit}", product=product, unit=unit_name(licence.metric))
        yield BomItem(licence_kind(licence), PartGroup.LICENCES, title, licence.count, (licence.product,))


def product_parts(design: Design) -> Iterator[BomItem]:
    """Yield a third-party replication product. Its name is its specification, so two products have two prices."""
    for name, product in analysis_of(design).bought_products().items():
        title = msg("{product}, in total", product=product)
        protected_vms = sum(vm.replicated for vm in design.vms)
        kind = spelled_kind("replication-product", name)
        yield BomItem(kind, PartGroup.LICENCES, title, 1, (name,), protected_vms=protected_vms)


def backup_parts(design: Design) -> Iterator[BomItem]:
    """Yield the repositories, and the line to a copy outside the sites."""
    plan = backup_plan(design)
    if plan is None:
        return
    owned = plan.policy.owned
    for spec, alike in group_by(plan.repositories, lambda repository: repository_spec(plan, repository)).items():
        # What the client owns may as well be a NAS or a cloud service.
        if owned:
            title = with_commas(msg("Backup repository"), *repository_details(spec))
        else:
            title = with_commas(REPOSITORY_TITLE, *repository_details(spec), repository_ports_text(plan))
        subjects = tuple(repository.id for repository in alike)
        sites = tuple(repository.site or "" for repository in alike)
        yield BomItem(repository_kind(spec), PartGroup.BACKUP, title, len(alike), subjects, owned=owned, sites=sites)
    if plan.has_outside_copy:
        kind = spelled_kind(BACKUP_LINE, plan.link_mbit)
        title = with_commas(LINE_TITLE, rate_text(plan.link_mbit))
        yield BomItem(
            kind, PartGroup.BACKUP, title, 1, (BACKUP_LINE,), owned=owned, sites=(plan.repository.site or "",)
        )


def repository_kind(repository: RepositorySpec) -> str:
    protections = []
    if repository.is_immutable:
        protections.append("immutable")
    if repository.is_offline:
        protections.append("offline")
    return spelled_kind(REPOSITORY, repository.usable_tib, *protections)


def _others(design: Design) -> Iterator[BomItem]:
    yield from fabric_parts(design)
    if design.mediator is not None:
        yield BomItem(MEDIATOR, PartGroup.OTHER, msg("Mediator"), 1)
    witness = design.witness
    title = None if witness is None else witness_text(witness)
    if witness and title and (count := sum(cluster.witness is not None for cluster in each_cluster(design))):
        yield BomItem(spelled_kind("witness", witness.kind.value), PartGroup.OTHER, title, count, (witness.id,))
    # The sites of a cluster that exists already have the internet access over which they reach the cloud.
    is_over_own_internet = design.changes_today and design.site_with_role(SiteRole.THIRD) is None
    if not is_over_own_internet and (paths := tuple(path.id for path in used_witness_paths(design))):
        yield BomItem(WITNESS_LINK, PartGroup.OTHER, msg("Link to the witness"), len(paths), paths)
