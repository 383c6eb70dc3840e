"""The smallest changes of a design, from which the steps of a plan are made."""

from collections.abc import Iterable, Sequence

from msgspec import Struct

from designer.base.frozen import Frozen
from designer.base.grouping import group_by
from designer.comparison.diff.difference import CLUSTER, DESIGN_FIELDS
from designer.model.design import ANNOTATIONS, COLLECTION_TYPES, Design
from designer.model.layout import Layout
from designer.model.witness import Witness

_COLLECTION_BY_TYPE = {model: name for name, model in COLLECTION_TYPES.items()}


class PlanEdit(Struct, frozen=True):
    """A new value for the field at ``path`` of an element, or of the cluster.

    With an empty path, the value is an element to add, or None to remove the element.
    """

    element: str
    path: tuple[str, ...]
    value: object


def without_drawing(design: Design) -> Design:
    """Return the design without its layout and annotations, which may refer to elements that a plan removes."""
    return design.evolve(layout=Layout(), **dict.fromkeys(ANNOTATIONS, ()))


def applied(design: Design, edits: Iterable[PlanEdit]) -> Design:
    """Return the design after all these edits. Raises as the model does if the result is not a valid design."""
    edits_by_id = group_by(edits, lambda edit: edit.element)
    changes: dict[str, object] = {}

    of_cluster = edits_by_id.pop(CLUSTER, [])
    changes |= {edit.path[0]: edit.value for edit in of_cluster if edit.path[0] in DESIGN_FIELDS}
    changes["cluster"] = _edited(design.cluster, [edit for edit in of_cluster if edit.path[0] not in DESIGN_FIELDS])

    collections: dict[str, dict[str, Frozen | None]] = {}
    for element_id, own_edits in edits_by_id.items():
        old = design.find(element_id)
        new = _element_after(old, own_edits)
        if isinstance(new or old, Witness):
            # One witness may be removed while another is added.
            changes["witness"] = new or changes.get("witness")
            continue
        name = _COLLECTION_BY_TYPE[type(new or old)]  # type: ignore[index]  # one of the two is an element
        if name not in collections:
            collections[name] = {element.id: element for element in getattr(design, name)}
        collections[name][element_id] = new
    for name, elements in collections.items():
        changes[name] = tuple(element for element in elements.values() if element is not None)
    return design.evolve(**changes)


def _element_after(old: Frozen | None, edits: Sequence[PlanEdit]) -> Frozen | None:
    for edit in edits:
        if not edit.path:
            later = [other for other in edits if other.path]
            return _edited(edit.value, later) if isinstance(edit.value, Frozen) else None
    if old is None:
        raise LookupError(edits[0].element)
    return _edited(old, edits)


def _edited(model: Frozen, edits: Sequence[PlanEdit], depth: int = 0) -> Frozen:
    changes = {}
    for name, of_field in group_by(edits, lambda edit: edit.path[depth]).items():
        is_whole_field = len(of_field[-1].path) == depth + 1
        changes[name] = of_field[-1].value if is_whole_field else _edited(getattr(model, name), of_field, depth + 1)
    return model.evolve(**changes) if changes else model
