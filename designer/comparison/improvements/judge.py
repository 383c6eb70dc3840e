"""Decide whether a candidate is an improvement.

A full assessment takes seconds for a large design. So each test asks its cheap questions first: what the candidate
costs, and how it fares in the few failures that go badly now.
"""

from collections.abc import Sequence
from enum import IntEnum, auto

from designer.assessment.assess import Assessment
from designer.assessment.effects import FailureKind, SingleEffects, evaluated
from designer.assessment.shortages import link_shortage
from designer.assessment.targets import recovery_checks
from designer.base.errors import DesignerError
from designer.comparison.ranking.order import better_outcomes, difference_of, first_ranked, is_clearly_cheaper, standing
from designer.model.policy import FailureCase
from designer.resilience.cluster.fault_syntax import parse_target

MOST_EXTRA_SHARE = 0.1
"""A better outcome is worth offering if it adds less than this share to the total."""


class Gain(IntEnum):
    """What a change achieves, the most important first."""

    MEETS_TARGETS = auto()
    AUTOMATIC_RECOVERY = auto()
    LOWER_COST = auto()
    BETTER_OUTCOME = auto()


def achieves(gain: Gain, changed: Assessment, base: Assessment, rivals: Sequence[Assessment] = ()) -> bool:
    """Whether the changed variant has this gain, without an error or a missed target that its base does not have.

    It must also rank before the ``rivals``, of which the best comes first.
    """
    if rivals and standing(rivals[0]).is_faultless and is_clearly_cheaper(rivals[0], changed):
        return False
    match gain:
        case Gain.MEETS_TARGETS:
            has_gain = not base.meets_targets and _may_meet_targets(changed, base) and changed.meets_targets
        case Gain.AUTOMATIC_RECOVERY:
            # This has no limit on its cost, because a witness and its lines can add a tenth to a small cluster.
            site_losses = changed.derived(_effects_of, _site_events(base)).of()
            has_gain = all(effect.is_automatic for effect in site_losses)
        case Gain.LOWER_COST:
            has_gain = is_clearly_cheaper(changed, rivals[0])
        case Gain.BETTER_OUTCOME:
            costs_little_more = difference_of(changed, base).percent < 100 * MOST_EXTRA_SHARE
            has_gain = costs_little_more and any(better_outcomes(changed, base))
    return has_gain and _is_no_worse(changed, base) and (not rivals or first_ranked([*rivals, changed]) is changed)


def _is_no_worse(changed: Assessment, base: Assessment) -> bool:
    missed_before = {check.key for check in base.missed_targets}
    misses_more = any(check.key not in missed_before for check in changed.missed_targets)
    return not misses_more and set(changed.errors) <= set(base.errors) and standing(changed) <= standing(base)


def _may_meet_targets(changed: Assessment, base: Assessment) -> bool:
    """Check only the link, and the failures in which the base misses a target. That rules out most candidates."""
    if link_shortage(changed.design, changed.demand):
        return False
    deciding = {check.effect.event for check in base.missed_targets if check.effect is not None}
    events = tuple((kind, event) for kind, event in _events(base) if event in deciding)
    checks = recovery_checks(changed.design, changed.derived(_effects_of, events))
    missed_before = {check.key for check in base.missed_targets}
    return not any(check.is_met is False and check.key in missed_before for check in checks)


def _events(variant: Assessment) -> tuple[tuple[FailureKind, str], ...]:
    return tuple((kind, effect.event) for kind, effect in variant.singles.by_kind)


def _site_events(variant: Assessment) -> tuple[tuple[FailureKind, str], ...]:
    """Return the failures of the row "A site is lost", which include those of a site's storage."""
    return tuple((kind, effect.event) for kind, effect in variant.singles.by_kind if effect.case is FailureCase.SITE)


def _effects_of(variant: Assessment, events: Sequence[tuple[FailureKind, str]]) -> SingleEffects:
    effects = []
    for kind, event in events:
        try:
            effects.append((kind, evaluated(variant.design, parse_target(event, variant.design))))
        except DesignerError:  # the change has removed what failed
            continue
    return SingleEffects(tuple(effects))
