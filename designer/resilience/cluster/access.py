"""Who can read and write a volume after a failure, whatever product stores it."""

from enum import StrEnum

from designer.infrastructure.storage.pair import halts
from designer.model.array import LunPair
from designer.model.workload import VirtualMachine
from designer.resilience.cluster.condition import Case


class VolumeAccess(StrEnum):
    """A node uses a volume over its own paths or its pool, through another node (CSV redirection), or not at all."""

    DIRECT = "direct"
    REDIRECTED = "redirected"
    NONE = "none"


def access(case: Case, volume: LunPair, node_id: str) -> VolumeAccess:
    """Return how the node can write to the volume without a storage failover. Cluster quorum is a separate question."""
    if is_halted(case, volume):
        return VolumeAccess.NONE
    if case.reaches_volume(volume, node_id):
        return VolumeAccess.DIRECT
    return VolumeAccess.NONE if case.carrier_of_volumes((volume,), node_id) is None else VolumeAccess.REDIRECTED


def vm_access(case: Case, vm: VirtualMachine, node_id: str) -> VolumeAccess:
    """Return how the VM would use all its volumes on this node. One node must carry all its redirected I/O."""
    if has_halted_lun(case, vm):
        return VolumeAccess.NONE
    if case.reaches_disks(vm, node_id):
        return VolumeAccess.DIRECT
    return VolumeAccess.NONE if case.carrier_of(vm, node_id) is None else VolumeAccess.REDIRECTED


def running_node(case: Case, vm: VirtualMachine) -> str | None:
    """Return the VM's node if it keeps that and its disks, even if the cluster stops it later; otherwise None."""
    node_id = case.before.node_of(vm.id)
    if node_id is None or node_id in case.down.nodes or vm_access(case, vm, node_id) is VolumeAccess.NONE:
        return None
    return node_id


def redirected_through(case: Case, vm: VirtualMachine, node_id: str) -> str:
    """Return the node that carries the VM's I/O while it runs on this one; empty if none does."""
    return "" if case.reaches_disks(vm, node_id) else case.carrier_of(vm, node_id) or ""


def has_halted_lun(case: Case, vm: VirtualMachine) -> bool:
    """Whether domino mode blocks any LUN of the VM."""
    return any(is_halted(case, case.design.lun(lun_id)) for lun_id in vm.luns)


def is_halted(case: Case, lun: LunPair) -> bool:
    """Whether domino mode blocks the LUN at both sites."""
    pair = case.before.pair(lun.id)
    return lun.domino and halts(lun, pair, replicating=case.replicates(lun))
