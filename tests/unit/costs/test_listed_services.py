"""An other cost that was chosen from the price list stays tied to its row."""

import pytest

from designer.costs.bill import billed_costs, missing_prices
from designer.costs.price_origins import origin_text
from designer.costs.price_rows import offered_rows
from designer.costs.pricing import part_costs
from designer.editing.commands.prices import SetNamedCost, SetPriceList
from designer.editing.revision.price_lists import loading_summary
from designer.importing.price_list.price_file import PriceFile
from designer.model.list_corrections import CorrectedCell, CorrectedRow, ListColumn, ListCorrections
from designer.model.prices import ListExchangeRate, NamedCost, Price, PriceList
from designer.model.project import Project
from designer.model.project_data.company_template import PRICE_LIST_KEY
from designer.planning.blueprint import Blueprint
from designer.report.sections.bill.lines import bill_lines
from designer.report.templates.contents import template_entries, template_of
from designer.report.wording.typed_texts import typed_texts
from tests.support.blueprints import built
from tests.support.price_lists import list_of, service
from tests.support.prices import enter, row

BARE = Project(designs=(built(Blueprint(1, 1, vms=2)),), prices=PriceList(currency="EUR"))
TEN_DAYS = NamedCost(name="Consultant day", count=10, list_row=service().reference)


def with_services(project, *services, **fields):
    return SetPriceList(list_of(other_products=services, **fields)).apply(project)


CHOSEN = SetNamedCost("", 0, TEN_DAYS).apply(with_services(BARE, service(800)))


def days(project):
    """Return the cost of the ten days; None if no total counts them."""
    costs = part_costs(project.designs[0], project.prices)
    return next((cost for cost in costs if cost.part.list_row), None)


def test_it_costs_its_quantity_times_its_row_and_follows_the_mark_up():
    assert days(CHOSEN).amount == 8000
    assert str(origin_text(row(CHOSEN, "named-cost"), CHOSEN.prices)) == "price list · SVC-DAY"
    assert days(with_services(CHOSEN, service(800), markup_percent=25)).amount == 10_000


def test_it_is_an_estimate_until_the_exchange_rate_is_entered():
    in_dollars = service(800, currency="USD")
    assumed = days(with_services(CHOSEN, in_dollars))
    assert not assumed.price.is_entered
    assert assumed.amount == assumed.estimated_amount > 0

    rate = ListExchangeRate(currency="USD", per_euro=1.25)
    entered = days(with_services(CHOSEN, in_dollars, exchange_rates=(rate,)))
    assert (entered.amount, entered.estimate) == (6400, None)


def test_a_yearly_price_at_an_assumed_exchange_rate_is_counted_as_an_estimate():
    """At the assumed 1.1 USD for a euro, 110 USD are 100 EUR: ten of them for five years."""
    project = with_services(CHOSEN, service(yearly=110, currency="USD"))

    assert (days(project).purchase, days(project).estimated_amount) == (0, 5000)
    assert row(project, "named-cost").not_counted is None


@pytest.mark.parametrize(
    ("edition", "amount"),
    [
        ([service(1, number="SVC-OTHER"), service(900, name="Senior consultant")], 9000),
        ([service(900, number="")], 9000),
        ([service(1, name="Half a day"), service(900)], 9000),
        ([service(900, number="SVC-OTHER")], None),
        ([service(1, name="Half a day"), service(900, name="Whole day")], None),
    ],
    ids=["renamed", "without numbers", "shared number", "another product", "two successors"],
)
def test_a_newer_edition_has_its_row_by_part_number_or_else_by_name(edition, amount):
    cost = days(with_services(CHOSEN, *edition))

    assert (cost and cost.amount) == amount


@pytest.mark.parametrize(
    ("name", "shown", "is_own_text"),
    [("Consultant day", "Senior consultant", False), ("Consultant", "Consultant", True)],
)
def test_the_name_is_the_list_s_until_the_architect_types_one(name, shown, is_own_text):
    project = SetNamedCost("", 0, TEN_DAYS.evolve(name=name)).apply(CHOSEN)

    assert str(days(with_services(project, service(900, name="Senior consultant"))).part.title) == shown
    assert any(typed.text == name for typed in typed_texts(project)) == is_own_text


def test_a_typed_cell_comes_first_and_the_other_stays_listed():
    project = enter(with_services(CHOSEN, service(800, 50)), "named-cost", 700)

    assert days(project).price == Price(once=700, yearly=50)
    assert days(enter(project, "named-cost", None)).price == Price(once=800, yearly=50)


WITHOUT_PRICE = {
    "No longer in the price list": SetPriceList(None).apply(CHOSEN),
    "No price in the price list": with_services(CHOSEN, service(0)),
    "No exchange rate is entered": with_services(CHOSEN, service(800, currency="MNT")),
}


@pytest.mark.parametrize("cause", WITHOUT_PRICE)
def test_without_a_price_it_says_why_until_one_is_typed_or_listed(cause):
    project = WITHOUT_PRICE[cause]
    assert str(row(project, "named-cost").not_counted).startswith(cause)

    for settled in (enter(project, "named-cost", 900), with_services(project, service(900))):
        assert row(settled, "named-cost").not_counted is None
        assert part_costs(settled.designs[0], settled.prices)[-1].amount == 9000


def other_lines(project):
    groups = bill_lines(project.designs[0], project.prices, in_detail=False)
    return [line for heading, lines in groups.items() if str(heading) == "Other costs" for line in lines]


def test_the_bill_has_only_the_chosen_row_with_its_number():
    [line] = other_lines(with_services(CHOSEN, service(5, name="Unused", number="U"), service(800), markup_percent=25))

    assert (line.count, line.name, line.part_number, line.price.once) == (10, "Consultant day", "SVC-DAY", 1000)


@pytest.mark.parametrize("unpriced", [*WITHOUT_PRICE.values(), with_services(CHOSEN, service(800, currency="USD"))])
def test_the_bill_lists_and_names_a_cost_without_an_exact_price(unpriced):
    project = enter(unpriced, "server", 1000, 0)
    design = project.designs[0]

    assert [(line.count, line.price.is_entered) for line in other_lines(project)] == [(10, False)]
    assert str(missing_prices(design, billed_costs(design, project.prices))).endswith("Consultant day.")


@pytest.mark.parametrize(
    ("edition", "remark"),
    [
        (service(900), "With another price: 1 (in the variants: Consultant day)."),
        (service(900, number="SVC-NEW"), "No longer in the price list: type the price of “Consultant day”."),
    ],
)
def test_loading_says_what_became_of_the_row(edition, remark):
    after = with_services(CHOSEN, edition)

    summary = loading_summary(CHOSEN, after, PriceFile(product_list=after.prices.product_list))

    assert remark in " ".join(map(str, summary))


def test_a_repeated_row_is_offered_once_at_the_price_that_it_gets():
    project = with_services(CHOSEN, service(800), service(900), markup_percent=25)

    assert [offer.price.once for offer in offered_rows(project)] == [days(project).price.once] == [1000]


def test_a_list_of_services_gives_a_new_project_its_currency():
    project = with_services(BARE.evolve(prices=PriceList()), service(20_000, currency="CZK"))

    assert project.prices.currency == "CZK"


def test_a_template_carries_the_rows_in_their_currency_but_not_the_choice():
    template = template_of(CHOSEN, {entry.key for entry in template_entries(CHOSEN)})

    assert template.product_list.other_products == (service(800, currency="EUR"),)
    assert template.prices == ()


def corrected(key, *cells):
    return {"corrections": ListCorrections(rows=(CorrectedRow(key=key, is_unticked=True, cells=cells),))}


@pytest.mark.parametrize(
    "fields",
    [
        {"other_products": (service(name="Workshop for Kestrel"),)},
        corrected("KESTREL-1"),
        corrected("1", CorrectedCell(read_as=ListColumn.NAME, text="Workshop", replaces="Workshop for Kestrel")),
        {"corrections": ListCorrections(headings=("Price for Kestrel",))},
    ],
)
def test_a_list_that_names_the_client_anywhere_is_doubted_for_a_template(fields):
    project = SetPriceList(list_of(**fields)).apply(BARE.evolve(document=BARE.document.evolve(customer="Kestrel")))

    [entry] = [entry for entry in template_entries(project) if entry.key == PRICE_LIST_KEY]

    assert str(entry.doubt) == "Names the customer Kestrel"
