"""The notice that the variants have unequal equipment. Each difference has a link that removes it."""

from collections.abc import Sequence
from functools import partial

from PySide6.QtWidgets import QFrame, QWidget

from designer.app.document.document_controller import DocumentController
from designer.app.layouts import LEFT, column
from designer.app.services.context import AppContext
from designer.app.widgets.parts import PADDING, RADIUS, UNIT, clear, link_button, plain_label
from designer.base.texts import msg
from designer.drawing.graphics.ink import Face, Role
from designer.editing.requirements.like_for_like.unequal import UnequalEquipment

_POINTS = 9.75


class UnequalBox(QFrame):
    """A framed list of the differences in the variants' equipment. It is hidden while there are none."""

    def __init__(self, controller: DocumentController, context: AppContext) -> None:
        super().__init__()
        self._controller = controller
        self._context = context
        self._shown: Sequence[UnequalEquipment] | None = None
        self.setObjectName("unequal")
        border = context.ink[Role.PENDING]
        self.setStyleSheet(f"#unequal {{ border: 1px solid #{border}; border-radius: {RADIUS}px; }}")
        self._lines = column(margins=(PADDING, UNIT + 2), spacing=2)
        self.setLayout(self._lines)

    def show_unequal(self, found: Sequence[UnequalEquipment]) -> None:
        if found == self._shown:
            return
        self._shown = found
        context = self._context
        clear(self._lines)
        title = msg("The variants' equipment differs.")
        self._add(plain_label(context, title, points=_POINTS, face=Face.SEMIBOLD, role=Role.PENDING, wrap=True))
        for unequal in found:
            link = link_button(context, unequal.offer, partial(self._controller.run, unequal.remedy))
            link.setAccessibleDescription(context.text(unequal.text))
            self._add(plain_label(context, unequal.text, points=_POINTS, wrap=True))
            self._add(link)
            self._lines.setAlignment(link, LEFT)
        self.setHidden(not found)

    def _add(self, widget: QWidget) -> None:
        self._lines.addWidget(widget)
        widget.show()
