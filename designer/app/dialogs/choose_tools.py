"""Dialog for customising the toolbar; changes apply immediately."""

from PySide6.QtCore import QSignalBlocker, QSize, Qt
from PySide6.QtWidgets import QDialogButtonBox, QLineEdit, QTreeWidget, QTreeWidgetItem, QWidget

from designer.app.bars.tool_bar import ALIGN, tools_of
from designer.app.commands.actions import with_custom_shortcuts
from designer.app.commands.key_lists import key_groups
from designer.app.layouts import column, grows
from designer.app.search.command_palette import folded
from designer.app.services.context import AppContext
from designer.app.services.icons import ICON_SIZE
from designer.app.widgets.dialog import ButtonBox, Dialog
from designer.base.texts import Message, msg
from designer.drawing.graphics.ink import Role

_ID = Qt.ItemDataRole.UserRole
_FIXED_PREFIXES = ("mode.", "tools.palette")
"""Prefixes of the actions with a fixed place in the toolbar: the modes and the search."""


class ToolsDialog(Dialog):
    """A checkable list of all actions that have an icon, grouped by menu."""

    def __init__(self, context: AppContext, parent: QWidget | None = None) -> None:
        super().__init__(parent, "choose-tools", context.text(msg("Customise toolbar")), size=(420, 560))
        self._context = context
        self.filter = QLineEdit()
        self.filter.setPlaceholderText(context.text(msg("Filter…")))
        self.filter.textChanged.connect(self._apply_filter)
        self.tree = QTreeWidget()
        self.tree.setHeaderHidden(True)
        self.tree.setRootIsDecorated(False)
        self.tree.setIconSize(QSize(ICON_SIZE, ICON_SIZE))
        self.tree.setAccessibleName(self.windowTitle())
        buttons = ButtonBox(self, context)
        self.usual = buttons.addButton(context.text(msg("Default tools")), QDialogButtonBox.ButtonRole.ResetRole)
        self.usual.setAutoDefault(False)
        self.usual.clicked.connect(self._restore_defaults)
        self.setLayout(column(self.filter, grows(self.tree), buttons, margins=16, spacing=10))
        self._groups: dict[QTreeWidgetItem, list[QTreeWidgetItem]] = {}
        self._fill()
        self._update_checks()
        self.tree.itemChanged.connect(self._toggle_tool)

    def _fill(self) -> None:
        icons = {ALIGN: "layout-align-left"}
        icons |= {
            spec.id: spec.icon
            for spec in with_custom_shortcuts({})
            if spec.icon and not spec.id.startswith(_FIXED_PREFIXES)
        }
        for group in key_groups({}):
            lines = [(line.what, line.action_id) for line in group.lines if line.action_id in icons]
            if any(tool.startswith("arrange.") for _, tool in lines):
                lines.insert(0, (msg("Align and distribute"), ALIGN))
            if lines:
                head = QTreeWidgetItem(self.tree, [self._context.text(group.title).upper()])
                head.setFlags(Qt.ItemFlag.ItemIsEnabled)
                head.setForeground(0, self._context.colour(Role.FAINT))
                self._groups[head] = [self._add(head, text, tool, icons[tool]) for text, tool in lines]
                head.setExpanded(True)

    def _add(self, head: QTreeWidgetItem, text: Message, tool: str, icon: str) -> QTreeWidgetItem:
        item = QTreeWidgetItem(head, [self._context.text(text)])
        item.setData(0, _ID, tool)
        item.setIcon(0, self._context.icon(icon))
        item.setFlags(item.flags() | Qt.ItemFlag.ItemIsUserCheckable)
        return item

    def _items(self) -> list[QTreeWidgetItem]:
        return [item for group in self._groups.values() for item in group]

    def _update_checks(self) -> None:
        shown = tools_of(self._context.preferences)
        with QSignalBlocker(self.tree):
            for item in self._items():
                item.setCheckState(0, Qt.CheckState.Checked if item.data(0, _ID) in shown else Qt.CheckState.Unchecked)
        self.tree.viewport().update()

    def _toggle_tool(self, item: QTreeWidgetItem) -> None:
        tool = str(item.data(0, _ID))
        others = tuple(other for other in tools_of(self._context.preferences) if other != tool)
        self._context.preferences.tools = (*others, tool) if item.checkState(0) is Qt.CheckState.Checked else others

    def _restore_defaults(self) -> None:
        self._context.preferences.tools = None
        self._update_checks()

    def _apply_filter(self, typed: str) -> None:
        wanted = folded(typed)
        for head, items in self._groups.items():
            for item in items:
                item.setHidden(wanted not in folded(item.text(0)))
            head.setHidden(all(item.isHidden() for item in items))
