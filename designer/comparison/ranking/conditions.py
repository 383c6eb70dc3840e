"""What a recommendation depends on: things that the client or a vendor must provide."""

from designer.assessment.assess import Assessment
from designer.assessment.missing_vote import voting_sites
from designer.base.texts import Message, msg, sentences
from designer.base.units import milliseconds_text
from designer.comparison.ranking.measures import has_third_site
from designer.planning.blueprint import WitnessPlace
from designer.planning.extent import inter_site_links
from designer.planning.reshape import witness_place
from designer.planning.sizing.distance import assumes_one_location

_DISTANT_RTT_US = 2000


def conditions_text(first: Assessment) -> Message | None:
    """Say what the first place depends on; None if it is nothing but the targets and the costs."""
    one_location = msg("both racks being in one location") if assumes_one_location(first.design) else None
    voteless = tuple(node.name for node in first.design.nodes if not node.votes)
    votes = msg("{nodes} having no quorum vote", nodes=voteless) if voteless else None
    needs = tuple(filter(None, (one_location, _tight_latency(first), _third_location(first), votes)))
    depends = msg("The design depends on {needs}.", needs=needs) if needs else None

    support = first.vendor_conditions
    return sentences(depends, *support) if depends or support else None


def _tight_latency(variant: Assessment) -> Message | None:
    """Return a condition on the latency, if distant sites use more than half of the strictest limit.

    A carrier's longer route could easily use up the rest.
    """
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


def _third_location(variant: Assessment) -> Message | None:
    """Return a condition if the variant needs a third site or a cloud witness, or else None."""
    place = witness_place(variant.design)
    if place is WitnessPlace.THIRD:
        return msg("a witness at a third site")
    if has_third_site(variant):
        return msg("a third site")
    if place is WitnessPlace.CLOUD and len(voting_sites(variant.design)) > 1:
        return msg("a cloud witness that both sites can reach")
    return None
