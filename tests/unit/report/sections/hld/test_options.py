"""The options chapter of the high-level design."""

import re
from copy import replace

import pytest

from designer.assessment.effects import FailureKind
from designer.base.texts import ENGLISH
from designer.drawing.diagram.sketch import variant_sketch
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.graphics.marks import texts_of
from designer.drawing.graphics.ruler import BundledRuler
from designer.infrastructure.backup.restore import estimate_text
from designer.model.requirements import Tier
from designer.planning.blueprint import Blueprint, build
from designer.report.content import Figure, GroupRow, Table, Tone
from designer.report.profile import Profile
from designer.report.sections.comparison import criteria_section
from designer.report.sections.hld.options import options_chapter
from designer.report.sections.story.advice import ClientAdvice
from designer.report.sections.story.option_rows import option_rows
from designer.report.slides.options import options_slide
from designer.report.slides.typesetter import SlideTypesetter
from designer.report.slides.wording import SlideWording
from tests.support.documents import assemble, pdf
from tests.support.evidence import evidence_of
from tests.support.plain_texts import pdf_pages
from tests.support.restores import two_tiers
from tests.support.shipped import gathered
from tests.support.tiers import tiered


def chapter_of(*shapes, **choice):
    evidence = evidence_of(*(build(Blueprint(*shape, vms=2)) for shape in shapes), **choice)
    return evidence, options_chapter(evidence)


def only(kind, chapter):
    return [block for block in chapter.blocks if isinstance(block, kind)]


def cells_by_title(table):
    return {str(title.text): cells for title, *cells in (row for row in table.rows if isinstance(row, tuple))}


@pytest.mark.every_case
def test_the_chosen_variant_comes_first_and_is_the_base_of_every_cost():
    evidence, chapter = chapter_of((1, 1), (2, 1), (2, 2), recommended="two-plus-two")
    (table,), (chart,) = only(Table, chapter), only(Figure, chapter)
    smallest, middle, chosen = (variant.assessment.total.amount for variant in evidence.designs)
    savings = [round(100 * (1 - amount / chosen)) for amount in (smallest, middle)]

    base, *others = cells_by_title(table)["Cost over 5 years (estimated)"]

    assert [str(column.title) for column in table.columns[1:]] == ["2+2 (recommended)", "1+1", "2+1"]
    assert [cell.highlighted for cell in (base, *others)] == [True, False, False]
    assert [str(cell.text) for cell in others] == [f"about {saving}\u00a0% less" for saving in savings]
    drawn = [text.text for text, _ in texts_of(chart.scene.marks)]
    assert [text for text in drawn if re.fullmatch(r"\d\+\d", text)] == ["2+2", "1+1", "2+1"]
    assert {f"{100 - saving}\u00a0%" for saving in (0, *savings)} <= set(drawn)


@pytest.mark.every_case
def test_the_rows_are_those_of_compare_and_every_cell_says_what_happens():
    """The sample's 1+1 cannot restart a VM on site. All three variants have enough disk space."""
    (table,) = only(Table, options_chapter(gathered("three-variants")))
    rows = cells_by_title(table)

    assert [cell.tone for cell in rows["A server fails"]] == [Tone.GOOD, Tone.BAD, Tone.GOOD]
    assert {"A site is lost", "A site is lost, then a server"} <= rows.keys()
    assert ["replication stops" in str(cell.note) for cell in rows["A server is patched"]] == [True, True, False]
    assert all(re.search(r"\w", str(cell.text)) for cells in rows.values() for cell in cells)
    assert "Space used on the fullest volume" not in rows


@pytest.mark.every_case
def test_rows_that_are_alike_end_the_table_and_are_printed_once():
    """All three variants of the sample fail over automatically, and have the same backup."""
    (table,) = only(Table, options_chapter(gathered("three-variants")))
    (start,) = (place for place, row in enumerate(table.rows) if isinstance(row, GroupRow))
    differing, shared = table.rows[:start], table.rows[start + 1 :]

    assert {len(row) for row in differing} == {4}
    assert {"A site is lost", "Ransomware"} <= {str(title.text) for title, _ in shared}
    assert not any(cell.highlighted for _, cell in shared)


@pytest.mark.every_case
def test_a_cell_has_its_figures_on_a_line_below_its_words():
    evidence = gathered("three-variants")
    document = replace(assemble(evidence, Profile.HLD, ""), blocks=(options_chapter(evidence),))

    lines = "\n".join(pdf_pages(pdf(document, ENGLISH, BundledRuler()))).splitlines()

    (shared,) = (place for place, line in enumerate(lines) if line.endswith("VMs fail over to the other site"))
    assert lines[shared + 1].startswith("automatically, in 2.7")


@pytest.mark.every_case
def test_the_detailed_comparison_and_the_slide_repeat_the_results_of_the_options():
    evidence = gathered("three-variants")
    advice = ClientAdvice(evidence)
    options = cells_by_title(only(Table, options_chapter(evidence))[0])
    detailed = cells_by_title(only(Table, criteria_section(evidence))[0])
    slide = options_slide(advice, SlideWording(advice), SlideTypesetter(ENGLISH, BundledRuler())).parts[0]
    on_slide = {title.text: cells for title, *cells in slide.rows}

    assert "Space used on the fullest volume" in detailed
    for title in ("A server fails", "A site is lost"):
        for cell, shown in zip(options[title], on_slide[title], strict=True):
            assert shown.text.split()[1:] == str(cell.text).split()
            assert shown.note.split() == str(cell.note).split()
    assert detailed["A server fails"] == [replace(cell, highlighted=False) for cell in options["A server fails"]]
    (shared,) = options["A site is lost"]
    assert [(cell.text, cell.tone) for cell in detailed["A site is lost"]] == 3 * [(shared.text, shared.tone)]
    assert [cell.text[0] for cell in on_slide["A server fails"]] == ["✓", "×", "✓"]


@pytest.mark.slow
def test_five_variants_take_two_tables_that_both_begin_with_the_chosen_one():
    _, chapter = chapter_of((1, 1), (2, 1), (2, 2), (3, 1), (3, 2), recommended="two-plus-two")

    titles = [[str(column.title).split()[0] for column in table.columns[1:]] for table in only(Table, chapter)]

    assert titles == [["2+2", "1+1", "2+1"], ["2+2", "3+1", "3+2"]]


@pytest.mark.every_case
def test_a_single_variant_has_no_options():
    assert chapter_of((1, 1))[1] is None


@pytest.mark.slow
def test_a_lost_single_site_is_restored_without_the_tier_that_the_note_leaves_out():
    design = tiered(two_tiers(), (Tier(name="Test", from_backup=True, after_others=True), slice(1, 2)))
    evidence = evidence_of(design)
    variant = evidence.chosen.assessment
    first, test = variant.singles.worst_case(FailureKind.SITE).restore.tiers

    (row,) = (row for row in option_rows(evidence, (variant,)) if str(row.title) == "A site is lost")

    assert first.least_s < test.least_s / 2
    assert str(estimate_text(first.least_s)) in str(row.cells[0].note)


@pytest.mark.parametrize(("count", "shown"), [(3, "S3"), (8, "S8"), (12, "12\u00a0×")])
def test_a_sketch_names_its_nodes_or_counts_them(count, shown):
    scene = variant_sketch(build(Blueprint(count, count, vms=1)), Lettering(BundledRuler(), ENGLISH))

    labels = [label for label, _ in texts_of(scene.marks)]
    assert shown in {label.text for label in labels}
    assert min(label.size for label in labels) >= 7


@pytest.mark.every_case
def test_a_variant_without_vms_leaves_the_cost_chart_in_place():
    evidence = evidence_of(build(Blueprint(1, 1, vms=2)), build(Blueprint(2, 1, vms=0)))

    (figure,) = only(Figure, options_chapter(evidence))

    assert str(figure.caption).startswith("Where the money goes")


@pytest.mark.slow
def test_four_miniatures_break_no_word_of_a_site():
    (table,) = only(Table, chapter_of((1, 1), (2, 1), (2, 2), (3, 2))[1])

    assert len(table.pictures) == 4
    assert all(any(text.text.startswith("Secondary") for text, _ in texts_of(scene.marks)) for scene in table.pictures)
