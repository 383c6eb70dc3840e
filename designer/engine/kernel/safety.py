"""Safety invariants checked after every step, such as no split brain and no lost acknowledged write.

A violation is a bug in the engine, never a finding about the design.
"""

from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from functools import cache
from operator import attrgetter, is_not

from msgspec import Struct

from designer.base.units import KIB_PER_MIB, MIB_PER_GIB, US_PER_S, mib_per_second
from designer.engine.kernel.compile import Plan
from designer.engine.kernel.state import ON_A_NODE as ON_A_NODE  # noqa: PLC0414 - a public name of this module
from designer.engine.kernel.state import (
    Act,
    ClusterState,
    GroupState,
    NodeStatus,
    PairCondition,
    PairWrites,
    Procedure,
    ProcedureKind,
    ResourceStatus,
    VmCondition,
    VmState,
)
from designer.engine.kernel.tracking.differences import changed_places
from designer.infrastructure.storage.pool_quorum import complete_racks
from designer.infrastructure.topology.carriers import carried_links
from designer.model.array import PairState
from designer.resilience.cluster.votes import has_dynamic_witness

_NEEDS_PROVIDER = frozenset({ResourceStatus.ONLINE, ResourceStatus.ONLINE_PENDING, ResourceStatus.OFFLINE_PENDING})


class Violation(Struct, frozen=True):
    """An invariant (``promise``) that step ``step`` violated for ``subject``."""

    step: int
    promise: str
    subject: str


class StateChange:
    """Two consecutive states, and the parts that differ between them, in their new state."""

    def __init__(self, plan: Plan, before: ClusterState, after: ClusterState) -> None:
        self.plan, self.before, self.after = plan, before, after
        self.pairs = _changed(before.pairs, after.pairs)
        self.groups = _changed(before.groups, after.groups)
        self.writes = _changed(before.writes, after.writes)
        self.vm_changes = [(before.vms[place], after.vms[place]) for place in changed_places(before.vms, after.vms)]
        """The old and the new state of each changed VM."""
        self.vms = after.vms
        """The VMs that changed or whose group changed; all VMs if any node changed."""
        if after.nodes is before.nodes:
            beside = [after.vms[plan.vm_index[group.vm]] for group in self.groups]
            self.vms = [vm for _, vm in self.vm_changes] + beside


def violations(plan: Plan, before: ClusterState, after: ClusterState, step: int) -> tuple[Violation, ...]:
    """Return the invariants that ``after`` violates. Only parts that differ from ``before`` are checked."""
    if after is before:
        return ()
    change = StateChange(plan, before, after)
    differing = tuple(map(is_not, _read_inputs(before), _read_inputs(after), strict=True))
    checks = _affected_checks(INVARIANTS, differing)
    return tuple([Violation(step, promise, subject) for check in checks for promise, subject in check(change)])


@cache
def _affected_checks(promises: tuple[Check, ...], differing: tuple[bool, ...]) -> tuple[Check, ...]:
    """Select the checks whose inputs changed. A check without declared inputs always runs."""
    changed = {part for part, differs in zip(_PARTS, differing, strict=True) if differs}
    return tuple(check for check in promises if check not in _LOOKS_AT or changed & set(_LOOKS_AT[check]))


def a_vm_runs_once(change: StateChange) -> Iterator[tuple[str, str]]:
    """A VM runs on at most one node, which is up and owns its group, and has one procedure at a time.

    Once membership has settled, a clustered VM runs on a cluster member.
    """
    procedures = change.after.procedures
    is_new = procedures is not change.before.procedures
    if is_new and len(change.plan.procedures.subjects(change.after)) < len(procedures):
        subjects = Counter(procedure.subject for procedure in procedures)
        for subject, count in subjects.items():
            if count > 1:
                yield "a-vm-runs-once", subject
    for vm in change.vms:
        index, host = change.plan.group_index.get(vm.id), change.after.node(vm.node).condition
        outside = host is NodeStatus.STOPPED and index is not None and change.after.quorum.settled
        if vm.condition in ON_A_NODE and (host is NodeStatus.DOWN or outside):
            yield "a-vm-runs-once", vm.id
        if index is not None and change.after.groups[index].owner != vm.node:
            yield "a-vm-runs-once", vm.id


def one_side_writes(change: StateChange) -> Iterator[tuple[str, str]]:
    """No storage split brain: only one side of a LUN is writable, unless Split or synchronized active-active."""
    for pair in change.pairs:
        in_step = pair.state is PairState.SYNCHRONIZED and not change.plan.kinds[pair.id].has_one_source
        if len(pair.arrays_writable) > 1 and pair.state is not PairState.SPLIT and not in_step:
            yield "one-side-writes", pair.id


def acknowledged_writes_are_on_both_sides(change: StateChange) -> Iterator[tuple[str, str]]:
    """An acknowledged synchronous write is on both sides, unless the pair state shows that it is unprotected.

    In the counters: both sides of a Synchronized pair are equal, and the writable side holds every acknowledged write
    except those reported as lost.
    """
    for pair in change.pairs:
        if pair.state in {PairState.SYNCHRONIZED, PairState.CONSISTENT} and pair.stale_since_us is not None:
            yield "acknowledged-writes-are-on-both-sides", pair.id
    for account in change.writes:
        pair = change.after.pairs[change.plan.pair_index[account.pair]]
        if pair.target is not None and pair.state is PairState.SYNCHRONIZED and account.at_first != account.at_second:
            yield "acknowledged-writes-are-on-both-sides", pair.id
        is_first = pair.writable == change.plan.luns[pair.id].r1.array
        if (account.at_first if is_first else account.at_second) + account.lost != account.acknowledged:
            yield "acknowledged-writes-are-on-both-sides", pair.id


def copies_become_equal_by_copying(change: StateChange) -> Iterator[tuple[str, str]]:
    """Diverged copies become equal only by copying the difference, within the bandwidth between their arrays."""
    for account in change.writes:
        index = change.plan.pair_index[account.pair]
        old = change.before.writes[index]
        apart = old.at_first - old.common + old.at_second - old.common
        if not apart or not account.common == account.at_first == account.at_second:
            continue
        pair = change.before.pairs[index]
        ends = {pair.source, pair.target}
        links = (link for link in carried_links(change.plan.design) if {link.a, link.b} == ends)
        most_kib_s = sum(mib_per_second(link.rate_mbit) * KIB_PER_MIB for link in links)
        lun_kib = change.plan.luns[account.pair].r1.size_gib * MIB_PER_GIB * KIB_PER_MIB
        sent_us = (
            _copied_us(procedure, account, min(apart // US_PER_S, lun_kib)) for procedure in change.before.procedures
        )
        if not any(kib * US_PER_S <= (most_kib_s + 1) * (time_us + 1) for kib, time_us in sent_us if time_us >= 0):
            yield "copies-become-equal-by-copying", account.pair


def _copied_us(procedure: Procedure, account: PairWrites, apart_kib: int) -> tuple[int, int]:
    """Return the KiB of a pair that a procedure sent since its bandwidth last changed, and the time (-1: none)."""
    if procedure.kind is ProcedureKind.RESYNC and procedure.subject == account.pair:
        first = procedure.stages[0].duration_us if procedure.index > 0 else account.as_of_us - procedure.since_us
        return procedure.left_kib, first
    done = procedure.stages[: procedure.index + 1]
    flush = next((stage for stage in done if stage.act is Act.DRAIN and stage.pair == account.pair), None)
    return (0, -1) if flush is None else (flush.volume_kib or apart_kib, flush.duration_us)


def one_partition_has_quorum(change: StateChange) -> Iterator[tuple[str, str]]:
    """No cluster split brain: the running partition has a strict majority, or quorum was forced on it alone.

    Every node that is up belongs to that partition. With a dynamic witness, the witness vote counts only while a member
    can reach the witness.
    """
    quorum = change.after.quorum
    for node in change.after.nodes:
        if node.condition is NodeStatus.UP and node.id not in quorum.active_members and quorum.settled:
            yield "one-partition-has-quorum", node.id
    if quorum is change.before.quorum:
        return
    unheld = quorum.witness_votes and quorum.witness_holder is None
    if unheld and quorum.active_members and quorum.settled and has_dynamic_witness(change.plan.design):
        yield "one-partition-has-quorum", "witness"
    if quorum.forced_by is not None:
        if quorum.forced_by not in quorum.active_members and quorum.settled:
            yield "one-partition-has-quorum", quorum.forced_by
    elif quorum.active_members and 2 * quorum.votes_held <= quorum.total:
        yield "one-partition-has-quorum", "quorum"


def providers_are_online(change: StateChange) -> Iterator[tuple[str, str]]:
    """A resource is online or pending only while each clause of its dependency expression has an online provider."""
    for group in change.groups:
        chain, online = change.plan.chain(group.vm), group.online
        for resource in group.resources:
            if resource.status in _NEEDS_PROVIDER and not chain.admits(resource.kind, online):
                yield "providers-are-online", group.vm


def groups_stay_with_possible_owners(change: StateChange) -> Iterator[tuple[str, str]]:
    """No group moves to a node that is not among its possible owners."""
    for group in change.groups:
        previous = change.before.groups[change.plan.group_index[group.vm]]
        if group.owner != previous.owner and group.owner not in change.plan.possible_owners(group.vm):
            yield "groups-stay-with-possible-owners", group.vm


def no_group_moves_to_a_paused_node(change: StateChange) -> Iterator[tuple[str, str]]:
    """A node that is paused or shutting down gets no group, except one whose move away from it is rolled back."""
    for group in change.groups:
        previous = change.before.groups[change.plan.group_index[group.vm]]
        if group.owner != previous.owner and not change.after.node(group.owner).accepts_groups:
            procedure = change.after.procedure_of(group.vm)
            if procedure is None or not procedure.is_rollback:
                yield "no-group-moves-to-a-paused-node", group.vm


def memory_is_not_overcommitted(change: StateChange) -> Iterator[tuple[str, str]]:
    """A VM starts only where it fits: the node can hold all its VMs at their minimum memory."""
    arrived = {
        vm.node
        for old, vm in change.vm_changes
        if vm.condition in ON_A_NODE and (old.condition not in ON_A_NODE or old.node != vm.node)
    }
    for node_id in sorted(arrived):
        node = change.plan.nodes[node_id]
        held = change.plan.residents.held_mib(change.after, node_id)
        if held > node.available_mib:
            yield "memory-is-not-overcommitted", node_id


def a_running_vm_has_its_resource_online(change: StateChange) -> Iterator[tuple[str, str]]:
    """A guest runs only while its cluster resource is online."""
    for vm in change.vms:
        index = change.plan.group_index.get(vm.id)
        if index is None or vm.condition is not VmCondition.RUNNING:
            continue
        if change.after.groups[index].resources[0].status is not ResourceStatus.ONLINE:
            yield "a-running-vm-has-its-resource-online", vm.id


def a_vm_starts_on_its_storage(change: StateChange) -> Iterator[tuple[str, str]]:
    """A guest boots only on a node that reaches the writable side of each of its LUNs.

    Cluster Shared Volumes may be reached through another node of the same partition (redirected access, S68).
    """
    for old, vm in change.vm_changes:
        if vm.condition is not VmCondition.STARTING or old.condition is VmCondition.STARTING:
            continue
        plan, after = change.plan, change.after
        heard = next((group for group in after.quorum.partitions if vm.node in group), ())
        through = (vm.node, *heard) if vm.id in plan.on_shared_volumes else (vm.node,)
        reached = (set(plan.arrays_reached(plan.down(after), node_id)) for node_id in through)
        pairs = [after.pairs[plan.pair_index[lun]] for lun in plan.vms[vm.id].luns]
        if all(any(arrays.isdisjoint(pair.arrays_writable) for pair in pairs) for arrays in reached):
            yield "a-vm-starts-on-its-storage", vm.id


def pool_copies_are_repaired_by_copying(change: StateChange) -> Iterator[tuple[str, str]]:
    """A pool's copies become current only through a repair from a complete copy, and fall behind only beside one."""
    design = change.plan.design
    for pool in design.pools:
        old, new = change.plan.down(change.before), change.plan.down(change.after)
        own = {node_id for node_id, its in design.pool_by_node.items() if its is pool}
        repair = change.before.procedure_of(pool.id)
        for node_id in sorted(((old.stale - new.stale) | (old.unrebuilt - new.unrebuilt)) & own):
            if repair is None or repair.target != node_id or not complete_racks(design, old, own - old.nodes):
                yield "pool-copies-are-repaired-by-copying", node_id
        if (new.stale - old.stale) & own and not complete_racks(design, new, own - new.nodes):
            yield "pool-copies-are-repaired-by-copying", pool.id


Check = Callable[[StateChange], Iterator[tuple[str, str]]]
INVARIANTS: tuple[Check, ...] = (
    a_vm_runs_once,
    one_side_writes,
    acknowledged_writes_are_on_both_sides,
    copies_become_equal_by_copying,
    one_partition_has_quorum,
    providers_are_online,
    groups_stay_with_possible_owners,
    no_group_moves_to_a_paused_node,
    memory_is_not_overcommitted,
    a_running_vm_has_its_resource_online,
    a_vm_starts_on_its_storage,
    pool_copies_are_repaired_by_copying,
)

_LOOKS_AT: dict[Check, tuple[str, ...]] = {
    a_vm_runs_once: ("procedures", "nodes", "groups", "vms", "quorum"),
    one_side_writes: ("pairs", "vms"),
    acknowledged_writes_are_on_both_sides: ("pairs", "vms", "writes"),
    copies_become_equal_by_copying: ("writes", "pairs", "procedures"),
    one_partition_has_quorum: ("quorum", "nodes"),
    providers_are_online: ("groups", "vms"),
    groups_stay_with_possible_owners: ("groups", "vms"),
    no_group_moves_to_a_paused_node: ("groups",),
    memory_is_not_overcommitted: ("vms", "nodes"),
    a_running_vm_has_its_resource_online: ("vms", "groups", "nodes"),
    pool_copies_are_repaired_by_copying: ("nodes",),
    a_vm_starts_on_its_storage: ("vms",),
}
"""The state parts that each check depends on. It runs only when one of them changes."""

_PARTS = tuple(sorted({part for parts in _LOOKS_AT.values() for part in parts}))
_read_inputs = attrgetter(*_PARTS)


def _changed[
    Part: (PairCondition, PairWrites, GroupState, VmState),
](before: Sequence[Part], after: Sequence[Part]) -> Sequence[Part]:
    """Return the parts of ``after`` that differ from ``before`` by identity."""
    return () if after is before else [after[place] for place in changed_places(before, after)]
