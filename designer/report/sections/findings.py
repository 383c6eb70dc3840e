"""The findings chapter: open and waived results of the design rules."""

from designer.analysis.finding import Finding, Severity
from designer.analysis.severity_names import SEVERITY_HEADINGS
from designer.base.texts import Message, as_message, msg, sentences
from designer.model.design import Design
from designer.model.reference.limits import Standing
from designer.report.citations import citations
from designer.report.content import Align, Block, Cell, Column, GroupRow, Paragraph, Row, Section, Table, Tone
from designer.report.evidence import AnalysedDesign
from designer.report.terms import date_text
from designer.resilience.evaluation.name_lists import named
lazy from designer.runbook.dialect import dialect_of
lazy from designer.runbook.provisioning.encryption import encryption_step

_TONES = {Severity.ERROR: Tone.BAD, Severity.WARNING: Tone.CAUTION, Severity.INFO: Tone.PLAIN}


def findings_section(studied: AnalysedDesign, date: str) -> Section:
    """List open findings by severity, then those waived on ``date`` (YYYY-MM-DD or empty)."""
    design = studied.design
    open_findings = [finding for finding in studied.findings if not finding.waived]
    blocks: list[Block] = []
    if open_findings:
        conclusion = msg("The following points of variant {label} need attention.", label=design.label)
        blocks += Paragraph(conclusion, name="conclusion"), _table(design, open_findings)
    else:
        blocks.append(Paragraph(msg("Variant {label} has no open findings.", label=design.label), name="conclusion"))
    accepted = [finding for finding in studied.findings if finding.waived]
    if accepted:
        blocks.append(_accepted(design, accepted, date))
    return Section(msg("Findings"), tuple(blocks))


def _table(design: Design, findings: list[Finding]) -> Table:
    rows: list[Row] = []
    for severity in Severity:
        of_this = [finding for finding in findings if finding.severity is severity]
        if of_this:
            rows.append(GroupRow(SEVERITY_HEADINGS[severity]))
            rows += [_row(design, finding) for finding in of_this]
    columns = (
        Column(msg("Rule"), Align.CENTRE),
        Column(msg("Applies to")),
        Column(msg("Finding"), share=3),
        Column(msg("Remedy"), share=3),
        Column(msg("Source")),
    )
    note = msg("“Assumption” marks a finding, or its threshold, for which no vendor document is cited.")
    return Table(msg("Open findings"), columns, tuple(rows), note, name="open-findings")


def _row(design: Design, finding: Finding) -> Row:
    is_built = finding.rule == "NE02" and any(encryption_step(design, dialect_of(design), design.vms))
    return (
        Cell(finding.rule, _TONES[finding.severity], strong=True),
        _names(design, finding.subjects) or "–",
        _message(finding),
        sentences(finding.remedy, msg("The runbook enables it for generation 2 VMs.")) if is_built else finding.remedy,
        Cell(_evidence_text(finding), Tone.FAINT),
    )


def _names(design: Design, subjects: tuple[str, ...]) -> Message | None:
    """List the first few names as separate arguments, so that default names are translated."""
    return as_message(named(design, subjects)) if subjects else None


def _evidence_text(finding: Finding) -> Message:
    """The vendors' documents, and whether the finding rests on an assumption instead or as well."""
    cited = citations(finding.references)
    if finding.standing is Standing.TO_VERIFY:
        cited += (msg("assumption, confirm with the vendor"),)
    elif finding.standing is Standing.ENTERED:
        cited += (msg("entered by the architect"),)
    elif finding.standing is Standing.JUDGEMENT or not cited:
        cited += (msg("assumption"),)
    return as_message(cited)


def _accepted(design: Design, findings: list[Finding], date: str) -> Table:
    """List waived findings in full, so that approvers see what they accept."""
    rows: list[Row] = []
    for finding in findings:
        if (waiver := finding.waiver) is not None:
            rule, subjects = Cell(finding.rule, strong=True), _names(design, finding.subjects) or "–"
            expiry = date_text(waiver.expires) or "–"
            rows.append((rule, subjects, finding.message, waiver.reason, waiver.owner or "–", expiry))
    columns = (
        Column(msg("Rule"), Align.CENTRE),
        Column(msg("Applies to")),
        Column(msg("Finding"), share=3),
        Column(msg("Justification"), share=3),
        Column(msg("Owner")),
        Column(msg("Valid until")),
    )
    ends = any(finding.waiver is not None and finding.waiver.expires for finding in findings)
    note = msg(
        "Status as of {date}, the date of this document. A finding reopens when its acceptance expires.",
        date=date_text(date),
    )
    return Table(
        msg("Accepted findings"), columns, tuple(rows), note if date and ends else "", name="accepted-findings"
    )


def _message(finding: Finding) -> Message:
    """The finding's message, with a note if its waiver has expired."""
    waiver = finding.waiver
    if waiver is None:
        return finding.message
    return sentences(finding.message, msg("It was accepted until {date}.", date=date_text(waiver.expires)))
