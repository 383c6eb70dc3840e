"""Sends PDF pages to a printer, one per event loop iteration, so that the window stays responsive."""

from math import sqrt

from PySide6.QtCore import QObject, QRectF, QSizeF, QTimer, Signal
from PySide6.QtGui import QPageLayout, QPageSize, QPainter
from PySide6.QtPrintSupport import QPrinter  # noqa: TID251 - pages are set elsewhere; a printer is reached through Qt

from designer.app.modes.document.page_preview import PdfPages

_DPI = 400
"""Rasterisation DPI; above it, rasterised text is indistinguishable from outlines."""
_MAX_FULL_DPI_AREA = 842.0 * 1191.0
"""Area of an A3 sheet. Larger pages are rasterised at a lower DPI, to limit memory use."""


class PrintJob(QObject):
    """Prints the pages selected in the system print dialog."""

    advanced = Signal(int, int)
    """Pages sent so far, and the total."""
    ended = Signal(bool)
    """Whether all pages were sent."""

    def __init__(self, data: bytes, printer: QPrinter, current: int, parent: QObject | None = None) -> None:
        super().__init__(parent)
        self._pages = PdfPages(data)
        self._printer = printer
        self._numbers = chosen_pages(printer, len(self._pages.sizes), current)
        self._index = 0
        self._painter = QPainter()
        self._next = QTimer(self, interval=0)
        self._next.timeout.connect(self._print_next)

    def start(self) -> None:
        """Start printing; :attr:`ended` reports the result."""
        if self._numbers:
            set_orientation(self._printer, self._pages.sizes[self._numbers[0]])
        if self._numbers and self._painter.begin(self._printer):
            self._painter.setRenderHint(QPainter.RenderHint.SmoothPixmapTransform)
            self._painter.setRenderHint(QPainter.RenderHint.LosslessImageRendering)
            self._next.start()
        else:
            self._end(is_good=False)

    def cancel(self) -> None:
        """Abort the pages not yet printed."""
        self._printer.abort()
        self._end(is_good=False)

    def _print_next(self) -> None:
        number = self._numbers[self._index]
        size = self._pages.sizes[number]
        if self._index:
            set_orientation(self._printer, size)
            if not self._printer.newPage():
                self._end(is_good=False)
                return
        dots = _DPI * min(1.0, sqrt(_MAX_FULL_DPI_AREA / (size[0] * size[1])))
        self._painter.drawImage(page_rect(self._printer, size), self._pages.image(number, dots / 72))
        self._index += 1
        self.advanced.emit(self._index, len(self._numbers))
        if self._index == len(self._numbers):
            self._end(is_good=True)

    def _end(self, *, is_good: bool) -> None:
        self._next.stop()
        is_closed = not self._painter.isActive() or self._painter.end()
        self._pages.close()
        self.ended.emit(is_good and is_closed)


def chosen_pages(printer: QPrinter, count: int, current: int) -> tuple[int, ...]:
    """Return the zero-based pages in print order, repeated if the printer cannot make copies itself."""
    numbers = list(range(count))
    ranges = printer.pageRanges()
    if printer.printRange() is QPrinter.PrintRange.CurrentPage:
        numbers = [current]
    elif not ranges.isEmpty():
        numbers = [number for number in numbers if ranges.contains(number + 1)]
    if printer.pageOrder() is QPrinter.PageOrder.LastPageFirst:
        numbers.reverse()
    copies = 1 if printer.supportsMultipleCopies() else printer.copyCount()
    if printer.collateCopies():
        return tuple(numbers * copies)
    return tuple(number for number in numbers for _ in range(copies))


def set_orientation(printer: QPrinter, size: tuple[float, float]) -> None:
    """Set portrait or landscape orientation to match the page."""
    is_wide = size[0] > size[1]
    turned, upright = QPageLayout.Orientation.Landscape, QPageLayout.Orientation.Portrait
    printer.setPageOrientation(turned if is_wide else upright)


def preselect_paper(printer: QPrinter, size: tuple[float, float]) -> None:
    """Preselect the paper size and orientation of the page."""
    upright = QSizeF(min(size), max(size))
    match = QPageSize.SizeMatchPolicy.FuzzyMatch
    printer.setPageSize(QPageSize(upright, QPageSize.Unit.Point, "", match))
    printer.setFullPage(True)
    set_orientation(printer, size)


def page_rect(printer: QPrinter, size: tuple[float, float]) -> QRectF:
    """Return the page's rectangle on the sheet in dots: at actual size if it fits, else scaled down."""
    sheet = printer.pageLayout().fullRectPixels(printer.resolution())
    per_point = printer.resolution() / 72
    scale = min(per_point, sheet.width() / size[0], sheet.height() / size[1])
    if scale > 0.99 * per_point:  # paper sizes are whole points, page sizes are not
        scale = per_point
    width, height = size[0] * scale, size[1] * scale
    return QRectF((sheet.width() - width) / 2, (sheet.height() - height) / 2, width, height)
