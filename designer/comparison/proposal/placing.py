"""Fit chosen designs into a project: which earlier proposal each replaces, and its id, label and layout."""

from collections.abc import Collection, Sequence

from designer.comparison.by_architecture import contender_of
from designer.comparison.proposal.start import counts_of, product_of
from designer.editing.requirements.inheritance import as_new_variant
from designer.editing.support.naming import free_id
from designer.editing.support.variant_labels import free_label
from designer.model.defaults.names import DefaultNames
from designer.model.design import Design
from designer.model.note import remaining_notes
from designer.model.project import Project
from designer.planning.carried_layout import carried_layout
from designer.planning.extent import node_counts
from designer.planning.labels import label_beside


def predecessors(new: Sequence[Design], outdated: Sequence[Design]) -> list[Design | None]:
    """Give each new design the place of an outdated one: on its product if possible, or else of its architecture."""
    places: list[Design | None] = [None] * len(new)
    free = list(outdated)
    for trait in (_shape, product_of, contender_of):
        for position, design in enumerate(new):
            alike = [old for old in free if trait(old) == trait(design)]
            if alike and places[position] is None:
                places[position] = alike[0]
                free.remove(alike[0])
    return places


def as_proposal(design: Design, old: Design | None, sources: Sequence[Design], taken_ids: Collection[str]) -> Design:
    """Mark and arrange a new design. One that is merely the ``old`` one sized anew keeps its id and diagram."""
    product = product_of(design)
    wanted_id = f"{design.id}-{product.id}" if product and design.id in taken_ids else design.id
    design = as_new_variant(design.evolve(id=free_id(wanted_id, set(taken_ids)), is_proposal=True), sources)
    if old is not None and _shape(old) == _shape(design):
        design = _with_notes_of(old, design)
        layout = old.layout if old.by_id.keys() == design.by_id.keys() else carried_layout(old, design)
        return design.evolve(id=old.id, layout=layout)
    # It is arranged like the architect's own drawing, preferably one that has both sites.
    drawn = max(sources, key=lambda source: (not source.is_proposal, len(node_counts(source))))
    design = _with_notes_of(drawn, design)
    return design.evolve(layout=carried_layout(drawn, design))


def labelled(new: Sequence[Design], staying: Sequence[Design], words: DefaultNames) -> list[Design]:
    """Tell the new designs apart from each other, and from those that stay, which have the first claim to a name."""
    everyone = (*staying, *new)
    named = list(staying)
    for design in new:
        label = label_beside(design, everyone, words)
        named.append(design.evolve(label=free_label(Project(designs=tuple(named)), label)))
    return named[len(staying) :]


def _with_notes_of(source: Design, design: Design) -> Design:
    return design.evolve(notes=remaining_notes(source.notes, design.by_id)) if source.notes else design


def _shape(design: Design) -> object:
    return product_of(design), counts_of(design)
