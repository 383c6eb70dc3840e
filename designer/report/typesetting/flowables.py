"""ReportLab flowables: bookmarked headings, contents lines, figures, callouts and storyboards."""

import hashlib
import io
from bisect import bisect_left
from collections.abc import Sequence
from itertools import accumulate
from math import fsum

from reportlab.lib.styles import ParagraphStyle
from reportlab.lib.utils import ImageReader
from reportlab.pdfbase.pdfdoc import Destination
from reportlab.platypus import CondPageBreak, Flowable, KeepTogether, Paragraph, Spacer, TableStyle
from reportlab.platypus import Table as PdfTable

from designer.drawing.graphics.ink import PRINT, Face, Palette, Role
from designer.drawing.graphics.marks import texts_of
from designer.drawing.graphics.scene import Scene
from designer.report.content import Callout, StoryFrame, Tone
from designer.report.images import Bitmap
from designer.report.paper import MOST_REDUCED, SMALLEST_TEXT, Sheet
from designer.report.typesetting.marks import draw_marks
from designer.report.typesetting.styles import (
    CALLOUT_TEXT,
    CALLOUT_TITLE,
    CONTENTS,
    FRAME_TEXT,
    FRAME_TIME,
    FRAME_TITLE,
    FRAME_WHY,
    GROUNDS,
    TABLE_SIZE,
    colour,
)
from designer.report.typesetting.text import Typesetter

_BARS = {Tone.BAD: Role.FAILED, Tone.CAUTION: Role.REPLICATION, Tone.GOOD: Role.ONLINE}
_TALLEST_WHOLE_CALLOUT = 250.0
_BELOW_FRAME, _COLUMN_GAP = 6.0, 22.0
_DOT_STEP, _DOT_SIZE = 4.0, 0.7
_ROUND_CAP = 1
_PASSAGE = "passage_name"
_TIGHTEST_CONTENTS = 0.84
"""The tightest acceptable line spacing of the table of contents, as a factor."""


class Kept(KeepTogether):  # type: ignore[misc]  # reportlab has no types
    """Flowables that are kept on one page.

    ``parts`` allows groups to be flattened: ReportLab treats a nested group as infinitely high and starts a new page.
    """

    def __init__(self, parts: Sequence[Flowable]) -> None:
        super().__init__(list(parts))
        self.parts = tuple(parts)


def parts_in(flowable: Flowable) -> tuple[Flowable, ...]:
    """Return the members of a ``Kept`` group, or else the flowable alone."""
    return flowable.parts if isinstance(flowable, Kept) else (flowable,)


def name_passage(flowables: Sequence[Flowable], name: str) -> None:
    """Note on the flowables, or on the members of their groups, which passage they print."""
    for flowable in flowables:
        for part in parts_in(flowable):
            vars(part)[_PASSAGE] = name  # the items of a list pass an assignment on to their paragraph


def passage_of(flowable: Flowable) -> str:
    return str(vars(flowable).get(_PASSAGE, ""))


def keep_with_next(heading: Flowable, first: Flowable) -> Kept:
    """Keep a heading on the same page as the flowable that follows it."""
    return Kept([heading, *parts_in(first)])


def stacked_height(flowables: Sequence[Flowable], sheet: Sheet) -> float:
    """Return the height of the flowables one below the other; of two adjacent spaces, the larger counts."""
    height = after = 0.0
    for flowable in flowables:
        for part in parts_in(flowable):
            if not isinstance(part, CondPageBreak):
                _, own = part.wrapOn(None, sheet.room_width, sheet.room_height)  # measuring needs no canvas
                height += max(after, part.getSpaceBefore()) + own
                after = part.getSpaceAfter()
    return height


class Places:
    """The page number of every link target, and the total page count."""

    def __init__(self) -> None:
        self.pages: dict[str, int] = {}
        self.total = 0


class Anchored(Paragraph):  # type: ignore[misc]  # reportlab has no types
    """A heading or caption that is a link target, a contents entry and optionally a bookmark."""

    chapter = ""
    """The key of the chapter that the heading begins, if any."""
    destination: Destination | None = None
    """The link target, once it is drawn."""

    def __init__(self, markup: str, style: ParagraphStyle, *, key: str, bookmark: str = "", level: int = 0) -> None:
        super().__init__(markup, style)
        self.key = key
        self.bookmark = bookmark
        self.level = level

    def draw(self) -> None:
        """Draw the paragraph and its link target."""
        canvas = self.canv
        left, top = canvas.absolutePosition(0, self.height + 6)
        self.destination = canvas.bookmarkHorizontalAbsolute(self.key, top, left=left)
        if self.bookmark:
            canvas.addOutlineEntry(self.bookmark, self.key, level=self.level, closed=int(self.level > 0))
        super().draw()


def is_chapter_heading(flowable: Flowable) -> bool:
    return isinstance(flowable, Anchored) and bool(flowable.bookmark) and flowable.level == 0


def is_figure_caption(flowable: Flowable) -> bool:
    return isinstance(flowable, Anchored) and flowable.key.startswith("figure")


class ContentsLine(Flowable):  # type: ignore[misc]  # reportlab has no types
    """A table of contents entry with a dot leader and page number; the whole line is a link."""

    def __init__(self, number: str, text: str, key: str, *, level: int, setter: Typesetter) -> None:
        super().__init__()
        self._number = number
        self._key = key
        self._style = CONTENTS[level]
        self._setter = setter
        self._hang = (22.0, 28.0)[level] if number else 0.0
        self._text = text
        self._width = 0.0
        self._lines: list[str] = []
        self._leading = self._style.leading
        self.spaceBefore = self._style.spaceBefore

    def press(self, factor: float) -> None:
        """Scale the leading and spacing by ``factor``."""
        self._leading *= factor
        self.spaceBefore *= factor

    def wrap(self, available_width: float, _available_height: float) -> tuple[float, float]:
        style = self._style
        self._left = style.leftIndent + self._hang
        room = available_width - self._left - 24
        if available_width != self._width:
            self._width, self._lines = available_width, _wrap_words(self._text, room, style, self._setter)
        self._height = self._leading * len(self._lines)
        return available_width, self._height

    def draw(self) -> None:
        canvas, style = self.canv, self._style
        face = Face(style.fontName)
        page = str(canvas.places_before.pages.get(self._key, ""))
        canvas.setFillColor(style.textColor)
        canvas.setFont(style.fontName, style.fontSize)
        top = self._height - style.fontSize * 0.92
        if self._number:
            canvas.drawString(style.leftIndent, top, self._number)
        for index, line in enumerate(self._lines):
            canvas.drawString(self._left, top - index * self._leading, line)
        base = top - (len(self._lines) - 1) * self._leading
        canvas.drawRightString(self._width, base, page)
        start = self._left + self._setter.width(self._lines[-1], style.fontSize, face) + 6
        end = self._width - self._setter.width(page, style.fontSize, face) - 6
        self._dots(start, end, base)
        canvas.linkRect("", self._key, (0, 0, self._width, self._height), relative=1, Border="[0 0 0]")

    def _dots(self, start: float, end: float, base: float) -> None:
        """Draw the dot leader on a common grid, so that the dots line up vertically.

        It is one line whose dashes have no length and round caps.
        """
        x = -(-start // _DOT_STEP) * _DOT_STEP
        if x < end:
            canvas = self.canv
            canvas.setStrokeColor(colour(Role.DIM))
            canvas.setLineWidth(_DOT_SIZE)
            canvas.setLineCap(_ROUND_CAP)
            canvas.setDash([0, _DOT_STEP])
            canvas.line(x, base + 0.6, end, base + 0.6)


def fitted_contents(lines: Sequence[ContentsLine], sheet: Sheet, *, taken: float) -> list[Flowable]:
    """Return the contents in two columns if only that keeps them on their first page, else tightened."""
    room, width = sheet.room_height - taken, (sheet.room_width - _COLUMN_GAP) / 2
    if stacked_height(lines, sheet) * _TIGHTEST_CONTENTS > room:
        ends = list(accumulate(line.wrap(width, room)[1] + line.spaceBefore for line in lines))
        half = bisect_left(ends, ends[-1] / 2) + 1
        if ends[half - 1] <= room:
            made = PdfTable([[lines[:half], "", lines[half:]]], colWidths=[width, _COLUMN_GAP, width])
            flush = [(f"{side}PADDING", (0, 0), (-1, -1), 0) for side in ("LEFT", "RIGHT", "TOP", "BOTTOM")]
            return [styled(made, ("VALIGN", (0, 0), (-1, -1), "TOP"), *flush)]
    tighten_contents(lines, sheet, taken=taken)
    return list(lines)


def tighten_contents(lines: Sequence[ContentsLine], sheet: Sheet, *, taken: float) -> None:
    """Tighten the table of contents if that saves a nearly empty last page.

    ``taken`` is the height of what precedes it on its first page, in points.
    """
    heights = [line.wrap(sheet.room_width, sheet.room_height)[1] + line.spaceBefore for line in lines]
    pages = (fsum(heights) + taken) // sheet.room_height
    fitting = (pages * sheet.room_height - taken) / fsum(heights) if heights else 1.0
    if _TIGHTEST_CONTENTS <= fitting < 1:
        for line in lines:
            line.press(fitting)


class Picture(Flowable):  # type: ignore[misc]  # reportlab has no types
    """A scene as vector graphics, centred in its width. Reducing it keeps its text at ``least_text`` or more."""

    def __init__(
        self, scene: Scene, scale: float, width: float, palette: Palette = PRINT, *, least_text: float = SMALLEST_TEXT
    ) -> None:
        super().__init__()
        self._least_text = least_text
        self._scene = scene
        self._palette = palette
        self._scale = self._full_scale = scale
        self._room = width

    def reduce_by(self, height: float) -> bool:
        """Make the picture so much lower than at full scale; if its text would become illegible, restore that."""
        self._scale = self._full_scale
        if height <= 0:
            return True
        scale = self._full_scale - (height + 1) / self._scene.bounds.height
        sizes = (text.size * transform.a for text, transform in texts_of(self._scene.marks))
        if scale < MOST_REDUCED * self._full_scale or any(size * scale < self._least_text for size in sizes):
            return False
        self._scale = scale
        return True

    def wrap(self, _available_width: float, _available_height: float) -> tuple[float, float]:
        return self._room, self._scene.bounds.height * self._scale

    def draw(self) -> None:
        box = self._scene.bounds
        left = self._room / 2 - box.centre.x * self._scale
        top = box.bottom * self._scale
        draw_marks(self.canv, self._scene.marks, self._palette, left=left, top=top, scale=self._scale)


class BitmapPicture(Flowable):  # type: ignore[misc]  # reportlab has no types
    """An image with alternative text, centred in a box and reduced to fit it."""

    def __init__(self, bitmap: Bitmap, alt: str, width: float, height: float) -> None:
        super().__init__()
        self._bitmap = bitmap
        self._alt = alt
        self._room = width
        self._size = bitmap.printed_size(width, height)

    def wrap(self, _available_width: float, _available_height: float) -> tuple[float, float]:
        return self._room, self._size[1]

    def draw(self) -> None:
        # drawImage decodes and hashes the pixels on every call, so each image is drawn once, into a form.
        form = f"bitmap{hashlib.sha256(self._bitmap.data).hexdigest()[:16]}"
        if not self.canv.hasForm(form):
            self.canv.beginForm(form, 0, 0, 1, 1)
            self.canv.drawImage(ImageReader(io.BytesIO(self._bitmap.data)), 0, 0, 1, 1, mask="auto")
            self.canv.endForm()
        width, height = self._size
        self.canv.addLiteral(f"/Span <</Alt <FEFF{self._alt.encode('utf-16-be', 'replace').hex()}>>> BDC")
        self.canv.saveState()
        self.canv.transform(width, 0, 0, height, (self._room - width) / 2, 0)
        self.canv.doForm(form)
        self.canv.restoreState()
        self.canv.addLiteral("EMC")


def styled(table: PdfTable, *commands: tuple[object, ...]) -> Flowable:
    """Apply ReportLab's style commands, and replace its default font, which is not embedded."""
    table.setStyle(TableStyle([("FONT", (0, 0), (-1, -1), Face.REGULAR.value, TABLE_SIZE), *commands]))
    return table


def callout(block: Callout, setter: Typesetter, width: float) -> Flowable:
    """A tinted box with a bar at its left. Only a tall one breaks across pages."""
    content = [setter.paragraph(block.title, CALLOUT_TITLE), setter.paragraph(block.text, CALLOUT_TEXT)]
    made = PdfTable([[content]], colWidths=[width], hAlign="LEFT", spaceBefore=6, spaceAfter=12)
    tint = GROUNDS.get(block.tone, Role.SECONDARY_TINT if block.tone is Tone.GOOD else Role.PRIMARY_TINT)
    made = styled(
        made,
        ("BACKGROUND", (0, 0), (-1, -1), setter.fill(tint)),
        ("LINEBEFORE", (0, 0), (0, -1), 3, setter.fill(_BARS.get(block.tone, Role.PRIMARY)), "butt"),
        ("LEFTPADDING", (0, 0), (-1, -1), 14),
        ("RIGHTPADDING", (0, 0), (-1, -1), 12),
        ("TOPPADDING", (0, 0), (-1, -1), 9),
        ("BOTTOMPADDING", (0, 0), (-1, -1), 10),
    )
    _, height = made.wrapOn(None, width, _TALLEST_WHOLE_CALLOUT)
    made.splitInRow = int(height > _TALLEST_WHOLE_CALLOUT)
    return made


def story_frame(frame: StoryFrame, setter: Typesetter, *, scale: float, width: float) -> list[Flowable]:
    """Keep the title, the diagram and the first text together. The other texts may go on to the next page."""
    title = setter.paragraph(frame.title, FRAME_TITLE, label=str(frame.number or ""))
    time = [setter.paragraph(frame.time, FRAME_TIME)] if frame.time else []
    texts = [setter.paragraph(text, FRAME_TEXT) for text in frame.texts]
    why = [setter.paragraph(frame.why, FRAME_WHY)] if frame.why else []
    picture = Picture(frame.scene, scale, width)
    return [Kept([title, *time, picture, gap(_BELOW_FRAME), *texts[:1]]), *texts[1:], *why]


def gap(height: float) -> Flowable:
    return Spacer(1, height)


def _wrap_words(text: str, room: float, style: ParagraphStyle, setter: Typesetter) -> list[str]:
    face = Face(style.fontName)
    lines = [""]
    for word in text.split(" "):
        longer = f"{lines[-1]} {word}".strip()
        if lines[-1] and setter.width(longer, style.fontSize, face) > room:
            lines.append(word)
        else:
            lines[-1] = longer
    return lines
