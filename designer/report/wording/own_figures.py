"""Figures that the architect has added to a passage, such as "Office can wait 4 hours" or "two Dell R660".

The generated text does not have them, so its changes cannot show that they are outdated. A passage with such a figure
therefore also keeps the design's main facts, and is to check when those change. One with an amount keeps the cost.
"""

import re

from designer.assessment.assess import Assessment
from designer.assessment.target_texts import targets_text
from designer.base.record import record
from designer.base.texts import Translator, msg, msg_n, with_semicolons
from designer.costs.bill import money_text
from designer.model.project_data.currency import USUAL_CURRENCIES
from designer.requirements.table import DISTANCE, GROWTH

_NUMBER = r"\d+(?:[.,]\d+)?"
_UNITS = r"%|[hs]\b|hour|hod|min|se[ck]|day|d[ne]n?\w?\b|km|vm|virtu|server|nod|host|core|j[aá]d|[gt]i?b"
_FIGURE = re.compile(rf"(?<![\w.,])({_NUMBER})[\s-]?(?:{_UNITS})", re.IGNORECASE)
_MODEL = re.compile(r"\b(?:[A-Z]+\d{2,}|\d{3,}[A-Z])\w*")
"""Matches R660, DL380 and 500T, but neither S2D nor a word such as Win2022."""
_MONEY_WORDS = (
    r"k[čc]|kr|korun\w*|kron[eo]r|crowns|zł|ft|eur[oa]?s?|dol+ar\w*|pounds|francs"
    r"|mil+ion\w*|mil|mio|thousand|tis|tisíc"
)
_CURRENCY = rf"(?:[$€£¥₹₪₩]|(?<![^\W\d])(?:(?i:{_MONEY_WORDS})|{'|'.join(sorted(USUAL_CURRENCIES))})(?![^\W\d]))"
_DIGITS = r"\d{1,12}(?:[.,'\s]\d{1,3}){0,4}"
_AMOUNT = re.compile(rf"{_CURRENCY}\.?\s?{_DIGITS}|{_DIGITS}(?:[.,][-–]|\s?[kmM]?\s?{_CURRENCY})")
"""Matches "€900", "kr. 85.000", "85 000 Kč", "85k EUR" and "85.000,-"."""


@record
class DesignFacts:
    """What the architect's own figures can depend on, in words: the ``main`` facts, and the total ``cost``."""

    main: str = ""
    cost: str = ""
    currency: str = ""

    def behind(self, own: str, generated: str) -> str:
        """Return the facts on which the figures of the ``own`` text rest; nothing if it adds none."""
        facts = [self.main] if has_own_figure(own, generated) else []
        has_own_number = not set(re.findall(_NUMBER, own)) <= set(re.findall(_NUMBER, generated))
        if has_own_number and first_amount(own, self.currency):
            facts.append(self.cost)
        return "; ".join(facts)


NO_FACTS = DesignFacts()


def has_own_figure(own: str, generated: str) -> bool:
    """Whether the text has a time, share, count, size or model number that is not in the generated text."""
    if not set(_MODEL.findall(own)) <= set(_MODEL.findall(generated)):
        return True
    return not set(_FIGURE.findall(own)) <= set(re.findall(_NUMBER, generated))


def first_figure(text: str) -> str | None:
    """Return the first time, share, count or size with its unit."""
    found = _FIGURE.search(text)
    if found is None:
        return None
    rest_of_unit = re.match(r"\w*", text[found.end() :])
    return found[0] + (rest_of_unit[0] if rest_of_unit else "")


def first_amount(text: str, currency: str) -> str | None:
    """Return the first amount of money. The project's ``currency`` counts even if it is not a usual one."""
    found = _AMOUNT.search(text)
    if found is None and currency:
        sign = re.escape(currency)
        found = re.search(rf"{sign}\s?{_DIGITS}|{_DIGITS}\s?\w*\s?{sign}", text)
    return found[0] if found else None


def design_facts(assessment: Assessment, translator: Translator) -> DesignFacts:
    total = assessment.total
    cost = msg("{title}: {value}", title=msg("Cost"), value=money_text(round(total.amount), total.currency))
    return DesignFacts(_main_facts(assessment, translator), translator.render(cost), total.currency)


def _main_facts(assessment: Assessment, translator: Translator) -> str:
    """Word the VMs, the servers, the growth, the distance, the targets and the products from the price list."""
    design = assessment.design
    facts = [msg_n("{n} VM", "{n} VMs", len(design.vms)), assessment.hardware.size_text]
    for fact in (GROWTH, DISTANCE):
        value = fact.read(design).get("")
        if value is not None:
            facts.append(msg("{title}: {value}", title=fact.title, value=fact.text(value)))
    products = dict.fromkeys(cost.listing.name for cost in assessment.total.parts if cost.listing.name)
    return "; ".join((translator.render(with_semicolons(*facts, targets_text(design))), *products))
