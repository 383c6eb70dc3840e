"""What is wrong with a cluster right now: a node that is down or paused, a failed witness, or stopped replication.

The record of Today holds this state on its elements, and every result starts from it. A variant that changes Today is
the cluster after the work, so it starts healthy.
"""

from designer.model.array import LunPair, PairState
from designer.model.design import Design
from designer.model.node import NodeCondition

_REPLICATING = frozenset({PairState.SYNCHRONIZED, PairState.CONSISTENT})


def is_copy_behind(lun: LunPair) -> bool:
    """Whether the volume has a copy that replication does not keep up to date at present."""
    return lun.r2 is not None and lun.state not in _REPLICATING


def as_healthy(design: Design) -> Design:
    """Return the design with all nodes up, a working witness, and every copy up to date."""
    healthy = design
    if any(node.condition is not NodeCondition.UP for node in design.nodes):
        healthy = healthy.evolve(nodes=tuple(node.evolve(condition=NodeCondition.UP) for node in design.nodes))
    if design.witness is not None and design.witness.is_failed:
        healthy = healthy.evolve(witness=design.witness.evolve(is_failed=False))
    if any(map(is_copy_behind, design.luns)):
        healthy = healthy.evolve(luns=tuple(map(_synchronized, design.luns)))
    return healthy


def _synchronized(lun: LunPair) -> LunPair:
    return lun.evolve(state=PairState.SYNCHRONIZED, stale_s=0) if is_copy_behind(lun) else lun
