"""Find the variants near the best proposal that the architect may still prefer (docs/model/proposals.md#neighbours).

Propose offers the least costly variant that keeps to its rules. That hides a cheaper one which breaks a rule, such as
2+2 on unequal servers beside 3+3, and a slightly dearer one that fares noticeably better.

Other node counts are built from the best proposal as Add variants builds them, so the architect gets the same figures.
Building is slow, so an estimate from the cost bound puts the counts in order, and only the first few are tried.
"""

from collections.abc import Iterable, Iterator, Sequence
from copy import replace
from enum import Enum, auto

from msgspec import Struct

from designer.assessment.assess import Assessment
from designer.assessment.effects import FailureKind
from designer.assessment.memory_left import Fit
from designer.assessment.recovery import Means
from designer.base.errors import DesignerError
from designer.base.grouping import group_by
from designer.base.texts import Message
from designer.comparison.by_architecture import contender_of
from designer.comparison.proposal.candidates import CountCandidate, candidates_of_any_size
from designer.comparison.proposal.cost_bound import CostBound
from designer.comparison.proposal.search import (
    UNEQUAL_SITES_SAVING,
    CountSearch,
    SearchTerms,
    has_listed_servers,
    has_own_costs,
    is_quotable,
    is_replaceable,
    single_hosts,
    with_failures,
)
from designer.comparison.proposal.start import counts_of, product_of
from designer.comparison.ranking.measures import (
    NOTICEABLE_VM_PERCENT,
    OUTCOME_TIMES,
    OUTCOMES_IN_KIND,
    Measure,
    OverviewTopic,
    memory_fit,
)
from designer.comparison.ranking.order import better_outcomes, difference_of, first_lead, is_ruled_out, standing
from designer.comparison.ranking.steps import array_gain
from designer.costs.difference import CostDifference
from designer.model.design import Design
from designer.planning.arithmetic.hardware import NodeSize
from designer.planning.labels import product_label_of
from designer.planning.reshape import Shape, witness_after
from designer.planning.sizing.nodes import size_of
from designer.planning.variants import variant_of

_MOST_EXTRA_SHARE = 0.1
"""A better outcome is worth naming if it adds less than this share to the total."""
_LEAST_SAVING_SHARE = 0.01
_MOST_TRIES = 3
"""Of node counts that are alike, only so many are built."""


class Excluding(Enum):
    """The rule of Propose that keeps a cheaper variant out."""

    SAME_SERVERS = auto()
    LARGEST_SIZE = auto()
    EQUAL_SITES = auto()


class Neighbour(Struct, frozen=True):
    """A variant that meets the same targets as the best proposal, and differs from it in cost.

    A cheaper one is ``excluded_by`` a rule, and a dearer one has a ``gain``. The ``drawback`` is the most important
    outcome in which the best proposal is ahead. Both are clauses without a subject.
    """

    design: Design
    label: str
    difference: CostDifference
    excluded_by: Excluding | None = None
    gain: Message | None = None
    drawback: Message | None = None


def neighbours_of(best: Assessment, lost: Iterable[Assessment], search: CountSearch) -> tuple[Neighbour, ...]:
    """Return the cheapest excluded node count, a larger one that fares better, and storage that does.

    ``search`` is that of the best proposal's product, and ``lost`` are the variants on products that are not proposed.
    """
    # No other variant has the costs that the architect entered for this one, so the totals would not compare.
    if has_own_costs(best.design) or is_ruled_out(best):
        return ()
    counts = _OtherCounts(best, search)
    found = (counts.cheapest_excluded(), counts.larger_and_better(), *_better_storage(best, lost, search.terms))
    return tuple(filter(None, found))


def bought_sizes(design: Design) -> list[NodeSize]:
    """Return the different sizes of the servers that are bought, in the order of the nodes."""
    return list(dict.fromkeys(size_of(node) for node in design.nodes if not node.owned))


class _OtherCounts:
    """Tries other node counts on the product of the best proposal."""

    def __init__(self, best: Assessment, search: CountSearch) -> None:
        self._best = best
        self._counts = counts_of(best.design)
        self._search = search
        self._terms = search.terms
        self._bound = CostBound(best)
        self._allowed = {candidate.counts: candidate for candidate in search.least_costs}
        self._above_bound = best.total.amount - self._bound.base_amount

    def cheapest_excluded(self) -> Neighbour | None:
        """Return the cheapest sound variant that only a rule of Propose keeps out."""
        near = candidates_of_any_size(self._best.design, self._search.product, self._is_near)
        limit = self._best.total.amount * (1 - _LEAST_SAVING_SHARE)
        cheapest = None
        # The estimate is far too low where a site has a single host, so those counts come last, and by themselves.
        groups = group_by(near, single_hosts)
        for hosts in sorted(groups, key=sum):
            for candidate in self._lowest_estimates(groups[hosts]):
                if self._estimate(candidate) >= limit:
                    break
                variant = self._built(candidate, same_servers=False)
                if variant is None or variant.total.amount >= limit:
                    continue
                rule = self._excluding_rule(candidate, variant)
                if rule is not None and self._is_sound(variant):
                    cheapest = variant, rule
                    limit = variant.total.amount
        if cheapest is None:
            return None
        variant, rule = cheapest
        return replace(_neighbour(variant, self._best, self._terms), excluded_by=rule)

    def larger_and_better(self) -> Neighbour | None:
        """Return a larger variant with a better kind of outcome, or else one that recovers noticeably sooner."""
        larger = list(filter(self._is_larger, self._allowed.values()))
        if better_in_kind := self._first_ahead(larger, _improvable_outcomes(self._best)):
            return better_in_kind
        # A time must fall by a quarter to be noticed, which takes a third more nodes.
        much_larger = [candidate for candidate in larger if 3 * sum(candidate.counts) >= 4 * sum(self._counts)]
        return self._first_ahead(self._lowest_estimates(much_larger)[:1], OUTCOME_TIMES)

    def _first_ahead(self, candidates: Iterable[CountCandidate], measures: Sequence[Measure]) -> Neighbour | None:
        """Return the first sound variant that costs a little more, and is ahead by one of the measures."""
        if not measures:
            return None
        for candidate in self._lowest_estimates(candidates):
            if self._estimate(candidate) >= self._best.total.amount * (1 + _MOST_EXTRA_SHARE):
                break
            variant = self._built(candidate, same_servers=self._best.design.cluster.same_servers)
            if variant is None or not _costs_a_little_more(variant, self._best):
                continue
            lead = next((measure for measure in measures if measure.is_ahead(variant, self._best)), None)
            if lead is not None and self._is_sound(variant):
                return replace(_neighbour(variant, self._best, self._terms), gain=lead.advantage(variant, self._best))
        return None

    def _lowest_estimates(self, candidates: Iterable[CountCandidate]) -> list[CountCandidate]:
        return sorted(candidates, key=self._estimate)[:_MOST_TRIES]

    def _estimate(self, candidate: CountCandidate) -> float:
        """Return the candidate's bound, raised by as much as the best proposal costs above its own."""
        return self._bound.least_cost(candidate).amount + self._above_bound

    def _is_near(self, counts: tuple[int, int]) -> bool:
        """Whether each site's count differs from the best proposal's by at most two nodes, or by a third."""
        pairs = zip(counts, self._counts, strict=True)
        return all(abs(count - own) <= max(2, own // 3) for count, own in pairs)

    def _is_larger(self, candidate: CountCandidate) -> bool:
        """Whether no site has fewer nodes, and the smaller site, which fares worst, has more."""
        has_no_fewer = all(count >= own for count, own in zip(candidate.counts, self._counts, strict=True))
        return has_no_fewer and min(filter(None, candidate.counts)) > min(filter(None, self._counts))

    def _built(self, candidate: CountCandidate, *, same_servers: bool) -> Assessment | None:
        """Return None for a variant that cannot be quoted, or that the architect has already."""
        original = self._best.design
        for own in self._terms.designs:
            is_alike = product_of(own) == self._search.product and counts_of(own) == candidate.counts
            if is_alike and own.cluster.same_servers == same_servers and not is_replaceable(own):
                return None
        self._terms.step()
        start = original.evolve(cluster=original.cluster.evolve(same_servers=same_servers))
        shape = Shape(*candidate.counts)
        try:
            witness = witness_after(start, shape, assumes_third_site=True)
            design = variant_of(start, replace(shape, witness=witness), words=self._terms.words)
        except DesignerError:
            return None
        # What the price list excludes is named under Also considered.
        leaves_list = original.listed_sizes.servers and has_listed_servers(original) and not has_listed_servers(design)
        if leaves_list or not is_quotable(candidate, design):
            return None
        return self._terms.assessor.assess(design)

    def _excluding_rule(self, candidate: CountCandidate, variant: Assessment) -> Excluding | None:
        """Return None for a variant that took part in the search, and lost a tie."""
        if len(bought_sizes(variant.design)) > 1:
            return Excluding.SAME_SERVERS
        if bought_sizes(variant.design) and candidate.counts not in self._allowed:
            return Excluding.LARGEST_SIZE
        saves_little = -difference_of(variant, self._best).percent < 100 * UNEQUAL_SITES_SAVING
        has_equal_sites = self._counts[0] == self._counts[1]
        return Excluding.EQUAL_SITES if candidate.needs_tiers and saves_little and has_equal_sites else None

    def _is_sound(self, variant: Assessment) -> bool:
        self._terms.step()
        return standing(with_failures(variant)) <= standing(self._best)


def _improvable_outcomes(variant: Assessment) -> Sequence[Measure]:
    """Return the measures in which more nodes could put another variant noticeably ahead of this one."""
    topics = set()
    failed_node = variant.singles.worst_case(FailureKind.NODE)
    if failed_node is not None and failed_node.response > Means.ON_SITE:
        topics.add(OverviewTopic.NODE)
    if memory_fit(variant) is not Fit.ENOUGH:
        topics.add(OverviewTopic.HEADROOM)
    two_failures = variant.site_then_node
    if two_failures and 100 * two_failures.protected_off_count >= NOTICEABLE_VM_PERCENT * len(variant.design.vms):
        topics.add(OverviewTopic.SITE_THEN_NODE)
    return [measure for measure in OUTCOMES_IN_KIND if measure.topic in topics]


def _better_storage(best: Assessment, lost: Iterable[Assessment], terms: SearchTerms) -> Iterator[Neighbour]:
    """Yield the variants of the same architecture that cost a little more, and give something for it."""
    for variant in lost:
        is_peer = contender_of(variant.design) is contender_of(best.design) and standing(variant) <= standing(best)
        if not is_peer or not _costs_a_little_more(variant, best):
            continue
        lead = next(better_outcomes(variant, best), None)
        if gain := lead.advantage(variant, best) if lead else array_gain(variant, best):
            yield replace(_neighbour(variant, best, terms), gain=gain)


def _costs_a_little_more(variant: Assessment, best: Assessment) -> bool:
    return 0 < difference_of(variant, best).percent < 100 * _MOST_EXTRA_SHARE


def _neighbour(variant: Assessment, best: Assessment, terms: SearchTerms) -> Neighbour:
    product = product_of(variant.design)
    assert product is not None
    lead = first_lead(best, variant)
    return Neighbour(
        variant.design,
        product_label_of(*counts_of(variant.design), product, terms.words),
        difference_of(variant, best),
        drawback=lead.advantage(best, variant) if lead else None,
    )
