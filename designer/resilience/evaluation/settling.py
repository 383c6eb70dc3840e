"""The cluster's condition once it has settled: placement, pair states and votes."""

from collections.abc import Callable, Collection, Iterator, Mapping
from dataclasses import replace
from functools import cache, partial

from designer.base.memoize import memoize
from designer.resilience.cluster.access import running_node
from designer.resilience.cluster.condition import Case, Condition, settle_pair
from designer.resilience.cluster.failover_kind import FailoverKind, FailoverOption
from designer.resilience.cluster.outcome import AUTOMATIC, VmVerdict
from designer.resilience.cluster.votes import Quorum, settled_votes
from designer.resilience.evaluation.recovery import RecoveryState
from designer.resilience.failover.options import keeps_enabler
from designer.resilience.failover.pending_timeout import is_left_halfway
from designer.resilience.failover.representatives import pair_classes
from designer.storage.arbitration import remembered
from designer.storage.lookup import kind_of
from designer.storage.pair import PairStatus, apply_consistency_groups
from designer.storage.pool_repair import settled_pool


def settle(recovery: RecoveryState, touched: tuple[VmVerdict, ...]) -> Condition:
    """Return the cluster's settled condition, before any manual intervention. Only the ``touched`` VMs can move."""
    case, quorum = recovery.case, recovery.quorum
    design, before = case.design, case.before
    moved = {vm.vm: vm.node if vm.started and (vm.disconnected or vm.outcome in AUTOMATIC) else None for vm in touched}
    displaced = {vm.vm for vm in touched if vm.displaced} if quorum.living else set()

    def node_after(vm_id: str) -> str | None:
        return moved[vm_id] if vm_id in moved else before.node_of(vm_id)

    pairs = _settled_pairs(case, recovery.failovers, node_after, displaced)
    if design.pools and not quorum.living:  # the pools go offline, and their replication stops with them
        offline = Case(design, before, replace(case.down, pools=frozenset(pool.id for pool in design.pools)))
        pairs = tuple(settle_pair(offline, design.lun(pair.lun), pair, written=False) for pair in pairs)
    restarted_in_place = (vm_id for vm_id in sorted(case.down.vms) if node_after(vm_id) == before.node_of(vm_id))
    restarted = {vm.vm: moved[vm.vm] for vm in touched if not vm.disconnected or vm.vm in recovery.failovers}
    return Condition(
        down=settled_pool(design, remembered(design, replace(case.down, vms=frozenset())), quorum.living),
        votes=settled_votes(design, quorum.living, case.down) if quorum.living else before.votes,
        pairs=pairs,
        vms=before.places_after(moved),
        idle=frozenset(vm_id for vm_id in before.idle if node_after(vm_id) is None),
        crashes=(*before.crashes, *restarted_in_place),
        failovers=(*before.failovers, *_new_owners(recovery, restarted)),
        unfit=before.unfit,
    )


def _new_owners(recovery: RecoveryState, moved: Mapping[str, str | None]) -> Iterator[tuple[str, str]]:
    """Yield each affected VM with each new owner of its group, also one on which it did not come online."""
    before, living = recovery.case.before, frozenset(recovery.quorum.living)
    for vm in recovery.case.design.vms_by_id(moved):
        owner, node_id = before.owner_of(vm), moved[vm.id]
        if owner in living and (neighbour := recovery.ways.visited_in_vain(vm)) is not None:
            yield vm.id, neighbour
            owner = neighbour
        if node_id is not None and node_id != owner:
            yield vm.id, node_id


def with_last_writes(case: Case, quorum: Quorum) -> Case:
    """Account for writes that a VM made after the failure and before it stopped, which only one side has.

    A VM whose Cluster Enabler service stops keeps writing until the cluster detects that.
    """
    if not case.down.enablers:
        return case
    written = {
        lun_id
        for vm in case.design.vms
        if (node_id := running_node(case, vm)) and quorum.lives(node_id) and not keeps_enabler(case, vm, node_id)
        for lun_id in vm.luns
    }
    pairs = tuple(
        settle_pair(case, case.design.lun(pair.lun), pair, written=True) if pair.lun in written else pair
        for pair in case.before.pairs
    )
    return replace(case, before=replace(case.before, pairs=pairs), ground=None)


def _settled_pairs(
    case: Case,
    failovers: Mapping[str, FailoverOption],
    node_after: Callable[[str], str | None],
    displaced: Collection[str],
) -> tuple[PairStatus, ...]:
    """Return the settled pairs. The ``displaced`` VMs have written until they were saved."""
    design = case.design
    actors: dict[str, FailoverOption] = {}  # the first failover that changes the roles of each LUN
    halfway: set[str] = set()
    for vm_id, option in failovers.items():
        if not option.changes:
            continue
        if node_after(vm_id) is not None or (vm_id in displaced and option.effort < FailoverKind.MANUAL_SWAP):
            for lun_id in option.changes:
                actors.setdefault(lun_id, option)
        if is_left_halfway(design, design.vm(vm_id), option.effort):
            halfway.update(option.changes)

    in_use, unused = _pairs_without_failover(case.base)
    if not actors and not unused:
        return _pairs_in_use(case.base)
    writers = (vm for vm in design.vms if node_after(vm.id) is not None or vm.id in displaced)
    written = {lun_id for vm in writers for lun_id in vm.luns}
    class_of, pairs = pair_classes(case.base).of, []
    after_failover = cache(partial(_after_failover, case))
    for pair in in_use:
        lun_id = pair.lun
        if lun_id in actors:
            swaps = lun_id not in halfway and lun_id not in case.down.swaps
            split_brain = lun_id in actors[lun_id].beside
            like = after_failover(class_of[lun_id], swaps=swaps, split_brain=split_brain, written=lun_id in written)
            pairs.append(like.of(lun_id))
        else:
            like = unused.get(class_of[lun_id], pair)
            pairs.append(pair if lun_id in written else like.of(lun_id))
    return apply_consistency_groups(design, tuple(pairs))


def _after_failover(case: Case, lun_id: str, *, swaps: bool, split_brain: bool, written: bool) -> PairStatus:
    lun = case.design.lun(lun_id)
    pair = kind_of(case.design, lun).after_failover(
        lun, case.before.pair(lun_id), replicating=case.replicates(lun), swaps=swaps, split_brain=split_brain
    )
    return settle_pair(case, lun, pair, written=written)


@memoize()
def _pairs_in_use(case: Case) -> tuple[PairStatus, ...]:
    return apply_consistency_groups(case.design, _pairs_without_failover(case)[0])


@memoize()
def _pairs_without_failover(case: Case) -> tuple[tuple[PairStatus, ...], Mapping[str, PairStatus]]:
    """Return the settled pairs if all LUNs are written to, and by class those that settle differently if not."""
    classes, changed, unused = pair_classes(case), dict[str, PairStatus](), {}
    for lun in map(case.design.lun, classes.members):
        pair = case.before.pair(lun.id)
        if (settled := settle_pair(case, lun, pair, written=True)) != pair:
            changed |= {lun_id: settled.of(lun_id) for lun_id in classes.members[lun.id]}
        if lun.r2 is not None and not case.replicates(lun):
            unused[lun.id] = settle_pair(case, lun, pair, written=False)
    pairs = case.before.pairs
    return tuple([changed.get(pair.lun, pair) for pair in pairs]) if changed else pairs, unused
