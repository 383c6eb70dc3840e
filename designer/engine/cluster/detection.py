"""When the cluster notices that it has lost nodes (docs/model/quorum.md).

Each node's heartbeats are missed from the moment at which it was lost, whatever fails later. The regroup begins when
the first node reaches its threshold, and finds the other failures too. With a threshold of 20 s, a node that fails at
0 s and a second one that fails at 15 s are thus both found at 20 s.
"""

from designer.engine.kernel.event_context import EventContext
from designer.engine.kernel.state import CLUSTER, UnheardNode
from designer.resilience.failover.durations import detection_us


def unheard_nodes(context: EventContext, survivors: tuple[str, ...]) -> tuple[UnheardNode, ...]:
    """Return the members that are not among the ``survivors``, in the order in which they reach the threshold."""
    running = context.procedure_of(CLUSTER)
    known = {unheard.node: unheard for unheard in running.unheard} if running else {}
    # If quorum passes to the side that was cut off, that side has missed the other one since the cut.
    has_changed_sides = bool(survivors) and all(node_id in known for node_id in survivors)

    unheard = []
    for node_id in context.state.quorum.active_members:
        if node_id in survivors:
            continue
        if node_id in known:
            unheard.append(known[node_id])
        elif context.state.node(node_id).is_switched_off:
            unheard.append(UnheardNode(node_id, context.now_us, context.now_us, context.action))
        else:
            since_us = known[survivors[0]].since_us if has_changed_sides else context.now_us
            threshold_us = detection_us(context.plan.design, (node_id,), survivors)
            unheard.append(UnheardNode(node_id, since_us, since_us + threshold_us, context.action))
    return tuple(sorted(unheard, key=lambda node: node.noticed_us))
