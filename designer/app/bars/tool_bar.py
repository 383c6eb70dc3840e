"""The toolbar: Open, Save, Undo, Redo, the mode switch, Search, Present and Export."""

from PySide6.QtCore import QSize, Qt
from PySide6.QtGui import QAction, QResizeEvent
from PySide6.QtWidgets import QPushButton, QSizePolicy, QToolBar, QToolButton, QWidget

from designer.app.bars.mode_switch import ModeSwitch
from designer.app.canvas.rendering.fonts import interface_font
from designer.app.commands.actions import ActionSet
from designer.app.services.context import AppContext
from designer.app.services.icons import ICON_SIZE
from designer.app.widgets.elided_label import ElidedLabel
from designer.app.widgets.parts import PADDING
from designer.app.widgets.theme import TOOL_BAR
from designer.base.texts import msg, msg_in
from designer.drawing.graphics.ink import Face

_GROUPS = (("file.open", "file.save"), ("edit.undo", "edit.redo"))
_BUTTON = 32


class ToolBar(QToolBar):
    def __init__(self, context: AppContext, actions: ActionSet, *, search: QPushButton) -> None:
        super().__init__(context.text(msg("Toolbar")))
        self.setObjectName("tool-bar")
        self.setMovable(False)
        self.setFloatable(False)
        self.setIconSize(QSize(ICON_SIZE, ICON_SIZE))
        self.setFixedHeight(TOOL_BAR)
        self.setContextMenuPolicy(Qt.ContextMenuPolicy.PreventContextMenu)
        for group in _GROUPS:
            if self.actions():
                self.addSeparator()
            for action_id in group:
                self.addWidget(_tool_button(actions.action(action_id)))
        self.title = ElidedLabel()
        """The project's name, which also fills the gap before the mode switch."""
        self.title.shorter = ("",)  # without room for all of it, the window's title bar suffices
        self.title.setFont(interface_font(10.0, Face.SEMIBOLD))
        self.title.setContentsMargins(PADDING, 0, PADDING, 0)
        self.title.setSizePolicy(_expanding(stretch=100))
        self._modes = ModeSwitch(context, actions)
        self.addWidget(self.title)
        self.present = ActionButton(actions.action("view.present"))
        self.export = ActionButton(actions.action("file.export"))
        self.export.setObjectName("export")
        self.export.setText(context.text(msg_in("action", "Export")))
        self.export.setProperty("kind", "primary")
        spacer = QWidget()
        spacer.setSizePolicy(_expanding(stretch=1))
        for widget in (self._modes, spacer, search, self.present, self.export):
            self.addWidget(widget)

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Keep the mode switch in the middle while there is room."""
        super().resizeEvent(event)
        self.title.setMaximumWidth(max(0, (self.width() - self._modes.sizeHint().width()) // 2 - self.title.x()))


class ActionButton(QPushButton):
    """A text button that triggers the action. It is enabled with it, and has its tooltip."""

    def __init__(self, action: QAction) -> None:
        super().__init__(action.iconText())
        self._action = action
        self.setObjectName(f"button:{action.objectName()}")
        self.setFocusPolicy(Qt.FocusPolicy.TabFocus)  # a click leaves the focus on the page
        self.clicked.connect(action.trigger)
        action.changed.connect(self._show_action)
        self._show_action()

    def _show_action(self) -> None:
        self.setEnabled(self._action.isEnabled())
        self.setToolTip(self._action.toolTip())


def _tool_button(action: QAction) -> QToolButton:
    """Create the button directly: asking QToolBar for one makes the bindings load every widget type."""
    button = QToolButton(autoRaise=True)
    button.setFocusPolicy(Qt.FocusPolicy.NoFocus)
    button.setIconSize(QSize(ICON_SIZE, ICON_SIZE))
    button.setFixedSize(_BUTTON, _BUTTON)
    button.setDefaultAction(action)
    button.setAccessibleName(action.iconText())
    return button


def _expanding(*, stretch: int) -> QSizePolicy:
    policy = QSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Preferred)
    policy.setHorizontalStretch(stretch)
    return policy
