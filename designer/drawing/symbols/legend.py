"""The diagram legend: state letters and role icons, limited to those in use."""

from collections.abc import Sequence

from designer.base.texts import Message, msg, msg_in
from designer.drawing.graphics.geometry import Point
from designer.drawing.graphics.ink import Role
from designer.drawing.graphics.lettering import Lettering, Style, baseline
from designer.drawing.graphics.marks import Mark
from designer.drawing.symbols.display_state import VmStatus, status_name
from designer.drawing.symbols.link import LinkKind
from designer.drawing.symbols.vm import kind_icon, state_dot
from designer.help.role_texts import role_kind_name
from designer.model.workload import WorkloadKind

ROW_HEIGHT = 22.0
_GAP = 7.0
_BETWEEN = 20.0
_STYLE = Style(11, role=Role.DIM)
_DOT = 6.0


def legend(
    statuses: tuple[VmStatus, ...],
    width: float,
    lettering: Lettering,
    *,
    roles: tuple[WorkloadKind, ...] = (),
) -> tuple[Mark, ...]:
    """The legend's marks, corner at the origin, broken into rows no wider than ``width``."""
    marks: list[Mark] = []
    x, y = 0.0, ROW_HEIGHT / 2
    samples: list[VmStatus | WorkloadKind] = [*statuses, *roles]
    for draw in (_Entry(sample, lettering) for sample in samples):
        if x > 0 and x + draw.width > width:
            x, y = 0.0, y + ROW_HEIGHT
        marks.extend(draw(Point(x, y)))
        x += draw.width + _BETWEEN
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
    """A VM state or a kind of role in the legend."""

    def __init__(self, sample: VmStatus | WorkloadKind, lettering: Lettering) -> None:
        self._sample = sample
        self._lettering = lettering
        self._words = role_kind_name(sample) if isinstance(sample, WorkloadKind) else status_name(sample)
        self.width = 2 * _DOT + _GAP + lettering.width(self._words, _STYLE)

    def __call__(self, at: Point) -> Sequence[Mark]:
        words = self._lettering.line(self._words, Point(at.x + 2 * _DOT + _GAP, baseline(at.y, _STYLE.size)), _STYLE)
        if isinstance(self._sample, WorkloadKind):
            return (*kind_icon(self._sample, at), words)
        return (*state_dot(self._lettering, Point(at.x + _DOT, at.y), self._sample), words)
