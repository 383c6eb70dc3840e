"""How long an action was at work, and whether it was cut short.

An action's own steps do not show that. The step that begins a memory copy comes at 2 s, and the one that cancels it at
180 s belongs to the failure of the link. The migration was then cut short after 180 s.

An action is not cut short if more of its work succeeds afterwards, as when a drain goes on with its other VMs.
"""

from designer.engine.kernel.state import MOVEMENTS, ClusterState, Procedure, ProcedureKind
from designer.engine.kernel.timeline import Step
from designer.engine.kernel.tracking.differences import exchanged

_WORK = frozenset(
    {
        *MOVEMENTS,
        ProcedureKind.VOLUME,
        ProcedureKind.RESTART,
        ProcedureKind.GUEST_POWER,
        ProcedureKind.RESYNC,
        ProcedureKind.POOL_REPAIR,
    }
)


class ActionClock:
    """Follows the work of one action. It is notified of what happens in the order of time."""

    def __init__(self, start_us: int) -> None:
        self.last_us = start_us
        """When the action last did anything."""
        self.cut_short_us: int | None = None
        """When the last of its work was given up, unless some has succeeded since."""

    def note_activity(self, time_us: int) -> None:
        self.last_us = time_us

    def note_success(self, time_us: int) -> None:
        self.last_us = time_us
        if self.cut_short_us is not None and time_us > self.cut_short_us:
            self.cut_short_us = None

    def note_interruption(self, time_us: int) -> None:
        self.last_us = self.cut_short_us = time_us

    def note_refusal(self, time_us: int) -> None:
        """Note work that could not begin. That alone cuts nothing short, but it can follow from an interruption."""
        self.last_us = time_us
        if self.cut_short_us is not None:
            self.cut_short_us = time_us


def broken_off(before: ClusterState, step: Step) -> list[Procedure]:
    """Return the moves, starts, shutdowns and copies that another action's step ends before their time."""
    if step.state.procedures is before.procedures:
        return []
    old_versions, new_versions = exchanged(before.procedures, step.state.procedures)
    going_on = {procedure.serial for procedure in new_versions}
    ended = (old for old in old_versions if old.kind in _WORK and old.serial not in going_on)
    return [old for old in ended if old.action != step.action and _is_unfinished(old, step.time_us)]


def _is_unfinished(procedure: Procedure, now_us: int) -> bool:
    """Whether the procedure still has work left.

    A failure comes before a stage that is due at the same instant, so that stage counts as still to come.
    """
    is_next_stage_due = procedure.index < len(procedure.stages) - 1 and procedure.has_time_left(now_us - 1)
    return procedure.has_time_left(now_us) or is_next_stage_due
