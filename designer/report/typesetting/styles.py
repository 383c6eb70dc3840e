"""Paragraph styles of the PDF: fonts, sizes, leading and print colours.

Text, tables and notes each have one size, which Word shares. What does not fit wraps, or takes another page.
"""

from functools import cache

from reportlab.lib.colors import Color
from reportlab.lib.enums import TA_CENTER, TA_LEFT, TA_RIGHT
from reportlab.lib.styles import ParagraphStyle

from designer.drawing.graphics.ink import PRINT, Face, Role
from designer.report.content import Align, Look, Tone

BODY_SIZE, BODY_LEADING = 10.0, 13.3
TABLE_SIZE, TABLE_LEADING = 9.0, 11.3
HEAD_SIZE = TABLE_SIZE
CAPTION_SIZE = 8.5
NOTE_SIZE, NOTE_LEADING = 8.0, 10.5
CODE_SIZE = 8.0
"""Commands and addresses, in a monospaced face that looks larger than the text's."""
CELL_PADDING = 4.0

_ALIGNED = {Align.LEFT: TA_LEFT, Align.RIGHT: TA_RIGHT, Align.CENTRE: TA_CENTER}
_TONES = {
    Tone.PLAIN: Role.TEXT,
    Tone.FAINT: Role.DIM,
    Tone.GOOD: Role.ONLINE,
    Tone.CAUTION: Role.PENDING,
    Tone.BAD: Role.FAILED,
}
GROUNDS = {Tone.CAUTION: Role.REPLICATION_TINT, Tone.BAD: Role.FAILED_TINT}


def colour(role: Role) -> Color:
    """Convert a print palette colour for ReportLab."""
    return Color(*PRINT.rgb(role))


def style(  # noqa: PLR0913 - one parameter per style attribute
    name: str,
    size: float = BODY_SIZE,
    leading: float | None = None,
    *,
    face: Face = Face.REGULAR,
    role: Role = Role.TEXT,
    before: float = 0,
    after: float = 0,
    align: Align = Align.LEFT,
    indent: float = 0,
) -> ParagraphStyle:
    """A paragraph style without widows and orphans."""
    return ParagraphStyle(
        name,
        fontName=face.value,
        fontSize=size,
        leading=leading if leading is not None else size * 1.35,
        textColor=colour(role),
        spaceBefore=before,
        spaceAfter=after,
        alignment=_ALIGNED[align],
        leftIndent=indent,
        allowWidows=0,
        allowOrphans=0,
        bulletFontName=face.value,
        bulletFontSize=size,
        bulletColor=colour(Role.DIM),
    )


HEADINGS = (
    style("heading-1", 17, 22, face=Face.SEMIBOLD, before=20, after=9),
    style("heading-2", 12, 16, face=Face.SEMIBOLD, before=15, after=5),
    style("heading-3", 10.5, 14, face=Face.SEMIBOLD, before=9, after=2),
)
LOOKS = {
    Look.BODY: style("body", leading=BODY_LEADING, after=7),
    Look.HEADLINE: style("headline", 14, 18, face=Face.SEMIBOLD, after=6),
    Look.CARD: style("card", TABLE_SIZE, TABLE_LEADING),
    Look.LEAD: style("lead", 11, 15.5, before=10, after=6),
    Look.NOTE: style("note", NOTE_SIZE, NOTE_LEADING, role=Role.DIM, after=3),
}
BULLET = style("bullet", leading=BODY_LEADING, after=3.5)
TABLE_CAPTION = style("table-caption", CAPTION_SIZE, 11.5, role=Role.DIM, before=9, after=4)
FIGURE_CAPTION = style("figure-caption", CAPTION_SIZE, 11.5, role=Role.DIM, before=6, after=10)
TABLE_NOTE = style("table-note", NOTE_SIZE, NOTE_LEADING, role=Role.DIM, before=3, after=8)
CALLOUT_TITLE = style("callout-title", 10.5, 13.5, face=Face.SEMIBOLD, after=2)
CALLOUT_TEXT = style("callout-text", leading=BODY_LEADING)
KEY_LABEL = style("key-label", 8, 10.5, role=Role.DIM)
FACT_NAME = style("fact-name", TABLE_SIZE, 12, role=Role.DIM)
FACT_VALUE = style("fact-value", TABLE_SIZE, 12)
FRAME_TITLE = style("frame-title", 10, 13, face=Face.SEMIBOLD, before=10, after=1)
FRAME_TIME = style("frame-time", NOTE_SIZE, NOTE_LEADING, role=Role.DIM, after=4)
FRAME_TEXT = style("frame-text", TABLE_SIZE, TABLE_LEADING, after=3)
FRAME_WHY = style("frame-why", TABLE_SIZE, TABLE_LEADING, role=Role.DIM)
CONTENTS = (
    style("contents-1", BODY_SIZE, 12.5, face=Face.SEMIBOLD, before=3.4),
    style("contents-2", TABLE_SIZE, 11, before=0.4, indent=22),
)
COVER_KIND = style("cover-kind", 10, 13, face=Face.SEMIBOLD, role=Role.PRIMARY)
COVER_TITLE = style("cover-title", 29, 35, face=Face.SEMIBOLD)
COVER_CUSTOMER = style("cover-customer", 14, 19, role=Role.DIM)


def key_value(tone: Tone, *, is_crowded: bool = False) -> ParagraphStyle:
    size = 15 if is_crowded else 21
    return style(f"key-value-{tone}-{size}", size, size + 5, face=Face.SEMIBOLD, role=_TONES[tone])


@cache
def cell_style(align: Align, tone: Tone, *, strong: bool, mono: bool) -> ParagraphStyle:
    face = Face.MONO if mono else Face.SEMIBOLD if strong else Face.REGULAR
    size = CODE_SIZE if mono else TABLE_SIZE
    return style(f"cell-{align}-{tone}-{face}", size, TABLE_LEADING, face=face, role=_TONES[tone], align=align)


def head_style(align: Align) -> ParagraphStyle:
    return style(f"head-{align}", HEAD_SIZE, TABLE_LEADING, face=Face.SEMIBOLD, role=Role.DIM, align=align)


GROUP_ROW = style("group-row", TABLE_SIZE, TABLE_LEADING, face=Face.SEMIBOLD)
