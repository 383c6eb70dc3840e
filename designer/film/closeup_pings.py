"""What a user notices of a migration: one ping a second, in true scale around the time in which the VM is silent."""

from collections.abc import Iterator, Sequence

from msgspec import Struct

from designer.base.texts import msg, msg_n
from designer.base.units import US_PER_S
from designer.drawing.graphics.geometry import Point, Rect, joined, rounded_rectangle
from designer.drawing.graphics.ink import Face, Role
from designer.drawing.graphics.lettering import Lettering, Style, baseline
from designer.drawing.graphics.marks import Mark, area
from designer.drawing.graphics.scene import SceneItem
from designer.engine.kernel.guest_status import is_running
from designer.engine.kernel.timeline import Timeline
from designer.film.closeup_layout import item

_LEAST_COUNT, _MOST_COUNT = 24, 200
_BEFORE_SILENCE = 8
_AFTER_SILENCE = 3
_TEXT = Style(11.5, role=Role.DIM)
_TEXT_ROOM, _GAP = 140.0, 10.0
_DOT, _BAR_HEIGHT = 7.0, 18.0


class Ping(Struct, frozen=True):
    time_us: int
    is_answered: bool


def pings_of(timeline: Timeline, vm_id: str) -> tuple[Ping, ...]:
    """Return the pings at the whole seconds around the VM's first outage; without one, at the run's last seconds."""
    last_s = timeline.total_us // US_PER_S
    outages = [(outage.start_us, outage.end_us) for outage in timeline.ended_outages if outage.vm == vm_id]
    if (since_us := timeline.end.vm(vm_id).down_since_us) is not None:
        outages.append((since_us, timeline.total_us))
    first_s = last_s
    if outages:
        first_s = outages[0][0] // US_PER_S - _BEFORE_SILENCE
        last_s = min(last_s, outages[-1][1] // US_PER_S + _AFTER_SILENCE)
    times_us = [second * US_PER_S for second in range(max(min(first_s, last_s - _LEAST_COUNT + 1), 0), last_s + 1)]
    states = (timeline.state_after(timeline.index_at(time_us)) for time_us in times_us)
    return tuple(
        Ping(time_us, is_running(state, state.vm(vm_id))) for time_us, state in zip(times_us, states, strict=True)
    )


def ping_item(pings: Sequence[Ping], rect: Rect, lettering: Lettering, sent_count: int) -> SceneItem:
    """Draw the row of pings, of which ``sent_count`` have been sent.

    An unanswered one is a tall red bar, so that it does not differ by colour alone.
    """
    y = baseline(rect.centre.y + 3, _TEXT.size)
    name = lettering.line(msg("Ping, once a second"), Point(rect.x + _GAP, y), _TEXT, room=_TEXT_ROOM - _GAP)
    lost_count = sum(not ping.is_answered for ping in pings[:sent_count])
    style = Style(_TEXT.size, Face.SEMIBOLD, Role.FAILED) if lost_count else _TEXT
    lost = msg_n("{n} unanswered", "{n} unanswered", lost_count)
    result = lettering.line(lost, Point(rect.right - _GAP, y), style, anchor="end", room=_TEXT_ROOM)
    row = Rect(rect.x + _TEXT_ROOM + _GAP, rect.y + 3, rect.width - 2 * _TEXT_ROOM - _GAP, rect.height)
    return item("pings", "", (name, *_marks(pings, row, sent_count), result))


def _marks(pings: Sequence[Ping], row: Rect, sent_count: int) -> Iterator[Mark]:
    """Yield the dots and bars of the pings. If there are too many for the row, they overlap and form a band."""
    pitch = row.width / max(len(pings), _LEAST_COUNT)
    width = min(_DOT, max(0.7 * pitch, row.width / _MOST_COUNT * 0.7))
    boxes: dict[Role, list[Rect]] = {}
    for place, ping in enumerate(pings):
        answer = Role.ONLINE if ping.is_answered else Role.FAILED
        role = answer if place < sent_count else Role.LINE
        height = _BAR_HEIGHT if role is Role.FAILED else _DOT
        boxes.setdefault(role, []).append(Rect(row.x + place * pitch, row.centre.y - height / 2, width, height))
    for role, own in boxes.items():
        yield area(
            joined(rounded_rectangle(box, min(width / 2, 2 if role is Role.FAILED else _DOT)) for box in own), role
        )
