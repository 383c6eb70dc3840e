"""Where a page may break, so that no heading or introduction is left alone at the foot of a page.

There are two means. A ``Kept`` group moves to the next page as a whole, which leaves a gap if the group is tall. A
``CondPageBreak(110)`` begins a new page only if less than 110 points are left, and lets what follows split as usual.
So a heading is grouped with a short paragraph, but asks only for some room above a long table. Heights are in points.
"""

from itertools import takewhile

from reportlab.platypus import CondPageBreak, Flowable, NextPageTemplate
from reportlab.platypus import PageBreak as PdfPageBreak

from designer.report.content import Block, Callout, Figure, Look, Section, Storyboard, Table, TableOfContents
from designer.report.paper import Sheet
from designer.report.typesetting.flowables import Kept, keep_with_next, parts_in, stacked_height
from designer.report.typesetting.styles import HEADINGS, LOOKS
from designer.report.typesetting.tables import ROOM_FOR_START
from designer.report.wording.applying import is_paragraph

UPRIGHT, TURNED = "upright", "turned"
"""The names of the page templates."""
HEADING_HEIGHT = {
    level: style.spaceBefore + style.leading + style.spaceAfter for level, style in enumerate(HEADINGS, start=1)
}
_ROOM_FROM_HEADING = {1: 150.0, 2: 110.0, 3: 65.0}
"""By heading level: the space a heading needs below it, or it moves to the next page."""
_TALLEST_UNBROKEN_SECTION = {1: 210.0, 2: 210.0, 3: 110.0}
_MOST_FOR_OPENING = 0.24
"""The share of a page that an opening may ask for below its heading, and so leave empty."""
_TALLEST_LEAD_IN = 75.0
"""More text than these five lines may end a page without the table that follows it."""
_FEW_FLOWABLES = 6
"""A section of so few parts may be shorter than the room that its heading asks for."""


def section_flowables(
    section: Section, heading: Flowable, body: list[Flowable], *, level: int, sheet: Sheet
) -> list[Flowable]:
    """Join a section's heading, of level 1 to 3, to the flowables of its blocks."""
    # A section that asks to stay on one page does, unless moving it could leave a large gap.
    if section.whole:
        unbroken = _as_one_group([heading, *body])
        if stacked_height([unbroken], sheet) <= _TALLEST_UNBROKEN_SECTION[level]:
            return [unbroken]

    if _opens_with_introduction(section):
        body = _keep_introduction(body, sheet)
    elif level == 1:
        body = _keep_opening_table(section, body, sheet)
    body = _keep_opening_figure(section, body, sheet)
    return _keep_heading(section, heading, body, level=level, sheet=sheet)


def table_below_heading(heading: Flowable, table: list[Flowable], sheet: Sheet) -> list[Flowable]:
    """Keep a heading inside the summary on the same page as the start of its table."""
    heading.keepWithNext = False  # ReportLab ignores this before a group or a request for room
    first, *rest = table
    if isinstance(first, CondPageBreak):
        room = stacked_height([heading], sheet) + heading.getSpaceAfter() + first.height
        return [CondPageBreak(room), heading, *rest]
    return [keep_with_next(heading, first), *rest]


def without_double_breaks(flowables: list[Flowable]) -> list[Flowable]:
    """Remove redundant page breaks: merge adjacent landscape parts and collapse double breaks."""
    merged: list[Flowable] = []
    for flowable in flowables:
        merged.append(flowable)
        if _names_of(merged[-4:]) == [UPRIGHT, "break", TURNED, "break"]:
            del merged[-4:]
        elif _names_of(merged[-3:]) in (["break", TURNED, "break"], ["break", UPRIGHT, "break"]):
            del merged[-3]
        elif _names_of(merged[-2:]) == ["break", "break"]:
            del merged[-1]
    return merged


def count_before_figure(blocks: tuple[Block, ...]) -> int:
    """Count the opening paragraphs and callouts, if a figure follows them."""
    for count, block in enumerate(blocks):
        if not (is_paragraph(block) or isinstance(block, Callout)):
            return count if isinstance(block, Figure) else 0
    return 0


def _as_one_group(flowables: list[Flowable]) -> Kept:
    parts: list[Flowable] = []
    for flowable in flowables:
        parts += [part for part in parts_in(flowable) if not isinstance(part, CondPageBreak)]
    return Kept(parts)


def _opens_with_introduction(section: Section) -> bool:
    """Whether the section has a single paragraph before a subsection or a storyboard."""
    if len(section.blocks) < 2:
        return False
    first, second = section.blocks[:2]
    return is_paragraph(first) and isinstance(second, Section | Storyboard)


def _keep_introduction(body: list[Flowable], sheet: Sheet) -> list[Flowable]:
    """Keep an introductory paragraph on the same page as the start of what it introduces."""
    introduction, first, *rest = body
    if isinstance(first, CondPageBreak):
        room = stacked_height([introduction], sheet) + first.height
        if not isinstance(rest[0], Kept):
            return [CondPageBreak(min(room, _MOST_FOR_OPENING * sheet.room_height)), introduction, *rest]
        first, *rest = rest
    return [keep_with_next(introduction, first), *rest]


def _keep_opening_table(section: Section, body: list[Flowable], sheet: Sheet) -> list[Flowable]:
    """Ask for room for a few lines that open a chapter and for the start of the table after them."""
    count = len(list(takewhile(is_paragraph, section.blocks)))
    if not 0 < count < len(section.blocks) or not isinstance(section.blocks[count], Table):
        return body
    if stacked_height(body[:count], sheet) > _TALLEST_LEAD_IN:
        return body
    table_start = body[count]
    room = stacked_height(body[: count + 1], sheet)
    if isinstance(table_start, CondPageBreak):
        room += table_start.height + LOOKS[Look.BODY].spaceAfter
    return [CondPageBreak(min(room, _MOST_FOR_OPENING * sheet.room_height)), *body]


def _keep_opening_figure(section: Section, body: list[Flowable], sheet: Sheet) -> list[Flowable]:
    """Keep the paragraphs that open a section with the figure after them, if one page holds them."""
    paragraph_count = count_before_figure(section.blocks)
    if paragraph_count == 0:
        return body
    paragraphs = body[:paragraph_count]
    figure, *rest = body[paragraph_count:]
    if stacked_height([*paragraphs, figure], sheet) > sheet.room_height - HEADING_HEIGHT[1]:
        return body
    return [_as_one_group([*paragraphs, figure]), *rest]


def _keep_heading(
    section: Section, heading: Flowable, body: list[Flowable], *, level: int, sheet: Sheet
) -> list[Flowable]:
    """Keep the heading on the same page as the start of the body."""
    room = _ROOM_FROM_HEADING[level]
    first = body[0] if body else None

    # The body asks for room itself. Asked below the heading, that could break the page between the two.
    if isinstance(first, CondPageBreak):
        room = max(room, HEADING_HEIGHT[level] + first.height)
        start, *rest = body[1:]
        if isinstance(start, Kept):  # it may be taller than the room asked for
            return [CondPageBreak(room), keep_with_next(heading, start), *rest]
        return [CondPageBreak(room), heading, start, *rest]

    # The lines of the contents are found and fitted to their page later, so none may be inside a group.
    if section.blocks and isinstance(section.blocks[0], TableOfContents):
        return [CondPageBreak(room), heading, *body]

    # In a group, a tall text would take the heading to the next page. It is split instead.
    if first is not None and _is_tall_text(first, sheet):
        room = max(room, HEADING_HEIGHT[level] + ROOM_FOR_START)
        return [CondPageBreak(room), heading, *body]

    # A short section needs no more room than it takes.
    if len(body) <= _FEW_FLOWABLES:
        room = min(room, stacked_height([heading, *body], sheet))
    if first is None or isinstance(first, NextPageTemplate | PdfPageBreak):
        return [CondPageBreak(room), heading, *body]
    return [CondPageBreak(room), keep_with_next(heading, first), *body[1:]]


def _is_tall_text(flowable: Flowable, sheet: Sheet) -> bool:
    is_text = not isinstance(flowable, Kept | NextPageTemplate | PdfPageBreak)
    return is_text and stacked_height([flowable], sheet) > 2 * ROOM_FOR_START


def _names_of(flowables: list[Flowable]) -> list[str]:
    """Name each flowable "break", "text", or after the page template that it chooses."""
    names = []
    for flowable in flowables:
        if isinstance(flowable, PdfPageBreak):
            names.append("break")
        elif isinstance(flowable, NextPageTemplate):
            names.append(str(flowable.action[1]))
        else:
            names.append("text")
    return names
