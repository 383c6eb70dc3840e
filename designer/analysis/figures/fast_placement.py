"""Fast path for a drain: place whole VM classes when every VM fits on its first-choice node.

This holds for most drains, so a few classes are handled instead of hundreds of VMs.
"""

from collections import defaultdict
from collections.abc import Callable, Mapping

from designer.model.design import Design
from designer.model.era import facts
from designer.model.workload import VirtualMachine
from designer.resilience.cluster.host_fit import incompatibility


class FirstChoices:
    """Memory totals by VM class. ``mib_of`` is what a VM needs to be admitted, at least what it then holds."""

    def __init__(self, design: Design, mib_of: Callable[[VirtualMachine], int]) -> None:
        self._design = design
        self._first_of = design.classes.vms.of
        self._mib = {
            first: sum(map(mib_of, design.vms_by_id(vm_ids))) for first, vm_ids in design.classes.vms.members.items()
        }
        self._loads: dict[frozenset[str], tuple[str, ...]] = {}

    def granted(self, wishes: Mapping[str, str]) -> dict[str, tuple[str, ...]] | None:
        """Return the VM ids by node, in design order, with each VM on the node that ``wishes`` gives its class.

        Return None if that is not guaranteed: a node could be full or incompatible, or anti-affinity applies.
        """
        by_node = defaultdict[str, set[str]](set)
        for first, node_id in wishes.items():
            by_node[node_id].add(first)
        loads = {}
        for node_id, classes in by_node.items():
            node = self._design.node(node_id)
            if self._design.kept_apart or sum(self._mib[first] for first in classes) > node.available_mib:
                return None
            if any(incompatibility(self._design, node, vm) for vm in self._design.vms_by_id(classes)):
                return None
            loads[node_id] = self._load(frozenset(classes))
            if len(loads[node_id]) > facts(node.os).max_vms_per_host:
                return None
        return loads

    def _load(self, classes: frozenset[str]) -> tuple[str, ...]:
        if classes not in self._loads:
            self._loads[classes] = tuple([vm_id for vm_id, first in self._first_of.items() if first in classes])
        return self._loads[classes]
