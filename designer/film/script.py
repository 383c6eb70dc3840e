"""The script of a film: its acts and beats, and the screen time of each step. It has no pictures."""

from bisect import bisect_left, bisect_right
from collections.abc import Sequence
from copy import replace
from dataclasses import dataclass
from functools import reduce
from itertools import chain

from designer.base.lazy import cached_property
from designer.base.texts import Message, msg, sentences
from designer.drawing.overlays.replica_state import with_backlog_of
from designer.engine.kernel.guest_status import is_running
from designer.engine.kernel.queries import seen_at
from designer.engine.kernel.state import CLUSTER, ClusterState, Phase
from designer.engine.kernel.step_kind import StepKind
from designer.engine.kernel.timeline import Step, Timeline
from designer.engine.narration.lines import lines_of
from designer.engine.status.ending import Ending, ending_of, running_title
from designer.engine.status.run_kind import is_longer_scenario, single_move_of_vm
from designer.engine.status.run_status import status_of
from designer.film.beat import Beat, BeatKind, Cue, FilmAct
from designer.film.captions.topics import FilmPhase
from designer.film.closeup import has_closeup
from designer.film.overview_vms import Visit
from designer.film.pacing import CLOSING_S, FINALE_S, OPENING_S
from designer.film.stretches import Stretch, stretches_of
from designer.model.design import Design


@dataclass(frozen=True)
class Script:
    """All that a film says and when: its acts, its beats with their captions, and the screen time of each step.

    ``starts_s`` has the screen time at which each step begins, and then that of the closing. ``visits`` are the VMs
    that come to a node, in order of arrival.
    """

    acts: tuple[FilmAct, ...]
    beats: tuple[Beat, ...]
    starts_s: tuple[float, ...]
    visits: tuple[Visit, ...]
    landmarks: tuple[Step, ...]
    stretches: tuple[Stretch, ...]
    is_closeup: bool

    @cached_property
    def phases(self) -> tuple[FilmPhase | Phase, ...]:
        """The phase of each step on the timeline."""
        return tuple(chain.from_iterable(stretch.phases for stretch in self.stretches))

    def beat_of(self, step: int) -> int:
        """Return the index of the beat that narrates the step with this index."""
        return bisect_right(self.beats, step, key=lambda beat: beat.steps.start) - 1

    def beats_of(self, act: int) -> range:
        """Return the indices of the beats that play while the act with this index is the latest to have begun."""
        ends_s = (self.acts[act].start_s, self.acts[act + 1].start_s if act + 1 < len(self.acts) else self.starts_s[-1])
        return range(*(bisect_left(self.beats, end_s, key=lambda beat: beat.start_s) for end_s in ends_s))

    def pause_after(self, step: int) -> int | None:
        """Return the index of the beat in which the time after this step passes, if that is not the step's own."""
        following = self.beat_of(step) + 1
        is_pause = self.beats[following].is_pause and self.beats[following].steps.start == step + 1
        return following if is_pause else None

    def screen_time_of(self, cue: Cue) -> float:
        """Return the screen time of a cue. While a beat pauses before its first step, it is that of this step."""
        beat = self.beats[cue.beat]
        if beat.kind is not BeatKind.ACTION:
            return beat.start_s + cue.progress * beat.length_s
        begins_s, ends_s = self.starts_s[cue.step : cue.step + 2]
        if cue.step in beat.steps:
            ends_s = min(ends_s, beat.end_s)
        return begins_s + cue.progress * (ends_s - begins_s)

    def state_shown(self, timeline: Timeline, step: int) -> ClusterState:
        """Return the state after the step; the index after the last step stands for the closing.

        During a wait it has the backlog and the time of the wait's end. While votes are counted, it has those that
        count, and not yet those that dynamic quorum gives out afterwards.
        """
        if not 0 <= step < len(timeline.steps):
            return timeline.start if step < 0 else seen_at(timeline.end, timeline.total_us)
        state = reduce(_with_counted_votes, self.counts_at(timeline, step), timeline.state_after(step))
        beat = self.beats[self.beat_of(step)]
        if not beat.steps or timeline.steps[beat.steps.start].kind is not StepKind.WAITING:
            return seen_at(state, timeline.steps[step].time_us)
        return seen_at(with_backlog_of(state, timeline.state_after(beat.steps[-1])), beat.time_us)

    def counts_at(self, timeline: Timeline, step: int) -> tuple[Step, ...]:
        """Return the counts of votes that decide over quorum, if the step's caption is about one; one per cluster."""
        if not 0 <= step < len(timeline.steps) or self.phases[step] is not FilmPhase.QUORUM:
            return ()
        deciding = (index for index in self.beats[self.beat_of(step)].steps if _decides_quorum(timeline, index))
        return tuple({timeline.steps[index].subject: timeline.steps[index] for index in deciding}.values())


def _decides_quorum(timeline: Timeline, index: int) -> bool:
    """Whether the step is the result of a count after which the cluster stops, or goes on without some members."""
    step = timeline.steps[index]
    if step.count is None or step.kind not in {StepKind.QUORUM_RETAINED, StepKind.QUORUM_LOST}:
        return False
    place = 0 if step.subject == CLUSTER else 1
    old, new = timeline.state_after(index - 1).quorums[place], step.state.quorums[place]
    return not new.active_members or (new.forced_by is None and not set(old.active_members) <= set(new.active_members))


def _with_counted_votes(state: ClusterState, step: Step) -> ClusterState:
    count, place = step.count, 0 if step.subject == CLUSTER else 1
    quorum = step.state.quorums[place]
    if count is None or count.votes is None:
        return state
    held = next((side.gathered for side in count.standings if side.nodes == quorum.active_members), quorum.votes_held)
    counted = replace(quorum, votes=count.votes.nodes, witness_votes=count.votes.witness, votes_held=held)
    return state.with_quorum(place, counted)


def is_narrated_by_action(timeline: Timeline) -> bool:
    """Whether the film narrates one action after another, and not the phases of a single move or failure."""
    return is_longer_scenario(timeline) and not has_closeup(timeline)


def script_of(
    design: Design,
    timeline: Timeline,
    *,
    finale: Ending | None = None,
    notes: Sequence[Message] = (),
    earlier: Script | None = None,
) -> Script:
    """Write the script of a run. A ``finale`` replaces its ending, and ``notes`` follow the ending.

    ``earlier`` is the script of a run of the same design, which this run may continue.
    """
    lines = lines_of(design, timeline)
    is_closeup = has_closeup(timeline)
    reusable = earlier.stretches if earlier is not None and not (is_closeup or earlier.is_closeup) else ()
    stretches = stretches_of(design, timeline, lines, reusable, is_closeup=is_closeup)
    beats = [_opening(design, timeline), *chain.from_iterable(stretch.beats for stretch in stretches)]
    closing = _closing(design, timeline, beats[-1], finale=finale, notes=notes)
    starts_s = (*chain.from_iterable(stretch.starts_s for stretch in stretches), closing.start_s)
    edges_s = [*(starts_s[line.result.steps.start] for line in lines), closing.start_s]
    acts = tuple(
        FilmAct(line, edges_s[number], edges_s[number + 1] - edges_s[number]) for number, line in enumerate(lines)
    )
    return Script(
        acts=acts,
        beats=(*beats, closing),
        starts_s=starts_s,
        visits=tuple(chain.from_iterable(stretch.visits for stretch in stretches)),
        landmarks=tuple(chain.from_iterable(stretch.landmarks for stretch in stretches)),
        stretches=stretches,
        is_closeup=is_closeup,
    )


def _opening(design: Design, timeline: Timeline) -> Beat:
    """Describe the state before the first step, and the aim of a single migration."""
    title = running_title(design, status_of(design, timeline.start))
    detail = msg("This is {design} before anything happens.", design=design.label)
    move = single_move_of_vm(timeline)
    if move is not None and move is timeline.actions[0] and move.refusal is None:
        vm, target = timeline.start.vm(move.action.target), design.node(move.action.to or "")
        if is_running(timeline.start, vm):
            title = msg("{vm} is running on {node}", vm=design.name_of(vm.id), node=design.name_of(vm.node))
            detail = msg(
                "It is about to move to {node} ({site}). This is variant {design}.",
                design=design.label,
                node=target.name,
                site=design.name_of(target.site),
            )
    return Beat(BeatKind.OPENING, range(0), title, detail, 0.0, OPENING_S)


def _closing(
    design: Design, timeline: Timeline, last: Beat, *, finale: Ending | None, notes: Sequence[Message]
) -> Beat:
    """Return the beat after the ``last`` one. Each note adds the time to read it."""
    count = len(timeline.steps)
    title, detail = finale or ending_of(design, timeline)
    if notes and finale is None:
        detail = sentences(detail, *notes)
    start_s = last.end_s
    length_s = FINALE_S if finale else CLOSING_S * (1 + len(notes))
    return Beat(BeatKind.CLOSING, range(count, count), title, detail, start_s, length_s, time_us=timeline.total_us)
