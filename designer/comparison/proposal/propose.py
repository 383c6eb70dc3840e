"""Propose variants on the project's facts, in place of the proposals that nobody has edited."""

from collections.abc import Callable, Iterable, Sequence
from copy import replace
from dataclasses import dataclass, field
from functools import partial

from msgspec import Struct

from designer.assessment.assess import Assessment
from designer.base.errors import DesignerError
from designer.base.grouping import group_by
from designer.base.job_map import JobMap
from designer.base.texts import Message, msg
from designer.comparison.by_architecture import contender_of
from designer.comparison.proposal.assessor import Assessor
from designer.comparison.proposal.considered import (
    current_options,
    lost_option,
    products_in,
    ruled_out_option,
    unlisted_option,
)
from designer.comparison.proposal.placing import as_proposal, labelled, predecessors
from designer.comparison.proposal.products import is_for_own_disks, obstacle, products_to_try, storage_of
from designer.comparison.proposal.search import CountSearch, SearchTerms, best_of, best_unlisted, is_replaceable
from designer.comparison.proposal.shortfalls import shortfall_text, too_far_text
from designer.comparison.proposal.start import agreeing_designs, counts_of, product_of, sizable_designs
from designer.comparison.ranking.order import first_ranked, is_too_far, standing, winner_with_support
from designer.costs.listed_sizes import with_listed_sizes
from designer.editing.revision.proposals import ReplaceProposals
from designer.model.defaults.names import ENGLISH_NAMES, DefaultNames
from designer.model.design import Design
from designer.model.pool import Copies
from designer.model.project import Project
from designer.model.project_data.considered import ConsideredOption, Rejection
from designer.model.storage.product import StorageProduct
from designer.planning.blueprint import WitnessPlace
from designer.planning.storage_plans import CAMPUS_PRODUCT, STRETCH_PRODUCT

_Chosen = dict[StorageProduct, Assessment]


@dataclass(frozen=True, slots=True)
class ProposedVariant:
    """What became of one product. ``design`` is None unless it is proposed; if it is not new, the project has it.

    ``reason`` says why it cannot meet the requirements. A new design takes the place of the ``replaced`` proposal, and
    the ``outdated`` ones go without a successor. ``considered`` is its row of "Also considered". The one that ranks
    first has a row for the cheaper variant on ``unlisted`` servers, if there is any.
    """

    product: StorageProduct
    design: Design | None
    reason: Message | None = None
    is_new: bool = False
    replaced: Design | None = None
    outdated: tuple[Design, ...] = ()
    considered: ConsideredOption | None = None
    unlisted: ConsideredOption | None = None
    assessment: Assessment | None = field(default=None, compare=False, repr=False)
    """What the search concluded about the design, before it got its id, names and layout."""


class ProposalScope(Struct, frozen=True):
    """What is to be proposed: one variant for each of the ``products``, or else the best of all accepted storage.

    Where the variants differ, the facts are those of the one ``shown``. A ``witness`` replaces the usual one, and
    ``copies`` the advised ones of a pool.
    """

    shown: str = ""
    products: Sequence[StorageProduct] = ()
    witness: WitnessPlace | None = None
    copies: Copies | None = None


class _Refusal(Struct, frozen=True):
    """Why a product is left out whatever it costs."""

    rejection: Rejection
    text: Message | None = None


class ProductSearches(Struct, frozen=True):
    """Each product's search, or why it has none. The ``designs`` are those of the project that can be sized."""

    scope: ProposalScope
    designs: Sequence[Design]
    terms: SearchTerms
    results: dict[StorageProduct, CountSearch | _Refusal]


_USUAL_SCOPE = ProposalScope()
MANY_VMS = 400
"""With fewer, starting a process for the searches costs too much beside what it saves."""


def propose(
    project: Project,
    scope: ProposalScope = _USUAL_SCOPE,
    *,
    words: DefaultNames = ENGLISH_NAMES,
    progress: Callable[[float], None] = lambda _: None,
    today: str = "",
    map_jobs: JobMap = map,
) -> tuple[ProposedVariant, ...]:
    """Return the proposed products, and then the others that were tried. Named products keep their order.

    Waivers that ended before ``today`` do not count. Raises ``DesignerError`` without VMs, or if no storage can work.
    With many VMs, the searches of the products go to ``map_jobs``.
    """
    searched = search_products(project, scope, words=words, progress=progress, today=today, map_jobs=map_jobs)
    proposal = choose_proposals(searched)
    progress(1.0)
    return proposal


def search_products(  # noqa: PLR0913 - the options are keywords
    project: Project,
    scope: ProposalScope,
    *,
    words: DefaultNames,
    progress: Callable[[float], None],
    today: str,
    map_jobs: JobMap,
    on_searched: Callable[[CountSearch], None] = lambda _: None,
) -> ProductSearches:
    """Find each product's cheapest sound candidate. This is the first half of :func:`propose`.

    ``on_searched`` gets each product's search once, as soon as this process has its result.
    """
    project = _with_presented_adopted(with_listed_sizes(project))
    designs = sizable_designs(project, scope.shown)
    if not designs:
        raise DesignerError("proposal-empty", msg("Add or import VMs first; the variants are sized for them."))
    products = scope.products or _usual_products(project, designs)

    meter = _Meter(progress, on_searched, len(products) + 1)
    terms = SearchTerms(
        Assessor(project, today), agreeing_designs(designs), words, scope.witness, meter.step, scope.copies
    )
    if len(designs[0].vms) < MANY_VMS:
        map_jobs = map
    results = _search_each(products, terms, designs[0], meter, are_named=bool(scope.products), map_jobs=map_jobs)
    return ProductSearches(scope, designs, terms, results)


def choose_proposals(searched: ProductSearches) -> tuple[ProposedVariant, ...]:
    """Choose among the products, and give the reasons. This is the second half of :func:`propose`."""
    scope = searched.scope
    results = searched.results
    project = searched.terms.assessor.project
    searches = [result for result in results.values() if isinstance(result, CountSearch)]

    # 1. Let Compare's order choose, and fit the result into the project.
    earlier = [design for design in searched.designs if is_replaceable(design)]
    if scope.products:
        chosen = {search.product: best_of([search]) for search in searches}
        earlier = [design for design in earlier if product_of(design) in scope.products]
    else:
        chosen = _shortlist(searches)
    proposal = _placed(chosen, earlier, searched.terms)

    # 2. Say why the others are not proposed.
    for product, result in results.items():
        if product not in chosen:
            proposal[product] = _not_proposed(project, product, result, chosen=chosen, proposal=proposal)

    # 3. Say what it costs to keep to the firm's price list.
    if chosen and project.prices.product_list is not None:
        winner = first_ranked(list(chosen.values()))
        product = _product(winner)
        proposal[product] = _with_unlisted_option(project, proposal[product], winner, searches)
    return tuple(proposal[product] for product in scope.products or proposal)


def proposal_command(proposal: Iterable[ProposedVariant]) -> ReplaceProposals:
    """Return the one edit that adds, replaces and removes the proposals, and records what else was considered."""
    added: list[Design] = []
    successors: dict[str, Design | None] = {}
    considered: list[ConsideredOption] = []
    for proposed in proposal:
        successors |= dict.fromkeys(design.id for design in proposed.outdated)
        considered += filter(None, (proposed.unlisted, proposed.considered))
        if proposed.design is None or not proposed.is_new:
            continue
        if proposed.replaced is None:
            added.append(proposed.design)
        else:
            successors[proposed.replaced.id] = proposed.design
    return ReplaceProposals(tuple(added), tuple(successors.items()), tuple(considered))


class _Meter:
    """Reports the progress of equal parts. Their steps are not known, so each covers a fifth of what is left.

    It also reports each search that has ended.
    """

    def __init__(
        self, progress: Callable[[float], None], on_searched: Callable[[CountSearch], None], part_count: int
    ) -> None:
        self._progress = progress
        self._on_searched = on_searched
        self._ended: set[StorageProduct] = set()
        self._part_count = part_count
        self._left = 1.0

    def __reduce__(self) -> tuple[object, ...]:
        """A copy in another process reports to nobody."""
        return _Meter, (_ignore, _ignore, self._part_count)

    def step(self) -> None:
        self._progress((len(self._ended) + 1 - self._left) / self._part_count)
        self._left *= 0.8

    def end_part(self, product: StorageProduct, result: CountSearch | _Refusal) -> None:
        """Count the product as done, unless it already is."""
        if product in self._ended:
            return
        self._ended.add(product)
        self._left = 1.0
        if isinstance(result, CountSearch):
            self._on_searched(result)


def _ignore(_report: object) -> None:
    pass


def _with_presented_adopted(project: Project) -> Project:
    """A proposal that is recommended or was issued is the architect's own, and stays."""
    for design in map(project.design, project.presented_ids):
        if design.is_proposal:
            project = project.with_design(design.evolve(is_proposal=False))
    return project


def _usual_products(project: Project, designs: Sequence[Design]) -> list[StorageProduct]:
    """What lost on the same facts and prices is tried again, so that proposing twice gives the same table."""
    present = [*filter(None, map(product_of, designs)), *products_in(current_options(project))]
    return products_to_try(designs[0], present, products_in(project.also_considered))


def _search_each(
    products: Sequence[StorageProduct],
    terms: SearchTerms,
    design: Design,
    meter: _Meter,
    *,
    are_named: bool,
    map_jobs: JobMap,
) -> dict[StorageProduct, CountSearch | _Refusal]:
    """A product that the architect has named is searched even if the facts of the ``design`` speak against it."""
    found: dict[StorageProduct, CountSearch | _Refusal] = {}
    for product in products:
        if not are_named and (rejection := obstacle(product, design)):
            found[product] = _Refusal(rejection)
            meter.end_part(product, found[product])
    possible = [product for product in products if product not in found]
    searches = map_jobs(partial(_search_part, terms, meter), possible)
    for product, result in zip(possible, searches, strict=True):
        if isinstance(result, CountSearch):
            result.resume(terms)
        found[product] = result
        meter.end_part(product, result)  # another process could not report it

    results = {product: found[product] for product in products}
    if not are_named and _campus_suffices(results):
        results[STRETCH_PRODUCT] = _Refusal(Rejection.CAMPUS_IS_SIMPLER)
    return results


def _search_part(terms: SearchTerms, meter: _Meter, product: StorageProduct) -> CountSearch | _Refusal:
    result = _searched(terms, product)
    meter.end_part(product, result)
    return result


def _searched(terms: SearchTerms, product: StorageProduct) -> CountSearch | _Refusal:
    present = terms.designs
    if is_for_own_disks(product, present[0]):
        present = [design for design in present if max(counts_of(design)) == 1]
    try:
        search = CountSearch(terms, product, present)
        cheapest = search.cheapest
    except DesignerError as error:
        return _Refusal(Rejection.CANNOT_BE_BUILT, error.message)
    if is_too_far(cheapest):
        return _Refusal(Rejection.TOO_FAR, too_far_text(cheapest.design, product))
    return search


def _campus_suffices(results: dict[StorageProduct, CountSearch | _Refusal]) -> bool:
    """In one location, one pool is simpler than two with replication. So S2D stretch must be sounder, not cheaper."""
    campus = results.get(CAMPUS_PRODUCT)
    stretch = results.get(STRETCH_PRODUCT)
    if not isinstance(campus, CountSearch) or not isinstance(stretch, CountSearch):
        return False
    return standing(campus.cheapest) <= standing(stretch.cheapest)


def _shortlist(searches: Sequence[CountSearch]) -> _Chosen:
    """Choose the best of each architecture and, for the one that wins, the best with the other kind of storage.

    If S2D stretch would win with the server vendor's support, it is that alternative, so that Compare can ask.
    """
    if not searches:
        message = msg("No accepted storage can be built on this Windows version; accept arrays, or choose a later one.")
        raise DesignerError("proposal-storage", message)
    architectures = list(group_by(searches, lambda search: contender_of(search.product)).values())
    leaders = [best_of(peers) for peers in architectures]
    unsupported = [best_of([search]) for search in searches if search.cheapest.awaits_support]
    hopeful = winner_with_support([*leaders, *unsupported])
    winner = first_ranked(leaders)

    chosen = {}
    for peers, leader in zip(architectures, leaders, strict=True):
        product = _product(leader)
        chosen[product] = leader
        others = [search for search in peers if storage_of(search.product) is not storage_of(product)]
        if hopeful is not None:
            if any(search.product == _product(hopeful) for search in peers):
                chosen.setdefault(_product(hopeful), hopeful)
        elif leader is winner and others:
            alternative = best_of(others)
            # An alternative may cost more or miss a target, but it must be one that can be built.
            if len(alternative.errors) <= len(winner.errors):
                chosen[_product(alternative)] = alternative
    return chosen


def _product(variant: Assessment) -> StorageProduct:
    product = product_of(variant.design)
    assert product is not None
    return product


def _placed(chosen: _Chosen, earlier: Sequence[Design], terms: SearchTerms) -> dict[StorageProduct, ProposedVariant]:
    """Put the new designs in the places of the ``earlier`` proposals that were not chosen again."""
    present = terms.assessor.project.designs
    kept = [variant.design for variant in chosen.values() if any(variant.design is design for design in present)]
    new = [variant.design for variant in chosen.values() if variant.design not in kept]
    outdated = [design for design in earlier if design not in kept]
    places = predecessors(new, outdated)

    marked: list[Design] = []
    for design, old in zip(new, places, strict=True):
        taken_ids = {other.id for other in (*present, *marked)}
        marked.append(as_proposal(design, old, terms.designs, taken_ids))
    staying = [design for design in present if design not in outdated]
    named = labelled(marked, staying, terms.words)
    successions = zip(named, places, strict=True)

    # The first result also removes the proposals without a successor. If nothing works they stay, with their facts.
    leftovers = tuple(design for design in outdated if design not in places)
    proposal = {}
    for product, variant in chosen.items():
        is_new = variant.design not in kept
        design, old = next(successions) if is_new else (variant.design, None)
        reason = shortfall_text(variant, design.label)
        proposal[product] = ProposedVariant(product, design, reason, is_new, old, leftovers, assessment=variant)
        leftovers = ()
    return proposal


def _not_proposed(
    project: Project,
    product: StorageProduct,
    result: CountSearch | _Refusal,
    *,
    chosen: _Chosen,
    proposal: dict[StorageProduct, ProposedVariant],
) -> ProposedVariant:
    """Set the product against the best of its architecture. One that cannot work may have no such peer."""
    peers = [other for other in chosen if contender_of(other) is contender_of(product)]
    rivals = [design for other in peers or chosen if (design := proposal[other].design)]
    if isinstance(result, CountSearch):
        option = lost_option(project, product, result.cheapest, chosen[peers[0]], rival=rivals[0])
        return ProposedVariant(product, None, considered=option)
    refused = ProposedVariant(product, None, result.text)
    if not rivals:
        return refused
    return replace(refused, considered=ruled_out_option(project, product, result.rejection, rivals[0]))


def _with_unlisted_option(
    project: Project, proposed: ProposedVariant, winner: Assessment, searches: Sequence[CountSearch]
) -> ProposedVariant:
    """Add the variant that would be cheaper than the winner on servers that the price list lacks."""
    if proposed.design is None:
        return proposed
    cheaper = best_unlisted(searches, winner)
    if cheaper is None:
        return proposed
    option = unlisted_option(project, _product(cheaper), cheaper, winner, rival=proposed.design)
    return replace(proposed, unlisted=option)
