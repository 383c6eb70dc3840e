"""What a document says of one cluster that spans two sites or racks."""

from collections.abc import Iterable, Iterator
from typing import ClassVar

from designer.analysis.lookups import cluster_sites, swaps_roles
from designer.assessment.assess import Assessment
from designer.assessment.memory_left import Fit
from designer.assessment.recovery import Means
from designer.base.texts import Message, msg, msg_n, sentences, with_semicolons
from designer.base.units import US_PER_MS, US_PER_S, exact_duration_text, rate_text
from designer.editing.requirements.table import DISTANCE
from designer.infrastructure.storage.capacity.logs import log_volumes
from designer.infrastructure.storage.racks import SiteText, heartbeat_between_sites, worded_for
from designer.infrastructure.storage.selection import protected_volumes
from designer.infrastructure.topology.carriers import carriers_of
from designer.model.array import ReplicationMode
from designer.model.design import Design
from designer.model.link import Network, NetworkRole
from designer.model.products import products_of
from designer.model.requirements import USUAL_DISTANCE_KM, FactOrigin
from designer.model.site import SiteRole
from designer.model.tiers import is_from_backup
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
from designer.report.terms import longest_pause_text
from designer.resilience.cluster.second_site import copies_any_data

_OUTSIDE = msg("with a file share witness outside both sites")
_REVERSAL: dict[str, Message] = {
    "role_change_ms": msg("Reversal of replication"),
    "role_change_per_device_ms": msg("Reversal of replication, per additional volume"),
}


class StretchedWriter(ArchitectureWriter):
    usual_title = msg("Two-site failover cluster")
    repair_procedure = "–"  # the storage procedure forces copies online and repairs nothing
    view_captions: ClassVar[dict[View, Message]] = {
        View.NETWORK: msg("Network view: switches, ports, teams and routes"),
        View.STORAGE: msg("Storage view: paths, volumes and their copies"),
    }
    glossary: ClassVar[dict[str, Message]] = {}
    unprinted_results = ()
    link_purpose = msg("for the LAN")
    forcing_advice = msg(
        "Forcing quorum or promoting a copy can lose data and should be reserved to named administrators."
    )

    def phrases(self, design: Design) -> DesignPhrases:
        return DesignPhrases(_server_counts(design), _members(design), cluster_scope(design))

    def headline(self, design: Design) -> Message:
        cluster = msg("one cluster has {servers}", servers=_server_counts(design))
        protected = protected_volumes(design)
        if not protected or any(lun.mode is ReplicationMode.ASYNC for lun in protected):
            return cluster
        if _unreplicated_count(design):
            return msg("{cluster}, and mirrors the protected data", cluster=cluster)
        return msg("{cluster}, and mirrors every write", cluster=cluster)

    def introduction(self, assessment: Assessment) -> Message | None:
        parts = (*_extent(assessment.design), *_protection(assessment))
        return sentences(*parts) if parts else None

    def operation(self, assessment: Assessment) -> Iterator[Topic]:
        design = assessment.design
        yield from _links(design)
        splits = any(effect.splits_brain for effect in assessment.singles.of())
        remarks = (msg("a brief split brain is possible when the sites lose contact"),) if splits else ()
        yield msg("Quorum"), quorum_text(design, *remarks, unplaced=_OUTSIDE)
        if (pause_s := assessment.blackout.time_s) is not None:
            pause = longest_pause_text(pause_s)
            yield msg("Maintenance"), msg("VMs move while they run, and pause for {time}", time=pause)
        elif len(cluster_sites(design)) > 1 and design.vms:
            yield msg("Maintenance"), assessment.blackout.reason

    def address_sentences(self, design: Design) -> Iterable[Message]:
        return _subnets(design)

    def network_sentences(self, design: Design) -> Iterable[Message]:
        return *_subnets(design), *_paths(design)

    def latency(self, design: Design) -> Iterable[Message]:
        return stretched_latency(design)

    def spanning_networks(self, design: Design) -> Iterable[Network]:
        return [network for network in design.networks if network.stretched]

    def services(self, design: Design) -> Iterable[tuple[Text, Message]]:
        need = SiteText(
            msg("For each site, a domain controller with DNS outside the cluster that outlives the other site."),
            msg("For each rack, a domain controller with DNS outside the cluster that outlives the other rack."),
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


def _server_counts(design: Design) -> Message:
    primary, secondary = design.node_count(SiteRole.PRIMARY), design.node_count(SiteRole.SECONDARY)
    if primary == secondary:
        at_sites = msg_n("{n} server at each site", "{n} servers at each site", primary)
        in_racks = msg_n("{n} server in each rack", "{n} servers in each rack", primary)
    else:
        at_sites = msg_n(
            "{n} server at the primary site and {secondary} at the secondary",
            "{n} servers at the primary site and {secondary} at the secondary",
            primary,
            secondary=secondary,
        )
        in_racks = msg_n(
            "{n} server in the first rack and {secondary} in the second",
            "{n} servers in the first rack and {secondary} in the second",
            primary,
            secondary=secondary,
        )
    return worded_for(SiteText(at_sites, in_racks), design)


def _members(design: Design) -> Message:
    """Say how many nodes each site or rack has, and where the witness is."""
    primary, secondary = (
        msg_n("{n} node", "{n} nodes", design.node_count(role)) for role in (SiteRole.PRIMARY, SiteRole.SECONDARY)
    )
    parts = {"primary": primary, "secondary": secondary, "witness": witness_phrase(design, _OUTSIDE)}
    return SiteText(
        msg("{primary} at the primary site and {secondary} at the secondary site, {witness}.", **parts),
        msg("{primary} in the first rack and {secondary} in the second, {witness}.", **parts),
    ).in_document(design)


def _extent(design: Design) -> Iterator[Message]:
    sites = tuple(site.place or site.name for site in cluster_sites(design))
    if len(sites) < 2:
        yield msg("The failover cluster has nodes at one site only: {sites}.", sites=sites)
        return
    ids = {site.id for site in cluster_sites(design)}
    distances = [link.distance_km for link in design.network_links if {link.a, link.b} <= ids]
    distances += [link.distance_km for link in design.replication_links]
    if km := min(filter(None, distances), default=0):
        at_sites = msg("It spans {sites}, {km}\u00a0km apart.", sites=sites, km=km)
        if km == USUAL_DISTANCE_KM and DISTANCE.origin(design) is FactOrigin.DEFAULT:
            at_sites = msg("It spans {sites}, assumed to be {km}\u00a0km apart.", sites=sites, km=km)
        yield SiteText(at_sites, msg("It spans two racks.")).in_document(design)


def _has_room_at_each_site(assessment: Assessment) -> bool:
    """Whether all VMs run, with all the memory that they want, after the loss of any site."""
    losses, room = assessment.after_site_losses, assessment.headroom
    if len(cluster_sites(assessment.design)) < 2 or not losses or room is None or assessment.idle_count:
        return False
    return room.today.meets(0) and all(
        after.effect.recovery.means <= Means.MANUAL and after.memory.fit is Fit.ENOUGH for after in losses
    )


def _protection(assessment: Assessment) -> Iterator[Message]:
    design = assessment.design
    if _has_room_at_each_site(assessment):
        room = SiteText(msg("Each site has memory for all VMs."), msg("Each rack has memory for all VMs."))
        if any(is_from_backup(design, vm) for vm in design.vms):
            room = SiteText(
                msg("Each site has memory for the VMs that must survive."),
                msg("Each rack has memory for the VMs that must survive."),
            )
        yield room.in_document(design)
    protected = protected_volumes(design)
    if any(lun.mode is ReplicationMode.ASYNC for lun in protected):
        yield msg("Asynchronous replication sends writes later, so a site failure loses the most recent ones.")
    elif protected:
        yield SiteText(
            msg("A write is confirmed once both sites have it."), msg("A write is confirmed once both racks have it.")
        ).in_document(design)
    if single := _unreplicated_count(design):
        yield msg_n("{n} volume is not replicated.", "{n} volumes are not replicated.", single)


def _unreplicated_count(design: Design) -> int:
    protected = {lun.id for lun in protected_volumes(design)}
    return len({lun.id for lun in design.luns} - protected - {*log_volumes(design)})


def _links(design: Design) -> Iterator[Topic]:
    each = link_rates(design)
    parts = [msg("LAN {rates}", rates=each)] if each else []
    own = [link for link in design.replication_links if not carriers_of(design, link)]
    if own:
        rate = bandwidth_text(design, own[0]) if len(own) == 1 else rate_text(sum(link.rate_mbit for link in own))
        parts.append(msg("{rate} for replication", rate=rate))
    elif design.replication_links:
        parts.append(msg("replication shares the LAN"))
    if parts:
        yield SiteText(msg("Between the sites"), msg("Between the racks")).in_document(design), with_semicolons(*parts)


def _client_networks(design: Design) -> list[Network]:
    if len(cluster_sites(design)) < 2:
        return []
    return [network for network in design.networks if NetworkRole.CLIENT in network.roles]


def _subnets(design: Design) -> Iterator[Message]:
    clients = _client_networks(design)
    if clients and design.switches:
        clients = [network for network in design.networks if network.is_for_vms] or clients
    if any(not network.stretched for network in clients):
        yield msg(
            "Clients use a different subnet at each site, so a VM that moves to the other site needs a new IP address."
        )
    elif clients and design.switches:
        yield msg("The VMs' subnet is stretched, so a VM keeps its IP address when it moves.")
    elif clients:
        yield SiteText(
            msg(
                "The client subnet spans both sites, so a VM keeps its IP address when it moves. Its default gateway "
                "must stay reachable when either site is lost."
            ),
            msg(
                "The client subnet spans both racks, so a VM keeps its IP address when it moves. Its default gateway "
                "must stay reachable when either rack is lost."
            ),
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
            "A node at the other site is declared down after {time} without a heartbeat, so any rerouting between the "
            "sites must be faster than that.",
            time=time,
        ),
        msg(
            "A node in the other rack is declared down after {time} without a heartbeat, so any rerouting between the "
            "racks must be faster than that.",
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
    clients = _client_networks(design)
    if not clients:
        return None
    if all(network.stretched for network in clients):
        return msg("No address changes in a failover, so DNS does not delay clients.")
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
