"""Convert the content tree to ReportLab's flowables, block by block."""

from collections.abc import Mapping
from functools import partial
from itertools import pairwise
from typing import assert_never

from reportlab.lib.styles import ParagraphStyle
from reportlab.platypus import (
    Flowable,
    ListFlowable,
    ListItem,
    NextPageTemplate,
)
from reportlab.platypus import PageBreak as PdfPageBreak

from designer.drawing.graphics.ink import Face
from designer.report.branding import figure_palette
from designer.report.cards import CardRow, with_card_rows
from designer.report.chapter import Chapter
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
    Look,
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
    sections_with_levels,
)
from designer.report.paper import FRAME_SHARE, SMALLEST_TEXT, Sheet
from designer.report.references import figure_label, table_label
from designer.report.typesetting.brand import Brand
from designer.report.typesetting.cards import CardsFlowable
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
    name_passage,
    stacked_height,
    story_frame,
)
from designer.report.typesetting.one_page import CLOSE_LOOKS, fitted_to_page
from designer.report.typesetting.page_breaks import (
    HEADING_HEIGHT,
    TURNED,
    UPRIGHT,
    section_flowables,
    table_below_heading,
    without_double_breaks,
)
from designer.report.typesetting.prose import ProseSetter
from designer.report.typesetting.styles import BULLET, FIGURE_CAPTION, LOOKS, NOTE_SIZE, TABLE_CAPTION
from designer.report.typesetting.tables import (
    facts_flowable,
    key_figures_flowable,
    placed_whole_if_short,
    table_flowables,
)
from designer.report.typesetting.text import Typesetter
from designer.report.wording.applying import is_paragraph
from designer.report.wording.names import chapter_of_text

_LAST_POINTS_TOGETHER = 2
_AFTER_LIST = 7.0
_DEEPEST_HEADING = 3


class BlockSetter:
    """Converts blocks to flowables. A ``sheet`` replaces the template's."""

    def __init__(self, document: Document, setter: Typesetter, sheet: Sheet | None = None) -> None:
        self._document = document
        self._setter = setter
        self._captions = 0
        self._sections = 0
        self._has_summary_run_on = False
        self._brand = Brand(document.template)
        self._prose = ProseSetter(setter, self._brand.link)
        self._sheet = sheet or self._brand.portrait

    def flowables(self) -> list[Flowable]:
        """Return everything after the cover."""
        flowables = without_double_breaks(self._convert_blocks(self._document.blocks, 1))
        places = [at for at, flowable in enumerate(flowables) if isinstance(flowable, ContentsLine)]
        if places:
            start, end = places[0], places[-1] + 1
            taken = stacked_height(flowables[:start], self._sheet) + HEADING_HEIGHT[1]
            flowables[start:end] = fitted_contents(flowables[start:end], self._sheet, taken=taken)
        return flowables

    def _convert_blocks(self, blocks: tuple[Block, ...], level: int) -> list[Flowable]:
        flowables: list[Flowable] = []
        for number, block in enumerate(blocks):
            made = self._convert_block(block, level)
            has_lead_in = isinstance(block, Bullets) or (isinstance(block, Figure) and block.is_chart)
            if number and is_paragraph(blocks[number - 1]) and has_lead_in:
                made[0] = keep_with_next(flowables.pop(), made[0])
            flowables += made
        return flowables

    def _convert_block(self, block: Block, level: int) -> list[Flowable]:
        flowables = self._flowables_of(block, level)
        name = getattr(block, "name", "")
        if name and not isinstance(block, Section):  # a section's name is that of its heading alone
            name_passage(flowables, name)
        return flowables

    def _flowables_of(self, block: Block, level: int) -> list[Flowable]:  # noqa: C901, PLR0911, PLR0912 - one case a kind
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
                above = [self._caption("", block.caption, TABLE_CAPTION, "table")] if block.caption else []
                return placed_whole_if_short(facts_flowable(block, setter, width), *above)
            case Figure():
                return [self._figure(block)]
            case Illustration():
                return [self._illustration(block)]
            case Storyboard():
                return self._storyboard(block)
            case PageBreak():
                # After a summary that needs a second page, the next chapter fills that page.
                is_needless, self._has_summary_run_on = self._has_summary_run_on, False
                return [] if is_needless else [PdfPageBreak()]
            case Landscape():
                return self._landscape(block, level)
            case TableOfContents():
                return self._contents(block.levels)
            case _:
                assert_never(block)

    def _section(self, section: Section, level: int) -> list[Flowable]:
        if section.chapter == Chapter.SUMMARY:
            return self._fitted_summary(section)
        heading_level = min(level, _DEEPEST_HEADING)
        heading = self._heading(section, heading_level)
        body = self._convert_blocks(section.blocks, level + 1)
        return section_flowables(section, heading, body, level=heading_level, sheet=self._sheet)

    def _fitted_summary(self, summary: Section) -> list[Flowable]:
        height_of = partial(summary_height, self._document, self._setter, self._sheet)
        fitted = fitted_to_page(summary, height_of, self._sheet.room_height)
        has_room = height_of(fitted, looks=LOOKS) <= self._sheet.room_height
        self._has_summary_run_on = not has_room and height_of(fitted) > self._sheet.room_height
        return self.summary(fitted, LOOKS if has_room else CLOSE_LOOKS)

    def summary(self, summary: Section, looks: Mapping[Look, ParagraphStyle]) -> list[Flowable]:
        """Convert the summary as it is, whether or not it fits its page."""
        heading = self._heading(summary, 1)
        heading.spaceBefore = 0  # it begins the page
        flowables: list[Flowable] = [heading]
        for part in with_card_rows(summary.blocks):
            match part:
                case CardRow():
                    flowables.append(CardsFlowable(part, self._setter, self._sheet.room_width))
                case Paragraph() | Prose(quoted=False) if not chapter_of_text(part.name):
                    flowables.append(self._summary_paragraph(part, looks[part.look]))
                case Table() | Facts() if flowables[-1].getKeepWithNext():
                    flowables += table_below_heading(flowables.pop(), self._convert_block(part, 2), self._sheet)
                case _:
                    flowables += self._convert_block(part, 2)
        return flowables

    def _summary_paragraph(self, block: Paragraph | Prose, look: ParagraphStyle) -> Flowable:
        if block.look is Look.HEADLINE:
            look = self._setter.accented(look)
        if isinstance(block, Paragraph):
            paragraph = self._setter.paragraph(block.text, look, label=block.label)
        else:
            paragraph = self._prose.paragraph(block.spans, look)
        paragraph.keepWithNext = block.look is Look.LEAD  # a heading does not end the page
        name_passage([paragraph], block.name)
        return paragraph

    def _heading(self, section: Section, level: int) -> Anchored:
        self._sections += 1
        title = self._setter.plain(section.title, Face.SEMIBOLD)
        shown = f"{section.number}\u2002{title}" if section.number else title
        heading = Anchored(
            self._setter.markup(shown, Face.SEMIBOLD),
            self._brand.headings[level - 1],
            key=f"section-{self._sections}",
            bookmark=f"{section.number} {title}".strip(),
            level=level - 1,
        )
        heading.chapter = section.chapter
        name_passage([heading], section.name)
        return heading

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
        caption = None
        if table.caption:
            label = table_label(table.number) if table.number else ""
            caption = self._caption(label, table.caption, TABLE_CAPTION, "table")
        return table_flowables(table, caption, self._setter, self._sheet.room_width, height=self._sheet.room_height)

    def _figure(self, figure: Figure) -> Flowable:
        sheet = self._sheet
        box = figure.scene.bounds
        fitting = min(sheet.room_width / box.width, (sheet.room_height - 90) / box.height)
        scale = min(figure.scale if figure.scale is not None else 1.0, fitting)
        palette = figure_palette(self._document.template, figure)
        least_text = NOTE_SIZE if figure.is_chart else SMALLEST_TEXT
        picture = Picture(figure.scene, scale, sheet.room_width, palette, least_text=least_text)
        return Floating([gap(4), picture, self._figure_caption(figure)])

    def _illustration(self, block: Illustration) -> Flowable:
        alt = self._setter.plain(block.alt, Face.REGULAR)
        picture = BitmapPicture(block.bitmap, alt, self._sheet.room_width, self._sheet.image_height)
        return Kept([gap(4), picture, self._figure_caption(block)])

    def _storyboard(self, storyboard: Storyboard) -> list[Flowable]:
        sheet = self._sheet
        widest = max(frame.scene.bounds.width for frame in storyboard.frames)
        highest = max(frame.scene.bounds.height for frame in storyboard.frames)
        scale = min(sheet.room_width / widest, FRAME_SHARE * sheet.room_height / highest, 1.0)
        parts: list[Flowable] = []
        for frame in storyboard.frames:
            parts += story_frame(frame, self._setter, scale=scale, width=sheet.room_width)
        return [keep_with_next(self._figure_caption(storyboard), parts[0]), *parts[1:]]

    def _figure_caption(self, figure: Figure | Illustration | Storyboard) -> Flowable:
        label = figure_label(figure.number) if figure.number else ""
        return self._caption(label, figure.caption, FIGURE_CAPTION, "figure")

    def _caption(self, label: Text, text: Text, style: ParagraphStyle, kind: str) -> Flowable:
        self._captions += 1
        markup = self._setter.markup(text)
        if label:
            markup = (
                f'<font name="{Face.SEMIBOLD.value}">{self._setter.markup(label, Face.SEMIBOLD)}</font>\u2002{markup}'
            )
        return Anchored(markup, style, key=f"{kind}-{self._captions}")

    def _landscape(self, block: Landscape, level: int) -> list[Flowable]:
        self._sheet = self._brand.landscape
        inside = self._convert_blocks(block.blocks, level)
        self._sheet = self._brand.portrait
        return [NextPageTemplate(TURNED), PdfPageBreak(), *inside, NextPageTemplate(UPRIGHT), PdfPageBreak()]

    def _contents(self, levels: int) -> list[Flowable]:
        """List the numbered sections, keyed like the headings that follow."""
        setter = self._setter
        lines: list[Flowable] = []
        for number, (section, level) in enumerate(sections_with_levels(self._document.blocks), start=1):
            if section.number and level <= levels:
                title = setter.plain(section.title, Face.SEMIBOLD)
                lines.append(ContentsLine(section.number, title, f"section-{number}", level=level - 1, setter=setter))
        return lines


def summary_height(
    document: Document,
    setter: Typesetter,
    sheet: Sheet,
    summary: Section,
    *,
    looks: Mapping[Look, ParagraphStyle] = CLOSE_LOOKS,
) -> float:
    """Return the summary's height. It is measured with a separate setter, so that no heading uses up a key."""
    return stacked_height(BlockSetter(document, setter, sheet).summary(summary, looks), sheet)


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
