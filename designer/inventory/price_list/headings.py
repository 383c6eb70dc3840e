"""Recognise the columns of a price list by their English or Czech headings, in any order."""

import re
from collections.abc import Sequence
from enum import Enum, auto

from designer.base.record import record
from designer.inventory.parsing.amounts import currencies_in, without_currency
from designer.inventory.parsing.heading_words import words_of


class ListColumn(Enum):
    KIND = auto()
    NAME = auto()
    PART_NUMBER = auto()
    CPUS = auto()
    CORES = auto()
    MEMORY = auto()
    CAPACITY = auto()
    PORTS = auto()
    SPEED = auto()
    PRICE = auto()
    PER_YEAR = auto()
    PER_MONTH = auto()
    CURRENCY = auto()
    KEY = auto()


PRICE_COLUMNS = (ListColumn.PRICE, ListColumn.PER_YEAR, ListColumn.PER_MONTH)

_CHARGE = r"(?:price|cost|fee|support|maintenance|cena|naklady|poplatek|podpora|podpory)*"
_SPELLINGS = {
    ListColumn.KIND: ("kind|druh", "(?:product|item)?type|(?:typ|druh)(?:produktu|polozky)?", "category|kategorie"),
    ListColumn.NAME: (
        "(?:product|item|model)?name|nazev(?:produktu|polozky)?",
        "model|product|produkt|item|polozka",
        "description|popis",
    ),
    ListColumn.PART_NUMBER: (
        "part(?:number|no|#)|pn|(?:katalogove|kat)cislo",
        "sku|mpn|(?:product|item|order|article)(?:code|number|no)|(?:objednaci|produktove)cislo|cislodilu",
        "code|kod(?:produktu|zbozi)?",
    ),
    ListColumn.CPUS: ("cpus|(?:cpu)?sockets|processors|procesory|patice|pocet(?:cpu|procesoru|patic)|cpucount", "cpu"),
    ListColumn.CORES: ("(?:total|cpu)?cores(?:total|perserver)?|corecount|(?:pocet)?(?:jadra|jader)(?:celkem)?",),
    ListColumn.MEMORY: ("memory(?:size)?|ram|(?:operacni)?pamet(?:ram)?",),
    ListColumn.CAPACITY: (
        "usable(?:capacity)?|capacityusable|(?:vyuzitelna|uzitna|cista)kapacita",
        "capacity|kapacita",
        "size|velikost",
    ),
    ListColumn.PORTS: ("ports|portcount|porty|(?:pocet)?portu",),
    ListColumn.SPEED: ("(?:port)?speed|rychlost(?:portu)?", "bandwidth|sirkapasma"),
    ListColumn.PRICE: (
        "price|cena",
        "(?:sales?|selling)price|prodejnicena",
        "unitprice|price(?:perunit|each)|jednotkovacena|cena(?:za)?(?:kus|ks)",
        "(?:purchase|list)price|purchase|(?:unit)?cost|(?:nakupni|porizovaci|cenikova)cena|nakup|porizeni",
    ),
    ListColumn.PER_YEAR: (
        f"{_CHARGE}(?:peryear|ayear|eachyear|perannum|yearly|annual|annually|zarok|rocne|rocni){_CHARGE}",
        f"(?!year|rok){_CHARGE}(?:year|rok)",
    ),
    ListColumn.PER_MONTH: (
        f"{_CHARGE}(?:permonth|amonth|monthly|zamesic|mesicne|mesicni){_CHARGE}",
        f"(?!month|mesic){_CHARGE}(?:month|mesic)",
    ),
    ListColumn.CURRENCY: ("currency|mena",),
    ListColumn.KEY: ("quotationkey|klicpoptavky",),
}
"""Patterns for a heading without case, accents, spaces and unit. Where several columns match, the earlier one wins."""

_UNIT = re.compile(r"(?<![A-Z])(?i:[mgtp]i?b|[mg](?:bit(?:/s)?|b/s|bps|be))(?![^\W\d_]|/)")
_FILLER = re.compile(r"\b(?:in|v|net|(?:excl?|excluding|without) vat|bez dph|number of)\b")
_ABBREVIATION = re.compile(r"\b(?!VAT|DPH|PER|NET|FEE|MTH|ROK|KUS)[A-Z]{3}\b")
"""Such as the service level in "NBD support per year"."""
_ABOUT_PRICES = re.compile(r"prices?|cen[ay]|costs?|support|podpora")


@record
class ListHeading:
    """A recognised column. ``unit`` and ``currency`` are those in its heading, as they are written there."""

    position: int
    text: str
    unit: str = ""
    currency: str = ""


def recognised_columns(headings: Sequence[str]) -> dict[ListColumn, ListHeading]:
    columns: dict[ListColumn, ListHeading] = {}
    for column, patterns in _SPELLINGS.items():
        is_price = column in PRICE_COLUMNS
        plain = _plain_price_heading if is_price else _plain
        names = [plain(text) for text in headings]
        for pattern in patterns:
            positions = [position for position, name in enumerate(names) if re.fullmatch(pattern, name)]
            if positions:
                columns[column] = _heading(positions[0], headings[positions[0]], is_price=is_price)
                break
    return columns


def is_unit(text: str) -> bool:
    """Whether the text is only a unit or a currency, as in a row of units below the headings."""
    return not _plain(without_currency(text)) and not any(map(str.isdigit, text))


def is_about_prices(heading: str) -> bool:
    return any(map(_ABOUT_PRICES.fullmatch, words_of(heading).words))


def _heading(position: int, text: str, *, is_price: bool) -> ListHeading:
    unit = _UNIT.search(text)
    currencies = currencies_in(text) if is_price else []
    return ListHeading(position, text, unit[0] if unit else "", currencies[0] if currencies else "")


def _plain_price_heading(heading: str) -> str:
    return _plain(_ABBREVIATION.sub("", without_currency(heading)))


def _plain(heading: str) -> str:
    words = words_of(_UNIT.sub(" ", heading)).words
    return _FILLER.sub("", " ".join(words)).replace(" ", "")
