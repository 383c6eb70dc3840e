"""Tolerant table parsing: columns are found by heading, and numbers, sizes and flags may take many forms.

Tools call a column “Memory”, “Memory MB”, “*Memory (In MB)” or “vInfoMemory” and move it between versions, so positions
are never relied on. A unit in a heading is honoured.
"""

import re
import unicodedata
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import lru_cache
from itertools import islice

from msgspec import Struct

from designer.base.lazy import cached_property
from designer.base.texts import Message, msg

Cells = Sequence[object]

MIB_BY_UNIT = {
    "bytes": 1 / 2**20,
    "kb": 1 / 1024,
    "kib": 1 / 1024,
    "mb": 1.0,
    "mib": 1.0,
    "gb": 1024.0,
    "gib": 1024.0,
    "tb": 2.0**20,
    "tib": 2.0**20,
}
"""MiB in each unit. Exports write MB and mean MiB."""

HEADER_SEARCH_ROWS = 50
TOTAL_ROW, GROUP_ROW = msg("total row"), msg("group heading or note")
STRUCK_ROW = msg("struck through")

_WHOLE_UNITS = frozenset({"bytes", "kb", "kib", "mb", "mib"})
# “Memory (In MB)”, “RAM [MB]”, “Paměť v GB”, “Provisioned MiB”, “MemoryGB”, “MEMORYGB”, “GB RAM”.
_UNIT = re.compile(
    r"(?i:[\s(\[_,/-]+(?:(?:in|v)\s+)?(bytes|[kmgt]i?b)[)\]]?[\s:*]*)$|(?<=[a-z])([KMGT]i?B|Bytes)$"
    r"|(?i:(?:(?<=memory)|(?<=ram)|(?<=disk)|(?<=size)|(?<=space)|(?<=startup)|(?<=assigned))([kmgt]i?b))$"
)
_LEADING_UNIT = re.compile(r"([kmgt]i?b)[\s_]+(?:of\s+)?(.+)", re.IGNORECASE)
_SIZE = re.compile(
    r"(?:(\d{1,2})\s*[x×]\s*)?([-+]?[\d.,'’\s]*\d(?:e[-+]?\d{1,2})?)\s*"
    r"(?:(bytes|b|[KMGT](?:i?B|i)?)(?:\s+(?:v?ram|memory|ssd|hdd|nvme|disk|paměti))?)?",
    re.IGNORECASE,
)
_LONGEST_SIZE = 200
"""A longer text is no size, and matching it would be slow."""
_EXPONENT = re.compile(r"[-+]?\d(?:[.,]\d{1,17})?[eE][-+]?\d{1,2}", re.ASCII)
_TWO_NUMBERS = re.compile(r"\d (?:\d{1,2}|\d{4,})(?!\d)")
"""A space that separates no thousands, as in “16 32”."""
_NOTHING = frozenset({"", "-", "–", "—", "---", "%", "mhz", "ghz", *MIB_BY_UNIT})
_AROUND = " \t\r\n\N{NO-BREAK SPACE}()[]"
_AVERAGE = r"average|průměr|durchschnitt"
_TOTAL = (
    r"(?:(?:sub|grand)[ -]?)?totals?|sum|summary|celkem|(?:celkový |mezi)?součet|suma|(?:gesamt|zwischen)?summe"
    rf"|(?:ins)?gesamt|gesamtergebnis|{_AVERAGE}"
)
_TOTAL_LABEL = re.compile(
    rf"\W*(?:{_TOTAL})\W*(?:[\s(:]\d.*)?|(?:celkem|sub-?total|mezisoučet|total for) .*", re.IGNORECASE
)
_TOTAL_WORD = re.compile(rf"(?:{_TOTAL}):? .*|.* \(?(?:{_TOTAL})\W*", re.IGNORECASE)
_PLAIN_SIGNS = dict.fromkeys(map(ord, "\u200b\u200e\u200f\ufeff")) | {0xFEE0 + sign: sign for sign in range(33, 127)}
"""Drops invisible characters and narrows full-width ones."""
_TRUE = frozenset({"true", "yes", "1", "ano", "pravda", "ja", "wahr"})
_FALSE = frozenset({"false", "no", "0", "ne", "nepravda", "nein", "falsch"})


class InventoryColumn(Struct, frozen=True):
    """A column's position and the unit in its heading."""

    position: int
    unit: str | None = None


@dataclass(frozen=True, slots=True)
class InventoryRow:
    """A table row. Accessors take alternative column names and use the first one present.

    ``decimal_comma`` is for tables in which a comma is not a thousands separator. ``used`` collects the positions of
    the columns that have been read by name. ``number`` counts the rows of the sheet from 1.
    """

    columns: dict[str, InventoryColumn]
    cells: Cells
    decimal_comma: bool = False
    used: set[int] = field(default_factory=set, compare=False, repr=False)
    number: int = field(default=0, compare=False)

    def at(self, column: InventoryColumn) -> object:
        """Return the cell as it is; None beyond the end of the row."""
        return self.cells[column.position] if column.position < len(self.cells) else None

    def size_at(self, column: InventoryColumn) -> float | None:
        """Read the cell in MiB, or None."""
        return size_in(self.at(column), column.unit or "mib", decimal_comma=self.decimal_comma)

    def text(self, *names: str) -> str:
        """Read the cell as one line of text; empty if missing."""
        return text_of(self._cell(names)[0])

    def whole(self, *names: str) -> int | None:
        """Read the cell as a non-negative integer, or None."""
        figure = number(self._cell(names)[0], whole=True)
        return None if figure is None or figure < 0 else round(figure)

    def amount(self, *names: str) -> float | None:
        """Read the cell as a non-negative number, or None."""
        figure = number(self._cell(names)[0], decimal_comma=self.decimal_comma)
        return None if figure is None or figure < 0 else figure

    def percent(self, *names: str) -> float | None:
        """Read “75” or “75 %” as a share of at most 100, or None."""
        cell = self._cell(names)[0]
        if isinstance(cell, str):
            cell = text_of(cell).removesuffix("%")
        figure = number(cell, decimal_comma=self.decimal_comma)
        return None if figure is None or figure < 0 else min(figure, 100)

    def size_mib(self, *names: str, unit: str = "mib") -> float | None:
        """Read the cell in MiB, or None. The unit comes from the cell, else the heading, else ``unit``."""
        value, column = self._cell(names)
        return size_in(value, (column and column.unit) or unit, decimal_comma=self.decimal_comma)

    def unit(self, *names: str) -> str | None:
        """Return the unit in the column's heading."""
        column = self._cell(names)[1]
        return None if column is None else column.unit

    def flag(self, *names: str) -> bool | None:
        """Read the cell as a boolean, or None."""
        return flag_of(self.text(*names))

    def _cell(self, names: Sequence[str]) -> tuple[object, InventoryColumn | None]:
        for name in names:
            column = self.columns.get(plain_head(name)[0])
            if column is not None:
                self.used.add(column.position)
                return self.at(column), column
        return None, None


@dataclass(frozen=True)
class InventoryTable:
    """A header, the rows below it, and the ``titles`` above it. ``used`` is shared with its rows.

    The first of the ``rows`` has the ``first_number`` in its sheet. ``verdicts`` override, by number, why a row is no
    entry; None makes it one.
    """

    heads: tuple[str, ...]
    rows: tuple[Cells, ...] = field(repr=False)
    decimal_comma: bool = False
    titles: tuple[Cells, ...] = field(default=(), repr=False)
    used: set[int] = field(default_factory=set, compare=False, repr=False)
    first_number: int = 2
    verdicts: Mapping[int, Message | None] = field(default_factory=dict, compare=False, repr=False)

    def __iter__(self) -> Iterator[InventoryRow]:
        """Yield the data rows, skipping blank rows, rows of units and :attr:`other_rows`."""
        return (row for row, reason in self.judged_rows if reason is None)

    @property
    def other_rows(self) -> list[tuple[str, Message]]:
        """The first text of each title, total and group row, and which of these it is."""
        titles = ((cells, msg("title row")) for cells in self.titles)
        rows = (*titles, *((row.cells, reason) for row, reason in self.judged_rows))
        return [(text_of(filled[0]), reason) for cells, reason in rows if reason and (filled := _filled(cells))]

    @cached_property
    def columns(self) -> dict[str, InventoryColumn]:
        """Columns by normalised name; of duplicates the first wins."""
        columns: dict[str, InventoryColumn] = {}
        for position, head in enumerate(self.heads):
            columns.setdefault(plain_head(head)[0], InventoryColumn(position, self.unit_at(position)))
        return columns

    @cached_property
    def labels(self) -> tuple[str, ...]:
        """What to call each column: its heading, or else its number, as in “#3”."""
        heads = (*self.heads, *[""] * (max(map(len, self.rows), default=0) - len(self.heads)))
        return tuple(head or f"#{place}" for place, head in enumerate(heads, start=1))

    def unit_at(self, position: int) -> str | None:
        """Return the unit in the column's heading, or in a row of units right below it."""
        unit = self.below_heading(position)
        return plain_head(self.labels[position])[1] or (unit if unit in MIB_BY_UNIT else None)

    def below_heading(self, position: int) -> str:
        """Return the column's entry in a row of units right below the headings; empty without one."""
        below = self.rows[0] if self.rows and not _filled(self.rows[0]) else ()
        return text_of(below[position]).strip(_AROUND).casefold() if position < len(below) else ""

    @cached_property
    def judged_rows(self) -> list[tuple[InventoryRow, Message | None]]:
        """The rows that are not blank, each with the reason why it is no entry, or None."""
        reasons = zip(self.rows, why_not_data(self.heads, self.rows), strict=True)
        return [
            (
                InventoryRow(self.columns, cells, self.decimal_comma, self.used, number),
                self.verdicts.get(number, reason),
            )
            for number, (cells, reason) in enumerate(reasons, self.first_number)
            if not all(map(is_blank, cells))
        ]

    def has(self, *names: str) -> bool:
        """Return whether any of these columns exists."""
        return any(plain_head(name)[0] in self.columns for name in names)


def flag_of(text: str) -> bool | None:
    """Parse an English, Czech or German boolean; None for any other text."""
    word = text.casefold()
    return True if word in _TRUE else False if word in _FALSE else None


def text_of(cell: object) -> str:
    """Return the cell as one line of text."""
    text = "" if cell is None else str(cell)
    return " ".join((text if text.isascii() else unicodedata.normalize("NFC", text.translate(_PLAIN_SIGNS))).split())


def is_blank(cell: object) -> bool:
    """Return whether the cell holds nothing, or only a dash or a unit."""
    return cell is None or (isinstance(cell, str) and cell.strip(_AROUND).casefold() in _NOTHING)


def _filled(cells: Cells) -> list[object]:
    return [cell for cell in cells if not is_blank(cell)]


def size_in(cell: object, unit: str, *, decimal_comma: bool = False) -> float | None:
    """Read “16”, “16G”, “64 GB RAM”, “2 x 100 GB” or “60 + 200” in MiB; ``unit`` is for numbers without one."""
    if not isinstance(cell, str):
        size = number(cell)
        return None if size is None or size < 0 else size * MIB_BY_UNIT[unit]
    total = 0.0
    for term in reversed(re.split(r"(?<=[^eE])\+", text_of(cell))):
        match = _SIZE.fullmatch(term.strip()) if len(term) <= _LONGEST_SIZE else None
        if match is None:
            return None
        if match[3]:
            unit = "bytes" if match[3][0] in "bB" else f"{match[3][0].casefold()}ib"
        size = number(match[2], whole=unit in _WHOLE_UNITS, decimal_comma=decimal_comma)
        if size is None or size < 0:
            return None
        total += int(match[1] or 1) * size * MIB_BY_UNIT[unit]
    return total


def why_not_data(heads: Cells, rows: Sequence[Cells]) -> Iterator[Message | None]:
    """Yield for each row why it is no entry (a total, a group's caption, the headings again), or None."""
    headings = [text_of(head).casefold() for head in _filled(heads)]
    widest = max((len(_filled(cells)) for cells in rows), default=0)
    data: list[Cells] = []
    for cells in rows:
        filled = _filled(cells)
        if not filled:
            yield None
        elif data and _is_total(cells, filled, data):
            yield TOTAL_ROW
        elif len(filled) == 1 < widest and (filled[0] is cells[0] or size_in(filled[0], "gib") is None):
            yield GROUP_ROW
        elif len(filled) == len(headings) and all(
            text_of(cell).casefold() == head for cell, head in zip(filled, headings, strict=True)
        ):
            yield msg("repeated headings")
        else:
            data.append(cells)
            yield None


def names_total(text: str) -> bool:
    """Return whether the text has one of the known words for a total."""
    return bool(_TOTAL_LABEL.fullmatch(text) or _TOTAL_WORD.fullmatch(text))


def _is_total(cells: Cells, filled: Cells, above: Sequence[Cells]) -> bool:
    """Detect a labelled total. A VM named “Total” has a host or a state, and sizes that are not those above added."""
    texts = [text_of(cell) for cell in filled if isinstance(cell, str)]
    label = next(filter(names_total, texts[:3]), None)
    if label is None:
        return False
    is_alone = all(text == label or text[:1].isdigit() or text[:1] == "=" for text in texts)
    if is_alone and len(filled) < len(_filled(above[-1])):
        return True
    if is_alone and _TOTAL_LABEL.fullmatch(label) and not _is_too_small(label, cells, above[-2:]):
        return True
    return _adds_up(cells, above)


def _is_too_small(label: str, cells: Cells, above: Sequence[Cells]) -> bool:
    """Return whether a row with a one-word label, such as a VM named SUM, has no number that could sum these rows."""
    sizes = {place: size for place, cell in enumerate(cells) if (size := size_in(cell, "gib"))}
    if not sizes or not label.isalpha() or re.fullmatch(_AVERAGE, label, re.IGNORECASE):
        return False
    return all(
        size < sum(size_in(InventoryRow({}, row).at(InventoryColumn(place)), "gib") or 0 for row in above)
        for place, size in sizes.items()
    )


def _adds_up(cells: Cells, above: Sequence[Cells]) -> bool:
    """Return whether the row's numbers are the sums over some run of rows that ends right above it."""
    rest = {place: size for place, cell in enumerate(cells) if (size := size_in(cell, "gib"))}
    for row in reversed(above):
        rest = {
            place: size - (size_in(InventoryRow({}, row).at(InventoryColumn(place)), "gib") or 0)
            for place, size in rest.items()
        }
        if not rest or min(rest.values()) < -1:
            return False
        if max(rest.values()) < 1:
            return True
    return False


@lru_cache(4096)
def plain_head(head: str) -> tuple[str, str | None]:
    """Normalise a heading (no case, accents, spaces or punctuation) and split off its unit."""
    text = re.sub(r"\b([KMGT]i) (B)\b", r"\1\2", text_of(head)[:200], flags=re.IGNORECASE)
    text = re.sub(r"\(([KMGT])\)$", r"(\1B)", text)  # Get-VM prints “MemoryAssigned(M)”
    if (leading := _LEADING_UNIT.fullmatch(text)) is not None:
        return _bare(leading[2]), leading[1].casefold()
    match = _UNIT.search(text)
    if match is None or not match.start():
        return _bare(text), None
    return _bare(text[: match.start()]), (match[1] or match[2] or match[3]).casefold()


def _bare(text: str) -> str:
    return re.sub(r"[^\w#%]|_", "", unicodedata.normalize("NFKD", text.casefold()))


def find_table(
    rows: Iterable[Cells], *keys: str, prefix: str = "", decimal_comma: bool = False
) -> InventoryTable | None:
    """Find a header with one of the key columns among the first rows; None if there is none.

    ``prefix`` is stripped if every heading has it (``vInfoHost`` for “Host”).
    """
    kept = tuple(rows)
    wanted = {plain_head(key)[0] for key in keys}
    filled = ((position, cells) for position, cells in enumerate(kept) if _filled(cells))
    for position, cells in islice(filled, HEADER_SEARCH_ROWS):
        heads = tuple(map(text_of, cells))
        if prefix and all(head.casefold().startswith(prefix.casefold()) for head in heads if head):
            heads = tuple(head[len(prefix) :] for head in heads)
        if wanted & {plain_head(head)[0] for head in heads}:
            return InventoryTable(
                heads, kept[position + 1 :], decimal_comma, kept[:position], first_number=position + 2
            )
    return None


def number(value: object, *, whole: bool = False, decimal_comma: bool = False) -> float | None:
    """Parse a cell as a number, allowing separators; None if it is not one.

    With ``whole``, a comma or point before exactly three digits is a thousands separator. Otherwise only the comma is,
    or only the point with ``decimal_comma``.
    """
    if isinstance(value, bool) or value is None:
        return None
    if isinstance(value, int | float):
        return float(value) if abs(value) < 1e18 else None
    if isinstance(value, str) and value.isascii() and value.isdigit() and len(value) <= 18:  # for speed
        return float(value)
    digits = re.sub(r"[\s'’]", "", text_of(value))
    if _EXPONENT.fullmatch(digits):  # scientific notation, as spreadsheets write long numbers
        return float(digits.replace(",", "."))
    if not re.fullmatch(r"[-+]?\d{1,18}(?:[.,]\d+)*", digits, re.ASCII) or _TWO_NUMBERS.search(text_of(value)):
        return None
    marks = re.findall(r"[.,]", digits)
    grouped = re.fullmatch(r"[-+]?[1-9]\d{0,2}([.,]\d{3})+", digits) is not None
    if len(set(marks)) == 2 and marks.count(marks[-1]) == 1:
        digits = digits.replace(marks[0], "").replace(marks[-1], ".")
    elif grouped and (whole or len(marks) > 1 or marks[0] == ("." if decimal_comma else ",")):
        digits = digits.replace(marks[0], "")
    elif len(marks) == 1:
        digits = digits.replace(",", ".")
    elif marks:
        return None
    return float(digits)
