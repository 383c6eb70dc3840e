"""A box with a price is bought, but does not price the cluster."""

import pytest

from designer.assessment.assess import Assessment, assess
from designer.comparison.improvements.search import find_improvements
from designer.costs.bill import billed_costs, costs
from designer.costs.difference import cost_difference
from designer.model.prices import NO_PRICES, NamedCost, Price, PriceList
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.report.sections.hld.purchase import purchase_section
from designer.report.sections.variants import caption_of
from tests.support.designs import with_settings
from tests.support.prices import enter, row, totals
from tests.support.surroundings import BACKUP, surrounded

PLAIN = build(Blueprint(1, 1, vms=2))
WITH = surrounded(PLAIN)
WITHOUT = PLAIN.evolve(id="other", label="Other", boxes=(BACKUP.evolve(site="absent"),))
PROJECT = Project(designs=(WITH, WITHOUT), prices=PriceList(years=3))


def test_a_box_alone_is_billed_but_does_not_price_the_cluster():
    variants = [assess(design, PROJECT) for design in PROJECT.designs]

    assert billed_costs(WITH, NO_PRICES).total == 9000
    assert [variant.cost for variant in variants] == [None, None]


def test_a_box_counts_where_it_is_shown_and_is_never_a_missing_price():
    project = enter(enter(PROJECT, "server", 10_000), "box/box-3", 8000, 500)
    variants = [assess(design, project) for design in project.designs]

    assert totals(project) == [2 * 10_000 + 8000 + 3 * 500, 2 * 10_000]
    assert {variant.cost.unpriced for variant in variants} == {costs(PLAIN, project.prices).unpriced}
    assert cost_difference(variants[0].total, variants[1].total).amount == 8000 + 3 * 500


def test_a_shared_box_is_no_part_of_the_difference_to_an_unpriced_variant():
    dearer = with_settings(WITH, "costs", named_costs=(NamedCost(name="Rack", price=Price(once=500)),))

    assert cost_difference(Assessment(dearer).total, Assessment(WITH).total).amount == 500


def test_the_price_table_edits_the_box_in_every_variant_and_keeps_its_row():
    project = enter(PROJECT, "box/box-3", None)

    assert {design.find(BACKUP.id).price for design in project.designs} == {Price()}
    assert row(project, "box/box-3").counts == (1, 0)
    assert enter(project, "box/box-3", 9000) == PROJECT


@pytest.mark.every_case
def test_a_remembered_improvement_follows_the_boxes():
    design = build(Blueprint(2, 2, vms=2, witness=WitnessPlace.NONE))
    variant = Assessment(design)
    assert not find_improvements(Project(designs=(design,)), [variant])[0].design.boxes

    boxed = variant.carried_over(surrounded(design), NO_PRICES)
    assert find_improvements(Project(designs=(boxed.design,)), [boxed])[0].design.boxes == WITH.boxes


def test_the_document_shows_every_box_and_buys_those_with_a_price():
    bill = purchase_section(Assessment(WITH)).blocks[1]

    lines = [row for row in bill.rows if isinstance(row, tuple)]
    assert [str(cells[3]) for cells in lines if str(cells[0]).startswith(("Backup", "Users"))] == ["9,000"]
    assert "not assessed: Users (12 branches)" in str(caption_of(WITH))
    assert "not assessed" not in str(caption_of(WITHOUT))
