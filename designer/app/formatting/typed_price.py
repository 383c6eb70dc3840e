"""Reads a price as quotations write it, such as ``1 234,50 €`` or ``900/month``."""

from designer.base.texts import Message, Translator, msg
from designer.costs.bill import money_text
from designer.editing.undo.command import refusal
from designer.importing.parsing.amounts import without_currency, without_period
from designer.importing.parsing.table import number
from designer.model.prices import MOST_PRICE


def parse_amount(text: str, currency: str = "") -> float | None:
    """Return the amount, for a year if it recurs; None for an empty cell. Raises ``EditRefused`` for other text.

    A comma or point before exactly three digits separates thousands.
    """
    if text.strip() in {"", "-", "–"}:
        return None
    rest, times = without_period(text)
    amount = number(without_currency(rest.replace(currency, "")), whole=True)
    if amount is None or not 0 <= amount * (times or 1) <= MOST_PRICE:
        raise refusal(
            "price-unreadable",
            msg("“{text}” is not a price. Enter one such as 1,234.50 or 900/month.", text=text.strip()[:40]),
        )
    return round(amount * times, 2) if times else amount


def amount_text(amount: float | None, translator: Translator) -> str:
    """Write an amount so that :func:`parse_amount` reads it back."""
    return "" if amount is None else translator.number(amount, 0 if amount == round(amount) else 2)


def is_recurring(text: str) -> bool:
    return bool(without_period(text)[1])


def yearly_reading(text: str, currency: str = "") -> Message | None:
    """Say how a recurring price was understood."""
    if not is_recurring(text):
        return None
    amount = money_text(parse_amount(text, currency) or 0, currency or None)
    return msg("“{text}” counts as {amount} a year.", text=text.strip(), amount=amount)
