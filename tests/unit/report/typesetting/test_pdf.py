"""The finished file: whole, searchable, with bookmarks and a true table of contents, in embedded fonts only."""

import functools
import io
import re
from collections import Counter
from collections.abc import Iterator
from itertools import pairwise

import pytest
from pypdf import PdfReader
from pypdf.generic import Destination, DictionaryObject, IndirectObject
from reportlab.platypus import Paragraph as PdfParagraph

from designer.assets.loader import sample_bytes
from designer.base.texts import ENGLISH, Translator
from designer.drawing.graphics.geometry import Point, Rect
from designer.drawing.graphics.marks import Text
from designer.drawing.graphics.ruler import BundledRuler
from designer.drawing.graphics.scene import Scene, placed
from designer.model.design import Design
from designer.model.project import Project
from designer.model.project_data.register import DocumentDetails, RegisterEntry, RegisterKind, Revision
from designer.persistence.codec import decode
from designer.planning.blueprint import Blueprint, build
from designer.report.chapter import Chapter, optional_chapters
from designer.report.content import (
    Align,
    Bullets,
    Cell,
    Column,
    Facts,
    Figure,
    FigureOrigin,
    Landscape,
    PageBreak,
    Paragraph,
    Section,
    Storyboard,
    StoryFrame,
    Table,
    TableOfContents,
)
from designer.report.document import report
from designer.report.profile import Profile
from tests.support.bare_documents import bare_document
from tests.support.documents import pdf
from tests.support.plain_texts import pdf_pages
from tests.support.printed_pages import printed_pages
from tests.support.shipped import sample_project
from tests.support.written_files import pdf_text

CZECH = "Příliš žluťoučký kůň úpěl ďábelské ódy: šest řádků o replikaci v síti."


@pytest.fixture(scope="module")
def article() -> bytes:
    return report(sample_project("article"), translator=ENGLISH, reproducible=True)


@pytest.fixture(scope="module")
def reader(article: bytes) -> PdfReader:
    return PdfReader(io.BytesIO(article))


def small(**details: object) -> Project:
    return Project(designs=(build(Blueprint(1, 1, vms=1)),), document=DocumentDetails(**details))


@functools.cache
def page_texts(reader: PdfReader) -> list[str]:
    return [re.sub(r"[\s\u00a0]+", " ", page) for page in pdf_pages(reader.stream.getvalue())]


def bookmarks(outline: list[object], level: int = 0) -> Iterator[tuple[int, Destination]]:
    for entry in outline:
        if isinstance(entry, list):
            yield from bookmarks(entry, level + 1)
        else:
            assert isinstance(entry, Destination)
            yield level, entry


def fonts_of(reader: PdfReader) -> dict[str, DictionaryObject]:
    """Every font that a page or a form in it names."""
    found: dict[str, DictionaryObject] = {}
    for page in reader.pages:
        for reference in page["/Resources"]["/Font"].values():
            font = reference.get_object() if isinstance(reference, IndirectObject) else reference
            found[font["/BaseFont"]] = font
    return found


def drawn(*blocks: object) -> PdfReader:
    return PdfReader(io.BytesIO(pdf(bare_document(*blocks), ENGLISH, BundledRuler(), reproducible=True)))


@pytest.mark.slow
def test_the_same_project_gives_the_same_bytes(article: bytes) -> None:
    again = report(decode(sample_bytes("article"), "article"), translator=ENGLISH, reproducible=True)

    assert again == article


@pytest.mark.every_case
def test_a_reproducible_file_carries_the_document_s_own_date(reader: PdfReader) -> None:
    assert str(reader.metadata["/CreationDate"]).startswith("D:20101215")


@pytest.mark.every_case
def test_the_file_s_properties(reader: PdfReader) -> None:
    assert reader.metadata.title == "Hyper-V cluster over two sites"
    assert reader.metadata.subject == "High-level design"
    assert "quorum" in str(reader.metadata["/Keywords"])
    assert reader.trailer["/Root"]["/Lang"] == "en"


@pytest.mark.every_case
def test_only_embedded_fonts_are_named(reader: PdfReader) -> None:
    fonts = fonts_of(reader)

    assert all("IBMPlex" in name for name in fonts)
    for font in fonts.values():
        descriptor = font["/FontDescriptor"].get_object()
        assert "/FontFile2" in descriptor
        assert "/ToUnicode" in font


def test_bookmarks_lead_to_the_pages_where_the_headings_stand(reader: PdfReader) -> None:
    texts = page_texts(reader)
    entries = list(bookmarks(reader.outline))

    assert len(entries) > 12
    for _, entry in entries[1:]:
        title = re.sub(r"[\s\u00a0]+", " ", str(entry.title))
        assert title in texts[reader.get_destination_page_number(entry)]


@pytest.mark.slow
@pytest.mark.parametrize("also", [(), optional_chapters(Profile.HLD)])
def test_the_summary_is_on_page_three(also: tuple[Chapter, ...]) -> None:
    texts = page_texts(PdfReader(io.BytesIO(report(sample_project("article"), translator=ENGLISH, also=also))))

    assert "Document control" in texts[1]
    assert "Contents" in texts[1]
    assert "Decision requested" in texts[2]


def test_the_contents_name_the_true_pages(reader: PdfReader) -> None:
    texts = page_texts(reader)
    contents = next(text for text in texts if "Contents" in text and "Summary" in text)
    entries = [(entry.title, reader.get_destination_page_number(entry)) for _, entry in bookmarks(reader.outline)]

    for title, page in entries:
        found = re.match(r"(\d+) (.+)", str(title))
        if found and "." not in found[1]:
            name = re.escape(re.sub(r"[\s\u00a0]+", " ", found[2]))
            assert re.search(rf"\b{found[1]} {name} {page + 1}\b", contents), title


def test_every_page_shows_its_number_and_the_fingerprint(reader: PdfReader) -> None:
    texts = page_texts(reader)
    total = len(texts)

    for number, text in enumerate(texts[1:], start=2):
        assert f"page {number} of {total}" in text
        assert re.search(r"Geocluster Designer \S+ · [0-9a-f]{12}", text)


def test_the_text_of_the_pictures_can_be_searched(reader: PdfReader) -> None:
    options = " ".join(page_texts(reader)[2:]).partition("Options considered")[2].partition("Architecture")[0]

    assert options.count("Primary site") >= 3


@pytest.mark.slow
def test_czech_text_comes_back_as_it_was_typed() -> None:
    project = small(title=CZECH, customer="Žďár nad Sázavou", summary=CZECH, author="Ondřej Výšek")

    text = pdf_text(report(project, translator=ENGLISH, reproducible=True))

    assert text.count(CZECH) >= 3
    assert "Žďár nad Sázavou" in text


@pytest.mark.slow
def test_the_language_of_the_document_is_that_of_its_translator() -> None:
    catalogue = 'msgid ""\nmsgstr "Content-Type: text/plain; charset=UTF-8\\n"\n\nmsgid "Contents"\nmsgstr "Obsah"\n'
    czech = Translator("cs", catalogue.encode())

    data = report(small(), translator=czech, reproducible=True)

    assert "Obsah" in pdf_text(data)
    assert PdfReader(io.BytesIO(data)).trailer["/Root"]["/Lang"] == "cs"


@pytest.mark.release
def test_texts_of_any_length_and_sign_are_set() -> None:
    """The longest texts the model takes, signs that mean something to the page, and characters no font has."""
    design = build(Blueprint(1, 1, vms=2))
    design = design.evolve(
        nodes=tuple(node.evolve(name="<b>&" + "漢" * 116) for node in design.nodes),
        vms=tuple(vm.evolve(name="x" * 120) for vm in design.vms),
        description="popis " * 1300,
    )
    details = DocumentDetails(
        title="T" * 200,
        customer="C " * 100,
        summary="a <i>b</i> &amp; c " * 400,
        classification="K" * 80,
        date="2020-02-31",
        revisions=(Revision(version="1" * 40, date="2020-13-45", author="a" * 120, change="c " * 2000),),
    )
    risk = RegisterEntry(id="r-1", kind=RegisterKind.RISK, text="t " * 2000, mitigation="m" * 4000)
    project = Project(designs=(design, design.evolve(id="b", label="L" * 120)), document=details, registers=(risk,))

    for profile in Profile:
        data = report(project, profile=profile, translator=ENGLISH, reproducible=True)
        assert len(PdfReader(io.BytesIO(data)).pages) > 10


@pytest.mark.every_case
def test_a_design_with_nothing_in_it_is_written() -> None:
    data = report(Project(designs=(Design(id="a", label="A"),)), translator=ENGLISH, reproducible=True)

    assert "Summary" in page_texts(PdfReader(io.BytesIO(data)))[2]


@pytest.mark.every_case
def test_the_head_of_a_long_table_stands_on_every_page() -> None:
    rows = tuple((f"row {number}", "text") for number in range(120))
    table = Table("Long", (Column("Head of it"), Column("Other")), rows)

    reader = drawn(Section("One", (table,)))

    with_rows = [text for text in page_texts(reader) if "row " in text]
    assert len(with_rows) >= 3
    assert all("Head of it" in text for text in with_rows)


@pytest.mark.every_case
def test_no_row_goes_to_the_next_page_alone() -> None:
    for count in range(36, 42):
        rows = tuple((f"row {number}.",) for number in range(count))

        texts = page_texts(drawn(Section("One", (Table("Long", (Column("Head"),), rows),))))

        assert all(len(re.findall(r"row \d+\.", text)) != 1 for text in texts)


@pytest.mark.slow
def test_the_note_of_a_table_never_leaves_its_last_rows() -> None:
    for count in range(36, 42):
        rows = tuple((f"row {number}.",) for number in range(count))
        table = Table("Long", (Column("Head"),), rows, note="a word about the rows")

        texts = page_texts(drawn(Section("One", (table,))))

        with_note = next(text for text in texts if "a word about the rows" in text)
        assert len(re.findall(r"row \d+\.", with_note)) >= 2


@pytest.mark.slow
def test_the_last_page_before_a_turned_one_never_holds_just_a_few_lines() -> None:
    """Such a page comes up in every stretch of some forty lines, whatever stands there."""
    turned = Landscape((Section("Turned", (Paragraph("x"),)),))
    for count in range(76, 90, 2):
        lines = tuple((f"row {number}.",) for number in range(count))

        texts = page_texts(drawn(Section("One", (Table("Long", (Column("Head"),), lines),)), turned))

        held = [len(re.findall(r"row \d+\.", text)) for text in texts]
        assert min(rows for rows in held if rows) >= 8


@pytest.mark.every_case
def test_no_fact_stands_on_a_page_alone() -> None:
    facts = Facts(tuple((f"name {number}.", "value") for number in range(3)))
    for count in range(14, 20):
        filler = tuple(Paragraph("word " * 30) for _ in range(count))

        texts = page_texts(drawn(Section("One", (*filler, facts))))

        assert all(len(re.findall(r"name \d+\.", text)) in {0, 3} for text in texts)


def test_the_contents_list_no_tables_and_a_caption_has_a_number_only_if_its_table_does() -> None:
    tables = [Table(caption, (Column("x"),), (("y",),), number=n) for caption, n in (("First", 0), ("Second", 2))]

    pages = page_texts(drawn(Section("Contents", (TableOfContents(), PageBreak()), plain=True), Section("One", tables)))

    assert "First" not in pages[1]
    assert "First" in pages[2]
    assert re.findall(r"Table \d \w+", pages[2]) == ["Table 2 Second"]


def test_the_mark_of_assumed_figures_is_explained_once_on_each_page_that_has_one() -> None:
    table = Table("", (Column("x"),), ((Cell("1 s", origin=FigureOrigin.ASSUMED),),))

    pages = page_texts(drawn(table, table, PageBreak(), Paragraph("plain"), PageBreak(), table))

    assert [page.count("† Assumption") for page in pages[1:]] == [1, 0, 1]


def _figure(height: float, text_size: float, number: int = 1) -> Figure:
    label = Text(Point(10, 30), "drawn", 30, text_size)
    return Figure(Scene((placed("box", (label,), Rect(0, 0, 300, height), 0),)), "Tall", "Tall", number=number)


@pytest.mark.parametrize(("text_size", "page"), [(12, 1), (7, 2)])
def test_a_figure_shrinks_while_it_is_legible_and_else_lets_the_text_go_first(text_size: float, page: int) -> None:
    """15 paragraphs of 20 points leave 394, so a figure of 450 must shrink to about 0.8."""
    before, after = ([Paragraph(word)] * count for word, count in (("before", 15), ("after", 12)))

    pages = page_texts(drawn(*before, _figure(450, text_size), *after))

    assert "Figure 1 Tall" in pages[page]
    assert pages[page].count("drawn") == 1
    assert ("after" in pages[1]) is (page == 2)
    assert sum(text.count("after") for text in pages) == 12


def test_what_fits_neither_before_nor_below_a_waiting_figure_takes_the_page_after_it() -> None:
    frame = StoryFrame(0, _figure(300, 7).scene, "A frame", "", (), "")
    frames = Storyboard("Frames", "Frames", (frame,) * 3)

    pages = page_texts(drawn(*[Paragraph("before")] * 24, _figure(600, 7), frames, Paragraph("end")))

    assert "Figure 1 Tall" in pages[2]
    assert "A frame" in pages[3]


@pytest.mark.parametrize(("rows", "line_count", "height"), [(1, 12, 560), (6, 14, 560), (6, 14, 600)])
def test_a_table_that_follows_a_waiting_figure_keeps_its_caption(rows: int, line_count: int, height: float) -> None:
    table = Table("Caption", (Column("A"),), (("row\nb\nc\nd\ne\nf\ng\nh",),) * rows, number=1)
    lines = [Paragraph("text")] * line_count

    pages = page_texts(drawn(*[Paragraph("before")] * 18, _figure(height, 7), *lines, table, *lines))

    assert "row" in next(text for text in pages if "Table 1" in text)


@pytest.mark.parametrize("height", [200, 400, 550])
def test_a_chapter_that_opens_with_a_sentence_and_a_figure_begins_on_the_figure_s_page(height: float) -> None:
    chapter = Section("Architecture", (Paragraph("A sentence."), _figure(height, 7), Paragraph("end")))

    pages = page_texts(drawn(*[Paragraph("before")] * 24, chapter))

    assert "Figure 1" in next(text for text in pages if "1 Architecture" in text)


@pytest.mark.parametrize("lines", range(24, 29))
def test_a_chapter_that_opens_with_a_sentence_and_a_table_begins_on_the_table_s_page(lines: int) -> None:
    """After fewer lines, that would leave a third of the page empty."""
    table = Table("Phases", (Column("A"),), (("row\nb\nc\nd\ne",),) * 8, number=1)
    chapter = Section("Implementation", (Paragraph("A sentence."), table))

    pages = page_texts(drawn(*[Paragraph("before")] * lines, chapter))

    assert "Table 1" in next(text for text in pages if "1 Implementation" in text)


def test_a_chapter_begins_before_its_opening_figure_rather_than_leave_half_a_page_empty() -> None:
    chapter = Section("Networks", (Paragraph("A sentence."), _figure(500, 7), *[Paragraph("after")] * 20))

    pages = page_texts(drawn(*[Paragraph("before")] * 15, chapter))

    assert "1 Networks A sentence. after" in pages[1]
    assert "Figure 1" in pages[2]


def test_the_next_chapter_does_not_overtake_a_figure() -> None:
    first = Section("Storage", (*[Paragraph("before")] * 12, _figure(550, 7)))

    text = " ".join(page_texts(drawn(first, Section("Networks", (Paragraph("after"),) * 3))))

    assert text.index("Figure 1") < text.index("Networks")


def test_a_whole_table_is_split_rather_than_leave_a_large_gap_and_its_pictures_are_not_repeated() -> None:
    table = Table("Long", (Column("Head"),), (("row",),) * 24, whole=True, pictures=(_figure(60, 7).scene,))

    _, first, second = page_texts(drawn(*[Paragraph("before")] * 18, table))

    assert "drawn Head row" in first
    assert "Head row" in second
    assert "drawn" not in second


def test_the_page_before_a_gap_takes_a_share_of_it() -> None:
    """Left alone, the third page would be half empty before the figure's chapter."""
    chapter = Section("Networks", (_figure(500, 7), Paragraph("end")))

    pages = printed_pages(drawn(*[Paragraph("before")] * 52, chapter).stream.getvalue())

    assert [page.empty_share < 1 / 3 for page in pages[1:-1]] == [True, True]


def test_a_figure_that_ends_its_chapter_on_a_new_page_takes_some_text_along() -> None:
    first = Section("Options", (*[Paragraph("before")] * 27, _figure(150, 6.5)))

    pages = page_texts(drawn(first, Section("Design", (Paragraph("after"),) * 12)))

    assert "before drawn Figure 1" in pages[2]


@pytest.mark.parametrize("lines", [27, 28, 29])
def test_a_caption_stays_with_the_tall_first_rows_of_its_table(lines: int) -> None:
    table = Table("Tall", (Column("A"),), (("row\nb\nc\nd\ne",),) * 5, number=1)

    pages = page_texts(drawn(*[Paragraph("before")] * lines, table))

    assert "row" in next(text for text in pages if "Table 1" in text)


def test_figures_that_wait_for_the_next_page_keep_their_order() -> None:
    blocks = (*[Paragraph("before")] * 15, _figure(450, 7), Paragraph("between"), _figure(60, 7, 2), Paragraph("end"))

    assert re.findall(r"Figure \d", " ".join(page_texts(drawn(*blocks)))) == ["Figure 1", "Figure 2"]


@pytest.mark.slow
def test_no_point_of_a_list_stands_on_a_page_alone() -> None:
    for count in range(28, 48):
        points = Bullets(tuple(f"point {number}." for number in range(count)))

        texts = page_texts(drawn(Section("One", (Paragraph("What follows:"), points))))

        assert all(len(re.findall(r"point \d+\.", text)) != 1 for text in texts)


@pytest.mark.every_case
def test_a_heading_stands_on_a_page_with_the_first_one_below_it() -> None:
    inner = Section("Inner", (Table("Table", (Column("Head"),), tuple((f"cell {n}",) for n in range(10))),))
    for count in range(8, 17):
        filler = tuple(Paragraph("word " * 30) for _ in range(count))

        texts = page_texts(drawn(Section("Before", filler), Section("Outer", (Paragraph("A word."), inner))))

        assert "2.1 Inner" in next(text for text in texts if "2 Outer" in text)


def test_turned_parts_that_follow_each_other_share_a_page_and_leave_none_empty() -> None:
    parts = [Landscape((Section(name, (Paragraph(f"text of {name}"),)),)) for name in ("one", "two")]

    reader = drawn(
        Section("front", (TableOfContents(), PageBreak()), plain=True), *parts, Section("after", (Paragraph("x"),))
    )

    texts = page_texts(reader)
    assert len(texts) == 4
    assert "text of one" in texts[2]
    assert "text of two" in texts[2]
    assert reader.pages[2].mediabox.width > reader.pages[2].mediabox.height
    assert reader.pages[3].mediabox.width < reader.pages[3].mediabox.height


@pytest.mark.slow
def test_a_table_that_fills_its_page_leaves_no_empty_one_behind() -> None:
    for count in range(20, 30):
        rows = tuple((f"row {number}",) for number in range(count))
        part = Landscape((Section("One", (Table("Long", (Column("Head"),), rows),)),))

        texts = page_texts(drawn(Section("Front", ()), part, Section("Two", (Paragraph("after"),))))

        assert all("row " in text or "after" in text for text in texts[2:])


@pytest.mark.every_case
def test_a_heading_never_stands_alone_at_the_foot_of_a_page() -> None:
    filler = [Paragraph("word " * 30) for _ in range(17)]
    table = Table("Table", (Column("Head"),), tuple((f"cell {number}",) for number in range(10)))

    for count in range(8, 17):
        reader = drawn(Section("Before", tuple(filler[:count])), Section("Heading of interest", (table,)))
        page = next(text for text in page_texts(reader) if "2 Heading of interest" in text)
        assert "cell 0" in page


def test_a_section_that_begins_with_a_short_table_stays_on_a_page_with_room() -> None:
    table = Table("Short", (Column("Head"),), (("cell of it",),))

    texts = page_texts(drawn(Section("Before", (Paragraph("a line"),)), Section("After", (table,))))

    page = next(text for text in texts if "a line" in text)
    assert "2 After" in page
    assert "cell of it" in page


@pytest.mark.slow
def test_the_share_done_is_reported_in_order() -> None:
    reported: list[float] = []

    report(small(), translator=ENGLISH, progress=reported.append)

    assert reported == sorted(reported)
    assert reported[-1] == 1
    assert max(after - before for before, after in pairwise(reported)) < 0.3  # no long silence while pages are set


@pytest.mark.slow
def test_each_cell_is_broken_into_lines_once_and_drawn_once(monkeypatch: pytest.MonkeyPatch) -> None:
    calls: Counter[tuple[str, str]] = Counter()

    def count(name: str) -> None:
        method = getattr(PdfParagraph, name)

        def counted(paragraph: PdfParagraph, *arguments: object) -> object:
            calls[name, paragraph.text] += 1
            return method(paragraph, *arguments)

        monkeypatch.setattr(PdfParagraph, name, counted)

    count("breakLines")
    count("draw")
    rows = tuple((f"cell {number}" + " of two lines" * 12, "same") for number in range(200))

    assert len(drawn(Section("One", (Table("Long", (Column("Head"), Column("Value")), rows),))).pages) > 4
    assert {calls[name, text] for name in ("breakLines", "draw") for text, _ in rows} == {1}
    assert (calls["breakLines", "same"], calls["draw", "same"]) == (1, 200)


@pytest.mark.every_case
def test_a_second_page_of_contents_never_holds_just_a_few_lines() -> None:
    """46 lines are tightened, 56 fit in two columns, and 110 need a second page."""
    assert "Part" not in _second_page_of_contents(46)
    assert "Part" not in _second_page_of_contents(56)
    assert len(re.findall(r"Part \d+", _second_page_of_contents(110))) > 5


def _second_page_of_contents(parts: int) -> str:
    """What stands between the contents' first page and the first part; nothing when one page is enough."""
    front = Section("Contents", (TableOfContents(), PageBreak()), plain=True)
    body = [Section(f"Part {number}", (Paragraph("text of it"),)) for number in range(parts)]
    pages = page_texts(drawn(front, *body))
    return pages[2] if "text of it" not in pages[2] else ""


def test_a_figure_beside_marked_ones_stays_on_one_line() -> None:
    """A figure without the sign leaves the sign's room free, and the column must be wide enough for that as well."""
    figure = "304.44\u00a0s"
    rows = (("a", Cell("0.50\u00a0s", origin=FigureOrigin.ASSUMED), "word " * 40), ("b", Cell(figure), "word " * 40))
    columns = (Column("#"), Column("Time", Align.RIGHT), Column("Why", share=4))

    lines = pdf_pages(pdf(bare_document(Table("T", columns, rows)), ENGLISH, BundledRuler()))[1].splitlines()

    assert any("304.44 s" in line.replace("\u00a0", " ") for line in lines)


@pytest.mark.slow
def test_the_total_is_right_where_a_last_page_without_a_heading_is_saved() -> None:
    for count in range(31, 38):
        texts = page_texts(drawn(Section("Only", tuple(Paragraph("word") for _ in range(count)))))

        assert f"page {len(texts)} of {len(texts)}" in texts[-1], count
