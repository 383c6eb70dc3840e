"""The ranking waits for the annual downtime only where a target needs it, and never for the risks."""

import pytest

from designer.assessment.assess import assess
from designer.assessment.downtime import downtime_of
from designer.assessment.further_risks import further_risks
from designer.comparison.compare import rank
from designer.comparison.summary.key_rows import key_rows
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, WitnessPlace
from tests.support.blueprints import built
from tests.support.designs import with_settings

pytestmark = pytest.mark.every_case

SMALL, LARGE = (built(Blueprint(nodes, nodes, WitnessPlace.THIRD, vms=2)) for nodes in (2, 4))


def ranking_of(*designs):
    """Return the ranking, and the number of variants whose downtime it computed."""
    project = Project(designs=designs)
    downtime_of.cache_clear()
    ranking = rank(project, [assess(design, project) for design in designs])
    return ranking, downtime_of.cache_info().misses


def test_the_cost_decides_without_any_downtime():
    ranking, _ = ranking_of(LARGE, SMALL)
    pending = [row.topic for row in key_rows(ranking) if not row.answers]

    assert (ranking.recommendation.design, pending) == (SMALL.id, [])
    assert downtime_of.cache_info().misses == 0


def test_a_target_needs_it_but_a_tie_does_not():
    twin = SMALL.evolve(id="twin", label="Twin")

    assert ranking_of(SMALL, twin, LARGE)[1] == 0
    assert ranking_of(with_settings(SMALL, "targets", availability_percent=99.0))[1] == 1


def test_the_risks_are_computed_when_they_are_read():
    ranking, downtime_count = ranking_of(SMALL)
    (variant,) = ranking.assessments

    assert (downtime_count, "failure_classes" in vars(variant)) == (0, False)
    assert ranking.recommendation.risks == further_risks(variant) != ()
