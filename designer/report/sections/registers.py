"""The registers chapter: the architect's entries, with the assessment's targets and remaining risks."""

from designer.assessment.risks import Risk
from designer.base.texts import Message, msg, msg_in, msg_n
from designer.comparison.compare import criterion_title
from designer.model.project_data.register import REQUIREMENT_ANSWER, RegisterEntry, RegisterKind
from designer.report.content import Align, Cell, Column, Origin, Row, Section, Table, Text, Tone
from designer.report.evidence import Evidence
from designer.report.sections.requirements import requirements_table

_CAPTIONS: dict[RegisterKind, Message] = {
    RegisterKind.REQUIREMENT: msg("Requirements"),
    RegisterKind.CONSTRAINT: msg("Constraints"),
    RegisterKind.ASSUMPTION: msg("Assumptions"),
    RegisterKind.RISK: msg("Risk register"),
    RegisterKind.DECISION: msg("Decisions"),
}
_TEXT_TITLES: dict[RegisterKind, Message] = {
    RegisterKind.REQUIREMENT: msg("Requirement"),
    RegisterKind.CONSTRAINT: msg("Constraint"),
    RegisterKind.ASSUMPTION: msg("Assumption"),
    RegisterKind.RISK: msg("Risk"),
    RegisterKind.DECISION: msg("Decision"),
}
_FIELDS: dict[str, Message] = {
    "date": msg("Date"),
    "reason": msg("Reason"),
    "mitigation": msg("Mitigation"),
    "verified_by": msg("Verified by"),
    "priority": msg("Priority"),
    "owner": msg("Owner"),
    "status": msg("Status"),
}
_WIDE = frozenset({"reason", "mitigation"})
_LONGEST_YEARS = 1000


def registers_section(evidence: Evidence) -> Section | None:
    """One table per non-empty register. Compliance follows the requirements; the remaining risks precede the risks."""
    registers = evidence.project.registers
    tables: list[Table | None] = []
    for kind in RegisterKind:
        if kind is RegisterKind.RISK:
            tables.append(_remaining_risks(evidence.chosen.assessment.risks))
        if entries := tuple(entry for entry in registers if entry.kind is kind):
            tables.append(_table(kind, entries))
        if kind is RegisterKind.REQUIREMENT:
            tables.append(requirements_table(evidence))
    tables += [_options(entry) for entry in registers if entry.options]
    shown = tuple(table for table in tables if table is not None)
    return Section(msg("Requirements, assumptions and risks"), shown) if shown else None


def _remaining_risks(risks: tuple[Risk, ...]) -> Table | None:
    if not risks:
        return None
    columns = (
        Column(msg("Cause"), share=3),
        Column(msg_in("risk", "Effect"), share=4),
        Column(msg("Remedy"), share=4),
        Column(msg("Expected once in"), Align.RIGHT, share=1.5),
    )
    rows = tuple(
        (
            Cell(risk.cause, strong=True, capital=True),
            Cell(risk.consequence, capital=True),
            risk.remedy,
            _interval(risk),
        )
        for risk in risks
    )
    note = msg(
        "Single failures come first. In each group, data loss leads, unless all copies must fail at once; "
        "likelihood and effect decide the rest."
    )
    return Table(msg("Risks that remain"), columns, rows, note)


def _interval(risk: Risk) -> Cell:
    """The mean time between such events, to one significant digit."""
    if not risk.per_year:
        return Cell(msg("no estimate"), Tone.FAINT)
    years = max(1, round(float(f"{1 / risk.per_year:.0e}")))
    text = msg_n("{n} year", "{n} years", min(years, _LONGEST_YEARS))
    return Cell(msg("over {time}", time=text) if years > _LONGEST_YEARS else text, origin=Origin.ASSUMED)


def _table(kind: RegisterKind, entries: tuple[RegisterEntry, ...]) -> Table:
    """Show only columns that have content; requirements always have the answer column."""
    is_requirement = kind is RegisterKind.REQUIREMENT
    used = [
        name
        for name in _FIELDS
        if any(getattr(entry, name) for entry in entries) or (is_requirement and name == "reason")
    ]
    titles = _FIELDS | ({"reason": REQUIREMENT_ANSWER} if is_requirement else {})
    columns = (
        Column(msg("ID")),
        Column(_TEXT_TITLES[kind], share=4),
        *(Column(titles[name], share=3 if name in _WIDE else 1) for name in used),
    )
    return Table(_CAPTIONS[kind], columns, tuple(_row(entry, used) for entry in entries))


def _row(entry: RegisterEntry, used: list[str]) -> Row:
    values: list[Cell | Text] = [Cell(entry.id, mono=True), entry.text]
    fields: dict[str, Cell | Text] = {name: getattr(entry, name) for name in used}
    if entry.kind is RegisterKind.REQUIREMENT and not entry.reason:
        fields["reason"] = Cell(msg("not answered yet"), Tone.FAINT)
    return (*values, *fields.values())


def _options(entry: RegisterEntry) -> Table:
    """The options of a decision, with its criteria weights as a note."""
    columns = (
        Column(msg("Option"), share=1),
        Column(msg("Pros"), share=3),
        Column(msg("Cons"), share=3),
    )
    rows = tuple(
        (
            Cell(msg("{option} (chosen)", option=option.label), strong=True) if option.chosen else Cell(option.label),
            option.speaks_for or "–",
            option.speaks_against or "–",
        )
        for option in entry.options
    )
    return Table(msg("Options for decision {id}", id=entry.id), columns, rows, _weights_note(entry))


def _weights_note(entry: RegisterEntry) -> Text:
    if not entry.weights:
        return ""
    weights = tuple(
        msg("{criterion} {points}", criterion=criterion_title(weight.criterion), points=weight.points)
        for weight in entry.weights
    )
    return msg("Weights from 0 to 10: {weights}; every other criterion 1.", weights=weights)
