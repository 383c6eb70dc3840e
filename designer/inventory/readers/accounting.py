"""Account for the sheets, columns and rows of a file that are not imported."""

from collections.abc import Container, Mapping

from designer.base.texts import msg
from designer.inventory.column_mapping import MappedColumn, SheetMapping, TableMapping
from designer.inventory.inventory import Skipped, Subject
from designer.inventory.parsing.contents import Contents
from designer.inventory.parsing.table import InventoryColumn, InventoryTable, is_blank, text_of

_PREVIEW_ROWS = 8


def sheet_mapping(
    name: str, table: InventoryTable, used: Mapping[int, MappedColumn], in_doubt: Container[int] = ()
) -> SheetMapping:
    """Describe the table's columns, leaving out those with neither a heading nor a value."""
    rows = list(table)
    first = {row.number for row in rows[:_PREVIEW_ROWS]}
    shown = [row for row, _ in table.judged_rows if row.number in first or row.number in in_doubt]
    places = [
        place
        for place in range(len(table.labels))
        if any(table.heads[place : place + 1]) or any(not is_blank(row.at(InventoryColumn(place))) for row in rows)
    ]
    return SheetMapping(
        name,
        tuple(used.get(place) or MappedColumn(table.labels[place]) for place in places),
        tuple(tuple(text_of(row.at(InventoryColumn(place))) for place in places) for row in shown),
        len(rows),
        numbers=tuple(row.number for row in shown),
    )


def skipped_rows(table: InventoryTable, subject: Subject = Subject.VM) -> list[Skipped]:
    """List the table's title, total and group rows."""
    return [Skipped(subject, label, reason) for label, reason in table.other_rows]


def account_for_export(contents: Contents) -> tuple[TableMapping, tuple[Skipped, ...]]:
    """Say which sheets and columns an export's reader has read from ``contents``, and which rows it passed over."""
    sheets, skipped = [], []
    for part in (contents, *contents.documents()):
        for name in part.sheet_names:
            label = name or ("" if part is contents else part.name)
            table = part.table_read(name)
            if table is None:
                sheets.append(SheetMapping(label, reason=msg("not needed for the design")))
                continue
            used = {place: MappedColumn(table.labels[place], is_used=True) for place in table.used}
            sheets.append(sheet_mapping(label, table, used))
            skipped += skipped_rows(table)
    return TableMapping(tuple(sheets)), tuple(dict.fromkeys(skipped))
