"""An import whose variants are proposed."""

from collections.abc import Callable, Mapping, Sequence
from copy import replace

from designer.base.job_map import JobMap
from designer.comparison.improvements.proposed import proposal_advice
from designer.comparison.proposal.propose import ProposalScope, ProposedVariant, proposal_command, propose
from designer.comparison.proposal.start import counts_of
from designer.comparison.ranking.order import first_ranked
from designer.editing.revision.following import sized_from_price_list
from designer.importing.draft import Draft, ImportOptions, Reading
from designer.importing.target_options import Target
from designer.model.design import Design
from designer.model.prices import NO_PRICES, PriceList
from designer.model.project import Project
from designer.model.storage.product import StorageProduct
from designer.planning.auto_layout import arrange
from designer.planning.reshape import witness_place
from designer.planning.storage_choice import Variant


def proposed_draft(
    reading: Reading,
    options: ImportOptions,
    progress: Callable[[float], None] = lambda _: None,
    prices: PriceList = NO_PRICES,
    *,
    map_jobs: JobMap = map,
    with_advice: bool = False,
) -> Draft:
    """Draft the import, and search the node counts of the target's ``products``. Raises ``DesignerError``.

    With nodes of a given size there is nothing to search: the fewest are the least costly. The improvements of
    the best proposal take time, and are sought only ``with_advice``.
    """
    draft, target = reading.drafted(options), options.target
    if target is None:
        return draft
    if not target.products or target.node_size or target.node_memory_mib:
        if prices.product_list is None:
            return draft
        sized = sized_from_price_list(Project(designs=draft.designs, prices=prices))
        return reading.drafted(replace(options, built=sized.designs))
    # The drafts are nobody's work, so they count as earlier proposals.
    drafts = tuple(design.evolve(is_proposal=True) for design in draft.designs)
    project = Project(designs=drafts, prices=prices)
    products = () if target.tries_storage else target.products
    scope = ProposalScope(products=products, witness=target.witness, copies=target.copies)
    proposal = propose(project, scope, words=options.wording, progress=progress, map_jobs=map_jobs)
    # A named product that cannot work keeps its draft.
    designs = {} if target.tries_storage else dict(zip(target.products, drafts, strict=True))
    designs |= {proposed.product: proposed.design for proposed in proposal if proposed.design}

    # Drafting these node counts gives the ids, the labels and the texts of any other import.
    draft = reading.drafted(replace(options, target=_settled(target, designs), built=tuple(designs.values())))
    named = {}
    for design, drafted in zip(designs.values(), draft.designs, strict=True):
        named[design.id] = design.evolve(id=drafted.id, label=drafted.label, layout=arrange(design))
    first, *others = named.values()
    shortfalls = tuple(proposed.reason for proposed in proposal if proposed.reason)
    lost = proposal_command(proposal).also_considered
    if not target.tries_storage:  # each named product has its variant
        lost = tuple(proposed.unlisted for proposed in proposal if proposed.unlisted)
    considered = tuple(option.evolve(rival=named[option.rival].id) for option in lost)
    draft = replace(draft, design=first, others=tuple(others), shortfalls=shortfalls, also_considered=considered)
    if with_advice:
        renamed = [replace(proposed, design=named[proposed.design.id]) for proposed in proposal if proposed.design]
        drafted_project = Project(designs=draft.designs, prices=prices)
        draft = replace(draft, advice=proposal_advice(drafted_project, renamed, options.wording))
    return _with_best_first(draft, proposal, named)


def _with_best_first(draft: Draft, proposal: Sequence[ProposedVariant], named: Mapping[str, Design]) -> Draft:
    """Move the proposal that ranks first to the front. ``named`` has the draft's designs by their proposed ids."""
    variants = [proposed.assessment for proposed in proposal if proposed.assessment is not None]
    if not variants:
        return draft
    winner = first_ranked(variants)
    best = next(named[proposed.design.id] for proposed in proposal if proposed.design and proposed.assessment is winner)
    pairs = sorted(zip(draft.designs, draft.sizes, strict=True), key=lambda pair: pair[0] is not best)
    first, *others = (design for design, _ in pairs)
    return replace(draft, design=first, others=tuple(others), sizes=tuple(sized for _, sized in pairs))


def _settled(target: Target, designs: Mapping[StorageProduct, Design]) -> Target:
    """Return the target of exactly these designs. Its options may not suit a product that the search has brought."""
    nodes = []
    others = list(target.others)
    for product, design in designs.items():
        nodes.append(Variant(*counts_of(design), product))
        if product not in target.products:
            others.append(replace(target, storage=product, san=design.san, witness=witness_place(design), copies=None))
    return replace(target, nodes=tuple(nodes), others=tuple(others), products=())
