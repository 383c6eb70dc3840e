"""Find the column that gives the currency of the prices by its values, where no heading is known to name it.

A reseller's list may have the currency in which it buys beside the prices at which it sells. So a column is read only
if nothing else can be meant.
"""

from collections.abc import Mapping

from designer.importing.parsing.heading_words import words_of
from designer.importing.price_list.headings import PRICE_COLUMNS, ListHeading
from designer.importing.price_list.price_headings import names_price
from designer.importing.price_list.row_prices import currencies_in_title
from designer.importing.price_list.sheet import PriceSheet
from designer.model.list_corrections import ListColumn


def currency_column(sheet: PriceSheet, columns: Mapping[ListColumn, ListHeading]) -> ListHeading | None:
    """Return the one column of currencies that belongs to the prices among the ``columns`` that are read."""
    prices = [columns[column] for column in PRICE_COLUMNS if column in columns]
    if any(price.currency for price in prices) or currencies_in_title(sheet.title):
        return None
    own_words = {word for price in prices for word in words_of(price.text).words}
    other_words: set[str] = set()
    for position in sheet.positions_with_numbers - {price.position for price in prices}:
        if position < len(sheet.headings) and names_price(sheet.headings[position]):
            other_words.update(words_of(sheet.headings[position]).words)

    candidates = []
    for heading in unread_currency_columns(sheet, columns):
        words = set(words_of(heading.text).words)
        # Beside "Cost" and "Sell price", only "Sell currency" is clearly that of the price.
        is_of_price = bool(words & (own_words - other_words))
        if is_of_price or not other_words:
            candidates.append(heading)
    return candidates[0] if len(candidates) == 1 else None


def unread_currency_columns(sheet: PriceSheet, columns: Mapping[ListColumn, ListHeading]) -> list[ListHeading]:
    """Return the columns that hold currencies, and are not among the ``columns`` that are read."""
    unread = sheet.positions_with_currencies - {heading.position for heading in columns.values()}
    return [ListHeading(position, text) for position, text in enumerate(sheet.headings) if position in unread]
