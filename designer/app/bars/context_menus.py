"""Context menus of the canvas, tree and variant tabs, and inserting elements from them."""

from PySide6.QtCore import QObject, QPoint

from designer.app.bars.menus import Menus
from designer.app.canvas.design_canvas import DesignCanvas
from designer.app.canvas.placer import Placeable
from designer.app.document.document_controller import DocumentController
from designer.base.texts import msg
from designer.drawing.graphics.geometry import Point
from designer.editing.support.lookups import caption


class ContextMenus(QObject):
    """Chooses the context menu and remembers the canvas position it was opened at."""

    def __init__(self, controller: DocumentController, canvas: DesignCanvas, menus: Menus) -> None:
        super().__init__(canvas)
        self._controller = controller
        self._canvas = canvas
        self._menus = menus
        self._settles = False
        self._at: Point | None = None
        self._joined_to: str | None = None
        canvas.menu_asked.connect(self.show_on_canvas)
        canvas.insert_offered.connect(self.offer_insert)
        menus.placeable_chosen.connect(self._insert)

    def show_on_canvas(self, position: QPoint, at: Point) -> None:
        """Show the menu of the selection, or of the empty canvas."""
        self._at, self._joined_to = at, None
        menu = self._menus.element_menu() if self._controller.selection else self._menus.background_menu()
        menu.popup(position)

    def show_of_element(self, position: QPoint) -> None:
        """Show the menu of the selection outside the canvas."""
        self._menus.element_menu().popup(position)

    def show_of_variant(self, position: QPoint) -> None:
        self._menus.variant_menu().popup(position)

    def offer_insert(self, at: Point, joined_to: str | None) -> None:
        """Show the elements that can be inserted at a position, optionally connected to ``joined_to``."""
        self._at, self._joined_to, self._settles = at, joined_to, False
        design, head = self._controller.design, None
        if design is not None and joined_to is not None:
            head = msg("Connect to {name}", name=caption(design, joined_to))
        view = self._canvas.view
        spot = view.viewport().mapToGlobal(view.mapFromScene(at.x, at.y))
        self._menus.insert_menu(self._canvas.insertable(at, joined_to), head).popup(spot)

    def insert_at_selection(self) -> None:
        """Show the insert menu at the most recently selected element, regardless of the pointer."""
        self._canvas.view.leads = False
        self.offer_insert(self._canvas.host.pointer_place(), None)
        self._settles = True

    def _insert(self, placeable: Placeable) -> None:
        if self._at is not None:
            self._canvas.insert(placeable, self._at, self._joined_to, settles=self._settles)
