"""Frames of the network view, for the failure of a switch or route."""

from copy import replace
from functools import lru_cache
from typing import NamedTuple

from designer.base.texts import Translator
from designer.drawing.diagram.compose import PictureOptions
from designer.drawing.graphics.geometry import Rect, around
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.graphics.ruler import TextRuler
from designer.drawing.graphics.scene import SITE_Z, Scene, SceneItem, ordered
from designer.drawing.overlays.overlay import condition_in
from designer.drawing.symbols.display_state import DisplayState, Health
from designer.drawing.views.view import cluster_scene
from designer.engine.kernel.step_kind import StepKind
from designer.engine.kernel.timeline import Timeline
from designer.film.beat import Cue
from designer.film.script import Script, script_of
from designer.film.status_strip import StatusStrip
from designer.film.traffic import POSITIONS, traffic_items
from designer.model.design import Design
from designer.model.view import View
from designer.resilience.network.link_quality import Quality

_MARGIN = 8.0
_CACHED = 64


class _Trouble(NamedTuple):
    """The parts that have failed, and the degraded links with their quality."""

    failed: frozenset[str]
    degraded: tuple[tuple[str, Quality], ...]


class NetworkFrames:
    """The sites with their switches, cables and traffic. ``bounds`` encloses every frame of the run."""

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
        self._design, self._timeline, self._options = design, timeline, replace(options, is_on_screen=True)
        self._lettering = Lettering(ruler, translator, options.least_text).unweighted()
        self._script = script or script_of(design, timeline)
        self._still, self._flowing = lru_cache(_CACHED)(self._compose), lru_cache(_CACHED)(self._with_traffic)
        faults = (at for at, step in enumerate(timeline.steps) if step.kind is StepKind.FAULT)
        whole = around(item.bounds for at in (-1, *faults) for item in self._still(self._trouble(at)))
        self._strip = StatusStrip(design, whole, self._lettering, timeline) if has_status else None
        self.bounds: Rect = whole.united(self._strip.bounds if self._strip else whole).grown(_MARGIN)

    def frame(self, cue: Cue, *, reduced_motion: bool = False) -> Scene:
        """Return the picture at a cue. The dots of the traffic advance by one spacing a second."""
        position = 0 if reduced_motion else int(self._script.screen_time_of(cue) * POSITIONS) % POSITIONS
        items = self._flowing(self._trouble(cue.step), position)
        if self._strip is not None:
            items += (
                *self._strip.status(self._timeline.state_after(cue.step)),
                self._strip.clocks(cue.step, cue.time_us),
            )
        return ordered(items)

    def _trouble(self, step: int) -> _Trouble:
        condition = condition_in(self._design, self._timeline.state_after(step))
        failed = frozenset(key for key, health in condition.health.items() if health is Health.DOWN)
        return _Trouble(failed, tuple(condition.qualities.items()))

    def _with_traffic(self, trouble: _Trouble, position: int) -> tuple[SceneItem, ...]:
        items = self._still(trouble)
        return (*items, *traffic_items(self._design, items, position))

    def _compose(self, trouble: _Trouble) -> tuple[SceneItem, ...]:
        """Return the view without the table of networks below the sites."""
        lettering = self._lettering
        condition = DisplayState(health=dict.fromkeys(trouble.failed, Health.DOWN), qualities=dict(trouble.degraded))
        scene = cluster_scene(self._design, View.NETWORK, lettering, self._options, condition=condition)
        bottom = max(item.bounds.bottom for item in scene.items if item.z == SITE_Z)
        return tuple(item for item in scene.items if item.bounds.y < bottom)
