"""The variant, the view or the selection as an image, for the clipboard and for printing."""

from enum import StrEnum

from PySide6.QtCore import QMimeData
from PySide6.QtGui import QGuiApplication, QImage
from PySide6.QtWidgets import QWidget

from designer.app.canvas.design_canvas import DesignCanvas
from designer.app.document.document_controller import DocumentController, Mode
from designer.app.document.window_part import WindowPart
from designer.app.services.context import AppContext
from designer.app.services.notices import export_notice
from designer.base.texts import msg
from designer.drawing.diagram.excerpt import excerpt
from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.ink import PRINT
from designer.drawing.graphics.scene import Scene
from designer.drawing.views.view import exported_view
from designer.model.view import View
lazy from designer.report.fonts.ruler import FallbackRuler, screen_warnings
lazy from designer.report.picture import picture, variant_caption

SVG_TYPE, PNG_TYPE = "image/svg+xml", "image/png"


class ImageSubject(StrEnum):
    """What an exported image shows."""

    VARIANT = "variant"
    VIEW = "view"
    SELECTION = "selection"


class ImageExport(WindowPart):
    """Copies or prints the diagram, in the print palette."""

    def __init__(
        self, controller: DocumentController, context: AppContext, canvas: DesignCanvas, window: QWidget
    ) -> None:
        super().__init__(controller, context, window)
        self._canvas = canvas

    @property
    def shown_view(self) -> View:
        """The canvas's view; the other modes show the overview."""
        return self._canvas.shown_view if self._controller.mode is Mode.DESIGN else View.OVERVIEW

    def copy(self) -> None:
        """Copy the picture that Export diagram writes, or only the selection, to the clipboard as SVG and PNG."""
        design = self._controller.design
        if design is None:
            return

        translator = self._context.lettering.translator
        scene, caption = self._selected(), ""
        done = msg("Only the selection was copied as an image. Select nothing to copy the whole diagram.")
        if scene is None:
            done = msg("Image copied to the clipboard as SVG and PNG.")
            scene = exported_view(design, self.shown_view, FallbackRuler(), translator)
            caption = variant_caption(self._controller.project, design, translator)
        if not scene.items:
            return
        svg, png = (picture(scene, PRINT, kind, title=design.label, caption=caption) for kind in ("svg", "png"))
        data = QMimeData()
        data.setData(SVG_TYPE, svg)
        data.setData(PNG_TYPE, png)
        data.setImageData(QImage.fromData(png))
        QGuiApplication.clipboard().setMimeData(data)
        self._controller.notify(export_notice(done, screen_warnings(scene, design), None))

    def has(self, of: ImageSubject) -> bool:
        """Return whether there is anything to export."""
        return bool(self._selected()) if of is ImageSubject.SELECTION else bool(self._canvas.picture.items)

    def taken(self, of: ImageSubject) -> tuple[Scene, Rect | None]:
        """Return the scene to export and its crop rectangle (None for the whole scene)."""
        if of is ImageSubject.VIEW:
            view = self._canvas.view.seen()
            in_view = tuple(item for item in self._canvas.picture.items if item.bounds.overlaps(view, 0))
            return Scene(in_view), view
        if of is ImageSubject.SELECTION:
            return self._selected() or Scene(), None
        shown = self._canvas.picture.items
        return Scene(tuple(item for item in shown if not item.key.startswith("badge:"))), None

    def _selected(self) -> Scene | None:
        design, chosen = self._controller.design, self._controller.selection
        if design is None or not chosen:
            return None
        scene = excerpt(self._canvas.picture, design, chosen)
        return scene if scene.items else None
