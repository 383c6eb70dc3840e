"""SAN zoning and multipathing."""

from collections import defaultdict
from collections.abc import Iterator
from functools import reduce

from designer.base.texts import Message, msg, sentences
from designer.model.array import Array, ArrayFamily
from designer.model.design import Design
from designer.planning.network.fabrics import SanPort, Zone, zones_of
from designer.report.citations import citations
from designer.report.content import Align, Block, Cell, Column, Paragraph, Row, Section, Table
from designer.report.row_grouping import name_ranges
from designer.resilience.evaluation.name_lists import named

_MOST_LISTED = 8
_POLICIES = {ArrayFamily.FLASHARRAY: ("Round Robin", "S241"), ArrayFamily.ONTAP: ("Round Robin with Subset", "S242")}
"""The MPIO load-balancing policies that vendors publish, with their sources."""


def san_sections(design: Design, *, compact: bool = True) -> tuple[Section, ...]:
    """``compact`` prints many zones as patterns. Empty if no node has a path to an array."""
    zones = zones_of(design)
    if not zones:
        return ()
    return (
        Section(msg("SAN zoning"), tuple(_zoning(design, zones, compact=compact))),
        Section("MPIO", (Paragraph(sentences(*_multipathing(design))), _paths(design, zones))),
    )


def _zoning(design: Design, zones: tuple[Zone, ...], *, compact: bool) -> Iterator[Block]:
    is_remote = any(target.site != zone.initiator.site for zone in zones for target in zone.targets)
    yield Paragraph(
        sentences(
            msg("Each zone holds one host adapter and the array ports of its fabric. Zone names are proposals."),
            msg(
                "Nodes also reach the other site's array, so each fabric needs inter-switch links between the sites, "
                "which the cable schedule does not list. Never join different fabrics."
            )
            if is_remote
            else msg("Nodes are zoned only to the arrays of their own site."),
        )
    )
    is_folded = compact and len(zones) > _MOST_LISTED
    series: defaultdict[object, list[Zone]] = defaultdict(list)
    for zone in sorted(zones, key=lambda zone: zone.initiator.fabric):
        series[(zone.initiator.site, zone.initiator.name, zone.targets) if is_folded else zone].append(zone)
    columns = (Column(msg("Zone")), Column(msg("Fabric")), Column(msg("Initiator")), Column(msg("Targets"), share=3))
    note = sentences(
        msg("The SAN cable schedule has the WWPNs."),
        msg("A row with several nodes stands for one zone each, with the node's name in place of *.")
        if len(series) < len(zones)
        else None,
    )
    yield Table(msg("SAN zones"), columns, tuple(_zone_row(design, alike) for alike in series.values()), note)


def _zone_row(design: Design, zones: list[Zone]) -> Row:
    first = zones[0].initiator
    host = "".join(sign if sign.isalnum() else "_" for sign in design.name_of(first.element))
    return (
        Cell(f"z_{host if len(zones) == 1 else '*'}_{first.name}", strong=True),
        first.fabric,
        f"{name_ranges(design, [zone.initiator.element for zone in zones])}: {first.name}",
        _targets(design, zones[0].targets),
    )


def _targets(design: Design, targets: tuple[SanPort, ...]) -> Message | str:
    ports: defaultdict[str, list[str]] = defaultdict(list)
    for target in targets:
        ports[target.element].append(target.name)
    parts = [msg("{name}: {value}", name=design.name_of(key), value=", ".join(names)) for key, names in ports.items()]
    return reduce(lambda first, second: msg("{first}; {second}", first=first, second=second), parts) if parts else "–"


def _multipathing(design: Design) -> Iterator[Message]:
    yield msg("Every node needs multipathing, or it sees each path as a disk of its own.")
    families: defaultdict[ArrayFamily, list[Array]] = defaultdict(list)
    for array in design.arrays:
        families[array.family].append(array)
    for family, arrays in families.items():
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
    for link in design.san_links:
        targets = (target for zone in zones if zone.initiator.element == link.node for target in zone.targets)
        zoned = sum(target.element == link.array for target in targets)
        alike[design.node(link.node).site, link.array, link.paths, zoned].append(link.node)
    rows = tuple(
        (
            Cell(name_ranges(design, nodes), strong=True),
            design.name_of(array),
            msg("local") if design.array(array).site == site else msg("remote"),
            str(paths),
            str(zoned),
        )
        for (site, array, paths, zoned), nodes in alike.items()
    )
    columns = (
        Column(msg("Nodes")),
        Column(msg("Array")),
        Column(msg("Access")),
        Column(msg("Independent paths"), Align.RIGHT),
        Column(msg("Paths in MPIO"), Align.RIGHT),
    )
    note = msg("MPIO shows one path to a LUN for each pair of host adapter and array port that a zone joins.")
    return Table(msg("Paths from each node"), columns, rows, note)
