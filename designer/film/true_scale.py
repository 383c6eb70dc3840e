"""The bar in true scale of a single migration: when the VM runs, and when it does not."""

from collections.abc import Sequence
from copy import replace

from msgspec import Struct

from designer.base.texts import Message, msg
from designer.base.units import duration_text
from designer.drawing.graphics.geometry import Point, Rect, rectangle
from designer.drawing.graphics.ink import Face, Role
from designer.drawing.graphics.lettering import Lettering, Style, baseline
from designer.drawing.graphics.marks import Mark, area
from designer.drawing.graphics.scene import SYMBOL_Z, SceneItem
from designer.engine.kernel.outages import OutageKind
from designer.engine.kernel.timeline import Timeline

SCALE_HEIGHT = 21.0
_TO_SCALE = msg("To scale")
_OVERHANG, _NARROWEST, _GAP = 2.5, 3.0, 8.0
_NAME = Style(11.5, role=Role.DIM)
_TEXT = Style(11.5, Face.SEMIBOLD, Role.ON_SOLID)


class ScalePart(Struct, frozen=True):
    """A span of simulated time in which the VM runs (``ONLINE``), pauses (``PENDING``) or is down (``FAILED``)."""

    start_us: int
    end_us: int
    role: Role
    text: Message


def scale_parts(timeline: Timeline, vm_id: str) -> tuple[ScalePart, ...]:
    """Return the parts that cover the run from its start to its end."""
    parts: list[ScalePart] = []

    def run_until(end_us: int) -> None:
        start_us = parts[-1].end_us if parts else 0
        if end_us > start_us:
            text = msg("running for {time}", time=duration_text(end_us - start_us))
            parts.append(ScalePart(start_us, end_us, Role.ONLINE, text))

    for outage in timeline.ended_outages:
        if outage.vm == vm_id:
            run_until(outage.start_us)
            time = duration_text(outage.length_us)
            if outage.is_unconverged:
                role, text = Role.FAILED, msg("down for an unknown time")
            elif outage.kind is OutageKind.PAUSE:
                role, text = Role.PENDING, msg("paused for {time}", time=time)
            else:
                role, text = Role.FAILED, msg("down for {time}", time=time)
            parts.append(ScalePart(outage.start_us, outage.end_us, role, text))
    down_since_us = timeline.end.vm(vm_id).down_since_us
    if down_since_us is None:
        run_until(timeline.total_us)
    else:
        run_until(down_since_us)
        parts.append(ScalePart(down_since_us, timeline.total_us, Role.FAILED, msg("stays down")))
    return tuple(parts)


def scale_bar(parts: Sequence[ScalePart], time_us: int, rect: Rect, lettering: Lettering) -> tuple[SceneItem, ...]:
    """Draw the bar after its name, and a mark at the simulated time.

    The texts of the interruptions stand to its right, because an interruption is often only a sliver.
    """
    y = baseline(rect.centre.y, _NAME.size)
    left, right = rect.x + lettering.width(_TO_SCALE, _NAME) + _GAP, rect.right
    marks: list[Mark] = [lettering.line(_TO_SCALE, Point(rect.x, y), _NAME)]
    for part in reversed(parts):
        if part.role is not Role.ONLINE:
            marks.append(lettering.line(part.text, Point(right, y), replace(_TEXT, role=part.role), anchor="end"))
            right -= lettering.width(part.text, _TEXT) + _GAP

    bar = Rect(left, rect.y + _OVERHANG, right - left, rect.height - 2 * _OVERHANG)
    per_us = bar.width / max(parts[-1].end_us, 1)
    marks.append(area(rectangle(bar), Role.ONLINE))
    for part in parts:
        width = max((part.end_us - part.start_us) * per_us, _NARROWEST)
        box = Rect(min(left + part.start_us * per_us, right - width), bar.y, width, bar.height)
        if part.role is not Role.ONLINE:
            marks.append(area(rectangle(box), part.role))
        elif lettering.width(part.text, _TEXT) + _GAP <= width:
            marks.append(lettering.line(part.text, Point(box.centre.x, y), _TEXT, anchor="middle"))

    now = Rect(round(left + time_us * per_us) - 1, rect.y, 2, rect.height)
    return (
        SceneItem("scale", "", SYMBOL_Z, tuple(marks), rectangle(rect), rect),
        SceneItem("scale:now", "", SYMBOL_Z + 1, (area(rectangle(now), Role.TEXT),), rectangle(now), now),
    )
