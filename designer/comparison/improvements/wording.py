"""Word an improvement: first the change with its gain, and then its price."""

from designer.assessment.assess import Assessment
from designer.assessment.conclusion import every_target, with_remaining_errors
from designer.base.texts import Message, as_message, msg, sentences
from designer.comparison.improvements.candidate import ChangedDesign
from designer.comparison.improvements.improvement import Improvement
from designer.comparison.improvements.judge import Gain
from designer.comparison.ranking.measures import OUTCOMES, OverviewTopic, time_text
from designer.comparison.ranking.order import better_outcomes, difference_of
from designer.infrastructure.storage.racks import SiteText, worded_for
from designer.model.policy import FailureCase

_DRAWBACKS: dict[OverviewTopic, Message | SiteText] = {
    OverviewTopic.NODE: msg("would cope worse with a failed server"),
    OverviewTopic.SITE: SiteText(msg("would cope worse with a lost site"), msg("would cope worse with a lost rack")),
    OverviewTopic.LINK: msg("would cope worse with a failed link between the sites"),
    OverviewTopic.SITE_THEN_NODE: msg("would run fewer VMs if a site and then a server failed"),
    OverviewTopic.HEADROOM: msg("would have less memory for the VMs after a failover"),
    OverviewTopic.WARNINGS: msg("would write more slowly"),
}


def worded(candidate: ChangedDesign, changed: Assessment, gain: Gain, reference: Assessment) -> Improvement:
    """``changed`` is the candidate's assessment. Its cost and its drawback are given against the ``reference``."""
    base = candidate.base.design
    if candidate.name is None:
        label = as_message(changed.design.label)
        opening = _gain_text(changed.design.label, changed, gain, reference)
    else:
        label = msg("{label} with {change}", label=base.label, change=candidate.name)
        claim = _gain_text(base.label, changed, gain, reference)
        opening = msg("With {changes}, variant {claim}", changes=candidate.changes, claim=claim)

    drawback = _drawback(changed, reference)
    if gain is Gain.LOWER_COST:
        price = drawback and msg("However, it {drawback}.", drawback=drawback)
    else:
        cost = difference_of(changed, reference)
        difference = cost.percent_text
        if candidate.name is None or base.id != reference.design.id:
            label_of_other = reference.design.label
            more_or_less = msg("{difference} than {label}", difference=difference, label=label_of_other)
            difference = more_or_less if cost.amount else msg("the same as {label}", label=label_of_other)
        price = msg("It would cost {difference}.", difference=difference)
        if drawback:
            price = msg("It would cost {difference}. However, it {drawback}.", difference=difference, drawback=drawback)
    return Improvement(base.id, label, candidate.changes, sentences(opening, price, candidate.caveat), changed)


def _gain_text(label: str, changed: Assessment, gain: Gain, reference: Assessment) -> Message:
    match gain:
        case Gain.MEETS_TARGETS:
            claim = msg("{label} would meet {every_target}.", label=label, every_target=every_target(changed))
            return with_remaining_errors(claim, changed)
        case Gain.AUTOMATIC_RECOVERY:
            time = time_text(max(effect.rto_s for effect in changed.singles.in_case(FailureCase.SITE)))
            texts = SiteText(
                msg("{label} would recover from a lost site automatically, in {time}.", label=label, time=time),
                msg("{label} would recover from a lost rack automatically, in {time}.", label=label, time=time),
            )
            return worded_for(texts, changed.design)
        case Gain.LOWER_COST:
            return msg(
                "Compared with {other}, variant {label} would cost {difference}.",
                other=reference.design.label,
                label=label,
                difference=difference_of(changed, reference).text,
            )
        case Gain.BETTER_OUTCOME:
            advantage = next(better_outcomes(changed, reference)).advantage(changed, reference)
            return msg("{label} {advantage}.", label=label, advantage=advantage)


def _drawback(changed: Assessment, reference: Assessment) -> Message | None:
    """Name the most important outcome that would be noticeably worse."""
    # Two failures in a row are slow to evaluate, and it is the number of nodes that decides them.
    has_fewer_nodes = len(changed.design.nodes) < len(reference.design.nodes)
    measures = [measure for measure in OUTCOMES if has_fewer_nodes or measure.topic is not OverviewTopic.SITE_THEN_NODE]
    worse = next(better_outcomes(reference, changed, measures), None)
    return None if worse is None else worded_for(_DRAWBACKS[worse.topic], changed.design)
