"""The rule: the least costly variant that meets the targets ranks first (docs/compare.md#the-ranking).

1. The :class:`VariantStanding` comes first: whether the variant can work at all, its missed targets, its errors,
   and what it needs that nobody has confirmed.
2. Among variants of equal standing, one that another clearly undercuts drops out. Those that remain are tied on cost.
3. Among those, a noticeably better outcome wins, then fewer servers, then the lower total. A shorter time alone does
   not justify both more servers and a higher total.

Ties do not chain. If A is tied with B and B with C, but A clearly undercuts C, then C drops out in step 2, however good
it is. Each step looks at all remaining variants at once, so their given order decides only between variants with the
same total and the same figures.
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass

from designer.analysis.run import RULES
from designer.assessment.assess import Assessment
from designer.assessment.available_bandwidth import AVAILABLE_BANDWIDTH
from designer.assessment.conclusion import has_unsupported_nodes
from designer.assessment.targets import TargetCheck
from designer.comparison.ranking.common_targets import on_common_targets
from designer.comparison.ranking.measures import (
    OUTCOME_TIMES,
    OUTCOMES,
    OUTCOMES_IN_KIND,
    SERVERS,
    Measure,
    OverviewTopic,
)
from designer.costs.difference import CostDifference, cost_difference
from designer.costs.total import candidate_prices, total_of
from designer.model.policy import FailureCase
from designer.model.unknowns import has_unknown_failover
from designer.planning.sizing.distance import assumes_one_location
from designer.resilience.evaluation.matrix import events_of

_GRAVEST_FIRST = (FailureCase.COMPONENT, FailureCase.SITE, "restart-on-site", None)
"""Targets by their id, or else their case."""
_DISTANCE_ERRORS = tuple(rule.title for rule in RULES if rule.id in {"ST14", "ST15", "SD23"})


@dataclass(frozen=True, order=True)
class VariantStanding:
    """What counts against a variant whatever it costs. Less is better, and the first field that differs decides.

    The first four fields put a variant last if it cannot work as designed, because its other results then mean little:
    VMs that never run are harmed by no failure.
    """

    has_no_results: bool
    """Whether it has no VMs, or the results of its failures are unknown."""
    has_unsuitable_storage: bool
    """Whether the client has excluded its storage, or its Windows version lacks it."""
    idle_count: int
    """The number of VMs that cannot run even before a failure."""
    is_ruled_out: bool
    """Whether its storage is unsuitable, does not support its nodes, or cannot replicate between the sites."""
    missed_counts: tuple[int, ...]
    """The missed targets for a component failure, for a lost site, for restart on site, and for anything else."""
    lacks_local_node: bool
    """Whether it misses restart on site for want of a second node, and not only of memory."""
    error_count: int
    assumes_one_location: bool
    """Whether it is a campus cluster and no distance is stated. It then survives a lost rack and buys fibre, while its
    rivals survive a lost site and rent circuits, so neither its outcomes nor its total may win against theirs."""
    awaits_support: bool = False
    """Whether it is S2D stretch, and the server vendor has not confirmed its support."""

    @property
    def is_faultless(self) -> bool:
        cannot_work = self.has_no_results or self.idle_count or self.is_ruled_out
        return not (cannot_work or any(self.missed_counts) or self.lacks_local_node or self.error_count)


def ranked(variants: Sequence[Assessment]) -> tuple[Assessment, ...]:
    """Sort the variants against their common targets, best first; equal ones keep their order."""
    judged = on_common_targets(variants)
    original_by_id = dict(zip(map(id, judged), variants, strict=True))
    return tuple(original_by_id[id(variant)] for variant in _in_order(judged))


def first_ranked(variants: Sequence[Assessment]) -> Assessment:
    """Return the first of :func:`ranked`, without the work of deciding the ties behind it."""
    judged = on_common_targets(variants)
    best = best_on_common_targets(judged)
    return next(variant for variant, its_judged in zip(variants, judged, strict=True) if its_judged is best)


def _in_order(variants: Sequence[Assessment]) -> list[Assessment]:
    waiting = list(variants)
    order = []
    while waiting:
        best = best_on_common_targets(waiting)
        order.append(best)
        waiting = [variant for variant in waiting if variant is not best]
    return order


def best_on_common_targets(variants: Sequence[Assessment]) -> Assessment:
    """Return the first of variants that are already on common targets."""
    # 1. Keep those that do best on targets and errors, and that no other clearly undercuts.
    best_standing = min(map(standing, variants))
    equals = [variant for variant in variants if standing(variant) == best_standing]
    tied = [variant for variant in equals if not any(is_clearly_cheaper(rival, variant) for rival in equals)]

    # 2. The costs are tied, so a better kind of outcome wins, such as an automatic failover against a manual one.
    alike = leaders(tied, OUTCOMES_IN_KIND)

    # 3. A shorter time wins too, unless it takes both more servers and a higher total. Then fewer servers win.
    lean = [variant for variant in alike if not any(_is_leaner(rival, variant) for rival in alike)]
    best = leaders(lean, (*OUTCOME_TIMES, SERVERS))

    # 4. The lower total decides, and between equal totals even a gain that is too small to notice.
    cheapest = [variant for variant in best if all(difference_of(variant, rival).amount <= 0 for rival in best)]
    if len(cheapest) == 1:
        return cheapest[0]
    return min(cheapest, key=exact_figures)


def leaders(variants: Sequence[Assessment], measures: Iterable[Measure]) -> list[Assessment]:
    """Keep the best by each measure in turn. Later figures are computed only if needed."""
    remaining = list(variants)
    for measure in measures:
        if len(remaining) > 1:
            remaining = measure.leaders(remaining)
    return remaining


def difference_of(variant: Assessment, reference: Assessment) -> CostDifference:
    """Return what the variant costs more than the reference."""
    if variant.total.lacks_exchange_rate != reference.total.lacks_exchange_rate:
        # A candidate needs estimates in euros, and the project's bills are complete in another currency.
        totals = (total_of(side.design, candidate_prices(side.design, side.prices)) for side in (variant, reference))
        return cost_difference(*totals)
    return cost_difference(variant.total, reference.total)


def is_clearly_cheaper(variant: Assessment, rival: Assessment) -> bool:
    difference = difference_of(variant, rival)
    return difference.amount < 0 and not difference.is_tie


def are_tied(variant: Assessment, rival: Assessment) -> bool:
    """Whether neither targets, errors nor cost decide between them. They must be on common targets."""
    return standing(variant) == standing(rival) and difference_of(variant, rival).is_tie


def can_be_ranked(variant: Assessment) -> bool:
    """Whether the variant has VMs and failures to evaluate. It has no such failures without a primary site.

    Today is not ranked.
    """
    return not variant.design.is_today and bool(variant.design.vms and events_of(variant.design))


def standing(variant: Assessment) -> VariantStanding:
    """Return the sort key for the first step of the rule."""
    return VariantStanding(
        has_no_results=not variant.design.vms or has_unknown_failover(variant.design),
        has_unsuitable_storage=has_unsuitable_storage(variant),
        idle_count=variant.idle_count,
        is_ruled_out=is_ruled_out(variant),
        missed_counts=missed_counts(variant),
        lacks_local_node=lacks_local_node(variant),
        error_count=len(variant.errors),
        assumes_one_location=assumes_one_location(variant.design),
        awaits_support=variant.awaits_support,
    )


def lacks_only_support(rival: Assessment, variant: Assessment) -> bool:
    """Whether the rival would stand equal to the variant if the server vendor's support were confirmed."""
    return rival.awaits_support and standing(rival.with_vendor_support()) == standing(variant)


def winner_with_support(variants: Sequence[Assessment]) -> Assessment | None:
    """Return the variant that only the server vendor's unconfirmed support keeps from the first place, if any."""
    if not any(variant.awaits_support for variant in variants):
        return None
    supported = [variant.with_vendor_support() for variant in variants]
    best = first_ranked(supported)
    winner = next(variant for variant, its_copy in zip(variants, supported, strict=True) if its_copy is best)
    return winner if winner.awaits_support and winner is not first_ranked(variants) else None


def is_ruled_out(variant: Assessment) -> bool:
    """Whether the variant's storage cannot be used, cannot be built, or cannot replicate between these sites."""
    cannot_replicate = is_too_far(variant) or variant.cannot_mirror
    return has_unsuitable_storage(variant) or has_unsupported_nodes(variant) or cannot_replicate


def has_unsuitable_storage(variant: Assessment) -> bool:
    return has_excluded_storage(variant) or needs_later_windows(variant)


def has_excluded_storage(variant: Assessment) -> bool:
    return _misses(variant, "accepted-storage")


def needs_later_windows(variant: Assessment) -> bool:
    return _misses(variant, "windows-version")


def is_too_far(variant: Assessment) -> bool:
    """Whether the link is beyond the limits of synchronous replication, on which all the variant's results rest."""
    return _misses(variant, "latency-limit") or any(title in variant.errors for title in _DISTANCE_ERRORS)


def lacks_local_node(variant: Assessment) -> bool:
    """Whether restart on site is missed for want of a second node, which is worse than for want of memory."""
    design = variant.design
    alone = (node for node in design.nodes if len(design.nodes_in(node.site)) == 1)
    return _misses(variant, "restart-on-site") and any(design.vms_on(node.id) for node in alone)


def missed_counts(variant: Assessment, but: TargetCheck | None = None) -> tuple[int, ...]:
    """Count the missed targets of each gravity, the gravest first. The check ``but`` is not counted."""
    missed = [check for check in variant.missed_targets if check is not but]
    if variant.headroom is not None and variant.headroom.has_overflow and _misses(variant, "restart-on-site"):
        missed = [check for check in missed if check.id != "headroom"]  # one shortage counts once
    gravity_by_target = {check.key: _gravity(check) for check in missed}
    counts = Counter(gravity_by_target.values())
    return tuple(counts[gravity] for gravity in range(len(_GRAVEST_FIRST)))


def missed_only_by(rival: Assessment, variant: Assessment) -> list[TargetCheck]:
    """Return the targets that the rival misses and the variant does not, the gravest first."""
    also_missed = {check.key for check in variant.missed_targets}
    return sorted((check for check in rival.missed_targets if check.key not in also_missed), key=_gravity)


def deciding_measure(variant: Assessment, rival: Assessment) -> Measure | None:
    """Return the measure that decides a tie of these two, if the variant is ahead by it; otherwise None."""
    times_count = not _is_leaner(variant, rival) and not _is_leaner(rival, variant)
    outcomes = OUTCOMES if times_count else OUTCOMES_IN_KIND
    return _first_difference(variant, rival, (*outcomes, SERVERS))


def recovers_better(variant: Assessment, rival: Assessment) -> bool:
    """Whether the variant has the better outcome where it matters most."""
    return _first_difference(variant, rival, OUTCOMES) is not None


def is_cheaper_and_better(variant: Assessment, rival: Assessment) -> bool:
    """Whether the variant costs less, by however little, wins a row of outcomes, and loses none."""
    is_cheaper = difference_of(variant, rival).amount < 0
    return is_cheaper and recovers_better(variant, rival) and not any(better_outcomes(rival, variant))


def first_lead(variant: Assessment, rival: Assessment) -> Measure | None:
    """Return the most important outcome in which the variant is ahead; None if the rival is worse in nothing."""
    return next((measure for measure in OUTCOMES if measure.is_ahead(variant, rival)), None)


def is_close_call(first: Assessment, rival: Assessment) -> bool:
    """Whether the two are tied in a way worth mentioning. They are not if the first is both cheaper and better."""
    return are_tied(first, rival) and not is_cheaper_and_better(first, rival)


def better_outcomes(
    variant: Assessment, rival: Assessment, measures: Iterable[Measure] = OUTCOMES
) -> Iterator[Measure]:
    """Yield the measure by which a variant wins each row of outcomes, the most important first.

    A caller that stops early saves the later figures.
    """
    decided: set[OverviewTopic] = set()
    for measure in measures:
        if measure.topic in decided:
            continue
        if measure.is_ahead(variant, rival):
            decided.add(measure.topic)
            yield measure
        elif measure.is_ahead(rival, variant):
            decided.add(measure.topic)


def exact_figures(variant: Assessment) -> list[float]:
    """Return the variant's figure for each outcome, as the last tie-breaker.

    Between variants with the same total, even a gain too small to notice decides.
    """
    return [measure.figure(variant) for measure in OUTCOMES]


def _is_leaner(variant: Assessment, rival: Assessment) -> bool:
    """Whether the variant has fewer servers and the lower total."""
    return SERVERS.is_ahead(variant, rival) and difference_of(variant, rival).amount < 0


def _first_difference(variant: Assessment, rival: Assessment, measures: Iterable[Measure]) -> Measure | None:
    """Return the first measure that tells the two apart, if the variant is ahead by it; otherwise None."""
    for measure in measures:
        if measure.is_ahead(variant, rival):
            return measure
        if measure.is_ahead(rival, variant):
            return None
    return None


def _misses(variant: Assessment, target_id: str) -> bool:
    return any(check.id == target_id for check in variant.missed_targets)


def _gravity(check: TargetCheck) -> int:
    """Return the position of the check's kind in ``_GRAVEST_FIRST``; 0 is the gravest."""
    if check.id in {"bandwidth", AVAILABLE_BANDWIDTH}:  # the recovery from a lost site rests on the link
        return _GRAVEST_FIRST.index(FailureCase.SITE)
    return _GRAVEST_FIRST.index(check.id if check.id in _GRAVEST_FIRST else check.case)
