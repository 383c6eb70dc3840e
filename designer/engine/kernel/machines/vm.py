"""State machine of a VM, as the guest sees it."""

from enum import StrEnum

from designer.engine.kernel.machines.table import StateMachine, each
from designer.engine.kernel.state import VmCondition as Condition


class VmTrigger(StrEnum):
    PAUSE = "pause"
    RESUME = "resume"
    SAVE = "save"
    SAVED = "saved"
    SHUT_DOWN = "shut-down"
    SWITCHED_OFF = "switched-off"
    BOOT = "boot"
    RESTORE = "restore"
    RUNNING = "running"
    STALL = "stall"
    UNSTALL = "unstall"
    CRASH = "crash"
    ISOLATE = "isolate"
    PAUSE_CRITICAL = "pause-critical"


_T = VmTrigger
_ALIVE = (
    Condition.RUNNING,
    Condition.PAUSED,
    Condition.PAUSED_CRITICAL,
    Condition.STALLED,
    Condition.STARTING,
    Condition.STOPPING,
    Condition.SAVING,
)

VM = StateMachine(
    name="vm",
    states=tuple(Condition),
    triggers=tuple(VmTrigger),
    moves={
        (Condition.RUNNING, _T.PAUSE): Condition.PAUSED,
        **each((Condition.PAUSED, Condition.PAUSED_CRITICAL), _T.RESUME, Condition.RUNNING),
        **each((Condition.RUNNING, Condition.PAUSED), _T.ISOLATE, Condition.PAUSED_CRITICAL),
        (Condition.RUNNING, _T.SAVE): Condition.SAVING,
        (Condition.SAVING, _T.SAVED): Condition.SAVED,
        (Condition.RUNNING, _T.SHUT_DOWN): Condition.STOPPING,
        (Condition.STOPPING, _T.SWITCHED_OFF): Condition.OFF,
        **each((Condition.OFF, Condition.FAILED), _T.BOOT, Condition.STARTING),
        (Condition.SAVED, _T.RESTORE): Condition.STARTING,
        (Condition.STARTING, _T.RUNNING): Condition.RUNNING,
        (Condition.RUNNING, _T.STALL): Condition.STALLED,
        (Condition.STALLED, _T.UNSTALL): Condition.RUNNING,
        (Condition.STALLED, _T.PAUSE_CRITICAL): Condition.PAUSED_CRITICAL,
        **each(_ALIVE, _T.CRASH, Condition.FAILED),
    },
    ignored=frozenset(
        {
            (Condition.OFF, _T.CRASH),
            (Condition.SAVED, _T.CRASH),
            (Condition.FAILED, _T.CRASH),
            (Condition.STALLED, _T.STALL),
            (Condition.RUNNING, _T.UNSTALL),
        }
    ),
)
