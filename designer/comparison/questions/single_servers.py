"""Ask about the assumed targets that alone keep a small client from one server at each site.

A stretched 1+1 cannot restart a failed server's VMs on site. With Hyper-V Replica, a 1+1 cannot restart them
automatically either. Propose leaves out 1+1 while such a target holds, so no variant at hand shows what the target
costs. The arithmetic that bounds the proposals does, but only roughly, and the question therefore names no amount.
"""

from collections.abc import Sequence

from designer.assessment.assess import Assessment
from designer.base.texts import Message, msg, sentences
from designer.comparison.proposal.candidates import count_candidates
from designer.comparison.proposal.cost_bound import CostBound
from designer.comparison.proposal.start import counts_of, product_of
from designer.comparison.questions.question import OpenQuestion, QuestionTopic
from designer.comparison.questions.targets import TITLES
from designer.model.design import Design
from designer.model.policy import FailureCase
from designer.model.products import on_pools
from designer.model.requirements import FactOrigin, Tier
from designer.model.tiers import tier_groups, tier_targets
from designer.replica.sizing import replicated_vms
from designer.requirements.assumed_targets import is_automatic_recovery_assumed
from designer.requirements.fact import ClientFact
from designer.requirements.table import AUTOMATIC_RECOVERY, RESTART_ON_SITE
from designer.storage.racks import SiteText, worded_for
from designer.storage.selection import protected_volumes

_LEAST_SAVING = 0.1
"""The share of the total that makes the question worth asking."""
_TEXT = SiteText(
    msg("We assumed so. If not, one server at each site may be enough, and cost less."),
    msg("We assumed so. If not, one server in each rack may be enough, and cost less."),
)
_WITHOUT_CLUSTER = msg(
    "But a failed server would then be like a lost site: an administrator starts the replicas, and the latest data is "
    "lost. Patching would stop the VMs too."
)


def single_servers_question(order: Sequence[Assessment]) -> OpenQuestion | None:
    """Return the question about the 1+1 that would save most against the first variant."""
    first = order[0]
    if not first.meets_targets:
        return None
    questions = []
    for variant in order:
        # A 1+1 that is at hand says itself what it would miss.
        is_at_hand = any(_is_single_servers_of(other.design, variant.design) for other in order)
        if variant.meets_targets and not is_at_hand and (question := _question_about(variant, first)):
            questions.append(question)
    return max(questions, key=lambda question: question.amount, default=None)


def _question_about(variant: Assessment, first: Assessment) -> OpenQuestion | None:
    """The variant need not be the first: Hyper-V Replica may win only because a mirror needs four servers."""
    design = variant.design
    fact = _assumed_obstacle(design)
    if fact is None:
        return None
    on_servers = _rough_saving(variant)
    saving = on_servers - (variant.total.amount - first.total.amount)
    if on_servers <= _LEAST_SAVING * variant.total.amount or saving <= 0:
        return None
    text: Message = worded_for(_TEXT, design)
    if design.replica:
        text = sentences(text, _WITHOUT_CLUSTER)
    return OpenQuestion(
        QuestionTopic.TARGETS,
        title=worded_for(TITLES[fact.id], design),
        text=text,
        client_text=text,
        amount=saving,
        assumptions=(fact.id,),
        field=fact.id,
        subject="single-servers",
    )


def _assumed_obstacle(design: Design) -> ClientFact | None:
    """Return the first assumed target that a 1+1 would miss; None if there is none, or if a stated one rules it out."""
    if counts_of(design) not in {(2, 1), (2, 2)} or not _has_second_copies(design):
        return None
    if design.requires_restart_on_site and RESTART_ON_SITE.origin(design) is FactOrigin.STATED:
        return None
    if design.replica:
        if not _can_do_without_cluster(design):
            return None
        if any(is_automatic_recovery_assumed(design, tier, FailureCase.COMPONENT) for tier in _tiers(design)):
            return AUTOMATIC_RECOVERY
    return RESTART_ON_SITE if design.requires_restart_on_site else None


def _can_do_without_cluster(design: Design) -> bool:
    """Whether the client is small, and has stated nothing that two single hosts might miss."""
    has_only_vms = all(vm.is_vm for vm in design.vms)
    if not (design.is_for_small_client and has_only_vms) or design.cluster.targets.availability_percent is not None:
        return False
    return all(_accepts_failover_of_host(design, tier) for tier in _tiers(design))


def _accepts_failover_of_host(design: Design, tier: Tier | None) -> bool:
    """Whether the tier's stated targets for a failed component ask no more than those for a lost site.

    The loss of a single host is that of its site, and the variant is known to meet the targets for that.
    """
    component = tier_targets(design, tier, FailureCase.COMPONENT)
    site = tier_targets(design, tier, FailureCase.SITE)
    assert component is not None
    if component.is_automatic and not is_automatic_recovery_assumed(design, tier, FailureCase.COMPONENT):
        return False
    if site is None:
        return component.rto_s is None and component.rpo_s is None
    return _is_no_stricter(component.rto_s, site.rto_s) and _is_no_stricter(component.rpo_s, site.rpo_s)


def _is_no_stricter(limit_s: int | None, other_s: int | None) -> bool:
    return limit_s is None or (other_s is not None and limit_s >= other_s)


def _tiers(design: Design) -> list[Tier | None]:
    """Return the tiers that have VMs. None stands for the VMs without one."""
    return [group.tier for group in tier_groups(design)] or [None]


def _has_second_copies(design: Design) -> bool:
    return bool(protected_volumes(design) or replicated_vms(design))


def _is_single_servers_of(other: Design, design: Design) -> bool:
    """Whether the other variant is a 1+1 of this design's architecture."""
    return other.architecture is design.architecture and counts_of(other) == (1, 1) and _has_second_copies(other)


def _rough_saving(variant: Assessment) -> float:
    """Return what 1+1 saves on servers and licences; 0 if no usual server holds the VMs."""
    product = product_of(variant.design)
    if product is None:
        return 0.0
    relaxed = RESTART_ON_SITE.write(variant.design, {"": False})
    candidates = count_candidates(relaxed, on_pools(product, ()))  # a single host has no pool
    by_counts = {candidate.counts: candidate for candidate in candidates}
    single = by_counts.get((1, 1))
    present = by_counts.get(counts_of(variant.design))
    if single is None or present is None:
        return 0.0
    bound = CostBound(variant)
    return bound.least_cost(present).amount - bound.least_cost(single).amount
