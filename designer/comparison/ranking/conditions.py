"""What a recommendation depends on: things that the client must provide, and targets that nobody has stated."""

from collections.abc import Sequence

from designer.assessment.assess import Assessment
from designer.assessment.target_texts import the_targets_text
from designer.assessment.targets import TargetCheck
from designer.base.texts import Message, msg, msg_n, sentences
from designer.base.units import milliseconds_text
from designer.comparison.automatic_failover import voting_sites
from designer.comparison.ranking.measures import has_third_site
from designer.comparison.ranking.order import difference_of, is_ruled_out, missed_only_by
from designer.model.design import Design
from designer.model.policy import FailureCase
from designer.model.requirements import FactOrigin
from designer.planning.blueprint import WitnessPlace
from designer.planning.extent import inter_site_links
from designer.planning.reshape import witness_place
from designer.planning.sizing.distance import assumes_one_location
from designer.requirements import table
from designer.requirements.fact import ClientFact

_DISTANT_RTT_US = 2000
_FACT_BY_TARGET: dict[tuple[str, FailureCase | None], ClientFact] = {
    ("restart-on-site", FailureCase.COMPONENT): table.RESTART_ON_SITE,
    ("automatic-recovery", FailureCase.COMPONENT): table.AUTOMATIC_RECOVERY,
    ("automatic-recovery", FailureCase.SITE): table.AUTOMATIC_SITE_RECOVERY,
    ("recovery", FailureCase.SITE): table.COVERS_SITE_LOSS,
    ("headroom", None): table.HEADROOM,
    ("vcpu-ratio", None): table.VCPU_RATIO,
}
"""The targets that a project has without anybody stating them."""


def conditions_text(first: Assessment, rivals: Sequence[Assessment]) -> Message | None:
    """Say what the first place depends on; None if it is nothing but the stated targets and the costs."""
    conditions = _one_location(first.design), _tight_latency(first), _outside_help(first), _voteless_nodes(first.design)
    needs = tuple(filter(None, conditions))
    depends = msg("The design depends on {needs}.", needs=needs) if needs else None
    defaults = _deciding_defaults(first, rivals)
    support = first.vendor_conditions
    return sentences(depends, *support, defaults) if depends or support or defaults else None


def removed_votes_text(design: Design) -> Message | None:
    names = tuple(node.name for node in design.nodes if not node.votes)
    if not names:
        return None
    return msg_n("no vote for {nodes}", "no votes for {nodes}", len(names), nodes=names)


def _one_location(design: Design) -> Message | None:
    return msg("both racks being in one location") if assumes_one_location(design) else None


def _tight_latency(variant: Assessment) -> Message | None:
    """Between distant sites, a carrier's longer route can easily use up the margin."""
    expected_us = max((link.rtt_us for link in inter_site_links(variant.design)), default=0)
    if expected_us < _DISTANT_RTT_US:
        return None
    limit = variant.latency_limits.strictest
    if limit is None or not limit.rtt_us / 2 < expected_us <= limit.rtt_us:
        return None
    return msg(
        "a latency of at most {limit} on every route ({expected} is expected)",
        limit=milliseconds_text(limit.rtt_us),
        expected=milliseconds_text(expected_us),
    )


def _voteless_nodes(design: Design) -> Message | None:
    names = tuple(node.name for node in design.nodes if not node.votes)
    return msg("{nodes} having no quorum vote", nodes=names) if names else None


def _outside_help(variant: Assessment) -> Message | None:
    place = witness_place(variant.design)
    if place is WitnessPlace.THIRD:
        return msg("a witness at a third site")
    if has_third_site(variant):
        return msg("a third site")
    if place is WitnessPlace.CLOUD and len(voting_sites(variant.design)) > 1:
        return msg("a cloud witness that both sites can reach")
    return None


def _deciding_defaults(first: Assessment, rivals: Sequence[Assessment]) -> Message | None:
    """Name the default targets that alone keep a cheaper variant from ranking first. The nearest in cost counts."""
    for rival in sorted(rivals, key=lambda variant: -variant.total.amount):
        is_otherwise_sound = not rival.idle_count and not is_ruled_out(rival) and len(rival.errors) <= len(first.errors)
        if difference_of(rival, first).amount >= 0 or not is_otherwise_sound:
            continue
        missed = missed_only_by(rival, first)
        if missed and all(_is_default(first.design, check) for check in missed):
            targets = the_targets_text(rival.design, missed)
            label = rival.design.label
            if len(missed) < len(rival.missed_targets):
                return msg("{label} additionally misses {targets}, which we assumed.", label=label, targets=targets)
            if len(missed) > 1:  # "only 6 targets" would play down having no second site
                return msg("{label} is ruled out by {targets}, which we assumed.", label=label, targets=targets)
            return msg("{label} misses only {targets}, which we assumed.", label=label, targets=targets)
    return None


def _is_default(design: Design, check: TargetCheck) -> bool:
    """A tier without targets of its own has those of the design."""
    tier = design.cluster.requirements.tier_by_name.get(check.tier or "")
    if tier is not None and (tier.site if check.case is FailureCase.SITE else tier.component) is not None:
        return False
    fact = _FACT_BY_TARGET.get((check.id, check.case))
    return fact is not None and fact.origin(design) is FactOrigin.DEFAULT
