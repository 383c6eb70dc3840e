"""The command that gives variants the equipment of another."""

from functools import partial

from msgspec import Struct

from designer.base.texts import Message, msg
from designer.editing.requirements.like_for_like.choices import EquipmentChoice, Slot
from designer.editing.support.layout_effects import with_carried_scenarios
from designer.editing.support.lookups import in_design
from designer.editing.undo.command import BaseCommand, refusing
from designer.editing.undo.command_sharing import Sharing
from designer.model.design import Design
from designer.model.project import Project


class EquipmentCopy(Struct, frozen=True):
    """The variant ``target_id`` is to get what the variant ``source_id`` has in one slot."""

    choice: EquipmentChoice
    slot: Slot
    source_id: str
    target_id: str

    def applied_to(self, design: Design, source: Design) -> Design:
        """Return the design with the source's equipment in the slot; unchanged if either has nothing there.

        An earlier copy can have emptied the slot: a link that is put on the routes has no bandwidth of its own.
        """
        model = self.choice.read(source).get(self.slot)
        present = self.choice.read(design).get(self.slot)
        if model is None or present is None:
            return design
        return self.choice.copy(source, model.element_id, design, present.element_id)


class MakeEqual(BaseCommand, frozen=True):
    copies: tuple[EquipmentCopy, ...]

    sharing = Sharing(shares_rates=False)

    @property
    def titles(self) -> tuple[Message, ...]:
        return tuple(dict.fromkeys(copy.choice.title for copy in self.copies))

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Make equal: {what}", what=self.titles)

    @refusing
    def apply(self, project: Project) -> Project:
        for copy in self.copies:
            change = partial(copy.applied_to, source=project.design(copy.source_id))
            before = project.design(copy.target_id)
            project = with_carried_scenarios(in_design(project, copy.target_id, change, rearranges=True), before)
        return project
