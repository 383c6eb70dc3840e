"""The security, backup and monitoring chapters: what follows from the design. Policies are the architect's text."""

from collections.abc import Iterator

from designer.base.texts import Message, msg, sentences
from designer.base.units import MIB_PER_GIB, memory_text, milliseconds_text, percent_text
from designer.model.array import ReplicationMode
from designer.model.design import Design
from designer.model.era import facts
from designer.model.products import mediator_of, products_of
from designer.model.witness import WitnessKind
from designer.report.by_kind import texts_for
from designer.report.content import Cell, Column, Paragraph, Section, Table
from designer.report.sections.inventory.products import replication_names
from designer.resilience.cluster.isolation import supports_resiliency
from designer.storage.capacity.logs import log_volumes
from designer.storage.selection import enabler_pairs, mirrored_volumes, protected_volumes

_Topic = tuple[Message, Message]


def security_section(design: Design) -> Section | None:
    """The traffic and credentials that the design exposes; None if it has no nodes."""
    if not design.nodes:
        return None
    topics = (*_traffic(design), *_credentials(design))
    return Section(msg("Security"), tuple(Paragraph(text, label=msg("{title}.", title=name)) for name, text in topics))


def backup_section(design: Design) -> Section | None:
    """What the design requires of a backup; None if it has no data."""
    if not design.luns:
        return None
    is_copied = bool(protected_volumes(design))
    why = msg(
        "Replication is not a backup. A deletion, corruption or encryption by ransomware reaches every copy, and the "
        "RPO in this document does not cover such events. The VMs need backups that are independent of this storage "
        "and can be restored when either site is lost."
    )
    logs = log_volumes(design)
    what = sentences(
        msg(
            "The volumes to protect have a capacity of {size}.",
            size=memory_text(sum(lun.r1.size_gib for lun in design.luns if lun.id not in logs) * MIB_PER_GIB),
        ),
        msg("The log volumes of Storage Replica must not be backed up.") if logs else None,
        msg("The backup software must follow a VM to whichever node runs it."),
        msg("It must support Cluster Shared Volumes.") if any(lun.csv for lun in design.luns) else None,
        msg("A system state backup of a node protects the cluster's configuration."),
        msg("Backup traffic is not included in the sizing of the links.") if design.network_links else None,
    )
    return Section(msg("Backup"), (Paragraph(why), Paragraph(what)) if is_copied else (Paragraph(what),))


def monitoring_section(design: Design) -> Section | None:
    """What to monitor for the design's products; None if it has no nodes."""
    if not design.nodes:
        return None
    intro = msg(
        "Redundancy hides a first failure: the VMs keep running, and the second failure causes the outage. Monitoring "
        "must therefore report the conditions below, and must itself run outside this cluster."
    )
    checks = (*_cluster_checks(design), *_storage_checks(design), *_capacity_checks(design))
    rows = tuple((Cell(what, strong=True), when) for what, when in checks)
    columns = (Column(msg("Monitored item")), Column(msg("Alert when"), share=3))
    return Section(msg("Monitoring"), (Paragraph(intro), Table(msg("Conditions to monitor"), columns, rows)))


def _traffic(design: Design) -> Iterator[_Topic]:
    if all(facts(era).encrypts_migration for era in design.eras):
        remedy = msg(
            "Enable EncryptStateAndVmMigrationTraffic for the VMs that support it, or isolate and encrypt the link."
        )
    else:
        remedy = msg("This Windows version cannot encrypt it, so the network must be isolated or the link encrypted.")
    exposure = msg("A live migration sends the VM's memory, with any passwords and keys in it, unencrypted by default.")
    yield msg("Live Migration"), sentences(exposure, remedy)
    if design.replication_links:
        yield (
            msg("Replication"),
            msg(
                "Every write crosses the link between the sites, and each site holds a full copy of the data. The "
                "link and both sites therefore need the protection that the most sensitive VM requires."
            ),
        )


def _credentials(design: Design) -> Iterator[_Topic]:
    kind = None if design.witness is None else design.witness.kind
    if kind is WitnessKind.CLOUD:
        yield (
            msg("Witness"),
            msg(
                "The nodes reach the cloud witness over HTTPS (TCP 443), with a token derived from the storage "
                "account's access key. Switch the cluster to the other key before regenerating the one in use."
            ),
        )
    elif kind is WitnessKind.FILE_SHARE:
        yield (
            msg("Witness"),
            msg(
                "The cluster's computer account ({name}) needs write access to the witness share. The share holds no "
                "VM data, but whoever can change it can affect quorum.",
                name=design.cluster.name,
            ),
        )
    yield (
        msg("Administration"),
        sentences(
            msg("An administrator of any node can reach the disks and memory of all VMs in the cluster."),
            msg("The nodes also control the arrays' replication.") if enabler_pairs(design) else None,
            msg("Forcing quorum or promoting a copy can lose data and should be reserved to named administrators."),
        ),
    )


def _cluster_checks(design: Design) -> Iterator[_Topic]:
    yield (
        msg("Nodes"),
        msg("A node is down, isolated or quarantined.")
        if supports_resiliency(design)
        else msg("A node is down or has left the cluster."),
    )
    if design.vms:
        yield msg("Clustered roles"), msg("A role has failed, or is not on a preferred owner.")
    if design.witness is not None:
        yield msg("Witness"), msg("The witness resource is offline, or a node cannot reach it.")
    if design.network_links:
        yield (
            msg("Inter-site IP links"),
            msg(
                "A cluster network is partitioned, packets are lost, or latency stays above the designed {rtt}.",
                rtt=milliseconds_text(max(link.rtt_us for link in design.network_links)),
            ),
        )


def _storage_checks(design: Design) -> Iterator[_Topic]:
    for product in products_of(design):
        name = msg("{name}", name=replication_names(design, product)) if product.is_identified else msg("Replication")
        yield name, texts_for(product).alert(product)
    if any(lun.r2 is not None and lun.mode is ReplicationMode.ASYNC for lun in design.luns):
        yield msg("Replication lag"), msg("The asynchronous copy falls further behind than the RPO allows.")
    if mediator_of(design) is not None and mirrored_volumes(design):
        yield msg("Mediator"), msg("An array cannot reach it; the storage might then not fail over automatically.")
    if design.san_links:
        yield msg("Host paths"), msg("A node has lost one of its paths to the storage.")


def _capacity_checks(design: Design) -> Iterator[_Topic]:
    if any(lun.csv for lun in design.luns):
        yield msg("Cluster Shared Volumes"), msg("Free space is low, or a volume is unexpectedly in redirected access.")
    if design.vms:
        headroom = design.cluster.targets.headroom_percent
        yield (
            msg("Memory"),
            msg("Less than {share} would stay free after the worst failure.", share=percent_text(headroom))
            if headroom
            else msg("The VMs would no longer fit on the nodes that survive the worst failure."),
        )
