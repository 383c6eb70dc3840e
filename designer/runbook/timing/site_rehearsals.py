"""The long rehearsals of a stretched cluster: emptying each site, and losing it.

None of them depends on another, so they can run side by side, and while the documents are written.
"""

from collections.abc import Callable, Iterator, Sequence
from functools import partial
from typing import Any

from designer.base.job_map import JobMap
from designer.model.design import Design
from designer.runbook.timing.rehearsal import (
    RehearsedMoves,
    Return,
    SitePair,
    simulate_evacuation,
    simulate_failure_and_failback,
)

_Rehearsal = tuple[Callable[..., Any], SitePair]


class SiteRehearsals:
    """Simulates each rehearsal once, and keeps its result.

    A ``SitePair``'s ``home`` is the site that is emptied or lost.
    """

    def __init__(self, design: Design, *, times_moves: bool) -> None:
        self._rehearse = partial(_rehearse, design, times_moves=times_moves)
        self._results: dict[_Rehearsal, Any] = {}
        self._begun: Iterator[tuple[_Rehearsal, Any]] = iter(())

    def begin(self, directions: Sequence[SitePair], map_jobs: JobMap) -> None:
        rehearsals = [(simulate, ends) for ends in directions for simulate in (_simulate_loss, simulate_evacuation)]
        self._begun = zip(rehearsals, map_jobs(self._rehearse, rehearsals), strict=True)

    def evacuation(self, ends: SitePair) -> RehearsedMoves:
        moves: RehearsedMoves = self._result((simulate_evacuation, ends))
        return moves

    def loss_and_return(self, ends: SitePair) -> Return:
        back: Return = self._result((_simulate_loss, ends))
        return back

    def _result(self, rehearsal: _Rehearsal) -> Any:  # noqa: ANN401 - whatever its function returns
        self._results.update(self._begun)
        if rehearsal not in self._results:
            self._results[rehearsal] = self._rehearse(rehearsal)
        return self._results[rehearsal]


def _rehearse(design: Design, rehearsal: _Rehearsal, *, times_moves: bool) -> object:
    simulate, ends = rehearsal
    return simulate(design, ends, times_moves=times_moves)


def _simulate_loss(design: Design, ends: SitePair, *, times_moves: bool) -> Return:
    return simulate_failure_and_failback(design, f"site:{ends.home.id}", ends.other, times_moves=times_moves)
