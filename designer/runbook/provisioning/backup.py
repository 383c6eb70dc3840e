"""The step that sets up the backup. It names no product, and so has no commands."""

from collections.abc import Iterator
from copy import replace

from designer.base.texts import Message, msg, msg_n, sentences, with_label
from designer.editing.requirements.backup_texts import retention_text
from designer.infrastructure.backup.connection import connection_text
from designer.infrastructure.backup.plan import BackupPlan, backup_plan, repository_name
from designer.model.design import Design
from designer.runbook.provisioning.guardian_certificates import SAVE_CERTIFICATES, has_key_protectors
from designer.runbook.steps import RunbookProcedure, RunbookStep, StaffRole


def with_backup_step(build: RunbookProcedure, design: Design) -> RunbookProcedure:
    """End the procedure with the step, if the design has a backup policy."""
    plan = backup_plan(design)
    if plan is None:
        return build
    step = RunbookStep(
        msg("Add the VMs to the existing backup") if plan.policy.owned else msg("Set up the backup"),
        seen=msg("The first backup has completed without errors."),
        points=tuple(_points(design, plan)),
        notes=(msg("Begin with the test VMs, and add each production VM when it has moved."),),
        owner=StaffRole.STORAGE,
        runs_on=msg("the backup server"),
    )
    return replace(build, steps=(*build.steps, step))


def _points(design: Design, plan: BackupPlan) -> Iterator[Message]:
    policy = plan.policy
    install = None if policy.owned else msg("Install and connect the repositories, and install the backup software.")
    yield sentences(install, connection_text(design))
    for repository in plan.repositories:
        name = repository_name(design, repository)
        size = msg("{value}\u00a0TiB", value=plan.ordered_tib(repository))
        immutable = msg_n(
            "Make the backups there immutable for {n} day.",
            "Make the backups there immutable for {n} days.",
            plan.lock_days(repository),
        )
        if repository.is_copy:
            job = msg("Once the link is up, copy each backup to {repository} ({size}).", repository=name, size=size)
        else:
            job = msg("Back up all VMs daily to {repository} ({size}).", repository=name, size=size)
        yield sentences(job, immutable if plan.is_immutable(repository) else None)
    yield with_label(msg("Retention"), retention_text(policy))
    if policy.offline_days:
        yield msg_n(
            "Keep offline media at another location, and rotate them after {n} day.",
            "Keep offline media at another location, and rotate them after {n} days.",
            policy.offline_days,
        )
    if has_key_protectors(design):
        yield SAVE_CERTIFICATES
    yield msg(
        "Check that a restore works without the domain. Keep this runbook and the local, backup and Directory "
        "Services Restore Mode passwords offline."
    )
