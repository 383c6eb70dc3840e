"""A person's own figures of reliability: typed, replaced, taken back, and refused where they are nonsense."""

import pytest
from pydantic import ValidationError

from designer.base.errors import IntegrityBroken
from designer.editing.commands.reliability import ResetAssumption, ResetPartFigures, SetAssumption, SetPartFigures
from designer.editing.undo.session import Session
from designer.model.project import Project
from designer.model.project_data.reliability import AssumptionKind, PartKind, TypedAssumption, TypedFigures
from tests.support.builders import two_plus_one
from tests.support.refusals import refused_with

PROJECT = Project(designs=(two_plus_one(),))


def figures(base_h=10_000.0, repair_h=8.0, element=None):
    return TypedFigures(
        kind=PartKind.SERVER,
        element=element,
        mttf_h=(base_h / 2, base_h, base_h * 2),
        mttr_h=(repair_h / 2, repair_h, repair_h * 2),
    )


def test_figures_typed_again_replace_those_before():
    project = SetPartFigures(figures()).apply(PROJECT)
    project = SetPartFigures(figures(20_000.0)).apply(project)

    assert project.reliability.parts == (figures(20_000.0),)


def test_an_element_has_figures_of_its_own_beside_those_of_its_kind():
    project = SetPartFigures(figures()).apply(PROJECT)
    project = SetPartFigures(figures(500.0, element="p1")).apply(project)

    assert len(project.reliability.parts) == 2
    assert ResetPartFigures(PartKind.SERVER, "p1").apply(project).reliability.parts == (figures(),)


def test_reset_gives_the_project_as_it_was_and_nothing_where_nothing_was_typed():
    assumption = TypedAssumption(kind=AssumptionKind.COVERAGE, value=(0.5, 0.6, 0.7))
    project = SetAssumption(assumption).apply(SetPartFigures(figures()).apply(PROJECT))
    project = ResetAssumption(AssumptionKind.COVERAGE).apply(ResetPartFigures(PartKind.SERVER).apply(project))

    assert project == PROJECT
    assert ResetPartFigures(PartKind.ARRAY).apply(PROJECT) is PROJECT
    assert ResetAssumption(AssumptionKind.PATCHING).apply(PROJECT) is PROJECT


def test_trying_values_is_one_step_back():
    session = Session(PROJECT)
    for hours in (9_000.0, 8_000.0, 7_000.0):
        session.run(SetPartFigures(figures(hours)))
    session.undo()

    assert session.project == PROJECT


def test_an_element_that_no_variant_has_is_refused():
    with refused_with("element-unknown"):
        SetPartFigures(figures(element="nobody")).apply(PROJECT)


@pytest.mark.parametrize(
    ("mttf", "mttr", "code"),
    [
        ((100.0, 50.0, 200.0), (1.0, 2.0, 3.0), "figures-unordered"),
        ((100.0, 150.0, 200.0), (1.0, 4.0, 3.0), "figures-unordered"),
        ((10.0, 20.0, 30.0), (10.0, 20.0, 30.0), "repair-too-long"),
    ],
)
def test_figures_that_contradict_themselves_cannot_be_made(mttf, mttr, code):
    with refused_with(code, IntegrityBroken):
        TypedFigures(kind=PartKind.SERVER, mttf_h=mttf, mttr_h=mttr)


@pytest.mark.parametrize("hours", [0.0, -1.0, float("nan"), float("inf")])
def test_hours_are_above_zero_and_finite(hours):
    with pytest.raises(ValidationError):
        TypedFigures(kind=PartKind.SERVER, mttf_h=(hours, hours, hours), mttr_h=(1.0, 1.0, 1.0))


def test_a_share_is_at_most_one():
    with pytest.raises(IntegrityBroken):
        TypedAssumption(kind=AssumptionKind.COMMON_SWITCH, value=(0.0, 0.5, 1.5))
