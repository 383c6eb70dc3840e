"""A part without a price is estimated from the rates, and typed prices scale the estimates of their kind."""

import pytest

from designer.base.texts import msg
from designer.costs.bill import billed_parts
from designer.costs.difference import cost_difference
from designer.costs.estimates import EstimateKind, Estimator
from designer.costs.kind_texts import PRODUCT_NAMES
from designer.costs.parts import BomItem, PartGroup, parts_of
from designer.costs.specifications import LumpSumSpec, product_word, specification_of
from designer.costs.total import total_of
from designer.model.era import Era
from designer.model.prices import EditedRate, ListedPrice, NamedCost, Price, PriceList, Rate
from designer.model.storage.catalogue import CHOICES, OFFERED, ON_POOLS
from designer.model.surroundings import ExternalBox
from designer.planning.blueprint import Blueprint
from designer.planning.storage_choice import StorageChoice
from tests.support.blueprints import built
from tests.support.product_designs import design_on
from tests.support.shipped import sample_project

SMALL, LARGE = "server/Xeon/2x16/524288/2x32000/25000+25000/", "server/Xeon/2x16/786432/2x32000/25000+25000/"
ARRAY = "array/SAN/2/40960"


def estimate(kind, prices=None, currency="EUR"):
    part = BomItem(kind, PartGroup.OTHER, msg("Item"), 1, protected_vms=40)
    return Estimator(prices or PriceList(), currency, 5).estimate(part)


def quoted(kind, once, yearly=None, prices=None):
    return (prices or PriceList()).with_price(kind, Price(once=once, yearly=yearly))


@pytest.mark.parametrize(
    ("kind", "once", "yearly"),
    [
        (SMALL, 6000 + 4800 + 10_240, 2104 + 1200),
        ("server/EPYC/1x8/131072//10000/4x2048", 6000 + 1200 + 2560 + 4 * 700, 1256 + 1200),
        ("array/FlashArray//X50 R4/2/40960", 120_000, 12_000),
        ("own-disks/2048", 400 + 1000, 140),
        ("switch/48/pfc", 12_000, 0),
        ("replication-link/2/8000/30", 0, 12_000 + 2400),
        ("network-link/500/30", 0, 6150),
        ("licence/Windows Server 2025 Datacenter/core-pack", 800, 0),
        ("licence/Windows Server 2022 Standard/core-pack", 140, 0),
        ("licence/Windows Server 2012 R2 Datacenter/processor-pair", 6400, 0),
        ("licence/SRDF/S/array", 15_000, 0),
        ("replication-product/Veeam", 5000, 6000),
    ],
)
def test_the_shipped_rates(kind, once, yearly):
    found = estimate(kind)

    assert (found.once, found.yearly) == pytest.approx((once, yearly))


def test_a_quotation_scales_the_estimates_of_its_kind_and_no_others():
    """The small server is estimated at 21,040 and 3,304 a year, the large one at 26,160 and 3,816."""
    prices = quoted(SMALL, 0.8 * 21_040, 0.8 * 3304)

    assert estimate(LARGE, prices).over(5) == pytest.approx(0.8 * (26_160 + 5 * 3816))
    assert estimate(LARGE, prices).quotation.part_kind == SMALL
    assert estimate(ARRAY, prices).once == 120_000


def test_the_most_similar_quotation_counts():
    prices = quoted("server/Xeon/4x32/4194304///", 900_000, prices=quoted(SMALL, 20_000))
    prices = quoted("array/Other/2/40960", 1, prices=quoted("array/SAN/2/10240", 30_000, prices=prices))

    assert estimate(LARGE, prices).quotation.part_kind == SMALL
    assert estimate(ARRAY, prices).once == pytest.approx(60_000)


def test_a_free_part_scales_nothing():
    assert estimate(LARGE, quoted(SMALL, 0)).once == 26_160


def test_in_another_currency_the_quotations_convert_the_other_kinds_too():
    prices = quoted(SMALL, 25 * 21_040, 25 * 3304)

    assert estimate(ARRAY, prices, "CZK").once == pytest.approx(25 * 120_000)


def test_an_edited_rate_replaces_the_shipped_one():
    prices = PriceList(rates=(EditedRate(rate=Rate.SERVER_GIB, amount=10),))

    assert estimate(SMALL, prices).once == 6000 + 4800 + 5120


@pytest.mark.parametrize("kind", ["server/x/y/z///", "array/SAN/2/", "licence/A/unit", "switch/" + "9" * 400, "other"])
def test_a_kind_that_gives_no_size_has_no_estimate_and_scales_none(kind):
    assert estimate(kind) is None
    assert estimate(SMALL, quoted(kind, 5)).once == 21_040


def assert_only_lump_sums_lack_an_estimate(design):
    """Any other part without an estimate would count as zero in the ranking."""
    prices = PriceList(named_costs=(NamedCost(name="Training"),))
    kinds = {part.kind for part in billed_parts(design, prices)}
    lump_sums = {kind for kind in kinds if isinstance(specification_of(kind), LumpSumSpec)}

    assert {cost.part.kind for cost in total_of(design, prices).parts if cost.amount > 0} == kinds - lump_sums
    assert {product_word(kind) for kind in kinds - lump_sums} <= set(PRODUCT_NAMES)


@pytest.mark.parametrize("product", dict.fromkeys((*OFFERED, *CHOICES, *ON_POOLS)), ids=lambda product: product.id)
def test_every_bought_part_of_every_product_has_an_estimate(product):
    if product.is_for_one_site:
        design = built(Blueprint(2, 0, era=Era.W2025, storage=StorageChoice(product)))
    else:
        design = design_on(product)

    assert_only_lump_sums_lack_an_estimate(design.evolve(boxes=(ExternalBox(id="ups", name="UPS"),)))


@pytest.mark.parametrize("name", ["active-active", "stretch-or-replicate"])
def test_every_bought_part_of_a_sample_has_an_estimate(name):
    for design in sample_project(name).designs:
        assert_only_lump_sums_lack_an_estimate(design)


def test_a_price_that_was_carried_to_another_size_is_a_quotation_for_the_size_that_it_came_from():
    design = built(Blueprint(1, 1))
    server = parts_of(design)[0]
    half_as_large = server.kind.replace(str(design.nodes[0].memory_mib), str(design.nodes[0].memory_mib // 2))
    carried = ListedPrice(kind=server.kind, price=Price(once=5000), carried_from=half_as_large)
    cost = total_of(design, PriceList(items=(carried,))).parts[0]

    assert cost.estimate.quotation.part_kind == half_as_large
    assert cost.unit_amount > 5000


def test_one_more_server_is_never_a_tie():
    difference = cost_difference(*(total_of(built(Blueprint(2, count))) for count in (2, 1)))

    assert not difference.is_tie
    assert difference.estimated_kinds[0] is EstimateKind.SERVERS
