"""A table of sizing results (links, CPUs, licences, costs) with their derivation."""

from collections.abc import Sequence

from designer.assessment.sizing_table import SizingRow
from designer.base.texts import msg
from designer.report.column_table import TableBuilder
from designer.report.content import Cell, Table, Text, Tone


def sizing_table(caption: Text, sizes: Sequence[SizingRow], *, name: str = "") -> Table:
    """One row per result; insufficient values are highlighted."""
    table = TableBuilder(sizes)
    table.add(msg("Item"), lambda size: Cell(size.title, strong=True), share=2)
    table.add(msg("Value"), _value_cell)
    table.add(msg("Explanation"), lambda size: size.reason, share=4)
    return table.build(caption, name=name)


def _value_cell(size: SizingRow) -> Cell:
    return Cell("–", Tone.FAINT) if size.value is None else Cell(size.value, Tone.BAD if size.is_short else Tone.PLAIN)
