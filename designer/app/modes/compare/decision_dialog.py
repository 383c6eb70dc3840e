"""The dialog that records a design decision: who decided what and when, and the options considered."""

from collections.abc import Sequence

from PySide6.QtCore import QDate, QModelIndex, QPersistentModelIndex, QRect, QSize, Qt
from PySide6.QtGui import QFontMetrics
from PySide6.QtWidgets import (
    QComboBox,
    QDateEdit,
    QFormLayout,
    QHeaderView,
    QLineEdit,
    QPlainTextEdit,
    QStyleOptionViewItem,
    QTableWidget,
    QTableWidgetItem,
    QWidget,
)

from designer.app.layouts import column, form, grows
from designer.app.services.context import AppContext
from designer.app.widgets.cell_typing import CommittingDelegate
from designer.app.widgets.dialog import ButtonBox, Dialog
from designer.app.widgets.parts import hint_label, named, pad_spin_box
from designer.base.field_types import field_type
from designer.base.texts import Message, msg
from designer.comparison.decision import decision_text
from designer.editing.commands.variants import AddRegisterEntry
from designer.model.project_data.register import Option, RegisterEntry, RegisterKind, Translation

_PADDING_X, _PADDING_Y, _UNBOUNDED = 26, 10, 10_000
"""Horizontal and vertical cell padding in pixels, and a height that no text reaches."""


class _WrappingDelegate(CommittingDelegate):
    """Sizes rows to their wrapped text, because Qt ignores the style sheet's padding when it wraps."""

    def sizeHint(self, option: QStyleOptionViewItem, index: QModelIndex | QPersistentModelIndex) -> QSize:
        hint = super().sizeHint(option, index)
        table = self.parent()
        if not isinstance(table, QTableWidget):
            return hint
        room = QRect(0, 0, max(1, table.columnWidth(index.column()) - _PADDING_X), _UNBOUNDED)
        text = str(index.data() or "")
        lines = QFontMetrics(table.font()).boundingRect(room, Qt.TextFlag.TextWordWrap, text)
        return QSize(hint.width(), max(hint.height(), lines.height() + _PADDING_Y))


class DecisionDialog(Dialog):
    """A form prefilled from the comparison; :meth:`command` records the decision."""

    def __init__(
        self,
        context: AppContext,
        options: Sequence[Option],
        translations: tuple[Translation, ...] = (),
        parent: QWidget | None = None,
    ) -> None:
        super().__init__(parent, "decision", context.text(msg("Record a decision")), size=(900, 660))
        self._context = context
        self._translations = translations
        self._proposed = ""
        self.chosen = QComboBox()
        self.chosen.setObjectName("decidedFor")
        for option in options:
            self.chosen.addItem(option.label)
        self.chosen.setCurrentIndex(next((place for place, option in enumerate(options) if option.chosen), 0))
        self.text = QLineEdit(maxLength=field_type(RegisterEntry, "text").max_length)
        self.reason = QPlainTextEdit(tabChangesFocus=True)
        self.reason.setFixedHeight(64)
        self.reason.setPlaceholderText(context.text(msg("The deciding factor, in your own words")))
        self.owner = QLineEdit(context.preferences.author)
        self.owner.setMaxLength(field_type(RegisterEntry, "owner").max_length)
        self.date = QDateEdit(QDate.currentDate())
        self.date.setDisplayFormat("yyyy-MM-dd")
        pad_spin_box(self.date)
        self.table = self._build_table(options)
        self._build(context)
        self.chosen.currentIndexChanged.connect(self._propose)
        self._propose()

    def command(self) -> AddRegisterEntry:
        """Return the command that records the decision.

        Unedited prefilled texts keep their translations, so that a document stays in one language.
        """
        options, text = self.options(), self.text.text().strip() or self._proposed
        used = {text, *(side for option in options for side in (option.speaks_for, option.speaks_against))}
        return AddRegisterEntry(
            RegisterKind.DECISION,
            text,
            self.reason.toPlainText().strip(),
            self.owner.text().strip(),
            date=self.date.date().toString(Qt.DateFormat.ISODate),
            options=options,
            translations=tuple(translation for translation in self._translations if translation.text in used),
        )

    def options(self) -> tuple[Option, ...]:
        """Return the options with the user's edits."""
        return tuple(
            Option(
                label=self.chosen.itemText(row),
                speaks_for=self._cell_text(row, 1),
                speaks_against=self._cell_text(row, 2),
                chosen=row == self.chosen.currentIndex(),
            )
            for row in range(self.table.rowCount())
        )

    def _cell_text(self, row: int, column: int) -> str:
        item = self.table.item(row, column)
        return "" if item is None else item.text().strip()[:4000]

    def _build(self, context: AppContext) -> None:
        rows: tuple[tuple[Message, QWidget], ...] = (
            (msg("Selected option"), self.chosen),
            (msg("Decision"), self.text),
            (msg("Reason"), self.reason),
            (msg("Decided by"), self.owner),
            (msg("Date"), self.date),
        )
        fields = form(*((context.text(label), field) for label, field in rows))
        fields.setFieldGrowthPolicy(QFormLayout.FieldGrowthPolicy.AllNonFixedFieldsGrow)
        self.buttons = ButtonBox(self, context, msg("Record"), button=ButtonBox.StandardButton.Save)
        hint = msg("The pros and cons come from the comparison; double-click to edit them.")
        self.setLayout(
            column(fields, grows(self.table), hint_label(context, hint), self.buttons, margins=16, spacing=10)
        )

    def _build_table(self, options: Sequence[Option]) -> QTableWidget:
        table = named(QTableWidget(len(options), 3), "decisionOptions", self._context.text(msg("Options considered")))
        texts = (msg("Option"), msg("Pros"), msg("Cons"))
        table.setHorizontalHeaderLabels([self._context.text(text) for text in texts])
        table.setWordWrap(True)
        table.verticalHeader().hide()
        for row, option in enumerate(options):
            name = QTableWidgetItem(option.label)
            name.setFlags(Qt.ItemFlag.ItemIsEnabled | Qt.ItemFlag.ItemIsSelectable)
            table.setItem(row, 0, name)
            table.setItem(row, 1, QTableWidgetItem(option.speaks_for))
            table.setItem(row, 2, QTableWidgetItem(option.speaks_against))
        head = table.horizontalHeader()
        head.setDefaultAlignment(Qt.AlignmentFlag.AlignLeft | Qt.AlignmentFlag.AlignVCenter)
        head.setSectionResizeMode(0, QHeaderView.ResizeMode.ResizeToContents)
        head.setSectionResizeMode(1, QHeaderView.ResizeMode.Stretch)
        head.setSectionResizeMode(2, QHeaderView.ResizeMode.Stretch)
        table.setItemDelegate(_WrappingDelegate(table))
        head.sectionResized.connect(lambda *_sizes: table.resizeRowsToContents())
        table.verticalHeader().setSectionResizeMode(QHeaderView.ResizeMode.ResizeToContents)
        return table

    def _propose(self) -> None:
        """Name the decision after the selected option, unless the user has entered a name."""
        proposed = self._context.text(decision_text(self.chosen.currentText()))
        if self.text.text() in {"", self._proposed}:
            self.text.setText(proposed)
        self._proposed = proposed
