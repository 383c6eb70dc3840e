"""The option ``--exchange-rate``, and the warning of a command whose project needs it."""

import re

from msgspec import Struct

from designer.base.texts import msg, sentences
from designer.cli.console import Console
from designer.cli.usage import Options, UsageError, shortened
from designer.costs.rates import assumed_exchange_rate
from designer.costs.total import exchange_rate_warning
from designer.editing.commands.prices import currencies_in_use
from designer.model.prices import LEAST_EXCHANGE_RATE, MOST_CURRENCY_LENGTH, MOST_EXCHANGE_RATE
from designer.model.project import Project
from designer.model.project_data.currency import is_rates_currency, is_same_currency


class ExchangeRate(Struct, frozen=True):
    currency: str
    per_euro: float


def add_exchange_rate_option(options: Options) -> None:
    about = msg("what one euro buys in the currency of the project or of its price list, such as CZK=24.5")
    options.option("--exchange-rate", metavar="CODE=RATE", read=_read_rate, about=about)


def with_exchange_rate(project: Project, rate: ExchangeRate | None) -> Project:
    """A project without prices or a currency takes that of the rate. Prices are never relabelled."""
    if rate is None:
        return project
    in_use = currencies_in_use(project)
    for currency in sorted(in_use):
        if not is_same_currency(currency, rate.currency):
            message = msg(
                "--exchange-rate is for {given}, but the project's prices are in {currency}.",
                given=rate.currency,
                currency=currency,
            )
            raise UsageError("usage", message)
    prices = project.prices if in_use else project.prices.evolve(currency=rate.currency)
    return project.evolve(prices=prices.evolve(exchange_rate=rate.per_euro))


def note_missing_exchange_rate(project: Project, console: Console) -> None:
    if warning := exchange_rate_warning(project):
        console.note(sentences(warning, msg("Set it with “geocluster update --exchange-rate CODE=RATE”.")))


def _read_rate(text: str) -> ExchangeRate:
    code, _, number = text.partition("=")
    currency = code.strip()
    try:
        per_euro = float(number.replace(",", "."))
    except ValueError:
        per_euro = 0.0
    # The comma is a decimal mark in "CZK=24,315", but separates thousands in "KRW=1,600".
    if re.fullmatch(r"\s*\d+,\d{3}\s*", number) and (assumed_exchange_rate(currency) or 0) > 100 * per_euro:
        per_euro = float(number.replace(",", ""))
    is_currency = currency.isprintable() and len(currency) <= MOST_CURRENCY_LENGTH
    is_rate = LEAST_EXCHANGE_RATE <= per_euro <= MOST_EXCHANGE_RATE
    if not is_currency or not is_rate or is_rates_currency(currency):
        message = msg(
            "--exchange-rate takes another currency and what one euro buys of it, such as CZK=24.5, not “{text}”.",
            text=shortened(text),
        )
        raise UsageError("usage", message)
    return ExchangeRate(currency, per_euro)
