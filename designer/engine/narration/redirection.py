"""Step explanations for CSV redirected access (S68)."""

from designer.base.texts import msg
from designer.engine.kernel.event_context import Narration
from designer.engine.kernel.step_kind import StepKind

_SOURCE = "S68"


def explain_redirection(vm: str, node: str, carrier: str) -> Narration:
    return Narration(
        msg("{vm} keeps running with redirected access: its disk I/O goes through {carrier}", vm=vm, carrier=carrier),
        msg(
            "{node} has no path to the Cluster Shared Volume. It redirects I/O over the cluster network to a server "
            "that has one, which is slower.",
            node=node,
        ),
        msg("A non-CSV disk would fail, and its VM would be restarted on another server."),
        _SOURCE,
        StepKind.IO_REDIRECTED,
    )


def explain_other_carrier(vm: str, carrier: str) -> Narration:
    return Narration(
        msg("The disk I/O of {vm} now goes through {carrier}", vm=vm, carrier=carrier),
        msg(
            "The previous server can no longer serve the redirected I/O. I/O is queued until another server owns the "
            "volume."
        ),
        msg("Without another server that reaches the volume the disk would fail, and the VM with it."),
        _SOURCE,
        StepKind.REDIRECTION_CHANGED,
    )


def explain_direct_access(vm: str, node: str) -> Narration:
    return Narration(
        msg("{vm} has direct access to its disk again", vm=vm),
        msg("{node} reaches the Cluster Shared Volume over its own storage paths.", node=node),
        msg("Its I/O would still be redirected over the cluster network."),
        _SOURCE,
        StepKind.REDIRECTION_ENDED,
    )
