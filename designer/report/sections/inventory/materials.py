"""The bill of materials (BOM) of the chosen variant, as a chapter of the low-level design and as a worksheet."""

from designer.base.texts import Message, msg, msg_n, sentences, with_commas
from designer.costs.bill import EACH_YEAR, PURCHASE, billed_costs, money_text
from designer.costs.pricing import cost_terms
from designer.model.design import Design
from designer.model.prices import NO_PRICES, PriceList
from designer.model.project_data.currency import RATES_CURRENCY, is_currency_sign
from designer.report.content import Align, Cell, Column, Formula, Paragraph, Row, Section, Table, Text
from designer.report.evidence import AnalysedDesign
from designer.report.left_out import left_out_text
from designer.report.sections.bill.lines import BillLine, bill_lines
from designer.report.sections.bill.table import bill_note, bill_table, total_title
from designer.report.sections.budget import budget_sentence, budget_table, cost_sentence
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
    return Section(msg("Bill of materials"), (table, sentence, budget_table(budget)))


def bill_list(design: Design, prices: PriceList, stated: StatedCost | None = None) -> Table:
    """The bill with unit costs, whose amounts and total a workbook calculates. A missing price is left to fill in."""
    cost = billed_costs(design, prices)
    entered = None if cost is None else cost.currency or RATES_CURRENCY
    fits_number_format = entered is None or entered.isalpha() or is_currency_sign(entered)
    currency = entered if fits_number_format else None
    cost_heading = msg("Cost")
    if entered and not fits_number_format:
        cost_heading = msg("{value} ({origin})", value=cost_heading, origin=entered)

    _, years = cost_terms(design, prices)
    groups = bill_lines(design, prices, in_detail=True) if design.nodes or design.arrays else {}
    is_listed = any(any(_product_cells(line)) for lines in groups.values() for line in lines)
    product_titles = (msg("Name"), msg("Part number")) if is_listed else ()
    rows: list[Row] = []
    for heading, lines in groups.items():
        for line in lines:
            item = msg("{product}. {why}", product=line.title, why=line.remark) if line.remark else line.title
            product = _product_cells(line) if is_listed else ()
            rows.append((heading, item, line.where, *_figures(line, currency, years), *product))
    if rows:
        sums = (cost.total, cost.purchase, cost.yearly) if cost else (0, 0, 0)
        total, *parts = (Cell(money_text(amount, currency), strong=True, formula=Formula.SUM) for amount in sums)
        blanks = ("",) * len(product_titles)
        rows.append(("", Cell(total_title(cost), strong=True), "", "", "", total, "", *parts, "", *blanks))

    columns = (
        *map(Column, (msg("Category"), msg("Item"), msg("Location"))),
        *(Column(title, Align.RIGHT) for title in (msg("Quantity"), msg("Unit cost"), cost_heading)),
        *(Column(title, Align.RIGHT) for title in (msg("Unit cost per year"), PURCHASE, EACH_YEAR, msg("Years"))),
        *map(Column, product_titles),
    )
    note = sentences(
        msg("{title}: {values}.", title=msg("Variant"), values=design.label),
        left_out_text(design, cost),
        bill_note(design, cost),
        msg_n("Annual costs cover {n} year.", "Annual costs cover {n} years.", years) if cost else None,
        cost_sentence(stated) if stated and stated.total.estimated else None,
    )
    return Table("", columns, tuple(rows), note)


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
