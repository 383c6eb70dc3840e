"""The captions on heartbeats, votes and membership. A count uses the votes of the state before it."""

from copy import replace
from typing import NamedTuple

from designer.engine.kernel.state import QuorumState
from tests.support.ledger import readings
from tests.support.ledger.checks.status import is_witness_host_down
from tests.support.ledger.claims import AT_THE_END, IN_CAPTIONS, Claim, checks
from tests.support.ledger.events import beginnings, ends, lasting, match_events
from tests.support.ledger.ledger import Ledger
from tests.support.ledger.phrases import expect, items_of, reads_as_range, seconds


class Regroup(NamedTuple):
    """A cluster's quorum before and after a count of its votes, which gives the state ``index``."""

    old: QuorumState
    new: QuorumState
    index: int
    has_witness: bool


def _regroup(claim: Claim) -> Regroup:
    """Return the caption's latest count that changes the members or the votes, or else its latest."""
    counts = claim.steps("quorum-retained", "quorum-lost")
    expect(counts, "no votes are counted")
    ledger = claim.ledger
    changing = [index for index in counts if _outcomes(ledger, index - 1) != _outcomes(ledger, index)]
    index = claim.last if ledger.kinds[claim.last] == "quorum-lost" else (changing or counts)[-1]
    is_standby = ledger.subjects[index] != "cluster"
    broken = readings.broken_parts(ledger.states[index])
    is_down = "witness:standby" in broken if is_standby else "witness" in broken or is_witness_host_down(ledger, index)
    has_witness = not is_down or bool(ledger.states[index].temporary_share)
    old, new = (ledger.states[place].quorums[is_standby] for place in (index - 1, index))
    return Regroup(old, new, index, has_witness)


def _outcomes(ledger: Ledger, index: int) -> list[object]:
    return [(quorum.active_members, quorum.votes, quorum.witness_votes) for quorum in ledger.states[index].quorums]


def _voters(quorum: QuorumState, node_ids: tuple[str, ...]) -> set[str]:
    return {node_id for node_id, vote in quorum.votes if vote and node_id in node_ids}


def _names_witness(claim: Claim) -> bool:
    return any(str(item) == "the witness" for item in items_of(claim["voters"]))


@checks(IN_CAPTIONS, "{nodes} hears nothing from {lost} for {time}")
def heartbeats_missed(claim: Claim) -> None:
    ledger, now_us = claim.ledger, claim.passage.time_us
    listening, lost = claim.listed("nodes", "nodes").named, claim.listed("lost", "nodes").named
    regroups = [index for index in claim.steps("regroup") if ledger.times_us[index] == now_us]
    expect(regroups, "no threshold is reached then")
    unheard_us = readings.unheard_nodes(ledger.states[regroups[-1]])
    missed = {node_id for node_id, since_us in unheard_us.items() if since_us < now_us}
    expect(lost and lost <= missed - listening, f"{sorted(missed)} are unheard")
    deaths = [span for span in ledger.spans(readings.broken_parts) if span.subject.startswith("node:")]
    dead = {span.subject[5:] for span in deaths if span.holds_in(regroups[-1])}
    if ledger.design.replica is not None:  # each cluster hears only its own nodes
        missed &= {node_id for own in listening for node_id in ledger.nodes_of(ledger.design.node(own).site)}
    expect(missed & dead <= lost, f"{sorted(missed)} are unheard")
    expect(listening and listening.isdisjoint(dead), f"{sorted(dead)} are down")

    # Silence begins with a fault, or when a degraded link gives out.
    cuts_us = {ledger.times_us[index] for index in ledger.steps_of_kind("fault", "heartbeats-lost", "switched-off")}
    expect({unheard_us[node_id] for node_id in lost} <= cuts_us, "nothing has failed at that time")
    silences_us = [now_us - unheard_us[node_id] for node_id in lost]
    expect(reads_as_range(claim["time"], silences_us), f"it is {seconds(*silences_us)}")


@checks(IN_CAPTIONS, "{nodes} answers again in time")
def heard_again(claim: Claim) -> None:
    events = ends("heard", claim.ledger.spans(readings.unheard_nodes))
    members = readings.members(claim.state)
    match_events(claim, claim.listed("nodes", "nodes"), [event for event in events if event.subject in members])


@checks(IN_CAPTIONS, "The cluster still has a majority, so it carries on")
def carries_on(claim: Claim) -> None:
    old, new, _, has_witness = _regroup(claim)
    expect(old.active_members and new.active_members, "it did not run before, or does not now")
    held = len(_voters(old, new.active_members)) + (old.witness_votes if has_witness else 0)
    expect(2 * held > old.total, f"it has {held} of {old.total} votes")


@checks(IN_CAPTIONS, "Quorum is kept: {voters} has {held} of {total} votes.")
def votes_are_counted(claim: Claim) -> None:
    old, new, _, has_witness = _regroup(claim)
    voters, with_witness = _voters(old, new.active_members), _names_witness(claim)
    expect(claim.listed("voters", "nodes").is_exactly(voters), f"the voters are {sorted(voters)}")
    expect(not with_witness or (has_witness and old.witness_votes), "the witness has no vote to give")
    held = len(voters) + with_witness
    expect((claim["held"], claim["total"]) == (held, old.total), f"they have {held} of {old.total}")
    expect(2 * held > old.total, "that is no majority, but the cluster goes on")


@checks(
    IN_CAPTIONS,
    "The cluster stops, because it has lost its majority",
    "The cluster stays stopped, because it has no majority",
)
def is_stopped(claim: Claim) -> None:
    old, new, index, _ = _regroup(claim)
    expect(not new.active_members, f"the cluster runs on {new.active_members}")
    had_run = not readings.members(claim.ledger.states[index - 1]).keys().isdisjoint(old.active_members)
    expect(had_run == ("has lost" in claim.message.text), "it ran until then" if had_run else "it was stopped before")


@checks(
    IN_CAPTIONS,
    "There is no quorum: no side has more than {held} of {total} votes.",
    "There is no quorum: no running server has a vote.",
)
def no_majority(claim: Claim) -> None:
    old, new, _, has_witness = _regroup(claim)
    expect(not new.active_members, f"the cluster runs on {new.active_members}")
    most = max(len(_voters(old, nodes)) for nodes in new.partitions)
    if not claim.has("held"):
        expect(not most, f"a group has {most} votes")
        return
    possible = {most, most + (old.witness_votes if has_witness else 0)}
    expect(claim["held"] in possible and claim["total"] == old.total, f"it is {possible} of {old.total}")
    expect(2 * claim["held"] <= claim["total"], "that is a majority")


@checks(IN_CAPTIONS, "The cluster stops: every server that still runs is quarantined")
def only_quarantined_nodes_run(claim: Claim) -> None:
    old, _, _, _ = _regroup(claim)
    running = {node_id for node_id, _ in old.votes} - readings.nodes_that_are("down", claim.state)
    expect(running and running <= readings.quarantined_nodes(claim.state).keys(), f"{sorted(running)} run")


@checks(IN_CAPTIONS, "The cluster stops: no server is left")
def no_node_is_left(claim: Claim) -> None:
    old, _, _, _ = _regroup(claim)
    running = {node_id for node_id, _ in old.votes} - readings.nodes_that_are("down", claim.state)
    expect(not running, f"{sorted(running)} run")


@checks(IN_CAPTIONS, "This concerns the standby cluster.")
def is_about_standby(claim: Claim) -> None:
    expect(claim.ledger.subjects[_regroup(claim).index] == "standby-cluster", "it concerns the primary cluster")


@checks(IN_CAPTIONS, "The cluster runs again, on {nodes}")
def runs_again(claim: Claim) -> None:
    old, new, index, _ = _regroup(claim)
    expect(readings.members(claim.ledger.states[index - 1]).keys().isdisjoint(old.active_members), "it ran before")
    claim.expect_names("nodes", "nodes", readings.members(claim.state).keys() & new.active_members)


@checks(IN_CAPTIONS, "{nodes} joins the cluster")
def joins(claim: Claim) -> None:
    index, states = _regroup(claim).index, claim.ledger.states
    claim.expect_names("nodes", "nodes", readings.members(states[index]).keys() - readings.members(states[index - 1]))


@checks(IN_CAPTIONS, "To avoid a tie, {nodes} has no vote for now.")
def has_no_vote_for_now(claim: Claim) -> None:
    _, new, index, _ = _regroup(claim)
    node_id = claim.id_of("nodes", "nodes")
    expect(node_id in new.active_members and not dict(new.votes)[node_id], "it is no member without a vote")
    expect(claim.ledger.states[index].node(node_id).weight != 0, "an administrator has removed its vote")
    expect(new.total % 2, f"{new.total} votes can tie")


def _last_kept_quorum(claim: Claim) -> Regroup:
    return _regroup(replace(claim, passage=replace(claim.passage, last=claim.steps("quorum-retained")[-1])))


@checks(IN_CAPTIONS, "The cluster changes who has a vote")
def votes_are_changed(claim: Claim) -> None:
    old, new, _, _ = _last_kept_quorum(claim)
    expect((old.votes, old.witness_votes) != (new.votes, new.witness_votes), "the votes stay as they were")


@checks(IN_CAPTIONS, "It now counts the votes of {voters}.")
def votes_are_adjusted(claim: Claim) -> None:
    _, new, _, _ = _last_kept_quorum(claim)
    voters = {node_id for node_id, vote in new.votes if vote}
    expect(claim.listed("voters", "nodes").is_exactly(voters), f"it counts those of {sorted(voters)}")
    expect(_names_witness(claim) == bool(new.witness_votes), f"the witness has {new.witness_votes} votes")


@checks(IN_CAPTIONS, "Both sides raced for the witness, and either could have won.")
def is_race(claim: Claim) -> None:
    old, new, _, has_witness = _regroup(claim)
    others = [nodes for nodes in new.partitions if nodes != new.active_members]
    could_win = any(2 * (len(_voters(old, nodes)) + old.witness_votes) > old.total for nodes in others)
    expect(has_witness and could_win, "it would have had no majority")


@checks(IN_CAPTIONS, "Servers that have missed changes of the cluster cannot use the witness.")
def are_outdated(claim: Claim) -> None:
    old, new, _, _ = _regroup(claim)
    expect(any(set(nodes).isdisjoint(old.members) for nodes in new.partitions), "each group has a former member")


@checks(
    IN_CAPTIONS,
    "This is not certain: the cluster picks the server that loses its vote in a tie-break, and {node} is assumed.",
)
def tie_break(claim: Claim) -> None:
    node_id = claim.id_of("node", "nodes")
    expect(not dict(_regroup(claim).old.votes)[node_id], "it had a vote")


@checks(
    (*IN_CAPTIONS, *AT_THE_END),
    "Dynamic quorum does not help here, because it keeps at least three votes in the count. The last voting server "
    "therefore needs the witness for a majority. Microsoft describes this for Windows Server 2012 R2, and we assume "
    "that later versions do the same.",
)
def last_node_needs_witness(claim: Claim) -> None:
    stopped = [quorum for quorum in claim.state.quorums if not quorum.active_members]
    expect(any(quorum.total == 3 and quorum.witness_votes for quorum in stopped), "no stopped cluster has such votes")


@checks(IN_CAPTIONS, "The cluster waits {time} for {nodes} to return")
def waits_for_nodes(claim: Claim) -> None:
    events = ends("awaited", claim.ledger.spans(readings.awaited_nodes))
    match_events(claim, claim.listed("nodes", "nodes"), events, lasting(claim))


@checks(IN_CAPTIONS, "{nodes} is quarantined for {time}")
def is_quarantined(claim: Claim) -> None:
    claim.expect_time(claim.ledger.design.cluster.resiliency.quarantine_s * 10**6)
    events = beginnings("quarantined", claim.ledger.spans(readings.quarantined_nodes))
    match_events(claim, claim.listed("nodes", "nodes"), events)
