"""Starts a presentation: opens its window, and builds the slides in the background."""

from collections.abc import Callable, Sequence
from functools import partial
from typing import TYPE_CHECKING

from PySide6.QtCore import Qt, QTimer
from PySide6.QtWidgets import QMenu, QWidget

from designer.app.document.document_controller import DocumentController
from designer.app.document.window_part import WindowPart
from designer.app.modes.document.document_job import DocumentOrder
from designer.app.modes.simulate.presented_run import PresentedRun
from designer.app.present.deck_job import (
    Presentation,
    has_cluster,
    nothing_to_present,
    prepare_presentation,
    with_film,
)
from designer.app.present.slide_window import PREPARING, SlideWindow
from designer.app.runtime.background import JobOutcome
from designer.app.services.context import AppContext
from designer.app.services.notices import Notice, NoticeSeverity, notice_of
from designer.base.texts import msg, sentences
from designer.editing.commands.variants import RecommendDesign
from designer.model.project import Project
from designer.report.slides.deck import SlideTopic

if TYPE_CHECKING:
    from designer.assessment.assess import Assessment

CHANNEL = "slides"
_POLL_MS = 150


class Presenter(WindowPart):
    """Keeps the last slides, so that an unchanged project is presented again at once."""

    def __init__(self, controller: DocumentController, context: AppContext, window: QWidget) -> None:
        super().__init__(controller, context, window)
        self._source: tuple[Project, DocumentOrder] | None = None
        """What ``_presentation`` is built from."""
        self._presentation: Presentation | None = None
        self._run: PresentedRun | None = None
        self.slides: SlideWindow | None = None
        self._progress_timer = QTimer(self, interval=_POLL_MS)
        self._progress_timer.timeout.connect(self._show_progress)

    def begin(self, order: DocumentOrder, known: Sequence[Assessment] = (), run: PresentedRun | None = None) -> None:
        """``order`` holds the settings of Document mode, and ``known`` what Compare has assessed.

        With a ``run``, the presentation opens on its film.
        """
        if self.slides is not None:
            return
        self._controller.open_field.take()
        project = self._controller.project
        if not any(map(has_cluster, project.designs)):
            refusal = nothing_to_present()
            self._controller.notify(Notice(refusal.message, hint=refusal.hint))
            return
        if project.awaits_choice:
            self._ask_for_star(partial(self.begin, order, known, run))
            return
        if (project, order) != self._source:
            self._source, self._presentation = (project, order), None
        self._run = run
        self.slides = SlideWindow(self._context, self._window)
        self.slides.closed.connect(self._end)
        self.slides.open_full_screen()
        if self._presentation is not None:
            self.slides.present(*self._opening(self._presentation))
        else:
            self._progress_timer.start()
            job = partial(prepare_presentation, project, order, known)
            self._context.tasks.submit(CHANNEL, job, self._on_prepared, name=PREPARING, heavy=True)

    def _ask_for_star(self, then: Callable[[], None]) -> None:
        """Ask which variant the slides recommend, so that the client never reads that of a tab left open by chance."""
        menu = QMenu(self._window)
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        menu.addAction(self._context.text(msg("Which variant should the slides recommend?"))).setEnabled(False)
        menu.addSeparator()
        for design in self._controller.project.planned_designs:
            action = menu.addAction(self._context.text(msg("Recommend {label}", label=design.label.replace("&", "&&"))))
            action.triggered.connect(partial(self._star, design.id, then))
        menu.popup(self._window.mapToGlobal(self._window.rect().center()) - menu.rect().center())

    def _star(self, design_id: str, then: Callable[[], None]) -> None:
        if self._controller.run(RecommendDesign(design_id)):
            then()

    def _opening(self, presentation: Presentation) -> tuple[Presentation, int]:
        """Return the slides with the index of the first to show. A run that is not ticked gets a slide for now."""
        if self._run is None:
            return presentation, 0
        if (place := dict(presentation.films).get(self._run.scenario_id or "")) is not None:
            return presentation, place
        topics = list(SlideTopic)
        place = sum(topics.index(slide.topic) < topics.index(SlideTopic.SCENARIO) for slide in presentation.deck.slides)
        return with_film(presentation, self._run, place), place

    def _show_progress(self) -> None:
        share = self._context.tasks.job_progress(CHANNEL)
        if self.slides is not None and share:
            self.slides.show_progress(share)

    def _on_prepared(self, outcome: JobOutcome[Presentation]) -> None:
        assert self.slides is not None  # closing the window abandons the job
        self._progress_timer.stop()
        self._presentation = outcome.value
        if outcome.value is not None:
            self.slides.present(*self._opening(outcome.value))
            return
        self.slides.close()
        if outcome.refusal is not None and not outcome.is_cancelled:
            self._controller.notify(notice_of(outcome.refusal))

    def _end(self) -> None:
        self._progress_timer.stop()
        self._context.tasks.forget(CHANNEL)
        self.slides = self._run = None
        self._window.activateWindow()
        # Only now, because the slides cover the window, and the client may be watching.
        if self._presentation is not None and self._presentation.warnings:
            self._controller.notify(Notice(sentences(*self._presentation.warnings), NoticeSeverity.WARNING))
