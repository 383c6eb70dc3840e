"""The diagram legend: link styles, state letters and role icons, limited to those in use."""

from collections.abc import Iterable, Sequence
from functools import lru_cache

from designer.base.texts import Message, msg, msg_in
from designer.drawing.graphics.geometry import Point, polyline
from designer.drawing.graphics.ink import Role
from designer.drawing.graphics.lettering import Lettering, Style, baseline
from designer.drawing.graphics.marks import Mark
from designer.drawing.symbols.array import VolumeSign, sign_name, sign_sample
from designer.drawing.symbols.display_state import VmStatus, status_name
from designer.drawing.symbols.link import STROKES, LinkKind, directed, line_marks
from designer.drawing.symbols.vm import kind_icon, state_dot
from designer.help.role_texts import role_kind_name
from designer.model.workload import WorkloadKind

ROW_HEIGHT = 22.0
_SAMPLE = 30.0
_GAP = 7.0
_BETWEEN = 20.0
_STYLE = Style(11, role=Role.DIM)
_DOT = 6.0


@lru_cache(maxsize=256)
def legend(
    kinds: tuple[LinkKind, ...],
    statuses: tuple[VmStatus, ...],
    width: float,
    lettering: Lettering,
    *,
    roles: tuple[WorkloadKind, ...] = (),
    signs: tuple[VolumeSign, ...] = (),
) -> tuple[Mark, ...]:
    """The legend's marks, corner at the origin, broken into rows no wider than ``width``."""
    marks: list[Mark] = []
    x, y = 0.0, ROW_HEIGHT / 2
    volumes = [(entry.width, entry) for entry in (_Entry(sign, lettering) for sign in signs)]
    entries = (*_lines(kinds, lettering), *volumes, *_states(statuses, lettering), *_roles(roles, lettering))
    for entry_width, draw in entries:
        if x > 0 and x + entry_width > width:
            x, y = 0.0, y + ROW_HEIGHT
        marks.extend(draw(Point(x, y)))
        x += entry_width + _BETWEEN
    return tuple(marks)


def kind_name(kind: LinkKind) -> Message:  # noqa: PLR0911 - one for each kind
    match kind:
        case LinkKind.REPLICATION:
            return msg("replication (to the target)")
        case LinkKind.LAN:
            return msg_in("kind of line", "LAN")
        case LinkKind.HEARTBEAT:
            return msg_in("kind of line", "heartbeat")
        case LinkKind.SAN:
            return msg_in("kind of line", "SAN")
        case LinkKind.WITNESS:
            return msg("witness path")
        case LinkKind.MEDIATOR:
            return msg("mediator path")
        case LinkKind.REMOTE_SAN:
            return msg("host paths to the other site")
        case LinkKind.DRIVES:
            return msg("drives in the pool")
        case LinkKind.TWO_WAY:
            return msg("mirror, writable at both sites")


class _Entry:
    """A link type, VM state or kind of role in the legend."""

    def __init__(self, sample: LinkKind | VmStatus | WorkloadKind | VolumeSign, lettering: Lettering) -> None:
        self._sample = sample
        self._lettering = lettering
        self._words = _name_of(sample)
        self._taken = _SAMPLE if isinstance(sample, LinkKind | VolumeSign) else 2 * _DOT

    @property
    def width(self) -> float:
        return self._taken + _GAP + self._lettering.width(self._words, _STYLE)

    def __call__(self, at: Point) -> Sequence[Mark]:
        words_at = Point(at.x + self._taken + _GAP, baseline(at.y, _STYLE.size))
        words = self._lettering.line(self._words, words_at, _STYLE)
        if isinstance(self._sample, WorkloadKind):
            return (*kind_icon(self._sample, at), words)
        if isinstance(self._sample, VolumeSign):
            return (sign_sample(self._sample, at, _SAMPLE), words)
        if not isinstance(self._sample, LinkKind):
            return (*state_dot(self._lettering, Point(at.x + _DOT, at.y), self._sample), words)
        ends = (at, Point(at.x + _SAMPLE, at.y))
        stroke = STROKES[self._sample]
        if self._sample in {LinkKind.REPLICATION, LinkKind.TWO_WAY}:
            return (*directed(ends, stroke, forward=True, backward=self._sample is LinkKind.TWO_WAY), words)
        return (*line_marks(polyline(ends), stroke), words)


def _name_of(sample: LinkKind | VmStatus | WorkloadKind | VolumeSign) -> Message:
    if isinstance(sample, VolumeSign):
        return sign_name(sample)
    if isinstance(sample, WorkloadKind):
        return role_kind_name(sample)
    return kind_name(sample) if isinstance(sample, LinkKind) else status_name(sample)


def _roles(roles: Sequence[WorkloadKind], lettering: Lettering) -> list[tuple[float, _Entry]]:
    entries = [
        _Entry(kind, lettering) for kind in WorkloadKind if kind in roles and kind is not WorkloadKind.VIRTUAL_MACHINE
    ]
    return [(entry.width, entry) for entry in entries]


def _lines(kinds: Iterable[LinkKind], lettering: Lettering) -> list[tuple[float, _Entry]]:
    entries = [_Entry(kind, lettering) for kind in LinkKind if kind in set(kinds)]
    return [(entry.width, entry) for entry in entries]


def _states(statuses: Iterable[VmStatus], lettering: Lettering) -> list[tuple[float, _Entry]]:
    entries = [_Entry(status, lettering) for status in VmStatus if status in set(statuses)]
    return [(entry.width, entry) for entry in entries]
