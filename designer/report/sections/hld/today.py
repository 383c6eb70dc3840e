"""What the documents say of a cluster that exists: its state."""

from collections.abc import Iterator
from copy import replace

from designer.assessment.assess import Assessment
from designer.assessment.requirement_table.condition_rows import findings_behind
from designer.assessment.requirement_table.row import RequirementRow
from designer.base.texts import Message, msg, one_per_line, sentences
from designer.comparison.requirements import requirements_of
from designer.report.column_table import TableBuilder
from designer.report.content import Block, Cell, Paragraph
from designer.report.evidence import AnalysedDesign
from designer.report.sections.requirements import STATUS_TONES
from designer.report.sections.story.advice import site_losses_text
from designer.report.sections.story.headlines import as_sentence, failure_headline
from designer.report.sections.variants import overview_figure

_DIAGRAM_HEIGHT = 190.0


def state_blocks(today: AnalysedDesign, *, is_review: bool) -> Iterator[Block]:
    """Yield what a failure does today, the diagram, and the rows that are not met, in the order of the summary.

    Only a review has the rows' actions, since any other document has a plan of its own. A review has the diagram in
    its summary and in the next chapter.
    """
    if headline := site_losses_text(today.assessment) or as_sentence(failure_headline(today.assessment)):
        yield Paragraph(headline, name="today")
    if not is_review and today.design.nodes:
        yield replace(overview_figure(today, msg("The cluster today"), _DIAGRAM_HEIGHT), name="today-diagram")

    requirements = requirements_of(today.assessment, with_move=False)
    actions: list[Message | None] = [point.action for point in requirements.open_points]
    rows = [row for row in requirements.rows if row.is_open_point]
    if not rows:
        return
    rows.sort(key=lambda row: actions.index(row.action))
    table = TableBuilder(rows)
    table.add(msg("Subject"), lambda row: Cell(row.title, STATUS_TONES[row.status], strong=True), share=3)
    table.add(msg("Result"), lambda row: _explained_result(today.assessment, row), share=5)
    if is_review:
        first_rows = {row.action: row for row in reversed(rows)}
        above = msg("As above")
        table.add(msg("Action"), lambda row: (row.action or "") if first_rows[row.action] is row else above, share=4)
    yield replace(table.build(msg("What needs attention today"), name="today-rows"), has_marks=True)


def _explained_result(today: Assessment, row: RequirementRow) -> Message:
    """Add the findings that the row stands for, which name the cause. Beside an error, a warning adds nothing."""
    findings = findings_behind(today, row)
    errors = [finding for finding in findings if finding.is_open_error]
    messages = [finding.message for finding in errors or findings]
    return one_per_line(row.whole_result, sentences(*messages) if messages else None)
