"""The units of a film: an act shows one line of the scenario, a beat has one caption, and a cue is a position."""

from enum import StrEnum

from msgspec import Struct

from designer.base.texts import Message, msg
from designer.base.units import duration_text
from designer.engine.narration.lines import ScenarioLine

_STEPPING_SHARE, _SHORTEST_MOTION_S, _LONGEST_MOTION_S = 0.55, 0.6, 1.9


class BeatKind(StrEnum):
    OPENING = "opening"
    ACTION = "action"
    CLOSING = "closing"


class Beat(Struct, frozen=True):
    """Consecutive steps that are narrated as one, under one caption. The interface calls it a step, and those events.

    ``steps`` are indices into the timeline; the opening and the closing have none. ``start_s`` and ``length_s`` are
    screen time at normal speed. A beat that ``is_pause`` still shows the last step of the one before, while the time
    after that step passes. It may have no steps of its own.

    ``time_us`` is the simulated time by which the title has come true, and ``why`` the engine's reason. A stage of a
    migration also has the simulated time that it takes.
    """

    kind: BeatKind
    steps: range
    title: Message
    detail: Message | None
    start_s: float
    length_s: float
    is_pause: bool = False
    time_us: int = 0
    why: Message | None = None
    duration_us: int | None = None

    @property
    def end_s(self) -> float:
        return self.start_s + self.length_s

    @property
    def motion_s(self) -> float:
        """How long the beat plays when the presenter steps to it. It is quicker then, as nobody has to read in time."""
        return min(max(self.length_s * _STEPPING_SHARE, _SHORTEST_MOTION_S), _LONGEST_MOTION_S)

    @property
    def time_text(self) -> Message | None:
        """How long a stage takes, if it takes time; for any other beat, when it happens."""
        if self.duration_us is None:
            return msg("at {time}", time=duration_text(self.time_us))
        return duration_text(self.duration_us) if self.duration_us else None


class FilmAct(Struct, frozen=True):
    """The screen time in which one line of the scenario is the latest to have begun."""

    line: ScenarioLine
    start_s: float
    length_s: float


class Cue(Struct, frozen=True):
    """A position in the film.

    ``step`` is the index of the step whose state is shown: -1 during the opening, the last step during the closing.
    ``time_us`` is the simulated time. ``progress`` runs from 0 to 1 over the screen time of that step, or of the
    opening or closing; things glide from the state before the step to the state after it and are at rest at 1.
    """

    beat: int
    step: int
    time_us: int
    progress: float = 1.0
