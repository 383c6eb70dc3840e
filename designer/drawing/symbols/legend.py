"""The legend below a diagram: a sample of each line and sign that it uses, with a few words.

A view lists its entries with ``line_entry``, ``drum_entry`` and the like, and ``legend_item`` sets them in rows.
"""

from collections.abc import Iterable, Sequence

from msgspec import Struct

from designer.base.texts import Message, msg, msg_in
from designer.drawing.graphics.geometry import Point, Rect, Transform, around, polyline, rectangle, translation
from designer.drawing.graphics.ink import Role, Stroke
from designer.drawing.graphics.lettering import Lettering, Style, baseline
from designer.drawing.graphics.marks import Group, Mark, Path, bounds_of
from designer.drawing.graphics.scene import LABEL_Z, SceneItem
from designer.drawing.symbols.display_state import VmStatus, status_name
from designer.drawing.symbols.link import STROKES, LinkKind
from designer.drawing.symbols.pictograms import DRUM_ASPECT, drum
from designer.drawing.symbols.vm import ICON_WIDTH, kind_icon, state_dot
from designer.model.labels.choice_labels import phrase_of_choice
from designer.model.workload import WorkloadKind

LEGEND = "legend"
"""The key of the legend's scene item."""
ROW_HEIGHT = 18.0
_ABOVE, _GAP, _BETWEEN = 8.0, 5.0, 14.0
_LEAST_WIDTH = 320.0
_LINE_LENGTH, _SIGN = 22.0, 12.0
_STYLE = Style(11, role=Role.DIM)
_LINE_NAMES = {
    LinkKind.LAN: msg_in("in a legend", "network"),
    LinkKind.SAN: msg_in("in a legend", "storage path"),
    LinkKind.REPLICATION: msg_in("in a legend", "replication"),
    LinkKind.TWO_WAY: msg_in("in a legend", "replication"),
    LinkKind.WITNESS: msg_in("in a legend", "quorum"),
}


class LegendEntry(Struct, frozen=True):
    """A sample and its meaning. The sample is ``width`` wide, with the middle of its left edge at the origin."""

    sample: tuple[Mark, ...]
    width: float
    words: Message | str


def stroke_entry(stroke: Stroke, words: Message | str) -> LegendEntry:
    sample = Path(polyline((Point(0, 0), Point(_LINE_LENGTH, 0))), None, stroke)
    return LegendEntry((sample,), _LINE_LENGTH, words)


def line_entry(kind: LinkKind) -> LegendEntry:
    return stroke_entry(STROKES[kind], _LINE_NAMES.get(kind) or kind_name(kind))


def drum_entry(*, is_writable: bool) -> LegendEntry:
    box = Rect(0, -_SIGN / 2, DRUM_ASPECT * _SIGN, _SIGN)
    return LegendEntry(drum(box, is_writable=is_writable), box.width, access_name(is_writable=is_writable))


def status_entry(status: VmStatus, lettering: Lettering) -> LegendEntry:
    return LegendEntry(state_dot(lettering.unweighted(), Point(_SIGN / 2, 0), status), _SIGN, status_name(status))


def role_entry(kind: WorkloadKind) -> LegendEntry:
    return LegendEntry(kind_icon(kind, Point(0, 0)), ICON_WIDTH, phrase_of_choice(kind))


def legend_item(entries: Sequence[LegendEntry], diagram: Iterable[SceneItem], lettering: Lettering) -> SceneItem:
    """Set the entries, of which there is at least one, in centred rows below the diagram. Equal ones appear once."""
    above, weight = around(item.bounds for item in diagram), lettering.weight
    room = max(above.width / weight, _LEAST_WIDTH)
    rows = []
    for number, (marks, width) in enumerate(_rows(dict.fromkeys(entries), room, lettering.unweighted())):
        rows.append(Group(marks, translation(-width / 2, _ABOVE + (number + 0.5) * ROW_HEIGHT)))
    group = Group(tuple(rows), Transform(a=weight, d=weight, e=above.centre.x, f=above.bottom))
    box = bounds_of((group,))
    return SceneItem(LEGEND, "", LABEL_Z, (group,), rectangle(box), box)


def access_name(*, is_writable: bool) -> Message:
    """Return the words for a filled or an outlined drum."""
    return msg_in("state of storage", "read/write") if is_writable else msg_in("state of storage", "copy")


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


def _rows(entries: Iterable[LegendEntry], room: float, lettering: Lettering) -> list[tuple[tuple[Mark, ...], float]]:
    """Return the marks and the width of each row."""
    rows = []
    marks: list[Mark] = []
    x = 0.0
    for entry in entries:
        width = entry.width + _GAP + lettering.width(entry.words, _STYLE)
        if marks and x + width > room:
            rows.append((tuple(marks), x - _BETWEEN))
            marks, x = [], 0.0
        marks.append(Group(entry.sample, translation(x, 0)))
        marks.append(lettering.line(entry.words, Point(x + entry.width + _GAP, baseline(0, _STYLE.size)), _STYLE))
        x += width + _BETWEEN
    rows.append((tuple(marks), x - _BETWEEN))
    return rows
