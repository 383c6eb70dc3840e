"""A labelled form whose fields report changes through one signal, and the frame of a dialog with a preview."""

from collections.abc import Iterable

from PySide6.QtCore import QSignalBlocker, Qt, Signal
from PySide6.QtWidgets import QCheckBox, QComboBox, QDoubleSpinBox, QLabel, QLineEdit, QSpinBox, QWidget

from designer.app.layouts import column, form, grows, row
from designer.app.services.context import AppContext
from designer.app.widgets.dialog import ButtonBox, Dialog
from designer.app.widgets.parts import PADDING, label_for, pad_spin_box, plain_label, section_head
from designer.app.widgets.preview import ScenePreview
from designer.app.widgets.unit_fields import UnitDoubleSpinBox, UnitSpinBox
from designer.base.errors import DesignerError
from designer.base.texts import Message
from designer.drawing.graphics.ink import Role
from designer.model.design import Design

Entries = Iterable[tuple[str, Message | str]]
"""The keys and texts of a combo box."""


class Form(QWidget):
    """Rows of a label and a field under section headings."""

    changed = Signal()

    def __init__(self, context: AppContext, *, label_width: int = 156, field_width: int = 252) -> None:
        super().__init__()
        self._context = context
        self._widths = label_width, field_width
        self._rows = form(spacing=(PADDING, 6))
        self.setLayout(self._rows)
        self._rows.setLabelAlignment(Qt.AlignmentFlag.AlignLeft)

    def heading(self, title: Message) -> None:
        head = section_head(self._context, title)
        head.setContentsMargins(0, 8 if self._rows.rowCount() else 0, 0, 0)
        self._rows.addRow(head)

    def add(self, label: Message | str, field: QWidget) -> None:
        name = label_for(field, QLabel(self._context.text(label)))
        name.setMinimumWidth(self._widths[0])
        field.setFixedWidth(self._widths[1])
        self._rows.addRow(name, field)

    def note(self, text: Message, *, is_wide: bool = False) -> QLabel:
        """Add a hint under the last field, or across both columns."""
        label = plain_label(self._context, text, points=9.0, role=Role.FAINT, wrap=is_wide)
        if is_wide:
            self._rows.addRow(label)
        else:
            self._rows.addRow("", label)
        return label

    def offer(self, field: QWidget, *, applies: bool) -> None:
        """Show or hide the field's row."""
        self._rows.setRowVisible(field, applies)

    def number(self, label: Message, least: int, most: int, unit: str = "") -> QSpinBox:
        field = UnitSpinBox()
        pad_spin_box(field)
        field.setRange(least, most)
        field.setSuffix(unit and f"\u00a0{unit}")
        field.setGroupSeparatorShown(True)
        field.valueChanged.connect(self.changed)
        self.add(label, field)
        return field

    def decimal(self, label: Message, least: float, most: float, unit: str, *, digits: int = 1) -> QDoubleSpinBox:
        field = UnitDoubleSpinBox()
        pad_spin_box(field)
        field.setDecimals(digits)
        field.setRange(least, most)
        field.setSuffix(f"\u00a0{unit}")
        field.valueChanged.connect(self.changed)
        self.add(label, field)
        return field

    def choice(self, label: Message | str, entries: Entries = ()) -> QComboBox:
        box = QComboBox(maxVisibleItems=14)
        self.fill(box, entries)
        box.currentIndexChanged.connect(self.changed)
        self.add(label, box)
        return box

    def line(self, label: Message | str, placeholder: Message | str = "") -> QLineEdit:
        field = QLineEdit(placeholderText=self._context.text(placeholder))
        field.textChanged.connect(self.changed)
        self.add(label, field)
        return field

    def add_wide(self, field: QWidget) -> None:
        """Add a field without a label across both columns."""
        field.setMinimumWidth(sum(self._widths) + PADDING)
        self._rows.addRow(field)

    def flag(self, label: Message) -> QCheckBox:
        box = QCheckBox(self._context.text(label))
        box.toggled.connect(self.changed)
        self._rows.addRow(box)
        return box

    def fill(self, box: QComboBox, entries: Entries, *, fallback: str | None = None) -> None:
        """Replace the entries silently. The choice is kept if it is still offered; else ``fallback`` or the first."""
        wanted = [(key, self._context.text(text)) for key, text in entries]
        if wanted == [(box.itemData(at), box.itemText(at)) for at in range(box.count())]:
            return
        chosen = box.currentData()
        with QSignalBlocker(box):
            box.clear()
            for key, text in wanted:
                box.addItem(text, key)
            box.setCurrentIndex(next((at for key in (chosen, fallback) if (at := box.findData(key)) >= 0), 0))


class PreviewDialog(Dialog):
    """Fields on the left and the resulting design on the right. A refusal is shown and disables the main button."""

    def __init__(self, context: AppContext, title: Message, action: Message, parent: QWidget | None) -> None:
        super().__init__(parent, title=context.text(title))
        self._context = context
        self.picture = ScenePreview(context)
        self.summary = plain_label(context, "", role=Role.DIM, wrap=True)
        self.refusal = plain_label(context, "", role=Role.FAILED, wrap=True)
        self.buttons = ButtonBox(self, context, action)
        self.confirm = self.buttons.main
        self.confirm.setDefault(True)
        self.left = column()
        for label in (self.summary, self.refusal):
            label.setMinimumHeight(40)
            label.setAlignment(Qt.AlignmentFlag.AlignTop | Qt.AlignmentFlag.AlignLeft)
        self.right = column(grows(self.picture), self.summary, self.refusal, spacing=8)
        self.refusal.hide()
        self.foot = row(grows(self.buttons))
        across = row(self.left, grows(self.right), spacing=2 * PADDING)
        self.setLayout(column(grows(across), self.foot, margins=16, spacing=PADDING))

    def show_result(self, design: Design, lines: Iterable[Iterable[Message | str]]) -> None:
        """Draw the design above these lines of facts."""
        self._set_valid(is_valid=True)
        self.picture.show_design(design)
        self.summary.setText("\n".join(" · ".join(map(self._context.text, line)) for line in lines))

    def show_refusal(self, error: DesignerError) -> None:
        self._set_valid(is_valid=False)
        self.refusal.setText(self._context.text(error.message))

    def _set_valid(self, *, is_valid: bool) -> None:
        self.confirm.setEnabled(is_valid)
        self.summary.setVisible(is_valid)
        self.refusal.setVisible(not is_valid)
