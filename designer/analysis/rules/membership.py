"""Rules for the cluster before anything fails: the nodes must reach each other and the witness."""

from collections.abc import Iterator

from designer.analysis.by_architecture import analysis_of
from designer.analysis.finding import Severity
from designer.analysis.lookups import cluster_sites, ids
from designer.analysis.rule import Observation, Rule
from designer.base.texts import msg, sentences
from designer.model.design import Design
from designer.model.witness import WitnessKind
from designer.resilience.cluster.votes import initial_quorum, is_witness_unreachable
from designer.resilience.evaluation.name_lists import nodes_text
from designer.resilience.evaluation.vote_texts import quorum_text


def unreachable_witness(design: Design) -> Iterator[Observation]:
    """QU20: a witness that no node reaches cannot vote. With static votes it still raises the majority."""
    witness = design.witness
    if witness is not None and is_witness_unreachable(design):
        yield Observation(
            (witness.id, *ids(cluster_sites(design))),
            msg(
                "No server has a path to {witness}, so its vote is never available and it cannot break a tie.",
                witness=witness.name,
            ),
            msg("Put the witness disk on an array that the servers have paths to.")
            if witness.kind is WitnessKind.DISK and design.arrays
            else analysis_of(design).disk_witness_remedy
            if witness.kind is WitnessKind.DISK
            else analysis_of(design).witness_path_remedy,
        )


def cluster_cannot_form(design: Design) -> Iterator[Observation]:
    """QU21: before anything fails, all nodes must be in one partition, and it must have quorum.

    QU11 covers a cluster without votes. A design that is blank, or has only its first site, is not checked.
    """
    if not design.nodes:
        if design.arrays or design.witness is not None or len(design.sites) > 1:
            yield Observation((), msg("The cluster has no servers."), msg("Add at least one server to a site."))
        return
    quorum = initial_quorum(design)
    if not quorum.total or len(quorum.active_members) == len(design.nodes):
        return
    joined = quorum.strongest.nodes if quorum.strongest is not None else ()
    apart = tuple(node.id for node in design.nodes if node.id not in joined)
    yield Observation(
        apart or joined,
        sentences(
            msg(
                "No cluster network connects {apart} with {joined}, so they cannot form one cluster.",
                apart=nodes_text(design, apart),
                joined=nodes_text(design, joined),
            )
            if apart
            else None,
            None if quorum.winners else sentences(msg("The cluster cannot start."), quorum_text(design, quorum)),
        ),
        analysis_of(design).partition_remedy()
        if apart
        else msg("Make the witness reachable, or change the votes or the quorum model."),
    )


RULES: tuple[Rule, ...] = (
    Rule("QU20", Severity.ERROR, msg("Unreachable witness"), unreachable_witness, ("S42",)),
    Rule("QU21", Severity.ERROR, msg("Cluster cannot form"), cluster_cannot_form, ("S42",)),
)
