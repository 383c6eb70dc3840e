"""The ranking in sentences: what a variant is, how it comes through a failure, and where it is ahead of another."""

from collections.abc import Collection, Sequence

from designer.assessment.rack_words import SiteText, worded_for
from designer.assessment.risk_causes import any_of, name_of
from designer.base.texts import Message, msg, msg_n, sentences
from designer.comparison.memory_left import Fit
from designer.comparison.ranking.measures import Measure, Tier, Topic, target_name, time_text
from designer.comparison.ranking.order import wins
from designer.comparison.ranking.scorecard import Failure, Recovery, Scorecard
from designer.model.site import SiteRole
from designer.resilience.cluster.fault_syntax import parse_target
from designer.resilience.evaluation.reasons import never_running_text

_MOST_RIVALS = 3
_MAIN_CLAIMS = 2
_TOO_LITTLE_MEMORY = SiteText(
    msg("The remaining site has less memory than the VMs demand."),
    msg("The remaining rack has less memory than the VMs demand."),
)


def paragraph(
    first: Scorecard, rivals: Sequence[Scorecard], close: Sequence[Scorecard], dismissed: Collection[str]
) -> Message:
    """Say what the first variant is, what it achieves, and why it is ahead of its nearest rivals."""
    labels = tuple(card.design.label for card in close)
    nearest = rivals[:_MOST_RIVALS]
    rival = next((card for card in nearest if _wins_despite_targets(first, card, dismissed)), None)
    decision = None if rival is None else _decision_sentence(first, rival)
    return sentences(
        introduction(first),
        decision,
        never_running_text(first.idle) if first.idle else failure_sentence(first),
        memory_sentence(first),
        *(_lead_sentence(first, card, dismissed) for card in nearest if card is not rival),
        msg("It is a close call with {others}.", others=labels) if close else None,
    )


def introduction(card: Scorecard) -> Message:
    """Explain a label such as 4+2, and say which targets the variant misses."""
    label, layout, missed = card.design.label, _layout(card), card.assessment.missed_targets
    if missed:
        return msg_n(
            "{label} has {layout}; it misses the target for {targets}.",
            "{label} has {layout}; it misses the targets for {targets}.",
            len(missed),
            label=label,
            layout=layout,
            targets=tuple(map(target_name, missed)),
        )
    if card.targets:
        return msg("{label} has {layout} and meets every target.", label=label, layout=layout)
    return msg("{label} has {layout}.", label=label, layout=layout)


def failure_sentence(card: Scorecard) -> Message | None:
    """Say what happens if a site fails."""
    failure = card.site
    if failure is None:
        return None
    condition = worded_for(SiteText(msg("If a site fails"), msg("If a rack fails")), card.design)
    what = worded_for(_consequence(failure), card.design)
    if failure.recovery in {Recovery.UNAFFECTED, Recovery.OUTAGE}:
        return msg("{condition}, {what}.", condition=condition, what=what)
    if failure.effect.rpo_s:
        return msg("{condition}, {what}; the latest writes can be lost.", condition=condition, what=what)
    return msg("{condition}, {what}; no data is lost.", condition=condition, what=what)


def memory_sentence(card: Scorecard) -> Message | None:
    """Report VMs that run short of memory after a site failure; those that stay off are part of its outcome."""
    if card.fit in {Fit.SQUEEZED, Fit.STARVED}:
        return worded_for(_TOO_LITTLE_MEMORY, card.design)
    return None


def comparison_sentence(card: Scorecard, other: Scorecard, measures: Sequence[Measure]) -> Message:
    claims = tuple(measure.advantage(card, other) for measure in measures)
    return msg("Compared with {other}, it {claims}.", other=other.design.label, claims=claims)


def advantages(card: Scorecard, other: Scorecard) -> tuple[Message, ...]:
    """Name every row that a variant wins against another, most important first; nothing if it wins none."""
    claims = tuple(measure.advantage(card, other) for measure in wins(card, other))
    if not claims:
        return ()
    main, rest = claims[:_MAIN_CLAIMS], claims[_MAIN_CLAIMS:]
    also = msg("It also {claims}.", claims=rest) if rest else None
    return (sentences(msg("{label} {claims}.", label=card.design.label, claims=main), also),)


def exclusion_sentence(card: Scorecard) -> Message:
    return msg_n(
        "{label} is excluded: {n} VM cannot run as designed, so the failure outcomes are not meaningful.",
        "{label} is excluded: {n} VMs cannot run as designed, so the failure outcomes are not meaningful.",
        card.idle,
        label=card.design.label,
    )


def _wins_despite_targets(first: Scorecard, rival: Scorecard, dismissed: Collection[str]) -> bool:
    """Whether the rival misses fewer targets, by keeping its headroom, and a failure decides against it."""
    deciding = next((measure for measure in wins(first, rival) if measure.question not in dismissed), None)
    return (
        len(rival.assessment.missed_targets) < len(first.assessment.missed_targets)
        and len(rival.missed_service_targets) == len(first.missed_service_targets)
        and deciding is not None
        and deciding.tier is Tier.ESSENTIAL
        and deciding.topic in {Topic.NODE, Topic.SITE, Topic.LINK}
    )


def _decision_sentence(first: Scorecard, rival: Scorecard) -> Message:
    """Name the failures that stop only the rival, or else the row that decides."""
    survived = {effect.event for effect in first.assessment.singles.of() if effect.is_automatic}
    stops = [
        name_of(rival.design, parse_target(effect.event, rival.design)[0][0])
        for effect in rival.assessment.singles.of()
        if effect.event in survived and not effect.is_automatic
    ]
    label = rival.design.label
    rule = msg("That counts for more than memory headroom, although {other} misses fewer targets.", other=label)
    if not stops:
        return sentences(comparison_sentence(first, rival, wins(first, rival)[:1]), rule)
    why = msg("It ranks above {other} because {other} also stops when {part} fails.", other=label, part=any_of(stops))
    return sentences(why, rule)


def _lead_sentence(first: Scorecard, rival: Scorecard, dismissed: Collection[str]) -> Message:
    """Give the deciding measure and the next one. A difference in kind needs no support from one of degree."""
    won = wins(first, rival)
    accepted = [measure for measure in won if measure.question not in dismissed] or list(won)
    if not accepted:
        if wins(rival, first):
            return msg("It is ahead of {other} by less than the figures show.", other=rival.design.label)
        return msg("{other} is equal to it in every row.", other=rival.design.label)
    if accepted[0].tier is Tier.ESSENTIAL:
        accepted = [measure for measure in accepted if measure.tier is not Tier.DEGREE]
    causes_first = sorted(accepted[:_MAIN_CLAIMS], key=lambda measure: measure.topic is Topic.TARGETS)
    return comparison_sentence(first, rival, causes_first)


def _layout(card: Scorecard) -> Message:
    sites = (card.design.site_with_role(role) for role in (SiteRole.PRIMARY, SiteRole.SECONDARY))
    primary, secondary = (0 if site is None else len(card.design.nodes_in(site.id)) for site in sites)
    if primary == secondary:
        at_sites = msg_n("{n} server at each site", "{n} servers at each site", primary)
        in_racks = msg_n("{n} server in each rack", "{n} servers in each rack", primary)
    else:
        at_sites = msg_n(
            "{n} server at the primary site and {secondary} at the secondary",
            "{n} servers at the primary site and {secondary} at the secondary",
            primary,
            secondary=secondary,
        )
        in_racks = msg_n(
            "{n} server in the first rack and {secondary} in the second",
            "{n} servers in the first rack and {secondary} in the second",
            primary,
            secondary=secondary,
        )
    return worded_for(SiteText(at_sites, in_racks), card.design)


def _consequence(failure: Failure) -> Message | SiteText:
    if failure.recovery is Recovery.UNAFFECTED:
        return msg("all VMs keep running")
    if failure.recovery is Recovery.OUTAGE:
        return msg("VMs stay down until it is repaired")
    if failure.off:
        return msg_n("{n} VM cannot restart", "{n} VMs cannot restart", failure.off)
    time = time_text(failure.effect.rto_s)
    if failure.recovery is Recovery.MANUAL:
        return msg("an administrator has to restart the VMs, which takes about {time}", time=time)
    if failure.recovery is Recovery.ON_SITE:
        return SiteText(
            msg("the VMs restart on site in about {time}", time=time),
            msg("the VMs restart in their rack in about {time}", time=time),
        )
    return msg("the VMs fail over automatically in about {time}", time=time)
