"""The left column of Simulate: the chooser, the scenario's lines and steps, what comes next, and saving."""

from bisect import bisect_right
from collections.abc import Sequence
from contextlib import suppress

from PySide6.QtCore import QPoint, Qt
from PySide6.QtWidgets import QSizePolicy, QWidget

from designer.app.document.document_controller import DocumentController
from designer.app.layouts import STRETCH, column, grows, scroll_area
from designer.app.modes.simulate.playback import Playback
from designer.app.modes.simulate.scenarios.edits import editable
from designer.app.modes.simulate.scenarios.line_list import LineList
from designer.app.modes.simulate.scenarios.line_menu import LineMenu
from designer.app.modes.simulate.scenarios.line_rows import LineRow, played_row, unplayed_row
from designer.app.modes.simulate.scenarios.saved_scenarios import SavedScenarios
from designer.app.modes.simulate.scenarios.scenario_chooser import ScenarioChooser
from designer.app.modes.simulate.simulation_job import SuggestedAction
from designer.app.services.context import AppContext
from designer.app.widgets.parts import PADDING, Scrolled, hint_label, push_button
from designer.base.errors import UnknownElement
from designer.base.texts import Message, msg
from designer.base.units import duration_text
from designer.drawing.graphics.ink import Role
from designer.film.film import Film
from designer.model.design import Design
from designer.model.scenario import Scenario

_WIDTH = 288
_LIST_SHARE = 1000
"""The list takes all spare height, so that the buttons below it stay in place while lines unfold."""
_NOTES_HEIGHT = 120
_BUTTON_MARGINS = 28


class ScenarioColumn(QWidget):
    """The column of the scenario's lines, with the chooser above and the buttons below.

    It unfolds the line at the playhead, and moves the playhead to a chosen line or step. The page makes the edits.
    """

    def __init__(self, controller: DocumentController, context: AppContext, playback: Playback) -> None:
        super().__init__()
        self._context, self._playback = context, playback
        self._first_steps: list[int] = []
        self._film: Film | None = None
        self._first_beats: list[int] = []
        self._marked: tuple[int, int] | None = None
        """The line and the beat that the list marks."""
        self.suggestion: SuggestedAction | None = None
        self.setObjectName("plainArea")
        self.setAttribute(Qt.WidgetAttribute.WA_StyledBackground)
        self.setFixedWidth(_WIDTH)
        self.chooser = ScenarioChooser(context)
        self.lines = LineList(context)
        self.line_menu = LineMenu(context, self)
        self.suggested = push_button(context, msg("Play"), accent=True)
        self.suggested.setObjectName("nextAction")
        self.suggested.setAccessibleDescription(context.text(msg("Play the administrator's next action")))
        self.loss = hint_label(context, role=Role.FAILED)
        self.then = push_button(context, msg("Add an action…"), tip=msg("Add an action at the moment shown"))
        self.hint = hint_label(context, msg("Or drag a VM to a server, or right-click anything in the picture."))
        self.hint.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Maximum)
        self.notes = hint_label(context, role=Role.TEXT)
        self.notes.setAlignment(Qt.AlignmentFlag.AlignTop)
        self._notes_area = scroll_area(Scrolled(column(self.notes)), framed=False, name=context.text(msg("Notes")))
        self.saving = SavedScenarios(controller, context)
        middle = (grows(self.lines, _LIST_SHARE), self.suggested, self.loss, self.then, self.hint, self._notes_area)
        self.setLayout(column(self.chooser, *middle, STRETCH, self.saving, margins=PADDING, spacing=8))
        self.lines.chosen.connect(self.go_to_line)
        self.lines.menu_asked.connect(self._offer_menu)
        self.lines.deletion_asked.connect(self._ask_deletion)
        self.lines.step_chosen.connect(playback.go_to_beat)
        playback.moved.connect(self._mark_playhead)
        playback.film_changed.connect(self._forget_film)
        self.forget_run()

    def show_run(self, scenario: Scenario, film: Film, suggestion: SuggestedAction | None) -> None:
        design, sequence = film.design, editable(scenario, film.timeline)
        lines = [act.line for act in film.acts]
        self._first_steps = [line.result.steps.start for line in lines]
        self._film, self._marked = film, None
        self._first_beats = [film.script.beats_of(number).start for number in range(len(lines))]
        self._show_rows([played_row(design, line, sequence.sequence[line.places.start]) for line in lines])
        self._suggest(suggestion)
        self._show_notes(film.notes)
        self.then.setEnabled(True)
        self.hint.setVisible(not film.notes and not film.script.is_closeup)
        self._mark_playhead()

    def show_unplayed(self, design: Design, scenario: Scenario) -> None:
        """List the actions of a scenario that cannot be played, so that those which the design lacks can be deleted."""
        with suppress(UnknownElement):  # an incomplete move in a file
            actions = editable(scenario, None).sequence
            self._show_rows([unplayed_row(design, place, action) for place, action in enumerate(actions)])

    def forget_run(self) -> None:
        self._forget_film()
        self._show_rows(())
        self._suggest(None)
        self._show_notes(())
        self.then.setEnabled(False)
        self.hint.hide()

    def focus_default(self) -> None:
        target: QWidget = self.chooser.button
        if self.lines.rows:
            target = self.lines
        elif self.then.isEnabled():
            target = self.then
        target.setFocus(Qt.FocusReason.OtherFocusReason)

    def go_to_line(self, number: int) -> None:
        """Move the playhead to the end of the line with this number."""
        if self._film is None:
            self.lines.mark(number, -1)
        elif number + 1 < len(self._first_steps):
            times_us = self._film.timeline.times_us
            following = min(self._first_steps[number + 1], len(times_us) - 1)
            is_wait = self.lines.rows[number].action.wait_ms is not None
            self._playback.go_to_step(max(following - 1, 0), times_us[following] if is_wait else None)
        else:
            self._playback.to_end()

    def go_to_action(self, place: int) -> None:
        """Go to the line that has the action with this index, or else to the last line."""
        self.go_to_line(sum(line.places.stop <= place for line in self.lines.rows))

    def _forget_film(self) -> None:
        self._film = None

    def _show_rows(self, rows: Sequence[LineRow]) -> None:
        self.lines.show_rows(rows)
        if not rows and self.lines.hasFocus():
            self.then.setFocus()
        self.lines.setVisible(bool(rows))

    def _mark_playhead(self) -> None:
        """Unfold the line whose step plays: at the opening the first, and at the closing the last."""
        film, cue = self._film, self._playback.cue
        number = bisect_right(self._first_steps, cue.step) - 1
        if film is None or not film.acts or (number, cue.beat) == self._marked:
            return
        self._marked = number, cue.beat
        told = min(max(cue.beat, 1), len(film.beats) - 2)
        unfolded = max(bisect_right(self._first_beats, told) - 1, 0)
        self.lines.unfold(unfolded, film.beats, film.script.beats_of(unfolded))
        self.lines.mark(number, cue.beat)
        self._show_suggested(is_shown=self.suggestion is not None and cue.step >= 0)

    def _suggest(self, suggestion: SuggestedAction | None) -> None:
        self.suggestion = suggestion
        if suggestion is None:
            self._show_suggested(is_shown=False)
            return
        self.loss.setText(self._context.text(_loss_warning(suggestion.lost_us) or ""))
        label, metrics = self._context.text(suggestion.label), self.suggested.fontMetrics()
        room = _WIDTH - 2 * PADDING - _BUTTON_MARGINS
        self.suggested.setText(metrics.elidedText(label, Qt.TextElideMode.ElideRight, room).replace("&", "&&"))
        self.suggested.setToolTip(label)

    def _show_suggested(self, *, is_shown: bool) -> None:
        if not is_shown and self.suggested.hasFocus():
            self.then.setFocus()
        self.suggested.setVisible(is_shown)
        self.loss.setVisible(is_shown and bool(self.loss.text()))

    def _show_notes(self, notes: Sequence[Message]) -> None:
        self.notes.setText("\n\n".join(self._context.text(note) for note in notes))
        self._notes_area.setFixedHeight(
            min(self.notes.heightForWidth(_WIDTH - 2 * PADDING), _NOTES_HEIGHT) if notes else 0
        )
        self._notes_area.setVisible(bool(notes))

    def _offer_menu(self, number: int, position: QPoint) -> None:
        self._playback.pause()
        self.line_menu.offer(self.lines.rows[number], position)

    def _ask_deletion(self, number: int) -> None:
        self.line_menu.deletion_asked.emit(self.lines.rows[number])


def _loss_warning(lost_us: int | None) -> Message | None:
    if lost_us is None:
        return msg("This discards changes of unknown age.")
    return msg("This discards up to {time} of changes.", time=duration_text(lost_us)) if lost_us else None
