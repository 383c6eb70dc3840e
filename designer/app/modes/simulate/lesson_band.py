"""The band above the film of a lesson: its explanation, the Next button and, at the end, its conclusion."""

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QSizePolicy, QWidget

from designer.app.document.document_controller import DocumentController
from designer.app.layouts import aligned, column, grows, row
from designer.app.modes.simulate.playback import Playback
from designer.app.modes.simulate.run_request import RunRequest
from designer.app.modes.simulate.scenarios.lesson_scenario import lesson_scenario
from designer.app.services.announcements import announce
from designer.app.services.context import AppContext
from designer.app.widgets.parts import PADDING, UNIT, compact_label, icon_button, plain_label, push_button
from designer.assets.samples import Sample
from designer.base.texts import msg
from designer.drawing.graphics.ink import Face, Role
from designer.engine.sequence.timed_form import has_same_events


class LessonBand(QWidget):
    """Shown only with the lesson's own run, since its words need not be true of another variant or scenario."""

    def __init__(self, controller: DocumentController, context: AppContext, playback: Playback) -> None:
        super().__init__()
        self._controller = controller
        self._context = context
        self._playback = playback
        self._about: Sample | None = None
        self._has_ended = False
        self.setObjectName("lessonBand")
        self.setAttribute(Qt.WidgetAttribute.WA_StyledBackground)
        self.setStyleSheet(f"#lessonBand {{ background: #{context.ink[Role.PRIMARY_TINT]}; }}")
        self.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Preferred)
        self.heading = plain_label(context, "", points=11, face=Face.SEMIBOLD, role=Role.PRIMARY)
        self.text = compact_label(context)
        self.text.setAlignment(Qt.AlignmentFlag.AlignTop)
        self.next = push_button(context, msg("Next"), playback.step_forward, accent=True)
        self.close_button = icon_button(context, "x", msg("Close the explanation"), self._close)
        texts = column(self.heading, grows(self.text), spacing=2)
        close = aligned(self.close_button, Qt.AlignmentFlag.AlignTop)
        self.setLayout(row(grows(texts), self.next, close, margins=(PADDING + UNIT, 2 * UNIT), spacing=PADDING))
        playback.moved.connect(self._follow_playhead)
        self.hide()

    def own_request(self) -> RunRequest | None:
        """Return the run of the open lesson, at its start; None if the project is no lesson."""
        sample = self._controller.sample
        if sample is None or (lesson := sample.about.lesson) is None:
            return None
        return RunRequest(sample.shipped.design(lesson.design), lesson_scenario(sample.shipped, lesson))

    def show_run(self, request: RunRequest) -> None:
        sample, own = self._controller.sample, self.own_request()
        is_own = own is not None and request.design == own.design and has_same_events(request.scenario, own.scenario)
        if sample is None or not sample.is_explained or not is_own:
            self.forget_run()
            return
        self._about = sample.about
        self._show_texts()
        self.show()

    def forget_run(self) -> None:
        self._about = None
        self.hide()

    def _follow_playhead(self) -> None:
        if self._playback.is_at_end != self._has_ended:
            self._has_ended = self._playback.is_at_end
            self._show_texts()

    def _show_texts(self) -> None:
        if self._about is None or (lesson := self._about.lesson) is None:
            return
        heading, text = self._about.heading, self._about.shows
        if self._has_ended:
            heading = msg("Why this ends well") if lesson.ends_well else msg("What prevents this")
            text = lesson.conclusion
        self.heading.setText(self._context.text(heading))
        self.text.setText(self._context.text(text))
        if self._has_ended and self.next.hasFocus():
            self.text.setFocus()  # otherwise the focus goes to Close, which one more press of Space would click
            announce(self, self.text.text())
        self.next.setEnabled(not self._has_ended)

    def _close(self) -> None:
        if self._controller.sample is not None:
            self._controller.sample.is_explained = False
        self.forget_run()
