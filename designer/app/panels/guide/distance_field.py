"""The field for the distance between the two sites."""

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QSpinBox

from designer.app.canvas.edit_ending import EditEnding
from designer.app.widgets.distance_box import NOT_SET
from designer.base.field_types import field_type
from designer.model.requirements import Requirements


class DistanceField(QSpinBox):
    """Hidden until it is opened. Enter or a click elsewhere takes the value, and Esc leaves it."""

    entered = Signal(object)
    closed = Signal()

    def __init__(self, name: str) -> None:
        super().__init__()
        self._before_km = 0
        self._is_typed = False
        self.lineEdit().textEdited.connect(self._mark_typed)
        self.setRange(NOT_SET, field_type(Requirements, "distance_km").most)
        self.setSuffix("\u00a0km")
        self.setAccessibleName(name)
        self.hide()
        ending = EditEnding(self)
        ending.finished.connect(self._finish)
        ending.abandoned.connect(self._abandon)

    def open_at(self, distance_km: int | None) -> None:
        self._before_km = NOT_SET if distance_km is None else distance_km
        self.setValue(self._before_km)
        self.show()
        self.setFocus(Qt.FocusReason.OtherFocusReason)
        self.selectAll()

    def _mark_typed(self) -> None:
        """Typing the default distance states it, although the value stays."""
        self._is_typed = True

    def _abandon(self) -> None:
        self._is_typed = False
        self.setValue(self._before_km)
        self._finish()

    def _finish(self) -> None:
        self.interpretText()
        is_entered = self._is_typed or self.value() != self._before_km
        self._is_typed = False
        self._before_km = self.value()
        self.closed.emit()
        self.hide()
        if is_entered:
            self.entered.emit(None if self.value() == NOT_SET else self.value())
