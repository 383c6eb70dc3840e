"""Turns typed or pasted text into an edit of the price list."""

import re
from collections.abc import Sequence

from designer.analysis.bom.price_rows import PriceRow
from designer.base.texts import msg
from designer.editing.commands.prices import PriceChange, SetPrices
from designer.editing.undo.command import refusal
from designer.inventory.parsing.table import number
from designer.model.prices import MOST_PRICE

FIELDS = ("once", "yearly")
"""The fields of a price, in the order of the table's columns."""
_CURRENCY = re.compile(r"[€$£¥]|Kč|(?<![A-Za-z])[A-Z]{3}(?![A-Za-z])|[.,][-–]")


def parse_amount(text: str, currency: str = "") -> float | None:
    """Parse ``1 234,50``, ``1,234.50`` or ``€ 1.234``; None for an empty cell. Raises ``EditRefused`` for other text.

    A comma or point before exactly three digits separates thousands.
    """
    if text.strip() in {"", "-", "–"}:
        return None
    amount = number(_CURRENCY.sub("", text.replace(currency, "")), whole=True)
    if amount is None or not 0 <= amount <= MOST_PRICE:
        raise refusal(
            "price-unreadable",
            msg("“{text}” is not a price. Enter a number such as 1,234.50 or 1 234,50.", text=text.strip()[:40]),
        )
    return amount


def price_edit(rows: Sequence[PriceRow], field: int, cells: Sequence[Sequence[str]], currency: str) -> SetPrices:
    """Return the edit that writes a block of cells to the rows, from the field with this index on.

    Raises ``EditRefused`` if a cell is not a price or the block does not fit.
    """
    if len(cells) > len(rows) or any(field + len(texts) > len(FIELDS) for texts in cells):
        raise refusal("prices-misfit", msg("The copied cells do not fit here. Copy only the prices."))
    changes = []
    for row, texts in zip(rows, cells, strict=False):
        amounts = {name: parse_amount(text, currency) for name, text in zip(FIELDS[field:], texts, strict=False)}
        if row.is_licence_sum and amounts.get("yearly") is not None:
            raise refusal("prices-misfit", msg("A sum for all licences has no annual part."))
        changes.append(PriceChange(row.kind, row.price.evolve(**amounts), row.stored, row.is_licence_sum))
    return SetPrices(tuple(changes))
