"""How a design is put into service: the phases from ordering to hand-over."""

from designer.base.record import record
from designer.base.texts import Message, msg_in
from designer.model.design import Design


@record
class ImplementationPhase:
    name: Message


def phases(design: Design) -> tuple[ImplementationPhase, ...]:
    """Return the phases in their order. A design without nodes has none, and one without VMs has no move."""
    if not design.nodes:
        return ()
    names = [msg_in("phase", "Order"), msg_in("phase", "Build"), msg_in("phase", "Test")]
    if any(vm.is_vm for vm in design.vms):
        names.append(msg_in("phase", "Move the VMs"))
    names.append(msg_in("phase", "Hand over"))
    return tuple(ImplementationPhase(name) for name in names)
