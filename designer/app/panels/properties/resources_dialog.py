"""The dependency editor: a group's resources and their AND/OR dependencies as a drawn tree."""

from collections.abc import Callable

from PySide6.QtCore import QPoint, Qt
from PySide6.QtGui import QAction, QKeySequence
from PySide6.QtWidgets import QComboBox, QLabel, QLineEdit, QMenu, QPushButton, QWidget

from designer.app.document.document_controller import DocumentController
from designer.app.layouts import aligned, column, container, extend, gap, grows, row, scroll_area
from designer.app.panels.dependencies.tree_canvas import DependencyCanvas
from designer.app.panels.dependencies.tree_edits import MenuChoice, TreeEdits, fill_menu
from designer.app.services.announcements import announce
from designer.app.services.context import AppContext
from designer.app.widgets.choice_box import set_choices
from designer.app.widgets.draft_dialog import DraftDialog
from designer.app.widgets.parts import show_or_hide, styled_label
from designer.base.errors import DesignerError
from designer.base.field_types import field_type
from designer.base.texts import Message, msg
from designer.drawing.dependencies.figure import DependencyItem
from designer.drawing.dependencies.tree import ResourceBox
from designer.editing.commands.resources import AddResource, RemoveResource, ReplaceResource
from designer.editing.undo.command import Command
from designer.model.labels.choice_labels import name_of_choice
from designer.model.workload import FurtherKind, FurtherResource, ResourceGroup

_SIDE_WIDTH = 250
_ADD, _AND = msg("Add resource"), msg("Add dependency (AND)")
_OR, _UNLINK = msg("Add alternative (OR)"), msg("Remove dependency")


class ResourcesDialog(DraftDialog):
    """Draws the dependencies of a group's resources, and edits them."""

    def __init__(
        self, controller: DocumentController, context: AppContext, group_id: str, parent: QWidget | None = None
    ) -> None:
        super().__init__(controller, context, parent, msg("Resources and dependencies"))
        self.setObjectName("resources")
        self.resize(980, 680)
        self._group_id = group_id
        self.canvas = DependencyCanvas(context)
        self._scroll = scroll_area(self.canvas, sideways=True)
        self._scroll.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        body = container(row(grows(self._scroll), self._side(), spacing=16))
        self.wrong = _label("", "error")
        how = msg(
            "Drag from a resource to its provider to add a dependency (AND). Drop a resource on a line or on an OR "
            "junction to make it an alternative (OR). Providers come online first and go offline last."
        )
        self.undo = self._button(msg("Undo"), QKeySequence.StandardKey.Undo, self.draft.undo, self)
        self.redo = self._button(msg("Redo"), QKeySequence.StandardKey.Redo, self.draft.redo, self)
        self.lay_out(
            body, self.wrong, _label(context.text(how), "dim"), acting=(self.undo, self.redo), ending=(self.buttons,)
        )
        self._connect()
        self.refresh()
        self.canvas.setFocus()

    def refresh(self, *_: object) -> None:
        """Reload the group; close the dialog if it no longer exists."""
        design, group = self.draft.design, self._group()
        if design is None or group is None:
            self.reject()
            return
        self.setWindowTitle(self._context.text(msg("Resources and dependencies of {group}", group=group.name)))
        self._show_error(None)
        self.canvas.show_group(design, group)
        self.canvas.select(self.canvas.selected)
        self.undo.setEnabled(self.draft.session.can_undo)
        self.redo.setEnabled(self.draft.session.can_redo)

    # Widgets

    def _side(self) -> QWidget:
        layout = column(spacing=6)
        side = container(layout)
        side.setFixedWidth(_SIDE_WIDTH)
        self.name = QLineEdit(maxLength=field_type(FurtherResource, "name").max_length)
        self.kind = QComboBox()
        self.expression = _label("")
        self.expression.setTextInteractionFlags(Qt.TextInteractionFlag.TextSelectableByMouse)
        for title, field in ((msg("Name"), self.name), (msg("Type"), self.kind), (msg("Depends on"), self.expression)):
            head = _label(self._context.text(title), "dim")
            if field is not self.expression:
                field.setAccessibleName(head.text())
            extend(layout, head, field)
        layout.addStretch(1)
        self.require = self._menu_button(_AND, "A")
        self.alternative = self._menu_button(_OR, "O")
        self.unlink = self._menu_button(_UNLINK, "R")
        self.add = self._menu_button(_ADD, "Ins")
        self.rename = self._button(msg("Rename"), "F2", self._start_renaming, self.canvas)
        self.remove = self._button(msg("Remove resource"), "Del", self._remove_resource, None)
        for button in (self.require, self.alternative, self.unlink, self.add, self.rename, self.remove):
            extend(layout, gap(10 if button is self.add else 0), button)
        return side

    def _button(
        self, title: Message, key: str | QKeySequence.StandardKey, act: Callable[[], object], scope: QWidget | None
    ) -> QPushButton:
        """Create a button that names its key; the key presses it while the focus is within ``scope``."""
        name, keys = self._context.text(title), QKeySequence(key).toString(QKeySequence.SequenceFormat.NativeText)
        button = QPushButton(name)
        if scope is not self:
            button.setStyleSheet("QPushButton { text-align: left; }")
            button.setLayout(row(aligned(_label(keys, "dim"), Qt.AlignmentFlag.AlignRight), margins=(0, 0, 10, 0)))
        button.setAccessibleName(name)
        button.setToolTip(f"{name} ({keys})")
        button.setAutoDefault(False)
        button.clicked.connect(lambda: act())  # noqa: PLW0108 - drops the signal's argument
        if scope is not None:
            _bind(scope, key, button.click)
        return button

    def _menu_button(self, title: Message, key: str) -> QPushButton:
        def drop_down() -> None:
            self._menu(self._choices()[title]).popup(button.mapToGlobal(button.rect().bottomLeft()))

        button = self._button(title, key, drop_down, self.canvas)
        return button

    def _connect(self) -> None:
        self.canvas.selection_changed.connect(self._show_selection)
        self.canvas.linked.connect(self._link)
        self.canvas.activated.connect(self.rename.click)
        self.canvas.pointed_at.connect(self._reveal)
        self.canvas.setContextMenuPolicy(Qt.ContextMenuPolicy.CustomContextMenu)
        self.canvas.customContextMenuRequested.connect(self._show_context_menu)
        _bind(self.canvas, "Del", self._remove_selected)
        self.name.editingFinished.connect(self._rename)
        self.name.returnPressed.connect(self.canvas.setFocus)
        self.kind.activated.connect(self._change_kind)
        self.draft.document_changed.connect(self.refresh)

    def _show_selection(self) -> None:
        resource, further, text = self._resource(), self._additional(), self._context.text
        if resource is None:
            return
        self.name.setText(resource.name)
        self.name.setCursorPosition(0)
        self.kind.clear()
        if further is None:
            self.kind.addItem(text(msg("built-in")))
        else:
            names = {kind.value: name_of_choice(kind) for kind in FurtherKind}
            set_choices(self.kind, self._context, names, further.kind.value)
        self.expression.setText(text(self.canvas.tree.expression(resource) or msg("No dependencies")))
        for widget in (self.name, self.kind, self.rename, self.remove):
            widget.setEnabled(further is not None)
        choices = self._choices()
        for title, button in ((_AND, self.require), (_OR, self.alternative), (_UNLINK, self.unlink)):
            button.setEnabled(bool(choices[title]))

    def _reveal(self, spot: QPoint) -> None:
        self._scroll.ensureVisible(spot.x(), spot.y(), 40, 40)

    def _show_error(self, wrong: Message | None) -> None:
        show_or_hide(self.wrong, self._context.text(wrong or ""))
        if wrong is not None:
            announce(self, self.wrong.text())

    # Menus

    def _choices(self) -> dict[Message, tuple[MenuChoice, ...]]:
        edits, resource = self._edits(), self._resource()
        additions = {_ADD: edits.new_resources(self._context.text)}
        if resource is None:
            return additions
        links = {_AND: edits.requirements(resource), _OR: edits.alternatives(resource)}
        return links | {_UNLINK: edits.removals(resource)} | additions

    def _menu(self, choices: tuple[MenuChoice, ...]) -> QMenu:
        menu = QMenu(self)
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        fill_menu(menu, choices, self._context.text, self._run)
        return menu

    def _show_context_menu(self, spot: QPoint) -> None:
        part, entries = self.canvas.selected, self._choices()
        choices = [MenuChoice(title, choices=inner) for title, inner in entries.items()]
        if part is not None and part.clause is not None:
            choices[list(entries).index(_UNLINK)] = MenuChoice(_UNLINK, self._edits().unlink(part))
        menu = self._menu(tuple(choices))
        if part is not None and part.kind == "box":
            for button in (self.rename, self.remove):
                menu.addAction(button.accessibleName(), button.click).setEnabled(button.isEnabled())
        menu.popup(self.canvas.mapToGlobal(spot))

    # Changes

    def _link(self, part: DependencyItem, provider_id: str) -> None:
        if self._run(self._edits().link(part, provider_id)):
            self.canvas.select(DependencyItem("box", part.resource))

    def _remove_selected(self) -> None:
        part = self.canvas.selected
        if part is not None and part.kind == "box":
            self._remove_resource()
        elif part is not None and part.clause is not None and self._run(self._edits().unlink(part)):
            self.canvas.select(DependencyItem("box", part.resource))

    def _remove_resource(self) -> None:
        further = self._additional()
        if further is None:
            self._show_error(msg("Built-in resources cannot be removed."))
        else:
            self._run(RemoveResource(self._design_id(), self._group_id, further.id))

    def _start_renaming(self) -> None:
        self.name.setFocus()
        self.name.selectAll()

    def _rename(self) -> None:
        further, name = self._additional(), self.name.text().strip()
        if further is None or name == further.name:
            return
        self.name.setText(further.name)
        if not name:
            self._show_error(msg("Enter a name for the resource."))
        elif any(other.name == name for other in self.canvas.tree.resources):
            self._show_error(msg("The group already has a resource named “{name}”.", name=name))
        else:
            self._run(ReplaceResource(self._design_id(), self._group_id, further.evolve(name=name)))

    def _change_kind(self) -> None:
        further = self._additional()
        if further is not None:
            changed = further.evolve(kind=FurtherKind(self.kind.currentData()))
            self._run(ReplaceResource(self._design_id(), self._group_id, changed))

    def _run(self, command: Command) -> bool:
        """Run the command and return whether it succeeded; on failure show the reason."""
        try:
            self.draft.attempt(command)
        except DesignerError as refusal:
            self._show_selection()
            self._show_error(refusal.message)
            return False
        group = self._group()
        if isinstance(command, AddResource) and group is not None:
            self.canvas.select(DependencyItem("box", group.further_resources[-1].id))
            self._start_renaming()
        return True

    # Lookups

    def _design_id(self) -> str:
        return self.draft.design_id or ""

    def _edits(self) -> TreeEdits:
        return TreeEdits(self._design_id(), self._group_id, self.canvas.tree)

    def _group(self) -> ResourceGroup | None:
        design = self.draft.design
        group = None if design is None else design.find(self._group_id)
        return group if isinstance(group, ResourceGroup) else None

    def _resource(self) -> ResourceBox | None:
        return None if self.canvas.selected is None else self.canvas.tree.find(self.canvas.selected.resource)

    def _additional(self) -> FurtherResource | None:
        group, resource = self._group(), self._resource()
        if group is None or resource is None:
            return None
        return next((further for further in group.further_resources if further.id == resource.id), None)


def _label(text: str, role: str = "") -> QLabel:
    label = styled_label(text, role=role, wrap=True)
    label.setTextFormat(Qt.TextFormat.PlainText)
    return label


def _bind(scope: QWidget, key: str | QKeySequence.StandardKey, act: Callable[[], object]) -> None:
    action = QAction(scope)
    action.setShortcuts([QKeySequence(key)] if isinstance(key, str) else QKeySequence.keyBindings(key))
    action.setShortcutContext(Qt.ShortcutContext.WidgetWithChildrenShortcut)
    action.triggered.connect(lambda: act())  # noqa: PLW0108 - drops the signal's argument
    scope.addAction(action)
