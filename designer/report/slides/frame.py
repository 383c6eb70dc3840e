"""The room that a slide master leaves for our content.

A slide is always 540 points high here, and as wide as its proportions make it: 960 for 16:9 and 720 for 4:3. The slides
give their boxes as they stand on our own master, and ``SlideFrame.placed`` moves them into the body of a firm's.
"""

from msgspec import Struct

from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.ink import Face
from designer.drawing.graphics.ruler import TextRuler
from designer.report.slides.deck import BODY_BOX, TITLE_BOX

TITLE_SIZE, BODY_SIZE, DETAIL_SIZE, NOTE_SIZE = 25.0, 22.0, 18.0, 15.0
_WIDE_REGULAR, _WIDE_BOLD = 1.14, 1.26
"""The width of Verdana and its bold, as a multiple of the width of our own font."""


class MasterRuler(Struct, frozen=True):
    """Measures text in a master's font, which need not be installed here: it is as wide as ours, or as Verdana."""

    ruler: TextRuler
    has_wide_font: bool
    is_in_capitals: bool = False

    def width(self, text: str, size: float, face: Face = Face.REGULAR) -> float:
        width = self.ruler.width(text.upper() if self.is_in_capitals else text, size, face)
        if not self.has_wide_font:
            return width
        return width * (_WIDE_REGULAR if face is Face.REGULAR else _WIDE_BOLD)

    def missing(self, text: str, face: Face = Face.REGULAR) -> tuple[str, ...]:
        return self.ruler.missing(text, face)


class TextPlace(Struct, frozen=True):
    """A placeholder that sets its text in its own way, such as the title. A long text gets less than its ``size``."""

    box: Rect
    size: float
    is_bold: bool = False
    has_wide_font: bool = False
    is_in_capitals: bool = False

    def measured_by(self, ruler: TextRuler) -> MasterRuler:
        return MasterRuler(ruler, self.has_wide_font, self.is_in_capitals)


class SlideFrame(Struct, frozen=True):
    """``has_wide_font`` is that of the body. A firm's title slide has its own artwork, and so no ``cover_picture``.

    ``larger_room`` is the empty part of the slide around a small body.
    """

    title: TextPlace
    body: Rect
    cover_title: TextPlace
    cover_subtitle: TextPlace
    cover_picture: Rect | None = None
    has_wide_font: bool = False
    larger_room: Rect | None = None

    @property
    def picture_room(self) -> Rect:
        """The room of a slide that has a diagram or a film."""
        return self.larger_room or self.body

    def placed(self, box: Rect) -> Rect:
        """Return the part of this body that ``box`` is of ``BODY_BOX``."""
        across = self.body.width / BODY_BOX.width
        down = self.body.height / BODY_BOX.height
        left = self.body.x + (box.x - BODY_BOX.x) * across
        top = self.body.y + (box.y - BODY_BOX.y) * down
        return Rect(left, top, box.width * across, box.height * down)


OWN_FRAME = SlideFrame(
    title=TextPlace(TITLE_BOX, TITLE_SIZE, is_bold=True),
    body=BODY_BOX,
    cover_title=TextPlace(Rect(72, 110, 400, 180), 36.0, is_bold=True),
    cover_subtitle=TextPlace(Rect(72, 304, 400, 110), DETAIL_SIZE),
    cover_picture=Rect(496, 120, 416, 300),
)
