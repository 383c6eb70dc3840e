"""The quorum chapter: vote assignment and the surviving partition after each failure."""

from collections import defaultdict
from collections.abc import Sequence

from designer.base.texts import Message, msg, msg_n, sentences
from designer.model.design import Design
from designer.model.labels.choice_labels import name_of_choice
from designer.model.unknowns import has_unknown_failover
from designer.report.clusters import by_cluster, real_clusters
from designer.report.content import Align, Block, Cell, Column, Paragraph, Row, Section, Table, Text
from designer.report.evidence import AnalysedDesign
from designer.report.row_grouping import failed_sites, merge_failure_rows, merge_identical_rows
from designer.report.sections.failures import failure_cell
from designer.report.sections.inventory.products import arbitration_paragraphs
from designer.resilience.cluster.votes import (
    Quorum,
    decisive_pick,
    has_dynamic_witness,
    initial_quorum,
    initial_votes,
    reachable_witness_vote,
    uses_dynamic_votes,
    witness_vote_configured,
)
from designer.resilience.evaluation.matrix import Row as FailureRow
from designer.resilience.evaluation.name_lists import nodes_text

_MOST_FAILURES_APART = 60


def quorum_section(studied: AnalysedDesign, *, with_failures: bool = True) -> Section:
    """Build the section on the cluster's votes and quorum.

    The votes after each failure are left out for two clusters, which share no vote.
    """
    design = studied.design
    blocks = list(by_cluster(design, real_clusters(design), _assignment))
    relevant = [row for row in studied.failures if not design.replica and _affects_quorum(design, row.verdict.quorum)]
    rows = _rows(design, list(merge_failure_rows(design, relevant)))
    if rows and with_failures and not has_unknown_failover(design):
        columns = (
            Column(msg("Failure"), share=3),
            Column(msg("Votes available"), Align.RIGHT),
            Column(msg("Needed"), Align.RIGHT),
            Column(msg("Quorum retained by"), share=2),
            Column(msg("Outcome"), share=2),
        )
        notes = [msg("Failures that leave all servers connected do not affect quorum and are omitted.")]
        if witness_vote_configured(design):
            notes.append(msg("The available votes include the witness whenever it is reachable and has a vote."))
        if any(row.verdict.quorum.need != initial_votes(design).need for row in relevant):
            notes.append(
                msg("Where one failure follows another, the votes are those that dynamic quorum left in between.")
            )
        table = Table(msg("Votes after each failure"), columns, rows, sentences(*notes), name="votes-after-failures")
        blocks.append(table)
    return Section(msg("Cluster and quorum"), tuple(blocks))


def _assignment(cluster: Design) -> tuple[Block, ...]:
    return Paragraph(_intro(cluster), name="introduction"), *arbitration_paragraphs(cluster), _votes(cluster)


def _intro(design: Design) -> Message:
    quorum = initial_quorum(design)
    kind = (
        msg("Votes adjust to the cluster membership (dynamic quorum).")
        if uses_dynamic_votes(design)
        else msg("Votes are static: failed members still count towards the total.")
    )
    return msg(
        "The cluster {name} uses {mode}, with {total} currently counted and {need} needed for quorum. {kind} Servers "
        "without a majority stop, even if they are healthy.",
        name=design.cluster.name,
        mode=name_of_choice(design.cluster.quorum.mode),
        total=msg_n("{n} vote", "{n} votes", quorum.gathered),
        need=quorum.need,
        kind=kind,
    )


def _votes(design: Design) -> Table:
    votes = initial_votes(design)
    voters: list[tuple[str, tuple[Cell | Text, ...]]] = []
    for node_id, vote in votes.nodes:
        node = design.node(node_id)
        voters.append((node.name, (design.name_of(node.site), str(node.votes), str(vote))))
    rows = list(merge_identical_rows(voters))
    if design.witness is not None:
        where = design.name_of(design.share_site) if design.share_site else "–"
        given = str(witness_vote_configured(design))
        rows.append((Cell(design.witness.name, strong=True), where, given, str(reachable_witness_vote(design))))
    columns = (
        Column(msg("Member"), share=2),
        Column(msg("Site"), share=2),
        Column(msg("Configured votes"), Align.RIGHT),
        Column(msg("Current votes"), Align.RIGHT),
    )
    note = msg(
        "Current votes are those counted while all members are up. If the total would be even, the cluster removes "
        "one vote."
    )
    return Table(msg("Votes"), columns, tuple(rows), note=note if has_dynamic_witness(design) else "", name="votes")


def _affects_quorum(design: Design, quorum: Quorum) -> bool:
    whole = len(quorum.standings) == 1 and len(quorum.standings[0].nodes) == len(design.nodes)
    return not whole or not quorum.winners


def _rows(design: Design, failures: Sequence[FailureRow]) -> tuple[Row, ...]:
    """One row per failure; in a long table, node failures with equal votes, survivors and outcome share one."""
    is_long = len(failures) > _MOST_FAILURES_APART
    alike: defaultdict[tuple[object, tuple[Cell | Text, ...]], list[Message]] = defaultdict(list)
    for row in failures:
        kind = (is_long and failed_sites(design, row)) or row.event
        alike[kind, _cells(design, row)].append(row.title)
    return tuple((Cell(_title(*titles), capital=True), *cells) for (_, cells), titles in alike.items())


def _title(first: Message, *others: Message) -> Message:
    if not others:
        return first
    return msg_n("{first} (and {n} similar case)", "{first} (and {n} similar cases)", len(others), first=first)


def _cells(design: Design, row: FailureRow) -> tuple[Cell | Text, ...]:
    quorum = row.verdict.quorum
    return (
        str(quorum.gathered),
        str(quorum.need),
        _survivors(design, quorum),
        failure_cell(design, row),
    )


def _survivors(design: Design, quorum: Quorum) -> Text:
    survivors = _assumed_survivors(design, quorum)
    picked = quorum.votes and decisive_pick(design, quorum.votes, (standing.nodes for standing in quorum.standings))
    if not picked:
        return survivors
    return msg(
        "{survivors}, if the random tie-break removed the vote of {node}",
        survivors=survivors,
        node=design.name_of(picked),
    )


def _assumed_survivors(design: Design, quorum: Quorum) -> Text:
    if not quorum.winners:
        return msg("none: the cluster stops")
    names = nodes_text(design, quorum.active_members)
    if quorum.is_race:
        return msg("{names}, if they lock the witness first", names=names)
    return msg("{names} with the witness", names=names) if quorum.needed_witness else names
