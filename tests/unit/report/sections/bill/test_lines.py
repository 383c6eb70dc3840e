"""The bill lists whatever the total counts."""

import pytest

from designer.assets.loader import sample_names
from designer.base.texts import msg
from designer.costs.bom_item import BomItem, PartGroup
from designer.costs.parts import listed_parts
from designer.costs.total import total_of
from designer.model.architecture import Architecture
from designer.model.era import Era
from designer.model.prices import NO_PRICES, Price
from designer.model.storage.catalogue import CHOICES, ON_POOLS
from designer.planning.blueprint import Blueprint
from designer.planning.storage_choice import StorageChoice
from designer.report.sections.bill import lines
from designer.report.sections.bill.lines import bill_lines
from tests.support.blueprints import built
from tests.support.shipped import sample_project


def all_lines(design, prices=NO_PRICES):
    return [line for group in bill_lines(design, prices, in_detail=False).values() for line in group]


def check_that_every_counted_part_has_a_line(design):
    """With a price for each part the lines add up to the total, and without prices there are no fewer of them."""
    prices = NO_PRICES
    for cost in total_of(design).parts:
        prices = prices.with_price(cost.part.kind, Price(once=1000, yearly=10))
    priced = all_lines(design, prices)

    assert sum(line.purchase for line in priced) == pytest.approx(total_of(design, prices).purchase)
    assert len(all_lines(design)) == len(priced) > 0


@pytest.mark.every_case
@pytest.mark.parametrize("name", sample_names())
def test_every_counted_part_of_a_sample_has_a_line(name):
    for design in sample_project(name).designs:
        check_that_every_counted_part_has_a_line(design)


@pytest.mark.every_case
@pytest.mark.parametrize("product", [*CHOICES, *ON_POOLS], ids=lambda product: product.id)
def test_every_counted_part_of_a_storage_product_has_a_line(product):
    secondary = 0 if product.architecture is Architecture.ONE_SITE else 2

    check_that_every_counted_part_has_a_line(
        built(Blueprint(2, secondary, era=Era.W2025, storage=StorageChoice(product)))
    )


def test_a_further_kind_of_part_is_listed_without_a_price(monkeypatch):
    design = built(Blueprint(1, 1))
    ups = BomItem("ups", PartGroup.OTHER, msg("{name}", name="UPS"), 2)
    monkeypatch.setattr(lines, "listed_parts", lambda design: (*listed_parts(design), ups))

    titles = [str(line.title) for line in all_lines(design)]

    assert "UPS" in titles


def test_the_bill_orders_the_enabler_that_suits_the_arrays():
    printed = " ".join(str(line.title) for line in all_lines(sample_project("article").design("two-plus-one")))

    assert "MirrorView/CE" in printed
    assert "SRDF/CE" not in printed
