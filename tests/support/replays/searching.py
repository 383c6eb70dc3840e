"""Evaluate every failure and every pair, and list those that are worse than the worst case of their kind."""

from itertools import combinations, permutations

from designer.assessment.assess import Assessment
from designer.assessment.effects import FailureKind, evaluated, single_losses
from designer.assessment.failure_names import parts_of
from designer.assessment.main_failures import presented_failure
from designer.model.policy import FailureCase
from designer.model.tiers import tier_groups
from designer.resilience.cluster.fault_syntax import LossKind
from tests.support.printed_texts import plain


def worse_failures(design):
    variant = Assessment(design)
    classes = {failure.parts: failure for failure in variant.failure_classes}
    tiers = [group.name for group in tier_groups(design)] or [None]
    wrong = {}
    for event in _every_event(design):
        failure = classes.get(parts_of(design, event))
        if failure is None or not _has_name_of(design, failure, event):
            continue
        effect = evaluated(design, event)
        for tier in tiers:
            printed = (failure.worst if tier is None else failure.worst.of_tiers((tier,))).gravest
            harm, worst = _harm(effect.of_tier(tier)), _harm(printed)
            if harm > worst:
                found = f"{plain(failure.name)} for {tier}: {effect.event} has {harm}, not {worst}"
                wrong.setdefault((failure.parts, tier), found)
    return [*wrong.values(), *_worse_than_the_slide(variant)]


def _worse_than_the_slide(variant):
    """The slides must not play a site loss that leaves fewer VMs off than that of the other site."""
    played = presented_failure(variant)
    if played is None or played.case is not FailureCase.SITE:
        return
    for effect in variant.singles.of(FailureKind.SITE):
        if _harm(effect)[:2] > _harm(played)[:2]:
            yield f"the slides play {played.event}, but {effect.event} has {_harm(effect)}"


def _has_name_of(design, failure, event):
    """Whether the words of the class are true of the event. Two sites are not "a site", for example."""
    name, first = plain(failure.name), event[0]
    if failure.is_single:
        return len(first) == 1
    if name.startswith("all switches"):
        return {loss.kind for loss in first} == {LossKind.SWITCH} and _is_at_one_site(design, first)
    return not ("different" in name and _is_at_one_site(design, first))


def _is_at_one_site(design, losses):
    return len({design.find(loss.id).site for loss in losses}) == 1


def _every_event(design):
    losses = list(single_losses(design))
    yield from (((loss,),) for loss in losses)
    for first, second in combinations(losses, 2):
        if not _is_within(design, first, second) and not _is_within(design, second, first):
            yield ((first, second),)
    for first, second in permutations(losses, 2):
        if not _is_within(design, first, second) and not _is_within(design, second, first):
            yield (first,), (second,)


def _is_within(design, part, whole):
    """Whether the part is a node that is lost with the site anyway, so that the two are one failure."""
    return whole.kind is LossKind.SITE and part.kind is LossKind.NODE and design.node(part.id).site == whole.id


def _harm(effect):
    """Order by the VMs that stay off, the protected ones first, then by the lost data, and then by the time."""
    protected_off_count = len(effect.left_off) - effect.left_off_from_backup + effect.unreachable_count
    return protected_off_count, effect.backup_off_count, effect.final_rpo_s, effect.final_rto_s
