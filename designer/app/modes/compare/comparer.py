"""Compares variants in the background, in the order in which the page shows the results.

The order is written as one generator, ``_compare``, which runs on the GUI thread. Each ``yield`` hands over a list of
jobs and whether they are heavy. ``_advance`` submits them, and once ``_collect`` has all their results, the generator
resumes with those. ``(rows,) = yield [job], False`` thus means: run this job on a thread, and continue with its result
without blocking the window. To stop a comparison, the generator is dropped.
"""

from collections.abc import Callable, Generator, Iterable, Sequence
from copy import replace
from functools import partial
from itertools import chain
from typing import Any

from PySide6.QtCore import QObject, Signal

from designer.app.modes.compare import compare_job
from designer.app.modes.compare.variant_menu import MAX_VARIANTS
from designer.app.runtime.background import MOST_WORKERS, JobOutcome, TaskRunner
from designer.app.runtime.compare_workers import worker_count
from designer.app.runtime.shared_designs import sharing_designs
from designer.assessment.assess import Assessment, assess
from designer.assessment.witness_question import is_witness_undecided
from designer.base.texts import msg
from designer.comparison.compare import Ranking, in_detail
from designer.comparison.overview import overview_of
from designer.comparison.ranking.shortlist import shortlist
from designer.comparison.summary.key_rows import has_availability_target, rows_before_downtime
from designer.model.defaults.names import ENGLISH_NAMES, DefaultNames
from designer.model.design import Design
from designer.model.project import Project
from designer.persistence.clock import local_date

CHANNEL = "comparison"
_CHANNELS = (CHANNEL, *(f"{CHANNEL} {worker}" for worker in range(1, MOST_WORKERS)))
_NAME = msg("Comparing the variants")
_Steps = Generator[tuple[Sequence[Callable[[], object]], bool], Any]
"""Yields jobs that run side by side, with whether they are heavy, and receives their results."""


class Comparer(QObject):
    """Keeps the last assessment of each variant while it holds. Large variants get a process each."""

    shortlisted = Signal(object)
    """Carries the ids of the variants that get a column, first of all, if there is no room for every one."""
    rows_known = Signal(object)
    """Carries the rows of the overview as they stand before the annual downtime."""
    ranked_without_risks = Signal(object)
    """Carries the :class:`Ranking`, which completes the overview, if the risks of its first place are yet to come."""
    ranked = Signal(object)
    """Carries the :class:`Ranking` with these risks."""
    finished = Signal(object)
    """Carries the :class:`JobOutcome` with the :class:`Overview` for the other tabs, or with why there is none."""
    improvements_found = Signal(object)
    """Carries the ranking again, last, if it has improvements."""

    def __init__(self, tasks: TaskRunner, parent: QObject, words: DefaultNames = ENGLISH_NAMES) -> None:
        super().__init__(parent)
        self._tasks = tasks
        self._words = words
        self._kept: dict[str, Assessment] = {}
        self._searched_in_vain: object = None
        """The prices, totals and choice for which the kept assessments gave no improvement."""
        self._project_designs: Sequence[Design] = ()
        self._steps: _Steps | None = None
        self._results: list[object] = []
        self._job_count = 0

    def start(self, project: Project, designs: Sequence[Design], wanted_ids: Sequence[str] = ()) -> None:
        """Compare these designs of the project, discarding any computation in progress.

        If they are too many, all are ranked, and the first is then compared with the wanted and the best others.
        """
        self.stop()
        self._project_designs = project.designs
        self._steps = self._compare(project, designs, wanted_ids)
        self._advance(None)

    def stop(self) -> None:
        """Abandon the computation in progress."""
        self._steps = None
        for channel in _CHANNELS:
            self._tasks.forget(channel)

    def _compare(self, project: Project, designs: Sequence[Design], wanted_ids: Sequence[str]) -> _Steps:
        today = local_date()
        kept = [self._kept[design.id] for design in project.designs if design.id in self._kept]
        kept = [variant for variant in kept if variant.reliability == project.reliability and variant.today == today]
        kept = [variant for variant in kept if variant.awaits_witness == is_witness_undecided(project.designs)]
        if kept:
            (kept,) = yield [partial(compare_job.carry_over, project, kept)], False
        self._kept = {variant.design.id: variant for variant in kept}
        self._kept |= {design.id: assess(design, project, today) for design in designs if design.id not in self._kept}
        if len(designs) > MAX_VARIANTS:
            stage = compare_job.for_failure_rows
            yield from self._prepare(designs, stage, 0.0, worker_count(self._tasks, designs))
            (shown_ids,) = yield [partial(shortlist, self._assessed(designs), wanted_ids, MAX_VARIANTS)], False
            designs = [design for design in designs if design.id in shown_ids]
            self.shortlisted.emit(tuple(design.id for design in designs))
        due = [design for design in designs if not self._kept[design.id].has_matrix]
        workers = worker_count(self._tasks, designs)
        if due:
            self._searched_in_vain = None
            yield from self._show_failures(designs, due, workers)
            if has_availability_target(self._assessed(designs)):  # only then does the ranking need the downtime
                yield from self._prepare(designs, compare_job.for_availability_target, 0.2, workers)
            yield from self._prepare(designs, compare_job.for_recommendation, 0.3, workers)
            (ranking,) = yield [partial(compare_job.ranking_of, project, self._assessed(designs))], False
            self.ranked_without_risks.emit(ranking)
            first_id = ranking.recommendation and ranking.recommendation.design
            yield from self._prepare(designs, partial(compare_job.for_risks, first_id), 0.4, workers)
        (ranking,) = yield [partial(compare_job.ranking_with_risks, project, self._assessed(designs))], False
        self.ranked.emit(ranking)
        if due:
            yield from self._prepare(due, compare_job.for_details, 0.6, workers)
        self._tasks.end_further_workers()
        ranking = replace(ranking, assessments=self._assessed(designs))
        (overview,) = yield [lambda: overview_of(in_detail(ranking))], False
        self.finished.emit(JobOutcome(overview))
        yield from self._find_improvements(project, ranking, is_heavy=bool(workers))

    def _find_improvements(self, project: Project, ranking: Ranking, *, is_heavy: bool) -> _Steps:
        """A search that found nothing is not repeated after an edit of names or the drawing."""
        totals = {variant.design.id: variant.total.amount for variant in ranking.assessments}
        inputs = project.prices, totals, len(project.designs), project.recommended
        if inputs == self._searched_in_vain:
            return
        job = partial(compare_job.improved_ranking_of, project, compare_job.without_matrices(ranking), self._words)
        (improved,) = yield [job], is_heavy
        self._keep(improved.assessments)
        if improved.improvements:
            self.improvements_found.emit(replace(ranking, improvements=improved.improvements))
        else:
            self._searched_in_vain = inputs

    def _show_failures(self, designs: Sequence[Design], due: Sequence[Design], workers: int) -> _Steps:
        yield from self._prepare(due, compare_job.for_failure_rows, 0.0, workers)
        (rows,) = yield [partial(rows_before_downtime, self._assessed(designs))], False
        self.rows_known.emit(rows)

    def _prepare(self, designs: Sequence[Design], stage: compare_job.Stage, progress: float, workers: int) -> _Steps:
        """Run a stage for each variant.

        One that is being assessed goes to the same worker at each stage, which still has its verdicts. Those that are
        complete have little left to do, so they come last and start no further worker.
        """
        due = [variant for variant in self._assessed(designs) if not variant.has_matrix]
        complete = [variant.without_matrix() for variant in self._assessed(designs) if variant.has_matrix]
        variants = [*due, *complete]
        count = min(workers, len(due)) or 1
        jobs = [partial(compare_job.prepare, stage, progress, variants[first::count]) for first in range(count)]
        shares = yield jobs, bool(workers)
        self._keep(chain(*shares))

    def _keep(self, variants: Iterable[Assessment]) -> None:
        """Keep the assessments that a job has returned, with the matrices that were not sent to it."""
        for variant in variants:
            variant.take_matrix_of(self._kept[variant.design.id])
            self._kept[variant.design.id] = variant

    def _assessed(self, designs: Sequence[Design]) -> tuple[Assessment, ...]:
        return tuple(self._kept[design.id] for design in designs)

    def _advance(self, results: list[object] | None) -> None:
        steps = self._steps
        assert steps is not None
        try:
            jobs, is_heavy = steps.send(results)
        except StopIteration:
            return
        if steps is self._steps:  # unless a signal's receiver has stopped it
            self._results, self._job_count = [], len(jobs)
            for worker, job in enumerate(jobs):
                sent = sharing_designs(job, self._project_designs) if is_heavy else job
                self._tasks.submit(
                    _CHANNELS[worker], sent, self._collect, name=_NAME, heavy=is_heavy, worker=worker, automatic=True
                )

    def _collect(self, outcome: JobOutcome[Any]) -> None:
        if outcome.value is None:
            self.stop()
            self._tasks.end_further_workers()
            self.finished.emit(outcome)
            return
        self._results.append(outcome.value)
        if len(self._results) == self._job_count:
            self._advance(self._results)
