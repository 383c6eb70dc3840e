"""Commands that apply only to boxes and arrows."""

from designer.base.texts import Message, msg, msg_in
from designer.editing.commands.placement import locked_error, moved
from designer.editing.layout import bounds
from designer.editing.layout.bounds import Box
from designer.editing.layout.shifting import with_boxes_pinned, with_places
from designer.editing.support.design_command import DesignCommand
from designer.editing.support.lookups import box_with_id, element_of, with_element
from designer.editing.undo.command import MergeKey, refusal
from designer.model.defaults.names import ENGLISH_NAMES, DefaultNames
from designer.model.design import Design
from designer.model.layout import Waypoint
from designer.model.prices import Price
from designer.model.project import Project
from designer.model.surroundings import SMALLEST_BOX, Arrow, BoxIcon, ExternalBox
from designer.model.view import View
from designer.planning.footprints import size_fields
from designer.planning.frames import enclosed_ids, framable, frame_place

_FIRST_FRAME = 248, 224
"""The least size of a new frame: it has room for two boxes."""


class MoveFreeEnd(DesignCommand, frozen=True):
    """Put the head of an arrow on the empty canvas. If it pointed to an element, it leaves that."""

    arrow_id: str
    free_end: Waypoint

    def label(self, project: Project) -> Message:
        return msg("Reroute {what}", what=self._captions(project, self.arrow_id))

    def _edit(self, design: Design) -> Design:
        arrow = element_of(design, self.arrow_id)
        if not isinstance(arrow, Arrow):
            raise refusal("cannot-connect", msg("Only an arrow can end on the empty canvas."), self.arrow_id)
        return with_element(design, arrow.evolve(b=None, free_end=self.free_end))


class SetBoxIcon(DesignCommand, frozen=True):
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


class SetFrame(DesignCommand, frozen=True):
    """Turn boxes into frames, which lose their site and price, or frames back into boxes."""

    box_ids: tuple[str, ...]
    is_frame: bool

    def label(self, project: Project) -> Message:
        return msg("Set {field} of {what}", field=msg_in("box", "Frame"), what=self._captions(project, *self.box_ids))

    def _edit(self, design: Design) -> Design:
        for box_id in self.box_ids:
            box = box_with_id(design, box_id)
            if box.is_frame != self.is_frame:
                design = _as_frame(design, box) if self.is_frame else _as_card(design, box)
        return design


def _as_frame(design: Design, box: ExternalBox) -> Design:
    width, height = box.width or _FIRST_FRAME[0], box.height or _FIRST_FRAME[1]
    place = bounds.places(design)[box.id]
    frame = box.evolve(is_frame=True, site=None, price=Price())
    placed = with_places(with_boxes_pinned(design), [place.evolve(members=None)])
    return with_frame_at(with_element(placed, frame), frame, Box(place.x, place.y, width, height), ())


def with_frame_at(design: Design, frame: ExternalBox, rect: Box, cluster_ids: tuple[str, ...] | None) -> Design:
    """Put the frame at the rectangle, with what that encloses as its members.

    ``cluster_ids`` are further members outside the overview. With None, the frame keeps those that it has.
    """
    rect = Box(rect.x, rect.y, max(rect.width, SMALLEST_BOX[0]), max(rect.height, SMALLEST_BOX[1]))
    place = bounds.places(design)[frame.id]
    members = enclosed_ids(design, rect, framable(design, bounds.boxes(design), frame.view))
    if cluster_ids is None and frame.view is not View.OVERVIEW:
        cluster_ids = tuple(key for key in place.members or () if design.view_of(key) is None)
    return with_places(design, [frame_place(place, rect, (*members, *(cluster_ids or ())))])


def _as_card(design: Design, frame: ExternalBox) -> Design:
    """The box gets back the size that it had."""
    place = bounds.places(design)[frame.id].evolve(width=None, height=None, members=None)
    return with_element(with_places(design, [place]), frame.evolve(is_frame=False))


class ResizeBox(DesignCommand, frozen=True):
    """Set the position and size of a box. The box's site grows round it.

    A frame's members are then what it encloses. In the network and storage views, only the canvas
    knows which parts of the cluster those are: it gives them as ``cluster_ids``.
    """

    box_id: str
    x: int
    y: int
    width: int
    height: int
    cluster_ids: tuple[str, ...] | None = None

    @property
    def merge_key(self) -> MergeKey:
        return ("resize", self.design_id, self.box_id)

    def label(self, project: Project) -> Message:
        return msg("Resize {what}", what=self._captions(project, self.box_id))

    def _dragged(self, project: Project) -> tuple[str, ...]:  # noqa: ARG002 - DesignCommand interface
        return (self.box_id,)

    def _edit(self, design: Design) -> Design:
        box = box_with_id(design, self.box_id)
        if bounds.is_locked(design, box.id):
            raise locked_error(design, (box.id,))
        old = bounds.boxes(design)[box.id]
        rect = Box(self.x, self.y, self.width, self.height)
        if box.is_frame:
            return with_frame_at(design, box, rect, self.cluster_ids)
        if rect == old:
            return design
        place = bounds.places(design)[box.id].evolve(x=rect.x, y=rect.y, width=None, height=None)
        placed = with_places(design if box.is_floating else with_boxes_pinned(design), [place])
        return with_element(placed, box.evolve(**size_fields(rect.width, rect.height)))


class MoveOutOfSite(DesignCommand, frozen=True):
    """Move boxes by an offset, and take them out of their sites. Locked ones stay."""

    box_ids: tuple[str, ...]
    dx: int
    dy: int

    def label(self, project: Project) -> Message:
        return msg("Move {what}", what=self._captions(project, *self.box_ids))

    def _dragged(self, project: Project) -> tuple[str, ...]:  # noqa: ARG002 - DesignCommand interface
        return self.box_ids

    def _edit(self, design: Design) -> Design:
        leaving = [box_with_id(design, key) for key in self.box_ids if not bounds.is_locked(design, key)]
        design = moved(design, self.box_ids, dx=self.dx, dy=self.dy)
        return with_element(design, *(box.evolve(site=None) for box in leaving))
