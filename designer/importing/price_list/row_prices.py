"""Read the price of a row, and find its currency.

A comma or point before exactly three digits separates thousands, as it does in a typed price. If other prices in the
file use that mark for decimals, the cell is ambiguous.
"""

import re
from collections.abc import Mapping, Sequence

from designer.base.texts import msg, truncated
from designer.importing.parsing.amounts import currencies_in, without_currency, without_period
from designer.importing.parsing.table import number, plain_head
from designer.importing.price_list.headings import PRICE_COLUMNS, ListHeading
from designer.importing.price_list.sheet import PriceSheet, RowUnreadable, SheetRow
from designer.importing.price_list.sizes import ambiguous_cell, unreadable_cell
from designer.model.list_corrections import ListColumn
from designer.model.prices import MOST_CURRENCY_LENGTH, MOST_PRICE, Price
from designer.model.project_data.currency import CURRENCY_PATTERN, USUAL_CURRENCIES, currency_code, is_sign_of

_PAYMENTS_A_YEAR = {ListColumn.PRICE: 0, ListColumn.PER_YEAR: 1, ListColumn.PER_MONTH: 12}
_NO_PRICE = re.compile(r"|(?:price|cena)?(?:(?:up)?onrequest|nadotaz|navyzadani|dohodou)|poa|por|tb[acd]|na|call")
_FREE = re.compile(r"free|included|incl|zdarma|vcene")
_DECIMALS = re.compile(r"\d([.,])\d\d?(?![\d.,])")
_GROUP_OR_DECIMALS = re.compile(r"[1-9]\d{0,2}([.,])\d{3}")
_SPACED_DIGITS = re.compile(r"\d (?!\d{3}(?!\d))\d")
"""Two numbers in one cell, such as "900 12", as opposed to the thousands in "18 000"."""
_TITLE_CURRENCY = re.compile(rf"\b(?i:in|v) ({CURRENCY_PATTERN})(?!\w)")
_FORMAT_CURRENCY = re.compile(r"\[\$([^\]-]*)[^\]]*\]")
_FORMAT_CODES = re.compile(r'\[[^\]]*\]|[_*].|[\\"]')
"""Colours, conditions, padding and quoting in a workbook's number format."""


class PriceReader:
    """Reads the rows of one sheet. Its methods raise ``RowUnreadable``.

    A ``chosen_currency`` replaces those of the headings and the title.
    """

    def __init__(
        self,
        sheet: PriceSheet,
        columns: Mapping[ListColumn, ListHeading],
        rows: Sequence[SheetRow],
        chosen_currency: str,
    ) -> None:
        self._chosen_currency = chosen_currency
        self._heading_currencies = {column: columns[column].currency for column in PRICE_COLUMNS if column in columns}
        in_title = currencies_in_title(sheet.title)
        in_headings = {currency_code(sign) for sign in self._heading_currencies.values() if sign}
        stated = in_headings or in_title
        self._sheet_currency = stated.pop() if len(stated) == 1 else ""
        self._decimal_marks: set[str] = set()
        for row in rows:
            for column in PRICE_COLUMNS:
                if isinstance(row.value(column), str):
                    self._decimal_marks.update(_DECIMALS.findall(row.text(column)))

    def price(self, row: SheetRow) -> Price:
        """A recurring amount is the yearly one in any column."""
        once = None
        yearly_amounts = set()
        for column in PRICE_COLUMNS:
            amount, payments = self._amount(row, column)
            if amount is not None and payments:
                yearly_amounts.add(round(amount * payments, 2))
            elif amount is not None:
                once = amount
        if len(yearly_amounts - {0}) > 1:
            raise RowUnreadable(msg("it has two different recurring prices"))
        return Price(once=once, yearly=max(yearly_amounts, default=None))

    def currency(self, row: SheetRow) -> str:
        """Return the code, or nothing if the file names none. What the row says comes before a heading or a title."""
        of_row = row.text(ListColumn.CURRENCY)
        if len(of_row) > MOST_CURRENCY_LENGTH or any(map(str.isdigit, of_row)):
            raise unreadable_cell(row, ListColumn.CURRENCY, "EUR")
        codes = {currency_code(of_row)} if of_row else set()
        for column in PRICE_COLUMNS:
            if not _has_amount(row, column):
                continue
            around = of_row or self._chosen_currency or self._heading_currencies[column] or self._sheet_currency
            signs = currencies_in(row.text(column)) or _currencies_in_format(row.number_format(column))
            for sign in signs or [around]:
                if sign:
                    codes.add(currency_code(around if is_sign_of(sign, around) else sign))
        if len(codes) > 1:
            listed = tuple(truncated(code, MOST_CURRENCY_LENGTH) for code in sorted(codes))
            raise RowUnreadable(msg("it names several currencies: {currencies}", currencies=listed))
        return codes.pop() if codes else ""

    def _amount(self, row: SheetRow, column: ListColumn) -> tuple[float | None, int]:
        """Also return the payments in a year, which are 0 for a purchase."""
        value = row.value(column)
        payments = _PAYMENTS_A_YEAR[column]
        if column is ListColumn.PRICE and has_one_time_price_only(row):
            payments = payments_a_year(row.text(ListColumn.PERIOD))
        if not any(map(str.isdigit, row.text(column))):
            return _amount_in_words(row, column), payments
        if isinstance(value, str):
            rest, stated_payments = without_period(row.text(column))
            payments = stated_payments or payments
            digits = without_currency(rest.replace(row.text(ListColumn.CURRENCY), "")).strip()
            unclear = _GROUP_OR_DECIMALS.fullmatch(digits)
            if unclear and unclear[1] in self._decimal_marks:
                raise ambiguous_cell(row, column, "18000")
            amount = None if _SPACED_DIGITS.search(digits) else number(digits, whole=True)
        else:
            amount = number(value)
        if amount is None or not 0 <= amount * max(payments, 1) <= MOST_PRICE:
            raise unreadable_cell(row, column, "18000")
        return amount, payments


def payments_a_year(period: str) -> int:
    """Return 12 for "per month". A price for "3 years" is paid once, like one for "each", which gives 0."""
    rest, payments = without_period(period)
    return 0 if re.search(r"[2-9]|\d\d", rest) else payments


def has_one_time_price_only(row: SheetRow) -> bool:
    """Whether only the row's period can make its price a recurring one. Beside such a one, it is a set-up fee."""
    recurring = (_has_amount(row, column) for column in (ListColumn.PER_YEAR, ListColumn.PER_MONTH))
    is_recurring = any(recurring) or without_period(row.text(ListColumn.PRICE))[1] > 0
    return _has_amount(row, ListColumn.PRICE) and not is_recurring


def currencies_in_title(title: str) -> set[str]:
    """A usual code counts anywhere, as in "Prices (NZD, excl. GST)". A sign or a small-lettered code needs "in"."""
    codes = set(re.findall(r"\b[A-Z]{3}\b", title)) & USUAL_CURRENCIES
    # "NZD" and "in $" name one currency.
    signs = [sign for sign in _TITLE_CURRENCY.findall(title) if not any(is_sign_of(sign, code) for code in codes)]
    return codes | set(map(currency_code, signs))


def _amount_in_words(row: SheetRow, column: ListColumn) -> float | None:
    """An accounting format shows an empty amount as a dash beside the currency."""
    word, _ = plain_head(row.text(column))
    if _FREE.fullmatch(word):
        return 0.0
    is_dash = without_currency(row.text(column)).strip() in {"-", "–"}
    if not is_dash and not _NO_PRICE.fullmatch(word):
        raise unreadable_cell(row, column, "18000")
    return None


def _has_amount(row: SheetRow, column: ListColumn) -> bool:
    """Whether the cell has a number other than 0, which is the same in any currency."""
    return re.search("[1-9]", row.text(column)) is not None


def _currencies_in_format(number_format: str) -> list[str]:
    """Excel keeps a typed "18 000 Kč" as a number, and moves the currency into the cell's format."""
    return currencies_in(_FORMAT_CODES.sub("", _FORMAT_CURRENCY.sub(r" \1 ", number_format)))
