"""The options chapter of the high-level design."""

import re

import pytest

from designer.assessment.effects import FailureKind
from designer.base.texts import ENGLISH
from designer.base.units import duration_text
from designer.drawing.diagram.sketch import variant_sketch
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.graphics.marks import texts_of
from designer.drawing.graphics.ruler import BundledRuler
from designer.film.joint.courses import estimated_courses, joint_courses
from designer.film.joint.deciding import deciding_event
from designer.film.joint.events import joint_failure
from designer.infrastructure.backup.restore import estimate_text
from designer.model.project import Project
from designer.model.requirements import Tier
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.report.content import Figure, Table, texts_in
from designer.report.sections.comparison import failure_chart
from designer.report.sections.hld.options import options_chapter
from designer.report.sections.story.option_rows import option_rows
from tests.support.documents import gather
from tests.support.restores import two_tiers
from tests.support.shipped import gathered
from tests.support.tiers import tiered


def chapter_of(*shapes, **choice):
    project = Project(designs=tuple(build(Blueprint(*shape, vms=2)) for shape in shapes), **choice)
    evidence = gather(project, ENGLISH, BundledRuler())
    return evidence, options_chapter(evidence)


def only(kind, chapter):
    return [block for block in chapter.blocks if isinstance(block, kind)]


def text_of(chapter):
    return "\n".join(map(ENGLISH.render, texts_in(chapter.blocks)))


@pytest.mark.every_case
def test_a_single_variant_has_no_options():
    assert chapter_of((1, 1))[1] is None


@pytest.mark.slow
def test_the_cheaper_of_two_that_miss_the_same_targets_is_not_called_closer_to_them():
    _, chapter = chapter_of((2, 1), (3, 1))

    assert str(chapter.blocks[0].text).startswith("2+1 ranks first, but does not meet every target.")


@pytest.mark.slow
def test_the_overview_says_what_compare_says():
    evidence, chapter = chapter_of((1, 1), (2, 1))
    (table,) = only(Table, chapter)
    (node,) = (row for row in table.rows if str(row[0].text) == "A server fails")

    assert [str(column.title) for column in table.columns[1:]] == ["1+1", "2+1", "Suggested: 2+1 with a witness"]
    assert [str(cell.text).split(", ")[1] for cell in node[1:3]] == ["manual", "on site"]
    assert [cell.highlighted for cell in node[1:]] == [False, True, False]
    assert str(chapter.blocks[0].text) == "2+1 comes closest to the targets."
    assert str(evidence.compared.suggestion.sentence) in text_of(chapter)
    assert str(evidence.compared.recommendation.deciding) not in text_of(chapter)
    assert "gives up" not in text_of(chapter)


@pytest.mark.slow
def test_a_lost_single_site_is_restored_without_the_tier_that_the_note_leaves_out():
    design = tiered(two_tiers(), (Tier(name="Test", from_backup=True, after_others=True), slice(1, 2)))
    evidence = gather(Project(designs=(design,)), ENGLISH, BundledRuler())
    variant = evidence.chosen.assessment
    first, test = variant.singles.worst_case(FailureKind.SITE).restore.tiers

    (row,) = (row for row in option_rows(evidence, (variant,)) if str(row.title) == "A site is lost")

    assert first.least_s < test.least_s / 2
    assert str(estimate_text(first.least_s)) in str(row.cells[0].text)


@pytest.mark.every_case
def test_a_choice_against_the_figures_says_what_it_gives_up():
    _, chapter = chapter_of((1, 1), (2, 1), recommended="one-plus-one")

    assert "What this choice gives up.\nCompared with “1+1”, “2+1” " in text_of(chapter)
    assert [str(column.title) for column in only(Table, chapter)[0].columns[1:3]] == ["1+1 (recommended)", "2+1"]


@pytest.mark.slow
def test_five_variants_and_a_suggestion_take_two_tables():
    _, chapter = chapter_of((1, 1), (2, 1), (2, 2), (3, 1), (3, 2))

    assert [len(table.columns) for table in only(Table, chapter)] == [4, 4]
    assert [len(table.pictures) for table in only(Table, chapter)] == [3, 3]


@pytest.mark.parametrize(("count", "shown"), [(3, "S3"), (8, "S8"), (12, "12\u00a0×")])
def test_a_sketch_names_its_nodes_or_counts_them(count, shown):
    scene = variant_sketch(build(Blueprint(count, count, vms=1)), Lettering(BundledRuler(), ENGLISH))

    labels = [label for label, _ in texts_of(scene.marks)]
    assert shown in {label.text for label in labels}
    assert min(label.size for label in labels) >= 7


@pytest.mark.slow
@pytest.mark.parametrize(
    ("sample", "event", "row"),
    [
        ("article", "A node fails (P1)", "A server fails"),
        ("stretch-or-replicate", "The primary site is lost", "A site is lost"),
    ],
)
def test_the_chart_shows_the_deciding_failure_with_the_times_of_the_table(sample, event, row):
    chapter = options_chapter(gathered(sample))
    (figure,) = failure_chart(gathered(sample))
    (table,) = only(Table, chapter)
    (cells,) = (cells[1:] for cells in table.rows if str(cells[0].text) == row)
    times = [found[0] for cell in cells if (found := re.search(r"[\d.]+\smin", str(cell.text)))]
    variants = gathered(sample).compared.assessments
    courses = estimated_courses([variant.design for variant in variants], deciding_event(variants)).courses

    assert str(figure.caption).startswith(f"{event}:")
    assert len(times) > 1
    assert [str(duration_text(course.settled_us)) for course in courses if course.counts[-1].running] == times


@pytest.mark.every_case
def test_the_chart_runs_no_simulation(monkeypatch):
    monkeypatch.delattr("designer.film.joint.courses.run")

    assert "VMs running" in str(next(failure_chart(chapter_of((1, 1), (2, 1))[0])).caption)


@pytest.mark.parametrize("witness", [WitnessPlace.THIRD, WitnessPlace.NONE])
@pytest.mark.parametrize("target", ["site:site-p", "site:site-s", "node:p1", "link:link-lan"])
def test_the_chart_begins_and_ends_as_the_film_does(witness, target):
    designs = [build(Blueprint(2, 2, witness, vms=4))]
    event = joint_failure(designs, target)

    (drawn,), (played,) = estimated_courses(designs, event).courses, joint_courses(designs, event).courses

    assert (drawn.counts[0].by_node, drawn.counts[-1].running) == (played.counts[0].by_node, played.counts[-1].running)
    assert (drawn.ending, drawn.tone, drawn.settled_us) == (played.ending, played.tone, played.recovery_us)


@pytest.mark.every_case
def test_one_variant_with_vms_gets_no_chart_of_a_failure():
    project = Project(designs=(build(Blueprint(1, 1, vms=2)), build(Blueprint(2, 1, vms=0))))

    (figure,) = only(Figure, options_chapter(gather(project, ENGLISH, BundledRuler())))

    assert str(figure.caption).startswith("Where the money goes")


@pytest.mark.slow
def test_four_miniatures_break_no_word_of_a_site():
    (table,) = only(Table, chapter_of((1, 1), (2, 1), (2, 2))[1])

    assert len(table.pictures) == 4  # with the suggestion
    assert all(any(text.text.startswith("Secondary") for text, _ in texts_of(scene.marks)) for scene in table.pictures)
