"""Ask about the targets that nobody has confirmed, where they alone rule out a cheaper variant.

A new project demands automatic recovery from a lost site. That rules out Hyper-V Replica, which may cost a third less.
So the variants are ranked once more without that target, and if Replica then wins, the client should be asked.
"""

from collections.abc import Sequence
from copy import replace

from msgspec import Struct

from designer.assessment.assess import Assessment
from designer.assessment.assumed_targets import assumed_fact_id, is_automatic_recovery_assumed
from designer.assessment.target_texts import the_targets_text
from designer.base.texts import Message, msg, msg_n, sentences
from designer.comparison.questions.question import OpenQuestion, QuestionTopic
from designer.comparison.ranking.order import best_on_common_targets, difference_of, missed_only_by
from designer.comparison.ranking.steps import missed_recovery_text
from designer.editing.requirements import table
from designer.infrastructure.storage.racks import SiteText, worded_for
from designer.model.design import Design
from designer.model.policy import FailureCase
from designer.model.tiers import TierGroup, tier_groups, tier_targets

TITLES: dict[str, Message | SiteText] = {
    table.RESTART_ON_SITE.id: SiteText(
        msg("Must a failed server's VMs restart at their own site?"),
        msg("Must a failed server's VMs restart in their own rack?"),
    ),
    table.AUTOMATIC_RECOVERY.id: msg("Must recovery from a failed component be automatic?"),
    table.AUTOMATIC_SITE_RECOVERY.id: SiteText(
        msg("Must recovery from a lost site be automatic?"), msg("Must recovery from a lost rack be automatic?")
    ),
    table.COVERS_SITE_LOSS.id: SiteText(
        msg("Must the VMs survive the loss of a site?"), msg("Must the VMs survive the loss of a rack?")
    ),
    table.HEADROOM.id: msg("Is the memory headroom required?"),
    table.VCPU_RATIO.id: msg("Is the limit of vCPUs per core required?"),
}


class _Concession(Struct, frozen=True):
    """Assumed targets that could be dropped, and what that would gain.

    Without the targets of these facts, the ``winner`` would rank first, and cost ``saving`` less.
    """

    fact_ids: tuple[str, ...]
    winner: Assessment
    saving: float


def targets_questions(order: Sequence[Assessment]) -> list[OpenQuestion]:
    """Return a question for each set of assumed targets without which a cheaper variant would rank first.

    The smallest set comes first, and among equal ones that which saves most. A set that includes a target which is
    already asked about is left out, since either answer to that question would settle it.
    """
    first, *rivals = order
    concessions = list(filter(None, (_concession_for(rival, order) for rival in rivals)))
    concessions.sort(key=lambda concession: (len(concession.fact_ids), -concession.saving))
    questions = []
    asked: set[str] = set()
    for concession in concessions:
        if asked.isdisjoint(concession.fact_ids):
            question = _question(first, concession)
            questions.append(question)
            asked.update(question.assumptions)
    return questions


def _question(first: Assessment, concession: _Concession) -> OpenQuestion:
    winner = concession.winner
    label = winner.design.label
    difference = difference_of(winner, first).text
    subjects = facts_to_ask(concession.fact_ids)
    if len(subjects) == 1:
        title = _title(subjects[0], first.design)
        text = msg("If that is not required, {label} ranks first.", label=label)
    else:
        title = msg("Are the assumed targets required?")
        dropped = the_targets_text(winner.design, missed_only_by(winner, first))
        text = msg("Without {targets}, {label} ranks first.", targets=dropped, label=label)
    return OpenQuestion(
        QuestionTopic.TARGETS,
        title,
        text=sentences(text, msg("It costs {difference}.", difference=difference), missed_recovery_text(winner, first)),
        amount=concession.saving,
        assumptions=tuple(subjects),
        field=subjects[0],
    )


def _title(fact_id: str, design: Design) -> Message:
    """Word the question. Where some tiers have settled whether recovery is automatic, name the VMs that remain."""
    title = TITLES[fact_id]
    if fact_id == table.AUTOMATIC_RECOVERY.id and (vms := _undecided_vms(design, FailureCase.COMPONENT)):
        title = msg("Must recovery from a failed component be automatic for {vms}?", vms=vms)
    elif fact_id == table.AUTOMATIC_SITE_RECOVERY.id and (vms := _undecided_vms(design, FailureCase.SITE)):
        title = SiteText(
            msg("Must recovery from a lost site be automatic for {vms}?", vms=vms),
            msg("Must recovery from a lost rack be automatic for {vms}?", vms=vms),
        )
    return worded_for(title, design)


def _undecided_vms(design: Design, case: FailureCase) -> tuple[Message, ...]:
    """Name the groups whose recovery is automatic only by default; none if that is true of all that must recover."""
    groups = [group for group in tier_groups(design) if tier_targets(design, group.tier, case)]
    undecided = [group for group in groups if is_automatic_recovery_assumed(design, group.tier, case)]
    return tuple(map(_group_text, undecided)) if len(undecided) < len(groups) else ()


def _group_text(group: TierGroup) -> Message:
    if group.tier is not None:
        return group.title
    return msg_n("the {n} VM without a tier", "the {n} VMs without a tier", len(group.vms))


def _concession_for(rival: Assessment, order: Sequence[Assessment]) -> _Concession | None:
    """Return the assumed targets that hold the rival back, with the variant that would win without them.

    Return None if the rival misses a stated target, or if no cheaper variant would win.
    """
    first = order[0]
    fact_ids = []
    for check in missed_only_by(rival, first):
        fact_id = assumed_fact_id(first.design, check)
        if fact_id is None:
            return None
        if fact_id not in fact_ids:
            fact_ids.append(fact_id)
    if not fact_ids or difference_of(rival, first).amount >= 0:
        return None

    relaxed = [_without_targets(variant, fact_ids, first.design) for variant in order]
    winner_id = best_on_common_targets(relaxed).design.id
    winner = next(variant for variant in order if variant.design.id == winner_id)
    saving = -difference_of(winner, first).amount
    return _Concession(tuple(fact_ids), winner, saving) if saving > 0 else None


def _without_targets(variant: Assessment, fact_ids: Sequence[str], design: Design) -> Assessment:
    kept = tuple(check for check in variant.stated_targets if assumed_fact_id(design, check) not in fact_ids)
    return variant.with_compliance(replace(variant.compliance, stated_targets=kept))


def facts_to_ask(fact_ids: Sequence[str]) -> list[str]:
    """Return the facts to ask about. Asking whether a lost site must be survived covers whether automatically."""
    if table.COVERS_SITE_LOSS.id in fact_ids:
        return [fact_id for fact_id in fact_ids if fact_id != table.AUTOMATIC_SITE_RECOVERY.id]
    return list(fact_ids)
