"""The changes chapter: differences from the latest baseline and their impact."""

from designer.base.texts import Message, msg
from designer.comparison.compare import FailureLine
from designer.comparison.criterion import Criterion
from designer.comparison.diff.change_texts import altered_texts, element_text
from designer.comparison.diff.consequences import Consequences, consequences
from designer.comparison.diff.difference import Difference, difference
from designer.model.design import Design
from designer.model.project_data.baseline import Baseline
from designer.report.content import Block, Bullets, Cell, Column, Paragraph, Row, Section, Table, Text
from designer.report.evidence import Evidence
from designer.report.sections.comparison import criterion_cell
from designer.report.sections.failures import outcome_cell


def changes_section(evidence: Evidence) -> Section | None:
    """Compare the chosen design with the latest baseline that contains it; None if there is no such baseline."""
    design = evidence.chosen.design
    known = [kept for kept in evidence.project.kept_baselines if any(old.id == design.id for old in kept.designs)]
    if not known:
        return None
    baseline = known[-1]
    before = baseline.design(design.id)
    changes = difference(before, design)
    if changes.is_empty:
        return Section(msg("Changes"), (Paragraph(_unchanged(baseline)),))
    impact = consequences(evidence.project, before, design)
    blocks: list[Block] = [Paragraph(_since(baseline)), Bullets(_changes(changes, before, design))]
    rows = (
        *(_figure_row(criterion) for criterion in impact.criteria),
        *(_failure_row(line) for line in impact.failures),
    )
    if rows:
        columns = (Column(msg("Item"), share=3), Column(baseline.name, share=2), Column(msg("Now"), share=2))
        blocks.append(Table(msg("Impact of the changes"), columns, rows))
    findings = _findings(impact)
    if findings:
        blocks.append(Bullets(findings))
    return Section(msg("Changes"), tuple(blocks))


def _since(baseline: Baseline) -> Message:
    if not baseline.date:
        return msg("Changes since the baseline “{name}”:", name=baseline.name)
    return msg("Changes since the baseline “{name}” of {date}:", name=baseline.name, date=baseline.date)


def _unchanged(baseline: Baseline) -> Message:
    return msg("Nothing has changed since the baseline “{name}”.", name=baseline.name)


def _changes(diff: Difference, before: Design, after: Design) -> tuple[Text, ...]:
    texts: list[Text] = []
    if diff.added:
        texts.append(msg("Added: {names}", names=_names(after, diff.added)))
    if diff.removed:
        texts.append(msg("Removed: {names}", names=_names(before, diff.removed)))
    return (*texts, *altered_texts(diff, before, after))


def _names(design: Design, elements: tuple[str, ...]) -> tuple[Text, ...]:
    """Return distinct names; a VM, its group and its LUN often share one."""
    return tuple(dict.fromkeys(element_text(design, element_id) for element_id in elements))


def _figure_row(criterion: Criterion) -> Row:
    return (Cell(criterion.title), *(criterion_cell(criterion, cell) for cell in criterion.cells))


def _failure_row(line: FailureLine) -> Row:
    return (Cell(line.title, capital=True), *(outcome_cell(verdict) for verdict in line.verdicts))


def _findings(impact: Consequences) -> tuple[Text, ...]:
    new = [msg("New finding {rule}: {text}", rule=finding.rule, text=finding.message) for finding in impact.new]
    gone = [msg("Resolved finding {rule}: {text}", rule=finding.rule, text=finding.message) for finding in impact.gone]
    return (*new, *gone)
