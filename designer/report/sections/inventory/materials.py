"""The bill of materials (BOM) of the chosen variant, as a chapter of the low-level design and as a worksheet."""

from designer.base.texts import Message, msg, msg_n, sentences, with_aside, with_commas, with_full_stop, with_label
from designer.costs.bill import EACH_YEAR, PURCHASE, CostFigure, billed_costs, money_text
from designer.costs.pricing import cost_terms
from designer.model.design import Design
from designer.model.prices import NO_PRICES, PriceList
from designer.model.project_data.currency import RATES_CURRENCY, is_currency_sign
from designer.report.content import Align, Cell, Column, Formula, Paragraph, Row, Section, Table, Text
from designer.report.evidence import AnalysedDesign
from designer.report.left_out import left_out_text
from designer.report.sections.bill.lines import BillLine, bill_lines
from designer.report.sections.bill.table import bill_note, bill_table, total_title
from designer.report.sections.budget import budget_blocks, budget_sentence, cost_sentence
from designer.report.stated_cost import StatedCost


def materials_section(
    studied: AnalysedDesign, prices: PriceList = NO_PRICES, budget: StatedCost | None = None
) -> Section | None:
    """``budget`` is the cost that the document states. Return None if the variant has no nodes and no arrays."""
    design = studied.design
    if not design.nodes and not design.arrays:
        return None
    table = bill_table(design, prices, budget, left_out_text(design, billed_costs(design, prices)), in_detail=True)
    if budget is None or not budget.is_budget:
        return Section(msg("Bill of materials"), (table,))
    sentence = Paragraph(budget_sentence(budget), name="indicative-cost")
    return Section(msg("Bill of materials"), (table, sentence, *budget_blocks(budget)))


def bill_list(design: Design, prices: PriceList, stated: StatedCost | None = None) -> Table:
    """The bill with unit costs, whose amounts and total a workbook calculates. A missing price is left to fill in."""
    cost = billed_costs(design, prices)
    currency, cost_heading = _currency_and_heading(cost)
    _, years = cost_terms(design, prices)
    groups = bill_lines(design, prices, in_detail=True) if design.nodes or design.arrays else {}
    names_products = any(cell for lines in groups.values() for line in lines for cell in _product_cells(line))
    product_titles = (msg("Name"), msg("Part number")) if names_products else ()

    rows: list[Row] = []
    for heading, lines in groups.items():
        for line in lines:
            item = msg("{product}. {why}", product=line.title, why=line.remark) if line.remark else line.title
            product = _product_cells(line) if names_products else ()
            rows.append((heading, item, line.where, *_figures(line, currency, years), *product))
    if rows:
        blanks = ("",) * len(product_titles)
        rows.append((*_total_cells(cost, currency), *blanks))

    columns = (*_columns(cost_heading), *map(Column, product_titles))
    return Table("", columns, tuple(rows), _list_note(design, cost, years, stated))


def _currency_and_heading(cost: CostFigure | None) -> tuple[str | None, Message]:
    """A currency that a workbook's number format cannot hold goes into the heading instead of the cells."""
    heading = msg("Cost")
    if cost is None:
        return None, heading
    currency = cost.currency or RATES_CURRENCY
    if currency.isalpha() or is_currency_sign(currency):
        return currency, heading
    return None, with_aside(heading, currency)


def _columns(cost_heading: Message) -> tuple[Column, ...]:
    return (
        Column(msg("Category")),
        Column(msg("Item")),
        Column(msg("Location")),
        Column(msg("Quantity"), Align.RIGHT),
        Column(msg("Unit cost"), Align.RIGHT),
        Column(cost_heading, Align.RIGHT),
        Column(msg("Unit cost per year"), Align.RIGHT),
        Column(PURCHASE, Align.RIGHT),
        Column(EACH_YEAR, Align.RIGHT),
        Column(msg("Years"), Align.RIGHT),
    )


def _total_cells(cost: CostFigure | None, currency: str | None) -> tuple[Cell | Text, ...]:
    amounts = (cost.total, cost.purchase, cost.yearly) if cost else (0, 0, 0)
    total, purchase, yearly = (
        Cell(money_text(amount, currency), strong=True, formula=Formula.SUM) for amount in amounts
    )
    return "", Cell(total_title(cost), strong=True), "", "", "", total, "", purchase, yearly, ""


def _list_note(design: Design, cost: CostFigure | None, years: int, stated: StatedCost | None) -> Message:
    return sentences(
        with_full_stop(with_label(msg("Variant"), design.label)),
        left_out_text(design, cost),
        bill_note(design, cost),
        msg_n("Annual costs cover {n} year.", "Annual costs cover {n} years.", years) if cost else None,
        cost_sentence(stated) if stated and stated.total.estimated else None,
    )


def _figures(line: BillLine, currency: str | None, years: int) -> tuple[Cell | Text, ...]:
    """Return the cells from the quantity to the years."""
    needs_price = not (line.price.is_entered or line.is_included or line.is_owned)
    return (
        str(line.count),
        "" if needs_price else money_text(line.price.once or 0, currency),
        Cell(money_text(line.purchase + line.yearly * years, currency), formula=Formula.OVER_YEARS),
        money_text(line.price.yearly, currency) if line.price.yearly else "",
        Cell(money_text(line.purchase, currency), formula=Formula.PURCHASE),
        Cell(money_text(line.yearly, currency), formula=Formula.YEARLY),
        str(years),
    )


def _product_cells(line: BillLine) -> tuple[Message | str, str]:
    name = with_commas(line.name or None, line.unlisted_text) if line.unlisted_text else line.name
    return name, line.part_number
