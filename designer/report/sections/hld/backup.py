"""The Backup chapter of a design with a policy: what is kept where, and how long each restore takes."""

from collections.abc import Iterator
from math import ceil, inf

from designer.analysis.rules.backup import PROTECT_A_BACKUP
from designer.assessment.assess import Assessment
from designer.assessment.effects import FailureKind
from designer.assessment.ransomware import RANSOMWARE, Attack
from designer.assessment.recovery import Means, recovery_by
from designer.assessment.risks import campus_loss
from designer.base.texts import Decimal, Message, msg, msg_in, msg_n, sentences
from designer.base.units import US_PER_S, exact_duration_text, gib_text, percent_text, rate_text
from designer.editing.requirements.backup_texts import retention_text
from designer.infrastructure.backup.mirrors import mirrors_of
from designer.infrastructure.backup.plan import BackupPlan, backup_plan
from designer.infrastructure.backup.restore import Restore, estimate_text, largest_vm_restore
from designer.infrastructure.backup.sizing import MOST_FITTED_GIB
from designer.infrastructure.storage.racks import SiteText
from designer.model.backup import BackupPolicy
from designer.model.design import Design
from designer.model.link import RENTED_MBIT
from designer.model.tiers import tier_groups, tier_title
from designer.report.chapter import Chapter
from designer.report.content import Cell, Column, Paragraph, Row, Section, Table, Text
from designer.report.evidence import Evidence
from designer.report.sections.hld.operations import backup_section, backup_software_needs
from designer.report.sections.recovery_cells import recovery_cells
from designer.report.sections.topics import Topic, topics_table
from designer.runbook.restores import repository_name


def backup_chapter(evidence: Evidence) -> Section | None:
    assessment = evidence.chosen.assessment
    design = assessment.design
    plan = backup_plan(design)
    if plan is None:
        return backup_section(design, evidence.project.prices)
    needs = tuple(backup_software_needs(design))
    blocks = (
        Paragraph(_opening(design, plan), name="conclusion"),
        topics_table(
            msg("Topic"), msg("Design"), _topics(design, plan), caption=msg("The backup and its size"), name="sizing"
        ),
        _restores_table(assessment, plan),
        Paragraph(sentences(*needs), name="advice", is_optional=not needs),
    )
    return Section(Chapter.BACKUP.heading, blocks)


def _opening(design: Design, plan: BackupPlan) -> Message:
    repository = repository_name(design, plan.repository)
    job = msg("All VMs are backed up daily to {repository}.", repository=repository)
    if plan.policy.owned:
        job = msg("Your existing backup saves all VMs daily to {repository}.", repository=repository)
    copy = None if plan.offline_media else msg("The backups have no second copy.")
    if plan.copy:
        copy = msg("A copy goes to {repository}.", repository=repository_name(design, plan.copy))
    return sentences(job, copy, *_protection(plan))


def _protection(plan: BackupPlan) -> Iterator[Message]:
    policy = plan.policy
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
        yield PROTECT_A_BACKUP


def _topics(design: Design, plan: BackupPlan) -> Iterator[Topic]:
    policy = plan.policy
    yield msg("Retention"), retention_text(policy)
    yield msg("Capacity"), _capacity(plan)
    yield msg("Daily job"), _daily_time(plan.job_s, policy.backup_window_s)
    if plan.copy:
        first_copy = msg(
            "First copy: {time}, over a link of {rate}.",
            time=estimate_text(plan.first_copy_s),
            rate=rate_text(plan.link_mbit),
        )
        yield msg("Daily copy"), sentences(_daily_time(plan.daily_copy_s, policy.copy_window_s), first_copy)
    if plan.has_outside_copy:
        yield msg("Link for the copy"), _copy_link(plan)
    yield msg("Assumptions"), _assumptions(design, plan)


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
        "For {data} of data, a full backup takes {full} and a day's changes {increment}.",
        data=gib_text(round(load.used_gib)),
        full=gib_text(round(load.full_gib)),
        increment=gib_text(ceil(load.increment_gib)),
    )
    growth = msg("This includes {growth} growth.", growth=percent_text(load.growth_percent))
    sizes = tuple(msg("{value}\u00a0TiB", value=tib) for tib in dict.fromkeys(map(plan.ordered_tib, plan.repositories)))
    order = msg("The bill asks for at least {size}.", size=sizes)
    if plan.policy.owned:
        order = msg("Check that the existing backup has this capacity; none is bought.")
    caveat = msg("Have the vendor confirm a size for this much data.") if load.today_gib > MOST_FITTED_GIB else None
    return sentences(_needed_space(plan), order, basis, growth if load.growth_percent else None, caveat)


def _needed_space(plan: BackupPlan) -> Message:
    size = gib_text(ceil(plan.needed_gib(plan.repository)))
    if plan.copy is None:
        return msg("The repository needs {size}, with working space.", size=size)
    if plan.needed_gib(plan.copy) == plan.needed_gib(plan.repository):
        return msg("Each repository needs {size}, with working space.", size=size)
    copy_size = gib_text(ceil(plan.needed_gib(plan.copy)))
    return msg("The first repository needs {size} and the copy {copy}, with working space.", size=size, copy=copy_size)


def _daily_time(time_s: float, window_s: int) -> Message:
    times = {"time": estimate_text(time_s), "window": exact_duration_text(window_s * US_PER_S)}
    if time_s > window_s:
        return msg("It does not fit its window of {window} ({time}).", **times)
    return msg("It takes {time}, within its window of {window}.", **times)


def _assumptions(design: Design, plan: BackupPlan) -> Message:
    policy = plan.policy
    rates = msg(
        "Backup and restore run at {rate}, which an acceptance test checks. {change} of the data changes daily, and "
        "backups shrink by {reduction}:1.",
        rate=msg("{value}\u00a0MB/s", value=Decimal(policy.restore_mb_s, 1, keep_zeros=False)),
        change=percent_text(100 * plan.load.change_share, 1),
        reduction=Decimal(policy.reduction, 2, keep_zeros=False),
    )
    cloning = msg("Full backups share their unchanged blocks.") if policy.block_cloning else None
    used = None
    if any(vm.used_disk_gib is None for vm in design.vms):
        used = msg("Disks of unknown usage count as {share} full.", share=percent_text(policy.used_percent))
    return sentences(rates, cloning, used)


def _restores_table(assessment: Assessment, plan: BackupPlan) -> Table:
    design = assessment.design
    largest = largest_vm_restore(design, plan)
    unharmed = (msg("Nothing; the backups grow older"), msg_in("outage", "none"), msg_in("loss of data", "none"))
    one_vm = (msg("That VM; timed for the largest"), *recovery_cells(recovery_by(Restore(plan.repository, (largest,)))))
    rows: list[Row] = [
        (Cell(msg("A repository or its link fails"), strong=True), *unharmed),
        (Cell(msg("A VM is deleted or corrupted"), strong=True), *one_vm),
    ]
    losses = dict(_losses(assessment))
    for title, restore in losses.items():
        rows.extend(_tier_rows(design, title, restore))

    notes = [msg("Times run from the event, and include the decision and the boot.")]
    if plan.load.growth_percent:
        notes.append(msg("They are for the data after growth."))
    notes.extend(_mirror_note(design, plan))
    if any(restore.last.wait_s for restore in losses.values()):
        notes.append(_replacement_note(plan.policy))
    if attack := assessment.attack:
        restored = msg("Nothing is sure to survive")
        if attack.reach:
            restored = msg("All VMs, from up to {reach}", reach=attack.reach)
            notes += (_lower_bound_note(plan.policy), *_attack_basis(plan, attack))
        rows.append((Cell(RANSOMWARE, strong=True), restored, *recovery_cells(attack.recovery)))
    columns = (
        Column(msg("Event"), share=3),
        Column(msg("What is restored"), share=3),
        Column(msg("Outage (RTO)"), least=96),
        Column(msg("Data lost (RPO)"), least=80),
    )
    return Table(msg("Restores from backup"), columns, tuple(rows), sentences(*notes), name="restores", has_marks=True)


def _losses(assessment: Assessment) -> Iterator[tuple[Message, Restore]]:
    """Yield the worst restore after each kind of loss that needs one."""
    titles = {
        FailureKind.ARRAY: msg("An array is destroyed"),
        FailureKind.SITE: SiteText(msg("A site is lost"), msg("A rack is lost")).in_document(assessment.design),
    }
    for kind, title in titles.items():
        worst = assessment.singles.worst_case(kind)
        if worst and worst.restore:
            yield title, worst.restore
    campus = campus_loss(assessment.design)
    if campus and campus.restore:
        yield msg("The whole campus is lost"), campus.restore


def _tier_rows(design: Design, title: Text, restore: Restore) -> Iterator[Row]:
    """Only the first row names the event."""
    for tier in restore.by_tier:
        vms = msg_n("{n} VM", "{n} VMs", len(tier.vms))
        if tier_groups(design):
            vms = msg("{value} ({origin})", value=tier_title(tier.last.tier), origin=vms)
        recovery = recovery_by(tier)
        if recovery.means is Means.LOST:
            vms = msg("No backup is left for {vms}", vms=vms)
        yield Cell(title, strong=True), vms, *recovery_cells(recovery)
        title = ""


def _mirror_note(design: Design, plan: BackupPlan) -> Iterator[Message]:
    rate_mb_s = min((mirror.rate_mb_s for mirror in mirrors_of(design)), default=inf)
    if rate_mb_s < plan.policy.restore_mb_s:
        rate = msg("{value}\u00a0MB/s", value=Decimal(rate_mb_s, 1, keep_zeros=False))
        yield msg("The mirror's links limit a restore to mirrored volumes to {rate}.", rate=rate)


def _replacement_note(policy: BackupPolicy) -> Message:
    if policy.replacement_wait_s is None:
        return msg("The time to deliver hardware to restore to has not been stated.")
    wait = exact_duration_text(policy.replacement_wait_s * US_PER_S)
    return msg("Where no room is left to restore to, they include {time} for replacement hardware.", time=wait)


def _lower_bound_note(policy: BackupPolicy) -> Message:
    bound = msg(
        "The figures for ransomware are lower bounds: finding a clean restore point takes time, and whatever was "
        "written since the attack began is lost too."
    )
    if policy.clean_up_wait_s is None:
        return sentences(bound, msg("The clean-up is not counted."))
    wait = exact_duration_text(policy.clean_up_wait_s * US_PER_S)
    return sentences(bound, msg("The clean-up is counted as {time}.", time=wait))


def _attack_basis(plan: BackupPlan, attack: Attack) -> Iterator[Message]:
    source = attack.source
    if source and source.is_copy and source.site:
        yield msg("VMs that can run at the copy's site are then restored there, and only the others over the link.")
    if plan.offline_media:
        yield msg("Offline media count as one rotation old, and fetching them is not timed.")
    if attack.alternative:
        yield attack.alternative


def _days(count: int) -> Message:
    return msg_n("{n} day", "{n} days", count)
