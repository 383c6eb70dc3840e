"""Node counts never change by themselves, so Compare and ``update`` say where another has become clearly cheaper."""

from collections.abc import Callable

from designer.assessment.assess import Assessment
from designer.assessment.shortages import PART_BY_TARGET
from designer.base.errors import DesignerError
from designer.base.grouping import group_by
from designer.base.texts import Message, msg
from designer.comparison.proposal.assessor import Assessor
from designer.comparison.proposal.candidates import count_candidates
from designer.comparison.proposal.cost_bound import CostBound
from designer.comparison.proposal.products import is_accepted, obstacle
from designer.comparison.proposal.search import CountSearch, SearchTerms, best_of
from designer.comparison.proposal.start import agreeing_designs, counts_of, product_of, sizable_designs
from designer.comparison.ranking.order import difference_of, first_ranked, is_clearly_cheaper, is_too_far, standing
from designer.editing.quick_fixes.capacity import SizedPart
from designer.model.defaults.names import ENGLISH_NAMES, DefaultNames
from designer.model.design import Design
from designer.model.project import Project
from designer.model.set_values import with_automatic
from designer.model.storage.product import StorageProduct
from designer.model.value_kind import ValueKind
from designer.planning.extent import node_counts
from designer.planning.labels import label_beside
from designer.planning.reshape import Shape, witness_place
from designer.planning.variants import variant_of


def cheaper_counts(project: Project, words: DefaultNames = ENGLISH_NAMES, today: str = "") -> dict[str, Message]:
    """Return a sentence for the best variant of each product that other node counts undercut, by the variant's id."""
    assessor = Assessor(project, today)
    hints = {}
    for on_product in group_by(sizable_designs(assessor.project, shown=""), product_of).values():
        variant = first_ranked([assessor.assess(design) for design in agreeing_designs(on_product)])
        if cheaper := cheaper_count(assessor, variant, variant, words):
            hints[variant.design.id] = msg(
                "Another variant is now cheaper: {label} would cost {difference}.",
                label=label_beside(cheaper.design, (variant.design,), words),
                difference=difference_of(cheaper, variant).text,
            )
    return hints


def cheaper_count(
    assessor: Assessor,
    variant: Assessment,
    rival: Assessment,
    words: DefaultNames,
    *,
    step: Callable[[], None] = lambda: None,
) -> Assessment | None:
    """Where other node counts undercut the rival, return the proposal on the variant's product.

    Node counts that the assessor's upgraded project already has on that product are no news. ``step`` is called between
    the long parts.
    """
    designs = agreeing_designs(sizable_designs(assessor.project, variant.design.id))
    product = product_of(variant.design)
    if product is None or not is_accepted(product, variant.design) or obstacle(product, variant.design):
        return None
    present = {counts_of(design) for design in designs if product_of(design) == product}
    try:
        if not all(node_counts(variant.design)) or present.issuperset(_hopeful_counts(variant, product, rival)):
            return None
        terms = SearchTerms(assessor, designs, words, step=step)
        search = CountSearch(terms, product)
        # A proposal also lacks the variant's set sizes and own costs. That saving is not due to the node count.
        on_same_nodes = search.built(counts_of(variant.design))
        other_saving = max(variant.total.amount - on_same_nodes.total.amount, 0)
        if on_same_nodes.total.currency != rival.total.currency:
            return None
        # A variant that is too small may need more nodes, and so a higher total than its own.
        must_save = not is_too_small(variant) or variant is rival
        limit = rival.total.amount - other_saving
        cheapest = search.cheapest_below(min(limit, on_same_nodes.total.amount) if must_save else limit)
        if cheapest is None or counts_of(cheapest.design) in present:
            return None
        if must_save and not is_clearly_cheaper(cheapest, on_same_nodes):
            return None
        best = best_of([search])
        if other_saving:
            best = assessor.assess(_with_counts_of(best.design, designs[0], words))
    except DesignerError:  # an unfinished design has no proposal
        return None
    is_new = counts_of(best.design) not in present
    is_sound = standing(best) <= standing(rival) and not is_too_far(best)
    return best if is_new and is_sound and is_clearly_cheaper(best, rival) else None


def is_too_small(variant: Assessment) -> bool:
    """Whether it misses targets, and only those that more memory or more cores would meet."""
    missed_parts = {PART_BY_TARGET.get(check.id) for check in variant.missed_targets}
    return bool(missed_parts) and missed_parts <= {SizedPart.MEMORY, SizedPart.CPU}


def _with_counts_of(proposal: Design, design: Design, words: DefaultNames) -> Design:
    """Keep the design's arrays, switches and own costs, so that what is saved comes from the nodes."""
    released = with_automatic(design, (ValueKind.MEMORY, ValueKind.CPU, ValueKind.DRIVES, ValueKind.NODE))
    reshaped = variant_of(released, Shape(*counts_of(proposal), witness_place(proposal)), words=words)
    return reshaped.evolve(cluster=reshaped.cluster.evolve(costs=design.cluster.costs))


def _hopeful_counts(variant: Assessment, product: StorageProduct, rival: Assessment) -> list[tuple[int, int]]:
    """Return the node counts that could undercut the rival. No design is built."""
    bound = CostBound(variant)
    candidates = count_candidates(variant.design, product)
    return [candidate.counts for candidate in candidates if bound.rough_amount(candidate) < rival.total.amount]
