"""What one variant goes through in the film of all variants."""

from bisect import bisect_right

from msgspec import Struct

from designer.assessment.outcome_words import Judgement
from designer.base.texts import Message, msg, with_semicolons
from designer.engine.narration.lines import ScenarioLine
from designer.film.joint.census import Census
from designer.film.lanes import LanePart
from designer.model.design import Design
from designer.model.scenario import Scenario


class Journey(Struct, frozen=True):
    """A VM on its way between two nodes. It pauses at ``pause_us``, and runs on the target from ``arrival_us`` on."""

    vm: str
    source: str
    target: str
    pause_us: int
    arrival_us: int


class VariantCourse(Struct, frozen=True):
    """What happens to one variant during a failure, a move or a scenario.

    ``counts`` say how many VMs run over time, and the first precedes the event. Without any, the variant cannot play
    the event, and ``ending`` says why.

    ``acts`` are what the administrator does, with the times. ``recovery_us`` is the assessed time until the VMs run
    again. ``cause`` is this variant's name for what fails, if the title has another. ``data_note`` is shown until
    ``note`` replaces it. ``work`` says what goes on throughout a single move, and ``journey`` is that of its one VM.

    A whole scenario has ``lines``, the runbook's ``remarks``, a sentence on what was ``skipped``, and perhaps a lane of
    ``protection``. If it ``is_spared``, a failure was skipped, and the course is not rated.
    """

    design: Design
    ending: Message
    note: Message | None = None
    tone: Judgement | None = None
    counts: tuple[Census, ...] = ()
    acts: tuple[tuple[int, Message], ...] = ()
    recovery_us: int = 0
    cause: Message | None = None
    data_note: Message | None = None
    work: Message | None = None
    scenario: Scenario | None = None
    lines: tuple[ScenarioLine, ...] = ()
    remarks: tuple[Message, ...] = ()
    skipped: Message | None = None
    is_spared: bool = False
    protection: tuple[LanePart, ...] = ()
    journey: Journey | None = None

    @property
    def refusal(self) -> Message | None:
        return None if self.counts else self.ending

    @property
    def settled_us(self) -> int:
        return max(0, self.counts[-1].time_us) if self.counts else 0

    @property
    def label(self) -> Message:
        """The text that the chart writes along a line which stays level.

        For a scenario it is not the ending, which describes only the final state.
        """
        return msg("The VMs keep running") if self.lines and not self.is_spared else self.ending

    def at(self, time_us: int) -> Census:
        """Return the count of VMs at this time. A negative time is before the event."""
        return self.counts[max(0, bisect_right(self.counts, time_us, key=lambda census: census.time_us) - 1)]

    def doing(self, time_us: int) -> Message:
        """Say what goes on at a time before the ending."""
        now = self.at(time_us)
        if self.lines and time_us >= 0:
            return self._playing(time_us)
        if self.work is not None and time_us >= 0:
            return self.work
        if now.running >= self.counts[0].running:
            return msg("The VMs are running")
        if done := [text for at_us, text in self.acts if at_us <= time_us]:
            return done[-1]
        if now.is_starting:
            return msg("The cluster restarts the VMs")
        return msg("Waiting for an administrator") if self.acts else msg("VMs are down")

    def begun_count(self, time_us: int) -> int:
        """Return how many lines have begun by this time."""
        return bisect_right(self.lines, time_us, key=lambda line: line.result.start_us)

    def _playing(self, time_us: int) -> Message:
        """Name the scenario's latest line at this time.

        If the line before began at the same instant, it is named too, because it would otherwise never be seen.
        """
        begun = self.lines[: self.begun_count(time_us)]
        if not begun:
            return msg("The VMs are running")
        titles = [line.title for line in begun[-2:] if line.result.start_us == begun[-1].result.start_us]
        return with_semicolons(*titles)
