"""Compute "If this fails now" for the lines of the run that is shown, one at a time and the current one first."""

from collections.abc import Sequence
from functools import partial

from PySide6.QtCore import QObject, QTimer, Signal

from designer.app.modes.simulate.outlook.outlook_job import LineOutlook, OutlookOrder, OutlookRunner, answer_in_worker
from designer.app.runtime.background import JobOutcome, TaskRunner
from designer.engine.narration.lines import ScenarioLine
from designer.film.if_fails.outlook import MOST_VMS_UNASKED
from designer.film.lanes import LanePart, protection_lane
from designer.model.design import Design
from designer.model.scenario import Scenario

CHANNEL = "if this fails now"
_FEW_VMS = 30
"""Up to this many VMs a line takes too little time to be worth a worker process."""


class Outlooks(QObject):
    """Schedules the background jobs that work out each line's outlook, and keeps their answers.

    An *outlook* is what one more failure would do after that line. Lines are numbered from 0, and -1 stands for the
    state before the first.
    """

    changed = Signal()
    """An answer has arrived, or another run or line is shown."""

    def __init__(self, tasks: TaskRunner, parent: QObject) -> None:
        super().__init__(parent)
        self._tasks = tasks
        self._runner = OutlookRunner()
        self._run: OutlookOrder | None = None
        self._lines: tuple[ScenarioLine, ...] = ()
        self._answers: dict[int, LineOutlook] = {}
        """The answers, by the number of actions after which they hold."""
        self._failed: set[int] = set()
        self.line = -1
        self._is_active = self._is_working = self._wants_all = False
        self._next = QTimer(self, singleShot=True, interval=0)
        self._next.timeout.connect(self._submit_next_job)

    @property
    def current(self) -> LineOutlook | None:
        return self._answers.get(self._action_count(self.line))

    @property
    def lane(self) -> tuple[LanePart, ...]:
        answers = ((number, self._answers.get(line.places.stop)) for number, line in enumerate(self._lines))
        return protection_lane(self._lines, {number: answer.protection for number, answer in answers if answer})

    @property
    def awaits_request(self) -> bool:
        """Whether lines stay unanswered until :meth:`compute_all` is called."""
        return not self._wants_all and any(line.places.stop not in self._answers for line in self._lines)

    def show_run(self, design: Design, sequence: Scenario, lines: Sequence[ScenarioLine]) -> None:
        """Switch to another run. The answers for the first actions, which it shares with the last run, are kept."""
        former, run = self._run, OutlookOrder(design, sequence.begins_at_min, sequence.sequence)
        shared_count = -1
        if former is not None and former.design is design and former.begins_at_min == run.begins_at_min:
            pairs = enumerate(zip(former.actions, run.actions, strict=False))
            shortest = min(len(former.actions), len(run.actions))
            shared_count = next((place for place, (old, new) in pairs if old != new), shortest)
        self.stop()
        self._answers = {count: answer for count, answer in self._answers.items() if count <= shared_count}
        self._run, self._lines, self.line, self._failed = run, tuple(lines), -1, set()
        self._wants_all = len(design.vms) <= MOST_VMS_UNASKED
        self.changed.emit()

    def go_to_line(self, number: int) -> None:
        if number != self.line:
            self.line = number
            self.changed.emit()
            self._next.start()

    def compute_all(self) -> None:
        self._wants_all = True
        self.changed.emit()
        self._next.start()

    def start(self) -> None:
        self._is_active = True
        self._next.start()

    def stop(self) -> None:
        """Abandon the work until :meth:`start`. The answers so far are kept."""
        self._is_active = self._is_working = False
        self._tasks.forget(CHANNEL)

    def _action_count(self, number: int) -> int:
        return self._lines[number].places.stop if number >= 0 else 0

    def _submit_next_job(self) -> None:
        run = self._run
        if run is None or self._is_working or not self._is_active:
            return
        numbers = (self.line, *(range(-1, len(self._lines)) if self._wants_all else ()))
        open_counts = (count for count in map(self._action_count, numbers) if count not in self._answers)
        count = next((count for count in open_counts if count not in self._failed), None)
        if count is None:
            return
        self._is_working = True
        is_heavy = len(run.design.vms) > _FEW_VMS
        order = OutlookOrder(run.design, run.begins_at_min, run.actions[:count])
        job = partial(answer_in_worker if is_heavy else self._runner.answer, order)
        self._tasks.submit(CHANNEL, job, partial(self._on_answer, count), heavy=is_heavy, automatic=True)

    def _on_answer(self, count: int, outcome: JobOutcome[LineOutlook]) -> None:
        self._is_working = False
        if outcome.value is None:
            self._failed.add(count)
        else:
            self._answers[count] = outcome.value
            self.changed.emit()
        self._next.start()
