"""Fibre Channel zones, iSCSI portals and initiators, and multipathing."""

from collections import Counter, defaultdict
from collections.abc import Iterator

from designer.base.grouping import group_by, multimap
from designer.base.texts import Message, msg, sentences, with_label, with_semicolons
from designer.infrastructure.topology.iscsi import iscsi_networks
from designer.infrastructure.two_clusters.clusters import local_pools
from designer.model.array import ArrayFamily
from designer.model.defaults.names import unique_names
from designer.model.design import Design
from designer.planning.network.addresses import address_plan
from designer.planning.network.array_ports import array_ports
from designer.planning.network.fabrics import PortKind, SanPort, Zone, zones_of
from designer.report.citations import citations
from designer.report.content import Align, Block, Cell, Column, Paragraph, Row, Section, Table
from designer.report.row_grouping import name_ranges
from designer.report.sections.lld.hosts import vlan_text
from designer.resilience.evaluation.name_lists import named

_MOST_LISTED = 8
_IQN_PREFIX = "iqn.1991-05.com.microsoft:"
_POLICIES = {ArrayFamily.FLASHARRAY: ("Round Robin", "S241"), ArrayFamily.ONTAP: ("Round Robin with Subset", "S242")}
"""The MPIO load-balancing policies that vendors publish, with their sources."""


def san_sections(design: Design) -> tuple[Section, ...]:
    """Many zones are printed as patterns. Empty if no node has a path to an array."""
    zones = zones_of(design)
    sections = [Section(msg("SAN zoning"), tuple(_zoning(design, zones)), name="zoning")] if zones else []
    if design.uses_iscsi and design.san_links:
        sections.append(Section("iSCSI", (_portals(design), _initiators(design)), name="iscsi"))
    if sections and design.san_links:
        multipathing = Paragraph(sentences(*_multipathing(design)), name="multipathing")
        sections.append(Section("MPIO", (multipathing, _paths(design, zones)), name="mpio"))
    return tuple(sections)


def _portals(design: Design) -> Table:
    portals: defaultdict[tuple[str, str], list[str]] = defaultdict(list)
    plan = address_plan(design)
    for device in plan.devices:
        if device.owner and device.port and device.network:
            portals[device.owner, device.network.id].append(f"{device.port}: {device.planned.address or '–'}")
    rows = tuple(
        (
            Cell(array.name, strong=True),
            network.name,
            vlan_text(network),
            str(plan.subnets[network.id, array.site].subnet),
            "\n".join(portals[array.id, network.id]),
            name_ranges(design, [link.node for link in design.san_links if link.array == array.id]),
        )
        for array in design.arrays
        for network in iscsi_networks(design)
        if (array.id, network.id) in portals
    )
    columns = (
        Column(msg("Array")),
        Column(msg("Network")),
        Column("VLAN", Align.RIGHT),
        Column(msg("Subnet")),
        Column(msg("Portals (TCP 3260)"), share=2),
        Column(msg("Servers")),
    )
    note = msg("Each server keeps a persistent session to every portal, from its own adapter on that network.")
    return Table(msg("{value} (proposed)", value=msg("iSCSI portals")), columns, rows, note, name="portals")


def _initiators(design: Design) -> Table:
    domain = design.cluster.requirements.domain.lower() or "<domain>"
    is_folded = len(design.nodes) > _MOST_LISTED
    series: defaultdict[tuple[str, str], list[str]] = defaultdict(list)
    for node in design.nodes:
        if arrays := ", ".join(design.name_of(link.array) for link in design.san_links_of(node.id)):
            series["<node>" if is_folded else node.name.lower(), arrays].append(node.id)
    rows = tuple(
        (Cell(name_ranges(design, nodes), strong=True), f"{_IQN_PREFIX}{host}.{domain}", arrays)
        for (host, arrays), nodes in series.items()
    )
    columns = (Column(msg("Server")), Column("IQN", share=3), Column(msg("In the host group of")))
    note = msg(
        "These are Windows' default names. Read the actual ones with Get-InitiatorPort after joining the domain."
    )
    return Table(msg("iSCSI initiators"), columns, rows, note, name="initiators")


def _zoning(design: Design, zones: tuple[Zone, ...]) -> Iterator[Block]:
    yield Paragraph(sentences(*_zoning_rules(design, zones)), name="rules")
    is_folded = len(zones) > _MOST_LISTED
    series: defaultdict[object, list[Zone]] = defaultdict(list)
    for zone in sorted(zones, key=lambda zone: zone.initiator.fabric):
        series[(zone.initiator.site, zone.initiator.name, zone.targets) if is_folded else zone].append(zone)
    columns = (Column(msg("Zone")), Column(msg("Fabric")), Column(msg("Initiator")), Column(msg("Targets"), share=3))
    pattern = msg("A row with several servers stands for one zone each, with the server's name in place of *.")
    note = pattern if len(series) < len(zones) else ""
    yield Table(
        msg("SAN zones"), columns, tuple(_zone_row(design, alike) for alike in series.values()), note, name="zones"
    )


def _zoning_rules(design: Design, zones: tuple[Zone, ...]) -> Iterator[Message]:
    of_hosts = [zone for zone in zones if zone.initiator.kind is PortKind.INITIATOR]
    if of_hosts:
        yield msg("Each zone holds one host adapter and the array ports of its fabric. Zone names are proposals.")
    if any(target.site != zone.initiator.site for zone in of_hosts for target in zone.targets):
        yield (
            msg(
                "Servers reach the other site's array over each fabric's inter-switch link. Never join different "
                "fabrics."
            )
            if design.switches
            else msg(
                "Servers also reach the other site's array, so each fabric needs inter-switch links between the "
                "sites, which the cable schedule does not list. Never join different fabrics."
            )
        )
    elif of_hosts and len({part.site for part in design.nodes + design.arrays}) > 1:
        yield msg("Servers are zoned only to the arrays of their own site.")
    if len(of_hosts) < len(zones):
        yield msg("The arrays' replication ports (R) have zones of their own.")


def _zone_word(name: str) -> str:
    return "".join(sign if sign.isalnum() else "_" for sign in name)


def _zone_row(design: Design, zones: list[Zone]) -> Row:
    first = zones[0].initiator
    owners = {owner.id: _zone_word(owner.name) for owner in design.nodes + design.arrays}
    host = unique_names(owners.values(), joint="_")[list(owners).index(first.element)]
    return (
        Cell(f"z_{host if len(zones) == 1 else '*'}_{_zone_word(first.name)}", strong=True),
        first.fabric,
        with_label(name_ranges(design, [zone.initiator.element for zone in zones]), first.name),
        _targets(design, zones[0].targets),
    )


def _targets(design: Design, targets: tuple[SanPort, ...]) -> Message | str:
    ports = multimap((target.element, target.name) for target in targets)
    parts = [with_label(design.name_of(key), ", ".join(names)) for key, names in ports.items()]
    return with_semicolons(*parts) if parts else "–"


def _multipathing(design: Design) -> Iterator[Message]:
    if local_pools(design):
        yield msg("The servers that use an array need multipathing; Storage Spaces Direct does not use it.")
    else:
        yield msg("Every server needs multipathing, or it sees each path as a disk of its own.")
    for family, arrays in group_by(design.arrays, lambda array: array.family).items():
        names = named(design, (array.id for array in arrays))
        if family in _POLICIES:
            policy, source = _POLICIES[family]
            yield msg("For {arrays}, the vendor recommends the policy {policy}.", arrays=names, policy=policy)
            yield from citations((source,))
        else:
            yield msg("For {arrays}, the vendor's guide decides the load-balancing policy.", arrays=names)
    yield msg("Take the device-specific module (DSM) and the timers from the vendor's guide.")


def _paths(design: Design, zones: tuple[Zone, ...]) -> Table:
    alike: defaultdict[tuple[str, str, int, int], list[str]] = defaultdict(list)
    portals = Counter(port.array for port in array_ports(design) if port.network in iscsi_networks(design))
    for link in design.san_links:
        targets = (target for zone in zones if zone.initiator.element == link.node for target in zone.targets)
        zoned = portals[link.array] + sum(target.element == link.array for target in targets)
        alike[design.node(link.node).site, link.array, link.paths, zoned].append(link.node)
    rows = []
    for (site, array, paths, zoned), nodes in alike.items():
        names = Cell(name_ranges(design, nodes), strong=True)
        access = msg("local") if design.array(array).site == site else msg("remote")
        rows.append((names, design.name_of(array), access, str(paths), str(zoned)))
    columns = (
        Column(msg("Servers")),
        Column(msg("Array")),
        Column(msg("Access")),
        Column(msg("Independent paths"), Align.RIGHT),
        Column(msg("Paths in MPIO"), Align.RIGHT),
    )
    note = msg("MPIO shows one path to a LUN for each pair of host adapter and array port that a zone joins.")
    return Table(msg("Paths from each server"), columns, tuple(rows), "" if design.uses_iscsi else note, name="paths")
