"""A table that is built by column."""

from designer.report.column_table import TableBuilder
from designer.report.content import Align, Column, Table


def test_each_item_has_a_row_with_a_cell_from_every_column() -> None:
    table = TableBuilder(iter(("ab", "cde")))
    table.add("Name", str.upper, share=2)
    table.add("Length", lambda name: str(len(name)), Align.RIGHT, least=40)

    columns = (Column("Name", share=2), Column("Length", Align.RIGHT, least=40))
    rows = (("AB", "2"), ("CDE", "3"))
    assert table.build("Names", "A note.", name="names") == Table("Names", columns, rows, "A note.", name="names")


def test_a_table_without_items_keeps_its_columns() -> None:
    table = TableBuilder[str](())
    table.add("Name", str.upper)

    assert table.build() == Table("", (Column("Name"),), ())
