"""The Backup chapter of a design with a policy: what is kept where, and how long each restore takes."""

from collections.abc import Iterator
from math import ceil, inf

from designer.assessment.assess import Assessment
from designer.assessment.recovery import Means, Recovery, recovery_by
from designer.assessment.recovery_texts import loss_cell, outage_cell
from designer.assessment.requirement_table.row import RowId
from designer.assessment.requirement_table.table import RequirementTable
from designer.assessment.risks import campus_loss
from designer.base.texts import Decimal, Message, msg, msg_n, sentences, with_aside
from designer.base.units import US_PER_S, exact_duration_text, gib_text, percent_text, rate_text
from designer.editing.requirements.backup_texts import retention_text
from designer.infrastructure.backup.mirrors import mirrors_of
from designer.infrastructure.backup.plan import BackupPlan, backup_plan, repository_name
from designer.infrastructure.backup.restore import Restore, estimate_text, largest_vm_restore
from designer.infrastructure.backup.sizing import MOST_FITTED_GIB
from designer.model.backup import BackupPolicy
from designer.model.design import Design
from designer.model.link import RENTED_MBIT
from designer.model.tiers import tier_title
from designer.report.chapter import Chapter
from designer.report.content import Cell, Column, Paragraph, Row, Section, Table
from designer.report.evidence import Evidence
from designer.report.sections.hld.operations import backup_section, backup_software_needs
from designer.report.sections.topics import Topic, topics_table


def backup_chapter(evidence: Evidence) -> Section | None:
    assessment = evidence.chosen.assessment
    design = assessment.design
    plan = backup_plan(design)
    if plan is None:
        return None if design.is_today else backup_section(design, evidence.project.prices)
    table = evidence.requirements
    topics = [*_topics(design, plan), *_restore_topic(design, plan, table)]
    if needs := tuple(backup_software_needs(design)):
        topics.append((msg("Software"), sentences(*needs)))
    blocks = (
        Paragraph(_opening(design, plan), name="conclusion"),
        topics_table(msg("Topic"), msg("Design"), topics, caption=msg("The backup and its size"), name="sizing"),
        _restores_table(assessment, plan, table),
    )
    return Section(Chapter.BACKUP.heading, blocks)


def _opening(design: Design, plan: BackupPlan) -> Message:
    repository = repository_name(design, plan.repository)
    if plan.policy.owned:
        return msg("Your existing backup saves all VMs daily to {repository}.", repository=repository)
    return msg("All VMs are backed up daily to {repository}.", repository=repository)


def _protection(design: Design, plan: BackupPlan) -> Iterator[Message]:
    policy = plan.policy
    if plan.copy:
        yield msg("A copy goes to {repository}.", repository=repository_name(design, plan.copy))
    elif not plan.offline_media:
        yield msg("The backups have no second copy.")

    if policy.repository_lock_days and policy.repository_lock_days == policy.copy_lock_days:
        yield msg("The backups in both places are immutable for {time}.", time=_days(policy.copy_lock_days))
    elif policy.repository_lock_days and not plan.copy:
        yield msg("The backups are immutable for {time}.", time=_days(policy.repository_lock_days))
    else:
        if policy.repository_lock_days:
            yield msg("The first repository is immutable for {time}.", time=_days(policy.repository_lock_days))
        if policy.copy_lock_days:
            yield msg("The copy is immutable for {time}.", time=_days(policy.copy_lock_days))
    if policy.offline_days:
        yield msg(
            "Offline media are rotated at an interval of {time}, and must be kept at another location.",
            time=_days(policy.offline_days),
        )
    if not policy.survives_ransomware:
        yield msg("No backup is immutable or offline, so ransomware can destroy them all.")


def _topics(design: Design, plan: BackupPlan) -> Iterator[Topic]:
    policy = plan.policy
    yield msg("Protection"), sentences(*_protection(design, plan))
    yield msg("Retention"), retention_text(policy)
    yield msg("Capacity"), _capacity(plan)
    yield msg("Daily job"), _daily_time(plan.job_s, policy.backup_window_s)
    if plan.copy:
        first_copy = msg(
            "The initial full copy takes {time} over a link of {rate}.",
            time=estimate_text(plan.first_copy_s),
            rate=rate_text(plan.link_mbit),
        )
        yield msg("Daily copy"), sentences(_daily_time(plan.daily_copy_s, policy.copy_window_s), first_copy)
    if plan.has_outside_copy:
        yield msg("Link for the copy"), _copy_link(plan)


def _copy_link(plan: BackupPlan) -> Message:
    need_mbit = plan.load.copy_need_mbit
    need = msg("A day's changes need {rate} to fit the window.", rate=rate_text(need_mbit))
    rate = rate_text(plan.link_mbit)
    if plan.link_mbit < need_mbit:
        link = msg("The link has only {rate}, which is too little.", rate=rate)
    elif plan.policy.copy_mbit:
        link = msg("The link has {rate}, which is enough.", rate=rate)
    elif any(need_mbit <= mbit < plan.link_mbit for mbit in RENTED_MBIT):
        link = msg("The link has {rate}, because with a slower one a restore would miss a target.", rate=rate)
    else:
        link = msg("The link has {rate}, the next usual size.", rate=rate)
    return sentences(need, link)


def _capacity(plan: BackupPlan) -> Message:
    load = plan.load
    basis = msg(
        "The VMs hold {data} of data. After data reduction, a full backup takes up {full} and each daily backup adds "
        "{increment}.",
        data=gib_text(round(load.used_gib)),
        full=gib_text(round(load.full_gib)),
        increment=gib_text(ceil(load.increment_gib)),
    )
    growth = msg("These sizes include {growth} growth.", growth=percent_text(load.growth_percent))
    sizes = tuple(msg("{value}\u00a0TiB", value=tib) for tib in dict.fromkeys(map(plan.ordered_tib, plan.repositories)))
    order = msg("The capacity to order is at least {size}.", size=sizes)
    if plan.policy.owned:
        order = msg("Check that the existing backup has this capacity; none is bought.")
    caveat = (
        msg("With this much data, ask the backup vendor to confirm the repository size.")
        if load.today_gib > MOST_FITTED_GIB
        else None
    )
    cloning = msg("This assumes block cloning (ReFS or XFS), which lets full backups share unchanged data.")
    needed = sentences(_needed_space(plan), cloning if plan.policy.block_cloning else None)
    return sentences(needed, order, basis, growth if load.growth_percent else None, caveat)


def _needed_space(plan: BackupPlan) -> Message:
    size = gib_text(ceil(plan.needed_gib(plan.repository)))
    if plan.copy is None:
        return msg("The repository needs {size}, including working space.", size=size)
    if plan.needed_gib(plan.copy) == plan.needed_gib(plan.repository):
        return msg("Each repository needs {size}, including working space.", size=size)
    copy_size = gib_text(ceil(plan.needed_gib(plan.copy)))
    return msg(
        "The first repository needs {size} and the copy {copy}, including working space.", size=size, copy=copy_size
    )


def _daily_time(time_s: float, window_s: int) -> Message:
    times = {"time": estimate_text(time_s), "window": exact_duration_text(window_s * US_PER_S)}
    if time_s > window_s:
        return msg("It does not fit its window of {window} ({time}).", **times)
    return msg("It takes {time}, within its window of {window}.", **times)


def _restore_topic(design: Design, plan: BackupPlan, table: RequirementTable) -> Iterator[Topic]:
    """Say what the restore times include, and what comes on top."""
    policy = plan.policy
    parts = []
    mirror_mb_s = min((mirror.rate_mb_s for mirror in mirrors_of(design)), default=inf)
    if mirror_mb_s < policy.restore_mb_s:
        rate = msg("{value}\u00a0MB/s", value=Decimal(mirror_mb_s, 1, keep_zeros=False))
        parts.append(msg("The mirror's links limit a restore to mirrored volumes to {rate}.", rate=rate))
    if policy.replacement_wait_s:
        wait = exact_duration_text(policy.replacement_wait_s * US_PER_S)
        parts.append(
            msg("If a restore needs new hardware, its outage includes {time} to replace the hardware.", time=wait)
        )
    if table.of(RowId.RANSOMWARE) and policy.survives_ransomware:
        parts.append(_after_attack(policy))
    if parts:
        yield msg("Restores"), sentences(*parts)


def _after_attack(policy: BackupPolicy) -> Message:
    if policy.clean_up_wait_s is None:
        return msg(
            "After a ransomware attack, allow extra time to remove the malware and to find a clean restore point."
        )
    return msg(
        "After a ransomware attack, we allow {time} to clean up. Add the time to find a clean restore point.",
        time=exact_duration_text(policy.clean_up_wait_s * US_PER_S),
    )


def _restores_table(assessment: Assessment, plan: BackupPlan, table: RequirementTable) -> Table:
    """The lines for a lost site and for ransomware quote the table of requirements."""
    design = assessment.design
    one_vm = recovery_by(Restore(plan.repository, (largest_vm_restore(design, plan),)))
    lines = [
        (
            msg("A VM is deleted or corrupted"),
            msg("One VM (at worst, the largest)"),
            outage_cell(one_vm),
            loss_cell(one_vm),
        )
    ]

    for row in table.of(RowId.SITE):
        figures = row.figures
        if figures and figures.recovery and figures.recovery.needs_backup:
            lines.append((row.subject, _restored_vms(figures.recovery, row.tier), figures.downtime, figures.data_loss))

    campus = campus_loss(design)
    if campus and campus.restore:
        recovery = recovery_by(campus.restore)
        event = msg("The whole campus is lost")
        lines.append((event, _restored_vms(recovery, None), outage_cell(recovery), loss_cell(recovery)))

    attack, attack_row = assessment.attack, table.overall(RowId.RANSOMWARE)
    if attack and attack_row and attack_row.figures:
        restored = msg("No backup is safe")
        if attack.reach:
            restored = msg("All VMs; {reach}", reach=attack.reach)
        lines.append((attack_row.subject, restored, attack_row.figures.downtime, attack_row.figures.data_loss))

    rows: list[Row] = []
    previous = None
    for event, *cells in lines:
        rows.append((Cell("" if event == previous else event, strong=True), *cells))
        previous = event
    columns = (
        Column(msg("Event"), share=3),
        Column(msg("What is restored"), share=3),
        Column(msg("Outage (RTO)"), least=96),
        Column(msg("Data lost (RPO)"), least=80),
    )
    return Table(msg("Restores from backup"), columns, tuple(rows), name="restores")


def _restored_vms(recovery: Recovery, tier: str | None) -> Message:
    vms = msg_n("{n} VM", "{n} VMs", recovery.count)
    if tier is not None:
        vms = with_aside(tier_title(tier), vms)
    return msg("No backup is left for {vms}", vms=vms) if recovery.means is Means.LOST else vms


def _days(count: int) -> Message:
    return msg_n("{n} day", "{n} days", count)
