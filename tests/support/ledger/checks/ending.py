"""What the ending says of the run's past, and of why VMs are still down."""

from itertools import pairwise
from operator import attrgetter

from designer.base.texts import Message
from tests.support.ledger import aims, readings
from tests.support.ledger.checks.status import all_run
from tests.support.ledger.claims import Claim, Place, checks
from tests.support.ledger.ledger import Ledger, Span, Turn
from tests.support.ledger.parts import is_title_of
from tests.support.ledger.phrases import expect, items_of, reads_as

_IN_ENDING = (Place.ENDING,)
_ALSO_IN_CAPTIONS = (Place.ENDING, Place.CAPTION)
_WAITS_FOR = {
    "The remaining servers do not have enough free memory.": "memory",
    "The remaining servers have too few logical processors.": "processors",
    "The remaining servers do not accept the VM configuration version.": "version",
    "No server that could take over reaches a usable copy of the disks.": "storage",
    "No possible owner is a cluster member.": "owners",
    "An administrator must decide whether to use the other copy of the disks.": "person",
    "The newest changes must first be copied to the disks at their site.": "copy",
    "The failover threshold has been reached, so a manual start is needed.": "threshold",
    "No server that could take over runs the Cluster Enabler service.": "enabler",
    "A failed resource has used up its restarts.": "restarts",
    "The settings require a manual start.": "start",
    "The servers that could take over are paused or shutting down.": "paused",
}


def ended_outages(ledger: Ledger) -> list[Span]:
    return [outage for outage in ledger.outages if outage.is_over]


def lasting_outages(ledger: Ledger) -> list[Span]:
    """Return the outages of the VMs that end down although nobody has shut them down."""
    shut_down = ledger.shut_down(ledger.last)
    return [outage for outage in ledger.outages if not outage.is_over and outage.subject not in shut_down]


def _with_and_without_backup(ledger: Ledger, outages: list[Span]) -> list[Span]:
    """Return the longest outage that is not of a backup tier, and any that is at least as long."""
    least_us = max((span.length_us for span in outages if span.subject not in ledger.backup_vms), default=0)
    return [outage for outage in outages if outage.length_us >= least_us]


def _expect_longest(claim: Claim, outages: list[Span]) -> None:
    claim.expect_time(*(outage.length_us for outage in outages))
    claim.memory.topic = [outage for outage in outages if reads_as(claim["time"], outage.length_us)]


@checks(
    _IN_ENDING,
    "The VMs recovered automatically",
    "The roles recovered automatically",
    "The VMs are back after manual intervention",
    "The roles are back after manual intervention",
)
def recovered(claim: Claim) -> None:
    all_run(claim)
    expect(ended_outages(claim.ledger), "none was down")
    by_hand = [turn.action.command for turn in claim.ledger.turns if turn.action.kind not in {"fail", "wait"}]
    expect(bool(by_hand) == ("manual" in claim.message.text), f"the administrator's actions are {by_hand}")


@checks(_IN_ENDING, "The longest downtime was {time}.")
def longest_downtime(claim: Claim) -> None:
    unplanned = [outage for outage in lasting_outages(claim.ledger) if outage.subject not in claim.ledger.backup_vms]
    outages = ended_outages(claim.ledger) + unplanned
    longest_us = max((outage.length_us for outage in outages), default=0)
    _expect_longest(claim, [outage for outage in outages if outage.length_us == longest_us])


@checks(
    _IN_ENDING,
    "The longest downtime was {time}, not counting the VMs that rely on backup.",
    "An earlier outage lasted {time}.",
)
def longest_ended_outage(claim: Claim) -> None:
    _expect_longest(claim, _with_and_without_backup(claim.ledger, ended_outages(claim.ledger)))


@checks(_IN_ENDING, "The last VM ran again {time} after the failure.")
def last_recovery(claim: Claim) -> None:
    failure, *_ = claim.ledger.turns
    expect(failure.action.kind == "fail", "the run begins with no failure")
    claim.expect_time(max(outage.end_us for outage in ended_outages(claim.ledger)) - failure.start_us)


@checks(_IN_ENDING, "The longest pause was {time}.")
def longest_pause(claim: Claim) -> None:
    ledger = claim.ledger
    pauses = [outage for outage in ended_outages(ledger) if not ledger.has_boot(outage)]
    _expect_longest(claim, _with_and_without_backup(ledger, pauses))


@checks(_IN_ENDING, "Disk I/O paused for {time}.", "Disk I/O paused for {time} (an assumed figure).")
def io_paused(claim: Claim) -> None:
    expect(claim.ledger.io_pauses, "it never paused")
    claim.expect_time(max(pause.length_us for pause in claim.ledger.io_pauses))


@checks(_IN_ENDING, "No VM was interrupted.", "No role was interrupted.")
def never_interrupted(claim: Claim) -> None:
    interrupted = {span.subject for span in (*claim.ledger.outages, *claim.ledger.io_pauses)}
    expect(not interrupted, f"{sorted(interrupted)} were")


def _expect_cause(claim: Claim, outages: list[Span]) -> None:
    ledger = claim.ledger
    numbers = {number for outage in outages for number in claim.blame.causes(outage, attrgetter("outages"))}
    actions = [ledger.turns[number].action for number in sorted(numbers)]
    is_named = any(is_title_of(ledger.design, claim["action"], action) for action in actions)
    expect(is_named, f"it began with {[action.command for action in actions]}")


@checks(_IN_ENDING, "It began at the step “{action}”.")
def it_began_with(claim: Claim) -> None:
    expect(claim.passage.says("longest downtime"), "no outage is named before")
    if claim.memory.topic:  # otherwise the sentence before is untrue, and is reported
        _expect_cause(claim, claim.memory.topic)


@checks(_IN_ENDING, "The outage began at the step “{action}”.")
def outage_began_with(claim: Claim) -> None:
    """The title has counted all that is down, so this is the beginning of the oldest of those outages."""
    lasting = [outage for outage in claim.ledger.outages if not outage.is_over]
    longest_us = max((outage.length_us for outage in lasting), default=0)
    _expect_cause(claim, [outage for outage in lasting if outage.length_us == longest_us])
    _expect_cause(claim, _with_and_without_backup(claim.ledger, lasting_outages(claim.ledger)))


@checks(_IN_ENDING, "The outage of {vms} began at the step “{action}”.")
def outage_of_some_began_with(claim: Claim) -> None:
    """Where actions overlap, an outage can follow from several. It need not be counted then."""
    own = {turn.number for turn in _turns_named(claim, claim["action"])}
    lasting = (outage for outage in claim.ledger.outages if not outage.is_over)
    causes = {outage.subject: claim.blame.causes(outage, attrgetter("outages")) for outage in lasting}
    shares = [
        (
            {vm_id for vm_id in causes if causes[vm_id] == {number}},
            {vm_id for vm_id in causes if number in causes[vm_id]},
        )
        for number in own
    ]
    said = claim.listed("vms", "vms")
    expect(any(said.is_between(must, may) for must, may in shares), f"the outages follow from the actions {causes}")


@checks(_IN_ENDING, "Up to {time} of changes are lost.")
def lost_up_to(claim: Claim) -> None:
    losses = claim.ledger.lasting_losses
    times_us = [lost_us for _, lost_us in losses]
    expect(losses and None not in times_us, "nothing is lost, or the loss has no bound")
    claim.expect_time(max(times_us))


@checks(_IN_ENDING, "Changes since replication stopped are lost, though this run left no time for any.")
def outdated_copy_took_over(claim: Claim) -> None:
    states = claim.ledger.states
    pairs = (both for before, after in pairwise(states) for both in zip(before.pairs, after.pairs, strict=True))
    expect(any(old.copy.name == "OLD" and old.writable != new.writable for old, new in pairs), "no old copy took over")
    expect(not claim.ledger.lasting_losses, "there was time for changes")


@checks(_ALSO_IN_CAPTIONS, "The link never kept up, so the data loss has no bound.")
def unbounded_loss(claim: Claim) -> None:
    expect(any(loss.value is None and loss.first <= claim.last for loss in claim.ledger.losses), "it has a bound")


@checks(_ALSO_IN_CAPTIONS, *_WAITS_FOR)
def waits_for(claim: Claim) -> None:
    reasons = readings.waiting(claim.state)
    expect(_WAITS_FOR[claim.message.text] in reasons.values(), f"the VMs wait for {reasons}")
    if _WAITS_FOR[claim.message.text] == "paused":
        expect(any(node.paused or node.is_stopping for node in claim.state.nodes), "no server is")


@checks(_IN_ENDING, "Only an administrator can start the replicas.")
def replicas_wait(claim: Claim) -> None:
    down = {outage.subject for outage in lasting_outages(claim.ledger)}
    with_replica = {vm_id for vm_id in down if claim.ledger.design.vm(vm_id).replicated}
    expect(with_replica.difference(claim.state.replica.unreversed), "no VM that is down has a replica")


@checks(_IN_ENDING, "A complete restore from backup is not possible now, because {reason}.")
def cannot_be_restored(claim: Claim) -> None:
    claim.check_reason(claim["reason"], "all", claim.last)


@checks(_IN_ENDING, "{n} VM stays off as planned, to be restored from backup.", "{n} VM stays off as planned.")
def off_as_planned(claim: Claim) -> None:
    off = {outage.subject for outage in lasting_outages(claim.ledger)} & claim.ledger.backup_vms
    is_reported_down = "down" in claim.passage.title.text
    expect(claim["n"] == len(off) or (is_reported_down and claim["n"] < len(off)), f"they are {sorted(off)}")


@checks(_IN_ENDING, "{vm} carries on with {service}.", "{vm} takes over {service}, which is not shown.")
def partner_serves(claim: Claim) -> None:
    members = {vm.id for vm in claim.ledger.design.vms if vm.service == claim["service"]}
    serving = members & claim.ledger.serving(claim.last)
    expect(claim.id_of("vm", "vms") in serving and serving != members, f"of its members, {sorted(serving)} run")


def _turns_named(claim: Claim, title: Message) -> list[Turn]:
    return [turn for turn in claim.ledger.turns if is_title_of(claim.ledger.design, title, turn.action)]


def _last_refusal(claim: Claim, title: Message) -> Turn:
    refused = [turn for turn in _turns_named(claim, title) if claim.ledger.is_refused(turn)]
    expect(refused, f"{title} was not refused")
    later = claim.ledger.turns[refused[-1].number + 1 :]
    expect(all(turn.action.command != refused[-1].action.command for turn in later), f"{title} was done later")
    return refused[-1]


@checks(_IN_ENDING, "“{action}” was refused: {reason}.")
def was_refused(claim: Claim) -> None:
    turn = _last_refusal(claim, claim["action"])
    claim.check_reason(claim["reason"], turn.action.target, turn.first + 1)


@checks(_IN_ENDING, "Refused: {reason}.")
def were_refused(claim: Claim) -> None:
    for title in items_of(claim["reason"]):
        _last_refusal(claim, title)


@checks(_IN_ENDING, "The cluster did not complete {actions}.")
def not_completed(claim: Claim) -> None:
    for title in items_of(claim["actions"]):
        turns = _turns_named(claim, title)
        expect(turns and aims.has_left_something(claim.ledger, turns[-1]), f"{title} left nothing behind")


@checks(_IN_ENDING, "If the other side had reached the witness first, {nodes} would be out of the cluster instead.")
def race(claim: Claim) -> None:
    quorum = claim.state.quorum
    expect(len(quorum.rivals) > 1 and len(quorum.partitions) > 1, "there is no race")
    claim.expect_names("nodes", "nodes", quorum.active_members)


@checks(_ALSO_IN_CAPTIONS, "Traffic moves to {names}.")
def detour(claim: Claim) -> None:
    design, broken = claim.ledger.design, readings.broken_parts(claim.state)
    expect(any(part.startswith(("switch:", "link:")) for part in broken), "no switch or link is down")
    working = {
        switch.name for switch in design.switches if not {f"switch:{switch.id}", f"site:{switch.site}"} & {*broken}
    }
    for link in design.network_links:
        needs = {
            f"link:{link.id}",
            f"site:{link.a}",
            f"site:{link.b}",
            *(f"switch:{end}" for end in link.switches or ()),
        }
        working |= {link.name} if needs.isdisjoint(broken) else set()
    expect(set(claim["names"]) <= working, f"only {sorted(working)} work")


@checks(_IN_ENDING, "During this run, Windows would have migrated {vms} to the site of its CSV, which is not shown.")
def would_follow_csv(claim: Claim) -> None:
    """The state does not keep a CSV's owner, but either the VM or a volume must have left its place."""
    ledger, design = claim.ledger, claim.ledger.design
    has_volume_moved = bool(ledger.steps_of_kind("volume-owner-changed"))
    has_volume_moved |= any(span.first for span in ledger.spans(readings.writable_sides))
    for vm_id in claim.listed("vms", "vms").named:
        expect(any(design.lun(lun_id).csv for lun_id in design.vm(vm_id).luns), f"{vm_id} has no CSV")
        sites = {design.node(state.vm(vm_id).node).site for state in ledger.states}
        sites.update(design.site_of(design.lun(lun_id).r1.array) for lun_id in design.vm(vm_id).luns)
        at_start = readings.writable_sides(ledger.states[0])
        sites.update(design.site_of(at_start[lun_id]) for lun_id in design.vm(vm_id).luns if lun_id in at_start)
        expect(has_volume_moved or len(sites) > 1, f"{vm_id} never left the site of its CSV")


@checks(
    _IN_ENDING,
    "The VMs of a quarantined server are assumed to restart. If the server returns within the resiliency period, "
    "Windows may drain it instead.",
)
def quarantine_is_simplified(claim: Claim) -> None:
    expect(claim.ledger.spans(readings.quarantined_nodes), "no server was quarantined")


@checks(
    _IN_ENDING,
    "VMs that cannot leave a server are assumed to shut down with it, and to boot later. By default, Windows saves and "
    "restores them.",
)
def shutdown_is_simplified(claim: Claim) -> None:
    ledger = claim.ledger
    stops = (span for span in ledger.spans(readings.conditions) if span.value == "stopping")
    hosts = (ledger.states[stop.first].node(ledger.host(stop.subject, stop.first)) for stop in stops)
    expect(any(host.is_stopping for host in hosts), "no VM shut down with its server")
