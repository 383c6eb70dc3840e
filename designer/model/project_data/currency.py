"""The one vocabulary of currencies: their codes and signs, and how to find them in a text.

Prices are in euros unless another currency is named. A field for the currency takes any text. In a heading or beside an
amount, only a code or a sign of this module counts, since "NBD" in "NBD support per year" is no currency.
"""

import re

RATES_CURRENCY = "EUR"
USUAL_CURRENCIES = frozenset({
    "AED", "AUD", "BRL", "CAD", "CHF", "CNY", "CZK", "DKK", "EUR", "GBP", "HKD", "HUF", "ILS", "INR", "JPY",
    "KRW", "MXN", "NOK", "NZD", "PLN", "RON", "SEK", "SGD", "USD", "ZAR",
})  # fmt: skip
"""The euro, and the currencies for which the program assumes an exchange rate."""
ISO_CODES = frozenset("""
    AED AFN ALL AMD ANG AOA ARS AUD AWG AZN BAM BBD BDT BGN BHD BIF BMD BND BOB BRL BSD BTN BWP BYN BZD CAD CDF CHF
    CLP CNY COP CRC CUP CVE CZK DJF DKK DOP DZD EGP ERN ETB EUR FJD FKP GBP GEL GHS GIP GMD GNF GTQ GYD HKD HNL HTG
    HUF IDR ILS INR IQD IRR ISK JMD JOD JPY KES KGS KHR KMF KPW KRW KWD KYD KZT LAK LBP LKR LRD LSL LYD MAD MDL MGA
    MKD MMK MNT MOP MRU MUR MVR MWK MXN MYR MZN NAD NGN NIO NOK NPR NZD OMR PAB PEN PGK PHP PKR PLN PYG QAR RON RSD
    RUB RWF SAR SBD SCR SDG SEK SGD SHP SLE SOS SRD SSP STN SYP SZL THB TJS TMT TND TOP TRY TTD TWD TZS UAH UGX USD
    UYU UZS VES VND VUV WST XAF XCD XCG XOF XPF YER ZAR ZMW ZWG
""".split())  # fmt: skip  # noqa: SIM905 - a list would take 150 lines
"""The legal tender of ISO 4217."""
_ALSO_WORDS = frozenset({"ALL", "AMD", "TOP"})
"""In a list of servers and switches, these codes mean something else."""
_CODES_BY_SIGN = {
    "": "EUR",
    "€": "EUR",
    "EURO": "EUR",
    "$": "USD",
    "US$": "USD",
    "£": "GBP",
    "KČ": "CZK",
    "KC": "CZK",
    "ZŁ": "PLN",
    "FT": "HUF",
    "FR": "CHF",
    "SFR": "CHF",
    "LEI": "RON",
    "A$": "AUD",
    "C$": "CAD",
    "NZ$": "NZD",
    "R$": "BRL",
    "₹": "INR",
    "₪": "ILS",
    "₩": "KRW",
}
"""The signs "kr" and "¥" are missing because each stands for usual currencies of quite different worth."""
_CODES_BY_SHARED_SIGN = {
    "$": {"USD", "CAD", "AUD", "NZD", "SGD", "HKD", "MXN"},
    "KR": {"SEK", "NOK", "DKK", "ISK"},
    "¥": {"JPY", "CNY"},
}
_SIGNS = sorted({*_CODES_BY_SIGN, *_CODES_BY_SHARED_SIGN} - {""}, key=lambda sign: (-len(sign), sign))
_SYMBOL = "|".join(re.escape(sign) for sign in _SIGNS if not sign.isalpha())
_ABBREVIATION = "|".join(sign for sign in _SIGNS if sign.isalpha())
_IN_ANY_CASE = rf"(?i:{'|'.join(sorted(USUAL_CURRENCIES))}|(?:{_ABBREVIATION})\.?)"
_CODE = "|".join(sorted(ISO_CODES - _ALSO_WORDS))
CURRENCY_PATTERN = rf"{_SYMBOL}|(?<![^\W\d])(?:{_IN_ANY_CASE}|{_CODE})(?![^\W\d])"
"""Matches a sign, or a code that is not part of a word. Only a usual code may be in small letters."""


def currency_code(currency: str) -> str:
    """Return ``CZK`` for ``czk`` or ``Kč``. A project that names no currency counts in euros."""
    spelling = _spelling(currency)
    return _CODES_BY_SIGN.get(spelling, spelling)


def is_currency_sign(text: str) -> bool:
    """Whether the text is a sign such as "€" or "US$"."""
    return _spelling(text) in _SIGNS


def is_sign_of(sign: str, currency: str) -> bool:
    """Whether a sign that several currencies share, such as "$", can stand for this one."""
    return currency_code(currency) in _CODES_BY_SHARED_SIGN.get(_spelling(sign), ())


def is_rates_currency(currency: str) -> bool:
    """Whether prices in this currency compare directly with the rates."""
    return currency_code(currency) == RATES_CURRENCY


def is_same_currency(first: str, second: str) -> bool:
    return currency_code(first) == currency_code(second)


def _spelling(currency: str) -> str:
    return currency.strip().removesuffix(".").upper()
