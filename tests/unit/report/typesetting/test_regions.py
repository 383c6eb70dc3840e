"""Each named block's regions cover its text on the pages, and no other."""

from copy import replace

import pypdfium2
import pytest

from designer.base.texts import ENGLISH
from designer.drawing.graphics.ruler import BundledRuler
from designer.report.appendices import LONG_ROWS, with_appendices
from designer.report.content import (
    Block,
    Bullets,
    Callout,
    Checklist,
    Column,
    Facts,
    Figure,
    KeyFigure,
    KeyFigures,
    Landscape,
    Paragraph,
    Prose,
    Section,
    Span,
    Storyboard,
    StoryFrame,
    Table,
)
from designer.report.typesetting.pdf import TypesetDocument, typeset
from tests.support.content_trees import box_scene, document_of

BEFORE, AFTER = Paragraph("Before", name="before"), Paragraph("After", name="after")
MANY = [f"w{number}" for number in range(3000)]
FRAMES = tuple(StoryFrame(0, box_scene(), f"Frame{number}", "", (), "") for number in range(3))


def pages_of(*blocks: Block) -> TypesetDocument:
    return typeset(document_of(*blocks), ENGLISH, BundledRuler(), reproducible=True, progress=None)


def words_in(pages: TypesetDocument, name: str) -> list[str]:
    words = []
    document = pypdfium2.PdfDocument(pages.data)
    for region in pages.regions:
        if region.name == name:
            box, page = region.rectangle, document[region.page]
            height = page.get_height()
            words += page.get_textpage().get_text_bounded(box.x, height - box.bottom, box.right, height - box.y).split()
    document.close()
    return words


def page_numbers(pages: TypesetDocument, name: str) -> list[int]:
    return [region.page for region in pages.regions if region.name == name]


def table_of(row_count: int) -> Table:
    rows = tuple((word,) for word in MANY[:row_count])
    return Table("Caption", (Column("Head"),), rows, note="Remark", name="table")


@pytest.mark.parametrize(
    ("block", "text"),
    [
        (Paragraph("Text", label="Label"), "Label Text"),
        (Prose((Span("Own"),)), "Own"),
        (Bullets(("A", "B", "C", "D", "E")), "– A – B – C – D – E"),
        (Checklist(("A", "B")), "A B"),
        (Callout("Title", "Text"), "Title Text"),
        (Facts((("Name", "Value"),)), "Name Value"),
        (KeyFigures((KeyFigure("42", "Label"),)), "42 Label"),
        (Figure(box_scene(), "Caption", ""), "Caption"),
        (Storyboard("Caption", "", FRAMES), "Caption Frame0 Frame1 Frame2"),
        (Section("Title", (Paragraph("Unnamed"),)), "1 Title"),
    ],
)
def test_a_block_has_one_region_around_its_text(block, text: str):
    pages = pages_of(BEFORE, replace(block, name="block"), AFTER)

    assert [region.name for region in pages.regions] == ["before", "block", "after"]
    assert words_in(pages, "block") == text.split()


@pytest.mark.every_case
@pytest.mark.parametrize(
    ("block", "words"),
    [
        (Paragraph(" ".join(MANY)), MANY),
        (Prose((Span(" ".join(MANY)),)), MANY),
        (Callout("Title", " ".join(MANY)), ["Title", *MANY]),
        (Bullets(tuple(MANY[:150])), " ".join(f"– {word}" for word in MANY[:150]).split()),
    ],
)
def test_a_block_that_is_split_has_a_region_on_each_page(block, words: list[str]):
    pages = pages_of(BEFORE, replace(block, name="block"), AFTER)

    numbers = page_numbers(pages, "block")
    assert len(numbers) == len(set(numbers)) > 1
    assert words_in(pages, "block") == words


@pytest.mark.parametrize("is_landscape", [False, True])
def test_a_long_table_has_its_caption_and_its_note_is_apart(*, is_landscape: bool):
    table = table_of(120)

    pages = pages_of(BEFORE, Landscape((table,)) if is_landscape else table, AFTER)

    assert len(page_numbers(pages, "table")) > 1
    assert [word for word in words_in(pages, "table") if word != "Head"] == ["Caption", *MANY[:120]]
    assert words_in(pages, "table/note") == ["Remark"]


def test_a_figure_that_floats_has_its_region_on_the_next_page():
    lines = [Paragraph("Line")] * 25
    scene = box_scene()
    figures = [Figure(scene, "Caption", "", scale=2.3, name=f"figure-{number}") for number in (1, 2)]

    pages = pages_of(*lines[:15], *figures, AFTER, *lines)

    assert [region.name for region in pages.regions] == ["figure-1", "after", "figure-2"]
    assert words_in(pages, "figure-2") == ["Caption"]


def test_a_summary_that_is_set_closer_keeps_its_regions():
    paragraphs = tuple(Paragraph(word, name=word) for word in MANY[:36])

    pages = pages_of(Section("Summary", paragraphs, chapter="summary"))

    assert [(region.name, region.page) for region in pages.regions] == [(word, 1) for word in MANY[:36]]


def test_a_table_in_an_appendix_is_also_found_by_its_reference():
    rows = tuple((word, word) for word in MANY[: LONG_ROWS + 1])
    table = Table("Caption", (Column("Name"), Column("Value")), rows, name="table")

    pages = pages_of(*with_appendices((Section("Chapter", (table, AFTER)),), ENGLISH.render))

    words = words_in(pages, "table")
    assert words[:4] == ["Caption:", "see", "appendix", "A."]
    assert set(MANY[: LONG_ROWS + 1]) < set(words)
    assert "After" not in words


@pytest.mark.every_case
def test_names_change_nothing_in_the_file():
    blocks = (BEFORE, table_of(120), Bullets(tuple(MANY[:90]), name="list"), Callout("Title", "Text", name="callout"))

    assert pages_of(*blocks).data == pages_of(*(replace(block, name="") for block in blocks)).data
