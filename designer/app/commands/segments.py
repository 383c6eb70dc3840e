"""A segmented control for actions that exclude each other."""

from collections.abc import Mapping

from PySide6.QtCore import Qt
from PySide6.QtGui import QAction
from PySide6.QtWidgets import QButtonGroup, QFrame, QPushButton, QWidget

from designer.app.layouts import row


class ActionSegments(QFrame):
    """Buttons that mirror the text, checked state and enabled state of actions, which are given by button name."""

    def __init__(self, actions: Mapping[str, QAction], parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setObjectName("segments")
        self._actions = tuple(actions.values())
        self._group = QButtonGroup(self)
        layout = row(margins=1, spacing=0)
        self.setLayout(layout)
        for position, (name, action) in enumerate(actions.items()):
            if position:
                line = QFrame()
                line.setFixedWidth(1)
                layout.addWidget(line)
            button = QPushButton(action.iconText())
            button.setObjectName(name)
            button.setProperty("kind", "segment")
            button.setProperty("end", {0: "first", len(actions) - 1: "last"}.get(position, ""))
            button.setCheckable(True)
            button.setAutoDefault(False)  # in a dialog, the focus would give it the colour of the main button
            button.setFocusPolicy(Qt.FocusPolicy.TabFocus)  # a click leaves the focus on the page
            button.setToolTip(action.toolTip())
            self._group.addButton(button, position)
            layout.addWidget(button)
            action.changed.connect(self._follow)
        self._group.idClicked.connect(self._choose)
        self._follow()

    def _choose(self, position: int) -> None:
        self._actions[position].trigger()
        self._follow()

    def _follow(self) -> None:
        for position, action in enumerate(self._actions):
            button = self._group.button(position)
            button.setEnabled(action.isEnabled())
            button.setChecked(action.isChecked())
