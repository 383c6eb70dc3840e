"""Exports the variant, the view or the selection as an image, to a file or the clipboard."""

from enum import StrEnum
from functools import partial
from pathlib import Path

from PySide6.QtCore import QMimeData
from PySide6.QtGui import QGuiApplication, QImage
from PySide6.QtWidgets import QWidget

from designer.app.canvas.design_canvas import DesignCanvas
from designer.app.document.document_controller import DocumentController, Mode
from designer.app.document.file_names import stem_of_variant
from designer.app.document.window_part import WindowPart
from designer.app.services.context import AppContext
from designer.app.services.file_dialogs import ask_save_path
from designer.app.services.notices import Notice, NoticeSeverity, export_notice, write_failure
from designer.base.texts import Message, msg
from designer.drawing.diagram.excerpt import excerpt
from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.ink import PRINT
from designer.drawing.graphics.scene import Scene
from designer.drawing.views.view import View
from designer.persistence.files import write_atomically

SVG_TYPE, PNG_TYPE = "image/svg+xml", "image/png"


class ImageSubject(StrEnum):
    """What an exported image shows."""

    VARIANT = "variant"
    VIEW = "view"
    SELECTION = "selection"


class ImageExport(WindowPart):
    """Exports the diagram as displayed, in the print palette."""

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
        """Copy the selection, or everything if nothing is selected, to the clipboard as SVG and PNG."""
        self._copy_scene(self._selected() or self._canvas.picture, None)

    def copy_view(self) -> None:
        """Copy the visible area to the clipboard as SVG and PNG."""
        self._copy_scene(*self.taken(ImageSubject.VIEW))

    def _copy_scene(self, scene: Scene, view: Rect | None) -> None:
        if not scene.items:
            return
        from designer.report.picture import picture  # noqa: PLC0415 - loads what writes PDF and PNG

        svg, png = (picture(scene, PRINT, kind, view=view, title=self._title()) for kind in ("svg", "png"))
        data = QMimeData()
        data.setData(SVG_TYPE, svg)
        data.setData(PNG_TYPE, png)
        data.setImageData(QImage.fromData(png))
        QGuiApplication.clipboard().setMimeData(data)
        self._notify_done(msg("Image copied to the clipboard as SVG and PNG."), scene)

    def ask_view(self) -> None:
        """Ask for a file and export the visible area."""
        self._ask_for_file(msg("Export view as image…"), ImageSubject.VIEW)

    def ask_selection(self) -> None:
        """Ask for a file and export the selection."""
        if self.has(ImageSubject.SELECTION):
            self._ask_for_file(msg("Export selection as image…"), ImageSubject.SELECTION)
        else:
            self._controller.notify(
                Notice(msg("None of the selected elements is shown on the canvas."), NoticeSeverity.WARNING)
            )

    def has(self, of: ImageSubject) -> bool:
        """Return whether there is anything to export."""
        return bool(self._selected()) if of is ImageSubject.SELECTION else bool(self._canvas.picture.items)

    def taken(self, of: ImageSubject) -> tuple[Scene, Rect | None]:
        """Return the scene to export and its crop rectangle (None for the whole scene)."""
        if of is ImageSubject.VIEW:
            view = self._canvas.view.seen()
            return _within(self._canvas.picture, view), view
        if of is ImageSubject.SELECTION:
            return self._selected() or Scene(), None
        shown = self._canvas.picture.items
        return Scene(tuple(item for item in shown if not item.key.startswith("badge:"))), None

    def export(self, of: ImageSubject, path: str) -> None:
        """Write the image as SVG, PDF or PNG, according to the file extension."""
        from designer.report.picture import KINDS, picture  # noqa: PLC0415 - as above

        target = Path(path)
        kind = next((extension for extension in KINDS if target.suffix.lower() == f".{extension}"), None)
        if kind is None:
            text = msg("Cannot export to {name}: the extension must be .svg, .pdf or .png.", name=target.name)
            self._controller.notify(Notice(text, NoticeSeverity.ERROR))
            return
        scene, view = self.taken(of)
        try:
            write_atomically(picture(scene, PRINT, kind, view=view, title=self._title()), target)
        except OSError as error:
            self._controller.notify(Notice(write_failure(error, target), NoticeSeverity.ERROR))
            return
        self._notify_done(msg("Image saved to {name}.", name=target.name), scene, target)

    def _selected(self) -> Scene | None:
        design, chosen = self._controller.design, self._controller.selection
        if design is None or not chosen:
            return None
        scene = excerpt(self._canvas.picture, design, chosen)
        return scene if scene.items else None

    def _ask_for_file(self, title: Message, of: ImageSubject) -> None:
        design = self._controller.design
        if design is None:
            return
        folder = Path(self._context.preferences.last_folder)
        name = f"{stem_of_variant(self._controller)}.svg"
        filters = ["SVG (*.svg)", "PDF (*.pdf)", "PNG (*.png)"]
        ask_save_path(self._window, self._context.text(title), folder / name, filters, chosen=partial(self.export, of))

    def _title(self) -> str:
        design = self._controller.design
        return "" if design is None else design.label

    def _notify_done(self, message: Message, scene: Scene, path: Path | None = None) -> None:
        from designer.report.fonts.ruler import screen_warnings  # noqa: PLC0415 - as above

        design = self._controller.design
        self._controller.notify(export_notice(message, () if design is None else screen_warnings(scene, design), path))


def _within(scene: Scene, view: Rect) -> Scene:
    return Scene(tuple(item for item in scene.items if item.bounds.overlaps(view, 0)))
