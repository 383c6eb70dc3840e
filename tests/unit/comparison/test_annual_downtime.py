"""A variant's year agrees with the criterion that compares it."""

import pytest

from designer.comparison.annual_downtime import yearly
from designer.model.design import Design
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, build
from tests.support.shipped import sample_project
from tests.support.whole_runs import overview


@pytest.mark.every_case
def test_the_year_adds_up_to_the_compared_minutes():
    project = Project(designs=(build(Blueprint(1, 1)), build(Blueprint(2, 1))))
    found = overview(project)

    compared = [cell.value for cell in found.comparison.criterion("minutes-per-year").cells]
    assert [year.minutes.total for year in found.years] == pytest.approx(compared)
    assert [year.label for year in found.years] == ["1+1", "2+1"]


@pytest.mark.every_case
def test_single_points_are_as_many_as_the_criterion_counts():
    project = Project(designs=(build(Blueprint(1, 1)), build(Blueprint(2, 2))))
    found = overview(project)

    counted = [cell.value for cell in found.comparison.criterion("single-points").cells]
    assert [len(year.single_points) for year in found.years] == counted


@pytest.mark.every_case
def test_memory_is_shown_before_and_after_every_loss():
    project = Project(designs=(build(Blueprint(2, 1)), build(Blueprint(1, 1))))
    found = overview(project)

    assert found.memory[0][0].lost is None
    assert {after.lost for after in found.memory[0]} >= {"p1", "p2", "s1", "site-p"}


def test_a_design_without_machines_has_no_minutes():
    found = yearly(Design(id="x", label="X"))

    assert found.minutes is None
    assert str(found.reason) == "The design has no VM."


@pytest.mark.slow
def test_a_design_without_single_points_says_that_it_leaves_out_the_backup_tier():
    year = yearly(sample_project("stretch-or-replicate").design("three-plus-three"))

    assert str(year.no_single_points).endswith("This leaves out the VMs whose tier relies on backup.")
