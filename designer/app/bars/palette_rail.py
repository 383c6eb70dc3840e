"""The palette: a rail of the usual elements beside the canvas, and a menu of the others."""

from collections.abc import Iterator
from functools import partial
from math import ceil

from PySide6.QtCore import QMimeData, QPoint, QSize, Qt, Signal
from PySide6.QtGui import QAction, QDrag, QKeyEvent, QMouseEvent, QResizeEvent
from PySide6.QtWidgets import QApplication, QMenu, QToolBar, QToolButton, QWidget

from designer.app.canvas.placer import LINK_ID, MIME_TYPE, PLACEABLES, Placeable, preset_placeable
from designer.app.commands.actions import ActionSet
from designer.app.commands.mnemonics import MnemonicMenu, shown
from designer.app.services.context import AppContext
from designer.base.texts import Message, as_message, msg, msg_in
from designer.editing.support.new_elements import ElementKind
from designer.editing.support.volumes import takes_arrays
from designer.model.design import Design

_RAIL = {
    "site": msg("Site"),
    "node": msg("Server"),
    "vm": msg("VM"),
    "array": msg("Array"),
    "witness": msg("Witness"),
    LINK_ID: msg("Connector"),
    "switch": msg_in("name", "Switch"),
    "firewall": msg_in("name", "Firewall"),
    "router": msg_in("name", "Router"),
    "wan": as_message("WAN"),
    "users": msg_in("name", "Users"),
    "backup": msg("Backup"),
    "box": msg("Box"),
    "note": msg("Note"),
}
_PRESETS = {ElementKind.NODE: msg("Server presets"), ElementKind.ARRAY: msg("Array presets")}
_BUTTON, _ICON = QSize(63, 54), QSize(18, 18)
_MARGIN = 2
_LOWEST_NAMED = 38
"""The least height of a button that shows its name."""


class RailButton(QToolButton):
    """An icon above its name. With a palette entry's id, it can be dragged to the canvas."""

    def __init__(self, parent: QWidget, text: str, placeable: Placeable | None = None, entry_id: str = "") -> None:
        super().__init__(parent)
        self._entry_id = entry_id
        self.placeable = placeable
        self._pressed_at: QPoint | None = None
        self.setText(text)
        self.setAccessibleName(text)
        self.setToolButtonStyle(Qt.ToolButtonStyle.ToolButtonTextUnderIcon)
        self.setIconSize(_ICON)
        self.setAutoRaise(True)
        self.setFocusPolicy(Qt.FocusPolicy.TabFocus)  # a click leaves the focus on the canvas

    def follow(self, action: QAction, tip: str) -> None:
        """Be enabled with the action, and give its reason instead of ``tip`` while it is not."""
        self._action, self._tip = action, tip
        action.changed.connect(self._show_action)
        self._show_action()

    def _show_action(self) -> None:
        self.setEnabled(self._action.isEnabled())
        tip = self._action.toolTip()
        self.setToolTip(f"{tip}\n{self._tip}" if self._action.isEnabled() else tip)

    def mousePressEvent(self, event: QMouseEvent) -> None:
        self._pressed_at = event.position().toPoint()
        super().mousePressEvent(event)

    def mouseMoveEvent(self, event: QMouseEvent) -> None:
        """Begin a drag once the pointer has moved far enough."""
        if self._pressed_at is None or not self._entry_id or not self.isDown():
            return
        if (event.position().toPoint() - self._pressed_at).manhattanLength() >= QApplication.startDragDistance():
            self.setDown(False)
            drag = QDrag(self)
            drag.setMimeData(mime_of(self.placeable or self._entry_id))
            drag.setPixmap(self.icon().pixmap(_ICON))
            drag.exec(Qt.DropAction.CopyAction)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Let Enter click, as Space does."""
        if event.key() in {Qt.Key.Key_Return, Qt.Key.Key_Enter}:
            self.click()
        else:
            super().keyPressEvent(event)


class PaletteRail(QToolBar):
    """Emits ``chosen`` with the element to place at the next click on the canvas."""

    chosen = Signal(object)

    def __init__(self, context: AppContext, actions: ActionSet) -> None:
        super().__init__(context.text(msg_in("panel", "Palette")))
        self._context = context
        self._actions = actions
        self._has_arrays = True
        self._tool_name = "select"
        self.setObjectName("palette")
        self.setAccessibleName(self.windowTitle())
        self.setMovable(False)
        self.setStyleSheet("RailButton { padding: 0; }")
        self.setContextMenuPolicy(Qt.ContextMenuPolicy.PreventContextMenu)
        self.buttons = {entry_id: self._add_button(entry_id, text) for entry_id, text in _RAIL.items()}
        self.more = MnemonicMenu("", self)
        self.more.setToolTipsVisible(True)
        self.more.aboutToShow.connect(self._fill_more)
        button = RailButton(self, context.text(msg_in("palette", "More")))
        button.setIcon(context.icon("dots"))
        button.setPopupMode(QToolButton.ToolButtonPopupMode.InstantPopup)
        button.setMenu(self.more)
        self._place_buttons()

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._place_buttons()

    def show_design(self, design: Design | None) -> None:
        """Offer no array to a design that keeps its volumes in pools."""
        has_arrays = design is None or takes_arrays(design)
        if has_arrays is not self._has_arrays:
            self._has_arrays = has_arrays
            self.buttons["array"].setVisible(has_arrays)
            self._place_buttons()

    def _place_buttons(self) -> None:
        """Share the height among the buttons. If one column leaves no room for their names, make two."""
        buttons = self.findChildren(RailButton)
        room = self.height() - 2 * _MARGIN
        columns = 1 if room // len(buttons) >= _LOWEST_NAMED else 2
        height = min(_BUTTON.height(), room // ceil(len(buttons) / columns))
        if not self._has_arrays:  # only now, so that the canvas has the same width in every variant
            buttons.remove(self.buttons["array"])
        for at, button in enumerate(buttons):
            line, column = divmod(at, columns)
            button.setGeometry(_MARGIN + column * _BUTTON.width(), _MARGIN + line * height, _BUTTON.width(), height)
        self.setFixedWidth(columns * _BUTTON.width() + 2 * _MARGIN + 1)

    def mark_tool(self, name: str) -> None:
        """Release the pressed button after the canvas has changed its tool."""
        self._tool_name = name
        for entry_id, button in self.buttons.items():
            button.setChecked(button.placeable is None and self._actions.action(f"tool.{entry_id}").isChecked())

    def _add_button(self, entry_id: str, text: Message) -> RailButton:
        placeable = next((placeable for placeable in PLACEABLES if placeable.id == entry_id), None)
        action = self._actions.action(f"tool.{entry_id}" if placeable is None else placeable.action)
        tip = msg("Drag onto the canvas, or click here and then on the canvas.")
        if placeable is None:
            tip = msg("Drag onto one element and click the other, or click here and then on both.")
        button = RailButton(self, self._context.text(text), placeable, entry_id)
        button.setObjectName(f"palette:{entry_id}")
        button.setIcon(action.icon())
        button.follow(action, self._context.text(tip))
        button.setCheckable(True)
        button.clicked.connect(partial(self._take, button, entry_id))
        return button

    def _take(self, button: RailButton, entry_id: str) -> None:
        if button.placeable is None:
            self._actions.trigger(f"tool.{entry_id}")
        else:
            self.chosen.emit(button.placeable)
        button.setChecked(self._tool_name in {"place", entry_id})

    def _fill_more(self) -> None:
        """Fill the menu each time it opens, because the user's presets change."""
        self.more.clear()
        for old in self.more.findChildren(QMenu):
            old.deleteLater()
        for placeable in _further_placeables():
            self._offer(self.more, placeable)
        self.more.addSeparator()
        for kind, title in _PRESETS.items():
            if kind is ElementKind.ARRAY and not self._has_arrays:
                continue
            menu = self.more.addMenu(self._context.text(title))
            menu.setToolTipsVisible(True)
            for preset in self._context.presets.of(kind):
                action = self._offer(menu, preset_placeable(preset))
                action.setToolTip(action.whatsThis() or self._context.text(preset.source_text))

    def _offer(self, menu: QMenu, placeable: Placeable) -> QAction:
        action = menu.addAction(self._context.icon(placeable.icon), shown(self._context.text(placeable.text)))
        enabling = self._actions.action(placeable.enabling_action)
        action.setEnabled(enabling.isEnabled())
        action.setWhatsThis(enabling.whatsThis())
        action.setToolTip(enabling.whatsThis())
        action.triggered.connect(partial(self.chosen.emit, placeable))
        return action


def mime_of(entry: Placeable | str) -> QMimeData:
    """Return the MIME data for dragging a palette entry, which may be given by its id."""
    data = QMimeData()
    data.setData(MIME_TYPE, (entry if isinstance(entry, str) else entry.id).encode())
    return data


def _further_placeables() -> Iterator[Placeable]:
    """Yield what has no button. A network has no symbol to place; the Insert menu adds one."""
    return (other for other in PLACEABLES if other.id not in _RAIL and other.kind is not ElementKind.NETWORK)
