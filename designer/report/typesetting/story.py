"""Convert the content tree to ReportLab's flowables, and decide which of them stay on one page."""

from itertools import pairwise
from typing import assert_never

from reportlab.platypus import (
    CondPageBreak,
    Flowable,
    ListFlowable,
    ListItem,
    NextPageTemplate,
)
from reportlab.platypus import PageBreak as PdfPageBreak

from designer.base.texts import msg
from designer.drawing.graphics.ink import Face
from designer.report.content import (
    Block,
    Bullets,
    Callout,
    Checklist,
    Code,
    Commands,
    Document,
    Facts,
    Figure,
    Illustration,
    KeyFigures,
    Landscape,
    NestedList,
    PageBreak,
    Paragraph,
    PlainTable,
    Prose,
    Section,
    Storyboard,
    Table,
    TableOfContents,
    Text,
)
from designer.report.paper import Sheet
from designer.report.typesetting.brand import Brand
from designer.report.typesetting.commands import checklist_flowable, commands_flowable
from designer.report.typesetting.floats import Floating
from designer.report.typesetting.flowables import (
    Anchored,
    BitmapPicture,
    ContentsLine,
    Kept,
    Picture,
    callout,
    fitted_contents,
    gap,
    keep_with_next,
    stacked_height,
    story_frame,
    story_row,
)
from designer.report.typesetting.prose import ProseSetter
from designer.report.typesetting.styles import BULLET, FIGURE_CAPTION, HEADINGS, LOOKS, TABLE_CAPTION
from designer.report.typesetting.tables import (
    ROOM_FOR_START,
    facts_flowable,
    key_figures_flowable,
    placed_whole_if_short,
    table_flowables,
)
from designer.report.typesetting.text import Typesetter

UPRIGHT, TURNED = "upright", "turned"
"""The names of the page templates."""
_STORY_TEXT_WIDTH = 176.0
_STORY_CAPTION, _FRAME_PADDING = 32.0, 15.0
_ROOM_FROM_HEADING = {1: 150.0, 2: 110.0, 3: 80.0}
"""By heading level: the space a heading needs below it, or it moves to the next page."""
_WHOLE_SECTION = {1: 340.0, 2: 340.0, 3: 150.0}
_LAST_POINTS_TOGETHER = 2
_FEW_FLOWABLES = 6
"""A section of so few parts may be shorter than the room that its heading asks for."""
_SHORT_OPENING = 300.0
_AFTER_LIST = 7.0
_HEADING_ROOM = {
    level: style.spaceBefore + style.leading + style.spaceAfter for level, style in enumerate(HEADINGS, start=1)
}


class Story:
    """Converts blocks to flowables and numbers the figures and tables."""

    def __init__(self, document: Document, setter: Typesetter) -> None:
        self._document = document
        self._setter = setter
        self._figures = 0
        self._tables = 0
        self._sections = 0
        self._brand = Brand(document.template)
        self._prose = ProseSetter(setter, self._brand.link)
        self._sheet = self._brand.portrait

    def flowables(self) -> list[Flowable]:
        """Return everything after the cover."""
        story = _merge_breaks(self._convert_blocks(self._document.blocks, 1))
        places = [at for at, flowable in enumerate(story) if isinstance(flowable, ContentsLine)]
        if places:
            start, end = places[0], places[-1] + 1
            taken = stacked_height(story[:start], self._sheet) + _HEADING_ROOM[1]
            story[start:end] = fitted_contents(story[start:end], self._sheet, taken=taken)
        return story

    def _convert_blocks(self, blocks: tuple[Block, ...], level: int) -> list[Flowable]:
        story: list[Flowable] = []
        for number, block in enumerate(blocks):
            made = self._convert_block(block, level)
            if number and isinstance(blocks[number - 1], Paragraph) and isinstance(block, Bullets):
                made[0] = keep_with_next(story.pop(), made[0])
            story += made
        return story

    def _convert_block(self, block: Block, level: int) -> list[Flowable]:  # noqa: C901, PLR0911, PLR0912 - one case a kind
        setter, width = self._setter, self._sheet.room_width
        match block:
            case Section():
                return self._section(block, level)
            case Paragraph():
                return [setter.paragraph(block.text, LOOKS[block.look], label=block.label)]
            case Bullets():
                return self._bullets(block)
            case Prose() | NestedList() | Code() | PlainTable():
                return self._prose.flowables(block, width)
            case Checklist():
                return [checklist_flowable(block, setter, width)]
            case Commands():
                return [commands_flowable(block, setter, width)]
            case Callout():
                return [callout(block, setter, width)]
            case KeyFigures():
                return [key_figures_flowable(block, setter, width)]
            case Table():
                return self._table(block)
            case Facts():
                return placed_whole_if_short(facts_flowable(block, setter, width))
            case Figure():
                return [self._figure(block)]
            case Illustration():
                return [self._illustration(block)]
            case Storyboard():
                return self._storyboard(block)
            case PageBreak():
                return [
                    CondPageBreak((1 - block.if_full) * self._sheet.room_height) if block.if_full else PdfPageBreak()
                ]
            case Landscape():
                return self._landscape(block, level)
            case TableOfContents():
                return self._contents(block.levels)
            case _:
                assert_never(block)

    def _section(self, section: Section, level: int) -> list[Flowable]:
        self._sections += 1
        title = self._setter.plain(section.title, Face.SEMIBOLD)
        shown = f"{section.number}\u2002{title}" if section.number else title
        heading = Anchored(
            self._setter.markup(shown, Face.SEMIBOLD),
            self._brand.headings[min(level, 3) - 1],
            key=f"section-{self._sections}",
            bookmark=f"{section.number} {title}".strip(),
            level=min(level, 3) - 1,
        )
        heading.chapter = section.chapter
        inside = self._convert_blocks(section.blocks, level + 1)
        if section.whole:
            parts = (part for made in inside for part in (made.parts if isinstance(made, Kept) else [made]))
            whole = [heading, *(part for part in parts if not isinstance(part, CondPageBreak))]
            if stacked_height(whole, self._sheet) <= _WHOLE_SECTION[min(level, 3)]:
                return [Kept(whole)]
        if [type(block) for block in section.blocks[:2]] in ([Paragraph, Section], [Paragraph, Storyboard]):
            inside = _keep_introduction(inside, self._sheet)
        inside = _keep_opening_figure(section, inside, self._sheet)
        room = _ROOM_FROM_HEADING[min(level, 3)]
        if inside and isinstance(inside[0], CondPageBreak):
            return [CondPageBreak(max(room, _HEADING_ROOM[min(level, 3)] + inside[0].height)), heading, *inside[1:]]
        if section.blocks[:1] and isinstance(section.blocks[0], TableOfContents):
            return [CondPageBreak(room), heading, *inside]
        if inside and _is_tall_text(inside[0], self._sheet):
            return [CondPageBreak(max(room, _HEADING_ROOM[min(level, 3)] + ROOM_FOR_START)), heading, *inside]
        if len(inside) <= _FEW_FLOWABLES:
            room = min(room, stacked_height([heading, *inside], self._sheet))
        return [CondPageBreak(room), *_keep_heading(heading, inside)]

    def _bullets(self, block: Bullets) -> list[Flowable]:
        """Split the list into groups so that no item is left alone on a page.

        The groups are the first item (kept with the introduction), the middle items and the last two.
        """
        items = [ListItem(self._setter.paragraph(item, BULLET), spaceAfter=3) for item in block.items]
        last = max(0, len(items) - _LAST_POINTS_TOGETHER)
        ends = sorted({0, min(1, last), last, len(items)})
        groups = [_points(items[start:end], start + 1, numbered=block.numbered) for start, end in pairwise(ends)]
        groups[-1].spaceAfter = _AFTER_LIST
        return [*groups[:-1], Kept(groups[-1:])]

    def _table(self, table: Table) -> list[Flowable]:
        if not table.caption:
            return table_flowables(table, None, self._setter, self._sheet.room_width)
        self._tables += 1
        number = msg("Table {number}", number=self._tables)
        caption = self._caption(number, table.caption, TABLE_CAPTION, f"table-{self._tables}")
        return table_flowables(table, caption, self._setter, self._sheet.room_width)

    def _figure(self, figure: Figure) -> Flowable:
        sheet = self._sheet
        box = figure.scene.bounds
        fitting = min(sheet.room_width / box.width, (sheet.room_height - 90) / box.height)
        scale = min(figure.scale if figure.scale is not None else 1.0, fitting)
        return Floating([gap(4), Picture(figure.scene, scale, sheet.room_width), self._figure_caption(figure.caption)])

    def _illustration(self, block: Illustration) -> Flowable:
        alt = self._setter.plain(block.alt, Face.REGULAR)
        picture = BitmapPicture(block.bitmap, alt, self._sheet.room_width, self._sheet.image_height)
        return Kept([gap(4), picture, self._figure_caption(block.caption)])

    def _storyboard(self, story: Storyboard) -> list[Flowable]:
        sheet = self._sheet
        widest = max(frame.scene.bounds.width for frame in story.frames)
        highest = max(frame.scene.bounds.height for frame in story.frames)
        if story.abreast > 1:
            pitch = sheet.room_width / story.abreast
            rows = [story_row(row, self._setter, scale=min(pitch / widest, 1.0), pitch=pitch) for row in story.rows]
            loose = 0 if story.whole else len(rows) - 1
            return [*rows[:loose], Kept([*rows[loose:], self._figure_caption(story.caption)])]
        room = (sheet.room_height - _STORY_CAPTION) / 2 - _FRAME_PADDING
        scale = min((sheet.room_width - _STORY_TEXT_WIDTH) / widest, room / highest, 1.0)
        frames = [story_frame(frame, self._setter, scale=scale, width=sheet.room_width) for frame in story.frames]
        return [keep_with_next(self._figure_caption(story.caption), frames[0]), *frames[1:]]

    def _figure_caption(self, text: Text) -> Flowable:
        self._figures += 1
        return self._caption(
            msg("Figure {number}", number=self._figures), text, FIGURE_CAPTION, f"figure-{self._figures}"
        )

    def _caption(self, number: Text, text: Text, style: object, key: str) -> Flowable:
        setter = self._setter
        label = setter.markup(number, Face.SEMIBOLD)
        return Anchored(f'<font name="{Face.SEMIBOLD.value}">{label}</font>\u2002{setter.markup(text)}', style, key=key)

    def _landscape(self, block: Landscape, level: int) -> list[Flowable]:
        self._sheet = self._brand.landscape
        inside = self._convert_blocks(block.blocks, level)
        self._sheet = self._brand.portrait
        return [NextPageTemplate(TURNED), PdfPageBreak(), *inside, NextPageTemplate(UPRIGHT), PdfPageBreak()]

    def _contents(self, levels: int) -> list[Flowable]:
        """List the numbered sections, keyed like the headings that follow."""
        setter = self._setter
        return [
            ContentsLine(
                section.number,
                setter.plain(section.title, Face.SEMIBOLD),
                f"section-{number}",
                level=level - 1,
                setter=setter,
            )
            for number, (section, level) in enumerate(_leveled(self._document.blocks, 1), start=1)
            if section.number and level <= levels
        ]


def _points(items: list[ListItem], first: int, *, numbered: bool) -> Flowable:
    return ListFlowable(
        items,
        bulletType="1" if numbered else "bullet",
        start=first if numbered else "–",
        leftIndent=13,
        bulletFontName=Face.REGULAR.value,
        bulletFontSize=BULLET.fontSize,
        bulletColor=BULLET.bulletColor,
    )


def _merge_breaks(story: list[Flowable]) -> list[Flowable]:
    """Remove redundant page breaks: merge adjacent landscape parts and collapse double breaks."""
    merged: list[Flowable] = []
    for flowable in story:
        merged.append(flowable)
        if _names_of(merged[-4:]) == [UPRIGHT, "break", TURNED, "break"]:
            del merged[-4:]
        elif _names_of(merged[-3:]) in (["break", TURNED, "break"], ["break", UPRIGHT, "break"]):
            del merged[-3]
        elif _names_of(merged[-2:]) == ["break", "break"]:
            del merged[-1]
    return merged


def _names_of(flowables: list[Flowable]) -> list[str]:
    """Classify each flowable as a page break, the next page template, or text."""
    return [
        "break"
        if isinstance(flowable, PdfPageBreak)
        else str(flowable.action[1])
        if isinstance(flowable, NextPageTemplate)
        else "text"
        for flowable in flowables
    ]


def _keep_introduction(story: list[Flowable], sheet: Sheet) -> list[Flowable]:
    """Keep an introductory paragraph on the same page as the start of what it introduces."""
    introduction, first, *rest = story
    if isinstance(first, CondPageBreak):
        room = stacked_height([introduction], sheet) + first.height
        if not isinstance(rest[0], Kept):
            return [CondPageBreak(min(room, sheet.room_height / 2)), introduction, *rest]
        first, *rest = rest
    return [keep_with_next(introduction, first), *rest]


def _keep_opening_figure(section: Section, story: list[Flowable], sheet: Sheet) -> list[Flowable]:
    """Keep the paragraphs that open a section with the figure after them, if they are short together."""
    at = next((at for at, block in enumerate(section.blocks) if not isinstance(block, Paragraph)), 0)
    if not at or not isinstance(section.blocks[at], Figure) or stacked_height(story[: at + 1], sheet) > _SHORT_OPENING:
        return story
    return [Kept([*story[:at], *story[at].parts]), *story[at + 1 :]]


def _is_tall_text(flowable: Flowable, sheet: Sheet) -> bool:
    """Whether the flowable should be split between pages rather than move there with its heading."""
    is_text = not isinstance(flowable, Kept | NextPageTemplate | PdfPageBreak)
    return is_text and stacked_height([flowable], sheet) > 2 * ROOM_FOR_START


def _keep_heading(heading: Flowable, rest: list[Flowable]) -> list[Flowable]:
    """Keep a heading on the same page as the first flowable after it."""
    if not rest or isinstance(rest[0], NextPageTemplate | PdfPageBreak):
        return [heading, *rest]
    return [keep_with_next(heading, rest[0]), *rest[1:]]


def _leveled(blocks: tuple[Block, ...], level: int) -> "list[tuple[Section, int]]":
    """Return every section with its level, in reading order."""
    sections: list[tuple[Section, int]] = []
    for block in blocks:
        if isinstance(block, Section):
            sections.append((block, level))
            sections += _leveled(block.blocks, level + 1)
        elif isinstance(block, Landscape):
            sections += _leveled(block.blocks, level)
    return sections
