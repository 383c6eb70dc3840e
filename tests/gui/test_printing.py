"""Printing: what is seen first is what the printer gets, sheet for sheet; without a printer a PDF is the way."""

from collections.abc import Callable
from pathlib import Path

import pypdfium2
import pytest
from PySide6.QtCore import Qt
from PySide6.QtPrintSupport import QPrinter, QPrinterInfo  # noqa: TID251 - a printer that writes into a file
from pytestqt.qtbot import QtBot

from designer.app.document.document_controller import Mode
from designer.app.modes.document import document_page
from designer.app.modes.document.document_job import Generated
from designer.app.printing.print_dialog import PrintDialog
from designer.app.printing.print_job import chosen_pages, page_rect
from designer.app.window.main_window import MainWindow
from designer.drawing.graphics.ink import PRINT
from designer.drawing.graphics.scene import Scene
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, build
from designer.report.picture import picture

OpenWindow = Callable[..., MainWindow]


def _asked(qtbot: QtBot, window: MainWindow) -> PrintDialog:
    """The dialog that Ctrl+P brings, with its pages set."""
    qtbot.keyClick(window, Qt.Key.Key_P, Qt.KeyboardModifier.ControlModifier)
    dialog = window.findChild(PrintDialog)
    qtbot.waitUntil(lambda: dialog.preview.page_count > 0)
    return dialog


def _printer(path: Path) -> QPrinter:
    printer = QPrinter(QPrinter.PrinterMode.HighResolution)
    printer.setOutputFormat(QPrinter.OutputFormat.PdfFormat)
    printer.setOutputFileName(str(path))
    return printer


def _greys(data: Path | bytes, page: int) -> list[int]:
    """The page as forty by forty grey squares."""
    with pypdfium2.PdfDocument(data) as document:
        return list(document[page].render(scale=1.0).to_pil().convert("L").resize((40, 40)).tobytes())


@pytest.mark.slow
def test_without_a_printer_the_dialog_says_so_and_saves_the_pages_that_it_shows(
    open_window: OpenWindow, qtbot: QtBot, tmp_path: Path, monkeypatch
) -> None:
    monkeypatch.setattr(QPrinterInfo, "availablePrinterNames", staticmethod(list))
    window = open_window(Project(title="Two sites", designs=(build(Blueprint(2, 1)),)))
    dialog = _asked(qtbot, window)

    assert not dialog.print_button.isEnabled()
    assert dialog.pdf_button.isDefault()
    dialog.save_to(str(tmp_path / "pages.pdf"))

    with pypdfium2.PdfDocument(tmp_path / "pages.pdf") as saved:
        assert len(saved) == 1
        assert "Two sites" in saved[0].get_textpage().get_text_bounded()
    assert not dialog.isVisible()


@pytest.mark.slow
def test_paper_and_pdf_are_the_same(open_window: OpenWindow, qtbot: QtBot, tmp_path: Path) -> None:
    window = open_window(Project(title="Two sites", designs=(build(Blueprint(1, 1)),)))

    def three_across() -> PrintDialog:
        qtbot.waitUntil(lambda: window.findChild(PrintDialog) is None)  # saving closes and deletes the dialog
        window.actions_set.trigger("file.print")
        dialog = window.findChild(PrintDialog)
        dialog.across.setCurrentIndex(dialog.across.findData(3))
        qtbot.waitUntil(lambda: dialog.preview.page_count >= 3)
        return dialog

    three_across().save_to(str(tmp_path / "saved.pdf"))
    dialog = three_across()
    printer = _printer(tmp_path / "printed.pdf")
    printer.setPageRanges(printer.pageRanges().fromString("1,3"))

    with qtbot.waitSignal(dialog.accepted, timeout=20_000):
        dialog.print_on(printer)

    with pypdfium2.PdfDocument(tmp_path / "printed.pdf") as printed:
        assert len(printed) == 2
    for number, page in enumerate((0, 2)):
        pairs = zip(_greys(tmp_path / "printed.pdf", number), _greys(tmp_path / "saved.pdf", page), strict=True)
        assert max(abs(one - other) for one, other in pairs) < 24


def test_what_the_system_leaves_to_the_program_is_done_copies_order_and_the_current_page(qapp, tmp_path) -> None:
    printer = _printer(tmp_path / "none.pdf")
    printer.setPageOrder(QPrinter.PageOrder.LastPageFirst)
    printer.setPageRanges(printer.pageRanges().fromString("2-4"))
    assert chosen_pages(printer, 9, 0)[:3] == (3, 2, 1)

    printer.setPrintRange(QPrinter.PrintRange.CurrentPage)
    assert set(chosen_pages(printer, 9, 6)) == {6}


def test_a_page_for_other_paper_is_shrunk_to_the_sheet_and_not_cut(qapp, tmp_path) -> None:
    printer = _printer(tmp_path / "none.pdf")
    printer.setFullPage(True)
    sheet = printer.pageLayout().fullRectPixels(printer.resolution())

    area = page_rect(printer, (842 * 2, 1191 * 2))

    assert area.width() <= sheet.width() + 1
    assert area.height() <= sheet.height() + 1
    assert area.width() / area.height() == pytest.approx(842 / 1191, rel=0.001)


@pytest.mark.slow
def test_a_variant_alone_can_be_previewed(open_window: OpenWindow, qtbot: QtBot, monkeypatch) -> None:
    ordered = []
    monkeypatch.setattr(
        document_page,
        "generate_preview",
        lambda _, order, _known: ordered.append(order) or Generated(picture(Scene(), PRINT, "pdf")),
    )
    first, second = build(Blueprint(1, 1)), build(Blueprint(2, 1))
    window = open_window(Project(title="Two", designs=(first, second)))
    window._controller.show_design(second.id)

    window.pages.document.settings.choose_design(second.id)
    window.actions_set.trigger("mode.document")

    qtbot.waitUntil(lambda: bool(ordered))
    assert window._controller.mode is Mode.DOCUMENT
    assert {order.design_id for order in ordered} == {second.id}
