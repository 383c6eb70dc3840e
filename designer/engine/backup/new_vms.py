"""The VMs that are restored onto other storage, and so run beside the cluster.

Such a VM stays on the node that it was given. It goes down with that node or its storage, and starts again when they
return. Its cluster still has the old copy, which it keeps off. The states of a run show the new VM instead.
"""

from collections.abc import Mapping, Sequence
from operator import is_

from msgspec.structs import replace

from designer.base.memoize import memoize
from designer.engine.kernel.compile import Plan
from designer.engine.kernel.state import ON_A_NODE, ClusterState, VmState
from designer.engine.kernel.tracking.differences import changed_places
from designer.engine.kernel.tracking.rope import spliced
from designer.infrastructure.topology.links import nodes_without_uplink
from designer.resilience.cluster.admission import held_at_least_mib, needed_mib
from designer.resilience.cluster.host_fit import incompatibility


@memoize(same=is_)
def as_clusters_see(state: ClusterState) -> ClusterState:
    """Return a state of a run with the old copies in the place of the new VMs."""
    if state.backup is None or not state.backup.old_copies:
        return state
    old_copies = {vm.id: vm for vm in state.backup.old_copies}
    return replace(state, vms=tuple(old_copies.get(vm.id, vm) for vm in state.vms))


class NewVms:
    """The states of the new VMs in one run. Mutable."""

    def __init__(self, plan: Plan) -> None:
        self._plan = plan
        self.states: dict[str, VmState] = {}
        self._of_clusters: Sequence[VmState] = ()
        self._shown: Sequence[VmState] = ()

    def put(self, vm: VmState) -> None:
        self.states[vm.id] = vm
        if self._shown:
            self._shown = spliced(self._shown, self._plan.vm_index[vm.id], 1, vm)

    def among(self, vms: Sequence[VmState]) -> Sequence[VmState]:
        """Return the clusters' VMs with the new ones in the place of their old copies."""
        if not self.states:
            return vms
        if not self._shown:
            self._of_clusters = vms
            self._shown = tuple(self.states.get(vm.id, vm) for vm in vms)
        for place in changed_places(self._of_clusters, vms):
            if vms[place].id not in self.states:
                self._shown = spliced(self._shown, place, 1, vms[place])
        self._of_clusters = vms
        return self._shown


def usable_nodes(plan: Plan, state: ClusterState) -> list[str]:
    """Return the nodes on which a new VM can serve: they run, reach their site's storage, and have an uplink."""
    design, down = plan.design, plan.down(state)
    unusable = down.nodes.union(nodes_without_uplink(design, down))
    usable = []
    for node in design.nodes:
        arrays = {array.id for array in design.arrays_in(node.site)}
        has_storage = not arrays or not arrays.isdisjoint(plan.arrays_reached(down, node.id))
        pool = design.pool_by_node.get(node.id)
        is_pool_offline = pool is not None and pool.id in down.pools
        if node.id not in unusable and has_storage and not is_pool_offline:
            usable.append(node.id)
    return usable


def free_memory_mib(plan: Plan, state: ClusterState, node_ids: Sequence[str]) -> dict[str, int]:
    """Return the memory that each of these nodes can still give to VMs."""
    free_mib = {}
    for node in map(plan.nodes.__getitem__, node_ids):
        running = [plan.vms[vm.id] for vm in state.vms if vm.node == node.id and vm.condition in ON_A_NODE]
        free_mib[node.id] = node.available_mib - held_at_least_mib(running, node.os)
    return free_mib


def emptiest_host(plan: Plan, vm_id: str, free_mib: Mapping[str, int]) -> str | None:
    """Return the node with the most free memory that can run the VM, or None."""
    vm = plan.vms[vm_id]
    roomy = [node_id for node_id, mib in free_mib.items() if mib >= needed_mib(vm)]
    able = [node_id for node_id in roomy if not incompatibility(plan.design, plan.nodes[node_id], vm)]
    return max(able, key=free_mib.__getitem__, default=None)
