"""Replace parts of a design, together with what refers to the elements that go."""

from designer.model.design import Design
from designer.model.layout import Layout
from designer.model.note import remaining_notes, remaining_waivers


def with_parts(design: Design, **parts: object) -> Design:
    """Replace these parts; notes, waivers and the layout forget the elements that go."""
    changed = design.evolve(**parts, notes=(), layout=Layout())
    present = changed.by_id.keys() | {note.id for note in design.notes}
    notes = remaining_notes(design.notes, present)
    layout = design.layout.without(frozenset(design.by_id.keys() - present))
    return changed.evolve(notes=notes, waivers=remaining_waivers(design.waivers, present), layout=layout)
