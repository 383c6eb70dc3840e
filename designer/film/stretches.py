"""Tells a scenario of several actions, one stretch at a time.

A stretch lasts from the start of an action until a later one starts. Actions that start at the same instant share a
stretch, and what an earlier action still does is told in the stretch of the later one. A stretch depends only on the
run up to its end, so the film of a continued run keeps the stretches that it had, and tells only the new ones.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import groupby
from operator import is_

from designer.base.record import record
from designer.engine.kernel.step_kind import StepKind
from designer.engine.kernel.timeline import Step, Timeline
from designer.engine.narration.lines import Harm, ScenarioLine
from designer.film.beat import Beat, BeatKind
from designer.film.overview_vms import Visit, visits_in
from designer.film.pacing import OPENING_S, passage_length, starts_within
from designer.film.theme_captions import later_caption, theme_caption
from designer.film.themes import BeatTheme, ThemedPassage, themed_passages
from designer.film.topics import Caption, passages_in
from designer.model.design import Design
from designer.model.node import Node
from designer.model.scenario import FAULT_KINDS, ActionKind

_LONG_PAUSE_US = 5 * 60 * 1_000_000
"""A time without steps that is at least this long gets a beat of its own."""
_PAUSE_S = 2.5
_THEME_S = {
    BeatTheme.WAIT: _PAUSE_S,
    BeatTheme.POWER: 3.5,
    BeatTheme.VOLUMES: 4.5,
    BeatTheme.RESYNC: 4.0,
    BeatTheme.POOL_REPAIR: 4.0,
}
_LONGEST_BEAT_S = 7.0
_REPEAT_SHARE = 0.4
"""The part of its usual screen time that routine work gets from its second time on."""
_ROUTINE_KINDS = frozenset({ActionKind.WAIT, ActionKind.MOVE_VOLUME})
_Routine = tuple[ActionKind, int | None]
"""The kind of an action and, for a wait, its time."""
_LANDMARKS = frozenset({StepKind.FAULT, StepKind.REPLICATION_REVERSED})
_HARMFUL = frozenset({Harm.UNFINISHED, Harm.DOWN})


@record
class Stretch:
    """``starts_s`` is the screen time of each step, and ``until_us`` the simulated time at which the stretch ends."""

    lines: tuple[ScenarioLine, ...]
    steps: tuple[Step, ...]
    until_us: int
    beats: tuple[Beat, ...]
    starts_s: tuple[float, ...]
    visits: tuple[Visit, ...]
    landmarks: tuple[Step, ...]


def stretches_of(
    design: Design, timeline: Timeline, lines: Sequence[ScenarioLine], earlier: Sequence[Stretch] = ()
) -> tuple[Stretch, ...]:
    """Return the stretches that cover all steps. Those of ``earlier`` are kept for as long as the runs agree."""
    stretches: list[Stretch] = []
    routines: set[_Routine] = set()
    now_s = OPENING_S
    for number, (own_lines, indices) in enumerate(_split(timeline, lines)):
        steps = timeline.steps[indices.start : indices.stop]
        until_us = timeline.steps[indices.stop].time_us if indices.stop < len(timeline.steps) else timeline.total_us
        routine = _routine(design, own_lines)
        if number < len(earlier) and _is_same(earlier[number], own_lines, steps, until_us):
            stretch = earlier[number]
        else:
            earlier = ()
            is_repeat = routine in routines
            told = _told(design, timeline, indices, until_us, is_repeat=is_repeat)
            beats = tuple(_beats(told, now_s, _REPEAT_SHARE if is_repeat else 1.0))
            starts_s = tuple(start_s for beat in beats for start_s in starts_within(beat, timeline))
            visits = visits_in(timeline.state_after(indices.start - 1), steps)
            stretch = Stretch(own_lines, steps, until_us, beats, starts_s, visits, landmarks_in(steps))
        stretches.append(stretch)
        now_s = stretch.beats[-1].start_s + stretch.beats[-1].length_s
        if routine is not None:
            routines.add(routine)
    return tuple(stretches)


def landmarks_in(steps: Sequence[Step]) -> tuple[Step, ...]:
    """Return the steps after which the diagram may need more room: failures and reversals of replication."""
    return tuple(step for step in steps if step.kind in _LANDMARKS)


def _split(timeline: Timeline, lines: Sequence[ScenarioLine]) -> Iterator[tuple[tuple[ScenarioLine, ...], range]]:
    """Yield the lines and the indices of the steps of each stretch that has steps."""
    groups = [tuple(group) for _, group in groupby(lines, key=_start_and_end)]
    start = 0
    for number, group in enumerate(groups):
        is_last = number + 1 == len(groups)
        stop = len(timeline.steps) if is_last else groups[number + 1][0].result.steps.start
        if stop > start:
            yield group, range(start, stop)
            start = stop


def _start_and_end(line: ScenarioLine) -> tuple[int, int]:
    """Return what lines must have in common to start together: the instant, and the step with which they end."""
    return line.result.start_us, line.result.steps.stop


def _is_same(stretch: Stretch, lines: tuple[ScenarioLine, ...], steps: tuple[Step, ...], until_us: int) -> bool:
    if (stretch.lines, len(stretch.steps), stretch.until_us) != (lines, len(steps), until_us):
        return False
    return all(map(is_, stretch.steps, steps))


def _routine(design: Design, lines: Sequence[ScenarioLine]) -> _Routine | None:
    """Return the kind of a harmless action that maintenance repeats for each node; None for any other."""
    line, *others = lines
    action = line.result.action
    if others or line.harm in _HARMFUL or line.result.restarted or action.kind in FAULT_KINDS:
        return None
    is_on_node = isinstance(design.find(action.target), Node)
    return (action.kind, action.wait_ms) if is_on_node or action.kind in _ROUTINE_KINDS else None


@record
class _Told:
    steps: range
    caption: Caption
    length_s: float
    is_pause: bool = False


def _told(design: Design, timeline: Timeline, indices: range, until_us: int, *, is_repeat: bool) -> list[_Told]:
    passages = passages_in(timeline, indices, has_several_moves=True)
    themed = themed_passages(passages, is_brief=is_repeat)
    told = [_Told(part.passage.indices, theme_caption(design, part), _length(part)) for part in themed]

    # The clock would race under the last caption until the next action, so the last step tells that time passes.
    last, last_step = told[-1], timeline.steps[indices.stop - 1]
    is_long = until_us - last_step.end_us >= _LONG_PAUSE_US and indices.stop < len(timeline.steps)
    if is_long and len(last.steps) > 1 and themed[-1].theme is not BeatTheme.WAIT:
        caption = later_caption(design, until_us - last_step.time_us, last_step.state)
        told[-1:] = replace(last, steps=last.steps[:-1]), _Told(last.steps[-1:], caption, _PAUSE_S, is_pause=True)
    return told


def _length(part: ThemedPassage) -> float:
    if part.theme is BeatTheme.MOVES:
        return min(passage_length(replace(part.passage, parts=())), _LONGEST_BEAT_S)
    if part.theme is None:
        return min(passage_length(part.passage), _LONGEST_BEAT_S)
    return _THEME_S[part.theme]


def _beats(told: Sequence[_Told], start_s: float, share: float) -> Iterator[Beat]:
    for part in told:
        length_s = part.length_s * share
        yield Beat(BeatKind.ACTION, part.steps, *part.caption, start_s, length_s, is_pause=part.is_pause)
        start_s += length_s
