"""The cluster's condition once it has settled: placement, pair states and votes."""

from collections.abc import Collection, Mapping
from dataclasses import replace

from designer.resilience.cluster.access import running_node
from designer.resilience.cluster.condition import Case, Condition, per_case, settle_pair
from designer.resilience.cluster.failover_kind import Option
from designer.resilience.cluster.outcome import AUTOMATIC, VmVerdict
from designer.resilience.cluster.votes import Quorum, settled_votes
from designer.resilience.failover.options import keeps_enabler
from designer.resilience.failover.pending_timeout import is_left_halfway
from designer.storage.arbitration import remembered
from designer.storage.lookup import kind_of
from designer.storage.pair import PairCondition, apply_consistency_groups
from designer.storage.pool_repair import settled_pool


def settle(case: Case, quorum: Quorum, touched: tuple[VmVerdict, ...], failovers: dict[str, Option]) -> Condition:
    """Return the cluster's settled condition, before any manual intervention."""
    design, down = case.design, case.down
    moved = {vm.vm: vm.node if vm.started and vm.outcome in AUTOMATIC else None for vm in touched}
    places = case.before.places_after(moved)
    running = dict(places)
    actors: dict[str, Option] = {}
    for vm_id, option in failovers.items():
        if running[vm_id] is not None:
            actors |= {lun_id: actors.get(lun_id, option) for lun_id in option.changes}
    halfway = {
        lun_id
        for vm_id, option in failovers.items()
        if option.changes and is_left_halfway(design, design.vm(vm_id), option.effort)
        for lun_id in option.changes
    }
    settled = _settled_pairs(case, running, actors, halfway=halfway)
    votes = case.before.votes
    if quorum.living:
        votes = settled_votes(design, quorum.living, down)
    down = settled_pool(design, remembered(design, replace(down, vms=frozenset())), quorum.living)
    idle = frozenset(vm_id for vm_id in case.before.idle if running[vm_id] is None)
    again = tuple(vm_id for vm_id in sorted(case.down.vms) if running[vm_id] == case.before.node_of(vm_id))
    return Condition(down, votes, settled, places, idle, (*case.before.crashes, *again))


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
    case: Case, running: Mapping[str, str | None], actors: Mapping[str, Option], *, halfway: Collection[str]
) -> tuple[PairCondition, ...]:
    """Return the settled pairs. ``actors`` gives the failover of each LUN that changes roles."""
    design = case.design
    in_use, unused = _pairs_without_failover(case.base)
    if not actors and not unused:
        return apply_consistency_groups(design, in_use)
    written = {lun_id for vm in design.vms if running[vm.id] is not None for lun_id in vm.luns}
    pairs = list(in_use)
    for place, lun in enumerate(design.luns):
        if lun.id in actors:
            pair = kind_of(design, lun).after_failover(
                lun,
                case.before.pair(lun.id),
                replicating=case.replicates(lun),
                swaps=lun.id not in halfway and lun.id not in case.down.swaps,
                split_brain=lun.id in actors[lun.id].beside,
            )
            pairs[place] = settle_pair(case, lun, pair, written=lun.id in written)
        elif place in unused and lun.id not in written:
            pairs[place] = unused[place]
    return apply_consistency_groups(design, tuple(pairs))


@per_case()
def _pairs_without_failover(case: Case) -> tuple[tuple[PairCondition, ...], Mapping[int, PairCondition]]:
    """Return the settled pairs if all LUNs are written to, and by index those that settle differently if not."""
    in_use, unused = [], {}
    for place, lun in enumerate(case.design.luns):
        pair = case.before.pair(lun.id)
        in_use.append(settle_pair(case, lun, pair, written=True))
        if lun.r2 is not None and not case.replicates(lun):
            unused[place] = settle_pair(case, lun, pair, written=False)
    return tuple(in_use), unused
