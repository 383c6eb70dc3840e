"""An error whose waiver has expired is open again wherever variants are judged."""

import pytest

from designer.assessment.assess import assess
from designer.comparison.compare import compare
from designer.model.era import Era
from designer.model.note import Waiver
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, WitnessPlace
from designer.report.subject import find_subject
from tests.support.blueprints import built

SOUND = built(Blueprint(1, 1, WitnessPlace.THIRD, vms=2, era=Era.W2008R2SP1)).evolve(id="sound")
ACCEPTED = SOUND.evolve(
    id="accepted",
    arrays=tuple(array.evolve(licences=()) for array in SOUND.arrays),
    waivers=(Waiver(rule="ST20", reason="The licences are on order.", expires="2026-06-30"),),
)
PROJECT = Project(designs=(ACCEPTED, SOUND))
"""Two equal variants, but the arrays of the first lack their licences."""
DAYS = [("2026-06-30", "accepted"), ("2026-07-01", "sound")]


@pytest.mark.parametrize(("today", "first"), DAYS)
def test_the_ranking_counts_the_error_from_the_day_after(today, first):
    assert compare(PROJECT, today=today).recommendation.design == first


@pytest.mark.parametrize(("date", "first"), DAYS)
def test_a_document_is_judged_on_its_own_date(date, first):
    project = PROJECT.evolve(document=PROJECT.document.evolve(date=date))
    known = [assess(design, project, "2026-01-01") for design in project.designs]

    assert find_subject(project, with_comparison=False, known=known, today="2026-01-01").design.id == first
