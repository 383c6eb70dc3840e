"""Commands that duplicate elements with their links, and Paste Properties."""

from collections.abc import Iterable
from typing import get_args

from designer.base.frozen import INDIVIDUAL
from designer.base.ids import ID_PATTERN
from designer.base.texts import Message, msg
from designer.editing.commands.elements import AddElement
from designer.editing.copying import clipboard
from designer.editing.copying.clipboard import Paste, fragment_of
from designer.editing.layout import bounds
from designer.editing.layout.shifting import with_boxes_pinned
from designer.editing.layout.spacing import surroundings
from designer.editing.quick_fixes import missing_parts
from designer.editing.support import allowed_connections, new_elements
from designer.editing.support.design_command import DesignCommand
from designer.editing.support.lookups import (
    captions,
    design_for_label,
    element_of,
    in_listing_order,
    with_element,
)
from designer.editing.undo.command import BaseCommand, refusal
from designer.model.array import Array
from designer.model.defaults.names import ENGLISH_NAMES, DefaultNames
from designer.model.design import Design, Element
from designer.model.node import Node
from designer.model.project import Project
from designer.model.set_values import Generated, as_set, kind_at, with_changes_set
from designer.model.site import Site, SiteRole
from designer.model.value_kind import ValueKind


class PasteProperties(DesignCommand, frozen=True):
    """Apply the properties of a copied element to elements of the same type, except name, location and references."""

    element_ids: tuple[str, ...]
    text: str

    def label(self, project: Project) -> Message:
        return msg("Paste properties to {what}", what=self._captions(project, *self.element_ids))

    def _edit(self, design: Design) -> Design:
        """Refuse if no copied element has the type of any target."""
        fragment = fragment_of(self.text)
        if fragment is None:
            raise refusal("clipboard-unreadable", msg("The clipboard contains no design elements."))
        patterns = {type(element): element for element in reversed(fragment.elements)}  # the first of each type
        selected = (element_of(design, key) for key in in_listing_order(design, self.element_ids))
        targets = [element for element in selected if type(element) in patterns]
        if not targets:
            raise refusal("no-such-kind", msg("None of the copied elements is of the same type as the selection."))
        for target in targets:
            pattern = patterns[type(target)]
            properties = {name: getattr(pattern, name) for name in _shared_fields(type(target))}
            pasted = target.evolve(**properties)
            if isinstance(target, Generated) and isinstance(pasted, Generated):
                pasted = with_changes_set(target, pasted)
                pasted = as_set(pasted, *_set_kinds(pattern, properties))
            design = with_element(design, pasted)
        return design


def _set_kinds(pattern: Element, names: Iterable[str]) -> list[ValueKind]:
    """Return the values in these fields that are set in the pattern. They are pasted as set, even if they are equal."""
    if not isinstance(pattern, Generated):
        return []
    copied = {kind_at(pattern, name) for name in names}
    return [kind for kind in pattern.set_values if kind in copied]


def _shared_fields(kind: type[Element]) -> list[str]:
    """Return the fields other than the name that are not marked ``INDIVIDUAL`` and whose type holds no id."""
    return [
        name
        for name, field in kind.model_fields.items()
        if name != "name" and not any(map(_is_individual, (field.annotation, *field.metadata)))
    ]


def _is_individual(annotation: object) -> bool:
    is_id = getattr(annotation, "pattern", None) == ID_PATTERN
    return is_id or annotation is INDIVIDUAL or any(map(_is_individual, get_args(annotation)))


class CopyElements(BaseCommand, frozen=True):
    """Copy elements to an offset, connected like the originals.

    ``inside`` names the site for nodes and arrays, or the node for VMs; the default is the originals' host. Refused if
    an element is not allowed there. The copy of a site becomes the other site, and takes its usual place.
    """

    design_id: str
    element_ids: tuple[str, ...]
    dx: int = 0
    dy: int = 0
    inside: str | None = None
    wording: DefaultNames = ENGLISH_NAMES

    def label(self, project: Project) -> Message:
        design = design_for_label(project, self.design_id)
        what = captions(design, self.element_ids)
        if self.inside is None:
            return msg("Copy {what}", what=what)
        target = captions(design, (self.inside,))
        if design is not None and isinstance(design.find(self.inside), Node):
            return msg("Copy {what} to {node}", what=what, node=target)
        return msg("Copy {what} to {site}", what=what, site=target)

    def apply(self, project: Project) -> Project:
        design = project.design(self.design_id)
        target = None if self.inside is None else element_of(design, self.inside)
        for element_id in in_listing_order(design, self.element_ids):
            element = element_of(design, element_id)
            if isinstance(element, Site) and element.role is SiteRole.THIRD:
                new_elements.free_role(design, element.role)
            if isinstance(element, Node | Array) and isinstance(target, Site):
                reason = allowed_connections.placement_refusal(design, type(element), target.id)
                if reason is not None:
                    raise refusal("cannot-stand-there", reason, element_id, target.id)
        text = clipboard.copy(self._with_boxes_outside(design), self.element_ids)
        if (adding := self._missing_site(design)) is not None:
            pasting = Paste(self.design_id, text, inside=adding.new_id(project), wording=self.wording)
            return pasting.apply(adding.apply(project))
        return Paste(self.design_id, text, self.dx, self.dy, inside=self.inside, wording=self.wording).apply(project)

    def _missing_site(self, design: Design) -> AddElement | None:
        """Nodes and arrays that are copied onto the outline of the second site create it, as dropped ones do."""
        are_cards = all(isinstance(design.find(key), Node | Array) for key in self.element_ids)
        if self.inside is not None or not self.element_ids or not are_cards:
            return None
        card = bounds.boxes(design)[self.element_ids[0]].moved(self.dx, self.dy)
        return missing_parts.site_at_outline(design, card.x + card.width // 2, card.y + card.height // 2, self.wording)

    def _with_boxes_outside(self, design: Design) -> Design:
        """Take the boxes whose copies land outside all sites out of their site."""
        for box in (box for box in design.shown_boxes if box.id in self.element_ids):
            card = bounds.boxes(design)[box.id]
            if bounds.site_at(design, card.x + self.dx + card.width // 2, card.y + self.dy + card.height // 2) is None:
                design = with_element(with_boxes_pinned(design), box.evolve(site=None))
        return design


class CopyBeside(BaseCommand, frozen=True):
    """Copy a node or an array to an offset, connected like the original.

    If that position is taken, the copy moves on in the same direction to the next free one.
    """

    design_id: str
    element_id: str
    dx: int
    dy: int
    wording: DefaultNames = ENGLISH_NAMES

    def label(self, project: Project) -> Message:
        what = captions(design_for_label(project, self.design_id), (self.element_id,))
        return msg("Copy {what} with its links", what=what)

    def apply(self, project: Project) -> Project:
        design = project.design(self.design_id)
        if not isinstance(element_of(design, self.element_id), Node | Array):
            raise refusal(
                "not-to-copy", msg("Only servers and arrays can be copied with their links."), self.element_id
            )
        dx, dy = self._free_place(design)
        text = clipboard.copy(design, (self.element_id,))
        return Paste(self.design_id, text, dx, dy, wording=self.wording).apply(project)

    def _free_place(self, design: Design) -> tuple[int, int]:
        card = bounds.boxes(design)[self.element_id]
        obstacles = [card, *surroundings(design, (self.element_id,))[1]]
        steps = ((self.dx * count, self.dy * count) for count in range(1, len(design.by_id) + 2))
        return next((step for step in steps if not any(map(card.moved(*step).meets, obstacles))), (self.dx, self.dy))

    def new_id(self, project: Project) -> str:
        before, after = project.design(self.design_id), self.apply(project).design(self.design_id)
        ids = (*(node.id for node in after.nodes), *(array.id for array in after.arrays))
        return next(key for key in ids if key not in before.by_id)
