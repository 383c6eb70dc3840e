"""Narrate a run one stretch at a time.

A stretch lasts from the start of an action until a later one starts. Actions that start at the same instant share a
stretch, and what an earlier action still does is narrated in the stretch of the later one. A stretch depends only on
the run up to its end, so the film of a continued run keeps the stretches that it had, and builds only the new ones.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from itertools import groupby
from operator import is_

from designer.base.texts import Message
from designer.engine.kernel.state import Phase
from designer.engine.kernel.step_kind import StepKind
from designer.engine.kernel.timeline import Step, Timeline
from designer.engine.narration.lines import Harm, ScenarioLine
from designer.engine.status.facts import FactReader
from designer.film.beat import Beat, BeatKind
from designer.film.captions.episodes import Episode, Episodes, episodes_at_start
from designer.film.captions.passages import Passage, passages_of
from designer.film.captions.topics import IN_PHASES_OF_THE_ENGINE, PHASES, FilmPhase, Topic
from designer.film.overview_vms import Visit, visits_in
from designer.film.pacing import OPENING_S, lengths_of, starts_within
from designer.model.design import Design
from designer.model.node import Node
from designer.model.scenario import FAULT_KINDS, ActionKind

_REPEAT_SHARE = 0.4
"""The part of its usual screen time that routine work gets from its second time on."""
_ROUTINE_KINDS = frozenset({ActionKind.WAIT, ActionKind.MOVE_VOLUME})
_Routine = tuple[ActionKind, int | None]
"""The kind of an action and, for a wait, its time."""
_LANDMARKS = frozenset({StepKind.FAULT, StepKind.REPLICATION_REVERSED})
"""The steps after which the diagram may need more room."""
_HARMFUL = frozenset({Harm.UNFINISHED, Harm.DOWN})


@dataclass(frozen=True, slots=True)
class Stretch:
    """The part of a film from the start of one action to that of the next, with its beats.

    ``starts_s`` is the screen time of each step, and ``phases`` its phase on the timeline.

    It ends at the simulated time ``until_us``. The next stretch continues its ``episodes``, and does not repeat the
    rules that have been ``said``.
    """

    lines: tuple[ScenarioLine, ...]
    steps: tuple[Step, ...]
    until_us: int
    beats: tuple[Beat, ...]
    starts_s: tuple[float, ...]
    phases: tuple[FilmPhase | Phase, ...]
    visits: tuple[Visit, ...]
    landmarks: tuple[Step, ...]
    said: frozenset[Message]
    episodes: tuple[Episode, ...] = field(compare=False)


def stretches_of(
    design: Design, timeline: Timeline, lines: Sequence[ScenarioLine], earlier: Sequence[Stretch], *, is_closeup: bool
) -> tuple[Stretch, ...]:
    """Return the stretches that cover all steps. Those of ``earlier`` are kept for as long as the runs agree."""
    builder = _StretchBuilder(design, timeline, is_closeup=is_closeup)
    stretches: list[Stretch] = []
    routines: set[_Routine] = set()
    for number, (own_lines, indices) in enumerate(_split(timeline, lines)):
        routine = _routine(design, own_lines)
        if number < len(earlier) and _is_same(earlier[number], own_lines, timeline, indices):
            stretches.append(earlier[number])
        else:
            earlier = ()
            share = _REPEAT_SHARE if routine in routines else 1.0
            stretches.append(builder.build(own_lines, indices, stretches[-1] if stretches else None, share))
        if routine is not None:
            routines.add(routine)
    return tuple(stretches)


class _StretchBuilder:
    """Builds the stretches of one run."""

    def __init__(self, design: Design, timeline: Timeline, *, is_closeup: bool) -> None:
        self._design, self._timeline, self._is_closeup = design, timeline, is_closeup
        self._reader = FactReader(design)

    def build(self, lines: tuple[ScenarioLine, ...], indices: range, before: Stretch | None, share: float) -> Stretch:
        """Return the stretch after the one ``before``, at this ``share`` of the usual screen time."""
        timeline, until_us = self._timeline, _until_us(self._timeline, indices)
        carried = episodes_at_start(self._reader, timeline) if before is None else before.episodes
        episodes = Episodes(self._design, timeline, indices, until_us, reader=self._reader, carried=carried)
        said = set() if before is None else set(before.said)
        passages = passages_of(episodes, lines, said, is_closeup=self._is_closeup)

        beats = []
        start_s = OPENING_S if before is None else before.beats[-1].end_s
        for passage, usual_s in zip(passages, lengths_of(passages), strict=True):
            beats.append(_beat(passage, start_s, usual_s * share))
            start_s += beats[-1].length_s

        steps = timeline.steps[indices.start : indices.stop]
        return Stretch(
            lines=lines,
            steps=steps,
            until_us=until_us,
            beats=tuple(beats),
            starts_s=tuple(start_s for beat in beats for start_s in starts_within(beat, timeline)),
            phases=tuple(_phases(timeline, passages)),
            visits=visits_in(timeline.state_after(indices.start - 1), steps),
            landmarks=tuple(step for step in steps if step.kind in _LANDMARKS),
            episodes=episodes.handed_on(),
            said=frozenset(said),
        )


def _beat(passage: Passage, start_s: float, length_s: float) -> Beat:
    return Beat(
        BeatKind.ACTION,
        passage.indices,
        passage.title,
        passage.detail,
        start_s,
        length_s,
        is_pause=passage.is_pause,
        time_us=passage.time_us,
        why=passage.why,
        duration_us=passage.duration_us,
    )


def _phases(timeline: Timeline, passages: Sequence[Passage]) -> Iterator[FilmPhase | Phase]:
    """Yield the phase of each step: that of its passage, or of the one before, or else the engine's."""
    phase: FilmPhase | None = None
    for passage in passages:
        topic = passage.lead.topic
        phase = None if topic in IN_PHASES_OF_THE_ENGINE else PHASES.get(topic, phase)
        if topic is Topic.RECORDED and timeline.steps[passage.lead.step].phase is Phase.MANUAL:
            is_test = timeline.steps[passage.lead.step].kind in {
                StepKind.TEST_STARTED,
                StepKind.TEST_COPIES_NOT_STARTED,
            }
            phase = FilmPhase.TEST if is_test else FilmPhase.ADMINISTRATOR
        yield from (phase or timeline.steps[index].phase for index in passage.indices)


def _until_us(timeline: Timeline, indices: range) -> int:
    return timeline.steps[indices.stop].time_us if indices.stop < len(timeline.steps) else timeline.total_us


def _split(timeline: Timeline, lines: Sequence[ScenarioLine]) -> Iterator[tuple[tuple[ScenarioLine, ...], range]]:
    """Yield the lines and the indices of the steps of each stretch that has steps."""
    groups = [tuple(group) for _, group in groupby(lines, key=_start_and_end)] or [()]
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


def _is_same(stretch: Stretch, lines: tuple[ScenarioLine, ...], timeline: Timeline, indices: range) -> bool:
    if (stretch.lines, len(stretch.steps), stretch.until_us) != (lines, len(indices), _until_us(timeline, indices)):
        return False
    return all(map(is_, stretch.steps, timeline.steps[indices.start : indices.stop], strict=False))


def _routine(design: Design, lines: Sequence[ScenarioLine]) -> _Routine | None:
    """Return the kind of a harmless action that maintenance repeats for each node; None for any other."""
    if len(lines) != 1:
        return None
    (line,) = lines
    action = line.result.action
    if line.harm in _HARMFUL or line.result.restarted or action.kind in FAULT_KINDS:
        return None
    is_on_node = isinstance(design.find(action.target), Node)
    return (action.kind, action.wait_ms) if is_on_node or action.kind in _ROUTINE_KINDS else None
