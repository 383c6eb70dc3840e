"""What one raw state shows. Each reading maps its subjects to a value, and leaves out those that it is not about."""

from designer.engine.kernel.state import ClusterState, Procedure

POWERED = frozenset(
    {"running", "unreachable", "paused", "paused-critical", "stalled", "starting", "stopping", "saving"}
)
"""The conditions in which a VM is in its node's memory."""
MIGRATIONS = frozenset({"live-migration", "quick-migration", "planned-move"})


def conditions(state: ClusterState) -> dict[str, str]:
    """Return each VM's condition. One on a dead node is "lost", and one that no client reaches is "unreachable"."""
    dead = nodes_that_are("down", state)
    found = {}
    for vm in state.vms:
        if vm.node in dead:
            found[vm.id] = "lost"
        elif vm.condition == "running" and vm.down_since_us is not None:
            found[vm.id] = "unreachable"
        else:
            found[vm.id] = vm.condition.value
    return found


def not_serving(state: ClusterState) -> dict[str, bool]:
    return {vm_id: True for vm_id, condition in conditions(state).items() if condition != "running"}


def nodes_that_are(condition: str, state: ClusterState) -> set[str]:
    return {node.id for node in state.nodes if node.condition == condition}


def members(state: ClusterState) -> dict[str, bool]:
    """Return the running nodes of the clusters that have quorum."""
    up = nodes_that_are("up", state)
    return {node_id: True for quorum in state.quorums for node_id in quorum.active_members if node_id in up}


def paused_nodes(state: ClusterState) -> dict[str, bool]:
    return {node.id: True for node in state.nodes if node.paused}


def broken_parts(state: ClusterState) -> dict[str, str]:
    """Return whether each part that does not work has "failed" or is "off". Parts are written as in a scenario."""
    parts = {f"site:{site.id}": site for site in state.sites}
    parts |= {f"array:{array.id}": array for array in state.arrays}
    parts |= {f"link:{link.id}": link for link in state.links}
    parts["witness"] = state.witness
    parts["witness:standby"] = state.replica and state.replica.standby_witness
    down = {key: part for key, part in parts.items() if part and part.health == "down"}
    down |= {f"node:{node.id}": node for node in state.nodes if node.condition == "down"}
    found = {key: "off" if part.is_switched_off else "failed" for key, part in down.items()}
    return found | dict.fromkeys(_small_faults(state), "failed")


def _small_faults(state: ClusterState) -> list[str]:
    faults = [f"switch:{switch_id}" for switch_id in state.switches_down]
    faults += [f"swap:{lun_id}" for lun_id in state.no_swap]
    faults += [f"path:{fabric.site}" for fabric in state.fabrics if fabric.condition == "degraded"]
    faults += [f"fabric:{fabric.site}" for fabric in state.fabrics if fabric.condition == "lost"]
    faults += [f"resource:{group.id}" for group in state.groups if group.faults]
    faults += [f"nic:{node.id}/{network_id}" for node in state.nodes for network_id in node.lost_nics]
    faults += [f"drive:{node.id}" for node in state.nodes if node.lost_drive]
    faults += [f"enabler:{node.id}" for node in state.nodes if not node.enabler]
    return [*faults, "mediator"] if state.mediator_down else faults


def degraded_links(state: ClusterState) -> dict[str, bool]:
    return {f"link:{degraded.link}": True for degraded in state.degraded}


def unreplicated(state: ClusterState) -> dict[str, bool]:
    """Return the volumes whose second copy does not follow the first."""
    pairs = (pair for pair in state.pairs if pair.target is not None)
    return {pair.id: True for pair in pairs if pair.state.name not in {"SYNCHRONIZED", "CONSISTENT"}}


def split_volumes(state: ClusterState) -> dict[str, bool]:
    return {pair.id: True for pair in state.pairs if pair.state.name == "SPLIT" and len(pair.arrays_writable) == 2}


def writable_sides(state: ClusterState) -> dict[str, str]:
    """Return the store on which the cluster uses each replicated volume."""
    return {pair.id: pair.writable for pair in state.pairs if pair.target and pair.writable}


def only_sides(state: ClusterState) -> dict[str, str]:
    """Return the array that serves a volume alone. It serves nothing while the volume's I/O is held."""
    dead = {array.id for array in state.arrays if array.health == "down"}
    found = {}
    for pair in state.pairs:
        serving = set(pair.arrays_writable) - dead
        if len(serving) == 1 and pair.id not in state.io_pauses:
            found[pair.id] = serving.pop()
    return found


def held_volumes(state: ClusterState) -> dict[str, bool]:
    return dict.fromkeys(state.io_pauses, True)


def offline_pools(state: ClusterState) -> dict[str, bool]:
    return dict.fromkeys(state.pools_offline, True)


def nodes_without_pool_copies(state: ClusterState) -> dict[str, bool]:
    return {node.id: True for node in state.nodes if node.missed_us or node.unrebuilt}


def redirected(state: ClusterState) -> dict[str, str]:
    """Return the node that carries a VM's disk I/O."""
    now = conditions(state)
    return {vm.id: vm.through for vm in state.vms if vm.through and now[vm.id] in POWERED}


def waiting(state: ClusterState) -> dict[str, str]:
    """Return what each VM that should run waits for."""
    return {vm.id: vm.waits_for.value for vm in state.vms if vm.waits_for}


def blocked(state: ClusterState) -> dict[str, str]:
    """Return the same for the VMs that are off, and not only paused."""
    now = conditions(state)
    return {vm_id: reason for vm_id, reason in waiting(state).items() if now[vm_id] not in POWERED}


def without_replica(state: ClusterState) -> dict[str, bool]:
    replica = state.replica
    if replica is None:
        return {}
    return dict.fromkeys((*replica.behind, *replica.resync_due, *replica.unreversed, *replica.copying), True)


def in_initial_copy(state: ClusterState) -> dict[str, bool]:
    return dict.fromkeys(state.replica.copying if state.replica else (), True)


def migrations(state: ClusterState) -> dict[str, tuple[str, str, str, int]]:
    """Return the kind, source, target and serial number of each VM's move. A rollback is none."""
    moves = (task for task in state.procedures if task.kind in MIGRATIONS and task.source != task.target)
    return {move.subject: (move.kind.value, move.source, move.target, move.serial) for move in moves}


def rollbacks(state: ClusterState) -> dict[str, bool]:
    return {task.subject: True for task in state.procedures if task.kind in MIGRATIONS and task.source == task.target}


def work(state: ClusterState) -> dict[str, int]:
    """Return each move, start, shutdown and copy that is under way, with its serial number."""
    kinds = {*MIGRATIONS, "restart", "guest-power", "move-volume", "resync", "pool-repair"}
    return {f"{task.kind} {task.subject}": task.serial for task in state.procedures if task.kind in kinds}


def silent_nodes(state: ClusterState) -> set[str]:
    """Return the nodes that have failed, and that their cluster has not yet removed."""
    failed = {node.id for node in state.nodes if node.condition == "down" and not node.is_switched_off}
    return {node_id for quorum in state.quorums for node_id in quorum.active_members if node_id in failed}


def failovers_to_replicas(state: ClusterState) -> dict[str, bool]:
    return dict.fromkeys(state.replica.switching if state.replica else (), True)


def volume_moves(state: ClusterState) -> dict[str, int]:
    return {task.source: task.serial for task in _procedures("move-volume", state)}


def copies(state: ClusterState) -> dict[str, int]:
    """Return the volumes that are resynchronized, and the nodes whose drives are repaired."""
    resyncs = {task.subject: task.serial for task in _procedures("resync", state)}
    return resyncs | {task.target: task.serial for task in _procedures("pool-repair", state)}


def awaited_nodes(state: ClusterState) -> dict[str, bool]:
    return {task.subject: True for task in _procedures("isolation", state)}


def quarantined_nodes(state: ClusterState) -> dict[str, bool]:
    return {task.subject: True for task in _procedures("quarantine", state)}


def running_in_quarantine(state: ClusterState) -> dict[str, bool]:
    return dict.fromkeys(quarantined_nodes(state).keys() - nodes_that_are("down", state), True)


def crashed_in_shutdown(state: ClusterState) -> dict[str, bool]:
    """Return the VMs that were asked to shut down, and have failed instead of turning themselves off."""
    return {vm.id: True for vm in state.vms if vm.is_shut_down and vm.condition == "failed"}


def unheard_nodes(state: ClusterState) -> dict[str, int]:
    """Return since when each node's heartbeats have been missed."""
    return {unheard.node: unheard.since_us for task in _procedures("membership", state) for unheard in task.unheard}


def _procedures(kind: str, state: ClusterState) -> list[Procedure]:
    return [task for task in state.procedures if task.kind == kind]
