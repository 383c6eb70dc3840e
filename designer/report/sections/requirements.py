"""The chosen variant's table of requirements, as a document prints it."""

from copy import replace

from designer.assessment.requirement_table.row import RequirementRow, RowId, Status
from designer.base.texts import Message, msg, msg_in, one_per_line
from designer.report.column_table import TableBuilder
from designer.report.content import Cell, Table, Tone
from designer.report.evidence import AnalysedDesign, Evidence
lazy from designer.runbook.acceptance.plan import MIGRATION
lazy from designer.runbook.acceptance.timed_restore import restore_event

_SUBJECT_WIDTH = 130.0
STATUS_TONES = {None: Tone.PLAIN, Status.MET: Tone.GOOD, Status.OPEN: Tone.CAUTION, Status.MISSED: Tone.BAD}


def requirements_table(
    evidence: Evidence, *, with_tests: bool = True, with_actions: bool = False, only_targets: bool = False
) -> Table | None:
    """Return the rows, perhaps with the test that proves each; None if the design has no failures to assess."""
    variant = evidence.chosen
    if not variant.failures:
        return None
    # The chapter Current state of a review has its findings, and every action.
    rows = [row for row in evidence.requirements.rows if not (evidence.is_review and row.is_finding)]
    # An accepted error is listed once, with the other accepted findings.
    rows = [row for row in rows if row.kind != "accepted"]
    if only_targets:
        rows = [row for row in rows if not row.is_plain_result]
    with_actions = with_actions and not evidence.is_review

    table = TableBuilder(rows)
    table.add(msg("Requirement"), lambda row: Cell(row.title, strong=True), share=3, least=_SUBJECT_WIDTH)
    table.add(msg("Required"), lambda row: row.required, share=3)
    table.add(msg("Result"), lambda row: row.whole_result, share=4)
    if with_tests:
        table.add(msg_in("requirement", "Test"), lambda row: _test_cell(variant, row), share=0.2, least=34)
    table.add(
        msg_in("requirement", "Status"),
        lambda row: _status_cell(row, with_action=with_actions),
        share=3 if with_actions else 0.2,
        least=52,
    )
    return replace(table.build(msg("Requirements and results"), name="targets"), has_marks=True)


def _status_cell(row: RequirementRow, *, with_action: bool) -> Cell:
    """A row that only follows from another does not repeat that one's action."""
    if row.status is None:
        return Cell("")
    action = row.action if with_action and not row.is_consequence else None
    return Cell(one_per_line(row.status_text, action), STATUS_TONES[row.status])


def _test_cell(variant: AnalysedDesign, row: RequirementRow) -> Cell:
    """Cite the test of the row's worst failure, or that of the restore which follows it."""
    event = MIGRATION if row.id == RowId.SITE_SWITCH else ""
    if (figures := row.figures) is not None:
        event = figures.event
        restores = {effect.event: effect.covered_restore for effect in variant.assessment.singles.of()}
        restore = restores.get(event) if figures.recovery and figures.recovery.needs_backup else None
        if restore and restore.source:
            event = restore_event(restore.source)
    return next((Cell(test.id, mono=True) for test in variant.planned_tests if test.event == event), Cell("–"))


def error_caveat(evidence: Evidence) -> Message | None:
    """Warn that open errors undermine the availability and recovery figures; None without such errors."""
    rules = tuple(dict.fromkeys(finding.rule for finding in evidence.chosen.findings if finding.is_open_error))
    if not rules:
        return None
    return msg("These figures cannot be relied on until the design errors ({rules}) are corrected.", rules=rules)
