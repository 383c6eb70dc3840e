"""Commands that duplicate elements with their links, and Paste Properties."""

from designer.base.record import record
from designer.base.texts import Message, msg
from designer.editing.copying import clipboard
from designer.editing.copying.clipboard import Paste, fragment_of
from designer.editing.layout.collision import free_space_for
from designer.editing.support import allowed_connections, new_elements
from designer.editing.support.lookups import (
    captions,
    design_for_label,
    element_of,
    in_design,
    in_listing_order,
    with_element,
)
from designer.editing.undo.command import MergeKey, refusal, refusing
from designer.model.array import Array
from designer.model.design import Design, Element
from designer.model.node import Node
from designer.model.project import Project
from designer.model.site import Site

_IDENTITY_FIELDS = frozenset(
    {
        *(
            "id",
            "name",
            "text",
            "about",
            "role",
            "kind",
            "site",
            "place",
            "node",
            "array",
            "vm",
            "luns",
            "nics",
            "votes",
        ),
        *("a", "b", "networks", "carried_by", "r1", "r2", "writable", "consistency_group", "migration_networks"),
        *("preferred_owners", "possible_owners", "hosted_by", "port_address", "address", "gateway"),
        *("network_name", "service_name", "wwpns", "peer", "switches", "vlan"),
    }
)
"""Fields that Paste Properties never copies: name, location and references."""


@record
class PasteProperties:
    """Apply the properties of a copied element to elements of the same type, except name, location and references."""

    design_id: str
    element_ids: tuple[str, ...]
    text: str

    @property
    def merge_key(self) -> MergeKey:
        return None

    def label(self, project: Project) -> Message:
        what = captions(design_for_label(project, self.design_id), self.element_ids)
        return msg("Paste properties to {what}", what=what)

    @refusing
    def apply(self, project: Project) -> Project:
        """Refuse if no copied element has the type of any target."""
        fragment = fragment_of(self.text)
        if fragment is None:
            raise refusal("clipboard-unreadable", msg("The clipboard contains no design elements."))
        patterns: dict[type, Element] = {}
        for element in fragment.elements:
            patterns.setdefault(type(element), element)

        def paste_properties(design: Design) -> Design:
            fitting = [
                key for key in in_listing_order(design, self.element_ids) if type(element_of(design, key)) in patterns
            ]
            if not fitting:
                raise refusal("no-such-kind", msg("None of the copied elements is of the same type as the selection."))
            for key in fitting:
                element = element_of(design, key)
                pattern = patterns[type(element)]
                names = [name for name in type(element).model_fields if name not in _IDENTITY_FIELDS]
                if isinstance(element, Node):  # its cables lead to the switches of its own site
                    names = [name for name in names if name not in {"ports", "teaming"}]
                design = with_element(design, element.evolve(**{name: getattr(pattern, name) for name in names}))
            return design

        return in_design(project, self.design_id, paste_properties)


@record
class CopyElements:
    """Copy elements to an offset, connected like the originals.

    ``inside`` names the site for nodes and arrays, or the node for VMs; the default is the originals' host. Refused if
    an element is not allowed there, and for sites, since a design has one site per role.
    """

    design_id: str
    element_ids: tuple[str, ...]
    dx: int = 0
    dy: int = 0
    inside: str | None = None

    @property
    def merge_key(self) -> MergeKey:
        return None

    def label(self, project: Project) -> Message:
        design = design_for_label(project, self.design_id)
        what = captions(design, self.element_ids)
        if self.inside is None:
            return msg("Copy {what}", what=what)
        target = captions(design, (self.inside,))
        if design is not None and isinstance(design.find(self.inside), Node):
            return msg("Copy {what} to {node}", what=what, node=target)
        return msg("Copy {what} to {site}", what=what, site=target)

    @refusing
    def apply(self, project: Project) -> Project:
        design = project.design(self.design_id)
        target = None if self.inside is None else element_of(design, self.inside)
        for element_id in in_listing_order(design, self.element_ids):
            element = element_of(design, element_id)
            if isinstance(element, Site):
                new_elements.new_site(design, element.role, "")
            if isinstance(element, Node | Array) and isinstance(target, Site):
                reason = allowed_connections.placement_refusal(design, type(element), target.id)
                if reason is not None:
                    raise refusal("cannot-stand-there", reason, element_id, target.id)
        text = clipboard.copy(design, self.element_ids)
        return Paste(self.design_id, text, self.dx, self.dy, inside=self.inside).apply(project)


@record
class CopyBeside:
    """Copy a node or an array to an offset, connected like the original.

    If that position is taken, the copy moves on in the same direction to the next free one.
    """

    design_id: str
    element_id: str
    dx: int
    dy: int

    @property
    def merge_key(self) -> MergeKey:
        return None

    def label(self, project: Project) -> Message:
        what = captions(design_for_label(project, self.design_id), (self.element_id,))
        return msg("Copy {what} with its links", what=what)

    @refusing
    def apply(self, project: Project) -> Project:
        design = project.design(self.design_id)
        if not isinstance(element_of(design, self.element_id), Node | Array):
            raise refusal("not-to-copy", msg("Only nodes and arrays can be copied with their links."), self.element_id)
        dx, dy = self._free_place(design)
        return Paste(self.design_id, clipboard.copy(design, (self.element_id,)), dx, dy).apply(project)

    def _free_place(self, design: Design) -> tuple[int, int]:
        room = free_space_for(design, (self.element_id,), copied=True)
        steps = ((self.dx * count, self.dy * count) for count in range(1, len(design.by_id) + 2))
        return next((step for step in steps if room.nearest(*step) == step), (self.dx, self.dy))

    def new_id(self, project: Project) -> str:
        return _added_id(project.design(self.design_id), self.apply(project).design(self.design_id))


def _added_id(before: Design, after: Design) -> str:
    ids = (*(node.id for node in after.nodes), *(array.id for array in after.arrays))
    return next(key for key in ids if key not in before.by_id)
