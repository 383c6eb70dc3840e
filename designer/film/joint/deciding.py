"""The failure that tells the variants apart best, among the rows of Compare's overview."""

from collections.abc import Sequence

from designer.assessment.assess import Assessment
from designer.assessment.effect import WorstCase
from designer.assessment.effects import FailureKind
from designer.base.texts import Message, msg
from designer.comparison.ranking.common_targets import on_common_targets
from designer.comparison.ranking.order import missed_only_by, ranked
from designer.film.joint.events import JointEvent, joint_failure
from designer.model.design import Design
from designer.storage.racks import SiteText, worded_for

_ROWS: dict[FailureKind, Message | SiteText] = {
    FailureKind.SITE: SiteText(msg("A site is lost"), msg("A rack is lost")),
    FailureKind.NODE: msg("A node fails"),
    FailureKind.LINK: msg("A link or switch fails"),
}


def has_joint_film(designs: Sequence[Design]) -> bool:
    return sum(bool(design.vms) for design in designs) > 1


def deciding_event(variants: Sequence[Assessment]) -> JointEvent:
    """Return the failure that costs a rival a target which the first variant meets, else the most varied one.

    Each variant plays its own worst failure of that kind, as in the overview. At least one variant must have VMs.
    """
    variants = [variant for variant in variants if variant.design.vms]
    designs = [variant.design for variant in variants]
    kind = _missed_kind(variants) or max(_ROWS, key=lambda kind: _variety(variants, kind))
    events = {effect.event for worst in _worst_cases(variants, kind) for effect in (worst.gravest, worst.slowest)}
    if kind is FailureKind.SITE and len(events) == 1:
        return joint_failure(designs, events.pop())
    return JointEvent(kind.value, worded_for(_ROWS[kind], *designs), kind)


def _missed_kind(variants: Sequence[Assessment]) -> FailureKind | None:
    first, *rivals = on_common_targets(ranked(variants))
    kinds = (
        kind
        for rival in rivals
        for check in missed_only_by(rival, first)
        for kind in _ROWS
        if check.effect and any(effect.event == check.effect.event for effect in rival.singles.of(kind))
    )
    return next(kinds, None)


def _variety(variants: Sequence[Assessment], kind: FailureKind) -> tuple[int, int]:
    """Count the different endings, first in kind and then in degree."""
    cases = _worst_cases(variants, kind)
    return (
        len({(worst.recovery, worst.off_count) for worst in cases}),
        len({(worst.gravest.stopped_count, round(worst.rto_s, -1)) for worst in cases}),
    )


def _worst_cases(variants: Sequence[Assessment], kind: FailureKind) -> list[WorstCase]:
    return [worst for variant in variants if (worst := variant.singles.worst_case(kind))]
