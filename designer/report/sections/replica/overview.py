"""Two clusters in a few sentences, for the summary and the architecture."""

from math import inf

from designer.assessment.assess import Assessment
from designer.assessment.effects import FailureKind
from designer.assessment.targets import rpo_text
from designer.base.texts import Message, msg, msg_n, sentences
from designer.base.units import duration_text
from designer.model.design import Design
from designer.model.site import SiteRole
from designer.replica.clusters import clusters_of, is_single_host
from designer.replica.sizing import production_vms


def servers_text(cluster: Design) -> Message:
    if is_single_host(cluster):
        return msg("a single host")
    return msg_n("a cluster of {n} server", "a cluster of {n} servers", len(cluster.nodes))


def layout_text(design: Design) -> Message:
    clusters = clusters_of(design)
    return msg(
        "{primary} at the primary site and {standby} on standby, with Hyper-V Replica",
        primary=servers_text(clusters.primary),
        standby=servers_text(clusters.standby),
    )


def failover_text(assessment: Assessment, *, with_figures: bool) -> Message:
    """Say that failover is manual, with the RTO and RPO of the primary site's loss."""
    primary = assessment.design.site_with_role(SiteRole.PRIMARY)
    losses = assessment.singles.of(FailureKind.SITE)
    loss = next((effect for effect in losses if primary and effect.event == f"site:{primary.id}"), None)
    if not with_figures or loss is None or not loss.changes_site or not loss.outage_us or loss.rpo_s == inf:
        return msg("Failover to the standby is manual.")
    return msg(
        "Failover to the standby is manual: it takes about {rto} and loses up to {rpo} of data.",
        rto=duration_text(loss.outage_us),
        rpo=rpo_text(loss),
    )


def extent_text(design: Design) -> Message:
    clusters = clusters_of(design)
    pair = (clusters.primary, clusters.standby)
    primary, standby = (tuple(site.place or site.name for site in cluster.sites[:1]) or "–" for cluster in pair)
    bare = len(production_vms(design)) - len(clusters.replicated)
    return sentences(
        msg(
            "Production is {first} ({primary}), and the standby is {second} ({standby}). Hyper-V Replica copies the "
            "VMs to the standby, where they stay off until an administrator fails them over.",
            first=servers_text(clusters.primary),
            primary=primary,
            second=servers_text(clusters.standby),
            standby=standby,
        ),
        None
        if any(map(is_single_host, pair))
        else msg("Each cluster has its own quorum and storage, so neither needs the other to keep running."),
        msg_n("{n} VM has no replica.", "{n} VMs have no replica.", bare) if bare else None,
    )
