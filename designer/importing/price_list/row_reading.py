"""Read one row of a price list: from its own cells, from what its description suggests, and from corrections.

A correction comes first, then the file's cell, and then the proposal. The window shows proposals, and loading confirms
them. A command has nobody to ask, so it leaves out a row that depends on one.
"""

import re
from collections.abc import Mapping
from copy import replace
from enum import Enum, auto

from msgspec import Struct

from designer.base.texts import Message, msg, truncated, with_commas, with_label
from designer.importing.parsing.table import is_blank
from designer.importing.price_list.descriptions import (
    MOST_DESCRIPTION_LENGTH,
    described_cpus,
    described_kind,
    described_period,
    described_sizes,
    is_hard_disk,
)
from designer.importing.price_list.doubts import doubt_about
from designer.importing.price_list.headings import COLUMN_LABELS, SIZE_COLUMNS
from designer.importing.price_list.product_kinds import OTHER, RowKind, kind_named
from designer.importing.price_list.row_prices import PriceReader, has_one_time_price_only
from designer.importing.price_list.sheet import RowUnreadable, SheetRow
from designer.importing.price_list.sizes import NEEDED_COLUMNS, count_in, size_of, sizes_in_other_cells
from designer.model.doubts import Doubt
from designer.model.list_corrections import MOST_CELL_LENGTH, CorrectedCell, CorrectedRow, ListColumn
from designer.model.prices import MOST_PRODUCT_NAME_LENGTH, HeldBackProduct, ListedProduct, OtherProduct
from designer.model.product_size import ProductKind

_QUOTED_LENGTH = 60
_SLOWEST_NODE_PORT_MBIT = 10_000
_MAY_BE_RENTED = {ProductKind.CIRCUIT, ProductKind.LICENCE, OTHER}
_EDITION = re.compile(r"datacenter|standard", re.IGNORECASE)
_OTHER_SOFTWARE = re.compile(r"sql|system cent|exchange|sharepoint|veeam|vmware|vsphere|\bcals?\b", re.IGNORECASE)
_ADD_ON = re.compile(r"software assurance|\b(?-i:SA)\b|step[- ]?up|renewal", re.IGNORECASE)
_WITH_ADD_ON = re.compile(r"(?:\b(?:with|without|incl\.?|including|and|no|s|bez|vč\.?|včetně) |[+/&] ?)", re.IGNORECASE)


class CellSource(Enum):
    FILE = auto()
    PROPOSED = auto()
    CORRECTED = auto()


class ReadCell(Struct, frozen=True):
    """The text of one cell as it is used, and where it comes from.

    ``uncorrected`` is the text that the file or the proposal gives.
    """

    text: str
    source: CellSource
    uncorrected: str

    @property
    def is_typed(self) -> bool:
        """Whether the architect changed it. A proposal that was only loaded counts as corrected, but is not typed."""
        return self.text != self.uncorrected


class RowReading(Struct, frozen=True):
    """What one row of a price list became: a product, or the reason why it is none.

    ``cells`` are those that can be corrected, and the ``row`` has their texts.

    Without a ``product``, the ``cause`` says why it is left out. Beside one, it says why sizing cannot use the row.
    A product with a ``doubt`` is held back, unless it ``is_confirmed``.
    """

    row: SheetRow
    correction: CorrectedRow
    cells: Mapping[ListColumn, ReadCell]
    kind: RowKind | None = None
    product: ListedProduct | OtherProduct | None = None
    cause: Message | None = None
    doubt: Doubt | None = None
    is_confirmed: bool = False

    @property
    def is_taken(self) -> bool:
        return self.product is not None and not self.correction.is_unticked

    @property
    def doubtful(self) -> HeldBackProduct | None:
        """The product with its doubt, whether that was confirmed or not. None if the row is unticked."""
        if self.doubt is None or not isinstance(self.product, ListedProduct) or not self.is_taken:
            return None
        return HeldBackProduct(product=self.product, doubt=self.doubt)

    @property
    def is_held_back(self) -> bool:
        return self.is_taken and self.doubt is not None and not self.is_confirmed

    @property
    def proposed_columns(self) -> list[ListColumn]:
        return [column for column, cell in self.cells.items() if cell.source is CellSource.PROPOSED]

    def corrected(self, texts: Mapping[ListColumn, str]) -> CorrectedRow:
        """Return its correction with these texts too."""
        cells = [cell for cell in self.correction.cells if cell.read_as not in texts]
        for column, text in texts.items():
            replaces = self.cells[column].uncorrected
            cells.append(CorrectedCell(read_as=column, text=_stored(text), replaces=_stored(replaces)))
        return self.correction.evolve(cells=tuple(cells))

    def confirmed(self) -> CorrectedRow:
        return self.corrected({column: self.cells[column].text for column in self.proposed_columns})


def read_row(row: SheetRow, correction: CorrectedRow, prices: PriceReader, *, takes_proposals: bool) -> RowReading:
    """Read one row into a product. It never raises: a row that cannot be used gets a ``cause`` instead."""
    cells = {ListColumn.KIND: _cell(row, correction, ListColumn.KIND, _proposed_kind(row))}
    kind = _kind_of(row, cells[ListColumn.KIND].text)
    cells |= _further_cells(row, correction, kind)
    reading = RowReading(_with_cells(row, cells), correction, cells, kind)
    try:
        check_cells(row)
        _check_description(row)
        if not takes_proposals:
            reading = _without_proposals(row, reading)
        return _with_product(reading, prices)
    except RowUnreadable as error:
        return replace(reading, cause=error.message)


def check_cells(row: SheetRow) -> None:
    """Raise ``RowUnreadable`` for a row that is cancelled, or whose cells are not where their headings are."""
    if row.number in row.sheet.lines.struck:
        raise RowUnreadable(msg("it is struck through"))
    if row.sheet.workbook is not None:
        return
    if len(row.cells) < len(row.sheet.headings) and row.has_unsplit_cells:
        raise RowUnreadable(msg("a stray quotation mark joins its cells, and perhaps the rows below"))
    # An unquoted 18,000 in a file with commas moves all later cells to the right.
    if not all(map(is_blank, row.cells[len(row.sheet.headings) :])):
        raise RowUnreadable(msg("it has more cells than there are headings"))


def _check_description(row: SheetRow) -> None:
    if len(row.description) > MOST_DESCRIPTION_LENGTH:
        raise RowUnreadable(msg("its description has more than {most} characters", most=MOST_DESCRIPTION_LENGTH))


def _stored(text: str) -> str:
    return truncated(text, MOST_CELL_LENGTH)


def _cell(row: SheetRow, correction: CorrectedRow, column: ListColumn, proposal: str) -> ReadCell:
    uncorrected = proposal or row.text(column)
    for corrected in correction.cells:
        if corrected.read_as is column and corrected.replaces == _stored(uncorrected):
            return ReadCell(corrected.text, CellSource.CORRECTED, uncorrected)
    return ReadCell(uncorrected, CellSource.PROPOSED if proposal else CellSource.FILE, uncorrected)


def _with_cells(row: SheetRow, cells: Mapping[ListColumn, ReadCell]) -> SheetRow:
    texts = {column: cell.text for column, cell in cells.items() if cell.source is not CellSource.FILE}
    return replace(row, replaced=texts)


def _proposed_kind(row: SheetRow) -> str:
    """Return the kind to propose in place of the row's own, or an empty text if that stands.

    It stands if the row has that kind's sizes. Otherwise it may be a mere category, as "Servers" is for rails.
    """
    category = row.text(ListColumn.KIND)
    stated = kind_named(category)
    if stated is OTHER or (stated and all(map(row.text, NEEDED_COLUMNS[stated]))):
        return ""
    has_memory = bool(row.text(ListColumn.MEMORY))
    described = described_kind(row.description, category or row.section, has_memory=has_memory)
    if described is None and stated is None and _has_sizes(row):
        described = ProductKind.SERVER if has_memory else kind_named(row.section)
    return "" if described in {None, _kind_of(row, category)} else str(described)


def _has_sizes(row: SheetRow) -> bool:
    return any(map(row.text, SIZE_COLUMNS))


def _kind_of(row: SheetRow, word: str) -> RowKind | None:
    """Return the kind that the word names; else ``OTHER`` for a row without sizes, and None for one with sizes.

    A row with neither a known kind nor a size is a service, or some other thing that sizing does not need.
    """
    return kind_named(word) or (None if _has_sizes(row) else OTHER)


def _further_cells(row: SheetRow, correction: CorrectedRow, kind: RowKind | None) -> dict[ListColumn, ReadCell]:
    """Return the period, and every size that this kind has."""
    cells = {}

    def add(column: ListColumn, proposal: str) -> None:
        is_given = row.text(column) or column in sizes_in_other_cells(row)
        cells[column] = _cell(row, correction, column, "" if is_given else proposal)

    may_recur = kind in _MAY_BE_RENTED and has_one_time_price_only(row)
    add(ListColumn.PERIOD, described_period(row.description) if may_recur else "")
    cpus = 0
    if kind is ProductKind.SERVER:
        add(ListColumn.CPUS, described_cpus(row.description))
        cpus = count_in(cells[ListColumn.CPUS].text) or _cpus_of_corrected_cores(row, correction)
    if isinstance(kind, ProductKind):
        for column, proposal in described_sizes(row.description, kind, cpus).items():
            add(column, proposal)
    return cells


def _cpus_of_corrected_cores(row: SheetRow, correction: CorrectedRow) -> int:
    """Return 1 if the row's correction was made for the cores of one CPU, so that it still holds, and otherwise 0."""
    of_one_cpu = described_sizes(row.description, ProductKind.SERVER, 1)[ListColumn.CORES]
    return int(any(cell.read_as is ListColumn.CORES and cell.replaces == of_one_cpu for cell in correction.cells))


def _without_proposals(row: SheetRow, reading: RowReading) -> RowReading:
    """Return the reading for a command, which can confirm no proposal. Raises ``RowUnreadable`` if it needs one.

    A number of CPUs, or of licensed cores, in the name is no guess, and stays. A switch's proposed speed is dropped,
    unless it shows the switch to be too slow.
    """
    cells = dict(reading.cells)
    needed = []
    count_in_name = ListColumn.CORES if reading.kind is ProductKind.LICENCE else ListColumn.CPUS
    for column in reading.proposed_columns:
        if column is ListColumn.SPEED and _needs_no_speed(reading):
            cells[column] = ReadCell("", CellSource.FILE, "")
        elif column is not count_in_name and not _is_of_no_use(reading):
            needed.append(with_label(COLUMN_LABELS[column], cells[column].text))
    if needed:
        raise RowUnreadable(msg("only its description suggests “{cells}”", cells=with_commas(*needed)))
    return replace(reading, row=_with_cells(row, cells), cells=cells)


def _needs_no_speed(reading: RowReading) -> bool:
    if reading.kind is not ProductKind.SWITCH or not reading.row.text(ListColumn.PORTS):
        return reading.kind is ProductKind.FC_SWITCH
    return size_of(reading.row, ProductKind.SWITCH).rate_mbit >= _SLOWEST_NODE_PORT_MBIT


def _is_of_no_use(reading: RowReading) -> bool:
    """Whether sizing has no use for it in any case, so that its kind and sizes need no confirming."""
    return _why_unsuitable(reading) is not None and ListColumn.PERIOD not in reading.proposed_columns


def _with_product(reading: RowReading, prices: PriceReader) -> RowReading:
    row, kind = reading.row, reading.kind
    if kind is None:
        raise RowUnreadable(_unknown_kind_cause(row.text(ListColumn.KIND)))
    name = truncated(_name(reading), MOST_PRODUCT_NAME_LENGTH)
    number = truncated(row.text(ListColumn.PART_NUMBER), MOST_PRODUCT_NAME_LENGTH)
    unsuitable = _why_unsuitable(reading)
    if isinstance(kind, ProductKind) and unsuitable is None:
        size = size_of(row, kind)
        price, currency = prices.price(row), prices.currency(row)
        listed = ListedProduct(size=size, name=name, part_number=number, price=price, currency=currency)
        typed = {column for column, cell in reading.cells.items() if cell.is_typed}
        proposed = {column for column, cell in reading.cells.items() if cell.source is not CellSource.FILE} - typed
        return replace(reading, product=listed, doubt=doubt_about(row, size, proposed=proposed, typed=typed))
    if not (name or number):
        raise RowUnreadable(unsuitable or msg("its name is missing"))
    price, currency = prices.price(row), prices.currency(row)
    other = OtherProduct(name=name or number, part_number=number if name else "", price=price, currency=currency)
    return replace(reading, product=other, cause=unsuitable)


def _name(reading: RowReading) -> str:
    """Return the product's name, or else its description.

    A licence whose name lacks the edition takes the description too, because it is found by its edition.
    """
    name = reading.row.text(ListColumn.NAME)
    lacks_edition = reading.kind is ProductKind.LICENCE and not _EDITION.search(name)
    return reading.row.description if lacks_edition or not name else name


def _unknown_kind_cause(word: str) -> Message:
    if not word:
        return msg("its kind is missing")
    text = truncated(word, _QUOTED_LENGTH)
    return msg("“{text}” is not a kind such as server, drive, array, switch, repository or circuit", text=text)


def _why_unsuitable(reading: RowReading) -> Message | None:
    """Say why no design can use a product, although it is of the right kind."""
    row = reading.row
    if reading.kind is ProductKind.DRIVE:
        kind_cell = reading.cells[ListColumn.KIND]
        is_slow = is_hard_disk(row.description) or is_hard_disk(kind_cell.text)
        return msg("it is a hard disk, and storage is sized for flash") if is_slow and not kind_cell.is_typed else None
    if reading.kind is not ProductKind.LICENCE:
        return None
    if not _EDITION.search(_name(reading)) or _OTHER_SOFTWARE.search(row.text(ListColumn.NAME)):
        return msg("only licences named Windows Server Datacenter or Standard can be used")
    add_on = _ADD_ON.search(row.description)
    if add_on and not _WITH_ADD_ON.search(row.description[: add_on.start()]):
        return msg("“{text}” adds to a licence, and is none itself", text=add_on[0])
    return None
