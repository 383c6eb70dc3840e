"""VM placement after a node or site fails or is drained, as input to the memory rules.

Placement comes from :mod:`designer.resilience`, which evaluates the failure matrix. Where quorum is lost, a manual
start is assumed, because the VMs must fit in that case too.
"""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from copy import replace
from itertools import chain

from msgspec import Struct

from designer.analysis.design_cache import is_same_to_rules, same_except
from designer.analysis.figures.fast_placement import FirstChoices
from designer.analysis.lookups import cluster_sites, ids
from designer.analysis.single_verdicts import verdicts_of
from designer.base.memoize import memoize
from designer.base.texts import Message, msg_n
from designer.infrastructure.topology.down import Down
from designer.infrastructure.two_clusters.clusters import each_cluster
from designer.model.design import Design
from designer.model.health import down_nodes, paused_nodes
from designer.model.node import Node
from designer.model.tiers import is_from_backup
from designer.model.workload import VirtualMachine
from designer.resilience.cluster.admission import (
    Loads,
    held_mib,
    in_start_order,
    unfit_vms,
)
from designer.resilience.cluster.condition import at_start, case_of_loss
from designer.resilience.cluster.failover_kind import FailoverOption
from designer.resilience.cluster.fault_syntax import Instant, Loss, LossKind
from designer.resilience.cluster.host_fit import Misfit, possible_hosts, why_off
from designer.resilience.failover.options import options
from designer.resilience.failover.placement import choose_option
from designer.resilience.failover.preemption import displaceable_vms


class Placement(Struct, frozen=True):
    """The VMs by surviving node, in order, and the unplaced VMs. ``lost`` is None in normal operation.

    ``from_backup`` are the VMs of a lost site that need not survive it. They are in neither list, even if they restart.
    ``displaced`` are the VMs that are saved to make room for those of higher priority.
    """

    lost: str | None
    loads: tuple[tuple[Node, tuple[VirtualMachine, ...]], ...]
    left_out: tuple[VirtualMachine, ...]
    from_backup: frozenset[str] = frozenset()
    displaced: frozenset[str] = frozenset()

    @property
    def survivors(self) -> tuple[Node, ...]:
        """The surviving nodes, in design order."""
        return tuple(node for node, _ in self.loads)


def site_loss_ids(design: Design) -> set[str]:
    """Return the ids under which ``losses`` has the loss of each site. A site with one node is lost as that node."""
    loss_ids = set()
    for site in design.sites:
        nodes = design.nodes_in(site.id)
        loss_ids.add(nodes[0].id if len(nodes) == 1 else site.id)
    return loss_ids


def losses(design: Design) -> Iterator[tuple[str, tuple[Node, ...], Instant]]:
    """Yield the id, survivors (never empty) and event for each node, then for each site with several nodes."""
    for node in design.nodes:
        rest = tuple(other for other in design.nodes if other is not node)
        if rest:
            yield node.id, rest, (Loss(LossKind.NODE, node.id),)
    for site in cluster_sites(design):
        rest = tuple(node for node in design.nodes if node.site != site.id)
        if rest and len(rest) < len(design.nodes) - 1:
            yield site.id, rest, (Loss(LossKind.SITE, site.id),)


def backup_vms_of(design: Design, lost: str) -> frozenset[str]:
    """Return the VMs that need not survive this loss: of a site, or of the production cluster's only node."""
    if not design.cluster.requirements.tiers:
        return frozenset()
    nodes = (lost,) if each_cluster(design)[0].node_ids == {lost} else ids(design.nodes_in(lost))
    return frozenset(vm.id for node_id in nodes for vm in design.vms_on(node_id) if is_from_backup(design, vm))


def stranded_vms(design: Design, placement: Placement) -> tuple[VirtualMachine, ...]:
    """Return the VMs of one cluster that should survive this loss, but cannot use their storage after it.

    The placement leaves them out. They need memory as well once they have a copy at the other site.
    """
    if placement.lost is None or design.replica is not None:
        return ()
    counted_count = sum(len(load) for _, load in placement.loads) + len(placement.left_out)
    if counted_count == len(design.vms):
        return ()
    counted = {vm.id for _, load in placement.loads for vm in load}
    counted.update(ids(placement.left_out), ids(settled(design).left_out), placement.from_backup)
    return tuple(vm for vm in design.vms if vm.id not in counted and not vm.kept_local)


def not_counted_text(design: Design, lost: str | None) -> Message | None:
    if not (count := len(backup_vms_of(design, lost or ""))):
        return None
    return msg_n(
        "This excludes {n} VM that is restored from backup.",
        "This excludes {n} VMs that are restored from backup.",
        count,
    )


@memoize(same=is_same_to_rules)
def settled(design: Design) -> Placement:
    """Return the initial placement: each VM on its designed node, or left out if it does not fit there."""
    unfit = unfit_vms(design)
    loads = tuple((node, tuple(vm for vm in design.vms_on(node.id) if vm.id not in unfit)) for node in design.nodes)
    return Placement(None, loads, tuple(vm for vm in design.vms if vm.id in unfit))


def left_out_for(design: Design, placement: Placement, misfit: Misfit) -> tuple[VirtualMachine, ...]:
    """Return the VMs that stay off for this reason; after a failure, only those that ran before it."""
    if placement.lost is None:
        return tuple(vm for vm in placement.left_out if why_off(design, vm, (vm.node,)) is misfit)
    first_of, unfit, survivors = design.classes.vms.of, unfit_vms(design), frozenset(ids(placement.survivors))
    firsts = design.vms_by_id({first_of[vm.id] for vm in placement.left_out})
    reasons = {vm.id: why_off(design, vm, survivors.intersection(ids(possible_hosts(design, vm)))) for vm in firsts}
    return tuple(vm for vm in placement.left_out if vm.id not in unfit and reasons[first_of[vm.id]] is misfit)


@memoize(same=is_same_to_rules)
def after_losses(design: Design) -> tuple[Placement, ...]:
    """Return the failure matrix's placement after each planned failure; a cold start needs startup memory.

    VMs that lose their storage are in neither list, because memory is not why they stay off.
    """
    return _placements(design, _after_losses(design))


def distinct_loads(design: Design) -> tuple[tuple[Node, tuple[VirtualMachine, ...]], ...]:
    """Return the distinct (node, VMs) combinations before and after the planned failures."""
    loads = dict.fromkeys(
        chain(_initial_loads(design).items(), *(placement.loads for placement in _after_losses(design)))
    )
    return tuple((design.node(node_id), design.vms_by_id(vm_ids)) for node_id, vm_ids in loads)


def after_site_loss(design: Design, site_id: str) -> Placement:
    """Return the failure matrix's placement after a site failure, for a site of any size."""
    rest = tuple(node for node in design.nodes if node.site != site_id)
    return _placements(design, (_place_after(design, site_id, rest, (Loss(LossKind.SITE, site_id),)),))[0]


def after_drains(design: Design) -> tuple[Placement, ...]:
    """Return the placement after draining each node and site; live migration needs a VM's assigned memory."""
    return _placements(design, _after_drains(design))


_CAPACITY_FIELDS = ("memory", "memory_mib", "reserve_mib", "sockets", "cores_per_socket", "threads_per_core", "vcpus")
PLACEMENT_NEUTRAL_FIELDS = (
    "name",
    "sort_name",
    "place",
    "owned",
    "dirty_mib_s",
    "hot_set_mib",
    "migration_networks",
    "guest_os",
    "address",
    "service",
    "service_kind",
    "service_role",
    "time_sensitive",
    "edition",
    "cpu_vendor",
    "cpu_family",
    "hbas",
    "hba_rate_mbit",
    "virtual_switch",
    "processor_compatibility",
    "model",
    "usable_gib",
    "planned_gib",
    "drive_kind",
    "storage_processors",
    "write_intent_log",
    "licences",
    "disk_type",
    "write_mib_s",
    "peak_write_mib_s",
    "rate_mbit",
    "rtt_us",
    "distance_km",
    "round_trips",
    "safety_percent",
    "utilisation_percent",
    "compression",
    "firewalled",
    "open_ports",
)
"""Element fields that do not affect placement; a test verifies each of them."""


class _PlacementIds(Struct, frozen=True):
    """A placement stored as ids, so that it stays valid across unrelated edits."""

    lost: str
    loads: tuple[tuple[str, tuple[str, ...]], ...]
    left_out: tuple[str, ...]
    displaced: frozenset[str] = frozenset()


def _placements(design: Design, by_ids: tuple[_PlacementIds, ...]) -> tuple[Placement, ...]:
    loads = {vms: design.vms_by_id(vms) for vms in {vms for placement in by_ids for _, vms in placement.loads}}
    nodes = {node.id: node for node in design.nodes}
    placements = []
    for placement in by_ids:
        node_loads = tuple((nodes[node], loads[vms]) for node, vms in placement.loads)
        left_out = design.vms_by_id(placement.left_out)
        from_backup = backup_vms_of(design, placement.lost)
        placements.append(Placement(placement.lost, node_loads, left_out, from_backup, placement.displaced))
    return tuple(placements)


@memoize(same=same_except(*PLACEMENT_NEUTRAL_FIELDS))
def _after_losses(design: Design) -> tuple[_PlacementIds, ...]:
    start, placements = _initial_loads(design), []
    for lost, rest, instant in losses(design):
        loads = tuple((node.id, start[node.id]) for node in rest)
        # If no VM has to move, quorum does not affect memory usage.
        all_stay = sum(len(load) for _, load in loads) == len(design.vms)
        placements.append(_PlacementIds(lost, loads, ()) if all_stay else _place_after(design, lost, rest, instant))
    return tuple(placements)


def _place_after(design: Design, lost: str, rest: tuple[Node, ...], instant: Instant) -> _PlacementIds:
    """Read the places from the evaluator's verdict. With two clusters, that includes the failover to the replicas."""
    verdict, running = verdicts_of(design)(instant), defaultdict[str, list[str]](list)
    places = verdict.after.vms if design.replica else ((vm.vm, vm.node) for vm in verdict.vms if vm.started)
    for vm_id, node_id in places:
        running[node_id or ""].append(vm_id)
    off = verdict.not_started
    if not design.replica:
        off = ids(in_start_order(design, design.vms_by_id(off)))
    placement = _of_places(design, lost, rest, ({key: tuple(vm_ids) for key, vm_ids in running.items()}, off))
    if off and displaceable_vms(design):
        return replace(placement, displaced=frozenset(vm.vm for vm in verdict.vms if vm.displaced))
    return placement


_Places = tuple[Mapping[str, tuple[str, ...]], tuple[str, ...]]
"""The ids of the running VMs by node, in design order, and of the VMs that fit on no node."""


def _of_places(design: Design, lost: str, rest: tuple[Node, ...], places: _Places) -> _PlacementIds:
    running, off = places
    if spared := backup_vms_of(design, lost):
        running = {node_id: tuple(key for key in vm_ids if key not in spared) for node_id, vm_ids in running.items()}
        off = tuple(key for key in off if key not in spared)
    return _PlacementIds(lost, tuple((node.id, running.get(node.id, ())) for node in rest), off)


def _initial_loads(design: Design) -> dict[str, tuple[str, ...]]:
    return {node.id: ids(load) for node, load in settled(design).loads}


@memoize(same=same_except(*PLACEMENT_NEUTRAL_FIELDS, *_CAPACITY_FIELDS))
def _targets(reduced: Design) -> dict[str, tuple[FailoverOption, ...]]:
    """Return each representative VM's target nodes in order, with nothing failed and whatever their capacity."""
    case, node_ids = case_of_loss(reduced, at_start(reduced, ignores_sizes=True), Down()), ids(reduced.nodes)
    return {vm.id: options(case, vm, node_ids) for vm in reduced.vms}


def _after_drains(design: Design) -> tuple[_PlacementIds, ...]:
    held, reduced = held_mib(design), design.reduced
    brought = {vm.id: max(vm.memory.startup_mib, held[vm.id]) + vm.memory.overhead_mib for vm in design.vms}
    ways, choices = _targets(reduced), FirstChoices(design, lambda vm: brought[vm.id])
    homes, placements = {vm.id: vm.node for vm in reduced.vms}, []
    for lost, rest, _ in losses(design):
        left = frozenset(ids(rest))
        accepting = left - down_nodes(design) - paused_nodes(design)
        leaving = [first for first, home in homes.items() if home not in left]
        away = {first: [way for way in ways[first] if way.node in accepting] for first in leaving}
        running = None
        if all(away.values()) and not settled(design).left_out:
            running = choices.granted(homes | {first: open_ways[0].node for first, open_ways in away.items()})
        places = _drained(design, away, brought) if running is None else (running, ())
        placements.append(_of_places(design, lost, rest, places))
    return tuple(placements)


def _drained(design: Design, away: Mapping[str, Sequence[FailoverOption]], brought: Mapping[str, int]) -> _Places:
    """Migrate the VMs of the classes in ``away`` one at a time; ``brought`` is the MiB that each needs."""
    first_of, refused = design.classes.vms.of, list(ids(settled(design).left_out))
    loads = Loads(design, _initial_loads(design).items())
    leaving = {vm_id for vm_id, first in first_of.items() if first in away and design.group_of(vm_id)}
    leaving -= unfit_vms(design)
    for vm in in_start_order(design, design.vms_by_id(leaving)):
        way = choose_option(design, vm, (away[first_of[vm.id]],), loads, mib=brought[vm.id])
        if way is None:
            refused.append(vm.id)
        else:
            loads.add(vm, way.node)
    rank = {vm_id: place for place, vm_id in enumerate(first_of)}.__getitem__
    return {node_id: tuple(sorted(vm_ids, key=rank)) for node_id, vm_ids in loads.vms.items()}, tuple(refused)
