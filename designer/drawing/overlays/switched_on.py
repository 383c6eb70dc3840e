"""A simulated state as it would be with all equipment switched on. What is down in it has really failed."""

from copy import replace

from designer.engine.kernel.state import ClusterState, NodeState, NodeStatus, PartState


def with_all_switched_on(state: ClusterState) -> ClusterState:
    """Return the state with everything switched on again, so that only what has failed is down.

    The result is only fit for judging the equipment. If nothing is switched off, it is the state itself.
    """
    off_nodes = tuple(node.id for node in state.nodes if node.is_switched_off)
    if not off_nodes and not any(part.is_switched_off for part in (*state.sites, *state.arrays)):
        return state
    has_failed_node = any(node.condition is NodeStatus.DOWN and not node.is_switched_off for node in state.nodes)
    stopped = tuple(node.id for node in state.nodes if node.condition is NodeStatus.STOPPED)
    return replace(
        state,
        nodes=tuple(NodeState(node.id) if node.is_switched_off else node for node in state.nodes),
        sites=tuple(map(_switched_on, state.sites)),
        arrays=tuple(map(_switched_on, state.arrays)),
        witness=None if state.witness is None else _switched_on(state.witness),
        quorum=replace(state.quorum, active_members=(*state.quorum.active_members, *off_nodes, *stopped)),
        pools_offline=state.pools_offline if has_failed_node else (),
    )


def _switched_on(part: PartState) -> PartState:
    return PartState(part.id) if part.is_switched_off else part
