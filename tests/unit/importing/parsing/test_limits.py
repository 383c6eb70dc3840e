"""Deep nesting and oversized workbooks are refused with their limit, before the slow work."""

import io
import re
import zipfile

import pytest

from designer.importing.draft import ImportOptions
from designer.importing.formats import read
from designer.importing.parsing.contents import Contents
from designer.importing.parsing.errors import InventoryUnreadable
from tests.support.drawings import drawio, model, vertex, visio
from tests.support.workbooks import workbook


def drafted(contents):
    return read(contents)[1].drafted(ImportOptions())


def groups(depth):
    cells = (vertex(str(level + 2), "Node 1", parent=str(level + 1)) for level in range(depth))
    return drawio(("Plan", model(*cells)))


def boxes(depth):
    cells = (vertex(f"b{size}", "Node 1", (-size, -size, 2 * size, 2 * size)) for size in range(1, depth + 1))
    return drawio(("Plan", model(*cells)))


def sheets(depth):
    opened = "".join(f'<Shape ID="{level}"><Text>Node 1</Text><Shapes>' for level in range(depth))
    return visio(opened + "</Shapes></Shape>" * depth)


def graphs(depth):
    opened = "".join(f'<node id="hv{level}"><graph>' for level in range(depth))
    return Contents("plan.graphml", f"<graphml><graph>{opened}{'</graph></node>' * depth}</graph></graphml>".encode())


def arrays(depth):
    return Contents("list.json", b"[" * depth + b"]" * depth)


@pytest.mark.sweep(every=7)
@pytest.mark.parametrize("depth", [102, 3000])
@pytest.mark.parametrize("nested", [groups, boxes, sheets, graphs, arrays])
def test_deep_nesting_is_refused_with_the_limit(nested, depth):
    with pytest.raises(InventoryUnreadable, match="the limit is 100 levels"):
        drafted(nested(depth))


@pytest.mark.parametrize("nested", [groups, boxes, sheets, graphs])
def test_a_shape_may_have_a_hundred_containers(nested):
    assert drafted(nested(101)).taken


def rewritten(data, pattern, replacement):
    target = io.BytesIO()
    with zipfile.ZipFile(io.BytesIO(data)) as old, zipfile.ZipFile(target, "w") as new:
        for name in old.namelist():
            part = old.read(name)
            new.writestr(name, re.sub(pattern, replacement, part) if "worksheets/" in name else part)
    return Contents("list.xlsx", target.getvalue())


@pytest.mark.parametrize("sheet", ["List", "vInfo"])
@pytest.mark.parametrize("change", [(rb"<dimension[^>]*>", b""), (rb"</row>", b"\n</row>")])
def test_an_oversized_sheet_is_refused_before_the_workbook_is_loaded(monkeypatch, sheet, change):
    contents = rewritten(workbook({sheet: [["VM"], ["a"], ["b"]]}), *change)
    monkeypatch.setattr("designer.importing.parsing.errors.MOST_ROWS", 2)
    monkeypatch.setattr(
        "designer.importing.parsing.workbook_parts.WorkbookReader.read",
        lambda *_, **__: pytest.fail("the workbook was loaded"),
    )

    with pytest.raises(InventoryUnreadable, match="2 rows"):
        drafted(contents)


def test_a_long_further_sheet_of_rvtools_is_refused_only_when_read(monkeypatch):
    data = workbook({"vInfo": [["VM"], ["a"]], "vHealth": [["Name"], ["a"], ["b"]]})
    monkeypatch.setattr("designer.importing.parsing.errors.MOST_ROWS", 2)
    book = rewritten(data, rb"(<dimension[^>]*>)?<sheetViews", b'<dimension ref="A1:A3"/><sheetViews').workbook

    assert book.rows("vInfo") == [("VM",), ("a",)]
    with pytest.raises(InventoryUnreadable, match="2 rows"):
        book.rows("vHealth")


@pytest.mark.every_case
def test_empty_cells_count_towards_the_limit_of_a_text_file():
    text = "Name,vCPU,RAM (GB)\n" + ("v,2,4" + "," * 5000 + "\n") * 2001

    with pytest.raises(InventoryUnreadable, match="10,000,000 cells"):
        read(Contents("list.csv", text.encode()))


def test_a_list_with_too_many_columns_is_refused():
    rows = [["Name", "RAM", *(f"Disk {at}" for at in range(999))], ["a", "4", *["1"] * 999]]

    for data in (workbook({"A": rows}), "\n".join(map(",".join, rows)).encode()):
        with pytest.raises(InventoryUnreadable, match="1,000 columns"):
            read(Contents("list", data))
