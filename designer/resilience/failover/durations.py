"""Recovery time (RTO) of a VM: detection, storage failover and boot, as in docs/model/timings.md.

All inputs are the design's own timings, which are assumptions.
"""

from collections.abc import Hashable, Sequence

from designer.base.memoize import memoize
from designer.base.units import US_PER_MS
from designer.infrastructure.storage.access import reaches_witness
from designer.infrastructure.storage.racks import heartbeat_between_sites
from designer.infrastructure.topology.down import Down
from designer.infrastructure.topology.reach import partitions
from designer.model.design import Design
from designer.model.policy import Timings
from designer.model.workload import ResourceSettings, RestartAction, VirtualMachine
from designer.resilience.cluster.condition import Case
from designer.resilience.cluster.outcome import MANUAL, Outcome
from designer.resilience.cluster.votes import Quorum
from designer.resilience.failover.dependencies import VM, group_chain
from designer.resilience.failover.options import is_tried_in_vain, keeps_enabler, keeps_storage, neighbour_of
from designer.resilience.failover.pending_timeout import pending_limit_ms, swap_ms
from designer.resilience.network.migration_options import shutdown_us

AWAY_MS = 8 * 3_600_000
"""The assumed outage duration, which determines how much data a resync must copy."""
NODE_OFF_MS = 10 * 60_000
"""How long a node stays off for its updates (assumed)."""

_WITHOUT_STORAGE = frozenset({Outcome.L, Outcome.Q})
_WITH_SWAP = frozenset({Outcome.X, Outcome.M_X, Outcome.QX})


def restart_time_us(
    case: Case, quorum: Quorum, vm: VirtualMachine, outcome: Outcome, *, row: str, ready_us: int = 0
) -> int:
    """Return the microseconds from the failure until this VM runs, ignoring other VMs.

    ``row`` is the row of the storage decision table. ``ready_us`` is when a running resync of its copy ends; nothing
    starts before that.

    L = detection + disk + configuration + boot; X and T add the storage failover. In a manual failover, detection is
    replaced by the administrator's decision time and, if needed, the time to check the copies.
    """
    design, timings = case.design, case.design.cluster.timings
    start = timings.disk_online_ms + timings.config_online_ms + _addresses_ms(design, vm) + start_ms(design, vm)
    begins_us = max(decided_us(case, quorum, vm, outcome, row=row), ready_us)
    return begins_us + storage_failover_us(design, vm, outcome) + start * US_PER_MS


def decided_us(case: Case, quorum: Quorum, vm: VirtualMachine, outcome: Outcome, *, row: str) -> int:
    """Return when the cluster has noticed the failure, or an administrator has decided and checked the copies."""
    if outcome not in MANUAL:
        return notice_us(case, quorum, vm)
    timings = case.design.cluster.timings
    is_checked = outcome is Outcome.QT or (outcome is Outcome.M_T and row == "D7")
    return (timings.manual_decision_ms + (timings.manual_storage_ms if is_checked else 0)) * US_PER_MS


def storage_failover_us(design: Design, vm: VirtualMachine, outcome: Outcome) -> int:
    """Return the time of the R1/R2 swap or the takeover that the outcome needs."""
    if outcome in _WITHOUT_STORAGE:
        return 0
    return (swap_ms(design, vm) if outcome in _WITH_SWAP else design.cluster.timings.takeover_link_down_ms) * US_PER_MS


def start_ms(design: Design, vm: VirtualMachine) -> int:
    """Return how long a guest takes to boot, or the service of another role to start."""
    return vm.starts_in_ms(design.cluster.timings.vm_boot_ms)


def stop_us(design: Design, vm: VirtualMachine) -> int:
    """Return how long a guest takes to shut down, or a service to stop: half of its start, by assumption."""
    return shutdown_us(design) if vm.is_vm else start_ms(design, vm) * US_PER_MS // 2


def _addresses_ms(design: Design, vm: VirtualMachine) -> int:
    """Return the online time of the IP addresses and additional resources that the service of a role waits for."""
    group = None if vm.is_vm else design.group_of(vm.id)
    if group is None:
        return 0
    chain = group_chain(design, group)
    return sum(chain.further[key].online_ms for key in chain.providers_of(VM) if key in chain.further)


def dependents_us(design: Design, role: VirtualMachine) -> tuple[int, int]:
    """Return how long a role's other resources, such as the SQL Server Agent, take to go offline and to come online.

    A move does the first before it stops the service, and the second after the service runs again.
    """
    group = None if role.is_vm else design.group_of(role.id)
    if group is None:
        return 0, 0
    chain = group_chain(design, group)
    others = [chain.further[key] for key in chain.upwards[chain.upwards.index(VM) + 1 :]]
    return sum(it.offline_ms for it in others) * US_PER_MS, sum(it.online_ms for it in others) * US_PER_MS


def role_move_us(design: Design, role: VirtualMachine, storage_ms: int) -> int:
    """Return the downtime of a planned move of a role that is not a VM, whose storage moves in ``storage_ms``."""
    return stop_us(design, role) + (storage_ms + _addresses_ms(design, role) + start_ms(design, role)) * US_PER_MS


def notice_us(case: Case, quorum: Quorum, vm: VirtualMachine) -> int:
    """Return the detection time in microseconds.

    Missed heartbeats and regroup for a node failure, disk timeouts for a storage failure, and one poll plus the failed
    restarts for a stopped Cluster Enabler service. A VM that is off already waits only if the nodes regroup.
    """
    timings = case.design.cluster.timings
    node_id = case.before.node_of(vm.id)
    if node_id is not None and quorum.is_active_member(node_id) and node_id not in case.down.nodes:
        if keeps_storage(case, vm, case.design.node(node_id)):
            if vm.id in case.down.vms:
                return 0
            enabler = _settings(case.design, vm, "enabler")
            poll = min(enabler.looks_alive_ms, enabler.is_alive_ms)
            return (poll + _tries_in_place_ms(timings, enabler)) * US_PER_MS
        tries = _tries_in_place_ms(timings, _settings(case.design, vm, "disk"))
        vain = is_tried_in_vain(case, vm, neighbour_of(case, vm, node_id, quorum.active_members))
        return (timings.disk_io_timeout_ms + tries + (timings.lateral_try_ms if vain else 0)) * US_PER_MS
    if node_id is None and not _regroups(case):
        return 0
    arbitration = timings.arbitration_ms if quorum.needed_witness else 0
    return _missed_us(case, quorum) + (timings.regroup_ms + arbitration) * US_PER_MS


def _regroups(case: Case) -> bool:
    """Whether the failure changes which nodes hear each other, or whether the members have their witness."""
    design, members = case.design, case.before.votes.members

    def contact(down: Down) -> Hashable:
        has_witness = any(reaches_witness(design, down, design.node(member)) for member in members)
        return partitions(design, down), down.witness, has_witness

    return contact(case.down) != contact(case.before.down)


@memoize(lambda _, quorum: quorum.active_members)
def _missed_us(case: Case, quorum: Quorum) -> int:
    """Return the microseconds of missed heartbeats."""
    lost = sorted(set(case.before.votes.members).difference(quorum.active_members))
    return detection_us(case.design, lost, quorum.active_members)


def _settings(design: Design, vm: VirtualMachine, name: str) -> ResourceSettings:
    """Return the settings of a built-in resource; the defaults for a non-clustered VM."""
    group = design.group_of(vm.id)
    return ResourceSettings() if group is None else group.settings[name]


def _tries_in_place_ms(timings: Timings, settings: ResourceSettings) -> int:
    """Return the time spent on failed restarts on the same node before failover (docs/model/failover.md)."""
    tries = 0 if settings.restart_action is RestartAction.NONE else settings.restart_threshold
    return tries * min(timings.local_restart_ms, pending_limit_ms(settings))


def restart_in_place_us(design: Design, vm: VirtualMachine) -> int:
    """Return the microseconds until a crashed guest runs again: the restart delay plus the boot."""
    return (_settings(design, vm, "vm").restart_delay_ms + start_ms(design, vm)) * US_PER_MS


def restarts_in_place(case: Case, vm: VirtualMachine) -> bool:
    """Whether a crashed guest restarts on the same node, which it does up to its restart threshold (S5)."""
    settings = _settings(case.design, vm, "vm")
    left = settings.restart_threshold - case.before.crashes.count(vm.id)
    return settings.restart_action is not RestartAction.NONE and left > 0


def is_passed_on(case: Case, vm: VirtualMachine) -> bool:
    """Whether a crashed guest fails over immediately instead of restarting on the same node.

    See docs/model/failover.md.
    """
    crashed = vm.id in case.down.vms and case.design.group_of(vm.id) is not None
    return crashed and not restarts_in_place(case, vm) and fails_over(case, vm)


def crashed_for_us(case: Case, vm: VirtualMachine) -> int | None:
    """Return the microseconds until a crashed guest runs again on its node; None if it needs a manual start."""
    design, settings = case.design, _settings(case.design, vm, "vm")
    if restarts_in_place(case, vm):
        return restart_in_place_us(design, vm)
    if settings.restart_action is RestartAction.NONE or settings.retry_period_ms is None:
        return None
    return restart_in_place_us(design, vm) + settings.retry_period_ms * US_PER_MS


def fails_over(case: Case, vm: VirtualMachine) -> bool:
    """Whether the restart action of the resource that failed on a running node triggers a failover (S5)."""
    node_id = case.before.node_of(vm.id)
    if node_id is None or node_id in case.down.nodes:
        return True
    name = "disk"
    if keeps_storage(case, vm, case.design.node(node_id)):
        name = "vm" if keeps_enabler(case, vm, node_id) else "enabler"
        if name == "vm" and vm.id not in case.down.vms:
            return True  # no resource has failed: the VM is displaced
    return _settings(case.design, vm, name).restart_action is RestartAction.FAIL_OVER


def detection_us(design: Design, lost: Sequence[str], survivors: Sequence[str]) -> int:
    """Return the heartbeat timeout for the first of the failed nodes, in microseconds; 0 if none has failed.

    The timeout is delay × threshold (S47). The same-subnet settings apply in a cluster at one site, and to a node with
    a survivor at its own site. Otherwise the cross-site settings apply if the cluster is site-aware (fault domains,
    2016 and newer), else the cross-subnet settings if no subnet is stretched, else the same-subnet settings. The
    regroup that follows polls every node, so it also finds the other failures.
    """
    heartbeat = design.cluster.heartbeat
    same = heartbeat.same_subnet_delay_ms * heartbeat.same_subnet_threshold * US_PER_MS
    delay_ms, threshold = heartbeat_between_sites(design)
    is_at_one_site = len(set(design.site_by_node.values())) == 1
    away = same if is_at_one_site else delay_ms * threshold * US_PER_MS
    watched = {design.site_by_node[node_id] for node_id in survivors}
    sites = {design.site_by_node[node_id] for node_id in lost}
    return min((same if site in watched else away for site in sites), default=0)


def boot_wait_us(timings: Timings, place: int) -> int:
    """Return how long the VM at this place in a node's queue, from 1, waits to boot."""
    return (place - 1) // timings.parallel_starts * timings.vm_boot_ms * US_PER_MS // 2


def storage_wait_us(timings: Timings, place: int) -> int:
    """Return how long the group at this place in the queue, from 1, waits for its storage."""
    return (place - 1) * timings.storage_per_group_ms * US_PER_MS
