"""The picture of the film of all variants, and the slider that holds its position."""

from math import inf

from PySide6.QtCore import QMargins, QRectF, Qt
from PySide6.QtGui import QMouseEvent, QPainter, QPaintEvent, QResizeEvent
from PySide6.QtWidgets import QSlider, QWidget

from designer.app.canvas.rendering.qt_marks import prepare
from designer.app.services.context import AppContext
from designer.app.widgets.preview import paint_fitted
from designer.base.texts import msg
from designer.film.joint.film import JointFilm

_MARGINS = QMargins(24, 12, 24, 8)


class SeekSlider(QSlider):
    """Screen time in milliseconds. A click goes straight to its place."""

    def mousePressEvent(self, event: QMouseEvent) -> None:
        self.setValue(round(self.maximum() * event.position().x() / self.width()))
        super().mousePressEvent(event)


class JointScreen(QWidget):
    """Draws the frame at the position of ``slider``, which the owner places."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self._film: JointFilm | None = None
        self.setAccessibleName(context.text(msg("Simulation diagram")))
        self.slider = SeekSlider(Qt.Orientation.Horizontal)
        self.slider.setSingleStep(1000)
        self.slider.setPageStep(5000)
        self.slider.setAccessibleName(context.text(msg("Timeline of all variants")))
        self.slider.valueChanged.connect(self._follow_slider)

    def show_film(self, film: JointFilm) -> None:
        room = self.size().shrunkBy(_MARGINS)
        self._film = film.fitted(room.width(), room.height())
        self.slider.setMaximum(round(1000 * film.length_s))
        self._follow_slider()

    def resizeEvent(self, _event: QResizeEvent) -> None:
        if self._film is not None:
            self.show_film(self._film)

    def paintEvent(self, _event: QPaintEvent) -> None:
        if (film := self._film) is not None:
            cue = film.cue_at(self.slider.value() / 1000)
            scene = film.frame(cue, reduced_motion=self._context.preferences.reduced_motion)
            with QPainter(self) as painter:
                area = QRectF(self.rect().marginsRemoved(_MARGINS))
                paint_fitted(painter, prepare(scene.marks, self._context.ink), film.bounds, area, most=inf)

    def _follow_slider(self) -> None:
        if (film := self._film) is not None:
            self.setAccessibleDescription(self._context.text(film.spoken(film.cue_at(self.slider.value() / 1000))))
            self.update()
