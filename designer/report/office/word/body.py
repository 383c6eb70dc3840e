"""Convert the cover and the blocks of the content tree to Word paragraphs, tables and pictures."""

import io
from collections.abc import Callable
from copy import replace
from functools import partial
from typing import assert_never

from docx.document import Document as WordFile

from designer.base.texts import msg
from designer.drawing.graphics.ink import PRINT, Palette
from designer.drawing.graphics.scene import Scene
from designer.report.branding import figure_palette, logo_of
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
    StoryFrame,
    Table,
    TableOfContents,
    Text,
    Tone,
    walk,
)
from designer.report.fonts.embedding import register_fonts
from designer.report.office.word.contents import ContentsWriter, Sequence, heading_bookmark, sequences
from designer.report.office.word.flow import KEEP_WITH_NEXT, BodyWriter
from designer.report.office.word.markup import field, picture, run, twips
from designer.report.office.word.pages import PageSetup
from designer.report.office.word.styles import HEADING_LEVELS
from designer.report.office.word.stylesheet import LIST_LEVELS, LIST_STEP
from designer.report.office.word.tables import (
    CellLine,
    add_cards,
    add_facts,
    add_grid,
    add_key_figures,
    add_plain_table,
    add_table,
)
from designer.report.office.word.vector_pictures import add_svg
from designer.report.paper import FRAME_SHARE, IMAGE_SHARE, LANDSCAPE, MOST_REDUCED
from designer.report.picture import images
from designer.report.typesetting.blocks import summary_height
from designer.report.typesetting.one_page import fitted_to_page
from designer.report.typesetting.page_breaks import count_before_figure
from designer.report.typesetting.text import Typesetter
from designer.report.wording.applying import is_paragraph

_DPI = 288
_LOOKS = {Look.BODY: "Body Text", Look.LEAD: "Lead", Look.NOTE: "Note", Look.HEADLINE: "Summary Headline"}
_CALLOUTS = {Tone.GOOD: "Callout Good", Tone.CAUTION: "Callout Caution", Tone.BAD: "Callout Bad"}
_SUMMARY_STYLES = {
    "Body Text": "Summary Text",
    "List Bullet": "Summary Bullet",
    "List Number": "Summary Number",
    "Lead": "Summary Lead",
}
"""The summary is fitted to one page, so its text has a fixed size whatever the template's is."""
_SUMMARY_SHARE, _SUMMARY_SHARE_IN_OWN_FONT = 0.97, 0.9
"""The share of a page that the summary may fill as the PDF sets it, since Word's lines and fonts can be larger."""
_ROOM_AROUND_FIGURE = 100.0
_FRAME_PADDING = 8.0
_COVER_LOGO = (150.0, 44.0)
_COVER_TEXTS, _COVER_FACT = 380.0, 18.0
_SMALLEST_PICTURE = 40.0


class Body:
    """Writes one document into a flow."""

    def __init__(self, file: WordFile, document: Document, flow: BodyWriter, progress: Callable[[float], None]) -> None:
        self._file = file
        self._document = document
        self._flow = flow
        self._progress = progress
        self._contents = ContentsWriter(flow, document.blocks)
        self._figures, self._tables = sequences(flow.translator)
        self._sections = self._pictures = self._done = 0
        self._total = sum(1 for _ in walk(document.blocks))
        self._portrait = self._landscape = flow.setup
        self._chapter = ""

    def write(self, portrait: PageSetup, landscape: PageSetup, *, with_cover: bool = True) -> None:
        self._portrait, self._landscape = portrait, landscape
        if with_cover:
            self._cover()
        self._flow.turn(portrait)
        self._blocks(self._document.blocks if with_cover else _with_cover_facts(self._document), 1)
        self._contents.fill_pages()

    def _cover(self) -> None:
        flow, cover, template = self._flow, self._document.cover, self._document.template
        logo = logo_of(template)
        if logo is not None:
            alt = template.company or flow.text(msg("Logo"))
            flow.add("Cover Logo", self._image(logo.data, logo.fitted(*_COVER_LOGO), alt))
        for style, text in (("Cover Kind", cover.kind), ("Title", cover.title), ("Subtitle", cover.customer)):
            if flow.text(text):
                flow.add_text(style, text)
        if template.company and all(value != template.company for _, value in cover.facts):
            flow.add_text("Lead", template.company)
        if cover.picture is not None:
            room = flow.room[1] - _COVER_TEXTS - _COVER_FACT * len(cover.facts)
            scale = _fitting([cover.picture], flow.room[0], room)
            flow.add("Cover Figure", self._picture(cover.picture, scale, cover.picture_caption))
            flow.add_text("Cover Caption", cover.picture_caption)
        add_facts(flow, Facts(cover.facts))
        if not flow.parts:
            flow.add("Table Gap", "")

    def _blocks(self, blocks: tuple[Block, ...], level: int) -> None:
        for place, block in enumerate(blocks):
            self._progress(self._done / self._total)
            self._done += 1
            self._block(block, level, KEEP_WITH_NEXT if _introduces(blocks, place) else "")

    def _block(self, block: Block, level: int, keep: str) -> None:  # noqa: C901, PLR0912, PLR0915 - one case a kind
        flow = self._flow
        match block:
            case Section():
                self._section(block, level)
            case Paragraph():
                flow.add_text(self._style(_LOOKS[block.look]), block.text, label=block.label, properties=keep)
            case Prose():
                flow.add_spans("Quote" if block.quoted else self._style(_LOOKS[block.look]), block.spans)
            case Bullets():
                numbers = flow.styles.new_numbers() if block.numbered else ""
                style = self._style("List Number" if block.numbered else "List Bullet")
                for at, item in enumerate(block.items, start=1):
                    with_last = KEEP_WITH_NEXT if at == len(block.items) - 1 else ""
                    flow.add_text(style, item, properties=with_last + numbers)
            case NestedList():
                self._nested_list(block)
            case Checklist():
                for at, item in enumerate(block.items):
                    flow.add_text("Checklist", item, label="" if at else block.label)
            case Commands() | Code():
                flow.add("Commands", run(block.text), block.text)
            case Callout():
                runs = flow.run(block.title, "Strong") + run("\n") + flow.run(block.text)
                flow.add(_CALLOUTS.get(block.tone, "Callout"), runs, f"\n\n{flow.text(block.text)}", properties=keep)
            case KeyFigures():
                add_key_figures(flow, block)
            case Table():
                if block.caption:
                    self._caption(self._tables, "Table Caption", block.caption, block.number)
                add_table(flow, block, self._picture)
            case PlainTable():
                add_plain_table(flow, block)
            case Facts():
                if block.caption:
                    self._caption(self._tables, "Table Caption", block.caption)
                add_facts(flow, block)
            case Figure():
                self._figure(block)
            case Illustration():
                self._illustration(block)
            case Storyboard():
                self._storyboard(block)
            case PageBreak():
                flow.break_page()
            case Landscape():
                flow.turn(self._landscape)
                self._blocks(block.blocks, level)
                flow.turn(self._portrait)
            case TableOfContents():
                self._contents.add(block.levels)
            case _:
                assert_never(block)

    def _style(self, name: str) -> str:
        return _SUMMARY_STYLES.get(name, name) if self._chapter == Chapter.SUMMARY else name

    def _section(self, section: Section, level: int) -> None:
        flow = self._flow
        if level == 1:
            self._chapter = section.chapter
        self._sections += 1
        title, kind = flow.text(section.title), "heading"
        if section.plain or not section.number[:1].isdigit():
            kind = "Appendix Heading" if section.number else "Unnumbered Heading"
            title = f"{section.number}\t{title}" if section.number else title
        runs = flow.bookmark(heading_bookmark(self._sections), run(title))
        flow.add(f"{kind} {min(level, HEADING_LEVELS)}", runs, title)
        if section.chapter == Chapter.SUMMARY:
            self._summary(section)
        else:
            self._blocks(section.blocks, level + 1)

    def _summary(self, summary: Section) -> None:
        flow = self._flow
        register_fonts()
        height_of = partial(summary_height, self._document, Typesetter(flow.translator, flow.ruler), flow.setup.sheet)
        share = _SUMMARY_SHARE_IN_OWN_FONT if flow.has_own_font else _SUMMARY_SHARE
        fitted = fitted_to_page(summary, height_of, share * flow.room[1])
        for part in with_card_rows(fitted.blocks):
            if isinstance(part, CardRow):
                add_cards(flow, part)
            else:
                self._blocks((part,), 2)

    def _nested_list(self, block: NestedList) -> None:
        flow = self._flow
        running: dict[int, tuple[int, str]] = {}
        for entry in block.entries:
            depth = min(entry.depth, LIST_LEVELS - 1)
            if entry.continued:
                indent = f'<w:ind w:left="{twips(LIST_STEP * (depth + 1))}"/>' if depth else ""
                flow.add_spans("List Continue", entry.spans, indent)
            elif entry.number is None:
                flow.add_spans("List Bullet", entry.spans, flow.styles.bullet(depth))
            else:
                expected, numbers = running.get(depth, (-1, ""))
                if entry.number != expected:
                    numbers = flow.styles.new_numbers(depth, entry.number)
                running = {at: known for at, known in running.items() if at < depth} | {
                    depth: (entry.number + 1, numbers)
                }
                flow.add_spans("List Number", entry.spans, numbers)

    def _caption(self, series: Sequence, style: str, text: Text, number: int = 0) -> None:
        flow, label = self._flow, ""
        if number:
            counter = field(f"SEQ {series.name} \\* ARABIC", str(number))
            label = run(series.before) + counter + run(f"{series.after}\u2002")
        flow.add(style, label + flow.run(text), flow.text(text))

    def _figure(self, figure: Figure) -> None:
        width, height = self._flow.room
        most = figure.scale or 1.0
        if width > height:  # the page is composed for the PDF's text area, so the figure gives up what a template lacks
            lacking = max(LANDSCAPE.room_height - height, 0.0)
            most = max(most - lacking / figure.scene.bounds.height, most * MOST_REDUCED)
        scale = _fitting([figure.scene], width, height - _ROOM_AROUND_FIGURE, most=most)
        drawn = self._picture(figure.scene, scale, figure.alt, figure_palette(self._document.template, figure))
        self._flow.add("Figure", drawn, height=figure.scene.bounds.height * scale)
        self._caption(self._figures, "caption", figure.caption, figure.number)

    def _illustration(self, block: Illustration) -> None:
        width, height = self._flow.room
        size = block.bitmap.printed_size(width, IMAGE_SHARE * height)
        self._flow.add("Figure", self._image(block.bitmap.data, size, self._flow.text(block.alt)), height=size[1])
        self._caption(self._figures, "caption", block.caption, block.number)

    def _storyboard(self, story: Storyboard) -> None:
        flow = self._flow
        width, height = flow.room
        scenes = [frame.scene for frame in story.frames]
        self._caption(self._figures, "Table Caption", story.caption, story.number)
        scale = _fitting(scenes, width - _FRAME_PADDING, FRAME_SHARE * height)
        add_grid(
            flow,
            "Design Storyboard",
            [width],
            [[self._frame(story, frame, scale)] for frame in story.frames],
            kept=[False] * len(scenes),
        )

    def _frame(self, story: Storyboard, frame: StoryFrame, scale: float) -> list[CellLine]:
        """Return the frame's picture, followed by its texts."""
        flow = self._flow
        self._progress((self._done - 1) / self._total)
        title = (f"{frame.number}\u2002" if frame.number else "") + flow.text(frame.title)
        drawn = self._picture(frame.scene, scale, f"{flow.text(story.alt)} {title}")
        texts = (
            ("Frame Title", title),
            ("Frame Note", frame.time),
            *(("Frame Text", text) for text in frame.texts),
            ("Frame Note", frame.why),
        )
        words = [CellLine(style, flow.run(text), flow.text(text)) for style, text in texts if flow.text(text)]
        return [CellLine("Frame Picture", drawn, height=frame.scene.bounds.height * scale + 8), *words]

    def _picture(self, scene: Scene, scale: float, alt: Text, palette: Palette = PRINT) -> str:
        view = scene.bounds.grown(0.5)
        (image,) = images([(scene, view)], palette, scale * _DPI / 72)
        data = io.BytesIO()
        image.save(data, format="PNG", dpi=(_DPI, _DPI), compress_level=4)
        size = (view.width * scale, view.height * scale)
        return self._image(data.getvalue(), size, self._flow.text(alt), add_svg(self._file.part, scene, view, palette))

    def _image(self, data: bytes, size: tuple[float, float], alt: str, svg_relation: str = "") -> str:
        key, _ = self._file.part.get_or_add_image(io.BytesIO(data))
        self._pictures += 1
        return picture(key, 1000 + self._pictures, size, alt, svg_relation=svg_relation)


def _with_cover_facts(document: Document) -> tuple[Block, ...]:
    """Return the blocks, with what the cover would have said at the top of Document control, or in its place."""
    cover = document.cover
    facts = Facts(((msg("Title"), cover.title), (msg("Document type"), cover.kind), *cover.facts))
    match document.blocks:
        case (Section(plain=True) as first, *rest) if first.title != msg("Contents"):
            return replace(first, blocks=(facts, *first.blocks)), *rest
    return facts, *document.blocks


def _introduces(blocks: tuple[Block, ...], place: int) -> bool:
    """Whether the block at this place is a text that must stay on the page of the following block."""
    if place < count_before_figure(blocks):
        return True
    block = blocks[place]
    if not is_paragraph(block) or place == len(blocks) - 1:
        return False
    following = blocks[place + 1]
    if isinstance(following, Bullets | Commands) or (isinstance(following, Figure) and following.is_chart):
        return True
    is_note = isinstance(block, Paragraph | Prose) and block.look is Look.NOTE
    return place == 0 and (is_note or isinstance(following, Table | Facts | Storyboard | Section))


def _fitting(scenes: list[Scene], width: float, height: float, *, most: float = 1.0) -> float:
    """The largest scale up to ``most`` at which each of the scenes fits."""
    width, height = max(width, _SMALLEST_PICTURE), max(height, _SMALLEST_PICTURE)
    boxes = [scene.bounds.grown(0.5) for scene in scenes]
    return min([most, *(min(width / box.width, height / box.height) for box in boxes)])
