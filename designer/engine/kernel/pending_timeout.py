"""Apply PendingTimeout and DeadlockTimeout: terminate a resource that stays pending for too long.

A resource's pending time is known when its procedure is planned, so the timeout becomes a stage of the procedure. See
docs/model/failover.md; S5.
"""

from collections.abc import Iterable
from dataclasses import dataclass

from msgspec.structs import replace

from designer.base.units import US_PER_MS
from designer.engine.kernel.machines.resource import ResourceTrigger
from designer.engine.kernel.state import Act, ResourceKind, Stage
from designer.model.workload import ResourceSettings
from designer.resilience.failover.dependencies import Chain
from designer.resilience.failover.pending_timeout import pending_limit_ms

_MAKES_VM_PENDING = {Act.BOOT, Act.RESTART_GUEST, Act.SHUT_DOWN}
"""Acts that make the VM resource pending. Save and restore report progress, so they do not time out."""


@dataclass(slots=True)
class _Pending:
    """A pending resource, its transition, and how long it has been pending."""

    key: str
    trigger: ResourceTrigger
    passed_us: int = 0


def limit_us(settings: ResourceSettings) -> int:
    """How long a resource may be pending: its PendingTimeout, or the DeadlockTimeout where that is shorter."""
    return pending_limit_ms(settings) * US_PER_MS


def is_deadlock(settings: ResourceSettings) -> bool:
    """Whether DeadlockTimeout expires before PendingTimeout."""
    return settings.deadlock_timeout_ms < settings.pending_timeout_ms


def apply_timeouts(chain: Chain, stages: Iterable[Stage]) -> tuple[Stage, ...]:
    """Return the stages with timeouts applied: a resource that is too slow gets a ``TERMINATE`` stage.

    Whether the remaining stages can continue without it is decided at run time.
    """
    timed: list[Stage] = []
    pending: _Pending | None = None
    cut_off: str | None = None
    for stage in stages:
        key, trigger = _transition_of(stage)
        time = _capped_duration_us(chain, stage)
        if trigger in {ResourceTrigger.BRING_ONLINE, ResourceTrigger.TAKE_OFFLINE}:
            pending = _Pending(key, trigger)
        elif trigger is not None:
            pending = None
            if key == cut_off and stage.act is Act.RESOURCE:
                cut_off = None
                continue
        if pending is None or pending.passed_us + time <= (limit := limit_us(chain.settings[pending.key])):
            if pending is not None:
                pending.passed_us += time
            timed.append(stage if time == stage.duration_us else replace(stage, duration_us=time))
            continue
        timed.append(replace(stage, duration_us=limit - pending.passed_us))
        timed.append(Stage(stage.phase, Act.TERMINATE, resource=pending.key, trigger=pending.trigger.value))
        cut_off, pending = pending.key, None
    return tuple(timed)


def _capped_duration_us(chain: Chain, stage: Stage) -> int:
    """Return the stage's duration. A restart attempt that is bound to fail is capped at the timeout."""
    if stage.act not in {Act.RETRY, Act.MEND}:
        return stage.duration_us
    settings = chain.settings[stage.resource or ResourceKind.DISK]
    return min(stage.duration_us, limit_us(settings))


def _transition_of(stage: Stage) -> tuple[str, ResourceTrigger | None]:
    """Return the resource that the stage changes when it begins, and the transition."""
    if stage.act is Act.RESOURCE and stage.resource is not None and stage.trigger is not None:
        return stage.resource, ResourceTrigger(stage.trigger)
    if stage.act in _MAKES_VM_PENDING:
        off = stage.act is Act.SHUT_DOWN
        return ResourceKind.VM, ResourceTrigger.TAKE_OFFLINE if off else ResourceTrigger.BRING_ONLINE
    if stage.act is Act.RUNNING:
        return ResourceKind.VM, ResourceTrigger.REPORT_ONLINE
    if stage.act is Act.SWITCHED_OFF:
        return ResourceKind.VM, ResourceTrigger.REPORT_OFFLINE
    return "", None
