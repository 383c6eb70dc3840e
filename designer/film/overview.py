"""Frames of the whole design, for failures and for runs that move several VMs."""

from bisect import bisect_right
from copy import replace
from functools import lru_cache, partial
from math import floor, isclose

from designer.base.texts import Translator
from designer.drawing.diagram.cluster_frames import is_cluster_outline
from designer.drawing.diagram.compose import DiagramSeries, PictureOptions, compose
from designer.drawing.diagram.placement import places_of
from designer.drawing.diagram.replica_arrow import sending_arrows
from designer.drawing.graphics.geometry import Rect, around
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.graphics.ruler import TextRuler
from designer.drawing.graphics.scene import Scene, SceneItem, ordered
from designer.drawing.overlays.overlay import condition_in
from designer.engine.kernel.compile import down_of
from designer.engine.kernel.state import MOVEMENTS, ProcedureKind
from designer.engine.kernel.step_kind import StepKind
from designer.engine.kernel.timeline import Interval, Timeline
from designer.film.beat import Cue
from designer.film.overview_journeys import Journeys
from designer.film.overview_partitions import partition_items
from designer.film.overview_vms import VmLayer, visitors_of
from designer.film.overview_votes import vote_items
from designer.film.script import Script, script_of
from designer.film.status_strip import StatusStrip
from designer.film.traffic import POSITIONS, change_items
from designer.model.design import Design

_SHOWING_PROGRESS = frozenset({*MOVEMENTS, ProcedureKind.RESYNC, ProcedureKind.POOL_REPAIR})
_MOST_FLOWS = 3
"""More lines would hide the diagram; the other migrations show at their VMs."""

_MOST_SHOWN_STEPS, _STATES_PER_SECOND = 250, 3
_CACHED_STILLS = 32
_MARGIN = 8.0


class FilmOverview:
    """The diagram with the state of every VM, link and partition. ``bounds`` encloses every frame of the run."""

    def __init__(  # noqa: PLR0913 - all but four are options
        self,
        design: Design,
        timeline: Timeline,
        ruler: TextRuler,
        translator: Translator,
        *,
        options: PictureOptions,
        has_status: bool = True,
        script: Script | None = None,
    ) -> None:
        self._design, self._timeline, self._lettering = (
            design,
            timeline,
            Lettering(ruler, translator, options.least_text),
        )
        self._cards = places_of(design).cards
        self._script = script = script or script_of(design, timeline)
        self._vms = VmLayer(design, visitors_of(timeline.start, script.visits), self._cards, self._lettering)
        self._journeys = Journeys(timeline, script)
        self._options = replace(options, legend=False, vms=False, notes=False)
        self._diagrams = DiagramSeries(design, self._lettering, self._options)
        failed = {step.time_us: step.state for step in script.landmarks if step.kind is StepKind.FAULT}
        distinct = {(down_of(state), state.degraded): state for state in failed.values()}
        reversals = [step.state for step in script.landmarks if step.kind is StepKind.REPLICATION_REVERSED]
        conditions = (condition_in(design, state) for state in (timeline.start, *distinct.values(), *reversals[:1]))
        whole = around(
            compose(design, ruler, translator, options=self._options, condition=condition).bounds
            for condition in conditions
        )
        self._strip = StatusStrip(design, whole, self._lettering, timeline) if has_status else None
        self.bounds: Rect = whole.united(self._strip.bounds if self._strip else whole).grown(_MARGIN)
        self._still = lru_cache(maxsize=_CACHED_STILLS)(self._compose)

    def frame(self, cue: Cue, *, reduced_motion: bool = False) -> Scene:
        """Return the picture at a cue; before the first step, the healthy cluster."""
        is_closing = cue.beat == len(self._script.beats) - 1
        shown = self._calmed(cue)
        step = len(self._timeline.steps) if is_closing else shown.step
        items, arrows = self._still(step, self._in_progress(shown, reduced_motion=reduced_motion))
        if arrows:
            position = 0 if reduced_motion else int(self._script.screen_time_of(cue) * POSITIONS) % POSITIONS
            items += tuple(change_items(arrows, position, self._lettering.weight))
        if not reduced_motion and (journeys := self._journeys.at(cue)):
            items = self._vms.with_journeys(items, journeys)
        return ordered((*items, self._strip.clocks(cue.step, cue.time_us)) if self._strip else items)

    def _calmed(self, cue: Cue) -> Cue:
        """Return the cue whose state is drawn. In a beat of very many steps, a new state in each frame would flicker.

        Such a beat shows a few states a second, and the VMs travel smoothly over them.
        """
        beat = self._script.beats[cue.beat]
        if len(beat.steps) <= _MOST_SHOWN_STEPS or cue.progress >= 1:
            return cue
        now_s = self._script.screen_time_of(cue)
        if isclose(now_s, beat.end_s, abs_tol=0.001):
            return cue
        shown_s = floor(now_s * _STATES_PER_SECOND) / _STATES_PER_SECOND
        step = max(bisect_right(self._script.starts_s, shown_s) - 1, beat.steps.start)
        return Cue(cue.beat, step, self._timeline.times_us[step])

    def _in_progress(self, cue: Cue, *, reduced_motion: bool) -> tuple[Interval, ...]:
        """Return the migrations, resyncs and repairs at the cue; only these change the picture within a step."""
        if cue.step < 0:
            return ()
        return tuple(
            replace(interval, fraction=0.0) if reduced_motion and interval.kind in MOVEMENTS else interval
            for interval in self._timeline.moment(cue.step, cue.time_us).intervals
            if interval.kind in _SHOWING_PROGRESS
        )

    def _compose(self, step: int, intervals: tuple[Interval, ...]) -> tuple[tuple[SceneItem, ...], ...]:
        """Return all items but the clock, at rest, and the arrows that carry changes."""
        state, lettering = self._script.state_shown(self._timeline, step), self._lettering
        condition = condition_in(self._design, state, intervals, self._timeline.planned_off)
        condition = replace(condition, flows=condition.flows[:_MOST_FLOWS])
        diagram = self._diagrams.scene(condition)
        counts = self._script.counts_at(self._timeline, step)
        draw_count = partial(vote_items, self._design, cards=self._cards, diagram=diagram, lettering=lettering)
        votes = tuple(item for count in counts for item in draw_count(count))
        partitions = votes or tuple(partition_items(self._design, state, self._cards, lettering))
        # The regions of a cluster's partitions take the place of its outline.
        parted = {node_id for item in partitions for node_id in item.ends}
        kept = (item for item in diagram.items if not is_cluster_outline(item) or parted.isdisjoint(item.ends))
        items = (
            *kept,
            *self._vms.items(condition),
            *partitions,
            *(self._strip.status(state) if self._strip else ()),
        )
        return items, sending_arrows(self._design, condition, diagram.items)
