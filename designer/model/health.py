"""What is wrong with a cluster right now: a node that is down or paused, a failed witness, or stopped replication.

The record of Today holds this state on its elements. The evaluator and the simulation start from it, so every result
is that of the cluster as it is. The design rules and the annual downtime judge the cluster as it is built, because
these faults will be repaired. A variant that changes Today is the cluster after the work, so it starts healthy.
"""

from operator import is_

from designer.base.memoize import memoize
from designer.model.array import LunPair, PairState
from designer.model.design import Design
from designer.model.node import NodeCondition

_REPLICATING = frozenset({PairState.SYNCHRONIZED, PairState.CONSISTENT})
_ON_SECOND_COPY = frozenset({PairState.FAILED_OVER, PairState.R1_UPDATING, PairState.R1_UPDATED})


def down_nodes(design: Design) -> frozenset[str]:
    return frozenset(node.id for node in design.nodes if node.condition is NodeCondition.DOWN)


def paused_nodes(design: Design) -> frozenset[str]:
    return frozenset(node.id for node in design.nodes if node.condition is NodeCondition.PAUSED)


def nodes_out_of_service(design: Design) -> frozenset[str]:
    """Return the nodes whose memory no VM can use. A paused node counts while it still runs VMs."""
    return down_nodes(design).union(node_id for node_id in paused_nodes(design) if not design.vms_on(node_id))


def has_failed_witness(design: Design) -> bool:
    return design.witness is not None and design.witness.is_failed


def is_copy_behind(lun: LunPair) -> bool:
    """Whether the volume has a copy that replication does not keep up to date at present."""
    return lun.r2 is not None and lun.state not in _REPLICATING


@memoize(same=is_)
def with_all_up(design: Design) -> Design:
    """Return the design with all nodes up and a working witness; the same object if that is so already."""
    repaired = design
    if any(node.condition is not NodeCondition.UP for node in design.nodes):
        repaired = repaired.evolve(nodes=tuple(node.evolve(condition=NodeCondition.UP) for node in design.nodes))
    if design.witness is not None and design.witness.is_failed:
        repaired = repaired.evolve(witness=design.witness.evolve(is_failed=False))
    return repaired


@memoize(same=is_)
def as_healthy(design: Design) -> Design:
    """Return the design with all nodes up, a working witness, and every copy up to date."""
    repaired = with_all_up(design)
    if not any(map(is_copy_behind, design.luns)):
        return repaired
    return repaired.evolve(luns=tuple(map(_synchronized, design.luns)))


def _synchronized(lun: LunPair) -> LunPair:
    """The hosts go on writing to the same side."""
    if lun.r2 is None or not is_copy_behind(lun):
        return lun
    writable = lun.writable or (lun.r2.array if lun.state in _ON_SECOND_COPY else None)
    return lun.evolve(state=PairState.SYNCHRONIZED, stale_s=0, writable=writable)
