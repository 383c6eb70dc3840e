"""The open errors and warnings of a design, and the accepted findings, with one row for each rule.

A remedy is written for the architect, so none is printed. A rule that judges the same as a requirement gives no figure
of its own: it is left out where the requirement is an open point, and otherwise it may quote the requirement's result.
"""

from collections.abc import Iterator, Sequence

from designer.analysis.finding import Finding, Severity
from designer.analysis.run import RULES
from designer.assessment.requirement_table.condition_rows import row_judging
from designer.assessment.requirement_table.row import NOT_ASSESSED
from designer.assessment.requirement_table.table import RequirementTable
from designer.base.grouping import group_by
from designer.base.texts import Message, msg, sentences, with_aside, with_full_stop, with_label
from designer.model.design import Design
from designer.report.content import Block, Cell, Column, Paragraph, Table, Text, Tone
from designer.report.single_rows import ended
from designer.report.terms import date_text

_Row = tuple[Cell, Text]
_NAME_SERVICES_RULE = "CL19"
_QUOTING_RULES = frozenset({"ME02", "ST15", "ST59", "BK06", "MG05"})
"""Their figure is also that of a row for which nobody has set a target."""


def findings_tables(design: Design, findings: Sequence[Finding], requirements: RequirementTable) -> tuple[Block, ...]:
    """Return the open findings and the accepted ones: each as a table, or as a sentence if there is only one."""
    blocks: list[Block] = []
    open_rows = tuple(_open_rows(design, findings, requirements))
    if len(open_rows) == 1:
        blocks.append(_sentence(msg("One weak point remains open."), open_rows[0], "open-findings"))
    elif open_rows:
        columns = (Column(msg("Open finding")), Column(msg("Effect"), share=2))
        blocks.append(Table(msg("Weak points that remain open"), columns, open_rows, name="open-findings"))

    accepted_rows = _accepted_rows(findings)
    if len(accepted_rows) == 1:
        blocks.append(_sentence(msg("One weak point is accepted."), accepted_rows[0], "accepted-findings"))
    elif accepted_rows:
        columns = (Column(msg("Accepted finding")), Column(msg("Justification"), share=2))
        blocks.append(Table(msg("Weak points that are accepted"), columns, accepted_rows, name="accepted-findings"))
    return tuple(blocks)


def _sentence(label: Message, row: _Row, name: str) -> Paragraph:
    title, explanation = row
    return Paragraph(sentences(ended(title.text), ended(explanation)), label=label, name=name)


def _title(finding: Finding) -> Text:
    return next(rule.title for rule in RULES if rule.id == finding.rule)


def _open_rows(design: Design, findings: Sequence[Finding], requirements: RequirementTable) -> Iterator[_Row]:
    """Yield a row for each rule with open errors or warnings, which describes its first finding."""
    for severity in (Severity.ERROR, Severity.WARNING):
        still_open = (finding for finding in findings if finding.severity is severity and not finding.waived)
        explained = [(finding, text) for finding in still_open if (text := _explanation(design, finding, requirements))]
        for (first, explanation), *others in group_by(explained, lambda pair: pair[0].rule).values():
            title = _title(first)
            if others:
                title = with_aside(title, f"{len(others) + 1}×")
            if severity is Severity.ERROR:
                title = with_label(msg("Error"), title)
                yield Cell(title, Tone.BAD, strong=True), explanation
            else:
                yield Cell(title, Tone.CAUTION, strong=True), explanation


def _explanation(design: Design, finding: Finding, requirements: RequirementTable) -> Message | None:
    """Return None if an open point says the same, or if the requirement has no result."""
    if finding.severity is Severity.ERROR:
        # An error has no row of its own where a missed requirement stands for it.
        return finding.message if requirements.of(f"error-{finding.rule}") else None

    if finding.rule == _NAME_SERVICES_RULE and not design.is_in_service:
        return msg(
            "If the cluster stops, so do these services, and its repair needs them. The prerequisites therefore ask "
            "for a domain controller with DNS outside the cluster."
        )

    rows = requirements.of(row_judging(design, finding) or "")
    if any(row.result == NOT_ASSESSED for row in rows):
        return None
    not_agreed = [row for row in rows if row.status is None]
    if finding.rule in _QUOTING_RULES and not_agreed:
        return sentences(*(with_full_stop(with_label(row.title, row.whole_result)) for row in not_agreed))
    return None if any(row.is_open_point for row in rows) else finding.message


def _accepted_rows(findings: Sequence[Finding]) -> tuple[_Row, ...]:
    rows: list[_Row] = []
    for finding in findings:
        if finding.waived and (waiver := finding.waiver) is not None:
            reason: Text = waiver.reason
            if waiver.expires:
                reason = msg("{reason} (until {date})", reason=reason, date=date_text(waiver.expires))
            rows.append((Cell(_title(finding), strong=True), reason))
    return tuple(dict.fromkeys(rows))
