"""The notice after an edit that made an import's sentence untrue. It waits behind the edit's own notice."""

from collections.abc import Callable, Iterator

from designer.app.services.notices import Notice
from designer.base.texts import msg
from designer.editing.requirements.stored_texts import left_out_text, removals
from designer.editing.undo.command import Command
from designer.editing.undo.macro import MacroCommand
from designer.model.project import Project


def outdated_notices(
    before: Project, current: Callable[[], Project], run: Callable[[Command], bool]
) -> Iterator[Notice]:
    def remove() -> None:
        run(MacroCommand(removals(current()), msg("Remove outdated sentences")))

    if current().designs is before.designs:
        return
    if (edits := set(removals(current()))) and not edits <= set(removals(before)):
        yield Notice(
            left_out_text(len(edits)),
            action_text=msg("Remove"),
            action=remove,
            stands=True,
            holds=lambda: edits <= set(removals(current())),
        )
