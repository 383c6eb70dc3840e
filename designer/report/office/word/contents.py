"""The table of contents, as a field with its entries filled in, and the series of captions."""

from msgspec import Struct

from designer.base.texts import Translator
from designer.report.content import Block, sections_with_levels
from designer.report.office.word.flow import KEEP_WITH_NEXT, BodyWriter
from designer.report.office.word.markup import FIELD_END, TAB, field, field_start, run
from designer.report.references import figure_label, table_label

_LAST_TOGETHER = 6
"""The fewest entries on the last page of a list."""


class Sequence(Struct, frozen=True):
    """A series of numbered captions; ``name`` is the label that Word's Insert Caption uses in that language."""

    name: str
    before: str
    after: str


def sequences(translator: Translator) -> tuple[Sequence, Sequence]:
    """Return the series of figures and of tables."""
    labels = (figure_label("|"), table_label("|"))
    figures, tables = (
        Sequence((before + after).split()[0], before, after)
        for before, after in (translator.render(label).split("|") for label in labels)
    )
    return figures, tables


def heading_bookmark(count: int) -> str:
    """The bookmark of the document's ``count``-th section."""
    return f"_Toc{100_000 + count}"


class ContentsWriter:
    """Writes the entries, and their page numbers once the whole body is known."""

    def __init__(self, flow: BodyWriter, blocks: tuple[Block, ...]) -> None:
        self._flow = flow
        self._blocks = blocks
        self._entries: dict[int, str] = {}

    def add(self, levels: int) -> None:
        flow = self._flow
        headings = [
            (f"toc {level}", heading_bookmark(count), run(section.number) + TAB + flow.run(section.title))
            for count, (section, level) in enumerate(sections_with_levels(self._blocks), start=1)
            if section.number and level <= levels
        ]
        self._add_field(f'TOC \\o "1-{levels}" \\h \\z \\u', headings)

    def fill_pages(self) -> None:
        flow = self._flow
        for index, name in self._entries.items():
            page = _page_field(name, str(flow.pages.get(name, flow.page)))
            flow.parts[index] = flow.parts[index].replace(_page_field(name, ""), page)

    def _add_field(self, instruction: str, entries: list[tuple[str, str, str]]) -> None:
        for at, (style, name, runs) in enumerate(entries):
            link = f'<w:hyperlink w:anchor="{name}" w:history="1">{runs}{TAB}{_page_field(name, "")}</w:hyperlink>'
            keep = KEEP_WITH_NEXT if at >= len(entries) - _LAST_TOGETHER else ""
            self._flow.add(style, link if at else field_start(instruction) + link, properties=keep)
            self._entries[len(self._flow.parts) - 1] = name
        if entries:
            # LibreOffice drops the footer's page number if the paragraph that ends this field also ends a section.
            # Both stay with the last entries, so that they never stand alone on a page.
            self._flow.add("Table Gap", FIELD_END, properties=KEEP_WITH_NEXT + '<w:spacing w:after="0"/>')
            self._flow.add("Table Gap", "")


def _page_field(bookmark: str, page: str) -> str:
    return field(f"PAGEREF {bookmark} \\h", page)
