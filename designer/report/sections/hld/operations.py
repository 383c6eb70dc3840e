"""The directory, security, backup and monitoring chapters: what follows from the design.

Policies are the architect's text.
"""

from collections.abc import Iterator

from designer.analysis.lookups import is_stretched, oldest_era
from designer.analysis.rule import eras_before
from designer.base.texts import Message, msg, sentences
from designer.base.units import MIB_PER_GIB, US_PER_S, exact_duration_text, memory_text
from designer.model.array import ReplicationMode
from designer.model.design import Design
from designer.model.era import facts
from designer.model.link import NetworkRole
from designer.model.products import mediator_of, products_of
from designer.model.reference import limits
from designer.model.replica import ReplicaAuthentication
from designer.model.witness import WitnessKind
from designer.model.workload import ServiceRole
from designer.replica.clusters import clusters_of
from designer.report.by_kind import texts_for
from designer.report.clusters import real_clusters
from designer.report.content import Bullets, Paragraph, Section
from designer.resilience.evaluation.name_lists import named
from designer.storage.capacity.logs import log_volumes
from designer.storage.selection import enabler_pairs, mirrored_volumes, protected_volumes

_CONTROLLERS = frozenset({ServiceRole.DOMAIN_CONTROLLER, ServiceRole.DOMAIN_CONTROLLER_AND_DNS})


def directory_section(design: Design) -> Section | None:
    """What the cluster needs from Active Directory and DNS; None if it has no nodes."""
    if not design.nodes:
        return None
    return Section(msg("Active Directory and DNS"), (Paragraph(sentences(*_name_services(design), _records(design))),))


def security_section(design: Design) -> Section | None:
    """The traffic and credentials that the design exposes; None if it has no nodes."""
    if not design.nodes:
        return None
    exposures = (*_replica_exposures(design), *(_exposures(design) if real_clusters(design) else ()))
    return Section(msg("Security"), (Bullets(exposures),)) if exposures else None


def backup_section(design: Design) -> Section | None:
    """What the design requires of a backup; None if it has no data."""
    if not design.luns and (design.is_stretched or not design.vms):
        return None
    logs = log_volumes(design)
    text = sentences(
        msg("Replication is not a backup: a deletion or ransomware reaches every copy.")
        if protected_volumes(design) or design.replica
        else None,
        msg("The backup is the only other copy of the data, so it must be kept at another location.")
        if design.is_single_site
        else None,
        msg(
            "The volumes to protect have a capacity of {size}.",
            size=memory_text(sum(lun.r1.size_gib for lun in design.luns if lun.id not in logs) * MIB_PER_GIB),
        )
        if design.luns
        else None,
        msg("The log volumes of Storage Replica must not be backed up.") if logs else None,
        msg("The backup software must support Cluster Shared Volumes.")
        if any(lun.csv for lun in design.luns)
        else msg("The backup software must follow a VM to whichever node runs it.")
        if design.replica or real_clusters(design)
        else None,
        msg("Backup traffic is not included in the sizing of the links.") if design.network_links else None,
    )
    return Section(msg("Backup"), (Paragraph(text),))


def monitoring_section(design: Design) -> Section | None:
    """What to monitor for the design's products; None if it has no nodes."""
    if not design.nodes:
        return None
    intro = msg("Redundancy hides a first failure, so monitoring outside the cluster must report these conditions:")
    if not real_clusters(design):
        intro = msg("Monitoring on another machine must report these conditions:")
    return Section(msg("Monitoring"), (Paragraph(intro), Bullets(tuple(dict.fromkeys(_alerts(design))))))


def _accounts(design: Design) -> Iterator[Message]:
    clusters = real_clusters(design)
    if not clusters:
        yield msg("The servers are members of one domain.")
        return
    if design.replica is None:
        yield msg("The nodes and the cluster account {name} belong to one domain.", name=design.cluster.name)
    else:
        names = tuple(
            name for cluster in clusters for name in (cluster.cluster.name, clusters_of(design).broker_name(cluster))
        )
        yield msg("The nodes and the computer accounts {names} belong to one domain.", names=names)
    if oldest_era(design) in eras_before(limits.STARTS_WITHOUT_DIRECTORY.value):
        yield msg("On this Windows version the cluster cannot start without a domain controller.")
    else:
        yield msg("The cluster can start without a domain controller, but live migration and administration need one.")


def standby_name_services(design: Design) -> Message | None:
    """Name the standby's own domain controllers; None if it has none."""
    own = clusters_of(design).standby.vms if design.replica else ()
    if not (controllers := [vm.id for vm in own if vm.service_role in _CONTROLLERS]):
        return None
    has_dns = any(vm.service_role in {ServiceRole.DNS, ServiceRole.DOMAIN_CONTROLLER_AND_DNS} for vm in own)
    return sentences(
        msg("The standby site has its own domain controller: {vms}.", vms=named(design, controllers)),
        None if has_dns else msg("It also needs a DNS server."),
    )


def _name_services(design: Design) -> Iterator[Message]:
    yield from _accounts(design)
    if design.replica is not None:
        yield standby_name_services(design) or msg(
            "The standby site needs a domain controller and DNS that run before the first failover."
        )
    if controllers := [vm.id for vm in design.vms if vm.service_role in _CONTROLLERS]:
        yield msg("Domain controllers on these nodes: {vms}.", vms=named(design, controllers))
    if not design.cluster.name_services_outside and real_clusters(design):
        yield msg("The design does not yet have a domain controller and a DNS server outside the cluster.")


def _records(design: Design) -> Message | None:
    """Say how long DNS delays clients, where an address changes in a failover."""
    if design.replica is not None:
        changes = msg("The VMs register new addresses after a failover, so their DNS records need a short TTL.")
        return changes if design.replica.changes_addresses else None
    point = design.cluster.access_point
    clients = [network for network in design.networks if NetworkRole.CLIENT in network.roles]
    if not is_stretched(design) or not clients:
        return None
    if all(network.stretched for network in clients):
        return msg("No address changes in a failover, so DNS does not delay clients.")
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


def _replica_exposures(design: Design) -> Iterator[Message]:
    if design.replica is None:
        return
    if design.replica.authentication is ReplicaAuthentication.KERBEROS:
        yield msg("With Kerberos, replication is not encrypted: encrypt the WAN, or use certificates.")
    else:
        yield msg("Certificates encrypt the replication. It stops when one expires.")
    yield msg("The standby site holds a full copy of the replicated VMs, and needs the same protection.")
    yield msg(
        "A failover should be reserved to named administrators: if only the link is down, both copies of a VM then run."
    )


def _exposures(design: Design) -> Iterator[Message]:
    if all(facts(era).encrypts_migration for era in design.eras):
        yield msg(
            "Live migration sends a VM's memory unencrypted: enable EncryptStateAndVmMigrationTraffic, or encrypt "
            "the link."
        )
    else:
        yield msg("This Windows version cannot encrypt a live migration: isolate its network, or encrypt the link.")
    if design.replication_links:
        yield msg("The replication link and both sites hold all data, and need the same protection.")
    kind = None if design.witness is None else design.witness.kind
    if kind is WitnessKind.CLOUD:
        yield msg("The cloud witness depends on an access key: switch to the other key before regenerating it.")
    elif kind is WitnessKind.FILE_SHARE:
        yield msg("Only the cluster account should write to the witness share, since it affects quorum.")
    yield sentences(
        msg("Forcing quorum or promoting a copy can lose data and should be reserved to named administrators.")
        if design.is_stretched
        else msg("Forcing quorum should be reserved to named administrators."),
        msg("The nodes also control the arrays' replication.") if enabler_pairs(design) else None,
    )


def _alerts(design: Design) -> Iterator[Message]:
    parts = [msg("nodes")]
    if design.network_links:
        parts.append(msg("links"))
    if design.san_links:
        parts.append(msg("storage paths"))
    if design.witness is not None and real_clusters(design):
        parts.append(msg("witness"))
    if mediator_of(design) is not None and mirrored_volumes(design):
        parts.append(msg("mediator"))
    yield msg("A failure of any part: {parts}.", parts=tuple(parts))
    yield from _copy_alerts(design)
    if any(lun.csv for lun in design.luns):
        yield msg("Free space is low, or a volume is unexpectedly in redirected access.")
    if design.vms and len(design.nodes) > 1:
        yield msg("The VMs would no longer fit on the nodes that survive the worst failure.")


def _copy_alerts(design: Design) -> Iterator[Message]:
    if design.replica is not None:
        yield msg("A VM's replication health is Warning or Critical, or its resynchronization is due.")
    elif design.is_single_site:
        yield msg("A backup has failed.")
    for product in products_of(design):
        yield texts_for(product).alert(product)
    if any(lun.r2 is not None and lun.mode is ReplicationMode.ASYNC for lun in design.luns):
        yield msg("The asynchronous copy falls further behind than the RPO allows.")
