"""Commands that apply only to boxes."""

from designer.base.record import record
from designer.base.texts import Message, msg
from designer.editing.commands.placement import moved
from designer.editing.layout import bounds
from designer.editing.layout.spacing import uncovered
from designer.editing.support.design_command import DesignCommand
from designer.editing.support.lookups import box_with_id, with_element
from designer.model.defaults.names import ENGLISH_NAMES, DefaultNames
from designer.model.design import Design
from designer.model.project import Project
from designer.model.surroundings import BoxIcon


@record
class SetBoxIcon(DesignCommand):
    """Change a box's icon. A default name follows it."""

    box_id: str
    icon: BoxIcon
    wording: DefaultNames = ENGLISH_NAMES

    def label(self, project: Project) -> Message:
        return msg("Set {field} of {what}", field=msg("Icon"), what=self._captions(project, self.box_id))

    def _edit(self, design: Design) -> Design:
        box = box_with_id(design, self.box_id)
        is_default = box.name in {self.wording.box(box.icon), ENGLISH_NAMES.box(box.icon)}
        return with_element(
            design, box.evolve(icon=self.icon, name=self.wording.box(self.icon) if is_default else box.name)
        )


@record
class MoveOutOfSite(DesignCommand):
    """Move boxes by an offset, to the nearest free position outside all sites. Locked ones stay."""

    box_ids: tuple[str, ...]
    dx: int
    dy: int

    def label(self, project: Project) -> Message:
        return msg("Move {what}", what=self._captions(project, *self.box_ids))

    def _edit(self, design: Design) -> Design:
        leaving = [box_with_id(design, key) for key in self.box_ids if not bounds.is_locked(design, key)]
        design = moved(design, self.box_ids, dx=self.dx, dy=self.dy)
        design = with_element(design, *(box.evolve(site=None) for box in leaving))
        for box in leaving:
            design = uncovered(design, box.id)
        return design
