"""The glossary dialog: a searchable list of technical terms."""

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QLineEdit, QWidget

from designer.analysis.sources import titled
from designer.app.layouts import STRETCH, column, container, scroll_area
from designer.app.search.command_palette import folded
from designer.app.services.context import AppContext
from designer.app.widgets.dialog import ButtonBox, Dialog
from designer.app.widgets.parts import styled_label
from designer.base.texts import msg
from designer.model.labels.glossary import TERMS, Term


class GlossaryDialog(Dialog):
    """Lists all terms, filtered by name or definition."""

    def __init__(self, context: AppContext, parent: QWidget | None = None, *, sought: str = "") -> None:
        super().__init__(parent, "glossary", context.text(msg("Glossary")), size=(560, 620))
        self.field = QLineEdit(placeholderText=context.text(msg("Filter…")))
        self.field.setAccessibleName(context.text(msg("Find a term")))
        self.nothing = styled_label(context.text(msg("No matches.")), role="dim")
        self.entries = tuple(_Entry(context, term) for term in TERMS)
        lines = column(*self.entries, self.nothing, STRETCH, margins=(2, 2, 12, 2), spacing=14)
        area = scroll_area(container(lines), framed=False, name=self.windowTitle())
        self.setLayout(column(self.field, area, ButtonBox(self, context), margins=16, spacing=10))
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
        layout = column(spacing=3)
        self.setLayout(layout)
        sources = " · ".join(titled(reference) for reference in term.references)
        for text, role in ((term.name, "title"), (meaning, ""), (sources, "faint")):
            if text:
                label = styled_label(text, role=role, wrap=True)
                label.setTextInteractionFlags(
                    Qt.TextInteractionFlag.TextSelectableByMouse | Qt.TextInteractionFlag.TextSelectableByKeyboard
                )
                layout.addWidget(label)
