"""Branch and bound over the node counts of one product: arithmetic bounds them, few are built, fewer are assessed.

The search only narrows the field to the cheapest sound candidate and those that tie with it. Compare's own order then
decides among them, in :func:`best_of`. Where the servers of the firm's price list can carry some node counts, only
those take part, and :func:`best_unlisted` shows what that costs.
"""

from collections.abc import Callable, Iterator, Sequence
from math import inf

from msgspec import Struct

from designer.assessment.assess import Assessment
from designer.base.grouping import group_by
from designer.base.lazy import cached_property
from designer.base.memoize import passing_owners
from designer.comparison.by_architecture import contender_of
from designer.comparison.proposal.assessor import Assessor
from designer.comparison.proposal.candidates import CountCandidate, count_candidates
from designer.comparison.proposal.cost_bound import CostBound, LeastCost
from designer.comparison.proposal.start import chosen_witness, counts_of, product_of, search_start, sound_witness
from designer.comparison.ranking.order import difference_of, first_ranked, is_clearly_cheaper, is_too_far, standing
from designer.costs.listed_sizes import listed_sizes_for
from designer.model.defaults.names import ENGLISH_NAMES, DefaultNames
from designer.model.design import Design
from designer.model.pool import Copies
from designer.model.set_values import is_fixed
from designer.model.storage.product import StorageProduct
from designer.model.value_kind import ValueKind
from designer.planning.blueprint import WitnessPlace
from designer.planning.generate import generate
from designer.planning.owned_equipment import keeping_owned
from designer.planning.reshape import Shape, reshape
from designer.planning.sizing.listed import is_listed_server
from designer.planning.sizing.nodes import size_of
from designer.planning.storage_choice import storage_choice_of
from designer.planning.structure.local_vms import confined_vms

_SPARE_NODES = 4
"""What more nodes can achieve is judged on twice the fewest that a site can have, and this many more."""
_UNEQUAL_SITES_SAVING = 0.05
"""The share of the total that a smaller secondary site must save to be worth a less usual cluster."""


class SearchTerms(Struct, frozen=True):
    """The ``designs`` agree on the facts. ``step`` is called between the long parts, and may raise to cancel."""

    assessor: Assessor
    designs: Sequence[Design]
    words: DefaultNames = ENGLISH_NAMES
    witness: WitnessPlace | None = None
    step: Callable[[], None] = lambda: None
    copies: Copies | None = None


class CountSearch:
    """The candidates on one product. The project's ``present`` variants compete with them. Raises ``DesignerError``."""

    def __init__(
        self, terms: SearchTerms, product: StorageProduct, present: Sequence[Design] = (), *, prefers_list: bool = True
    ) -> None:
        self.product = product
        self._prefers_list = prefers_list
        self.terms = terms
        start = search_start(terms.designs, product, terms.words, terms.copies)
        self._start = start.evolve(listed_sizes=listed_sizes_for(start, terms.assessor.project.prices))
        self._witness = chosen_witness(terms.designs, product, terms.witness)
        self._candidates = count_candidates(self._start, product)
        self._present_designs = [design for design in present if product_of(design) == product]
        self._built: dict[tuple[int, int], Assessment] = {}
        self._rejected: set[CountCandidate] = set()

    @cached_property
    def cheapest(self) -> Assessment:
        """The cheapest candidate that more nodes would not improve, or the project's variant that stands for it."""
        return self.cheapest_below(inf) or self._stand_in(self._roomy())

    @property
    def own(self) -> list[Assessment]:
        """The architect's variants on the product. One without a network must not win by the parts that it lacks."""
        own = [variant for variant in self._present if not is_replaceable(variant.design)]
        return [variant for variant in own if _has_network(variant.design)]

    def resume(self, terms: SearchTerms) -> None:
        """Go on with the caller's own terms and designs, after a search in a process that had copies of them."""
        self.terms = terms
        originals = {design.id: design for design in terms.designs}
        self._present_designs = [originals[design.id] for design in self._present_designs]
        for variant in self._present:
            variant.design = originals[variant.design.id]

    def cheapest_below(self, limit: float) -> Assessment | None:
        """Return ``cheapest`` if its total is below the limit. No dearer candidate is assessed."""
        while candidate := self._cheapest_candidate(limit):
            self.terms.step()
            variant = with_failures(self._stand_in(self.built(candidate.counts)))
            if _is_final(variant) or standing(variant) <= standing(self._roomy()):
                return variant
            self._rejected.add(candidate)
        return None

    def tied_with(self, rivals: Sequence[Assessment]) -> list[Assessment]:
        """Return the candidates that are as sound as these rivals, and that none of them clearly undercuts."""
        # Another node count must not win merely because nobody has entered the same costs for it.
        if has_own_costs(self.cheapest.design):
            return []
        tied: list[Assessment] = []

        def can_tie(least: LeastCost) -> bool:
            return not any(least.is_clearly_above(rival.total) for rival in (*rivals, *tied))

        for candidate in self._quotable(can_tie):
            variant = self.built(candidate.counts)
            if any(is_clearly_cheaper(rival, variant) for rival in (*rivals, *tied)):
                continue
            variant = with_failures(self._stand_in(variant))
            if standing(variant) <= standing(rivals[0]):
                tied.append(variant)
        return tied

    def with_unlisted_servers(self) -> CountSearch | None:
        """Return the search over all node counts; None if this one already is that."""
        if not self._keeps_to_list:
            return None
        wider = CountSearch(self.terms, self.product, prefers_list=False)
        wider._built = self._built
        wider.least_costs = self.least_costs
        return wider

    def built(self, counts: tuple[int, int]) -> Assessment:
        if counts not in self._built:
            self.terms.step()
            witness = self._witness or sound_witness(self.terms.designs, self.product, counts)
            shape = Shape(*counts, witness, storage=self.product.id)
            design = keeping_owned(self._start, lambda planned: reshape(planned, shape, self.terms.words))
            self._built[counts] = self.terms.assessor.assess(generate(design))
        return self._built[counts]

    @cached_property
    def least_costs(self) -> dict[CountCandidate, LeastCost]:
        """What each candidate costs at least, the lowest first."""
        costs = {}
        for alike in group_by(self._candidates, single_hosts).values():
            bound = CostBound(self.built(alike[0].counts))
            for candidate in alike:
                costs[candidate] = bound.least_cost(candidate)
        return dict(sorted(costs.items(), key=lambda item: item[1].amount))

    @cached_property
    def _present(self) -> list[Assessment]:
        """A variant for which sizing found no listed server must not keep out a proposal that has one."""
        designs = self._present_designs
        if self._keeps_to_list:
            designs = [design for design in designs if has_listed_servers(design)]
        return [self.terms.assessor.assess(design) for design in designs]

    @cached_property
    def _keeps_to_list(self) -> bool:
        """Whether listed servers can carry any of the node counts. The bound may hope so in vain, so it is built."""
        if not (self._prefers_list and self._start.listed_sizes.servers):
            return False
        hopeful = (candidate for candidate in self.least_costs if candidate.is_listed and any(candidate.bought))
        return any(has_listed_servers(self.built(candidate.counts).design) for candidate in hopeful)

    def _is_in_field(self, candidate: CountCandidate) -> bool:
        return candidate.is_listed or not self._keeps_to_list

    def _cheapest_candidate(self, limit: float) -> CountCandidate | None:
        cheapest = None
        least_total = limit

        def can_undercut(least: LeastCost) -> bool:
            return least.amount < least_total

        for candidate in self._quotable(can_undercut):
            total = self.built(candidate.counts).total.amount
            if total < least_total:
                cheapest = candidate
                least_total = total
        return cheapest

    def _quotable(
        self, is_hopeful: Callable[[LeastCost], bool], *, with_unequal: bool = True
    ) -> Iterator[CountCandidate]:
        """Build and yield the candidates whose bound is still hopeful when their turn comes."""
        yielded: list[CountCandidate] = []
        for candidate, least in self.least_costs.items():
            if candidate in self._rejected or not is_hopeful(least) or not self._is_in_field(candidate):
                continue
            if candidate.needs_tiers and not with_unequal:
                continue
            if any(self._only_adds_nodes(candidate, smaller) for smaller in yielded):
                continue
            design = self.built(candidate.counts).design
            if self._keeps_to_list and not has_listed_servers(design):
                continue
            if is_quotable(candidate, design) and (not candidate.needs_tiers or self._saves_enough(candidate)):
                yielded.append(candidate)
                yield candidate

    def _saves_enough(self, unequal: CountCandidate) -> bool:
        """Whether it costs noticeably less than every candidate that would be quotable without tiers."""
        limit = self.built(unequal.counts).total.amount / (1 - _UNEQUAL_SITES_SAVING)
        usual = self._quotable(lambda least: least.amount < limit, with_unequal=False)
        return all(self.built(candidate.counts).total.amount >= limit for candidate in usual)

    def _only_adds_nodes(self, candidate: CountCandidate, smaller: CountCandidate) -> bool:
        """Whether it has more of a built candidate's very servers, and can save nothing by them."""
        added = [count - fewer for count, fewer in zip(candidate.counts, smaller.counts, strict=True)]
        if min(added) < 0 or candidate.drives != smaller.drives or single_hosts(candidate) != single_hosts(smaller):
            return False
        # A larger primary site can keep more of the VMs that need no second copy.
        if added[0] and any(other.needs_tiers for other in self._candidates):
            return False
        nodes = self.built(smaller.counts).design.nodes
        return {size_of(node) for node in nodes if not node.owned} == {candidate.size}

    def _roomy(self) -> Assessment:
        """Return the candidate that shows which targets can be met with more nodes."""
        field = list(filter(self._is_in_field, self._candidates))
        fewest = min((max(each.counts) for each in field if any(each.bought)), default=0)
        within = [each for each in field if max(each.counts) <= 2 * fewest + _SPARE_NODES]
        return self.built((within or field)[-1].counts)

    def _stand_in(self, candidate: Assessment) -> Assessment:
        """Return the project's variant that makes the candidate needless, the architect's first; else the candidate."""
        for variant in sorted(self._present, key=lambda variant: is_replaceable(variant.design)):
            if counts_of(variant.design) != counts_of(candidate.design) or not _is_worth_keeping(variant, candidate):
                continue
            if standing(variant).is_faultless or standing(variant) <= standing(candidate):
                return variant
        return candidate


def best_of(searches: Sequence[CountSearch]) -> Assessment:
    """Return what Compare would rank first of all candidates and own variants on these products."""
    known = [variant for search in searches for variant in (*search.own, search.cheapest)]
    best_standing = min(map(standing, known))
    soundest = [variant for variant in known if standing(variant) == best_standing]
    field = list(soundest)
    for search in searches:
        if standing(search.cheapest) == best_standing:
            field += search.tied_with(soundest)
    return first_ranked(list({id(variant): variant for variant in field}.values()))


def best_unlisted(searches: Sequence[CountSearch], winner: Assessment) -> Assessment | None:
    """Return the cheaper candidate that would beat the winner, had it not been left out for its unlisted servers."""
    as_sound = [search for search in searches if standing(search.cheapest) <= standing(winner)]
    widened = filter(None, (search.with_unlisted_servers() for search in as_sound))
    cheaper = [search for search in widened if search.cheapest_below(winner.total.amount)]
    if not cheaper:
        return None
    best = best_of(cheaper)
    is_cheaper = round(difference_of(best, winner).percent) < 0
    if is_cheaper and not has_listed_servers(best.design) and first_ranked([winner, best]) is best:
        return best
    return None


def is_replaceable(design: Design) -> bool:
    """Whether it is a proposal that holds nothing of the architect's."""
    return design.is_proposal and not has_own_costs(design)


def has_own_costs(design: Design) -> bool:
    return bool(design.cluster.costs.named_costs)


def with_failures(variant: Assessment) -> Assessment:
    """Draw the conclusions that the ranking will need, and let go of the verdicts on each VM from which they come."""
    with passing_owners():
        _ = variant.singles, variant.after_site_losses, standing(variant)
    return variant


def _is_worth_keeping(variant: Assessment, candidate: Assessment) -> bool:
    """Compare the cost of their parts, without the architect's own costs, which no candidate has."""
    design = variant.design
    parts_only = Assessment(_without_own_costs(design), prices=variant.prices)
    extra_cost = difference_of(parts_only, candidate).amount
    if extra_cost < 0 and not design.is_proposal and not _has_network(design):
        return False  # it saves on switches or a route that it will need
    if has_own_costs(design):
        # Even a slight saving counts, since in the ranking the candidate would win by lacking those costs.
        return extra_cost <= 0
    if design.is_proposal:
        # It must be what would be proposed today. The draft of an import has yet to get one type of server.
        is_alike = extra_cost == 0 and _choices_of(design) == _choices_of(candidate.design)
        return is_alike and generate(design) is design
    # A slight saving is a tie on other parts, which is for the ranking to decide.
    return extra_cost == 0 or is_clearly_cheaper(parts_only, candidate)


def _has_network(design: Design) -> bool:
    """Whether its switches are designed, as those of every candidate are."""
    return bool(design.switches)


def _choices_of(design: Design) -> object:
    """Return the choices in which a proposal can be out of date at the same cost."""
    storage = storage_choice_of(design)
    return design.cluster.same_servers, design.network_layout, storage.copies if storage else None


def _without_own_costs(design: Design) -> Design:
    return design.evolve(cluster=design.cluster.evolve(costs=design.cluster.costs.evolve(named_costs=())))


def single_hosts(candidate: CountCandidate) -> tuple[bool, ...]:
    """Return for each site whether it has a single host.

    A single host may have disks of its own in place of shared storage, and a lone standby runs no VMs.
    """
    return tuple(count == 1 for count in candidate.counts)


def has_listed_servers(design: Design) -> bool:
    """Whether all servers are listed, except those whose size is set or owned."""
    automatic = [
        node for node in design.nodes if not is_fixed(node, ValueKind.MEMORY) or not is_fixed(node, ValueKind.CPU)
    ]
    return all(is_listed_server(design, node) for node in automatic)


def is_quotable(candidate: CountCandidate, design: Design) -> bool:
    if candidate.needs_tiers and not confined_vms(design):
        return False
    # VMs that are to restart at their site need a second node there.
    alone = (node for node in design.nodes if len(design.nodes_in(node.site)) == 1)
    return not (design.requires_restart_on_site and any(design.vms_on(node.id) for node in alone))


def _is_final(variant: Assessment) -> bool:
    """Whether more nodes would not improve the variant.

    No nodes are bought to shorten the outages of an architecture that misses a target anyway.
    """
    is_beyond, missed = contender_of(variant.design).is_beyond_nodes, variant.missed_targets
    excused = {"rto", "availability"} if any(map(is_beyond, missed)) else set()
    is_settled = all(is_beyond(check) or check.id in excused for check in missed)
    return is_too_far(variant) or (is_settled and not variant.idle_count and not variant.errors)
