"""The compliance table: each target of the assessment beside the design's result."""

from designer.analysis.headroom import checked_headroom, on_site_note, worst_cpu_load
from designer.analysis.rules.products import figures_note
from designer.assessment.assess import Assessment
from designer.assessment.targets import CAPACITY_TARGETS, TargetCheck
from designer.assessment.tier_results import tier_results
from designer.base.texts import Message, msg, msg_in, msg_n, sentences, site_text
from designer.infrastructure.storage.racks import SiteText, worded_for
from designer.model.policy import FailureCase
from designer.report.content import Align, Cell, Column, GroupRow, Row, Table, Tone
from designer.report.evidence import Evidence
from designer.report.sections.tier_texts import members_note
from designer.runbook.acceptance.plan import MIGRATION
from designer.runbook.acceptance.timed_restore import restore_event

_NOTHING = "–"
_CASES: dict[FailureCase, Message | SiteText] = {
    FailureCase.COMPONENT: msg("A component fails"),
    FailureCase.SITE: SiteText(msg("A site or its storage is lost"), msg("A rack is lost")),
}
_NOT_ASSESSED = Cell(msg("not assessed"), Tone.CAUTION)
_STATUSES = {
    None: Cell(msg_in("requirement", "to be confirmed"), Tone.CAUTION),
    True: Cell(msg_in("requirement", "met"), Tone.GOOD),
    False: Cell(msg_in("requirement", "not met"), Tone.BAD),
}


def requirements_table(evidence: Evidence, *, with_tests: bool = True) -> Table | None:
    """One row per target that is not a tier's, with its test; None if the design has no failure matrix."""
    variant = evidence.chosen
    if not variant.failures:
        return None
    columns = (
        Column(msg("Target"), share=5),
        Column(msg("Required"), share=2),
        Column(msg("Result in {label}", label=variant.design.label), share=4),
        *(Column(msg_in("requirement", "Test"), share=0.2, least=34),) * with_tests,
        Column(msg_in("requirement", "Status"), least=52),
    )
    tests = {test.event: test.id for test in variant.planned_tests} if with_tests else None
    rows = tuple(_row(it, tests) for it in variant.assessment.targets if it.target is not None and it.tier is None)
    return (
        Table(
            msg("Targets and results"),
            columns,
            rows,
            _averages_note(variant.assessment),
            name="targets",
            has_marks=True,
        )
        if rows
        else None
    )


def _averages_note(variant: Assessment) -> Message | str:
    averages = _averaged_losses(variant)
    room = variant.headroom
    if averages and room is not None and room.is_on_site:
        return sentences(averages, on_site_note(variant.design))
    return averages or ""


def _averaged_losses(variant: Assessment) -> Message | None:
    cases = {"headroom": checked_headroom(variant.design), "vcpu-ratio": worst_cpu_load(variant.design)}
    lost = {}
    for check in variant.targets:
        room = cases.get(check.id)
        if check.target is not None and room is not None and room.lost:
            lost[check.id] = site_text(variant.design.name_of(room.lost))
    if not lost:
        return None
    if len(set(lost.values())) == 1:
        _, failed = lost.popitem()
        return msg("Memory and CPU are averaged over the nodes that are left after the loss of {lost}.", lost=failed)
    return msg(
        "Memory and CPU are averaged over the nodes that one failure leaves. The worst for memory is the loss of "
        "{memory}, and for CPU that of {cpu}.",
        memory=lost["headroom"],
        cpu=lost["vcpu-ratio"],
    )


def tiers_table(variant: Assessment) -> Table | None:
    """What each tier requires and achieves, in start order; None without tiers."""
    results, rows = tier_results(variant), list[Row]()
    for cases in zip(*(result.cases for result in results), strict=True):
        rows.append(GroupRow(worded_for(_CASES[cases[0].case], variant.design)))
        for result, case in zip(results, cases, strict=True):
            texts = case.required, case.recovery, case.outage, case.loss
            status = _NOTHING if case.is_met is None else _STATUSES[case.is_met]
            rows.append((Cell(result.group.title, strong=True), str(len(result.group.vms)), *texts, status))
    columns = (
        Column(msg("Tier"), share=2),
        Column(msg("VMs"), Align.RIGHT),
        Column(msg("Required"), share=4),
        Column(msg("Recovery")),
        Column(msg("Outage (RTO)")),
        Column(msg("Data lost (RPO)")),
        Column(msg_in("requirement", "Status"), least=52),
    )
    return (
        Table(
            msg("Recovery targets and results by tier"),
            columns,
            tuple(rows),
            members_note(variant.design),
            name="tiers",
            has_marks=True,
        )
        if rows
        else None
    )


def errors_note(variant: Assessment) -> Message | None:
    """Admit the open errors; the author cannot suppress this. The note on the product stands for its error."""
    note = figures_note(variant.design)
    count = len(variant.errors) - (note is not None)
    if count <= 0:
        return note
    errors = msg_n(
        "{label} has {n} design error to correct first.",
        "{label} has {n} design errors to correct first.",
        count,
        label=variant.design.label,
    )
    return sentences(note, errors)


def error_caveat(evidence: Evidence) -> Message | None:
    """Warn that open errors undermine the availability and recovery figures; None without such errors."""
    rules = tuple(dict.fromkeys(finding.rule for finding in evidence.chosen.findings if finding.is_open_error))
    if not rules:
        return None
    return msg("These figures cannot be relied on until the design errors ({rules}) are corrected.", rules=rules)


def _row(check: TargetCheck, tests: dict[str, str] | None) -> Row:
    event = MIGRATION if check.id == "blackout" else check.effect.event if check.effect else ""
    restore = check.effect.covered_restore if check.effect else None
    if restore and restore.source:
        event = restore_event(restore.source)
    return (
        msg("{title}: {value}", title=check.title, value=check.covers)
        if check.case or check.id == "blackout"
        else check.title,
        check.target or _NOTHING,
        Cell(check.result, capital=True),
        *(() if tests is None else (Cell(tests[event], mono=True) if event in tests else _NOTHING,)),
        _NOT_ASSESSED if check.is_met is None and check.id in CAPACITY_TARGETS else _STATUSES[check.is_met],
    )
