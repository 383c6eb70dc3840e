"""The script of a film: its acts and beats, and the screen time of each step. It has no pictures."""

from bisect import bisect_right
from collections.abc import Sequence
from dataclasses import dataclass
from itertools import chain

from designer.assessment.run_kind import needs_headline
from designer.base.texts import Message
from designer.drawing.overlays.replica_state import with_backlog_of
from designer.engine.kernel.state import ClusterState
from designer.engine.kernel.step_kind import StepKind
from designer.engine.kernel.timeline import Step, Timeline
from designer.engine.narration.lines import lines_of
from designer.film.beat import Beat, FilmAct
from designer.film.closeup import has_closeup
from designer.film.overview_vms import Visit, visits_in
from designer.film.pacing import action_beats, closing_beat, opening_beat, starts_within
from designer.film.stretches import Stretch, landmarks_in, stretches_of
from designer.film.topics import Caption
from designer.model.design import Design


@dataclass(frozen=True)
class Script:
    """``starts_s`` has the screen time at which each step begins, and then that of the closing.

    ``visits`` are the VMs that come to a node, in order of arrival. A single move or failure has no ``stretches``.
    """

    acts: tuple[FilmAct, ...]
    beats: tuple[Beat, ...]
    starts_s: tuple[float, ...]
    visits: tuple[Visit, ...]
    landmarks: tuple[Step, ...]
    stretches: tuple[Stretch, ...]

    def beat_of(self, step: int) -> int:
        """Return the index of the beat that tells the step with this index."""
        return bisect_right(self.beats, step, key=lambda beat: beat.steps.start) - 1

    def state_shown(self, timeline: Timeline, step: int) -> ClusterState:
        """Return the state after the step. During a wait it has the backlog of the wait's end, as the caption does."""
        state = timeline.state_after(step)
        told = self.beats[self.beat_of(step)].steps if step >= 0 else range(0)
        if not told or timeline.steps[told.start].kind is not StepKind.WAITING:
            return state
        return with_backlog_of(state, timeline.state_after(told[-1]))


def is_told_by_action(timeline: Timeline) -> bool:
    """Whether the film tells one action after another, and not the phases of a single move or failure."""
    return needs_headline(timeline) and not has_closeup(timeline)


def script_of(
    design: Design,
    timeline: Timeline,
    *,
    finale: Caption | None = None,
    notes: Sequence[Message] = (),
    earlier: Script | None = None,
) -> Script:
    """``earlier`` is the script of a run of the same design, which this run may continue."""
    lines = lines_of(design, timeline)
    beats = [opening_beat(design, timeline)]
    stretches: tuple[Stretch, ...] = ()
    if is_told_by_action(timeline):
        stretches = stretches_of(design, timeline, lines, earlier.stretches if earlier else ())
        beats += chain.from_iterable(stretch.beats for stretch in stretches)
        starts_s = list(chain.from_iterable(stretch.starts_s for stretch in stretches))
        visits = tuple(chain.from_iterable(stretch.visits for stretch in stretches))
        landmarks = tuple(chain.from_iterable(stretch.landmarks for stretch in stretches))
    else:
        beats += action_beats(design, timeline)
        starts_s = [start_s for beat in beats for start_s in starts_within(beat, timeline)]
        visits = visits_in(timeline.start, timeline.steps)
        landmarks = landmarks_in(timeline.steps)
    closing = closing_beat(design, timeline, beats[-1], finale=finale, notes=notes)
    starts_s.append(closing.start_s)

    edges_s = [*(starts_s[line.result.steps.start] for line in lines), closing.start_s]
    acts = tuple(
        FilmAct(line, edges_s[number], edges_s[number + 1] - edges_s[number]) for number, line in enumerate(lines)
    )
    return Script(acts, (*beats, closing), tuple(starts_s), visits, landmarks, stretches)
