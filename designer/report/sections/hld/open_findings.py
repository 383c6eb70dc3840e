"""The open errors and warnings of a design, and the accepted findings, with one row for each rule."""

from collections.abc import Iterator, Sequence

from designer.analysis.finding import Finding, Severity
from designer.analysis.run import RULES
from designer.base.grouping import group_by
from designer.base.texts import msg, sentences
from designer.report.content import Cell, Column, Row, Table, Text, Tone
from designer.report.terms import date_text


def findings_tables(findings: Sequence[Finding]) -> tuple[Table, ...]:
    """Return the table of open findings and that of accepted ones, each only if it has a row."""
    open_columns = (Column(msg("Open finding")), Column(msg("Effect and remedy"), share=2))
    accepted_columns = (Column(msg("Accepted finding")), Column(msg("Justification"), share=2))
    tables = (
        Table(msg("Weak points that remain open"), open_columns, tuple(_open_rows(findings)), name="open-findings"),
        Table(
            msg("Weak points that are accepted"), accepted_columns, _accepted_rows(findings), name="accepted-findings"
        ),
    )
    return tuple(table for table in tables if table.rows)


def _title(finding: Finding) -> Text:
    return next(rule.title for rule in RULES if rule.id == finding.rule)


def _open_rows(findings: Sequence[Finding]) -> Iterator[Row]:
    """Yield a row for each rule with open errors or warnings, which describes its first finding."""
    for severity in (Severity.ERROR, Severity.WARNING):
        still_open = (finding for finding in findings if finding.severity is severity and not finding.waived)
        for first, *others in group_by(still_open, lambda finding: finding.rule).values():
            title = _title(first)
            if others:
                title = msg("{value} ({origin})", value=title, origin=f"{len(others) + 1}×")
            explanation = sentences(first.message, first.remedy)
            if severity is Severity.ERROR:
                title = msg("{title}: {value}", title=msg("Error"), value=title)
                yield Cell(title, Tone.BAD, strong=True), explanation
            else:
                yield Cell(title, Tone.CAUTION, strong=True), explanation


def _accepted_rows(findings: Sequence[Finding]) -> tuple[Row, ...]:
    rows: list[Row] = []
    for finding in findings:
        if finding.waived and (waiver := finding.waiver) is not None:
            reason: Text = waiver.reason
            if waiver.expires:
                reason = msg("{reason} (until {date})", reason=reason, date=date_text(waiver.expires))
            rows.append((Cell(_title(finding), strong=True), reason))
    return tuple(dict.fromkeys(rows))
