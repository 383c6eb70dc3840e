"""The Document mode: PDF preview, chapters, the architect's texts and the cover settings."""

from collections.abc import Callable, Sequence
from copy import replace
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING

from PySide6.QtCore import QTimer
from PySide6.QtWidgets import QHBoxLayout, QWidget

from designer.app.document.document_controller import DocumentController, Mode
from designer.app.layouts import STRETCH, column, gap, grows, row, splitter, stack
from designer.app.modes.document.chapter_list import ChapterList
from designer.app.modes.document.document_job import (
    DocumentOrder,
    Generated,
    ReadyDocument,
    Written,
    generate_file,
    generate_preview,
    write_document,
)
from designer.app.modes.document.document_settings import DocumentSettings
from designer.app.modes.document.passage_places import with_passage_places
from designer.app.modes.document.passage_preview import PassagePreview
from designer.app.modes.document.passage_selection import PassageSelection
from designer.app.runtime.background import JobOutcome
from designer.app.runtime.shared_designs import sharing_designs
from designer.app.services.context import AppContext
from designer.app.services.notices import Notice, NoticeSeverity, export_notice, notice_of
from designer.app.widgets.parts import (
    PADDING,
    EmptyState,
    busy_bar,
    icon_button,
    page_style,
    plain_area,
    plain_label,
    push_button,
    separator,
)
from designer.base.errors import DesignerError
from designer.base.texts import Message, msg, msg_n
from designer.base.units import percent_text
from designer.drawing.graphics.ink import Role
from designer.model.project import Project
from designer.report.wording.differences import differs_only_in_wording
from designer.report.wording.names import profile_of

if TYPE_CHECKING:
    from designer.assessment.assess import Assessment
    from designer.report.document import DocumentKind

PREVIEW, EXPORT = "report", "report-file"
_DEBOUNCE_MS = 700
_WORDING_DEBOUNCE_MS = 50
"""An edit of wording analyses nothing, so its preview need not wait for further edits."""
_POLL_MS = 150
"""The progress polling interval."""
_MOST_WARNINGS = 3
"""A notice has no room for more; the export dialog lists what is open."""


class DocumentPage(QWidget):
    """Previews and exports the document. Cover details are edited through undoable commands.

    ``compared`` gives Compare's assessments, if it has any that are up to date.
    """

    def __init__(
        self,
        controller: DocumentController,
        context: AppContext,
        parent: QWidget | None = None,
        compared: Callable[[], Sequence[Assessment]] = tuple,
    ) -> None:
        super().__init__(parent)
        self.setObjectName("modePage")
        self.setStyleSheet(page_style(context))
        self._controller = controller
        self._context = context
        self._compared = compared
        self._wanted: tuple[Project, DocumentOrder] | None = None
        self._last_export = EXPORT
        self._shown: tuple[Project, DocumentOrder] | None = None
        self._data = b""
        self._warnings: tuple[Message, ...] = ()
        self._awaited = ""
        """The chapter to scroll to once the preview has it."""
        self._debounce = QTimer(self, singleShot=True, interval=_DEBOUNCE_MS)
        self._debounce.timeout.connect(self.refresh)
        self._progress_timer = QTimer(self, interval=_POLL_MS)
        self._progress_timer.timeout.connect(self._show_progress)
        self._build()
        controller.document_changed.connect(self._on_document_changed)
        controller.design_shown.connect(self._on_design_shown)
        controller.document_opened.connect(self._on_document_opened)
        controller.mode_changed.connect(self._on_mode_changed)
        if controller.mode is Mode.DOCUMENT:
            self._debounce.start(0)

    # Called by the window

    def refresh(self) -> None:
        """Regenerate the preview, dropping one that is still in progress."""
        project = self._controller.project
        if not project.designs:
            self._centre.setCurrentWidget(self._nothing)
            return
        wanted = (project, self.settings.order())
        if wanted == self._shown:
            self._context.tasks.forget(PREVIEW)  # it would show an edit that was undone
            self._show_busy(busy=False)
            return
        self._wanted = wanted
        self._show_busy(busy=True)
        if not self._data or self._centre.currentWidget() is self._refused:
            self._centre.setCurrentWidget(self._waiting)
        known = []
        if not self._lacks_only_wording():  # after an edit of wording, the worker reuses its whole last analysis
            known = [variant.without_matrix() for variant in self._compared()]
        job = sharing_designs(partial(generate_preview, *wanted, known), project.designs)
        self._context.tasks.submit(
            PREVIEW, job, self._on_preview_ready, name=msg("Generating the document"), heavy=True, automatic=True
        )

    def go_to_passage(self, name: str) -> None:
        """Show a passage in its document, as soon as that is generated."""
        self._selection.awaited = name
        self.settings.choose_profile(profile_of(name))
        if self._controller.mode is Mode.DOCUMENT:
            self.refresh()
        else:
            self._controller.set_mode(Mode.DOCUMENT)
        if self.is_current:
            self._selection.go_to_awaited()

    def export_to(self, file: str, order: DocumentOrder | None = None) -> None:
        """Export this or the current document as Word or else as PDF, reusing the preview if it is the same."""
        path = Path(file)
        kind: DocumentKind = "docx" if path.suffix.lower() == ".docx" else "pdf"
        self._controller.open_field.take()
        wanted = (self._controller.project, order or self.settings.order())
        self._show_busy(busy=True)
        name = msg("Writing {name}", name=path.name)
        # Each file has its own channel, so that no export hides the outcome of another.
        self._last_export = f"{EXPORT} {path}"
        if kind == "pdf" and wanted == self._shown:
            job = partial(write_document, Generated(self._data, self._warnings), path)
        else:
            styles = self._context.preferences.word_template if kind == "docx" else ""
            job = partial(generate_file, *wanted, path, kind, word_template=Path(styles) if styles else None)
        self._context.tasks.submit(self._last_export, job, self._on_export_done, name=name, heavy=True, lasts=True)

    @property
    def is_current(self) -> bool:
        """Whether the preview is up to date."""
        return self._shown is not None and self._shown == (self._controller.project, self.settings.order())

    def ready(self) -> ReadyDocument:
        """Return the current settings, with the PDF if the preview is up to date."""
        return ReadyDocument(self.settings.order(), self._data if self.is_current else b"")

    # Building

    def _build(self) -> None:
        outline, centre = self._build_outline(), self._build_centre()
        self.settings = DocumentSettings(self._controller, self._context, self.chapters)
        self.settings.order_changed.connect(self.refresh)
        self._selection = PassageSelection(self._controller, self._context, self.preview, self.settings)
        self.chapters.picked.connect(self._go_to_chapter)
        self.chapters.section_picked.connect(self.preview.go_to_place)
        across = splitter(outline, centre, self.settings)
        across.setHandleWidth(1)
        across.setStretchFactor(1, 1)
        across.setSizes([284, 668, 380])
        self.setLayout(column(across))

    def _build_outline(self) -> QWidget:
        self.chapters = ChapterList(self._controller, self._context)
        side = plain_area(column(grows(self.chapters), spacing=0))
        side.setMinimumWidth(160)
        return side

    def _build_centre(self) -> QWidget:
        self.preview = PassagePreview(self._context)
        self.preview.setAccessibleName(self._context.text(msg("Document pages")))
        bar = self._build_bar()
        self._waiting = EmptyState(
            self._context, "hourglass", msg("Generating the document…"), msg("The first time takes a while.")
        )
        self._nothing = EmptyState(
            self._context,
            "file-text",
            msg("Nothing to print yet"),
            msg("The project has no variant. Create one in Design mode."),
        )
        self._refused = EmptyState(self._context, "info-circle", msg("The document cannot be generated"))
        self.again = push_button(self._context, msg("Generate again"), self.refresh)
        self._refused.buttons.addWidget(self.again)
        self._centre = stack(self.preview, self._waiting, self._nothing, self._refused)
        self._centre.setCurrentWidget(self._waiting)
        self.preview.page_changed.connect(self._show_page_number)
        self.preview.page_changed.connect(self._store_page)
        self.preview.zoomed.connect(self._store_scale)
        return plain_area(column(bar, separator(self._context), grows(self._centre), spacing=0))

    def _build_bar(self) -> QHBoxLayout:
        self._page_label = plain_label(self._context, "", points=9.5, role=Role.DIM)
        self._page_label.setMinimumWidth(96)
        self._state = plain_label(self._context, "", points=9.0, role=Role.DIM)
        self._progress = busy_bar()
        self._progress.hide()
        paging = (
            icon_button(self._context, "chevron-up", msg("Previous page"), self.preview.previous_page),
            icon_button(self._context, "chevron-down", msg("Next page"), self.preview.next_page),
        )
        zoom = (
            icon_button(self._context, "zoom-out", msg("Zoom out"), self.preview.zoom_out),
            icon_button(self._context, "zoom-in", msg("Zoom in"), self.preview.zoom_in),
            icon_button(self._context, "arrows-left-right", msg("Fit width"), self.preview.fit_width),
        )
        status = (self._state, gap(6), self._progress)
        return row(*paging, gap(6), self._page_label, STRETCH, *status, STRETCH, *zoom, margins=(PADDING, 5), spacing=2)

    def _store_page(self, page: int) -> None:
        self._context.settings.preview_page = page

    def _store_scale(self, scale: float | None) -> None:
        self._context.settings.preview_scale = scale

    def _go_to_chapter(self, key: str) -> None:
        self._awaited = "" if self.preview.go_to_chapter(key) and self.is_current else key

    # Results

    def _on_preview_ready(self, outcome: JobOutcome[Generated]) -> None:
        if outcome.value is None:
            self._show_busy(busy=False)
            self._show_error(outcome.refusal)
            self.again.setVisible(outcome.is_cancelled)
            return
        is_first = not self._data
        page, scale = self._context.settings.preview_page, self._context.settings.preview_scale
        self._data, self._warnings, self._shown = outcome.value.data, outcome.value.warnings, self._wanted
        bookmarks = self.preview.show_document(self._data)
        self.preview.show_passages(outcome.value.regions, outcome.value.passages)
        self._centre.setCurrentWidget(self.preview)
        if is_first and scale is not None:
            self.preview.zoom(scale / self.preview.current_scale)
        if is_first and page:
            self.preview.go_to(page)
        if self._awaited == self.chapters.current and self.preview.go_to_chapter(self._awaited):
            self._awaited = ""
        self._selection.show_document(outcome.value)
        self.chapters.show_contents(bookmarks, self.preview.place_of)
        self._show_page_number(self.preview.page)
        self._show_busy(busy=False)

    def _on_export_done(self, outcome: JobOutcome[Written]) -> None:
        self._show_busy(busy=not self.is_current and self._context.tasks.is_busy(PREVIEW))
        if outcome.is_cancelled:
            return
        if outcome.value is None:
            refusal = outcome.refusal
            self._controller.notify(
                notice_of(refusal)
                if refusal is not None
                else Notice(msg("The document could not be written."), NoticeSeverity.ERROR)
            )
            return
        text = msg("Document saved as {name}.", name=outcome.value.path.name)
        warnings = tuple(dict.fromkeys(outcome.value.warnings))
        shown = [with_passage_places(warning, self._controller.project) for warning in warnings[:_MOST_WARNINGS]]
        if further_count := len(warnings) - len(shown):
            shown.append(msg_n("There is {n} more warning.", "There are {n} more warnings.", further_count))
        notice = export_notice(text, tuple(shown), outcome.value.path)
        self._controller.notify(replace(notice, is_long=bool(shown)))

    def _show_error(self, refusal: DesignerError | None) -> None:
        reason = refusal.message if refusal is not None else msg("The computation ended unexpectedly.")
        self._refused.set_text(self._context, msg("The document cannot be generated"), reason)
        self._centre.setCurrentWidget(self._refused)

    def _show_page_number(self, page: int) -> None:
        text = msg("page {page} of {n}", page=page + 1, n=self.preview.page_count) if self.preview.page_count else ""
        self._page_label.setText(self._context.text(text))

    def _show_busy(self, *, busy: bool) -> None:
        self._progress.setVisible(busy)
        self._progress.setRange(0, 0)
        self.preview.set_stale(stale=not self._lacks_only_wording())
        if busy:
            self._state.setText(self._context.text(msg("generating pages…")))
            self._progress_timer.start()
        else:
            self._progress_timer.stop()
            self._state.setText("" if self.is_current or not self._data else self._context.text(msg("not up to date")))

    def _lacks_only_wording(self) -> bool:
        """Whether the preview is up to date, apart from any edits of wording."""
        if self._shown is None:
            return False
        project, order = self._shown
        return order == self.settings.order() and differs_only_in_wording(project, self._controller.project)

    def _show_progress(self) -> None:
        """Show the progress once it is known."""
        shares = [self._context.tasks.job_progress(channel) for channel in (PREVIEW, self._last_export)]
        share = next((done for done in shares if done is not None), None)
        if share is not None:
            percent = round(100 * share)
            self._progress.setRange(0, 100)
            self._progress.setValue(percent)
            self._state.setText(self._context.text(msg("generating pages: {share}", share=percent_text(percent))))

    # Controller signals

    def _on_document_changed(self) -> None:
        is_reworded = self._lacks_only_wording()
        self.preview.set_stale(stale=not is_reworded)
        if self._controller.mode is Mode.DOCUMENT:
            self._debounce.start(_WORDING_DEBOUNCE_MS if is_reworded else _DEBOUNCE_MS)

    def _on_design_shown(self) -> None:
        if self._controller.project.awaits_choice and not self.is_current:
            self._on_document_changed()

    def _on_document_opened(self) -> None:
        self._context.tasks.forget(PREVIEW)
        self._wanted = self._shown = None
        self._data = b""
        self.preview.forget()
        self.chapters.show_contents((), self.preview.place_of)
        if self._controller.mode is Mode.DOCUMENT:
            self.refresh()

    def _on_mode_changed(self, mode: str) -> None:
        if mode == Mode.DOCUMENT and not self.is_current:
            self.refresh()
