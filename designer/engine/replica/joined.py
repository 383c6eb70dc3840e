"""Two clusters on one clock: each has its own plan and state, and their steps are narrated over the whole design."""

from bisect import bisect_left
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from contextlib import contextmanager
from copy import copy
from dataclasses import dataclass
from heapq import heapify, heappop, heappush
from itertools import chain, count
from operator import attrgetter
from typing import Any, cast

from msgspec.structs import replace

from designer.base.errors import SimulationRefused
from designer.base.texts import msg
from designer.engine.kernel.compile import Plan, compile_design
from designer.engine.kernel.copying import with_own_collections
from designer.engine.kernel.event_context import EventContext, Narration, ScheduledEvent
from designer.engine.kernel.event_queue import EventQueue
from designer.engine.kernel.safety import Violation, violations
from designer.engine.kernel.state import (
    CLUSTER,
    REPLICA,
    STANDBY_CLUSTER,
    ClusterState,
    Degraded,
    NodeState,
    NodeStatus,
    PartState,
    Phase,
    Procedure,
    ProcedureKind,
    QuorumState,
    ReplicaState,
    ReplicaStatus,
    ResourceState,
    ResourceStatus,
    VmCondition,
    VmState,
)
from designer.engine.kernel.step_kind import StepKind
from designer.engine.kernel.timeline import Step
from designer.engine.kernel.tracking.differences import GroupIndex, changed_places
from designer.engine.kernel.tracking.rope import spliced
from designer.engine.narration.replica import TO_PRIMARY, TO_STANDBY, Direction
from designer.infrastructure.two_clusters.clusters import Clusters, clusters_of, is_single_host
from designer.model.design import Design
from designer.resilience.cluster.fault_syntax import LossKind
from designer.resilience.network.link_quality import NO_DEGRADATION, Quality

Story = Iterator[int]
"""Something that takes time. It acts, and yields the microseconds until it goes on."""

_STANDBY_SERIALS = 1_000_000_000
"""The standby numbers its procedures from here, so that a serial number names one procedure of the run."""
_OF_THE_SCENARIO = frozenset({StepKind.FAULT, StepKind.REPAIR})
_NORMAL = frozenset({ReplicaStatus.REPLICATING, ReplicaStatus.REVERSED})


@dataclass(eq=False)
class Side:
    """One cluster in a run. ``subject`` names it in the joined steps."""

    plan: Plan
    state: ClusterState
    subject: str

    def vm(self, vm_id: str) -> VmState:
        return self.state.vms[self.plan.vm_index[vm_id]]

    @property
    def direction(self) -> Direction:
        """The direction in which this cluster's VMs replicate and fail over."""
        return TO_STANDBY if self.subject == CLUSTER else TO_PRIMARY

    @property
    def site_name(self) -> str:
        design = self.plan.design
        return design.name_of(design.nodes[0].site)

    @property
    def running_nodes(self) -> tuple[str, ...]:
        return tuple(node.id for node in self.state.nodes if node.condition is not NodeStatus.DOWN)

    @property
    def counts_votes(self) -> bool:
        """Whether there is a cluster to speak of: a single host has none, and neither has a site without nodes."""
        return not is_single_host(self.plan.design) and bool(self.running_nodes)

    @property
    def work(self) -> Iterator[Procedure]:
        """The procedures but for a pool's repair, which goes on in the background and holds nothing up."""
        return (task for task in self.state.procedures if task.kind is not ProcedureKind.POOL_REPAIR)

    @property
    def procedures(self) -> Sequence[Procedure]:
        """The procedures as the joined state lists them: a regroup names its cluster, and a single host has none."""
        if self.plan.procedures.of(self.state, CLUSTER) is None:
            return self.state.procedures
        return tuple(
            replace(procedure, subject=self.subject) if procedure.subject == CLUSTER else procedure
            for procedure in self.state.procedures
            if procedure.subject != CLUSTER or self.counts_votes
        )

    @property
    def quorum(self) -> QuorumState:
        if self.counts_votes:
            return self.state.quorum
        nodes = self.running_nodes
        partitions = (nodes,) if nodes else ()
        return replace(
            self.state.quorum, active_members=nodes, partitions=partitions, votes_held=len(nodes), settled=True
        )


def replication_in(state: ClusterState) -> ReplicaState:
    """Return the part that every joined state has."""
    assert state.replica is not None
    return state.replica


def is_at_standby(clusters: Clusters, element_id: str) -> bool:
    """Whether an element is the standby cluster's in the design. A third site and the witness are the primary's."""
    standby = clusters.standby
    is_only_there = element_id in standby.by_id and element_id not in clusters.primary.by_id
    return is_only_there or element_id == standby.nodes[0].site


class _Collection:
    """One collection of the joined state, in design order. It follows only the parts that change."""

    def __init__(self, run: JoinedRun, name: str, key: str, ids: Iterable[str]) -> None:
        self._run, self._read, self._key = run, attrgetter(name), attrgetter(key)
        self._seen: dict[Side, Sequence[object]] = {side: (None,) * len(self._read(side.state)) for side in run.sides}
        self._rank_by_id = {element_id: rank for rank, element_id in enumerate(ids)}
        self._ranks: list[int] = []
        self._joined: Sequence[object] = ()

    def branch(self, run: JoinedRun) -> _Collection:
        twin: _Collection = with_own_collections(self)
        twin._run, twin._seen = run, dict(zip(run.sides, self._seen.values(), strict=True))
        return twin

    def joined(self) -> Sequence[Any]:
        for side, seen in self._seen.items():
            if (parts := self._read(side.state)) is not seen:
                for part in map(parts.__getitem__, changed_places(seen, parts)):
                    if (key := self._key(part)) in self._rank_by_id and self._run.side_of(key) is side:
                        self._put(self._rank_by_id[key], part)
                self._seen[side] = parts
        return self._joined

    def _put(self, rank: int, part: object) -> None:
        place = bisect_left(self._ranks, rank)
        replaced = self._ranks[place : place + 1].count(rank)
        self._ranks[place : place + replaced] = (rank,)
        self._joined = spliced(self._joined, place, replaced, part)


class JoinedRun:
    """The mutable state of one run. ``failed_over`` names the VMs whose copy at the standby is the one that counts.

    ``replicated`` numbers the replicated VMs in design order.
    """

    def __init__(self, design: Design, begins_at_min: int) -> None:
        self.design, self.clusters, self.plan = design, clusters_of(design), Plan(design)
        self.primary, self.standby = self.sides = _sides(self.clusters, begins_at_min)
        self.failed_over: set[str] = set()
        self.replicated = replicated = {vm.id: rank for rank, vm in enumerate(self.clusters.replicated)}
        self._by_being_down: GroupIndex[VmState] = GroupIndex(lambda vm: vm.id in replicated and _is_down(vm))
        self._at_standby = {key for key in self.clusters.standby.by_id if is_at_standby(self.clusters, key)}
        self.replication = ReplicaState(self.standby.quorum, self.standby.state.witness)
        self.transfer: tuple[Procedure, ...] = ()
        self.initial_copy: tuple[Procedure, ...] = ()
        self.sites = tuple(PartState(site.id) for site in design.sites)
        self.links = tuple(PartState(link.id) for link in design.links())
        self.qualities: dict[str, Quality] = {}
        self.agenda = EventQueue()
        self.side_of_entry: dict[int, Side] = {}
        self._stories: list[tuple[int, int, Story, int | None]] = []
        """A heap by time and order. Each story keeps the action that began it."""
        self.action: int | None = None
        """The index of the action from which the present event or story follows."""
        self.is_witness_following = False
        """Whether the witness goes down only with its host, so that no step may call it a failure of the scenario."""
        self._timers: set[Story] = set()
        self.now_us = 0
        self.steps: list[Step] = []
        self.violations: list[Violation] = []
        self.next_n = 1
        """The kernel's number for the next step. Steps that are left out have one too."""
        self._numbers: dict[int | None, int | None] = {None: None}
        self._causes: dict[str, int] = {}
        self._order = count()
        self._parts: dict[str, tuple[tuple[object, ...], object]] = {}
        self._collections = {
            name: _Collection(self, name, key, (element.id for element in elements))
            for name, key, elements in (
                ("arrays", "id", design.arrays),
                ("fabrics", "site", design.sites),
                ("pairs", "id", design.luns),
                ("writes", "pair", design.luns),
                ("groups", "vm", design.vms),
                ("vms", "id", design.vms),
            )
        }

    def branch(self) -> JoinedRun:
        """Return a copy of a settled run. The owners of its timers must then replace them with their own."""
        assert not self.has_story_at_work
        twin: JoinedRun = with_own_collections(self)
        twin.primary, twin.standby = twin.sides = copy(self.primary), copy(self.standby)
        twin.agenda = with_own_collections(self.agenda)
        twin.side_of_entry = {sequence: twin.same_side(side) for sequence, side in self.side_of_entry.items()}
        twin._collections = {name: parts.branch(twin) for name, parts in self._collections.items()}
        return twin

    def same_side(self, side: Side) -> Side:
        """Return this run's cluster for one of the run that it has branched from."""
        return self.primary if side.subject == self.primary.subject else self.standby

    def replace_timers(self, replacement: Callable[[Story], Story]) -> None:
        own = {timer: replacement(timer) for timer in self._timers}
        self._stories = [(time_us, order, own[timer], action) for time_us, order, timer, action in self._stories]
        self._timers = set(own.values())

    def side_of(self, element_id: str) -> Side:
        """Return the cluster that has an element, or that runs a VM."""
        return self.standby if element_id in self._at_standby or element_id in self.failed_over else self.primary

    def other(self, side: Side) -> Side:
        return self.standby if side is self.primary else self.primary

    def vm(self, vm_id: str) -> VmState:
        """Return the copy that counts."""
        return self.side_of(vm_id).vm(vm_id)

    def in_order(self, vm_ids: Iterable[str]) -> tuple[str, ...]:
        """Return replicated VMs in design order."""
        return tuple(sorted(vm_ids, key=self.replicated.__getitem__))

    def begin(self, story: Story, delay_us: int = 0, *, is_timer: bool = False) -> None:
        """Go on with a story after the delay. The clusters can settle while a timer runs."""
        heappush(self._stories, (self.now_us + delay_us, next(self._order), story, self.action))
        if is_timer:
            self._timers.add(story)

    def start(self, story: Story) -> None:
        """Play the first part of a story at once."""
        if (delay_us := next(story, None)) is not None:
            self.begin(story, delay_us)

    def cancel(self, stories: Collection[Story]) -> None:
        self._stories = [entry for entry in self._stories if entry[2] not in stories]
        heapify(self._stories)
        self._timers.difference_update(stories)

    def continue_story(self) -> None:
        self.now_us, _, story, self.action = heappop(self._stories)
        self._timers.discard(story)
        self.start(story)

    @property
    def next_story_us(self) -> int | None:
        return self._stories[0][0] if self._stories else None

    @property
    def has_story_at_work(self) -> bool:
        return len(self._stories) > len(self._timers)

    def forget_moves(self) -> None:
        """Begin an action that follows from no earlier step."""
        self._causes = {}
        for side in self.sides:
            if side.state.moved:
                side.state = replace(side.state, moved=())

    @contextmanager
    def acting(self, side: Side) -> Iterator[EventContext]:
        """Change one cluster as the kernel does. A step follows from the last about its VM, or about replication."""
        context = EventContext(side.plan, side.state, now_us=self.now_us, next_n=self.next_n, cause=None)
        context.action = self.action
        yield context
        causes, steps = self._causes, context.steps
        caused = tuple(replace(step, cause=causes.get(step.subject, causes.get(REPLICA))) for step in steps)
        causes |= {step.subject: step.n for step in steps}
        self.take(side, context.state, caused, tuple(context.calls))

    def narrate(
        self, narration: Narration, phase: Phase, *, subject: str = REPLICA, duration_us: int = 0, failed: str = "down"
    ) -> None:
        """Record a step that belongs to neither cluster. ``failed`` is the state between a fault and its repair."""
        before = self.steps[-1].state.replica if self.steps else None
        old, new = before.status if before else ReplicaStatus.REPLICATING, self._replica().status
        changes = {StepKind.FAULT: ("up", failed), StepKind.REPAIR: (failed, "up")}
        was, now = changes.get(narration.kind, (old.value, new.value))
        with self.acting(self.primary) as context:
            context.record(narration, phase=phase, subject=subject, before=was, after=now, duration_us=duration_us)

    def take(self, side: Side, state: ClusterState, steps: tuple[Step, ...], calls: tuple[ScheduledEvent, ...]) -> None:
        """Adopt what one cluster has done."""
        for step in steps:
            self.violations += violations(side.plan, side.state, step.state, len(self.steps) + 1)
            if step.state.sites is not side.state.sites:
                self._take_sites(side, step.state.sites)
            side.state, cause = step.state, self._numbers[step.cause]
            if self._is_left_out(side, step):
                self._numbers[step.n] = cause
                continue
            self._numbers[step.n] = n = len(self.steps) + 1
            if step.kind in _OF_THE_SCENARIO:
                self._causes, cause = {REPLICA: step.n}, None
            subject = side.subject if step.subject == CLUSTER else step.subject
            self.steps.append(replace(step, n=n, cause=cause, subject=subject, state=self.state))
        side.state = state
        self.next_n += len(steps)
        for call in calls:
            sequence = self.agenda.enter(call.time_us, call.priority, call.event, call.cause, action=call.action)
            self.side_of_entry[sequence] = side

    def _take_sites(self, side: Side, sites: Iterable[PartState]) -> None:
        own = {site.id: site for site in sites if self.side_of(site.id) is side}
        self.sites = tuple(own.get(site.id, site) for site in self.sites)

    def _is_left_out(self, side: Side, step: Step) -> bool:
        """Whether the step is about a copy that is off, about votes that nobody counts, or is recorded already."""
        if step.kind is StepKind.FAULT and step.subject == LossKind.WITNESS and self.is_witness_following:
            return True
        if step.kind in _OF_THE_SCENARIO:
            return side is self.standby and self._has_recorded(step.kind, step.subject)
        if step.kind in {StepKind.WAITING, StepKind.ACTION_REFUSED}:
            return False
        if any(site.id == step.subject for site in self.sites):  # a cluster also follows the site of its witness
            return self.side_of(step.subject) is not side
        if step.subject == CLUSTER:
            return step.phase in {Phase.DETECT, Phase.REGROUP, Phase.MANUAL} and not side.counts_votes
        return step.subject in side.plan.vms and self.side_of(step.subject) is not side

    def _has_recorded(self, kind: StepKind, subject: str) -> bool:
        """Whether this instant has such a step."""
        for step in reversed(self.steps):
            if step.time_us < self.now_us:
                break
            if step.kind in _OF_THE_SCENARIO and step.subject == subject:
                return step.kind is kind
        return False

    @property
    def state(self) -> ClusterState:
        """The state of the whole design. Its quorum and its witness are the primary's."""
        first, other = self.primary.state, self.standby.state
        nodes, copies = (first.nodes, other.nodes), (self.transfer, self.initial_copy)
        collections: dict[str, Any] = {name: parts.joined() for name, parts in self._collections.items()}
        return replace(
            first,
            **collections,
            nodes=self._kept("nodes", self._nodes, *nodes),
            sites=self.sites,
            links=self.links,
            quorum=self._kept("quorum", self._quorum, first.quorum, other.quorum, first.nodes, self.replication.lost),
            procedures=self._kept("work", self._procedures, first.procedures, other.procedures, *copies, *nodes),
            queue=first.queue + other.queue,
            queued_moves=first.queued_moves + other.queued_moves,
            moved=first.moved + other.moved,
            degraded=tuple(
                Degraded(link_id, quality.loss_ppm, quality.latency_us)
                for link_id, quality in self.qualities.items()
                if quality != NO_DEGRADATION
            ),
            pools_offline=first.pools_offline + other.pools_offline,
            switches_down=first.switches_down + other.switches_down,
            share_host=first.share_host or other.share_host,
            replica=self._replica(),
        )

    def _kept[Part](self, name: str, join: Callable[[], Part], *sources: object) -> Part:
        """Join a part only when its sources change, so that steps share what stays the same."""
        if name not in self._parts or self._parts[name][0] != sources:
            self._parts[name] = sources, join()
        return cast(Part, self._parts[name][1])

    def _nodes(self) -> tuple[NodeState, ...]:
        """Return the states of both clusters' nodes, in design order.

        A single host has no Cluster service that could be stopped.
        """
        nodes = {node.id: node for side in self.sides for node in side.state.nodes}
        hosts = (key for side in self.sides if not side.counts_votes for key in side.running_nodes)
        nodes |= {key: replace(nodes[key], condition=NodeStatus.UP) for key in hosts}
        return tuple(nodes[node.id] for node in self.design.nodes)

    def _procedures(self) -> Sequence[Procedure]:
        sources = list(
            filter(None, (self.transfer, self.initial_copy, self.primary.procedures, self.standby.procedures))
        )
        return sources[0] if len(sources) == 1 else tuple(chain(*sources))

    def _quorum(self) -> QuorumState:
        quorum = self.primary.quorum
        return replace(quorum, by_hand=True) if self.replication.lost or self.standby.quorum.by_hand else quorum

    def _replica(self) -> ReplicaState:
        replica, standby = self.replication, self.standby
        down_count = self._by_being_down.count(self._collections["vms"].joined(), True)
        is_idle = replica.status in _NORMAL and down_count == len(self.replicated)
        return replace(
            replica,
            standby=standby.quorum,
            standby_witness=standby.state.witness,
            status=ReplicaStatus.STOPPED if is_idle else replica.status,
            clusters=(self.primary.state, standby.state),
        )


def _is_down(vm: VmState) -> bool:
    """Whether the VM has failed, or was stopped outside a planned failover.

    A VM that is off in a planned failover still sends its last changes.
    """
    is_stopped = vm.condition is VmCondition.OFF and vm.down_since_us is not None and not vm.is_held_off
    return is_stopped or vm.condition is VmCondition.FAILED


def _sides(clusters: Clusters, begins_at_min: int) -> tuple[Side, Side]:
    """Start both clusters. The standby knows the replicas as VMs that are held off."""
    if not (clusters.primary.nodes and clusters.standby.nodes):
        reason = msg("{product} needs a server at each of the two sites.", product=clusters.settings.title)
        raise SimulationRefused("run-without-nodes", reason)
    _, alone = compile_design(clusters.standby)
    own, own_groups = {vm.id: vm for vm in alone.vms}, {group.vm: group for group in alone.groups}
    plan, state = compile_design(clusters.with_replicas, begins_at_min)
    vms = tuple(own.get(vm.id) or VmState(vm.id, vm.node, VmCondition.OFF, 0, is_held_off=True) for vm in state.vms)
    groups = tuple(
        own_groups.get(group.vm)
        or replace(group, resources=tuple(ResourceState(part.kind, ResourceStatus.OFFLINE) for part in group.resources))
        for group in state.groups
    )
    standby = replace(state, vms=vms, groups=groups, next_serial=_STANDBY_SERIALS)
    return Side(*compile_design(clusters.primary, begins_at_min), CLUSTER), Side(plan, standby, STANDBY_CLUSTER)
