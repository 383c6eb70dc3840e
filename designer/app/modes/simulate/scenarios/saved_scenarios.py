"""The foot of the left column: the controls that keep the shown scenario in the project, or leave it."""

from functools import partial

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QCheckBox, QMenu, QSizePolicy, QToolButton, QWidget

from designer.app.document.document_controller import DocumentController
from designer.app.layouts import LEFT, aligned, column, grows, row
from designer.app.modes.simulate.scenarios.scenario_dialog import ScenarioDialog
from designer.app.modes.simulate.scenarios.scenario_titles import LONGEST_NAME, is_empty, scenario_title
from designer.app.services.context import AppContext
from designer.app.services.notices import Notice, NoticeSeverity
from designer.app.widgets.parts import icon_button, link_button, push_button
from designer.base.texts import msg, msg_in
from designer.editing.commands.variants import AddScenario, RemoveScenario, ReplaceScenario
from designer.engine.sequence.timed_form import has_same_events
from designer.engine.standard_scenarios.offer import AD_HOC_ID
from designer.model.design import Design
from designer.model.scenario import Scenario


class SavedScenarios(QWidget):
    """A scenario that came from a saved one keeps its id through all edits, and can be saved over it."""

    renamed = Signal(object)
    """The shown :class:`Scenario`, with the same run but another id or description."""
    retimed = Signal(object)
    """The shown :class:`Scenario`, with another start time."""

    def __init__(self, controller: DocumentController, context: AppContext) -> None:
        super().__init__()
        self._controller = controller
        self._context = context
        self._shown: tuple[Design, Scenario] | None = None
        self._removed: list[Scenario] = []
        self.tick = QCheckBox(context.text(msg("Show in document and slides")))
        self.tick.clicked.connect(self._set_tick)
        self.all_variants = link_button(context, msg("Simulate in all variants"))
        self.save = push_button(context, msg_in("action", "Save"), self._save)
        self.start_again = push_button(context, msg("Start again"), tip=msg("Begin an empty scenario"))
        self.more = icon_button(context, "dots", msg("More for this scenario"))
        self.more.setPopupMode(QToolButton.ToolButtonPopupMode.InstantPopup)
        self.more.setStyleSheet("QToolButton::menu-indicator { image: none; }")
        menu = QMenu(self.more)
        self.edit = menu.addAction("", self._ask_change)
        self.save_copy = menu.addAction(context.text(msg("Save as a new scenario")), self._add)
        self.remove = menu.addAction(context.text(msg("Remove from the project")), self._remove)
        self.more.setMenu(menu)
        buttons = row(grows(self.save), grows(self.start_again), self.more, spacing=6)
        self.setLayout(column(self.tick, aligned(self.all_variants, LEFT), buttons, spacing=6))
        self.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Fixed)
        self.setEnabled(False)

    def show_scenario(self, design: Design, scenario: Scenario, *, is_playable: bool) -> None:
        self._shown = design, scenario
        saved, has_actions = self._saved(), not is_empty(scenario)
        is_ticked = saved is not None and saved.is_in_document
        self.setEnabled(True)
        self.tick.setChecked(is_ticked)
        self.tick.setEnabled(is_ticked or (has_actions and is_playable))
        self.all_variants.setEnabled(has_actions and is_playable)
        self.all_variants.setVisible(len(self._controller.project.designs) > 1)
        self.save.setEnabled(has_actions and (saved is None or not has_same_events(saved, scenario)))
        self.start_again.setEnabled(has_actions)
        self.edit.setText(self._context.text(msg("Name, note and start time…") if saved else msg("Start time…")))
        self.save_copy.setEnabled(saved is not None and has_actions)
        self.remove.setEnabled(saved is not None)

    def saved_as(self, design: Design, scenario: Scenario) -> Scenario | None:
        """A scenario that was saved for another variant counts as a new one here."""
        stored = self._controller.project.scenarios
        return next((saved for saved in stored if saved.id == scenario.id and saved.design in {None, design.id}), None)

    def is_unsaved(self, scenario: Scenario) -> bool:
        """A single action is quickly repeated, and a scenario that was removed is not wanted."""
        known = (*self._controller.project.scenarios, *self._removed)
        is_composed = len(scenario.sequence) > 1 or bool(scenario.additions)
        return is_composed and not any(has_same_events(other, scenario) for other in known)

    def save_at_once(self, design: Design, scenario: Scenario) -> None:
        self._shown = design, scenario
        self._save(asks_name=False)

    def _saved(self) -> Scenario | None:
        return None if self._shown is None else self.saved_as(*self._shown)

    def described(self, design: Design, scenario: Scenario) -> Scenario:
        """Return the actions under the saved scenario's name and note, or else named after what they do."""
        if (saved := self.saved_as(design, scenario)) is not None:
            return scenario.evolve(
                name=saved.name, note=saved.note, design=saved.design, is_in_document=saved.is_in_document
            )
        name = self._context.text(scenario_title(design, scenario))
        return scenario.evolve(name=name[:1].upper() + name[1:LONGEST_NAME], design=design.id, is_in_document=False)

    def _described(self) -> Scenario:
        assert self._shown is not None
        return self.described(*self._shown)

    def _save(self, *, asks_name: bool = True) -> None:
        if self.save.hasFocus():
            self.more.setFocus()  # Save is about to be disabled, and Qt would pass the focus to "Start again"
        if self._saved() is None:
            self._add(asks_name=asks_name)
        else:
            self._replace(self._described())
            self._confirm_saving()

    def _set_tick(self, is_ticked: bool) -> None:
        saved = self._saved()
        if saved is None:
            self._add(is_in_document=True)
        elif is_ticked and not is_empty(self._described()):
            self._replace(self._described().evolve(is_in_document=True))
        else:
            self._replace(saved.evolve(is_in_document=is_ticked))

    def _add(self, *, is_in_document: bool = False, asks_name: bool = True) -> None:
        scenario = self._described()
        command = AddScenario(
            scenario.name,
            scenario.design,
            scenario.movement,
            scenario.actions,
            note=scenario.note,
            begins_at_min=scenario.begins_at_min,
            sequence=scenario.sequence,
            from_runbook=scenario.from_runbook,
            site=scenario.site,
            is_in_document=is_in_document,
            additions=scenario.additions,
        )
        if self._controller.run(command):
            self.renamed.emit(self._controller.project.scenarios[-1])
            self._confirm_saving()
            if asks_name:
                self._ask_change()

    def _confirm_saving(self) -> None:
        text = msg("The scenario {name} was saved in the project.", name=self._described().name)
        self._controller.notify(Notice(text, NoticeSeverity.DONE))

    def _replace(self, scenario: Scenario) -> None:
        self._controller.run(ReplaceScenario(scenario))
        self._controller.break_merging()

    def _ask_change(self) -> None:
        if self._shown is not None:
            design, scenario = self._shown
            saved = self._saved()
            dialog = ScenarioDialog(self._context, design, saved or scenario, is_saved=saved is not None, parent=self)
            dialog.accepted.connect(partial(self._change, dialog, scenario))
            dialog.open_once()

    def _change(self, dialog: ScenarioDialog, shown: Scenario) -> None:
        """Edits of the actions that were not saved stay unsaved."""
        edited = dialog.scenario()
        if self._saved() is not None:
            self._replace(edited)
        described = shown.evolve(name=edited.name, note=edited.note, design=edited.design)
        self.renamed.emit(described)
        if edited.begins_at_min != shown.begins_at_min:
            self.retimed.emit(described.evolve(begins_at_min=edited.begins_at_min))

    def _remove(self) -> None:
        saved, shown = self._saved(), self._shown
        if saved is not None and shown is not None and self._controller.run(RemoveScenario(saved.id)):
            self._removed.append(saved)
            self.renamed.emit(shown[1].evolve(id=AD_HOC_ID, design=None))
            text = msg("The scenario {name} was removed; Undo restores it.", name=saved.name)
            self._controller.notify(Notice(text, NoticeSeverity.DONE))
