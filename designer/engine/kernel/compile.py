"""Compile a design into a run's lookup tables (``Plan``) and its initial state. Layout is not read."""

import copy
from collections.abc import Hashable, Iterable
from dataclasses import dataclass
from operator import attrgetter
from typing import Any

from msgspec.structs import replace

from designer.base.errors import SimulationRefused
from designer.base.lazy import cached_property
from designer.base.memoize import memoize
from designer.base.texts import msg
from designer.base.units import US_PER_MS, US_PER_S
from designer.engine.kernel.events import Event
from designer.engine.kernel.state import (
    Access,
    ClusterState,
    FabricCondition,
    FabricState,
    GroupState,
    GroupStatus,
    NodeState,
    NodeStatus,
    PairCondition,
    PairWrites,
    PartHealth,
    PartState,
    QuorumState,
    ResourceState,
    ResourceStatus,
    VmCondition,
    VmState,
)
from designer.engine.kernel.tracking.differences import GroupIndex
from designer.engine.kernel.tracking.procedures import ProcedureIndex
from designer.engine.kernel.tracking.replicated_writes import ReplicatedWrites
from designer.engine.kernel.tracking.residents import Residents
from designer.engine.kernel.tracking.storage import StorageAnswers
from designer.infrastructure.storage.access import reachable_arrays
from designer.infrastructure.storage.failover_table import CopyAge
from designer.infrastructure.storage.kind import StorageKind
from designer.infrastructure.storage.lookup import kind_of
from designer.infrastructure.storage.pair import R2_WRITABLE, PairStatus
from designer.infrastructure.storage.volumes import pairs_at_start
from designer.infrastructure.topology.carriers import carriers_of
from designer.infrastructure.topology.down import Down
from designer.infrastructure.topology.reach import partitions
from designer.model.array import LunPair, PairState
from designer.model.design import Design
from designer.model.era import Era, EraFacts, facts
from designer.model.health import paused_nodes
from designer.model.node import Node
from designer.model.policy import Timings
from designer.model.workload import ResourceGroup, VirtualMachine
from designer.model.write_load import WriteLoad, write_load
from designer.resilience.cluster.access import redirected_through
from designer.resilience.cluster.admission import share_out, unfit_vms
from designer.resilience.cluster.condition import Case, Condition, idle_vms
from designer.resilience.cluster.shared_volumes import on_shared_volumes
from designer.resilience.cluster.storage_affinity import StorageAffinity, storage_affinity_of
from designer.resilience.cluster.votes import Quorum, Votes, count_votes, down_at_start, initial_votes
from designer.resilience.failover.dependencies import Chain, group_chain
from designer.resilience.failover.resync import backlog_kib, lun_writes_kib_s


@dataclass(eq=False)
class Plan:
    """A design with the lookup tables and caches of one run. Its answers are constant, but it suits one thread.

    ``begins_at_min`` is the time of day at which the run begins, in minutes after midnight.
    """

    design: Design
    begins_at_min: int = 0

    def __post_init__(self) -> None:
        self.procedures = ProcedureIndex()
        self.residents = Residents(self.design, self.procedures)
        self.storage = StorageAnswers(self.design, self.down)
        self.pairs_by_state: GroupIndex[PairCondition] = GroupIndex(attrgetter("state"))
        self._pairs_by_stop: GroupIndex[PairCondition] = GroupIndex(lambda pair: not pair.arrays_writable)
        self._groups_by_trouble = GroupIndex(self._is_troubled)
        self.idle_states: dict[Event, tuple[int, ClusterState]] = {}
        """The time and the state in which each kind of evaluation last found nothing to do."""
        self.answers: dict[Hashable, Any] = {}
        """What ``memoize`` has cached."""
        self._last_down: tuple[object, Down] = (None, Down())
        self._chains: dict[str, Chain] = {}

    @cached_property
    def vm_index(self) -> dict[str, int]:
        """Position of each VM in the state."""
        return {vm.id: index for index, vm in enumerate(self.design.vms)}

    @cached_property
    def group_index(self) -> dict[str, int]:
        """Position of the group of each clustered VM in the state, by the VM's id."""
        return {group.vm: index for index, group in enumerate(self.design.groups)}

    @cached_property
    def pair_index(self) -> dict[str, int]:
        """Position of each pair in the state."""
        return {pair.id: index for index, pair in enumerate(self.design.luns)}

    @cached_property
    def vms(self) -> dict[str, VirtualMachine]:
        return {vm.id: vm for vm in self.design.vms}

    @cached_property
    def nodes(self) -> dict[str, Node]:
        return {node.id: node for node in self.design.nodes}

    @cached_property
    def luns(self) -> dict[str, LunPair]:
        return {lun.id: lun for lun in self.design.luns}

    @cached_property
    def mediated(self) -> tuple[LunPair, ...]:
        """The LUNs whose arrays arbitrate when they lose contact."""
        return tuple(lun for lun in self.design.luns if self.kinds[lun.id].has_mediator)

    @cached_property
    def kinds(self) -> dict[str, StorageKind]:
        """The kind of storage of each LUN."""
        return {lun.id: kind_of(self.design, lun) for lun in self.design.luns}

    @cached_property
    def has_dynamic_memory(self) -> bool:
        return any(vm.memory.is_dynamic for vm in self.design.vms)

    @cached_property
    def has_site_pools(self) -> bool:
        return any(pool.site is not None for pool in self.design.pools)

    @cached_property
    def carriers(self) -> frozenset[str]:
        """Ids of the IP links that carry replication."""
        return frozenset(line.id for link in self.design.replication_links for line in carriers_of(self.design, link))

    @cached_property
    def write_load(self) -> WriteLoad:
        return write_load(self.design)

    @cached_property
    def replicated_writes(self) -> ReplicatedWrites:
        return ReplicatedWrites(self.design)

    @cached_property
    def vms_of_lun(self) -> dict[str, tuple[str, ...]]:
        """VM ids by the id of the LUN that stores them."""
        vms: dict[str, tuple[str, ...]] = {lun.id: () for lun in self.design.luns}
        for vm in self.design.vms:
            for lun in vm.luns:
                vms[lun] = (*vms[lun], vm.id)
        return vms

    @cached_property
    def places_on_lun(self) -> dict[str, list[int]]:
        """The positions of :attr:`vms_of_lun` in the state."""
        return {lun_id: [self.vm_index[vm_id] for vm_id in vm_ids] for lun_id, vm_ids in self.vms_of_lun.items()}

    @cached_property
    def sets(self) -> dict[str, tuple[str, ...]]:
        """The replicated LUNs of each consistency group."""
        sets_by_id: dict[str, tuple[str, ...]] = {}
        for lun in self.design.luns:
            if lun.consistency_group is not None and lun.r2 is not None:
                sets_by_id[lun.consistency_group] = (*sets_by_id.get(lun.consistency_group, ()), lun.id)
        return sets_by_id

    def together(self, lun_id: str) -> tuple[str, ...]:
        """Return the members of the LUN's consistency group, or just the LUN if it is in none."""
        return self.sets.get(self.luns[lun_id].consistency_group or "", (lun_id,))

    @cached_property
    def bonds(self) -> StorageAffinity:
        """Storage affinity: which VMs must stay on the same side of a pair."""
        return storage_affinity_of(self.design)

    @cached_property
    def shares_luns(self) -> bool:
        """Whether moving one VM can swap the roles of another VM's LUN (a shared LUN or a consistency group)."""
        return any(len(vms) > 1 or self.luns[lun].consistency_group for lun, vms in self.vms_of_lun.items())

    @cached_property
    def sole_writers(self) -> dict[str, tuple[int, int]]:
        """The position and the write rate in KiB/s of the VM of each LUN that has only one."""
        return {
            lun: (self.vm_index[vms[0]], rate_kib_s(self, self.luns[lun], vms))
            for lun, vms in self.vms_of_lun.items()
            if len(vms) == 1
        }

    @cached_property
    def era(self) -> Era:
        """The oldest Windows version among the nodes, which limits the cluster's features."""
        order = tuple(Era)
        return min((node.os for node in self.design.nodes), key=order.index)

    @cached_property
    def era_facts(self) -> EraFacts:
        return facts(self.era)

    def down(self, state: ClusterState) -> Down:
        """Return :func:`down_of` the state, without reading it again while no component changes."""
        parts = _down_inputs(state)
        if parts != self._last_down[0]:
            self._last_down = parts, down_of(state)
        return self._last_down[1]

    @memoize()
    def count(self, votes: Votes, down: Down) -> Quorum:
        """Count the votes of each partition."""
        return count_votes(self.design, votes, down)

    @memoize()
    def arrays_reached(self, down: Down, node_id: str) -> tuple[str, ...]:
        """Return the working arrays to which the node has a path."""
        return tuple(reachable_arrays(self.design, down, self.nodes[node_id]))

    @memoize()
    def nodes_reaching(self, down: Down, array_ids: tuple[str, ...]) -> frozenset[str]:
        """Return the nodes that have a path to any of these arrays."""
        wanted = set(array_ids)
        return frozenset(node_id for node_id in self.nodes if not wanted.isdisjoint(self.arrays_reached(down, node_id)))

    @property
    def timings(self) -> Timings:
        return self.design.cluster.timings

    def group(self, vm_id: str) -> ResourceGroup | None:
        index = self.group_index.get(vm_id)
        return None if index is None else self.design.groups[index]

    def chain(self, vm_id: str) -> Chain:
        """Return the resource dependency graph of a clustered VM's group."""
        chain = self._chains.get(vm_id)
        if chain is None:
            group = self.design.groups[self.group_index[vm_id]]
            chain = self._chains[vm_id] = group_chain(self.design, group)
        return chain

    @cached_property
    def with_further(self) -> frozenset[str]:
        """VMs whose groups have additional resources, and the other roles, which always have some."""
        return frozenset(group.vm for group in self.design.groups if group.further_resources or group.vm in self.roles)

    def stopped_pairs(self, state: ClusterState) -> list[PairCondition]:
        """Return the pairs of which no side is writable."""
        return self._pairs_by_stop.select(state.pairs, True)

    def troubled_groups(self, state: ClusterState) -> list[GroupState]:
        """Return the groups that have a fault, or have additional resources and are not fully online."""
        return self._groups_by_trouble.select(state.groups, True)

    def _is_troubled(self, group: GroupState) -> bool:
        return bool(group.faults) or (group.vm in self.with_further and group.status is not GroupStatus.ONLINE)

    @cached_property
    def roles(self) -> frozenset[str]:
        """Ids of the workloads that are not VMs: file servers, SQL Server instances and generic services."""
        return frozenset(vm.id for vm in self.design.vms if not vm.is_vm)

    def is_vm(self, role_id: str) -> bool:
        return role_id not in self.roles

    def start_us(self, vm_id: str) -> int:
        """Return how long a guest takes to boot, or the service of another role to start."""
        return self.vms[vm_id].starts_in_ms(self.timings.vm_boot_ms) * US_PER_MS

    @cached_property
    def returning(self) -> tuple[ResourceGroup, ...]:
        """Groups with automatic failback."""
        return tuple(group for group in self.design.groups if group.auto_failback)

    def resource_name(self, vm_id: str, key: str) -> str:
        """Return a resource's display name: its type, or its own name if it is an additional resource."""
        return self.chain(vm_id).name_of(key)

    @memoize()
    def possible_owners(self, vm_id: str) -> tuple[str, ...]:
        """Return the nodes that may own the VM's group, preferred owners first; all nodes if no list is set."""
        group = self.group(vm_id)
        every = tuple(node.id for node in self.design.nodes)
        if group is None:
            return (self.vms[vm_id].node,)
        allowed = group.hosts_among(every)
        return (
            *(node for node in group.preferred_owners if node in allowed),
            *(node for node in every if node in allowed and node not in group.preferred_owners),
        )

    def home(self, vm_id: str) -> str:
        """Return the VM's first preferred owner, or else its node in the design."""
        group = self.group(vm_id)
        return group.preferred_owners[0] if group is not None and group.preferred_owners else self.vms[vm_id].node

    def name(self, element_id: str) -> str:
        return self._names.get(element_id, element_id)

    @cached_property
    def _names(self) -> dict[str, str]:
        return {element_id: self.design.name_of(element_id) for element_id in self.design.by_id}

    @cached_property
    def on_shared_volumes(self) -> frozenset[str]:
        """The clustered VMs all of whose LUNs are Cluster Shared Volumes, which every node has mounted."""
        return frozenset(vm.id for vm in self.design.vms if on_shared_volumes(self.design, vm))


def compile_design(design: Design, begins_at_min: int = 0) -> tuple[Plan, ClusterState]:
    """Return the plan and the initial state. Raises :class:`SimulationRefused` if the cluster cannot start."""
    if not design.nodes:
        raise SimulationRefused(
            "run-without-nodes", msg("The design {design} has no servers. Add at least one.", design=design.label)
        )
    plan = Plan(design, begins_at_min)
    quorum = _initial_quorum(plan)
    if not quorum.active_members:
        raise _no_quorum_error(design, quorum)
    starts = pairs_at_start(design)
    pairs = tuple(_initial_pair(plan, lun, start) for lun, start in zip(design.luns, starts, strict=True))
    idle, unfit = idle_vms(design, quorum.active_members, starts), unfit_vms(design)
    running = {vm.id for vm in design.vms} - {*idle, *unfit}
    down = down_at_start(design)
    case = Case(design, Condition(down, Votes((), 0, quorum.active_members), starts, ()), down)
    witness_health = PartHealth.DOWN if down.witness else PartHealth.UP
    return plan, ClusterState(
        nodes=_initial_nodes(design, down, quorum),
        arrays=tuple(PartState(array.id) for array in design.arrays),
        fabrics=tuple(FabricState(site.id, FabricCondition.FULL) for site in design.sites),
        sites=tuple(PartState(site.id) for site in design.sites),
        links=tuple(PartState(link.id) for link in design.links()),
        witness=None if design.witness is None else PartState(design.witness.id, witness_health),
        quorum=quorum,
        pairs=pairs,
        writes=tuple(_initial_writes(plan, pair, running) for pair in pairs),
        groups=tuple(_initial_group(plan, group, online=group.vm in running) for group in design.groups),
        vms=tuple(_with_carrier(case, vm) for vm in _initial_vms(plan, running, unfit)),
    )


def _no_quorum_error(design: Design, quorum: QuorumState) -> SimulationRefused:
    """Explain why the cluster cannot start. The failure evaluator also reports its VMs as down in every case."""
    code = "run-without-quorum"
    if not (quorum.witness_votes or any(vote for _, vote in quorum.votes)):
        return SimulationRefused(
            code,
            msg("The design {design} has no quorum votes, so its cluster cannot start.", design=design.label),
            hint=msg("Assign votes to the servers so that the total, including the witness, is odd."),
        )
    return SimulationRefused(
        code,
        msg(
            "In the design {design} no partition has a majority even before anything fails: {held} of "
            "{need} votes needed.",
            design=design.label,
            held=quorum.votes_held,
            need=quorum.need,
        ),
        hint=msg("Connect the servers with a cluster network, or change the votes or the quorum model."),
    )


_down_inputs = attrgetter(
    "nodes",
    "arrays",
    "fabrics",
    "sites",
    "links",
    "silent",
    "witness",
    "no_swap",
    "pools_offline",
    "switches_down",
    "first",
    "mediator_down",
    "mediator_missed",
    "witness_side",
    "share_host",
    "temporary_share",
)
"""The parts of a state that :func:`down_of` reads."""


def down_of(state: ClusterState) -> Down:
    """Return the state's failed components."""
    nodes = state.nodes
    return Down(
        nodes=frozenset(node.id for node in nodes if node.condition is NodeStatus.DOWN),
        nics=frozenset((node.id, network) for node in nodes for network in node.lost_nics),
        enablers=frozenset(node.id for node in nodes if not node.enabler),
        # The network
        sites=_failed_ids(state.sites),
        links=_failed_ids(state.links).union(state.silent),
        switches=frozenset(state.switches_down),
        # Arrays, and the hosts' paths to them
        arrays=_failed_ids(state.arrays),
        fabrics=_sites_with(state.fabrics, FabricCondition.LOST),
        paths=_sites_with(state.fabrics, FabricCondition.DEGRADED),
        swaps=frozenset(state.no_swap),
        # Pools, and the nodes' drives in them
        pools=frozenset(state.pools_offline),
        drives=frozenset(node.id for node in nodes if node.lost_drive),
        unrebuilt=frozenset(node.id for node in nodes if node.unrebuilt),
        stale=frozenset(node.id for node in nodes if node.missed_us),
        maintenance=frozenset(node.id for node in nodes if node.in_maintenance),
        # The witness and the mediator
        witness=state.witness is not None and state.witness.health is PartHealth.DOWN,
        witness_side=frozenset(state.witness_side),
        share_host=state.share_host,
        temporary_share=frozenset(state.temporary_share),
        first=frozenset(state.first),
        mediator=state.mediator_down,
        mediator_missed=state.mediator_missed,
    )


def failed_in(state: ClusterState) -> Down:
    """Return :func:`down_of` the state without the sites and arrays that are only switched off, and keep their data."""
    down = down_of(state)
    off = {part.id for part in (*state.sites, *state.arrays) if part.is_switched_off}
    return copy.replace(down, sites=down.sites - off, arrays=down.arrays - off)


def _failed_ids(parts: tuple[PartState, ...]) -> frozenset[str]:
    failed = PartHealth.DOWN
    return frozenset([part.id for part in parts if part.health is failed])


def _sites_with(fabrics: tuple[FabricState, ...], condition: FabricCondition) -> frozenset[str]:
    return frozenset([fabric.site for fabric in fabrics if fabric.condition is condition])


def _initial_nodes(design: Design, down: Down, quorum: QuorumState) -> tuple[NodeState, ...]:
    paused = paused_nodes(design)
    states = []
    for node in design.nodes:
        condition = NodeStatus.UP if node.id in quorum.active_members else NodeStatus.STOPPED
        if node.id in down.nodes:
            condition = NodeStatus.DOWN
        missed_us = (0,) if node.id in down.stale else ()
        states.append(NodeState(node.id, condition, paused=node.id in paused, missed_us=missed_us))
    return tuple(states)


def _initial_quorum(plan: Plan) -> QuorumState:
    design, down = plan.design, down_at_start(plan.design)
    votes = initial_votes(design)
    counted = count_votes(design, votes, down)
    active_members = counted.active_members
    return QuorumState(
        votes=votes.nodes,
        witness_votes=votes.witness,
        need=votes.need,
        votes_held=counted.gathered,
        members=active_members,
        partitions=partitions(design, down),
        active_members=active_members,
        rivals=counted.winners,
        witness_holder=active_members[0] if active_members and counted.gathered > votes.of(active_members) else None,
    )


def _initial_pair(plan: Plan, lun: LunPair, start: PairStatus) -> PairCondition:
    """Build a pair's initial state. The R1/R2 personalities follow from its pair state and its writable side."""
    if lun.r2 is None:
        return PairCondition(lun.id, lun.state, lun.r1.array, None, Access.READ_WRITE, Access.NOT_READY, lun.r1.array)
    here = start.writable
    other = lun.other_store(here)
    stale = None if start.copy in {CopyAge.EQUAL, CopyAge.RECENT} else -lun.stale_s * US_PER_S
    by_hand = lun.state is PairState.SUSPENDED
    rw, wd = Access.READ_WRITE, Access.WRITE_DISABLED
    if start.state in R2_WRITABLE:
        return PairCondition(lun.id, start.state, other, here, wd, rw, here, start.copy, stale, by_hand)
    in_step = not plan.kinds[lun.id].has_one_source and start.state is PairState.SYNCHRONIZED
    target_access = rw if in_step or start.state is PairState.SPLIT else wd
    return PairCondition(lun.id, start.state, here, other, rw, target_access, here, start.copy, stale, by_hand)


def rate_kib_s(plan: Plan, lun: LunPair, running: Iterable[str]) -> int:
    """Return the rate at which the running VMs write to the LUN, in KiB/s."""
    return lun_writes_kib_s(plan.write_load, lun, frozenset(running))


def _initial_writes(plan: Plan, pair: PairCondition, running: Iterable[str]) -> PairWrites:
    """Build a pair's initial write counters, including the backlog of a copy that is already stale."""
    lun = plan.luns[pair.id]
    if lun.r2 is None or pair.copy in {CopyAge.EQUAL, CopyAge.NONE}:
        return PairWrites(pair.id)
    rate = rate_kib_s(plan, lun, running)
    if pair.copy is CopyAge.RECENT:
        in_transit = ((-2 * lun.cycle_s * US_PER_S, 0, rate),) if rate else ()
        return PairWrites(pair.id, last_rate_kib_s=rate, recent=in_transit)
    since = lun.stale_s * US_PER_S
    backlog = backlog_kib(lun, rate) * US_PER_S
    if not since and not backlog:
        return PairWrites(pair.id)
    behind = PairWrites(pair.id, common=-backlog, alone_since_us=-since)
    if pair.writable == lun.r1.array:
        return replace(behind, at_second=-backlog)
    return replace(behind, at_first=-backlog)


def _initial_group(plan: Plan, group: ResourceGroup, *, online: bool) -> GroupState:
    status = ResourceStatus.ONLINE if online else ResourceStatus.OFFLINE
    resources = tuple(ResourceState(key, status) for key in plan.chain(group.vm).keys)
    return GroupState(group.id, group.vm, plan.vms[group.vm].node, resources)


def _with_carrier(case: Case, state: VmState) -> VmState:
    """Name the redirecting node of a VM that runs away from its Cluster Shared Volumes from the start."""
    vm = case.design.vm(state.id)
    if state.condition is not VmCondition.RUNNING:
        return state
    return replace(state, through=redirected_through(case, vm, vm.node))


def _initial_vms(plan: Plan, running: set[str], unfit: frozenset[str]) -> tuple[VmState, ...]:
    assigned: dict[str, int] = {}
    for node in plan.design.nodes:
        here = tuple(vm for vm in plan.design.vms_on(node.id) if vm.id in running)
        assigned |= {share.vm: share.assigned_mib for share in share_out(node, here)}
    return tuple(
        VmState(vm.id, vm.node, VmCondition.RUNNING, assigned[vm.id])
        if vm.id in running
        else VmState(vm.id, vm.node, VmCondition.OFF, 0, is_held_off=vm.id in unfit)
        for vm in plan.design.vms
    )
