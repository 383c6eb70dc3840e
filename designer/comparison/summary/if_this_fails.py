"""What the worst failure of each kind does to one design, whole or half-drawn, in the words of the overview."""

from designer.assessment.effects import FailureKind, single_effects
from designer.assessment.failure_answers import OverviewAnswer, attack_answer, failure_answer
from designer.assessment.outcome_words import Judgement
from designer.assessment.ransomware import attack_on
from designer.assessment.recovery import Means
from designer.base.replace import replace
from designer.base.texts import Message, msg
from designer.editing.unfinished import missing_steps
from designer.model.design import Design
from designer.planning.storage_choice import is_unstretched
from designer.resilience.cluster.condition import at_start

_KINDS = (FailureKind.NODE, FailureKind.SITE, FailureKind.LINK, FailureKind.ARRAY)


def if_this_fails(design: Design) -> tuple[OverviewAnswer, ...]:
    """Return the answers for a node, a site, a link or switch and an array or drive, in this order.

    With a backup policy, the answer for ransomware follows.

    While no VM can run, every failure would have no impact, so the answers are left unrated. Nor is an outage
    rated while sites, nodes or storage are still to be drawn.
    """
    if not design.vms:
        return _unrated(msg("No VMs yet"), msg("Add a VM to see what a failure does to it."))
    if len(at_start(design).idle) == len(design.vms):
        return _unrated(msg("No VM can run yet"), msg("The VMs need storage and a cluster with quorum."))
    singles = single_effects(design)
    answers = {kind: failure_answer(design, kind, singles.worst_case(kind)) for kind in _KINDS}
    if not design.network_links and not (design.is_single_site and is_unstretched(design)):
        answers[FailureKind.LINK] = OverviewAnswer(
            msg("No link yet"), msg("Link two sites to see what a link failure does.")
        )
    ransomware = attack_on(design)
    attack = (attack_answer(ransomware),) if ransomware else ()
    missing = next((step for step in missing_steps(design) if step.id != "witness"), None)
    if missing is None:
        return *answers.values(), *attack
    note = msg("to do: {step}", step=missing.title)
    unrated = (
        replace(answer, note=note, tone=None, loss=None, restore=None) if answer.tone is Judgement.BAD else answer
        for answer in answers.values()
    )
    return *unrated, *attack


def is_site_failover_automatic(design: Design) -> bool:
    """Whether the loss of either site needs no administrator, even if some VMs then lack memory."""
    effects = single_effects(design).of(FailureKind.SITE)
    return all(effect.is_automatic or effect.response < Means.MANUAL for effect in effects)


def _unrated(text: Message, reason: Message) -> tuple[OverviewAnswer, ...]:
    return (OverviewAnswer(text, reason),) * len(_KINDS)
