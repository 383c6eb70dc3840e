"""Stored pages are read back as they were written, and any other file is called damaged."""

import random

import pytest
from reportlab import rl_config

from designer.base.errors import ReportFailed
from designer.report.stationery.embedding import pdf_of
from designer.report.stationery.firm_page import FirmPage, PagePicture
from designer.report.stationery.stored import stored_pages

LIKE_PDF_SYNTAX = b"\n>>\nendstream\nendobj\n9 0 obj\n<<"
STRIPS = tuple(
    PagePicture((0, 800 - 50 * row, 595.5, 825.25 - 50 * row), (2481, 100 + row), row < 3, "FlateDecode", bytes([row]))
    for row in range(12)
)
PHOTO = PagePicture((10.5, 0, 110.5, 50), (400, 200), False, "DCTDecode", LIKE_PDF_SYNTAX)
PAGES = (FirmPage(STRIPS, 595.5, 842), FirmPage((), 842, 595), FirmPage((STRIPS[0], PHOTO), 595.5, 842))


@pytest.mark.parametrize("uses_ascii", [0, 1])
def test_pages_come_back_as_they_were_written(monkeypatch, uses_ascii):
    monkeypatch.setattr(rl_config, "useA85", uses_ascii)

    assert stored_pages(pdf_of(PAGES), "firm.pdf") == PAGES


def test_a_file_that_is_cut_off_is_called_damaged():
    file = pdf_of(PAGES)
    for length in range(0, file.index(b"\nxref"), 61):
        with pytest.raises(ReportFailed, match="damaged"):
            stored_pages(file[:length], "firm.pdf")


@pytest.mark.slow
def test_a_changed_byte_raises_nothing_but_a_refusal():
    file, chance = pdf_of(PAGES), random.Random(1)
    codes = set()
    for _ in range(300):
        changed = bytearray(file)
        changed[chance.randrange(len(file))] = chance.choice(b"09.- \n/x\xb2")
        try:
            stored_pages(bytes(changed), "firm.pdf")
        except ReportFailed as refusal:
            codes.add(refusal.code)
    assert codes == {"stationery-damaged"}
