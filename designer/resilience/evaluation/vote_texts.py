"""Explain a vote count: which partition keeps quorum, with how many votes, and what was assumed."""

from collections.abc import Iterable

from designer.base.texts import Message, msg, msg_n, sentences
from designer.model.design import Design
from designer.resilience.cluster.votes import (
    Quorum,
    Votes,
    decisive_pick,
    favoured_site,
    has_preferred_site,
    last_voter,
    may_survive_even_split,
)
from designer.resilience.evaluation.name_lists import nodes_opening, nodes_text

LAST_NODE_NEEDS_WITNESS = msg(
    "Dynamic quorum does not help here, because it keeps at least three votes in the count. The last voting server "
    "therefore needs the witness for a majority. Microsoft describes this for Windows Server 2012 R2, and we assume "
    "that later versions do the same."
)


def quorum_text(design: Design, quorum: Quorum) -> Message | None:
    """Who keeps quorum and why; None while all nodes stay together."""
    if quorum.is_race:
        return _race_text(design, quorum)
    if not quorum.total:
        return msg("There are no quorum votes, so the cluster cannot start.")
    if not quorum.winners and not quorum.gathered:
        counted = msg("No partition has quorum: no running server has a vote.")
    elif not quorum.winners:
        counted = msg(
            "No partition has quorum: {need} of the {total} votes are needed, but the strongest partition has only "
            "{most} of them.",
            need=quorum.need,
            total=quorum.total,
            most=quorum.gathered,
        )
    elif len(quorum.active_members) == len(design.nodes):
        return None
    else:
        counted = _kept_text(design, quorum)
    if quorum.standings and quorum.lost_witness_host and design.witness_host is not None:
        counted = sentences(msg("The witness is down with its host, {host}.", host=design.witness_host.name), counted)
    return sentences(counted, tie_break_text(design, quorum))


def tie_break_text(design: Design, quorum: Quorum) -> Message | None:
    """Return a caveat if the count depends on a tie-break, or on a rule that is documented in part; else None."""
    if quorum.votes is None:
        return None
    running = [node_id for standing in quorum.standings for node_id in standing.nodes]
    if not quorum.winners and last_voter(design, quorum.votes) in running:
        return LAST_NODE_NEEDS_WITNESS
    if may_survive_even_split(design, quorum):
        return msg(
            "This is the cautious result: Microsoft says that the preferred site wins a split without the witness, "
            "but not whether the witness may fail at the same moment."
        )
    return chance_text(design, quorum.votes, (standing.nodes for standing in quorum.standings))


def chance_text(design: Design, votes: Votes, groups: Iterable[Iterable[str]]) -> Message | None:
    """Return a caveat if the tie-break decides whether one of these groups of nodes has quorum."""
    picked = decisive_pick(design, votes, groups)
    if picked is None:
        return None
    return msg(
        "This is not certain: the cluster picks the server that loses its vote in a tie-break, and {node} is assumed.",
        node=design.name_of(picked),
    )


def _race_text(design: Design, quorum: Quorum) -> Message:
    first = nodes_text(design, quorum.active_members)
    race = msg(
        "{first} on one side and {second} on the other can each reach {need} of {total} votes with the witness: the "
        "side that locks it first keeps quorum.",
        first=first,
        second=nodes_text(design, quorum.winners[1]),
        need=quorum.need,
        total=quorum.total,
    )
    site = favoured_site(design)
    favoured = [side for side in quorum.winners if any(design.node(node_id).site == site for node_id in side)]
    if favoured != [quorum.active_members]:
        return sentences(race, msg("Neither side has an advantage; the first is assumed to win."))
    if has_preferred_site(design):
        return sentences(race, msg("The side at the preferred site, {first}, is assumed to win.", first=first))
    return sentences(race, msg("The side that held the core group, {first}, is assumed to win.", first=first))


def _kept_text(design: Design, quorum: Quorum) -> Message:
    count, nodes = len(quorum.active_members), nodes_opening(design, quorum.active_members)
    have, total, need = quorum.gathered, quorum.total, quorum.need
    if quorum.needed_witness:
        return msg_n(
            "{nodes} with the witness keeps quorum: {have} of {total} votes, {need} needed.",
            "{nodes} with the witness keep quorum: {have} of {total} votes, {need} needed.",
            count,
            nodes=nodes,
            have=have,
            total=total,
            need=need,
        )
    if quorum.strongest is not None and quorum.strongest.reaches_witness:
        return msg_n(
            "{nodes} keeps quorum: {have} of {total} votes including the witness, {need} needed.",
            "{nodes} keep quorum: {have} of {total} votes including the witness, {need} needed.",
            count,
            nodes=nodes,
            have=have,
            total=total,
            need=need,
        )
    return msg_n(
        "{nodes} keeps quorum: {have} of {total} votes, {need} needed.",
        "{nodes} keep quorum: {have} of {total} votes, {need} needed.",
        count,
        nodes=nodes,
        have=have,
        total=total,
        need=need,
    )
