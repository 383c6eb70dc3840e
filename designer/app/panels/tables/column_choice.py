"""The dialog that maps the columns of a pasted sheet to fields when its headings are not recognised."""

from collections.abc import Sequence

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QCheckBox, QLabel, QWidget

from designer.app.canvas.rendering.fonts import interface_font
from designer.app.layouts import column, container, grid, grows, scroll_area
from designer.app.panels.tables.sheet_columns import Columns, SheetColumn, has_numbers, named_columns
from designer.app.panels.tables.sheet_paste import PastedCells, letters
from designer.app.panels.tables.table_cells import Rows, columns_of, heading
from designer.app.services.context import AppContext
from designer.app.widgets.choice_box import ChoiceBox
from designer.app.widgets.dialog import ButtonBox, Dialog
from designer.app.widgets.elided_label import ElidedLabel
from designer.app.widgets.parts import hint_label
from designer.base.texts import msg, msg_in
from designer.drawing.graphics.ink import Face

_SAMPLES = 3
_WIDTH, _MAX_HEIGHT = 620, 560
_FRAME_HEIGHT, _ROW_HEIGHT = 170, 32
"""Pixels for the dialog's fixed parts and for each row."""


class ColumnChoice(Dialog):
    """One row per sheet column: its letter, sample values and a field chooser."""

    chosen = Signal(object)
    """Carries the :class:`PastedCells` with the chosen mapping."""

    def __init__(self, context: AppContext, rows: Rows, cells: Sequence[Sequence[str]], parent: QWidget) -> None:
        super().__init__(parent, "column-choice", context.text(msg("Map columns")))
        self._context = context
        self._cells = cells
        self._specs = {spec.path: spec for spec in columns_of(rows)}
        self._guessed = named_columns(rows, cells[0])
        self.has_headings = QCheckBox(context.text(msg("First row contains headings")))
        self.has_headings.setChecked(not has_numbers(cells[0]))
        self.boxes: list[ChoiceBox] = []
        area = scroll_area(self._build_rows(), framed=False)
        self.buttons = ButtonBox(self, context, msg_in("action", "Paste"), self._confirm)
        intro = msg("Some columns were not recognised. Choose a field for each.")
        self.setLayout(
            column(hint_label(context, intro), self.has_headings, grows(area), self.buttons, margins=16, spacing=10)
        )
        self.resize(_WIDTH, min(_MAX_HEIGHT, _FRAME_HEIGHT + len(self.boxes) * _ROW_HEIGHT))
        self._update_mapping()

    def _build_rows(self) -> QWidget:
        cells = grid(margins=(0, 0, 8, 0), spacing=(12, 6), shares=(0, 3, 2))
        for place in range(max(len(row) for row in self._cells)):
            texts = [row[place].strip() if place < len(row) else "" for row in self._cells[: _SAMPLES + 1]]
            name = QLabel(letters(place))
            name.setFont(interface_font(9.0, Face.SEMIBOLD))
            box = self._build_box(place)
            box.setAccessibleName(self._context.text(msg("Column {name}", name=texts[0] or letters(place))))
            cells.addWidget(name, place, 0)
            cells.addWidget(ElidedLabel(" · ".join(filter(None, texts))), place, 1)
            cells.addWidget(box, place, 2)
            self.boxes.append(box)
        cells.setRowStretch(cells.rowCount(), 1)
        return container(cells)

    def _build_box(self, place: int) -> ChoiceBox:
        box = ChoiceBox()
        box.addItem(self._context.text(msg_in("column", "skip")), "")
        for path, spec in self._specs.items():
            box.addItem(self._context.text(heading(spec)), path)
        guessed = self._guessed[place] if place < len(self._guessed) else None
        has_name = any(column is not None and column.spec.path == "name" for column in self._guessed)
        if guessed is not None or (place == 0 and not has_name):
            box.setCurrentIndex(box.findData("name" if guessed is None else guessed.spec.path))
        box.activated.connect(self._update_mapping)
        return box

    def _update_mapping(self) -> None:
        """Keep the mapping unique; the latest choice wins."""
        last = self.sender()
        if isinstance(last, ChoiceBox):
            for box in self.boxes:
                if box is not last and box.currentData() == last.currentData():
                    box.setCurrentIndex(0)
        is_any = any(box.currentData() for box in self.boxes)
        self.buttons.main.setEnabled(is_any)

    def _columns(self) -> Columns:
        units = [None if column is None else column.unit for column in self._guessed]
        return tuple(
            SheetColumn(self._specs[box.currentData()], (units[place] if place < len(units) else None) or "")
            if box.currentData()
            else None
            for place, box in enumerate(self.boxes)
        )

    def _confirm(self) -> None:
        self.accept()
        self.chosen.emit(PastedCells(self._cells, self._columns(), has_headings=self.has_headings.isChecked()))
