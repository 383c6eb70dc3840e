"""The architect's notes, and the leader lines of those that point at something."""

from collections.abc import Iterator, Mapping
from dataclasses import replace

from designer.drawing.diagram.placement import Placing
from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.graphics.marks import bounds_of
from designer.drawing.graphics.scene import LABEL_Z, LINE_Z, Scene, SceneItem, placed
from designer.drawing.symbols.note import leader, note_card, point_on_line
from designer.model.design import Design
from designer.model.note import Note
from designer.model.workload import VirtualMachine

_BESIDE_LABEL = 2.0
"""A label lies over the lines, and would hide half of a leader's dot on its edge."""


def note_items(design: Design, placing: Placing, lettering: Lettering) -> Iterator[SceneItem]:
    """Yield the cards of the overview's notes."""
    for note in design.laid_out_notes:
        yield note_item(note, placing.cards[note.id], lettering)


def note_item(note: Note, rect: Rect, lettering: Lettering) -> SceneItem:
    marks = note_card(note.text, rect.width, rect.height, lettering, colour=note.colour)
    first = next(iter(note.text.strip().splitlines()), "")
    item = placed(note.id, marks, rect, 6, hint=note.text or None, title=first)
    return replace(item, bounds=item.bounds.united(bounds_of(item.marks)))


def leader_items(design: Design, rects: Mapping[str, Rect], scene: Scene) -> Iterator[SceneItem]:
    """Yield the leaders of the notes among the ``rects``. ``scene`` has the lines and labels that they may point at."""
    for note in design.notes:
        if note.id not in rects or note.about is None:
            continue
        element = design.find(note.about)
        target_id = element.node if isinstance(element, VirtualMachine) else note.about
        target = rects.get(target_id) or _target_in(scene, target_id, rects[note.id])
        if target is not None:
            marks, curve = leader(rects[note.id], target, note.colour)
            yield SceneItem(f"{note.id}:leader", note.id, LINE_Z, marks, curve, bounds_of(marks), is_line=True)


def _target_in(scene: Scene, element_id: str, note: Rect) -> Rect | None:
    """Return an element's symbol; for a link, its label or else the nearest point of its line."""
    item = scene.symbol_of(element_id)
    if item is None:
        return None
    if not item.is_line:
        return item.outline.bounds()
    for other in scene.items_of(item.element_id):
        if other.z == LABEL_Z:
            return other.outline.bounds().grown(_BESIDE_LABEL)
    return Rect(*point_on_line(note, item.outline), 0, 0)
