"""The rates from which costs are estimated: the shipped ones, unless the project has its own."""

from collections.abc import Mapping

from designer.assets.estimates import shipped_exchange_rates, shipped_rates
from designer.model.prices import PriceList, Rate
from designer.model.project_data.currency import currency_code, is_rates_currency

Rates = Mapping[Rate, float]


def rates_of(prices: PriceList) -> Rates:
    return {**shipped_rates(), **{edited.rate: edited.amount for edited in prices.rates}}


def exchange_rate(currency: str, prices: PriceList) -> float | None:
    """Return how much of the currency one euro buys; None for an unusual one whose rate was not entered."""
    if is_rates_currency(currency):
        return 1.0
    return prices.exchange_rate or assumed_exchange_rate(currency)


def assumed_exchange_rate(currency: str) -> float | None:
    return shipped_exchange_rates().get(currency_code(currency))
