"""What is said of ransomware and of restores from backup."""

from collections.abc import Callable

from designer.engine.kernel.state import ClusterState
from tests.support.ledger import readings
from tests.support.ledger.checks.results import restarted
from tests.support.ledger.claims import AT_THE_END, IN_CAPTIONS, IN_RESULTS, Claim, Place, checks
from tests.support.ledger.phrases import expect


def _with_data(data: str, state: ClusterState) -> set[str]:
    return {vm.id for vm in state.vms if vm.data == data}


def _new_vms(state: ClusterState) -> set[str]:
    return set(state.backup.new_vms) if state.backup else set()


def _step(claim: Claim, kind: str) -> int:
    steps = claim.steps(kind)
    expect(steps, "nothing of the kind happens")
    return steps[-1]


def _state_after(claim: Claim, kind: str) -> ClusterState:
    return claim.ledger.states[_step(claim, kind)]


def _policy(claim: Claim):
    return claim.ledger.design.cluster.requirements.backup


def _has_safe_backup(claim: Claim) -> bool:
    policy = _policy(claim)
    return bool(policy and (policy.immutable_days or policy.repository_immutable_days or policy.offline_days))


@checks(IN_CAPTIONS, "Ransomware encrypts the data of {who}")
def encrypts(claim: Claim) -> None:
    index = _step(claim, "data-encrypted")
    claim.expect_names("who", "vms", _with_data("encrypted", claim.ledger.states[index]))
    expect(not claim.ledger.serving(index), "a VM still serves")


@checks(IN_CAPTIONS, "The ransomware does not reach the VMs")
def encrypts_nothing(claim: Claim) -> None:
    index = _step(claim, "data-encrypted")
    before, after = claim.ledger.states[index - 1 : index + 1]
    expect(_with_data("encrypted", after) == _with_data("encrypted", before), "it encrypts some")
    expect(not claim.ledger.serving(index), "a VM runs, so it can be reached")


@checks(IN_CAPTIONS, "The second copy of {who} is encrypted too")
def mirror_is_encrypted(claim: Claim) -> None:
    design, state = claim.ledger.design, _state_after(claim, "mirror-encrypted")
    used = {lun_id for vm_id in _with_data("encrypted", state) for lun_id in design.vm(vm_id).luns}
    across_racks = {pool.id for pool in design.pools if pool.site is None}
    mirrored = {lun.id for lun in design.luns if lun.r2 or lun.r1.array in across_racks}
    claim.expect_names("who", "luns", (used & mirrored) - readings.unreplicated(state).keys())


@checks(IN_CAPTIONS, "The damage reaches the other site within {time}")
def replicas_are_encrypted(claim: Claim) -> None:
    ledger, index = claim.ledger, _step(claim, "replicas-encrypted")
    attacks_us = [ledger.times_us[attack] for attack in ledger.steps_of_kind("data-encrypted", until=index)]
    claim.expect_time(*(ledger.times_us[index] - attack_us for attack_us in attacks_us))
    claim.expect_time(ledger.design.replica.interval_s * 10**6)


@checks(IN_CAPTIONS, "There is no backup to go back to")
def has_no_backup(claim: Claim) -> None:
    expect(_policy(claim) is None, "there is a backup")


@checks(IN_CAPTIONS, "The attack cannot change the protected backup")
def backup_survives(claim: Claim) -> None:
    expect(_has_safe_backup(claim), "no backup is immutable or offline")


@checks(IN_CAPTIONS, "The backups are encrypted too")
def backups_are_encrypted(claim: Claim) -> None:
    expect(_policy(claim) and not _has_safe_backup(claim), "there is no backup, or one is safe")


@checks(IN_CAPTIONS, "Administrators need {time} to prepare the restore")
def prepares(claim: Claim) -> None:
    ledger, index = claim.ledger, _step(claim, "restore-prepared")
    following = ledger.steps_of_kind("restore-started", "restore-aborted", after=index)[0]
    if ledger.kinds[following] == "restore-started":
        claim.expect_time(ledger.times_us[following] - ledger.times_us[index])


@checks(IN_CAPTIONS, "An administrator turns {who} off for the restore")
def turns_off(claim: Claim) -> None:
    ledger, index = claim.ledger, _step(claim, "turned-off-for-restore")
    before = readings.conditions(ledger.states[index - 1])
    powered = {vm_id for vm_id, condition in before.items() if condition in readings.POWERED}
    claim.expect_names("who", "vms", powered & _with_data("restoring", ledger.states[index]))


@checks(IN_CAPTIONS, "{who} has to wait for new hardware")
def lacks_room(claim: Claim) -> None:
    index = _step(claim, "restore-lacks-room")
    down = claim.ledger.homes.keys() - claim.ledger.serving(index)
    left_out, vms = down - _with_data("restoring", claim.ledger.states[index]), claim.listed("who", "vms")
    expect(vms.count and vms.is_between((), left_out), f"only {sorted(left_out)} are left out")


@checks(
    IN_CAPTIONS,
    "The restore of {who} begins, from the offline media",
    "The restore of {who} begins, from the off-site backup",
    "The restore of {who} begins, from the backup at {site}",
)
def restore_begins(claim: Claim) -> None:
    state = _state_after(claim, "restore-started")
    claim.expect_names("who", "vms", _with_data("restoring", state))
    if "offline" in claim.message.text:
        expect(_policy(claim).offline_days, "there are no offline media")
    elif "off-site" in claim.message.text:
        expect(_policy(claim).copy_place != "none", "there is no copy")
    else:
        site = next(site for site in claim.ledger.design.sites if site.name == claim["site"])
        expect(f"site:{site.id}" not in readings.broken_parts(state), "that site is down")


@checks(IN_CAPTIONS, "The data of {who} is back from the backup")
def data_is_back(claim: Claim) -> None:
    index = _step(claim, "data-restored")
    before, after = claim.ledger.states[index - 1 : index + 1]
    claim.expect_names("who", "vms", {vm_id for vm_id, _ in after.restore_losses[len(before.restore_losses) :]})


@checks(IN_CAPTIONS, "The restore is broken off")
def is_broken_off(claim: Claim) -> None:
    expect(not _with_data("restoring", _state_after(claim, "restore-aborted")), "it goes on")


@checks(IN_RESULTS, "Restored and started: {what}.")
def restored(claim: Claim) -> None:
    expect(claim.steps("data-restored"), "no data has come back")
    restarted(claim)


@checks(AT_THE_END, "The data of {who} is encrypted.")
def is_encrypted(claim: Claim) -> None:
    claim.expect_names("who", "vms", _with_data("encrypted", claim.state))


@checks(AT_THE_END, "The data of {who} is being restored.")
def is_being_restored(claim: Claim) -> None:
    claim.expect_names("who", "vms", _with_data("restoring", claim.state))


@checks(
    AT_THE_END, "{who} was restored onto other storage. Adding it to the cluster and moving it back is not simulated."
)
def is_no_role(claim: Claim) -> None:
    claim.expect_names("who", "vms", _new_vms(claim.state))


def _is_about(claim: Claim, vm_ids: set[str]) -> bool:
    return claim.subject.removeprefix("vm:") in vm_ids


def _has_failed(state: ClusterState, *kinds: str) -> bool:
    return any(part.startswith(kinds) for part in readings.broken_parts(state))


_REASONS: dict[str, Callable[[Claim, ClusterState], object]] = {
    "the design has no backup": lambda claim, _: _policy(claim) is None,
    "no backup is immutable or offline, so the ransomware has encrypted them too": lambda claim, _: (
        not _has_safe_backup(claim) and claim.ledger.steps_of_kind("data-encrypted", until=max(claim.moments))
    ),
    "every usable backup is at a site that is down": lambda _, state: _has_failed(state, "site:"),
    "no link leads from the backup to the servers": lambda _, state: readings.broken_parts(state),
    "another restore is under way": lambda _, state: state.backup and state.backup.is_restoring,
    "no VM is encrypted or has lost its disks": lambda _, state: not _with_data("encrypted", state),
    "no running server reaches the storage to restore onto": lambda _, state: readings.broken_parts(state),
    "the servers and storage that are left have no room, so new hardware is needed": lambda _, state: _has_failed(
        state, "site:", "array:"
    ),
    "the remaining servers and storage do not have room for every VM that needs restoring": lambda _, state: (
        _has_failed(state, "site:", "array:")
    ),
    "only restored VMs are away, and moving those back is not simulated": lambda claim, state: (
        set() < {vm.id for vm in state.vms if vm.node != claim.ledger.homes[vm.id]} <= _new_vms(state)
    ),
    "its disks are encrypted, and only a restore from backup helps": lambda claim, state: _is_about(
        claim, _with_data("encrypted", state)
    ),
    "it is being restored from backup": lambda claim, state: _is_about(claim, _with_data("restoring", state)),
    "replication passes the encryption on, so only a restore from backup helps": lambda _, state: (
        _with_data("encrypted", state) or _with_data("restoring", state)
    ),
    "it was restored as a new VM, which is not a cluster role yet": lambda claim, state: _is_about(
        claim, _new_vms(state)
    ),
    "restored VMs run there that are not cluster roles yet": lambda claim, state: any(
        state.vm(vm_id).node in claim.ledger.nodes_of(claim.subject) for vm_id in _new_vms(state)
    ),
}


@checks((Place.REASON,), *_REASONS)
def reason_holds(claim: Claim) -> None:
    holds = _REASONS[claim.message.text]
    expect(any(holds(claim, claim.ledger.states[index]) for index in claim.moments), "that is not so")
