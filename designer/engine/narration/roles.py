"""Step explanations for clustered roles that are not VMs."""

from designer.base.texts import msg
from designer.engine.kernel.event_context import Narration
from designer.engine.kernel.step_kind import StepKind
from designer.model.workload import VirtualMachine


def explain_not_a_vm(role: VirtualMachine, *, is_live: bool) -> Narration:
    """Explain why a live or quick migration of the role is refused, and what to do instead."""
    if is_live:
        text = msg(
            "{role} cannot be live-migrated: it is not a VM, so it has no memory state to carry over. Use a planned "
            "move instead",
            role=role.name,
        )
    else:
        text = msg(
            "{role} cannot be quick-migrated: it is not a VM, so it has no memory state to save. Use a planned move "
            "instead",
            role=role.name,
        )
    return Narration(
        text,
        msg("A planned move stops the service and starts it on the other node; its clients reconnect."),
        msg("The cluster would report an error and change nothing."),
        "docs/model/roles.md; S9",
        StepKind.MOVE_REFUSED,
    )
