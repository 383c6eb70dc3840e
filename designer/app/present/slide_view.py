"""The widget that shows one slide, as large as it fits, on a neutral surround."""

from collections.abc import Iterator

from PySide6.QtCore import QRectF, Qt
from PySide6.QtGui import QColor, QPainter, QPaintEvent, QPixmap, QTransform
from PySide6.QtWidgets import QWidget

from designer.app.present.deck_job import Presentation
from designer.app.present.slide_painting import FilmLayer, paint_still
from designer.app.services.announcements import announce
from designer.app.services.context import AppContext
from designer.base.texts import msg
from designer.film.beat import Cue
from designer.report.slides.deck import SLIDE, Slide, SlideTable, SlideTextBox

_SURROUND = "#202020"


class SlideView(QWidget):
    """Draws a slide once, at the screen's resolution, and the frames of its film over that."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self._shown: tuple[Presentation, int] | None = None
        self._still = QPixmap()
        self._film: FilmLayer | None = None
        self.is_blank = False
        self.setAttribute(Qt.WidgetAttribute.WA_OpaquePaintEvent)
        self.setFocusPolicy(Qt.FocusPolicy.StrongFocus)
        self.setMouseTracking(True)

    @property
    def from_slide(self) -> QTransform:
        """Maps the slide's points to the widget's pixels."""
        scale = min(self.width() / SLIDE.width, self.height() / SLIDE.height)
        left = round((self.width() - scale * SLIDE.width) / 2)
        top = round((self.height() - scale * SLIDE.height) / 2)
        return QTransform(scale, 0, 0, scale, left, top)

    def show_slide(self, presentation: Presentation, index: int) -> None:
        """Show a slide and have a screen reader say it. Its film appears with the first ``show_frame``."""
        slides = presentation.deck.slides
        slide = slides[index]
        self._shown, self._still = (presentation, index), QPixmap()
        reduced_motion = self._context.preferences.reduced_motion
        self._film = None if slide.film is None else FilmLayer(slide.film, reduced_motion=reduced_motion)
        name = msg("Slide {number} of {count}: {title}", number=index + 1, count=len(slides), title=slide.headline)
        self.setAccessibleName(self._context.text(name))
        self.setAccessibleDescription("\n".join(_spoken_lines(slide)))
        announce(self, f"{self.accessibleName()}\n{self.accessibleDescription()}")
        self.update()

    def show_frame(self, cue: Cue) -> None:
        if self._film is not None:
            from_slide = self.from_slide
            for changed in self._film.show_frame(cue):
                self.update(from_slide.mapRect(changed).toAlignedRect())

    def set_blank(self, *, blank: bool) -> None:
        self.is_blank = blank
        self.update()

    def paintEvent(self, event: QPaintEvent) -> None:
        with QPainter(self) as painter:
            if self.is_blank or self._shown is None:
                painter.fillRect(event.rect(), Qt.GlobalColor.black)
                return
            if self._still.size() != self.size() * self.devicePixelRatio():
                self._still = self._draw_still(*self._shown)
            painter.drawPixmap(0, 0, self._still)
            if self._film is not None:
                painter.setTransform(self.from_slide)
                to_slide, _ = self.from_slide.inverted()
                self._film.paint(painter, to_slide.mapRect(QRectF(event.rect())))

    def _draw_still(self, presentation: Presentation, index: int) -> QPixmap:
        still = QPixmap(self.size() * self.devicePixelRatio())
        still.setDevicePixelRatio(self.devicePixelRatio())
        still.fill(QColor(_SURROUND))
        with QPainter(still) as painter:
            painter.setTransform(self.from_slide)
            paint_still(painter, presentation, index, self._context.lettering.ruler)
        return still


def _spoken_lines(slide: Slide) -> Iterator[str]:
    """Yield what follows the title, in reading order: paragraphs, rows, and the descriptions of pictures."""
    for part in slide.parts:
        if isinstance(part, SlideTextBox):
            yield from (paragraph.text for paragraph in part.paragraphs)
        elif isinstance(part, SlideTable):
            for row in part.rows:
                yield ", ".join(text for cell in row for text in (cell.text, cell.note) if text)
        else:
            yield part.alt
