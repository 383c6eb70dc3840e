"""The rows for what a variant rests on: its products and their support, its weak points, and its errors."""

from collections.abc import Collection, Iterator, Sequence
from copy import replace

from designer.analysis.finding import Finding, Severity
from designer.analysis.rules.products import fitting_product
from designer.analysis.run import RULES, analyse
from designer.analysis.single_verdicts import failure_case
from designer.assessment.assess import Assessment
from designer.assessment.missing_vote import nodes_with_removed_votes
from designer.assessment.requirement_table import actions
from designer.assessment.requirement_table.row import DESIGN_ERROR, NO_TARGET, RequirementRow, RowId, Status
from designer.base.texts import as_message, msg, msg_in, msg_n, sentence_of, sentences, without_full_stop
from designer.editing.quick_fixes.capacity import PART_BY_RULE, SizedPart
from designer.model.design import Design, oldest_era
from designer.model.era import facts
from designer.model.labels.choice_labels import name_of_choice
from designer.model.policy import FailureCase

_WINDOWS = msg("Windows version")
_TARGET_ROWS = (
    ("availability", RowId.AVAILABILITY, actions.AGREE_TARGET),
    ("accepted-storage", RowId.STORAGE, actions.CHOOSE_STORAGE),
    ("windows-version", RowId.WINDOWS, actions.CHOOSE_WINDOWS),
)
_ROW_BY_PART = {
    SizedPart.MEMORY: RowId.MEMORY,
    SizedPart.CPU: RowId.CPU,
    SizedPart.VOLUMES: RowId.DISK,
    SizedPart.LINKS: RowId.BANDWIDTH,
}
_ROW_BY_RULE = {rule: _ROW_BY_PART[part] for rule, part in PART_BY_RULE.items()} | {
    "SF01": RowId.SERVER,
    "ST12": RowId.SITE,
    "ST13": RowId.LATENCY,
    "SD04": RowId.LATENCY,
    "SD23": RowId.DISTANCE,
    "SD01": RowId.WINDOWS,
    "SD12": RowId.WINDOWS,
}
"""The rules whose error says the same as a row that is missed."""
_ROW_BY_WARNING = {
    **dict.fromkeys(("ST16", "ST18", "SD10", "HR03"), RowId.BANDWIDTH),
    **dict.fromkeys(("ME02", "ME04", "ME11"), RowId.MEMORY),
    **dict.fromkeys(("ME14", "ME15"), RowId.CPU),
    **dict.fromkeys(("ST49", "ST55", "ST56"), RowId.DISK),
    **dict.fromkeys(("ST15", "ST59"), RowId.WRITE_LATENCY),
    **dict.fromkeys(("ST12", "HR12", "BK05", "BK06"), RowId.SITE),
    "SF01": RowId.SERVER,
    "BK04": RowId.RANSOMWARE,
    "MG05": RowId.SITE_SWITCH,
    "ST58": RowId.VENDOR_SUPPORT,
}
"""The row that judges the same as a warning of these rules."""
_OF_ANY_FAILURE = ("SF02", "SF03")
_MOST_FINDINGS = 3
_YEAR_WITHOUT_DATE = 2027
_WRONG_ENABLER_RULES = ("ST01", "ST02")


def condition_rows(variant: Assessment) -> Iterator[RequirementRow | None]:
    """Yield None for a row that does not apply."""
    if count := variant.idle_count:
        result = msg_n("{n} VM cannot run", "{n} VMs cannot run", count)
        subject, required = msg("Normal operation"), msg("all VMs run")
        yield RequirementRow(
            RowId.RUNNING, subject, required, result, Status.MISSED, actions.CORRECT_ERROR, demand=result
        )

    yield from _target_rows(variant)
    yield _end_of_support(variant)
    yield _vendor_support(variant)
    yield _votes(variant)


def error_rows(variant: Assessment, missed_ids: Collection[str]) -> Iterator[RequirementRow]:
    """Yield a row for each rule with errors, unless one of the missed rows says the same."""
    errors: dict[str, list[Finding]] = {}
    for finding in variant.error_findings:
        errors.setdefault(finding.rule, []).append(finding)

    for rule in RULES:
        findings = errors.get(rule.id)
        if not findings:
            continue
        row = RequirementRow(f"error-{rule.id}", rule.title, msg("no design error"), DESIGN_ERROR, kind="error")
        if all(finding.waived for finding in findings):
            reasons = tuple(dict.fromkeys(finding.waiver.reason for finding in findings if finding.waiver))
            yield replace(row, result=msg("accepted error"), detail=as_message(reasons), kind="accepted")
        elif rule.id in _WRONG_ENABLER_RULES:
            yield _wrong_enabler(variant, row)
        elif _ROW_BY_RULE.get(rule.id) not in missed_ids:
            missed = replace(row, status=Status.MISSED, action=actions.CORRECT_ERROR)
            yield _in_words(missed, findings) if variant.design.is_in_service else missed


def warning_rows(variant: Assessment, unmet_ids: Collection[str]) -> Iterator[RequirementRow]:
    """Yield an open row for each rule that warns of Today, unless a row that is not met says the same.

    The warnings of any other variant are for the architect, who can mend or accept them.
    """
    if not variant.design.is_today:
        return
    warnings = [
        finding
        for finding in open_findings(variant)
        if finding.severity is Severity.WARNING and row_judging(variant.design, finding) not in unmet_ids
    ]
    for rule in RULES:
        if findings := [finding for finding in warnings if finding.rule == rule.id]:
            row = RequirementRow(f"warning-{rule.id}", rule.title, NO_TARGET, rule.title, Status.OPEN, kind="warning")
            yield _in_words(row, findings)


def row_judging(design: Design, finding: Finding) -> RowId | None:
    """Return the row that judges the same as an error or a warning, if there is one."""
    if finding.severity is Severity.ERROR:
        return _ROW_BY_RULE.get(finding.rule)
    if finding.rule in _OF_ANY_FAILURE:  # its first subject is the failure that it explains
        is_of_site = failure_case(design.by_id[finding.subjects[0]]) is FailureCase.SITE
        return RowId.SITE if is_of_site else RowId.COMPONENT
    return _ROW_BY_WARNING.get(finding.rule)


def open_findings(variant: Assessment) -> list[Finding]:
    return [finding for finding in analyse(variant.design, variant.today) if not finding.waived]


def _in_words(row: RequirementRow, findings: Sequence[Finding]) -> RequirementRow:
    """Nobody redesigns a cluster that exists, so the row says what was found, and its action is the rule's remedy."""
    findings = [finding for finding in findings if not finding.waived]
    messages = [finding.message for finding in findings[:_MOST_FINDINGS]]
    if more := len(findings) - len(messages):
        messages.append(sentence_of(msg_n("{n} more", "{n} more", more)))
    remedies = dict.fromkeys(finding.remedy for finding in findings[:_MOST_FINDINGS])
    return replace(row, result=without_full_stop(sentences(*messages)), action=without_full_stop(sentences(*remedies)))


def _target_rows(variant: Assessment) -> Iterator[RequirementRow]:
    for target_id, row_id, action in _TARGET_ROWS:
        for check in variant.checks:
            if check.id == target_id and check.target is not None:
                row = RequirementRow(row_id, check.title, check.target, check.result, Status.MET)
                yield row if check.is_met else replace(row, status=Status.MISSED, action=action, demand=check.gap)


def _end_of_support(variant: Assessment) -> RequirementRow | None:
    """Name the end of support from its year on. For Today it is an open point."""
    era = oldest_era(variant.design)
    year = None if era is None else facts(era).support_ended
    this_year = int(variant.today[:4]) if variant.today else _YEAR_WITHOUT_DATE
    if era is None or year is None or this_year < year:
        return None
    if any(check.id == "windows-version" for check in variant.checks):
        return None
    row = RequirementRow(RowId.WINDOWS, _WINDOWS, NO_TARGET, as_message(facts(era).label))
    if this_year == year:
        row = replace(row, detail=msg("support ends in {year}", year=str(year)), kind="ending")
    else:
        row = replace(row, detail=msg("support ended in {year}", year=str(year)), kind="ended")
    return replace(row, status=Status.OPEN, action=actions.UPGRADE_WINDOWS) if variant.design.is_today else row


def _vendor_support(variant: Assessment) -> RequirementRow | None:
    if not variant.unconfirmed_support:
        return None
    subject = msg("Vendor support for the storage")
    required, result = msg_in("support", "confirmed"), msg_in("support", "not confirmed")
    return RequirementRow(RowId.VENDOR_SUPPORT, subject, required, result, Status.OPEN, actions.CONFIRM_SUPPORT)


def _votes(variant: Assessment) -> RequirementRow | None:
    """A server without a vote is no failure, but the client must not learn of Microsoft's advice from someone else."""
    names = tuple(map(variant.design.name_of, nodes_with_removed_votes(variant.design)))
    if not names:
        return None
    result = msg_n("{nodes} has no vote", "{nodes} have no vote", len(names), nodes=names)
    detail = msg("Microsoft advises against removing votes")
    return RequirementRow(RowId.VOTES, msg("Quorum votes"), NO_TARGET, result, detail=detail, kind="removed")


def _wrong_enabler(variant: Assessment, row: RequirementRow) -> RequirementRow:
    """The times are those of the product that suits the arrays, so the row names it."""
    design = variant.design
    fitting = fitting_product(design) or ""
    return replace(
        row,
        subject=msg("Failover software"),
        required=msg("supports the arrays"),
        result=msg("{product} does not support these arrays", product=name_of_choice(design.cluster.enabler.product)),
        detail=msg("all times assume {product}", product=fitting),
        status=Status.MISSED,
        action=actions.order_product(fitting),
    )


def is_about_enabler_name(row: RequirementRow) -> bool:
    """Whether the row is the error that the design names a Cluster Enabler for other arrays."""
    return row.id.removeprefix("error-") in _WRONG_ENABLER_RULES
