"""Prints a short PDF through the system print dialog, without a preview."""

from functools import partial

from PySide6.QtCore import QObject, Signal
from PySide6.QtPrintSupport import (  # noqa: TID251 - pages are set elsewhere; a printer is reached through Qt
    QPrintDialog,
    QPrinter,
    QPrinterInfo,
)
from PySide6.QtWidgets import QWidget

from designer.app.modes.document.page_preview import PdfPages
from designer.app.printing.print_job import PrintJob, preselect_paper
from designer.app.services.dialog_opening import open_once


class QuickPrint(QObject):
    ended = Signal(bool)
    """Whether all pages were sent."""

    def __init__(self, window: QWidget) -> None:
        super().__init__(window)
        self._window = window
        self._run: PrintJob | None = None

    def has_printer(self) -> bool:
        return bool(QPrinterInfo.availablePrinterNames())

    def ask(self, data: bytes, name: str) -> None:
        """Open the system print dialog, then print the PDF."""
        printer = QPrinter(QPrinter.PrinterMode.HighResolution)
        printer.setDocName(name)
        pages = PdfPages(data)
        preselect_paper(printer, pages.sizes[0])
        pages.close()
        dialog = QPrintDialog(printer, self._window)
        dialog.accepted.connect(partial(self.print_on, printer, data))
        open_once(dialog)

    def print_on(self, printer: QPrinter, data: bytes) -> None:
        printer.setFullPage(True)
        self._run = PrintJob(data, printer, 0, self)
        self._run.ended.connect(self.ended)
        self._run.start()
