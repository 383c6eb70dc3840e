"""The registers chapter: the table of requirements, the client's facts, and the architect's entries."""

import re
from collections.abc import Collection
from operator import attrgetter

from designer.base.texts import Message, msg, msg_n, sentences, with_full_stop, with_label
from designer.editing.requirements.table import GROWTH, HEADROOM, VCPU_RATIO
from designer.model.design import Design
from designer.model.project_data.register import KIND_TITLES, REQUIREMENT_ANSWER, RegisterEntry, RegisterKind
from designer.model.tiers import tier_groups
from designer.report.chapter import HLD_TITLES, Chapter
from designer.report.column_table import TableBuilder
from designer.report.content import Block, Cell, Look, Paragraph, Section, Table
from designer.report.evidence import Evidence
from designer.report.profile import Profile
from designer.report.sections.requirements import requirements_table
from designer.report.sections.services import services_table
from designer.report.sections.story.open_points import leading_points
from designer.report.stated_facts import DEFAULT_ORIGIN, printed_entries, stated_facts
from designer.report.user_texts import own_texts
from designer.resilience.evaluation.name_lists import abbreviated_list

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


def registers_section(evidence: Evidence, profile: Profile, printed: Collection[Chapter]) -> Section | None:
    """Return the requirements with their results, and then one table for each register that has entries.

    It leaves out what another of the ``printed`` chapters has. The summary has the actions, if it lists them all. In
    the high-level design, the chapter on failures has the results without a target, and the design has the decisions.
    """
    design, is_hld = evidence.chosen.design, profile is Profile.HLD
    with_tests = Chapter.TESTS in printed
    registers = printed_entries(evidence.project, design)
    if not with_tests:
        registers = tuple(map(_without_cited_tests, registers))
    if is_hld and Chapter.ARCHITECTURE in printed:
        registers = tuple(entry for entry in registers if entry.kind is not RegisterKind.DECISION)
    requirements = evidence.requirements
    summarised = leading_points(requirements) if Chapter.SUMMARY in printed else []
    with_actions = len(summarised) < len(requirements.open_points)

    only_targets = is_hld and Chapter.OUTAGES in printed
    targets = requirements_table(evidence, with_tests=with_tests, with_actions=with_actions, only_targets=only_targets)
    prose = "\n".join(own_texts(evidence.project))
    tables: list[Block | None] = [
        targets,
        None if is_hld else _tier_members(design),
        _client_facts(design),
        services_table(design),
    ]
    for kind in RegisterKind:
        entries = tuple(entry for entry in registers if entry.kind is kind)
        if entries:
            is_referred_to = any(entry.id in prose for entry in entries)
            tables.append(_table(kind, entries, with_ids=is_referred_to))
    blocks = tuple(table for table in tables if table is not None)
    title = HLD_TITLES[Chapter.REGISTERS] if is_hld else Chapter.REGISTERS.heading
    return Section(title, blocks) if blocks else None


def _without_cited_tests(entry: RegisterEntry) -> RegisterEntry:
    return entry.evolve(verified_by="") if _TEST_ID.search(entry.verified_by) else entry


def _tier_members(design: Design) -> Paragraph | None:
    """Count the VMs of each tier, and name the first."""
    lines = []
    for group in tier_groups(design):
        names = abbreviated_list([vm.name for vm in group.vms])
        lines.append(
            msg_n(
                "{tier} has {n} VM: {vms}.", "{tier} has {n} VMs: {vms}.", len(group.vms), tier=group.title, vms=names
            )
            if group.name
            else msg_n("{n} VM has no tier.", "{n} VMs have no tier.", len(group.vms))
        )
    return Paragraph(sentences(*lines), Look.NOTE, name="tier-members") if lines else None


def _client_facts(design: Design) -> Paragraph | None:
    """List the facts that the client has stated, but for the limits that the table has. Growth is always named."""
    lines = []
    for title, value, origin in stated_facts(design):
        if title in {VCPU_RATIO.title, HEADROOM.title}:
            continue
        if origin != DEFAULT_ORIGIN:
            lines.append(with_full_stop(with_label(title, value)))
        elif title == GROWTH.title:
            lines.append(msg("{title}: {value} ({origin}).", title=title, value=value, origin=msg("assumed")))
    return Paragraph(sentences(*lines), Look.NOTE, name="stated-facts") if lines else None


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
