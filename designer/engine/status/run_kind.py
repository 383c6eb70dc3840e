"""Distinguish a single move and a single failure from a longer scenario, which is shown action by action."""

from designer.engine.kernel.timeline import ActionResult, RunOutcome, Timeline
from designer.model.scenario import FAULT_KINDS, MOVEMENT_KINDS, Action, ActionKind
from designer.resilience.cluster.fault_syntax import LossKind

_MOVES_OF_ONE_VM = frozenset({ActionKind.MIGRATE, ActionKind.QUICK, ActionKind.MOVE})
_RECOVERY_STEPS = frozenset({LossKind.QUORUM, LossKind.PROMOTE, LossKind.FAILOVER, LossKind.VM})


def is_single_move(timeline: Timeline) -> bool:
    """Whether the run is one request to move, such as a migration or a drain, which was not refused beforehand."""
    if len(timeline.actions) != 1:
        return False
    (result,) = timeline.actions
    return result.action.kind in MOVEMENT_KINDS and result.refusal is None


def has_one_move_at_most(timeline: Timeline) -> bool:
    """Whether the only planned action, if any, is a move. Failures, repairs and a cancellation may disturb it."""
    kinds = (result.action.kind for result in timeline.actions)
    planned = [kind for kind in kinds if kind not in FAULT_KINDS and kind is not ActionKind.CANCEL]
    return len(planned) <= 1 and all(kind in MOVEMENT_KINDS for kind in planned)


def is_single_failure(timeline: Timeline) -> bool:
    """Whether the run is one failure, with at most what an administrator does for the VMs short of a repair."""
    if not timeline.actions or any(result.refusal is not None for result in timeline.actions):
        return False
    first, *later = (result.action for result in timeline.actions)
    return first.kind is ActionKind.FAIL and all(recovery_step(action) for action in later)


def single_move_of_vm(timeline: Timeline) -> ActionResult | None:
    """Return the result of the run's only planned action, if that is the migration or move of one VM."""
    if not has_one_move_at_most(timeline):
        return None
    return next((result for result in timeline.actions if result.action.kind in _MOVES_OF_ONE_VM), None)


def is_longer_scenario(timeline: Timeline) -> bool:
    """Whether the run is neither a single move nor a single failure."""
    return bool(timeline.actions) and not is_single_move(timeline) and not is_single_failure(timeline)


def recovery_step(action: Action) -> LossKind | None:
    """Return what the action does, if it forces quorum, promotes copies, fails over, or starts waiting VMs."""
    if action.kind is ActionKind.FAILOVER:
        return LossKind.FAILOVER
    word = action.target.partition(":")[0]
    return LossKind(word) if action.kind is ActionKind.REPAIR and word in _RECOVERY_STEPS else None


def displayed_outcome(timeline: Timeline) -> RunOutcome:
    """Return the outcome to show to the user.

    A sequence of actions only ends as "completed". If it is a single failure, this says instead what became of the VMs:
    unaffected, recovered or stopped.
    """
    if timeline.outcome is not RunOutcome.COMPLETED or not is_single_failure(timeline):
        return timeline.outcome
    if len(timeline.actions) > 1:
        return RunOutcome.STOPPED
    if timeline.blackout_us:
        return RunOutcome.RECOVERED
    return RunOutcome.STOPPED if timeline.planned_off else RunOutcome.UNAFFECTED
