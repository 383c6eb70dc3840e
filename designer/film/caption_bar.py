"""The caption bar below a frame: the title of a beat and its detail."""

from collections.abc import Sequence

from designer.base.texts import Message
from designer.drawing.graphics.geometry import Point, Rect, rounded_rectangle
from designer.drawing.graphics.ink import Face, Role
from designer.drawing.graphics.lettering import Lettering, Style
from designer.drawing.graphics.marks import Text, area
from designer.drawing.graphics.scene import BADGE_Z, SceneItem
from designer.film.beat import Beat

_BASE_WIDTH = 760.0
"""The frame width for which the sizes below are given; the bar grows with a wider frame."""
_GAP, _HEIGHT, _PADDING, _RADIUS = 14.0, 64.0, 20.0, 8.0
_TITLE_SIZE, _DETAIL_SIZE, _SMALL_SIZE = 19.0, 13.0, 11.0
_SMALLEST_TITLE = 14.0
_LEADING = 1.3
_USUAL_LINES = 2


def bar_rect(frame: Rect, closing: Beat, lettering: Lettering) -> Rect:
    """Return the place of the bar below a frame with these bounds. It is high enough for all of the closing."""
    scale = frame.width / _BASE_WIDTH
    rows = lettering.rows(closing.detail or "", Style(_SMALL_SIZE * scale), frame.width - 2 * _PADDING * scale)
    height = _HEIGHT + max(0, len(rows) - _USUAL_LINES) * _LEADING * _SMALL_SIZE
    return Rect(frame.x, frame.bottom + _GAP * scale, frame.width, height * scale)


def caption_bar(beat: Beat, rect: Rect, lettering: Lettering) -> SceneItem:
    """Draw the bar as a scene item."""
    outline = rounded_rectangle(rect, _RADIUS * rect.width / _BASE_WIDTH)
    return SceneItem("caption", "", BADGE_Z, (area(outline, Role.TEXT), *_texts(beat, rect, lettering)), outline, rect)


def _texts(beat: Beat, rect: Rect, lettering: Lettering) -> Sequence[Text]:
    """Set long texts smaller, then in two lines; a title of two lines displaces the detail."""
    scale = rect.width / _BASE_WIDTH
    lines = _USUAL_LINES + round((rect.height / scale - _HEIGHT) / (_LEADING * _SMALL_SIZE))
    room = rect.width - 2 * _PADDING * scale

    def block(text: Message, top: float, style: Style) -> Sequence[Text]:
        at = Point(rect.x + _PADDING * scale, rect.y + top * scale)
        return lettering.block(text, at, style, room=room, leading=_LEADING * style.size, lines=lines)

    fitting = room / (lettering.width(beat.title, Style(scale, Face.SEMIBOLD)) + 0.1)
    title = Style(min(max(fitting, _SMALLEST_TITLE), _TITLE_SIZE) * scale, Face.SEMIBOLD, Role.PANEL)
    if lettering.width(beat.title, title) > room:
        return block(beat.title, 28, title)
    if beat.detail is None:
        return block(beat.title, 39, title)
    detail = Style(_DETAIL_SIZE * scale, role=Role.LINE)
    if lettering.width(beat.detail, detail) <= room:
        return (*block(beat.title, 28, title), *block(beat.detail, 50, detail))
    return (*block(beat.title, 24, title), *block(beat.detail, 41, Style(_SMALL_SIZE * scale, role=Role.LINE)))
