"""The strip of key metrics that update during playback."""

from collections.abc import Sequence

from msgspec import Struct
from PySide6.QtCore import Qt
from PySide6.QtWidgets import QLabel, QSizePolicy, QWidget

from designer.app.canvas.rendering.fonts import interface_font
from designer.app.layouts import FROM_STYLE, grid
from designer.app.services.context import AppContext
from designer.app.widgets.parts import PADDING
from designer.base.texts import Message
from designer.drawing.graphics.ink import Face, Role


class StripMetric(Struct, frozen=True):
    """One metric: its name, current value, colour role and tooltip."""

    name: Message
    value: Message | str
    role: Role = Role.TEXT
    origin: Message | None = None


class NumberStrip(QWidget):
    """A list of named metrics whose values update in place."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self._labels: list[tuple[QLabel, QLabel]] = []
        self._shown: tuple[StripMetric, ...] = ()
        self.setObjectName("plainArea")
        self.setAttribute(Qt.WidgetAttribute.WA_StyledBackground)
        self.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)
        self._grid = grid(margins=(PADDING, 0, PADDING, 4), spacing=(FROM_STYLE, 2), shares=(0, 1))
        self.setLayout(self._grid)

    @property
    def figures(self) -> tuple[StripMetric, ...]:
        return self._shown

    def show_figures(self, figures: Sequence[StripMetric]) -> None:
        """Show these metrics, recreating the labels only if their count changes."""
        if len(figures) != len(self._labels):
            self._rebuild(len(figures))
            self._shown = ()
        for place, figure in enumerate(figures):
            if place >= len(self._shown) or self._shown[place] != figure:
                self._fill(place, figure)
        self._shown = tuple(figures)

    def _fill(self, place: int, figure: StripMetric) -> None:
        name, value = self._labels[place]
        name.setText(self._context.text(figure.name))
        value.setText(self._context.text(figure.value))
        value.setStyleSheet(f"color: #{self._context.ink[figure.role]}; background: transparent;")
        hint = "" if figure.origin is None else self._context.text(figure.origin)
        name.setToolTip(hint)
        value.setToolTip(hint)
        value.setAccessibleName(f"{name.text()}: {value.text()}")

    def _rebuild(self, count: int) -> None:
        while self._labels:
            for label in self._labels.pop():
                label.hide()
                label.deleteLater()
        for row in range(count):
            name, value = QLabel(), QLabel()
            name.setFont(interface_font(9.0))
            name.setStyleSheet(f"color: #{self._context.ink[Role.FAINT]}; background: transparent;")
            value.setFont(interface_font(9.75, Face.SEMIBOLD))
            for column, label in enumerate((name, value)):
                label.setTextFormat(Qt.TextFormat.PlainText)
                self._grid.addWidget(label, row, column)
            self._labels.append((name, value))
