"""Step explanations for node isolation and quarantine (VM compute resiliency)."""

from designer.base.texts import Message, msg, msg_n
from designer.base.units import US_PER_S, duration_text, seconds_text
from designer.engine.kernel.event_context import Narration
from designer.engine.kernel.step_kind import StepKind

_SOURCE = "docs/model/failover.md, docs/model/timings.md; S7"


def explain_isolation(node: str, time_us: int) -> Narration:
    time = seconds_text(time_us / US_PER_S, 0)
    what = msg("{node} is isolated: it keeps its VMs for up to {time}", node=node, time=time)
    why = msg(
        "From Windows Server 2016 on, the cluster waits for a server that may still be running, because most network "
        "outages are transient."
    )
    otherwise = msg("Its VMs would go down at once, although the server might rejoin moments later.")
    return Narration(what, why, otherwise, _SOURCE, StepKind.NODE_ISOLATED)


def explain_isolated_pause(vm: str, node: str) -> Narration:
    return Narration(
        msg("{vm} is paused on {node} (PausedCritical)", vm=vm, node=node),
        msg(
            "An isolated server cannot access cluster disks. With its files on an SMB share, the VM would keep running."
        ),
        msg("It would keep writing to a disk that another server may be about to mount."),
        _SOURCE,
        StepKind.VM_PAUSED,
    )


def explain_resumption(vm: str, node: str, outage_us: int) -> Narration:
    time = seconds_text(outage_us / US_PER_S)
    return Narration(
        msg("{vm} continues on {node} after a pause of {time}", vm=vm, node=node, time=time),
        msg("Its server rejoined within the resiliency period; the guest has kept its memory."),
        msg("The VM would fail and would have to boot again."),
        _SOURCE,
        StepKind.VM_CONTINUED,
    )


def explain_node_given_up(node: str, vms: tuple[str, ...], *, has_quorum: bool) -> Narration:
    """Explain that the resiliency period has expired; only with ``has_quorum`` can the cluster take the groups."""
    why = msg("It did not rejoin within the resiliency period.")
    otherwise = msg("Its VMs would stay down until it rejoins.")
    if not vms:
        text = msg("The resiliency period of {node} ends", node=node)
    elif has_quorum:
        text = msg("{node} releases {vms}", node=node, vms=vms)
    else:
        text = msg("{node} turns off {vms}", node=node, vms=vms)
    return Narration(text, why, otherwise, _SOURCE, StepKind.NODE_GIVEN_UP)


def explain_abort(vm: str, node: str) -> Narration:
    return Narration(
        msg("The migration of {vm} is aborted: {node} is isolated", vm=vm, node=node),
        msg("A server outside the cluster cannot take part in a migration; the VM stays paused on its current server."),
        msg("With both servers in the cluster, the migration would continue."),
        "docs/model/migration.md, docs/model/timings.md; S7",
        StepKind.MOVE_ABORTED,
    )


def explain_quarantine(node: str, times: int, time_us: int) -> Narration:
    return Narration(
        msg("{node} is quarantined for {time}", node=node, time=duration_text(time_us)),
        _times_text(times),
        msg("A flapping server would interrupt its VMs repeatedly."),
        "docs/model/failover.md; S7",
        StepKind.NODE_QUARANTINED,
    )


def _times_text(times: int) -> Message:
    return msg_n(
        "It left the cluster {n} time within an hour. Its groups are assumed to fail over immediately.",
        "It left the cluster {n} times within an hour. Its groups are assumed to fail over immediately.",
        times,
    )


def explain_quarantine_end(node: str, *, by_hand: bool) -> Narration:
    what = msg("The quarantine of {node} ends", node=node)
    why = msg("The quarantine duration has elapsed.")
    if by_hand:
        what = msg("An administrator ends the quarantine of {node}", node=node)
        why = msg("After Start-ClusterNode -ClearQuarantine, a server may join at once.")
    return Narration(
        what,
        why,
        msg("It could not rejoin the cluster."),
        "docs/model/failover.md, docs/runbook.md; S7, S60",
        StepKind.QUARANTINE_ENDED,
    )
