"""Keep the other VMs on their nodes when the architect moves one.

The automatic placement balances all VMs round those that are set, so one dragged VM would reshuffle the rest. They are
*held* instead. Unlike a set VM, a held one is balanced again by the next edit that bears on the balance, such as a new
node, and in a new variant.
"""

from designer.editing.requirements.out_of_date import brought_up_to_date
from designer.model.design import Design
from designer.model.set_values import is_fixed
from designer.model.value_kind import ValueKind


def with_held_vms(before: Design, after: Design) -> Design:
    """Hold the automatic VMs if the edit moved a VM by hand, and release them if it changes the balance otherwise."""
    old_nodes = _nodes_by_vm(before)
    set_vms = (vm for vm in after.vms if is_fixed(vm, ValueKind.NODE))
    has_moved_a_vm = any(old_nodes.get(vm.id, vm.node) != vm.node for vm in set_vms)
    if has_moved_a_vm and before.node_ids == after.node_ids:
        if _balanced_nodes(after) == _nodes_by_vm(after):
            return _released(after)
        return after.evolve(vms=tuple(vm.evolve(is_held=not is_fixed(vm, ValueKind.NODE)) for vm in after.vms))
    if any(vm.is_held for vm in after.vms) and _balanced_nodes(before) != _balanced_nodes(after):
        return _released(after)
    return after


def _released(design: Design) -> Design:
    if not any(vm.is_held for vm in design.vms):
        return design
    return design.evolve(vms=tuple(vm.evolve(is_held=False) for vm in design.vms))


def _balanced_nodes(design: Design) -> dict[str, str]:
    """Return the node that each VM would get if none were held."""
    return _nodes_by_vm(brought_up_to_date(_released(design)))


def _nodes_by_vm(design: Design) -> dict[str, str]:
    return {vm.id: vm.node for vm in design.vms}
