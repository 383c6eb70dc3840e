"""Compute resiliency: from 2016 on, an unresponsive node is isolated before its VMs restart (S7, S56)."""

from designer.base.units import US_PER_S
from designer.model.design import Design
from designer.model.era import facts
from designer.model.policy import Isolation
from designer.resilience.cluster.condition import Case
from designer.resilience.cluster.votes import Quorum


def supports_resiliency(design: Design) -> bool:
    """Whether every node runs a version with VM resiliency (2016 and newer)."""
    return bool(design.nodes) and all(facts(era).vm_resiliency for era in design.eras)


def isolation_us(design: Design) -> int:
    """Return the microseconds that the cluster waits for an unresponsive node; 0 if it fails over immediately."""
    resiliency = design.cluster.resiliency
    if resiliency.isolation is not Isolation.ALWAYS or not supports_resiliency(design):
        return 0
    return resiliency.period_s * US_PER_S


def held_us(case: Case, quorum: Quorum, vm_id: str) -> int:
    """Return the microseconds that the cluster waits for the VM's node before starting the VM elsewhere.

    The surviving nodes cannot tell a failed node from a partitioned one, so they wait for both. There is no wait after
    forced quorum, or for a node that is quarantined on its first failure, or for a role that is not a VM.
    """
    vm = case.design.vm(vm_id)
    node_id = case.before.owner_of(vm)
    if not quorum.active_members or quorum.is_active_member(node_id) or node_id not in case.before.votes.members:
        return 0
    time_us = isolation_us(case.design)
    return 0 if time_us and (node_id in _quarantined(case, quorum) or not vm.is_vm) else time_us


def most_quarantined(design: Design) -> int:
    """Return how many nodes may be quarantined at once: a quarter, and at least one (assumption)."""
    return max(1, len(design.nodes) // 4)


def _quarantined(case: Case, quorum: Quorum) -> list[str]:
    """Return the failed members that are quarantined immediately because the threshold is 1."""
    design, resiliency = case.design, case.design.cluster.resiliency
    if resiliency.quarantine_threshold > 1 or not resiliency.quarantine_s:
        return []
    return [member for member in case.before.votes.members if member not in quorum.active_members][
        : most_quarantined(design)
    ]
