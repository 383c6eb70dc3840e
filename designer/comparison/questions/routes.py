"""Ask whether the routes need their rate, where a rate for the steady traffic alone would change the winner.

A route is also sized for emptying a site in time, and for migrating the busiest VM. Those can take it from 1 to
10 Gbit/s, and make a stretched cluster dearer than Hyper-V Replica. The variants are ranked once more with the rent of
the slower routes. Their failures stay as they are: the traffic that the table of requirements judges still fits.
"""

from collections.abc import Sequence

from designer.analysis.figures.replication_link import needed_rate_text
from designer.assessment.assess import Assessment
from designer.assessment.assumed_inputs import are_writes_mostly_assumed, route_sized_by_writes, writes_exceed_limit
from designer.assessment.available_bandwidth import link_limit_mbit
from designer.base.texts import Message, msg, sentences
from designer.base.units import rate_text
from designer.comparison.questions.question import OpenQuestion, QuestionTopic, SlowerRoutes
from designer.comparison.ranking.order import best_on_common_targets, difference_of, is_clearly_cheaper
from designer.costs.estimates import EstimateKind
from designer.costs.total import total_of
from designer.editing.requirements.differences import WRITES
from designer.editing.requirements.table import BUSY_VM_MIGRATION, EVACUATION, VM_TRAFFIC
from designer.infrastructure.two_clusters.links import site_links
from designer.model.design import Design
from designer.model.reference import limits
from designer.model.requirements import FactOrigin
from designer.model.set_values import is_fixed
from designer.model.value_kind import ValueKind
from designer.planning.network.circuit_speeds import usual_mbit
from designer.planning.sizing.distance import is_own_fibre
from designer.planning.sizing.links import with_set_rate
from designer.planning.sizing.route_need import route_needs, route_sums


def routes_question(order: Sequence[Assessment]) -> OpenQuestion | None:
    slower_by_id = {variant.design.id: variant.derived(_slower_routes) for variant in order}
    repriced = [_with_rent_of(variant, slower_by_id[variant.design.id]) for variant in order]
    winner = best_on_common_targets(repriced)
    slower = slower_by_id[winner.design.id]
    if winner is repriced[0] or slower is None:
        return None

    design = winner.design
    as_sized = next(variant for variant in order if variant.design.id == design.id)
    rate_mbit = min(route.rate_mbit for route in site_links(design))
    outcome = msg(
        "The steady traffic needs only {rate}, at which {label} would rank first.",
        rate=rate_text(slower.rate_mbit),
        label=design.label,
    )
    if busy_vm := _busy_vm(design):
        cause = msg("That rate lets {vm} migrate between the sites.", vm=busy_vm)
    else:
        cause = msg("That rate rests on the time that we assume to empty a site.")
    text = sentences(cause, outcome)
    return OpenQuestion(
        QuestionTopic.ROUTES,
        title=msg("Do the routes of a stretched cluster need {rate}?", rate=rate_text(rate_mbit)),
        text=text,
        amount=difference_of(as_sized, winner).amount,
        assumptions=_open_assumptions(design),
        slower_routes=slower,
    )


def full_route_question(first: Assessment) -> OpenQuestion | None:
    """Ask whether a route's rate is enough, if it carries the storage but not the backup and the VMs' traffic too."""
    needs = route_sums(first.design)
    for route in site_links(first.design):
        need = needs[route.id]
        if need.memory_mib and need.storage_mbit < route.rate_mbit <= need.traffic_mbit:
            text = msg(
                "With the VMs' own traffic, a route needs {rate} to carry the load alone.",
                rate=needed_rate_text(need.traffic_mbit),
            )
            return OpenQuestion(
                QuestionTopic.ROUTES,
                title=msg("Is {rate} between the sites enough?", rate=rate_text(route.rate_mbit)),
                text=text,
                amount=first.total.amount,  # it puts the whole design in question
                field=VM_TRAFFIC.id,
            )
    return None


def writes_question(order: Sequence[Assessment]) -> OpenQuestion | None:
    """Ask how much the VMs write, if mostly assumed writes hold a variant back, or size a route of over 1 Gbit/s."""
    if not are_writes_mostly_assumed(order[0].design):
        return None
    return _too_many_writes_question(order) or _rate_for_writes_question(order[0])


def _too_many_writes_question(order: Sequence[Assessment]) -> OpenQuestion | None:
    """A variant that lacks the bandwidth matters if it is cheaper than the first, or if the first misses a target."""
    first = order[0]
    labels = []
    most_mbit = 0
    for variant in order:
        if writes_exceed_limit(variant) and (first.missed_targets or is_clearly_cheaper(variant, first)):
            labels.append(variant.design.label)
            most_mbit = link_limit_mbit(variant.design) or 0
    if not labels:
        return None
    text = msg(
        "At the write rate that we assumed, {labels} would need more than the available {rate}.",
        labels=tuple(labels),
        rate=rate_text(most_mbit),
    )
    return _about_writes(text, first.total.amount)  # it puts the whole recommendation in question


def _rate_for_writes_question(first: Assessment) -> OpenQuestion | None:
    route = route_sized_by_writes(first)
    if route is None:
        return None
    text = msg("The {rate} between the sites rests on an assumed figure.", rate=rate_text(route.rate_mbit))
    rent = sum(cost.amount for cost in first.total.parts if cost.kind is EstimateKind.CIRCUITS)
    return _about_writes(text, rent / 2)


def _about_writes(text: Message, amount: float) -> OpenQuestion:
    return OpenQuestion(
        QuestionTopic.ROUTES,
        title=msg("How much do the VMs write?"),
        text=text,
        amount=amount,
        field=WRITES,
    )


def _slower_routes(variant: Assessment) -> SlowerRoutes | None:
    """Return the lower rate that the steady traffic alone would need on the variant's routes.

    Return None unless the routes are rented and sized automatically, and unconfirmed assumptions make them faster.
    """
    design = variant.design
    routes = site_links(design)
    if not routes or is_own_fibre(design) or not _open_assumptions(design):
        return None
    if any(is_fixed(route, ValueKind.BANDWIDTH) for route in routes):
        return None
    needs = route_needs(design).values()
    if not any(need.memory_mib for need in needs):  # no VM migrates over them, so they carry only the replication
        return None
    needed_mbit: float = limits.MIGRATION_MBIT.value
    for need in needs:
        needed_mbit = max(needed_mbit, need.traffic_mbit, need.array_lost_mbit, need.vendor_mbit)
    rate_mbit = usual_mbit(needed_mbit)
    if any(route.rate_mbit <= rate_mbit for route in routes):
        return None
    return SlowerRoutes(design.id, tuple(route.id for route in routes), rate_mbit)


def _open_assumptions(design: Design) -> tuple[str, ...]:
    """Return the ids of the unconfirmed reasons for the rate. A blackout target is the client's own reason."""
    if _busy_vm(design):
        has_target = design.cluster.targets.blackout_ms is not None
        is_confirmed = BUSY_VM_MIGRATION in design.cluster.requirements.confirmed
        return () if has_target or is_confirmed else (BUSY_VM_MIGRATION,)
    return (EVACUATION.id,) if EVACUATION.origin(design) is FactOrigin.DEFAULT else ()


def _busy_vm(design: Design) -> str | None:
    return next((need.busy_vm for need in route_needs(design).values() if need.busy_vm), None)


def _with_rent_of(variant: Assessment, slower: SlowerRoutes | None) -> Assessment:
    if slower is None:
        return variant
    slowed = with_set_rate(variant.design, slower.route_ids, slower.rate_mbit)
    return variant.with_total(total_of(slowed, variant.prices))
