"""How the VMs change site on purpose, and what the link between the sites must offer."""

from math import ceil

from designer.assessment.blackout import worst_blackout
from designer.assessment.demand import Demand
from designer.base.record import record
from designer.base.texts import Message, msg
from designer.base.units import duration_text, seconds
from designer.model.array import ReplicationMode
from designer.model.design import Design
from designer.model.products import product_of
from designer.model.reference.limits import Limit
from designer.replica.clusters import clusters_of
from designer.replica.sizing import replica_load
from designer.resilience.failover.replica_failover import planned_failovers
from designer.storage.selection import protected_volumes


@record
class SiteSwitch:
    """A planned move to the other site. ``downtime_s`` is the longest of any VM; None if the move is impossible."""

    is_live: bool
    downtime_s: float | None
    reason: Message


@record
class LinkNeed:
    """The bandwidth that replication needs, and the highest latency that it allows, if there is a limit."""

    mbit: int
    max_rtt_us: Limit[int] | None
    is_assumed: bool


def site_switch(design: Design) -> SiteSwitch | None:
    """Return None for a single site."""
    if design.replica is None:
        blackout = worst_blackout(design)
        return None if design.is_single_site else SiteSwitch(True, blackout.time_s, blackout.reason)
    stages = planned_failovers(clusters_of(design)).values()
    if not stages:
        return SiteSwitch(False, None, msg("No replica is kept current, so a planned failover is impossible."))
    slowest = max(stages, key=lambda stage: stage.downtime_us)
    reason = msg(
        "Each VM shuts down, sends its last changes and boots at the other site. No data is lost; the {time} of "
        "downtime rest on assumed times.",
        time=duration_text(slowest.downtime_us),
    )
    return SiteSwitch(False, seconds(slowest.downtime_us), reason)


def link_need(design: Design, demand: Demand) -> LinkNeed | None:
    """Return None where nothing is replicated."""
    if design.replica is not None:
        mbit = replica_load(design).needed_mbit
        return LinkNeed(mbit, None, design.replica.change_percent is None) if mbit else None
    if not demand.links:
        return None
    mirrored = (lun for lun in protected_volumes(design) if lun.mode is ReplicationMode.SYNC)
    limits = filter(None, (product_of(design, lun).max_rtt_us for lun in mirrored))
    return LinkNeed(
        ceil(sum(load.required_mbit for load in demand.links)),
        min(limits, key=lambda limit: limit.value, default=None),
        demand.writes.is_assumed,
    )
