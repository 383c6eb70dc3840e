"""Rules about the tie-break: which site keeps quorum when the votes split evenly and no witness decides."""

from collections.abc import Iterator

from designer.analysis.by_architecture import across_sites
from designer.analysis.finding import Severity
from designer.analysis.rule import Observation, Rule, eras_before
from designer.base.texts import msg
from designer.infrastructure.storage.racks import SiteText, preferred_site, worded_for
from designer.infrastructure.topology.down import Down
from designer.model.design import Design, oldest_era
from designer.model.era import Era, facts
from designer.resilience.cluster.votes import (
    has_dynamic_witness,
    has_preferred_site,
    initial_votes,
    lower_priority_node,
    settled_votes,
    tie_break_candidates,
)


def preference_without_effect(design: Design) -> Iterator[Observation]:
    """QU17: PreferredSite exists from 2016 on; 2012 R2 has a substitute that needs dynamic quorum. Racks have none."""
    site, era = design.cluster.quorum.preferred_site, oldest_era(design)
    if site is not None and preferred_site(design) is None:
        text = msg(
            "{rack} is set as the preferred site, but both racks of a campus cluster are in one site. The "
            "preference has no effect.",
            rack=design.name_of(site),
        )
        yield Observation((site,), text, msg("Remove the preference."), Severity.INFO)
        return
    if site is None or era is None or has_preferred_site(design) or has_dynamic_witness(design):
        return
    name = design.name_of(site)
    if facts(era).dynamic_witness:
        text = msg(
            "{site} is set as the preferred site, but the tie-break of {os} needs dynamic quorum, which is off. "
            "The preference has no effect.",
            site=name,
            os=facts(era).label,
        )
        yield Observation((site,), text, msg("Enable dynamic quorum, or remove the preference."))
    else:
        text = msg(
            "{site} is set as the preferred site, but {os} has no such setting. The preference has no effect.",
            site=name,
            os=facts(era).label,
        )
        remedy = msg("Remove the preference and give that site more votes, or use Windows Server 2012 R2 or later.")
        yield Observation((site,), text, remedy)


@across_sites
def tie_break_left_to_chance(design: Design) -> Iterator[Observation]:
    """QU18: without a preference the cluster removes the vote of a random node, so either site may be the weaker."""
    preferred = preferred_site(design)
    if any(node.votes and node.site == preferred for node in design.nodes):
        return
    votes = settled_votes(design, tuple(node.id for node in design.nodes), Down(witness=True))
    candidates = tie_break_candidates(design, votes)
    sites = [design.node(node_id).site for node_id in candidates]
    even = tuple(site for site in dict.fromkeys(sites) if 2 * sites.count(site) == votes.total + 1)
    if not even or len(set(sites)) == 1:
        return
    has_witness = bool(initial_votes(design).witness)
    remedy = SiteText(
        msg("Set a preferred site that has voting servers."),
        msg(
            "Keep a witness available, and monitor it. Setting a preferred site does not help, because both racks are "
            "in one site."
        ),
    )
    yield Observation(
        even,
        msg(
            "If the witness fails, the cluster removes the vote of one server to avoid a tie. It picks that server at "
            "random, so you cannot know which half of the cluster would keep quorum on its own."
        )
        if has_witness
        else msg(
            "Without a voting witness, the cluster removes the vote of one server to avoid a tie. It picks that "
            "server at random, so you cannot know which half of the cluster would keep quorum on its own."
        ),
        worded_for(remedy, design),
        severity=Severity.INFO if has_witness else None,
    )


def preference_through_lower_priority(design: Design) -> Iterator[Observation]:
    """QU19: 2012 R2 expresses a preferred site as one node elsewhere that loses its vote first."""
    site, node = design.cluster.quorum.preferred_site, lower_priority_node(design)
    if site is None or node is None or has_preferred_site(design):
        return
    yield Observation(
        (site, node),
        msg(
            "Windows Server 2012 R2 has no PreferredSite. The preference for {site} is applied with "
            "LowerQuorumPriorityNodeID: {node} loses its vote when the votes are even and no witness counts. It does "
            "not decide a race for the witness.",
            site=design.name_of(site),
            node=design.name_of(node),
        ),
        msg("Set the property as the runbook shows, and again whenever that server is replaced."),
    )


RULES: tuple[Rule, ...] = (
    Rule(
        "QU17",
        Severity.WARNING,
        msg("Preferred site has no effect"),
        preference_without_effect,
        ("S46", "S87"),
    ),
    Rule(
        "QU18",
        Severity.WARNING,
        msg("Tie-break left to chance"),
        tie_break_left_to_chance,
        ("S46",),
        eras=frozenset(Era) - eras_before(Era.W2012R2),
    ),
    Rule(
        "QU19",
        Severity.INFO,
        msg("Preferred site in Windows Server 2012 R2"),
        preference_through_lower_priority,
        ("S46",),
        eras=frozenset({Era.W2012R2}),
    ),
)
