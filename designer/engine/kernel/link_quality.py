"""Current packet loss and added latency of degraded links, and their effect on witness arbitration."""

from collections.abc import Iterable

from designer.base.units import US_PER_MS
from designer.engine.kernel.compile import Plan, down_of
from designer.engine.kernel.state import ClusterState
from designer.infrastructure.topology.carriers import carriers_of
from designer.infrastructure.topology.links import links_in
from designer.model.design import Design
from designer.model.link import NetworkLink, ReplicationLink
from designer.resilience.network.link_quality import NO_DEGRADATION, PPM, Quality


def qualities(state: ClusterState) -> dict[str, Quality]:
    """Return the quality of each degraded link, by link id."""
    return {entry.link: Quality(entry.loss_ppm, entry.latency_us) for entry in state.degraded}


def with_carrier(link: ReplicationLink, degraded: dict[str, Quality]) -> Quality:
    """Return a replication link's quality combined with that of the IP link that carries it."""
    carrier = link.carrier
    own = degraded.get(link.id, NO_DEGRADATION)
    return own if carrier is None else own.plus(degraded.get(carrier, NO_DEGRADATION))


def quality_of_link(design: Design, state: ClusterState, link: ReplicationLink) -> Quality:
    """Return the link's quality combined with that of the routes that carry it."""
    degraded = qualities(state)
    if not degraded:
        return NO_DEGRADATION
    routes = carriers_of(design, link)
    if not design.switches or not any(map(links_in(design, down_of(state)).carrier_works, routes)):
        return with_carrier(link, degraded)
    return degraded.get(link.id, NO_DEGRADATION).plus(quality_of_routes(design, state, routes))


def quality_of_routes(design: Design, state: ClusterState, routes: Iterable[NetworkLink]) -> Quality:
    """Return the quality of traffic that uses all working routes: the slowest's latency, and the best one's loss."""
    degraded, works = qualities(state), links_in(design, down_of(state)).carrier_works
    working = [degraded.get(route.id, NO_DEGRADATION) for route in routes if works(route)]
    if not working:
        return NO_DEGRADATION
    return Quality(min(route.loss_ppm for route in working), max(route.latency_us for route in working))


def arbitration_us(plan: Plan, state: ClusterState) -> int:
    """Return the arbitration time, which grows when paths to the witness are degraded.

    Assumption: a request and its reply are retried until both get through, 1 ÷ (1 − p)² times on average, and incur the
    added latency once. The worst path still in use decides.
    """
    degraded = qualities(state)
    used = (degraded.get(path.id, NO_DEGRADATION) for path in plan.design.witness_paths if path.id not in state.silent)
    worst = max(used, key=lambda quality: (quality.loss_ppm, quality.latency_us), default=NO_DEGRADATION)
    passed = PPM - worst.loss_ppm
    return plan.timings.arbitration_ms * US_PER_MS * PPM * PPM // (passed * passed) + worst.latency_us
