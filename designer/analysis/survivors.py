"""Who carries which VMs when a node or a site is lost, or is emptied by hand: the placements that memory rules look at.

Where VMs go is asked of :mod:`designer.resilience`, the evaluator of the failure matrix; what has no quorum is taken as
started by a person, because the machines must fit in any case.
"""

from collections.abc import Iterator, Mapping, Sequence
from functools import cached_property
from itertools import chain

from designer.analysis.once import once, once_ignoring
from designer.analysis.places import cluster_sites, ids, specimens_of
from designer.analysis.rule import MEMORY
from designer.base.record import record
from designer.base.sameness import kept_for_same
from designer.model.design import Design
from designer.model.node import Node
from designer.model.workload import VirtualMachine
from designer.resilience.admission import Loads, held_at_least_mib, held_mib, in_start_order, needed_mib
from designer.resilience.bonds import bonds_in
from designer.resilience.condition import Case, at_start, case_of_loss
from designer.resilience.effort import Option
from designer.resilience.options import options
from designer.resilience.starts import Prospect, going_on, placed, taken
from designer.resilience.targets import Instant, Loss, LossKind
from designer.resilience.verdict import prospects, struck
from designer.resilience.votes import Quorum
from designer.topology.down import Down


@record
class Placement:
    """The VMs by surviving node, in order, and those that found no place. ``lost`` is None for the settled cluster."""

    lost: str | None
    loads: tuple[tuple[Node, tuple[VirtualMachine, ...]], ...]
    left_out: tuple[VirtualMachine, ...]

    @property
    def survivors(self) -> tuple[Node, ...]:
        """The nodes that are left, in the design's order."""
        return tuple(node for node, _ in self.loads)


def losses(design: Design) -> Iterator[tuple[str, tuple[Node, ...], Instant]]:
    """Each single node, then each site of several nodes: its id, the nodes that are left (never none), the event."""
    for node in design.nodes:
        rest = tuple(other for other in design.nodes if other is not node)
        if rest:
            yield node.id, rest, (Loss(LossKind.NODE, node.id),)
    for site in cluster_sites(design):
        rest = tuple(node for node in design.nodes if node.site != site.id)
        if rest and len(rest) < len(design.nodes) - 1:
            yield site.id, rest, (Loss(LossKind.SITE, site.id),)


@once
def settled(design: Design) -> Placement:
    """The cluster as it starts: VMs where the design puts them, left out where they do not even fit there."""
    loads = tuple((node, _fitting(node, design.vms_on(node.id))) for node in design.nodes)
    if sum(len(load) for _, load in loads) == len(design.vms):
        return Placement(None, loads, ())
    running = {vm.id for _, load in loads for vm in load}
    return Placement(None, loads, tuple(vm for vm in design.vms if vm.id not in running))


@kept_for_same
def _fitting(node: Node, vms: Sequence[VirtualMachine]) -> tuple[VirtualMachine, ...]:
    """Those of the VMs that fit beside the earlier ones at their floor (formulas A and A')."""
    left, fitting = node.available_mib, []
    for vm in vms:
        if needed_mib(vm) <= left:
            fitting.append(vm)
            left -= held_at_least_mib((vm,), node.os)
    return tuple(fitting)


@once
def after_losses(design: Design) -> tuple[Placement, ...]:
    """The placement after each planned loss, as the failure matrix has it; a cold start needs the startup memory.

    VMs that an event leaves without storage are in no list: memory is not what keeps them off.
    """
    return _placements(design, _after_losses(design))


@once
def distinct_loads(design: Design) -> tuple[tuple[Node, tuple[VirtualMachine, ...]], ...]:
    """Each node with each load that it has before or after a planned loss, once: most losses leave it as it was."""
    start = ((node.id, ids(load)) for node, load in settled(design).loads)
    loads = dict.fromkeys(chain(start, *(found.loads for found in _after_losses(design))))
    return tuple((design.node(node_id), design.vms_by_id(vm_ids)) for node_id, vm_ids in loads)


def after_site_loss(design: Design, site_id: str) -> Placement:
    """The placement after the loss of a site, however many nodes it has, as the failure matrix has it."""
    rest = tuple(node for node in design.nodes if node.site != site_id)
    return _placements(design, (_found(design, site_id, rest, (Loss(LossKind.SITE, site_id),)),))[0]


@once
def after_drains(design: Design) -> tuple[Placement, ...]:
    """The placement when each of the same nodes and sites is emptied by live migration: VMs bring what they hold."""
    return _placements(design, _after_drains(design))


DESCRIPTIVE = (
    "name",
    "place",
    "cost",
    "cost_per_year",
    "vcpus",
    "dirty_mib_s",
    "hot_set_mib",
    "migration_networks",
    "guest_os",
    "address",
    "service",
    "service_role",
    "time_sensitive",
    "edition",
    "cpu_vendor",
    "cpu_family",
    "sockets",
    "cores_per_socket",
    "threads_per_core",
    "hbas",
    "hba_rate_mbit",
    "virtual_switch",
    "processor_compatibility",
    "model",
    "usable_gib",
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
    "growth_percent",
    "safety_percent",
    "utilisation_percent",
    "compression",
    "firewalled",
    "open_ports",
)
"""Fields of elements that decide nothing about who runs where; a test changes each of them and looks."""


@record
class _Found:
    """A placement in ids, so that it outlives edits that do not concern it."""

    lost: str
    loads: tuple[tuple[str, tuple[str, ...]], ...]
    left_out: tuple[str, ...]


def _placements(design: Design, found: tuple[_Found, ...]) -> tuple[Placement, ...]:
    loads = {vms: design.vms_by_id(vms) for vms in {vms for one in found for _, vms in one.loads}}
    nodes = {node.id: node for node in design.nodes}
    return tuple(
        Placement(
            one.lost,
            tuple((nodes[node], loads[vms]) for node, vms in one.loads),
            design.vms_by_id(one.left_out),
        )
        for one in found
    )


@once_ignoring(*DESCRIPTIVE)
def _after_losses(design: Design) -> tuple[_Found, ...]:
    start = {node.id: ids(load) for node, load in settled(design).loads}
    found = []
    for lost, rest, instant in losses(design):
        loads = tuple((node.id, start[node.id]) for node in rest)
        # Where nobody has to move, whether the cluster keeps its quorum is no question of memory.
        all_stay = sum(len(load) for _, load in loads) == len(design.vms)
        found.append(_Found(lost, loads, ()) if all_stay else _found(design, lost, rest, instant))
    return tuple(found)


def _found(design: Design, lost: str, rest: tuple[Node, ...], instant: Instant) -> _Found:
    known = _known(design)
    if lost not in known:
        makes = specimens_of(design)
        ahead, has_quorum = _outlook(makes.design).after(instant, makes.counts)
        running, off = placed(design, makes.of, ahead, bonds=_bonds(design), has_quorum=has_quorum)
        rank = _ranks(design).__getitem__
        loads = tuple((node.id, tuple(sorted(running.get(node.id, ()), key=rank))) for node in rest)
        known[lost] = _Found(lost, loads, off)
    return known[lost]


@once_ignoring(*DESCRIPTIVE)
def _known(_design: Design) -> dict[str, _Found]:
    """Filled as losses are asked about."""
    return {}


_bonds = once(bonds_in)


@once
def _ranks(design: Design) -> dict[str, int]:
    return {vm.id: rank for rank, vm in enumerate(design.vms)}


class _Outlook:
    """Where the specimens of a design could go whatever memory there is, and however many each stands for."""

    def __init__(self, design: Design) -> None:
        self._design = design
        self._start = at_start(design)
        self._struck: dict[Instant, tuple[Case, Quorum]] = {}
        self._prospects: dict[tuple[Instant, tuple[str, ...]], dict[str, Prospect]] = {}

    def after(self, instant: Instant, counts: Mapping[str, int]) -> tuple[Mapping[str, Prospect], bool]:
        """The prospect of each after a loss, by its id, and whether the cluster keeps its quorum."""
        if instant not in self._struck:
            self._struck[instant] = struck(self._design, self._start, instant)
        case, quorum = self._struck[instant]
        nodes = going_on(case, quorum, counts)
        if (instant, nodes) not in self._prospects:
            self._prospects[instant, nodes] = prospects(case, quorum, nodes)
        return self._prospects[instant, nodes], bool(quorum.winners)

    @cached_property
    def unharmed(self) -> Mapping[str, tuple[Option, ...]]:
        """Where each could go while nothing is lost, in order."""
        case = case_of_loss(self._design, self._start, Down())
        return {vm.id: options(case, vm, ids(self._design.nodes)) for vm in self._design.vms}


@once_ignoring(*DESCRIPTIVE, *MEMORY)
def _outlook(specimens: Design) -> _Outlook:
    return _Outlook(specimens)


@once_ignoring(*DESCRIPTIVE)
def _after_drains(design: Design) -> tuple[_Found, ...]:
    makes, start, held = specimens_of(design), settled(design), held_mib(design)
    ways, running = _outlook(makes.design).unharmed, {node.id: ids(load) for node, load in start.loads}
    order = in_start_order(design, (vm for vm in design.vms if design.group_of(vm.id) is not None))
    homes = [(vm.node, vm, max(vm.memory.startup_mib, held[vm.id]) + vm.memory.overhead_mib) for vm in order]

    def drained(lost: str, rest: tuple[str, ...]) -> _Found:
        loads, emptied = Loads(design, running.items()), design.node_ids.difference(rest)
        left_out = [vm.id for vm in start.left_out if vm.node not in emptied]
        leaving = [vm.id for vm in makes.design.vms if vm.node in emptied]
        away = {vm_id: ([one for one in ways[vm_id] if one.node not in emptied],) for vm_id in leaving}
        for _, vm, brought in [one for one in homes if one[0] in emptied] if leaving else ():
            way = taken(design, vm, away[makes.of[vm.id]], loads, mib=brought)
            if way is None:
                left_out.append(vm.id)
            else:
                loads.add(vm, way.node)
        return _Found(lost, tuple((node_id, tuple(loads.vms[node_id])) for node_id in rest), tuple(left_out))

    return tuple(drained(lost, ids(rest)) for lost, rest, _ in losses(design))
