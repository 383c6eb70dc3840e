"""The rule: the cheapest variant that meets the targets (docs/compare.md)."""

from collections import Counter
from collections.abc import Sequence
from functools import cmp_to_key, partial

from designer.analysis.run import RULES
from designer.assessment.assess import Assessment
from designer.assessment.available_bandwidth import AVAILABLE_BANDWIDTH
from designer.assessment.purchase import UnpricedPart
from designer.assessment.targets import TargetCheck
from designer.comparison.ranking.common_targets import on_common_targets
from designer.comparison.ranking.measures import MEMORY, OUTCOMES, SERVERS, Measure, OverviewTopic, licence_measure
from designer.costs.parts import OWN_DISKS, PartGroup
from designer.model.policy import FailureCase
from designer.replica.own_disks import own_disks_gib
from designer.resilience.evaluation.matrix import events_of

_GRAVEST_FIRST = (FailureCase.COMPONENT, FailureCase.SITE, "restart-on-site", None)
"""Targets by their id, or else their case."""
_DISTANCE_ERRORS = tuple(rule.title for rule in RULES if rule.id in {"ST14", "ST15"})


def ranked(variants: Sequence[Assessment]) -> tuple[Assessment, ...]:
    """Sort the variants against their common targets, best first; equal ones keep their order."""
    held = on_common_targets(variants)
    originals = dict(zip(map(id, held), variants, strict=True))
    return tuple(originals[id(variant)] for variant in _in_order(held))


def _in_order(variants: Sequence[Assessment]) -> tuple[Assessment, ...]:
    """Sort as if nothing had a price. A variant then gives way to any equal that prices show to be cheaper."""
    measures = (licence_measure(variants), MEMORY, *OUTCOMES, SERVERS)
    waiting = sorted(sorted(variants, key=cmp_to_key(partial(_compare, measures, variants))), key=standing)
    order = []
    while waiting:
        first = next(
            at for at, variant in enumerate(waiting) if not any(_undercuts(v, variant, variants) for v in waiting)
        )
        order.append(waiting.pop(first))
    return tuple(order)


def can_be_ranked(variant: Assessment) -> bool:
    """Without VMs or a primary site, nothing shows how a variant fares."""
    return bool(variant.design.vms and events_of(variant.design))


def standing(variant: Assessment) -> tuple[int, ...]:
    """Sort key for the first step of the rule. A variant with VMs that cannot run comes last, since nothing fails."""
    unusable = not variant.design.vms, _misses(variant, "windows-version"), variant.idle_count, is_ruled_out(variant)
    return *unusable, *missed_counts(variant), lacks_local_node(variant), len(variant.errors)


def is_ruled_out(variant: Assessment) -> bool:
    """Whether the variant's replication cannot work between these sites, which makes its results worthless."""
    return is_too_far(variant) or variant.cannot_mirror


def is_too_far(variant: Assessment) -> bool:
    """Whether the link is beyond the limits of synchronous replication, on which all the variant's results rest."""
    return _misses(variant, "latency-limit") or any(title in variant.errors for title in _DISTANCE_ERRORS)


def lacks_local_node(variant: Assessment) -> bool:
    """Whether restart on site is missed for want of a second node, which is worse than for want of memory."""
    design = variant.design
    alone = (node for node in design.nodes if len(design.nodes_in(node.site)) == 1)
    return _misses(variant, "restart-on-site") and any(design.vms_on(node.id) for node in alone)


def missed_counts(variant: Assessment, but: TargetCheck | None = None) -> tuple[int, ...]:
    """Count the missed targets of each gravity, the gravest first."""
    missed = Counter({check.key: _gravity(check) for check in variant.missed_targets if check is not but}.values())
    return tuple(missed[place] for place in range(len(_GRAVEST_FIRST)))


def missed_only_by(rival: Assessment, variant: Assessment) -> list[TargetCheck]:
    """Return the gravest first."""
    also_missed = {check.key for check in variant.missed_targets}
    return sorted((check for check in rival.missed_targets if check.key not in also_missed), key=_gravity)


def has_better_outcomes(variant: Assessment, rival: Assessment) -> bool:
    return _compare(OUTCOMES, (), variant, rival) < 0


def deciding_measure(first: Assessment, rival: Assessment, variants: Sequence[Assessment]) -> Measure | None:
    """Return what decides between two equals whose prices do not; None if nothing does."""
    hardware = () if first.purchase.is_comparable(rival.purchase) else (licence_measure(variants), MEMORY)
    return next((measure for measure in (*hardware, *OUTCOMES, SERVERS) if measure.is_ahead(first, rival)), None)


def missing_prices(first: Assessment, rival: Assessment) -> set[UnpricedPart]:
    """Return the parts whose prices could put an equal rival first.

    Fewer licences on no more servers and memory are taken to cost no more, and so are a host's own disks against the
    shared storage that replaces them.
    """
    mine, theirs = first.purchase, rival.purchase
    if standing(first) != standing(rival) or mine.is_comparable(theirs) or mine.is_cheaper(theirs):
        return set()
    is_smaller = licence_measure((first, rival)).is_ahead(first, rival) and not any(
        measure.is_ahead(rival, first) for measure in (MEMORY, SERVERS)
    )
    surplus = [part for part in mine.surplus(theirs) if not (is_smaller and _goes_with_servers(part))]
    if len(own_disks_gib(rival.design)) < len(own_disks_gib(first.design)):
        surplus = [part for part in surplus if not part.kind.startswith(OWN_DISKS)]
    return mine.surplus(theirs) | theirs.surplus(mine) if surplus or mine.saving(theirs) < 0 else set()


def deciding_unchecked(first: Assessment, rival: Assessment) -> set[PartGroup]:
    """Return the groups whose prices to be checked could put an equal rival first. Such a price could be anything."""
    mine, theirs = _to_check(first) - _to_check(rival), _to_check(rival) - _to_check(first)
    could_turn = mine or rival.purchase.total - theirs.total() <= first.purchase.total
    return {group for group, _ in mine + theirs} if could_turn and standing(first) == standing(rival) else set()


def row_keys(topic: OverviewTopic, variants: Sequence[Assessment]) -> list[tuple[float, ...]]:
    """Return each variant's sort key for one row of outcomes."""
    keys = [measure.sort_keys(variants) for measure in OUTCOMES if measure.topic is topic]
    return [tuple(by_variant[at] for by_variant in keys) for at in range(len(variants))]


def better_outcomes(variant: Assessment, rival: Assessment) -> tuple[Measure, ...]:
    """Return the measure by which a variant wins each row of outcomes, the most important first."""
    deciding: dict[OverviewTopic, Measure] = {}
    for measure in OUTCOMES:
        if measure.figure(variant) != measure.figure(rival):
            deciding.setdefault(measure.topic, measure)
    return tuple(measure for measure in deciding.values() if measure.is_ahead(variant, rival))


def _misses(variant: Assessment, target_id: str) -> bool:
    return any(check.id == target_id for check in variant.missed_targets)


def _gravity(check: TargetCheck) -> int:
    if check.id in {"bandwidth", AVAILABLE_BANDWIDTH}:  # the recovery from a lost site rests on the link
        return _GRAVEST_FIRST.index(FailureCase.SITE)
    return _GRAVEST_FIRST.index(check.id if check.id in _GRAVEST_FIRST else check.case)


def _to_check(variant: Assessment) -> Counter[tuple[PartGroup, str]]:
    """Total the amounts that are to be checked by kind of part; a price of 0 counts as 1."""
    amounts = Counter[tuple[PartGroup, str]]()
    for item in variant.cost.parts if variant.cost else ():
        if item.is_to_check:
            amounts[item.part.group, item.part.kind] += round(item.amount) or item.part.count
    return amounts


def _goes_with_servers(part: UnpricedPart) -> bool:
    return part.group is PartGroup.SERVERS or part.product.startswith("Windows")


def _undercuts(variant: Assessment, rival: Assessment, among: Sequence[Assessment]) -> bool:
    mine, theirs = variant.purchase, rival.purchase
    if variant is rival or standing(variant) != standing(rival):
        return False
    if mine.is_comparable(theirs) and not mine.saving(theirs):
        return _compare((*OUTCOMES, SERVERS), among, variant, rival) < 0
    return mine.is_cheaper(theirs)


def _compare(measures: Sequence[Measure], among: Sequence[Assessment], variant: Assessment, rival: Assessment) -> int:
    """Compare lexicographically. Later figures, such as the annual downtime, are computed only if they are needed."""
    for measure in measures:
        mine, theirs, *_ = measure.sort_keys((variant, rival, *(among if measure.bounds else ())))
        if mine != theirs:
            return -1 if mine < theirs else 1
    return 0
