"""What the worst failure of each kind does to one design, whole or half-drawn, in the words of the overview."""

from designer.assessment.effects import FailureKind, single_effects
from designer.base.texts import Message, msg
from designer.comparison.ranking.scorecard import failure_of
from designer.comparison.summary.key_rows import Answer, failure_answer
from designer.model.design import Design
from designer.resilience.cluster.condition import at_start

_KINDS = (FailureKind.NODE, FailureKind.SITE, FailureKind.LINK, FailureKind.ARRAY)


def if_this_fails(design: Design) -> tuple[Answer, ...]:
    """Return the answers for a node, a site, a link between the sites and an array or drive, in this order.

    While no VM can run, every failure would have no impact, so the answers are left unrated.
    """
    if not design.vms:
        return _unrated(msg("No VMs yet"), msg("Add a VM to see what a failure does to it."))
    if len(at_start(design).idle) == len(design.vms):
        return _unrated(msg("No VM can run yet"), msg("The VMs need storage and a cluster with quorum."))
    singles = single_effects(design)
    return tuple(failure_answer(design, kind, failure_of(design, singles.worst(kind))) for kind in _KINDS)


def _unrated(text: Message, reason: Message) -> tuple[Answer, ...]:
    return (Answer(text, reason),) * len(_KINDS)
