"""The number of running VMs over time, with one curve for each variant."""

from collections.abc import Iterator
from itertools import count, pairwise

from designer.assessment.outcome_words import Judgement
from designer.base.texts import Message, msg
from designer.base.units import US_PER_H, US_PER_MIN, US_PER_S
from designer.drawing.graphics.geometry import Point, Rect, distance, polyline, scaling
from designer.drawing.graphics.ink import Face, Role, Stroke
from designer.drawing.graphics.lettering import Lettering, Style, baseline
from designer.drawing.graphics.marks import Group, Mark, Path, line
from designer.drawing.graphics.scene import Scene, placed
from designer.film.joint.cards import TONE_ROLES
from designer.film.joint.courses import JointCourses, VariantCourse

LABEL_PITCH = 17.0
_AXIS, _NAME = Style(12, role=Role.DIM), Style(13, Face.SEMIBOLD)
_SPARE = (Role.THIRD, Role.TEXT, Role.SECONDARY, Role.PRIMARY)
_APART, _LEAD_IN, _KEY = 4.0, 22.0, 40.0
"""The distance between equal curves, the stretch before the event, and the room between a curve and its name."""
_ON_PAPER = 8 / _AXIS.size


def joint_chart(courses: JointCourses, lettering: Lettering, width: float, height: float) -> Scene:
    """Draw the finished curves for a document, in points."""
    chart = RunningChart(courses, lettering, Rect(0, 0, width / _ON_PAPER, height / _ON_PAPER))
    marks = Group((*chart.axes(), *chart.curves(courses.end_us, is_finished=True)), scaling(_ON_PAPER))
    return Scene((placed("chart", (marks,), Rect(0, 0, width, height), 0),))


class RunningChart:
    """Equal curves run side by side."""

    def __init__(self, courses: JointCourses, lettering: Lettering, rect: Rect) -> None:
        self._courses = [course for course in courses.courses if course.counts]
        self._lettering, self._rect, self._end_us = lettering, rect, courses.end_us
        self._most = max((len(course.design.vms) for course in self._courses), default=1)
        widest = max((lettering.width(course.design.label, _NAME) for course in self._courses), default=0)
        self._name_room = min(widest + 1, rect.width / 4)
        self._spread = _APART * (len(self._courses) - 1) / 2
        left, right = (
            lettering.width(msg("{value}", value=self._most), _AXIS) + 10 + _LEAD_IN,
            _LEAD_IN + _KEY + self._name_room,
        )
        top, bottom = 30 + self._spread, 28 + self._spread
        self._plot = Rect(rect.x + left, rect.y + top, rect.width - left - right, rect.height - top - bottom)

    def axes(self) -> Iterator[Mark]:
        write, plot = self._lettering.line, self._plot
        yield write(msg("VMs running"), Point(self._rect.x, self._rect.y + 12), Style(12, Face.SEMIBOLD, Role.DIM))
        left, bottom = plot.x - _LEAD_IN, plot.bottom + self._spread + 8
        corners = Point(left, plot.y - self._spread), Point(left, bottom), Point(plot.right + _LEAD_IN, bottom)
        yield line(polyline(corners), Role.LINE)
        levels: list[float] = []
        for running in (0, self._most, *(course.counts[-1].running for course in self._courses)):
            y = self._point(0, running).y
            if all(abs(y - other) > _AXIS.size for other in levels):
                levels.append(y)
                yield write(
                    msg("{value}", value=running), Point(left - 8, baseline(y, _AXIS.size)), _AXIS, anchor="end"
                )
        for time_us, text in _ticks(self._end_us):
            yield write(text, Point(self._point(time_us, 0).x, self._rect.bottom - 4), _AXIS, anchor="middle")

    def curves(self, time_us: int, *, is_finished: bool = False) -> Iterator[Mark]:
        """Draw up to this time, with the names at the tips. A finished curve runs on, to show its last level."""
        x = self._point(time_us, 0).x + is_finished * _LEAD_IN
        tones, tips = [course.tone for course in self._courses], []
        for number, course in enumerate(self._courses):
            shift, stroke = number * _APART - self._spread, _stroke(tones[: number + 1])
            points = [Point(min(x, point.x + shift), point.y + shift) for point in self._corners(course, time_us)]
            points[0] = Point(self._plot.x - _LEAD_IN, points[0].y)
            yield Path(polyline((*points, Point(x, points[-1].y))), None, stroke)
            tips.append((points[-1].y, number, stroke))
        if time_us >= 0 and not is_finished:
            reach = self._spread + 6
            yield line(polyline((Point(x, self._plot.y - reach), Point(x, self._plot.bottom + reach))), Role.DIM)
        y = self._plot.y - self._spread - LABEL_PITCH
        for place, (tip, number, stroke) in enumerate(sorted(tips), 1):
            y = min(max(tip, y + LABEL_PITCH), self._plot.bottom + self._spread - (len(tips) - place) * LABEL_PITCH)
            yield Path(polyline((Point(x + 10, y), Point(x + _KEY - 7, y))), None, stroke)
            at, style = Point(x + _KEY, baseline(y, _NAME.size)), Style(_NAME.size, _NAME.face, stroke.role)
            yield self._lettering.line(self._courses[number].design.label, at, style, room=self._name_room)

    def _corners(self, course: VariantCourse, time_us: int) -> list[Point]:
        """Steps that are too small to see become a slope."""
        points = [self._point(0, course.counts[0].running)]
        for before, after in pairwise(course.counts):
            if after.time_us <= time_us and after.running != before.running:
                foot, top = (self._point(after.time_us, census.running) for census in (before, after))
                if distance(points[-1], top) > _APART or not points[1:]:
                    points.append(foot)
                elif distance(points[-2], top) < 2 * _APART:
                    points.pop()
                points.append(top)
        return points

    def _point(self, time_us: int, running: int) -> Point:
        plot = self._plot
        return Point(plot.x + plot.width * time_us / self._end_us, plot.bottom - plot.height * running / self._most)


def _stroke(tones: list[Judgement | None]) -> Stroke:
    """Draw the last of these curves in its rating's colour: the second such dashed, and any further in a spare one."""
    repeat = tones.count(tones[-1])
    role = TONE_ROLES[tones[-1]] if repeat <= 2 else _SPARE[len(tones) % len(_SPARE)]
    return Stroke(role, 2.5, (9.0, 3.0) if repeat == 2 else ())


def _ticks(end_us: int) -> Iterator[tuple[int, Message]]:
    unit = US_PER_H if end_us > 3 * US_PER_H else US_PER_MIN if end_us > 2 * US_PER_MIN else US_PER_S
    step = next(step for power in count() for digit in (1, 2, 5) if 8 * (step := digit * 10**power) * unit > end_us)
    for value in range(0, end_us // unit + 1, step):
        texts = {US_PER_H: msg("{value}\u00a0h", value=value), US_PER_MIN: msg("{value}\u00a0min", value=value)}
        yield value * unit, texts.get(unit, msg("{value}\u00a0s", value=value))
