"""The glossary dialog: a searchable list of technical terms."""

from PySide6.QtCore import Qt
from PySide6.QtWidgets import (
    QDialogButtonBox,
    QFrame,
    QLabel,
    QLineEdit,
    QScrollArea,
    QVBoxLayout,
    QWidget,
)

from designer.analysis.sources import titled
from designer.app.search.command_palette import folded
from designer.app.services.context import AppContext
from designer.app.widgets.dialog import Dialog
from designer.base.texts import msg, msg_in
from designer.help.glossary import TERMS, Term


class GlossaryDialog(Dialog):
    """Lists all terms, filtered by name or definition."""

    def __init__(self, context: AppContext, parent: QWidget | None = None, *, sought: str = "") -> None:
        super().__init__(parent)
        self._context = context
        self.setObjectName("glossary")
        self.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        self.setWindowTitle(context.text(msg("Glossary")))
        self.resize(560, 620)
        self.field = QLineEdit()
        self.field.setPlaceholderText(context.text(msg("Filter…")))
        self.field.setAccessibleName(context.text(msg("Find a term")))
        self.nothing = QLabel(context.text(msg("No matches.")))
        self.nothing.setProperty("role", "dim")
        body = QWidget()
        lines = QVBoxLayout(body)
        lines.setContentsMargins(2, 2, 12, 2)
        lines.setSpacing(14)
        self.entries = tuple(_Entry(context, term) for term in TERMS)
        for entry in self.entries:
            lines.addWidget(entry)
        lines.addWidget(self.nothing)
        lines.addStretch(1)
        area = QScrollArea()
        area.setAccessibleName(self.windowTitle())
        area.setFrameShape(QFrame.Shape.NoFrame)
        area.setWidgetResizable(True)
        area.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        area.setWidget(body)
        buttons = QDialogButtonBox(QDialogButtonBox.StandardButton.Close)
        buttons.button(QDialogButtonBox.StandardButton.Close).setText(context.text(msg_in("action", "Close")))
        buttons.rejected.connect(self.reject)
        column = QVBoxLayout(self)
        column.setContentsMargins(16, 16, 16, 16)
        column.setSpacing(10)
        for widget in (self.field, area, buttons):
            column.addWidget(widget)
        self.field.textChanged.connect(self._apply_filter)
        self.field.setText(sought)
        self._apply_filter(sought)
        if any(entry.name == sought for entry in self.entries):
            for entry in self.entries:
                entry.setVisible(entry.name == sought)

    def _apply_filter(self, typed: str) -> None:
        needle = folded(typed.strip())
        for entry in self.entries:
            entry.setVisible(needle in entry.words)
        self.nothing.setVisible(not any(needle in entry.words for entry in self.entries))


class _Entry(QWidget):
    """A term with its definition and sources, as selectable text."""

    def __init__(self, context: AppContext, term: Term) -> None:
        super().__init__()
        meaning = context.text(term.meaning)
        self.name = term.name
        self.words = folded(f"{term.name} {meaning}")
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.setSpacing(3)
        sources = " · ".join(titled(reference) for reference in term.references)
        for text, role in ((term.name, "title"), (meaning, ""), (sources, "faint")):
            if text:
                label = QLabel(text)
                label.setProperty("role", role)
                label.setWordWrap(True)
                label.setTextInteractionFlags(
                    Qt.TextInteractionFlag.TextSelectableByMouse | Qt.TextInteractionFlag.TextSelectableByKeyboard
                )
                column.addWidget(label)
