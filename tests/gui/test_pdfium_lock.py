"""Every call of PDFium is made under its lock, also the calls that free an object."""

import gc

import pytest
from pypdfium2 import raw

from designer.app.modes.document.page_preview import PdfPages
from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.ink import PRINT
from designer.drawing.graphics.scene import Scene
from designer.report.pdfium import PDFIUM_LOCK
from designer.report.picture import images, picture
from designer.report.stationery.measuring import free_margins
from designer.report.stationery.rendering import render_file
from tests.support.pdf_files import covered_line

VIEW = Rect(0, 0, 50, 50)


def use_preview(*, closes: bool) -> None:
    pages = PdfPages(covered_line())
    pages.image(0, 0.2)
    pages.text(0)
    pages.outline()
    pages.place_of("summary")
    if closes:
        pages.close()


USES = {
    "a preview that is closed": lambda: use_preview(closes=True),
    "a preview that is only dropped": lambda: use_preview(closes=False),
    "a PNG": lambda: picture(Scene(()), PRINT, "png", view=VIEW),
    "frames": lambda: list(images([(Scene(()), VIEW)] * 2, PRINT, 1)),
    "frames that are abandoned": lambda: next(images([(Scene(()), VIEW)] * 2, PRINT, 1)),
    "rendering stationery": lambda: render_file(covered_line(), "firm.pdf"),
    "measuring stationery": lambda: free_margins(covered_line()),
}


@pytest.mark.every_case
@pytest.mark.parametrize("use", USES)
def test_pdfium_is_never_called_without_the_lock(monkeypatch, use):
    calls = []

    def watched(name, function):
        def call(*arguments):
            calls.append((name, PDFIUM_LOCK._is_owned()))
            return function(*arguments)

        return call

    for name, function in list(vars(raw).items()):
        if name.startswith(("FPDF", "FORM_")) and callable(function) and not isinstance(function, type):
            monkeypatch.setattr(raw, name, watched(name, function))

    USES[use]()
    gc.collect()

    assert ("FPDF_CloseDocument", True) in calls
    assert [name for name, is_locked in calls if not is_locked] == []
