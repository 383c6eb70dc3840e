"""Compares variants in the background: on two cores if they are large, and without assessing any of them twice."""

from collections.abc import Sequence
from functools import partial

from PySide6.QtCore import QObject, Signal

from designer.app.modes.compare.compare_job import assess_share, compare_all
from designer.app.runtime.background import JobOutcome, TaskRunner
from designer.assessment.assess import Assessment, assess
from designer.base.texts import msg
from designer.comparison.overview import Overview
from designer.comparison.summary.key_rows import rows_before_downtime
from designer.model.design import Design
from designer.model.project import Project

CHANNEL = "comparison"
_NAME = msg("Comparing the variants")
_MANY_VMS = 150
"""Above this many VMs the variants are assessed in worker processes, to keep the window responsive."""


class Comparer(QObject):
    """Keeps the last assessment of each variant until its design or the reliability figures change."""

    rows_known = Signal(object)
    """Carries the rows of the overview as they stand before the annual downtime."""
    finished = Signal(object)
    """Carries the :class:`JobOutcome` with the :class:`Overview`, or with the reason why there is none."""

    def __init__(self, tasks: TaskRunner, parent: QObject) -> None:
        super().__init__(parent)
        self._tasks = tasks
        self._second = tasks.second_worker()
        self._project = Project()
        self._designs: Sequence[Design] = ()
        self._kept: dict[str, Assessment] = {}
        self._early: dict[str, Assessment] = {}

    def start(self, project: Project, designs: Sequence[Design]) -> None:
        """Compare these designs of the project, discarding any computation in progress."""
        self.stop()
        self._project, self._designs = project, designs
        self._kept = {
            design.id: kept.carried_over(design, project.prices)
            for design in project.designs
            if (kept := self._kept.get(design.id)) is not None and _still_holds(kept, design, project)
        }
        variants = [self._kept.get(design.id) or assess(design, project) for design in designs]
        unassessed = [variant for variant in variants if variant.design.id not in self._kept]
        is_heavy = bool(unassessed) and sum(len(design.vms) for design in designs) > _MANY_VMS
        if is_heavy and len(unassessed) > 1 and self._second is not None:
            self._early = dict(self._kept)
            unassessed.sort(key=lambda variant: -len(variant.design.nodes))
            self._assess(self._second, unassessed[1:3])  # the largest goes with the smallest of four
            self._assess(self._tasks, unassessed[:1] + unassessed[3:])
        else:
            job = partial(compare_all, project, variants)
            self._tasks.submit(CHANNEL, job, self._on_compared, interim=self._on_rows, name=_NAME, heavy=is_heavy)

    def stop(self) -> None:
        """Abandon the computation in progress, and end the second worker."""
        self._tasks.forget(CHANNEL)
        if self._second is not None:
            self._second.forget(CHANNEL)
            self._second.shutdown()

    def _assess(self, tasks: TaskRunner, share: Sequence[Assessment]) -> None:
        job = partial(assess_share, self._project, share)
        tasks.submit(CHANNEL, job, self._on_assessed, interim=self._on_early, name=_NAME, heavy=True)

    def _on_early(self, share: Sequence[Assessment]) -> None:
        self._early |= _by_id(share)
        if all(design.id in self._early for design in self._designs):
            self._on_rows(rows_before_downtime([self._early[design.id] for design in self._designs]))

    def _on_rows(self, rows: object) -> None:
        if any(design.id not in self._kept for design in self._designs):  # otherwise all rows follow at once
            self.rows_known.emit(rows)

    def _on_assessed(self, outcome: JobOutcome[Sequence[Assessment]]) -> None:
        if outcome.value is None:
            self.stop()
            self.finished.emit(outcome)
            return
        self._kept |= _by_id(outcome.value)
        self._early |= self._kept
        if all(design.id in self._kept for design in self._designs):
            self.start(self._project, self._designs)

    def _on_compared(self, outcome: JobOutcome[Overview]) -> None:
        if outcome.value is not None:
            self._kept |= _by_id(outcome.value.comparison.assessments)
        self.finished.emit(outcome)


def _by_id(variants: Sequence[Assessment]) -> dict[str, Assessment]:
    return {variant.design.id: variant for variant in variants}


def _still_holds(kept: Assessment, design: Design, project: Project) -> bool:
    if kept.reliability != project.reliability:
        return False
    drawn = {"layout": design.layout, "boxes": design.boxes, "arrows": design.arrows}
    return kept.design is design or kept.design.model_copy(update=drawn) == design
