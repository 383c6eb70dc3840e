"""The bill of materials (BOM) chapter for the chosen variant."""

from collections import Counter
from collections.abc import Iterable, Iterator

from designer.analysis.bom.costs import costs
from designer.analysis.bom.licences import licence_counts
from designer.analysis.bom.materials import arrays, drives, lines, mediator_host, needed_gib, servers
from designer.analysis.figures.replication_link import paths_text
from designer.analysis.rules.products import PRODUCT_LABELS, fitting_product
from designer.base.record import record
from designer.base.texts import Decimal, Message, msg, msg_n, sentences
from designer.base.units import memory_text, rate_text
from designer.model.array import Array, model_name
from designer.model.design import Design
from designer.model.link import NetworkLink, ReplicationLink
from designer.model.node import Node
from designer.model.workload import WorkloadKind
from designer.report.content import Align, Cell, Column, GroupRow, Row, Section, Table, Text
from designer.report.evidence import AnalysedDesign

_MIB_PER_GIB = 1024


@record
class _Item:
    """One row of the bill. ``amount`` is the total cost, or None if no price was entered."""

    count: int
    what: Text
    where: Text
    amount: float | None = None


def materials_section(studied: AnalysedDesign) -> Section | None:
    """Servers, arrays, fabrics, links and licences; None if the variant has no nodes and no arrays."""
    design = studied.design
    if not design.nodes and not design.arrays:
        return None
    priced = costs(design)
    years = design.cluster.costs.years
    groups = (
        (msg("Servers"), tuple(_servers(design, years))),
        (msg("Storage"), (*_arrays(design, years), *_fabrics(design), *_drives(design), *_mediator(design))),
        (msg("Links"), tuple(_links(design, years))),
        (msg("Licences"), tuple(_licences(design))),
        (msg("Other costs"), tuple(_other(design))),
    )
    currency = "" if priced is None else priced.currency
    rows: list[Row] = []
    for title, items in groups:
        if items:
            rows.append(GroupRow(title))
            rows += [_row(item, currency, is_priced=priced is not None) for item in items]
    columns = [Column(msg("Quantity"), Align.RIGHT), Column(msg("Item"), share=5), Column(msg("Location"), share=2)]
    if priced is not None:
        columns.append(Column(msg("Cost"), Align.RIGHT))
        rows.append(("", Cell(msg("Total"), strong=True), "", Cell(_money(priced.total, currency), strong=True)))
    table = Table(
        msg("Equipment, links and licences"), tuple(columns), tuple(rows), _note(design, is_priced=bool(priced))
    )
    return Section(msg("Bill of materials"), (table,))


def _note(design: Design, *, is_priced: bool) -> Message:
    years = design.cluster.costs.years
    return sentences(
        msg("Racks, cabling, network switches and guest licences are not included."),
        msg("SQL Server licences are not included either; the client provides them.")
        if any(role.kind is WorkloadKind.SQL_SERVER for role in design.vms)
        else None,
        msg_n(
            "Prices are as entered; annual costs cover {n} year.",
            "Prices are as entered; annual costs cover {n} years.",
            years,
        )
        if is_priced
        else None,
    )


def _row(item: _Item, currency: str, *, is_priced: bool) -> Row:
    cells: tuple[Cell | Text, ...] = (str(item.count) if item.count else "", item.what, item.where)
    if not is_priced:
        return cells
    return (*cells, Cell("–") if item.amount is None else _money(item.amount, currency))


def _money(amount: float, currency: str) -> Message:
    return msg("{total}\u00a0{currency}", total=Decimal(amount, 0), currency=currency)


def _servers(design: Design, years: int) -> Iterator[_Item]:
    for lot in servers(design):
        node = lot.example
        what = msg(
            "Server with {sockets} × {cores} cores ({family}), {memory}, {adapters}",
            sockets=node.sockets,
            cores=node.cores_per_socket,
            family=node.cpu_family or "–",
            memory=memory_text(node.memory_mib),
            adapters=_adapters(node),
        )
        yield _Item(len(lot.parts), what, _places(design, lot.parts), lot.amount(years))


def _adapters(node: Node) -> Message:
    """List the HBAs, then the network adapters by speed, fastest first."""
    kinds = [msg("{n} × HBA {rate}", n=node.hbas, rate=rate_text(node.hba_rate_mbit))] if node.hbas else []
    rates = Counter(nic.rate_mbit for nic in node.nics)
    kinds += [msg("{n} × NIC {rate}", n=rates[rate], rate=rate_text(rate)) for rate in sorted(rates, reverse=True)]
    return msg("{adapters}", adapters=tuple(kinds)) if kinds else msg("no adapters")


def _arrays(design: Design, years: int) -> Iterator[_Item]:
    for lot in arrays(design):
        array = lot.example
        needed = max(needed_gib(design, member) for member in lot.parts) * _MIB_PER_GIB
        size = (
            msg("at least {needed} for LUNs", needed=memory_text(needed))
            if array.usable_gib is None
            else msg(
                "{usable} usable, {needed} of it for LUNs",
                usable=memory_text(array.usable_gib * _MIB_PER_GIB),
                needed=memory_text(needed),
            )
        )
        what = msg(
            "Array {model}, {processors}, {size}",
            model=model_name(array) or "–",
            processors=msg_n("{n} storage processor", "{n} storage processors", array.storage_processors),
            size=size,
        )
        yield _Item(len(lot.parts), what, _places(design, lot.parts), lot.amount(years))


def _drives(design: Design) -> Iterator[_Item]:
    for lot in drives(design):
        yield _Item(
            lot.count, msg("Flash drive for the pool, {size}\u00a0GiB", size=lot.drive_gib), msg("in the servers")
        )


def _mediator(design: Design) -> Iterator[_Item]:
    if (host := mediator_host(design)) is not None:
        yield _Item(1, msg("Mediator"), host)


def _fabrics(design: Design) -> Iterator[_Item]:
    sites = [site for site in design.sites if site.fabrics and design.arrays_in(site.id)]
    if sites:
        where = tuple(msg("{n}\u00a0×\u00a0{site}", n=site.fabrics, site=site.place or site.name) for site in sites)
        yield _Item(sum(site.fabrics for site in sites), msg("Storage fabric"), msg("{places}", places=where))


def _links(design: Design, years: int) -> Iterator[_Item]:
    for lot in lines(design):
        link = lot.example
        where = msg("{first} – {second}", first=_place_of(design, link.a), second=_place_of(design, link.b))
        yield _Item(1, _link_text(link), where, lot.amount(years))


def _link_text(link: ReplicationLink | NetworkLink) -> Message:
    if isinstance(link, ReplicationLink):
        paths = paths_text(link)
        return msg(
            "Replication link “{name}”, {rate}, {paths}", name=link.name, rate=rate_text(link.rate_mbit), paths=paths
        )
    return msg("Network link “{name}”, {rate}", name=link.name, rate=rate_text(link.rate_mbit))


def _place_of(design: Design, end: str) -> str:
    """Return the location, or else the name, of the site at a link's end (a site or an array)."""
    element = design.find(end)
    site = design.site(element.site if isinstance(element, Array) else end)
    return site.place or site.name


def _licences(design: Design) -> Iterator[_Item]:
    fitting = fitting_product(design)
    for licence in licence_counts(design):
        why = licence.reason
        if fitting is not None and licence.product == PRODUCT_LABELS[design.cluster.enabler.product]:
            why = sentences(why, msg("It is not compatible with these arrays; {fitting} is required.", fitting=fitting))
        yield _Item(licence.count, msg("{product}. {why}", product=licence.product, why=why), "")
    if design.cluster.costs.licences is not None:
        yield _Item(0, msg("All licences"), "", design.cluster.costs.licences)


def _other(design: Design) -> Iterator[_Item]:
    if design.cluster.costs.other is not None:
        yield _Item(0, msg("As entered"), "", design.cluster.costs.other)


def _places(design: Design, parts: Iterable[Node | Array]) -> Message:
    sites = Counter(part.site for part in parts)
    places = tuple(msg("{n}\u00a0×\u00a0{site}", n=n, site=_place_of(design, site)) for site, n in sites.items())
    return msg("{places}", places=places)
