"""What a client accepts with a design: its missed targets, manual recovery, lost data and short memory."""

from collections.abc import Iterator, Sequence
from copy import replace
from enum import Enum, auto
from math import inf

from msgspec import Struct

from designer.analysis.headroom_texts import after_growth
from designer.assessment.assess import Assessment
from designer.assessment.by_architecture import failure_words_of
from designer.assessment.effect import Effect
from designer.assessment.effects import FailureKind
from designer.assessment.failure_lines import TierLine, lines_of_tiers
from designer.assessment.recovery import Means
from designer.assessment.recovery_texts import loss_clause, outage_cell, outage_clause
from designer.assessment.requirement_table.failure_rows import LAGGING_LOSS
from designer.assessment.requirement_table.table import judged_table
from designer.assessment.target_texts import missed_target_name
from designer.assessment.targets import TargetCheck, exceeds_rto, tier_text
from designer.assessment.worst_case import WorstCase, worst_case
from designer.base.texts import Message, msg, msg_n, sentence_of, sentences, with_full_stop
from designer.infrastructure.storage.racks import SiteText, worded_for
from designer.model.design import Design
from designer.model.policy import FailureCase
from designer.planning.extent import node_counts
from designer.resilience.evaluation.reasons import never_running_text

_ANY: dict[FailureCase, Message | SiteText] = {
    FailureCase.COMPONENT: msg("If a component fails"),
    FailureCase.SITE: SiteText(msg("If a site is lost"), msg("If a rack is lost")),
}
_ONLY = {
    FailureKind.NODE: msg("If a server fails"),
    FailureKind.LINK: msg("If a link or switch fails"),
    FailureKind.ARRAY: msg("If an array fails"),
}


class _HarmKind(Enum):
    RECOVERY = auto()
    LEFT_OUT = auto()
    LOST_DATA = auto()
    OTHER_SITE = auto()
    TIERS = auto()
    MEMORY = auto()


class _Harm(Struct, frozen=True):
    """``gravity`` orders the harms of one kind."""

    kind: _HarmKind
    text: Message
    gravity: float = 1


def drawbacks(variant: Assessment, rivals: Sequence[Assessment] | None = None) -> tuple[Message, ...]:
    """Return about one sentence for each case; nothing if recovery is automatic and every target is met.

    Given ``rivals``, they name only that in which one of those does better.
    """
    if variant.idle_count:
        is_shared = rivals is not None and all(rival.idle_count for rival in rivals)
        return () if is_shared else (never_running_text(variant.idle_count),)
    clauses = [clause for case in FailureCase if (clause := case_clause(variant, case, rivals)) is not None]
    stated_id = "headroom" if memory_drawback(variant) else None
    others = [check for check in variant.missed_targets if check.case is None and check.id != stated_id]
    if rivals is not None:
        running = _running_as_many(variant, rivals, FailureCase.SITE)
        others = [check for check in others if not all(_missed(rival, check.id) for rival in running)]
    if names := tuple(map(missed_target_name, others)):
        missed = msg_n("the target for {targets}", "the targets for {targets}", len(names), targets=names)
        is_last_a_miss = stated_id is not None or any(check.case is not None for check in variant.missed_targets)
        if not clauses:
            clauses = [msg("It misses {targets}", targets=missed)]
        elif is_last_a_miss:
            clauses[-1] = msg("{clause}; it also misses {targets}", clause=clauses[-1], targets=missed)
        else:  # what the clause describes is allowed, such as a tier's restore from backup, so it is not the reason
            clauses.insert(0, msg("It misses {targets}", targets=missed))
    return tuple(with_full_stop(clause) for clause in clauses)


def maintenance_drawback(design: Design) -> Message | None:
    """Say what one server at each site lacks; None for any other design."""
    return failure_words_of(design).patching_of_single_servers if node_counts(design) == (1, 1) else None


def tier_miss(variant: Assessment) -> Message | None:
    """Say in a sentence what the first tier with a missed target suffers, with the others that miss it alike."""
    missed = [check for check in variant.missed_targets if check.tier]
    case = missed[0].case if missed else None
    if case is None:
        return None
    tiers = list(dict.fromkeys(check.tier for check in missed if check.case is case))
    worst = WorstCase(variant.singles.in_case(case))
    first, *_ = lines_of_tiers(variant.design, worst, tiers)
    clause = msg("{condition}, {what}", condition=_condition(variant, case), what=first.clause(variant.design))
    if first.recovery.means <= Means.MANUAL:
        return sentence_of(clause)

    # The other tiers that stay down must not seem spared, whether they have a target or not.
    down = (name for name, own in worst.slowest.by_tier if own.recovery.means > Means.MANUAL or own.left_out)
    others = tuple(tier_text(name) for name in down if name not in first.tiers)
    return sentences(sentence_of(clause), msg("This also affects {tiers}.", tiers=others) if others else None)


def case_clause(variant: Assessment, case: FailureCase, rivals: Sequence[Assessment] | None = None) -> Message | None:
    """Describe the harm of one case's failures; None if there is none, or none that one of ``rivals`` avoids."""
    harms = list(_harms(variant, case))
    if rivals is not None:
        running = _running_as_many(variant, rivals, case)
        harms = [harm for harm in harms if any(_suffers_less(rival, case, harm) for rival in running)]
    if not harms:
        return None
    return msg("{condition}, {what}", condition=_condition(variant, case), what=tuple(harm.text for harm in harms))


def _condition(variant: Assessment, case: FailureCase) -> Message:
    """Name the kind of failure if only one does harm, and otherwise the case."""
    design = variant.design
    kinds = {kind for kind, _ in _harmful_failures(variant, case)}
    lacks_memory = _memory_drawback_in(variant, case) is not None
    if case is FailureCase.SITE:
        is_one_kind = len(kinds) == 1 and not lacks_memory
    else:
        if lacks_memory:
            kinds.add(FailureKind.NODE)
        is_one_kind = len(kinds) == 1 and FailureKind.ARRAY not in kinds
    condition = _ONLY.get(next(iter(kinds)), _ANY[case]) if is_one_kind else _ANY[case]
    if FailureKind.SITE in kinds:
        words = failure_words_of(design)
        condition = words.if_site_or_array_is_lost if FailureKind.ARRAY in kinds else words.if_site_is_lost
    return worded_for(condition, design)


def _missed(variant: Assessment, target_id: str) -> TargetCheck | None:
    return next((check for check in variant.missed_targets if check.id == target_id), None)


def _running_as_many(variant: Assessment, rivals: Sequence[Assessment], case: FailureCase) -> list[Assessment]:
    """Return the rivals that leave no more VMs off than this variant.

    VMs that stay off need no memory, bandwidth or administrator, which is no advantage.
    """
    return [rival for rival in rivals if _off_count(rival, case) <= _off_count(variant, case)]


def _off_count(variant: Assessment, case: FailureCase) -> int:
    return max((len(effect.left_off) + len(effect.left_out) for effect in variant.singles.in_case(case)), default=0)


def _suffers_less(rival: Assessment, case: FailureCase, harm: _Harm) -> bool:
    if harm.kind is _HarmKind.MEMORY:  # it is not listed beside VMs that cannot start
        return memory_drawback(rival) is None
    return all(own.gravity < harm.gravity for own in _harms(rival, case) if own.kind is harm.kind)


def _harmful_failures(variant: Assessment, case: FailureCase) -> list[tuple[FailureKind, Effect]]:
    on_site = _missed(variant, "restart-on-site")
    failures = []
    for kind, effect in variant.singles.by_kind:
        if effect.case is not case:
            continue
        leaves_site = on_site is not None and effect == on_site.effect
        is_harmful = effect.is_harmful or not all(takeover.is_automatic for takeover in effect.takeovers)
        if is_harmful or effect.planned_off_count or leaves_site or exceeds_rto(variant.design, effect):
            failures.append((kind, effect))
    return failures


def _harms(variant: Assessment, case: FailureCase) -> Iterator[_Harm]:
    design = variant.design
    effects = tuple(effect for _, effect in _harmful_failures(variant, case))
    table = judged_table(variant)
    if case is FailureCase.SITE and table.cannot_fail_over:
        yield _Harm(_HarmKind.RECOVERY, msg("the failover cannot work"), inf)
        return
    if effects:
        for harm in _recovery_harms(design, WorstCase(effects)):
            is_unbounded = harm.kind is _HarmKind.LOST_DATA and case is FailureCase.SITE and table.has_lagging_replicas
            yield replace(harm, text=LAGGING_LOSS) if is_unbounded else harm
    on_site = _missed(variant, "restart-on-site")
    if on_site and on_site.effect and on_site.effect.changes_site and case is FailureCase.COMPONENT:
        moved = SiteText(msg("VMs restart at the other site"), msg("VMs restart in the other rack"))
        if not on_site.effect.is_automatic:  # the harm before it has said who restarts the VMs
            moved = SiteText(msg("the other site must take over"), msg("the other rack must take over"))
        yield _Harm(_HarmKind.OTHER_SITE, worded_for(moved, design))
    missed = (check.tier for check in variant.missed_targets if check.case is case)
    if tiers := tuple(tier_text(name) for name in dict.fromkeys(missed) if name is not None):
        yield _Harm(_HarmKind.TIERS, msg("targets are missed for {tiers}", tiers=tiers), len(tiers))
    memory = _memory_drawback_in(variant, case)
    if memory is not None and not any(effect.not_started for effect in effects):
        yield _Harm(_HarmKind.MEMORY, memory)


def _recovery_harms(design: Design, worst: WorstCase) -> Iterator[_Harm]:
    """Yield each kind of harm from the failure in which it is greatest."""
    if by_hand := worst_case(tuple(effect for effect in worst.effects if not effect.recovery.is_automatic)):
        recovery = by_hand.recovery
        gravity = 2 if recovery.means is Means.MANUAL else 3 + by_hand.off_count
        # A takeover is no drawback beside VMs that take longer.
        stated = (
            recovery if recovery.time_s > recovery.of_vms.time_s or recovery.of_vms.is_automatic else recovery.of_vms
        )
        yield _Harm(_HarmKind.RECOVERY, outage_clause(stated, TierLine((), by_hand).vms(design)), gravity)
    elif exceeds_rto(design, worst.latest) and not worst.slowest.by_tier:
        text = msg("recovery takes longer than the RTO (about {time})", time=outage_cell(worst.latest.recovery))
        yield _Harm(_HarmKind.RECOVERY, text, gravity=1)
    lossiest = max((effect.recovery for effect in worst.effects), key=lambda recovery: recovery.loss_s)
    if lossiest.loss_s:
        yield _Harm(_HarmKind.LOST_DATA, loss_clause(lossiest) or msg("data can be lost"), lossiest.loss_s)
    if worst.left_out_result and not worst.recovery.needs_backup:
        left_out_count = max(len(effect.left_out) for effect in worst.effects)
        yield _Harm(_HarmKind.LEFT_OUT, worst.left_out_result, left_out_count)


def memory_drawback(variant: Assessment) -> Message | None:
    room = variant.headroom
    if room is None or room.meets(variant.design.cluster.targets.headroom_percent):
        return None
    if room.today.percent < 0 and not room.has_overflow:
        return msg("the VMs run with less memory")
    if room.rounded_text is None:
        return after_growth(variant.design, msg("no memory stays free"))
    return after_growth(variant.design, msg("only {percent} of memory stays free", percent=room.rounded_text))


def _memory_drawback_in(variant: Assessment, case: FailureCase) -> Message | None:
    """Return the drawback if it belongs to this case: to a failed node if its own site is what lacks memory."""
    is_on_site = variant.headroom is not None and variant.headroom.is_on_site
    own_case = FailureCase.COMPONENT if is_on_site else FailureCase.SITE
    return memory_drawback(variant) if case is own_case else None
