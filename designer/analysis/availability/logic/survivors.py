"""Which failures the VMs cannot tell apart, so that the evaluator is asked about one of them."""

from collections.abc import Hashable

from designer.base.memoize import memoize
from designer.infrastructure.storage.access import replicates_until_regroup
from designer.infrastructure.storage.lookup import kind_of
from designer.infrastructure.storage.pair import COPYING, R2_WRITABLE, REPLICATING_STATES
from designer.infrastructure.topology.links import nodes_without_uplink
from designer.model.array import LunPair
from designer.model.design import Design
from designer.model.quorum_twins import are_quorum_twins
from designer.resilience.cluster.condition import Case
from designer.resilience.cluster.outcome import VmVerdict
from designer.resilience.cluster.votes import Quorum
from designer.resilience.failover.representatives import pair_classes


def survivors_key(case: Case, quorum: Quorum) -> Hashable:
    """Return a key that is equal for component failures of one condition that give each VM the same level and time.

    Nodes without quorum count only if they can run a VM or write beside an automatic takeover. Where a copy or a
    live migration takes part, every link counts.
    """
    design, down, storage, luns = case.design, case.down, case.base, _distinct_luns(case.prior)
    volumes = tuple((storage.replicates(lun), storage.sides(lun)) for lun in luns)
    apart = tuple(
        replicates_until_regroup(design, down, lun)
        for lun in luns
        if lun.r2 and kind_of(design, lun).has_one_source
        if not (storage.replicates(lun) and case.before.pair(lun.id).state in REPLICATING_STATES)
    )
    is_plain = quorum.active_members and not apart and len(design.groups) == len(design.vms)
    partitions = (quorum.active_members,) if is_plain else tuple(standing.nodes for standing in quorum.standings)
    nodes = [node_id for partition in partitions for node_id in partition]
    stores = tuple(map(storage.arrays_at_paths, nodes))
    details: Hashable = None
    if _is_unsettled(case.prior):
        details = down, design.witness, design.witness_paths
    elif not set(nodes_without_uplink(design, down)).isdisjoint(nodes):
        details = down
    return quorum.active_members, quorum.needed_witness, partitions, stores, volumes, apart, details


@memoize(same=are_quorum_twins)
def known_verdicts(_design: Design) -> dict[Hashable, tuple[VmVerdict, ...]]:
    """Return the store for the verdicts by :func:`shared_key`. Designs that differ only in quorum have the same one."""
    return {}


def shared_key(case: Case, quorum: Quorum, earlier: tuple[VmVerdict, ...] = ()) -> Hashable:
    """Return :func:`survivors_key` with the condition before the failure, and the verdicts that led to it."""
    return _without_votes(case.prior), earlier, survivors_key(case, quorum)


@memoize()
def _without_votes(case: Case) -> Hashable:
    before = case.before
    return before.votes.members, before.down, before.pairs, before.vms, before.idle, before.crashes, before.failovers


@memoize()
def _distinct_luns(case: Case) -> list[LunPair]:
    return list(map(case.design.lun, pair_classes(case).members))


@memoize()
def _is_unsettled(case: Case) -> bool:
    """Whether a pair has data to copy, or a VM is off that a regroup could start."""
    before = case.before
    is_off = any(node is None and vm not in before.unfit for vm, node in before.vms)
    return is_off or not (COPYING | R2_WRITABLE).isdisjoint(pair.state for pair in before.pairs)
