"""The background job of "If this fails now". It imports no widgets, so that it can run in a worker process."""

from collections import deque
from copy import replace
from functools import partial

from msgspec import Struct

from designer.app.modes.simulate.simulation_job import WORKER_RUNNER
from designer.app.runtime.worker import report_progress, run_uninterrupted
from designer.assessment.failure_answers import OverviewAnswer
from designer.engine.simulation import Simulation
from designer.film.if_fails.cards import outlook_cards, protection_level
from designer.film.if_fails.outlook import Lookout
from designer.film.lanes import ProtectionLevel
from designer.model.design import Design
from designer.model.scenario import Action


class OutlookOrder(Struct, frozen=True):
    """A request to work out what one more failure would do after the first ``actions`` of a scenario."""

    design: Design
    begins_at_min: int
    actions: tuple[Action, ...]


class LineOutlook(Struct, frozen=True):
    """What one more failure would do after a line of the scenario: the panel's cards, and the level for the lane."""

    cards: tuple[OverviewAnswer, ...]
    protection: ProtectionLevel


class OutlookRunner:
    """Answers orders, and keeps the last one's run, so that the next line costs only its own steps and failures.

    A job removes the kept run while it works, so two threads never share it.
    """

    def __init__(self) -> None:
        self._kept: deque[Lookout] = deque(maxlen=1)

    def answer(self, order: OutlookOrder, played: Simulation | None = None) -> LineOutlook:
        """Answer an order. If its actions have been ``played`` already, they are not played again."""
        lookout = self._take(order)
        try:
            if played is None:
                outlook = lookout.after(order.actions)
            else:  # the trials share its caches, which an interruption would damage
                outlook = run_uninterrupted(partial(lookout.at_end_of, played))
            return LineOutlook(outlook_cards(lookout, outlook), protection_level(lookout.design, outlook))
        finally:
            self._kept.append(lookout)

    def _take(self, order: OutlookOrder) -> Lookout:
        new = Lookout(order.design, order.begins_at_min, partial(report_progress, 0.0))
        try:
            kept = self._kept.pop()
        except IndexError:
            return new
        is_same_design = kept.design is order.design or kept.design == order.design
        is_same = is_same_design and kept.begins_at_min == order.begins_at_min
        return kept if is_same else new


_OUTLOOK_RUNNER = OutlookRunner()


def answer_in_worker(order: OutlookOrder) -> LineOutlook:
    """Answer an order in a worker process. If that process has just played the scenario, its run is reused."""
    played = WORKER_RUNNER.simulation_of(order.design, order.begins_at_min, order.actions) if order.actions else None
    if played is not None:
        order = replace(order, design=played.design)  # an equal design, whose caches are filled
    return _OUTLOOK_RUNNER.answer(order, played)
