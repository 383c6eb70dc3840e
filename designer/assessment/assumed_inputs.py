"""The inputs that nobody has stated, where a variant's sizes or results depend on them."""

from designer.assessment.assess import Assessment
from designer.assessment.available_bandwidth import bandwidth_limit, cannot_mirror, steady_traffic
from designer.costs.parts import parts_of
from designer.editing.requirements.table import WRITE_RATE
from designer.infrastructure.storage.selection import protected_volumes
from designer.infrastructure.two_clusters.links import site_links
from designer.infrastructure.two_clusters.sizing import replicated_vms
from designer.model.array import ReplicationMode
from designer.model.design import Design
from designer.model.link import NetworkLink
from designer.model.reference import limits
from designer.model.set_values import is_fixed
from designer.model.value_kind import ValueKind
from designer.model.write_load import write_load
from designer.planning.sizing.distance import is_own_fibre, stated_distance_km
from designer.planning.sizing.route_need import route_sums


def are_writes_mostly_assumed(design: Design) -> bool:
    """Whether most of the write rate is the program's guess, and nobody has confirmed it."""
    if WRITE_RATE in design.cluster.requirements.confirmed:
        return False
    writes = write_load(design).whole
    return 2 * writes.assumed_mib_s > writes.average_mib_s


def writes_exceed_limit(variant: Assessment) -> bool:
    """Whether replication needs more than the most bandwidth that can be had."""
    design = variant.design
    limit = bandwidth_limit(design, variant.demand)
    is_for_writes = cannot_mirror(design, variant.demand) or bool(replicated_vms(design))
    return limit is not None and limit.is_exceeded and is_for_writes


def route_sized_by_writes(variant: Assessment) -> NetworkLink | None:
    """Return a rented route of more than 1 Gbit/s whose rate rests on the writes.

    Either the rate is automatic and mainly for replication, or the route is still to be ordered and alone would not
    carry twice the writes.
    """
    design = variant.design
    if is_own_fibre(design):
        return None
    needs, traffic = route_sums(design), steady_traffic(design, variant.demand)
    for route in site_links(design):
        need = needs[route.id]
        if need.memory_mib:
            is_for_writes = need.storage_mbit > max(limits.MIGRATION_MBIT.value, need.sum_mbit / 2)
        else:  # no VM migrates over it, so it carries only replication and backup
            is_for_writes = route.rate_mbit > limits.MIGRATION_MBIT.value
        if is_for_writes and not is_fixed(route, ValueKind.BANDWIDTH):
            return route
        writes_mbit = traffic.needed_mbit - need.vm_mbit - need.backup_mbit - need.group_mbit
        is_tight = 2 * writes_mbit > route.rate_mbit > limits.MIGRATION_MBIT.value
        if is_tight and any(route.id in part.subjects for part in parts_of(design)):
            return route
    return None


def is_distance_assumed(design: Design) -> bool:
    """Whether the design mirrors synchronously, and nobody has stated over which distance."""
    return mirrors_synchronously(design) and stated_distance_km(design) is None


def mirrors_synchronously(design: Design) -> bool:
    return any(lun.mode is ReplicationMode.SYNC for lun in protected_volumes(design))
