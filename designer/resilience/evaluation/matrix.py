"""The failure matrix: the standard events that every comparison shows, and their effect on a design."""

from collections.abc import Callable
from functools import cache

from msgspec import Struct

from designer.base.texts import Message
from designer.model.design import Design
from designer.model.site import SiteRole
from designer.resilience.cluster.condition import Condition
from designer.resilience.cluster.fault_syntax import Instant, describe, parse_target
from designer.resilience.evaluation.by_architecture import failure_model_of
from designer.resilience.evaluation.single_failures import route_losses
from designer.resilience.evaluation.summary import Verdict
from designer.resilience.evaluation.verdict import evaluate, evaluate_in_turn, first_verdicts


class Row(Struct, frozen=True):
    """One event of the matrix: its fault expression, its display title and its verdict."""

    event: str
    title: Message
    verdict: Verdict


def events_of(design: Design) -> tuple[str, ...]:
    """Return the fault expressions of all standard events that apply to the design, in their fixed order.

    Empty without a primary site.
    """
    primary = design.site_with_role(SiteRole.PRIMARY)
    if primary is None:
        return ()
    return tuple(failure_model_of(design).events(design, primary.id, map(str, route_losses(design))))


def matrix(
    design: Design,
    progress: Callable[[float], None] | None = None,
    verdict_of: Callable[[Instant], Verdict] | None = None,
) -> tuple[Row, ...]:
    """Evaluate the failure matrix of a design.

    ``progress`` receives the fraction of events evaluated, above 0 and up to 1. ``verdict_of`` is the design's
    :func:`first_verdicts`, if the caller has one already.
    """
    return all_rows(design, remembered_rows(design, verdict_of or first_verdicts(design)), progress)


def all_rows(design: Design, row_of: Callable[[str], Row], progress: Callable[[float], None] | None) -> tuple[Row, ...]:
    events, rows = events_of(design), []
    for event in events:
        rows.append(row_of(event))
        if progress is not None:
            progress(len(rows) / len(events))
    return tuple(rows)


def remembered_rows(design: Design, verdict_of: Callable[[Instant], Verdict]) -> Callable[[str], Row]:
    """Return a function that evaluates each event once. ``verdict_of`` is the design's :func:`first_verdicts`."""

    @cache
    def row_of(event: str) -> Row:
        instants = parse_target(event, design)
        return Row(event, describe(design, instants), evaluate_in_turn(design, instants, verdict_of))

    return row_of


def row(design: Design, event: str, start: Condition | None = None) -> Row:
    """Evaluate one event from ``start`` or the initial condition. Raises ``UnknownElement`` if it does not apply."""
    instants = parse_target(event, design)
    return Row(event, describe(design, instants), evaluate(design, instants, start))
