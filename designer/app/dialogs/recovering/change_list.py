"""Lists the differences between two versions of a project, for recovery and for files changed externally."""

from collections.abc import Iterator, Sequence

from PySide6.QtWidgets import QWidget

from designer.app.formatting.descriptions import title_of
from designer.app.services.context import AppContext
from designer.app.widgets.reading_list import ReadingListDialog
from designer.base.errors import DesignerError
from designer.base.texts import Message, msg, with_aside, with_label
from designer.comparison.diff.change_texts import value_text
from designer.comparison.diff.difference import CLUSTER, Altered, difference
from designer.editing.changes import diff
from designer.model.design import Design
from designer.model.labels.field_labels import field_label
from designer.model.project import Project
from designer.persistence.files import load
from designer.persistence.journal import Recoverable


class ChangeListDialog(ReadingListDialog):
    """A read-only list of changes; ``head`` names the two versions compared."""

    def __init__(
        self, context: AppContext, head: Message, lines: tuple[Message, ...], parent: QWidget | None = None
    ) -> None:
        shown = lines or (msg("No differences."),)
        super().__init__(context, parent, title=msg("Differences"), head=head, lines=shown)
        self.setObjectName("change-list")


def compare_with_file(context: AppContext, work: Recoverable, name: str, parent: QWidget) -> None:
    """Show how the work differs from its file; all of its contents if it was never saved."""
    before = Project()
    head = msg("{name}: never saved to a file. Contents:", name=name)
    if work.origin is not None:
        try:
            before = load(work.origin)
            head = msg("{name}: changes in the recovered work compared with the file:", name=name)
        except DesignerError as error:
            head = msg("{name}: the file cannot be read. {reason}", name=name, reason=error.message)
    ChangeListDialog(context, head, differences(before, work.project), parent).open_once()


def differences(before: Project, after: Project) -> tuple[Message, ...]:
    """Return a message for each addition, removal and changed property."""
    return tuple(_differences(before, after))


def changes_in(before: Design, after: Design) -> Iterator[Message]:
    """Yield additions, removals and changed properties with old and new values; canvas positions are ignored."""
    changed = difference(before, after)
    yield from (msg("{what} added", what=title_of(after, key)) for key in _without_groups(after, changed.added))
    yield from (msg("{what} removed", what=title_of(before, key)) for key in _without_groups(before, changed.removed))
    for change in changed.altered:
        yield _change_line(change, before, after)


def _change_line(change: Altered, before: Design, after: Design) -> Message:
    what = msg("Cluster") if change.element == CLUSTER else title_of(after, change.element)
    if change.port:
        what = with_aside(what, change.port)
    old = value_text(before, change.field, change.old)
    new = value_text(after, change.field, change.new)
    if change.field == "switch":  # the names, such as "Switch P-A", say what changes
        return msg("{what}: {before} → {after}", what=what, before=old, after=new)
    return msg("{what}: {property} {old} → {new}", what=what, property=field_label(change.field), old=old, new=new)


def _without_groups(design: Design, element_ids: Sequence[str]) -> Iterator[str]:
    """Omit groups added or removed with their VM: they share its name and would look like duplicates."""
    along = {group.id for group in design.groups if group.vm in element_ids}
    return (key for key in element_ids if key not in along)


def _differences(before: Project, after: Project) -> Iterator[Message]:
    changes = diff(before, after)
    labels = {design.id: design.label for design in (*before.designs, *after.designs)}
    for design_id in changes.designs_added:
        yield msg("Variant {label} added", label=labels[design_id])
    for design_id in changes.designs_removed:
        yield msg("Variant {label} removed", label=labels[design_id])
    for variant in changes.designs:
        old, new = before.design(variant.design_id), after.design(variant.design_id)
        for change in changes_in(old, new):
            yield with_label(new.label, change)
        only_moved = [key for key in variant.moved if key not in {*variant.added, *variant.altered}]
        yield from (msg("{label}: {what} moved", label=new.label, what=title_of(new, key)) for key in only_moved)
        if any(getattr(old, name) != getattr(new, name) for name in ("label", "description", "waivers")):
            yield msg("{label}: name, waivers or description changed", label=new.label)
    if changes.project:
        yield from _project_changes(before, after)


def _project_changes(before: Project, after: Project) -> Iterator[Message]:
    if before.title != after.title:
        yield msg("Title: “{old}” → “{new}”", old=before.title, new=after.title)
    for name in Project.model_fields:
        if name not in {"title", "designs"} and getattr(before, name) != getattr(after, name):
            yield msg("{part}: changed", part=field_label(name))
    old, new = ([design.id for design in project.designs] for project in (before, after))
    if [design_id for design_id in old if design_id in new] != [design_id for design_id in new if design_id in old]:
        yield msg("Variants reordered")
