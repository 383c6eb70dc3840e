"""The failure that tells the variants apart best, among the rows of Compare's overview."""

from collections.abc import Sequence

from designer.assessment.assess import Assessment
from designer.assessment.effect import Effect
from designer.assessment.effects import FailureKind
from designer.assessment.failure_names import FAILURE_TITLES
from designer.comparison.ranking.common_targets import on_common_targets
from designer.comparison.ranking.order import missed_only_by, ranked
from designer.film.joint.events import JointEvent, joint_failure
from designer.film.joint.shared_failure import AssessedDesign, effects_in_all, shared_failure
from designer.infrastructure.storage.racks import worded_for
from designer.model.design import Design

_ROWS = FailureKind.SITE, FailureKind.NODE, FailureKind.LINK


def has_joint_film(designs: Sequence[Design]) -> bool:
    return sum(bool(design.vms) for design in designs) > 1


def deciding_event(variants: Sequence[Assessment]) -> JointEvent:
    """Return the failure that costs a rival a target which the first variant meets, else the most varied one.

    At least one variant must have VMs.
    """
    variants = [variant for variant in variants if variant.design.vms]
    designs = [variant.design for variant in variants]
    kind, target = _missed_failure(variants) or _most_varied_failure(variants)
    if kind is FailureKind.SITE and target is not None:
        return joint_failure(designs, target)
    return JointEvent(kind.value, worded_for(FAILURE_TITLES[kind], *designs), kind, target)


def _missed_failure(variants: Sequence[Assessment]) -> tuple[FailureKind, str] | None:
    first, *rivals = on_common_targets(ranked(variants))
    for rival in rivals:
        kinds = {effect.event: kind for kind, effect in rival.singles.by_kind if kind in _ROWS}
        for check in missed_only_by(rival, first):
            if check.effect and check.effect.event in kinds:
                kind = kinds[check.effect.event]
                return kind, _fair_node(first, rival, check.effect) if kind is FailureKind.NODE else check.effect.event
    return None


def _fair_node(first: Assessment, rival: Assessment, missed: Effect) -> str:
    """A node that is idle in the first variant would flatter it, so prefer another that hits the rival alike."""
    both = [(variant.design, variant.singles) for variant in (first, rival)]
    alike = [effect for effect in rival.singles.of(FailureKind.NODE) if effect.response is missed.response]
    for candidate in (missed, *alike):
        if all(effect.stopped_count for effect in effects_in_all(both, candidate.event)):
            return candidate.event
    return missed.event


def _most_varied_failure(variants: Sequence[Assessment]) -> tuple[FailureKind, str | None]:
    assessed = [(variant.design, variant.singles) for variant in variants]
    failures = [(kind, shared_failure(assessed, kind)) for kind in _ROWS]
    return max(failures, key=lambda failure: _variety(assessed, failure[1]))


def _variety(variants: Sequence[AssessedDesign], target: str | None) -> tuple[int, int]:
    """Count the different endings, first in kind and then in degree."""
    effects = [] if target is None else effects_in_all(variants, target)
    return (
        len({(effect.response, len(effect.left_off)) for effect in effects}),
        len({(effect.stopped_count, round(effect.rto_s, -1)) for effect in effects}),
    )
