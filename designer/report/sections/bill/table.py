"""The bill as a table that reads like a quotation.

Each line has its purchase and its cost for one year, and each of these columns has its sum. The total over the cost
period belongs to neither, so it stands below them in a row of its own.
"""

from collections.abc import Sequence
from copy import replace

from designer.base.grouping import group_by
from designer.base.texts import Message, as_message, msg, msg_n, one_per_line, sentences, with_commas, with_semicolons
from designer.costs.bill import (
    EACH_YEAR,
    PURCHASE,
    CostFigure,
    billed_costs,
    marked_as_example,
    missing_prices,
    money_text,
)
from designer.costs.licences import recovery_rights_text
from designer.costs.materials import local_cables
from designer.infrastructure.storage.pool_texts import pool_hardware_text
from designer.model.design import Design
from designer.model.prices import Price, PriceList
from designer.planning.sizing.distance import is_own_fibre
from designer.report.content import Align, Cell, Column, GroupRow, Row, Table, Text
from designer.report.left_out import has_own_items
from designer.report.sections.bill.lines import BillLine, bill_lines
from designer.report.stated_cost import CostForm, StatedCost
from designer.report.terms import medium_text

_NO_AMOUNT = "–"


def bill_table(
    design: Design, prices: PriceList, stated: StatedCost | None, first_note: Message, *, in_detail: bool
) -> Table:
    """Return the bill of a design as a table, with its sums and its note.

    With ``in_detail``, a column of locations takes the place of the unit prices, and equal products are not joined.
    """
    cost = billed_costs(design, prices)
    groups = bill_lines(design, prices, in_detail=in_detail)
    has_part_numbers = any(line.part_number for lines in groups.values() for line in lines)
    layout = _Layout(cost, has_part_numbers=has_part_numbers, in_detail=in_detail)
    rows: list[Row] = []
    for heading, lines in groups.items():
        rows.append(GroupRow(heading))
        rows += map(layout.row, lines if in_detail else _each_product_once(lines))
    if cost is not None:
        rows.append(layout.sums(cost))
        if closing := _closing_text(cost, stated):
            rows.append(GroupRow(closing, is_total=True))
    note = sentences(first_note, bill_note(design, cost, in_detail=in_detail))
    return Table(msg("Equipment, links and licences"), layout.columns(), tuple(rows), note, name="bill")


def total_title(cost: CostFigure | None) -> Message:
    title = msg("Total") if cost is None or cost.is_complete else msg("Total of the priced items")
    return marked_as_example(title) if cost is not None and cost.is_example else title


def bill_note(design: Design, cost: CostFigure | None, *, in_detail: bool = True) -> Message | None:
    """Return the note under the bill: remarks on its scope, and on missing prices."""
    remarks = (
        recovery_rights_text(design),
        pool_hardware_text(design),
        msg("The low-level design lists the cables.") if local_cables(design) and not in_detail else None,
        _cables_text(design, in_detail=in_detail)
        if has_own_items(cost)
        else _accessories_text(design, in_detail=in_detail),
        None if cost is None else missing_prices(design, cost),
    )
    return sentences(*remarks) if any(remarks) else None


def _cables_text(design: Design, *, in_detail: bool) -> Message | None:
    """Say that cables may be extra, for a bill in which only the architect's own items can price them."""
    lots = []
    for lot in local_cables(design):
        medium = medium_text(lot.rate_mbit, is_fibre_channel=lot.is_fibre_channel)
        lots.append(msg("{n} × {facts}", n=lot.by_site.total(), facts=medium))
    if not lots:
        return None
    counted = msg("The design needs these cables: {cables}.", cables=with_semicolons(*lots))
    extra = msg(
        "Cables, transceivers, patch panels, boot drives and out-of-band management cost extra unless the bill of "
        "materials lists them."
    )
    return sentences(counted if in_detail else None, extra)


def _accessories_text(design: Design, *, in_detail: bool) -> Message | None:
    if not design.switches:
        return None
    has_carrier = any(link.switches for link in design.network_links) and not is_own_fibre(design)
    leads = msg("Nor does it list the leads from the switches to the carrier's equipment.")
    return sentences(
        msg("The bill of materials lists no transceivers, patch panels, boot drives or out-of-band management."),
        leads if has_carrier and in_detail else None,
    )


class _Layout:
    """The columns that this bill needs, and a line's cells in them."""

    def __init__(self, cost: CostFigure | None, *, has_part_numbers: bool, in_detail: bool) -> None:
        self._has_part_numbers = has_part_numbers
        self._has_locations = in_detail
        self._has_purchase = cost is not None
        self._has_unit_prices = cost is not None and not in_detail
        self._has_yearly = cost is not None and cost.yearly > 0

    def columns(self) -> tuple[Column, ...]:
        columns = [Column(msg("Item"), share=6)]
        if self._has_part_numbers:
            columns.append(Column(msg("Part number")))
        if self._has_locations:
            columns.append(Column(msg("Location"), share=2))
        columns.append(Column(msg("Quantity"), Align.RIGHT))
        if self._has_unit_prices:
            columns.append(Column(msg("Unit price"), Align.RIGHT))
        if self._has_purchase:
            columns.append(Column(PURCHASE, Align.RIGHT))
        if self._has_yearly:
            columns.append(Column(EACH_YEAR, Align.RIGHT))
        return tuple(columns)

    def row(self, line: BillLine) -> Row:
        cells: list[Text] = [_description(line)]
        if self._has_part_numbers:
            cells.append(line.part_number)
        if self._has_locations:
            cells.append(line.where)
        cells.append(str(line.count))
        if self._has_unit_prices:
            cells.append(_unit_price_text(line.price))
        if self._has_purchase:
            cells.append(_purchase_text(line))
        if self._has_yearly:
            cells.append(money_text(line.yearly, None) if line.yearly else _NO_AMOUNT)
        return tuple(cells)

    def sums(self, cost: CostFigure) -> Row:
        is_purchase_known = cost.is_complete or cost.purchase > 0
        amounts: list[Text] = [money_text(cost.purchase, cost.currency) if is_purchase_known else _NO_AMOUNT]
        if self._has_yearly:
            amounts.append(money_text(cost.yearly, cost.currency))
        blanks = [""] * (len(self.columns()) - len(amounts) - 1)
        return tuple(Cell(text, strong=True) for text in (total_title(cost), *blanks, *amounts))


def _closing_text(cost: CostFigure, stated: StatedCost | None) -> Message | None:
    """Return the last row's text, the total over the cost period; None if it would only repeat the purchase."""
    if stated is not None and stated.form is CostForm.QUOTED:
        title = marked_as_example(msg("Total")) if cost.is_example else msg("Total")
        amount = stated.text
    elif cost.yearly:
        title = total_title(cost)
        amount = money_text(cost.total, cost.currency)
    else:
        return None
    return msg_n(
        "{total} over {n} year: {amount}", "{total} over {n} years: {amount}", cost.years, total=title, amount=amount
    )


def _unit_price_text(price: Price) -> Text:
    if price.yearly and not price.once:
        return msg("{amount} a year", amount=money_text(price.yearly, None))
    return _NO_AMOUNT if price.once is None else money_text(price.once, None)


def _purchase_text(line: BillLine) -> Text:
    if line.is_included:
        return msg("included")
    return _NO_AMOUNT if line.price.once is None else money_text(line.purchase, None)


def _description(line: BillLine) -> Message:
    """Put the name from the price list above what the design asks of the product."""
    if line.name and line.is_name_enough:
        return one_per_line(line.name, line.remark)
    return one_per_line(line.name or None, with_commas(line.title, line.unlisted_text), line.remark)


def _each_product_once(lines: Sequence[BillLine]) -> list[BillLine]:
    """Join the lines that order the same product at the same price, such as two routes or two repositories."""

    def product(line: BillLine) -> object:
        title = None if line.name or line.part_number else line.title
        return replace(line, title=as_message(title or ""), count=0, where="")

    joined = []
    for alike in group_by(lines, product).values():
        by_title = group_by(alike, lambda line: line.title)
        titles = list(by_title)
        if len(titles) > 1:
            titles = [msg("{n} × {facts}", n=_count(same_title), facts=title) for title, same_title in by_title.items()]
        joined.append(replace(alike[0], title=one_per_line(*titles), count=_count(alike)))
    return joined


def _count(lines: Sequence[BillLine]) -> int:
    return sum(line.count for line in lines)
