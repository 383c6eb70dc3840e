"""The number of running VMs over time, with one strip for each variant.

The strips share a time axis that starts at the event, and one scale of VMs. Each has its own zero line, so equal
courses need no offset to be told apart, and the chart needs no colour. In a whole scenario the axis may be
out of scale, as ``outages.py`` explains, and each outage has its own label.
"""

from collections.abc import Iterator, Sequence
from itertools import count, pairwise

from designer.base.texts import Message, capitalised, msg, msg_n, with_semicolons
from designer.base.units import US_PER_H, US_PER_MIN, US_PER_S, duration_text
from designer.drawing.graphics.geometry import Point, Rect, distance, polyline, rectangle, scaling
from designer.drawing.graphics.ink import Face, Role
from designer.drawing.graphics.lettering import Lettering, Style, baseline
from designer.drawing.graphics.marks import Group, Mark, area, dot, line
from designer.drawing.graphics.scene import Scene, placed
from designer.film.joint.cards import TONE_ROLES
from designer.film.joint.courses import JointCourses
from designer.film.joint.outages import Outage, TimeScale, outages_of
from designer.film.joint.variant_course import VariantCourse
from designer.film.lanes import PROTECTION_LANE
from designer.model.labels.role_texts import counted

_AXIS, _NAME, _RESULT = Style(12, role=Role.DIM), Style(13, Face.SEMIBOLD), Style(12, Face.SEMIBOLD)
_TITLE = msg("VMs running")
_ON_PAPER = 8.2 / _AXIS.size
"""The text keeps 8 points when the chart, whose strokes reach beyond its width, is fitted to the page."""
_PITCH_ON_PAPER = 36.0
_HEADROOM, _AXIS_HEIGHT = 22.0, 24.0
"""The room above each strip for its result, and below the last for the times."""
_LEAST_PITCH = 42.0
_LANE_HEIGHT, _LANE_GAP, _NARROWEST_PART = 17.0, 3.0, 2.0
_LANE_TINT = 0.16
_RUN_OUT = 1.05
"""The time axis goes on after the last step, to show the last level."""
_SMALLEST_STEP = 2.0
_LABEL_GAP = 12.0
_NOT_TO_SCALE = msg("Not to scale")


def joint_chart(courses: JointCourses, lettering: Lettering, width: float) -> Scene:
    """Draw the finished chart for a document, in points. It is as low as its strips allow."""
    strip_count = sum(bool(course.counts) for course in courses.courses)
    height = strip_count * (_PITCH_ON_PAPER + _lane_room(courses) * _ON_PAPER) + _AXIS_HEIGHT * _ON_PAPER
    chart = RunningChart(courses, lettering, Rect(0, 0, width / _ON_PAPER, height / _ON_PAPER))
    marks = Group((*chart.axes(), *chart.curves(courses.end_us, is_finished=True)), scaling(_ON_PAPER))
    return Scene((placed("chart", (marks,), Rect(0, 0, width, height), 0),))


def least_chart_height(courses: JointCourses) -> float:
    return len(courses.courses) * (_LEAST_PITCH + _lane_room(courses)) + _AXIS_HEIGHT


def _lane_room(courses: JointCourses) -> float:
    return _LANE_HEIGHT + _LANE_GAP if any(course.protection for course in courses.courses) else 0.0


class RunningChart:
    """The axes stay as they are, and the curves grow with the time."""

    def __init__(self, courses: JointCourses, lettering: Lettering, rect: Rect) -> None:
        played = [course for course in courses.courses if course.counts]
        self._lettering = lettering
        self._rect = rect
        self._end_us = courses.end_us
        self._lane_room = _lane_room(courses)
        self._span_us = round(courses.end_us * _RUN_OUT)
        self._outages = [tuple(outages_of(course)) if course.lines else () for course in played]
        self._scale = TimeScale([outage for outages in self._outages for outage in outages], courses.end_us)
        self._most = max((len(course.design.vms) for course in played), default=1)

        widest_name = max((lettering.width(course.design.label, _NAME) for course in played), default=0)
        captions: tuple[Message, ...] = (_TITLE,) if self._scale.is_linear else (_TITLE, _NOT_TO_SCALE)
        captions += (PROTECTION_LANE,) if self._lane_room else ()
        widest_caption = max(lettering.width(caption, _AXIS) for caption in captions)
        self._name_room = min(max(widest_name, widest_caption) + 1, rect.width / 4)
        left = rect.x + self._name_room + lettering.width(str(self._most), _AXIS) + 22
        right = rect.right - 20  # half of the last time on the axis
        pitch = (rect.height - _AXIS_HEIGHT) / max(len(played), 1)
        self._strips = [
            (course, Rect(left, rect.y + number * pitch + _HEADROOM, right - left, pitch - _HEADROOM - self._lane_room))
            for number, course in enumerate(played)
        ]

    def axes(self) -> Iterator[Mark]:
        write = self._lettering.line
        for course, strip in self._strips:
            room = Rect(self._rect.x, strip.y - 8, self._name_room, strip.height + 16)
            yield from self._lettering.name(course.design.label, room, _NAME)
            corners = Point(strip.x, strip.y), Point(strip.x, strip.bottom), Point(strip.right, strip.bottom)
            yield line(polyline(corners), Role.DIM)
            yield from self._levels(course, strip)
            if course.protection:
                at = Point(self._rect.x, baseline(strip.bottom + _LANE_GAP + _LANE_HEIGHT / 2, _AXIS.size))
                yield write(PROTECTION_LANE, at, _AXIS, room=self._name_room)
        if self._strips:
            yield write(_TITLE, Point(self._rect.x, self._rect.y + 10), _AXIS, room=self._name_room)
            yield from self._time_axis(self._strips[-1][1].moved(0, self._lane_room))

    def curves(self, time_us: int, *, is_finished: bool = False) -> Iterator[Mark]:
        """Draw up to this time, which is negative before the event. A finished curve runs on to the axis's end."""
        until_us = self._span_us if is_finished else time_us
        for (course, strip), outages in zip(self._strips, self._outages, strict=True):
            role = TONE_ROLES[course.tone]
            points = self._corners(course, strip, until_us)
            tip = points[-1]
            if until_us >= 0:
                floor = Point(tip.x, strip.bottom), Point(strip.x, strip.bottom)
                yield area(polyline((*points, *floor)), Role.TRACK)
                yield line(polyline(floor), Role.DIM)
                yield line(polyline(points), role, 2.0)
            yield from self._lane(course, strip, until_us)
            if not is_finished:
                yield dot(tip, 3.5, role)
            if course.lines and until_us >= course.settled_us:
                yield dot(self._point(strip, course.settled_us, course.counts[-1].running), 3.5, role)
            if outages:
                yield from self._outage_labels(outages, strip, until_us)
            elif until_us >= course.settled_us:
                yield from self._result(course, strip)

    def _lane(self, course: VariantCourse, strip: Rect, until_us: int) -> Iterator[Mark]:
        """Draw the protection below the strip. Where it is reduced, the lane is outlined and says against what."""
        ends_us = [*(part.time_us for part in course.protection[1:]), self._span_us]
        for part, end_us in zip(course.protection, ends_us, strict=False):
            if part.time_us >= min(end_us, until_us):
                continue
            left, right = (self._point(strip, time_us, 0).x for time_us in (part.time_us, min(end_us, until_us)))
            box = Rect(left, strip.bottom + _LANE_GAP, max(right - left, _NARROWEST_PART), _LANE_HEIGHT)
            is_solid = part.role is Role.ONLINE
            yield Group((area(rectangle(box), part.role),), opacity=1.0 if is_solid else _LANE_TINT)
            if not is_solid:
                yield line(rectangle(box), part.role)
            style = Style(_AXIS.size, Face.SEMIBOLD, Role.ON_SOLID if is_solid else part.role)
            if self._lettering.width(part.text, style) + 6 <= box.width:
                at = Point(box.centre.x, baseline(box.centre.y, style.size))
                yield self._lettering.line(part.text, at, style, anchor="middle")

    def _levels(self, course: VariantCourse, strip: Rect) -> Iterator[Mark]:
        """Write zero, and the variant's number of VMs where that is clear of it."""
        total = len(course.design.vms)
        is_clear = strip.height * total / self._most > _AXIS.size
        for running in (0, total) if is_clear else (0,):
            at = Point(strip.x - 6, baseline(self._point(strip, 0, running).y, _AXIS.size))
            yield self._lettering.line(str(running), at, _AXIS, anchor="end")

    def _time_axis(self, strip: Rect) -> Iterator[Mark]:
        y = self._rect.bottom - 4
        if not self._scale.is_linear:
            yield self._lettering.line(_NOT_TO_SCALE, Point(self._rect.x, y), _AXIS, room=self._name_room)
            yield from self._breaks(strip)
        for time_us, text in _ticks(self._span_us) if self._scale.is_linear else self._turn_ticks(strip):
            foot = self._point(strip, time_us, 0)
            yield line(polyline((foot, Point(foot.x, foot.y + 4))), Role.DIM)
            yield self._lettering.line(text, Point(foot.x, y), _AXIS, anchor="middle")

    def _breaks(self, strip: Rect) -> Iterator[Mark]:
        """Put two slashes under each stretch that has less than half the room that its time would take."""
        for begins, ends in pairwise(self._scale.turns_us):
            if 2 * (self._scale.share(ends) - self._scale.share(begins)) < (ends - begins) / self._end_us:
                middle = self._point(strip, (begins + ends) // 2, 0)
                for x in (middle.x - 2, middle.x + 2):
                    yield line(polyline((Point(x - 2, middle.y + 7), Point(x + 2, middle.y - 3))), Role.TEXT)

    def _turn_ticks(self, strip: Rect) -> Iterator[tuple[int, Message]]:
        """Give the time of each turn that has room and reads differently, first of those that end a long stretch."""
        longest_first = sorted(pairwise(self._scale.turns_us), key=lambda stretch: stretch[0] - stretch[1])
        taken: list[tuple[float, float]] = []
        texts: set[str] = set()
        for time_us in (0, *(ends for _, ends in longest_first)):
            text = duration_text(time_us)
            shown = self._lettering.shown(text, _AXIS.face)
            middle, reach = self._point(strip, time_us, 0).x, self._lettering.width(text, _AXIS) / 2
            if shown not in texts and _is_free(middle - reach, middle + reach, taken):
                taken.append((middle - reach, middle + reach))
                texts.add(shown)
                yield time_us, text

    def _outage_labels(self, outages: Sequence[Outage], strip: Rect, until_us: int) -> Iterator[Mark]:
        """Label the outages that have ended. The gravest have the first right to the room; a time alone may do."""
        taken: list[tuple[float, float]] = []
        for outage in sorted(outages, key=lambda outage: (-outage.left_count, -outage.vm_count * outage.longest_us)):
            begins, ends = (self._point(strip, outage.turns_us[place], 0).x for place in (0, -1))
            has_length = outage.longest_us and not outage.left_count and not outage.is_unconverged
            briefly = (duration_text(outage.longest_us),) if has_length else ()
            for text in (_outage_text(outage), *briefly):
                width = min(self._lettering.width(text, _RESULT) + 1, strip.width)
                left = min(max((begins + ends - width) / 2, strip.x + 4), self._rect.right - width)
                if _is_free(left, left + width, taken):
                    taken.append((left, left + width))
                    if until_us >= outage.turns_us[-1]:
                        yield self._lettering.line(text, Point(left, strip.y - 6), _RESULT, room=width)
                    break

    def _result(self, course: VariantCourse, strip: Rect) -> Iterator[Mark]:
        """Write the result above the last step, and point to the step if VMs return there."""
        step_us, is_recovery = _last_step(course)
        step = self._point(strip, step_us, course.counts[-1].running)
        text = _recovery_text(course, step_us) if is_recovery else course.label
        width = min(self._lettering.width(text, _RESULT) + 1, strip.width)
        x = min(step.x + 4, self._rect.right - width)
        # A text that begins before the step goes above the whole strip, where no part of the curve can cross it.
        above = strip.y if x < step.x else step.y
        yield self._lettering.line(text, Point(x, above - 6), _RESULT, room=width)
        if is_recovery:
            yield line(polyline((Point(step.x, above - 4), step)), Role.TEXT)
            yield dot(step, 3.0, Role.TEXT)

    def _corners(self, course: VariantCourse, strip: Rect, until_us: int) -> list[Point]:
        """Steps that are too small to see become a slope."""
        points = [self._point(strip, 0, course.counts[0].running)]
        for before, after in pairwise(course.counts):
            if after.time_us > until_us or after.running == before.running:
                continue
            top = self._point(strip, after.time_us, after.running)
            if len(points) == 1 or distance(points[-1], top) > _SMALLEST_STEP:
                points.append(self._point(strip, after.time_us, before.running))
            elif distance(points[-2], top) < 2 * _SMALLEST_STEP:
                points.pop()
            points.append(top)
        points.append(self._point(strip, max(until_us, 0), course.at(until_us).running))
        return points

    def _point(self, strip: Rect, time_us: int, running: int) -> Point:
        share = self._scale.share(time_us) if time_us < self._end_us else time_us / self._end_us
        x = strip.x + strip.width * share * self._end_us / self._span_us
        return Point(x, strip.bottom - strip.height * running / self._most)


def _is_free(left: float, right: float, taken: Sequence[tuple[float, float]]) -> bool:
    return all(right + _LABEL_GAP <= begins or ends + _LABEL_GAP <= left for begins, ends in taken)


def _outage_text(outage: Outage) -> Message:
    """Lead with the VMs that should run, and then name those that are off as their tier plans."""
    if outage.is_unconverged and not outage.left_count:
        return msg("The memory copy does not converge")
    if not outage.planned_off_count:
        return _missing_text(outage)
    planned = counted(outage.planned_off_count, roles=False)
    if outage.planned_off_us:
        off = msg("{vms} off as planned for {time}", vms=planned, time=duration_text(outage.planned_off_us))
    else:
        off = msg("{vms} off as planned", vms=planned)
    if outage.left_count:
        return with_semicolons(_missing_text(outage), off)
    longest = msg("outage of up to {time}", time=duration_text(outage.longest_us)) if outage.longest_us else None
    return capitalised(with_semicolons(longest, off))


def _missing_text(outage: Outage) -> Message:
    vm_count, time = outage.vm_count, duration_text(outage.longest_us)
    if outage.left_count and outage.is_planned:
        return msg_n("{n} VM is off on request", "{n} VMs are off on request", outage.left_count)
    if outage.left_count:
        return msg_n("{n} VM is still down at the end", "{n} VMs are still down at the end", outage.left_count)
    if outage.is_level and outage.is_planned:
        return msg_n("{n} VM shut down for {time}", "{n} VMs shut down for {time}", vm_count, time=time)
    if outage.is_level:
        return msg_n("{n} VM interrupted for {time}", "{n} VMs interrupted for {time}", vm_count, time=time)
    if outage.is_planned:
        return msg("Up to {count} VMs shut down at once; longest outage {time}", count=vm_count, time=time)
    return msg("Up to {count} VMs interrupted at once; longest outage {time}", count=vm_count, time=time)


def _last_step(course: VariantCourse) -> tuple[int, bool]:
    """Return when the number of running VMs changes for the last time, and whether it rises."""
    for after, before in pairwise(reversed(course.counts)):
        if after.running != before.running:
            return after.time_us, after.running > before.running
    return 0, False


def _recovery_text(course: VariantCourse, step_us: int) -> Message:
    """The assessed time comes first, so that the chart and the tables round alike."""
    time = duration_text(course.recovery_us or step_us)
    running = course.counts[-1].running
    if running == len(course.design.vms):
        return msg("All VMs run after {time}", time=time)
    return msg_n("{n} VM runs after {time}", "{n} VMs run after {time}", running, time=time)


def _ticks(end_us: int) -> Iterator[tuple[int, Message]]:
    unit = US_PER_H if end_us > 3 * US_PER_H else US_PER_MIN if end_us > 2 * US_PER_MIN else US_PER_S
    step = next(step for power in count() for digit in (1, 2, 5) if 8 * (step := digit * 10**power) * unit > end_us)
    for value in range(0, end_us // unit + 1, step):
        texts = {US_PER_H: msg("{value}\u00a0h", value=value), US_PER_MIN: msg("{value}\u00a0min", value=value)}
        yield value * unit, texts.get(unit, msg("{value}\u00a0s", value=value))
