"""Parse and format quantities with units, such as ``64 GiB``, ``0,6 ms`` or ``4 Gbit/s``."""

import re

from msgspec import Struct

from designer.base.texts import Language, Message, Translator, msg
from designer.base.units import MIB_PER_GIB

_GROUPED = re.compile(r"(?<![\d.,])[1-9]\d{0,2}(?:,\d{3})+(?![\d,])")
"""Matches a number with English thousands separators, as fields display it."""
_TYPED = re.compile(r"^([+-]?[\d\s\u00a0\u202f]*[.,]?\d+)\s*([^\d\s].*)?$")
_SYMBOL_BY_WORD = {
    **dict.fromkeys(("sec", "secs", "second", "seconds"), "s"),
    **dict.fromkeys(("mins", "minute", "minutes"), "min"),
    **dict.fromkeys(("hr", "hrs", "hour", "hours", "hod"), "h"),
    **dict.fromkeys(("day", "days", "den", "dny", "dní", "dnů"), "d"),
    **dict.fromkeys((":1", "x", "×"), ""),  # a ratio has no unit
    "percent": "%",
}


class Quantity(Struct, frozen=True):
    """A kind of quantity: its units with their factors to the base unit. The first unit is the default.

    ``digits`` is the maximum number of decimals shown; ``example`` appears in the error message.
    """

    units: tuple[tuple[str, float], ...]
    example: str
    digits: int = 2
    is_whole: bool = True
    groups_digits: bool = True
    typed_only: tuple[str, ...] = ()
    """Units that a field accepts but never shows, because a number that is typed over them means a smaller one."""

    def parse(self, text: str, language: Language = "en", *, over: str = "") -> int | float:
        """Parse the text into base units. Raises ``ValueError`` for invalid input.

        A comma is the decimal mark, unless it is an English thousands separator: ``24,000``. A bare number
        has the unit of the text that it is typed ``over``.
        """
        plain = _GROUPED.sub(lambda digits: digits[0].replace(",", ""), text) if language == "en" else text
        match = _TYPED.match(plain.strip())
        if match is None:
            raise ValueError(text)
        number = float(re.sub(r"[\s\u00a0\u202f]", "", match[1]).replace(",", "."))
        factor = self._factor("".join((match[2] or self._unit_in(over)).split()))
        return round(number * factor) if self.is_whole else number * factor

    def shown(self, value: float, translator: Translator) -> str:
        """The value in the largest unit in which it is exact within ``digits`` decimals."""
        if not self.groups_digits:
            return f"{value:.0f}"
        for unit, factor in sorted(self.units, key=lambda entry: -entry[1]):
            amount = value / factor
            is_exact = abs(amount * 10**self.digits - round(amount * 10**self.digits)) < 1e-6
            is_usual = abs(amount) >= 1 or unit == self.units[0][0]
            if unit and is_usual and is_exact and unit not in self.typed_only:
                return f"{translator.number(amount, self.digits, keep_zeros=False)}\u00a0{unit}"
        unit, factor = min(self.units, key=lambda entry: entry[1])
        plain = translator.number(value / factor, self.digits, keep_zeros=False)
        return f"{plain}\u00a0{unit}" if unit else plain

    def rounded(self, value: float, translator: Translator) -> str:
        """Format in the largest unit the value reaches, rounded. Use for computed values, never for input."""
        for unit, factor in sorted(self.units, key=lambda entry: -entry[1]):
            if unit and abs(value) >= factor:
                return f"{translator.number(value / factor, self.digits, keep_zeros=False)}\u00a0{unit}"
        return self.shown(value, translator)

    def refusal(self) -> Message:
        """Return the error message for text that cannot be parsed."""
        return msg("Enter a value such as {example}.", example=self.example)

    def _unit_in(self, shown: str) -> str:
        words = shown.split()
        return words[-1] if words and words[-1] in dict(self.units) else ""

    def _factor(self, unit: str) -> float:
        if not unit:
            return self.units[0][1]
        spellings = {unit.casefold(), _SYMBOL_BY_WORD.get(unit.casefold())}
        for name, factor in self.units:
            if name.casefold() in spellings:
                return factor
        for name, factor in self.units:
            if name and name.casefold().startswith(unit.casefold()):
                return factor
        raise ValueError(unit)


_GIB, _TIB = float(MIB_PER_GIB), float(MIB_PER_GIB * MIB_PER_GIB)
MEMORY = Quantity(
    (("GiB", _GIB), ("MiB", 1), ("TiB", _TIB), ("TB", _TIB), ("GB", _GIB), ("MB", 1)),
    "64\u00a0GiB",
    digits=1,
    typed_only=("TiB", "TB"),
)
SPACE = Quantity((("GiB", 1), ("TiB", _GIB), ("GB", 1), ("TB", _GIB)), "100\u00a0GiB", digits=1)
WINDOW = Quantity((("KiB", 1), ("MiB", _GIB), ("kB", 1), ("MB", _GIB)), "2834\u00a0KiB", digits=0)
RATE = Quantity((("Mbit/s", 1), ("Gbit/s", 1000), ("Mbps", 1), ("Gbps", 1000)), "4\u00a0Gbit/s")
LATENCY = Quantity((("ms", 1000), ("µs", 1), ("us", 1), ("s", 1_000_000)), "0.6\u00a0ms")
DURATION = Quantity((("ms", 1), ("s", 1000), ("min", 60_000), ("h", 3_600_000)), "5\u00a0s")
SECONDS = Quantity((("s", 1), ("min", 60), ("h", 3600), ("d", 86_400)), "5\u00a0min", digits=1)
WRITE_TIME = Quantity((("ms", 1), ("s", 1000)), "5\u00a0ms", is_whole=False)
PRICE = Quantity((("", 1),), "9000", is_whole=False)
RATIO = Quantity((("", 1),), "1.5", is_whole=False)
CORES = Quantity((("", 1000),), "1.5", digits=3)
CALENDAR_YEAR = Quantity((("", 1),), "2023", digits=0, groups_digits=False)
HOURS = Quantity((("h", 1),), "6\u00a0h", digits=0)
INTERVAL = Quantity((("s", 1), ("min", 60), ("h", 3600), ("d", 86_400)), "24\u00a0h", digits=1)
RETENTION = Quantity((("h", 1), ("d", 24)), "24\u00a0h", digits=0)
MINUTES = Quantity((("min", 60_000), ("s", 1000), ("h", 3_600_000)), "10\u00a0min", digits=1)
DISTANCE = Quantity((("km", 1),), "40\u00a0km", digits=0)
PERCENT = Quantity((("%", 1),), "20\u00a0%", digits=0)
FINE_PERCENT = Quantity((("%", 1),), "2.5\u00a0%", is_whole=False)
AVAILABILITY = Quantity((("%", 1),), "99.99\u00a0%", digits=5, is_whole=False)
COUNT = Quantity((("", 1),), "2", digits=0)
VLAN = Quantity((("", 1),), "100", digits=0, groups_digits=False)
MTU = Quantity((("", 1),), "9000", digits=0, groups_digits=False)
COPY_RATE = Quantity((("MiB/s", 1), ("GiB/s", _GIB)), "10\u00a0MiB/s", digits=1, is_whole=False)
WHOLE_COPY_RATE = Quantity((("MiB/s", 1), ("GiB/s", _GIB)), "100\u00a0MiB/s", digits=1)
BACKUP_RATE = Quantity((("MB/s", 1), ("GB/s", 1000)), "500\u00a0MB/s", digits=1, is_whole=False, typed_only=("GB/s",))
DAYS = Quantity((("d", 1), ("weeks", 7)), "14\u00a0d", digits=0, typed_only=("weeks",))
LONG_TIME = Quantity((("h", 3600), ("d", 86_400), ("min", 60), ("s", 1)), "8\u00a0h", digits=1)
