"""The ranking in sentences: why a variant is first, how firm that is, and what would settle a tie."""

from collections.abc import Callable, Iterator, Sequence
from copy import replace

from designer.assessment.assess import Assessment
from designer.assessment.conclusion import every_target, has_unsupported_nodes, targets_sentence
from designer.assessment.shortages import PART_BY_TARGET
from designer.assessment.target_texts import target_claim, target_name
from designer.assessment.targets import TargetCheck
from designer.base.texts import Message, msg, msg_n, sentences, with_full_stop
from designer.comparison.ranking.common_targets import have_different_targets, on_common_targets
from designer.comparison.ranking.cost_wording import explained_difference
from designer.comparison.ranking.measures import (
    DOWNTIME,
    OUTCOMES,
    SERVERS,
    OverviewTopic,
)
from designer.comparison.ranking.order import (
    are_tied,
    better_outcomes,
    deciding_measure,
    difference_of,
    exact_figures,
    has_excluded_storage,
    has_unsuitable_storage,
    is_clearly_cheaper,
    is_close_call,
    is_ruled_out,
    is_too_far,
    lacks_local_node,
    lacks_only_support,
    missed_counts,
    missed_only_by,
    needs_later_windows,
    standing,
)
from designer.costs.estimates import KIND_NAMES, EstimateKind
from designer.planning.sizing.distance import assumes_one_location

_MOST_SETTLING_KINDS = 2


def deciding_sentence(order: Sequence[Assessment]) -> tuple[OverviewTopic, Message]:
    """Return the overview's row in which the first variant is ahead of the second, and a sentence that says why.

    The variants must be on common targets. The caller adds the open errors.
    """
    if has_unsuitable_storage(order[0]):
        topic, reason = _lead_sentence(order)
        return topic, sentences(*_ruling_out(order), reason)
    # A link that rules out the first variant too does not explain its lead.
    is_out = has_unsuitable_storage if is_ruled_out(order[0]) else is_ruled_out
    ruled_out = [variant for variant in order if is_out(variant)]
    rest, unsupported = _split_by_support([variant for variant in order if not is_out(variant)])
    if not ruled_out and not unsupported:
        return _lead_sentence(rest)
    topic, reason = _lead_sentence(rest, ruled_out, unsupported)
    return topic, sentences(*_ruling_out(ruled_out), reason, _unsupported_text(unsupported))


def _split_by_support(order: Sequence[Assessment]) -> tuple[list[Assessment], list[Assessment]]:
    """Split off the rivals that lose for want of the server vendor's support, and return them second.

    One that is clearly dearer too would lose anyway. It stays, and is worded like any equal rival.
    """
    first, *rivals = order
    rest = [first]
    unsupported = []
    for rival in rivals:
        if not lacks_only_support(rival, first):
            rest.append(rival)
        elif is_clearly_cheaper(first, rival):
            rest.append(rival.with_vendor_support())
        else:
            unsupported.append(rival)
    return rest, unsupported


def _unsupported_text(variants: Sequence[Assessment]) -> Message | None:
    labels = tuple(variant.design.label for variant in variants)
    if not labels:
        return None
    return msg_n(
        "{labels} ranks lower until the server vendor agrees to support it.",
        "{labels} rank lower until the server vendor agrees to support them.",
        len(labels),
        labels=labels,
    )


def _ruling_out(ruled_out: Sequence[Assessment]) -> Iterator[Message]:
    """Say what rules these variants out, with one cause for each."""
    unexplained = list(ruled_out)

    def labels_of(has_cause: Callable[[Assessment], bool]) -> tuple[str, ...]:
        """Take the variants with this cause off the list."""
        labels = tuple(variant.design.label for variant in unexplained if has_cause(variant))
        unexplained[:] = [variant for variant in unexplained if not has_cause(variant)]
        return labels

    if excluded := labels_of(has_excluded_storage):
        yield msg("The requirements exclude the storage of {labels}.", labels=excluded)
    if too_new := labels_of(needs_later_windows):
        yield msg_n(
            "{labels} cannot work with this Windows version.",
            "{labels} cannot work with this Windows version.",
            len(too_new),
            labels=too_new,
        )
    if unsupported := labels_of(has_unsupported_nodes):
        yield msg("The storage product does not support the servers of {labels}.", labels=unsupported)
    if far := labels_of(is_too_far):
        yield msg_n(
            "{labels} cannot work at the distance or latency between the sites.",
            "{labels} cannot work at the distance or latency between the sites.",
            len(far),
            labels=far,
        )
    if narrow := tuple(variant.design.label for variant in unexplained):
        yield msg_n(
            "{labels} cannot work with the available bandwidth.",
            "{labels} cannot work with the available bandwidth.",
            len(narrow),
            labels=narrow,
        )


def _lead_sentence(
    order: Sequence[Assessment], ruled_out: Sequence[Assessment] = (), unsupported: Sequence[Assessment] = ()
) -> tuple[OverviewTopic, Message]:
    """Word the lead over the rivals in ``order``. The caller says why the others are behind."""
    first, *rivals = order
    label = first.design.label
    if not rivals:
        return OverviewTopic.TARGETS, targets_sentence(first)
    rival = rivals[0]
    if 0 < first.idle_count < rival.idle_count:
        return OverviewTopic.WARNINGS, msg(
            "Every variant has VMs that cannot run; {label} has the fewest.", label=label
        )
    if first.idle_count < rival.idle_count and not first.meets_targets:
        return OverviewTopic.WARNINGS, msg(
            "No variant meets every target; {label} ranks first because VMs of the other variants cannot run.",
            label=label,
        )
    if first.idle_count < rival.idle_count:
        return OverviewTopic.WARNINGS, msg(
            "{label} ranks first because VMs of the other variants cannot run.", label=label
        )
    if have_different_targets(variant.design for variant in order):
        return _by_strictest_targets(order)
    if missed_counts(first) < missed_counts(rival):
        only = msg(
            "Of the supported variants, only {label} meets {every_target}.",
            label=label,
            every_target=every_target(first),
        )
        is_only = unsupported and first.meets_targets
        return OverviewTopic.TARGETS, only if is_only else _by_targets(first, rivals, (*ruled_out, *unsupported))
    return _among_equals(first, rivals, is_of_rest=bool(unsupported))


def _among_equals(
    first: Assessment, rivals: Sequence[Assessment], *, is_of_rest: bool = False
) -> tuple[OverviewTopic, Message]:
    """Word the lead over variants that miss as many targets, or none. ``is_of_rest`` if others were set aside."""
    label, rival = first.design.label, rivals[0]
    if standing(first) < standing(rival):
        topic, claim = _lead(first, rival)
        sentence = msg("{equal}, but {label} {claim}.", equal=_equal_text(first, [rival]), label=label, claim=claim)
        return topic, sentence
    if tied := [variant for variant in rivals if is_close_call(first, variant)]:
        return _tie_sentence(first, tied)
    if outdone := [variant for variant in rivals if are_tied(first, variant)]:
        return _cheaper_and_better(first, outdone[0])
    equals = [variant for variant in rivals if standing(variant) == standing(first)]
    if not first.meets_targets:
        sentence = msg("{equal}, and {label} is the least costly", equal=_equal_text(first, equals), label=label)
    else:
        sentence = _least_cost_claim(first, rivals, is_of_rest=is_of_rest)
    return OverviewTopic.COST, _with_basis(sentence, first, equals)


def _least_cost_claim(first: Assessment, rivals: Sequence[Assessment], *, is_of_rest: bool) -> Message:
    """Say among which of the variants that meet every target the first is the least costly."""
    label = first.design.label
    cheaper = [variant for variant in rivals if variant.meets_targets and difference_of(variant, first).amount < 0]
    if any(len(variant.errors) > len(first.errors) for variant in cheaper):
        of_all = msg(
            "Of those compared, {label} meets {every_target} with the fewest errors and at the least cost",
            label=label,
            every_target=every_target(first),
        )
        of_rest = msg(
            "Of the supported variants, {label} meets {every_target} with the fewest errors and at the least cost",
            every_target=every_target(first),
            label=label,
        )
    elif cheaper:
        of_all = msg(
            "Of those that do not rely on one location, {label} meets {every_target} at the least cost",
            label=label,
            every_target=every_target(first),
        )
        of_rest = msg(
            "Of the supported variants that do not rely on one location, {label} meets {every_target} at the least "
            "cost",
            every_target=every_target(first),
            label=label,
        )
    else:
        of_all = msg(
            "Of those compared, {label} is the least costly variant that meets {every_target}",
            label=label,
            every_target=every_target(first),
        )
        of_rest = msg(
            "{label} is the cheapest vendor-supported variant that meets {every_target}",
            label=label,
            every_target=every_target(first),
        )
    return of_rest if is_of_rest else of_all


def _with_basis(claim: Message, first: Assessment, equals: Sequence[Assessment]) -> Message:
    """End the claim as a sentence, adding "by our estimates" if the lead in cost rests on any.

    The open questions say which of the estimates could change it.
    """
    if not any(difference_of(variant, first).estimated_kinds for variant in equals):
        return with_full_stop(claim)
    if any(variant.total.typed_amount for variant in (first, *equals)):
        return msg("{claim} (costs are partly estimated).", claim=claim)
    return msg("{claim} (costs are estimated).", claim=claim)


def _equal_text(first: Assessment, others: Sequence[Assessment]) -> Message:
    labels = tuple(variant.design.label for variant in (first, *others))
    if not first.meets_targets:
        return msg("No variant meets every target; {labels} come equally close", labels=labels)
    if len(others) == 1:
        return msg("{labels} both meet {every_target}", every_target=every_target(first, *others), labels=labels)
    return msg("{labels} all meet {every_target}", every_target=every_target(first, *others), labels=labels)


def _cheaper_and_better(first: Assessment, rival: Assessment) -> tuple[OverviewTopic, Message]:
    measure = next(better_outcomes(first, rival))
    lead = msg("is cheaper and better")
    if difference_of(first, rival).estimated_kinds:
        lead = msg("is cheaper by our estimate, and better")
    return measure.topic, msg(
        "{equal}, but {label} {lead}: it {claim}.",
        equal=_equal_text(first, [rival]),
        label=first.design.label,
        lead=lead,
        claim=measure.advantage(first, rival),
    )


def _tie_text(first: Assessment, tied: Sequence[Assessment]) -> Message:
    equal = _equal_text(first, tied)
    differences = [difference_of(rival, first) for rival in tied]
    if not any(difference.amount or difference.estimated_kinds for difference in differences):
        return msg("{equal} and cost the same", equal=equal)
    if all(difference.is_close for difference in differences):
        return msg("{equal} and are close in cost", equal=equal)
    return msg("{equal}, and our estimates are too rough to decide on cost", equal=equal)


def _tie_sentence(first: Assessment, tied: Sequence[Assessment]) -> tuple[OverviewTopic, Message]:
    tie = _tie_text(first, tied)
    leads = [(rival, measure) for rival in tied if (measure := deciding_measure(first, rival))]
    if not leads:
        return OverviewTopic.COST, _tie_without_lead(first, tied)

    # The weightiest reason comes first: a rival that loses by it may well look better in every row.
    by_weight = (*OUTCOMES, SERVERS)
    leads.sort(key=lambda lead: by_weight.index(lead[1]))
    rival, measure = leads[0]
    label = first.design.label
    claim = measure.advantage(first, rival)
    if len(tied) == 1:
        return measure.topic, msg("{tie}; {label} wins because it {claim}.", tie=tie, label=label, claim=claim)
    return measure.topic, msg(
        "{tie}; {label} is ahead of {rival} because it {claim}.",
        tie=tie,
        label=label,
        rival=rival.design.label,
        claim=claim,
    )


def _tie_without_lead(first: Assessment, tied: Sequence[Assessment]) -> Message:
    """Say what breaks a tie in which the first has neither a noticeably better outcome nor fewer servers."""
    tie = _tie_text(first, tied)
    label = first.design.label
    for rival in tied:
        if deciding_measure(rival, first) or difference_of(rival, first).amount < 0:
            return msg(
                "{tie}; {label} wins because {rival} loses to another variant.",
                tie=tie,
                label=label,
                rival=rival.design.label,
            )
    same_total = [rival for rival in tied if not difference_of(rival, first).amount]
    if not same_total:
        reason = msg("has the lower total")
    elif all(exact_figures(first) < exact_figures(rival) for rival in same_total):
        reason = msg("has slightly better figures")
    else:
        reason = msg("is listed first")
    return msg(
        "{tie}; they recover about equally well, and {label} wins only because it {reason}.",
        tie=tie,
        label=label,
        reason=reason,
    )


def settling_text(first: Assessment, tied: Sequence[Assessment]) -> Message | None:
    """Say how close the tied variants are, and which quotations would settle it; None if they have the same parts."""
    differences = [(rival, difference_of(rival, first)) for rival in tied]
    differences = [(rival, difference) for rival, difference in differences if difference.added or difference.omitted]
    if not differences:
        return None
    costs = [
        msg("{label} costs {difference}.", label=rival.design.label, difference=explained_difference(rival, first))
        for rival, _ in differences
    ]
    kinds: list[EstimateKind] = []
    for _, difference in differences:
        kinds += difference.settling_kinds[:_MOST_SETTLING_KINDS]
    if not kinds:
        return sentences(*costs, msg("A final offer could change the ranking."))
    parts = tuple(KIND_NAMES[kind] for kind in dict.fromkeys(kinds))
    return sentences(*costs, msg("Quotations for the {parts} could change the ranking.", parts=parts))


def price_warning(first: Assessment, rivals: Sequence[Assessment]) -> Message | None:
    """Say why the totals may not compare the variants fairly; None if they do."""
    if not rivals:
        return None
    totals = [variant.total for variant in (first, *rivals)]
    currencies = {total.currency for total in totals if total.typed_amount} - {""}
    if len(currencies) > 1 or len({total.years for total in totals}) > 1:
        return msg("The variants' costs are counted in different currencies or periods, so they do not compare.")
    if any(total.lacks_exchange_rate for total in totals):
        return msg("Estimates alone rank the variants: the prices are not in euros, and have no exchange rate.")
    equals = [rival for rival in rivals if standing(rival) == standing(first)]
    is_undersized = any(check.id in PART_BY_TARGET for check in first.missed_targets)
    if is_undersized and equals:
        return msg(
            "{label} is too small for the workload; larger parts could change the ranking.", label=first.design.label
        )
    if not first.design.switches and any(rival.design.switches for rival in equals):
        return msg(
            "{label} has no network layout, so its cost can lack switches and a second route that others include.",
            label=first.design.label,
        )
    return None


def advantages(variant: Assessment, rival: Assessment) -> tuple[Message, ...]:
    """Name every row that a variant wins against another, in one sentence; nothing if it wins none."""
    if not (variant.design.vms and rival.design.vms):
        return ()
    variant, rival = on_common_targets((variant, rival))
    claims = (
        *(_target_claim(variant, check) for check in missed_only_by(rival, variant)[:1]),
        *(_lacks_errors(variant, rival),) * (len(variant.errors) < len(rival.errors)),
        *_needs_no_support(variant, rival),
        *_saving_claims(variant, rival),
        *(measure.advantage(variant, rival) for measure in (SERVERS,) if measure.is_ahead(variant, rival)),
        *(measure.advantage(variant, rival) for measure in better_outcomes(variant, rival)),
        *(measure.advantage(variant, rival) for measure in (DOWNTIME,) if measure.is_ahead(variant, rival)),
    )
    names = {"label": variant.design.label, "rival": rival.design.label}
    return (msg("Compared with “{rival}”, “{label}” {claims}.", claims=claims, **names),) if claims else ()


def _by_targets(first: Assessment, rivals: Sequence[Assessment], ruled_out: Sequence[Assessment]) -> Message:
    """Say that the first variant is ahead because it meets a target which the second misses.

    If possible, the sentence names a target that all the others miss too.
    """
    if ruled_out and first.meets_targets:  # the caller has said what rules them out
        return msg(
            "Of the rest, only {label} meets {every_target}.",
            label=first.design.label,
            every_target=every_target(first),
        )
    ahead = missed_only_by(rivals[0], first)
    unique = [
        check
        for check in ahead
        if all(check.key in (missed.key for missed in rival.missed_targets) for rival in (*rivals, *ruled_out))
    ]
    claim = _target_claim(first, (unique or ahead)[0])
    label, rival = first.design.label, rivals[0].design.label
    if unique and first.meets_targets:
        return msg(
            "Of those compared, only {label} meets {every_target}: it alone {claim}.",
            label=label,
            every_target=every_target(first),
            claim=claim,
        )
    if unique:
        return msg("No variant meets every target; {label} is the only one that {claim}.", label=label, claim=claim)
    names: dict[str, Message | str] = {"label": label, "rival": rival, "claim": claim}
    if first.meets_targets:
        return msg(
            "Of the variants compared, only {label} meets {every_target}: unlike {rival}, it {claim}.",
            every_target=every_target(first),
            **names,
        )
    return msg("No variant meets every target; {label} comes closest because, unlike {rival}, it {claim}.", **names)


def _by_strictest_targets(order: Sequence[Assessment]) -> tuple[OverviewTopic, Message]:
    """Word the lead of the first variant where the variants have different targets.

    The sentence avoids "every target", because the overview checks each variant against its own.
    """
    first, rival, *_ = order
    topic, claim = (
        (OverviewTopic.TARGETS, _target_claim(first, missed_only_by(rival, first)[0]))
        if missed_counts(first) < missed_counts(rival)
        else _lead(first, rival)
    )
    return topic, msg(
        "By the strictest of the variants' targets, {label} is ahead of {rival}: it {claim}.",
        label=first.design.label,
        rival=rival.design.label,
        claim=claim,
    )


def _target_claim(variant: Assessment, missed: TargetCheck) -> Message:
    """Say, without a subject, how the variant avoids the target that a rival has ``missed``."""
    own = next((check for check in variant.stated_targets if check.key == missed.key), None)
    if own is None and missed.case is None:  # it does not apply, or its limit is only assumed
        return msg("does not miss the target for {target}", target=target_name(missed))
    return target_claim(variant.design, own or replace(missed, effect=None))


def _lead(first: Assessment, rival: Assessment) -> tuple[OverviewTopic, Message]:
    """Say, without a subject, why a variant is ahead of one that misses as many targets."""
    if lacks_local_node(first) < lacks_local_node(rival):
        return OverviewTopic.NODE, msg("has a second local server for the VMs of a failed one")
    if len(first.errors) < len(rival.errors):
        return OverviewTopic.WARNINGS, _lacks_errors(first, rival)
    if assumes_one_location(rival.design) and not assumes_one_location(first.design):
        return OverviewTopic.SITE, msg("does not rely on one location, which is not confirmed")
    if saving := _saving_claims(first, rival):
        return OverviewTopic.COST, saving[0]
    if measure := deciding_measure(first, rival):
        return measure.topic, measure.advantage(first, rival)
    return OverviewTopic.COST, msg("is close to it in cost and outcomes")


def _lacks_errors(variant: Assessment, rival: Assessment) -> Message:
    titles = tuple(msg("“{title}”", title=title) for title in rival.errors if title not in variant.errors)
    return msg_n("does not have the error {titles}", "does not have the errors {titles}", len(titles), titles=titles)


def _needs_no_support(variant: Assessment, rival: Assessment) -> tuple[Message, ...]:
    if rival.awaits_support and not variant.unconfirmed_support:
        return (msg("does not depend on a vendor's unconfirmed support"),)
    return ()


def _saving_claims(variant: Assessment, rival: Assessment) -> tuple[Message, ...]:
    """Return the claim that the variant costs less, if it is clearly cheaper; nothing in a tie."""
    if not is_clearly_cheaper(variant, rival):
        return ()
    return (msg("costs {difference}", difference=difference_of(variant, rival).text),)
