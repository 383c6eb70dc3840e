"""An edit that cannot change a result evaluates no failure, and leaves the results that a new start would give."""

from pathlib import Path

import pytest
from PySide6.QtCore import QObject

from designer.analysis import renaming
from designer.analysis.run import analyse
from designer.app.modes.compare.comparer import Comparer
from designer.comparison.summary.caveats import design_caveats
from designer.comparison.summary.if_this_fails import if_this_fails
from designer.comparison.summary.key_rows import key_rows
from designer.editing.commands.elements import renamed
from designer.editing.next_steps import next_steps
from designer.model.layout import Layout
from designer.model.note import Note
from designer.model.prices import NamedCost, Price
from designer.model.project import Project
from designer.model.requirements import Tier
from designer.persistence.files import load
from designer.planning.blueprint import Blueprint
from designer.resilience.evaluation import verdict
from tests.support.blueprints import built
from tests.support.designs import with_settings
from tests.support.other_names import with_other_names
from tests.support.whole_runs import overview

SAMPLES = sorted((Path(__file__).parents[4] / "samples").glob("*.geocluster"))


EDITS = (
    with_other_names,
    lambda design: design.evolve(label=f"New {design.label}", description="Described"),
    lambda design: design.evolve(notes=(Note(id="new-note", text="Noted"),), layout=Layout()),
    lambda design: with_settings(design, "costs", named_costs=(NamedCost(name="Rack", price=Price(once=5)),)),
)


@pytest.fixture
def evaluated(monkeypatch):
    failures, newly_down = [], verdict.newly_down
    monkeypatch.setattr(verdict, "newly_down", lambda *given: failures.append(given[-1]) or newly_down(*given))
    return failures


@pytest.fixture
def compared(tasks):
    owner, outcomes = QObject(), []
    comparer = Comparer(tasks, owner)
    comparer.finished.connect(outcomes.append)
    yield lambda project: comparer.start(project, project.designs) or outcomes.pop().value
    owner.deleteLater()


def shown(result):
    table = result.comparison
    rows = key_rows(table), design_caveats([column.design for column in table.columns])
    return *rows, table.criteria, table.failures, table.recommendation, result.years, result.memory


def beside_the_diagram(project):
    design = project.designs[len(project.designs) // 2]
    return analyse(design), if_this_fails(design), next_steps(design)


def afresh(project, monkeypatch):
    monkeypatch.setattr(renaming, "new_names", lambda *_designs: None)
    return Project.model_validate_json(project.model_dump_json())


@pytest.mark.parametrize(
    "path", [pytest.param(it, id=it.stem, marks=() if it.stem == "lan-cut" else pytest.mark.slow) for it in SAMPLES]
)
def test_names_notes_positions_and_prices_evaluate_no_failure(path, compared, evaluated, monkeypatch):
    project = load(path)
    compared(project)
    beside_the_diagram(project)
    evaluated.clear()

    for edit in EDITS:
        project = project.evolve(designs=tuple(map(edit, project.designs)))
        beside, page = beside_the_diagram(project), shown(compared(project))
        assert evaluated == [], EDITS.index(edit)

    project = afresh(project, monkeypatch)
    assert beside == beside_the_diagram(project)
    assert page == shown(overview(project))
    assert evaluated


@pytest.mark.every_case
@pytest.mark.parametrize("spelled", [str, str.swapcase])
def test_a_name_that_is_an_error_reaches_the_ranking(compared, spelled):
    design = built(Blueprint(1, 1, vms=1))
    twins = renamed(design, "s1", spelled(design.name_of("p1")))

    results = [compared(Project(designs=(it,))).comparison.assessments[0] for it in (design, twins, design)]

    assert ["Duplicate server name" in map(str, it.errors) for it in results] == [False, True, False]


@pytest.mark.every_case
def test_a_tier_keeps_the_name_that_it_shared_with_a_vm():
    design = built(Blueprint(1, 1, vms=1))
    requirements = design.cluster.requirements.evolve(tiers=(Tier(name=design.vms[0].name),))
    design = design.evolve(cluster=design.cluster.evolve(requirements=requirements))

    assert renaming.new_names(design, renamed(design, design.vms[0].id, "Other")) is None


def test_a_name_that_makes_a_domain_controller_is_no_harmless_edit():
    design = load(SAMPLES[0]).designs[0]

    assert renaming.new_names(design, renamed(design, design.vms[-1].id, "Other")) is not None
    assert renaming.new_names(design, renamed(design, design.vms[-1].id, "PRG-DC09")) is None
