"""Bulk property changes as one command, so that a quick fix of a thousand groups is a single edit."""

from designer.base.texts import Message, msg
from designer.editing.commands.properties import Value, replaced
from designer.editing.support.design_command import DesignCommand
from designer.editing.support.lookups import captions, element_of, with_element
from designer.model.design import Design, Element
from designer.model.project import Project


class SetProperties(DesignCommand, frozen=True):
    """Set many fields; each change is an element id, a dotted path and a value, as for ``SetProperty``.

    For plain fields only: names, sites and roles have side effects and their own commands.
    """

    changes: tuple[tuple[str, str, Value], ...]

    def label(self, project: Project) -> Message:
        ids = dict.fromkeys(element_id for element_id, _, _ in self.changes)
        return msg("Change {what}", what=self._captions(project, *ids))

    def _edit(self, design: Design) -> Design:
        """Refuse unknown elements, unknown fields and invalid values."""
        changed: dict[str, Element] = {}
        for element_id, path, value in self.changes:
            element = changed.get(element_id) or element_of(design, element_id)
            changed[element_id] = replaced(element, path, value, captions(design, (element_id,)))
        return with_element(design, *changed.values())
