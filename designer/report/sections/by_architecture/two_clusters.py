"""What a document says of a primary and a standby cluster."""

from abc import abstractmethod
from collections.abc import Iterable, Iterator

from designer.assessment.assess import Assessment
from designer.assessment.takeover_texts import services_text
from designer.base.texts import Message, msg, msg_n, sentences, site_text
from designer.base.units import exact_duration_text
from designer.infrastructure.two_clusters.clusters import clusters_of, each_cluster, is_plain_host, is_single_host
from designer.infrastructure.two_clusters.sizing import production_vms
from designer.model.design import Design
from designer.model.services import partnered_ids
from designer.report.clusters import by_cluster, real_clusters, servers_text, with_replicas
from designer.report.content import Block, Paragraph, Text
from designer.report.evidence import AnalysedDesign
from designer.report.sections.by_architecture.base import BOOT_NOTE, ArchitectureWriter, DesignPhrases
from designer.report.sections.by_architecture.cluster_texts import (
    LOCAL_MAINTENANCE,
    OUTSIDE_THE_CLUSTER,
    controller_sentences,
    controllers_of,
    domain_sentences,
    link_rates,
    name_services_need,
    quorum_text,
    servers_scope,
    witness_needs,
)
from designer.report.sections.inventory.local_storage import local_storage_blocks
from designer.report.sections.inventory.replication import (
    addresses_text,
    link_sizing_table,
    unreplicated_table,
)
from designer.report.sections.inventory.storage import arrays_table, lun_map
from designer.report.sections.latency import standby_latency
from designer.report.sections.lld.volumes import volume_layout
from designer.report.sections.missing_copy import missing_copy_warning
from designer.report.sections.topics import Topic
from designer.resilience.evaluation.name_lists import named


class TwoClustersWriter(ArchitectureWriter):
    """What holds whichever product replicates. Each product has a subclass."""

    routing: Message
    """What crosses the WAN."""

    def phrases(self, design: Design) -> DesignPhrases:
        return DesignPhrases(
            extent=_extent(design),
            scope=servers_scope(design),
            title=_title(design),
            times_note=_times_note(design),
        )

    def introduction(self, design: Design) -> Message:
        clusters = clusters_of(design)
        return msg_n(
            "The VMs run on {n} server, with {count} on standby at the other site.",
            "The VMs run on {n} servers, with {count} on standby at the other site.",
            len(clusters.primary.nodes),
            count=len(clusters.standby.nodes),
        )

    def operation(self, assessment: Assessment) -> Iterator[Topic]:
        design = assessment.design
        if rates := link_rates(design):
            yield msg("Between the sites"), msg("WAN {rates}", rates=rates)
        for cluster in real_clusters(design):
            yield msg("Quorum of {name}", name=cluster.cluster.name), quorum_text(cluster)
        alone = msg("a planned failover, or the VMs stop with their host")
        yield msg("Maintenance"), alone if is_plain_host(clusters_of(design).primary) else LOCAL_MAINTENANCE

    def product_names(self, design: Design) -> tuple[Text, ...]:
        return (clusters_of(design).settings.title,)

    def setup(self, design: Design) -> Block:
        """Low-level design: what an engineer sets at both ends, and the VMs that take no part."""
        return unreplicated_table(design)

    @abstractmethod
    def storage_principle(self, design: Design) -> Message:
        """Say how the product replicates."""

    def storage_details(self, variant: AnalysedDesign, view: tuple[Block, ...]) -> tuple[Block, ...]:
        design = variant.design
        return (
            *missing_copy_warning(design),
            Paragraph(self.storage_principle(design), name="principle"),
            *self.replication_settings(design),
            link_sizing_table(design),
            *local_storage_blocks(design),
            arrays_table(design, variant.assessment.demand),
            *view,
            self.setup(design),
            *by_cluster(design, with_replicas(design), _volumes),
        )

    def network_sentences(self, design: Design) -> Iterator[Message]:
        yield addresses_text(design)
        if design.network_links:
            yield self.routing

    def latency(self, design: Design) -> Iterable[Message]:
        return standby_latency(design)

    def services(self, design: Design) -> Iterator[tuple[Text, Message]]:
        need = msg("Each site must still reach a domain controller and a DNS server when the other site is lost.")
        if (standby := standby_name_services(design)) is not None:
            need = sentences(msg("The domain, with a controller and DNS that the primary site reaches."), standby)
        if real_clusters(design):
            need = sentences(need, OUTSIDE_THE_CLUSTER)
        yield name_services_need(design, need)

    def witnesses(self, design: Design) -> Iterator[tuple[Text, Message]]:
        for cluster in each_cluster(design):
            yield from witness_needs(cluster, msg("Witness of {name}", name=cluster.cluster.name))

    def accounts(self, _design: Design, cluster: Design) -> tuple[str, ...]:
        return (cluster.cluster.name,)

    def directory(self, design: Design) -> Iterator[Message]:
        clusters = clusters_of(design)
        names = tuple(name for part in real_clusters(design) for name in self.accounts(design, part))
        accounts = msg("The servers and the computer accounts {names} belong to one domain.", names=names)
        if len(names) == 1:
            accounts = msg("The servers and the cluster account {name} belong to one domain.", name=names[0])
        yield from domain_sentences(design, accounts)
        yield standby_name_services(design) or msg(
            "The standby site needs a domain controller and DNS that run before the first failover."
        )
        yield from controller_sentences(design)
        if clusters.settings.changes_addresses:
            yield msg("The VMs register new addresses after a failover, so their DNS records need a short TTL.")

    def security(self, design: Design) -> Message:
        del design
        return msg("The standby site holds a full copy of the replicated VMs, so it needs the primary's protection.")

    def exposures(self, design: Design) -> Iterator[Message]:
        yield from filter(None, (self.replication_exposure(design),))
        yield msg(
            "A failover should be reserved to named administrators: if only the link is down, both copies of a VM "
            "then run."
        )

    def failback_after_loss(self, assessment: Assessment) -> Message:
        if not clusters_of(assessment.design).copied:
            return super().failback_after_loss(assessment)
        return msg(
            "After the repair, an administrator reverses the replication, which overwrites the old VMs and may copy "
            "all data again. A planned failover then brings the VMs back, with an agreed downtime and no further data "
            "loss."
        )

    def assumptions(self, design: Design) -> Iterator[tuple[Message, Message]]:
        settings = clusters_of(design).settings
        if settings.changes_addresses:
            yield msg("Clients find the new address"), exact_duration_text(settings.readdress_ms * 1000)
        elif clusters_of(design).moves_subnet:
            yield msg("The VMs' subnet is moved"), exact_duration_text(settings.move_subnet_ms * 1000)


def standby_name_services(design: Design) -> Message | None:
    """Name the standby's own domain controllers; None if it has none."""
    own = clusters_of(design).standby
    if not (controllers := controllers_of(own)):
        return None
    has_dns = any(vm.is_dns_server for vm in own.vms)
    return sentences(
        msg("The standby site has its own domain controller: {vms}.", vms=named(design, controllers)),
        None if has_dns else msg("It also needs a DNS server."),
    )


def _title(design: Design) -> Message:
    clusters = clusters_of(design)
    return {
        (True, True): msg("Two hosts with {product}", product=clusters.settings.title),
        (False, False): msg("Two clusters with {product}", product=clusters.settings.title),
        (False, True): msg("Hyper-V cluster with a standby host"),
        (True, False): msg("Hyper-V host with a standby cluster"),
    }[is_single_host(clusters.primary), is_single_host(clusters.standby)]


def _extent(design: Design) -> Message:
    clusters = clusters_of(design)
    pair = (clusters.primary, clusters.standby)
    primary, standby = (_place(cluster) for cluster in pair)
    layout = msg(
        "Production is {first} ({primary}), and the standby is {second} ({standby}).",
        first=servers_text(clusters.primary),
        primary=primary,
        second=servers_text(clusters.standby),
        standby=standby,
    )
    return sentences(layout, _protection(design))


def _protection(design: Design) -> Message:
    clusters = clusters_of(design)
    provided_for = partnered_ids(design).union(vm.id for vm in clusters.replicated)
    bare = sum(vm.id not in provided_for for vm in production_vms(design))
    return sentences(
        msg(
            "{product} copies the VMs to the standby, where they stay off until an administrator fails them over.",
            product=clusters.settings.title,
        ),
        None
        if any(map(is_single_host, (clusters.primary, clusters.standby)))
        else msg("Each cluster has its own quorum and storage, so neither needs the other to keep running."),
        msg_n("{n} VM has no replica.", "{n} VMs have no replica.", bare) if bare else None,
        services_text(design),
    )


def _place(cluster: Design) -> Text:
    return site_text(cluster.sites[0].place or cluster.sites[0].name) if cluster.sites else "–"


def _times_note(design: Design) -> Message:
    if clusters_of(design).settings.changes_addresses:
        return msg("Times are estimates; a failover includes the guests' boot and change of address.")
    if clusters_of(design).moves_subnet:
        return msg("Times are estimates; a failover includes the guests' boot and the move of their subnet.")
    return BOOT_NOTE


def _volumes(cluster: Design) -> tuple[Block, ...]:
    return (lun_map(cluster), volume_layout(cluster)) if cluster.luns else ()
