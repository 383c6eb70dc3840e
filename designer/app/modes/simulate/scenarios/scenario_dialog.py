"""The dialog for what a scenario has beside its actions."""

from PySide6.QtCore import QTime
from PySide6.QtWidgets import QComboBox, QFormLayout, QLineEdit, QPlainTextEdit, QTimeEdit, QWidget

from designer.app.layouts import column, form
from designer.app.modes.simulate.scenarios.scenario_titles import LONGEST_NAME
from designer.app.services.context import AppContext
from designer.app.widgets.dialog import ButtonBox, Dialog
from designer.app.widgets.parts import pad_spin_box, styled_label
from designer.base.texts import Message, msg, msg_in
from designer.model.design import Design
from designer.model.scenario import Scenario

_MINUTES = 60
_LONGEST_NOTE = 4000


class ScenarioDialog(Dialog):
    """Edits the start time; for a saved scenario also its name, its note and the variants that it applies to."""

    def __init__(
        self, context: AppContext, design: Design, scenario: Scenario, *, is_saved: bool, parent: QWidget
    ) -> None:
        super().__init__(parent, "scenario", context.text(msg("Saved scenario") if is_saved else msg("Scenario")))
        self._context = context
        self._original = scenario
        self.name = QLineEdit(scenario.name, maxLength=LONGEST_NAME)
        self.name.setMinimumWidth(320)
        self.name.selectAll()
        self.note = QPlainTextEdit(scenario.note, tabChangesFocus=True)
        self.note.setFixedHeight(96)
        self.begins = QTimeEdit(QTime(scenario.begins_at_min // _MINUTES, scenario.begins_at_min % _MINUTES))
        pad_spin_box(self.begins)
        self.begins.setDisplayFormat("HH:mm")
        self.begins.setToolTip(
            context.text(msg("Time of day at which the run starts; matters for the failback window"))
        )
        self.everywhere = QComboBox()
        self.everywhere.addItem(context.text(msg("this variant, {label}", label=design.label)), design.id)
        self.everywhere.addItem(context.text(msg("any variant")), None)
        self.everywhere.setCurrentIndex(0 if scenario.design else 1)
        self._error_label = styled_label(role="error", wrap=True)
        action = msg_in("action", "Save") if is_saved else msg_in("action", "Simulate")
        self.buttons = ButtonBox(self, context, action, self._accept_if_valid, button=ButtonBox.StandardButton.Save)
        self.setLayout(column(self._form(is_saved=is_saved), self._error_label, self.buttons, margins=16, spacing=10))

    def scenario(self) -> Scenario:
        """Return the scenario with the user's edits."""
        begins = self.begins.time()
        return self._original.evolve(
            name=self.name.text().strip(),
            note=self.note.toPlainText().strip(),
            design=self.everywhere.currentData(),
            begins_at_min=begins.hour() * _MINUTES + begins.minute(),
        )

    def _form(self, *, is_saved: bool) -> QFormLayout:
        rows: list[tuple[Message, QWidget]] = [(msg("Start time"), self.begins)]
        if is_saved:
            rows[:0] = (msg("Name"), self.name), (msg_in("scenario", "Applies to"), self.everywhere)
            rows.append((msg("Note"), self.note))
        fields = form(*((self._context.text(label), field) for label, field in rows))
        fields.setFieldGrowthPolicy(QFormLayout.FieldGrowthPolicy.AllNonFixedFieldsGrow)
        return fields

    def _accept_if_valid(self) -> None:
        if not self.name.text().strip():
            self._error_label.setText(self._context.text(msg("A scenario needs a name.")))
        elif len(self.note.toPlainText().strip()) > _LONGEST_NOTE:
            text = msg("A note can have at most {most} characters.", most=_LONGEST_NOTE)
            self._error_label.setText(self._context.text(text))
        else:
            self.accept()
