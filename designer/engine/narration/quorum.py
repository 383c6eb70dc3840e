"""Step explanations for heartbeats, regroup and quorum."""

from designer.base.texts import Message, as_message, msg, msg_n, sentences
from designer.base.units import US_PER_S, seconds_text
from designer.engine.kernel.event_context import Narration
from designer.engine.kernel.step_kind import StepKind
from designer.infrastructure.storage.failover_table import NO_COPY
from designer.model.design import Design
from designer.resilience.cluster.votes import Quorum
from designer.resilience.evaluation.vote_texts import tie_break_text


def explain_forced_quorum_refusal(node: str, reason: Message) -> Narration:
    return Narration(
        msg("The cluster is not forced to start on {node}", node=node),
        msg("Refused: {reason}.", reason=reason),
        msg("Two partitions would run on diverging copies (split brain)."),
        "docs/model/quorum.md; S42",
        StepKind.FORCED_QUORUM_REFUSED,
    )


def explain_forced_quorum(node: str) -> Narration:
    return Narration(
        msg("An administrator forces the cluster to start on {node}", node=node),
        msg(
            "Forcing quorum is safe only if no other server runs the VMs. The other servers must be started with the "
            "PreventQuorum switch."
        ),
        msg("The cluster would not start without a majority of votes."),
        "docs/model/quorum.md; S42, S60",
        StepKind.QUORUM_FORCED,
    )


def explain_prevent_quorum(node: str) -> Narration:
    return Narration(
        msg("{node} starts, but may not form a cluster of its own", node=node),
        msg("With prevent quorum, a server joins a running cluster or waits for one, even if it has a majority."),
        msg("If quorum was forced in another partition, servers with a majority would form a second cluster."),
        "docs/model/quorum.md; S42, S45",
        StepKind.QUORUM_PREVENTED,
    )


def explain_missed_heartbeats(time_us: int, *, has_nodes: bool) -> Narration:
    text = msg("Heartbeats are missed; the heartbeat threshold is {time}", time=seconds_text(time_us / US_PER_S))
    return Narration(
        text if has_nodes else msg("The heartbeats of all servers have stopped"),
        msg("The timeout is delay times threshold, so a single lost packet causes no failover."),
        msg("Every transient network error would cause a failover."),
        "docs/model/quorum.md; S47",
        StepKind.HEARTBEATS_MISSED,
    )


def explain_regroup(design: Design, count: Quorum, *, has_nodes: bool) -> Narration:
    """Explain the count of the votes. ``has_nodes`` is whether any node runs, even one that is quarantined."""
    groups = tuple(
        msg_n("{nodes} ({n} vote)", "{nodes} ({n} votes)", standing.own, nodes=_names(design, standing.nodes))
        for standing in count.standings
    )
    if groups:
        what = msg_n(
            "Regroup: {n} partition, {groups}; {need} of {total} votes are needed",
            "Regroup: {n} partitions, {groups}; {need} of {total} votes are needed",
            len(groups),
            groups=groups,
            need=count.need,
            total=count.total,
        )
    elif has_nodes:
        what = msg("No server can regroup, because every server that runs is quarantined")
    else:
        what = msg("No server is left to regroup")
    why = msg("Only a strict majority of the votes keeps quorum, so two halves can never both continue.")
    otherwise = msg("Both sides would run the same VMs on diverging copies.")
    return Narration(what, why, otherwise, "docs/model/quorum.md; S42, S43", StepKind.REGROUP, count)


def explain_wait_to_join(nodes: tuple[str, ...]) -> Narration:
    return Narration(
        msg("{nodes} wait for a cluster to join, although they have a majority", nodes=nodes),
        msg("All of them were started with prevent quorum."),
        msg("They would form a second cluster if quorum had been forced in a partition they cannot reach."),
        "docs/model/quorum.md; S42, S45",
        StepKind.CLUSTER_AWAITED,
    )


def explain_quorum_loss(design: Design, count: Quorum) -> Narration:
    why = msg(
        "{need} of {total} votes are needed; the strongest partition has {most}.",
        need=count.need,
        total=count.total,
        most=count.gathered,
    )
    return Narration(
        msg("No partition has quorum"),
        sentences(why, tie_break_text(design, count), msg("Losing quorum stops the Cluster service (event 1177).")),
        msg("Servers that cannot communicate could each run the same VMs (split brain)."),
        "docs/model/quorum.md, docs/model/failures.md; S42",
        StepKind.QUORUM_LOST,
        count,
    )


def explain_manual_start(vm: str) -> Narration:
    return Narration(
        msg("{vm} stays off: its group does not come online when the cluster starts", vm=vm),
        msg("Its persistent state, its priority or the cluster setting requires a manual start."),
        msg("It would come online with the others, in priority order."),
        "docs/model/failover.md; S6, S7",
        StepKind.VM_STAYS_OFF,
    )


def explain_service_stop(vm: str, node: str) -> Narration:
    return Narration(
        msg("{vm} goes down: {node} has no quorum", vm=vm, node=node),
        msg("No role may run outside the partition with quorum, because another server may start it."),
        msg("{vm} could run on both sides, on diverging copies (split brain).", vm=vm),
        "docs/model/quorum.md, docs/model/failures.md",
        StepKind.VM_DOWN,
    )


def explain_manual_intervention() -> Narration:
    return Narration(
        msg("Manual intervention required: verify that one side is down, then force quorum on the other"),
        msg(
            "The cluster cannot distinguish a site failure from a link failure, so it must not start anything "
            "automatically."
        ),
        msg("An automatic start on both sides would cause split brain."),
        "docs/model/quorum.md, docs/model/failures.md; S42",
        StepKind.ADMINISTRATOR_NEEDED,
    )


def explain_intervention_on_site() -> Narration:
    """Explain what a cluster at a single site needs after it has lost quorum."""
    return _explain_halt(
        msg("Manual intervention required: repair the servers, or force quorum on those that are left")
    )


def explain_no_node() -> Narration:
    return _explain_halt(msg("No server of the cluster is running"))


def explain_only_quarantined(nodes: tuple[str, ...]) -> Narration:
    return _explain_halt(
        msg(
            "Manual intervention required: repair the other servers, or clear the quarantine of {nodes} and force "
            "quorum",
            nodes=nodes,
        )
    )


def explain_wait_for_switch() -> Narration:
    return _explain_halt(msg("No server has a network"), "docs/model/failures.md#switches-and-routes")


def _explain_halt(text: Message, source: str = "docs/model/quorum.md, docs/model/failures.md; S42") -> Narration:
    return Narration(
        text,
        msg("Without quorum, the cluster starts nothing."),
        msg("Servers that cannot communicate could each run the same VMs (split brain)."),
        source,
        StepKind.ADMINISTRATOR_NEEDED,
    )


def explain_survivors_without_data() -> Narration:
    return Narration(
        msg("The surviving site has no copy of the VMs' disks"),
        NO_COPY,
        msg("With a copy there, an administrator could force quorum and start the VMs."),
        "docs/model/storage.md#no-copy",
        StepKind.ADMINISTRATOR_NEEDED,
    )


def explain_race(site: str, *, begins: bool) -> Narration:
    text = msg("From now on, the servers of {site} win a race for the witness", site=site)
    if not begins:
        text = msg("A race for the witness has its default winner again")
    return Narration(
        text,
        msg("Which side locks it first is a matter of timing; usually it is the owner of the core cluster group."),
        msg("The side with the core group, or the preferred site, would win."),
        "docs/model/quorum.md; S10, S46",
        StepKind.RACE_WINNER_SET,
    )


def explain_witness_host(host: str, *, is_down: bool) -> Narration:
    if is_down:
        what, kind = msg("The witness goes down with {host}", host=host), StepKind.WITNESS_HOST_DOWN
    else:
        what, kind = msg("The witness is back with {host}", host=host), StepKind.WITNESS_HOST_BACK
    why = msg("The file share can vote only while its host serves it.")
    otherwise = msg("A share outside the cluster would not depend on it.")
    return Narration(what, why, otherwise, "docs/model/quorum.md; S42", kind)


def explain_arbitration(design: Design, count: Quorum, *, is_scripted: bool) -> Narration:
    winner = count.active_members[0] if count.active_members else ""
    if count.is_race:
        text = msg(
            "Race for the witness: {first} against {second}; the lock goes to {first}",
            first=_names(design, count.winners[0]),
            second=_names(design, count.winners[1]),
        )
        why = msg("The side that owns the core cluster group, or is preferred, normally keeps the witness.")
        if is_scripted:
            why = msg("Which side locks it first is a matter of timing; the scenario specifies the winner.")
        otherwise = msg(
            "If {second} won the lock, that side would keep quorum and the VMs would fail over to it.",
            second=_names(design, count.winners[1]),
        )
    else:
        text = msg("{node} locks the witness", node=design.name_of(winner) if winner else "–")
        why = msg("The server votes alone are not a majority; the witness vote goes to the partition that locks it.")
        otherwise = msg("No partition would have a majority, and the cluster would stop.")
    return Narration(text, why, otherwise, "docs/model/quorum.md; S10, S42", StepKind.WITNESS_LOCKED)


def explain_quorum_retained(design: Design, count: Quorum, *, is_forced: bool, was_lost: bool) -> Narration:
    own = sum(standing.own for standing in count.standings if standing.nodes == count.active_members)
    if is_forced:
        why = msg(
            "An administrator has forced quorum there; the votes alone ({own} of {total}) are not a majority.",
            own=own,
            total=count.total,
        )
    elif count.needed_witness or count.gathered > own:
        why = msg(
            "With the witness they have {have} of {total} votes; {need} are needed.",
            have=count.gathered,
            total=count.total,
            need=count.need,
        )
    else:
        why = msg("They have {own} of {total} votes; {need} are needed.", own=own, total=count.total, need=count.need)
    nodes = _names(design, count.active_members)
    return Narration(
        msg("Quorum regained by {nodes}", nodes=nodes) if was_lost else msg("Quorum retained by {nodes}", nodes=nodes),
        why if is_forced else sentences(why, tie_break_text(design, count)),
        msg("Without a majority every server would stop, and an administrator would have to force quorum."),
        "docs/model/quorum.md; S42, S43",
        StepKind.QUORUM_RETAINED,
        count,
    )


def _names(design: Design, nodes: tuple[str, ...]) -> Message:
    return as_message(tuple(map(design.name_of, nodes)) or ("–",))
