"""Add a box or note to the network or storage view. The overview's are added by ``AddElement``."""

from designer.base.ids import next_id
from designer.base.texts import Message
from designer.editing.layout.shifting import with_places
from designer.editing.support.lookups import in_design, with_new
from designer.editing.support.naming import shared_ids
from designer.editing.support.new_elements import ElementKind, kind_label, new_note
from designer.editing.undo.command import BaseCommand
from designer.model.defaults.names import ENGLISH_NAMES, DefaultNames
from designer.model.layout import Place
from designer.model.note import Note
from designer.model.project import Project
from designer.model.surroundings import BoxIcon, ExternalBox
from designer.model.view import View
from designer.model.workload import WorkloadKind

ANNOTATION_KINDS = frozenset({ElementKind.BOX, ElementKind.NOTE})


class AddToView(BaseCommand, frozen=True):
    """Add one of the ``ANNOTATION_KINDS``, with its top left corner at a point of the view's full form."""

    design_id: str
    kind: ElementKind
    view: View
    x: int
    y: int
    wording: DefaultNames = ENGLISH_NAMES

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return kind_label(self.kind, WorkloadKind.VIRTUAL_MACHINE)

    def apply(self, project: Project) -> Project:
        element = self._element(project)
        place = Place(element=element.id, x=self.x, y=self.y)
        return in_design(project, self.design_id, lambda design: with_places(with_new(design, [element]), [place]))

    def new_id(self, project: Project) -> str:
        return self._element(project).id

    def _element(self, project: Project) -> ExternalBox | Note:
        if self.kind is ElementKind.NOTE:
            return new_note(project.design(self.design_id), "", self.wording).evolve(view=self.view)
        box_id = next_id("box-", shared_ids(project))
        return ExternalBox(id=box_id, name=self.wording.box(BoxIcon.PLAIN), view=self.view)
