"""The design's classes of VMs and LUNs, refined by the state of the cluster: one is evaluated for all like it."""

from collections.abc import Hashable

from designer.base.memoize import memoize
from designer.model.classes import Grouping
from designer.model.workload import VirtualMachine
from designer.resilience.cluster.condition import Case
from designer.resilience.cluster.failover_kind import FailoverOption


def vm_classes(case: Case) -> Grouping:
    """Group the VMs that fail over alike, apart from the order of their preferred owners."""
    return _vm_classes(_for_grouping(case))


def host_classes(case: Case) -> Grouping:
    """Group the VMs that keep running or stop together: on one node, with like storage, and clustered or not."""
    return _host_classes(_for_grouping(case))


def storage_classes(case: Case) -> Grouping:
    """Group the VMs whose LUNs fail over alike, wherever they run and whatever their groups' settings."""
    return _storage_classes(_for_grouping(case))


def with_luns_of_class(case: Case, vm: VirtualMachine) -> VirtualMachine:
    """Return the VM with the LUNs that represent its storage class, so that the class shares their failover options."""
    luns = case.design.vm(storage_classes(case).of[vm.id]).luns
    return vm if luns == vm.luns else vm.model_copy(update={"luns": luns})


def pair_classes(case: Case) -> Grouping:
    """Group the LUNs by their settings and the state of their pairs."""
    return _pair_classes(_for_grouping(case))


def as_own(option: FailoverOption, representative: VirtualMachine, vm: VirtualMachine) -> FailoverOption:
    """Turn an option of the VM's representative into one that names the VM's own LUNs."""
    if representative.luns == vm.luns or not option.changes:
        return option
    changes = _own_luns(option.changes, representative, vm)
    beside = _own_luns(option.beside, representative, vm) if option.beside else ()
    return FailoverOption(
        option.node, option.effort, option.data_loss, option.decision, changes, beside, option.over_limit
    )


def _own_luns(lun_ids: tuple[str, ...], representative: VirtualMachine, vm: VirtualMachine) -> tuple[str, ...]:
    if lun_ids == representative.luns:
        return vm.luns
    own = dict(zip(representative.luns, vm.luns, strict=True))  # the rest of a consistency group is common to both
    return tuple(own.get(lun_id, lun_id) for lun_id in lun_ids)


def _for_grouping(case: Case) -> Case:
    """Return the case before the failure, which all failures share, unless this one tells VMs or LUNs apart."""
    down = case.down
    tells_apart = case.copied or down.vms or down.resources or down.enablers or down.swaps
    return case if tells_apart else case.prior


@memoize()
def _pair_classes(case: Case) -> Grouping:
    return Grouping.by_key((lun.id, case.state_of(lun)) for lun in case.design.luns)


@memoize()
def _storage_classes(case: Case) -> Grouping:
    """Group the VMs by the classes of their LUNs.

    A LUN is a class of its own if it is in a consistency group, because it takes the rest of that group along. While
    any resync runs, every LUN is a class of its own, because each resync ends at a different time.
    """
    design = case.design
    apart = {lun.id: (lun.id,) for lun in design.luns if lun.consistency_group or case.copied}
    class_of = {**_pair_classes(case).of, **apart}.__getitem__
    return Grouping.by_key((vm.id, tuple(map(class_of, vm.luns))) for vm in design.vms)


@memoize()
def _host_classes(case: Case) -> Grouping:
    design, storage_of = case.design, _storage_classes(case).of

    def key(vm: VirtualMachine) -> Hashable:
        if case.down.resources or case.down.enablers or vm.id in case.down.vms:
            return vm.id
        return storage_of[vm.id], case.before.node_of(vm.id), design.group_of(vm.id) is None

    return Grouping.by_key((vm.id, key(vm)) for vm in design.vms)


@memoize()
def _vm_classes(case: Case) -> Grouping:
    """Group the VMs by their settings, their storage class and their place.

    A VM whose guest has crashed is a class of its own, and so is a role that is no VM. While any resync runs or any
    resource is faulty, every VM is.
    """
    design, before = case.design, case.before
    class_of, storage_of = design.classes.vm_kinds.of, _storage_classes(case).of

    def key(vm: VirtualMachine) -> Hashable:
        if case.copied or case.down.resources or vm.id in case.down.vms or not vm.is_vm:
            return vm.id
        place = before.node_of(vm.id), before.owner_of(vm), before.failovers_used(vm.id)
        return class_of[vm.id], storage_of[vm.id], place, vm.id in before.idle

    return Grouping.by_key((vm.id, key(vm)) for vm in design.vms)
