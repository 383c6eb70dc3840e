"""Undo and Redo: of the scenario's edits while Simulate is shown, and otherwise of the project's."""

from typing import TYPE_CHECKING

from designer.app.commands.actions import ActionSet
from designer.app.document.document_controller import DocumentController, HistoryState, Mode
from designer.base.texts import Message

if TYPE_CHECKING:
    from designer.app.window.pages import Pages


class HistoryHandlers:
    def __init__(self, controller: DocumentController, pages: "Pages") -> None:
        self._controller, self._pages = controller, pages

    def bind(self, actions: ActionSet) -> None:
        actions.bind("edit.undo", self.undo)
        actions.bind("edit.redo", self.redo)

    def state(self) -> HistoryState:
        project = self._controller.history_state()
        return HistoryState(self._scenario_undo or project.undo, self._scenario_redo or project.redo, project.is_clean)

    def undo(self) -> None:
        if self._scenario_undo is None:
            self._controller.undo()
        else:
            self._pages.simulate.undo()

    def redo(self) -> None:
        if self._scenario_redo is None:
            self._controller.redo()
        else:
            self._pages.simulate.redo()

    @property
    def _shows_scenario(self) -> bool:
        return self._controller.mode is Mode.SIMULATE and self._pages.has("simulate")

    @property
    def _scenario_undo(self) -> Message | None:
        return (
            self._pages.simulate.history.undo_label(self._controller.project.scenarios)
            if self._shows_scenario
            else None
        )

    @property
    def _scenario_redo(self) -> Message | None:
        return (
            self._pages.simulate.history.redo_label(self._controller.project.scenarios)
            if self._shows_scenario
            else None
        )
