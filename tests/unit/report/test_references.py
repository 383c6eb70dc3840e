"""Which figures and tables get a number, and which paragraph refers to them."""

import io

import docx

from designer.base.texts import ENGLISH, msg
from designer.drawing.graphics.ruler import BundledRuler
from designer.report.chapter import Chapter
from designer.report.content import Column, Figure, Paragraph, Prose, Section, Span, Table, texts_in, walk
from designer.report.office.word.writer import word
from designer.report.references import with_references
from tests.support.content_trees import box_scene, document_of

FIGURE = Figure(box_scene(), msg("Architecture"), "")
TABLE = Table(msg("Networks"), (Column("Name"),), (("a",), ("b",)))


def referred(*blocks):
    """Return the texts that have a bracket, and the numbers of all figures and tables."""
    result = with_references(blocks, ENGLISH)
    texts = [text for text in map(ENGLISH.render, texts_in(result)) if "(" in text]
    return texts, [block.number for block in walk(result) if isinstance(block, Figure | Table)]


def test_the_paragraph_before_a_figure_refers_to_it_and_a_table_has_no_number():
    section = Section("One", (Paragraph("First."), TABLE, Paragraph("Second."), Paragraph("x", label="Aside."), FIGURE))

    assert referred(section) == (["Second (Figure 1)."], [0, 1])


def test_the_first_paragraph_refers_to_figures_that_follow_a_table():
    section = Section("One", (Paragraph("First."), Paragraph("Of the table."), TABLE, FIGURE, FIGURE))

    assert referred(section) == (["First (Figure 1, Figure 2)."], [0, 1, 2])


def test_a_figure_of_the_summary_or_without_text_uses_up_no_number():
    summary = Section("Summary", (Paragraph("Text."), FIGURE), chapter=Chapter.SUMMARY)
    later = Section("Two", (Prose((Span("See the rack:"),)), FIGURE))

    assert referred(summary, Section("One", (FIGURE,)), later) == (["See the rack: (Figure 1)"], [0, 0, 1])


def test_a_number_that_the_architect_cites_counts_all_of_its_kind():
    own = Prose((Span("Viz tabulku 2 and Figure 2."),))

    assert referred(Section("One", (TABLE, FIGURE)), Section("Two", (own, TABLE, FIGURE))) == ([], [1, 1, 2, 2])


def test_word_prints_the_same_numbers():
    blocks = with_references((Section("One", (Paragraph("First."), FIGURE, TABLE)),), ENGLISH)

    file = docx.Document(io.BytesIO(word(document_of(*blocks), ENGLISH, BundledRuler())))

    texts = {" ".join(paragraph.text.split()) for paragraph in file.paragraphs}
    assert {"First (Figure 1).", "Figure 1 Architecture", "Networks"} <= texts
