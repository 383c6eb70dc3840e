"""The lines of a bill, as they are ordered. Both design documents and the workbook print these.

A part has one price, but may be ordered as several products. A pool's server becomes two lines, the server and its
drives. Each has the price of its row in the price list; a price that was typed is that of the whole part, and so stands
in the server's line. Either way the lines add up to the part's cost.
"""

from collections.abc import Iterable, Iterator
from copy import replace

from msgspec import Struct

from designer.base.texts import Message, msg, with_commas, with_label
from designer.costs.bill import billed_costs
from designer.costs.bom_item import PartGroup
from designer.costs.circuits import circuit_lots
from designer.costs.licences import licence_counts
from designer.costs.listing import ListedComponent
from designer.costs.materials import circuits_of, local_cables
from designer.costs.parts import (
    FABRIC,
    MEDIATOR,
    OWN_DISKS,
    WITNESS_LINK,
    listed_parts,
    marked_existing,
    own_disks_text,
    server_text,
)
from designer.costs.pricing import PartCost, Pricing, billed_parts
from designer.costs.specifications import ServerSpec, product_word, specification_of
from designer.model.design import Design
from designer.model.drives import drive_text
from designer.model.link import NetworkLink, ReplicationLink
from designer.model.node import Node
from designer.model.prices import NO_PRICE, Price, PriceColumn, PriceList
from designer.planning.extent import inter_site_links
from designer.planning.sizing.distance import is_own_fibre
from designer.report.content import Text
from designer.report.left_out import has_own_items
from designer.report.sections.bill.locations import counted_places, location_of
from designer.report.terms import medium_text

_SERVERS = msg("Servers")
_STORAGE = msg("Storage")
_SWITCHES = msg("Switches")
_LINKS = msg("Links")
_CABLES = msg("Cables")
_LICENCES = msg("Licences")
_BACKUP = msg("Backup")
_BOXES = msg("Other equipment")
_OTHER = msg("Other costs")
_HEADINGS = (_SERVERS, _STORAGE, _SWITCHES, _LINKS, _CABLES, _LICENCES, _BACKUP, _BOXES, _OTHER)
_HEADING_BY_GROUP = {
    PartGroup.SERVERS: _SERVERS,
    PartGroup.ARRAYS: _STORAGE,
    PartGroup.SWITCHES: _SWITCHES,
    PartGroup.LINKS: _LINKS,
    PartGroup.LICENCES: _LICENCES,
    PartGroup.BACKUP: _BACKUP,
    PartGroup.BOXES: _BOXES,
    PartGroup.OTHER: _OTHER,
}
_HEADING_BY_PRODUCT = {FABRIC: _SWITCHES, MEDIATOR: _STORAGE, "witness": _SERVERS, WITNESS_LINK: _LINKS}
"""The headings of products that count as other costs, but that a reader looks for beside similar equipment."""


class BillLine(Struct, frozen=True):
    """One line of the bill: ``count`` equal units, each at ``price``.

    ``title`` is our specification of a unit. ``name`` and ``part_number`` come from the firm's price list.
    """

    title: Message
    count: int
    price: Price = NO_PRICE
    where: Text = ""
    name: str = ""
    part_number: str = ""
    remark: Message | None = None
    """What the units are for, or why there are so many."""
    unlisted_text: Message | None = None
    """The note that the price list lacks this product, if it does."""
    is_name_enough: bool = False
    """Whether the title adds nothing to a name, as for a drive or a licence."""
    is_included: bool = False
    """Whether the price of another line covers it."""
    is_owned: bool = False

    @property
    def purchase(self) -> float:
        return self.count * (self.price.once or 0)

    @property
    def yearly(self) -> float:
        return self.count * (self.price.yearly or 0)


def bill_lines(design: Design, prices: PriceList, *, in_detail: bool) -> dict[Message, list[BillLine]]:
    """Return the lines under their headings.

    ``in_detail`` adds the cables, names each link, and says how the licences are counted.
    """
    pricing = Pricing(design, prices)
    groups: dict[Message, list[BillLine]] = {heading: [] for heading in _HEADINGS}
    of_cluster = listed_parts(design)
    own_items = [part for part in billed_parts(design, prices) if part not in of_cluster and not part.is_replaced]
    for part in (*of_cluster, *own_items):
        cost = PartCost(part, pricing.years) if part.owned else pricing.cost_of(part).as_ordered()
        # A lump sum is nothing but its price. Any other part has to be ordered, and so has a line without one too.
        is_lump_sum = part in own_items and part.list_row is None
        if is_lump_sum and not cost.price.is_entered:
            continue
        heading = _HEADING_BY_PRODUCT.get(product_word(part.kind), _HEADING_BY_GROUP[part.group])
        groups[heading] += [_marked(line, cost) for line in _lines_of(design, cost, in_detail=in_detail)]
    # Cables can be priced only as the architect's own items, so beside such items our lines might repeat them.
    if in_detail and not has_own_items(billed_costs(design, prices)):
        groups[_CABLES] += _cable_lines(design)
    return {heading: lines for heading, lines in groups.items() if lines}


def _marked(line: BillLine, cost: PartCost) -> BillLine:
    """Add to the line's title that the client already owns the part."""
    if cost.part.owned:
        return replace(line, title=marked_existing(line.title), is_owned=True)
    return line


def _lines_of(design: Design, cost: PartCost, *, in_detail: bool) -> Iterable[BillLine]:
    """Return the lines by which one part is ordered, such as a server and its drives."""
    part = cost.part
    part_line = _whole_part(design, cost)
    element = design.by_id.get(part.subjects[0]) if part.subjects else None
    if part.group is PartGroup.LICENCES:
        reason = _licence_reason(design, cost) if in_detail else None
        return (replace(part_line, remark=reason, is_name_enough=True),)
    if isinstance(element, Node) and product_word(part.kind) == OWN_DISKS:
        return (_local_disks_line(design, element, cost, part_line),)
    is_server = isinstance(specification_of(part.kind), ServerSpec)
    if isinstance(element, Node) and is_server and element.drives and element.id in design.pool_by_node:
        return _pool_server_lines(design, element, cost, part_line)
    if isinstance(element, NetworkLink | ReplicationLink):
        line = (
            _named_link_line(design, element, cost, part_line)
            if in_detail
            else _link_line(design, element, cost, part_line)
        )
        return (line,)
    if part.kind == WITNESS_LINK:
        what = msg("WAN or internet access from the site to the witness, through your core network")
        part_line = replace(part_line, remark=what)
    return (replace(part_line, is_name_enough=cost.listing.is_name_of(part.title)),)


def _whole_part(design: Design, cost: PartCost) -> BillLine:
    return BillLine(
        cost.part.title,
        cost.part.count,
        cost.price,
        where=location_of(design, cost.part),
        name=cost.listing.name,
        part_number=cost.listing.part_number,
        unlisted_text=cost.unlisted_text,
    )


def _as_product(line: BillLine, cost: PartCost, listed: ListedComponent) -> BillLine:
    """Turn a part's line into that of one of its products, with the product's count, name and price.

    A price that the architect typed stays.
    """
    line = replace(line, count=cost.part.count * listed.component.count, name="", part_number="", unlisted_text=None)
    if listed.row is None:
        return replace(line, unlisted_text=msg("not in the price list") if cost.unlisted_text else None)
    once = listed.row.price.once if _is_from_list(cost, PriceColumn.ONCE) else line.price.once
    yearly = listed.row.price.yearly if _is_from_list(cost, PriceColumn.YEARLY) else line.price.yearly
    product = listed.row.product
    return replace(line, name=product.name, part_number=product.part_number, price=Price(once=once, yearly=yearly))


def _is_from_list(cost: PartCost, column: PriceColumn) -> bool:
    return cost.typed.cell(column) is None and cost.price.cell(column) is not None


def _sole_product(cost: PartCost) -> ListedComponent | None:
    """Return the listed product if one part consists of several of it, such as a host's drives.

    Return None if a price was typed, since that is for the whole part.
    """
    if not cost.listing.rows or cost.typed.is_entered:
        return None
    listed = cost.listing.components[0]
    return listed if listed.component.count > 1 else None


def _pool_server_lines(design: Design, node: Node, cost: PartCost, part_line: BillLine) -> tuple[BillLine, BillLine]:
    server = replace(part_line, title=server_text(design, node))
    drives = BillLine(
        drive_text(node),
        part_line.count * node.drives,
        where=location_of(design, cost.part, each=node.drives),
        remark=_drives_remark(design, node, cost.part.subjects),
        is_name_enough=True,
        is_included=cost.typed.once is not None,
    )
    if not cost.listing.components:
        return server, drives
    listed_server, listed_drives = cost.listing.components
    return _as_product(server, cost, listed_server), _as_product(drives, cost, listed_drives)


def _drives_remark(design: Design, node: Node, node_ids: Iterable[str]) -> Message:
    """Say how many drives each server has, and name the servers unless all have the same drives.

    Servers that differ only in their drives share one line, so the reader could not tell otherwise.
    """
    if all((other.drives, other.drive_gib) == (node.drives, node.drive_gib) for other in design.nodes):
        return msg("{n} in each server", n=node.drives)
    names = tuple(map(design.name_of, node_ids))
    if len(names) == 1:
        return msg("{n} in {server}", n=node.drives, server=names[0])
    return msg("{n} in each of {servers}", n=node.drives, servers=names)


def _local_disks_line(design: Design, host: Node, cost: PartCost, part_line: BillLine) -> BillLine:
    purpose = own_disks_text(design, host.id)
    if listed := _sole_product(cost):
        return _as_product(
            replace(part_line, title=drive_text(host), remark=purpose, is_name_enough=True), cost, listed
        )
    return replace(part_line, title=purpose) if part_line.name else part_line


def _link_line(design: Design, link: NetworkLink | ReplicationLink, cost: PartCost, part_line: BillLine) -> BillLine:
    line = replace(
        part_line, title=with_commas(part_line.title, "Fibre Channel" if _is_fibre_channel(design, link) else None)
    )
    if listed := _sole_product(cost):
        return _as_product(replace(line, title=msg("Circuit of: {link}", link=line.title)), cost, listed)
    return line


def _named_link_line(
    design: Design, link: NetworkLink | ReplicationLink, cost: PartCost, part_line: BillLine
) -> BillLine:
    """Return a link's line for the detailed bill, with the link's name.

    A link with cables is ordered circuit by circuit, each at its share of the link's price.
    """
    circuits = circuits_of(design, link)
    if not circuits:
        line = _link_line(design, link, cost, part_line)
        return replace(line, title=with_label(link.name, line.title))

    medium = medium_text(circuits[0].rate_mbit, is_fibre_channel=_is_fibre_channel(design, link))
    if is_own_fibre(design) and link in inter_site_links(design):
        medium = with_commas(medium, msg("private fibre with optics"))
    title = msg("Circuit of the link “{name}”: {medium}", name=link.name, medium=medium)
    line = _as_product(part_line, cost, cost.listing.components[0]) if cost.listing.rows else part_line
    return replace(line, title=title, count=len(circuits), price=_share_of(cost.price, len(circuits)))


def _share_of(price: Price, count: int) -> Price:
    once = None if price.once is None else price.once / count
    yearly = None if price.yearly is None else price.yearly / count
    return Price(once=once, yearly=yearly)


def _is_fibre_channel(design: Design, link: NetworkLink | ReplicationLink) -> bool:
    return any(lot.link == link and lot.is_fibre_channel and not lot.for_hosts for lot in circuit_lots(design))


def _licence_reason(design: Design, cost: PartCost) -> Message | None:
    """Say how the licences are counted."""
    return next((licence.reason for licence in licence_counts(design) if licence.product in cost.part.subjects), None)


def _cable_lines(design: Design) -> Iterator[BillLine]:
    for lot in local_cables(design):
        title = msg("Cable: {medium}", medium=medium_text(lot.rate_mbit, is_fibre_channel=lot.is_fibre_channel))
        yield BillLine(title, lot.by_site.total(), where=counted_places(design, lot.by_site))
