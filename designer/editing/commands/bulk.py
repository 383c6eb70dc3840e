"""Bulk property changes as one command, so that a quick fix of a thousand groups is a single edit."""

from designer.base.record import record
from designer.base.texts import Message, msg
from designer.editing.commands.properties import Value, replaced
from designer.editing.support.design_command import DesignCommand
from designer.editing.support.lookups import captions, design_for_label, element_of
from designer.model.design import COLLECTIONS, Design, Element
from designer.model.project import Project
from designer.model.witness import Witness


@record
class SetProperties(DesignCommand):
    """Set many fields; each change is an element id, a dotted path and a value, as for ``SetProperty``.

    For plain fields only: names, sites and roles have side effects and their own commands.
    """

    changes: tuple[tuple[str, str, Value], ...]

    def label(self, project: Project) -> Message:
        design = design_for_label(project, self.design_id)
        ids = tuple(dict.fromkeys(element_id for element_id, _, _ in self.changes))
        return msg("Change {what}", what=captions(design, ids))

    def _edit(self, design: Design) -> Design:
        """Refuse unknown elements, unknown fields and invalid values."""
        changed: dict[str, Element] = {}
        for element_id, path, value in self.changes:
            element = changed.get(element_id) or element_of(design, element_id)
            changed[element_id] = replaced(element, path, value, captions(design, (element_id,)))
        collections = {
            name: tuple(changed.get(member.id, member) for member in getattr(design, name))
            for name in COLLECTIONS
            if any(member.id in changed for member in getattr(design, name))
        }
        witness = None if design.witness is None else changed.get(design.witness.id, design.witness)
        assert witness is None or isinstance(witness, Witness)
        return design.evolve(**collections, witness=witness)
