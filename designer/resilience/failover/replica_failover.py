"""Failover between two clusters: which VMs are protected, and where and when their replicas start.

The evaluator and the engine both ask here. Each cluster's condition comes from its own evaluation.
"""

from collections.abc import Collection, Hashable, Iterable, Mapping
from copy import replace
from functools import cache

from msgspec import Struct

from designer.base.ids import natural_key
from designer.base.memoize import memoize
from designer.base.units import US_PER_MS
from designer.infrastructure.storage.access import is_witness_host_down
from designer.infrastructure.topology.carriers import management_network
from designer.infrastructure.topology.down import Down
from designer.infrastructure.topology.links import nodes_without_uplink
from designer.infrastructure.topology.reach import partitions, reach_in
from designer.infrastructure.two_clusters.clusters import Clusters
from designer.infrastructure.two_clusters.links import replica_mbit
from designer.infrastructure.two_clusters.sizing import ReplicaLoad, replica_load
from designer.model.array import LunPair
from designer.model.design import Design
from designer.resilience.cluster.admission import Loads, in_start_order, needed_mib
from designer.resilience.cluster.condition import Case, Condition
from designer.resilience.cluster.fault_syntax import Instant, Loss, LossKind, down_by
from designer.resilience.cluster.host_fit import Misfit, incompatibility, why_off
from designer.resilience.cluster.votes import Quorum, count_votes
from designer.resilience.failover.durations import start_ms
from designer.resilience.failover.options import choose_node_apart
from designer.resilience.failover.representatives import pair_classes
from designer.resilience.failover.switch_order import PlannedFailover, switch_order


class ReplicaStart(Struct, frozen=True):
    """One VM's failover, in microseconds since the administrator began. ``node`` is None if no memory is left."""

    vm: str
    node: str | None
    failed_over_us: int = 0
    booted_us: int = 0
    reachable_us: int = 0
    misfit: Misfit | None = None


def planned_failovers(
    clusters: Clusters,
    load: ReplicaLoad | None = None,
    vm_ids: Iterable[str] | None = None,
    off_ids: Collection[str] = (),
) -> dict[str, PlannedFailover]:
    """Return the stages of these VMs, by default all recovered ones; none if the link never catches up.

    The VMs in ``off_ids`` are shut down already.
    """
    design, load = clusters.design, load or replica_load(clusters.design)
    vms = clusters.recovered if vm_ids is None else design.vms_by_id(vm_ids)
    if not (vms and load.keeps_up):
        return {}
    moves = dict(switch_order(clusters).stages(clusters, load, in_start_order(design, vms), off_ids))
    reached = _reached_us(clusters, {vm_id: move.end_us for vm_id, move in moves.items()})
    return {vm_id: replace(move, readdress_us=reached[vm_id] - move.end_us) for vm_id, move in moves.items()}


def network_change_us(clusters: Clusters) -> int:
    """Return the time to direct clients to new addresses or to move the subnet. A stretched subnet needs neither."""
    settings = clusters.settings
    if clusters.moves_subnet:
        return settings.move_subnet_ms * US_PER_MS
    return settings.readdress_ms * US_PER_MS if settings.changes_addresses else 0


def _reached_us(clusters: Clusters, booted_us: Mapping[str, int]) -> dict[str, int]:
    """Return when clients reach each VM. A subnet moves once, after the last boot of any tier."""
    earliest_us = max(booted_us.values(), default=0) if clusters.moves_subnet else 0
    change_us = network_change_us(clusters)
    return {vm_id: max(time_us, earliest_us) + change_us for vm_id, time_us in booted_us.items()}


def in_cluster(cluster: Design, instant: Instant) -> Instant:
    """Return the faults that concern the elements of one of the two clusters."""

    def concerns(loss: Loss) -> bool:
        return cluster.witness is not None if loss.kind is LossKind.WITNESS else loss.element in cluster.by_id

    return tuple(filter(concerns, instant))


def lent_witness_loss(clusters: Clusters, instant: Instant) -> Instant:
    """Return the loss of the primary's witness if these faults stop its host at the standby site, or else nothing.

    The clusters are evaluated apart, so a VM is taken to stay on its node, and the share to wait for the repair.
    """
    design, primary = clusters.design, clusters.primary
    is_lent = design.witness_host is not None and primary.witness is not None and primary.witness_host is None
    if not is_lent or Loss(LossKind.WITNESS) in instant:
        return ()
    lasting = tuple(loss for loss in in_cluster(clusters.standby, instant) if loss.kind is not LossKind.VM)
    return (Loss(LossKind.WITNESS),) if is_witness_host_down(design, down_by(design, lasting)) else ()


def replica_hosts(
    clusters: Clusters, standby: Condition, quorum: Quorum, receiver: Design | None = None
) -> Mapping[str, tuple[str, ...]]:
    """Return, by replicated VM, the standby's nodes that could start it, its own first. Memory is not considered.

    Without quorum they are those of the partition on which an administrator would force it. After a reversal, the
    ``receiver`` is the primary cluster, and the condition and the quorum are its own. Nobody fails over to a node that
    no client reaches.
    """
    cut_off = nodes_without_uplink(receiver or clusters.standby, standby.down)
    return _nodes_with_replicas(clusters, standby, quorum, receiver, excluded=cut_off)


def _nodes_with_replicas(
    clusters: Clusters, standby: Condition, quorum: Quorum, receiver: Design | None, *, excluded: Collection[str] = ()
) -> Mapping[str, tuple[str, ...]]:
    """Return, by replicated VM, the connected nodes that can use its replica's disks, its own first."""
    if quorum.strongest is None:
        return {}
    case = standby.as_case(receiver or clusters.standby)
    connected = reach_in(case.design, standby.down).connected
    nodes = (node for node in quorum.strongest.nodes if connected[node] and node not in excluded)
    return _replica_users(case, tuple(sorted(nodes, key=natural_key)), clusters, receiver or clusters.with_replicas)


@memoize(lambda _, nodes, *__: nodes)
def _replica_users(
    case: Case, nodes: tuple[str, ...], clusters: Clusters, design: Design
) -> Mapping[str, tuple[str, ...]]:
    """Return, by replicated VM, those of the nodes that can use its replica, which is a VM of ``design``."""
    class_of = pair_classes(case).of
    by_class: dict[Hashable, tuple[str, ...]] = {}
    hosts = {}
    for vm in design.vms_by_id(vm.id for vm in clusters.copied):
        alike = vm.node, *map(class_of.__getitem__, vm.luns)
        if alike not in by_class:
            luns = tuple(map(design.lun, vm.luns))
            candidates = nodes if luns else {vm.node}.intersection(nodes)  # without a LUN, its disks are on its node
            able = [node_id for node_id in candidates if _can_use(case, luns, node_id)]
            by_class[alike] = tuple(sorted(able, key=vm.node.__ne__))
        hosts[vm.id] = by_class[alike]
    return hosts


def _can_use(case: Case, luns: Collection[LunPair], node_id: str) -> bool:
    """Whether the node reaches all the LUNs, directly or by redirected access."""
    is_direct = all(case.reaches_volume(lun, node_id) for lun in luns)
    return is_direct or case.carrier_of_volumes(luns, node_id) is not None


def failover_starts(
    clusters: Clusters,
    vm_ids: Iterable[str],
    hosts: Mapping[str, tuple[str, ...]],
    standby: Condition,
    *,
    receiver: Design | None = None,
) -> tuple[ReplicaStart, ...]:
    """Fail over the VMs that have ``hosts`` in start order, singly or in waves; each boots while the next follow."""
    design, settings = receiver or clusters.with_replicas, clusters.settings
    loads = Loads(design, ((node_id, (vm_id,)) for vm_id, node_id in standby.vms if node_id is not None))
    starts, placed = [], 0
    for vm in in_start_order(design, design.vms_by_id(vm_id for vm_id in vm_ids if hosts.get(vm_id))):
        original = clusters.design.vm(vm.id)
        able = (host for host in hosts[vm.id] if not incompatibility(clusters.design, design.node(host), original))
        with_room = (host for host in able if loads.has_room(host, needed_mib(vm)))
        node_id = choose_node_apart(design, vm, with_room, loads.vms)
        if node_id is None:
            starts.append(ReplicaStart(vm.id, None, misfit=why_off(clusters.design, original, hosts[vm.id])))
            continue
        loads.add(vm, node_id)
        placed += 1
        now_us = settings.failover_time_ms(placed) * US_PER_MS
        booted_us = now_us + start_ms(design, vm) * US_PER_MS
        starts.append(ReplicaStart(vm.id, node_id, now_us, booted_us))
    reached = _reached_us(clusters, {start.vm: start.booted_us for start in starts if start.node})
    return tuple(replace(start, reachable_us=reached.get(start.vm, 0)) for start in starts)


def load_after(design: Design, condition: Condition) -> ReplicaLoad:
    """Return the load on the link that replication last used. Its RPO is what a failover loses."""
    load = replica_load(design)
    return load if condition.backup_mbit is None else replace(load, link_mbit=condition.backup_mbit)


def protected_vms(clusters: Clusters, condition: Condition) -> frozenset[str]:
    """Return the VMs that run at the primary and whose changes reach their replica."""
    primary, standby = condition.clusters
    senders = {vm.id: node_id for vm in clusters.copied if (node_id := primary.node_of(vm.id))}
    return reaching_vms(clusters, condition.down, senders, standby)


def reaching_vms(
    clusters: Clusters, down: Down, senders: Mapping[str, str], standby: Condition, *, receiver: Design | None = None
) -> frozenset[str]:
    """Return the VMs whose node, given by ``senders``, reaches one that can write their replica."""
    design = clusters.design
    if not replica_mbit(design, down):
        return frozenset()
    if clusters.copies_volumes:
        return frozenset(senders if _arrays_reach_each_other(design, down) else ())
    network, reach = management_network(design), reach_in(design, down)
    managed = {node.id for node in design.nodes if network is None or reach.adapter_works(node, network.id)}
    quorum = count_votes(receiver or clusters.standby, standby.votes, standby.down)
    hosts = _nodes_with_replicas(clusters, standby, quorum, receiver) if quorum.active_members else {}
    partition = {node: at for at, nodes in enumerate(partitions(design, down)) for node in nodes if node in managed}

    @cache
    def is_connected(sender: str | None, receivers: tuple[str, ...]) -> bool:
        return sender in partition and any(partition.get(node_id) == partition[sender] for node_id in receivers)

    return frozenset([vm_id for vm_id, receivers in hosts.items() if is_connected(senders.get(vm_id), receivers)])


def sends_last_changes(clusters: Clusters, down: Down) -> bool:
    """Whether replicating arrays outlive the hosts, and have sent everything before the administrator has decided."""
    design = clusters.design
    if not (clusters.copies_volumes and _arrays_reach_each_other(design, down)):
        return False
    load = replace(replica_load(design), link_mbit=replica_mbit(design, down))
    return load.rpo_s * 1000 <= design.cluster.timings.manual_decision_ms


def _arrays_reach_each_other(design: Design, down: Down) -> bool:
    """Whether all arrays are up and on their site's network.

    Their replication ports are not modelled, so any switch of their site will do.
    """

    def is_online(site_id: str) -> bool:
        switches = {switch.id for switch in design.switches_in(site_id)}
        return site_id not in down.sites and not (switches and switches <= down.switches)

    return all(array.id not in down.arrays and is_online(array.site) for array in design.arrays)
