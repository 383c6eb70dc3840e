"""The changes since the previous version: the recommendation, before and after, removed VMs; and the full list."""

from msgspec import Struct

from designer.base.texts import Message, msg, msg_n, with_label, with_semicolons
from designer.comparison.diff.change_texts import altered_texts, element_text
from designer.comparison.diff.difference import Difference, difference
from designer.model.design import Design
from designer.model.project_data.baseline import Baseline
from designer.report.chapter import Chapter
from designer.report.content import Block, Bullets, Cell, Column, GroupRow, Paragraph, Row, Section, Table, Text
from designer.report.evidence import Evidence
from designer.report.versions.change_lines import change_lines
from designer.report.versions.change_rows import ChangeGroup, cells_of, group_of
from designer.report.versions.history import current_version, earlier_design, earlier_versions, subject_of
from designer.report.versions.removed_vms import removed_vm_names
from designer.resilience.evaluation.name_lists import abbreviated_list

_HEADINGS: dict[str, Message] = {
    ChangeGroup.REQUIREMENTS: msg("Changed requirements"),
    ChangeGroup.DESIGN: msg("Changes to the design"),
    ChangeGroup.RESULTS: msg("Effect on the results"),
}


class _Change(Struct, frozen=True):
    """A line, with its cells if it is a row of the table. A row with a ``group`` stands under that heading."""

    text: Text
    cells: tuple[Text, ...] = ()
    group: str = ""


def changes_section(evidence: Evidence) -> Section | None:
    """None for a first version, and for one that was issued without a list of changes."""
    subject = subject_of(evidence)
    earlier = earlier_versions(subject)
    if not earlier or (changes := _printed_changes(evidence)) is None:
        return None
    previous = earlier[-1]
    if names := removed_vm_names((previous,), subject.design):
        removed = msg_n(
            "{n} VM was taken out of the scope: {names}.",
            "{n} VMs were taken out of the scope: {names}.",
            len(names),
            names=tuple(sorted(names)),
        )
        after_table = max((number for number, change in enumerate(changes, 1) if change.cells), default=len(changes))
        changes.insert(after_table, _Change(removed))
    if any(change.cells for change in changes):
        return _section_with_table(previous, changes)
    return _section(Chapter.CHANGES, previous, tuple(change.text for change in changes))


def changed_requirements_text(evidence: Evidence) -> Message | None:
    """Give the new value of each requirement that has changed since the previous version, for the slides."""
    earlier = earlier_versions(subject_of(evidence))
    if not earlier or not earlier[-1].issued:
        return None
    rows = [change.cells for change in _printed_changes(evidence) or () if change.group == ChangeGroup.REQUIREMENTS]
    if not rows:
        return None
    values = abbreviated_list([with_label(what, now) for what, _, now in rows])
    return msg(
        "The requirements have changed since version {name}. {changes}.",
        name=earlier[-1].name,
        changes=with_semicolons(*values),
    )


def _printed_changes(evidence: Evidence) -> list[_Change] | None:
    """An issued version prints the lines that were stored with it; None if it has none."""
    subject = subject_of(evidence)
    version = current_version(subject)
    if version is None or version.issued is None:
        return [_Change(line, cells_of(line), group_of(line)) for line in change_lines(subject)]
    stored = version.issued.changes_in(evidence.translator.language)
    return [_Change(line.text, line.cells or (), line.key) for line in stored] or None


def all_changes_section(evidence: Evidence) -> Section | None:
    earlier = earlier_versions(subject_of(evidence))
    if not earlier:
        return None
    after = evidence.chosen.design
    before = earlier_design(earlier[-1], after)
    return _section(Chapter.ALL_CHANGES, earlier[-1], _changes(difference(before, after), before, after))


def _section_with_table(previous: Baseline, changes: list[_Change]) -> Section:
    """The sentences before the first row open the chapter, and the others follow the table.

    A version keeps only their words, so they have no subjects to be named by: those on either side are one passage.
    """
    opening: list[Block] = []
    rows: list[Row] = []
    remarks: list[Block] = []
    group = ""
    for change in changes:
        if change.cells:
            if change.group != group and change.group in _HEADINGS:
                group = change.group
                rows.append(GroupRow(_HEADINGS[group]))
            what, before, after = change.cells
            rows.append((Cell(what, strong=not group), before, after))
        elif rows:
            remarks.append(Paragraph(change.text, name="remarks"))
        else:
            opening.append(Paragraph(change.text, name="conclusion"))
    earlier = msg("Version {name}", name=previous.name) if previous.issued else previous.name
    columns = tuple(Column(title, share=1) for title in (msg("Item"), earlier, msg("This version")))
    table = Table(msg("Before and after"), columns, tuple(rows), name="before-and-after")
    opening = opening or [Paragraph(_since(previous), name="since")]
    return Section(Chapter.CHANGES.heading, (*opening, table, *remarks))


def _section(chapter: Chapter, previous: Baseline, items: tuple[Text, ...]) -> Section:
    if not items:
        same = msg("The elements and settings of the design are the same as in “{name}”.", name=previous.name)
        return Section(chapter.heading, (Paragraph(same, name="unchanged"),))
    return Section(chapter.heading, (Paragraph(_since(previous), name="since"), Bullets(items, name="list")))


def _since(baseline: Baseline) -> Message:
    if baseline.issued:
        return msg("This chapter lists the changes since version {name}.", name=baseline.name)
    if not baseline.date:
        return msg("This chapter lists the changes since the baseline “{name}”.", name=baseline.name)
    return msg(
        "This chapter lists the changes since the baseline “{name}” of {date}.", name=baseline.name, date=baseline.date
    )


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
