"""The film of one event in all variants: its pace, and the layout of a frame."""

from bisect import bisect_right
from collections.abc import Callable, Iterator
from functools import cache, partial
from itertools import accumulate, pairwise
from math import ceil, isclose, sqrt

from designer.assessment.outcome_words import joined
from designer.base.texts import Message, Translator, msg, sentences, with_aside
from designer.base.units import US_PER_S, duration_text
from designer.drawing.graphics.geometry import Point, Rect, translation
from designer.drawing.graphics.ink import Face, Role, Stroke
from designer.drawing.graphics.lettering import Lettering, Style
from designer.drawing.graphics.marks import Group, bounds_of, card
from designer.drawing.graphics.ruler import TextRuler
from designer.drawing.graphics.scene import Scene, SceneItem, placed
from designer.film.beat import Beat, BeatKind, Cue, FilmAct
from designer.film.closeup_layout import item
from designer.film.joint.cards import card_content, journey_marks
from designer.film.joint.census import Census
from designer.film.joint.chart import RunningChart, least_chart_height
from designer.film.joint.connections import connections_height
from designer.film.joint.courses import JointCourses
from designer.film.joint.scenario_pace import scenario_lengths_s, scenario_turns_us
from designer.film.joint.variant_course import VariantCourse

_OPENING_S, _FAULT_S, _ACTION_S, _CLOSING_S = 2.0, 1.5, 21.0, 6.0
_LONGEST_BEAT_S = 8.0
_SLIDE_WIDTH, _NARROWEST_CARD, _HEAD, _GAP = 1076.0, 256.0, 48.0, 16.0
_SLIDE_COLUMNS, _LOWEST_CARD = 4, 286.0
_LOWEST_SCENARIO_CARD = 334.0
"""Has room for an action and its notes while it plays."""


class JointFilm:
    """A ``Playable`` whose frames hold their own words. ``room`` is in pixels; the default is that of an export."""

    named_acts: tuple[FilmAct, ...] = ()

    def __init__(
        self, courses: JointCourses, ruler: TextRuler, translator: Translator, room: tuple[float, float] | None = None
    ) -> None:
        self.courses, self.ruler, self.translator = courses, ruler, translator
        self.title: Message | str = courses.title
        self._lettering = Lettering(ruler, translator)
        self._links_height = max(connections_height(course.design) for course in courses.courses)
        self.bounds, self._places = _layout(courses, room, cache(self._card_height))
        self.captioned_bounds = self.bounds
        top = self._places[-1].bottom + _GAP
        self._chart = RunningChart(courses, self._lettering, Rect(0, top, self.bounds.width, self.bounds.bottom - top))
        title = self._lettering.line(self.title, Point(0, 30), Style(24, Face.SEMIBOLD), room=self.bounds.width - 140)
        self._fixed = item("title", "", (title,)), item("axes", "", self._chart.axes())
        self._card = cache(self._drawn_card)
        turns = scenario_turns_us(courses) if courses.is_scenario else _turns_us(courses)
        turn_lengths = scenario_lengths_s(courses, turns) if courses.is_scenario else _lengths_s(courses, turns)
        self._times_us = (-1, 0, *turns, courses.end_us)
        lengths = (_OPENING_S, _FAULT_S, *turn_lengths, _CLOSING_S)
        kinds = (BeatKind.OPENING, *[BeatKind.ACTION] * len(turns), BeatKind.CLOSING)
        self.beats = tuple(
            Beat(kind, range(0), courses.title, self._state_text(time_us), end_s - length_s, length_s)
            for kind, time_us, end_s, length_s in zip(kinds, self._times_us, accumulate(lengths), lengths, strict=False)
        )
        self.length_s = sum(lengths)

    def fitted(self, width: float, height: float) -> JointFilm:
        """Return the film in the proportions of this room."""
        return JointFilm(self.courses, self.ruler, self.translator, (max(width, 1), max(height, 1)))

    def for_slide(self) -> JointFilm:
        return JointFilm(self.courses, self.ruler, self.translator)

    def cue_at(self, screen_s: float) -> Cue:
        """Return the cue at a screen time, clamped to the film. Its time is negative before the event."""
        number = max(0, bisect_right(self.beats, screen_s, key=lambda beat: beat.start_s) - 1)
        beat, (begins, ends) = self.beats[number], self._times_us[number : number + 2]
        progress = min(max((screen_s - beat.start_s) / beat.length_s, 0.0), 1.0)
        return Cue(number, number - 1, begins + int(progress * (ends - begins)), progress)

    def frame(self, cue: Cue, *, reduced_motion: bool = False) -> Scene:
        """Draw the frame at this cue. With ``reduced_motion`` the curves grow once in each beat."""
        now_us, is_closing = cue.time_us, self.beats[cue.beat].kind is BeatKind.CLOSING
        cards = (self._card(number, *_state(course, now_us)) for number, course in enumerate(self.courses.courses))
        clock = self._lettering.line(
            _clock(self.courses, now_us), Point(self.bounds.right, 32), Style(30, Face.SEMIBOLD), anchor="end"
        )
        curves = self._chart.curves(self._times_us[cue.beat] if reduced_motion else now_us, is_finished=is_closing)
        journeys = self._journeys(self._times_us[cue.beat] if reduced_motion else now_us)
        return Scene((*self._fixed, item("clock", "", (clock,)), *cards, *journeys, item("curves", "", curves)))

    captioned = frame

    def spoken(self, cue: Cue) -> Message:
        """Return the frame as text."""
        return sentences(msg("{what}.", what=self.title), self._state_text(cue.time_us))

    def _state_text(self, time_us: int) -> Message:
        parts = [msg("{what}.", what=_clock(self.courses, time_us))]
        for course in self.courses.courses:
            now, doing = _state(course, time_us)
            total = len(course.design.vms)
            count = msg("VMs running: {running} of {total}", running=now.running, total=total) if now else None
            time = duration_text(course.recovery_us) if course.recovery_us else None
            words = (joined(count, doing) if doing else joined(count, course.ending, time, course.note)) or ""
            parts.append(with_aside(course.design.label, words))
            if not doing:
                parts += filter(None, (*course.remarks, course.skipped))
        return sentences(*parts)

    def _journeys(self, time_us: int) -> Iterator[SceneItem]:
        for number, (course, place) in enumerate(zip(self.courses.courses, self._places, strict=True)):
            if marks := tuple(journey_marks(course, time_us, self._lettering, width=place.width)):
                yield item(f"journey:{number}", "", (Group(marks, translation(place.x, place.y)),))

    def _drawn_card(self, number: int, now: Census | None, doing: Message | None) -> SceneItem:
        course, place = self.courses.courses[number], self._places[number]
        panel = card(Rect(0, 0, place.width, place.height), 8, Role.PANEL, Stroke(Role.LINE))
        content = card_content(course, now, doing, self._lettering, width=place.width, links_height=self._links_height)
        return placed(f"card:{number}", (panel, *content), place, 8)

    def _card_height(self, width: float) -> float:
        """Return the height of the cards, which must hold the longest ending."""
        courses, end_us = self.courses.courses, self.courses.end_us
        draw = partial(card_content, lettering=self._lettering, width=width, links_height=self._links_height)
        endings = (draw(course, *_state(course, end_us)) for course in courses)
        lowest = _LOWEST_SCENARIO_CARD if self.courses.is_scenario else _LOWEST_CARD
        return max(lowest + self._links_height, *(ceil(bounds_of(marks).bottom) + _GAP for marks in endings))


def _state(course: VariantCourse, time_us: int) -> tuple[Census | None, Message | None]:
    if not course.counts:
        return None, None
    return course.at(time_us), course.doing(time_us) if time_us < course.settled_us else None


def _clock(courses: JointCourses, time_us: int) -> Message:
    """Stop at the assessed time where the run is only seconds longer, so that both are rounded alike."""
    assessed = max(course.recovery_us for course in courses.courses)
    if isclose(assessed, courses.end_us, rel_tol=0.005):
        time_us = min(time_us, assessed)
    return duration_text(time_us if time_us >= US_PER_S else 0)


def _turns_us(courses: JointCourses) -> list[int]:
    """Return the times at which the film's pace changes.

    The pace changes when the fewest VMs run, an administrator acts, the first VM returns or a variant settles.
    """
    times = {0, courses.end_us}
    for course in courses.courses:
        rises = (after.time_us for before, after in pairwise(course.counts) if after.running > before.running)
        times.add(min(((it.running, max(0, it.time_us)) for it in course.counts), default=(0, 0))[1])
        times |= {next(rises, 0), course.settled_us, *(at_us for at_us, _ in course.acts if at_us < course.settled_us)}
    return sorted(times)


def _lengths_s(courses: JointCourses, turns: list[int]) -> list[float]:
    """Return how long the film shows each stretch between two turns.

    A stretch counts by its share of the time up to its end, which favours early ones, and by the VMs that return.
    """
    played, weights = [course for course in courses.courses if course.counts], []
    for begins, ends in pairwise(turns):
        back = (abs(it.at(ends - 1).running - it.at(begins).running) / len(it.design.vms) for it in played)
        weights.append(sqrt(1 - begins / ends) + sqrt(max(back, default=0)))
    return [min(_LONGEST_BEAT_S, _ACTION_S * weight / sum(weights)) for weight in weights]


def _layout(
    courses: JointCourses, room: tuple[float, float] | None, card_height: Callable[[float], float]
) -> tuple[Rect, list[Rect]]:
    """Return the frame and the cards, in as many rows as let them be shown largest."""
    count = len(courses.courses)

    def needed(rows: int) -> tuple[float, float]:
        columns = ceil(count / rows)
        wide = max(_NARROWEST_CARD, (_SLIDE_WIDTH + _GAP) / columns - _GAP)
        chart_height = max(210, least_chart_height(courses))
        return columns * (wide + _GAP) - _GAP, _HEAD + rows * (card_height(wide) + _GAP) + chart_height

    width, height = room or needed(ceil(count / _SLIDE_COLUMNS))
    shrink, rows = min((max(needed(rows)[0] / width, needed(rows)[1] / height), rows) for rows in range(1, count + 1))
    columns = ceil(count / rows)
    pitch = (width * shrink + _GAP) / columns
    high = card_height(pitch - _GAP)
    return Rect(0, 0, width * shrink, min(height * shrink, needed(rows)[1] + 120)), [
        Rect(place % columns * pitch, _HEAD + place // columns * (high + _GAP), pitch - _GAP, high)
        for place in range(count)
    ]
