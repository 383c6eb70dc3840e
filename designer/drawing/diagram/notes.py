"""The architect's notes, and the leader lines of those that point at something."""

from collections.abc import Iterator
from dataclasses import replace

from designer.drawing.diagram.placement import Placing
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.graphics.marks import bounds_of
from designer.drawing.graphics.scene import LINE_Z, SceneItem, placed
from designer.drawing.symbols.note import leader, note_card
from designer.model.design import Design
from designer.model.note import Note
from designer.model.workload import VirtualMachine


def note_items(design: Design, placing: Placing, lettering: Lettering) -> Iterator[SceneItem]:
    for note in design.notes:
        rect = placing.cards[note.id]
        marks = note_card(note.text, rect.width, rect.height, lettering, colour=note.colour)
        yield from _leader(note, design, placing)
        first = next(iter(note.text.strip().splitlines()), "")
        item = placed(note.id, marks, rect, 6, hint=note.text or None, title=first)
        yield replace(item, bounds=item.bounds.united(bounds_of(item.marks)))


def _leader(note: Note, design: Design, placing: Placing) -> Iterator[SceneItem]:
    """Yield the leader line from a note to its target; for a VM, to its node."""
    element = design.find(note.about or "")
    target = element.node if isinstance(element, VirtualMachine) else note.about
    rect = placing.rect(target or "")
    if rect is not None:
        marks, curve = leader(placing.cards[note.id], rect, note.colour)
        yield SceneItem(f"{note.id}:leader", note.id, LINE_Z, marks, curve, bounds_of(marks), is_line=True)
