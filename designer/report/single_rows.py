"""Print a table that has only one row as a sentence, or else as a list of facts.

This is done after the architect's wording has been applied, so a reworded caption never takes the place of the row.
"""

from collections.abc import Iterator
from copy import replace

from msgspec import structs

from designer.base.texts import Message, as_message, with_full_stop
from designer.report.content import Block, Cell, Facts, GroupRow, Landscape, Look, Paragraph, Section, Table, Text
from designer.report.wording.names import note_name

_NO_VALUES = ("", "–")


def without_single_rows(blocks: tuple[Block, ...]) -> Iterator[Block]:
    """What takes a table's place has its name, so that a click on it finds the passage."""
    for block in blocks:
        if isinstance(block, Section | Landscape):
            yield structs.replace(block, blocks=tuple(without_single_rows(block.blocks)))
        elif isinstance(block, Table) and (cells := _only_row(block)):
            yield _in_place_of(block, cells)
            if block.note:
                yield Paragraph(block.note, Look.NOTE, name=note_name(block.name) if block.name else "")
        else:
            yield block


def ended(text: Text) -> Message:
    """End a text with a full stop, unless it has one."""
    return as_message(text) if str(text).endswith((".", "!", "?")) else with_full_stop(text)


def _only_row(table: Table) -> list[Cell]:
    """Return no cells if the table has several rows. A subheading is no row, but the architect's text is."""
    rows = [row for row in table.rows if not isinstance(row, GroupRow) or row.own_text or row.is_total]
    if len(rows) != 1 or isinstance(rows[0], GroupRow):
        return []
    return [cell if isinstance(cell, Cell) else Cell(cell) for cell in rows[0]]


def _in_place_of(table: Table, cells: list[Cell]) -> Paragraph | Facts:
    name = table.name or "".join(table.row_names)
    if table.sentence:
        has_own_caption = isinstance(table.caption, str) and bool(table.caption)
        return Paragraph(table.sentence, label=ended(table.caption) if has_own_caption else "", name=name)
    if len(table.columns) == 1:
        return Paragraph(cells[0].printed_text, label=ended(table.caption or table.columns[0].title), name=name)

    items: list[tuple[Text, Cell | Text]] = []
    for column, cell in zip(table.columns, cells, strict=False):
        if cell.text not in _NO_VALUES:
            items.append((column.title, replace(cell, text=cell.printed_text, strong=False, capital=False)))
    return Facts(tuple(items), name, table.caption)
