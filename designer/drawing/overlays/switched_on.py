"""A simulated state as it would be with all equipment switched on. What is down in it has really failed."""

from dataclasses import replace

from designer.engine.kernel.state import ClusterState, NodeCondition, NodeState, PartState
from designer.model.design import Design


def with_all_switched_on(design: Design, state: ClusterState) -> ClusterState:
    """Return the state itself if nothing is switched off. The result is only fit for judging the equipment."""
    off_nodes = tuple(node.id for node in state.nodes if node.is_switched_off)
    if not off_nodes and not any(part.is_switched_off for part in (*state.sites, *state.arrays)):
        return state
    failed_sites = {
        design.node(node.id).site
        for node in state.nodes
        if node.condition is NodeCondition.DOWN and not node.is_switched_off
    }
    failed_pools = {
        pool.id for pool in design.pools if pool.site in failed_sites or (pool.site is None and failed_sites)
    }
    stopped = tuple(node.id for node in state.nodes if node.condition is NodeCondition.STOPPED)
    return replace(
        state,
        nodes=tuple(NodeState(node.id) if node.is_switched_off else node for node in state.nodes),
        sites=tuple(map(_switched_on, state.sites)),
        arrays=tuple(map(_switched_on, state.arrays)),
        witness=None if state.witness is None else _switched_on(state.witness),
        quorum=replace(state.quorum, living=(*state.quorum.living, *off_nodes, *stopped)),
        pools_offline=tuple(pool_id for pool_id in state.pools_offline if pool_id in failed_pools),
    )


def _switched_on(part: PartState) -> PartState:
    return PartState(part.id) if part.is_switched_off else part
