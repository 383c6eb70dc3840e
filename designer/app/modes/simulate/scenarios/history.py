"""Undo and redo for the scenario on the page, which is not part of the project until it is saved."""

from msgspec import Struct

from designer.base.texts import Message
from designer.model.scenario import Scenario

_MOST_STEPS = 200


class HistoryStep(Struct, frozen=True):
    """One step of Undo or Redo, which restores ``scenario``.

    ``place`` is the index of the action that the edit changed. ``saved`` are the project's saved scenarios at the time
    of the edit.
    """

    label: Message
    scenario: Scenario
    place: int | None
    saved: tuple[Scenario, ...]


class ScenarioHistory:
    """The undo and redo stacks of the scenario on the page.

    A step is offered only while the project's saved scenarios are as they were, so that a later Save is undone first.
    """

    def __init__(self) -> None:
        self._undoable: list[HistoryStep] = []
        self._redoable: list[HistoryStep] = []

    @property
    def has_edits(self) -> bool:
        return bool(self._undoable or self._redoable)

    def add(self, step: HistoryStep) -> None:
        self._undoable = [*self._undoable, step][-_MOST_STEPS:]
        self._redoable = []

    def undo_label(self, saved: tuple[Scenario, ...]) -> Message | None:
        return _label(self._undoable, saved)

    def redo_label(self, saved: tuple[Scenario, ...]) -> Message | None:
        return _label(self._redoable, saved)

    def undo(self, shown: Scenario) -> HistoryStep:
        return _move(self._undoable, self._redoable, shown)

    def redo(self, shown: Scenario) -> HistoryStep:
        return _move(self._redoable, self._undoable, shown)


def _label(steps: list[HistoryStep], saved: tuple[Scenario, ...]) -> Message | None:
    return steps[-1].label if steps and steps[-1].saved == saved else None


def _move(source: list[HistoryStep], target: list[HistoryStep], shown: Scenario) -> HistoryStep:
    step = source.pop()
    target.append(HistoryStep(step.label, shown, step.place, step.saved))
    return step
