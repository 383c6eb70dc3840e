"""The buttons that save a scenario in the project, and edit or remove a saved one."""

from functools import partial

from PySide6.QtWidgets import QWidget

from designer.app.document.document_controller import DocumentController
from designer.app.layouts import row
from designer.app.modes.simulate.scenarios.scenario_dialog import ScenarioDialog
from designer.app.modes.simulate.scenarios.scenario_list import ScenarioList
from designer.app.modes.simulate.scenarios.standard_scenarios import LONGEST_NAME, has_same_events, scenario_title
from designer.app.services.context import AppContext
from designer.app.services.notices import Notice, NoticeSeverity
from designer.app.widgets.parts import PADDING, push_button
from designer.base.texts import msg, msg_in
from designer.editing.commands.variants import AddScenario, RemoveScenario, ReplaceScenario


class SavedScenarios(QWidget):
    """Acts on the list's current row; without one, on the scenario that is shown."""

    def __init__(self, controller: DocumentController, context: AppContext, scenarios: ScenarioList) -> None:
        super().__init__()
        self._controller = controller
        self._context = context
        self._list = scenarios
        self.save = push_button(context, msg("Save in project"), self._save)
        self.edit = push_button(context, msg("Edit…"), self._ask_change)
        self.remove = push_button(context, msg_in("action", "Remove"), self._remove)
        self.setLayout(row(self.save, self.edit, self.remove, margins=(PADDING, 0, PADDING, PADDING)))
        scenarios.current_changed.connect(self._update_buttons)

    def _update_buttons(self) -> None:
        scenario, saved = self._list.scenario, self._list.saved
        is_saved = scenario in saved
        self.edit.setVisible(is_saved)
        self.remove.setVisible(is_saved)
        self.save.setVisible(not is_saved)
        self.save.setEnabled(scenario is not None and not any(has_same_events(scenario, other) for other in saved))

    def _save(self) -> None:
        """Save the scenario for the current variant, named after its events."""
        design, scenario = self._controller.design, self._list.scenario
        if design is None or scenario is None:
            return
        name = self._context.text(scenario_title(design, scenario))
        name = name[:1].upper() + name[1:LONGEST_NAME]
        command = AddScenario(
            name,
            design.id,
            scenario.movement,
            scenario.actions,
            begins_at_min=scenario.begins_at_min,
            sequence=scenario.sequence,
        )
        if self._controller.run(command):
            self._controller.notify(Notice(msg("The scenario was saved; Undo removes it."), NoticeSeverity.DONE))

    def _ask_change(self) -> None:
        design, scenario = self._controller.design, self._list.scenario
        if design is not None and scenario is not None:
            dialog = ScenarioDialog(self._context, design, scenario, self._list.moves, parent=self)
            dialog.accepted.connect(partial(self._replace, dialog))
            dialog.open_once()

    def _replace(self, dialog: ScenarioDialog) -> None:
        if self._controller.run(ReplaceScenario(dialog.scenario())):
            self._controller.break_merging()
            self._list.chosen.emit(dialog.scenario())

    def _remove(self) -> None:
        scenario = self._list.scenario
        if scenario is not None and self._controller.run(RemoveScenario(scenario.id)):
            text = msg("The scenario {name} was removed; Undo restores it.", name=scenario.name)
            self._controller.notify(Notice(text, NoticeSeverity.DONE))
