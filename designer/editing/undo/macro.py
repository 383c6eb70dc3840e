"""Composite commands: several edits as one undo step, and commands with a precomputed result."""

from msgspec import Struct

from designer.base.texts import Message
from designer.editing.undo.command import Command, MergeKey
from designer.editing.undo.command_sharing import Sharing
from designer.model.project import Project


class MacroCommand(Struct, frozen=True):
    """Apply ``commands`` in order, atomically, as one undo step called ``name``.

    ``makes`` is the id of the element that the step creates, or empty.
    """

    commands: tuple[Command, ...]
    name: Message
    makes: str = ""
    merge_key: MergeKey = None

    @property
    def sharing(self) -> Sharing:
        return Sharing.combined([command.sharing for command in self.commands])

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return self.name

    def apply(self, project: Project) -> Project:
        for command in self.commands:
            project = command.apply(project)
        return project

    def new_id(self, project: Project) -> str:  # noqa: ARG002 - Command interface
        return self.makes


class PrecomputedCommand(Struct, frozen=True):
    """A command with its cached result for ``before``, so that a previewed edit is not computed twice."""

    command: Command
    before: Project
    after: Project

    @property
    def merge_key(self) -> MergeKey:
        return self.command.merge_key

    @property
    def sharing(self) -> Sharing:
        return self.command.sharing

    def label(self, project: Project) -> Message:
        return self.command.label(project)

    def apply(self, project: Project) -> Project:
        return self.after if project is self.before else self.command.apply(project)
