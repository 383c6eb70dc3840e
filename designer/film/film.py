"""The film of a run: the one description that the canvas, the exports and the storyboard draw."""

from bisect import bisect_right
from collections.abc import Sequence
from copy import copy, replace
from functools import cache
from math import nextafter

from designer.base.lazy import cached_property
from designer.base.texts import Message, Translator
from designer.drawing.diagram.compose import DEFAULT_OPTIONS, PictureOptions
from designer.drawing.diagram.legibility import SCREEN_TEXT, least_text_in
from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.graphics.ruler import TextRuler
from designer.drawing.graphics.scene import Scene, SceneItem
from designer.drawing.graphics.whole_names import with_shrunk_names
from designer.engine.kernel.timeline import Timeline
from designer.film.act_heading import act_heading, heading_rect
from designer.film.beat import BeatKind, Cue
from designer.film.caption_bar import bar_rect, caption_bar
from designer.film.closeup import CloseUp
from designer.film.closeup_layout import single_migration
from designer.film.finale import finale_caption, finale_scene, has_visible_difference
from designer.film.lateral import compare_with_lateral
from designer.film.network_frames import NetworkFrames
from designer.film.overview import FilmOverview
from designer.film.script import Script, is_narrated_by_action, script_of
from designer.film.traffic import is_about_network
from designer.film.true_scale import SCALE_HEIGHT, ScalePart, scale_bar, scale_parts
from designer.model.design import Design
from designer.resilience.network.migration_options import saving_percent

_SLIDE = (1100.0, 520.0, 14.0)
"""The room above the caption on a slide, and the least text size in it, in the pixels of a GIF."""
_SCALE_GAP = 8.0


class Film:
    """A run as a film. It maps a time on the screen to a cue, which is a position in the run, and a cue to a frame."""

    def __init__(  # noqa: PLR0913 - all but four are options
        self,
        design: Design,
        timeline: Timeline,
        ruler: TextRuler,
        translator: Translator,
        *,
        options: PictureOptions = DEFAULT_OPTIONS,
        with_finale: bool = True,
        notes: Sequence[Message] = (),
        earlier: Script | None = None,
        least_closeup_text: float = 0.0,
    ) -> None:
        """Write the script of the run. The frames are composed later, when they are asked for.

        Unless ``with_finale`` is off, a migration to the other site ends on a comparison with a local one. ``notes``
        are those of a generated scenario. ``earlier`` is the script of this run, or of one that it continues; what that
        has narrated already is not worked out again.
        """
        self.design, self.timeline, self.ruler, self.translator = design, timeline, ruler, translator
        self.title: Message | str = design.label
        self.comparison = compare_with_lateral(design, timeline) if with_finale else None
        self.notes = tuple(notes)
        self.script: Script = script_of(
            design,
            timeline,
            finale=finale_caption(self.comparison) if self.comparison else None,
            notes=notes,
            earlier=earlier,
        )
        self.acts, self.beats, self._starts_s = self.script.acts, self.script.beats, self.script.starts_s
        self.named_acts = self.acts if is_narrated_by_action(timeline) and len(self.acts) > 1 else ()
        """The acts, if the film names them as it plays. A single move or failure is narrated by its phases instead."""
        self._times_us = (*timeline.times_us, timeline.total_us)
        self.length_s = self.beats[-1].end_s
        self.is_closeup = self.script.is_closeup
        self._diagram = NetworkFrames if is_about_network(design, timeline) else FilmOverview
        self._options = options
        self._least_closeup_text = least_closeup_text
        self._has_status = True
        self._has_scale = False
        self._bars: dict[int, SceneItem] = {}

    def __getstate__(self) -> dict[str, object]:
        """Leave the frames out of a copy or a pickle. They hold caches that cannot be pickled, and are made again."""
        return {name: value for name, value in vars(self).items() if name != "_frames"}

    @cached_property
    def _frames(self) -> CloseUp | FilmOverview | NetworkFrames:
        shown = self.design, self.timeline, self.ruler, self.translator
        if self.is_closeup:
            return CloseUp(*shown, beats=self.beats, starts_s=self._starts_s, least_text=self._least_closeup_text)
        return self._diagram(*shown, options=self._options, has_status=self._has_status, script=self.script)

    def fitted(self, width: float, height: float, readable: float = SCREEN_TEXT, *, has_status: bool = True) -> Film:
        """Return the film with its diagram composed to be readable in this room.

        With ``has_status`` the frames hold what the window shows beside them: the status, or under a close-up the bar
        in true scale.
        """
        if self.is_closeup:
            film = copy(self)  # without the frames
            film._has_scale, film._bars = has_status and bool(self.scale), {}  # noqa: SLF001 - a copy of itself
            vars(film).pop("finale", None)
            return film

        @cache
        def with_text(least: float) -> Film:
            film = copy(self)  # without the frames
            film._options = replace(self._options, least_text=least)  # noqa: SLF001 - a copy of itself
            film._has_status, film._bars = has_status, {}  # noqa: SLF001 - as above
            return film

        return with_text(least_text_in(lambda least: with_text(least).bounds, width, height, readable))

    @property
    def shows_whole_design(self) -> bool:
        return not self.is_closeup and self._diagram is FilmOverview

    def on_whole_design(self) -> Film:
        """Return the same film on the diagram that has every node and VM, also in its last frame."""
        film = copy(self)  # without the frames
        film.is_closeup, film.finale = False, None
        film._diagram, film._bars = FilmOverview, {}  # noqa: SLF001 - a copy of itself
        return film

    def for_slide(self) -> Film:
        """Return the film as it is exported."""
        return self.fitted(*_SLIDE)

    @property
    def bounds(self) -> Rect:
        """Encloses every frame, so that the view never has to move."""
        diagram = self._frames.bounds
        if self._has_scale:
            return diagram.united(self._scale_rect)
        return diagram.united(heading_rect(diagram, self._frame_lettering)) if self.named_acts else diagram

    @property
    def _scale_rect(self) -> Rect:
        diagram = self._frames.bounds
        return Rect(diagram.x + 2, diagram.bottom + _SCALE_GAP, diagram.width - 4, SCALE_HEIGHT)

    @property
    def _frame_lettering(self) -> Lettering:
        return Lettering(self.ruler, self.translator, self._options.least_text)

    @property
    def _bar_rect(self) -> Rect:
        return bar_rect(self.bounds, self.beats[-1], Lettering(self.ruler, self.translator))

    @property
    def captioned_bounds(self) -> Rect:
        """Encloses every frame and the caption bar below it."""
        return self.bounds.united(self._bar_rect)

    def cue_at(self, screen_s: float) -> Cue:
        """Return the cue at a screen time, clamped to the film."""
        step = bisect_right(self._starts_s, screen_s) - 1
        if step < 0:
            return Cue(0, -1, 0, max(screen_s / self.beats[0].length_s, 0.0))
        start = self._starts_s[step]
        if step == len(self.timeline.steps):
            progress = 1.0 if screen_s >= self.length_s else (screen_s - start) / self.beats[-1].length_s
            return Cue(len(self.beats) - 1, step - 1, self.timeline.total_us, progress)
        begins, ends = self._times_us[step : step + 2]
        beat, end = self.script.beat_of(step), self._starts_s[step + 1]
        pause = self.script.pause_after(step)
        if pause is not None and screen_s < self.beats[pause].start_s:
            return Cue(beat, step, begins, (screen_s - start) / (self.beats[pause].start_s - start))
        if pause is not None:
            passed = (screen_s - self.beats[pause].start_s) / (end - self.beats[pause].start_s)
            return Cue(pause, step, begins + round(passed * (ends - begins)))
        progress = (screen_s - start) / (end - start)
        ends = min(ends, max(self.beats[beat].time_us, begins))  # the clock stops where the beat rests
        return Cue(beat, step, begins + round(progress * (ends - begins)), progress)

    def screen_time(self, step: int, time_us: int | None = None) -> float:
        """Return the screen time at which the step with this index begins, or reaches ``time_us``.

        The result always lies within the step; the index -1 stands for the opening.
        """
        if step < 0:
            return 0.0
        start, end = self._starts_s[step : step + 2]
        begins, ends = self._times_us[step : step + 2]
        if time_us is None or time_us <= begins or ends == begins:
            return start
        if (pause := self.script.pause_after(step)) is not None:
            start = self.beats[pause].start_s
        return min(start + (end - start) * (time_us - begins) / (ends - begins), nextafter(end, start))

    def step_cue(self, step: int) -> Cue:
        """Return the cue at the end of the step with this index, at rest; the index -1 stands for the opening."""
        return Cue(self.script.beat_of(step), step, self._times_us[step + 1]) if step >= 0 else Cue(0, -1, 0)

    def rest_cue(self, beat: int) -> Cue:
        """Return the cue at which Next stops on the beat with this index: all that its caption says has happened."""
        last_step = self.beats[beat].steps.stop - 1
        return Cue(beat, last_step, max(self.beats[beat].time_us, self._times_us[last_step]))

    @cached_property
    def scale(self) -> tuple[ScalePart, ...]:
        """The parts of the bar in true scale, which only a single migration has."""
        migration = single_migration(self.timeline) if self.script.is_closeup else None
        return () if migration is None else scale_parts(self.timeline, migration.vm)

    @cached_property
    def finale(self) -> Scene | None:
        """The closing frame of a live migration to the other site, which compares it with one within the site."""
        if self.comparison is None or not has_visible_difference(self.comparison):
            return None
        lettering = Lettering(self.ruler, self.translator)
        return finale_scene(self.comparison, self.bounds, lettering, is_copy_assumed=saving_percent(self.design) > 0)

    def frame(self, cue: Cue, *, reduced_motion: bool = False) -> Scene:
        """Return the diagram at a cue, without its caption. With ``reduced_motion`` nothing glides or flows."""
        if self.beats[cue.beat].kind is BeatKind.CLOSING and self.finale is not None:
            return self.finale
        frame = self._frames.frame(cue, reduced_motion=reduced_motion)
        if self._has_scale:
            return frame.with_items(scale_bar(self.scale, cue.time_us, self._scale_rect, self._frame_lettering))
        if not self.named_acts or self.beats[cue.beat].kind is not BeatKind.ACTION:
            return frame
        return frame.with_items((act_heading(self.acts, cue.step, self._frames.bounds, self._frame_lettering),))

    def captioned(self, cue: Cue, *, reduced_motion: bool = False) -> Scene:
        """Return the frame with the beat's caption in a bar below it, and with no name cut."""
        if cue.beat not in self._bars:
            lettering = Lettering(self.ruler, self.translator)
            self._bars[cue.beat] = caption_bar(self.beats[cue.beat], self._bar_rect, lettering)
        frame = self.frame(cue, reduced_motion=reduced_motion).with_items((self._bars[cue.beat],))
        return with_shrunk_names(frame, self.ruler)
