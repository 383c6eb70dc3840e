"""Released queries about a state that the engine no longer makes."""

from designer.engine.kernel.compile import down_of
from designer.engine.kernel.event_context import EventContext
from designer.engine.kernel.queries import votes_of
from designer.engine.kernel.state import ON_A_NODE, ClusterState, ProcedureKind
from designer.engine.kernel.tracking.procedures import MOVING_NO_VM
from designer.engine.kernel.tracking.storage import judged
from designer.resilience.cluster.condition import Condition


def condition_of(state: ClusterState) -> Condition:
    """Convert the state to the resilience layer's ``Condition``."""
    return Condition(
        down=down_of(state),
        votes=votes_of(state),
        pairs=tuple(judged(pair) for pair in state.pairs),
        vms=tuple((vm.id, vm.node if vm.condition in ON_A_NODE else None) for vm in state.vms),
    )


def arrivals(state: ClusterState) -> dict[str, str]:
    """Map each VM that is being migrated or started to its target node."""
    return {procedure.subject: procedure.target for procedure in state.procedures if procedure.kind not in MOVING_NO_VM}


def isolated_nodes(state: ClusterState) -> frozenset[str]:
    """Return the nodes in their resiliency period, whose groups do not fail over yet."""
    return frozenset(procedure.subject for procedure in state.procedures if procedure.kind is ProcedureKind.ISOLATION)


def name_of(turn: EventContext, vm_id: str, key: str) -> str:
    return turn.plan.resource_name(vm_id, key)
