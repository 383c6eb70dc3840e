"""The overview and the short HLD evaluate one pair of nodes of each class, and still name every risk."""

import pytest

from designer.assessment import failure_classes
from designer.assessment.assess import Assessment
from designer.assessment.node_pairs import can_pairs_add_harm
from designer.base.texts import ENGLISH
from designer.cli.main import main
from designer.model.project import Project
from designer.persistence.files import save
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.report.chapter import Chapter
from designer.report.document import report
from designer.resilience.cluster.fault_syntax import LossKind
from designer.resilience.evaluation import verdict


@pytest.fixture
def pairs(monkeypatch) -> list:
    """The failures of two nodes at once that the evaluator is given."""
    seen, evaluate = [], verdict.evaluate

    def counted(design, instants, condition=None):
        if [loss.kind for loss in instants[0]] == [LossKind.NODE] * 2:
            seen.append(instants)
        return evaluate(design, instants, condition)

    monkeypatch.setattr(verdict, "evaluate", counted)
    return seen


def two_variants(vms: int) -> Project:
    """Each test takes its own number of VMs, so that it finds no verdicts of another."""
    return Project(designs=tuple(build(Blueprint(n, n, vms=vms, witness=WitnessPlace.THIRD)) for n in (3, 4)))


@pytest.mark.slow
@pytest.mark.parametrize(("options", "vms", "count"), [((), 5, 1), (("--full",), 6, 3 * 3 + 4 * 4)])
def test_overview_evaluates_one_pair_of_the_first_variant(pairs, tmp_path, options, vms, count):
    save(two_variants(vms), tmp_path / "two.geocluster")

    assert main(["compare", str(tmp_path / "two.geocluster"), *options]) == 0
    assert len(pairs) == count


@pytest.mark.slow
@pytest.mark.parametrize(("also", "vms", "count"), [((), 7, 1), ((Chapter.CRITERIA,), 8, 3 * 3 + 4 * 4)])
def test_short_hld_evaluates_one_pair_of_the_chosen_variant(pairs, also, vms, count):
    report(two_variants(vms), translator=ENGLISH, kind="docx", also=also)

    assert len(pairs) == count


@pytest.mark.every_case
@pytest.mark.parametrize(
    ("shape", "witness", "is_risk"),
    [
        ((2, 2), WitnessPlace.NONE, True),
        ((2, 2), WitnessPlace.THIRD, False),
        ((2, 1), WitnessPlace.NONE, True),
        ((3, 3), WitnessPlace.NONE, False),
    ],
)
def test_pairs_are_left_out_only_where_they_change_no_class(monkeypatch, shape, witness, is_risk):
    design = build(Blueprint(*shape, vms=2, witness=witness))
    classes = Assessment(design).failure_classes
    monkeypatch.setattr(failure_classes, "can_pairs_add_harm", lambda _design: True)

    assert can_pairs_add_harm(design) is is_risk
    assert Assessment(design).failure_classes == classes
