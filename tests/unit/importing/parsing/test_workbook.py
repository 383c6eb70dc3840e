"""A valid workbook is read, whatever it holds beside its cells."""

import io
from zipfile import ZipFile

import openpyxl
import pytest
import xlsxwriter

from designer.importing.parsing.contents import Contents
from tests.support.lists import estate_of, sums
from tests.support.workbooks import workbook

ROWS = [["Name", "vCPU", "RAM (GB)"], ["app", 4, 16], ["db", 8, 64]]
MAIN = "http://schemas.openxmlformats.org/spreadsheetml/2006/main"
TITLES = '<definedNames><definedName name="_xlnm.Print_Titles" localSheetId="0">#N/A</definedName></definedNames>'


def replaced(data: bytes, changes: dict[str, str]) -> bytes:
    with ZipFile(io.BytesIO(data)) as source:
        parts = {name: source.read(name).decode() for name in source.namelist()}
    for old, new in changes.items():
        assert any(old in xml for xml in parts.values())
        parts = {name: xml.replace(old, new) for name, xml in parts.items()}
    with ZipFile(file := io.BytesIO(), "w") as target:
        for name, xml in parts.items():
            target.writestr(name, xml)
    return file.getvalue()


@pytest.mark.parametrize(
    "changes",
    [
        {"<definedNames/>": TITLES},
        {
            MAIN: "http://purl.oclc.org/ooxml/spreadsheetml/main",
            "http://schemas.openxmlformats.org/officeDocument/2006/relationships": (
                "http://purl.oclc.org/ooxml/officeDocument/relationships"
            ),
        },
        {"<fill><patternFill/></fill>": "<fill/>"},
        {'<family val="2"/>': '<family val="34"/>'},
    ],
    ids=["print titles", "strict", "empty fill", "font family"],
)
def test_a_valid_workbook_is_read(changes):
    assert sums(estate_of(replaced(workbook({"VMs": ROWS}), changes))) == (2, 12, 80, 0)


def test_an_empty_chart_sheet_is_passed_over():
    book = openpyxl.load_workbook(io.BytesIO(workbook({"VMs": ROWS})))
    book.create_chartsheet("Chart", 0)
    book.save(file := io.BytesIO())

    assert sums(estate_of(file.getvalue())) == (2, 12, 80, 0)


def test_a_cell_that_is_struck_in_part_holds_the_rest():
    part = "<si><r><rPr><strike/></rPr><t>16</t></r><r><rPr><b/></rPr><t> 32</t></r></si>"
    whole = "<si><r><rPr><strike/></rPr><t>64</t></r></si>"
    with xlsxwriter.Workbook(file := io.BytesIO(), {"in_memory": True}) as book:  # shares its strings, as Excel does
        sheet = book.add_worksheet()
        for number, row in enumerate((ROWS[0], ["app", 4, "part"], ["db", 8, "whole"])):
            sheet.write_row(number, 0, row)
    data = replaced(file.getvalue(), {"<si><t>part</t></si>": part, "<si><t>whole</t></si>": whole})
    markdown = b"| Name | vCPU | RAM |\n| app | 4 | ~~16~~ 32 |\n| db | 8 | ~~64~~ |"

    for lines in (Contents("list", data).lines, Contents("list", markdown).lines):
        struck = {
            number: [lines.rows[number - 1][at].strip() for at in places] for number, places in lines.struck.items()
        }
        assert struck == {3: ["64"]}
    assert [estate_of(source).machines[0].memory_mib for source in (data, markdown)] == [32 * 1024] * 2
