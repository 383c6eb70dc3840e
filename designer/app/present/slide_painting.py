"""Paints a slide in its own points: its static part, and the frames of its film."""

from PySide6.QtCore import QRectF, Qt
from PySide6.QtGui import QImage, QPainter, QTransform

from designer.app.canvas.rendering.qt_marks import Prepared, colour, paint, paint_marks, prepare, rect_f
from designer.app.present.deck_job import Presentation
from designer.drawing.graphics.ink import PRINT, Palette, Role
from designer.drawing.graphics.marks import Text
from designer.drawing.graphics.ruler import TextRuler
from designer.drawing.graphics.scene import Scene
from designer.film.beat import Cue
from designer.report.branding import accent_text, firm_palette, heading_text
from designer.report.images import Bitmap
from designer.report.slides.deck import COVER_LOGO_BOX, LOGO_BOX, SLIDE, SlideFilm, SlideTopic
from designer.report.slides.scene import slide_marks

_STROKE_MARGIN = 4.0
"""How far a stroke may reach beyond the bounds of its item, in the film's units."""


def paint_still(painter: QPainter, presentation: Presentation, index: int, ruler: TextRuler) -> None:
    """Paint all of a slide but its film."""
    deck = presentation.deck
    marks = slide_marks(deck, index, ruler)
    painter.fillRect(rect_f(SLIDE), colour(PRINT, Role.CANVAS))
    paint_marks(painter, marks.title, _recoloured(PRINT, Role.TEXT, heading_text(deck.template)))
    # A pale accent stays pale in a band, but is darkened where it must be read.
    areas = firm_palette(deck.template)
    texts = _recoloured(areas, Role.PRIMARY, accent_text(deck.template))
    for mark in marks.own:
        paint_marks(painter, (mark,), texts if isinstance(mark, Text) else areas)
    paint_marks(painter, marks.pictures, PRINT)
    if presentation.logo is not None:
        _paint_logo(painter, presentation.logo, is_cover=deck.slides[index].topic is SlideTopic.TITLE)


class FilmLayer:
    """The current frame of a slide's film. Items keep their keys between frames, so only changed ones are redrawn."""

    def __init__(self, part: SlideFilm, *, reduced_motion: bool) -> None:
        self._part = part
        self._reduced_motion = reduced_motion
        self._frame = Scene()
        self._prepared: dict[str, tuple[Prepared, ...]] = {}
        bounds = part.film.captioned_bounds
        scale = part.box.width / bounds.width
        self._to_slide = QTransform(scale, 0, 0, scale, part.box.x - scale * bounds.x, part.box.y - scale * bounds.y)

    def show_frame(self, cue: Cue) -> list[QRectF]:
        """Go to a frame, and return the areas of the slide that it changes."""
        before = self._frame
        self._frame = self._part.film.captioned(cue, reduced_motion=self._reduced_motion)
        changed = []
        for key in before.by_key.keys() | self._frame.by_key.keys():
            old, new = before.by_key.get(key), self._frame.by_key.get(key)
            if old is not new and old != new:
                self._prepared.pop(key, None)
                changed += [item.bounds for item in (old, new) if item is not None]
        return [self._to_slide.mapRect(rect_f(bounds.grown(_STROKE_MARGIN))) for bounds in changed]

    def paint(self, painter: QPainter, exposed: QRectF) -> None:
        """Paint the items that reach into this area of the slide."""
        painter.save()
        painter.setTransform(self._to_slide, True)
        for item in self._frame.items:
            if self._to_slide.mapRect(rect_f(item.bounds.grown(_STROKE_MARGIN))).intersects(exposed):
                if item.key not in self._prepared:
                    self._prepared[item.key] = prepare(item.marks, PRINT)
                paint(painter, self._prepared[item.key])
        painter.restore()


def _recoloured(palette: Palette, role: Role, shade: str) -> Palette:
    return Palette(palette.name, {**palette.colours, role: shade})


def _paint_logo(painter: QPainter, logo: Bitmap, *, is_cover: bool) -> None:
    box = COVER_LOGO_BOX if is_cover else LOGO_BOX
    width, height = logo.fitted(box.width, box.height)
    target = QRectF(box.right - width, box.centre.y - height / 2, width, height)
    # The painter's own scaling would leave a large logo jagged.
    pixels = painter.deviceTransform().mapRect(target).size().toSize()
    image = QImage.fromData(logo.data).scaled(pixels, mode=Qt.TransformationMode.SmoothTransformation)
    painter.drawImage(target, image)
