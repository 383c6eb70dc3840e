"""Units and their formatting. Times are in microseconds, memory in MiB, bandwidth in Mbit/s or MiB/s.

Texts use a non-breaking space before the unit.
"""

from math import floor, inf, log10

from designer.base.texts import Decimal, Message, msg

US_PER_MS = 1_000
US_PER_S = 1_000_000
KIB_PER_MIB = 1024
MIB_PER_GIB = 1024
GIB_PER_TIB = 1024
BITS_PER_MIB = 8 * 1024 * 1024
US_PER_MIN = 60 * US_PER_S
US_PER_H = 60 * US_PER_MIN
US_PER_DAY = 24 * US_PER_H


def seconds(microseconds: int) -> float:
    return microseconds / US_PER_S


def microseconds(seconds_value: float) -> int:
    """Seconds as whole microseconds, rounded to the nearest, halves up."""
    return int(seconds_value * US_PER_S + 0.5) if seconds_value >= 0 else -microseconds(-seconds_value)


def mib_per_second(rate_mbit: float, efficiency: float = 1.0) -> float:
    """Convert a bandwidth in decimal Mbit/s, times ``efficiency``, to MiB/s."""
    return rate_mbit * 1_000_000 * efficiency / BITS_PER_MIB


def memory_text(mib: int) -> Message:
    """Format memory: GiB with at most one decimal from 1 GiB on, MiB below."""
    if abs(mib) < MIB_PER_GIB:
        return msg("{value}\u00a0MiB", value=mib)
    return msg("{value}\u00a0GiB", value=Decimal(mib / MIB_PER_GIB, 1, keep_zeros=False))


def capacity_text(capacity_gib: int) -> Message:
    """Format an array's capacity: TiB with at most one decimal from 1 TiB on, GiB below."""
    if capacity_gib < GIB_PER_TIB:
        return gib_text(capacity_gib)
    return msg("{value}\u00a0TiB", value=Decimal(capacity_gib / GIB_PER_TIB, 1, keep_zeros=False))


def gib_text(size_gib: int) -> Message:
    return msg("{value}\u00a0GiB", value=size_gib)


def seconds_text(value_s: float, digits: int = 1) -> Message:
    return msg("{value}\u00a0s", value=Decimal(value_s, digits))


def milliseconds_text(value_us: int) -> Message:
    """A latency given in microseconds, shown in milliseconds with at most two decimals."""
    return msg("{value}\u00a0ms", value=Decimal(value_us / US_PER_MS, 2, keep_zeros=False))


def two_digits(value: float, *, keep_zeros: bool = False) -> Decimal:
    """Round an estimate to two significant digits, halves up."""
    if value <= 0:
        return Decimal(value, 0)
    step = 10.0 ** (floor(log10(value)) - 1)
    rounded = floor(round(value / step, 6) + 0.5) * step
    return Decimal(rounded, max(0, 1 - floor(round(log10(rounded), 6))), keep_zeros)


def duration_text(time_us: int) -> Message:
    """Format an estimated duration to two significant digits: 310 ms, 8.8 s, 1.7 min, 62 min, 15 h."""
    if time_us > 0 and (value := two_digits(time_us / US_PER_MS)).value < 1000:
        return msg("{value}\u00a0ms", value=value)
    if (value := two_digits(time_us / US_PER_S)).value < 60:
        return msg("{value}\u00a0s", value=value)
    if (value := two_digits(max(time_us / US_PER_MIN, 1))).value < 100:  # 59.6 s is 1 min, not 0.99
        return msg("{value}\u00a0min", value=value)
    return msg("{value}\u00a0h", value=two_digits(time_us / US_PER_H))


def rounded_s(time_s: float) -> float:
    """Round an estimated duration as :func:`duration_text` does, so that what reads the same compares as equal."""
    if time_s == inf:
        return inf
    if two_digits(time_s).value < 60:
        return two_digits(time_s).value
    unit_s = 60 if two_digits(time_s / 60).value < 100 else 3600
    return two_digits(max(time_s / unit_s, 1)).value * unit_s


def exact_duration_text(time_us: int) -> Message:
    """Format a setting or a target without rounding: 500 ms, 90 s, 15 min, 2 h."""
    if 0 < time_us < US_PER_S:
        return milliseconds_text(time_us)
    if not time_us or time_us % US_PER_MIN:
        return msg("{value}\u00a0s", value=Decimal(time_us / US_PER_S, 3, keep_zeros=False))
    if time_us % US_PER_H:
        return msg("{value}\u00a0min", value=time_us // US_PER_MIN)
    return msg("{value}\u00a0h", value=time_us // US_PER_H)


def rate_text(rate_mbit: int) -> Message:
    """Format a bandwidth: Gbit/s from 1,000 Mbit/s on."""
    if rate_mbit >= 1000:
        return msg("{value}\u00a0Gbit/s", value=Decimal(rate_mbit / 1000, 2, keep_zeros=False))
    return msg("{value}\u00a0Mbit/s", value=rate_mbit)


def percent_text(value: float, digits: int = 0) -> Message:
    """Format a percentage: 83 is shown as 83 %."""
    return msg("{value}\u00a0%", value=Decimal(value, digits))


_BINARY = (
    msg("{value}\u00a0KiB"),
    msg("{value}\u00a0MiB"),
    msg("{value}\u00a0GiB"),
    msg("{value}\u00a0TiB"),
    msg("{value}\u00a0PiB"),
    msg("{value}\u00a0EiB"),
)
_TIMES = (
    (msg("{value}\u00a0µs"), 1),
    (msg("{value}\u00a0ms"), US_PER_MS),
    (msg("{value}\u00a0s"), US_PER_S),
    (msg("{value}\u00a0min"), US_PER_MIN),
    (msg("{value}\u00a0h"), US_PER_H),
    (msg("{value}\u00a0d"), 86_400 * US_PER_S),
)
_Ladder = tuple[tuple[Message, int], ...]


def _binary_from(place: int) -> _Ladder:
    return tuple((unit, 1024**step) for step, unit in enumerate(_BINARY[place:]))


def _times_from(place: int) -> _Ladder:
    first = _TIMES[place][1]
    return tuple((unit, factor // first) for unit, factor in _TIMES[place:])


_LADDERS: dict[str, _Ladder] = {
    "_mib_s": ((msg("{value}\u00a0MiB/s"), 1),),
    "_mb_s": ((msg("{value}\u00a0MB/s"), 1),),
    "_kib": _binary_from(0),
    "_mib": _binary_from(1),
    "_gib": _binary_from(2),
    "_mbit": ((msg("{value}\u00a0Mbit/s"), 1), (msg("{value}\u00a0Gbit/s"), 1000)),
    "_us": _times_from(0),
    "_ms": _times_from(1),
    "_s": _times_from(2),
    "_min": _times_from(3),
    "_h": _times_from(4)[:1],
    "_days": _times_from(5),
    "_km": ((msg("{value}\u00a0km"), 1),),
    "_millicores": ((msg("{value}"), 1000),),
    "_percent": ((msg("{value}\u00a0%"), 1),),
}
"""The units for each field-name suffix, smallest first, each with its factor."""


def with_unit(name: str, value: float) -> Message | float:
    """Format a field's value in the largest unit that keeps it exact; return it bare if the field has no unit."""
    ladder = next((units for ending, units in _LADDERS.items() if name.endswith(ending)), None)
    if ladder is None:
        return value
    fitting = [step for step in ladder if value and value % step[1] == 0]
    unit, factor = fitting[-1] if fitting else ladder[0]
    return Message(unit.text, (("value", Decimal(value / factor, 2, keep_zeros=False)),))
