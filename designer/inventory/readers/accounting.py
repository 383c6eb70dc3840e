"""Account for the sheets, columns and rows of a file that are not imported, and keep their cells."""

from collections.abc import Container, Mapping
from dataclasses import replace

from designer.base.grouping import multimap
from designer.base.texts import msg
from designer.inventory.column_mapping import MappedColumn, SheetMapping, TableMapping
from designer.inventory.inventory import Inventory, Skipped, Subject
from designer.inventory.parsing.contents import Contents
from designer.inventory.parsing.table import InventoryColumn, InventoryTable, is_blank, text_of
from designer.inventory.readers.vsphere import why_left_out

_PREVIEW_ROWS = 8
_NAMES = (("VM", "VM Name"), ("Server name",), ("Name",))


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


def with_export_cells(estate: Inventory, contents: Contents) -> Inventory:
    """Give each VM its row of the table of VMs from which the reader has taken the most columns."""
    tables = [it for part in (contents, *contents.documents()) for it in map(part.table_read, part.sheet_names) if it]
    for heads in _NAMES:
        if table := max((it for it in tables if it.has(*heads)), key=lambda it: len(it.used), default=None):
            named = ((row.text(*heads), row) for row in table)
            by_name = multimap((name, row.cells) for name, row in named if not why_left_out(row, name))
            rows = {name: iter(own) for name, own in by_name.items()}
            machines = (
                replace(vm, cells=dict(zip(table.labels, next(rows.get(vm.name, iter(())), ()), strict=False)))
                for vm in estate.machines
            )
            return replace(estate, machines=tuple(machines))
    return estate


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
