"""What a client accepts with a design: its missed targets, manual recovery, lost data and short memory."""

from collections.abc import Iterator
from math import inf

from designer.analysis.headroom import after_growth
from designer.assessment.assess import Assessment
from designer.assessment.by_architecture import failure_words_of
from designer.assessment.effect import WorstCase
from designer.assessment.effects import FailureKind
from designer.assessment.target_texts import missed_target_name
from designer.assessment.targets import exceeds_rto, rpo_text, rto_text, tier_text
from designer.base.texts import Message, msg, msg_n
from designer.base.units import percent_text
from designer.model.design import Design
from designer.model.policy import FailureCase
from designer.resilience.evaluation.reasons import never_running_text
from designer.storage.racks import SiteText, worded_for

_ANY: dict[FailureCase, Message | SiteText] = {
    FailureCase.COMPONENT: msg("If a component fails"),
    FailureCase.SITE: SiteText(msg("If a site is lost"), msg("If a rack is lost")),
}
_ONLY = {
    FailureKind.NODE: msg("If a node fails"),
    FailureKind.LINK: msg("If a link or switch fails"),
    FailureKind.ARRAY: msg("If an array fails"),
}


def drawbacks(variant: Assessment) -> tuple[Message, ...]:
    """Return at most two sentences, one for each case; nothing if all recovers by itself and every target is met."""
    if variant.idle_count:
        return (never_running_text(variant.idle_count),)
    clauses = [clause for case in FailureCase if (clause := case_clause(variant, case)) is not None]
    told = "headroom" if _memory(variant) else None
    others = (check for check in variant.missed_targets if check.case is None and check.id != told)
    if names := tuple(map(missed_target_name, others)):
        missed = msg_n("the target for {targets}", "the targets for {targets}", len(names), targets=names)
        clauses[-1:] = [
            msg("{clause}; it also misses {targets}", clause=clauses[-1], targets=missed)
            if clauses
            else msg("It misses {targets}", targets=missed)
        ]
    return tuple(msg("{title}.", title=clause) for clause in clauses)


def tier_miss(variant: Assessment) -> Message | None:
    """Tell in a clause what the first tier with a missed target would suffer: staying off, lost data, then time."""
    missed = [check for check in variant.missed_targets if check.tier]
    own = {check.id: check.effect for check in missed if check.tier == missed[0].tier and check.effect}
    if not own:
        return None
    tier, worst = missed[0].tier or "", WorstCase(tuple(own.values()))
    if worst.rto_s == inf:
        return msg("{tier} would be down until a repair", tier=tier)
    if "rpo" in own and own["rpo"].rpo_s < inf:
        return msg("{tier} would lose {time} of data", tier=tier, time=rpo_text(own["rpo"]))
    return msg("{tier} would be down for {time}", tier=tier, time=rto_text(own["rto"])) if "rto" in own else None


def case_clause(variant: Assessment, case: FailureCase) -> Message | None:
    """Tell the harm that the failures of one case do; None if there is none."""
    design = variant.design
    on_site = next((check for check in variant.missed_targets if check.id == "restart-on-site"), None)
    struck = [
        (kind, effect)
        for kind, effect in variant.singles.by_kind
        if effect.case is case
        and (
            effect.is_harmful
            or effect.planned_off_count
            or exceeds_rto(design, effect)
            or (on_site is not None and effect == on_site.effect)
        )
    ]
    harms = [*_harms(design, WorstCase(tuple(effect for _, effect in struck)))] if struck else []
    if on_site and on_site.effect and on_site.effect.changes_site and case is FailureCase.COMPONENT:
        moved = SiteText(msg("VMs restart at the other site"), msg("VMs restart in the other rack"))
        harms.append(worded_for(moved, design))
    missed = (check.tier for check in variant.missed_targets if check.case is case)
    if tiers := tuple(tier_text(name) for name in dict.fromkeys(missed) if name is not None):
        harms.append(msg("targets are missed for {tiers}", tiers=tiers))
    memory = _memory(variant) if case is FailureCase.SITE else None
    if memory is not None and not any(effect.not_started for _, effect in struck):
        harms.append(memory)
    if not harms:
        return None
    kinds = {kind for kind, _ in struck}
    is_one_kind = len(kinds) == 1 and memory is None and (case is FailureCase.SITE or FailureKind.ARRAY not in kinds)
    condition = _ONLY.get(next(iter(kinds)), _ANY[case]) if is_one_kind else _ANY[case]
    if FailureKind.SITE in kinds:
        words = failure_words_of(design)
        condition = words.if_site_or_array_is_lost if FailureKind.ARRAY in kinds else words.if_site_is_lost
    return msg("{condition}, {what}", condition=worded_for(condition, design), what=tuple(harms))


def _harms(design: Design, worst: WorstCase) -> Iterator[Message]:
    if worst.off_count:
        yield msg_n("{n} VM stays off until the repair", "{n} VMs stay off until the repair", worst.off_count)
    elif worst.rto_s == inf:
        yield msg("VMs are unreachable until the repair")
    elif not worst.gravest.is_automatic:
        yield msg("recovery needs an administrator (about {time})", time=rto_text(worst.slowest))
    elif exceeds_rto(design, worst.slowest) and not worst.slowest.by_tier:
        yield msg("recovery takes longer than the RTO (about {time})", time=rto_text(worst.slowest))
    if worst.left_out_note:
        yield worst.left_out_note
    if worst.rpo_s == inf:
        yield msg("data can be lost")
    elif worst.rpo_s:
        yield msg("up to {time} of data is lost", time=rpo_text(worst.lossiest))


def _memory(variant: Assessment) -> Message | None:
    room = variant.headroom
    if room is None or room.meets(variant.design.cluster.targets.headroom_percent):
        return None
    if room.today.percent < 0:
        return msg("the VMs run with less memory")
    little = msg("only {percent} of memory stays free", percent=percent_text(int(room.percent)))
    return after_growth(variant.design, msg("no memory stays free") if room.percent < 1 else little)
