"""Buttons that narrow a mixed selection to one element type."""

from functools import partial

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QPushButton, QWidget

from designer.app.formatting.descriptions import count_of, icon_of
from designer.app.layouts import LEFT, aligned, column
from designer.app.services.context import AppContext
from designer.app.widgets.parts import hint_label
from designer.base.texts import msg
from designer.model.design import Element


class KindChoice(QWidget):
    """Properties can be edited for only one element type at a time."""

    chosen = Signal(object)
    """Ids of the elements that stay selected."""

    def __init__(self, context: AppContext, elements: tuple[Element, ...]) -> None:
        super().__init__()
        kinds: dict[type[Element], list[Element]] = {}
        for element in elements:
            kinds.setdefault(type(element), []).append(element)
        self.buttons: list[QPushButton] = []
        for members in kinds.values():
            button = QPushButton(context.icon(icon_of(members[0])), context.text(count_of(members)))
            button.setProperty("kind", "link")
            button.setToolTip(context.text(msg("Select only these to edit them together")))
            button.clicked.connect(partial(self.chosen.emit, tuple(member.id for member in members)))
            self.buttons.append(button)
        hint = hint_label(context, msg("To edit several elements together, choose one type:"))
        self.setLayout(
            column(hint, *(aligned(button, LEFT) for button in self.buttons), margins=(0, 4, 0, 8), spacing=2)
        )
