"""Table rows for the diff of two variants: element, property and both values."""

from collections.abc import Iterable

from designer.app.modes.compare.parts.compare_parts import criterion_cell
from designer.app.services.context import AppContext
from designer.app.widgets.fact_table import FactCell, FactRow
from designer.app.widgets.verdicts import verdict_cell
from designer.base.texts import Message, msg, msg_in
from designer.comparison.diff.change_texts import value_text
from designer.comparison.diff.consequences import Consequences
from designer.comparison.diff.difference import CLUSTER, Altered, Difference
from designer.drawing.graphics.ink import Role
from designer.editing.support.lookups import caption
from designer.model.design import COLLECTIONS, Design
from designer.model.labels.field_labels import field_label


def headings(context: AppContext, before: str, after: str) -> list[FactCell]:
    """Return the column headings; ``before`` and ``after`` name the two sides."""
    texts = (context.text(msg("Item")), context.text(msg("Property")), before, after)
    return [FactCell(text, hint=text) for text in texts]


def rows_of(context: AppContext, diff: Difference, before: Design, after: Design) -> list[FactRow]:
    """Return a row for each added or removed element, then one for each changed property."""
    rows = [_one_sided_row(context, before, element, is_first=True) for element in diff.removed]
    rows += [_one_sided_row(context, after, element, is_first=False) for element in diff.added]
    rows += [_changed_row(context, change, before, after) for change in diff.altered]
    return rows


def consequence_rows(context: AppContext, follows: Consequences, before: Design, after: Design) -> list[FactRow]:
    """Return rows for the impact: changed criteria and outcomes, and resolved and new findings."""
    text = context.text

    def row(title: str, kind: Message, cells: Iterable[FactCell], subject: str = "") -> FactRow:
        return FactRow((FactCell(title, hint=title, wraps=True), FactCell(text(kind), Role.DIM), *cells), subject)

    rows = []
    for criterion in follows.criteria:
        cells = [criterion_cell(context, criterion, place) for place in (0, 1)]
        rows.append(row(text(criterion.title), msg("Criterion"), cells))
    for line in follows.failures:
        cells = [
            verdict_cell(context, design, line.event, verdict)
            for design, verdict in zip((before, after), line.verdicts, strict=True)
        ]
        rows.append(row(text(line.title), msg("Outcome"), cells))
    for findings, is_first in ((follows.gone, True), (follows.new, False)):
        for finding in findings:
            presence = _presence_cells(context, is_first=is_first, good=Role.FAILED)
            subject = finding.subjects[0] if finding.subjects else ""
            rows.append(row(text(finding.message), msg("Finding {rule}", rule=finding.rule), presence, subject))
    return rows


def _one_sided_row(context: AppContext, design: Design, element: str, *, is_first: bool) -> FactRow:
    text = context.text
    name, kind = text(caption(design, element)), text(field_label(_collection(design, element)))
    pair = _presence_cells(context, is_first=is_first, good=Role.ONLINE)
    return FactRow((FactCell(name, hint=name, wraps=True), FactCell(kind, Role.DIM), *pair), element)


def _presence_cells(context: AppContext, *, is_first: bool, good: Role) -> tuple[FactCell, FactCell]:
    """Return the two cells for something that only one side has; ``good`` colours the side that has it."""
    here = FactCell(context.text(msg_in("variant", "present")), good, letter="+", background=good)
    there = FactCell(context.text(msg_in("variant", "absent")), Role.OFFLINE, letter="−", background=Role.OFFLINE)
    return (here, there) if is_first else (there, here)


def _collection(design: Design, element: str) -> str:
    """Return the name of the design field that lists the element."""
    lists = (name for name in COLLECTIONS if any(item.id == element for item in getattr(design, name)))
    return next(lists, "witness")


def _changed_row(context: AppContext, change: Altered, before: Design, after: Design) -> FactRow:
    text = context.text
    name: Message | str = msg("Cluster") if change.element == CLUSTER else caption(after, change.element)
    label = text(field_label(change.field))
    whole = " › ".join(text(field_label(step)) for step in change.path)
    values = [
        text(value_text(design, change.field, value)) for design, value in ((before, change.old), (after, change.new))
    ]
    hint = text(msg("{property}: {old} → {new}", property=whole, old=values[0], new=values[1]))
    cells = [FactCell(value, hint=hint, key=change.element) for value in values]
    return FactRow(
        (FactCell(text(name), hint=text(name), wraps=True), FactCell(label, hint=whole, wraps=True), *cells),
        change.element,
    )
