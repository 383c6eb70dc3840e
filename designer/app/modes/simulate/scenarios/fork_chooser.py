"""Fault injection at the playhead: a context menu for one element, and a dialog with all events."""

from functools import partial

from PySide6.QtCore import QObject, QPoint, Signal
from PySide6.QtWidgets import QMenu, QWidget

from designer.app.layouts import column, grows
from designer.app.modes.simulate.scenarios.event_catalogue import describe_action
from designer.app.modes.simulate.scenarios.event_chooser import EventChooser
from designer.app.modes.simulate.scenarios.forking import events_for_element, failed_in, instant_text
from designer.app.services.context import AppContext
from designer.app.widgets.dialog import ButtonBox, Dialog
from designer.app.widgets.parts import plain_label
from designer.base.texts import Message, msg
from designer.drawing.graphics.ink import Role
from designer.engine.kernel.state import ClusterState
from designer.model.design import Design
from designer.model.scenario import Action


class ForkChooser(QObject):
    """Emits the selected action, with the instant for which the menu or dialog was opened."""

    chosen = Signal(object, object)
    """An :class:`Action`, and the milliseconds since the start, which may exceed Qt's integers."""

    def __init__(self, context: AppContext, window: QWidget) -> None:
        super().__init__(window)
        self._context = context
        self._window = window
        self.menu: QMenu | None = None
        self.dialog: ForkDialog | None = None

    def offer(self, design: Design, state: ClusterState, element_id: str, at_ms: int, *, position: QPoint) -> None:
        """Open the menu of an element's events; without an element it only leads to the dialog."""
        menu = QMenu(self._window)
        menu.setAccessibleName(self._context.text(_moment_text(at_ms)))
        title = menu.addAction(self._context.text(_moment_text(at_ms)))
        title.setEnabled(False)
        for happening in events_for_element(design, state, element_id) if element_id else ():
            action = Action(kind=happening.kind, target=happening.target)
            entry = menu.addAction(
                self._context.icon(happening.icon), self._context.text(describe_action(design, action))
            )
            entry.triggered.connect(partial(self.chosen.emit, action, at_ms))
        menu.addSeparator()
        more = menu.addAction(self._context.icon("git-fork"), self._context.text(msg("Other event…")))
        more.triggered.connect(partial(self.ask, design, state, at_ms))
        menu.aboutToHide.connect(menu.deleteLater)
        self.menu = menu
        menu.popup(position)

    def ask(self, design: Design, state: ClusterState, at_ms: int) -> None:
        """Open the dialog with all events."""
        dialog = ForkDialog(self._context, design, state, at_ms, parent=self._window)
        dialog.accepted.connect(partial(self._on_accepted, dialog, at_ms))
        self.dialog = dialog
        dialog.open_once()

    def _on_accepted(self, dialog: "ForkDialog", at_ms: int) -> None:
        action = dialog.action()
        if action is not None:
            self.chosen.emit(action, at_ms)


class ForkDialog(Dialog):
    """Selects a failure, repair or cancellation to inject at one instant of a run."""

    def __init__(
        self, context: AppContext, design: Design, state: ClusterState, at_ms: int, *, parent: QWidget
    ) -> None:
        super().__init__(parent, "fork", context.text(msg("Inject fault")), size=(520, 560))
        text = msg(
            "The selected event is injected {moment} after the start, and the run continues from there. The original "
            "run is kept under Branches.",
            moment=instant_text(at_ms),
        )
        self.events = EventChooser(context)
        self.events.set_design(design, failed=failed_in(design, state))
        buttons = ButtonBox(self, context, msg("Inject"))
        self.accept_button = buttons.main
        intro = plain_label(context, text, role=Role.DIM, wrap=True)
        self.setLayout(column(intro, grows(self.events), buttons, margins=16, spacing=10))
        self.events.activated.connect(self.accept)
        self.events.changed.connect(self._update_button)
        self.events.filter.setFocus()
        self._update_button()

    def action(self) -> Action | None:
        """Return the selected action, or None."""
        return self.events.action()

    def accept(self) -> None:
        """Close the dialog only if an event is selected."""
        if self.action() is not None:
            super().accept()

    def _update_button(self) -> None:
        self.accept_button.setEnabled(self.action() is not None)


def _moment_text(at_ms: int) -> Message:
    return msg("At {moment}", moment=instant_text(at_ms))
