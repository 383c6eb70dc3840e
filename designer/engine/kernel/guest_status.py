"""Whether a VM runs, as its users see it. Nothing that reports on a run decides that in any other way."""

from enum import StrEnum

from designer.engine.kernel.state import ON_A_NODE, ClusterState, NodeStatus, VmCondition, VmState


class GuestStatus(StrEnum):
    """The condition of a VM as its users see it.

    Only a ``RUNNING`` VM serves its users. An ``UNREACHABLE`` one runs, but its clients cannot reach it.
    """

    RUNNING = "running"
    UNREACHABLE = "unreachable"
    PAUSED = "paused"
    STARTING = "starting"
    DOWN = "down"
    SHUT_DOWN = "shut-down"


_PAUSED = frozenset({VmCondition.PAUSED, VmCondition.PAUSED_CRITICAL, VmCondition.STALLED, VmCondition.SAVING})


def guest_status(state: ClusterState, vm: VmState) -> GuestStatus:
    """Return the VM's status. The VMs of a lost node are down at once, although the engine has a step for each."""
    if vm.condition in ON_A_NODE and state.node(vm.node).condition is NodeStatus.DOWN:
        return GuestStatus.SHUT_DOWN if vm.is_shut_down else GuestStatus.DOWN
    return own_status(vm)


def not_running(state: ClusterState) -> dict[str, GuestStatus]:
    """Return the status of each VM that does not serve its users, in design order."""
    dead = {node.id for node in state.nodes if node.condition is NodeStatus.DOWN}
    running = VmCondition.RUNNING
    return {
        vm.id: guest_status(state, vm)
        for vm in state.vms
        if vm.condition is not running or vm.down_since_us is not None or vm.node in dead
    }


def own_status(vm: VmState) -> GuestStatus:
    """Return the VM's status from its own state alone, without looking at its node.

    That is right only once all steps of an instant are done. Before that, the VM of a lost node may still be running.
    """
    if vm.condition is VmCondition.RUNNING:
        return GuestStatus.RUNNING if vm.down_since_us is None else GuestStatus.UNREACHABLE
    if vm.condition in _PAUSED:
        return GuestStatus.PAUSED
    if vm.condition is VmCondition.STARTING:
        return GuestStatus.STARTING
    return GuestStatus.SHUT_DOWN if vm.is_shut_down else GuestStatus.DOWN


def is_running(state: ClusterState, vm: VmState) -> bool:
    """Whether the VM serves its users."""
    return guest_status(state, vm) is GuestStatus.RUNNING


def is_powered_on(state: ClusterState, vm: VmState) -> bool:
    """Whether the guest runs, even if its clients cannot reach it. Only such a VM can migrate or shut down."""
    return guest_status(state, vm) in {GuestStatus.RUNNING, GuestStatus.UNREACHABLE}
