"""``geocluster availability`` and its neighbours count with the figures that the project holds."""

import json
from pathlib import Path

import pytest

from designer.cli.main import main
from designer.editing.commands.reliability import SetAssumption, SetPartFigures
from designer.model.project import Project
from designer.model.project_data.reliability import AssumptionKind, Grade, PartKind, TypedAssumption, TypedFigures
from designer.persistence.files import save
from designer.planning.blueprint import Blueprint, WitnessPlace, build

WORSE = TypedFigures(
    kind=PartKind.SITE,
    element="site-p",
    mttf_h=(1000.0, 2000.0, 4000.0),
    mttr_h=(4.0, 8.0, 16.0),
    grade=Grade.FIELD,
    source="Ten years of our own notes",
)


@pytest.fixture(scope="module")
def files(tmp_path_factory) -> tuple[Path, Path]:
    """The same design twice: as shipped, and with a primary site that fails every 2,000 hours."""
    folder = tmp_path_factory.mktemp("reliability")
    shipped = Project(designs=(build(Blueprint(1, 1, witness=WitnessPlace.THIRD)),))
    typed = SetPartFigures(WORSE).apply(shipped)
    typed = SetAssumption(TypedAssumption(kind=AssumptionKind.PATCHING, value=(0.0, 0.0, 0.0))).apply(typed)
    for name, project in (("shipped", shipped), ("typed", typed)):
        save(project, folder / f"{name}.geocluster")
    return folder / "shipped.geocluster", folder / "typed.geocluster"


def _answer(capsys, *words: object) -> dict:
    assert main([*map(str, words), "--json"]) == 0
    return json.loads(capsys.readouterr().out)


@pytest.mark.slow
def test_typed_figures_are_counted_with_and_marked(capsys, files):
    found = _answer(capsys, "availability", files[1])
    parts = {component["id"]: component for component in found["components"]}
    assumed = {figure["kind"]: figure for figure in found["assumptions"]["figures"]}

    assert (parts["site-p"]["mttf_h"], parts["site-p"]["mttr_h"], parts["site-p"]["grade"]) == (2000.0, 8.0, "F")
    assert (parts["site-p"]["origin"], parts["site-s"]["origin"]) == ("typed", "catalogue")
    assert parts["site-p"]["source"] == "Ten years of our own notes"
    assert (assumed["patching"]["origin"], assumed["coverage"]["origin"]) == ("typed", "catalogue")
    assert (
        found["minutes_per_year"]["planned"] < _answer(capsys, "availability", files[0])["minutes_per_year"]["planned"]
    )


@pytest.mark.slow
def test_comparison_and_sweep_count_with_them_too(capsys, files):
    """All commands agree, and none says what the shipped figures give."""
    total = _answer(capsys, "availability", files[1])["minutes_per_year"]["total"]
    compared = {criterion["id"]: criterion["values"] for criterion in _answer(capsys, "compare", files[1])["criteria"]}
    swept = _answer(capsys, "sweep", files[1], "--max", "1+1", "--executor", "none")["points"]
    same = next(one for one in swept if (one["witness"], one["no_votes"]) == ("third", []))

    assert compared["minutes-per-year"]["one-plus-one"] == pytest.approx(total, abs=0.001)
    assert same["values"]["minutes-per-year"] == pytest.approx(total, abs=0.001)
    assert total > 2 * _answer(capsys, "availability", files[0])["minutes_per_year"]["total"]


@pytest.mark.every_case
def test_people_read_where_a_figure_is_from(capsys, files):
    assert main(["availability", str(files[1])]) == 0

    assert "entered, field study" in capsys.readouterr().out
