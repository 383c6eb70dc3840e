"""Step explanations for failback."""

from designer.base.texts import msg
from designer.engine.kernel.event_context import Narration
from designer.engine.kernel.step_kind import StepKind


def explain_automatic_failback(node: str, vm: str, *, is_live: bool = False) -> Narration:
    offline = msg(
        "Automatic failback is enabled and this owner is preferred; the group is taken offline and moved as in a "
        "planned move."
    )
    live = msg("Automatic failback is enabled and this owner is preferred; the VM returns by live migration.")
    return Narration(
        msg("{node} is back: the group of {vm} fails back", node=node, vm=vm),
        live if is_live else offline,
        msg("The group would stay on the server it failed over to."),
        "docs/model/failover.md; S6, S523" if is_live else "docs/model/failover.md; S6, S8",
        StepKind.AUTO_FAILBACK,
    )


def explain_manual_failback(vms: tuple[str, ...], *, skips_window: bool) -> Narration:
    what = msg("Failback: {vms}", vms=vms)
    if skips_window:
        why = msg("The failback window applies only to automatic failback; a manual failback starts immediately.")
    else:
        why = msg("A manual failback returns the volumes, and then the running VMs, where that is possible.")
    otherwise = msg("The VMs would stay on their current servers.")
    return Narration(
        what, why, otherwise, "docs/model/failover.md, docs/model/storage.md; S6, S21", StepKind.FAILBACK_REQUESTED
    )


def explain_closed_window(vm: str, start_h: int, end_h: int) -> Narration:
    return Narration(
        msg("The group of {vm} waits for its failback window", vm=vm),
        msg("Failback is allowed from {start}:00 to {end}:00 only.", start=start_h, end=end_h),
        msg("The failback would interrupt {vm} while it is in use.", vm=vm),
        "docs/model/failover.md; S6",
        StepKind.FAILBACK_DEFERRED,
    )


def explain_delayed_failback(vm: str, node: str) -> Narration:
    return Narration(
        msg(
            "The group of {vm} does not fail back to {node} automatically",
            vm=vm,
            node=node,
        ),
        msg("Delay Failback: the Cluster Enabler has moved the current server to the top of the preferred owners."),
        msg("The group would fail back immediately and interrupt {vm} a second time.", vm=vm),
        "docs/model/storage.md, docs/model/failover.md; S21",
        StepKind.FAILBACK_DEFERRED,
    )
