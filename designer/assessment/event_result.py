"""A result together with the event that shows it, so that anyone can play the event and check the result.

"The Gold VMs run again after 2.4 min" is true of one failure, and of some VMs. A ``ReplayableResult`` keeps both
with the figures. ``designer.film.replay`` plays its event in the engine, and adds what an administrator must do.
"""

from collections.abc import Collection
from copy import replace
from math import inf

from msgspec import Struct

from designer.assessment.effect import Effect
from designer.assessment.ransomware import ransomware_story
from designer.assessment.recovery import Means, Recovery
from designer.model.design import Design
from designer.model.scenario import Action, ActionKind
from designer.model.tiers import tier_groups
from designer.resilience.cluster.action_targets import RANSOMWARE_ATTACK
from designer.resilience.cluster.fault_syntax import format_target, parse_target

_WRITING = Action(kind=ActionKind.WAIT, wait_ms=60_000)
"""A mirror that lags loses nothing in a simulation until the VMs have written something."""


class ReplayableResult(Struct, frozen=True):
    """What an event does to the VMs ``vms`` at today's load.

    ``actions`` cause the event; there are none if the engine cannot play the result, as with a restore onto new
    hardware. ``off_count`` of the VMs stay off. ``downtime_s`` is the longest downtime of the others, and None if VMs
    stop and none of them comes back. ``loses_data`` is also true if the only copy of a disk is lost with its site or
    array.
    """

    actions: tuple[Action, ...]
    vms: tuple[str, ...]
    downtime_s: float | None
    off_count: int = 0
    loses_data: bool = False
    needs_administrator: bool = False
    """Whether an administrator must act after a failure. Those steps are not among the ``actions``."""
    needs_restore: bool = False
    """Whether a restore from backup follows the failure. It is not among the ``actions`` either."""


def failure_result(design: Design, failure: Effect, tiers: Collection[str] = ()) -> ReplayableResult:
    """Return the result of a failure for the VMs of these tiers, by default for all, without any restore.

    It does not cover VMs that stay off as configured, or those for which a partner in a service takes over.
    """
    effect = failure.of_tiers(tiers) if tiers else failure
    excused = {*effect.off_as_configured, *(takeover.member for takeover in effect.takeovers)}
    off_count = len(effect.left_off) + len(effect.left_out) + effect.unreachable_count
    return ReplayableResult(
        actions=_failure_actions(design, effect),
        vms=tuple(vm_id for vm_id in vms_of_tiers(design, tiers) if vm_id not in excused),
        downtime_s=None if off_count and not effect.restart_s else effect.restart_s,
        off_count=off_count,
        loses_data=effect.risks_data,
        needs_administrator=not failure.is_automatic or bool(failure.left_out or failure.takeovers),
    )


def restore_result(
    design: Design, failure: Effect, recovery: Recovery, tiers: Collection[str] = ()
) -> ReplayableResult:
    """Return the result of a failure after which VMs are restored. It has no scenario if they need new hardware."""
    effect = failure.of_tiers(tiers) if tiers else failure
    restore = effect.restore
    if restore is None or any(tier.needs_hardware for tier in restore.tiers):
        return ReplayableResult((), vms_of_tiers(design, tiers), recovery.time_s, loses_data=True)
    result = failure_result(design, failure, tiers)
    return replace(
        result,
        downtime_s=max(recovery.time_s, result.downtime_s or 0),
        off_count=result.off_count - len(restore.vms),
        loses_data=True,
        needs_restore=True,
    )


def attack_result(design: Design, recovery: Recovery) -> ReplayableResult:
    """Return the result of ransomware, with the restore if there is one."""
    vms = vms_of_tiers(design, ())
    if recovery.means is Means.RESTORE and recovery.time_s < inf:
        return ReplayableResult(ransomware_story(design), vms, recovery.time_s, loses_data=True)
    return ReplayableResult((RANSOMWARE_ATTACK,), vms, None, off_count=recovery.count, loses_data=True)


def vms_of_tiers(design: Design, tiers: Collection[str]) -> tuple[str, ...]:
    """Return the ids of the VMs in these tiers, or of all VMs if no tier is given."""
    if not tiers:
        return tuple(vm.id for vm in design.vms)
    return tuple(vm.id for group in tier_groups(design) if group.name in tiers for vm in group.vms)


def _failure_actions(design: Design, effect: Effect) -> tuple[Action, ...]:
    actions: list[Action] = []
    for instant in parse_target(effect.fault, design):
        if effect.loses_data and design.replica is None:
            actions.append(_WRITING)
        actions.append(Action(kind=ActionKind.FAIL, target=format_target((instant,))))
    return tuple(actions)
