"""The sentences that a caption, a result or the ending quotes from a step: refusals, failed moves and requests."""

from tests.support.ledger import readings
from tests.support.ledger.checks.status import is_witness_host_down
from tests.support.ledger.claims import IN_CAPTIONS, Claim, Place, checks
from tests.support.ledger.events import Event, match_events
from tests.support.ledger.parts import is_title_of, parts_named
from tests.support.ledger.phrases import amount_of, expect

_ANYWHERE = (Place.CAPTION, Place.RESULT, Place.ENDING)
_REFUSALS = ("move-refused", "volume-move-refused", "vm-left-behind")
_FAILURES = ("move-failed", "move-aborted", "rollback-started")
_MISHAPS = {
    "The migration of {vm} is refused: {reason}": _REFUSALS,
    "The move of {vm} is refused: {reason}": _REFUSALS,
    "{vm} stays on {node}: it is not clustered": _REFUSALS,
    "The migration of {vm} is cancelled: {reason}": ("move-cancelled",),
    "The move of {vm} is cancelled: {reason}": ("move-cancelled",),
    "The migration of {vm} has failed: {reason}": _FAILURES,
    "The move of {vm} has failed: {reason}": _FAILURES,
    "The migration of {vm} is rolled back: {reason}": _FAILURES,
    "The move of {vm} is rolled back: {reason}": _FAILURES,
    "The migration of {vm} is aborted: {node} is isolated": _FAILURES,
    "{resource} of {vm} is terminated on {node}: its pending timeout has expired": ("resource-terminated",),
    "The planned failover of {vm} fails": _FAILURES,
    "{volumes}: not moved, because {reason}": _REFUSALS,
}
"""Each sentence on one move, with the kinds of step that it can be about."""


def _steps_up_to(claim: Claim, *kinds: str) -> list[int]:
    """Return such steps, the latest first. A caption may give a reason from before its own steps."""
    after = 0 if claim.passage.place is Place.CAPTION else claim.passage.first
    return claim.ledger.steps_of_kind(*kinds, after=after, until=claim.last)[::-1]


def _step(claim: Claim, *kinds: str) -> int:
    steps = _steps_up_to(claim, *kinds)
    is_timely = claim.passage.place is not Place.CAPTION or claim.steps(*kinds)
    expect(steps and is_timely, "nothing of the kind happens")
    return steps[0]


@checks(_ANYWHERE, *_MISHAPS)
def is_not_moved(claim: Claim) -> None:
    ledger = claim.ledger
    subjects = claim.listed("vm", "vms").named if claim.has("vm") else claim.listed("volumes", "luns").named
    steps = [
        index for index in _steps_up_to(claim, *_MISHAPS[claim.message.text]) if ledger.subjects[index] in subjects
    ]
    expect(steps, "no such move goes wrong")
    ended = [move for move in ledger.moves if move.subject in subjects and move.end == steps[0]]
    expect(not any(map(ledger.has_arrived, ended)), "it has arrived")
    if claim.has("reason"):
        moments = [moment for index in steps for moment in (index - 1, *ledger.rest_of_instant(index))]
        claim.check_reason(claim["reason"], ledger.subjects[steps[0]], *moments)
    elif "isolated" in claim.message.text:
        expect(ledger.states[steps[0]].node(claim.id_of("node", "nodes")).condition == "isolated", "it is not")
    elif "not clustered" in claim.message.text:
        expect(claim.state.group_of(ledger.subjects[steps[0]]) is None, "it is clustered")
        claim.expect_names("node", "nodes", {ledger.host(ledger.subjects[steps[0]], steps[0])})
    if claim.passage.title == claim.message:
        claim.memory.narrated.update(Event("mishap", ledger.subjects[index], index) for index in steps)


@checks(IN_CAPTIONS, "{who} does not move", "The move of {who} is cancelled", "The move of {who} fails")
def are_not_moved(claim: Claim) -> None:
    ledger, text = claim.ledger, claim.message.text
    kinds = _FAILURES if "fails" in text else ("move-cancelled",) if "cancelled" in text else _REFUSALS
    collection = "vms" if claim.listed("who", "vms").count else "luns"
    steps = [
        index
        for index in ledger.steps_of_kind(*kinds)
        if (ledger.subjects[index] in ledger.homes) == (collection == "vms")
    ]
    # A move that fails can have several such steps.
    match_events(
        claim,
        claim.listed("who", collection),
        [Event("mishap", ledger.subjects[index], index, is_minor=True) for index in steps],
    )


def _expect_no_change(claim: Claim, index: int) -> None:
    expect(claim.ledger.is_unchanged_by(index), "the refusal changes something")


@checks(IN_CAPTIONS, "“{action}” is refused: {reason}")
def is_refused(claim: Claim) -> None:
    index = _step(claim, "action-refused")
    (turn,) = (turn for turn in claim.ledger.turns if turn.first + 1 == index and turn.last >= index)
    expect(is_title_of(claim.ledger.design, claim["action"], turn.action), f"it is “{turn.action.command}”")
    _expect_no_change(claim, index)
    claim.check_reason(claim["reason"], turn.action.target, index)


@checks(
    _ANYWHERE,
    "Nothing is failed over: {reason}",
    "The planned failover is refused: {reason}",
    "Cancelling {what} is refused: {reason}",
)
def is_rejected(claim: Claim) -> None:
    index = _step(claim, "operation-rejected", "move-refused", "cancel-refused")
    _expect_no_change(claim, index)
    claim.check_reason(claim["reason"], claim.ledger.subjects[index], index)


@checks(IN_CAPTIONS, "Not done: {what}")
def is_not_done(claim: Claim) -> None:
    index = _step(claim, "operation-rejected")
    _expect_no_change(claim, index)
    expect(claim.ledger.design.name_of(claim.ledger.subjects[index]) in str(claim["what"]), "it is another volume")


@checks(IN_CAPTIONS, "There is nothing to resume in the state {state}.", "The state {state} does not allow it.")
def why_not_done(claim: Claim) -> None:
    index = _step(claim, "operation-rejected")
    claim.check_reason(claim.message, claim.ledger.subjects[index], index)


@checks(_ANYWHERE, "{node} is not drained: the volumes of {pool} are {health}")
def is_not_drained(claim: Claim) -> None:
    index = _step(claim, "drain-refused")
    _expect_no_change(claim, index)
    claim.expect_names("node", "nodes", {claim.ledger.subjects[index]})


@checks(IN_CAPTIONS, "{node} has failed before it could shut down")
def shutdown_has_failed(claim: Claim) -> None:
    node_id, before = claim.id_of("node", "nodes"), claim.ledger.states[_step(claim, "shutdown-failed") - 1]
    expect(before.node(node_id).is_stopping, "it was not shutting down")
    expect(readings.broken_parts(before).get(f"node:{node_id}") == "failed", "it has not failed")


@checks(IN_CAPTIONS, "An administrator forces the cluster to start on {node}")
def quorum_is_forced(claim: Claim) -> None:
    state = claim.ledger.states[_step(claim, "quorum-forced")]
    expect(claim.id_of("node", "nodes") in {quorum.forced_by for quorum in state.quorums}, "it is not forced there")


@checks(IN_CAPTIONS, "{node} gets a vote", "The vote of {node} is removed")
def vote_is_changed(claim: Claim) -> None:
    weight = claim.state.node(claim.id_of("node", "nodes")).weight
    expect(claim.steps("vote-changed") and weight == ("gets" in claim.message.text), f"its weight is {weight}")


@checks(IN_CAPTIONS, "Votes in the cluster: {total}. Needed for quorum: {need}.")
def current_votes(claim: Claim) -> None:
    node_id = claim.ledger.subjects[_step(claim, "vote-changed")]
    total = next(quorum.total for quorum in claim.state.quorums if node_id in dict(quorum.votes))
    expect((claim["total"], claim["need"]) == (total, total // 2 + 1), f"there are {total}")


@checks(IN_CAPTIONS, "The witness goes down with {host}", "The witness is back with {host}")
def witness_follows_host(claim: Claim) -> None:
    design = claim.ledger.design
    expect(
        design.witness.hosted_by is None or claim["host"] == design.name_of(design.witness.hosted_by), "it is not there"
    )
    is_down = is_witness_host_down(claim.ledger, claim.last)
    expect(is_down == ("down" in claim.message.text), "its host is down" if is_down else "its host works")
    states = (claim.ledger.states[index] for index in claim.ledger.rest_of_instant(claim.last))
    expect(is_down or any("witness" not in readings.broken_parts(state) for state in states), "the witness has failed")


@checks(IN_CAPTIONS, "A temporary file share at {site} is now the witness")
def witness_is_moved(claim: Claim) -> None:
    claim.expect_names("site", "sites", claim.state.temporary_share)


@checks(IN_CAPTIONS, "The cluster uses its designed witness again")
def witness_is_back(claim: Claim) -> None:
    expect(claim.steps("witness-moved") and not claim.state.temporary_share, "it uses a temporary share")


@checks(IN_CAPTIONS, "{array} is now the preferred side of {n} volume")
def preference_is_changed(claim: Claim) -> None:
    array_id, before = claim.id_of("array", "stores"), claim.ledger.states[_step(claim, "preference-changed") - 1]
    preferring = {pair.id for pair in claim.state.pairs if (pair.preferred or pair.source) == array_id}
    changed = {lun_id for lun_id in preferring if claim.state.pair(lun_id) != before.pair(lun_id)}
    expect(len(changed) <= claim["n"] <= len(preferring), f"{sorted(preferring)} prefer it")


@checks(IN_CAPTIONS, "Heartbeats over {line} no longer get through")
def heartbeats_are_lost(claim: Claim) -> None:
    (link,) = parts_named(claim.ledger.design, claim["line"])
    expect(link.partition(":")[2] in claim.state.silent, "the link carries them")


@checks(IN_CAPTIONS, "The pool cannot rebuild the failed drive of {node} until it is replaced")
def repair_is_blocked(claim: Claim) -> None:
    node_id = claim.id_of("node", "nodes")
    expect(claim.state.node(node_id).lost_drive and node_id not in readings.copies(claim.state), "it has no such drive")


@checks(IN_CAPTIONS, "{n} VM waits for an administrator to start its copy")
def replicas_wait(claim: Claim) -> None:
    """They are those of one site's VMs that are down and have a replica. VMs of the backup tiers need not count."""
    ledger, index = claim.ledger, _step(claim, "failover-needed")
    state, now = ledger.states[index], readings.conditions(ledger.states[index])
    without_replica = {*state.replica.unreversed, *state.replica.copying}
    down = readings.not_serving(state).keys() - without_replica - ledger.shut_down(index) - ledger.never_ran(index)
    down = {vm_id for vm_id in down if ledger.design.vm(vm_id).replicated}
    # A VM that is on its way to the other cluster needs nobody, unless it has crashed on the way.
    on_their_way = {vm_id for vm_id in state.replica.switching if now[vm_id] not in {"lost", "failed"}}
    on_their_way.update(vm.id for vm in state.vms if vm.is_held_off)
    counts = set()
    for site in ledger.design.sites:
        here = {vm_id for vm_id in down - on_their_way if ledger.host(vm_id, index) in ledger.nodes_of(site.id)}
        counts.update((len(here), len(here - ledger.backup_vms)))
    expect(claim["n"] in counts - {0}, f"{sorted(down - on_their_way)} wait")


@checks(IN_CAPTIONS, "An administrator switches {n} VM over to {site}")
def fails_over(claim: Claim) -> None:
    ledger, index = claim.ledger, _step(claim, "failover-started")
    losses = ledger.states[index].replica_losses[len(ledger.states[index - 1].replica_losses) :]
    vm_ids = {vm_id for vm_id, _ in losses}
    claim.expect_count(vm_ids)
    expect(vm_ids.isdisjoint(ledger.serving(index - 1)), "some of them ran")
    left = {ledger.design.node(ledger.host(vm_id, index - 1)).site for vm_id in vm_ids}
    expect(claim.id_of("site", "sites") not in left, "they were there before")


@checks(IN_CAPTIONS, "A planned move of {n} VM to {site} begins")
def planned_failover_begins(claim: Claim) -> None:
    ledger, index = claim.ledger, _step(claim, "planned-failover-started")
    replicas = (ledger.states[place].replica for place in ledger.rest_of_instant(index))
    vm_ids = {vm_id for replica in replicas for vm_id in (*replica.awaiting_turn, *replica.switching)}
    claim.expect_count(vm_ids)
    left = {ledger.design.node(ledger.host(vm_id, index)).site for vm_id in vm_ids}
    expect(claim.id_of("site", "sites") not in left, "they are there already")


@checks(
    _ANYWHERE,
    "{n} VM stays at the primary site: {reason}",
    "{n} VM stays at the standby site: {reason}",
)
def stay_at_their_site(claim: Claim) -> None:
    ledger = claim.ledger
    of_replicas = [
        index for index in _steps_up_to(claim, "move-cancelled") if ledger.subjects[index] == "hyper-v-replica"
    ]
    expect(of_replicas, "no VM is taken out of a planned failover")
    index = of_replicas[0]
    staying = ledger.states[index - 1].replica.awaiting_turn
    at_standby = set(staying) & set(ledger.states[index].replica.at_standby)
    expect(0 < claim["n"] <= len(staying), f"{sorted(staying)} were waiting")
    expect(bool(at_standby) == ("standby" in claim.message.text), "they are at the other site")
    claim.check_reason(claim["reason"], "", index - 1, index)


@checks(_ANYWHERE, "{n} VM cannot start at {site} for lack of memory")
def replicas_find_no_memory(claim: Claim) -> None:
    ledger, site_id = claim.ledger, claim.id_of("site", "sites")
    elsewhere = {
        vm.id for vm in ledger.states[_step(claim, "vm-stays-off")].vms if vm.node not in ledger.nodes_of(site_id)
    }
    expect(0 < claim["n"] <= len(elsewhere), f"only {sorted(elsewhere)} are not there")


@checks(IN_CAPTIONS, "{n} old copy is kept off at the primary site", "{n} old copy is kept off at the standby site")
def old_copies(claim: Claim) -> None:
    replica, is_at_primary = claim.state.replica, "primary" in claim.message.text
    claim.expect_count([vm_id for vm_id in replica.unreversed if (vm_id in replica.at_standby) == is_at_primary])


@checks(
    IN_CAPTIONS,
    "An administrator reverses the direction in which {n} VM is copied",
    "With reverse replication, the old copies at {site} become replicas, and will be overwritten.",
)
def replication_is_reversed(claim: Claim) -> None:
    ledger, index = claim.ledger, _step(claim, "replica-reverse-requested")
    vm_ids = set(ledger.states[index - 1].replica.unreversed) - set(ledger.states[index].replica.unreversed)
    if claim.has("n"):
        claim.expect_count(vm_ids)
    else:
        sites = {ledger.design.node(ledger.host(vm_id, index)).site for vm_id in vm_ids}
        expect(claim.id_of("site", "sites") not in sites, "the VMs run there")


@checks(IN_CAPTIONS, "Replication is reversed already")
def is_reversed_already(claim: Claim) -> None:
    expect(not claim.state.replica.unreversed, f"{claim.state.replica.unreversed} have no replica")


@checks(IN_CAPTIONS, "A full copy of {n} VM begins, with {size} to send")
def initial_replication(claim: Claim) -> None:
    copying = readings.in_initial_copy(claim.state)
    whole_mb = sum(claim.ledger.design.vm(vm_id).disk_gib for vm_id in copying) * 2**30 / 10**6
    expect(0 < claim["n"] <= len(copying), f"{sorted(copying)} are copied")
    expect(0 < amount_of(claim["size"]) <= whole_mb * 1.05, f"their disks have {whole_mb:.0f} MB")


@checks(IN_CAPTIONS, "This initial replication is assumed to send the whole disks, which takes at least {time}.")
def initial_replication_takes(claim: Claim) -> None:
    ledger = claim.ledger
    copies = [span for span in ledger.spans(readings.in_initial_copy) if span.holds_in(claim.last)]
    done = [
        copy
        for copy in copies
        if copy.is_over and copy.subject not in readings.without_replica(ledger.states[copy.end])
    ]
    left_us = max((copy.end_us for copy in done), default=0) - claim.passage.time_us
    expect(len(done) < len(copies) or amount_of(claim["time"]) <= left_us * 1.05, f"it takes {left_us / 10**6:g} s")


@checks(IN_CAPTIONS, "After {time}, the unsent changes reach their limit of {size}")
def logs_are_full(claim: Claim) -> None:
    behind = [span for span in claim.ledger.spans(readings.without_replica) if span.holds_in(claim.last)]
    longest_us = max((claim.passage.time_us - span.start_us for span in behind), default=0)
    expect(amount_of(claim["time"]) <= longest_us * 1.05, f"replication stopped {longest_us / 10**6:g} s ago")
