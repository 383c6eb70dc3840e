"""The last page: what finishing changes, and each group's dependency tree before and after."""

from designer.app.dialogs.enabler_wizard.page import EnablerPage
from designer.app.layouts import Part, column, extend, grows, row, scroll_area
from designer.app.panels.dependencies.tree_view import DependencyTreeView
from designer.app.services.context import AppContext
from designer.app.widgets.fact_table import FactRow
from designer.app.widgets.parts import compact_label, section_head, separator
from designer.base.texts import Message, msg, msg_in
from designer.drawing.dependencies.tree import dependency_tree
from designer.drawing.graphics.ink import Role
from designer.editing.cluster_enabler.draft import EnablerDraft

_LIST_WIDTH = 208


class ReviewPage(EnablerPage):
    def __init__(self, context: AppContext, draft: EnablerDraft) -> None:
        intro = msg(
            "In each group, the Cluster Enabler resource starts first and makes the storage writable at the site "
            "where the group runs. Only then do the disks come online."
        )
        super().__init__(context, draft, intro)
        self.groups = self._table(msg("Groups"), (msg("Group"), msg("State")), (1, 1))
        self.groups.setFixedWidth(_LIST_WIDTH)
        self.before, self.after = DependencyTreeView(context), DependencyTreeView(context)
        before = self._tree_parts(self.before, msg_in("wizard", "Before"))
        after = self._tree_parts(self.after, msg_in("wizard", "After"))
        self.column.addLayout(row(self.groups, *before, *after, spacing=8), 1)
        self.summary = compact_label(context)
        extend(self.column, separator(context), section_head(context, msg("What it changes")), self.summary)
        self.groups.selectionModel().currentRowChanged.connect(self._show_trees)
        self.first_control = self.groups

    def _tree_parts(self, view: DependencyTreeView, title: Message) -> tuple[Part, ...]:
        area = scroll_area(view, sideways=True, name=self._context.text(title))
        tree = column(section_head(self._context, title), grows(area), margins=(0, 6, 0, 0))
        return separator(self._context, vertical=True), grows(tree)

    def _refresh(self) -> None:
        draft = self._draft
        states = {
            True: self._cell(msg_in("wizard", "Changed"), Role.PRIMARY),
            False: self._cell(msg_in("wizard", "Unchanged"), Role.DIM),
        }
        changes = {group.vm: draft.changes_group(group.vm) for group in draft.after.groups}
        self.groups.facts.change(
            [
                FactRow((self._cell(draft.after.name_of(vm_id), bold=True), states[changes[vm_id]]), vm_id)
                for vm_id in sorted(changes, key=lambda vm_id: not changes[vm_id])
            ]
        )
        self.groups.selectRow(0)
        self._show_trees()
        lines = draft.summary() or (msg("Nothing changes: the cluster is already configured this way."),)
        self.summary.setText(" · ".join(map(self._context.text, lines)))

    def _show_trees(self) -> None:
        vm_id, before, after = self.groups.key_at(self.groups.currentIndex()), self._draft.before, self._draft.after
        self.before.show_group(before, before.group_of(vm_id), with_legend=False)
        old = {resource.id for resource in self.before.tree.resources}
        group = after.group_of(vm_id)
        new = () if group is None else {resource.id for resource in dependency_tree(after, group).resources} - old
        self.after.show_group(after, group, marked=new, with_legend=False)
