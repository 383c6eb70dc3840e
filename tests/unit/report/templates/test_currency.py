"""A template never changes what an amount means: a price without a currency is in euros."""

import pytest

from designer.editing.commands.templates import LoadTemplate
from designer.model.policy import Costs
from designer.model.prices import EditedRate, NamedCost, Price, PriceList, Rate, TypedPrice
from designer.model.project import Project
from designer.model.project_data.company_template import CompanyTemplate
from designer.model.surroundings import ExternalBox
from designer.planning.blueprint import Blueprint
from tests.support.blueprints import built
from tests.support.builders import project_of
from tests.support.prices import enter

DESIGN = built(Blueprint(1, 1, vms=1))
PRICE = Price(once=100_000.0)
NAMED = (NamedCost(name="Migration", price=PRICE),)


def template(currency: str, **fields: object) -> LoadTemplate:
    prices = (TypedPrice(kind="mediator", price=PRICE),)
    return LoadTemplate(CompanyTemplate(prices=prices, currency=currency, **fields))


def with_costs(**fields: object) -> Project:
    return project_of(DESIGN.evolve(cluster=DESIGN.cluster.evolve(costs=Costs(**fields))))


IN_EUROS = {
    "listed": enter(project_of(DESIGN), "array", 100_000.0),
    "shared cost": project_of(DESIGN).evolve(prices=PriceList(named_costs=NAMED)),
    "variant's cost": with_costs(named_costs=NAMED),
    "box": project_of(DESIGN.evolve(boxes=(ExternalBox(id="firewall", name="Firewall", price=PRICE),))),
    "cleared currency": with_costs(currency="CZK", named_costs=NAMED).evolve(prices=PriceList(currency="")),
    "earlier template": template("").apply(Project()),
}


@pytest.mark.parametrize("where", IN_EUROS)
def test_euros_do_not_become_crowns(where):
    project, load = IN_EUROS[where], template("CZK", exchange_rate=25.0)
    assert load.apply(project).prices == project.prices
    assert "they are in CZK" in str(load.warning(project))


@pytest.mark.parametrize("project", [Project(prices=PriceList(currency="CZK")), with_costs(currency="CZK")])
def test_a_templates_euros_do_not_become_crowns_but_its_rates_are_taken(project):
    rates = (EditedRate(rate=Rate.SERVER, amount=7000),)
    load = template("", rates=rates)
    assert load.apply(project).prices == project.prices.evolve(rates=rates)
    assert "they are in EUR" in str(load.warning(project))


@pytest.mark.parametrize(("own", "theirs"), [(None, "EUR"), ("EUR", ""), ("€", "Euro"), ("czk", "CZK")])
def test_the_spelling_of_a_currency_does_not_matter(own, theirs):
    project = Project(prices=PriceList(currency=own, named_costs=NAMED))
    assert template(theirs).apply(project).prices.price_of("mediator") == PRICE
    assert template(theirs).warning(project) is None


@pytest.mark.parametrize(("own", "per_euro"), [(None, 25), ("CZK", 24)])
def test_the_exchange_rate_goes_with_the_currency(own, per_euro):
    project = project_of(DESIGN).evolve(prices=PriceList(currency=own, exchange_rate=24))
    prices = template("CZK", exchange_rate=25.0).apply(project).prices
    assert (prices.currency, prices.exchange_rate) == ("CZK", per_euro)
