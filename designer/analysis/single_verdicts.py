"""The verdicts of single failures, evaluated once for the rules, the assessment and the matrix."""

from collections.abc import Callable, Iterable, Iterator

from msgspec import Struct

from designer.analysis.renaming import memoize_across_names
from designer.analysis.takeovers import with_takeovers
from designer.infrastructure.topology.carriers import cable_routes
from designer.model.array import Array
from designer.model.design import Design, Element
from designer.model.policy import FailureCase
from designer.model.site import Site, SiteRole
from designer.resilience.cluster.fault_syntax import Loss, LossKind, failing
from designer.resilience.evaluation.matrix import Row, all_rows, remembered_rows
from designer.resilience.evaluation.single_failures import failing_elements, worse_ending
from designer.resilience.evaluation.summary import Verdict
from designer.resilience.evaluation.verdict import first_verdicts


class SingleFailure(Struct, frozen=True):
    """The failure of one element. ``verdict`` is never a race: where ``is_race``, it is the worse ending.

    A member of a service counts as unaffected if its partner takes over.
    If a cable ``route`` is cut, ``element`` is its first link.
    """

    element: Element
    verdict: Verdict
    is_race: bool
    route: str = ""


verdicts_of = memoize_across_names(first_verdicts)


@memoize_across_names
def rows_of(design: Design) -> Callable[[str], Row]:
    return remembered_rows(design, verdicts_of(design))


def shared_matrix(design: Design, progress: Callable[[float], None] | None = None) -> tuple[Row, ...]:
    """Return the failure matrix, with the verdicts that the rules and the assessment have."""
    return all_rows(design, rows_of(design), progress)


def single_failures(design: Design, elements: Iterable[Element] | None = None) -> Iterator[SingleFailure]:
    """Evaluate the failure of each of ``elements``, by default of all :func:`failing_elements`."""
    verdict_of = verdicts_of(design)
    for element in failing_elements(design) if elements is None else elements:
        verdict = with_takeovers(design, verdict_of(failing((element,))), failure_case(element))
        yield SingleFailure(element, worse_ending(verdict), is_race=bool(verdict.branches))


def failure_case(element: Element) -> FailureCase:
    """Return the case whose targets cover the element's failure."""
    is_cluster_site = isinstance(element, Site) and element.role is not SiteRole.THIRD
    return FailureCase.SITE if is_cluster_site or isinstance(element, Array) else FailureCase.COMPONENT


def route_failures(design: Design) -> Iterator[SingleFailure]:
    """Evaluate the cut of each cable route that holds several links."""
    for name, link_ids in cable_routes(design).items():
        verdict = with_takeovers(design, verdicts_of(design)((Loss(LossKind.ROUTE, name),)), FailureCase.COMPONENT)
        yield SingleFailure(design.by_id[link_ids[0]], worse_ending(verdict), bool(verdict.branches), name)
