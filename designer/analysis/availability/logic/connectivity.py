"""Heartbeat and witness reachability as BDDs."""

from collections.abc import Iterable
from dataclasses import dataclass
from itertools import pairwise, product

from designer.analysis.availability.logic.bdd import FALSE, TRUE, Bdd
from designer.analysis.availability.logic.losses import ElementStates
from designer.analysis.availability.logic.mediation import Mediation
from designer.analysis.availability.logic.site_links import SiteLinks, transitive_closure
from designer.model.design import Design
from designer.model.node import Node
from designer.model.witness import WitnessKind
from designer.resilience.cluster.votes import Votes
from designer.storage.arbitration import is_remote, mediator_site

_ANY = ""
AMPLE_SPARE_VOTES = 6
"""Smallest surplus of votes for which an abridged count does not follow the failures of single nodes."""
_MOST_CLASSES = 4


@dataclass(frozen=True)
class NodeClass:
    """A node class: nodes of one site on the same networks. Those that are up and connected exchange heartbeats."""

    site: str
    networks: tuple[str, ...]
    nodes: tuple[Node, ...]


class Connectivity:
    """BDDs for heartbeat and witness reachability, by node class.

    If ``abridged``, a partition with ample spare votes keeps its majority. The count is then exact unless at least
    ``fewest_ignored`` nodes have failed individually, which is None while no count was abridged.
    """

    def __init__(self, design: Design, diagram: Bdd, lost: ElementStates, *, abridged: bool = False) -> None:
        self._abridged = abridged
        self.fewest_ignored: int | None = None
        self.design = design
        self.diagram = diagram
        self.lost = lost
        self.sites = SiteLinks(lost)
        self.mediation = Mediation(lost, self.sites)
        networks = tuple(network.id for network in self.design.networks) or (_ANY,)
        self.companies = self._node_classes(networks)
        self.company_of = {node.id: at for at, company in enumerate(self.companies) for node in company.nodes}
        self.present = {node.id: self._present(node) for node in self.design.nodes}
        self.alone = {
            node.id: self.diagram.both(self.lost.up("nodes", node.id), self.diagram.negation(self.present[node.id]))
            for node in self.design.nodes
        }
        self.any_present = [
            self.diagram.some(self.present[node.id] for node in company.nodes) for company in self.companies
        ]
        self.hears = self._heartbeat_closure(networks)

    def _node_classes(self, networks: tuple[str, ...]) -> tuple[NodeClass, ...]:
        found: dict[tuple[str, tuple[str, ...]], list[Node]] = {}
        for node in self.design.nodes:
            own = tuple(sorted({nic.network for nic in node.nics})) if node.nics else networks
            found.setdefault((node.site, own), []).append(node)
        return tuple(NodeClass(site, own, tuple(nodes)) for (site, own), nodes in found.items())

    def _present(self, node: Node) -> int:
        """Return the BDD for "the node is up and connected". Its adapters form a single variable."""
        works = self.lost.up("nodes", node.id)
        if not node.nics:
            return works
        some = self.diagram.some(self.lost.up("nics", (node.id, nic.network)) for nic in node.nics)
        return self.diagram.both(works, some)

    def _link_up(self, line_id: str, ends: Iterable[str]) -> int:
        return self.diagram.every((self.lost.up("links", line_id), *(self.lost.up("sites", end) for end in ends)))

    def _heartbeat_closure(self, networks: tuple[str, ...]) -> dict[tuple[int, int], int]:
        """Return, per pair of classes, the BDD for "they exchange heartbeats", directly or transitively."""
        lines = [
            (line, frozenset(line.networks or networks), self._link_up(line.id, (line.a, line.b)))
            for line in self.design.network_links
        ]
        # Networks with the same members and links are equivalent.
        unlike: dict[object, str] = {}
        for network in networks:
            members = tuple(at for at, node_class in enumerate(self.companies) if network in node_class.networks)
            unlike.setdefault((members, tuple(line.id for line, own, _ in lines if network in own)), network)
        edges: dict[tuple[object, object], int] = {}

        def join(source: object, other: object, when: int) -> None:
            for pair in ((source, other), (other, source)):
                edges[pair] = self.diagram.either(when, edges.get(pair, FALSE))

        for network in unlike.values():
            for at, company in enumerate(self.companies):
                if network in company.networks:
                    join(at, (network, company.site), TRUE)
            for line, own, up in lines:
                if network in own:
                    join((network, line.a), (network, line.b), up)
        weights = {at: self.any_present[at] for at in range(len(self.companies))}
        found = transitive_closure(self.diagram, edges, weights)
        both = product(range(len(self.companies)), repeat=2)
        return {
            (source, other): TRUE if source == other else found.get((source, other), FALSE) for source, other in both
        }

    def has_votes(self, node_class: int, at_least: int, votes: Votes) -> int:
        """Return the BDD for "this class's partition holds at least ``at_least`` node votes"."""
        if at_least <= 0:
            return TRUE
        has_spare = votes.of(self.design.node_ids) - at_least >= AMPLE_SPARE_VOTES
        if self._abridged and has_spare and len(self.companies) <= _MOST_CLASSES:
            return self._has_votes_abridged(node_class, at_least, votes)
        counted = [TRUE, *[FALSE] * at_least]
        # Count in reverse variable order, so that each further node costs one ITE per vote.
        for at in reversed(range(len(self.companies))):
            heard = self.hears[node_class, at]
            if heard != FALSE:
                more = self._with_votes_of(self.companies[at], votes, counted)
                counted = [self.diagram.choose(heard, many, before) for many, before in zip(more, counted, strict=True)]
        return counted[at_least]

    def _has_votes_abridged(self, node_class: int, at_least: int, votes: Votes) -> int:
        """Split by which classes take part, and count single nodes only where few votes are spare."""
        diagram = self.diagram
        voters = [[self.present[node.id] for node in one.nodes if votes.of((node.id,))] for one in self.companies]

        def split(at: int, joined: list[int]) -> int:
            if at < len(voters):
                joins = diagram.both(self.hears[node_class, at], diagram.some(voters[at]))
                return diagram.choose(joins, split(at + 1, joined + voters[at]), split(at + 1, joined))
            spare = len(joined) - at_least
            if spare < 0:
                return FALSE
            if spare >= AMPLE_SPARE_VOTES:
                self.fewest_ignored = min(spare + 1, self.fewest_ignored or spare + 1)
                return TRUE
            at_most = [TRUE] * (spare + 1)  # at most 0, 1, 2, … voters are absent
            for here in reversed(joined):
                at_most = [diagram.choose(here, many, fewer) for fewer, many in pairwise([FALSE, *at_most])]
            return at_most[spare]

        return split(0, [])

    def gathers(self, company: int, need: int, votes: Votes) -> int:
        """The released name of :meth:`has_votes`."""
        return self.has_votes(company, need, votes)

    def _with_votes_of(self, company: NodeClass, votes: Votes, counted: list[int]) -> list[int]:
        """Add the class's votes to ``counted``, the BDDs for "at least 0, 1, 2, … votes are present"."""
        for node in reversed(company.nodes):
            if votes.of((node.id,)):
                here = self.present[node.id]
                counted = [TRUE] + [self.diagram.choose(here, fewer, many) for fewer, many in pairwise(counted)]
        return counted

    def witness_for(self, company: int) -> int:
        """Return the BDD for "this class's partition reaches the witness"."""
        diagram = self.diagram
        return diagram.some(
            diagram.both(self.hears[company, at], self._witness_at(node_class, is_own=at == company))
            for at, node_class in enumerate(self.companies)
            if self.hears[company, at] != FALSE
        )

    def _witness_at(self, company: NodeClass, *, is_own: bool) -> int:
        diagram, witness = self.diagram, self.design.witness
        if witness is not None and witness.kind is WitnessKind.DISK:
            return diagram.some(diagram.both(self.present[node.id], self.witness_disk(node)) for node in company.nodes)
        here = TRUE if is_own else diagram.some(self.present[node.id] for node in company.nodes)
        return diagram.both(here, self._share_from(company.site))

    def witness_disk(self, node: Node) -> int:
        """Return the BDD for "the node reaches the disk witness"; false for other witness types."""
        witness = self.design.witness
        if witness is None or witness.kind is not WitnessKind.DISK or witness.array is None:
            return FALSE
        diagram, sides = self.diagram, self.mediation.witness_sides
        reached = diagram.some(diagram.both(when, self.lost.reaches(node, array)) for array, when in sides.items())
        return diagram.both(self.lost.up("witness", ""), reached)

    def _share_from(self, site: str) -> int:
        """Return the BDD for "the site reaches the file share or cloud witness". Mirrors ``reaches_witness``."""
        witness, diagram = self.design.witness, self.diagram
        if witness is None:
            return FALSE
        up = diagram.both(self.lost.up("witness", ""), self.lost.up("sites", site))
        if witness.site is not None:
            up = diagram.both(up, self.lost.up("sites", witness.site))
        if witness.site == site:
            return up
        design, mediator = self.design, self.design.mediator
        elsewhere = (
            mediator and is_remote(design, mediator_site(design, mediator)) and not is_remote(design, witness.site)
        )
        ways = [] if elsewhere else [self.sites.witness_path(site)]
        if witness.site is not None:
            ways.append(self.sites.connected(site, witness.site))
        return diagram.both(up, diagram.some(ways))
