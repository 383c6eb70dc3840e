"""Rules for the cluster before anything fails: the nodes must reach each other and the witness."""

from collections.abc import Iterator

from designer.analysis.finding import Severity
from designer.analysis.lookups import cluster_sites, ids, site_pairs
from designer.analysis.rule import VOTES, Observation, Rule
from designer.base.texts import Message, msg, sentences
from designer.model.design import Design
from designer.model.witness import WitnessKind
from designer.resilience.cluster.votes import initial_quorum, is_witness_unreachable
from designer.resilience.evaluation.name_lists import named, nodes_text
from designer.resilience.evaluation.vote_texts import quorum_text
from designer.topology.down import Down
from designer.topology.links import connected_sites


def unreachable_witness(design: Design) -> Iterator[Observation]:
    """QU20: a witness that no node reaches cannot vote. With static votes it still raises the majority."""
    witness = design.witness
    if witness is not None and is_witness_unreachable(design):
        yield Observation(
            (witness.id, *ids(cluster_sites(design))),
            msg(
                "No node has a path to {witness}, so its vote is never available and it cannot break a tie.",
                witness=witness.name,
            ),
            msg("Put the witness disk on an array that the nodes have paths to.")
            if witness.kind is WitnessKind.DISK
            else msg("Give each site its own path to the witness.")
            if design.is_stretched
            else msg("Give the cluster a path to the witness."),
        )


def cluster_cannot_form(design: Design) -> Iterator[Observation]:
    """QU21: before anything fails, all nodes must be in one partition, and it must have quorum.

    QU11 covers a cluster without votes. A design that is blank, or has only its first site, is not checked.
    """
    if not design.nodes:
        if design.arrays or design.witness is not None or len(design.sites) > 1:
            yield Observation((), msg("The cluster has no nodes."), msg("Add at least one node to a site."))
        return
    quorum = initial_quorum(design)
    if not quorum.total or len(quorum.living) == len(design.nodes):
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
        _how_to_connect(design)
        if apart
        else msg("Make the witness reachable, or change the votes or the quorum model."),
    )


def _how_to_connect(design: Design) -> Message:
    if not design.is_stretched:
        return msg("Give every node an adapter in the same cluster network.")
    for sites in map(ids, site_pairs(design)):
        if not connected_sites(design, Down(), *sites):
            return msg("Draw a LAN link between {sites}.", sites=named(design, sites))
    return msg("Give every node an adapter in a cluster network, and let the inter-site LAN carry that network.")


RULES: tuple[Rule, ...] = (
    Rule("QU20", Severity.ERROR, msg("Unreachable witness"), unreachable_witness, ("S42",)),
    Rule("QU21", Severity.ERROR, msg("Cluster cannot form"), cluster_cannot_form, ("S42",), heeds=VOTES),
)
