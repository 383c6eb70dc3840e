"""The words for ransomware and for a restore from backup. The film shows most of these steps in their own words."""

from collections.abc import Collection

from designer.base.texts import Message, msg, msg_n
from designer.base.units import duration_text
from designer.engine.kernel.event_context import Narration
from designer.engine.kernel.step_kind import StepKind
from designer.engine.narration.names import vms_text, volumes_text
from designer.infrastructure.backup.plan import BackupPlan, Repository
from designer.model.design import Design

_SOURCE = "docs/backup.md"
_NOTHING = msg("–")

NO_BACKUP = msg("the design has no backup")
NO_SAFE_BACKUP = msg("no backup is immutable or offline, so the ransomware has encrypted them too")
BACKUPS_DOWN = msg("every usable backup is at a site that is down")
RESTORE_RUNS = msg("another restore is under way")
NOTHING_TO_RESTORE = msg("no VM is encrypted or has lost its disks")
NO_SERVER = msg("no running server reaches the storage to restore onto")
NO_ROOM = msg("the servers and storage that are left have no room, so new hardware is needed")
NO_ROOM_FOR_ALL = msg("the remaining servers and storage do not have room for every VM that needs restoring")
NO_LINK = msg("no link leads from the backup to the servers")
BUSY = msg("another operation on it is in progress")
ENCRYPTED = msg("its disks are encrypted, and only a restore from backup helps")
BEING_RESTORED = msg("it is being restored from backup")
REPLICAS_UNSAFE = msg("replication passes the encryption on, so only a restore from backup helps")
NOT_A_ROLE = msg("it was restored as a new VM, which is not a cluster role yet")
ONLY_NEW_VMS_AWAY = msg("only restored VMs are away, and moving those back is not simulated")
HOSTS_NEW_VMS = msg("restored VMs run there that are not cluster roles yet")

NEW_ATTACK = msg("The ransomware has struck again.")
SOURCE_LOST = msg("The site with the backup is down.")
LINK_LOST = msg("No link leads from the backup to the servers.")
DESTINATION_LOST = msg("No running server reaches the storage to restore onto.")


def explain_attack(design: Design, vm_ids: Collection[str]) -> Narration:
    if not vm_ids:
        why = msg("No running server can write to their disks.")
        return Narration(msg("The ransomware does not reach the VMs"), why, _NOTHING, _SOURCE, StepKind.DATA_ENCRYPTED)
    return Narration(
        msg("Ransomware encrypts the data of {who}", who=vms_text(design, vm_ids)),
        msg("A restart or a failover does not help, because it would find the same encrypted disks."),
        msg("The VMs would keep serving their users."),
        _SOURCE,
        StepKind.DATA_ENCRYPTED,
    )


def explain_mirror_encrypted(design: Design, lun_ids: Collection[str]) -> Narration:
    return Narration(
        msg("The second copy of {who} is encrypted too", who=volumes_text(design, lun_ids)),
        msg("Storage replication copies every write, and cannot tell a harmful one from any other."),
        _NOTHING,
        _SOURCE,
        StepKind.MIRROR_ENCRYPTED,
    )


def explain_replicas_encrypted(after_us: int) -> Narration:
    return Narration(
        msg("The damage reaches the other site within {time}", time=duration_text(after_us)),
        msg("The replicas receive the encrypted data with the next replication interval, so a failover does not help."),
        _NOTHING,
        _SOURCE,
        StepKind.REPLICAS_ENCRYPTED,
    )


def explain_backups_after_attack(plan: BackupPlan | None) -> Narration:
    if plan is None:
        text, why = msg("There is no backup to go back to"), msg("The design has no backup policy.")
    elif plan.policy.survives_ransomware:
        text = msg("The attack cannot change the protected backup")
        why = msg(
            "A backup that is immutable or offline cannot be encrypted. We assume that its last restore point is clean."
        )
    else:
        text = msg("The backups are encrypted too")
        why = msg("No backup is immutable or offline, so all data can be lost.")
    return Narration(text, why, _NOTHING, _SOURCE, StepKind.BACKUPS_ATTACKED)


def explain_preparation(time_us: int) -> Narration:
    return Narration(
        msg("Administrators need {time} to prepare the restore", time=duration_text(time_us)),
        msg("The design allows this time for the decision and the preparations."),
        _NOTHING,
        _SOURCE,
        StepKind.RESTORE_PREPARED,
    )


def explain_turned_off(design: Design, vm_ids: Collection[str]) -> Narration:
    return Narration(
        msg("An administrator turns {who} off for the restore", who=vms_text(design, vm_ids)),
        msg("A restore replaces the disks, so it also discards the sound changes since the backup."),
        _NOTHING,
        _SOURCE,
        StepKind.TURNED_OFF_FOR_RESTORE,
    )


def explain_no_room(design: Design, vm_ids: Collection[str]) -> Narration:
    who = vms_text(design, vm_ids)
    return Narration(
        msg_n("{who} has to wait for new hardware", "{who} have to wait for new hardware", len(vm_ids), who=who),
        msg("The site that is left lacks the memory or the disk space for a whole further tier."),
        _NOTHING,
        _SOURCE,
        StepKind.RESTORE_LACKS_ROOM,
    )


def explain_restore(design: Design, vm_ids: Collection[str], source: Repository, *, is_by_tier: bool) -> Narration:
    who = vms_text(design, vm_ids)
    if source.is_offline_media:
        text = msg("The restore of {who} begins, from the offline media", who=who)
    elif source.site is None:
        text = msg("The restore of {who} begins, from the off-site backup", who=who)
    else:
        text = msg("The restore of {who} begins, from the backup at {site}", who=who, site=design.name_of(source.site))
    why = msg("The repository, the links and any mirror limit how fast the data comes back.")
    if is_by_tier:
        why = msg("The tiers are restored in their start order, so the most important VMs come back first.")
    return Narration(text, why, _NOTHING, _SOURCE, StepKind.RESTORE_STARTED)


def explain_data_restored(design: Design, vm_ids: Collection[str], *, is_elsewhere: bool) -> Narration:
    why = msg("The disks are as they were at the last usable restore point.")
    if is_elsewhere:
        why = msg("A VM that is restored onto other storage is not a cluster role until an administrator adds it.")
    text = msg("The data of {who} is back from the backup", who=vms_text(design, vm_ids))
    return Narration(text, why, _NOTHING, _SOURCE, StepKind.DATA_RESTORED)


def explain_broken_off(reason: Message) -> Narration:
    return Narration(msg("The restore is broken off"), reason, _NOTHING, _SOURCE, StepKind.RESTORE_ABORTED)


def explain_new_vm_down(vm: str) -> Narration:
    return Narration(
        msg("{vm} goes down with its server or its storage", vm=vm),
        msg("It is not a cluster role yet, so no other server restarts it."),
        _NOTHING,
        _SOURCE,
        StepKind.VM_DOWN,
    )


def explain_new_vm_off(vm: str) -> Narration:
    return Narration(
        msg("{vm} is restored, but cannot start", vm=vm),
        msg("No server of the site has enough free memory for it."),
        _NOTHING,
        _SOURCE,
        StepKind.VM_STAYS_OFF,
    )
