"""The icons of a box for the inspector's list, painted from the marks that the diagram uses."""

from PySide6.QtCore import Qt
from PySide6.QtGui import QIcon, QPainter, QPixmap

from designer.app.canvas.rendering.qt_marks import paint_marks
from designer.drawing.graphics.ink import Palette, Role
from designer.drawing.symbols import icons
from designer.drawing.symbols.box import BOX_ICONS
from designer.model.surroundings import BoxIcon

_PIXELS = 36
"""Twice the size in a list, for screens with a high density."""


def box_icon(icon: BoxIcon, palette: Palette) -> QIcon:
    """Return the icon; a blank one for a plain box, so that the names in the list line up."""
    pixmap = QPixmap(_PIXELS, _PIXELS)
    pixmap.fill(Qt.GlobalColor.transparent)
    if icon in BOX_ICONS:
        with QPainter(pixmap) as painter:
            painter.scale(_PIXELS / icons.SIZE, _PIXELS / icons.SIZE)
            paint_marks(painter, BOX_ICONS[icon](Role.DIM), palette)
    return QIcon(pixmap)
