"""The paragraphs and tables of a Word document in order, with an estimate of the page each one falls on.

Only Word can lay the pages out. The estimate fills the table of contents until Word updates it.
"""

from math import ceil

from designer.base.texts import Translator
from designer.drawing.graphics.ink import Face
from designer.drawing.graphics.ruler import TextRuler
from designer.report.content import Spans, Text, plain_text
from designer.report.office.word.markup import FIELD_END, field_start, paragraph, run
from designer.report.office.word.pages import PageSetup
from designer.report.office.word.stylesheet import Stylesheet
from designer.report.typesetting.typography import as_printed

KEEP_WITH_NEXT = "<w:keepNext/>"
_LINE = 1.15
"""Arial's line height as a multiple of its size."""
_RAGGED = 0.97
"""The share of its width that a wrapped line fills."""
_NEARLY_EMPTY = 0.12
_SPAN_STYLES = {(True, True): "Strong Emphasis", (True, False): "Strong", (False, True): "Emphasis"}


class BodyWriter:
    """Collects the body as XML fragments."""

    def __init__(
        self,
        styles: Stylesheet,
        translator: Translator,
        ruler: TextRuler,
        setup: PageSetup,
        *,
        has_own_font: bool = False,
    ) -> None:
        self.has_own_font = has_own_font
        self.styles = styles
        self.translator = translator
        self.ruler = ruler
        self.setup = setup
        self.parts: list[str] = []
        self.section_ends: dict[int, PageSetup] = {}
        """The setup of each section, by the index of its last paragraph."""
        self.pages: dict[str, int] = {}
        """The estimated page of each bookmark."""
        self.footnote_page = 0
        """The last page that explains the mark of assumed figures."""
        self.page = self._started_page = 1
        self._used = self._kept = self._after = 0.0
        self._waiting: list[str] = []
        self._next_setup: PageSetup | None = None
        self._breaks = False

    @property
    def room(self) -> tuple[float, float]:
        """The width and height of the text area that the next block gets."""
        sheet = (self._next_setup or self.setup).sheet
        return sheet.room_width, sheet.room_height

    def skip_pages(self, count: int) -> None:
        """Count the pages that stand before the first paragraph."""
        self.page = self._started_page = count + 1

    def text(self, text: Text) -> str:
        return as_printed(self.translator.render(text), self.translator.language)

    def run(self, text: Text, style: str = "") -> str:
        return run(self.text(text), self.styles[style] if style else "")

    def spans(self, spans: Spans) -> str:
        """The runs of styled text, with its links."""
        runs = []
        for span in spans:
            style = "Hyperlink" if span.link else "Code" if span.code else _SPAN_STYLES.get((span.bold, span.italic))
            text = span.text if span.code else as_printed(span.text, self.translator.language)
            made = run(text, self.styles[style] if style else "")
            address = span.link.replace("\\", "%5C").replace('"', "%22")
            runs.append(field_start(f'HYPERLINK "{address}"') + made + FIELD_END if span.link else made)
        return "".join(runs)

    def add_text(self, style: str, text: Text, *, label: Text = "", properties: str = "") -> None:
        """Add a paragraph, preceded by ``label`` in bold."""
        runs = self.run(label, "Strong") + run(" ") if label else ""
        self.add(style, runs + self.run(text), f"{self.text(label)} {self.text(text)}", properties=properties)

    def add_spans(self, style: str, spans: Spans, properties: str = "") -> None:
        self.add(style, self.spans(spans), plain_text(spans), properties=properties)

    def add(self, style: str, runs: str, text: str = "", *, properties: str = "", height: float = 0.0) -> None:
        """Add a paragraph that shows ``text``, or a picture of that ``height``."""
        self._begin_page()
        if self._breaks:
            keep = KEEP_WITH_NEXT if KEEP_WITH_NEXT in properties else ""
            properties = keep + "<w:pageBreakBefore/>" + properties.removeprefix(keep)
            self._breaks = False
        self.parts.append(paragraph(self.styles[style], runs, properties))
        before, after = self._length(style, "before"), self._length(style, "after")
        lines = height or self.height(style, text, self.room[0])
        self.advance(max(before - self._after, 0) + lines, keep=KEEP_WITH_NEXT in properties or self._keeps(style))
        self._used, self._after = self._used + after, after

    def begin_table(self) -> None:
        """Start a pending page, which only a paragraph can do."""
        self._begin_page()
        if self._breaks:
            self.add("Table Gap", "")

    def bookmark(self, name: str, runs: str) -> str:
        """Mark the runs of the next paragraph as a target of the contents."""
        self._waiting.append(name)
        number = len(self.pages) + len(self._waiting) + 1000
        return f'<w:bookmarkStart w:id="{number}" w:name="{name}"/>{runs}<w:bookmarkEnd w:id="{number}"/>'

    def break_page(self) -> None:
        """Start a new page, unless this one would hold only a few overflowing lines."""
        is_overflow = self.page != self._started_page and self._used <= self.room[1] * _NEARLY_EMPTY
        if not is_overflow:
            self._breaks = True

    def turn(self, setup: PageSetup) -> None:
        """Continue in a new section, unless another turn comes first and undoes this one."""
        self._next_setup = setup

    def height(self, style: str, text: str, width: float) -> float:
        """Estimate the height of the text's lines."""
        size = self._length(style, "size")
        face = Face.MONO if self.styles.catalogue[style].mono else Face.REGULAR
        widths = (self.ruler.width(line, size, face) / max(width, 1.0) for line in text.split("\n"))
        lines = sum(1 if share <= 1 else ceil(share / _RAGGED) for share in widths)
        return lines * max(self._length(style, "leading"), size * _LINE)

    def advance(self, height: float, *, keep: bool = False, repeated: float = 0.0) -> None:
        """Account for a paragraph or row; ``repeated`` is the height of the head that a new page would repeat."""
        room = self.setup.sheet.room_height
        if self._used + height > room and self._used > self._kept:
            self.page += 1
            self._used = self._kept or repeated
        self._used, self._after = self._used + height, 0.0
        self._kept = self._kept + height if keep else 0.0
        if not keep:
            self.pages.update(dict.fromkeys(self._waiting, self.page))
            self._waiting.clear()
        while self._used > room + height / 2 > 0 and height > room:
            self.page, self._used, height = self.page + 1, self._used - room, height - room

    def _begin_page(self) -> None:
        setup, self._next_setup = self._next_setup or self.setup, None
        if (self._breaks or setup is not self.setup) and self._used:
            self.page, self._used, self._kept = self.page + 1, 0.0, 0.0
            self._started_page = self.page
        if setup is not self.setup:
            self.section_ends[len(self.parts) - 1] = self.setup
            self.setup, self._breaks = setup, False

    def _length(self, name: str, which: str) -> float:
        style = self.styles.catalogue[name]
        length: float | None = getattr(style, which)
        return length if length is not None else self._length(style.base, which) if style.base else 0.0

    def _keeps(self, name: str) -> bool:
        style = self.styles.catalogue[name]
        return KEEP_WITH_NEXT in style.flow or (bool(style.base) and self._keeps(style.base))
