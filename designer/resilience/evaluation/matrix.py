"""The failure matrix: the standard events that every comparison shows, and their effect on a design."""

from collections.abc import Callable, Iterator
from functools import cache
from itertools import product

from designer.base.record import record
from designer.base.texts import Message
from designer.model.design import Design
from designer.model.node import Node
from designer.model.products import mediator_of
from designer.model.site import SiteRole
from designer.replica.clusters import each_cluster
from designer.resilience.cluster.condition import Condition
from designer.resilience.cluster.fault_syntax import Instant, describe, parse_target
from designer.resilience.evaluation.single_failures import route_losses
from designer.resilience.evaluation.verdict import Verdict, evaluate, evaluate_in_turn, first_verdicts
from designer.storage.lookup import kind_of
from designer.topology.carriers import is_on_routes


@record
class Row:
    """One event of the matrix: its fault expression, its display title and its verdict."""

    event: str
    title: Message
    verdict: Verdict


def events_of(design: Design) -> tuple[str, ...]:
    """Return the fault expressions of all standard events that apply to the design, in their fixed order.

    Empty without a primary site.
    """
    primary, secondary = design.site_with_role(SiteRole.PRIMARY), design.site_with_role(SiteRole.SECONDARY)
    if primary is None:
        return ()
    if secondary is None or design.replica is not None:
        return tuple(dict.fromkeys((*_unstretched_events(design, primary.id), *_switch_events(design))))
    return (
        *_events(design, primary.id, secondary.id),
        *_pool_events(design, primary.id, secondary.id),
        *_third_site_events(design, primary.id),
        *_switch_events(design),
        *map(str, route_losses(design)),
    )


def node_pairs(design: Design) -> dict[str, tuple[Node, Node]]:
    """Return the events in which one node fails at each site of a stretched cluster, with their nodes."""
    primary, secondary = design.site_with_role(SiteRole.PRIMARY), design.site_with_role(SiteRole.SECONDARY)
    if primary is None or secondary is None or design.replica is not None:
        return {}
    pairs = product(design.nodes_in(primary.id), design.nodes_in(secondary.id))
    return {f"node:{first.id}+node:{second.id}": (first, second) for first, second in pairs}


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


def _events(design: Design, primary: str, secondary: str) -> Iterator[str]:
    ours, theirs = design.nodes_in(primary), design.nodes_in(secondary)
    yield from (f"node:{node.id}" for node in design.nodes)
    yield from node_pairs(design)
    yield from (f"nodes:{site}" for site, nodes in ((primary, ours), (secondary, theirs)) if nodes)
    if design.arrays or not design.pool_nodes:
        yield from _storage_events(design, primary, secondary)
    yield f"site:{primary}"
    yield f"site:{secondary}"
    if design.witness is not None:
        yield "witness"
    yield from _link_events(design)
    if design.witness is not None:
        yield from (f"witness>node:{nodes[0].id}" for nodes in (ours, theirs) if nodes)
        yield f"witness>site:{primary}"
    replication = _together(link.id for link in design.replication_links)
    if replication:
        yield f"{replication}>site:{primary}"
    yield from _mediator_events(design, replication)


def _unstretched_events(design: Design, primary: str) -> Iterator[str]:
    """Yield the events of a single site, or of two clusters with Hyper-V Replica."""
    ours = design.nodes_in(primary)
    if not ours:
        return
    yield from (f"node:{node.id}" for node in design.nodes)
    if len(ours) > 2:
        yield from (f"node:{ours[0].id}{joint}node:{ours[1].id}" for joint in "+>")
    yield from (f"array:{array.id}" for array in design.arrays)
    for site in design.sites:
        if design.arrays_in(site.id):
            yield from (f"path:{site.id}", f"fabric:{site.id}")
    yield from (f"site:{site.id}" for site in design.sites)
    if any(cluster.witness is not None for cluster in each_cluster(design)):
        yield from ("witness", f"witness>node:{ours[0].id}")
    if lan := _together(link.id for link in design.network_links):
        yield lan
    if design.replica is not None:
        yield from (f"{earlier}>site:{primary}" for earlier in (lan, len(ours) > 1 and f"node:{ours[0].id}") if earlier)
    yield from map(str, route_losses(design))


def _mediator_events(design: Design, replication: str) -> Iterator[str]:
    preferred = next((lun.writable_array for lun in design.luns if kind_of(design, lun).has_mediator), None)
    if preferred is None or mediator_of(design) is None:
        return
    yield "mediator"
    if replication:
        yield f"mediator>{replication}"
        yield f"{replication}+mediator"
    yield f"mediator>array:{preferred}"
    yield f"mediator>site:{design.store(preferred).site}"


def _storage_events(design: Design, primary: str, secondary: str) -> Iterator[str]:
    arrays = [array.id for site in (primary, secondary) for array in design.arrays_in(site)]
    for array_id in arrays:
        yield f"array:{array_id}"
    if len(arrays) > 1:
        yield "+".join(f"array:{array_id}" for array_id in arrays)
    yield f"path:{primary}"
    yield f"fabric:{primary}"
    if not design.uses_iscsi:
        yield f"fabric-shared:{primary}"
    yield f"fabric:{secondary}"


def _pool_events(design: Design, primary: str, secondary: str) -> Iterator[str]:
    """Yield the loss of a drive in each node, and of the primary rack with one more node, at once and in turn."""
    yield from (f"drive:{node.id}" for node in design.pool_nodes)
    theirs = design.nodes_in(secondary)
    if design.pool_nodes and len(theirs) > 1:
        yield from (f"site:{primary}{joint}node:{theirs[0].id}" for joint in "+>")


def _third_site_events(design: Design, primary: str) -> Iterator[str]:
    """Yield the loss of the third site, which takes witness and mediator at once, alone and before the primary site."""
    third = design.site_with_role(SiteRole.THIRD)
    if third is not None:
        yield f"site:{third.id}"
        yield f"site:{third.id}>site:{primary}"


def _switch_events(design: Design) -> Iterator[str]:
    """Yield the loss of each switch, of each of several routes, and of all switches of a site."""
    yield from (f"switch:{switch.id}" for switch in design.switches)
    yield from (f"link:{link.id}" for link in design.routes)
    for site in design.sites:
        if len(own := [f"switch:{switch.id}" for switch in design.switches if switch.site == site.id]) > 1:
            yield "+".join(own)


def _link_events(design: Design) -> Iterator[str]:
    replication = _together(link.id for link in design.replication_links)
    lan = _together(link.id for link in design.network_links)
    is_apart = not all(is_on_routes(design, link) for link in design.replication_links)
    witness = "witness" if design.witness is not None else ""
    if replication:
        yield replication
    if lan:
        yield lan
    if is_apart and lan:
        yield f"{replication}+{lan}"
    if lan and witness:
        yield f"{lan}+{witness}"
    if is_apart and lan and witness:
        yield f"{replication}+{lan}+{witness}"


def _together(link_ids: Iterator[str]) -> str:
    return "+".join(f"link:{link_id}" for link_id in link_ids)
