"""Notes on where Windows would have acted otherwise than a run shows (docs/model/actions.md).

Each note is given only if the run reaches the situation, so that it stands beside the result that it concerns.
"""

from collections.abc import Iterator

from designer.base.texts import Message, msg, msg_n
from designer.base.units import US_PER_MIN
from designer.engine.kernel.compile import Plan
from designer.engine.kernel.guest_status import is_powered_on
from designer.engine.kernel.queries import can_start_on, is_open
from designer.engine.kernel.state import ClusterState, NodeStatus, ProcedureKind, VmCondition, VmState
from designer.engine.kernel.step_kind import StepKind
from designer.engine.kernel.timeline import Step, Timeline
from designer.engine.status.facts import FactKind, FactReader
from designer.infrastructure.storage.site_affinity import csv_sites
from designer.model.design import Design
from designer.resilience.cluster.isolation import isolation_us
from designer.resilience.evaluation.name_lists import named


def simplification_texts(design: Design, timeline: Timeline) -> Iterator[Message]:
    """Yield a sentence for each simplification that has shaped this run."""
    if vm_ids := _left_away_from_their_csv(design, timeline):
        yield msg_n(
            "During this run, Windows would have migrated {vms} to the site of its CSV, which is not shown.",
            "During this run, Windows would have migrated {vms} to the site of their CSV, which is not shown.",
            len(vm_ids),
            vms=named(design, vm_ids),
        )
    if any(_quarantines_running_vms(design, step) for step in timeline.steps):
        yield msg(
            "The VMs of a quarantined server are assumed to restart. If the server returns within the resiliency "
            "period, Windows may drain it instead."
        )
    if any(_stops_vm_with_its_node(design, step) for step in timeline.steps):
        yield msg(
            "VMs that cannot leave a server are assumed to shut down with it, and to boot later. By default, Windows "
            "saves and restores them."
        )


def _left_away_from_their_csv(design: Design, timeline: Timeline) -> list[str]:
    """Return the VMs that ran at another site than their CSV's owner while more than a minute passed without a step."""
    owner_sites = dict(csv_sites(design))
    if not owner_sites or not timeline.steps:
        return []
    plan = Plan(design)
    away: dict[str, None] = {}
    before = timeline.start
    next_times_us = (*(step.time_us for step in timeline.steps[1:]), timeline.total_us)
    for step, next_us in zip(timeline.steps, next_times_us, strict=True):
        state = step.state
        if step.kind is StepKind.VOLUME_OWNER_CHANGED:
            owner_sites.pop(step.subject, None)
        if state.nodes is not before.nodes:
            open_sites = {node.site for node in design.nodes if is_open(state, node.id)}
            owner_sites = {lun_id: site_id for lun_id, site_id in owner_sites.items() if site_id in open_sites}
        if next_us - step.time_us > US_PER_MIN:
            sites = owner_sites | _source_sites(design, state)
            away.update((vm.id, None) for vm in state.vms if _would_follow(plan, state, vm, sites))
        before = state
    return list(away)


def _source_sites(design: Design, state: ClusterState) -> dict[str, str]:
    """Return the site of each CSV that only one site can write to.

    The state does not know the owner of an active-active CSV. That is taken from the design, until the volume is moved
    or its site has no node left for it.
    """
    writable = (fact for fact in FactReader(design).facts(state) if fact.kind is FactKind.WRITABLE)
    return {fact.subject: design.site_of(str(fact.detail)) for fact in writable if fact.subject in csv_sites(design)}


def _would_follow(plan: Plan, state: ClusterState, vm: VmState, owner_sites: dict[str, str]) -> bool:
    """Whether the cluster could migrate the VM to the other site, which owns its CSV."""
    sites = {owner_sites[lun_id] for lun_id in plan.vms[vm.id].luns if lun_id in owner_sites}
    if not sites or plan.nodes[vm.node].site in sites or not is_powered_on(state, vm):
        return False
    is_moving = vm.id in state.queue or plan.procedures.of(state, vm.id) is not None
    if is_moving or vm.id not in plan.group_index or not plan.is_vm(vm.id):
        return False
    owners = (node_id for node_id in plan.possible_owners(vm.id) if plan.nodes[node_id].site in sites)
    return any(is_open(state, node_id) and can_start_on(plan, state, vm.id, node_id) for node_id in owners)


def _quarantines_running_vms(design: Design, step: Step) -> bool:
    """Whether the step quarantines a node that is still running, and whose VMs would otherwise have waited for it."""
    if step.kind is not StepKind.NODE_QUARANTINED or not isolation_us(design):
        return False
    if step.state.node(step.subject).condition is NodeStatus.DOWN:
        return False
    return any(vm.node == step.subject and vm.condition is VmCondition.FAILED for vm in step.state.vms)


def _stops_vm_with_its_node(design: Design, step: Step) -> bool:
    """Whether the step shuts a VM down only because its node does."""
    if step.kind is not StepKind.VM_SHUT_DOWN or not design.vm(step.subject).is_vm:
        return False
    procedure = step.state.procedure_of(step.subject)
    is_power_off = procedure is not None and procedure.kind is ProcedureKind.GUEST_POWER
    return is_power_off and not step.state.vm(step.subject).is_shut_down
