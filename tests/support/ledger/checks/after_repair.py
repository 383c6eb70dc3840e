"""The sentences on what a repair leaves to an administrator."""

from tests.support.ledger import readings
from tests.support.ledger.claims import IN_CAPTIONS, Claim, Place, checks
from tests.support.ledger.phrases import expect

_IN_ENDING = (Place.ENDING,)


def _expect_stopped_between_working_arrays(claim: Claim, key: str) -> None:
    """Expect volumes that are not replicated, not being copied, and whose arrays both work."""
    state, broken = claim.state, readings.broken_parts(claim.state)
    stopped = set()
    for lun_id in readings.unreplicated(state).keys() - readings.copies(state).keys():
        if not any(f"array:{array_id}" in broken for array_id in claim.ledger.design.lun(lun_id).arrays):
            stopped.add(lun_id)
    said = claim.listed(key, "luns")
    expect(said.count and said.is_between((), stopped), f"that holds for {sorted(stopped)}")


@checks(_IN_ENDING, "Replication of {volumes} stays stopped until an administrator resumes it.")
def stays_stopped(claim: Claim) -> None:
    _expect_stopped_between_working_arrays(claim, "volumes")


@checks(IN_CAPTIONS, "{who} is still not copied between the sites")
def is_still_not_copied(claim: Claim) -> None:
    _expect_stopped_between_working_arrays(claim, "who")


@checks(IN_CAPTIONS, "Replication does not resume automatically here, so an administrator must resume it.")
def does_not_resume(claim: Claim) -> None:
    """Some volume must stay as it is until the next action, however long the story waits."""
    ledger = claim.ledger
    later = [turn for turn in ledger.turns if turn.first >= claim.last and turn.action.kind != "wait"]
    until = later[0].first if later else ledger.last
    state = ledger.states[until]
    expect(readings.unreplicated(state).keys() - readings.copies(state).keys(), "it resumes automatically")


@checks(_IN_ENDING, "{volumes} stays at the other site until an administrator moves it back.")
def volumes_stay(claim: Claim) -> None:
    design, sides = claim.ledger.design, readings.writable_sides(claim.state)
    elsewhere = set()
    for vm_id in readings.redirected(claim.state):
        site_id = design.node(claim.ledger.host(vm_id, claim.last)).site
        replicated = sides.keys() & set(design.vm(vm_id).luns)
        elsewhere.update(lun_id for lun_id in replicated if design.site_of(sides[lun_id]) != site_id)
    said = claim.listed("volumes", "luns")
    expect(said.count and said.is_between((), elsewhere), f"{sorted(elsewhere)} are at another site than their VMs")


def _away_from_returned_nodes(claim: Claim) -> set[str]:
    """Return the VMs that run elsewhere, although their own node has come back and is not paused."""
    ledger = claim.ledger
    returned = {span.subject for span in ledger.spans(readings.members) if span.first and not span.is_over}
    returned -= readings.paused_nodes(claim.state).keys()
    return {vm_id for vm_id in ledger.away(claim.last) if ledger.homes[vm_id] in returned}


def _is_in_other_cluster(claim: Claim, vm_id: str) -> bool:
    ledger, design = claim.ledger, claim.ledger.design
    sites = {design.node(node_id).site for node_id in (ledger.homes[vm_id], ledger.host(vm_id, claim.last))}
    return design.replica is not None and len(sites) > 1


@checks(_IN_ENDING, "{who} returns to the primary site only with a planned failover.")
def returns_with_planned_failover(claim: Claim) -> None:
    away = _away_from_returned_nodes(claim)
    claim.expect_names("who", "vms", {vm_id for vm_id in away if _is_in_other_cluster(claim, vm_id)})


@checks(_IN_ENDING, "Automatic failback is off, so {who} returns only when an administrator moves it back.")
def returns_with_manual_failback(claim: Claim) -> None:
    manual = {group.vm for group in claim.ledger.design.groups if not group.auto_failback}
    away = _away_from_returned_nodes(claim) & manual
    claim.expect_names("who", "vms", {vm_id for vm_id in away if not _is_in_other_cluster(claim, vm_id)})
