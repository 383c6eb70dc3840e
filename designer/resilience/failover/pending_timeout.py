"""The effect of PendingTimeout and DeadlockTimeout: a resource that stays pending for too long is terminated.

See docs/model/failover.md; S5.
"""

from designer.model.design import Design
from designer.model.workload import ResourceSettings, RestartAction, VirtualMachine
from designer.resilience.cluster.failover_kind import FailoverKind
from designer.resilience.failover.dependencies import CONFIGURATION, DISK, ENABLER, VM, group_chain, kinds_of
from designer.resilience.failover.options import has_enabler


def pending_limit_ms(settings: ResourceSettings) -> int:
    """How long a resource may be pending: its PendingTimeout, or the DeadlockTimeout where that is shorter."""
    return min(settings.pending_timeout_ms, settings.deadlock_timeout_ms)


def never_online(design: Design, vm: VirtualMachine, effort: FailoverKind) -> str | None:
    """Return the name of the built-in resource that times out on every node, or None.

    A swap that times out continues in the arrays, so the restart finds the roles already swapped. A storage failover
    without the other array that times out never succeeds.
    """
    group = design.group_of(vm.id)
    if group is None:
        return None
    timings = design.cluster.timings
    if vm.starts_in_ms(timings.vm_boot_ms) > pending_limit_ms(group.vm_resource):
        return group_chain(design, group).name_of(VM)
    if timings.config_online_ms > pending_limit_ms(group.configuration_resource):
        return group_chain(design, group).name_of(CONFIGURATION)
    if timings.disk_online_ms > pending_limit_ms(group.disk_resource) and DISK in kinds_of(design, group):
        return DISK
    enabler = group.enabler_resource
    if effort is FailoverKind.LOCAL:
        return None
    alone = effort is FailoverKind.TAKE_OVER and timings.takeover_link_down_ms > pending_limit_ms(enabler)
    again = enabler.restart_action is not RestartAction.NONE and enabler.restart_threshold > 0
    fails = alone or (not again and _swap_times_out(design, vm, effort))
    return ENABLER if fails and has_enabler(design, group) else None


def swap_ms(design: Design, vm: VirtualMachine) -> int:
    """Return how long an R1/R2 swap with the link up delays the group: at most until its timeout and restart."""
    takes = design.cluster.timings.takeover_link_up_ms
    group = design.group_of(vm.id)
    if group is None or not _swap_times_out(design, vm, FailoverKind.SWAP):
        return takes
    return pending_limit_ms(group.enabler_resource) + group.enabler_resource.restart_delay_ms


def is_left_halfway(design: Design, vm: VirtualMachine, effort: FailoverKind) -> bool:
    """Whether the swap times out before the roles are swapped, which leaves the VM unreplicated."""
    group = design.group_of(vm.id)
    half = design.cluster.timings.takeover_link_up_ms // 2
    return group is not None and _swap_times_out(design, vm, effort) and pending_limit_ms(group.enabler_resource) < half


def _swap_times_out(design: Design, vm: VirtualMachine, kind: FailoverKind) -> bool:
    group = design.group_of(vm.id)
    if group is None or kind is not FailoverKind.SWAP:
        return False
    is_late = design.cluster.timings.takeover_link_up_ms > pending_limit_ms(group.enabler_resource)
    return is_late and has_enabler(design, group)
