"""Keep a file share witness with the node or VM that hosts it; the rule is in ``storage.hosted_share``."""

from designer.engine.cluster.membership import recount_witness
from designer.engine.kernel.compile import down_of
from designer.engine.kernel.event_context import EventContext
from designer.engine.kernel.state import ON_A_NODE, ClusterState, Phase, VmCondition
from designer.engine.kernel.tracking.storage import judged
from designer.engine.narration.quorum import explain_witness_host
from designer.infrastructure.storage.access import is_witness_host_down
from designer.infrastructure.storage.hosted_share import changed_host
from designer.model.workload import VirtualMachine

_BOOTED = frozenset({VmCondition.RUNNING, VmCondition.PAUSED_CRITICAL, VmCondition.STALLED})
"""Whether a VM that waits for its disks can serve follows from those."""


def follow_witness_host(context: EventContext, before: ClusterState) -> None:
    """Note where the share runs after an event, and record a step if it has gone or come back since ``before``."""
    design = context.plan.design
    host = design.witness_host
    if host is None or design.witness is None:
        return
    if isinstance(host, VirtualMachine):
        _follow_vm(context, host)
    is_down = is_witness_host_down(design, context.down)
    if is_down != is_witness_host_down(design, down_of(before)) and not context.down.witness:
        context.record(
            explain_witness_host(host.name, is_down=is_down),
            phase=context.steps[-1].phase if context.steps else Phase.DETECT,
            subject=design.witness.id,
            before="up" if is_down else "down",
            after="down" if is_down else "up",
        )


def _follow_vm(context: EventContext, vm: VirtualMachine) -> None:
    now = context.vm(vm.id)
    has_never_run = now.condition not in ON_A_NODE and now.down_since_us is None
    is_in_blackout = now.condition is VmCondition.PAUSED  # the share is taken to outlast that of a live migration
    if has_never_run or is_in_blackout:
        return
    node_id = now.node if now.condition in _BOOTED else None
    host = changed_host(context.plan.design, vm, node_id, lambda lun_id: judged(context.pair(lun_id)))
    if host != context.state.share_host:
        context.set(share_host=host)
        recount_witness(context)
