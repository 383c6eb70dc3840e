"""Finds the part of a symbol that is under the pointer: a field, a text or the count of a node's VMs."""

from designer.base.record import record
from designer.drawing.graphics.geometry import Point
from designer.drawing.graphics.marks import bounds_of, text_bounds, texts_of
from designer.drawing.graphics.scene import SceneItem

_SEPARATOR = " · "
_REACH = 2.0


@record
class ClickedPart:
    """``path`` is the field that is drawn there, if the picture names it. ``text`` is the value under the pointer."""

    element_id: str
    path: str = ""
    text: str = ""
    is_vm_count: bool = False

    def is_name(self, name: str) -> bool:
        """Whether the text is this name, whole or elided."""
        head, cut, tail = self.text.partition("…")
        return name.startswith(head) and name.endswith(tail) if cut else self.text in name.split(_SEPARATOR)


def part_at(item: SceneItem, point: Point) -> ClickedPart:
    if spot := next((spot for spot in item.spots if spot.rect.holds(point)), None):
        return ClickedPart(spot.element_id or item.element_id, spot.path)
    is_vm_count = item.key == f"{item.element_id}:more" and bounds_of(item.marks).grown(_REACH).holds(point)
    return ClickedPart(item.element_id, text=_value_at(item, point), is_vm_count=is_vm_count)


def _value_at(item: SceneItem, point: Point) -> str:
    """Return the value at the point from a line such as ``48 cores · 768 GiB``, taking its letters as equally wide."""
    for text, transform in texts_of(item.marks):
        box = transform.apply_to_rect(text_bounds(text)).grown(_REACH)
        if box.holds(point):
            letters = round(len(text.text) * (point.x - box.x) / box.width)
            return text.text.split(_SEPARATOR)[text.text[: letters + 1].count(_SEPARATOR)]
    return ""
