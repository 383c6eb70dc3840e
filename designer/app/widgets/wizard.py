"""The frame of a wizard: the list of steps, the current page under its title, and Back, Next and Cancel."""

from collections.abc import Sequence

from PySide6.QtCore import QSize, Qt
from PySide6.QtWidgets import QHBoxLayout, QListWidget, QStackedWidget, QVBoxLayout, QWidget

from designer.app.layouts import column, grows, row
from designer.app.services.context import AppContext
from designer.app.widgets.dialog import Dialog
from designer.app.widgets.elided_label import ElidedLabel
from designer.app.widgets.parts import ICON, PADDING, compact_label, plain_label, push_button, separator
from designer.base.texts import Message, msg, msg_in
from designer.drawing.graphics.ink import Face, Role

_MARGIN, _STEPS_WIDTH = 16, 196


class Wizard(Dialog):
    """A subclass adds its pages to ``stack``, and what belongs under them to ``column``."""

    def __init__(self, context: AppContext, titles: Sequence[Message], parent: QWidget | None) -> None:
        super().__init__(parent, size=(1240, 700))
        self._context = context
        buttons = self._build_buttons()
        across = row(self._build_steps(titles), separator(context, vertical=True), grows(self._build_column()))
        self.setLayout(column(grows(across), separator(context), buttons, spacing=0))

    def _build_steps(self, titles: Sequence[Message]) -> QListWidget:
        self.steps = QListWidget()
        self.steps.setAccessibleName(self._context.text(msg("Steps")))
        self.steps.setFixedWidth(_STEPS_WIDTH)
        self.steps.setIconSize(QSize(ICON, ICON))
        self.steps.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.steps.setStyleSheet(
            f"QListView {{ background: #{self._context.ink[Role.BACKGROUND]}; padding: 12px 8px; }}"
            "QListView::item { min-height: 30px; border-radius: 6px; }"
            f"QListView::item:focus {{ border: 1px solid #{self._context.ink[Role.PRIMARY]}; }}"
        )
        self.steps.addItems([self._context.text(title) for title in titles])
        return self.steps

    def _build_column(self) -> QVBoxLayout:
        self.title = plain_label(self._context, "", points=13.0, face=Face.SEMIBOLD)
        self.intro = compact_label(self._context, Role.DIM)
        self.stack = QStackedWidget()
        head = column(self.title, self.intro, spacing=4)
        self.column = column(head, grows(self.stack), margins=(_MARGIN, _MARGIN, _MARGIN, PADDING), spacing=PADDING)
        return self.column

    def _build_buttons(self) -> QHBoxLayout:
        self.status = ElidedLabel(role="dim")
        self.back = push_button(self._context, msg_in("wizard", "Back"), self._go_back)
        self.next = push_button(self._context, msg_in("wizard", "Next"), self._go_on)
        self.cancel = push_button(self._context, msg("Cancel"), self.reject)
        self.next.setDefault(True)
        buttons = (self.back, self.next, self.cancel)
        for button in buttons:
            button.setParent(self)  # as the first children they keep their mnemonics on every page
            button.setMinimumWidth(88)
        self.foot = row(grows(self.status), *buttons, margins=(_MARGIN, PADDING), spacing=8)
        return self.foot

    def _mark_steps(self, place: int, stop: int, *, is_stopped: bool) -> None:
        """Tick the steps passed, and disable those beyond ``stop``."""
        for step in range(self.steps.count()):
            if is_stopped and step == stop:
                icon = self._context.icon("alert-circle", Role.FAILED)
            elif step == place:
                icon = self._context.icon("circle-dot", Role.PRIMARY)
            elif step < place:
                icon = self._context.icon("circle-check", Role.ONLINE)
            else:
                icon = self._context.icon("circle", Role.FAINT)
            item, usable = self.steps.item(step), Qt.ItemFlag.ItemIsEnabled | Qt.ItemFlag.ItemIsSelectable
            item.setIcon(icon)
            item.setFlags(usable if step <= max(place, stop) else Qt.ItemFlag.NoItemFlags)

    def _show_status(self, message: Message) -> None:
        self.status.setText(self._context.text(message))

    def _go_to(self, place: int) -> None:
        self.steps.setCurrentRow(place)
        self._focus_page()

    def _go_back(self) -> None:
        self._go_to(self.steps.currentRow() - 1)

    def _go_on(self) -> None:
        if self.steps.currentRow() < self.steps.count() - 1:
            self._go_to(self.steps.currentRow() + 1)
        else:
            self._finish()

    def _focus_page(self) -> None:
        raise NotImplementedError

    def _finish(self) -> None:
        raise NotImplementedError
