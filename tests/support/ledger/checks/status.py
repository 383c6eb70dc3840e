"""Sentences on how things stand: in the opening for the first state, and in the ending and the status for the last."""

from designer.engine.kernel.state import ClusterState
from tests.support.ledger import aims, readings
from tests.support.ledger.claims import AT_THE_END, Claim, Place, checks
from tests.support.ledger.ledger import Ledger
from tests.support.ledger.parts import MORE, parts_named, pieces_of
from tests.support.ledger.phrases import expect, reads_as

_AT_EITHER_END = (Place.OPENING, *AT_THE_END)
QUARANTINED = ("{nodes} runs, but is quarantined", "{nodes} runs, but is quarantined for another {time}")


def _expect_running(claim: Claim, count: int) -> None:
    ledger = claim.ledger
    serving = ledger.serving(claim.last)
    expect(len(serving) == count, f"{len(serving)} of {len(ledger.homes)} run")
    expect(not claim.has("total") or claim["total"] == len(ledger.homes), f"there are {len(ledger.homes)}")
    expect("role" in claim.message.text or all(vm.is_vm for vm in ledger.design.vms), "not all of them are VMs")


@checks(_AT_EITHER_END, "All VMs are running", "All roles are running")
def all_run(claim: Claim) -> None:
    _expect_running(claim, len(claim.ledger.homes))


@checks(_AT_EITHER_END, "No VM is running", "No role is running", "All VMs are down", "All roles are down")
def none_runs(claim: Claim) -> None:
    _expect_running(claim, 0)


@checks(_AT_EITHER_END, "{n} of {total} VMs is running", "{n} of {total} roles is running")
def some_run(claim: Claim) -> None:
    _expect_running(claim, claim["n"])


@checks(AT_THE_END, "{n} of {total} VMs is down", "{n} of {total} roles is down")
def some_are_down(claim: Claim) -> None:
    _expect_running(claim, claim["total"] - claim["n"])


@checks(_AT_EITHER_END, "The design has no VMs")
def no_vms(claim: Claim) -> None:
    expect(not claim.ledger.homes, "it has some")


@checks(AT_THE_END, "{running} on their original servers", "{running}, {n} of them on another server")
def count_away(claim: Claim) -> None:
    claim.check_part("running")
    away = claim.ledger.away(claim.last)
    expect(len(away) == (claim["n"] if claim.has("n") else 0), f"{sorted(away)} are away")


@checks(AT_THE_END, "{running} at {site}")
def all_at_site(claim: Claim) -> None:
    claim.check_part("running")
    claim.expect_names("site", "sites", {claim.ledger.design.node(vm.node).site for vm in claim.state.vms})


@checks(_AT_EITHER_END, "{vm} is running on {node}", "{vm} is now on {node}", "{vm} stays on {node}")
def vm_is_on(claim: Claim) -> None:
    ledger, vm_id = claim.ledger, claim.id_of("vm", "vms")
    expect(vm_id in ledger.serving(claim.last), "it does not run")
    claim.expect_names("node", "nodes", {ledger.host(vm_id, claim.last)})
    hosts = {ledger.host(vm_id, index) for index in range(claim.last + 1) if vm_id in ledger.serving(index)}
    expect((len(hosts) > 1) == ("is now" in claim.message.text), f"it has run on {sorted(hosts)}")


@checks([Place.OPENING], "This is {design} before anything happens.")
def starting_point(claim: Claim) -> None:
    expect(claim["design"] == claim.ledger.design.label, "that is another design")


@checks([Place.OPENING], "It is about to move to {node} ({site}). This is variant {design}.")
def is_to_move(claim: Claim) -> None:
    target = claim.ledger.design.node(claim.ledger.turns[0].action.to)
    claim.expect_names("node", "nodes", {target.id})
    claim.expect_names("site", "sites", {target.site})
    starting_point(claim)


@checks(AT_THE_END, "{who} is not running.")
def not_running(claim: Claim) -> None:
    claim.expect_names("who", "vms", readings.not_serving(claim.state))


@checks([Place.STATUS], "{who} is paused for its migration.")
def paused_for_migration(claim: Claim) -> None:
    conditions, moves = readings.conditions(claim.state), readings.migrations(claim.state)
    migrating = (vm_id for vm_id, (kind, *_) in moves.items() if kind == "live-migration")
    claim.expect_names("who", "vms", {vm_id for vm_id in migrating if conditions[vm_id] == "paused"})


@checks(AT_THE_END, "{who} runs on another server.")
def runs_elsewhere(claim: Claim) -> None:
    claim.expect_names("who", "vms", claim.ledger.away(claim.last))


@checks(AT_THE_END, "Shut down as planned: {names}.")
def shut_down(claim: Claim) -> None:
    claim.expect_names("names", "vms", claim.ledger.shut_down_cleanly(claim.last))


@checks(AT_THE_END, "Off after a shutdown that was cut short: {names}.")
def crashed_in_shutdown(claim: Claim) -> None:
    claim.expect_names("names", "vms", readings.crashed_in_shutdown(claim.state))


def is_witness_host_down(ledger: Ledger, index: int) -> bool:
    """Whether the witness is a share on a node that is down, or on a VM that does not serve."""
    host, state = ledger.design.witness and ledger.design.witness.hosted_by, ledger.states[index]
    return host in readings.nodes_that_are("down", state) or host in readings.not_serving(state)


@checks(AT_THE_END, "{parts} is down.", "{parts} is switched off.")
def parts_are_down(claim: Claim) -> None:
    design, broken = claim.ledger.design, readings.broken_parts(claim.state)
    if is_witness_host_down(claim.ledger, claim.last):
        broken.setdefault("witness", "failed")
    said = "off" if "switched off" in claim.message.text else "failed"
    for part in set(parts_named(design, claim["parts"])) - {MORE}:
        pieces = pieces_of(design, part)
        expect(pieces <= broken.keys(), f"{sorted(pieces - broken.keys())} work")
        # The state does not say whether a mediator has failed or is off with its site.
        expect(part == "mediator" or said in map(broken.get, pieces), f"{part} is not {said}")


@checks(AT_THE_END, "Degraded: {parts}.")
def degraded(claim: Claim) -> None:
    links = readings.degraded_links(claim.state)
    said = {part.removesuffix("~") for part in parts_named(claim.ledger.design, claim["parts"])}
    expect(said == links.keys(), f"they are {sorted(links)}")


def clusters_without_quorum(ledger: Ledger, index: int) -> list[set[str]]:
    """Return the nodes of each cluster that does not run."""
    members = readings.members(ledger.states[index])
    clusters = [{node_id for node_id, _ in quorum.votes} for quorum in ledger.states[index].quorums]
    return [nodes for nodes in clusters if nodes.isdisjoint(members)]


@checks(
    AT_THE_END,
    "The cluster has no quorum.",
    "The primary cluster has no quorum.",
    "The standby cluster has no quorum.",
)
def no_quorum(claim: Claim) -> None:
    quorum = claim.state.quorums["standby" in claim.message.text]
    expect(
        readings.members(claim.state).keys().isdisjoint(quorum.active_members), f"it runs on {quorum.active_members}"
    )


def nodes_outside(ledger: Ledger, index: int) -> set[str]:
    """Return the running nodes that are no members of their running cluster, except those in quarantine."""
    state = ledger.states[index]
    running = {node.id for node in state.nodes if node.condition != "down"}
    return running.difference(
        readings.members(state), readings.quarantined_nodes(state), *clusters_without_quorum(ledger, index)
    )


@checks(AT_THE_END, "{nodes} is out of the cluster.")
def out_of_cluster(claim: Claim) -> None:
    claim.expect_names("nodes", "nodes", nodes_outside(claim.ledger, claim.last))


def names_quarantine(claim: Claim, state: ClusterState) -> bool:
    """Whether the nodes run and are quarantined. A time is what is left of the longest of their quarantines."""
    ledger, nodes = claim.ledger, claim.listed("nodes", "nodes")
    if not (nodes.count and nodes.is_between((), readings.running_in_quarantine(state))):
        return False
    if not claim.has("time"):
        return True
    index = next(index for index in (*claim.moments, claim.last) if ledger.states[index] is state)
    is_at_the_end = claim.passage.place in AT_THE_END and not claim.moments
    now_us = ledger.end_us if is_at_the_end else ledger.times_us[index]
    spans = (span for span in ledger.spans(readings.quarantined_nodes) if span.holds_in(index))
    since_us = max(span.start_us for span in spans if span.subject in nodes.named)
    return reads_as(claim["time"], since_us + ledger.design.cluster.resiliency.quarantine_s * 10**6 - now_us)


@checks((*AT_THE_END, Place.CAPTION), *QUARANTINED)
def runs_in_quarantine(claim: Claim) -> None:
    expect(names_quarantine(claim, claim.state), "no such quarantine holds")
    if claim.passage.place is not Place.CAPTION:
        claim.expect_names("nodes", "nodes", readings.running_in_quarantine(claim.state))


@checks((Place.CAPTION,), "The quarantine of {node} ends", "An administrator ends the quarantine of {node}")
def quarantine_ends(claim: Claim) -> None:
    ledger, node_id = claim.ledger, claim.id_of("node", "nodes")
    spans = (span for span in ledger.spans(readings.quarantined_nodes) if span.subject == node_id)
    steps = [index for index in claim.steps("quarantine-ended") if ledger.subjects[index] == node_id]
    expect(steps, "no quarantine ends")
    ended = [span for span in spans if span.end_us == ledger.times_us[steps[0]]]
    expect(ended, "it is still quarantined")
    has_elapsed = ended[0].length_us == ledger.design.cluster.resiliency.quarantine_s * 10**6
    expect(has_elapsed != ("administrator" in claim.message.text), "it ends in the other way")


@checks(AT_THE_END, "Quorum is forced on {nodes}.")
def quorum_is_forced(claim: Claim) -> None:
    running = (quorum for quorum in claim.state.quorums if quorum.active_members)
    claim.expect_names("nodes", "nodes", {quorum.forced_by for quorum in running if quorum.forced_by})


@checks(AT_THE_END, "{nodes} stays paused for maintenance until an administrator resumes it.")
def paused(claim: Claim) -> None:
    nodes = readings.paused_nodes(claim.state).keys()
    running = nodes - readings.nodes_that_are("down", claim.state)
    expect(nodes and claim.listed("nodes", "nodes").is_between(running, nodes), f"they are {sorted(nodes)}")


def _changed_votes(claim: Claim, weight: int) -> set[str]:
    designed = {node.id: node.votes for node in claim.ledger.design.nodes}
    return {node.id for node in claim.state.nodes if node.weight == weight != designed[node.id]}


@checks((*AT_THE_END, Place.CAPTION), "{nodes} has no vote until an administrator gives it back.")
def votes_removed(claim: Claim) -> None:
    """A caption says it of the nodes that have just joined."""
    removed = _changed_votes(claim, 0)
    if claim.passage.place is Place.CAPTION:
        joins = (span for span in claim.ledger.spans(readings.members) if span.first > claim.passage.first)
        removed &= {span.subject for span in joins if span.first <= claim.last}
    claim.expect_names("nodes", "nodes", removed)


@checks(AT_THE_END, "{nodes} now has a vote, but has none in the design.")
def votes_added(claim: Claim) -> None:
    claim.expect_names("nodes", "nodes", _changed_votes(claim, 1))


@checks(AT_THE_END, "A temporary share at {site} is the witness.")
def temporary_witness(claim: Claim) -> None:
    claim.expect_names("site", "sites", claim.state.temporary_share)


@checks(AT_THE_END, "{n} volume prefers the other array.")
def other_preference(claim: Claim) -> None:
    at_first = {pair.id: pair.source for pair in claim.ledger.states[0].pairs}
    claim.expect_count([pair.id for pair in claim.state.pairs if pair.preferred not in {"", at_first[pair.id]}])


@checks(AT_THE_END, "A storage pool is offline.")
def pool_offline(claim: Claim) -> None:
    expect(readings.offline_pools(claim.state), "none is")


@checks(AT_THE_END, "A storage pool is degraded.")
def pool_degraded(claim: Claim) -> None:
    expect(readings.nodes_without_pool_copies(claim.state), "every server has its copies")


@checks(AT_THE_END, "{n} volume has no up-to-date copy.")
def unprotected(claim: Claim) -> None:
    claim.expect_count(readings.unreplicated(claim.state))


@checks(AT_THE_END, "Disk I/O is redirected through {nodes}.")
def redirected(claim: Claim) -> None:
    carriers = set(readings.redirected(claim.state).values())
    claim.expect_names("nodes", "nodes", carriers - readings.nodes_that_are("down", claim.state))


@checks(AT_THE_END, "{n} volume has switched to {arrays}.")
def switched(claim: Claim) -> None:
    volumes = aims.switched_volumes(claim.ledger, claim.last)
    claim.expect_count(volumes)
    claim.expect_names("arrays", "stores", set(volumes.values()))


@checks(AT_THE_END, "{n} VM has no replica until replication is reversed.")
def unreversed(claim: Claim) -> None:
    claim.expect_count(claim.state.replica.unreversed)


@checks(AT_THE_END, "The replica of {n} VM stays out of date until it is resynchronized during off-peak hours.")
def resync_due(claim: Claim) -> None:
    replica = claim.state.replica
    claim.expect_count(set(replica.resync_due).difference(replica.unreversed, replica.copying))


@checks(AT_THE_END, "{n} VM has no current replica.")
def no_current_replica(claim: Claim) -> None:
    """It counts the VMs that the two sentences above do not."""
    replica = claim.state.replica
    claim.expect_count({*replica.copying, *(set(replica.behind) - set(replica.resync_due))} - set(replica.unreversed))


@checks(AT_THE_END, "The backlog is {size}.")
def backlog(claim: Claim) -> None:
    size_mb = claim.state.replica.backlog_mb[1]
    expect(reads_as(claim["size"], size_mb), f"it is {size_mb} MB")


@checks(AT_THE_END, "Warning: the replication logs filled {n} volume. Its VMs would pause, which is not simulated.")
def full_volumes(claim: Claim) -> None:
    claim.expect_count(claim.state.replica.full_volumes)


@checks(
    AT_THE_END,
    "Warning: the data loss of {n} VM counts from its crash. A completed off-peak resynchronization would reduce it, "
    "but is not simulated.",
)
def never_resynchronized(claim: Claim) -> None:
    claim.expect_count(claim.state.replica.never_resynchronized)
