"""Matches the headings of a pasted sheet to table columns and infers the units of bare numbers."""

import re
from collections.abc import Sequence
from copy import replace
from functools import cache

from msgspec import Struct

from designer.app.panels.fields.field_spec import EditorKind, FieldSpec
from designer.app.panels.tables.table_cells import Rows, columns_of, heading, spec_of
from designer.assets.translations import translator
from designer.base import quantities as q
from designer.base.quantities import Quantity
from designer.base.texts import LANGUAGES, Language
from designer.importing.parsing import units
from designer.importing.parsing.headings import GUEST, HOST, VOLUME, Names, headings
from designer.importing.parsing.table import HEADER_SEARCH_ROWS, MIB_BY_UNIT, flag_of, plain_head, size_in
from designer.model.workload import MemoryKind

_VOCABULARY: dict[Rows, Names] = {Rows.NODES: HOST, Rows.VMS: GUEST, Rows.LUNS: VOLUME}
_LIKELY = (Rows.VMS, Rows.NODES, Rows.LUNS)
"""In order of likelihood; VM lists are the most common."""
_BARE = re.compile(r"[\d\s\u00a0\u202f.,']*\d")
_MEMORY_KINDS = frozenset({"static", "dynamic", "staticka", "dynamicka"})


class SheetColumn(Struct, frozen=True):
    """The field that a sheet column holds, and the unit of its bare numbers.

    ``unit`` is empty if the heading names none, and None if there is no heading. ``is_certain`` is true for the table's
    own headings and false for synonyms that may mean something else in this sheet.
    """

    spec: FieldSpec
    unit: str | None = None
    is_certain: bool = True


Columns = tuple[SheetColumn | None, ...]
"""A sheet's columns in order; None for an unrecognised column."""


def headed_columns(rows: Rows, cells: Sequence[Sequence[str]]) -> Columns | None:
    """Return the columns named by the first row, or None if it is not a header row.

    A header row has data below it, and either all its cells are known headings, or some are and none is a number.
    """
    first = [cell.strip() for cell in cells[0]]
    columns = _with_memory_kind(named_columns(rows, first), cells[1:])
    known = [column for column in columns if column is not None]
    filled = sum(bool(cell) for cell in first)
    if not known or len(cells) < 2:
        return None
    if len(known) < filled:
        is_recognised = len(known) > 1 or known[0].spec.path == "name"
        return columns if is_recognised and not has_numbers(first) else None
    # A single word could also be a VM's name.
    return columns if filled > 1 or known[0].is_certain or known[0].spec.path != "name" else None


def own_headed_columns(specs: Sequence[FieldSpec], heads: Sequence[str], language: Language) -> Columns | None:
    """Return the columns if each heading is exactly that of one of the ``specs``, as after copying the table."""
    by_heading = {translator(language).render(heading(spec)).casefold(): spec for spec in specs}
    found = [by_heading.get(head.strip().casefold()) for head in heads]
    columns = tuple(SheetColumn(spec) for spec in found if spec is not None)
    return columns if len(columns) == len(heads) else None


def _with_memory_kind(columns: Columns, below: Sequence[Sequence[str]]) -> Columns:
    """Distinguish a column “Kind” of static and dynamic memory from the kind of role, by its values."""
    paths = [column and column.spec.path for column in columns]
    if "kind" not in paths or "memory.kind" in paths:
        return columns
    place = paths.index("kind")
    if _MEMORY_KINDS.isdisjoint(plain_head(text)[0] for row in below for text in row[place : place + 1]):
        return columns
    return (*columns[:place], SheetColumn(spec_of(Rows.VMS, "memory.kind"), ""), *columns[place + 1 :])


def title_rows(rows: Rows, cells: Sequence[Sequence[str]]) -> int:
    """Count the rows of at most one cell above a header row of several."""
    widths = (sum(bool(cell.strip()) for cell in row) for row in cells[:HEADER_SEARCH_ROWS])
    count = next((place for place, width in enumerate(widths) if width > 1), 0)
    return count if count and headed_columns(rows, cells[count:]) is not None else 0


def with_column_units(columns: Columns, below: Sequence[Sequence[str]], rows: Rows) -> Columns:
    """Give each column of sizes whose heading names no unit the one that suits its bare numbers."""
    settled = list(columns)
    startup = ""
    for place, column in enumerate(columns):
        if column is None or column.spec.look is not EditorKind.QUANTITY:
            continue
        path, unit = column.spec.path, column.unit
        if unit == "" and column.spec.quantity in (q.MEMORY, q.SPACE):
            values = [size for row in below for text in row[place : place + 1] if (size := units.bare_size(text))]
            if column.spec.quantity is q.SPACE:
                unit = units.disk_unit(values) if rows is Rows.VMS else "gib"
            elif startup:
                unit = units.bound_unit(values, startup)
            else:
                unit = units.memory_unit(values, of_hosts=path == "memory_mib")
            settled[place] = replace(column, unit=unit)
        startup = unit or "" if path == "memory.startup_mib" else startup
    return tuple(settled)


def has_numbers(cells: Sequence[str]) -> bool:
    """Return whether any cell is a bare number, which rules out a header row."""
    return any(_BARE.fullmatch(cell.strip()) for cell in cells)


def likely_rows(cells: Sequence[Sequence[str]]) -> tuple[Rows, ...]:
    """Return the tables ordered by how many of the sheet's headings they recognise."""
    known = {rows: sum(map(bool, named_columns(rows, cells[title_rows(rows, cells)]))) for rows in _LIKELY}
    return tuple(sorted(_LIKELY, key=lambda rows: -known[rows]))


def named_columns(rows: Rows, heads: Sequence[str]) -> Columns:
    """Match each heading against the table's own labels and the column names of inventory exports."""
    certain = _own_names(rows)
    by_place = headings(heads, _names(rows))
    specs = {spec.path: spec for spec in columns_of(rows)}
    return tuple(
        None
        if (matched := by_place.get(place)) is None
        else SheetColumn(specs[matched.fact], matched.unit, plain_head(head)[0] in certain[matched.fact])
        for place, head in enumerate(heads)
    )


def with_unit(text: str, column: SheetColumn, language: Language) -> str:
    """Add the column's unit to a bare number, and spell sizes such as “16G” as the table does."""
    quantity = column.spec.quantity
    if column.spec.path == "memory.kind" and (is_on := flag_of(text)) is not None:
        return (MemoryKind.DYNAMIC if is_on else MemoryKind.STATIC).value
    if column.spec.path == "memory.demand_mib" and text == "0":
        return ""  # Hyper-V gives 0 for a guest that reports no demand
    if column.spec.look is not EditorKind.QUANTITY:
        return text
    is_bare, unit = _BARE.fullmatch(text) is not None, (column.unit or "").casefold()
    if quantity not in (q.MEMORY, q.SPACE):
        return f"{text} {column.unit}" if is_bare and _accepts_unit(quantity, column.unit or "") else text
    if is_bare and unit not in MIB_BY_UNIT:
        return text
    size_mib = size_in(text, unit if unit in MIB_BY_UNIT else "gib", decimal_comma=language == "cs")
    if size_mib is None:
        return text
    return f"{size_mib:.4f} MiB" if quantity is q.MEMORY else f"{size_mib / 1024:.4f} GiB"


def _accepts_unit(quantity: Quantity, unit: str) -> bool:
    try:
        quantity.parse(f"1 {unit}")
    except ValueError:
        return False
    return bool(unit)


@cache
def _own_names(rows: Rows) -> dict[str, frozenset[str]]:
    """Return the normalised labels of the table's columns in all languages."""
    names = {}
    for spec in columns_of(rows):
        titles = (heading(spec), spec.short)
        labels = [translator(language).render(title) for title in titles for language in LANGUAGES]
        names[spec.path] = frozenset(plain_head(label)[0] for label in (spec.path, *labels))
    return names


@cache
def _names(rows: Rows) -> Names:
    vocabulary = _VOCABULARY.get(rows, {})
    return {path: (*sorted(own), *vocabulary.get(path, ())) for path, own in _own_names(rows).items()}
