"""What decides how a VM returns to a repaired site: who switches its storage, and whether its role waits."""

from designer.infrastructure.storage.lookup import kind_of
from designer.infrastructure.storage.selection import configured_kind
from designer.model.array import LunPair
from designer.model.design import Design
from designer.model.workload import VirtualMachine
from designer.resilience.failover.options import has_enabler


def switched_manually(design: Design, vm: VirtualMachine) -> tuple[LunPair, ...]:
    """Return the VM's replicated LUNs whose direction only an administrator changes."""
    group = design.group_of(vm.id)
    is_enabled = group is not None and has_enabler(design, group)
    luns = (lun for lun in map(design.lun, vm.luns) if lun.r2 is not None and configured_kind(lun).has_one_source)
    manual = []
    for lun in luns:
        if configured_kind(lun).has_r1_and_r2:
            is_automatic = is_enabled and not lun.csv
        else:
            is_automatic = kind_of(design, lun).reverses_automatically(design, lun)
        if not is_automatic:
            manual.append(lun)
    return tuple(manual)


def automatic_failback_names(design: Design) -> list[str]:
    """Return the names of the roles that move back without an administrator."""
    is_delayed = design.cluster.enabler.delay_failback
    return [
        group.name
        for group in design.groups
        if group.auto_failback and group.preferred_owners and not (is_delayed and has_enabler(design, group))
    ]
