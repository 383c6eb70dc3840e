"""Restart and failover thresholds: how many attempts remain within their periods.

The limits come from the design's resource and group settings. See docs/model/failover.md; S5, S6.
"""

from msgspec.structs import replace

from designer.base.units import US_PER_H, US_PER_MS
from designer.engine.kernel.compile import Plan
from designer.engine.kernel.state import GroupState
from designer.model.workload import ResourceSettings, RestartAction
from designer.resilience.failover.options import failovers_of


def failovers_left(plan: Plan, group: GroupState, now_us: int) -> int:
    """Return the failovers left: FailoverThreshold minus those within FailoverPeriod (S6)."""
    rule = plan.group(group.vm)
    if rule is None:
        return 0
    return max(failovers_allowed(plan, group) - len(_within(group.failovers, now_us, rule.failover_period_h)), 0)


def failovers_allowed(plan: Plan, group: GroupState) -> int:
    """Return the maximum number of automatic failovers within the group's period."""
    return failovers_of(plan.design, plan.vms[group.vm])


def restarts_left(plan: Plan, group: GroupState, key: str, now_us: int) -> int:
    """Return the restarts on the same node that are left within RestartPeriod; 0 if restarts are disabled."""
    settings = plan.chain(group.vm).settings[key]
    if settings.restart_action is RestartAction.NONE:
        return 0
    since = now_us - settings.restart_period_ms * US_PER_MS
    counted = sum(name == key and instant > since for name, instant in group.restarts)
    return max(settings.restart_threshold - counted, 0)


def restarts_without_end(settings: ResourceSettings, attempt_ms: int) -> bool:
    """Whether restarts of ``attempt_ms`` each expire from RestartPeriod before RestartThreshold is reached.

    Such a resource would restart forever and never fail over.
    """
    return (
        settings.restart_action is not RestartAction.NONE
        and settings.restart_threshold > 0
        and settings.restart_threshold * attempt_ms >= settings.restart_period_ms
    )


def with_failover(plan: Plan, group: GroupState, now_us: int) -> GroupState:
    """Record a failover. A group with automatic failback is marked as away from its preferred owner."""
    rule = plan.group(group.vm)
    counted = _within(group.failovers, now_us, rule.failover_period_h) if rule else ()
    return replace(group, failovers=(*counted, now_us), is_away=rule is not None and rule.auto_failback)


def with_restart(group: GroupState, key: str, now_us: int) -> GroupState:
    """Record a restart of this resource on the same node."""
    return replace(group, restarts=(*group.restarts, (key, now_us)))


def with_tried(group: GroupState, now_us: int) -> GroupState:
    """Record that the group leaves its node because a resource has exhausted its restarts there."""
    return replace(group, tried=(*group.tried, (group.owner, now_us)))


def tried_nodes(plan: Plan, group: GroupState, now_us: int) -> frozenset[str]:
    """Return the nodes on which the group failed within its failover period. They are tried last."""
    rule = plan.group(group.vm)
    if rule is None:
        return frozenset()
    since = now_us - rule.failover_period_h * US_PER_H
    return frozenset(node for node, instant in group.tried if instant > since)


def retry_us(plan: Plan, group: GroupState, key: str) -> int | None:
    """Return RetryPeriodOnFailure, the wait before a failed resource is tried again; None for never (S5)."""
    period = plan.chain(group.vm).settings[key].retry_period_ms
    return None if period is None else period * US_PER_MS


def _within(instants: tuple[int, ...], now_us: int, period_h: int) -> tuple[int, ...]:
    return tuple(instant for instant in instants if instant > now_us - period_h * US_PER_H)
