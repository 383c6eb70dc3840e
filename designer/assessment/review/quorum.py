"""The two causes of lost quorum: a witness that is missing or misplaced, and sites with unequal votes."""

from designer.analysis.finding import Finding
from designer.analysis.lookups import ids, main_sites
from designer.analysis.outage_causes import Cause
from designer.assessment.requirement_table.row import RowId
from designer.assessment.review.cause import OpenFindings, Purchase, ReviewCause, UnsizedCost, messages_of
from designer.base.texts import Message, msg, msg_n, sentences
from designer.editing.commands.elements import AddElement
from designer.editing.support.new_elements import ElementKind
from designer.infrastructure.storage.racks import SiteText, worded_for
from designer.model.design import Design
from designer.model.era import facts
from designer.model.project import Project
from designer.model.site import Site
from designer.planning.blueprint import WitnessPlace
from designer.planning.reshape import with_witness_at
from designer.resilience.cluster.votes import witness_vote_configured
from designer.resilience.evaluation.name_lists import named

_WITNESS_RULES = ("QU01", "QU02", "QU04", "QU06", "QU08", "QU18", "SD08", "SD15", "SD17")
"""The rules that ask for a witness elsewhere. QU04 does so only if the sites have equal votes."""
_CURED_BY_NEW_WITNESS = ("QU07", "QU09", "QU10", "QU11", "QU20")
_VOTE_RULES = ("QU03", "QU04")
_CLOUD_OR_THIRD_SITE = SiteText(
    msg("Use a cloud witness, or a file share at a third site that both sites reach directly."),
    msg("Use a cloud witness, or a file share outside both racks."),
)


def votes_cause(today: Design, findings: OpenFindings) -> ReviewCause | None:
    """Take the findings about sites with unequal votes. Ask this before :func:`witness_cause`."""
    sites = main_sites(today)
    if sites is None or not findings.has(*_VOTE_RULES):
        return None
    weaker, stronger = sorted(sites, key=lambda site: _votes_at(today, site))
    lacking = _votes_at(today, stronger) - _votes_at(today, weaker)
    if not lacking:
        return None

    # Votes that were taken away come back first, since that is free. Servers make up for the rest.
    voteless = ids(node for node in today.nodes_in(weaker.id) if not node.votes)[:lacking]
    added_count = lacking - len(voteless)
    names = named(today, voteless)
    count = msg(
        "The servers' votes are {more} to {fewer} in favour of {site}.",
        site=stronger.name,
        more=_votes_at(today, stronger),
        fewer=_votes_at(today, weaker),
    )
    removed = msg_n("{nodes} has no vote.", "{nodes} have no vote.", len(voteless), nodes=names) if voteless else None
    effect = msg(
        "If {site} is lost, the cluster stops until an administrator forces quorum, wherever the witness is.",
        site=stronger.name,
    )
    needs_witness = not witness_vote_configured(today) and not findings.has(*set(_WITNESS_RULES) - {"QU04"})
    remedy = sentences(
        _restore_text(names, len(voteless)),
        _add_servers_text(weaker, added_count),
        _witness_remedy(today) if needs_witness else None,
    )
    taken = (*findings.take(*_VOTE_RULES, "QU11"), *findings.take_if(_is_lost_quorum))
    if added_count:  # a site with a single node gets its second one
        own_ids = set(ids(today.nodes_in(weaker.id)))
        taken += findings.take_if(lambda found: found.rule == "CL05" and not own_ids.isdisjoint(found.subjects))
    return ReviewCause(
        "votes",
        worded_for(SiteText(msg("The sites have unequal votes"), msg("The racks have unequal votes")), today),
        sentences(count, removed, effect),
        remedy,
        Purchase(today, _with_servers(today, weaker, added_count)) if added_count else UnsizedCost.NO_PURCHASE,
        is_serious=True,
        effect=effect,
        findings=taken,
        row_ids=(RowId.SITE, RowId.COMPONENT),
    )


def witness_cause(today: Design, findings: OpenFindings) -> ReviewCause | None:
    """Take the findings that a witness in a proper place would cure."""
    main = findings.take(*_WITNESS_RULES)
    if not main:
        return None
    further = (*findings.take(*_CURED_BY_NEW_WITNESS), *findings.take_if(_is_lost_quorum))
    # Beside a finding about the witness itself, the count of votes after a lost site says the same again.
    telling = [finding for finding in main if finding.rule not in {"QU04", "QU18"}] or main[:1]
    title, explanation, effect = msg("The witness is in the wrong place"), messages_of(telling), None
    witness, rules = today.witness, {finding.rule for finding in main}
    if witness is None or not witness_vote_configured(today):
        title = msg("The cluster has no voting witness")
    elif witness.hosted_by is not None and "QU08" in rules:
        title = msg("The witness depends on the cluster itself")
        effect = msg(
            "Its share is on {host}, so its vote is lost in the very failure that it should decide.",
            host=today.name_of(witness.hosted_by),
        )
    return ReviewCause(
        "witness",
        title,
        explanation,
        _witness_remedy(today),
        _witness_cost(today),
        is_serious=True,
        effect=effect,
        findings=(*main, *further),
        row_ids=(RowId.SITE, RowId.COMPONENT) if today.is_stretched else (),
    )


def _is_lost_quorum(finding: Finding) -> bool:
    return finding.outage_cause is Cause.QUORUM


def _votes_at(today: Design, site: Site) -> int:
    return sum(node.votes for node in today.nodes_in(site.id))


def _restore_text(names: tuple[str | Message, ...], count: int) -> Message | None:
    if not count:
        return None
    return msg_n("Give {nodes} its vote back.", "Give {nodes} their votes back.", count, nodes=names)


def _add_servers_text(site: Site, count: int) -> Message | None:
    if not count:
        return None
    return msg_n(
        "Add {n} server at {site} to make the votes equal.",
        "Add {n} servers at {site} to make the votes equal.",
        count,
        site=site.name,
    )


def _witness_remedy(today: Design) -> Message:
    has_cloud_witness = all(facts(era).cloud_witness for era in today.eras)
    if not today.is_stretched:
        if has_cloud_witness:
            return msg("Use a cloud witness, or a file share on a server outside the cluster.")
        return msg("Use a file share witness on a server outside the cluster.")
    if has_cloud_witness:
        return worded_for(_CLOUD_OR_THIRD_SITE, today)
    return msg("Use a file share witness at a third site that both sites reach directly.")


def _witness_cost(today: Design) -> Purchase | UnsizedCost:
    """Price a cloud witness as the plan does. The cost of a share depends on the server that the client has for it."""
    if today.is_stretched and all(facts(era).cloud_witness for era in today.eras):
        return Purchase(today, with_witness_at(today, WitnessPlace.CLOUD))
    return UnsizedCost.NOT_ESTIMATED


def _with_servers(today: Design, site: Site, count: int) -> Design:
    """Add servers like those that the site has, as the architect would draw them."""
    project = Project(designs=(today,))
    for _ in range(count):
        project = AddElement(today.id, ElementKind.NODE, inside=site.id, wired=True).apply(project)
    return project.designs[0]
