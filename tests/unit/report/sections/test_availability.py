"""The section on availability says what the command line says, for every variant, and marks where figures come from."""

import pytest

from designer.analysis.availability.texts import minutes_text
from designer.assets.reliability import reliability
from designer.base.texts import ENGLISH
from designer.drawing.graphics.ruler import BundledRuler
from designer.editing.commands.reliability import SetPartFigures
from designer.model.project import Project
from designer.model.project_data.reliability import PartKind, TypedFigures
from designer.planning.blueprint import Blueprint, build
from designer.report.content import Cell, Section, Table
from designer.report.evidence import Evidence
from designer.report.sections.availability import availability_section
from tests.support.documents import gather
from tests.support.evidence import evidence_of
from tests.support.shipped import gathered
from tests.support.whole_runs import assess


@pytest.fixture(scope="module")
def evidence() -> Evidence:
    return gathered("quorum")


@pytest.fixture(scope="module")
def section(evidence: Evidence) -> Section:
    return availability_section(evidence, with_figures=True)


def tables(section: Section) -> dict[str, Table]:
    return {str(block.caption): block for block in section.blocks if isinstance(block, Table)}


def texts(row) -> list[str]:
    return [str(cell.text if isinstance(cell, Cell) else cell) for cell in row]


@pytest.mark.slow
def test_minutes_of_every_variant_stand_by_class_and_together(evidence, section):
    table = tables(section)["Annual downtime per VM"]
    rows = {line[0]: line[1:] for line in map(texts, table.rows)}

    assert [str(column.title) for column in table.columns[1:]] == [design.design.label for design in evidence.designs]
    for at, one in enumerate(evidence.designs):
        minutes = assess(one.design, reliability()).solution.minutes
        assert rows["Total"][at] == str(minutes_text(minutes.total))
        assert rows["manual recovery"][at] == str(minutes_text(minutes.manual))


@pytest.mark.every_case
def test_every_figure_of_a_part_says_where_it_is_from(section):
    rows = [texts(row) for row in tables(section)["Component reliability data"].rows]

    assert {row[3] for row in rows} == {"field study", "vendor's claim", "estimate"}
    assert ["storage array", "438,000\u00a0h\n43,800–4,380,000\u00a0h"] in [row[:2] for row in rows]
    assert "cloud witness" not in {row[0] for row in rows}  # no variant has one


@pytest.mark.slow
def test_typed_figures_are_marked_on_paper():
    typed = TypedFigures(kind=PartKind.ARRAY, element="array-p", mttf_h=(1e4, 2e4, 4e4), mttr_h=(1.0, 2.0, 4.0))
    project = SetPartFigures(typed).apply(Project(designs=(build(Blueprint(1, 1)),)))
    section = availability_section(gather(project, ENGLISH, BundledRuler()), with_figures=True)
    costly, figures = (
        [texts(row) for row in tables(section)[caption].rows]
        for caption in ("Components that contribute most downtime", "Component reliability data")
    )

    assert ["20,000\u00a0h", "2\u00a0h", "entered, estimate"] in [row[1:4] for row in costly]
    assert [row[3] for row in figures if row[0].startswith("storage array")] == ["vendor's claim", "entered, estimate"]


@pytest.mark.every_case
def test_the_parts_that_cost_most_come_first(section):
    rows = [texts(row) for row in tables(section)["Components that contribute most downtime"].rows]

    assert 1 < len(rows) <= 10
    assert rows[0][0].startswith(("operating system of", "outage of"))


@pytest.mark.every_case
def test_double_failures_are_left_to_the_table_of_risks(section):
    """With a witness, no single failure needs an administrator."""
    assert "Failures that require a repair or manual intervention" not in tables(section)


@pytest.mark.every_case
def test_the_short_form_leaves_the_figures_out(evidence):
    found = availability_section(evidence, with_figures=False)

    assert "Component reliability data" not in tables(found)


@pytest.mark.every_case
def test_without_vms_there_is_no_section():
    empty = evidence_of(build(Blueprint(1, 1, vms=0)))

    assert availability_section(empty, with_figures=True) is None
