"""Page geometry in points: portrait and landscape, with margins."""

from copy import replace

from msgspec import Struct

from designer.model.project_data.authoring import Paper

A4_WIDTH, A4_HEIGHT = 595.276, 841.89
LETTER_WIDTH, LETTER_HEIGHT = 612.0, 792.0
MILLIMETRE = 72 / 25.4
IMAGE_SHARE = 0.7
MOST_REDUCED = 0.7
MOST_EMPTY = 0.32
"""The share of a page that may stay empty: a third, less the space that lies below a last line anyway."""
FRAME_SHARE = 0.36
"""The share of a page's height that the picture of a storyboard's frame may take."""


class Sheet(Struct, frozen=True):
    """A page size and its margins. ``head`` and ``foot`` lead from its edges to the running header and footer."""

    width: float
    height: float
    side: float
    top: float
    bottom: float
    head: float = 40.0
    foot: float = 34.0

    @property
    def room_width(self) -> float:
        """The width of the text area."""
        return self.width - 2 * self.side

    @property
    def room_height(self) -> float:
        """The height of the text area."""
        return self.height - self.top - self.bottom

    @property
    def image_height(self) -> float:
        """The most that an image takes, which leaves room for a heading and the caption."""
        return IMAGE_SHARE * self.room_height


PORTRAIT = Sheet(A4_WIDTH, A4_HEIGHT, side=60, top=82, bottom=66)
LANDSCAPE = Sheet(A4_HEIGHT, A4_WIDTH, side=42, top=56, bottom=56)
SMALLEST_TEXT = 6.5
"""The smallest legible font size in a printed diagram."""


def sheets_of(paper: Paper) -> tuple[Sheet, Sheet]:
    """Return the portrait and the landscape sheet of a paper size."""
    if paper is Paper.A4:
        return PORTRAIT, LANDSCAPE
    return (
        replace(PORTRAIT, width=LETTER_WIDTH, height=LETTER_HEIGHT, top=68, bottom=60),
        replace(LANDSCAPE, width=LETTER_HEIGHT, height=LETTER_WIDTH, side=36),
    )
