"""The background job of If this fails now. It imports no widgets, so that it can run in a worker process."""

from collections import deque

from designer.assessment.failure_answers import OverviewAnswer
from designer.base.record import record
from designer.film.if_fails.cards import outlook_cards, protection_level
from designer.film.if_fails.outlook import Lookout
from designer.film.lanes import ProtectionLevel
from designer.model.design import Design
from designer.model.scenario import Action


@record
class OutlookOrder:
    """Asks what one more failure would do after these first ``actions`` of a scenario."""

    design: Design
    begins_at_min: int
    actions: tuple[Action, ...]


@record
class LineOutlook:
    cards: tuple[OverviewAnswer, ...]
    protection: ProtectionLevel


class OutlookRunner:
    """Keeps the run of the last order, so that the next line costs only its own steps and its failures.

    A job takes it out while it works. So two threads never share it, and a cancelled job leaves nothing half played.
    """

    def __init__(self) -> None:
        self._kept: deque[Lookout] = deque(maxlen=1)

    def answer(self, order: OutlookOrder) -> LineOutlook:
        lookout = self._take(order)
        design, outlook = lookout.design, lookout.after(order.actions)
        answer = LineOutlook(outlook_cards(design, outlook, lookout.designed), protection_level(design, outlook))
        self._kept.append(lookout)
        return answer

    def _take(self, order: OutlookOrder) -> Lookout:
        try:
            kept = self._kept.pop()
        except IndexError:
            return Lookout(order.design, order.begins_at_min)
        is_same_design = kept.design is order.design or kept.design == order.design
        is_same = is_same_design and kept.begins_at_min == order.begins_at_min
        return kept if is_same else Lookout(order.design, order.begins_at_min)


_WORKER_RUNNER = OutlookRunner()


def answer_in_worker(order: OutlookOrder) -> LineOutlook:
    """Answer with the runner of the process that this is called in."""
    return _WORKER_RUNNER.answer(order)
