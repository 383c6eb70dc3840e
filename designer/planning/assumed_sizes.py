"""What a design's capacity proves while a VM's size is only assumed.

An import gives a default to a VM whose size the inventory lacks. Servers that hold those 4 GiB may be far too small for
the real VM, so a target for capacity that seems met is *not assessed*. One that is missed even so stays missed, which
leaves the ranking as it is.
"""

from designer.base.texts import Message, msg
from designer.model.design import Design
from designer.resilience.evaluation.name_lists import named


def has_assumed_sizes(design: Design) -> bool:
    return any(vm.assumed_sizes for vm in design.vms)


def capacity_verdict(design: Design, *, fits: bool) -> bool | None:
    """Return whether a target for capacity is met; None if the VMs fit only with assumed sizes."""
    return None if fits and has_assumed_sizes(design) else fits


def unassessed_clause(design: Design) -> Message | None:
    """Say in lower case that capacity is not assessed, and for which VMs' sake; None if every size is known."""
    vm_ids = [vm.id for vm in design.vms if vm.assumed_sizes]
    if not vm_ids:
        return None
    return msg(
        "the targets for capacity are not assessed, because a size of {vms} is assumed", vms=named(design, vm_ids)
    )
