"""Step explanations for VMs paused because their Cluster Shared Volume does not respond (storage resiliency)."""

from designer.base.texts import Message, msg
from designer.base.units import US_PER_S, seconds_text
from designer.engine.kernel.event_context import Narration
from designer.engine.kernel.step_kind import StepKind

_SOURCE = "S7"


def explain_storage_pause(vm: str, node: str, limit_us: int) -> Narration:
    return Narration(
        msg("{vm} is paused on {node} (PausedCritical)", vm=vm, node=node),
        msg(
            "Its CSV does not respond. From Windows Server 2016 on, Hyper-V keeps the VM in memory for up to {time} "
            "(AutomaticCriticalErrorActionTimeout). It is down for its users meanwhile.",
            time=seconds_text(limit_us / US_PER_S, 0),
        ),
        msg("The VM would fail and would have to boot again."),
        _SOURCE,
        StepKind.VM_PAUSED,
    )


def explain_volume_failover(vm: str, node: str) -> Narration:
    return Narration(
        msg("The CSV of {vm} fails over to {node}; the VM stays paused", vm=vm, node=node),
        msg("The other array has every acknowledged write, so the VM can continue with redirected access."),
        msg("The VM would fail and would have to boot again."),
        _SOURCE,
        StepKind.VOLUME_FAILOVER,
    )


def explain_continuation(vm: str, node: str, outage_us: int) -> Narration:
    time = seconds_text(outage_us / US_PER_S)
    return Narration(
        msg("{vm} continues on {node} after a pause of {time}", vm=vm, node=node, time=time),
        msg("Its CSV responds again; the guest has kept its memory."),
        msg("The VM would fail and would have to boot again."),
        _SOURCE,
        StepKind.VM_CONTINUED,
    )


TIMED_OUT = msg("Its CSV did not come back within AutomaticCriticalErrorActionTimeout.")
PROMOTED = msg("After a manual storage failover, the guest is assumed to boot again.")
CANNOT_CONTINUE = msg(
    "Its CSV does not come back in time with every acknowledged write, so the guest has to boot again."
)


def explain_turn_off(vm: str, why: Message) -> Narration:
    return Narration(
        msg("The paused {vm} is turned off", vm=vm),
        why,
        msg("If its CSV had recovered in time with no data loss, it would resume without a reboot."),
        _SOURCE,
        StepKind.VM_TURNED_OFF,
    )
