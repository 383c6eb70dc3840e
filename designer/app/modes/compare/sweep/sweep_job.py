"""Runs a configuration sweep in the background, in small batches so that it can be stopped."""

from functools import partial

from PySide6.QtCore import QObject, QTimer, Signal

from designer.app.runtime.background import JobOutcome, TaskRunner
from designer.assessment.downtime import SHIPPED
from designer.base.texts import Message, msg
from designer.comparison.sweep import SweepPoint, evaluate_shapes
from designer.model.design import Design
from designer.model.project_data.prices import NO_PRICES, PriceList
from designer.model.project_data.reliability import TypedReliability
from designer.planning.reshape import Shape

CHANNEL = "sweep"
_BATCH_SIZE = 4


class SweepJob(QObject):
    """Evaluates configurations and reports progress after each batch."""

    advanced = Signal()
    """Emitted after each batch and when the job ends, including early."""

    def __init__(self, tasks: TaskRunner, parent: QObject) -> None:
        super().__init__(parent)
        self._tasks = tasks
        self._design: Design | None = None
        self._remaining: tuple[Shape, ...] = ()
        self.typed = SHIPPED
        self.prices = NO_PRICES
        self.total = 0
        self.points: tuple[SweepPoint, ...] = ()
        self.is_running = False
        self.fault: Message | None = None

    def start(
        self,
        design: Design,
        wanted: tuple[Shape, ...],
        typed: TypedReliability = SHIPPED,
        prices: PriceList = NO_PRICES,
    ) -> None:
        """Evaluate these configurations of the design, discarding earlier results."""
        self.stop()
        self._design, self._remaining, self.total = design, wanted, len(wanted)
        self.typed, self.prices = typed, prices
        self.points, self.fault = (), None
        self.is_running = bool(wanted)
        self._submit_batch()
        self.advanced.emit()

    def stop(self) -> None:
        """Stop the job, keeping the results so far."""
        self._tasks.forget(CHANNEL)
        if self.is_running:
            self.is_running = False
            self.advanced.emit()

    def _submit_batch(self) -> None:
        if not self.is_running or self._design is None:
            return
        name = msg("Evaluating variants: {done} of {total}", done=len(self.points), total=self.total)
        job = partial(evaluate_shapes, self._design, self._remaining[:_BATCH_SIZE], self.typed, self.prices)
        self._tasks.submit(CHANNEL, job, self._on_result, name=name, heavy=True)

    def _on_result(self, outcome: JobOutcome[tuple[SweepPoint, ...]]) -> None:
        if not self.is_running:
            return
        if outcome.value is None:
            broken = msg("The evaluation could not continue.")
            self.fault = outcome.refusal.message if outcome.refusal is not None else broken
            self.is_running = False
        else:
            self.points += outcome.value
            self._remaining = self._remaining[_BATCH_SIZE:]
            self.is_running = bool(self._remaining)
            QTimer.singleShot(0, self, self._submit_batch)
        self.advanced.emit()
