"""Two clusters in a few sentences, for the summary, the architecture and the failures."""

from math import inf

from designer.assessment.assess import Assessment
from designer.assessment.effect import Effect
from designer.assessment.effects import FailureKind
from designer.assessment.risk_texts import left_out_text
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
    loss = _loss_of(assessment, SiteRole.PRIMARY)
    if not with_figures or loss is None or not loss.changes_site or not loss.outage_us or loss.rpo_s == inf:
        return msg("Failover to the standby is manual.")
    figures = msg(
        "Failover to the standby is manual: it takes about {rto} and loses up to {rpo} of data.",
        rto=duration_text(loss.outage_us),
        rpo=rpo_text(loss),
    )
    return sentences(figures, left_out_text(loss))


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


def times_note(design: Design) -> Message:
    if design.replica is not None and design.replica.changes_addresses:
        return msg("Times are estimates; a failover includes the guests' boot and change of address.")
    if clusters_of(design).moves_subnet:
        return msg("Times are estimates; a failover includes the guests' boot and the move of their subnet.")
    return msg("Times are estimates and end when the guest has booted.")


def standby_loss_text(assessment: Assessment) -> Message | None:
    """The table's row for a site shows the primary, which is the worse case."""
    loss = _loss_of(assessment, SiteRole.SECONDARY) if assessment.design.replica else None
    return None if loss is None else msg("If the standby site is lost: {effect}", effect=loss.reason)


def _loss_of(assessment: Assessment, role: SiteRole) -> Effect | None:
    site, losses = assessment.design.site_with_role(role), assessment.singles.of(FailureKind.SITE)
    return next((effect for effect in losses if site and effect.event == f"site:{site.id}"), None)
