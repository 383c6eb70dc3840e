"""The design's VM classes, refined by the state of the cluster: one VM's failover is evaluated for all like it."""

from collections.abc import Hashable, Iterable

from designer.model.workload import VirtualMachine
from designer.resilience.cluster.condition import Case
from designer.resilience.cluster.failover_kind import Option


def representatives(case: Case, vms: Iterable[VirtualMachine]) -> dict[str, VirtualMachine]:
    """Return, by VM id, the first of these VMs that tries the same nodes in the same order and takes as long."""
    first: dict[Hashable, VirtualMachine] = {}
    return {vm.id: first.setdefault(_key(case, vm), vm) for vm in vms}


def as_own(option: Option, representative: VirtualMachine, vm: VirtualMachine) -> Option:
    """Turn an option of the VM's representative into one that names the VM's own LUNs."""
    if representative.luns == vm.luns or not option.changes:
        return option
    own = dict(zip(representative.luns, vm.luns, strict=True)).__getitem__
    changes, beside = tuple(map(own, option.changes)), tuple(map(own, option.beside))
    return Option(option.node, option.effort, option.data_loss, option.decision, changes, beside, option.over_limit)


def _key(case: Case, vm: VirtualMachine) -> Hashable:
    """Return the VM's class, its current node and the state of its pairs.

    Some are like no other: a crashed guest, a VM that was off, a role that is not a VM, a VM in a consistency group,
    and every VM during a resync, which ends at a different time for each LUN.
    """
    design, home = case.design, case.before.node_of(vm.id)
    if home is None or case.copied or vm.id in case.down.vms or not vm.is_vm:
        return vm.id
    luns = [design.lun(lun_id) for lun_id in vm.luns]
    if any(lun.consistency_group for lun in luns):
        return vm.id
    return design.classes.vms.of[vm.id], home, *map(case.state_of, luns)
