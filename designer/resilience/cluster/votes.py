"""Quorum vote counting: static votes, dynamic quorum by Windows version, and arbitration for the witness.

This is the only place that decides which partition keeps quorum, which prevents split brain (docs/model/quorum.md, S42,
S46).
"""

from collections.abc import Iterable, Mapping
from copy import replace
from dataclasses import dataclass, field

from msgspec import Struct

from designer.base.errors import DesignerError
from designer.base.ids import natural_key
from designer.base.lazy import cached_property
from designer.base.texts import msg
from designer.infrastructure.storage.access import is_witness_host_down, reaches_witness
from designer.infrastructure.storage.racks import preferred_site
from designer.infrastructure.topology.down import Down
from designer.infrastructure.topology.reach import partitions
from designer.model.design import Design
from designer.model.era import facts
from designer.model.health import down_nodes, has_failed_witness
from designer.model.policy import QuorumMode
from designer.model.site import SiteRole
from designer.model.witness import WitnessKind


class Votes(Struct, frozen=True):
    """The current votes of every configured node (0 or 1), in design order, and of the witness.

    ``members`` is the last cluster membership; only these nodes have the latest cluster database. ``weights`` has
    the NodeWeight of each node on which an administrator has changed it during a run.
    """

    nodes: tuple[tuple[str, int], ...]
    witness: int
    members: tuple[str, ...]
    weights: tuple[tuple[str, int], ...] = ()

    @property
    def total(self) -> int:
        return sum(vote for _, vote in self.nodes) + self.witness

    @property
    def need(self) -> int:
        """The strict majority of :attr:`total`; at least 1."""
        return self.total // 2 + 1

    def of(self, node_ids: Iterable[str]) -> int:
        """The votes the named nodes hold together."""
        named = set(node_ids)
        return sum(vote for node_id, vote in self.nodes if node_id in named)


class PartitionVotes(Struct, frozen=True):
    """One partition: its node votes, and whether it can reach (and so arbitrate for) the witness."""

    nodes: tuple[str, ...]
    own: int
    reaches_witness: bool

    @property
    def gathered(self) -> int:
        """The node votes plus the witness vote, if the partition reaches a witness that has one."""
        return self.own + int(self.reaches_witness)


@dataclass(frozen=True)
class Quorum:
    """The result of a vote count: the partitions, and those that can have quorum.

    ``winners`` is empty (the cluster stops everywhere), holds one partition, or holds several that race for the
    witness, the default winner first. ``needed_witness`` is whether the first winner depends on the witness vote.
    ``votes`` are the votes that were counted. ``lost_witness_host`` is whether a voting witness is down with its host.
    """

    standings: tuple[PartitionVotes, ...]
    winners: tuple[tuple[str, ...], ...]
    needed_witness: bool
    need: int
    total: int
    votes: Votes | None = field(default=None, compare=False, repr=False)
    lost_witness_host: bool = field(default=False, compare=False, repr=False)

    @property
    def is_race(self) -> bool:
        """Whether two sides can win the witness."""
        return len(self.winners) > 1

    @property
    def active_members(self) -> tuple[str, ...]:
        """Nodes of the default winner; empty without quorum."""
        return self.winners[0] if self.winners else ()

    @property
    def strongest(self) -> PartitionVotes | None:
        """The default winner; without quorum the partition with the most votes; None when no node is left."""
        if self.winners:
            return next(standing for standing in self.standings if standing.nodes == self.active_members)
        return max(self.standings, key=lambda standing: standing.gathered, default=None)

    @property
    def gathered(self) -> int:
        """The votes of :attr:`strongest`, with the witness that it reaches whether it needs that vote or not."""
        strongest = self.strongest
        return 0 if strongest is None else strongest.gathered

    def is_active_member(self, node_id: str | None) -> bool:
        """Whether the node belongs to the default winner."""
        return node_id in self._active_members

    @cached_property
    def _active_members(self) -> frozenset[str]:
        return frozenset(self.active_members)


def uses_dynamic_votes(design: Design) -> bool:
    """Whether dynamic quorum is enabled and supported by every node (2012 and newer)."""
    return design.cluster.quorum.dynamic and all(facts(era).dynamic_quorum for era in design.eras)


def has_dynamic_witness(design: Design) -> bool:
    """Whether the witness has a vote only while the cluster needs and reaches it (2012 R2 and newer)."""
    return uses_dynamic_votes(design) and all(facts(era).dynamic_witness for era in design.eras)


def witness_vote_configured(design: Design) -> int:
    """Return 1 if there is a witness and the quorum model counts it, else 0."""
    return int(design.witness is not None and design.cluster.quorum.mode is not QuorumMode.NODE_MAJORITY)


def has_movable_witness(design: Design) -> bool:
    """Whether a file share can stand in for the witness of a single cluster, without another change of the votes."""
    is_only_voter = design.cluster.quorum.mode is QuorumMode.DISK_ONLY
    return design.replica is None and bool(witness_vote_configured(design)) and not is_only_voter


def down_at_start(design: Design) -> Down:
    """Return what the design records as down already. The pool drives of such a node have missed writes."""
    nodes = down_nodes(design)
    return Down(nodes=nodes, stale=nodes.intersection(design.pool_by_node), witness=has_failed_witness(design))


def initial_votes(design: Design) -> Votes:
    """The votes of the settled cluster before anything more fails."""
    down = down_at_start(design)
    return settled_votes(design, tuple(node.id for node in design.nodes if node.id not in down.nodes), down)


def initial_quorum(design: Design) -> Quorum:
    """Count the votes before anything fails. Its ``gathered`` votes are those that can be reached."""
    return count_votes(design, initial_votes(design), down_at_start(design))


def is_witness_unreachable(design: Design) -> bool:
    """Whether the quorum model counts a witness that none of the nodes reaches even before anything fails."""
    is_wanted = bool(design.nodes and witness_vote_configured(design))
    return is_wanted and not any(reaches_witness(design, Down(), node) for node in design.nodes)


def reachable_witness_vote(design: Design) -> int:
    """Return the witness's vote before anything fails, or 0 if it is unreachable.

    A static vote that cannot be reached still counts towards :attr:`Votes.total`, and so towards the majority.
    """
    return 0 if has_failed_witness(design) or is_witness_unreachable(design) else initial_votes(design).witness


def settled_votes(
    design: Design,
    members: tuple[str, ...],
    down: Down,
    weights: Mapping[str, int] | None = None,
    *,
    before: Votes | None = None,
) -> Votes:
    """Return the current votes once the cluster of ``members`` has settled after the failures.

    Static votes stay as configured. With dynamic quorum (2012), only members vote. From 2012 R2, the witness votes only
    if the number of voting nodes is even and a member reaches it. An even number without the witness triggers the
    tie-break, which removes the vote of a node outside the preferred site (S42, S46).

    While the witness votes, the total never falls below three (S597): beside the last voting member, the node that
    left last keeps its vote. The last node therefore still needs the witness.

    ``weights`` holds the NodeWeight of the nodes on which an administrator has changed it. The votes ``before`` show
    which node left last.
    """
    configured = _configured(design)
    if weights:
        configured = tuple((node_id, weights.get(node_id, vote)) for node_id, vote in configured)
    witness = witness_vote_configured(design)
    if not uses_dynamic_votes(design):
        return Votes(configured, witness, members)
    present = set(members)
    current = tuple((node_id, vote if node_id in present else 0) for node_id, vote in configured)
    voters = sum(vote for _, vote in current)
    absent = [node_id for node_id, vote in configured if vote and node_id not in present]
    is_last_voter = voters == 1 and bool(absent)
    if witness and is_last_voter and _is_witness_reached(design, members, down):
        return Votes(_with_kept_vote(current, absent, before), 1, members)
    if not has_dynamic_witness(design):
        return Votes(current, witness, members)
    if voters % 2:
        return Votes(current, 0, members)
    if witness and _is_witness_reached(design, members, down):
        return Votes(current, 1, members)
    return Votes(_apply_tie_break(design, current), 0, members)


def before_power_off(down: Down, leaving: Iterable[str]) -> Down:
    """Return the failures under which the votes settle when the ``leaving`` nodes shut down cleanly.

    A node leaves the cluster before it goes off, so a witness share that it hosts still works at that moment.
    """
    return replace(down, nodes=down.nodes.difference(leaving))


def last_voter(design: Design, votes: Votes) -> str | None:
    """Return the only voting member, if it needs a dynamic witness because the total stays at three; else None."""
    if not votes.witness or votes.of(votes.members) != 1 or not has_dynamic_witness(design):
        return None
    return next(node_id for node_id, vote in votes.nodes if vote and node_id in votes.members)


def _is_witness_reached(design: Design, members: Iterable[str], down: Down) -> bool:
    return any(reaches_witness(design, down, design.node(member)) for member in members)


def _with_kept_vote(
    current: tuple[tuple[str, int], ...], absent: list[str], before: Votes | None
) -> tuple[tuple[str, int], ...]:
    """Leave a vote with one of the absent nodes: one that had it ``before``, or else the last by id."""
    had_vote = [node_id for node_id in absent if before is not None and before.of((node_id,))]
    keeper = max(had_vote or absent, key=natural_key)
    return tuple((node_id, 1 if node_id == keeper else vote) for node_id, vote in current)


def _configured(design: Design) -> tuple[tuple[str, int], ...]:
    if design.replica is not None:
        text = msg("{design} has a cluster at each site, and each counts its own votes.", design=design.label)
        raise DesignerError("two-clusters", text, subjects=(design.id,))
    if design.cluster.quorum.mode is QuorumMode.DISK_ONLY:
        return tuple((node.id, 0) for node in design.nodes)
    return tuple((node.id, node.votes) for node in design.nodes)


def _apply_tie_break(design: Design, current: tuple[tuple[str, int], ...]) -> tuple[tuple[str, int], ...]:
    """Remove the vote of the last voting node outside the preferred site, or else of the last one, by id.

    Without a preference Windows picks at random. The site without the core group is assumed, to keep runs
    deterministic. :func:`tie_break_candidates` lists the nodes that it could have picked.
    """
    voting = [node_id for node_id, vote in current if vote]
    if not voting:
        return current
    spared = preferred_site(design) or core_group_site(design)
    loser = max(_outside(design, voting, spared) or voting, key=natural_key)
    return tuple((node_id, 0 if node_id == loser else vote) for node_id, vote in current)


def _outside(design: Design, node_ids: Iterable[str], site_id: str | None) -> list[str]:
    return [node_id for node_id in node_ids if design.site_by_node[node_id] != site_id]


def lower_priority_node(design: Design) -> str | None:
    """The node for ``LowerQuorumPriorityNodeID`` (2012 R2): the last voting one outside the preferred site."""
    preferred = preferred_site(design)
    if preferred is None or not has_dynamic_witness(design):
        return None
    voting = [node_id for node_id, vote in _configured(design) if vote]
    elsewhere = _outside(design, voting, preferred)
    return max(elsewhere, key=natural_key) if 0 < len(elsewhere) < len(voting) else None


def tie_break_candidates(design: Design, votes: Votes) -> tuple[str, ...]:
    """The nodes among which the cluster chose the one whose vote it removed; empty where it removed none."""
    if votes.witness or not has_dynamic_witness(design):
        return ()
    members, weights = set(votes.members), dict(votes.weights)
    voting = [node_id for node_id, vote in _configured(design) if weights.get(node_id, vote) and node_id in members]
    if len(voting) == votes.total:
        return ()
    if has_preferred_site(design):
        return tuple(_outside(design, voting, preferred_site(design)) or voting)
    named = lower_priority_node(design)
    return (named,) if named is not None and named in voting else tuple(voting)


def decisive_pick(design: Design, votes: Votes, groups: Iterable[Iterable[str]]) -> str | None:
    """The node assumed to have lost its vote, if another pick would change whether one of ``groups`` has quorum."""
    # One vote can decide only for a group that has just enough, or lacks just one.
    need = votes.need
    close = [group for group in map(set, groups) if votes.of(group) in {need - 1, need}]
    if not close:
        return None
    candidates = set(tie_break_candidates(design, votes))
    picked = next((node_id for node_id, vote in votes.nodes if node_id in candidates and not vote), None)
    if picked is None:
        return None
    for group in close:
        holds_half = votes.of(group) + (picked in group) == need
        if holds_half and candidates & group and candidates - group:
            return picked
    return None


def may_survive_even_split(design: Design, quorum: Quorum) -> bool:
    """Whether quorum is lost in a split of the sites that Microsoft says the preferred one wins without the witness.

    Microsoft's "Create an Azure Stack HCI cluster using Windows PowerShell", step 5.3, does not say when the witness
    was lost. The win is certain only once the witness has lost its vote, so the count does not rely on it.
    """
    if quorum.winners or quorum.votes is None or not quorum.votes.witness:
        return False
    if not has_preferred_site(design) or not has_dynamic_witness(design):
        return False
    node_votes = quorum.total - quorum.votes.witness
    members = set(quorum.votes.members)
    halves = [side for side in quorum.standings if 2 * side.own == node_votes and not members.isdisjoint(side.nodes)]
    # To the preferred site, the loss of the other one looks the same as a split.
    preferred_votes = quorum.votes.of(node.id for node in design.nodes if node.site == preferred_site(design))
    at_preferred = [side for side in halves if not _outside(design, side.nodes, preferred_site(design))]
    return 2 * preferred_votes == node_votes and bool(at_preferred)


def favoured_site(design: Design) -> str | None:
    """Return the site assumed to win a witness race: the preferred site (2016 and newer), else the core group's."""
    return preferred_site(design) if has_preferred_site(design) else core_group_site(design)


def has_preferred_site(design: Design) -> bool:
    """Whether a preferred site is set and supported (2016 and newer)."""
    preferred = preferred_site(design)
    return preferred is not None and all(facts(era).preferred_site for era in design.eras)


def core_group_site(design: Design) -> str | None:
    """Return the site of the core cluster group before any failure; the primary site if none is entered."""
    usual = design.site_with_role(SiteRole.PRIMARY) or next(iter(design.sites), None)
    return design.cluster.quorum.core_group_site or (usual.id if usual else None)


def count_votes(design: Design, votes: Votes, down: Down) -> Quorum:
    """Decide which partitions can have quorum, given the votes at the time of the failure.

    A partition needs a strict majority, on its own or with the witness. If two partitions could each win the witness,
    both are winners. The site named in ``down.first`` comes first, or else the favoured site.

    A share or a cloud witness counts only for a partition that has a member of the last cluster, because other nodes
    may have an outdated cluster database. A witness disk holds the current database, so any node can start from it once
    no member keeps the disk (S598).
    """
    quorum = _count(design, votes, down, frozenset(votes.members))
    has_disk = design.witness is not None and design.witness.kind is WitnessKind.DISK and not down.temporary_share
    if quorum.winners or not has_disk:
        return quorum
    return _count(design, votes, down, frozenset(design.node_ids))


def _count(design: Design, votes: Votes, down: Down, may_lock_witness: frozenset[str]) -> Quorum:
    standings = []
    for group in partitions(design, down):
        may_lock = bool(votes.witness) and not may_lock_witness.isdisjoint(group)
        reaches_witness = may_lock and _is_witness_reached(design, group, down)
        standings.append(PartitionVotes(nodes=group, own=votes.of(group), reaches_witness=reaches_witness))
    need = votes.need
    alone = [side.nodes for side in standings if side.own >= need]
    rivals = [side.nodes for side in standings if side.reaches_witness and side.own + votes.witness >= need]
    favoured = min(down.first, default=favoured_site(design))
    rivals.sort(key=lambda nodes: min(map(natural_key, nodes)))
    rivals.sort(key=lambda nodes: not any(design.site_by_node[node_id] == favoured for node_id in nodes))
    lost_host = bool(votes.witness) and is_witness_host_down(design, down)
    winners = tuple(alone or rivals)
    return Quorum(tuple(standings), winners, bool(rivals and not alone), need, votes.total, votes, lost_host)
