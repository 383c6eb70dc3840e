"""The player of one failure or scenario in all compared variants."""

from collections.abc import Sequence
from functools import partial

from PySide6.QtCore import QElapsedTimer, Qt, QTimer, Signal
from PySide6.QtGui import QHideEvent, QKeyEvent
from PySide6.QtWidgets import QComboBox, QFrame

from designer.app.document.document_controller import DocumentController
from designer.app.layouts import column, container, grows, row, stack
from designer.app.modes.compare.joint_screen import JointScreen
from designer.app.modes.simulate.animation_export import AnimationExport
from designer.app.runtime.background import JobOutcome
from designer.app.runtime.worker import report_progress
from designer.app.services.announcements import announce
from designer.app.services.context import AppContext
from designer.app.services.notices import notice_of
from designer.app.widgets.parts import PADDING, EmptyState, named, push_button
from designer.base.texts import msg, msg_in
from designer.drawing.graphics.ink import Role
from designer.film.joint.courses import JointCourses, joint_courses
from designer.film.joint.events import JointEvent, joint_events, joint_generated, joint_saved
from designer.film.joint.film import JointFilm
from designer.film.joint.protection import is_computed_unasked, with_protection, with_unknown_protection
from designer.model.design import Design
from designer.model.scenario import ScenarioName
from designer.runbook.scenarios.generate import names_for, play_scenario

CHANNEL = "joint run"
_PROTECTION_CHANNEL = "joint protection"
_NAME = msg("Simulating all variants")
_PROTECTION_NAME = msg("Computing the protection")
_MANY_VMS = 150
"""Above this many VMs the runs are computed in a worker process, to keep the window responsive."""
_FRAME_MS = 33


class JointPlayer(QFrame):
    """Computes the film in the background and plays it. The owner shows the player while it is open."""

    open_changed = Signal()

    def __init__(self, controller: DocumentController, context: AppContext) -> None:
        super().__init__()
        self._controller = controller
        self._context = context
        self.designs: Sequence[Design] = ()
        self.played: JointEvent | None = None
        self.courses: JointCourses | None = None
        self._events: list[JointEvent] = []
        self._clock = QElapsedTimer()
        self._timer = QTimer(self, interval=_FRAME_MS)
        self._timer.timeout.connect(self._advance)
        self.animation = AnimationExport(controller, context, self)
        self._build()

    @property
    def is_open(self) -> bool:
        return bool(self.designs)

    @property
    def is_playing(self) -> bool:
        return self._timer.isActive()

    def play(self, designs: Sequence[Design], event: JointEvent | None) -> None:
        """Open the player and play the event; without one, wait for another call."""
        self._open(designs, event)
        if event is not None:
            job = partial(joint_courses, designs, event, progress=report_progress, play=play_scenario)
            is_heavy = sum(len(design.vms) for design in designs) > _MANY_VMS
            self._context.tasks.submit(CHANNEL, job, self._on_result, name=_NAME, heavy=is_heavy)

    def copy_state_from(self, former: JointPlayer) -> None:
        """Copy the film and its position from the player of a window that is being replaced."""
        if former.courses is not None:
            self._open(former.designs, former.played)
            self._on_result(JobOutcome(former.courses))
            self._seek(former.slider.value())
            self._set_playing(playing=former.is_playing)

    def stop(self) -> None:
        """Close the player, and abandon a film that is being computed."""
        if self.is_open:
            self._open((), None)

    def toggle(self) -> None:
        if self._is_at_end:
            self.to_start()
        self._set_playing(playing=not self.is_playing)

    def to_start(self) -> None:
        self._seek(0)

    def to_end(self) -> None:
        self._seek(self.slider.maximum())

    def step_forward(self) -> None:
        self._seek(self.slider.value() + self.slider.singleStep())

    def step_back(self) -> None:
        self._seek(self.slider.value() - self.slider.singleStep())

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() == Qt.Key.Key_Escape:
            self.stop()
        elif event.key() == Qt.Key.Key_Space:
            self.toggle()
        else:
            self.slider.keyPressEvent(event)

    def hideEvent(self, event: QHideEvent) -> None:
        if not event.spontaneous():
            self._set_playing(playing=False)

    def _build(self) -> None:
        context = self._context
        self.setStyleSheet(f"JointPlayer {{ background: #{context.ink[Role.CANVAS]}; }}")
        self.setFocusPolicy(Qt.FocusPolicy.ClickFocus)
        self.waiting = EmptyState(context, "hourglass", _NAME)
        self.waiting.buttons.addWidget(push_button(context, msg_in("action", "Cancel"), self.stop))
        self.picture = JointScreen(context)
        self.slider = self.picture.slider
        self.slider.valueChanged.connect(self._name_button)
        self.button = push_button(context, msg("Play"), self.toggle, accent=True)
        self.button.setMinimumWidth(120)
        self.choice = named(QComboBox(), "jointEvent", context.text(msg("Scenario")))
        self.choice.setFixedWidth(260)
        self.choice.setMaxVisibleItems(20)
        self.choice.activated.connect(self._choose)
        close = push_button(context, msg("Close"), self.stop)
        self.ask_protection = push_button(context, msg("Compute protection"), self._compute_protection)
        self.ask_protection.hide()
        parts = (self.button, grows(self.slider), self.ask_protection, self.choice, close)
        controls = container(row(*parts, margins=(2 * PADDING, 0, 2 * PADDING, PADDING), spacing=PADDING))
        self._stack = stack(self.waiting, container(column(grows(self.picture), controls, spacing=0)))
        self.setLayout(column(self._stack))

    def _open(self, designs: Sequence[Design], event: JointEvent | None) -> None:
        self._context.tasks.forget(CHANNEL)
        self._context.tasks.forget(_PROTECTION_CHANNEL)
        self.designs, self.played, self.courses = designs, event, None
        self.animation.offered = None
        self.to_start()
        self.waiting.set_text(self._context, _NAME, None if event is None else event.title)
        self._stack.setCurrentWidget(self.waiting)
        self.open_changed.emit()

    def _on_result(self, outcome: JobOutcome[JointCourses]) -> None:
        courses = outcome.value
        if courses is None or self.played is None:
            self.stop()
            if outcome.refusal is not None and not outcome.is_cancelled:
                self._controller.notify(notice_of(outcome.refusal))
            return
        self._list_events(self.played)
        self._stack.setCurrentIndex(1)
        self._show_courses(with_unknown_protection(courses))
        self._set_playing(playing=self.isVisible())
        is_unasked = is_computed_unasked(courses)
        self.ask_protection.setVisible(courses.is_scenario and not is_unasked)
        if courses.is_scenario and is_unasked:
            self._compute_protection()

    def _show_courses(self, courses: JointCourses) -> None:
        context, self.courses = self._context, courses
        self.picture.show_film(JointFilm(courses, context.lettering.ruler, context.translator))
        self.animation.offered = partial(JointFilm, courses), context.text(courses.title)

    def _compute_protection(self) -> None:
        """The film plays meanwhile, with grey lanes."""
        assert self.courses is not None
        self.ask_protection.hide()
        job = partial(with_protection, self.courses, report_progress)
        self._context.tasks.submit(
            _PROTECTION_CHANNEL, job, self._on_protection, name=_PROTECTION_NAME, heavy=True, automatic=True
        )

    def _on_protection(self, outcome: JobOutcome[JointCourses]) -> None:
        if outcome.value is not None:
            self._show_courses(outcome.value)
        else:
            self.ask_protection.show()

    def _list_events(self, played: JointEvent) -> None:
        names = {name for design in self.designs for name in names_for(design)}
        generated = (joint_generated(name) for name in ScenarioName if name in names)
        saved = (joint_saved(self.designs, scenario) for scenario in self._controller.project.scenarios)
        events = (*joint_events(self.designs), *generated, *saved, played)
        by_title = {self._context.text(event.title): event for event in events}
        self._events = list(by_title.values())
        self.choice.clear()
        self.choice.addItems(list(by_title))
        self.choice.setCurrentIndex(self._events.index(played))

    def _choose(self, place: int) -> None:
        self.play(self.designs, self._events[place])

    @property
    def _is_at_end(self) -> bool:
        return self.slider.value() == self.slider.maximum()

    def _seek(self, position_ms: int) -> None:
        self.slider.setValue(position_ms)
        self._set_playing(playing=False)

    def _set_playing(self, *, playing: bool) -> None:
        self._timer.stop()
        if playing and self.courses is not None:
            self._clock.start()
            self._timer.start()
        self._name_button()

    def _advance(self) -> None:
        elapsed_ms = self._clock.restart()
        if not self.slider.isSliderDown():
            self.slider.setValue(self.slider.value() + elapsed_ms)
            if self._is_at_end:
                self._set_playing(playing=False)
                announce(self, self.picture.accessibleDescription())

    def _name_button(self) -> None:
        text = msg("Replay") if self._is_at_end else msg("Pause") if self.is_playing else msg("Play")
        self.button.setText(self._context.text(text))
