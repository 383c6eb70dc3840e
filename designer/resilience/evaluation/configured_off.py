"""Which VMs stay off after a failure because they are set to No auto start.

The cluster moves such a VM to another node and leaves it off, as its owner wants. An administrator could start it, but
need not, so it does not make the recovery of the other VMs manual.
"""

from collections.abc import Iterable

from designer.base.texts import Message, msg_n
from designer.model.design import Design
from designer.resilience.cluster.outcome import MANUAL, VmVerdict, notable
from designer.resilience.evaluation.name_lists import named
from designer.resilience.failover.options import is_started_by_hand


def waiting_by_own_setting(design: Design, vms: Iterable[VmVerdict]) -> list[VmVerdict]:
    """Return the verdicts of the VMs that could be started by hand, and are set not to start automatically."""
    waiting = (vm for vm in notable(vms) if vm.started and vm.outcome in MANUAL and not vm.paused)
    return [vm for vm in waiting if is_started_by_hand(design, design.vm(vm.vm))]


def off_as_configured(design: Design, vms: Iterable[VmVerdict]) -> tuple[str, ...]:
    """Return the VMs that a finished verdict leaves off for this reason. A failover to its replica starts such a VM."""
    uncovered = (vm for vm in notable(vms) if vm.uncovered)
    return tuple(vm.vm for vm in waiting_by_own_setting(design, uncovered))


def configured_off_note(design: Design, vm_ids: tuple[str, ...]) -> Message | None:
    """Name these VMs in a clause; None if there are none."""
    if not vm_ids:
        return None
    return msg_n(
        "{vms} stays off as configured", "{vms} stay off as configured", len(vm_ids), vms=named(design, vm_ids)
    )
