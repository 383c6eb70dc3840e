"""The list of open errors and placeholders that is shown before a document is marked Final."""

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QListWidget, QListWidgetItem, QSizePolicy, QWidget

from designer.app.services.context import AppContext
from designer.app.widgets.dialog import Dialog
from designer.app.widgets.parts import plain_label, push_button
from designer.base.texts import msg
from designer.drawing.graphics.ink import Role
from designer.report.open_points import OpenPoints


class FinalDialog(Dialog):
    """Is accepted if the document is to be Final anyway."""

    def __init__(self, context: AppContext, points: OpenPoints, parent: QWidget | None = None) -> None:
        super().__init__(parent, "final", context.text(msg("Mark as Final")), size=(640, 400))
        self.list = QListWidget()
        self.list.setAccessibleName(context.text(msg("Open errors and placeholders")))
        self.list.setWordWrap(True)
        self.list.setSpacing(3)
        self.list.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        for texts, icon in (
            (points.errors, context.icon("circle-x", Role.FAILED)),
            (points.placeholders, context.icon("pencil", Role.DIM)),
        ):
            for text in texts:
                QListWidgetItem(icon, context.text(text), self.list)
        self.anyway = push_button(context, msg("Mark as Final anyway"), self.accept)
        self.back = push_button(context, msg("Keep editing"), self.reject, accent=True)
        lead = plain_label(context, msg("The document still has these open errors and placeholders."), wrap=True)
        lead.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Maximum)
        self.lay_out(lead, self.list, acting=(), ending=(self.anyway, self.back))
        self.back.setDefault(True)
