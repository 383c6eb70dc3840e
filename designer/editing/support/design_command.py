"""The base class of the commands that change one design and nothing else."""

from abc import abstractmethod

from designer.base.texts import Message
from designer.editing.support.lookups import captions, design_for_label, in_design
from designer.editing.undo.command import BaseCommand
from designer.model.design import Design
from designer.model.project import Project


class DesignCommand(BaseCommand, frozen=True):
    """A command whose first field is the id of the design that it edits."""

    design_id: str

    def apply(self, project: Project) -> Project:
        return in_design(project, self.design_id, self._edit, self._dragged(project))

    def _dragged(self, project: Project) -> tuple[str, ...]:  # noqa: ARG002 - for the subclasses
        """Return the symbols that the command moves or resizes by hand, and so into or out of a frame."""
        return ()

    @abstractmethod
    def _edit(self, design: Design) -> Design:
        """Return the edited design. Raises ``EditRefused`` or an error of the model."""

    def _captions(self, project: Project, *element_ids: str) -> Message | str:
        return captions(design_for_label(project, self.design_id), element_ids)
