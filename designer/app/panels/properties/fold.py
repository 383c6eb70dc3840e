"""A collapsible part of the inspector."""

from collections.abc import Callable

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QToolButton, QVBoxLayout, QWidget

from designer.app.layouts import column, put_in_tab_order
from designer.app.services.context import AppContext
from designer.base.texts import Message


class Fold(QWidget):
    """A heading and a body that ``fill`` builds on first expansion.

    ``expanded`` holds the state of the folds by title, shared by all forms.
    """

    def __init__(
        self,
        context: AppContext,
        title: Message,
        expanded: dict[str, bool],
        fill: Callable[[QVBoxLayout], None],
        *,
        parent: QWidget | None,
    ) -> None:
        super().__init__(parent)
        self._context, self._key, self._expanded = context, title.text, expanded
        self._fill: Callable[[QVBoxLayout], None] | None = fill
        self.head = QToolButton(self)
        self.head.setProperty("kind", "section")
        self.head.setText(context.text(title))
        self.head.setIcon(context.icon("chevron-right"))
        self.head.setCheckable(True)
        self.head.setToolButtonStyle(Qt.ToolButtonStyle.ToolButtonTextBesideIcon)
        self.head.toggled.connect(self._expand)
        self._body = QWidget(self)
        self._body.hide()
        self.setLayout(column(self.head, self._body, margins=(0, 4, 0, 0), spacing=2))

    def build(self) -> None:
        """Fill the body once, and insert it into the tab order after the heading."""
        fill, self._fill = self._fill, None
        if fill is None:
            return
        layout = column(spacing=0)
        self._body.setLayout(layout)
        fill(layout)
        put_in_tab_order(self._body, after=self.head)

    def open_around(self, widget: QWidget) -> None:
        """Expand if the widget is inside."""
        if self.isAncestorOf(widget):
            self.head.setChecked(True)

    def follow(self) -> None:
        """Adopt the state that a fold of the same title has in other forms."""
        self.head.setChecked(self._expanded.get(self._key, False))

    def _expand(self, is_open: bool) -> None:
        if is_open:
            self.build()
        self._body.setVisible(is_open)
        self._expanded[self._key] = is_open
        self.head.setIcon(self._context.icon("chevron-down" if is_open else "chevron-right"))
