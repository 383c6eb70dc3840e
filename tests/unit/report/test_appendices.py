"""Long lists are shortened without losing a value, and move to lettered appendices."""

from designer.base.texts import ENGLISH
from designer.report.appendices import with_appendices
from designer.report.content import Column, Facts, Section, Table, numbered

NAMES = [f"VM-{number}" for number in range(100)]


def table(caption: str, rows: list[tuple[str, ...]]) -> Table:
    return Table(caption, tuple(Column(f"C{number}") for number in range(len(rows[0]))), tuple(rows))


def placed(*tables: Table):
    return numbered(with_appendices((Section("Chapter", tables),), ENGLISH.render))


def test_a_short_table_stays() -> None:
    short = table("VMs", [(name, name) for name in NAMES[:40]])

    assert placed(short) == (Section("Chapter", (short,), number="1"),)


def test_long_tables_become_lettered_appendices_with_a_reference() -> None:
    rows = [(name, name) for name in NAMES]

    chapter, *appendices = placed(table("VMs", rows), table("LUNs", rows))

    assert [appendix.number for appendix in appendices] == ["A", "B"]
    assert [ENGLISH.render(block.text) for block in chapter.blocks] == ["VMs: see appendix A.", "LUNs: see appendix B."]


def test_a_shared_value_is_stated_once_and_no_row_is_lost() -> None:
    _, appendix = placed(table("VMs", [(name, "4 GiB", name.lower()) for name in NAMES]))
    _, shared, folded = appendix.blocks
    pairs = {row[at : at + 2] for row in folded.rows for at in range(0, len(row), 2)}

    assert shared == Facts((("C1", "4 GiB"),))
    assert len(folded.rows) == 25
    assert pairs - {("", "")} == {(name, name.lower()) for name in NAMES}


def test_rows_that_differ_only_by_name_are_merged_with_every_name() -> None:
    rows = [(name, "odd" if number % 2 else "even") for number, name in enumerate(NAMES)]

    (chapter,) = placed(table("Groups", rows))

    assert {(name, kind) for names, kind in chapter.blocks[0].rows for name in names.split(", ")} == set(rows)
