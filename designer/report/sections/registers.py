"""The registers chapter: the targets, the sizing assumptions, and the architect's entries."""

import re
from collections.abc import Iterator, Sequence
from operator import attrgetter

from designer.base.replace import replace
from designer.base.texts import Message, msg, sentences
from designer.comparison.criteria import criterion_title
from designer.editing.requirements.table import GROWTH, HEADROOM, VCPU_RATIO
from designer.model.project_data.register import KIND_TITLES, REQUIREMENT_ANSWER, Option, RegisterEntry, RegisterKind
from designer.report.chapter import Chapter
from designer.report.column_table import TableBuilder
from designer.report.content import Block, Cell, Column, Paragraph, Section, Table, Text
from designer.report.evidence import Evidence
from designer.report.sections.hld.conclusions.requirements import defaults_sentence, requirements_conclusion
from designer.report.sections.requirements import requirements_table, tiers_table
from designer.report.sections.services import services_table
from designer.report.stated_facts import printed_entries, stated_facts
from designer.report.user_texts import own_texts

_CAPTIONS: dict[RegisterKind, Message] = {
    RegisterKind.REQUIREMENT: msg("Requirements, and how the design meets them"),
    RegisterKind.CONSTRAINT: msg("Constraints on the design"),
    RegisterKind.ASSUMPTION: msg("Assumptions of the project"),
    RegisterKind.RISK: msg("Risks of the project"),
    RegisterKind.DECISION: msg("Design decisions"),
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
_TEST_ID = re.compile(r"\bT-\d+")


def registers_section(evidence: Evidence, *, with_tests: bool = True, is_brief: bool = False) -> Section | None:
    """The conclusion, the targets and how each is met, then one table per non-empty register.

    ``with_tests`` says that the document has the test plan, so that tests can be cited.
    """
    assessment = evidence.chosen.assessment
    registers = printed_entries(evidence.project, assessment.design)
    if not with_tests:
        registers = tuple(map(_without_cited_tests, registers))
    facts = tuple(stated_facts(assessment.design))
    targets = requirements_table(evidence, with_tests=with_tests)
    if is_brief:
        # The builder's documents state all but the growth among the targets and the links, so a note holds that.
        facts = tuple(fact for fact in facts if fact[0] == GROWTH.title)
        if facts and targets is not None:
            targets, facts = _with_noted_fact(targets, *facts[0]), ()
    elif targets is not None:
        facts = tuple(fact for fact in facts if fact[0] not in {VCPU_RATIO.title, HEADROOM.title})

    prose = "\n".join(own_texts(evidence.project))
    tables: list[Block | None] = [tiers_table(assessment), services_table(assessment.design), targets]
    for kind in RegisterKind:
        entries = tuple(entry for entry in registers if entry.kind is kind)
        if kind is RegisterKind.ASSUMPTION:
            tables += _sizing_assumptions(facts)
        if entries:
            is_referred_to = any(entry.options or entry.id in prose for entry in entries)
            tables.append(_table(kind, entries, with_ids=is_referred_to))
    tables += [_options(entry) for entry in registers if entry.options]
    blocks: list[Block] = [table for table in tables if table is not None]
    if not blocks:
        return None
    if opening := defaults_sentence(assessment) if is_brief else requirements_conclusion(assessment):
        blocks.insert(0, Paragraph(opening, name="conclusion"))
    return Section(Chapter.REGISTERS.heading, tuple(blocks))


def _without_cited_tests(entry: RegisterEntry) -> RegisterEntry:
    return entry.evolve(verified_by="") if _TEST_ID.search(entry.verified_by) else entry


def _with_noted_fact(table: Table, title: Message, value: Text, origin: Message) -> Table:
    fact = _fact_text(title, value, origin)
    return replace(table, note=sentences(table.note if isinstance(table.note, Message) else None, fact))


def _sizing_assumptions(facts: Sequence[tuple[Message, Text, Message]]) -> Iterator[Block]:
    """A single fact needs no table."""
    columns = Column(msg("Sizing assumption"), share=2), Column(msg("Value")), Column(msg("Origin"))
    if facts:
        yield Table(msg("Basis of the sizing"), columns, tuple(facts), name="sizing-basis", is_optional=len(facts) == 1)
    if len(facts) == 1:
        yield Paragraph(_fact_text(*facts[0]), name="sizing-fact")


def _fact_text(title: Message, value: Text, origin: Message) -> Message:
    return msg("{title}: {value} ({origin}).", title=title, value=value, origin=origin)


def _table(kind: RegisterKind, entries: tuple[RegisterEntry, ...], *, with_ids: bool) -> Table:
    """Show only columns that have content."""
    is_requirement = kind is RegisterKind.REQUIREMENT
    titles = _FIELDS | ({"reason": REQUIREMENT_ANSWER} if is_requirement else {})
    table = TableBuilder(entries)
    if with_ids:
        table.add(msg("ID"), lambda entry: Cell(entry.id, mono=True))
    table.add(KIND_TITLES[kind], lambda entry: entry.text, share=4)
    for field, title in titles.items():
        if any(getattr(entry, field) for entry in entries):
            table.add(title, attrgetter(field), share=3 if field in _WIDE else 1)
    return table.build(_CAPTIONS[kind], name=f"{kind}s")


def _options(entry: RegisterEntry) -> Table:
    """The options of a decision, with its criteria weights as a note."""
    table = TableBuilder(entry.options)
    table.add(msg("Option"), _option_cell)
    table.add(msg("Pros"), lambda option: option.speaks_for or "–", share=3)
    table.add(msg("Cons"), lambda option: option.speaks_against or "–", share=3)
    title = msg("Options for decision {id}", id=entry.id)
    title = msg("{title}, as assessed on {date}", title=title, date=entry.date) if entry.date else title
    return table.build(title, _weights_note(entry), name=f"options-{entry.id}")


def _option_cell(option: Option) -> Cell:
    return Cell(msg("{option} (chosen)", option=option.label), strong=True) if option.chosen else Cell(option.label)


def _weights_note(entry: RegisterEntry) -> Text:
    if not entry.weights:
        return ""
    weights = tuple(
        msg("{criterion} {points}", criterion=criterion_title(weight.criterion), points=weight.points)
        for weight in entry.weights
    )
    return msg("Weights from 0 to 10: {weights}; every other criterion 1.", weights=weights)
