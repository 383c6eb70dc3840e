"""Recognise the columns of a price list by their English or Czech headings, in any order.

The columns with prices have a module of their own, ``price_headings``, because a list often has several.
"""

import re
from collections.abc import Sequence

from msgspec import Struct

from designer.base.texts import Message, msg
from designer.importing.parsing.amounts import currencies_in, without_currency
from designer.importing.parsing.heading_words import words_of
from designer.model.list_corrections import ListColumn

PRICE_COLUMNS = (ListColumn.PRICE, ListColumn.PER_YEAR, ListColumn.PER_MONTH)
SIZE_COLUMNS = (
    ListColumn.CPUS,
    ListColumn.CORES,
    ListColumn.MEMORY,
    ListColumn.CAPACITY,
    ListColumn.PORTS,
    ListColumn.SPEED,
)
COLUMN_LABELS: dict[ListColumn, Message] = {
    ListColumn.NONE: msg("not used"),
    ListColumn.PRICE: msg("Price"),
    ListColumn.PER_YEAR: msg("Price per year"),
    ListColumn.PER_MONTH: msg("Price per month"),
    ListColumn.PERIOD: msg("Period"),
    ListColumn.CURRENCY: msg("Currency"),
    ListColumn.KIND: msg("Kind"),
    ListColumn.NAME: msg("Name"),
    ListColumn.DESCRIPTION: msg("Description"),
    ListColumn.PART_NUMBER: msg("Part number"),
    ListColumn.CPUS: msg("CPUs"),
    ListColumn.CORES: msg("Cores"),
    ListColumn.MEMORY: msg("Memory"),
    ListColumn.CAPACITY: msg("Capacity"),
    ListColumn.PORTS: msg("Ports"),
    ListColumn.SPEED: msg("Speed"),
    ListColumn.KEY: msg("Quotation key"),
}

_DESCRIPTION = "(?:product|item)?description|popis(?:produktu|polozky|zbozi)?"
_SPELLINGS = {
    ListColumn.KIND: (
        "kind|druh",
        "(?:product|item)?type|(?:typ|druh)(?:produktu|polozky)?",
        "(?:product)?(?:category|group)|kategorie|skupina",
    ),
    ListColumn.NAME: (
        "(?:product|item|model)?name|nazev(?:produktu|polozky|zbozi)?",
        "model|product|produkt|item|polozka",
        _DESCRIPTION,
    ),
    ListColumn.DESCRIPTION: (_DESCRIPTION, "spec(?:s|ifications?)?|configuration|details|specifikace|konfigurace"),
    ListColumn.PART_NUMBER: (
        "(?:mfr|mfg|manufacturer|vendor)?(?:part(?:number|no|code|#)|pn)|(?:katalogove|kat)cislo",
        "sku|mpn|(?:product|item|order|article|stock)(?:code|number|no)|(?:objednaci|produktove)cislo|cislodilu",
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
    ListColumn.PERIOD: (
        "billing(?:period|cycle|frequency)?|period|frequency|fakturace|obdobi|periodicita",
        "unit|uom|per|(?:merna)?jednotka|mj",
    ),
    ListColumn.CURRENCY: ("(?:iso)?(?:currency|ccy|curr?)(?:iso)?(?:code|id)?|mena|kodmeny",),
    ListColumn.KEY: ("quotationkey|klicpoptavky",),
}
"""Patterns for a heading without case, accents, spaces and unit. Where several columns match, the earlier one wins."""

_UNIT = re.compile(r"(?<![A-Z])(?i:[mgtp]i?b|[mg](?:bit(?:/s)?|b/s|bps|be))(?![^\W\d_]|/)")
_FILLER = re.compile(r"\b(?:in|v|net|(?:excl?|excluding|without) vat|bez dph|number of)\b")


class ListHeading(Struct, frozen=True):
    """A column of a sheet, whose ``text`` differs from all others there."""

    position: int
    text: str

    @property
    def unit(self) -> str:
        """The unit of a size, as it is written."""
        unit = _UNIT.search(self.text)
        return unit[0] if unit else ""

    @property
    def currency(self) -> str:
        """The currency of a price, as it is written."""
        return next(iter(currencies_in(self.text)), "")


def recognised_columns(headings: Sequence[str]) -> dict[ListColumn, ListHeading]:
    """Return all but the columns with prices."""
    columns: dict[ListColumn, ListHeading] = {}
    unclaimed = {position: _plain(text) for position, text in enumerate(headings)}
    for column, patterns in _SPELLINGS.items():
        for pattern in patterns:
            positions = [position for position, name in unclaimed.items() if re.fullmatch(pattern, name)]
            if positions:
                columns[column] = ListHeading(positions[0], headings[positions[0]])
                del unclaimed[positions[0]]
                break
    return columns


def is_unit(text: str) -> bool:
    """Whether the text is only a unit or a currency, as in a row of units below the headings."""
    return not _plain(without_currency(text)) and not any(map(str.isdigit, text))


def _plain(heading: str) -> str:
    words = words_of(_UNIT.sub(" ", heading)).words
    return _FILLER.sub("", " ".join(words)).replace(" ", "")
