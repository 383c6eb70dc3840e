"""Turns typed or pasted text into an edit of the prices."""

from collections.abc import Sequence

from PySide6.QtWidgets import QLineEdit

from designer.app.formatting.typed_price import is_recurring, parse_amount
from designer.app.services.context import AppContext
from designer.base.texts import Translator, msg
from designer.costs.price_rows import PriceRow
from designer.costs.rates import assumed_exchange_rate
from designer.editing.commands.prices import SetPrices
from designer.editing.undo.command import refusal
from designer.model.prices import (
    LEAST_EXCHANGE_RATE,
    MOST_COST_COUNT,
    MOST_EXCHANGE_RATE,
    MOST_MARKUP_PERCENT,
    PriceColumn,
)

FIELDS = tuple(column.value for column in PriceColumn)
"""The fields of a price, in the order of the table's columns."""


def parse_exchange_rate(text: str) -> float | None:
    """Return None for an empty field. Unlike in a price, ``24.335`` has three decimals. Raises ``EditRefused``."""
    if not text.strip():
        return None
    try:
        rate = float("".join(text.split()).replace(",", "."))
    except ValueError:
        rate = 0.0
    if not LEAST_EXCHANGE_RATE <= rate <= MOST_EXCHANGE_RATE:
        reason = msg("“{text}” is not an exchange rate. Enter what one euro buys, such as 24.5.", text=text[:40])
        raise refusal("price-unreadable", reason)
    return rate


def parse_markup(text: str) -> float:
    """Return 0 for an empty field. Raises ``EditRefused``."""
    try:
        percent = float("".join(text.split()).removesuffix("%").replace(",", ".") or 0)
    except ValueError:
        percent = -1.0
    if not 0 <= percent <= MOST_MARKUP_PERCENT:
        reason = msg(
            "“{text}” is not a mark-up. Enter a percentage from 0 to {most}.", text=text[:40], most=MOST_MARKUP_PERCENT
        )
        raise refusal("price-unreadable", reason)
    return percent


def parse_quantity(text: str) -> int:
    """Raises ``EditRefused``."""
    try:
        count = int("".join(text.split()))
    except ValueError:
        count = 0
    if not 1 <= count <= MOST_COST_COUNT:
        reason = msg(
            "“{text}” is not a quantity. Enter a whole number from 1 to {most}.", text=text[:40], most=MOST_COST_COUNT
        )
        raise refusal("price-unreadable", reason)
    return count


def show_exchange_rate(context: AppContext, field: QLineEdit, currency: str, per_euro: float | None) -> None:
    """Show the rate that was entered. An empty field names the assumed one, if the currency has any."""
    field.setText(plain_number_text(per_euro, context.translator))
    assumed = plain_number_text(assumed_exchange_rate(currency), context.translator)
    field.setPlaceholderText(context.text(msg("{rate} (assumed)", rate=assumed)) if assumed else "")


def plain_number_text(value: float | None, translator: Translator) -> str:
    """Write the number without a thousands separator, so that :func:`parse_exchange_rate` reads it back."""
    if value is None:
        return ""
    decimal_mark = translator.number(0.5, 1)[1]
    return f"{value:.10g}".replace(".", decimal_mark)


def price_edit(rows: Sequence[PriceRow], field: int, cells: Sequence[Sequence[str]], currency: str) -> SetPrices:
    """Return the edit that writes a block of cells to the rows, from the field with this index on.

    A recurring price is the yearly one in either column.
    Raises ``EditRefused`` if a cell is not a price or the block does not fit.
    """
    if len(cells) > len(rows) or any(field + len(texts) > len(FIELDS) for texts in cells):
        raise refusal("prices-misfit", msg("The copied cells do not fit here. Copy only the prices."))
    changes = []
    for row, texts in zip(rows, cells, strict=False):
        amounts = {name: parse_amount(text, currency) for name, text in zip(FIELDS[field:], texts, strict=False)}
        if field == 0 and texts and is_recurring(texts[0]):
            if amounts.get("yearly"):
                raise refusal("prices-misfit", msg("A row can have only one recurring price."))
            amounts = {"yearly": amounts["once"]} | ({"once": None} if texts[1:] else {})
        changes.append(row.change_to(row.price.evolve(**amounts)))
    return SetPrices(tuple(changes))
