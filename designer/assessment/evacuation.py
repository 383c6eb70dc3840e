"""Emptying a site for planned work: how long it takes, and which VMs must be stopped because they cannot move.

There are two times. The *planned* one is for the grown VMs, on a link that also carries its peak traffic. It sizes the
link, and is checked against the client's target. The *simulated* one is for today's VMs on an idle link, and is what
the action ``evacuate`` shows. A simulation of 1,000 VMs takes many seconds, so a large design has only the planned one.
"""

from itertools import combinations

from msgspec import Struct

from designer.analysis.figures.migration_estimate import moves_of
from designer.analysis.figures.survivors import Placement, after_drains, left_out_for
from designer.analysis.lookups import cluster_sites
from designer.assessment.event_result import ReplayableResult, vms_of_tiers
from designer.assessment.site_link import evacuation_s, longest_evacuation_s, worst_blackout
from designer.base.units import seconds
from designer.engine.simulation import Simulation
from designer.infrastructure.topology.down import Down
from designer.model.design import Design
from designer.model.scenario import Action, ActionKind
from designer.planning.sizing.route_need import route_sums
from designer.resilience.cluster.host_fit import Misfit
from designer.resilience.network.migration_path import path_between

MOST_SIMULATED_VMS = 200


class SiteEmptying(Struct, frozen=True):
    """The planned time to move all VMs of the fuller site; None if the steady traffic leaves no bandwidth for it.

    Without ``has_room`` there is no time either, since the VMs of one site do not fit into the memory of the other.
    """

    time_s: float | None
    has_room: bool = True


class Evacuation(Struct, frozen=True):
    """The evacuation of the site that is hardest to empty. ``time_s`` is None if it is too large to be simulated.

    The ``result`` counts the VMs that cannot move as off, and its scenario shuts them down.
    """

    site: str
    time_s: float | None
    result: ReplayableResult


def time_to_empty_site(design: Design) -> SiteEmptying | None:
    """Return the planned time for emptying a site; None where no VM is live-migrated between sites.

    The memory moves with the bandwidth that the steady traffic leaves on the route that live migration takes. Many
    small VMs take longer than that one after another, so they move several at once if the planned time would be missed
    otherwise.
    """
    across = (ends for ends in combinations(design.nodes, 2) if ends[0].site != ends[1].site)
    paths = (path_between(design, Down(), None, ends=ends) for ends in across)
    route = next((path.line for path in paths if path), None)
    need = None if route is None else route_sums(design).get(route.id)
    if route is None or need is None or not need.memory_mib:
        return None
    copy_s, in_turn_s = need.copy_s(route.rate_mbit), longest_evacuation_s(design)
    if not in_turn_s:
        return None
    if not _can_take_each_other(design):
        return SiteEmptying(None, has_room=False)
    if copy_s is None:
        return SiteEmptying(None)
    if copy_s <= need.time_s < in_turn_s:
        return SiteEmptying(copy_s)
    return SiteEmptying(max(copy_s, in_turn_s))


def hardest_evacuation(design: Design) -> Evacuation:
    """Empty the site at which most VMs must stay; among equals, the one that takes longest.

    Call it only for a design that has a :func:`time_to_empty_site`.
    """
    drains = _site_drains(design)
    staying = {site_id: _expected_to_stay(design, site_id, drained) for site_id, drained in drains.items()}

    def hardness(site_id: str) -> tuple[float, ...]:
        # The other site need not have room for the VMs that rely on backup, so those may have to stay too.
        return len(staying[site_id]), len(drains[site_id].from_backup), evacuation_s(design, site_id)

    site_id = max(drains, key=hardness)
    if len(design.vms) <= MOST_SIMULATED_VMS:
        return _simulated(design, site_id)
    return Evacuation(site_id, None, _result(design, site_id, staying[site_id], worst_blackout(design).time_s))


def _simulated(design: Design, site_id: str) -> Evacuation:
    simulation = Simulation(design, checks_invariants=False)
    (played,) = simulation.play(Action(kind=ActionKind.EVACUATE, target=site_id))
    staying = [vm.id for vm in simulation.state.vms if design.site_by_node[vm.node] == site_id]
    return Evacuation(site_id, seconds(played.busy_us), _result(design, site_id, staying, seconds(played.outage_us)))


def _result(design: Design, site_id: str, staying: list[str], pause_s: float | None) -> ReplayableResult:
    actions = [Action(kind=ActionKind.EVACUATE, target=site_id)]
    for number, vm_id in enumerate(staying):  # they are shut down together, once the others have left
        actions.append(Action(kind=ActionKind.SHUTDOWN, target=vm_id, after_ms=0 if number else None))
    return ReplayableResult(tuple(actions), vms_of_tiers(design, ()), pause_s, off_count=len(staying))


def _site_drains(design: Design) -> dict[str, Placement]:
    """Return the placement of the VMs after all nodes of a site are drained, by the site's id."""
    site_ids = {site.id for site in cluster_sites(design)}
    drains = {}
    for drained in after_drains(design):
        for site_id in site_ids.difference(node.site for node in drained.survivors):
            drains[site_id] = drained
    return dict(sorted(drains.items()))


def _expected_to_stay(design: Design, site_id: str, drained: Placement) -> list[str]:
    """Return the site's VMs that have no way to the other site, or find no memory there."""
    moves = moves_of(design)
    without_room = {vm.id for vm in left_out_for(design, drained, Misfit.MEMORY)}
    at_site = (vm for vm in design.vms if vm.is_vm and design.site_by_node[vm.node] == site_id)
    return [vm.id for vm in at_site if vm.id in without_room or moves.across(vm) is None]


def _can_take_each_other(design: Design) -> bool:
    """Whether each site has the memory for the VMs of the other, apart from those that rely on backup."""
    return not any(left_out_for(design, drained, Misfit.MEMORY) for drained in _site_drains(design).values())
