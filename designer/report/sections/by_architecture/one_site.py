"""What a document says of one cluster, or one host, at a single site."""

from collections.abc import Iterable, Iterator

from designer.assessment.assess import Assessment
from designer.assessment.effects import FailureKind, single_effects
from designer.assessment.recovery import Means
from designer.base.texts import Message, msg, msg_in, msg_n, sentences
from designer.base.units import US_PER_S, exact_duration_text
from designer.infrastructure.backup.plan import backup_plan
from designer.infrastructure.two_clusters.clusters import is_plain_host, is_single_host
from designer.model.design import Design
from designer.report.clusters import servers_text
from designer.report.content import Text
from designer.report.sections.by_architecture.base import ArchitectureWriter, DesignPhrases
from designer.report.sections.by_architecture.cluster_texts import (
    LOCAL_MAINTENANCE,
    cluster_scope,
    name_services_need,
    quorum_text,
    servers_scope,
)
from designer.report.sections.topics import Topic


class OneSiteWriter(ArchitectureWriter):
    largest_view_scale = 0.65
    """About the scale at which two sites fill the column."""
    backup_advice = (msg("The backup is the only other copy of the data, so it must be kept at another location."),)
    alerts = (msg("A backup has failed."),)

    def phrases(self, design: Design) -> DesignPhrases:
        servers = servers_text(design)
        return DesignPhrases(
            extent=sentences(msg("The design is {servers} at one site.", servers=servers), _site_loss(design)),
            scope=servers_scope(design) if is_plain_host(design) else cluster_scope(design),
            title=msg_in("title", "Hyper-V host") if is_single_host(design) else None,
        )

    def introduction(self, design: Design) -> Message:
        if is_single_host(design):
            return msg("The VMs run on a single host.")
        return msg_n(
            "The VMs run on a cluster of {n} server at one site.",
            "The VMs run on a cluster of {n} servers at one site.",
            len(design.nodes),
        )

    def operation(self, assessment: Assessment) -> Iterable[Topic]:
        if is_plain_host(assessment.design):
            return ((msg("Maintenance"), msg("the VMs stop with their host")),)
        return (msg("Quorum"), quorum_text(assessment.design)), (msg("Maintenance"), LOCAL_MAINTENANCE)

    def services(self, design: Design) -> Iterator[tuple[Text, Message]]:
        need = msg("A domain controller and a DNS server that do not depend on these servers.")
        yield name_services_need(design, need)
        if backup_plan(design) is None:
            yield msg("Backup"), msg("A copy kept at another location, and a tested way to restore it.")
        if replacement := _replacement_need(design):
            yield msg("Replacement hardware"), replacement


def _replacement_need(design: Design) -> Message | None:
    plan = backup_plan(design)
    if plan is None or not plan.has_second_place or not plan.policy.replacement_wait_s:
        return None
    time = exact_duration_text(plan.policy.replacement_wait_s * US_PER_S)
    return msg("The restore time assumes new hardware within {time}.", time=time)


def _site_loss(design: Design) -> Message:
    """Say what a single site does not survive."""
    losses = single_effects(design).worst_case(FailureKind.SITE)
    if losses and losses.recovery.means is Means.LOST:
        return msg("Losing the site means losing the data and every backup.")
    if design.arrays:
        return msg("Losing the site or its array means a restore from backup.")
    return msg("Losing the site or its storage means a restore from backup.")
