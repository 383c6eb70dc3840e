"""What a document says of one cluster that spans two sites or racks."""

from collections.abc import Iterable, Iterator
from typing import ClassVar

from designer.analysis.lookups import cluster_sites, swaps_roles
from designer.assessment.assess import Assessment
from designer.assessment.mechanisms import client_networks, vm_networks
from designer.base.texts import Message, msg, msg_n, sentences, with_semicolons
from designer.base.units import US_PER_MS, US_PER_S, exact_duration_text, rate_text
from designer.infrastructure.storage.racks import SiteText, heartbeat_between_sites
from designer.infrastructure.topology.carriers import carriers_of
from designer.model.design import Design
from designer.model.link import Network
from designer.model.products import has_unknown_storage, products_of
from designer.model.site import SiteRole
from designer.model.unknowns import Unknown, has_unknown_failover, unknowns_of
from designer.model.view import View
from designer.planning.network.circuit_speeds import bandwidth_text
from designer.report.by_kind import texts_for
from designer.report.content import Text
from designer.report.sections.by_architecture.base import ArchitectureWriter, DesignPhrases
from designer.report.sections.by_architecture.cluster_texts import (
    cluster_scope,
    link_rates,
    name_services_need,
    quorum_text,
    witness_phrase,
)
from designer.report.sections.by_architecture.stretched_failback import stretched_failback
from designer.report.sections.latency import stretched_latency
from designer.report.sections.topics import Topic
from designer.resilience.cluster.second_site import copies_any_data

_OUTSIDE = msg("with a file share witness outside both sites")
_REVERSAL: dict[str, Message] = {
    "role_change_ms": msg("Reversal of replication"),
    "role_change_per_device_ms": msg("Reversal of replication, per additional volume"),
}


class StretchedWriter(ArchitectureWriter):
    usual_title = msg("Two-site failover cluster")
    has_repair_procedure = False  # the storage procedure forces copies online and repairs nothing
    view_captions: ClassVar[dict[View, Message]] = {
        View.NETWORK: msg("Network view: switches, ports, teams and routes"),
        View.STORAGE: msg("Storage view: paths, volumes and their copies"),
    }
    glossary: ClassVar[dict[str, Message]] = {}
    link_purpose = msg("for the LAN")
    forcing_advice = msg(
        "Forcing quorum or promoting a copy can lose data and should be reserved to named administrators."
    )

    def phrases(self, design: Design) -> DesignPhrases:
        return DesignPhrases(_members(design), cluster_scope(design))

    def introduction(self, design: Design) -> Message:
        primary, secondary = design.node_count(SiteRole.PRIMARY), design.node_count(SiteRole.SECONDARY)
        if primary == secondary:
            return SiteText(
                msg_n("The cluster has {n} server at each site.", "The cluster has {n} servers at each site.", primary),
                msg_n("The cluster has {n} server in each rack.", "The cluster has {n} servers in each rack.", primary),
            ).in_document(design)
        at_sites = msg_n(
            "The cluster has {n} server at the primary site and {secondary} at the secondary.",
            "The cluster has {n} servers at the primary site and {secondary} at the secondary.",
            primary,
            secondary=secondary,
        )
        in_racks = msg_n(
            "The cluster has {n} server in the first rack and {secondary} in the second.",
            "The cluster has {n} servers in the first rack and {secondary} in the second.",
            primary,
            secondary=secondary,
        )
        return SiteText(at_sites, in_racks).in_document(design)

    def operation(self, assessment: Assessment) -> Iterator[Topic]:
        design = assessment.design
        yield from _links(design)
        splits = not has_unknown_failover(design) and any(effect.splits_brain for effect in assessment.singles.of())
        remarks = (msg("a brief split brain is possible when the sites lose contact"),) if splits else ()
        yield msg("Quorum"), quorum_text(design, *remarks, unplaced=_OUTSIDE)

    def addresses(self, design: Design) -> Message | None:
        return next(_subnets(design), None)

    def network_sentences(self, design: Design) -> Iterable[Message]:
        return *_subnets(design), *_paths(design)

    def latency(self, design: Design) -> Iterable[Message]:
        return stretched_latency(design)

    def spanning_networks(self, design: Design) -> Iterable[Network]:
        return [network for network in design.networks if network.stretched]

    def services(self, design: Design) -> Iterable[tuple[Text, Message]]:
        need = SiteText(
            msg(
                "Each site needs a domain controller with DNS that runs outside the cluster and does not depend on "
                "the other site."
            ),
            msg(
                "Each rack needs a domain controller with DNS that runs outside the cluster and does not depend on "
                "the other rack."
            ),
        )
        return (name_services_need(design, need.in_document(design)),)

    def directory(self, design: Design) -> Iterable[Message | None]:
        return *super().directory(design), _records(design)

    def security(self, design: Design) -> Message:
        return SiteText(
            msg("The VMs' data crosses between the sites, so both sites and their links need the same protection."),
            msg("The VMs' data crosses between the racks, so both racks and their links need the same protection."),
        ).in_document(design)

    def failback_after_loss(self, assessment: Assessment) -> Message:
        design = assessment.design
        can_fail_over = len(cluster_sites(design)) > 1 and copies_any_data(design)
        return stretched_failback(assessment) if can_fail_over else super().failback_after_loss(assessment)

    def timings(self, design: Design, titles: dict[str, Message]) -> dict[str, Message]:
        unused = [texts_for(product).unused_timings for product in products_of(design)] or [frozenset()]
        own = titles if swaps_roles(design) else titles | _REVERSAL
        return {name: title for name, title in own.items() if any(name not in of_kind for of_kind in unused)}


def _members(design: Design) -> Message:
    """Say how many nodes each site or rack has, and where the witness is."""
    primary, secondary = (
        msg_n("{n} server", "{n} servers", design.node_count(role)) for role in (SiteRole.PRIMARY, SiteRole.SECONDARY)
    )
    parts = {"primary": primary, "secondary": secondary, "witness": witness_phrase(design, _OUTSIDE)}
    return SiteText(
        msg("{primary} at the primary site and {secondary} at the secondary site, {witness}.", **parts),
        msg("{primary} in the first rack and {secondary} in the second, {witness}.", **parts),
    ).in_document(design)


def _links(design: Design) -> Iterator[Topic]:
    each = link_rates(design)
    is_assumed = Unknown.LINK_BANDWIDTH in unknowns_of(design)
    parts = [msg("LAN {rates}", rates=each)] if each else []
    own = [link for link in design.replication_links if not carriers_of(design, link)]
    if has_unknown_storage(design):
        parts.append(msg("replication unknown"))
    elif own:
        rate = bandwidth_text(design, own[0]) if len(own) == 1 else rate_text(sum(link.rate_mbit for link in own))
        parts.append(msg("{rate} for replication", rate=rate))
    elif design.replication_links:
        parts.append(msg("replication shares the LAN"))
    if parts and is_assumed:
        parts.append(msg("the links are assumed"))
    if parts:
        yield SiteText(msg("Between the sites"), msg("Between the racks")).in_document(design), with_semicolons(*parts)


def _subnets(design: Design) -> Iterator[Message]:
    """Say first whether a VM keeps its address, and then what the builder must know about that."""
    clients = vm_networks(design)
    if any(not network.stretched for network in clients):
        yield msg(
            "Clients use a different subnet at each site, so a VM that moves to the other site needs a new IP address."
        )
    elif clients:
        yield msg("The VMs' subnet is stretched, so a VM keeps its IP address when it moves.")
        if not design.switches:
            yield SiteText(
                msg("The default gateway must stay reachable when either site is lost."),
                msg("The default gateway must stay reachable when either rack is lost."),
            ).in_document(design)
    if any(network.stretched for network in clients):
        for product in products_of(design):
            yield from texts_for(product).stretched_vlan()


def _paths(design: Design) -> Iterator[Message]:
    if not design.network_links:
        return
    delay_ms, threshold = heartbeat_between_sites(design)
    time = exact_duration_text(delay_ms * threshold * US_PER_MS)
    yield SiteText(
        msg(
            "A server at the other site is declared down after {time} without a heartbeat, so any rerouting between "
            "the sites must be faster than that.",
            time=time,
        ),
        msg(
            "A server in the other rack is declared down after {time} without a heartbeat, so any rerouting between "
            "the racks must be faster than that.",
            time=time,
        ),
    ).in_document(design)
    if len({link.route or link.id for link in design.network_links}) == 1:
        yield SiteText(
            msg("All cluster traffic between the sites takes one route; cutting it partitions the cluster."),
            msg("All cluster traffic between the racks takes one route; cutting it partitions the cluster."),
        ).in_document(design)
    else:
        yield msg(
            "The links take separate routes. The results hold only if these share no duct, carrier equipment or power."
        )
    if any(carriers_of(design, link) for link in design.replication_links):
        yield msg("Replication shares bandwidth and failures with the cluster traffic.")


def _records(design: Design) -> Message | None:
    """Say how long DNS delays clients, where an address changes in a failover."""
    clients = client_networks(design)
    if not clients:
        return None
    if all(network.stretched for network in clients):
        return msg("IP addresses stay the same in a failover, so clients do not wait for DNS updates.")
    has_only_vms = all(vm.is_vm for vm in design.vms)
    scope = msg("This affects only the cluster's management name, not the names of the VMs.") if has_only_vms else None
    return sentences(_registration(design), scope)


def _registration(design: Design) -> Message:
    point = design.cluster.access_point
    ttl = exact_duration_text(point.host_record_ttl_s * US_PER_S)
    if point.register_all_addresses:
        return msg(
            "Cluster names register their addresses at both sites (RegisterAllProvidersIP) with a TTL of {ttl}. "
            "Clients must try all addresses, or they time out on the one that is offline.",
            ttl=ttl,
        )
    return msg(
        "Cluster names register only their active address. After a failover to the other site, clients use the old "
        "one for up to {ttl} (HostRecordTTL), plus the time that DNS takes to replicate.",
        ttl=ttl,
    )
