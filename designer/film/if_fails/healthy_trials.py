"""The failures of the healthy design, each played only once a question needs it.

Protection is as designed if for each failure there is one of the same kind that ends as badly in the healthy design.
One such example settles the question. If the loss of a site stops 499 VMs after a drain, and that of the first site
stops 501 in the healthy design, the loss of the second site need not be played. Nor does the first need to be
played to its end: once 499 VMs have crashed, their restarts cannot change the answer.
"""

from collections import Counter
from collections.abc import Callable, Collection, Iterator

from designer.assessment.effects import FailureKind
from designer.engine.simulation import Simulation
from designer.film.if_fails.trial import TrialResult, stops_at_least, try_failure, working_parts
from designer.resilience.cluster.fault_syntax import Loss


class HealthyTrials:
    """Plays failures on a run without actions, and keeps their results. Discard it after an interruption."""

    def __init__(self, simulation: Simulation, on_trial: Callable[[], None]) -> None:
        self._simulation, self._on_trial = simulation, on_trial
        self._kinds = dict(working_parts(simulation))
        self._played: dict[Loss, list[TrialResult]] = {loss: [] for loss in self._kinds}
        self._unplayed = {loss: try_failure(simulation, loss, kind) for loss, kind in self._kinds.items()}
        self._stopped_counts = Counter[tuple[FailureKind, bool]]()
        """How many VMs some failure of each kind is known to stop, by a crash or in any way."""

    def results(self, kinds: Collection[FailureKind]) -> tuple[TrialResult, ...]:
        """Return the results of all failures of these kinds."""
        results: list[TrialResult] = []
        for loss in self._losses(kinds):
            self._on_trial()
            self._played[loss] += self._unplayed[loss]
            results += self._played[loss]
        return tuple(results)

    def like(self, result: TrialResult) -> Iterator[TrialResult]:
        """Yield the results of this result's kind, and play them only as they are read.

        Those that are known come first. The failure of the same part follows, since it is likely to end alike.
        """
        losses = self._losses({result.kind})
        for loss in losses:
            yield from self._played[loss]
        for loss in sorted(losses, key=lambda loss: loss != result.loss):
            self._on_trial()
            for other in self._unplayed[loss]:
                self._played[loss].append(other)
                yield other

    def has_example(self, result: TrialResult, count: int) -> bool:
        """Whether some failure of this result's kind is quickly seen to stop so many VMs. If not, one still may.

        If the result restarts VMs, those of the example must crash.
        """
        by_crash = bool(result.restarted)
        if count <= self._stopped_counts[result.kind, by_crash]:
            return True
        is_unplayed = self._kinds.get(result.loss) is result.kind and not self._played[result.loss]
        if is_unplayed and stops_at_least(self._simulation, result.loss, count, by_crash=by_crash):
            self._stopped_counts[result.kind, by_crash] = count
            return True
        return False

    def _losses(self, kinds: Collection[FailureKind]) -> list[Loss]:
        return [loss for loss, kind in self._kinds.items() if kind in kinds]
