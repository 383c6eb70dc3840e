"""The neighbours of the recommended variant by cost: what paying less would lose, and what paying more would buy."""

from collections.abc import Iterator, Sequence
from itertools import islice

from msgspec import Struct

from designer.assessment.assess import Assessment
from designer.assessment.conclusion import has_unsupported_nodes
from designer.assessment.drawbacks import case_clause, tier_miss
from designer.assessment.effects import FailureKind
from designer.assessment.stopped_replication import lone_replicators_text
from designer.assessment.target_texts import the_targets_text
from designer.base.texts import Message, msg, msg_n, sentence_of, sentences
from designer.comparison.ranking.cost_wording import explained_difference
from designer.comparison.ranking.measures import FAILURE_OUTCOMES, OverviewTopic, is_noticeably_shorter, time_text
from designer.comparison.ranking.order import (
    better_outcomes,
    difference_of,
    first_lead,
    has_unsuitable_storage,
    is_ruled_out,
    is_too_far,
    lacks_local_node,
    missed_only_by,
    recovers_better,
    standing,
)
from designer.planning.sizing.distance import assumes_one_location, exceeds_one_location

_MOST_GAINS = 2


class CostStep(Struct, frozen=True):
    """The description of a neighbour of the recommended variant: a step down, a step up or the runner-up."""

    design: str
    title: Message
    text: Message


def step_down(first: Assessment, rivals: Sequence[Assessment]) -> CostStep | None:
    """Describe the next cheaper variant and the target that it misses. The rivals must not be tied with the first."""
    cheaper = [rival for rival in _suitable(rivals) if difference_of(rival, first).amount < 0]
    if not cheaper:
        return None
    working = [rival for rival in cheaper if not rival.idle_count and not is_ruled_out(rival)]
    rival = max(working or cheaper, key=lambda variant: variant.total.amount)
    shortfall = _shortfall(rival, first)
    saving = msg("It {cost}, but {shortfall}.", cost=_cost_clause(rival, first), shortfall=shortfall)
    consequence = missed_recovery_text(rival, first) if working else None
    title = msg("One step down: {label}", label=rival.design.label)
    return CostStep(rival.design.id, title, sentences(saving, consequence))


def step_up(first: Assessment, rivals: Sequence[Assessment]) -> CostStep | None:
    """Describe the next dearer variant that is as sound and a step up; None if there is none."""
    rival = next((rival for rival in _dearer_equals(first, rivals) if _is_step_up(rival, first)), None)
    if rival is None:
        return None
    title = msg("One step up: {label}", label=rival.design.label)
    return CostStep(rival.design.id, title, _gains_text(rival, first))


def _drawback_text(rival: Assessment, first: Assessment) -> Message | None:
    lead = first_lead(first, rival)
    return msg("But the cheaper variant {claim}.", claim=lead.advantage(first, rival)) if lead else None


def _is_step_up(rival: Assessment, first: Assessment) -> bool:
    """Whether the rival has a better outcome than the first, and no worse one.

    A failed link and the speed of writes may be worse. A variant that makes more use of its second site depends more on
    the links to it, and the text says so.
    """
    measures = (measure for measure in FAILURE_OUTCOMES if measure.topic is not OverviewTopic.LINK)
    is_worse = any(measure.is_ahead(first, rival) for measure in measures)
    return not is_worse and any(better_outcomes(rival, first))


def _gains_text(rival: Assessment, first: Assessment) -> Message:
    gains = [measure.advantage(rival, first) for measure in islice(better_outcomes(rival, first), _MOST_GAINS)]
    text = msg("It {cost}. In return, it {gain}.", cost=_cost_clause(rival, first), gain=gains[0])
    further = [msg("It also {gain}.", gain=gain) for gain in (*gains[1:], *_protection_gains(rival, first))]
    return sentences(text, *further, _drawback_text(rival, first))


def _protection_gains(rival: Assessment, first: Assessment) -> Iterator[Message]:
    """Yield clauses on how the rival protects the data better, in ways that no row of outcomes shows."""
    theirs = rival.singles.worst_case(FailureKind.SITE)
    ours = first.singles.worst_case(FailureKind.SITE)
    if theirs is None or ours is None or theirs.rpo_s:
        return
    if ours.rpo_s and theirs.response < ours.response:
        yield msg("keeps all replicated data if a site is lost")
    is_first_exposed = lone_replicators_text(first.design, first.singles.of()) is not None
    if is_first_exposed and lone_replicators_text(rival.design, rival.singles.of()) is None:
        yield msg("keeps replicating while any one server is down")


def _array_gain(rival: Assessment, first: Assessment) -> Message | None:
    """Return a clause if the rival interrupts the VMs noticeably less when an array fails, or else None.

    The overview has no row for that failure, although it is what some storage costs more for.
    """
    theirs = rival.singles.worst_case(FailureKind.ARRAY)
    ours = first.singles.worst_case(FailureKind.ARRAY)
    if theirs is None or ours is None:
        return None
    if not rival.design.arrays:
        return None  # its pool stands in for the array, and fails in other ways
    their_s, our_s = (max(worst.rto_s, worst.io_pause_s) for worst in (theirs, ours))
    if not is_noticeably_shorter(their_s, our_s):
        return None
    claim = msg("interrupts the VMs less when an array fails")
    return msg("{claim} ({mine} instead of {theirs})", claim=claim, mine=time_text(their_s), theirs=time_text(our_s))


def runner_up(first: Assessment, rivals: Sequence[Assessment]) -> CostStep | None:
    """Describe the second in rank if it is as sound and dearer, but no step up. The rivals must be ranked."""
    if not _dearer_equals(first, rivals[:1]) or _is_step_up(rivals[0], first):
        return None
    rival = rivals[0]
    title = msg("Runner-up: {label}", label=rival.design.label)
    if recovers_better(rival, first):
        return CostStep(rival.design.id, title, _gains_text(rival, first))
    cost = _cost_clause(rival, first)
    if gain := _array_gain(rival, first):
        gained = msg("It {cost}. In return, it {gain}.", cost=cost, gain=gain)
        return CostStep(rival.design.id, title, sentences(gained, _drawback_text(rival, first)))
    if lead := first_lead(first, rival):
        claim = lead.advantage(first, rival)
        text = msg("It {cost}, and {label} {claim}.", cost=cost, label=first.design.label, claim=claim)
        return CostStep(rival.design.id, title, text)
    return CostStep(rival.design.id, title, msg("It {cost}, yet does not recover noticeably better.", cost=cost))


def _suitable(rivals: Sequence[Assessment]) -> list[Assessment]:
    return [rival for rival in rivals if not has_unsuitable_storage(rival)]


def _dearer_equals(first: Assessment, rivals: Sequence[Assessment]) -> list[Assessment]:
    """Return the dearer variants that do as well on targets and errors, the cheapest first."""
    equals = [rival for rival in _suitable(rivals) if standing(rival) == standing(first)]
    dearer = [rival for rival in equals if difference_of(rival, first).amount > 0]
    return sorted(dearer, key=lambda rival: rival.total.amount)


def missed_recovery_text(rival: Assessment, first: Assessment) -> Message | None:
    """Say what the gravest recovery target that only the rival misses means for the VMs."""
    check = next((check for check in missed_only_by(rival, first) if check.case is not None), None)
    if check is None or check.case is None:
        return None
    if check.tier is not None:
        return tier_miss(rival)
    clause = case_clause(rival, check.case)
    return clause and sentence_of(clause)


def _cost_clause(rival: Assessment, first: Assessment) -> Message:
    """Say, without a subject, what the rival costs more or less, with its number of servers if that explains it."""
    difference = difference_of(rival, first)
    cost = msg("costs {difference}", difference=explained_difference(rival, first))
    more_servers = rival.hardware.nodes - first.hardware.nodes
    if more_servers * difference.amount <= 0:
        return cost
    count = abs(more_servers)
    servers = msg("one server") if count == 1 else msg_n("{n} server", "{n} servers", count)
    if more_servers > 0:
        return msg("has {servers} more and {cost}", servers=servers, cost=cost)
    return msg("has {servers} fewer and {cost}", servers=servers, cost=cost)


def _shortfall(rival: Assessment, first: Assessment) -> Message:
    """Say, without a subject, why a variant stands behind the first whatever it costs."""
    if obstacle := _obstacle(rival, first):
        return obstacle
    if missed := missed_only_by(rival, first):
        return msg("does not meet {targets}", targets=the_targets_text(rival.design, missed))
    if lacks_local_node(rival) and not lacks_local_node(first):
        return msg("has no second local server for the VMs of a failed one")
    titles = tuple(msg("“{title}”", title=title) for title in rival.errors if title not in first.errors)
    if titles:
        return msg_n("has the error {titles}", "has the errors {titles}", len(titles), titles=titles)
    if assumes_one_location(rival.design):
        return msg("survives only a lost rack, and needs one location, which is not confirmed")
    if rival.awaits_support:
        return msg("needs the server vendor's support, which is not confirmed")
    return msg("cannot work with the available bandwidth")


def _obstacle(rival: Assessment, first: Assessment) -> Message | None:
    """Say, without a subject, why the rival cannot work as designed where the first can."""
    if rival.idle_count > first.idle_count:
        return msg("has VMs that cannot run")
    if has_unsupported_nodes(rival) and not has_unsupported_nodes(first):
        return msg("has servers that its storage product does not support")
    if is_too_far(rival) and not is_too_far(first):
        if exceeds_one_location(rival.design):
            return msg("needs both sites in one location")
        return msg("cannot replicate synchronously between these sites")
    if rival.cannot_mirror and not first.cannot_mirror:
        return msg("cannot work with the available bandwidth")
    return None
