"""The VM's writes in a close-up: what becomes of them, and one of them on its way.

A write goes from the node to the storage and on to the mirror, and its confirmation returns by the same lines. If the
copy is asynchronous, the confirmation comes first. The pace is that of the screen, since a real write takes a
millisecond.
"""

from collections.abc import Iterator, Sequence
from copy import replace
from enum import IntEnum, auto

from msgspec import Struct

from designer.base.texts import Message, msg, msg_in
from designer.drawing.graphics.geometry import Point, length_of, point_along, translation
from designer.drawing.graphics.ink import Role
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.graphics.marks import Group
from designer.drawing.graphics.scene import FLOW_Z, SceneItem
from designer.drawing.symbols.pill import pill
from designer.film.closeup_layout import item

Leg = tuple[Point, ...]
"""The corners of one line, in the direction of a write."""

_SPEED = 400.0
"""In points per second."""
_LEAST_LEG_S = 0.4
_TEXT_SIZE = 12.0
_HALF_WIDTH, _HALF_HEIGHT = 38.0, 10.0
"""A write keeps this far from the ends of a line, so that it never covers a card."""


class Mirroring(IntEnum):
    """What becomes of a VM's writes, from the best to the worst."""

    SYNCHRONOUS = auto()
    PARTIAL = auto()
    ASYNCHRONOUS = auto()
    CATCHING_UP = auto()
    DEGRADED = auto()
    STOPPED = auto()
    CUT = auto()

    @property
    def is_sending(self) -> bool:
        return self <= Mirroring.CATCHING_UP

    @property
    def text(self) -> Message:
        return _TEXTS[self]


_TEXTS = {
    Mirroring.SYNCHRONOUS: msg("every write is mirrored"),
    Mirroring.PARTIAL: msg("only some disks are mirrored"),
    Mirroring.ASYNCHRONOUS: msg("writes are copied later"),
    Mirroring.CATCHING_UP: msg("the copy is catching up"),
    Mirroring.DEGRADED: msg("some copies are missing"),
    Mirroring.STOPPED: msg("writes are not mirrored"),
    Mirroring.CUT: msg("link failed: no mirroring"),
}


class WritePath(Struct, frozen=True):
    """The lines that a write takes. If it ``waits``, it is confirmed only once the mirror has it."""

    to_storage: tuple[Leg, ...]
    to_mirror: tuple[Leg, ...] = ()
    waits: bool = True

    def trip(self) -> Iterator[tuple[Leg, bool]]:
        """Yield each leg in turn, and whether it is the confirmation that takes it."""
        confirmed = self.to_storage + self.to_mirror if self.waits else self.to_storage
        yield from ((leg, False) for leg in confirmed)
        yield from ((leg[::-1], True) for leg in reversed(confirmed))
        if not self.waits:
            yield from ((leg, False) for leg in self.to_mirror)


def write_item(path: WritePath, screen_s: float | None, lettering: Lettering) -> SceneItem:
    """Draw the write after it has travelled for this time. With None it stands on its longest line."""
    if screen_s is None:
        at, is_confirmation = point_along(max(path.to_mirror or path.to_storage, key=length_of), 0.5), False
    else:
        at, is_confirmation = _place(tuple(path.trip()), screen_s)
    if is_confirmation:
        words, ground = msg_in("of a write", "confirmed"), Role.ONLINE
    else:
        words, ground = msg_in("to a disk", "write"), Role.REPLICATION
    chip = pill(
        replace(lettering, least=max(_TEXT_SIZE, lettering.least)),
        words,
        Point(0, 0),
        role=Role.ON_SOLID,
        ground=ground,
        anchor="middle",
    )
    return item("write", "", (Group(chip.marks, translation(round(at.x), round(at.y))),), FLOW_Z)


def _place(trip: Sequence[tuple[Leg, bool]], screen_s: float) -> tuple[Point, bool]:
    lengths_s = [max(length_of(leg) / _SPEED, _LEAST_LEG_S) for leg, _ in trip]
    left_s, index = screen_s % sum(lengths_s), 0
    while index < len(trip) - 1 and left_s > lengths_s[index]:
        left_s -= lengths_s[index]
        index += 1
    leg, is_confirmation = trip[index]
    margin = (_HALF_HEIGHT if leg[0].x == leg[1].x else _HALF_WIDTH) / length_of(leg)
    return point_along(leg, margin + (1 - 2 * margin) * left_s / lengths_s[index]), is_confirmation
