"""Scrolls and zooms the view to elements, remembers the view of each variant and locates the insertion point."""

from PySide6.QtCore import QObject, QPoint, Signal
from PySide6.QtGui import QCursor

from designer.app.canvas.canvas_view import CanvasView
from designer.app.canvas.rendering.qt_marks import rect_f
from designer.app.document.document_controller import DocumentController
from designer.app.services.page_settings import PageSettings
from designer.drawing.graphics.geometry import Point, Rect, around
from designer.drawing.graphics.scene import SceneItem
from designer.model.view import View

_MAX_FIT_SCALE = 1.5


class Navigator(QObject):
    """Positions the view in terms of the document's elements."""

    revealed = Signal()
    """Elements were brought into view, so the view may have scrolled."""

    def __init__(self, view: CanvasView, controller: DocumentController, settings: PageSettings) -> None:
        super().__init__(view)
        self._view = view
        self._controller = controller
        self._shown = controller.design_id, View.OVERVIEW
        self._saved_views = settings.canvas_views

    def fit(self, element_ids: tuple[str, ...]) -> None:
        """Zoom to the elements."""
        if boxes := self._boxes(element_ids):
            self._view.fit_rect(around(boxes), most=_MAX_FIT_SCALE)

    def reveal(self, element_ids: tuple[str, ...]) -> None:
        """Scroll the elements into view, zooming out if they do not fit."""
        if boxes := self._boxes(element_ids):
            self._view.reveal(around(boxes))
            self.revealed.emit()

    def reveal_if_hidden(self, element_ids: tuple[str, ...]) -> None:
        """Scroll to the elements of an edit, unless the middle of one of them is in sight. The zoom stays."""
        seen, boxes = self._view.seen(), self._boxes(element_ids)
        symbols = (item for key in element_ids for item in self._view.canvas.value.symbols_of(key))
        if boxes and not any(seen.holds(item.bounds.centre) for item in symbols):
            self._view.scroll_to(around(boxes))
            self.revealed.emit()

    def is_selection_visible(self) -> bool:
        """Return whether the whole selection is in view."""
        visible = rect_f(self._view.seen())
        return all(visible.contains(rect_f(box)) for box in self._boxes(self._controller.selection))

    # The view of each variant

    def switch_to(self, view: View) -> None:
        """Save the zoom and position of the variant or view being left, before the scene is replaced."""
        self._saved_views[self._shown] = self._view.saved_view()
        self._shown = self._controller.design_id, view

    def restore_view(self) -> None:
        """Restore the zoom and position of the current variant, or fit it if it has not been shown yet."""
        saved = self._saved_views.get(self._shown)
        if saved is None:
            self._view.fit()
        else:
            self._view.return_to(saved)

    def forget_views(self) -> None:
        """Drop the saved views, since the variants of another project may have the same ids."""
        self._saved_views.clear()
        self._shown = "", View.OVERVIEW

    # Pointer and selection

    def pointer_position(self) -> QPoint | None:
        """Return the pointer's viewport position; None if it is outside or the keyboard was used last."""
        viewport = self._view.viewport()
        position = viewport.mapFromGlobal(QCursor.pos())
        return position if self._view.leads and self._view.isVisible() and viewport.rect().contains(position) else None

    def insertion_point(self) -> Point:
        """Return where a new element goes: at the pointer, else at the selection, else in the centre of the view."""
        position = self.pointer_position()
        if position is not None:
            return self._view.point_at(position)
        item = self._last_selected()
        return self._view.middle() if item is None or item.is_line else item.outline.bounds().centre

    def menu_anchor(self) -> tuple[QPoint, Point]:
        """Return the global and scene positions for a menu opened by keyboard: at the last selected element.

        If that element is out of view, the global position is the centre of the view.
        """
        item, viewport = self._last_selected(), self._view.viewport()
        point = self._view.middle() if item is None else item.outline.bounds().centre
        position = self._view.mapFromScene(*point)
        if not viewport.rect().contains(position):
            position = viewport.rect().center()
        return viewport.mapToGlobal(position), point

    def _last_selected(self) -> SceneItem | None:
        selection = self._controller.selection
        return self._view.canvas.value.symbol_of(selection[-1]) if selection else None

    def _boxes(self, element_ids: tuple[str, ...]) -> list[Rect]:
        scene = self._view.canvas.value
        return [item.bounds for element_id in element_ids for item in scene.items_of(element_id)]
