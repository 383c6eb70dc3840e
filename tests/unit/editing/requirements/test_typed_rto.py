"""An RTO of hours allows manual recovery."""

import pytest

from designer.editing.requirements.commands import SetFact
from designer.editing.requirements.table import AUTOMATIC_SITE_RECOVERY, RTO, SITE_RTO
from designer.editing.revision.revise import revise
from designer.model.policy import FailureCase
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, build

HOUR_S = 3600


def demands_after(*facts):
    """For each of two variants, whether a failed component and a lost site need automatic recovery."""
    design = build(Blueprint(2, 2))
    project = Project(designs=tuple(design.evolve(id=key, label=key) for key in "ab"))
    for fact, value in facts:
        project = revise(project, SetFact("a", fact.id, value)).project
    return [[each.cluster.recovery_targets(case).is_automatic for case in FailureCase] for each in project.designs]


@pytest.mark.parametrize(
    ("fact", "rto_s", "demands"),
    [
        (SITE_RTO, 8 * HOUR_S, [True, False]),
        (RTO, HOUR_S, [False, True]),
        (SITE_RTO, HOUR_S - 1, [True, True]),
        (SITE_RTO, None, [True, True]),
    ],
)
def test_it_withdraws_the_demand_of_its_own_case_in_every_variant(fact, rto_s, demands):
    assert demands_after((fact, rto_s)) == [demands] * 2


def test_the_demand_can_be_made_again_and_outlasts_the_same_rto():
    typed = (SITE_RTO, 8 * HOUR_S)

    assert demands_after(typed, (AUTOMATIC_SITE_RECOVERY, True), typed) == [[True, True]] * 2
