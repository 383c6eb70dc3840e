"""Shorten a list of names to ranges that stand for no other name.

A reader takes "HV01–HV04" to include HV03, wherever that server is. So only the names decide what forms a range, and
never the elements' places in a design: HV01, HV02 and HV04 stay three names.
"""

import re
from collections.abc import Iterable, Iterator

_NUMBER = re.compile(r"[0-9]{1,9}")


def as_ranges(names: Iterable[str], *, most_named: int, dash: str = " … ") -> list[str]:
    """Return the names in their order, with a range for more than ``most_named`` that are numbered consecutively."""
    runs: list[list[str]] = []
    for name in names:
        if not runs or not _continues(runs[-1], name):
            runs.append([])
        runs[-1].append(name)

    parts = []
    for run in runs:
        parts += [f"{run[0]}{dash}{run[-1]}"] if len(run) > most_named else run
    return parts


def _continues(run: list[str], name: str) -> bool:
    """Whether the name is the run's first with one of its numbers counted on, as dc1-hv03 is after dc1-hv01 and 02."""
    first, count = run[0], len(run)
    return (run[-1], name) in zip(_counted_on(first, count - 1), _counted_on(first, count), strict=True)


def _counted_on(name: str, step: int) -> Iterator[str]:
    for number in _NUMBER.finditer(name):
        yield f"{name[: number.start()]}{int(number[0]) + step:0{len(number[0])}}{name[number.end() :]}"
