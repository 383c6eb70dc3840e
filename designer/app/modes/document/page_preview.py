"""The PDF preview, rendered with PDFium from the same bytes that are exported."""

import weakref
from collections import OrderedDict
from contextlib import closing

import pypdfium2
from msgspec import Struct
from PySide6.QtCore import QPoint, QRect, QRectF, QSize, Qt, QTimer, Signal
from PySide6.QtGui import QImage, QKeyEvent, QPainter, QPaintEvent, QResizeEvent, QWheelEvent
from PySide6.QtWidgets import QAbstractScrollArea, QFrame, QWidget

from designer.app.services.context import AppContext
from designer.drawing.graphics.ink import Role
from designer.report.pdfium import PDFIUM_LOCK, page_text

GAP = 20
_CACHED_PAGES = 24
_MIN_SCALE, _MAX_SCALE, _MAX_FIT_SCALE = 0.2, 4.0, 1.5
_STEP = 1.15


class Bookmark(Struct, frozen=True):
    """An outline entry; ``level`` and ``page`` are zero-based, and ``down`` is in points from the page's top."""

    title: str
    level: int
    page: int
    down: float


class PdfPages:
    """An open PDF: page sizes, outline and page images."""

    def __init__(self, data: bytes) -> None:
        with PDFIUM_LOCK:
            self._document = pypdfium2.PdfDocument(data)
            # A preview that is deleted with its window does not call ``close``.
            self._close_document = weakref.finalize(self, _close_locked, self._document)
            self.sizes: tuple[tuple[float, float], ...] = tuple(
                self._document.get_page_size(number) for number in range(len(self._document))
            )

    def outline(self) -> tuple[Bookmark, ...]:
        """Return the bookmarks in order, except those without a page."""
        bookmarks = []
        with PDFIUM_LOCK:
            for bookmark in self._document.get_toc():
                target = bookmark.get_dest()
                place = None if target is None else self._place_of(target)
                if place is not None:
                    bookmarks.append(Bookmark(bookmark.get_title(), bookmark.level, *place))
        return tuple(bookmarks)

    def place_of(self, name: str) -> tuple[int, float] | None:
        """Return a named destination's page and its distance from the page's top in points."""
        with PDFIUM_LOCK:
            raw = pypdfium2.raw.FPDF_GetNamedDestByName(self._document, name.encode())
            return self._place_of(pypdfium2.PdfDest(raw, self._document)) if raw else None

    def _place_of(self, target: pypdfium2.PdfDest) -> tuple[int, float] | None:
        page, (_, view) = target.get_index(), target.get_view()
        return None if page is None else (page, self.sizes[page][1] - view[1] if len(view) > 1 else 0.0)

    def image(self, page: int, scale: float) -> QImage:
        """Render a page at ``scale`` pixels per point."""
        with PDFIUM_LOCK, closing(self._document[page]) as loaded:
            bitmap = loaded.render(scale=scale, rev_byteorder=True, prefer_bgrx=True)
            bitmap.close()  # its buffer belongs to Python, and stays
        data = bytes(bitmap.buffer)
        kind = QImage.Format.Format_RGBX8888 if bitmap.n_channels == 4 else QImage.Format.Format_RGB888
        return QImage(data, bitmap.width, bitmap.height, bitmap.stride, kind).copy()

    def text(self, page: int) -> str:
        """Return a page's text for screen readers."""
        return page_text(self._document, page)

    def close(self) -> None:
        self._close_document()


def _close_locked(document: pypdfium2.PdfDocument) -> None:
    with PDFIUM_LOCK:
        document.close()


class PagePreview(QAbstractScrollArea):
    """Shows pages in a vertical strip and renders only the visible ones."""

    page_changed = Signal(int)
    """Carries the zero-based page in the upper part of the view."""
    zoomed = Signal(object)
    """Carries the scale that the user chose, or None for the width of the view."""

    def __init__(self, context: AppContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._context = context
        self._pages: PdfPages | None = None
        self._images: OrderedDict[tuple[int, float], QImage] = OrderedDict()
        self._tops: list[int] = []
        self._scale = 1.0
        self._fits_width = True
        self._is_stale = False
        self._replaces_pages = False
        self._page = 0
        self.setFrameShape(QFrame.Shape.NoFrame)
        self.setFocusPolicy(Qt.FocusPolicy.StrongFocus)
        self.verticalScrollBar().setSingleStep(48)
        self.verticalScrollBar().valueChanged.connect(self._update_current_page)
        self._draw_later = QTimer(self, singleShot=True, interval=0)
        self._draw_later.timeout.connect(self._draw_missing)

    @property
    def page_count(self) -> int:
        return 0 if self._pages is None else len(self._pages.sizes)

    @property
    def page(self) -> int:
        """The current page, zero-based."""
        return self._page

    @property
    def page_size(self) -> tuple[float, float]:
        """The first page's width and height in points; zeros without pages."""
        return self._sizes()[0] if self.page_count else (0.0, 0.0)

    @property
    def current_scale(self) -> float:
        """The scale in pixels per point."""
        return self._scale

    def show_document(self, data: bytes) -> tuple[Bookmark, ...]:
        """Show another PDF at the same scroll position and return its outline."""
        place = self.verticalScrollBar().value()
        self._replaces_pages = self._pages is not None
        if self._pages is not None:
            self._pages.close()
        self._pages = PdfPages(data)
        self._images.clear()
        self._is_stale = False
        self._lay_out()
        self.verticalScrollBar().setValue(place)
        self._update_current_page()
        self.viewport().update()
        return self._pages.outline()

    def forget(self) -> None:
        """Close the PDF and clear the view."""
        if self._pages is not None:
            self._pages.close()
        self._pages = None
        self._images.clear()
        self._lay_out()

    def set_stale(self, *, stale: bool) -> None:
        """Grey out the pages while a newer document is being generated."""
        if stale != self._is_stale:
            self._is_stale = stale
            self.viewport().update()

    def visible_pages(self) -> list[int]:
        return [page for page, _ in self._visible()]

    def in_view(self, page: int, rectangle: QRectF) -> QRectF:
        """Convert a rectangle from points on a page to the viewport's pixels."""
        scale = self._page_scale(page)
        corner = self._area(page).topLeft()
        return QRectF(rectangle.topLeft() * scale, rectangle.size() * scale).translated(corner)

    def go_to(self, page: int) -> None:
        """Bring the top of a page into view."""
        if 0 <= page < self.page_count:
            self.verticalScrollBar().setValue(self._tops[page] - GAP // 2)

    def go_to_chapter(self, key: str) -> bool:
        """Bring a chapter's heading into view; return whether the document has the chapter."""
        place = self.place_of(key)
        if place is not None:
            self.go_to_place(*place)
        return place is not None

    def place_of(self, key: str) -> tuple[int, float] | None:
        """Return the page of a chapter's heading, and its distance from the page's top in points."""
        return None if self._pages is None else self._pages.place_of(key)

    def go_to_place(self, page: int, down: float) -> None:
        self.verticalScrollBar().setValue(self._tops[page] + round(down * self._page_scale(page)) - GAP)

    def zoom(self, factor: float) -> None:
        self._fits_width = False
        self._lay_out()  # landscape pages are no longer shrunk
        self._set_scale(self._scale * factor)
        self.zoomed.emit(self._scale)

    def zoom_in(self) -> None:
        self.zoom(_STEP)

    def zoom_out(self) -> None:
        self.zoom(1 / _STEP)

    def fit_width(self) -> None:
        """Fit the pages to the width, also after later resizes."""
        self._fits_width = True
        self._lay_out()
        self.zoomed.emit(None)
        self.viewport().update()

    def next_page(self) -> None:
        self.go_to(min(self._page + 1, self.page_count - 1))

    def previous_page(self) -> None:
        self.go_to(max(self._page - 1, 0))

    def paintEvent(self, event: QPaintEvent) -> None:
        """Paint the visible pages; those not yet rendered are blank."""
        if self._replaces_pages:  # blank pages between the old and the new ones would flash
            self._replaces_pages = False
            for page in self.visible_pages():
                self._render(page)
        with QPainter(self.viewport()) as painter:
            painter.fillRect(event.rect(), self._context.colour(Role.BACKGROUND))
            missing = False
            for page, area in self._visible():
                painter.setPen(self._context.colour(Role.LINE))
                painter.setBrush(Qt.GlobalColor.white)
                painter.drawRect(area.adjusted(-1, -1, 0, 0))
                image = self._images.get((page, self._page_scale(page)))
                missing = missing or image is None
                image = image or self._nearest(page)
                if image is not None:
                    painter.setRenderHint(QPainter.RenderHint.SmoothPixmapTransform)
                    painter.setOpacity(0.45 if self._is_stale else 1.0)
                    painter.drawImage(QRectF(area), image)
                    painter.setOpacity(1.0)
            if missing:
                self._draw_later.start()

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._lay_out()

    def wheelEvent(self, event: QWheelEvent) -> None:
        """Scroll, or zoom with Ctrl."""
        if event.modifiers() & Qt.KeyboardModifier.ControlModifier:
            self.zoom(_STEP ** (event.angleDelta().y() / 120))
            event.accept()
        else:
            super().wheelEvent(event)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        moves = {
            Qt.Key.Key_PageDown: self.next_page,
            Qt.Key.Key_PageUp: self.previous_page,
            Qt.Key.Key_Space: self.next_page,
            Qt.Key.Key_Plus: self.zoom_in,
            Qt.Key.Key_Minus: self.zoom_out,
            Qt.Key.Key_Home: self._to_top,
            Qt.Key.Key_End: self._to_bottom,
        }
        move = moves.get(Qt.Key(event.key()))
        if move is None:
            super().keyPressEvent(event)
        else:
            move()

    def sizeHint(self) -> QSize:
        return QSize(640, 800)

    def _to_top(self) -> None:
        self.verticalScrollBar().setValue(0)

    def _to_bottom(self) -> None:
        self.verticalScrollBar().setValue(self.verticalScrollBar().maximum())

    def _set_scale(self, scale: float) -> None:
        held = min(max(scale, _MIN_SCALE), _MAX_SCALE)
        if held == self._scale:
            return
        bar = self.verticalScrollBar()
        share = bar.value() / bar.maximum() if bar.maximum() else 0.0
        self._scale = held
        self._lay_out()
        bar.setValue(round(share * bar.maximum()))
        self.viewport().update()

    def _lay_out(self) -> None:
        room = self.viewport().size()
        widest = max((width for width, _ in self._sizes()), default=0.0)
        if self._fits_width and widest:
            usual = sorted(width for width, _ in self._sizes())[self.page_count // 2]
            self._scale = min(max((room.width() - 2 * GAP) / usual, _MIN_SCALE), _MAX_FIT_SCALE)
        self._tops = self._measure_tops()
        height = self._tops[-1] if self._tops else 0
        self.verticalScrollBar().setRange(0, max(0, height - room.height()))
        self.verticalScrollBar().setPageStep(room.height())
        wide = max((self._size(page).width() for page in range(self.page_count)), default=0) + 2 * GAP
        self.horizontalScrollBar().setRange(0, max(0, wide - room.width()))
        self.horizontalScrollBar().setPageStep(room.width())

    def _sizes(self) -> tuple[tuple[float, float], ...]:
        return () if self._pages is None else self._pages.sizes

    def _page_scale(self, page: int) -> float:
        """Return a page's scale; in fit-width mode a landscape page is shrunk rather than clipped."""
        if not self._fits_width:
            return self._scale
        room = max(1, self.viewport().width() - 2 * GAP)
        return min(self._scale, room / self._sizes()[page][0])

    def _size(self, page: int) -> QSize:
        width, height = self._sizes()[page]
        scale = self._page_scale(page)
        return QSize(round(width * scale), round(height * scale))

    def _measure_tops(self) -> list[int]:
        """Return the top of each page, followed by the total height."""
        tops, y = [], GAP
        for page in range(self.page_count):
            tops.append(y)
            y += self._size(page).height() + GAP
        return [*tops, y] if tops else []

    def _visible(self) -> list[tuple[int, QRect]]:
        visible = []
        for page in range(self.page_count):
            area = self._area(page)
            if area.bottom() >= 0 and area.top() <= self.viewport().height():
                visible.append((page, area))
        return visible

    def _area(self, page: int) -> QRect:
        size = self._size(page)
        left = max(GAP, (self.viewport().width() - size.width()) // 2)
        shift = QPoint(self.horizontalScrollBar().value(), self.verticalScrollBar().value())
        return QRect(QPoint(left, self._tops[page]) - shift, size)

    def _nearest(self, page: int) -> QImage | None:
        """Return a cached image of the page at another scale, as a placeholder."""
        return next((image for (number, _), image in self._images.items() if number == page), None)

    def _draw_missing(self) -> None:
        """Render one page per event loop pass, so that scrolling stays smooth."""
        for page in self.visible_pages():
            if (page, self._page_scale(page)) not in self._images:
                self._render(page)
                self.viewport().update()
                return

    def _render(self, page: int) -> None:
        assert self._pages is not None
        scale = self._page_scale(page)
        self._images[page, scale] = self._pages.image(page, scale * self.devicePixelRatioF())
        while len(self._images) > _CACHED_PAGES:
            self._images.popitem(last=False)

    def _update_current_page(self) -> None:
        middle = self.verticalScrollBar().value() + self.viewport().height() // 3
        page = max((number for number, top in enumerate(self._tops[:-1]) if top <= middle), default=0)
        if page != self._page:
            self._page = page
            self.page_changed.emit(page)
