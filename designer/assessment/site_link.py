"""How the VMs change site on purpose, and what the link between the sites must offer."""

from math import fsum

from msgspec import Struct

from designer.analysis.figures.migration_estimate import moves_of
from designer.assessment.blackout import Blackout, simulated_blackout
from designer.base.texts import Message, msg, sentences
from designer.base.units import duration_text, seconds
from designer.infrastructure.two_clusters.clusters import clusters_of
from designer.infrastructure.two_clusters.links import site_links
from designer.model.design import Design
from designer.model.scenario import Action, ActionKind
from designer.model.site import SiteRole
from designer.planning.sizing.route_need import route_sums
from designer.resilience.failover.replica_failover import planned_failovers
from designer.resilience.failover.switch_order import switch_order


class SiteSwitch(Struct, frozen=True):
    """A planned move to the other site. ``downtime_s`` is the longest of any VM; None if the move is impossible.

    ``total_s`` is the time to move the VMs of the primary site, except for the ``staying_count`` that cannot leave it.
    ``move`` is the action that shows the longest downtime.
    """

    is_live: bool
    downtime_s: float | None
    reason: Message
    total_s: float = 0
    staying_count: int = 0
    move: Action | None = None


def worst_blackout(design: Design) -> Blackout:
    if design.is_single_site:
        return Blackout(None, msg("The design has one site."))
    if design.replica is not None:
        return Blackout(None, msg("VMs cannot be live migrated between the two clusters."))
    return simulated_blackout(design)


def site_switch(design: Design) -> SiteSwitch | None:
    """Return None for a single site."""
    if design.replica is None:
        return None if design.is_single_site else _live_switch(design)
    stages = planned_failovers(clusters_of(design)).values()
    if clusters_of(design).replicated and not clusters_of(design).recovered:
        return SiteSwitch(False, None, msg("VMs that have only a backup and no replica are not moved."))
    if not stages:
        return SiteSwitch(False, None, msg("No replica is kept current, so a planned failover is impossible."))
    longest_us, total_us = max(stage.downtime_us for stage in stages), max(stage.end_us for stage in stages)
    reason = sentences(
        switch_order(clusters_of(design)).principle,
        msg(
            "No data is lost. With the assumed times, a VM is down for up to {time}, and the whole switch "
            "takes {total}.",
            time=duration_text(longest_us),
            total=duration_text(total_us),
        ),
        msg(
            "If static DNS records or firewall rules are updated last, a VM that depends on them is unreachable until "
            "then."
        )
        if design.replica.changes_addresses
        else None,
    )
    move = Action(kind=ActionKind.PLANNED_FAILOVER)
    staying_count = len(clusters_of(design).primary.vms) - len(stages)
    return SiteSwitch(False, seconds(longest_us), reason, seconds(total_us), staying_count, move)


def _live_switch(design: Design) -> SiteSwitch:
    blackout = worst_blackout(design)
    home = design.site_with_role(SiteRole.PRIMARY)
    if home is None:
        return SiteSwitch(True, blackout.time_s, blackout.reason, move=blackout.move)
    moves = moves_of(design)
    at_home = [vm for vm in design.vms if vm.is_vm and design.node(vm.node).site == home.id]
    staying = [vm for vm in at_home if moves.across(vm) is None]
    total_s = evacuation_s(design, home.id)
    return SiteSwitch(True, blackout.time_s, blackout.reason, total_s, len(staying), blackout.move)


def evacuation_s(design: Design, site_id: str) -> float:
    """Estimate the time to live-migrate the VMs of a site to the other, one after another."""
    moves = moves_of(design)
    across = (moves.across(vm) for vm in design.vms if design.node(vm.node).site == site_id)
    return fsum(move.total_s for move in across if move is not None)


def longest_evacuation_s(design: Design) -> float:
    return max((evacuation_s(design, site.id) for site in design.sites), default=0.0)


def route_priority_text(design: Design) -> Message | None:
    """Demand the QoS that the estimates and simulations assume, where one server's migration can fill a route."""
    needs = route_sums(design)
    for route in site_links(design):
        need = needs[route.id]
        if need.memory_mib and route.rate_mbit < need.port_mbit + need.storage_mbit:
            return msg("QoS on the routes must give live migration the lowest priority, since it can fill them.")
    return None
