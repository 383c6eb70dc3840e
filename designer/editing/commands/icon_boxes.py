"""Add a box that has its icon from the start, such as a firewall."""

from designer.base.texts import Message, msg
from designer.editing.commands.drawn_shapes import DrawShape
from designer.editing.commands.elements import AddElement
from designer.editing.commands.view_annotations import AddToView
from designer.editing.support.lookups import in_design, with_element
from designer.editing.undo.command import BaseCommand
from designer.editing.undo.macro import MacroCommand
from designer.model.defaults.names import BOX_NAMES, ENGLISH_NAMES, DefaultNames
from designer.model.design import Design
from designer.model.project import Project
from designer.model.surroundings import BoxIcon


class AddIconBox(BaseCommand, frozen=True):
    """Add a box by the command ``adding``, and give it the icon. Without a ``name``, it is named after the icon."""

    design_id: str
    adding: AddElement | AddToView | DrawShape | MacroCommand
    icon: BoxIcon
    name: str = ""
    wording: DefaultNames = ENGLISH_NAMES

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Add {what}", what=self.name or BOX_NAMES[self.icon])

    def apply(self, project: Project) -> Project:
        box_id = self.new_id(project)

        def with_icon(design: Design) -> Design:
            box = design.by_id[box_id]
            return with_element(design, box.evolve(icon=self.icon, name=self.name or self.wording.box(self.icon)))

        return in_design(self.adding.apply(project), self.design_id, with_icon)

    def new_id(self, project: Project) -> str:
        return self.adding.new_id(project)
