"""The quorum votes of the nodes whose vote is automatic (docs/model/quorum.md).

Every node has a vote, as in Windows, with one exception. In a 2+1 cluster, S1 and the witness hold two of four votes,
so the loss of the primary site stops the cluster. Without the vote of P2 they hold two of three, and the VMs fail over.
The last nodes of the larger site therefore give up their votes, wherever that makes the failover automatic. A client
who would accept manual recovery gets it too, since it costs nothing. The trade-off is that both sites race for the
witness if the LAN between them fails.
"""

from designer.infrastructure.storage.access import reaches_witness
from designer.infrastructure.storage.lookup import kind_of
from designer.infrastructure.storage.selection import protected_volumes
from designer.infrastructure.topology.down import Down
from designer.model.design import Design
from designer.model.node import Node
from designer.model.policy import FailoverPolicy, FailureCase, QuorumMode
from designer.model.set_values import as_automatic, as_set, is_fixed
from designer.model.site import Site
from designer.model.tiers import tier_groups, tier_targets
from designer.model.value_kind import ValueKind
from designer.planning.extent import main_sites
from designer.planning.structure.by_architecture import structure_of


def automatic_votes(design: Design) -> dict[str, int]:
    """Return, by node id, the vote of each node whose vote is not set."""
    votes = {node.id: 1 for node in design.nodes if not is_fixed(node, ValueKind.VOTE)}
    surplus = _surplus_voters(design)
    # The architect who sets a surplus vote has decided against equal votes, so no other node gives up its vote instead.
    can_be_equal = bool(surplus) and all(node.id in votes for node in surplus)
    if can_be_equal and _equal_votes_give_failover(design):
        for node in surplus:
            votes[node.id] = 0
    return votes


def with_votes(design: Design) -> Design:
    """Generate the automatic votes. If none changes, the result is the very same design."""
    stale = _stale_votes(design)
    if not stale:
        return design
    nodes = tuple(node.evolve(votes=stale[node.id]) if node.id in stale else node for node in design.nodes)
    return design.evolve(nodes=nodes)


def with_kept_votes(design: Design) -> Design:
    """Mark those automatic votes as set that generating would change. No vote changes."""
    # Setting one vote can change what the others would be.
    while stale := _stale_votes(design):
        nodes = tuple(as_set(node, ValueKind.VOTE) if node.id in stale else node for node in design.nodes)
        design = design.evolve(nodes=nodes)
    return design


def with_all_votes_set(design: Design) -> Design:
    """Hold the present votes while the rest is generated. :func:`with_fewest_votes_set` releases them."""
    return design.evolve(nodes=tuple(as_set(node, ValueKind.VOTE) for node in design.nodes))


def with_fewest_votes_set(design: Design) -> Design:
    """Make every vote automatic that equals the automatic one, and the others set. No vote changes."""
    nodes = tuple(as_automatic(node, ValueKind.VOTE) for node in design.nodes)
    return with_kept_votes(design if nodes == design.nodes else design.evolve(nodes=nodes))


def _stale_votes(design: Design) -> dict[str, int]:
    """Return the automatic votes that differ from the present ones."""
    votes = automatic_votes(design)
    return {node_id: vote for node_id, vote in votes.items() if vote != design.node(node_id).votes}


def _surplus_voters(design: Design) -> list[Node]:
    """Return the last voters by which one site of a stretched cluster outnumbers the other."""
    voters = [node for node in design.nodes if node.votes or not is_fixed(node, ValueKind.VOTE)]
    by_site = [[node for node in voters if node.site == site.id] for site in structure_of(design).rival_sites(design)]
    has_voters_elsewhere = sum(map(len, by_site)) < len(voters)
    if len(by_site) < 2 or not all(by_site) or has_voters_elsewhere:
        return []
    fewer, more = sorted(by_site, key=len)
    return more[len(fewer) :]


def _equal_votes_give_failover(design: Design) -> bool:
    """Whether a lost site must be survived, and only the votes stand in the way of an automatic failover."""
    tiers = [group.tier for group in tier_groups(design)] or [None]
    must_survive_a_site = any(tier_targets(design, tier, FailureCase.SITE) is not None for tier in tiers)
    if not must_survive_a_site:
        return False
    primary, secondary = main_sites(design)
    for lost, survivor in ((primary, secondary), (secondary, primary)):
        down = _loss_of(design, lost)
        if not _keeps_witness(design, survivor, down) or not _storage_fails_over(design, down):
            return False
    return True


def _loss_of(design: Design, site: Site) -> Down:
    return Down(
        sites=frozenset({site.id}),
        nodes=frozenset(node.id for node in design.nodes_in(site.id)),
        arrays=frozenset(array.id for array in design.arrays_in(site.id)),
    )


def _keeps_witness(design: Design, survivor: Site, down: Down) -> bool:
    """Whether the surviving site gets the vote of a witness that does not depend on the cluster itself."""
    if design.witness is None or design.witness.hosted_by is not None:
        return False
    if design.cluster.quorum.mode in {QuorumMode.NODE_MAJORITY, QuorumMode.DISK_ONLY}:
        return False
    return any(reaches_witness(design, down, node) for node in design.nodes_in(survivor.id))


def _storage_fails_over(design: Design, down: Down) -> bool:
    """Whether the replicated volumes need no administrator. A design without volumes is taken to get such ones."""
    volumes = protected_volumes(design)
    if not volumes:
        return not design.luns
    usual = design.cluster.enabler.policy
    policies = {group.policy or usual for group in design.groups} or {usual}
    policy = FailoverPolicy.RESTRICT if FailoverPolicy.RESTRICT in policies else FailoverPolicy.AUTO
    return all(kind_of(design, lun).outlasts_site(design, lun, down, policy) for lun in volumes)
