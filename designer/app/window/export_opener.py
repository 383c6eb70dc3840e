"""Opens the export dialog on what suits the command and the page, and follows its Check links."""

from functools import partial

from designer.app.commands.actions import ActionSet
from designer.app.dialogs.export.window_files import ShownFile, WindowFiles
from designer.app.document.document_controller import DocumentController, Mode
from designer.app.document.file_names import stem_of_variant
from designer.app.document.window_part import WindowPart
from designer.app.files.variant_export import VariantExport
from designer.app.services.context import AppContext
from designer.app.window.pages import Pages
from designer.base.texts import msg
from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.scene import Scene
from designer.model.view import View
lazy from designer.app.dialogs.export.export_dialog import ExportDialog
lazy from designer.app.modes.document.document_job import DocumentOrder
lazy from designer.app.modes.simulate.animation_export import AnimationExport
lazy from designer.report.handover.checklist import ChecklistItem
lazy from designer.report.profile import Profile

_CHECK_ACTIONS = {"PROBLEMS": "panel.problems", "VERSIONS": "mode.compare"}
"""By the name of a ``CheckPlace``; any other place but the prices, the reason and a passage is a mode."""


class ExportOpener(WindowPart):
    def __init__(self, controller: DocumentController, context: AppContext, pages: Pages, actions: ActionSet) -> None:
        super().__init__(controller, context, pages.window())
        self._pages, self._actions = pages, actions
        self._dialog: ExportDialog | None = None
        self._diagram = VariantExport(controller, context, self._window, still=self._frame_shown, view=self._view_shown)
        controller.document_opened.connect(self._drop_dialog)

    def bind(self, actions: ActionSet) -> None:
        actions.bind("file.export", lambda: self._ask(self._kind_of_page()))
        actions.bind("file.export_pdf", lambda: self._ask(self._pages.document_order().profile, "pdf"))
        actions.bind("file.export_picture", partial(self._ask, "diagrams"))
        actions.bind("file.export_animation", partial(self._ask, "animations"))

    def _kind_of_page(self) -> str:
        """Return the kind of file that the page shows, if the usual ticks cannot have it."""
        if self._dialog is not None and self._dialog.ticks_before_check:  # only Check has led to this page
            return ""
        if self._animation_shown() is not None:
            return "animations"
        if self._controller.mode is Mode.DOCUMENT and self._pages.document_order().profile is Profile.AS_BUILT:
            return Profile.AS_BUILT
        return ""

    def _ask(self, kind: str, suffix: str = "") -> None:
        self._controller.open_field.take()
        if self._dialog is None:
            self._dialog = ExportDialog(self._controller, self._context, self._window)
            self._dialog.check_asked.connect(self._check)
            self._dialog.issued.connect(self._save_issued_version)
        files = WindowFiles(self._write_document, self._diagram_file(), self._animation_file())
        self._dialog.ask(self._pages.document_order(), files, kind, suffix)

    def _save_issued_version(self) -> None:
        """Save the project, so that the version of the Final files is recorded even if it is closed without saving."""
        if self._controller.path is not None:
            self._actions.trigger("file.save")

    def _write_document(self, path: str, order: DocumentOrder) -> None:
        self._pages.document.export_to(path, order)

    def _diagram_file(self) -> ShownFile:
        refusal = self._actions.reason("file.export_picture")
        write = self._diagram.write
        write_with_design = partial(write, with_design=True) if self._view_shown() is View.OVERVIEW else None
        return ShownFile(stem_of_variant(self._controller), write, refusal, write_with_design)

    def _animation_file(self) -> ShownFile | None:
        animation = self._animation_shown()
        if animation is None:
            return None
        refusal = None if animation.progress is None else msg("An animation is being exported.")
        return ShownFile(animation.stem, animation.write, refusal)

    def _animation_shown(self) -> AnimationExport | None:
        if self._pages.plays_jointly and self._pages.compare.player.animation.offered is not None:
            return self._pages.compare.player.animation
        return self._pages.simulate.animation if self._shows_run else None

    @property
    def _shows_run(self) -> bool:
        return self._controller.mode is Mode.SIMULATE and self._pages.simulate.shows_run

    def _frame_shown(self) -> tuple[Scene, Rect] | None:
        return self._pages.simulate.view.film_screen.still() if self._shows_run else None

    def _view_shown(self) -> View:
        return self._pages.canvas.shown_view if self._controller.mode is Mode.DESIGN else View.OVERVIEW

    def _check(self, item: ChecklistItem, design_id: str) -> None:
        self._controller.show_design(design_id)
        if item.place.name == "PRICES":
            self._pages.show_prices(item.key)
            return
        if item.place.name == "REASON":
            self._controller.set_mode(Mode.DOCUMENT)
            self._pages.document.settings.show_reason()
            return
        if item.place.name == "PASSAGE":
            self._pages.document.go_to_passage(item.key)
            return
        self._actions.trigger(_CHECK_ACTIONS.get(item.place.name, f"mode.{item.place.name.lower()}"))
        if item.place.name == "VERSIONS":
            self._pages.compare.tabs.setCurrentWidget(self._pages.compare.differences)

    def _drop_dialog(self) -> None:
        if self._dialog is not None:
            self._dialog.reject()
            self._dialog.deleteLater()
        self._dialog = None
