"""The ranking in sentences: why a variant is first, what it gives up, and which prices could change that."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import groupby, islice

from designer.assessment.assess import Assessment
from designer.assessment.conclusion import targets_sentence
from designer.assessment.drawbacks import drawbacks
from designer.assessment.outcome_words import joined
from designer.assessment.shortages import PART_BY_TARGET
from designer.assessment.target_texts import target_claim, target_name
from designer.assessment.targets import TargetCheck
from designer.base.texts import Message, capitalised, msg, msg_in, msg_n, sentences
from designer.comparison.ranking.common_targets import have_different_targets, on_common_targets
from designer.comparison.ranking.measures import (
    MEMORY,
    OFF_AFTER_SITE_AND_NODE,
    OUTCOMES,
    SERVERS,
    OverviewTopic,
    has_third_site,
    licence_measure,
)
from designer.comparison.ranking.order import (
    better_outcomes,
    deciding_measure,
    deciding_unchecked,
    is_ruled_out,
    is_too_far,
    lacks_local_node,
    missed_counts,
    missed_only_by,
    missing_prices,
    standing,
)
from designer.costs.bill import marked_as_example, money_text
from designer.costs.parts import FABRIC, MEDIATOR, PartGroup
from designer.storage.racks import SiteText, worded_for

_MOST_SENTENCES = 2
_FAILURES = {OverviewTopic.NODE, OverviewTopic.SITE, OverviewTopic.LINK, OverviewTopic.SITE_THEN_NODE}
_PRICED = {
    PartGroup.SERVERS: msg_in("prices of", "servers"),
    PartGroup.ARRAYS: msg_in("prices of", "arrays"),
    PartGroup.SWITCHES: msg_in("prices of", "switches"),
    PartGroup.LINKS: msg_in("prices of", "links"),
}
_OTHER_PARTS = {
    FABRIC: msg_in("prices of", "storage fabrics"),
    MEDIATOR: msg_in("prices of", "mediator"),
    "witness": msg_in("prices of", "witness"),
    "witness-link": msg_in("prices of", "links to the third site"),
}


def deciding_sentence(order: Sequence[Assessment]) -> tuple[OverviewTopic, Message]:
    """Say why the first variant is ahead of the second, and in which row. They must be on common targets.

    The caller adds the open errors.
    """
    ruled_out = [variant for variant in order if is_ruled_out(variant)]
    if not ruled_out or is_ruled_out(order[0]):
        return _deciding(order)
    topic, reason = _deciding([variant for variant in order if not is_ruled_out(variant)])
    far = tuple(variant.design.label for variant in ruled_out if is_too_far(variant))
    narrow = tuple(variant.design.label for variant in ruled_out if not is_too_far(variant))
    if narrow:
        reason = sentences(msg("The available bandwidth rules out {labels}.", labels=narrow), reason)
    if far:
        reason = sentences(msg("The distance or latency between the sites rules out {labels}.", labels=far), reason)
    return topic, reason


def _deciding(order: Sequence[Assessment]) -> tuple[OverviewTopic, Message]:
    first, *rivals = order
    label = first.design.label
    if not rivals:
        return OverviewTopic.TARGETS, targets_sentence(first)
    rival = rivals[0]
    if 0 < first.idle_count < rival.idle_count:
        return OverviewTopic.WARNINGS, msg(
            "Every variant has VMs that cannot run; {label} has the fewest.", label=label
        )
    if first.idle_count < rival.idle_count:
        return OverviewTopic.WARNINGS, msg(
            "{label} ranks first because VMs of the other variants cannot run.", label=label
        )
    if have_different_targets(variant.design for variant in order):
        return _by_strictest_targets(order)
    if missed_counts(first) < missed_counts(rival):
        return OverviewTopic.TARGETS, _by_targets(first, rivals)
    topic, claim = _claim_among_equals(first, rival, order)
    equals = tuple(variant.design.label for variant in order if standing(variant)[:-2] == standing(first)[:-2])
    is_pair = equals == (label, rival.design.label)
    tie = msg("No variant meets every target; {labels} miss the same number", labels=equals)
    if first.meets_targets:
        tie = (
            msg("{labels} both meet every target", labels=equals)
            if is_pair
            else msg("{labels} all meet every target", labels=equals)
        )
    if (
        topic in {OverviewTopic.COST, OverviewTopic.HARDWARE}
        and better_outcomes(first, rival)
        and not better_outcomes(rival, first)
        and not any(measure.is_ahead(rival, first) for measure in OUTCOMES if measure.topic in _FAILURES)
    ):
        claim = msg("{claim} and does no worse in any failure", claim=claim)
    if not is_pair:
        names: dict[str, Message | str] = {"tie": tie, "label": label, "rival": rival.design.label, "claim": claim}
        return topic, msg("{tie}, but {label} is ahead of {rival}: it {claim}.", **names)
    if standing(first) == standing(rival) and topic not in {OverviewTopic.COST, OverviewTopic.HARDWARE}:
        is_priced = first.purchase.is_comparable(rival.purchase)
        tie = (
            msg("{tie} at the same cost", tie=tie)
            if is_priced
            else msg("{tie} with the same Windows licences and memory", tie=tie)
        )
    return topic, msg("{tie}, but {label} {claim}.", tie=tie, label=label, claim=claim)


def trade_offs(variant: Assessment, rivals: Sequence[Assessment]) -> tuple[Message, ...]:
    """Say where the variant falls short, and as far as there is room, where it is behind its rivals."""
    if not variant.design.vms:
        return ()
    own = drawbacks(variant)
    rivals = [rival for rival in rivals if is_ruled_out(rival) <= is_ruled_out(variant)]
    clauses = list(_losses(variant, [rival for rival in rivals if rival.idle_count <= variant.idle_count]))
    groups = [clauses[:1]] if own else [clauses[:1], clauses[1:3]]
    relative = (msg("{title}.", title=capitalised(text)) for group in groups if (text := joined(*group)))
    return (*own, *relative)[:_MOST_SENTENCES]


def _losses(variant: Assessment, rivals: Sequence[Assessment]) -> Iterator[Message]:
    """Yield lower-case clauses, gravest first: VMs that stay off, the next variant's best row, and what costs more."""
    safest = min(rivals, key=OFF_AFTER_SITE_AND_NODE.figure, default=variant)
    # Beside a stretched cluster, what the other architectures give up is the failover itself.
    is_like_for_like = variant.design.is_stretched or not any(rival.design.is_stretched for rival in rivals)
    if OFF_AFTER_SITE_AND_NODE.is_ahead(safest, variant) and is_like_for_like and not variant.design.is_single_site:
        yield _left_off(variant, safest)
    if has_third_site(variant) and not all(map(has_third_site, rivals)):
        yield msg("it needs a third site")
    claims = [
        (rival, measure.advantage(rival, variant))
        for rival in rivals[:1]
        for measure in better_outcomes(rival, variant)
        if measure is not OFF_AFTER_SITE_AND_NODE
    ][:1]
    savings = (
        (rival, claim) for rival in rivals if standing(rival) <= standing(variant) for claim in _savings(rival, variant)
    )
    for label, own in groupby((*claims, *islice(savings, 1)), key=lambda pair: pair[0].design.label):
        yield msg("in favour of {label}: it {claim}", label=label, claim=tuple(claim for _, claim in own))


def _left_off(variant: Assessment, rival: Assessment) -> Message:
    mine, theirs = (int(OFF_AFTER_SITE_AND_NODE.figure(of)) for of in (variant, rival))
    condition = SiteText(msg("if a site and then a node fail"), msg("if a rack and then a node fail"))
    others = (
        msg("only {count} in {rival}", count=theirs, rival=rival.design.label)
        if theirs
        else msg("none in {rival}", rival=rival.design.label)
    )
    return msg_n(
        "{condition}, {n} VM stays off ({others})",
        "{condition}, {n} VMs stay off ({others})",
        mine,
        condition=worded_for(condition, variant.design),
        others=others,
    )


def price_request(first: Assessment, rivals: Sequence[Assessment]) -> Message | None:
    """Name the prices that could put the nearest such rival first; None if there are none."""
    rival = next((rival for rival in rivals if missing_prices(first, rival)), None)
    if rival is None:
        return None
    parts = missing_prices(first, rival)
    names = [name for group, name in _PRICED.items() if any(part.group is group for part in parts)]
    others = sorted({part.kind.partition("/")[0] for part in parts if part.group is PartGroup.OTHER})
    names += [_OTHER_PARTS[kind] for kind in others]
    products = sorted({part.product for part in parts if part.product})
    names += [msg_in("prices of", "{product} licences", product=product) for product in products]
    return msg(
        "{labels} may cost less; that depends on the prices of the {parts}.",
        labels=rival.design.label,
        parts=tuple(names),
    )


def price_warning(first: Assessment, rivals: Sequence[Assessment]) -> Message | None:
    """Say why the cost by which the first is ahead of its equals may not hold; None if it does."""
    is_undersized = any(check.id in PART_BY_TARGET for check in first.missed_targets)
    if is_undersized and any(standing(rival) == standing(first) for rival in rivals):
        return msg(
            "{label} is too small for the workload; resizing could change the ranking.", label=first.design.label
        )
    groups = {group for rival in rivals for group in deciding_unchecked(first, rival)}
    names = _PRICED | {PartGroup.LICENCES: msg_in("prices of", "licences"), PartGroup.OTHER: _OTHER_PARTS["witness"]}
    parts = tuple(name for group, name in names.items() if group in groups)
    return (
        msg("The prices of the {parts} are to be checked, and could change the ranking.", parts=parts)
        if parts
        else None
    )


def advantages(variant: Assessment, rival: Assessment) -> tuple[Message, ...]:
    """Name every row that a variant wins against another, in one sentence; nothing if it wins none."""
    if not (variant.design.vms and rival.design.vms):
        return ()
    variant, rival = on_common_targets((variant, rival))
    claims = (
        *(_target_claim(variant, check) for check in missed_only_by(rival, variant)[:1]),
        *(_lacks_errors(variant, rival),) * (len(variant.errors) < len(rival.errors)),
        *_savings(variant, rival),
        *(measure.advantage(variant, rival) for measure in better_outcomes(variant, rival)),
    )
    names = {"label": variant.design.label, "rival": rival.design.label}
    return (msg("Compared with “{rival}”, “{label}” {claims}.", claims=claims, **names),) if claims else ()


def _by_targets(first: Assessment, rivals: Sequence[Assessment]) -> Message:
    """Name a target that the next variant misses, if possible one that all the others miss too."""
    ahead = missed_only_by(rivals[0], first)
    unique = [
        check
        for check in ahead
        if all(check.key in (missed.key for missed in rival.missed_targets) for rival in rivals)
    ]
    claim = _target_claim(first, (unique or ahead)[0])
    label, rival = first.design.label, rivals[0].design.label
    if unique and first.meets_targets:
        return msg("Only {label} meets every target: it alone {claim}.", label=label, claim=claim)
    if unique:
        return msg("No variant meets every target, but only {label} {claim}.", label=label, claim=claim)
    names: dict[str, Message | str] = {"label": label, "rival": rival, "claim": claim}
    if first.meets_targets:
        return msg("Only {label} meets every target: unlike {rival}, it {claim}.", **names)
    return msg("No variant meets every target; {label} comes closest because, unlike {rival}, it {claim}.", **names)


def _by_strictest_targets(order: Sequence[Assessment]) -> tuple[OverviewTopic, Message]:
    """Say nothing of "every target", which the overview checks for each variant's own."""
    first, rival, *_ = order
    topic, claim = (
        (OverviewTopic.TARGETS, _target_claim(first, missed_only_by(rival, first)[0]))
        if missed_counts(first) < missed_counts(rival)
        else _claim_among_equals(first, rival, order)
    )
    return topic, msg(
        "By the strictest of the variants' targets, {label} is ahead of {rival}: it {claim}.",
        label=first.design.label,
        rival=rival.design.label,
        claim=claim,
    )


def _target_claim(variant: Assessment, missed: TargetCheck) -> Message:
    """Say from the variant's own check how it avoids a target that a rival has ``missed``."""
    own = next((check for check in variant.stated_targets if check.key == missed.key), None)
    if own is None and missed.case is None:  # it does not apply, or its limit is only assumed
        return msg("does not miss the target for {target}", target=target_name(missed))
    return target_claim(variant.design, own or replace(missed, effect=None))


def _claim_among_equals(
    first: Assessment, rival: Assessment, order: Sequence[Assessment]
) -> tuple[OverviewTopic, Message]:
    if lacks_local_node(first) < lacks_local_node(rival):
        return OverviewTopic.NODE, msg("has a second local node for the VMs of a failed one")
    if len(first.errors) < len(rival.errors):
        return OverviewTopic.WARNINGS, _lacks_errors(first, rival)
    if first.purchase.is_cheaper(rival.purchase):
        return OverviewTopic.COST, _costs_less(first, rival)
    measure = deciding_measure(first, rival, order)
    if measure is None:
        return OverviewTopic.TARGETS, msg("stands first in the project")
    claims = [measure.advantage(first, rival)]
    if measure is MEMORY and SERVERS.is_ahead(first, rival):
        claims.append(SERVERS.advantage(first, rival))
    return measure.topic, msg("{items}", items=tuple(claims))


def _lacks_errors(variant: Assessment, rival: Assessment) -> Message:
    titles = tuple(msg("“{title}”", title=title) for title in rival.errors if title not in variant.errors)
    return msg_n("does not have the error {titles}", "does not have the errors {titles}", len(titles), titles=titles)


def _savings(variant: Assessment, rival: Assessment) -> Iterator[Message]:
    """Yield how the variant is cheaper, by its price if that is known; then whether it has fewer servers."""
    measures = [SERVERS]
    if variant.purchase.is_cheaper(rival.purchase):
        yield _costs_less(variant, rival)
    elif not (rival.purchase.is_cheaper(variant.purchase) or rival.purchase.is_comparable(variant.purchase)):
        measures[:0] = licence_measure((variant, rival)), MEMORY
    yield from (measure.advantage(variant, rival) for measure in measures if measure.is_ahead(variant, rival))


def _costs_less(variant: Assessment, rival: Assessment) -> Message:
    mine, theirs = variant.purchase, rival.purchase
    if not mine.saving(theirs):
        return _needs_less(variant, rival)
    amount = money_text(mine.saving(theirs), mine.currency)
    claim = (
        msg("costs {amount} less", amount=amount)
        if mine.is_comparable(theirs)
        else msg("costs at least {amount} less", amount=amount)
    )
    return marked_as_example(claim) if variant.prices.is_example else claim


def _needs_less(variant: Assessment, rival: Assessment) -> Message:
    """Say what a variant saves that has only some of the rival's unpriced parts."""
    for measure in (licence_measure((variant, rival)), MEMORY, SERVERS):
        if measure.is_ahead(variant, rival):
            return measure.advantage(variant, rival)
    return (
        msg("needs no third site")
        if has_third_site(rival) and not has_third_site(variant)
        else msg("needs fewer parts")
    )
