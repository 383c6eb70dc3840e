"""The dialog in which a scenario is composed, or a saved one edited."""

from collections.abc import Iterable

from PySide6.QtCore import QTime
from PySide6.QtWidgets import QComboBox, QFormLayout, QLineEdit, QListWidget, QPlainTextEdit, QTimeEdit, QWidget

from designer.app.layouts import column, container, form, grows
from designer.app.modes.simulate.scenarios.script_editor import ScriptEditor
from designer.app.modes.simulate.scenarios.standard_scenarios import AD_HOC_ID, LONGEST_NAME, move_title
from designer.app.services.context import AppContext
from designer.app.widgets.dialog import ButtonBox, Dialog
from designer.app.widgets.parts import hint_label, named, pad_spin_box, styled_label
from designer.base.texts import Message, msg, msg_in, sentences
from designer.editing.support.stale_scenarios import why_not_playable
from designer.engine.narration.actions import action_title
from designer.engine.sequence.older_form import TimedScript, timed_script
from designer.model.design import Design
from designer.model.scenario import Action, Scenario

_MINUTES = 60


class ScenarioDialog(Dialog):
    """Edits a scenario's events and the move during which they happen; for a saved one also its name and note.

    The actions of any other scenario, and of one that lacks an element, are only listed.
    """

    def __init__(
        self, context: AppContext, design: Design, scenario: Scenario, moves: Iterable[Action], *, parent: QWidget
    ) -> None:
        is_saved = scenario.id != AD_HOC_ID
        title = msg("Saved scenario") if is_saved else msg("Combine failures")
        super().__init__(parent, "scenario", context.text(title), size=(720, 660))
        self._context = context
        self._is_saved = is_saved
        self._original = scenario
        self.name = QLineEdit(scenario.name)
        self.name.setMaxLength(LONGEST_NAME)
        self.note = QPlainTextEdit(scenario.note)
        self.note.setTabChangesFocus(True)
        self.note.setFixedHeight(64)
        self.begins = QTimeEdit(QTime(scenario.begins_at_min // _MINUTES, scenario.begins_at_min % _MINUTES))
        pad_spin_box(self.begins)
        self.begins.setDisplayFormat("HH:mm")
        self.everywhere = QComboBox()
        self.everywhere.addItem(context.text(msg("this variant, {label}", label=design.label)), design.id)
        self.everywhere.addItem(context.text(msg("any variant")), None)
        self.everywhere.setCurrentIndex(0 if scenario.design else 1)
        self.begins.setToolTip(
            context.text(msg("Time of day at which the run starts; matters for the failback window"))
        )
        lack = why_not_playable(scenario, design)
        self._script = timed_script(scenario) if lack is None else None
        if self._script is None:
            actions = self._build_list(design, lack)
        else:
            actions = self._build_editor(design, self._script, moves)
        self._error_label = styled_label(role="error", wrap=True)
        action = msg_in("action", "Save") if self._is_saved else msg_in("action", "Simulate")
        self.buttons = ButtonBox(self, context, action, self._accept_if_valid, button=ButtonBox.StandardButton.Save)
        self.setLayout(column(self._form(), grows(actions), self._error_label, self.buttons, margins=16, spacing=10))

    def scenario(self) -> Scenario:
        """Return the scenario with the user's edits."""
        begins = self.begins.time()
        edited = self._original.evolve(
            name=self.name.text().strip(),
            note=self.note.toPlainText().strip(),
            design=self.everywhere.currentData(),
            begins_at_min=begins.hour() * _MINUTES + begins.minute(),
        )
        if self._script is None:
            return edited
        script = TimedScript(self._actions(), self._moves[self.during.currentIndex()])
        return edited if script == self._script else script.written_into(edited)

    def _build_editor(self, design: Design, script: TimedScript, moves: Iterable[Action]) -> QWidget:
        self._moves = tuple(dict.fromkeys((None, script.move, *moves)))
        self.during = QComboBox()
        for move in self._moves:
            self.during.addItem(
                self._context.text(msg("normal operation") if move is None else move_title(design, move))
            )
        self.during.setCurrentIndex(self._moves.index(script.move))
        self.script = ScriptEditor(self._context)
        self.script.set_design(design)
        self.script.set_actions(script.events)
        return self.script

    def _build_list(self, design: Design, lack: Message | None) -> QWidget:
        text = self._context.text
        self.listed = named(QListWidget(), "listedActions", text(msg("Scenario events")))
        if lack is None:
            self.listed.addItems([text(action_title(design, action)) for action in self._original.sequence])
        else:
            self.listed.addItems([action.command for action in (*self._original.actions, *self._original.sequence)])
        kept = hint_label(self._context, sentences(lack, msg("These actions cannot be changed here, and are kept.")))
        return container(column(grows(self.listed), kept, spacing=8))

    def _actions(self) -> tuple[Action, ...]:
        """Return the listed events; while composing, the selected event if none is listed."""
        selected = None if self._is_saved else self.script.chooser.action(round(self.script.at.value() * 1000))
        return self.script.script() or (() if selected is None else (selected,))

    def _form(self) -> QFormLayout:
        rows: list[tuple[Message, QWidget]] = [(msg("Start time"), self.begins)]
        if self._script is not None:
            rows.insert(0, (msg("During"), self.during))
        if self._is_saved:
            rows[:0] = (msg("Name"), self.name), (msg_in("scenario", "Applies to"), self.everywhere)
            rows.append((msg("Note"), self.note))
        fields = form(*((self._context.text(label), field) for label, field in rows))
        fields.setFieldGrowthPolicy(QFormLayout.FieldGrowthPolicy.AllNonFixedFieldsGrow)
        return fields

    def _accept_if_valid(self) -> None:
        error = self._validate()
        self._error_label.setText("" if error is None else self._context.text(error))
        if error is None:
            self.accept()

    def _validate(self) -> Message | None:
        if not self.name.text().strip():
            return msg("A scenario needs a name.")
        if self._script is not None and not self._actions() and not self.during.currentIndex():
            return msg("This scenario is empty. Add an event.")
        return None
