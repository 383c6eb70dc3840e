"""The pace of a whole scenario in all variants.

The variants share one clock, so the film is cut wherever a line begins or an outage turns in any of them. Every line
gets the same time on the screen, be it a drain of a minute or a wait of eight hours, and every part of an outage gets
as much. What would then last longer than a minute is played faster.
"""

from bisect import bisect_left
from itertools import pairwise

from designer.film.joint.courses import JointCourses
from designer.film.joint.outages import outages_of
from designer.film.joint.variant_course import VariantCourse

_LINE_S, _LONGEST_S = 2.0, 60.0
_SHORTEST_BEAT_S = 0.05


def scenario_turns_us(courses: JointCourses) -> list[int]:
    turns_us = {0, courses.end_us}
    for course in courses.courses:
        turns_us.update(_own_turns_us(course))
    return sorted(turns_us)


def scenario_lengths_s(courses: JointCourses, turns_us: list[int]) -> list[float]:
    """Return the time on the screen from each turn to the next: the most that any variant asks for."""
    lengths_s = [_SHORTEST_BEAT_S] * (len(turns_us) - 1)
    for course in courses.courses:
        for begins, ends in pairwise(_own_turns_us(course)):
            for place in range(bisect_left(turns_us, begins), bisect_left(turns_us, ends)):
                share = (turns_us[place + 1] - turns_us[place]) / (ends - begins)
                lengths_s[place] = max(lengths_s[place], share * _LINE_S)
    speed = max(1.0, sum(lengths_s) / _LONGEST_S)
    return [length_s / speed for length_s in lengths_s]


def _own_turns_us(course: VariantCourse) -> list[int]:
    turns_us = {0, course.settled_us, *(line.result.start_us for line in course.lines)}
    for outage in outages_of(course):
        turns_us.update(outage.turns_us)
    return sorted(turns_us)
