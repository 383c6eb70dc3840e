"""Linear and logarithmic chart axes with round tick values."""

from collections.abc import Iterable
from math import ceil, floor, log10

from msgspec import Struct

_STEPS = (1.0, 2.0, 5.0, 10.0)
_LOG_MARGIN = 0.3
"""Minimum distance in decades between the axis start and the lowest value, so that its bar is visible."""


class Axis(Struct, frozen=True):
    """An axis from ``low`` to ``high``; ``ticks`` are ascending and include both ends."""

    low: float
    high: float
    ticks: tuple[float, ...]
    is_log: bool = False

    def share(self, value: float) -> float:
        """Return the value's position on the axis, clamped to 0 to 1."""
        if self.is_log:
            fraction = (log10(max(value, self.low)) - log10(self.low)) / (log10(self.high) - log10(self.low))
        else:
            fraction = (value - self.low) / (self.high - self.low)
        return min(max(fraction, 0.0), 1.0)


def linear_axis(values: Iterable[float], *, from_zero: bool = True, most: int = 5) -> Axis:
    """Fit a linear axis with at most ``most`` steps of 1, 2 or 5."""
    known = list(values) or [0.0]
    low, high = min(0.0, *known) if from_zero else min(known), max(known)
    if high <= low:
        high = low + 1.0
    step = _step(low, high, most)
    first, last = floor(low / step + 1e-9), ceil(high / step - 1e-9)
    ticks = tuple(step * number for number in range(first, last + 1))
    return Axis(ticks[0], ticks[-1], ticks)


def log_axis(values: Iterable[float]) -> Axis:
    """Fit a logarithmic axis to the positive values, with a margin below the lowest."""
    known = [value for value in values if value > 0.0] or [1.0]
    first, last = floor(log10(min(known)) - _LOG_MARGIN), ceil(log10(max(known)) - 1e-9)
    last = max(last, first + 1)
    ticks = tuple(10.0**power for power in range(first, last + 1))
    return Axis(ticks[0], ticks[-1], ticks, is_log=True)


def _step(low: float, high: float, most: int) -> float:
    """Return the smallest step of 1, 2 or 5 times a power of ten that needs at most ``most`` intervals."""
    rough = (high - low) / most
    unit = 10.0 ** floor(log10(rough))
    for factor in _STEPS:
        step = unit * factor
        if ceil(high / step - 1e-9) - floor(low / step) <= most:
            return step
    return unit * _STEPS[-1] * 2
