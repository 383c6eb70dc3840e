"""Property-level diff of two variants; elements are matched by id."""

from collections.abc import Iterator

from msgspec import Struct

from designer.base.frozen import Frozen
from designer.editing.changes import diff_designs
from designer.infrastructure.topology.carriers import as_carried
from designer.model.design import Design
from designer.model.switch import Port
from designer.planning.replaced_parts import with_parts

CLUSTER = ""
"""Pseudo-id of the cluster settings."""
DESIGN_FIELDS = ("san", "network_layout")
"""The fields of the design itself that say how the cluster is built. They are listed with the cluster settings."""
_NOT_SHOWN = {
    ("set_values",),
    ("replica", "set_values"),
    ("entered_settings",),
    ("sort_name",),
    ("is_held",),
    ("made_for",),
    ("colour",),
    ("width",),
    ("height",),
    ("requirements", "distance_km"),
    ("requirements", "unused_equipment"),
    ("requirements", "planned_equipment"),
}
"""These change nothing that is built, and the links show the sites' distance."""


class Altered(Struct, frozen=True):
    """A changed property; ``path`` lists the fields that lead to it, and ``port`` names the port that has it."""

    element: str
    path: tuple[str, ...]
    old: object
    new: object
    port: str = ""

    @property
    def field(self) -> str:
        """The innermost field, which determines the property's label and unit."""
        return self.path[-1]


class Difference(Struct, frozen=True):
    """Added ids, removed ids and changed properties, in order.

    Layout, labels, descriptions and waivers are ignored.
    """

    added: tuple[str, ...]
    removed: tuple[str, ...]
    altered: tuple[Altered, ...]

    @property
    def is_empty(self) -> bool:
        return not (self.added or self.removed or self.altered)

    @property
    def changed(self) -> tuple[str, ...]:
        """Ids of the elements with a changed property, without duplicates."""
        return tuple(dict.fromkeys(change.element for change in self.altered if change.element != CLUSTER))


def difference(before: Design, after: Design) -> Difference:
    before, after = _as_shown(before), _as_shown(after)
    diff = diff_designs(before, after)
    altered = [
        change for element in diff.altered for change in _altered(element, before.by_id[element], after.by_id[element])
    ]
    altered += _altered(CLUSTER, before.cluster, after.cluster)
    for name in DESIGN_FIELDS:
        if getattr(before, name) != getattr(after, name):
            altered.append(Altered(CLUSTER, (name,), getattr(before, name), getattr(after, name)))
    return Difference(diff.added, diff.removed, tuple(altered))


def _as_shown(design: Design) -> Design:
    links = tuple(link.evolve(rate_mbit=as_carried(design, link).rate_mbit) for link in design.replication_links)
    if links != design.replication_links:
        design = design.evolve(replication_links=links)
    shown = design.shown_boxes, design.shown_arrows
    is_whole = shown == (design.boxes, design.arrows)
    if is_whole:
        return design
    return with_parts(design, boxes=shown[0], arrows=shown[1])


def _altered(element: str, old: Frozen, new: Frozen, path: tuple[str, ...] = ()) -> Iterator[Altered]:
    """Yield the changed properties, recursing while both sides have the same structure."""
    for name in type(new).model_fields:
        first, second = getattr(old, name, None), getattr(new, name)
        if first == second or (name == "id" and not path) or (*path, name) in _NOT_SHOWN:
            continue
        here = (*path, name)
        if isinstance(first, Frozen) and type(first) is type(second):
            yield from _altered(element, first, second, here)
        elif _have_same_structure(first, second):
            for item, other in zip(first, second, strict=True):  # type: ignore[arg-type]  # both are tuples, checked above
                yield from _altered(element, item, other, here)
        else:
            yield Altered(element, here, first, second, new.name if isinstance(new, Port) else "")


def _have_same_structure(first: object, second: object) -> bool:
    """Whether both are equally long tuples of matching models, comparable item by item."""
    if not isinstance(first, tuple) or not isinstance(second, tuple) or len(first) != len(second):
        return False
    return all(
        isinstance(left, Frozen) and type(left) is type(right) for left, right in zip(first, second, strict=True)
    )
