"""The customisable toolbar: tools, mode switch, Search, Present and Export."""

from collections.abc import Collection

from PySide6.QtCore import QPoint, QSize, Qt
from PySide6.QtGui import QAction, QResizeEvent
from PySide6.QtWidgets import QMenu, QPushButton, QSizePolicy, QToolBar, QToolButton, QWidget

from designer.app.bars.mode_switch import ModeSwitch
from designer.app.canvas.rendering.fonts import interface_font
from designer.app.commands.actions import ActionSet, with_custom_shortcuts
from designer.app.services.context import AppContext
from designer.app.services.icons import ICON_SIZE
from designer.app.services.preferences import Preferences
from designer.app.widgets.elided_label import ElidedLabel
from designer.app.widgets.parts import push_button
from designer.app.widgets.theme import PADDING, TOOL_BAR
from designer.base.texts import msg, msg_in
from designer.drawing.graphics.ink import Face

ALIGN = "align"
"""Pseudo action id of the Align and distribute menu."""
DEFAULT_TOOLS = ("file.open", "file.save", "edit.undo", "edit.redo")
_GROUPS = (
    ("file.blank", "file.open", "file.save"),
    ("edit.undo", "edit.redo"),
    ("tool.select", "tool.pan", "tool.link", ALIGN),
)
_BUTTON = 32


def arranged(wanted: Collection[str]) -> tuple[tuple[str, ...], ...]:
    """Group the wanted tools: the usual ones in their fixed order, then the others in the given order."""
    usual = tuple(tuple(tool for tool in group if tool in wanted) for group in _GROUPS)
    further = tuple(tool for tool in wanted if not any(tool in group for group in _GROUPS))
    return tuple(group for group in (*usual, further) if group)


def tools_of(preferences: Preferences) -> tuple[str, ...]:
    """Return the ids of the user's toolbar tools, or the defaults if the toolbar was never customised."""
    chosen = preferences.tools
    if chosen is None:
        return DEFAULT_TOOLS
    known = {ALIGN, *(spec.id for spec in with_custom_shortcuts({}))}
    return tuple(tool for tool in chosen if tool in known)


class ToolBar(QToolBar):
    """Follows the preferences; a right click offers customisation."""

    def __init__(
        self, context: AppContext, actions: ActionSet, *, align: QMenu, export: QMenu, search: QPushButton
    ) -> None:
        super().__init__(context.text(msg("Toolbar")))
        self._context = context
        self._actions = actions
        self._align = align
        self.setObjectName("tool-bar")
        self.setMovable(False)
        self.setFloatable(False)
        self.setIconSize(QSize(ICON_SIZE, ICON_SIZE))
        self.setFixedHeight(TOOL_BAR)
        self.setContextMenuPolicy(Qt.ContextMenuPolicy.CustomContextMenu)
        self.customContextMenuRequested.connect(self._offer_choice)
        self._tools: list[QAction] = []
        self.title = ElidedLabel()
        """The project's name, which also fills the gap before the mode switch."""
        self.title.setFont(interface_font(10.0, Face.SEMIBOLD))
        self.title.setContentsMargins(PADDING, 0, PADDING, 0)
        self.title.setSizePolicy(_expanding(stretch=100))
        self._modes = ModeSwitch(context, actions)
        self._after_tools = self.addWidget(self.title)
        self.present = action_button(actions.action("view.present"))
        self.export = push_button(context, msg_in("action", "Export"), accent=True)
        self.export.setObjectName("export")
        self.export.setFocusPolicy(Qt.FocusPolicy.TabFocus)
        self.export.setMenu(export)
        self.export.setEnabled(self.present.isEnabled())
        actions.action("view.present").enabledChanged.connect(self.export.setEnabled)
        for widget in (self._modes, _spacer(), search, self.present, self.export):
            self.addWidget(widget)
        self._fill()
        context.preferences.changed.connect(self._follow)

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Keep the mode switch in the middle while there is room."""
        super().resizeEvent(event)
        self.title.setMaximumWidth(max(0, (self.width() - self._modes.sizeHint().width()) // 2 - self.title.x()))

    def _follow(self, name: str) -> None:
        if name == "tools":
            self._fill()

    def _fill(self) -> None:
        for action in self._tools:
            self.removeAction(action)
            action.deleteLater()  # also deletes its button
        self._tools = []
        for group in arranged(tools_of(self._context.preferences)):
            if self._tools:
                self._tools.append(self.insertSeparator(self._after_tools))
            self._tools += [self.insertWidget(self._after_tools, self._button(tool)) for tool in group]

    def _button(self, tool: str) -> QToolButton:
        """Create the button directly: asking QToolBar for one makes the bindings load every widget type."""
        button = QToolButton()
        button.setAutoRaise(True)
        button.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        button.setIconSize(QSize(ICON_SIZE, ICON_SIZE))
        button.setFixedSize(_BUTTON, _BUTTON)
        if tool == ALIGN:
            self._make_align(button)
        else:
            action = self._actions.action(tool)
            button.setDefaultAction(action)
            button.setAccessibleName(action.iconText())
        return button

    def _make_align(self, button: QToolButton) -> None:
        button.setIcon(self._context.icon("layout-align-left"))
        button.setToolTip(self._context.text(msg("Align and distribute")))
        button.setAccessibleName(button.toolTip())
        button.setPopupMode(QToolButton.ToolButtonPopupMode.InstantPopup)
        button.setMenu(self._align)
        follows = self._actions.action("arrange.left")
        button.setEnabled(follows.isEnabled())
        follows.enabledChanged.connect(button.setEnabled)

    def _offer_choice(self, position: QPoint) -> None:
        menu = QMenu(self)
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        menu.addAction(self._actions.action("window.tools"))
        menu.popup(self.mapToGlobal(position))


def action_button(action: QAction) -> QPushButton:
    """Create a text button that triggers the action and is enabled with it."""
    button = QPushButton(action.iconText())
    button.setObjectName(f"button:{action.objectName()}")
    button.setToolTip(action.toolTip())
    button.setFocusPolicy(Qt.FocusPolicy.TabFocus)  # a click leaves the focus on the page
    button.setEnabled(action.isEnabled())
    action.enabledChanged.connect(button.setEnabled)
    button.clicked.connect(action.trigger)
    return button


def _expanding(*, stretch: int) -> QSizePolicy:
    policy = QSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Preferred)
    policy.setHorizontalStretch(stretch)
    return policy


def _spacer() -> QWidget:
    spacer = QWidget()
    spacer.setSizePolicy(_expanding(stretch=1))
    return spacer
