"""What the worst failure of each kind does to one design, whole or half-drawn."""

from collections.abc import Iterator
from copy import replace

from designer.assessment.assess import Assessment
from designer.assessment.effects import FailureKind, single_effects
from designer.assessment.failure_answers import RESTORE, OverviewAnswer, attack_answer, failure_answer
from designer.assessment.outcome_words import Judgement, joined
from designer.assessment.ransomware import attack_on
from designer.assessment.requirement_table.row import RowId
from designer.assessment.requirement_table.table import judged_table
from designer.base.texts import Message, msg
from designer.comparison.summary.quotes import failover_answer, tiers_note, unknown_answer
from designer.editing.unfinished import missing_steps
from designer.model.design import Design
from designer.planning.storage_choice import is_unstretched
from designer.resilience.cluster.condition import at_start

_KINDS = (FailureKind.NODE, FailureKind.SITE, FailureKind.LINK, FailureKind.ARRAY)


def if_this_fails(design: Design) -> tuple[OverviewAnswer, ...]:
    """Return the answers for a node, a site, a link, switch or witness, and an array or drive, in this order.

    With a backup policy, the answer for ransomware follows.

    While no VM can run, every failure would have no impact, so the answers are left unrated. Nor is an outage
    rated while sites, nodes or storage are still to be drawn.
    """
    if not design.vms:
        return _unrated(msg("No VMs yet"), msg("Add a VM to see what a failure does to it."))
    if len(at_start(design).idle) == len(design.vms):
        return _unrated(msg("No VM can run yet"), msg("The VMs need storage and a cluster with quorum."))
    answers = {kind: failure_answer(design, kind, single_effects(design).worst_on_card(kind)) for kind in _KINDS}
    if not design.network_links and not (design.is_single_site and is_unstretched(design)):
        answers[FailureKind.LINK] = OverviewAnswer(
            msg("No link yet"), msg("Link two sites to see what a link failure does.")
        )
    ransomware = attack_on(design)
    attack = (attack_answer(ransomware),) if ransomware else ()
    missing = next((step for step in missing_steps(design) if not step.is_optional), None)
    if missing is None:
        return *_held_against_rows(design, answers), *attack
    note = msg("to do: {step}", step=missing.title)
    unrated = (
        replace(answer, note=note, tone=None, loss=None) if answer.tone is Judgement.BAD else answer
        for answer in answers.values()
    )
    return *unrated, *attack


def _held_against_rows(design: Design, answers: dict[FailureKind, OverviewAnswer]) -> Iterator[OverviewAnswer]:
    """Yield the answers, without a figure that the table of requirements withholds or gives otherwise."""
    table = judged_table(Assessment(design).without_availability_check())
    site = table.overall(RowId.SITE)
    for kind, answer in answers.items():
        worst = single_effects(design).worst_on_card(kind)
        if worst and (unknown := unknown_answer(design, is_of_server=kind is FailureKind.NODE)):
            yield unknown
        elif worst and (instead := failover_answer(table, worst.gravest)):
            yield instead
        elif kind is FailureKind.SITE and answer.text == RESTORE and site and site.figures and site.figures.tiers:
            # The row leaves out the tiers that need not survive a site, which are restored last.
            yield replace(answer, note=joined(site.detail, tiers_note(site)))
        else:
            yield answer


def _unrated(text: Message, reason: Message) -> tuple[OverviewAnswer, ...]:
    return (OverviewAnswer(text, reason),) * len(_KINDS)
