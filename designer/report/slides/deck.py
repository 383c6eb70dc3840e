"""A deck of slides as values: texts in one language, each in its box on a slide that is 540 points high.

The layout is done here once. Present draws a deck (``scene.py``), and the export writes it as PowerPoint shapes, so
neither decides what a slide says or where. The boxes here are those of our own master. In texts and fills,
``Role.PRIMARY`` stands for the master's accent colour and ``Role.PRIMARY_TINT`` for its tint; pictures keep their own
colours.
"""

from copy import replace
from enum import StrEnum

from msgspec import Struct

from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.ink import Role
from designer.drawing.graphics.scene import Scene
from designer.film.beat import Cue
from designer.film.playable import Playable
from designer.model.project_data.authoring import Template

SLIDE = Rect(0, 0, 960, 540)
TITLE_BOX = Rect(48, 22, 864, 68)
BODY_BOX = Rect(48, 96, 864, 400)
FOOTER_BOX = Rect(48, 506, 640, 20)
COUNTER_BOX = Rect(852, 506, 60, 20)
LOGO_BOX = Rect(720, 502, 120, 26)
"""The logo stands at the right edge of this box, and of ``COVER_LOGO_BOX`` on the title slide."""
COVER_LOGO_BOX = Rect(732, 30, 180, 54)
COVER_BAND = Rect(0, 0, 20, 540)
"""The title slide's band, in the accent colour."""

FOOTER_SIZE = 11.0
LEADING = 1.2
"""The height of a line, as a multiple of its text size."""
BULLET_INDENT = 22.0
PANEL_PADDING, PANEL_RADIUS = 10.0, 8.0
_CELL_NOTE_SIZE = 12.0
CELL_PADDING_X, CELL_PADDING_Y = 10.0, 6.0


class SlideTopic(StrEnum):
    """What a slide is about, in the order of the slides."""

    TITLE = "title"
    NEED = "need"
    OPTIONS = "options"
    DESIGN = "design"
    MIGRATION = "migration"
    FAILURE = "failure"
    SCENARIO = "scenario"
    RISKS = "risks"
    DECISION = "decision"


class VerticalAnchor(StrEnum):
    TOP = "top"
    MIDDLE = "middle"
    BOTTOM = "bottom"


class SlideText(Struct, frozen=True):
    """One paragraph, which wraps in its box. ``space_before`` is in points, and the first paragraph has none."""

    text: str
    size: float
    role: Role = Role.TEXT
    is_bold: bool = False
    space_before: float = 0.0
    has_bullet: bool = False
    note: str = ""
    """The grey second paragraph of a table's cell."""

    @property
    def cell_paragraphs(self) -> tuple[SlideText, ...]:
        if not self.note:
            return (self,)
        return replace(self, note=""), SlideText(self.note, min(self.size, _CELL_NOTE_SIZE), Role.DIM)


class SlideTextBox(Struct, frozen=True):
    """Paragraphs that fit into ``box``. With a ``fill`` it is a rounded panel, whose text keeps ``PANEL_PADDING``."""

    box: Rect
    paragraphs: tuple[SlideText, ...]
    anchor: VerticalAnchor = VerticalAnchor.TOP
    is_centred: bool = False
    fill: Role | None = None


class SlideTable(Struct, frozen=True):
    """A table with a line under each row. The first row is its header, and cells are centred vertically.

    A row may have fewer cells than the table has columns. Its last cell then spans the rest.
    """

    box: Rect
    column_widths: tuple[float, ...]
    row_heights: tuple[float, ...]
    rows: tuple[tuple[SlideText, ...], ...]
    alt: str
    tinted_column: int | None = None

    def cell_widths(self, row: tuple[SlideText, ...]) -> tuple[float, ...]:
        last = len(row) - 1
        return *self.column_widths[:last], sum(self.column_widths[last:])

    def is_tinted(self, row: tuple[SlideText, ...], column: int) -> bool:
        """A row whose last cell spans several columns is about all of them, and has no tint."""
        return column == self.tinted_column and len(row) == len(self.column_widths)


class SlidePicture(Struct, frozen=True):
    """``box`` has the proportions of the scene's bounds."""

    box: Rect
    scene: Scene
    alt: str


class SlideFilm(Struct, frozen=True):
    """A film with its captions; ``box`` has the proportions of its ``captioned_bounds``.

    ``poster`` is the frame that makes the slide's point where nothing plays, as in print.
    """

    box: Rect
    film: Playable
    poster: Cue
    alt: str


SlidePart = SlideTextBox | SlideTable | SlidePicture | SlideFilm


class Slide(Struct, frozen=True):
    """``title`` is one paragraph, in the template's heading colour. ``notes`` are the speaker's paragraphs.

    ``parts`` are in reading order. At most one is a film. A slide ``is_overfull`` if a text does not fit in a size that
    a room can read.
    """

    topic: SlideTopic
    title: SlideTextBox
    parts: tuple[SlidePart, ...]
    notes: tuple[str, ...]
    is_overfull: bool = False

    @property
    def headline(self) -> str:
        return self.title.paragraphs[0].text

    @property
    def film(self) -> SlideFilm | None:
        return next((part for part in self.parts if isinstance(part, SlideFilm)), None)


class Deck(Struct, frozen=True):
    """Every slide but the title slide has the ``footer`` and a counter. ``date`` is YYYY-MM-DD or empty."""

    slides: tuple[Slide, ...]
    footer: str
    template: Template
    language: str
    author: str = ""
    date: str = ""
