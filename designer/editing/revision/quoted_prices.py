"""Match a distributor's quotation with the project's parts, and turn it into typed prices.

A row's quotation key is the kind of its part, which spells the specification. So a part that was resized after the
request has another key, and does not get the price of its former size.
"""

from collections import Counter
from hashlib import sha256

from msgspec import Struct

from designer.base.texts import msg
from designer.costs.kind_texts import PRODUCT_NAMES
from designer.costs.list_rows import conversion, scaled_price
from designer.costs.price_changes import PriceChange
from designer.costs.price_rows import PriceRow, price_rows
from designer.costs.pricing import cost_terms
from designer.costs.specifications import product_word
from designer.editing.commands.prices import SetCurrency, SetPrices, currencies_in_use
from designer.editing.undo.command import Command
from designer.editing.undo.macro import MacroCommand
from designer.importing.parsing.table import text_of
from designer.importing.price_list.price_file import Quotation
from designer.model.prices import ProductList
from designer.model.project import Project
from designer.model.project_data.currency import RATES_CURRENCY


class MatchedQuotation(Struct, frozen=True):
    """``adopted_currency`` is set if the project takes it. ``unconverted`` has the currency of each row left out."""

    changes: tuple[PriceChange, ...]
    adopted_currency: str
    unknown_keys: tuple[str, ...]
    unconverted: tuple[str, ...]

    @property
    def command(self) -> Command:
        naming = (SetCurrency(self.adopted_currency),) if self.adopted_currency else ()
        return MacroCommand((*naming, SetPrices(self.changes)), msg("Load quotation"))


def matched_quotation(project: Project, quotation: Quotation, markup_percent: float = 0.0) -> MatchedQuotation:
    """A typed price is exact, so it is converted only at rates that were entered, never at an assumed one."""
    rows_by_key: dict[str, PriceRow] = {}
    for row in rows_to_quote(project):
        for key in (text_of(row.kind), anonymous_key(row.kind)):
            rows_by_key.setdefault(key.casefold(), row)
    known = [part for part in quotation.parts if part.key.casefold() in rows_by_key]
    unknown_keys = tuple(part.key for part in quotation.parts if part.key.casefold() not in rows_by_key)

    currencies = Counter(part.currency for part in known if part.currency)
    adopted_currency = ""
    if currencies and not currencies_in_use(project):
        [(adopted_currency, _)] = currencies.most_common(1)
    own = adopted_currency or project_currency(project)
    own_rate = None if adopted_currency else project.prices.exchange_rate
    product_list = project.prices.product_list or ProductList()
    entered_rates = ProductList(exchange_rates=(*quotation.exchange_rates, *product_list.exchange_rates))

    changes = []
    unconverted = []
    for part in known:
        into_project = conversion(part.currency or own, own, entered_rates, own_rate)
        if into_project is None or into_project.is_rough:
            unconverted.append(part.currency)
            continue
        row = rows_by_key[part.key.casefold()]
        quoted = scaled_price(part.price, into_project.factor * (1 + markup_percent / 100))
        changes.append(row.change_to(quoted.filled_from(row.price)))
    return MatchedQuotation(tuple(changes), adopted_currency, unknown_keys, tuple(unconverted))


def rows_to_quote(project: Project) -> list[PriceRow]:
    """Return the products to buy in any variant. Boxes, named costs and lump sums are none."""
    return [row for row in price_rows(project) if product_word(row.kind) in PRODUCT_NAMES]


def anonymous_key(kind: str) -> str:
    """Return the key of a part whose kind must not be shown, because a typed model names the client."""
    return f"part/{sha256(kind.encode()).hexdigest()[:12]}"


def project_currency(project: Project) -> str:
    named = cost_terms(project.designs[0], project.prices)[0] if project.designs else project.prices.currency
    return named or RATES_CURRENCY
