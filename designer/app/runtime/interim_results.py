"""What a heavy job has found so far, in memory that its worker process shares with the window.

The worker writes each value into the next free slot, encoded as a job's outcome is. The window reads the slots whenever
it polls the job's progress, so neither waits for the other. A slot is counted only after it has been written.
"""

from collections.abc import Iterable
from multiprocessing import get_context
from multiprocessing.reduction import ForkingPickler
from typing import Any

_SLOT_COUNT = 16
_SLOT_BYTES = 16 * 1024


class InterimResults:
    """Holds a few small values, such as texts. A process can get it only as an argument of its start."""

    def __init__(self) -> None:
        spawn = get_context("spawn")
        self._slots: Any = spawn.RawArray("c", _SLOT_COUNT * _SLOT_BYTES)
        self._count: Any = spawn.RawValue("i", 0)

    def clear(self) -> None:
        self._count.value = 0

    def append(self, value: object) -> None:
        """Add the value, unless it does not fit. The job's outcome does not depend on it."""
        encoded = bytes(ForkingPickler.dumps(value))
        if self._count.value < _SLOT_COUNT and len(encoded) <= _SLOT_BYTES:
            start = self._count.value * _SLOT_BYTES
            self._slots[start : start + len(encoded)] = encoded
            self._count.value += 1

    def snapshot(self) -> list[bytes]:
        """Return a copy of what has been written, for :func:`values_in`."""
        starts = range(0, self._count.value * _SLOT_BYTES, _SLOT_BYTES)
        return [self._slots[start : start + _SLOT_BYTES] for start in starts]


def values_in(snapshot: Iterable[bytes]) -> list[Any]:
    return list(map(ForkingPickler.loads, snapshot))
