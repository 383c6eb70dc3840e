"""The most latency (RTT) that the carrier may deliver: the greatest at which the design still passes.

Storage sets a limit in closed form, by its product and by the time of a write. The LAN takes the same routes, so it
starts from that limit. Latency also slows a live migration, whose TCP stream sends one window per round trip. If the
migrations fail a check at that limit, bisection finds the latency at which they pass (docs/model/links.md).
"""

from collections.abc import Callable, Iterator
from math import ceil, floor
from operator import attrgetter

from msgspec import Struct

from designer.analysis.figures.migration_estimate import moves_of
from designer.analysis.figures.replication_link import synchronous_links, write_budget, write_round_trips
from designer.analysis.product_labels import replication_label
from designer.assessment.site_link import longest_evacuation_s
from designer.base.ids import replace_by_id
from designer.base.memoize import memoize
from designer.base.texts import Message, msg
from designer.base.units import US_PER_MS, milliseconds_text
from designer.infrastructure.storage.racks import heartbeat_between_sites, rack_links
from designer.infrastructure.storage.selection import protected_volumes
from designer.infrastructure.topology.carriers import carriers_of
from designer.infrastructure.two_clusters.links import site_links
from designer.model.design import Design
from designer.model.products import product_of
from designer.model.quorum_twins import are_quorum_twins
from designer.model.reference import limits
from designer.model.reference.limits import Standing
from designer.planning.network.by_architecture import networking_of
from designer.resilience.migration.checks import failed_checks

_STEP_US = 100


class LatencyLimit(Struct, frozen=True):
    """The most RTT, and the sentence that demands it."""

    rtt_us: int
    text: Message
    is_assumed: bool = False


class LatencyLimits(Struct, frozen=True):
    """The limits of the links that replicate, and of the IP links. Where these are the same links, they are equal."""

    replication: LatencyLimit | None = None
    lan: LatencyLimit | None = None

    @property
    def distinct(self) -> tuple[LatencyLimit, ...]:
        return tuple(dict.fromkeys(filter(None, (self.replication, self.lan))))

    @property
    def strictest(self) -> LatencyLimit | None:
        return min(self.distinct, key=attrgetter("rtt_us"), default=None)


@memoize(same=are_quorum_twins)
def latency_limits(design: Design) -> LatencyLimits:
    """Between two clusters nothing waits for the link, so they have no limit."""
    storage = min((*_product_limits(design), *_write_limits(design)), key=attrgetter("rtt_us"), default=None)
    routes = networking_of(design).cluster_routes(design)
    if not routes:
        return LatencyLimits(storage)

    are_carried = [bool(carriers_of(design, link)) for link in design.replication_links]
    expected_us = max(route.rtt_us for route in routes)
    lan = _heartbeat_limit(design)
    if storage is not None and storage.rtt_us < lan.rtt_us:
        if all(are_carried):
            lan = storage
        elif any(are_carried) or expected_us <= storage.rtt_us:  # a LAN that is slower today takes another way
            text = msg("The limit of {rtt} also applies to the LAN.", rtt=milliseconds_text(storage.rtt_us))
            lan = LatencyLimit(storage.rtt_us, text, storage.is_assumed)

    lan = _migration_limit(design, expected_us, lan.rtt_us) or lan
    return LatencyLimits(lan if all(are_carried) else storage, lan)


def _heartbeat_limit(design: Design) -> LatencyLimit:
    delay_ms, _ = heartbeat_between_sites(design)
    most_us = delay_ms * US_PER_MS // 2
    text = msg("At most {rtt} on the LAN, half the cluster's heartbeat interval.", rtt=milliseconds_text(most_us))
    return LatencyLimit(most_us, text)


def _migration_limit(design: Design, expected_us: int, ceiling_us: int) -> LatencyLimit | None:
    """Return None if live migration passes at the ceiling. A check that fails already is not the carrier's fault."""
    if expected_us >= ceiling_us:
        return None
    migrates_as_well = migration_check(design)

    def passes(rtt_us: int) -> bool:
        routes = (route.evolve(rtt_us=rtt_us) for route in site_links(design))
        return migrates_as_well(design.evolve(network_links=replace_by_id(design.network_links, *routes)))

    if passes(ceiling_us):
        return None
    passing, failing = expected_us // _STEP_US, ceil(ceiling_us / _STEP_US)
    while failing - passing > 1:
        middle = (passing + failing) // 2
        if passes(middle * _STEP_US):
            passing = middle
        else:
            failing = middle
    most_us = max(passing * _STEP_US, expected_us)
    text = msg(
        "The LAN's latency must not exceed {rtt}, or live migration would be too slow.",
        rtt=milliseconds_text(most_us),
    )
    return LatencyLimit(most_us, text, is_assumed=True)


def migration_check(design: Design) -> Callable[[Design], bool]:
    """Return a test of whether live migration, on this design with worse routes, passes what it passes today."""
    failed_today = _failed_checks(design)
    tested_s = {vm_id: time_s * limits.TEST_TOLERANCE.value for vm_id, time_s in _blackouts_s(design).items()}
    has_target = design.cluster.targets.blackout_ms is not None

    def passes(slower: Design) -> bool:
        # With a target, the acceptance test has that limit, which a rule checks.
        passes_test = has_target or all(time_s <= tested_s[vm_id] for vm_id, time_s in _blackouts_s(slower).items())
        return passes_test and _failed_checks(slower) <= failed_today

    return passes


def _failed_checks(design: Design) -> set[tuple[str, str]]:
    """Return the checks of live migration that fail, each with the VM or node that it concerns."""
    failed: set[tuple[str, str]] = set(failed_checks(design, moves_of(design)))
    if longest_evacuation_s(design) > design.cluster.requirements.planned_evacuation_s:
        failed.add(("evacuation", design.id))
    return failed


def _blackouts_s(design: Design) -> dict[str, float]:
    moves = filter(None, map(moves_of(design).across, design.vms))
    return {move.vm.id: move.copied.downtime_s for move in moves}


def _product_limits(design: Design) -> Iterator[LatencyLimit]:
    for lun in {(lun.technology, lun.mode): lun for lun in protected_volumes(design)}.values():
        product = product_of(design, lun)
        limit = product.longest_rtt_us(lun.mode)
        if limit is None:
            continue
        rtt, name = milliseconds_text(limit.value), replication_label(product, lun.mode)
        is_assumed = limit.standing not in {Standing.PUBLISHED, Standing.ENTERED}
        if not is_assumed:
            text = msg("{product} allows a latency of at most {rtt} for replication.", rtt=rtt, product=name)
        else:
            text = msg(
                "We assume that {product} allows a latency of at most {rtt} for replication.", rtt=rtt, product=name
            )
        yield LatencyLimit(limit.value, text, is_assumed)


def _write_limits(design: Design) -> Iterator[LatencyLimit]:
    for link in (*synchronous_links(design), *rack_links(design)):
        budget = write_budget(design, link)
        trips = write_round_trips(design, link)
        for_link_us = floor((budget.left_ms + budget.way_ms) * US_PER_MS)
        most_us = for_link_us // trips // _STEP_US * _STEP_US
        if most_us <= 0:  # no link could meet the target, which the requirements chapter reports
            continue
        values = {"rtt": milliseconds_text(most_us), "time": milliseconds_text(round(budget.bound_ms * US_PER_MS))}
        if budget.is_bound_assumed:
            text = msg(
                "Replication needs a latency of at most {rtt}, so that a write takes no longer than the assumed "
                "limit of {time}.",
                **values,
            )
        else:
            text = msg(
                "Replication needs a latency of at most {rtt}, so that a write meets its target of {time}.", **values
            )
        yield LatencyLimit(most_us, text, budget.is_bound_assumed)
