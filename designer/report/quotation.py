"""Save quotation request: the parts of all variants in the price list's columns, for a distributor to price.

The file leaves the firm, so it holds no prices and none of the client's names. Each row has a quotation key, by which
``designer.editing.revision.quoted_prices`` finds its part when the answer is loaded.
"""

from copy import replace

from designer.base.grouping import multimap
from designer.base.texts import Message, Param, Translator, msg, msg_in, msg_n
from designer.base.units import gib_text, memory_text, rate_text
from designer.costs.bom_item import BomItem
from designer.costs.components import components_of
from designer.costs.kind_texts import PRODUCT_NAMES
from designer.costs.listing import NOT_LISTED
from designer.costs.parts import parts_of
from designer.costs.price_rows import PriceRow, fastest
from designer.costs.pricing import cost_terms
from designer.costs.specifications import is_windows_licence, product_word
from designer.editing.revision.quoted_prices import anonymous_key, project_currency, rows_to_quote
from designer.model.drives import drive_size_text
from designer.model.product_size import ProductKind, ProductSize
from designer.model.project import Project
from designer.report.branding import firm_palette
from designer.report.office.form import FIRST_ROW, FormColumn, FormSheet, FormTotal, form_csv
from designer.report.office.workbook import column_letter, form_workbook
from designer.report.templates.client_names import ClientNames

QUOTATION_FORMATS = ("csv", "xlsx")
_KIND_WORDS = {
    ProductKind.SERVER: msg_in("price list kind", "server"),
    ProductKind.DRIVE: msg_in("price list kind", "drive"),
    ProductKind.ARRAY: msg_in("price list kind", "array"),
    ProductKind.ACTIVE_ACTIVE_ARRAY: msg_in("price list kind", "active-active array"),
    ProductKind.SWITCH: msg_in("price list kind", "switch"),
    ProductKind.FC_SWITCH: msg_in("price list kind", "fibre channel switch"),
    ProductKind.CIRCUIT: msg_in("price list kind", "circuit"),
    ProductKind.LICENCE: msg_in("price list kind", "licence"),
    ProductKind.REPOSITORY: msg_in("price list kind", "repository"),
}
_SIZE_HEADINGS = (msg("CPUs"), msg("Cores"), msg("Memory"), msg("Capacity"), msg("Ports"), msg("Speed"))
_NOTE = msg(
    "Please fill in both Price and Per year for one unit of each row, with 0 where nothing is charged. A unit is the "
    "whole specification: a server with its drives, or a link with all its circuits. Leave the quotation keys as they "
    "are."
)


def write_quotation(project: Project, suffix: str, translator: Translator) -> bytes:
    """Return the file for ``.csv`` or ``.xlsx``."""
    form = _form(project, translator)
    if suffix.casefold().removeprefix(".") == "csv":
        return form_csv(form, translator.language)
    return form_workbook(form, firm_palette(project.document.template))


def _form(project: Project, translator: Translator) -> FormSheet:
    text = translator.render
    names = ClientNames(project, with_tiers=False)
    description = (
        FormColumn(text(msg_in("price list", "Kind")), 20),
        FormColumn(text(msg_in("price list", "Name")), 26),
        FormColumn(text(msg("Part number")), 20),
        *(FormColumn(text(heading), 13, is_right_aligned=True) for heading in _SIZE_HEADINGS),
        FormColumn(text(msg("Specification")), 60),
    )
    quantities = []
    for number, design in enumerate(project.designs, start=1):
        label = msg("Variant {number}", number=number) if names.found_in(design.label) else design.label
        quantities.append(FormColumn(text(msg("Quantity: {variant}", variant=label)), 16, is_right_aligned=True))
    answer = (
        FormColumn(text(msg("Price")), 15, is_right_aligned=True, is_to_fill=True),
        FormColumn(text(msg_in("price list", "Per year")), 15, is_right_aligned=True, is_to_fill=True),
        FormColumn(text(msg("Currency")), 12),
        FormColumn(text(msg("Quotation key")), 60),
    )

    parts_by_kind = multimap((part.kind, part) for design in project.designs for part in parts_of(design))
    rows = []
    for priced_row in rows_to_quote(project):
        row = _without_packs(priced_row, project)
        described = _description(row, fastest(parts_by_kind[row.kind]), names, translator)
        key = anonymous_key(row.kind) if names.found_in(row.kind) else row.kind
        rows.append((*described, *row.counts, "", "", project_currency(project), key))
    totals = _totals(project, len(description), len(rows), translator) if rows else ()
    title = text(msg("Request for quotation"))
    return FormSheet(title, text(_NOTE), (*description, *quantities, *answer), tuple(rows), totals)


def _without_packs(row: PriceRow, project: Project) -> PriceRow:
    """The answer becomes a typed price, which is for two cores. So ask for that unit, whatever packs the list sells."""
    if row.listing.pack_size == 1:
        return row
    counts = []
    for design in project.designs:
        licences = [part for part in parts_of(design) if part.kind == row.kind]
        counts.append(sum(licence.count for licence in licences))
    return replace(row, counts=tuple(counts), listing=NOT_LISTED)


def _description(row: PriceRow, part: BomItem, names: ClientNames, translator: Translator) -> list[str | int]:
    """Return the cells from the kind to the specification. The sizes are those of the part's main product."""
    components = components_of(part)
    if components:
        kind = translator.render(_KIND_WORDS[components[0].size.kind])
        sizes = _size_cells(components[0].size)
    else:
        kind = _as_plain_word(translator.render(PRODUCT_NAMES[product_word(row.kind)]))
        sizes = [""] * len(_SIZE_HEADINGS)
    listed = ["" if names.found_in(text) else text for text in (row.listing.name, row.listing.part_number)]
    # Nobody types the name of a Windows licence, so a VM that is called "server" must not blank it out.
    title = row.title if is_windows_licence(row.kind) else _without_names(row.title, names)
    cells = (kind, *listed, *sizes, title)
    return [cell if isinstance(cell, int) else translator.render(cell) for cell in cells]


def _size_cells(size: ProductSize) -> list[Message | str | int]:
    capacity_text = drive_size_text if size.kind is ProductKind.DRIVE else gib_text
    return [
        size.sockets or "",
        size.cores or "",
        memory_text(size.memory_mib) if size.memory_mib else "",
        capacity_text(size.capacity_gib) if size.capacity_gib else "",
        size.ports or "",
        rate_text(size.rate_mbit) if size.rate_mbit else "",
    ]


def _as_plain_word(name: str) -> str:
    """``Witness`` becomes ``witness``, but ``FCIP gateway`` stays."""
    return name[0].lower() + name[1:] if name[1].islower() else name


def _without_names(title: Message, names: ClientNames) -> Message:
    """Blank out the typed texts that name the client, such as an array's model. The rest of the title is our own."""

    def blanked(text: Message | str) -> Message | str:
        if isinstance(text, Message):
            return _without_names(text, names)
        return "…" if names.found_in(text) else text

    params: list[tuple[str, Param]] = []
    for name, value in title.params:
        if isinstance(value, tuple):
            params.append((name, tuple(map(blanked, value))))
        else:
            params.append((name, blanked(value) if isinstance(value, Message | str) else value))
    return replace(title, params=tuple(params))


def _totals(project: Project, first_quantity: int, row_count: int, translator: Translator) -> tuple[FormTotal, ...]:
    """Sum each variant below its quantities, which start at this column index. The two prices follow them."""
    last_row = FIRST_ROW + row_count - 1

    def cells(index: int) -> str:
        return f"{column_letter(index)}{FIRST_ROW}:{column_letter(index)}{last_row}"

    price_index = first_quantity + len(project.designs)
    purchase, yearly, over_period = {}, {}, {}
    periods = set()
    for index, design in enumerate(project.designs, start=first_quantity):
        _, years = cost_terms(design, project.prices)
        periods.add(years)
        letter = column_letter(index)
        purchase[index] = f"=SUMPRODUCT({cells(index)},{cells(price_index)})"
        yearly[index] = f"=SUMPRODUCT({cells(index)},{cells(price_index + 1)})"
        over_period[index] = f"={letter}{last_row + 1}+{years}*{letter}{last_row + 2}"

    period_label = msg("Total over the cost period")
    if len(periods) == 1:
        period_label = msg_n("Total over {n} year", "Total over {n} years", periods.pop())
    return (
        FormTotal(translator.render(msg("Total purchase")), purchase),
        FormTotal(translator.render(msg("Total per year")), yearly),
        FormTotal(translator.render(period_label), over_period),
    )
