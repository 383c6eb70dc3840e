"""A labelled slider and spin box for trying out one reliability input."""

from math import exp, log

from PySide6.QtCore import QSignalBlocker, Qt, Signal
from PySide6.QtWidgets import QDoubleSpinBox, QSlider, QWidget

from designer.app.layouts import grows, row
from designer.app.services.context import AppContext
from designer.app.widgets.parts import pad_spin_box, plain_label
from designer.app.widgets.unit_fields import UnitDoubleSpinBox
from designer.base.texts import Decimal, Message, msg
from designer.drawing.graphics.ink import Role
from designer.model.project_data.reliability import MOST_HOURS, Spread

_STEPS = 400
_RANGE_FACTOR = 3.0
"""The factor by which the slider extends beyond the uncertainty interval."""
_NAME_WIDTH, _FIELD_WIDTH = 104, 116


class FigureSlider(QWidget):
    """Edits MTBF or MTTR hours on a logarithmic scale, or a percentage or duration on a linear one."""

    tried = Signal()
    """The user changed :attr:`value`."""

    def __init__(self, context: AppContext, name: str) -> None:
        super().__init__()
        self._context = context
        self._low, self._high, self._factor, self._is_log = 1.0, 2.0, 1.0, True
        self._value = 1.0
        self._title = plain_label(context, "", points=9.5, role=Role.DIM)
        self._title.setFixedWidth(_NAME_WIDTH)
        self.slider = QSlider(Qt.Orientation.Horizontal)
        self.slider.setObjectName(f"{name}Slider")
        self.slider.setRange(0, _STEPS)
        self.slider.setPageStep(_STEPS // 10)
        self.field = UnitDoubleSpinBox()
        self.field.setObjectName(f"{name}Field")
        self.field.setFixedWidth(_FIELD_WIDTH)
        self.field.setGroupSeparatorShown(True)
        self.field.setKeyboardTracking(False)
        pad_spin_box(self.field)
        self.setLayout(row(self._title, grows(self.slider), self.field, spacing=8))
        self.slider.valueChanged.connect(self._on_slider_moved)
        self.field.valueChanged.connect(self._on_field_edited)

    @property
    def value(self) -> float:
        """Hours, or a fraction from 0 to 1, including digits that the field does not show."""
        return self._value

    def offer_hours(self, title: Message, spread: Spread, value: float) -> None:
        """Edit hours on a logarithmic scale."""
        self._low, self._high = spread.low / _RANGE_FACTOR, min(spread.high * _RANGE_FACTOR, MOST_HOURS)
        self._is_log, self._factor = True, 1.0
        self._configure(title, spread, value, digits=0 if spread.low >= 100 else 2, unit="h", most=MOST_HOURS)

    def offer_share(self, title: Message, spread: Spread, value: float) -> None:
        """Edit a fraction as a percentage; the slider's range is reduced for small values."""
        self._low, self._high, self._is_log, self._factor = (
            0.0,
            min(1.0, spread.high * _RANGE_FACTOR) or 1.0,
            False,
            100.0,
        )
        self._configure(title, spread, value, digits=1, unit="%", most=100.0)

    def offer_time(self, title: Message, spread: Spread, value: float) -> None:
        """Edit hours on a linear scale that includes zero."""
        self._low, self._high, self._is_log, self._factor = 0.0, spread.high * _RANGE_FACTOR or 1.0, False, 1.0
        self._configure(title, spread, value, digits=2, unit="h", most=744.0)

    def show_value(self, value: float) -> None:
        """Set the value without emitting :attr:`tried`."""
        self._value = value
        with QSignalBlocker(self.slider), QSignalBlocker(self.field):
            self.slider.setValue(self._slider_position(value))
            self.field.setValue(value * self._factor)

    def _configure(self, title: Message, spread: Spread, value: float, *, digits: int, unit: str, most: float) -> None:
        text = self._context.text
        self._title.setText(text(title))
        for part in (self.slider, self.field):
            part.setAccessibleName(text(title))
            part.setToolTip(text(_range_text(spread, self._factor, unit)))
        with QSignalBlocker(self.field):
            self.field.setDecimals(digits)
            self.field.setSuffix(f"\u00a0{unit}")
            self.field.setRange(0.0 if not self._is_log else 10.0**-digits, most)
            self.field.setStepType(QDoubleSpinBox.StepType.AdaptiveDecimalStepType)
        self.show_value(value)

    def _slider_position(self, value: float) -> int:
        if self._is_log:
            bounded = min(max(value, self._low), self._high)
            share = log(bounded / self._low) / log(self._high / self._low)
        else:
            share = (value - self._low) / (self._high - self._low)
        return round(_STEPS * min(max(share, 0.0), 1.0))

    def _on_slider_moved(self, place: int) -> None:
        share = place / _STEPS
        if self._is_log:
            value = self._low * exp(share * log(self._high / self._low))
        else:
            value = self._low + share * (self._high - self._low)
        with QSignalBlocker(self.field):
            self.field.setValue(value * self._factor)
        self._value = self.field.value() / self._factor
        self.tried.emit()

    def _on_field_edited(self, shown: float) -> None:
        self._value = shown / self._factor
        with QSignalBlocker(self.slider):
            self.slider.setValue(self._slider_position(self._value))
        self.tried.emit()


def _range_text(spread: Spread, factor: float, unit: str) -> Message:
    low, base, high = (
        Decimal(value * factor, 0 if value * factor >= 100 else 2, keep_zeros=False)
        for value in (spread.low, spread.base, spread.high)
    )
    return msg(
        "Typically {base}\u00a0{unit}; 90\u00a0% uncertainty interval {low} to {high}",
        base=base,
        low=low,
        high=high,
        unit=unit,
    )
