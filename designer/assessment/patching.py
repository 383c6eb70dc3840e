"""What happens to the VMs when a server is drained and shut down for patching.

The result is worked out from the places that the VMs would get, because simulating each server of a large cluster
would take many seconds. It keeps the actions that show it.
"""

from msgspec import Struct

from designer.analysis.figures.migration_estimate import moves_of
from designer.analysis.figures.survivors import after_drains
from designer.analysis.lookups import swaps_roles
from designer.assessment.effect import Effect
from designer.assessment.event_result import ReplayableResult, vms_of_tiers
from designer.infrastructure.two_clusters.clusters import each_cluster
from designer.model.design import Design
from designer.model.node import Node, NodeCondition
from designer.model.scenario import Action, ActionKind
from designer.model.workload import VirtualMachine
from designer.resilience.cluster.fault_syntax import LossKind
from designer.resilience.cluster.shared_volumes import on_shared_volumes
from designer.resilience.cluster.votes import uses_dynamic_votes


class ServerPatching(Struct, frozen=True):
    """The maintenance of one server.

    Its VMs move to the nodes in ``targets``, except for those that must be ``stopped``. ``remaining_count`` servers of
    its cluster keep running. If those are too few for quorum, all VMs of the cluster stop.
    """

    node: Node
    targets: tuple[tuple[VirtualMachine, Node], ...]
    stopped: tuple[str, ...]
    remaining_count: int
    loses_quorum: bool

    @property
    def changes_site(self) -> bool:
        return any(target.site != self.node.site for _, target in self.targets)


def worst_patching(design: Design, node_failures: tuple[Effect, ...]) -> ServerPatching:
    """Return the maintenance that stops most VMs; among equals, one that sends VMs to the other site."""
    without_quorum = {effect.event for effect in node_failures if effect.loses_quorum}
    loads_by_node = {placement.lost: placement.loads for placement in after_drains(design)}
    patchings = []
    for cluster in each_cluster(design):
        running = [node for node in cluster.nodes if node.condition is not NodeCondition.DOWN]
        for node in running:
            # With dynamic quorum, a node that is shut down gives up its vote first.
            loses_quorum = f"{LossKind.NODE}:{node.id}" in without_quorum and not uses_dynamic_votes(cluster)
            loads = [load for load in loads_by_node.get(node.id, ()) if load[0].id in cluster.node_ids]
            targets = _targets(design, node, loads)
            moved_ids = {vm.id for vm, _ in targets}
            stopped = tuple(vm.id for vm in design.vms_on(node.id) if vm.id not in moved_ids)
            patchings.append(ServerPatching(node, targets, stopped, len(running) - 1, loses_quorum))
    return max(patchings, key=_gravity)


def patching_result(design: Design, patching: ServerPatching) -> ReplayableResult:
    """Return the actions that show the maintenance, with the longest pause of a VM that moves."""
    actions = []
    if patching.targets:
        actions.append(Action(kind=ActionKind.DRAIN, target=patching.node.id))
    for number, vm_id in enumerate(patching.stopped):  # they are shut down together, once the others have left
        actions.append(Action(kind=ActionKind.SHUTDOWN, target=vm_id, after_ms=0 if number else None))
    actions.append(Action(kind=ActionKind.SHUTDOWN, target=patching.node.id))

    vms = vms_of_tiers(design, ())
    if patching.loses_quorum:
        return ReplayableResult(tuple(actions), vms, None, off_count=len(vms))
    return ReplayableResult(tuple(actions), vms, _longest_pause_s(design, patching), len(patching.stopped))


def _targets(
    design: Design, node: Node, loads: list[tuple[Node, tuple[VirtualMachine, ...]]]
) -> tuple[tuple[VirtualMachine, Node], ...]:
    """Return each VM of the node that finds room and can be live migrated there, with its new node."""
    moves = moves_of(design)
    targets = []
    for target, vms in loads:
        estimate = moves.inside if target.site == node.site else moves.across
        arriving = [vm for vm in vms if vm.node == node.id]
        targets += [(vm, target) for vm in arriving if not vm.is_vm or estimate(vm) is not None]
    return tuple(targets)


def _longest_pause_s(design: Design, patching: ServerPatching) -> float:
    moves = moves_of(design)
    longest_s = 0.0
    for vm, target in patching.targets:
        round_trip_s = moves.round_trip_downtime_s(vm, leaves_site=target.site != patching.node.site)
        longest_s = max(longest_s, round_trip_s / 2)

    # The last server of a site also hands its shared volumes over, which pauses the VMs on them once more.
    is_last_at_site = len(design.nodes_in(patching.node.site)) == 1
    has_shared_volumes = any(on_shared_volumes(design, vm) for vm, _ in patching.targets)
    if is_last_at_site and has_shared_volumes and swaps_roles(design):
        longest_s = max(longest_s, design.cluster.timings.role_change_ms / 1000)
    return longest_s


def _gravity(patching: ServerPatching) -> tuple[int, ...]:
    return patching.loses_quorum, len(patching.stopped), patching.changes_site, len(patching.targets)
