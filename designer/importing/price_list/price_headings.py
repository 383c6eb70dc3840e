"""Decide which column of a price list is the client's price.

A reseller's list has several prices side by side, such as "Cost", "List price" and "Sell price". Each heading gets a
period and a rank from its words. In each period, the sole column of the best rank is the price. Where no column stands
out, none is read until the architect says which.
"""

import re
from collections.abc import Container, Sequence
from enum import IntEnum

from msgspec import Struct

from designer.importing.parsing.amounts import without_currency
from designer.importing.parsing.heading_words import words_of
from designer.importing.price_list.headings import PRICE_COLUMNS, ListHeading
from designer.model.list_corrections import ListColumn

_WORDS = {
    "yearly": "(?:per|an?|each|za)?(?:yearly|year|annum|annually|annual|rocn[ei]|rok)",
    "monthly": "(?:per|a|za)?(?:monthly|month|mesicn[ei]|mesic)",
    "purchase": "purchase|costs?|buying|buy|nakupni|nakup|naklady?|porizovaci|porizeni",
    "trade": "dealerska|dealer|reseller|partnerska|partner|distributor|trade|wholesale|velkoobchodni",
    "selling": "selling|sell|sales?|prodejni|prodej",
    "client": "(?:to|for)?(?:customer|client)|enduser|koncova|zakaznicka|prozakaznika",
    "advised": "rrp|m?srp",
    "reference": "list|retail|net|your|our|cenikova|doporucena|vase|nase",
    "price": "prices?|cena",
    "charge": "fee|support|maintenance|poplatek|podpor[ay]",
    "filler": "(?:per)?unit|each|one(?:time|off)|jednotkova|jednorazov[ae]|(?:za)?(?:kus|ks|mj)",
}
"""The words that a price's heading consists of, without case, accents and spaces."""
_WORD = re.compile("|".join(f"(?P<{meaning}>{words})" for meaning, words in _WORDS.items()))
_NAMING_A_PRICE = {"price", "purchase", "selling", "advised"}
_LEFT_OUT = re.compile(r"\b(?:in|v|(?:ex|excl?|excluding|without) (?:vat|tax|gst)|bez dph)\b")
_ABBREVIATION = re.compile(r"\b(?!VAT|DPH|TAX|GST|PER|NET|FEE|ROK|KUS|RRP|SRP|BUY|OUR|ONE|OFF|END|BEZ|INC)[A-Z]{3}\b")
"""Such as the service level in "NBD support per year"."""
_REPEAT_MARK = re.compile(r" \(\d+\)$")
_MAY_BE_CLIENTS = re.compile(r"prices?|cen[ay]|sell|selling|prodej\w*")


class _Rank(IntEnum):
    SELLING = 0
    """A plain price, or one that is said to be the client's."""
    UNCERTAIN = 1
    """A list price or a net price, which either side of a sale may pay."""
    PURCHASE = 2


class _Candidate(Struct, frozen=True):
    heading: ListHeading
    column: ListColumn
    rank: _Rank
    words: str


class PriceColumns(Struct, frozen=True):
    """For each period, the column that is ``chosen``, or else the ``rivals`` of which none stands out."""

    chosen: dict[ListColumn, ListHeading]
    rivals: dict[ListColumn, tuple[ListHeading, ...]]


def price_columns(headings: Sequence[str], numeric_columns: Container[int]) -> PriceColumns:
    """Choose the column of the price for each period, or list the rivals where none stands out.

    ``numeric_columns`` are the positions of the columns that hold any number.
    """
    columns = [ListHeading(position, text) for position, text in enumerate(headings)]
    candidates = [candidate for candidate in map(_candidate, columns) if candidate]
    ranked = {candidate.heading for candidate in candidates}
    unranked = [
        heading
        for heading in columns
        if heading not in ranked and heading.position in numeric_columns and may_be_price(heading.text)
    ]
    one_time_ranks = {candidate.rank for candidate in candidates if candidate.column is ListColumn.PRICE}
    has_both_sides = _Rank.PURCHASE in one_time_ranks and len(one_time_ranks) > 1

    found = PriceColumns({}, {})
    for column in PRICE_COLUMNS:
        best = _best_candidates([candidate for candidate in candidates if candidate.column is column], numeric_columns)
        if not best:
            continue
        rivals = tuple(candidate.heading for candidate in best)
        is_purchase = best[0].rank is _Rank.PURCHASE
        if is_purchase and column is ListColumn.PRICE:
            rivals += tuple(unranked)
        # "Cost per year" is an ordinary heading, unless "Cost" is what this list calls the firm's own prices.
        if len(rivals) > 1 or (is_purchase and has_both_sides):
            found.rivals[column] = rivals
        else:
            found.chosen[column] = rivals[0]
    return found


def names_price(heading: str) -> bool:
    return may_be_price(heading) or _candidate(ListHeading(0, heading)) is not None


def names_purchase_price(heading: str) -> bool:
    """Whether the heading says that the firm pays this price, as "Cost" and "Dealer price Q3" do."""
    if (candidate := _candidate(ListHeading(0, heading))) is not None:
        return candidate.rank is _Rank.PURCHASE
    known_words = filter(None, map(_WORD.fullmatch, words_of(heading).words))
    return _rank({word.lastgroup for word in known_words}) is _Rank.PURCHASE


def may_be_price(heading: str) -> bool:
    return any(map(_MAY_BE_CLIENTS.fullmatch, words_of(heading).words))


def _best_candidates(candidates: list[_Candidate], numeric_columns: Container[int]) -> list[_Candidate]:
    """Return the candidates of the best rank; only the first if they are one price in several currencies.

    An empty column gives way only to one of its own rank: the firm's cost never stands in for a missing selling price.
    """
    best_rank = min((candidate.rank for candidate in candidates), default=None)
    best = [candidate for candidate in candidates if candidate.rank is best_rank]
    best = [candidate for candidate in best if candidate.heading.position in numeric_columns] or best[:1]
    currencies = {candidate.heading.currency for candidate in best}
    is_one_price = len({candidate.words for candidate in best}) == 1 and len(currencies) == len(best)
    return best[:1] if is_one_price else best


def _candidate(heading: ListHeading) -> _Candidate | None:
    """Return the period and the rank of a price's heading; None if it is no price, or has an unknown word."""
    text = _ABBREVIATION.sub("", without_currency(_REPEAT_MARK.sub("", heading.text)))
    words = _LEFT_OUT.sub("", " ".join(words_of(text).words)).replace(" ", "")
    if _WORD.sub("", words) or words in {"year", "rok", "month", "mesic"}:
        return None
    meanings = {word.lastgroup for word in _WORD.finditer(words)}
    if "yearly" in meanings:
        column = ListColumn.PER_YEAR
    elif "monthly" in meanings:
        column = ListColumn.PER_MONTH
    elif meanings & _NAMING_A_PRICE and "charge" not in meanings:
        column = ListColumn.PRICE
    else:
        return None
    return _Candidate(heading, column, _rank(meanings), words)


def _rank(meanings: set[str | None]) -> _Rank:
    if meanings & {"selling", "client"}:
        return _Rank.SELLING
    if meanings & {"purchase", "trade"}:
        return _Rank.PURCHASE
    return _Rank.UNCERTAIN if meanings & {"advised", "reference"} else _Rank.SELLING
