"""The reasons why something was refused or has failed. Each must hold in the state before or after the step.

"It" is the element that the action or the move is about.
"""

from collections.abc import Callable

from designer.engine.kernel.state import ClusterState, NodeState, PairCondition, VmState
from tests.support.ledger import readings
from tests.support.ledger.checks.status import QUARANTINED, names_quarantine
from tests.support.ledger.claims import Claim, Place, checks
from tests.support.ledger.phrases import expect, items_of

_Holds = Callable[[Claim, ClusterState], object]

QUOTED = {
    "They follow from paths and reserved memory, which the ledger does not work out. The engine's tests check them.": (
        "{node} has no path to any copy of {lun}",
        "{node} cannot reach its disks",
        "no server can use its disks",
        "the disk cannot come online on {node}",
        "the group lost its disk",
        "{vm} could not reach its disk through {node}",
        "{node} does not have {memory} available for it",
        "{node} has no room for it",
        "no server has room for it",
        "{node} cannot run it",
        "no live migration network connects {source} and {target}",
        "its connection over {network} between {source} and {target} has failed",
        "the link to the standby site is down",
        "the link to the primary site is down",
        "the standby site cannot start the replicas",
        "the primary site cannot start the replicas",
        "the standby site cannot receive the replicas",
        "the primary site cannot receive the replicas",
        "the standby site has no memory for them",
        "the primary site has no memory for them",
        "a VM that is off needs its host and its disks to send its last changes",
        "the cluster would lose quorum",
        "no server reaches that witness",
    ),
    "They give a rule of the product, and say nothing about the run.": (
        "its group has no Cluster Enabler resource to reverse replication",
        "its disks are on a Cluster Shared Volume, and moving one VM cannot reverse the replication of that volume",
        "the cluster cannot reverse the replication of {lun}; an administrator must do it",
        "a failback stays within a cluster; only a planned failover moves VMs between the sites",
        "each site is a cluster of its own; only a planned failover moves VMs between the sites",
        "a failover that has begun is not cancelled",
        "{product} can change the preferred side only while its mediator is reachable",
        "none of its volumes has a preferred side",
    ),
    "They repeat a setting of the design, which no run changes.": (
        "the other site has no copy of {lun}, because the design has no path for replication",
        "the Cluster Enabler is not installed on {node}, so nothing there can reverse replication",
        "its disk does not depend on the Cluster Enabler resource and would come online before its copy is writable",
        "it has no cluster group",
    ),
}
"""The reasons of which only the names are checked, by why that is so."""


def _node(claim: Claim, state: ClusterState) -> NodeState:
    return state.node(claim.id_of("node", "nodes"))


def _own_nodes(claim: Claim, state: ClusterState) -> list[NodeState]:
    return [state.node(node_id) for node_id in claim.ledger.nodes_of(claim.subject)]


def _vm(claim: Claim, state: ClusterState) -> VmState:
    return state.vm(claim.id_of("vm", "vms") if claim.has("vm") else claim.subject)


def _pairs(claim: Claim, state: ClusterState) -> list[PairCondition]:
    """Return the volume that the reason names, or else those of the action."""
    if claim.has("lun"):
        return [state.pair(claim.id_of("lun", "luns"))]
    return [pair for pair in state.pairs if pair.id in claim.subject]


def _is_in_named_state(claim: Claim, state: ClusterState) -> bool:
    """Products have their own names for a pair's states, so only a name of the ledger's can be compared."""
    pairs = _pairs(claim, state)
    names = {known.value for known in type(pairs[0].state)}
    return claim["state"] not in names or any(pair.state.value == claim["state"] for pair in pairs)


def _own_part(claim: Claim, state: ClusterState) -> str | None:
    broken = readings.broken_parts(state)
    return broken.get(f"node:{claim.subject}") or broken.get(f"site:{claim.subject}")


def _has_failed(claim: Claim, state: ClusterState) -> bool:
    nodes = _own_nodes(claim, state)
    are_nodes_lost = nodes and all(node.condition == "down" and not node.is_switched_off for node in nodes)
    is_noticed = readings.silent_nodes(state).isdisjoint(node.id for node in nodes)
    return is_noticed and (_own_part(claim, state) == "failed" or bool(are_nodes_lost))


def _known_members(state: ClusterState) -> set[str]:
    """Return the nodes that a cluster takes for its members. It does not know of a failure at once."""
    return readings.members(state).keys() | readings.silent_nodes(state)


def _is_known_not_to_run(claim: Claim, state: ClusterState) -> bool:
    is_host_silent = state.vm(claim.subject).node in readings.silent_nodes(state)
    return readings.conditions(state)[claim.subject] != "running" and not is_host_silent


def _does_not_answer(claim: Claim, state: ClusterState) -> bool:
    node = _node(claim, state)
    return readings.broken_parts(state).get(f"node:{node.id}") == "failed" or node.id in readings.unheard_nodes(state)


def _own_moves(claim: Claim, state: ClusterState) -> list[str]:
    moving = (*readings.migrations(state), *state.queue, *readings.failovers_to_replicas(state))
    return [vm_id for vm_id in moving if claim.subject == vm_id or claim.subject not in claim.ledger.homes]


def _moves_in(*phases: str) -> _Holds:
    return lambda claim, state: any(
        task.phase in phases for task in state.procedures if task.kind in readings.MIGRATIONS
    )


def _is_busy(claim: Claim, state: ClusterState) -> bool:
    design = claim.ledger.design
    own = {claim.subject, *(vm.id for vm in design.vms if claim.subject in vm.luns)}
    own.update(lun_id for vm in design.vms if vm.id in own for lun_id in vm.luns)
    own.update(group.id for group in design.groups if group.vm in own)
    waiting = (*state.queue, *(state.replica.switching + state.replica.awaiting_turn if state.replica else ()))
    # A shutdown or a boot is over once its VM has crashed.
    crashed = {vm.id for vm in state.vms if vm.condition == "failed"}
    tasks = (
        task for task in state.procedures if not (task.kind == "guest-power" and task.phase and task.subject in crashed)
    )
    return any({task.subject, task.source} & own for task in tasks) or not own.isdisjoint(waiting)


def _is_cancelled(claim: Claim, _state: ClusterState) -> bool:
    turns = claim.ledger.turns
    return any(
        turn.action.kind == "cancel" and turn.first < moment <= turn.last for turn in turns for moment in claim.moments
    )


def _replicated_down(claim: Claim, state: ClusterState) -> set[str]:
    now = readings.conditions(state)
    return {vm.id for vm in claim.ledger.design.vms if vm.replicated and now[vm.id] != "running"}


def _has_no_replicated_vm_down(claim: Claim, state: ClusterState) -> bool:
    """One that is starting, or that an administrator has shut down, is not down in this sense."""
    now = readings.conditions(state)
    down = (vm_id for vm_id in _replicated_down(claim, state) if now[vm_id] not in readings.POWERED)
    return all(state.vm(vm_id).is_shut_down for vm_id in down)


def _shares_volume(claim: Claim, _state: ClusterState) -> bool:
    return claim.id_of("lun", "luns") in claim.ledger.design.vm(claim.id_of("other", "vms")).luns


def _site_of(claim: Claim, node_id: str) -> str:
    return claim.ledger.design.node(node_id).site


def _no_other_site_accepts(claim: Claim, state: ClusterState) -> bool:
    others = (state.node(key) for key in _known_members(state) if _site_of(claim, key) != claim.subject)
    return all(node.paused or node.is_stopping for node in others)


def _is_at_other_site(claim: Claim, state: ClusterState) -> bool:
    own = state.vm(claim.subject).node if claim.subject in claim.ledger.homes else None
    return own is None or _site_of(claim, _node(claim, state).id) != _site_of(claim, own)


def _is_not_clustered(claim: Claim, state: ClusterState) -> bool:
    site_id = _site_of(claim, state.vm(claim.subject).node)
    is_on_single_host = state.replica is not None and len(claim.ledger.nodes_of(site_id)) == 1
    return is_on_single_host or state.group_of(claim.subject) is None


def _has_fault(_claim: Claim, state: ClusterState) -> object:
    """The ledger knows no paths, so it only expects something that can cut one."""
    return readings.broken_parts(state) or state.degraded or len(readings.members(state)) < len(state.nodes)


def _clusters(state: ClusterState) -> tuple[ClusterState, ...]:
    return (state,) if state.replica is None else state.replica.clusters


def _is_simply_running(claim: Claim, state: ClusterState) -> bool:
    """Whether the node or site runs. That is a misleading reason for a node that its quarantine keeps out."""
    nodes, quarantined = _own_nodes(claim, state), readings.quarantined_nodes(state)
    are_usable = all(node.condition != "down" and node.id not in quarantined for node in nodes)
    return _own_part(claim, state) is None and are_usable


def _living_sides(state: ClusterState) -> list[tuple[str, ...]]:
    """Return the members of each cluster that has quorum, unless some of them have failed unnoticed."""
    members = readings.members(state).keys()
    return [quorum.active_members for quorum in state.quorums if members >= set(quorum.active_members)]


def _is_in_running_cluster(claim: Claim, state: ClusterState) -> bool:
    return any(_node(claim, state).id in side for side in _living_sides(state))


def _is_other_side(claim: Claim, state: ClusterState) -> bool:
    """Whether the named nodes run a cluster, and the node on which quorum is to be forced would be a second side."""
    forced, named = claim.subject.removeprefix("quorum:"), claim.listed("nodes", "nodes")
    return any(named.is_exactly(side) and forced not in side for side in _living_sides(state))


def _is_regrouping(_claim: Claim, state: ClusterState) -> bool:
    unsettled = (cluster for cluster in _clusters(state) if not cluster.quorum.settled)
    return any(not _is_missing_heartbeats(cluster) for cluster in unsettled)


def _is_missing_heartbeats(cluster: ClusterState) -> bool:
    """Whether the cluster still waits for heartbeats. Its regroup begins only after that."""
    return any(task.kind == "membership" and task.phase == "detect" and task.unheard for task in cluster.procedures)


def _has_failed_to_come_online(claim: Claim, _state: ClusterState) -> bool:
    ledger = claim.ledger
    failures = ledger.steps_of_kind(
        "resource-terminated", "resource-failed", "reversal-failed", until=max(claim.moments)
    )
    own = {claim.subject, *ledger.design.vm(claim.subject).luns}
    return any(ledger.subjects[index] in own for index in failures)


def _has_stopped_cluster(_claim: Claim, state: ClusterState) -> bool:
    return any(readings.members(state).keys().isdisjoint(quorum.active_members) for quorum in state.quorums)


def _is_pool_unhealthy(_claim: Claim, state: ClusterState) -> object:
    are_nodes_missing = len(readings.members(state)) < len(state.nodes)
    has_drives_out = any(node.lost_drive or node.in_maintenance for node in state.nodes)
    return are_nodes_missing or has_drives_out or state.pools_offline or readings.nodes_without_pool_copies(state)


def _has_no_open_owner(claim: Claim, state: ClusterState) -> bool:
    design = claim.ledger.design
    owners = map(state.node, design.group_of(claim.subject).possible_owners or design.node_ids)
    return all(node.paused or node.is_stopping or node.id == state.vm(claim.subject).node for node in owners)


_OF_NODES: dict[str, _Holds] = {
    "{node} is paused": lambda claim, state: _node(claim, state).paused,
    "the destination, {node}, is paused": lambda claim, state: _node(claim, state).paused,
    "{node} is switched off": lambda claim, state: _node(claim, state).is_switched_off,
    "{node} has failed, and needs a repair": lambda claim, state: (
        readings.broken_parts(state).get(f"node:{_node(claim, state).id}") == "failed"
    ),
    "{node} is shutting down": lambda claim, state: _node(claim, state).is_stopping,
    "{node} is not running": lambda claim, state: _node(claim, state).condition == "down",
    "{node} is unavailable": lambda claim, state: _node(claim, state).id not in readings.members(state),
    "{node} is not currently a cluster member": lambda claim, state: (
        _node(claim, state).id not in {*_known_members(state), *readings.running_in_quarantine(state)}
    ),
    **dict.fromkeys(QUARANTINED, names_quarantine),
    "{node} is not quarantined": lambda claim, state: _node(claim, state).id not in readings.quarantined_nodes(state),
    "{node} does not answer": _does_not_answer,
    "the Cluster Enabler service is not running on {node}": lambda claim, state: not _node(claim, state).enabler,
    "{node} is a single host, without a cluster": lambda claim, state: (
        len(claim.ledger.nodes_of(_site_of(claim, _node(claim, state).id))) == 1
    ),
    "{node} belongs to the other cluster; only a planned failover moves VMs between the sites": _is_at_other_site,
    "it has no other possible owner to go to": _has_no_open_owner,
    "{node} is not among its possible owners": lambda claim, state: (
        _node(claim, state).id not in claim.ledger.design.group_of(claim.subject).possible_owners
    ),
    "its server has been resumed": lambda claim, state: not state.node(state.vm(claim.subject).node).paused,
    "it is not paused": lambda claim, state: not state.node(claim.subject).paused,
    "none of its servers is paused": lambda claim, state: not any(node.paused for node in _own_nodes(claim, state)),
    "none of its servers is a cluster member": lambda claim, state: claim.ledger.nodes_of(claim.subject).isdisjoint(
        _known_members(state)
    ),
    "no server at another site accepts groups": _no_other_site_accepts,
    "it has failed": _has_failed,
    "it has failed, and needs a repair": _has_failed,
    "it is switched off already": lambda claim, state: _own_part(claim, state) == "off",
    "it is running already": _is_simply_running,
    "its site is switched off": lambda claim, state: (
        readings.broken_parts(state).get(f"site:{_site_of(claim, claim.subject)}") == "off"
    ),
    "the cluster has no quorum": _has_stopped_cluster,
    "the servers are regrouping": _is_regrouping,
    "the cluster is still detecting the failure": lambda _, state: any(map(_is_missing_heartbeats, _clusters(state))),
    "{node} is already in a running cluster": _is_in_running_cluster,
    "{nodes} has quorum; both sides would run the same VMs": _is_other_side,
}
_OF_VMS: dict[str, _Holds] = {
    "it is not running": _is_known_not_to_run,
    "{vm} is not in the Running state": lambda claim, state: _vm(claim, state).condition != "running",
    "it is already running on {node}": lambda claim, state: (
        _vm(claim, state).node == _node(claim, state).id
        and readings.conditions(state)[claim.subject] in readings.POWERED - {"paused-critical"}
    ),
    "it is paused on {node}": lambda claim, state: (
        _vm(claim, state).node == _node(claim, state).id
        and readings.conditions(state)[claim.subject] == "paused-critical"
    ),
    "it is already running on the destination server": _moves_in("clean-up", "resume"),
    "it has no LUN: its disks are local to {node}": lambda claim, _: not claim.ledger.design.vm(claim.subject).luns,
    "it is not a clustered VM": _is_not_clustered,
    "it is not a VM, and can only be moved offline": lambda claim, _: not claim.ledger.design.vm(claim.subject).is_vm,
    "{resource} has failed": lambda claim, state: state.group_of(claim.subject).faults,
    "{resource} did not come online on {node}": _has_failed_to_come_online,
    "another operation on it is in progress": _is_busy,
    "no migration is in progress": lambda claim, state: not _own_moves(claim, state),
    "the prechecks are still running and nothing has started": _moves_in("pre-check", None),
    "the VM is paused and is being handed over": lambda _, state: "paused" in readings.conditions(state).values(),
    "its storage is already being handed over": lambda _, state: readings.migrations(state),
    "an administrator requested it": _is_cancelled,
    "an administrator requested it before it started": _is_cancelled,
}
_OF_STORAGE: dict[str, _Holds] = {
    "{lun} is not in sync ({state})": lambda claim, state: (
        _pairs(claim, state)[0].id in readings.unreplicated(state) and _is_in_named_state(claim, state)
    ),
    "{lun} is {state}. {why}": _is_in_named_state,
    "The state {state} does not allow it.": _is_in_named_state,
    "There is nothing to resume in the state {state}.": _is_in_named_state,
    "{lun} is not a Cluster Shared Volume and moves only with its VM": lambda claim, _: (
        not claim.ledger.design.lun(claim.id_of("lun", "luns")).csv
    ),
    "the other copy of {lun} cannot be reached": _has_fault,
    "{lun} is not replicating": lambda claim, state: _pairs(claim, state)[0].id in readings.unreplicated(state),
    "only one copy of {lun} is writable until both copies are synchronized again": lambda claim, state: (
        len(_pairs(claim, state)[0].arrays_writable) < 2
    ),
    "The pair is not replicating.": lambda claim, state: _pairs(claim, state)[0].id in readings.unreplicated(state),
    "The copies have diverged: first promote the side whose copy you want to keep.": lambda claim, state: (
        _pairs(claim, state)[0].state.name == "SPLIT"
    ),
    "The copy is incomplete, because its resync has not finished.": lambda claim, state: (
        _pairs(claim, state)[0].copy in {"partial", "none"}
    ),
    "VMs are running on the newer copy.": lambda claim, state: _pairs(claim, state)[0].copy != "equal",
    "Replication is being reversed.": lambda _, state: any(task.phase == "role-change" for task in state.procedures),
    "The array is down.": lambda claim, state: state.array(claim.subject.rpartition("/")[2]).health == "down",
    "The arrays have no connectivity to each other.": _has_fault,
    "The servers cannot replicate between the sites.": _has_fault,
    "The pool is offline.": lambda _, state: state.pools_offline,
    "Storage Replica requires Windows Server 2016 or newer on every server": lambda claim, _: any(
        node.os < "2016" for node in claim.ledger.design.nodes
    ),
    "replication cannot be reversed": lambda claim, state: state.no_swap or _has_fault(claim, state),
    "the R1/R2 roles cannot be swapped": lambda claim, state: state.no_swap or _has_fault(claim, state),
    "reversing the replication of {lun} fails": lambda claim, state: _pairs(claim, state)[0].id in state.no_swap,
    "the volumes of {pool} are {health}, and must first be Healthy": _is_pool_unhealthy,
    "reversing replication would also affect {lun}, which {other} is using": _shares_volume,
    "{other} also runs on {lun}, and a disk can be online on only one server": _shares_volume,
    "{other} also runs on {lun}: move that volume to the other site first, and its VMs will follow": _shares_volume,
}
_OF_REPLICAS: dict[str, _Holds] = {
    "no VM has failed over": lambda _, state: not state.replica.unreversed,
    "no replicated VM is down": _has_no_replicated_vm_down,
    "some replicated VMs are down": _replicated_down,
    "no running VM is replicated": lambda claim, state: (
        _replicated_down(claim, state) == {vm.id for vm in claim.ledger.design.vms if vm.replicated}
    ),
    "the VMs that are down are in tiers that are restored from backup": lambda claim, state: (
        _replicated_down(claim, state) <= claim.ledger.backup_vms
    ),
    "the VMs that failed over have no replica until replication is reversed": lambda _, state: state.replica.unreversed,
    "the initial replication has not finished": lambda _, state: state.replica.copying,
    "the replicas have not caught up yet": lambda _, state: readings.without_replica(state),
    "the link cannot keep up with the changes": lambda _, state: readings.without_replica(state),
    "a failure has interrupted replication": lambda claim, state: (
        _has_fault(claim, state) or _replicated_down(claim, state)
    ),
    "VMs have gone down and must be resynchronized first": lambda _, state: state.replica.resync_due,
    "restarted VMs must be resynchronized first, which starts between 18:30 and 06:00": lambda _, state: (
        state.replica.resync_due
    ),
    "a failover is in progress": lambda _, state: state.replica.switching or state.replica.awaiting_turn,
    "another operation is in progress": lambda _, state: (
        state.procedures or state.queue or state.replica.switching or state.replica.awaiting_turn
    ),
    "moving the subnet would cut off the VMs that still run": lambda _, state: (
        "running" in readings.conditions(state).values()
    ),
    "the VMs still run, cut off from their replicas; a real failover would start those too, and that split brain is "
    "not simulated": lambda _, state: "running" in readings.conditions(state).values(),
}
_REASONS = {**_OF_NODES, **_OF_VMS, **_OF_STORAGE, **_OF_REPLICAS}
_IN_REASONS = (Place.REASON,)


@checks(_IN_REASONS, *_REASONS)
def holds(claim: Claim) -> None:
    is_true = any(_REASONS[claim.message.text](claim, claim.ledger.states[index]) for index in claim.moments)
    expect(is_true, f"“{claim.message}” does not hold then")


@checks(_IN_REASONS, *(template for templates in QUOTED.values() for template in templates))
def has_known_names(claim: Claim) -> None:
    collections = {"node": "nodes", "source": "nodes", "target": "nodes", "lun": "luns", "vm": "vms"}
    for key, collection in collections.items():
        if claim.has(key):
            claim.id_of(key, collection)


@checks(_IN_REASONS, "{items}")
def each_holds(claim: Claim) -> None:
    for reason in items_of(claim["items"]):
        claim.check_reason(reason, claim.subject, *claim.moments)
