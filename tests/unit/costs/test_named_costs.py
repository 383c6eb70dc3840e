"""Named other costs, and the purchase and yearly sums in every output."""

from designer.assessment.assess import Assessment
from designer.comparison.criteria import criteria_of
from designer.costs.bill import billed_costs, costs, split_text
from designer.editing.commands.prices import SetNamedCost
from designer.editing.commands.reshape import AddVariant
from designer.editing.commands.variants import AddDesign, DuplicateDesign, RemoveDesign
from designer.editing.revision.revise import revise
from designer.model.prices import NamedCost, Price
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, build
from designer.report.content import texts_in
from designer.report.sections.hld.purchase import purchase_section
from designer.report.sections.inventory.materials import bill_list
from tests.support.prices import enter, totals

SMALL, LARGE = (build(Blueprint(nodes, nodes, vms=2)) for nodes in (1, 2))
BARE = Project(designs=(SMALL, LARGE))
MIGRATION = SetNamedCost("", 0, NamedCost(name="Migration", price=Price(once=700)))
RACK = SetNamedCost(LARGE.id, 0, NamedCost(name="Rack", price=Price(yearly=60)))
PRICED = RACK.apply(MIGRATION.apply(enter(BARE, "server", 1000, 100)))
"""A server costs 1,500 over five years: 2 × 1,500 + 700 = 3,700, and 4 × 1,500 + 700 + 5 × 60 = 7,000."""


def test_a_cost_counts_in_one_variant_or_all():
    assert totals(PRICED) == [3700, 7000]


def test_a_cost_follows_a_copy_and_goes_with_its_variant():
    assert totals(revise(PRICED, DuplicateDesign(LARGE.id)).project) == [3700, 7000, 7000]

    again = revise(RemoveDesign(LARGE.id).apply(PRICED), AddDesign(Blueprint(2, 2, vms=2))).project

    assert totals(again) == [3700, 6700]


def test_named_costs_alone_are_billed_but_do_not_price_the_cluster():
    prices = MIGRATION.apply(BARE).prices

    assert (costs(SMALL, prices), billed_costs(SMALL, prices).total) == (None, 700)


def test_criteria_and_bills_give_the_same_sums():
    variant = Assessment(PRICED.designs[1], prices=PRICED.prices)
    criteria = criteria_of([variant], ("purchase-cost", "annual-cost", "cost"))
    assert [criterion.cells[0].value for criterion in criteria] == [4700, 460, 7000]

    for bill in (purchase_section(variant), bill_list(variant.design, variant.prices)):
        texts = set(map(str, texts_in((bill,))))
        assert any(text.endswith("7,000\u00a0EUR") for text in texts)
        assert {"Migration", "Rack", "1,000", "4,700", "460"} <= {text.removesuffix("\u00a0EUR") for text in texts}


def test_cents_are_shown_so_that_the_sums_add_up():
    figure = costs(SMALL, enter(BARE, "server", 100, 10.2).prices)

    assert (str(split_text(figure)), str(figure.text)) == (
        "Purchase 200\u00a0EUR, each year 20.40\u00a0EUR.",
        "302\u00a0EUR (prices missing)",
    )


def test_a_new_variant_does_not_take_the_costs_of_its_original():
    design = build(Blueprint(1, 1))
    own_cost = SetNamedCost(design.id, 0, NamedCost(name="Installation", price=Price(once=50_000)))

    project = AddVariant(design.id, 2, 1).apply(own_cost.apply(Project(designs=(design,))))

    assert [len(variant.cluster.costs.named_costs) for variant in project.designs] == [1, 0]
