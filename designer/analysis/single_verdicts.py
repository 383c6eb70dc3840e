"""The verdicts of single failures, evaluated once for the rules and the assessment."""

from collections.abc import Callable, Iterable, Iterator
from functools import cache

from designer.analysis.design_cache import cached_per_design
from designer.base.record import record
from designer.model.design import Design, Element
from designer.resilience.cluster.condition import at_start
from designer.resilience.cluster.fault_syntax import Instant, failing
from designer.resilience.evaluation.single_failures import failing_elements, worse_ending
from designer.resilience.evaluation.verdict import Verdict, evaluate


@record
class SingleFailure:
    """The failure of one element. ``verdict`` is never a race: where ``is_race``, it is the worse ending."""

    element: Element
    verdict: Verdict
    is_race: bool


@cached_per_design
def verdicts_of(design: Design) -> Callable[[Instant], Verdict]:
    """Return a function that evaluates a failure of the healthy design, and remembers its verdicts."""
    start = at_start(design)
    return cache(lambda instant: evaluate(design, (instant,), start))


def single_failures(design: Design, elements: Iterable[Element] | None = None) -> Iterator[SingleFailure]:
    """Evaluate the failure of each of ``elements``, by default of all :func:`failing_elements`."""
    verdict_of = verdicts_of(design)
    for element in failing_elements(design) if elements is None else elements:
        verdict = verdict_of(failing((element,)))
        yield SingleFailure(element, worse_ending(verdict), is_race=bool(verdict.branches))
