"""Find the currency and the period in an amount as quotations write it, such as ``1 234,50 €`` or ``900/month``."""

import re

from designer.model.project_data.currency import CURRENCY_PATTERN

_CURRENCY = re.compile(CURRENCY_PATTERN)
_NO_CENTS = re.compile(r"[.,][-–]")
"""As in the Czech "18 000,-"."""
_PERIODS = {
    12: r"month(?:ly)?|mo|mth|m[ěe]s(?:[íi]c|[íi][čc]n[ěeíi])?|p\.?\s?m|(?<=/)m",
    4: r"quarter(?:ly)?|[čc]tvrtlet(?:[íi]|n[ěeíi])|kvart[áa]l(?:n[ěeíi])?",
    1: r"year(?:ly)?|yr|annum|annual(?:ly)?|rok|ro[čc]n[ěeíi]|p\.?\s?a|(?<=/)[yr]",
}


def currencies_in(text: str) -> list[str]:
    """Return the signs and codes as they are written."""
    return _CURRENCY.findall(text)


def without_currency(text: str) -> str:
    return _NO_CENTS.sub("", _CURRENCY.sub("", text))


def without_period(text: str) -> tuple[str, int]:
    """Also return the payments in a year; 0 if the text names no period."""
    for times, words in _PERIODS.items():
        pattern = rf"(?i)(?:/\s*|\b(?:per|a|each|every|za|na)\s+)?(?<![^\W\d])(?:{words})\b\.?(?=\D*$)"
        if (rest := re.sub(pattern, "", text, count=1)) != text:
            return rest, times
    return text, 0
