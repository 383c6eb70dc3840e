"""Files from strangers: encodings, archives that swell, containers that cannot be opened."""

import io
import zipfile

import pytest

from designer.importing.draft import Draft, ImportOptions
from designer.importing.formats import read
from designer.importing.parsing.contents import Contents
from designer.importing.parsing.errors import InventoryUnreadable
from tests.support.workbooks import rvtools, workbook

COMPOUND = b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1" + bytes(504)


def refused(data: bytes) -> str:
    with pytest.raises(InventoryUnreadable) as caught:
        drafted(data)
    return caught.value.code


def drafted(data: bytes) -> Draft:
    return read(Contents("list.xlsx", data))[1].drafted(ImportOptions())


def archive(**members: bytes) -> bytes:
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w", zipfile.ZIP_DEFLATED) as made:
        for name, data in members.items():
            made.writestr(name, data)
    return file.getvalue()


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "utf-16-le", "cp1250"])
def test_text_is_read_in_every_encoding_that_windows_writes(encoding):
    assert Contents("list.csv", "Jméno;Paměť".encode(encoding), language="cs").text == "Jméno;Paměť"


def test_bytes_that_are_no_text_are_none():
    assert Contents("list.csv", bytes(range(256))).text is None


@pytest.mark.parametrize(
    ("data", "code"),
    [
        (COMPOUND + "EncryptedPackage".encode("utf-16-le"), "inventory-protected"),
        (COMPOUND + "Workbook".encode("utf-16-le"), "inventory-outdated"),
        (COMPOUND + "VisioDocument".encode("utf-16-le"), "inventory-outdated"),
        (b"", "inventory-unknown"),
        (b"PK\x03\x04", "inventory-damaged"),
        (rvtools()[:2000], "inventory-damaged"),
        (archive(a=bytes(32 * 1024 * 1024)), "inventory-swollen"),
        (archive(a=b"1"), "inventory-unknown"),
        (workbook({"Sheet1": [["a"]]}), "inventory-unknown"),
        (workbook({"vInfo": [["a"]]}), "inventory-column"),
        (workbook({"vInfo": [["VM"]]}), "inventory-empty"),
    ],
)
def test_what_cannot_be_imported_is_refused_for_its_own_reason(data, code):
    assert refused(data) == code


def replaced(data: bytes, name: str, part: bytes) -> bytes:
    """The archive with other bytes for one of its parts."""
    file = io.BytesIO()
    with zipfile.ZipFile(io.BytesIO(data)) as old, zipfile.ZipFile(file, "w", zipfile.ZIP_DEFLATED) as new:
        for member in old.namelist():
            new.writestr(member, part if member == name else old.read(member))
    return file.getvalue()


def test_entities_in_a_workbook_are_never_expanded():
    hostile = (
        b'<!DOCTYPE x [<!ENTITY a "vInfo"><!ENTITY b SYSTEM "file:///etc/hostname">]>'
        b'<worksheet xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main"><sheetData>'
        b'<row r="1"><c r="A1" t="inlineStr"><is><t>VM&b;</t></is></c></row></sheetData></worksheet>'
    )

    assert refused(replaced(rvtools(), "xl/worksheets/sheet1.xml", hostile)) == "inventory-damaged"


def test_a_row_far_below_all_others_ends_the_reading(monkeypatch):
    monkeypatch.setattr("designer.importing.parsing.workbook._MAX_CELLS", 10_000)
    far = (
        b'<worksheet xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main"><sheetData>'
        b'<row r="99999999999"><c r="A99999999999"><v>1</v></c></row></sheetData></worksheet>'
    )

    assert refused(replaced(rvtools(), "xl/worksheets/sheet1.xml", far)) == "inventory-swollen"
