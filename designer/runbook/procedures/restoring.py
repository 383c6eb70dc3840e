"""The restore from backup, which is the same in every architecture. It names no product, and so has no commands."""

from collections.abc import Iterator

from designer.assessment.ransomware import attack_on
from designer.base.texts import Message, msg, sentences
from designer.infrastructure.backup.plan import backup_plan, repository_name
from designer.model.design import Design
from designer.model.tiers import is_from_backup
from designer.runbook.procedures.power import name_servers
from designer.runbook.provisioning.guardian_certificates import IMPORT_CERTIFICATES, has_key_protectors
from designer.runbook.restores import restore_notes
from designer.runbook.steps import EVERY_NODE, RESTORE, RunbookProcedure, RunbookStep, StaffRole
from designer.runbook.tiers import order_note

WHEN_RESTORE = msg("When no usable copy of a VM's disks is left, or after a ransomware attack.")


def plans_restores(design: Design) -> bool:
    """Whether the design has a backup policy, or a tier that relies on a backup."""
    return backup_plan(design) is not None or any(is_from_backup(design, vm) for vm in design.vms)


def restore_procedure(design: Design) -> Iterator[RunbookProcedure]:
    if not plans_restores(design):
        return
    decide = RunbookStep(
        msg("Decide to restore"),
        points=(
            msg("The data cannot be recovered soon enough by a repair or a failover."),
            msg("The owners of the VMs accept the loss of all changes since the chosen restore point."),
            msg("Backup jobs are paused, so that no restore point expires."),
        ),
        notes=(*restore_notes(design), _encryption_note(design)),
        owner=StaffRole.LEAD,
        is_condition=True,
    )
    rebuild = RunbookStep(
        msg("Rebuild the volumes"),
        seen=msg("The servers that will run the VMs have enough free memory and disk space."),
        points=(
            msg("Repair or replace the lost hardware, unless the rest has room."),
            msg(
                "Repeat the build steps for the lost servers and volumes only. Never format a volume that has survived."
            ),
        ),
        owner=StaffRole.STORAGE,
        is_condition=True,
    )
    restore = RunbookStep(
        msg("Restore and start the VMs"),
        seen=msg("Every VM is running."),
        points=(
            *_source_points(design),
            msg("Begin with the domain controllers and DNS servers that are still missing."),
            *order_note(design, design.vms),
            msg("If a VM was restored from backup, keep its original off and away from the network."),
        ),
        owner=StaffRole.STORAGE,
        runs_on=msg("the backup server"),
    )
    protect = RunbookStep(
        msg("Protect the restored VMs"),
        seen=msg("The first backup has completed without errors."),
        points=(
            msg("If a domain controller runs on a temporary host or disk, move it to its usual place."),
            msg("Repeat the build steps that configure and protect these VMs."),
            msg("Have their owners check the data, and resume the backup jobs."),
        ),
    )
    steps = (decide, _directory_step(design), rebuild, *_certificate_step(design), restore, protect)
    yield RunbookProcedure("Restore", RESTORE, (WHEN_RESTORE,), steps)


def _directory_step(design: Design) -> RunbookStep:
    """The domain comes before the rebuild, in which the nodes join it and form the cluster."""
    notes = [msg("Reinstalled servers must join the domain. If a trusted domain controller still runs, only check it.")]
    if names := tuple(vm.name for vm in name_servers(design)):
        notes.append(msg("Domain controllers and DNS servers in this design: {vms}.", vms=names))
    points = [
        msg(
            "Prepare a clean, unclustered Hyper-V host with a local disk, and sign in as its local administrator. A "
            "reinstalled server will do, but do not use the cluster's storage."
        )
    ]
    if names and has_key_protectors(design):
        points.append(IMPORT_CERTIFICATES)
    points.append(
        msg(
            "Restore one domain controller and a DNS server there, from the same backup as the other VMs. Follow "
            "Microsoft's Active Directory Forest Recovery Guide, also for the remaining controllers."
        )
    )
    return RunbookStep(
        msg("Restore a domain controller if none survives"),
        seen=msg("A domain controller and a DNS server answer on the servers' network."),
        points=tuple(points),
        notes=tuple(notes),
        runs_on=msg("a host outside the cluster"),
        is_condition=True,
    )


def _certificate_step(design: Design) -> Iterator[RunbookStep]:
    if has_key_protectors(design):
        yield RunbookStep(
            msg("Import the guardian certificates"),
            seen=msg("Every server holds the certificates that were saved during the build, if there were any."),
            points=(IMPORT_CERTIFICATES,),
            notes=(msg("A VM with a virtual TPM or encrypted migration needs them to start."),),
            references=("S531",),
            runs_on=EVERY_NODE,
            is_condition=True,
        )


def _encryption_note(design: Design) -> Message:
    advice = msg(
        "After ransomware, first isolate the servers and the backups, clean or reinstall the servers, and change the "
        "passwords. Choose a restore point from before the attack, and check it off the network."
    )
    attack = attack_on(design)
    return sentences(advice, attack.sentence if attack else None)


def _source_points(design: Design) -> Iterator[Message]:
    plan = backup_plan(design)
    if plan is None:
        return
    yield msg(
        "Unless the first step names another source, restore from {repository}.",
        repository=repository_name(design, plan.repository),
    )
    for fallback in filter(None, (plan.copy, plan.offline_media)):
        yield msg("If that backup is lost, restore from {repository}.", repository=repository_name(design, fallback))
    attack = attack_on(design)
    if attack and attack.source:
        protected = repository_name(design, attack.source)
        source = msg("After an attack, restore from {repository}.", repository=protected)
        yield sentences(source, attack.alternative)
