"""How much data the VMs of a verdict lose, as the age of the newest write that is sure to survive."""

from collections.abc import Iterable
from copy import replace
from math import inf

from designer.infrastructure.storage.failover_table import DataLoss
from designer.infrastructure.two_clusters.clusters import clusters_of
from designer.infrastructure.two_clusters.sizing import schedule_of
from designer.model.array import ReplicationMode
from designer.model.design import Design
from designer.model.reference import limits
from designer.planning.restoring.lost_disks import has_lost_disks
from designer.resilience.cluster.condition import Condition
from designer.resilience.cluster.outcome import Outcome
from designer.resilience.evaluation.single_failures import left_down
from designer.resilience.evaluation.summary import Verdict
from designer.resilience.failover.replica_failover import load_after


def lost_time_s(design: Design, ending: Verdict) -> float:
    """Return how many seconds of writes the VMs lose in this verdict; infinite if that has no bound.

    An asynchronous replica lags by its cycles. The loss has no bound if a VM is left without any copy.
    """
    if ending.data_loss is DataLoss.NONE:
        stranded = (vm.vm for vm in left_down(ending) if vm.outcome is Outcome.O)
        return inf if loses_only_copy(design, stranded, ending.after) else 0.0
    if ending.data_loss is DataLoss.INTERVAL:
        return replica_lag_s(design, ending)
    luns = design.luns
    if len(ending.vms) < len(design.vms):
        luns = tuple(design.lun(key) for vm in ending.vms for key in design.vm(vm.vm).luns)
    cycle_s = max((lun.cycle_s for lun in luns if lun.mode is ReplicationMode.ASYNC), default=0)
    return limits.ASYNC_CYCLES.value * cycle_s if ending.data_loss is DataLoss.SECONDS and cycle_s else inf


def loses_only_copy(design: Design, vm_ids: Iterable[str], after: Condition) -> bool:
    """Whether a site or an array is lost with the only current disks of one of these VMs."""
    loses_storage = bool(after.down.sites or after.down.arrays)
    return loses_storage and any(has_lost_disks(design, design.vm(vm_id), after.down) for vm_id in vm_ids)


def replica_lag_s(design: Design, verdict: Verdict) -> float:
    """Return what a failover to the replicas loses. With tiers, the intervals of the verdict's own VMs count."""
    load = load_after(design, verdict.after)
    losing = (design.vm(vm.vm) for vm in verdict.affected if vm.data_loss is DataLoss.INTERVAL)
    if design.cluster.requirements.tiers:
        intervals = (schedule_of(clusters_of(design).settings, vm).interval_s for vm in losing)
        load = replace(load, interval_s=max(intervals, default=load.interval_s))
    return load.rpo_s
