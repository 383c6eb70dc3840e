"""The zoom and position of a diagram, as they are kept while the user looks at another."""

from msgspec import Struct
from PySide6.QtCore import QPoint, QSize


class HeldView(Struct, frozen=True):
    """The view as it was before a panel opened."""

    window: QSize
    room: QSize
    scale: float
    position: QPoint


class SavedView(Struct, frozen=True):
    """The view of a diagram as the user left it for another diagram."""

    scale: float
    position: QPoint
    room: QSize
    is_fitted: bool
    showed_all: bool
    edited_in: QSize | None
    held: HeldView | None
