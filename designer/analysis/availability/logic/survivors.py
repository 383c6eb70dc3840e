"""Which failures the VMs cannot tell apart, so that the evaluator is asked about one of them."""

from collections.abc import Hashable

from designer.base.memoize import memoize
from designer.model.array import LunPair
from designer.resilience.cluster.condition import Case
from designer.resilience.cluster.votes import Quorum
from designer.resilience.failover.representatives import pair_classes
from designer.storage.pair import COPYING, R2_WRITABLE
from designer.topology.links import nodes_without_uplink


def survivors_key(case: Case, quorum: Quorum) -> Hashable:
    """Return a key that is equal for component failures of one condition that give each VM the same level and time.

    With quorum only the members count. Where a copy or a live migration takes part, every link does.
    """
    design, down = case.design, case.down
    is_plain = quorum.living and len(design.groups) == len(design.vms)
    partitions = (quorum.living,) if is_plain else tuple(standing.nodes for standing in quorum.standings)
    nodes = [node_id for partition in partitions for node_id in partition]
    luns, storage = _distinct_luns(case.prior), case.base
    stores = tuple(map(storage.arrays_at_paths, nodes))
    volumes = tuple((storage.replicates(lun), storage.sides(lun)) for lun in luns)
    is_special = _is_unsettled(case.prior) or not set(nodes_without_uplink(design, down)).isdisjoint(nodes)
    return quorum.living, quorum.needed_witness, partitions, stores, volumes, is_special and down


@memoize()
def _distinct_luns(case: Case) -> list[LunPair]:
    return list(map(case.design.lun, pair_classes(case).members))


@memoize()
def _is_unsettled(case: Case) -> bool:
    """Whether a pair has data to copy, or a VM is off that a regroup could start."""
    before = case.before
    is_off = any(node is None and vm not in before.unfit for vm, node in before.vms)
    return is_off or not (COPYING | R2_WRITABLE).isdisjoint(pair.state for pair in before.pairs)
