"""Rules for quorum votes and the witness (docs/rules.md).

Votes are counted by :mod:`designer.resilience.cluster.votes`.
"""

from collections.abc import Iterator

from msgspec import Struct

from designer.analysis.by_architecture import across_sites
from designer.analysis.finding import Severity
from designer.analysis.lookups import cluster_sites, ids, main_sites
from designer.analysis.rule import Observation, Rule, eras_before
from designer.analysis.rules import tie_break
from designer.analysis.tier_findings import is_automatic_failover_stated, wants_automatic_failover
from designer.base.texts import Message, msg, msg_n, sentences, site_text
from designer.base.units import memory_text, milliseconds_text
from designer.infrastructure.storage.arbitration import mirror_on, witness_arrays, witness_mirror
from designer.infrastructure.topology.witness_paths import live_witness_paths
from designer.model.design import Design
from designer.model.era import Era, facts
from designer.model.node import Node
from designer.model.policy import QuorumMode
from designer.model.reference import limits
from designer.model.site import Site, SiteRole
from designer.model.witness import Witness, WitnessKind
from designer.resilience.cluster.fault_syntax import Loss, LossKind, down_by
from designer.resilience.cluster.votes import (
    Votes,
    initial_votes,
    is_witness_unreachable,
    reachable_witness_vote,
    uses_dynamic_votes,
    witness_vote_configured,
)
from designer.resilience.evaluation.name_lists import named
from designer.resilience.evaluation.vote_texts import chance_text

_ORDER = list(Era)


class _Loss(Struct, frozen=True):
    """The votes left after a sudden site failure, assuming that the witness survives."""

    lost: Site
    left: Site
    own: int
    witness: int
    need: int
    total: int

    @property
    def is_fatal(self) -> bool:
        """Whether the surviving site lacks a majority even with the witness."""
        return self.own + self.witness < self.need


def equal_sites_without_witness(design: Design) -> Iterator[Observation]:
    """QU01: with equal static votes and no tie-breaker, neither site has a majority alone.

    A site or LAN failure stops the cluster; in 1+1, so does a failure of the passive node.
    """
    sites = main_sites(design)
    if sites is None or not wants_automatic_failover(design) or uses_dynamic_votes(design):
        return
    votes = initial_votes(design)
    first, second = (_votes_at(design, votes, site) for site in sites)
    if first != second or not first or votes.witness:
        return
    yield Observation(
        (sites[0].id, sites[1].id),
        msg(
            "{first} and {second} each hold {each} of {total} votes, and there is no voting witness. Quorum needs "
            "{need} votes, so a failure of either site, or of the LAN between them, stops the whole cluster.",
            first=sites[0].name,
            second=sites[1].name,
            each=first,
            total=votes.total,
            need=votes.need,
        ),
        msg("Add a file share witness at a third site."),
    )


@across_sites
def witness_at_a_site(design: Design) -> Iterator[Observation]:
    """QU02: a witness at a cluster site fails with that site, which matters if the other nodes lack a majority.

    A file share at the primary site is the best that a client with only two sites can have. For a new cluster it is
    therefore a remark, unless the client has stated that a lost site must be recovered automatically.
    """
    site = _witness_site(design) if witness_mirror(design) is None else _site_that_takes_the_mirror(design)
    if site is None or not wants_automatic_failover(design) or not witness_vote_configured(design):
        return
    if site not in {cluster_site.id for cluster_site in cluster_sites(design)} or design.witness is None:
        return
    votes = initial_votes(design)
    left = votes.of(node.id for node in design.nodes if node.site != site)
    if left >= votes.need:
        return
    text = msg(
        "{witness} is at {site}. If that site fails, the witness fails with it: {left} of {total} votes remain "
        "and {need} are needed.",
        witness=design.witness.name,
        site=design.name_of(site),
        left=left,
        total=votes.total,
        need=votes.need,
    )
    remedy = sentences(
        _move_the_witness(design, site), _even_the_votes(design) if left + votes.witness < votes.need else None
    )
    severity = Severity.INFO if _is_best_place_for_witness(design, site) else Severity.ERROR
    yield Observation((design.witness.id, site), text, remedy, severity)


def _is_best_place_for_witness(design: Design, site_id: str) -> bool:
    """Whether a new cluster has its file share at the primary site, and may recover manually."""
    is_share = _voting_witness(design, WitnessKind.FILE_SHARE) is not None
    is_at_primary = design.site(site_id).role is SiteRole.PRIMARY
    if not is_share or not is_at_primary:
        return False
    return not design.is_in_service and not is_automatic_failover_stated(design)


def _even_the_votes(design: Design) -> Message | None:
    """Return None if the sites have equal votes already."""
    sites = main_sites(design)
    if sites is None or not (spare := _spare_nodes(design, sites)):
        return None
    smaller = next(site for site in sites if site.id != spare[0].site)
    if voteless := ids(node for node in design.nodes_in(smaller.id) if not node.votes):
        names = named(design, voteless)
        return msg("Also give both sites equal votes, beginning with a vote for {nodes}.", nodes=names)
    return msg_n(
        "Also give both sites equal votes: add {n} server at {site}, or remove the vote of {nodes}.",
        "Also give both sites equal votes: add {n} servers at {site}, or remove the votes of {nodes}.",
        len(spare),
        site=smaller.name,
        nodes=named(design, ids(spare)),
    )


def _site_that_takes_the_mirror(design: Design) -> str | None:
    """Return a site after whose loss no array serves the mirrored witness disk, or None."""
    for site in cluster_sites(design):
        down = down_by(design, (Loss(LossKind.SITE, site.id),))
        if down.arrays.issuperset(witness_arrays(design, down)):
            return site.id
    return None


def _move_the_witness(design: Design, site_id: str) -> Message:
    if witness_mirror(design) is not None:
        return msg("Give the arrays a mediator at a third site or in the cloud, or move the witness there.")
    if design.witness is not None and mirror_on(design, design.witness.array) is not None:
        return msg("Mirror the witness disk like the other volumes, or use a file share or cloud witness.")
    if design.site(site_id).role is SiteRole.THIRD:
        return msg("Move the witness to a site without cluster servers.")
    return msg("Move the witness to a third site.")


def witness_makes_even(design: Design) -> Iterator[Observation]:
    """QU03: adding a witness to an odd number of static node votes makes the total even and raises the majority.

    A 2+1 cluster then needs 3 of 4 votes: the secondary node and the witness have only 2, and the two primary nodes now
    depend on the witness.
    """
    votes = initial_votes(design)
    sites = main_sites(design)
    if sites is None or design.witness is None or uses_dynamic_votes(design) or not votes.witness:
        return
    counts = [_votes_at(design, votes, site) for site in sites]
    nodes = sum(counts)
    if nodes % 2 == 0 or not all(counts):
        return
    yield Observation(
        (design.witness.id, *(node.id for node in design.nodes if node.votes)),
        msg(
            "{witness} raises the number of votes from {nodes} to {total}, so quorum needs {need} votes instead of "
            "{before}. Together with the witness, {site} has only {fewest} votes. If there were no witness, {other} "
            "would have quorum with its own {most} votes. The witness therefore lowers availability.",
            witness=design.witness.name,
            total=votes.total,
            nodes=nodes,
            need=votes.need,
            before=nodes // 2 + 1,
            other=sites[counts.index(max(counts))].name,
            most=max(counts),
            site=sites[counts.index(min(counts))].name,
            fewest=min(counts) + 1,
        ),
        msg(
            "Either keep the witness and remove the vote of {nodes}, or remove the witness.",
            nodes=_spare_names(design, sites),
        ),
    )


def no_majority_after_site_loss(design: Design) -> Iterator[Observation]:
    """QU04: with unequal votes, as in 2+1, the smaller site lacks a majority even with the witness.

    If the larger site fails, an administrator must force quorum although automatic failover is required. QU01 covers
    equal static votes without a witness, and QU02 a witness that fails with its site.
    """
    if not wants_automatic_failover(design) or any(equal_sites_without_witness(design)):
        return
    votes = initial_votes(design)
    for loss in _site_losses(design, votes):
        if loss.is_fatal:
            nodes = design.nodes_in(loss.left.id)
            witness = loss.witness if _witness_site(design) != loss.lost.id else 0
            left = site_text(loss.left.name)
            stops = msg(
                "When {lost} fails, {left} has {own} of {total} votes and {need} are needed. The cluster stops until "
                "an administrator forces quorum on {nodes}, but the requirements call for automatic failover.",
                lost=loss.lost.name,
                left=msg("{site}, even with the witness,", site=left) if witness else left,
                own=loss.own + witness,
                total=loss.total,
                need=loss.need,
                nodes=named(design, ids(nodes)),
            )
            yield Observation(
                (*ids(nodes), loss.lost.id),
                sentences(stops, chance_text(design, votes, (ids(nodes),))),
                msg("Give each site its own path to the witness.")
                if is_witness_unreachable(design) and loss.own + votes.witness >= loss.need
                else msg(
                    "Give both sites the same number of votes and put a witness at a third site. Otherwise, plan for "
                    "forced quorum in the runbook."
                ),
            )


def equal_votes_proposed(design: Design) -> Iterator[Observation]:
    """QU05: equal votes at both sites and a file share witness at a third site make failover automatic.

    The trade-off is a race for the witness if only the LAN fails. In 2008 and 2008 R2, NodeWeight needs KB2494036
    (S45). Microsoft advises equal votes, but also against removing any; a further node meets both (S42).
    """
    if not wants_automatic_failover(design):
        return
    votes = initial_votes(design)
    sites = main_sites(design)
    fatal = [loss for loss in _site_losses(design, votes) if loss.is_fatal]
    if sites is None or not fatal:
        return
    surplus = _spare_nodes(design, sites)
    if not surplus:
        return
    each = min(_configured_at(design, site) for site in sites)
    old = any(_ORDER.index(node.os) < _ORDER.index(Era.W2012) for node in design.nodes)
    names = named(design, ids(surplus))
    yield Observation(
        ids(surplus),
        msg(
            "Either site could take over automatically if {nodes} had no vote and a witness were at a third site. "
            "Each site would then have {each} of {total} votes. The drawback is that if only the LAN between the "
            "sites fails, they race for the witness, and either site may be the one that stops.",
            nodes=names,
            each=each,
            total=2 * each + 1,
        ),
        sentences(
            msg("Set NodeWeight to 0 on {nodes} (needs hotfix KB2494036).", nodes=names)
            if old
            else msg("Set NodeWeight to 0 on {nodes}.", nodes=names),
            _tie_break_remedy(design),
        ),
    )


@across_sites
def disk_witness_across_sites(design: Design) -> Iterator[Observation]:
    """QU06: a disk witness must be writable from every site, which only an active-active volume is."""
    witness = _voting_witness(design, WitnessKind.DISK)
    if witness is not None and witness_mirror(design) is None:
        text = msg(
            "{witness} is on storage that is writable at only one site at a time. The other site cannot use its vote.",
            witness=witness.name,
        )
        if mirror_on(design, witness.array) is None:
            remedy = msg("Use a file share witness at a third site.")
        else:
            remedy = msg("Mirror the witness disk like the other volumes, or use a file share or cloud witness.")
        yield Observation((witness.id,), text, remedy)


def unfit_disk_witness(design: Design) -> Iterator[Observation]:
    """QU07: a disk witness must be at least 512 MiB and must not be a Cluster Shared Volume."""
    witness = _voting_witness(design, WitnessKind.DISK)
    if witness is None:
        return
    if witness.disk_csv:
        yield Observation(
            (witness.id,),
            msg("{witness} is a Cluster Shared Volume, which cannot be a witness.", witness=witness.name),
            msg("Use a dedicated disk for the witness."),
        )
    if witness.size_mib is not None and witness.size_mib < limits.DISK_WITNESS_MIB.value:
        yield Observation(
            (witness.id,),
            msg(
                "{witness} has {size}; a witness disk needs at least {least}.",
                witness=witness.name,
                size=memory_text(witness.size_mib),
                least=memory_text(limits.DISK_WITNESS_MIB.value),
            ),
            msg("Enlarge the witness disk."),
        )


def share_served_by_the_cluster(design: Design) -> Iterator[Observation]:
    """QU08: a witness share on a node or VM of the same cluster is a circular dependency."""
    witness = _voting_witness(design, WitnessKind.FILE_SHARE)
    if witness is not None and witness.hosted_by is not None:
        yield Observation(
            (witness.id, witness.hosted_by),
            msg(
                "{witness} is hosted on {host}, which is part of this cluster. If {host} fails, the witness fails "
                "too, just when its vote is needed.",
                witness=witness.name,
                host=design.name_of(witness.hosted_by),
            ),
            msg("Put the share on a server outside this cluster."),
        )


def poor_witness_connectivity(design: Design) -> Iterator[Observation]:
    """QU09: witness latency above the limit, or a site that reaches the witness only over the inter-site LAN.

    A client with only two sites has the witness at the primary site, so that this site wins if the LAN fails. The
    secondary site then needs no path of its own.
    """
    witness = _voting_witness(design, WitnessKind.FILE_SHARE)
    if witness is None:
        return
    slow = [path for path in live_witness_paths(design) if path.rtt_us > limits.WITNESS_RTT_US.value]
    if slow:
        text = msg(
            "The latency (RTT) to {witness} over {paths} is {rtt}; arbitration allows {most}.",
            witness=witness.name,
            rtt=milliseconds_text(max(path.rtt_us for path in slow)),
            paths=named(design, (path.id for path in slow)),
            most=milliseconds_text(limits.WITNESS_RTT_US.value),
        )
        remedy = msg("Move the witness closer, or use a lower-latency link.")
        yield Observation(tuple(path.id for path in slow), text, remedy)
    bare = [site for site in cluster_sites(design) if not _reaches(design, site, witness)]
    is_meant_for_primary = witness.site is not None and _is_best_place_for_witness(design, witness.site)
    if bare and not is_witness_unreachable(design) and not is_meant_for_primary:
        text = msg(
            "There is no independent path to {witness} from {sites}. If the inter-site LAN fails, the witness is "
            "unreachable from there.",
            sites=named(design, ids(bare)),
            witness=witness.name,
        )
        yield Observation((witness.id, *ids(bare)), text, msg("Give each site its own path to the witness."))


def cloud_witness_too_early(design: Design) -> Iterator[Observation]:
    """QU10: the cloud witness exists from 2016 on."""
    witness = _voting_witness(design, WitnessKind.CLOUD)
    old = [node for node in design.nodes if not facts(node.os).cloud_witness]
    if witness is not None and old:
        yield Observation(
            (witness.id, *ids(old)),
            msg(
                "{witness} is a cloud witness, which {os} does not have. The results count its vote, but the real "
                "cluster would lack it.",
                witness=witness.name,
                os=facts(old[0].os).label,
            ),
            msg("Use a file share witness, or Windows Server 2016 or later."),
        )


def even_votes(design: Design) -> Iterator[Observation]:
    """QU11: an even number of votes can split into two halves without a majority; zero votes never form quorum."""
    votes = initial_votes(design)
    if design.nodes and not votes.total:
        yield Observation(
            ids(design.nodes),
            msg("No server or witness has a vote. The cluster cannot achieve quorum and never starts."),
            msg("Assign votes to the servers so that the total, including the witness, is odd."),
            severity=Severity.ERROR,
        )
    if votes.total and votes.total % 2 == 0:
        subjects = tuple(node_id for node_id, vote in votes.nodes if vote)
        witness = (design.witness.id,) if design.witness is not None and votes.witness else ()
        yield Observation(
            (*witness, *subjects),
            msg(
                "The cluster has an even number of votes ({total}), and quorum needs {need}. If it splits into two "
                "halves with {half} each, both lose quorum.",
                total=votes.total,
                need=votes.need,
                half=votes.total // 2,
            ),
            _remedy_of_even_votes(design, votes),
        )


def _remedy_of_even_votes(design: Design, votes: Votes) -> Message:
    """Suggest a voting witness if there is none; if there is one, it is what makes the total even."""
    if votes.witness:
        return msg("Remove the witness, or take the vote from one server, so that the number of votes is odd.")
    if design.witness is not None:
        return msg(
            "Give {witness} a vote, or remove one vote, so that the number of votes is odd.",
            witness=design.witness.name,
        )
    return msg("Add a witness, or remove one vote, so that the number of votes is odd.")


def dynamic_votes_too_early(design: Design) -> Iterator[Observation]:
    """QU12: dynamic quorum exists from 2012 on; before, the setting has no effect."""
    old = [node for node in design.nodes if not facts(node.os).dynamic_quorum]
    if design.cluster.quorum.dynamic and old:
        yield Observation(
            ids(old),
            msg(
                "Dynamic quorum is enabled, but {os} on {nodes} does not support it. The votes stay static.",
                os=facts(old[0].os).label,
                nodes=named(design, ids(old)),
            ),
            msg("Disable dynamic quorum in the design, or use Windows Server 2012 or later."),
        )


def _votes_at(design: Design, votes: Votes, site: Site) -> int:
    return votes.of(ids(design.nodes_in(site.id)))


def _configured_at(design: Design, site: Site) -> int:
    return sum(node.votes for node in design.nodes_in(site.id))


def _tie_break_remedy(design: Design) -> Message | None:
    """Return the step still needed for a third-site witness to break a tie, or None if it already does."""
    if design.witness is None:
        return msg("Add a file share witness at a third site.")
    home = _witness_site(design)
    if home is not None and home in ids(cluster_sites(design)):
        return _move_the_witness(design, home)
    if not witness_vote_configured(design):
        return msg("Give {witness} a vote.", witness=design.witness.name)
    return msg("Give each site its own path to the witness.") if is_witness_unreachable(design) else None


def _site_losses(design: Design, votes: Votes) -> tuple[_Loss, ...]:
    """Count the current votes after each site's failure, assuming that a reachable witness stays so."""
    sites = main_sites(design)
    if sites is None or not votes.total:
        return ()
    return tuple(
        _Loss(lost, left, _votes_at(design, votes, left), reachable_witness_vote(design), votes.need, votes.total)
        for lost, left in (sites, sites[::-1])
    )


def _spare_nodes(design: Design, sites: tuple[Site, Site]) -> tuple[Node, ...]:
    """Return the last nodes of the larger site, whose votes must be removed to equalise the sites."""
    first, second = (_configured_at(design, site) for site in sites)
    if first == second or not min(first, second):
        return ()
    larger = sites[0] if first > second else sites[1]
    voting = [node for node in design.nodes_in(larger.id) if node.votes]
    return tuple(voting[-abs(first - second) :])


def _spare_names(design: Design, sites: tuple[Site, Site]) -> tuple[str | Message, ...]:
    return named(design, ids(_spare_nodes(design, sites)))


def _witness_site(design: Design) -> str | None:
    witness = design.witness
    if witness is None:
        return None
    return design.array(witness.array).site if witness.array is not None else design.share_site


def _voting_witness(design: Design, kind: WitnessKind) -> Witness | None:
    """Return the witness if it is of this type and the quorum mode counts it."""
    counts = design.cluster.quorum.mode is not QuorumMode.NODE_MAJORITY
    return design.witness if design.witness is not None and design.witness.kind is kind and counts else None


def _reaches(design: Design, site: Site, witness: Witness) -> bool:
    """Return whether the site hosts the witness, has a witness path, or has a link to the witness's site."""
    if witness.site == site.id or any(path.site == site.id for path in live_witness_paths(design)):
        return True
    homes = {cluster_site.id for cluster_site in cluster_sites(design)}
    third = witness.site is not None and witness.site not in homes
    return third and any({link.a, link.b} == {site.id, witness.site} for link in design.network_links)


_E, _W, _I = Severity.ERROR, Severity.WARNING, Severity.INFO
RULES: tuple[Rule, ...] = (
    Rule("QU01", _E, msg("Equal votes and no witness"), equal_sites_without_witness, ("S42",)),
    Rule("QU02", _E, msg("Witness at one of the two sites"), witness_at_a_site, ("S42", "S44")),
    Rule("QU03", _E, msg("Witness makes the number of votes even"), witness_makes_even, ("S42",)),
    Rule("QU04", _W, msg("No quorum after a site failure"), no_majority_after_site_loss, ("S42",)),
    Rule("QU05", _I, msg("Equal votes would allow automatic failover"), equal_votes_proposed, ("S42", "S45")),
    Rule("QU06", _W, msg("Disk witness across sites"), disk_witness_across_sites, ("S42",)),
    Rule("QU07", _E, msg("Unsuitable disk witness"), unfit_disk_witness, ("S42",)),
    Rule("QU08", _E, msg("Witness share hosted on this cluster"), share_served_by_the_cluster, ("S42",)),
    Rule("QU09", _W, msg("Poor witness connectivity"), poor_witness_connectivity, ("S48",)),
    Rule("QU10", _E, msg("Cloud witness before 2016"), cloud_witness_too_early, ("S42",), eras=eras_before(Era.W2016)),
    Rule("QU11", _W, msg("Even number of votes"), even_votes, ("S42",)),
    Rule("QU12", _W, msg("Dynamic quorum before 2012"), dynamic_votes_too_early, ("S42",), eras=eras_before(Era.W2012)),
    *tie_break.RULES,
)
