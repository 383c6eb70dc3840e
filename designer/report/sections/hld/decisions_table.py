"""The table of design decisions: ours, and then those of the architect's register. Each row is a passage."""

from collections.abc import Iterator

from designer.base.texts import msg, with_aside, with_commas, with_full_stop
from designer.model.project_data.register import RegisterEntry, RegisterKind
from designer.report.content import Cell, Column, Paragraph, Section, TableRow, Text
from designer.report.evidence import Evidence
from designer.report.sections.hld.decisions import DesignDecision, design_decisions
from designer.report.stated_facts import printed_entries

_COLUMNS = (
    Column(msg("We chose"), share=2, least=110),
    Column(msg("Because"), share=3),
    Column(msg("Instead of"), share=3),
)


def decisions_section(evidence: Evidence, *, with_own: bool) -> Section | None:
    """A table in which no decision has an alternative has no column for it."""
    ours = design_decisions(evidence)
    entries = printed_entries(evidence.project, evidence.chosen.design) if with_own else ()
    own = [entry for entry in entries if entry.kind is RegisterKind.DECISION]
    if not ours and not own:
        return None
    grounds = [ground for decision in ours for ground in decision.grounds]
    columns = _COLUMNS if any(ground.instead_of for ground in grounds) else _COLUMNS[:2]
    rows = [row for decision in ours for row in _our_rows(decision, columns)]
    rows += [_own_row(entry, columns) for entry in own]
    return Section(msg("Design decisions"), tuple(rows), name="decisions", whole=True)


def _our_rows(decision: DesignDecision, columns: tuple[Column, ...]) -> Iterator[Paragraph]:
    """Yield a row for each reason. Only the first names the choice, and together they are one passage."""
    choice: Text = decision.choice
    for ground in decision.grounds:
        row = _row(columns, choice, ground.reason, ground.instead_of or "–")
        yield Paragraph(ground.text, label=choice and with_full_stop(choice), name=decision.key, row=row)
        choice = ""


def _own_row(entry: RegisterEntry, columns: tuple[Column, ...]) -> Paragraph:
    """The rows share one name, since the register is where they are edited."""
    details = [detail for detail in (entry.date, entry.owner, entry.status) if detail]
    reason: Text = entry.reason
    if details:
        reason = with_aside(entry.reason, with_commas(*details)) if entry.reason else with_commas(*details)
    return Paragraph(reason, label=entry.text, name="own", row=_row(columns, entry.text, reason or "–", "–"))


def _row(columns: tuple[Column, ...], choice: Text, reason: Text, instead_of: Text) -> TableRow:
    cells = (Cell(choice, strong=True), Cell(reason), Cell(instead_of))
    return TableRow(columns, cells[: len(columns)])
