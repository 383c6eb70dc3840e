"""Failover options: the nodes on which a VM could start, and what its storage needs there first."""

from collections.abc import Collection, Hashable, Iterable, Iterator, Mapping, Sequence
from copy import replace
from dataclasses import dataclass
from itertools import filterfalse

from designer.base.grouping import multimap
from designer.base.ids import natural_key
from designer.base.lazy import cached_property
from designer.base.memoize import memoize
from designer.base.texts import msg
from designer.infrastructure.storage.failover_table import DataLoss, RoleAction
from designer.infrastructure.storage.lookup import kind_of
from designer.infrastructure.storage.volumes import leaves_volumes_behind
from designer.model.design import Design
from designer.model.era import facts
from designer.model.health import paused_nodes
from designer.model.node import Node
from designer.model.policy import EnablerProduct, FailoverPolicy
from designer.model.workload import ResourceGroup, StartPriority, VirtualMachine
from designer.resilience.cluster.access import VolumeAccess, has_halted_lun, vm_access
from designer.resilience.cluster.condition import Case
from designer.resilience.cluster.failover_kind import FailoverKind, FailoverOption
from designer.resilience.cluster.shared_volumes import carries, on_shared_volumes
from designer.resilience.failover.representatives import storage_classes
from designer.resilience.failover.storage_plan import storage_plan


@dataclass(frozen=True)
class Choices:
    """A VM's options by node, in the order of its possible owners. They do not depend on its preferred owners.

    ``preferable`` are the nodes that go before all others if they are preferred owners.
    """

    by_node: Mapping[str, FailoverOption]
    preferable: frozenset[str] = frozenset()

    def in_order(self, preferred: Sequence[str]) -> Iterator[FailoverOption]:
        """Yield the preferred owners, then the other nodes by failover kind. Most VMs need only the first few."""
        option_on, preferable = self.by_node.__getitem__, self.preferable
        yield from map(option_on, filter(preferable.__contains__, preferred))
        for nodes, deferred in self._by_effort:
            yield from map(option_on, filter(deferred.__contains__, preferred) if deferred else ())
            yield from map(option_on, filterfalse(frozenset(preferred).__contains__, nodes))

    def without(self, node_id: str | None) -> Choices:
        by_node = {other: option for other, option in self.by_node.items() if other != node_id}
        return Choices(by_node, self.preferable - {node_id})

    @cached_property
    def _by_effort(self) -> list[tuple[list[str], frozenset[str]]]:
        """The nodes of each failover kind, simplest first, and those of them that are not preferable."""
        nodes: dict[FailoverKind, list[str]] = {}
        for node_id, option in self.by_node.items():
            nodes.setdefault(option.effort, []).append(node_id)
        return [(nodes[kind], frozenset(nodes[kind]) - self.preferable) for kind in sorted(nodes)]


def without_paused(design: Design, offered: Choices) -> Choices:
    """Leave out the nodes that the design records as paused. A simulation keeps track of its paused nodes itself."""
    for node_id in paused_nodes(design):
        offered = offered.without(node_id)
    return offered


def options(case: Case, vm: VirtualMachine, node_ids: tuple[str, ...]) -> tuple[FailoverOption, ...]:
    """Return the nodes among ``node_ids`` that can start the VM, in the order in which the cluster tries them."""
    return tuple(choices(case, vm, node_ids).in_order(preferred_owners(case.design, vm)))


def preferred_owners(design: Design, vm: VirtualMachine) -> tuple[str, ...]:
    group = design.group_of(vm.id)
    return () if group is None else group.preferred_owners


def choices(case: Case, vm: VirtualMachine, node_ids: tuple[str, ...]) -> Choices:
    """Return the nodes among ``node_ids`` that can start the VM.

    Pairs are taken as they were just before the failure. A non-clustered VM has no options. A VM without a LUN has
    local disks and can start only on its own node.
    """
    group = case.design.group_of(vm.id)
    if group is None:
        return Choices({})
    if not vm.luns:
        is_there = vm.node in node_ids and vm.node not in case.down.nodes
        return Choices({vm.node: FailoverOption(vm.node, FailoverKind.LOCAL, DataLoss.NONE, None)} if is_there else {})
    return _choices_among(case, vm, group, node_ids)


@memoize(
    lambda case, vm, group, node_ids: (
        (vm.luns, case.design.node(vm.node).site, _policy_key(group), group.possible_owners, group.hosts, node_ids)
    )
)
def _choices_among(case: Case, vm: VirtualMachine, group: ResourceGroup, node_ids: tuple[str, ...]) -> Choices:
    design, unusable, owners = case.design, case.down.nodes, _possible_owners(case.design, group)
    if case.down.enablers and has_enabler(design, group):
        unusable |= case.down.enablers
    direct = _option_by_node(case.base, vm, group, case.outside(node_ids))
    ways = {owner: direct[owner] for owner in owners if owner in direct and owner not in unusable}
    if leaves_volumes_behind(design, vm.luns):
        ways = {owner: way for owner, way in ways.items() if not way.changes or case.carrier_of(vm, owner) is None}
    if on_shared_volumes(design, vm) and not has_halted_lun(case, vm):
        ways |= _redirected(case, vm, ways, [owner for owner in owners if owner not in ways and owner in node_ids])
    if _delays_failback(case, vm, group):
        return Choices(ways)
    manual = FailoverKind.MANUAL_SWAP
    return Choices(ways, frozenset([owner for owner, option in ways.items() if option.effort < manual]))


def has_lossy_option(case: Case, node_ids: tuple[str, ...]) -> bool:
    """Whether the storage of any clustered VM would lose data by coming online on one of these nodes."""
    design, class_of = case.design, storage_classes(case).of
    distinct = {(class_of[group.vm], _policy_key(group)): group for group in design.groups}
    plans = (_option_by_node(case, design.vm(group.vm), group, case.outside(node_ids)) for group in distinct.values())
    return any(option.data_loss is not DataLoss.NONE for by_node in plans for option in by_node.values())


def _redirected(
    case: Case, vm: VirtualMachine, direct: Mapping[str, FailoverOption], others: list[str]
) -> dict[str, FailoverOption]:
    """Return those of the ``others`` that get CSV redirected access, at once or after an active-active resync."""
    helped = {
        owner: FailoverOption(owner, FailoverKind.LOCAL, DataLoss.NONE, None)
        for owner in others
        if case.carrier_of(vm, owner) is not None
    }
    late = [owner for owner in others if owner not in helped and owner not in case.down.nodes]
    waiting = [way for way in direct.values() if way.effort is FailoverKind.LOCAL and way.changes] if late else []
    return helped | {
        owner: waiting[0].on(owner) for owner in late if any(carries(case.design, way.node, owner) for way in waiting)
    }


def _policy_key(group: ResourceGroup) -> Hashable:
    """Return the group's settings that :func:`policy_at` reads."""
    return group.policy, group.cluster_enabler_resource, group.disk_depends_on_enabler


@memoize(lambda _, vm, group, outside: (vm.luns, _policy_key(group), outside))
def _option_by_node(
    case: Case, vm: VirtualMachine, group: ResourceGroup, outside: frozenset[str]
) -> dict[str, FailoverOption]:
    """Return how the VM's storage would come online on each node with paths to it, possible owner or not."""
    by_node: dict[str, FailoverOption] = {}
    for (_, policy), node_ids in _nodes_by_access(case, group).items():
        option = storage_plan(case, vm, policy, node_ids[0], outside)
        if option is not None:
            by_node |= {node_id: option.on(node_id) for node_id in node_ids if node_id not in outside}
    return by_node


@memoize(lambda _, group: _policy_key(group))
def _nodes_by_access(case: Case, group: ResourceGroup) -> dict[tuple[tuple[str, ...], FailoverPolicy], list[str]]:
    """Group the nodes by the arrays that they reach and the policy in effect on them."""
    nodes: dict[tuple[tuple[str, ...], FailoverPolicy], list[str]] = {}
    for node in case.design.nodes:
        nodes.setdefault((case.arrays_at_paths(node.id), policy_at(case.design, group, node.id)), []).append(node.id)
    return nodes


def _delays_failback(case: Case, vm: VirtualMachine, group: ResourceGroup) -> bool:
    """Whether Delay Failback keeps the group on the side of its storage (docs/model/failover.md)."""
    design = case.design
    home = design.node(vm.node).site
    is_away = any(design.store(case.before.pair(lun_id).writable).site not in {None, home} for lun_id in vm.luns)
    return is_away and design.cluster.enabler.delay_failback and has_enabler(design, group)


def as_manual(option: FailoverOption) -> FailoverOption:
    """Turn an option into a manual start, for a group that has reached its failover threshold."""
    alone = option.effort in {FailoverKind.TAKE_OVER, FailoverKind.MANUAL_TAKE_OVER}
    kind = FailoverKind.MANUAL_TAKE_OVER if alone else FailoverKind.MANUAL_SWAP
    over_limit = option.effort < FailoverKind.MANUAL_SWAP
    return FailoverOption(
        option.node, kind, option.data_loss, option.decision, option.changes, option.beside, over_limit
    )


def needs_check_when_forced(option: FailoverOption) -> bool:
    """Whether the option is a storage failover without the other array, which forced quorum makes manual."""
    return option.effort is FailoverKind.TAKE_OVER and option.decision is not None


def after_forced_quorum(option: FailoverOption) -> FailoverOption:
    """Adapt an option to forced quorum: a storage failover without the other array needs a manual check.

    A forced minority cannot tell whether the other side has failed or is still writing (split brain).
    """
    if option.decision is None or not needs_check_when_forced(option):
        return option
    why = msg(
        "Quorum was forced and the other array is unreachable: an administrator must confirm that no host is still "
        "writing to it."
    )
    decision = replace(option.decision, action=RoleAction.MANUAL, would_be=RoleAction.TAKE_OVER, why=why)
    return replace(option, effort=FailoverKind.MANUAL_TAKE_OVER, decision=decision)


def is_started_by_hand(design: Design, vm: VirtualMachine) -> bool:
    """Whether the VM stays off after a failover until it is started manually.

    From 2012 on, a group set to No Auto Start moves to another node but does not come online (S7, S67). Earlier, the
    setting applied only when the whole cluster started.
    """
    return vm.priority is StartPriority.NONE and all(facts(era).start_priorities for era in design.eras)


def failovers_of(design: Design, vm: VirtualMachine) -> int:
    """Return the group's failover threshold; by default the number of nodes minus one (S6)."""
    group = design.group_of(vm.id)
    if is_started_by_hand(design, vm):
        return 0
    return len(design.nodes) - 1 if group is None or group.failover_threshold is None else group.failover_threshold


def confined_to(case: Case, vm: VirtualMachine, active_members: Iterable[str]) -> str | None:
    """Return the only node on which the failover threshold lets the group come online; None if it allows any (S6).

    The current owner is always allowed. After a disk failure on a running node, a failed attempt on another node of the
    site has already used one failover. A CSV is tried there without moving the group.
    """
    group, used = case.design.group_of(vm.id), case.before.failovers_used(vm.id)
    if group is None or (group.failover_threshold is None and not used and not is_started_by_hand(case.design, vm)):
        return None  # the default is nodes minus one (S6), which a single failure cannot exhaust
    left, owner = failovers_of(case.design, vm) - used, case.before.owner_of(vm)
    if (neighbour := failed_over_in_vain(case, vm, active_members)) is not None:
        owner, left = neighbour, left - 1
    return None if left > 0 else owner


def failed_over_in_vain(case: Case, vm: VirtualMachine, active_members: Iterable[str]) -> str | None:
    """Return the neighbour to which the group fails over before its disk fails there too, or None."""
    design, members, owner = case.design, frozenset(active_members), case.before.node_of(vm.id)
    if owner is None or owner not in members or on_shared_volumes(design, vm):
        return None
    if keeps_storage(case, vm, design.node(owner)) or not keeps_enabler(case, vm, owner):
        return None
    neighbour = neighbour_of(case, vm, owner, members)
    may_move = failovers_of(design, vm) > case.before.failovers_used(vm.id)
    return neighbour if may_move and is_tried_in_vain(case, vm, neighbour) else None


def neighbour_of(case: Case, vm: VirtualMachine, node_id: str, members: Collection[str]) -> str | None:
    """Return the member at the same site on which the VM's group is tried first, or None."""
    design, group = case.design, case.design.group_of(vm.id)
    if group is None:
        return None
    site_of = design.site_by_node
    for owner in _owners(design, group):
        if owner != node_id and owner in members and site_of[owner] == site_of[node_id]:
            return owner
    return None


def is_tried_in_vain(case: Case, vm: VirtualMachine, neighbour: str | None) -> bool:
    """Whether a disk that failed on one node also fails on its neighbour (docs/model/failures.md).

    The cluster does not know that the array is the cause. If only one node has lost its paths, the attempt succeeds.
    """
    return neighbour is None or not has_direct_access(case, vm, case.design.node(neighbour))


def choose_with_anti_affinity(
    design: Design, vm: VirtualMachine, fits: Iterable[FailoverOption], neighbours: Mapping[str, Iterable[str]]
) -> FailoverOption | None:
    """Choose among the ordered options ``fits``, honouring anti-affinity; None if there are none.

    Groups that share an anti-affinity class are kept apart if that needs no harder kind of failover (soft
    anti-affinity, S6). ``neighbours`` names the VMs on each node.
    """
    remaining = iter(fits)
    first = next(remaining, None)
    if first is None or vm.id not in design.kept_apart:
        return first
    equally_simple = [first, *(option for option in remaining if option.effort is first.effort)]
    node_id = choose_node_apart(design, vm, (option.node for option in equally_simple), neighbours)
    return next(option for option in equally_simple if option.node == node_id)


def choose_node_apart(
    design: Design, vm: VirtualMachine, node_ids: Iterable[str], neighbours: Mapping[str, Iterable[str]]
) -> str | None:
    """Return the first of the nodes that has no anti-affinity partner of the VM, or else the first of all (S6).

    Failovers, drains and planned moves all choose here. ``neighbours`` names the VMs that run on each node or are on
    their way to it. Without nodes the result is None.
    """
    first = None
    for node_id in node_ids:
        if not design.partners_among(vm.id, neighbours.get(node_id, ())):
            return node_id
        first = first or node_id
    return first


def designed_neighbours(design: Design) -> dict[str, list[str]]:
    """Return the ``neighbours`` for :func:`choose_node_apart` while every VM runs where the design places it."""
    return multimap((vm.node, vm.id) for vm in design.vms_by_id(sorted(design.kept_apart)))


def has_enabler(design: Design, group: ResourceGroup) -> bool:
    """Whether the group has a Cluster Enabler resource: a product, and a disk of its own that arrays replicate."""
    if not is_switched(design, group):
        return False
    luns = tuple(design.lun(lun_id) for lun_id in design.vm(group.vm).luns)
    switched = any(kind_of(design, lun).has_r1_and_r2 for lun in luns)
    return switched and any(not lun.csv for lun in luns)


def keeps_enabler(case: Case, vm: VirtualMachine, node_id: str) -> bool:
    """Whether the VM's Cluster Enabler resource, if it has one, still has its service on the node."""
    if node_id not in case.down.enablers:
        return True
    group = case.design.group_of(vm.id)
    return group is None or not has_enabler(case.design, group)


def keeps_storage(case: Case, vm: VirtualMachine, node: Node) -> bool:
    """Whether a VM on ``node`` still reaches a writable side of all its LUNs, directly or by redirected access."""
    return vm_access(case, vm, node.id) is not VolumeAccess.NONE


def has_direct_access(case: Case, vm: VirtualMachine, node: Node) -> bool:
    """Whether ``node`` has its own paths to a writable side of all the VM's LUNs."""
    return vm_access(case, vm, node.id) is VolumeAccess.DIRECT


def owners_of(design: Design, group: ResourceGroup) -> tuple[str, ...]:
    """Possible owners (all nodes when none is named), preferred ones first in their order."""
    return tuple(dict.fromkeys(_owners(design, group)))


def _owners(design: Design, group: ResourceGroup) -> Iterator[str]:
    """Yield the preferred owners that are possible, then all possible owners."""
    able = group.hosts
    for owner in group.preferred_owners:
        if able is None or owner in able:
            yield owner
    yield from _possible_owners(design, group)


def _possible_owners(design: Design, group: ResourceGroup) -> tuple[str, ...]:
    return group.hosts_among(group.possible_owners or sorted(design.node_ids, key=natural_key))


def policy_of(design: Design, group: ResourceGroup) -> FailoverPolicy:
    """Return the group's Cluster Enabler policy: its own, otherwise the cluster's."""
    return group.policy or design.cluster.enabler.policy


def policy_at(design: Design, group: ResourceGroup, node_id: str) -> FailoverPolicy:
    """Return the policy in effect on a node. Where the Cluster Enabler cannot swap the roles, the swap is manual."""
    able = is_configured(design, group) and design.node(node_id).cluster_enabler_installed
    return policy_of(design, group) if able else FailoverPolicy.RESTRICT


def is_configured(design: Design, group: ResourceGroup) -> bool:
    """Whether the group has a Cluster Enabler resource and its disk waits for that resource."""
    return is_switched(design, group) and group.disk_depends_on_enabler


def is_switched(design: Design, group: ResourceGroup) -> bool:
    """Whether Cluster Enabler swaps the R1/R2 roles for the group. Without it, the swap is manual."""
    return group.cluster_enabler_resource and design.cluster.enabler.product is not EnablerProduct.NONE
