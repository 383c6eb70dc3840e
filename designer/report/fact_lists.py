"""Print a table that has only one row as a list of facts, or as a sentence if it also has only one column."""

from collections.abc import Iterator

from msgspec import structs

from designer.base.texts import with_full_stop
from designer.report.content import Block, Cell, Facts, Landscape, Look, Paragraph, Section, Table, Text
from designer.report.wording.names import note_name

_NO_VALUE = "–"


def without_single_rows(blocks: tuple[Block, ...]) -> Iterator[Block]:
    """What takes a table's place has its name and its caption, so the architect's wording applies as before."""
    for block in blocks:
        match block:
            case Section() | Landscape():
                yield structs.replace(block, blocks=tuple(without_single_rows(block.blocks)))
            case Table(rows=(tuple() as row,)):
                yield _in_place_of(block, [cell if isinstance(cell, Cell) else Cell(cell) for cell in row])
                if block.note:
                    yield Paragraph(block.note, Look.NOTE, name=note_name(block.name) if block.name else "")
            case _:
                yield block


def _in_place_of(table: Table, cells: list[Cell]) -> Paragraph | Facts:
    if len(table.columns) == 1:
        label = with_full_stop(table.caption or table.columns[0].title)
        return Paragraph(cells[0].printed_text, label=label, name=table.name)
    items: list[tuple[Text, Cell | Text]] = []
    for column, cell in zip(table.columns, cells, strict=False):
        if cell.text != _NO_VALUE:
            items.append((column.title, Cell(cell.printed_text, origin=cell.origin, mono=cell.mono, note=cell.note)))
    return Facts(tuple(items), table.name, table.caption)
