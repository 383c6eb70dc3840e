"""The keyboard shortcuts dialog: lists shortcuts by menu and lets the user reassign, print and export them."""

from itertools import chain

from PySide6.QtCore import Qt
from PySide6.QtGui import QKeySequence
from PySide6.QtWidgets import (
    QDialogButtonBox,
    QHBoxLayout,
    QHeaderView,
    QKeySequenceEdit,
    QLineEdit,
    QTreeWidget,
    QTreeWidgetItem,
    QWidget,
)

from designer.app.commands.actions import with_custom_shortcuts
from designer.app.commands.key_conflicts import default_shortcut_refusal, key_refusal
from designer.app.commands.key_lists import KeyGroup, key_groups
from designer.app.dialogs.key_files import KeyFiles
from designer.app.layouts import column, grows, row
from designer.app.search.command_palette import folded
from designer.app.services.context import AppContext
from designer.app.widgets.dialog import ButtonBox, Dialog
from designer.app.widgets.parts import secondary_button, styled_label
from designer.base.texts import Message, msg
from designer.drawing.graphics.ink import Role

_ID = Qt.ItemDataRole.UserRole


class ShortcutsDialog(Dialog):
    """A searchable list of all actions; a shortcut already used by another action is refused."""

    def __init__(self, context: AppContext, parent: QWidget | None = None) -> None:
        super().__init__(parent, "shortcuts", context.text(msg("Keyboard shortcuts")), size=(560, 620))
        self._context = context
        self._groups: dict[QTreeWidgetItem, list[QTreeWidgetItem]] = {}
        self._filter = QLineEdit(placeholderText=context.text(msg("Filter…")))
        self._filter.setAccessibleName(self._filter.placeholderText())
        self._filter.textChanged.connect(self._apply_filter)
        self.tree = QTreeWidget(columnCount=2)
        self.tree.setHeaderHidden(True)
        self.tree.setRootIsDecorated(False)
        self.tree.setAccessibleName(context.text(msg("Keyboard shortcuts")))
        head = self.tree.header()
        head.setSectionResizeMode(0, QHeaderView.ResizeMode.ResizeToContents)
        head.setStretchLastSection(True)
        buttons = self.buttons = ButtonBox(self, context, msg("OK"))
        self.files = KeyFiles(context, self)
        self.files.status_reported.connect(self._show_status)
        self.files.taken.connect(self._fill)
        self._keys_at_first = dict(self.files.own_keys)
        self.accepted.connect(self._store)
        more = buttons.addButton(context.text(msg("Print and share")), QDialogButtonBox.ButtonRole.ActionRole)
        more.setMenu(self.files.menu())
        more.setAutoDefault(False)
        editor = self._build_editor()
        self.setLayout(column(self._filter, grows(self.tree), editor, self._status, buttons, margins=16, spacing=10))
        self.tree.currentItemChanged.connect(self._load_editor)
        self._fill()
        self._load_editor()

    def give(self, action_id: str, keys: str | None) -> bool:
        """Assign a shortcut (None: the default); on a conflict, show the reason and return False."""
        own = self.files.own_keys
        reason = default_shortcut_refusal(action_id, own) if keys is None else key_refusal(action_id, keys, own)
        self._show_status(reason)
        if reason is not None:
            return False
        if keys is None:
            own.pop(action_id, None)
        else:
            own[action_id] = keys
        self._fill()
        return True

    def _store(self) -> None:
        """Store only what was changed here, since another window may have changed other shortcuts meanwhile."""
        before, after = self._keys_at_first, self.files.own_keys
        for action_id in {**before, **after}:
            if before.get(action_id) != after.get(action_id):
                self._context.preferences.set_own_key(action_id, after.get(action_id))

    def _show_status(self, message: Message | None) -> None:
        self._status.setText("" if message is None else self._context.text(message))

    def _build_editor(self) -> QHBoxLayout:
        self._status = styled_label(role="error", wrap=True)
        self.keys = QKeySequenceEdit(maximumSequenceLength=1)
        self.keys.setAccessibleName(self._context.text(msg("New shortcut for the selected action")))
        self.set = secondary_button(self._context, msg("Assign shortcut"), self._assign)
        self.none = secondary_button(self._context, msg("No shortcut"), self._unassign)
        self.usual = secondary_button(self._context, msg("Default shortcut"), self._restore_default)
        return row(grows(self.keys), self.set, self.none, self.usual)

    def _selected_action(self) -> str:
        item = self.tree.currentItem()
        return "" if item is None else str(item.data(0, _ID) or "")

    def _load_editor(self) -> None:
        chosen = self._selected_action()
        spec = next(
            (action for action in with_custom_shortcuts(self.files.own_keys) if action.id == chosen),
            None,
        )
        self._status.setText("")
        self.keys.setKeySequence(QKeySequence(spec.keys[0] if spec is not None and spec.keys else ""))
        for part in (self.keys, self.set, self.none, self.usual):
            part.setEnabled(spec is not None)

    def _assign(self) -> None:
        self.give(self._selected_action(), self.keys.keySequence().toString(QKeySequence.SequenceFormat.PortableText))

    def _unassign(self) -> None:
        self.give(self._selected_action(), "")

    def _restore_default(self) -> None:
        self.give(self._selected_action(), None)

    def _fill(self) -> None:
        kept = self._selected_action()
        self._groups.clear()
        self.tree.clear()
        for group in key_groups(self.files.own_keys):
            self._add_group(group)
        self._select_action(kept)
        self._apply_filter(self._filter.text())

    def _add_group(self, group: KeyGroup) -> None:
        text = self._context.text
        head = QTreeWidgetItem(self.tree, [text(group.title).upper(), ""])
        head.setForeground(0, self._context.colour(Role.FAINT))
        self._groups[head] = []
        for line in group.lines:
            item = QTreeWidgetItem(head, [text(line.what), text(line.keys)])
            item.setData(0, _ID, line.action_id)
            self._groups[head].append(item)
        head.setExpanded(True)

    def _select_action(self, action_id: str) -> None:
        for item in chain.from_iterable(self._groups.values()):
            if action_id and item.data(0, _ID) == action_id:
                self.tree.setCurrentItem(item)

    def _apply_filter(self, typed: str) -> None:
        needle = folded(typed.strip())
        for head, items in self._groups.items():
            for item in items:
                item.setHidden(needle not in folded(f"{item.text(0)} {item.text(1)}"))
            head.setHidden(all(item.isHidden() for item in items))
        chosen = self.tree.currentItem()
        if chosen is not None and chosen.isHidden():  # otherwise a shortcut could be assigned to a hidden action
            self.tree.selectionModel().clear()
