"""Checklists of what must be installed, cabled and configured before the cluster is created."""

from collections.abc import Collection, Iterator

from designer.analysis.product_labels import replication_label
from designer.assessment.site_link import route_priority_text
from designer.base.texts import Message, msg, msg_n, sentences, site_text, with_aside, with_full_stop, with_label
from designer.base.units import exact_duration_text, gib_text, memory_text, milliseconds_text, rate_text
from designer.costs.equipment_titles import cpu_family_text
from designer.infrastructure.storage.lookup import kind_of
from designer.infrastructure.storage.selection import array_volumes
from designer.infrastructure.topology.carriers import carriers_of, is_on_routes
from designer.infrastructure.topology.witness_paths import live_witness_paths
from designer.infrastructure.two_clusters.links import site_links
from designer.model.addresses import Subnet
from designer.model.array import Array, ArrayFamily, LunPair, ReplicationMode
from designer.model.defaults.names import link_text
from designer.model.design import Design
from designer.model.drives import drive_text
from designer.model.labels.choice_labels import name_of_choice
from designer.model.labels.network_names import vm_network_texts
from designer.model.link import LinkProtocol, Network, NetworkLink, PortUse, ReplicationLink
from designer.model.node import Node
from designer.model.products import product_of
from designer.model.reference.limits import PORTS
from designer.model.vlans import is_replaced
from designer.model.witness import WitnessKind
from designer.planning.network.addresses import address_plan
from designer.planning.network.circuit_speeds import bandwidth_text
from designer.planning.network.routing import Router, planned_networks, router_of
from designer.resilience.network.ports import needed_ports, smb_direct_note
from designer.runbook.dialect import Dialect
from designer.runbook.provisioning.addressing import address_points, proposal_step, routing_step
from designer.runbook.provisioning.checklists import merged
from designer.runbook.provisioning.switches import fabric_steps, switch_steps
from designer.runbook.steps import EVERY_ARRAY, EVERY_NODE, NETWORK_DEVICES, RunbookStep, StaffRole
from designer.runbook.tools import TOOLS, ReplicationTool


def prerequisite_steps(design: Design, dialect: Dialect, whole: Design | None = None) -> Iterator[RunbookStep]:
    yield RunbookStep(
        msg("Install the servers"),
        points=tuple(merged((node.name, _server(design, node)) for node in design.nodes)),
        notes=(_language_note(dialect),),
        runs_on=EVERY_NODE,
    )
    yield from proposal_step(design, whole)
    if points := tuple(_network_points(design, whole or design)):
        yield RunbookStep(
            msg("Prepare the networks"),
            points=points,
            owner=StaffRole.NETWORK,
            runs_on=NETWORK_DEVICES,
        )
    yield from switch_steps(design, whole)
    yield from routing_step(design, whole)
    yield from fabric_steps(design, whole)
    if points := tuple(_storage_points(design)):
        yield RunbookStep(
            msg("Prepare the arrays and the LUNs") if design.arrays else msg("Prepare the replication link"),
            points=points,
            owner=StaffRole.STORAGE,
            runs_on=EVERY_ARRAY if design.arrays else EVERY_NODE,
        )


def _language_note(dialect: Dialect) -> Message:
    if dialect is Dialect.W2008R2:
        return msg("Install Windows in English: the commands for this version find the cluster's own groups by name.")
    return msg(
        "If Windows is not in English, it may translate resource names that begin with Virtual Machine or Cluster "
        "Virtual Disk. Where a command uses such a name, rename the resource to match."
    )


def witness_points(design: Design) -> Iterator[Message]:
    """Yield what the witness needs before quorum is configured."""
    witness = design.witness
    if witness is None:
        return
    if witness.kind is WitnessKind.CLOUD:
        yield msg(
            "{witness}: create a standard general-purpose Azure storage account with locally redundant storage (LRS). "
            "Blob storage and Premium accounts do not work.",
            witness=witness.name,
        )
        yield msg(
            "Every server reaches *.core.windows.net on TCP port 443. If that needs a proxy, set it on every server "
            "with netsh winhttp set proxy."
        )
        yield msg(
            "Use the primary access key. Tell the account's owner that every cluster must be switched to the secondary "
            "key before the primary one is rotated, or its witness fails."
        )
    elif witness.kind is WitnessKind.FILE_SHARE:
        yield msg("{witness}: create the share and give the cluster's account write access.", witness=witness.name)
    else:
        yield msg("The witness disk {witness} is in Available Storage.", witness=witness.name)
    if places := tuple(design.name_of(key) for key in (witness.hosted_by, witness.array, witness.site) if key):
        yield msg("Location of the witness: {places}.", places=tuple(map(site_text, places)))
    yield from address_points(design, witness.id)
    for path in live_witness_paths(design):
        yield msg(
            "The servers at {site} reach the witness; the planned latency is {latency}.",
            site=design.name_of(path.site),
            latency=milliseconds_text(path.rtt_us),
        )


def _server(design: Design, node: Node) -> Message:
    return sentences(
        msg(
            "{system} {edition} at {site}.",
            system=name_of_choice(node.os),
            edition=name_of_choice(node.edition),
            site=design.name_of(node.site),
        ),
        msg(
            "CPU: {vendor} {family}, {sockets} × {cores} cores, {threads} logical processors.",
            vendor=name_of_choice(node.cpu_vendor),
            family=cpu_family_text(design, node),
            sockets=node.sockets,
            cores=node.cores_per_socket,
            threads=node.logical_processors,
        ),
        msg(
            "Memory: {memory}, of which {reserve} stays free for the host.",
            memory=memory_text(node.memory_mib),
            reserve=memory_text(node.kept_by_parent_mib),
        ),
        msg("HBAs: {n} × {rate}.", n=node.hbas, rate=rate_text(node.hba_rate_mbit)) if node.hbas else None,
        _drives(design, node) if node.drives else None,
    )


def _drives(design: Design, node: Node) -> Message:
    size = drive_text(node)
    if node.id in design.pool_by_node:
        return msg("Pool drives: {n} × {size}.", n=node.drives, size=size)
    return msg(
        "Data drives: {n} × {size}, in RAID 1 or 10, formatted as one volume for the VMs.", n=node.drives, size=size
    )


def _network_points(design: Design, whole: Design) -> Iterator[Message]:
    planned = address_plan(design).subnets if design.switches else {}
    for network in planned_networks(design):
        if is_replaced(whole, network.id):
            continue
        subnets = dict.fromkeys(own.subnet for (key, _), own in planned.items() if key == network.id)
        yield with_label(network.name, _network(design, network, subnets or network.subnets))
    yield from vm_network_texts(whole)
    yield from merged((link.name, _network_link(design, link)) for link in design.network_links)
    for link in design.replication_links:
        if is_on_routes(design, link):
            routes = tuple(route.name for route in carriers_of(design, link))
            yield msg("Replication runs over {routes}. No link is ordered for it.", routes=routes)
    if len(design.nodes) > 1:
        ports = _port_list(needed_ports(design))
        yield sentences(
            msg("Allow between all servers, in both directions: {ports}.", ports=ports), smb_direct_note(design)
        )


def _port_list(uses: Collection[PortUse]) -> tuple[str, ...]:
    return tuple(port.value for use, (_, port) in PORTS.items() if use in uses)


def _network(design: Design, network: Network, subnets: Collection[Subnet]) -> Message:
    """With switches, a later step says who holds each gateway."""
    gateway = msg("It has a default gateway.") if network.gateway else msg("It has no default gateway.")
    entered = tuple(str(address) for address in network.gateways if address in address_plan(design).routers.values())
    reach = msg("One subnet spans the sites.") if network.stretched else msg("Each site has its own subnet.")
    return sentences(
        reach if site_links(design) else None,
        msg("VLAN: {vlans}.", vlans=str(network.vlan)) if network.vlan else None,
        msg("Subnet: {subnet}.", subnet=tuple(map(str, subnets))) if subnets else None,
        msg("The VMs need a gateway on it; the servers have no address on it.") if network.is_for_vms else None,
        None if network.is_for_vms or design.switches else gateway,
        msg("Gateway: {address}.", address=entered) if entered and not design.switches else None,
    )


def _link(design: Design, link: NetworkLink | ReplicationLink) -> Message:
    return sentences(
        msg(
            "{rate} between {a} and {b}; the planned latency is {latency}.",
            rate=bandwidth_text(design, link),
            a=design.name_of(link.a),
            b=design.name_of(link.b),
            latency=milliseconds_text(link.rtt_us),
        ),
        msg("Cable route: {route}.", route=link.route) if link.route else None,
    )


def _network_link(design: Design, link: NetworkLink) -> Message:
    networks = tuple(map(design.name_of, link.networks))
    is_routed = any(router_of(design, design.network(key)) is Router.SWITCHES for key in link.networks)
    ports = _port_list({*needed_ports(design, link), *link.open_ports})
    return sentences(
        _link(design, link),
        msg("It joins {switches}.", switches=tuple(map(design.name_of, link.switches))) if link.switches else None,
        msg("It carries {networks}.", networks=networks) if networks else None,
        msg("Routed networks cross it on the transit VLAN.") if is_routed else None,
        route_priority_text(design) if link in site_links(design) else None,
        msg("Open in its firewall: {ports}.", ports=ports) if link.firewalled else None,
    )


def _carrier(design: Design, link_id: str | None) -> Message | None:
    return None if link_id is None else msg("It runs over the {link}.", link=link_text(design.name_of(link_id)))


def _host_path_carrier(design: Design, link_id: str | None) -> Message | None:
    if any(link.id == link_id and link.protocol is LinkProtocol.IP for link in design.replication_links):
        return msg(
            "Fibre Channel paths need an inter-site link of their own, because {link} carries only IP. The design "
            "assumes that both fail together.",
            link=design.name_of(link_id or ""),
        )
    return _carrier(design, link_id)


def _storage_points(design: Design) -> Iterator[Message]:
    yield from merged((array.name, _array(design, array)) for array in design.arrays)
    yield from (point for array in design.arrays for point in address_points(design, array.id))
    by_node = []
    for link in () if design.uses_iscsi else design.san_links:
        rate, store = rate_text(link.rate_mbit), design.name_of(link.array)
        paths = msg_n(
            "{n} path of {rate} to {array}.", "{n} paths of {rate} to {array}.", link.paths, rate=rate, array=store
        )
        carrier = None if design.switches else _host_path_carrier(design, link.carried_by)
        by_node.append((design.name_of(link.node), sentences(paths, carrier)))
    yield from merged(by_node)
    ordered = (link for link in design.replication_links if not is_on_routes(design, link))
    yield from merged((link.name, _replication_link(design, link)) for link in ordered)
    luns = array_volumes(design)
    every = msg("Every LUN")
    yield from merged((_with_devices(lun), _copies(design, lun)) for lun in luns)
    if luns and design.has_thin_volumes:
        yield THIN_LUNS
    if any(lun.r2 for lun in luns):
        yield from merged(((lun.name, _replication(design, lun)) for lun in luns), every)
    yield from merged(
        (lun.name, msg("in consistency group {group}.", group=design.name_of(lun.consistency_group)))
        for lun in luns
        if lun.consistency_group
    )
    witness = design.witness
    if witness is not None and witness.kind is WitnessKind.DISK:
        size = memory_text(witness.size_mib or _WITNESS_MIB)
        yield msg("Create a LUN of {size} for the witness disk {witness}.", size=size, witness=witness.name)


THIN_LUNS = msg("Create the LUNs thin-provisioned, and set an alert on the array's free capacity.")
_WITNESS_MIB = 1024
"""For a witness disk without a size; Windows needs more than 512 MB."""


def _array(design: Design, array: Array) -> Message:
    site = design.site(array.site)
    model: Message | str = array.model
    family = name_of_choice(array.family)
    if array.family is not ArrayFamily.OTHER and str(family).casefold() not in array.model.casefold():
        model = with_aside(model, family)
    return sentences(
        msg("{model} at {site}.", model=model, site=site.name),
        msg("Storage processors: {n}.", n=array.storage_processors)
        if design.uses_iscsi
        else msg("Storage processors: {n}. SAN fabrics: {fabrics}.", n=array.storage_processors, fabrics=site.fabrics),
        msg("Usable capacity: {size}.", size=gib_text(array.usable_gib)) if array.usable_gib else None,
        msg("Licences: {names}.", names=tuple(map(name_of_choice, array.licences))) if array.licences else None,
        _intent_log(design, array),
    )


def _intent_log(design: Design, array: Array) -> Message | None:
    if not any(TOOLS.get(product_of(design, lun).id) is ReplicationTool.MIRRORVIEW for lun in design.luns_on(array.id)):
        return None
    return msg("The write intent log is on.") if array.write_intent_log else msg("The write intent log is off.")


def _replication_link(design: Design, link: ReplicationLink) -> Message:
    return sentences(
        _link(design, link),
        msg_n("{protocol}, {n} path.", "{protocol}, {n} paths.", link.paths, protocol=name_of_choice(link.protocol)),
        msg("Its ports are on the host fabrics.") if link.shares_host_fabric and not design.switches else None,
        _carrier(design, link.carried_by),
    )


def _with_devices(lun: LunPair) -> str:
    devices = " / ".join(copy.device for copy in lun.copies if copy.device)
    return f"{lun.name} ({devices})" if devices else lun.name


def _copies(design: Design, lun: LunPair) -> Message:
    copies = tuple(
        msg("{size} on {array}", size=gib_text(copy.size_gib), array=design.name_of(copy.array)) for copy in lun.copies
    )
    if lun.r2 is None:
        return with_full_stop(copies)
    if product_of(design, lun).mirror_creates_copy:
        source = copies[0 if lun.r1.array == lun.writable_array else 1]
        return msg("{copy} only; the step that mirrors the volumes creates the second copy.", copy=source)
    return msg("{copies}; the source is {array}.", copies=copies, array=design.name_of(lun.writable_array))


def _replication(design: Design, lun: LunPair) -> Message:
    if lun.r2 is None:
        return msg("not replicated.")
    has_cycles = lun.mode is ReplicationMode.ASYNC and not kind_of(design, lun).replicates_by_nodes
    return sentences(
        msg(
            "Replication: {product}, {mode}.",
            product=replication_label(product_of(design, lun), lun.mode),
            mode=name_of_choice(lun.mode),
        ),
        msg("Cycle time: {time}.", time=exact_duration_text(lun.cycle_s * 1_000_000)) if has_cycles else None,
        msg("Domino mode is on.") if lun.domino else None,
        msg("Link limbo: {time}.", time=exact_duration_text(lun.link_limbo_ms * 1000)) if lun.link_limbo_ms else None,
        msg("Automatic link recovery is on.") if lun.autolink_recovery else None,
    )
