"""An import whose variants are proposed."""

from collections.abc import Callable
from dataclasses import replace

from designer.comparison.proposal.propose import propose
from designer.inventory.draft import Draft, ImportOptions, Reading
from designer.model.project import Project
from designer.planning.reshape import shape_of
from designer.planning.storage_choice import Variant


def proposed_draft(
    reading: Reading, options: ImportOptions, progress: Callable[[float], None] = lambda _: None
) -> Draft:
    """Draft the import, and search the node counts of the target's ``products``. Raises ``DesignerError``.

    With nodes of a given size there is nothing to search: the fewest are the least costly.
    """
    draft, target = reading.drafted(options), options.target
    if target is None or not target.products or target.node_size or target.node_memory_mib:
        return draft
    project, words = Project(designs=draft.designs), options.wording
    proposal = propose(project, products=target.products, witness=target.witness, words=words, progress=progress)
    designs = [it.design or drafted for it, drafted in zip(proposal, draft.designs, strict=True)]
    shapes = zip(map(shape_of, designs), target.products, strict=True)
    nodes = tuple(Variant(shape.primary, shape.secondary, product) for shape, product in shapes)
    draft = reading.drafted(replace(options, target=replace(target, nodes=nodes, products=())))
    first, *others = (
        it.evolve(id=named.id, label=named.label) for it, named in zip(designs, draft.designs, strict=True)
    )
    return replace(
        draft, design=first, others=tuple(others), shortfalls=tuple(it.reason for it in proposal if it.reason)
    )
