"""The counters above the stage. They keep their size, however large the diagram is."""

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QLabel

from designer.app.canvas.rendering.fonts import interface_font
from designer.app.services.context import AppContext
from designer.app.widgets.parts import PADDING
from designer.drawing.graphics.ink import Role
from designer.drawing.symbols.display_state import STATUS_ROLE
from designer.drawing.symbols.vm_tally import StatusCount

_FIGURE_POINTS, _NAME_POINTS = 16.0, 10.0


class CountBar(QLabel):
    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self._scale = 1.0
        self.counts: tuple[StatusCount, ...] = ()
        self.setTextFormat(Qt.TextFormat.RichText)
        self.setStyleSheet(
            f"background: #{context.ink[Role.CANVAS]}; color: #{context.ink[Role.DIM]}; padding: 6px {PADDING}px 0;"
        )

    def set_scale(self, scale: float) -> None:
        self._scale = scale
        self.setFont(interface_font(_NAME_POINTS * scale))
        self._write()

    def show_counts(self, counts: tuple[StatusCount, ...]) -> None:
        if counts != self.counts:
            self.counts = counts
            self._write()

    def _write(self) -> None:
        ink, text = self._context.ink, self._context.text
        style = f"font-size: {round(_FIGURE_POINTS * self._scale)}pt; font-weight: 600"
        parts = (
            f'<span style="{style}; color: #{ink[STATUS_ROLE[count.status]]}">{count.number}</span>'
            f"&nbsp; {text(count.name)}"
            for count in self.counts
        )
        self.setText(("&nbsp;" * 8).join(parts))
        self.setAccessibleName(", ".join(f"{count.number} {text(count.name)}" for count in self.counts))
