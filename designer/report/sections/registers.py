"""The registers chapter: the targets, the sizing assumptions, and the architect's entries."""

from dataclasses import replace

from designer.base.texts import Message, msg, sentences
from designer.comparison.compare import criterion_title
from designer.model.project_data.register import REQUIREMENT_ANSWER, RegisterEntry, RegisterKind
from designer.report.chapter import Chapter
from designer.report.content import Cell, Column, Row, Section, Table, Text, Tone
from designer.report.evidence import Evidence
from designer.report.sections.requirements import requirements_table, tiers_table
from designer.report.stated_facts import printed_entries, stated_facts
from designer.requirements.table import GROWTH

KIND_TITLES: dict[RegisterKind, Message] = {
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


def registers_section(evidence: Evidence, *, with_tests: bool = True, is_brief: bool = False) -> Section | None:
    """The targets and how each is met, then one table per non-empty register."""
    registers = printed_entries(evidence.project, evidence.chosen.design)
    facts = tuple(stated_facts(evidence.project, evidence.chosen.design))
    targets = requirements_table(evidence, with_tests=with_tests)
    if is_brief:
        # The builder's documents state all but the growth among the targets and the links, so a note holds that.
        facts = tuple(fact for fact in facts if fact[0] == GROWTH.title)
        if facts and targets is not None:
            targets, facts = _with_noted_fact(targets, *facts[0]), ()
    tables = [tiers_table(evidence.chosen.assessment), targets]
    by_kind = {kind: tuple(entry for entry in registers if entry.kind is kind) for kind in RegisterKind}
    for kind, entries in by_kind.items():
        if kind is RegisterKind.ASSUMPTION:
            tables.append(_sizing_assumptions(facts))
        tables.append(_table(kind, entries) if entries else None)
    tables += [_options(entry) for entry in registers if entry.options]
    shown = tuple(table for table in tables if table is not None)
    return Section(Chapter.REGISTERS.heading, shown) if shown else None


def _with_noted_fact(table: Table, title: Message, value: Text, origin: Message) -> Table:
    fact = msg("{title}: {value} ({origin}).", title=title, value=value, origin=origin)
    return replace(table, note=sentences(table.note if isinstance(table.note, Message) else None, fact))


def _sizing_assumptions(facts: tuple[Row, ...]) -> Table | None:
    columns = Column(msg("Sizing assumption"), share=2), Column(msg("Value")), Column(msg("Origin"))
    return Table("", columns, facts) if facts else None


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
        Column(KIND_TITLES[kind], share=4),
        *(Column(titles[name], share=3 if name in _WIDE else 1) for name in used),
    )
    return Table("", columns, tuple(_row(entry, used) for entry in entries))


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
    title = msg("Options for decision {id}", id=entry.id)
    title = msg("{title}, as assessed on {date}", title=title, date=entry.date) if entry.date else title
    return Table(title, columns, rows, _weights_note(entry))


def _weights_note(entry: RegisterEntry) -> Text:
    if not entry.weights:
        return ""
    weights = tuple(
        msg("{criterion} {points}", criterion=criterion_title(weight.criterion), points=weight.points)
        for weight in entry.weights
    )
    return msg("Weights from 0 to 10: {weights}; every other criterion 1.", weights=weights)
