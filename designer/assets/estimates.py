"""The shipped rates for estimating costs, read from ``resources/catalogue/estimates.json``."""

import json
from collections.abc import Mapping
from functools import cache

from designer.assets.loader import resource_bytes
from designer.model.prices import Rate


@cache
def shipped_rates() -> Mapping[Rate, float]:
    amounts = json.loads(resource_bytes("catalogue/estimates.json"))["rates"]
    return {rate: float(amounts[rate.value]) for rate in Rate}


@cache
def shipped_exchange_rates() -> Mapping[str, float]:
    """Return roughly what one euro buys, by currency code."""
    amounts = json.loads(resource_bytes("catalogue/estimates.json"))["exchange-rates"]
    return {code: float(amount) for code, amount in amounts.items()}
