"""The rate that a rented route needs so that live migration passes its checks (docs/model/links.md).

A route's sum knows only the size of the VMs' memory. A VM that dirties 200 MiB/s never converges over 1 Gbit/s, however
small it is. So the migrations are estimated at each usual rate in turn, from that of the sum. A check that fails even
when the servers' ports are the limit is not the route's fault, and does not count.
"""

from msgspec import Struct

from designer.base.ids import replace_by_id
from designer.infrastructure.topology.carriers import is_on_routes
from designer.infrastructure.two_clusters.links import site_links
from designer.model.design import Design
from designer.model.link import RENTED_MBIT
from designer.model.set_values import is_fixed
from designer.model.value_kind import ValueKind
from designer.planning.network.circuit_speeds import MOST_MBIT
from designer.resilience.migration.checks import FailedCheck, MigrationCheck, failed_checks
from designer.resilience.migration.moves import Moves


class MigrationFloor(Struct, frozen=True):
    """The lowest usual rate that passes, and the name of what fails at the rate below: a VM, or else a node's drain."""

    mbit: int
    busy_vm: str | None = None
    slow_node: str | None = None


def migration_floor(design: Design, lowest_mbit: int, fastest_mbit: int) -> MigrationFloor | None:
    """Search the usual rates between these two. Return None if no faster route does better than the lowest."""
    if lowest_mbit >= fastest_mbit:
        return None
    failed = _failed_at(design, lowest_mbit)
    if not failed:  # most designs end here
        return None
    unavoidable = _failed_at(design, fastest_mbit)

    floor = None
    for rate_mbit in RENTED_MBIT:
        if not lowest_mbit < rate_mbit <= fastest_mbit:
            continue
        avoidable = failed - unavoidable
        if not avoidable:
            break
        floor = _floor_for(design, rate_mbit, avoidable)
        failed = _failed_at(design, rate_mbit)
    return floor


def _failed_at(design: Design, rate_mbit: int) -> set[FailedCheck]:
    routes = (route.evolve(rate_mbit=rate_mbit) for route in site_links(design))
    # An automatic mirror on the routes has all their bandwidth, whatever number it holds at present.
    mirrors = (
        link.evolve(rate_mbit=MOST_MBIT)
        for link in design.replication_links
        if is_on_routes(design, link) and not is_fixed(link, ValueKind.BANDWIDTH)
    )
    trial = design.evolve(
        network_links=replace_by_id(design.network_links, *routes),
        replication_links=replace_by_id(design.replication_links, *mirrors),
    )
    return failed_checks(trial, Moves(trial))


def _floor_for(design: Design, rate_mbit: int, failed_below: set[FailedCheck]) -> MigrationFloor:
    vm_ids = sorted(subject for check, subject in failed_below if check is not MigrationCheck.DRAIN)
    if vm_ids:
        busiest = max(design.vms_by_id(vm_ids), key=lambda vm: (vm.dirty_mib_s, vm.memory.startup_mib))
        return MigrationFloor(rate_mbit, busy_vm=busiest.name)
    node_id = min(subject for _, subject in failed_below)
    return MigrationFloor(rate_mbit, slow_node=design.name_of(node_id))
