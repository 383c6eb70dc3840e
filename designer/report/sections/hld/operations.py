"""The directory, security, backup and monitoring chapters: what follows from the design.

Policies are the architect's text.
"""

from collections.abc import Iterator

from designer.analysis.lookups import cluster_sites
from designer.base.texts import Message, msg, sentences
from designer.base.units import MIB_PER_GIB, memory_text
from designer.costs.bill import billed_costs
from designer.infrastructure.backup.plan import backup_plan
from designer.infrastructure.storage.capacity.logs import log_volumes
from designer.infrastructure.storage.selection import enabler_pairs, mirrored_volumes, protected_volumes
from designer.infrastructure.two_clusters.clusters import each_cluster, local_pools
from designer.infrastructure.two_clusters.sizing import replicated_vms
from designer.model.array import ReplicationMode
from designer.model.design import Design
from designer.model.era import facts
from designer.model.prices import NO_PRICES, PriceList
from designer.model.products import mediator_of, products_of
from designer.model.tiers import tier_groups
from designer.model.vm_generation import vm_generation
from designer.model.witness import WitnessKind
from designer.report.by_kind import POOL_ALERT, texts_for
from designer.report.clusters import hosts_with_own_disks, real_clusters
from designer.report.content import Bullets, Paragraph, Section
from designer.report.left_out import backup_item_names, has_own_items
from designer.report.sections.by_architecture.lookup import writer_of
from designer.report.sections.services import group_witness_text
from designer.resilience.network.migration_options import encrypts_migrations


def operating_needs(design: Design) -> Iterator[tuple[Message, Message]]:
    """Yield what this design requires of the client's services, security and monitoring, for the prerequisites."""
    if witness := group_witness_text(design):
        yield msg("Availability groups"), witness
    is_open = any(
        len(cluster_sites(cluster)) > 1 for cluster in real_clusters(design)
    ) and not _encrypts_every_migration(design)
    exposures = (_migration_exposure(design) if is_open else None, writer_of(design).replication_exposure(design))
    if any(exposures):
        yield msg("Security"), sentences(*exposures)
    if protected_volumes(design) or replicated_vms(design):
        yield (
            msg("Monitoring"),
            msg("Monitoring outside the cluster must raise an alarm when a part fails or replication stops."),
        )


def _encrypts_every_migration(design: Design) -> bool:
    can_encrypt = all(facts(era).encrypts_migration for era in design.eras)
    are_all_new = all(vm_generation(vm) == 2 for vm in design.vms if vm.is_vm)
    return can_encrypt and are_all_new and any(map(encrypts_migrations, each_cluster(design)))


def directory_section(design: Design) -> Section | None:
    """What the cluster needs from Active Directory and DNS; None if it has no nodes."""
    if not design.nodes:
        return None
    return Section(
        msg("Active Directory and DNS"), (Paragraph(sentences(*writer_of(design).directory(design)), name="needs"),)
    )


def security_section(design: Design) -> Section | None:
    """The traffic and credentials that the design exposes; None if it has no nodes."""
    if not design.nodes:
        return None
    exposures = (*writer_of(design).exposures(design), *(_exposures(design) if real_clusters(design) else ()))
    opener = Paragraph(writer_of(design).security(design), name="conclusion")
    return Section(msg("Security"), (opener, Bullets(exposures, name="exposures")) if exposures else (opener,))


def backup_section(design: Design, prices: PriceList = NO_PRICES) -> Section | None:
    """What a design without a backup policy requires of a backup; None if it has no data."""
    if not design.luns and not (design.vms and hosts_with_own_disks(design)):
        return None
    logs, tiers = log_volumes(design), tuple(it.name for it in tier_groups(design) if it.is_from_backup)
    size = memory_text(sum(lun.r1.size_gib for lun in design.luns if lun.id not in logs) * MIB_PER_GIB)
    text = sentences(
        msg("The design of the backup is out of scope."),
        *_need_for_backup(design),
        _backup_in_bill(design, prices),
        msg("If a site is lost, only an off-site backup can bring back {tiers}.", tiers=tiers) if tiers else None,
        msg("The volumes to protect have a capacity of {size}.", size=size) if design.luns else None,
        *backup_software_needs(design),
        msg("Backup traffic is not included in the sizing of the links.") if design.network_links else None,
    )
    return Section(msg("Backup"), (Paragraph(text, name="conclusion"),))


def backup_software_needs(design: Design) -> Iterator[Message]:
    if log_volumes(design):
        yield msg("The log volumes of Storage Replica must not be backed up.")
    if any(lun.csv for lun in design.luns):
        yield msg("The backup software must support Cluster Shared Volumes.")
    elif len(design.nodes) > 1 or real_clusters(design):
        yield msg("The backup software must follow a VM to whichever server runs it.")


def monitoring_section(design: Design) -> Section | None:
    """What to monitor for the design's products; None if it has no nodes."""
    if not design.nodes:
        return None
    intro = msg("The client's monitoring must report these conditions:")
    return Section(
        msg("Monitoring"),
        (Paragraph(intro, name="conclusion"), Bullets(tuple(dict.fromkeys(_alerts(design))), name="alerts")),
    )


def _need_for_backup(design: Design) -> tuple[Message, ...]:
    advice = writer_of(design).backup_advice
    if protected_volumes(design) or replicated_vms(design):
        return msg(
            "Replication does not replace a backup, because a deletion or ransomware reaches every replica."
        ), *advice
    return advice or (msg("The data is not replicated, so the backup is its only other copy."),)


def _backup_in_bill(design: Design, prices: PriceList) -> Message:
    cost = billed_costs(design, prices)
    if items := tuple(msg("“{title}”", title=name) for name in backup_item_names(design, cost)):
        return msg("For backup, the bill of materials lists {items}.", items=items)
    if has_own_items(cost):
        return msg("Backup needs software, storage, and an off-site or immutable copy.")
    return msg(
        "Backup software and storage, including any off-site or immutable copy, are not in the bill of materials."
    )


def _migration_exposure(design: Design) -> Message:
    if not all(facts(era).encrypts_migration for era in design.eras):
        return msg(
            "Live migration needs an isolated or encrypted network, because this Windows version sends it unencrypted."
        )
    generations = {vm_generation(vm) for vm in design.vms}
    if 2 not in generations or not any(map(encrypts_migrations, each_cluster(design))):
        return msg("Live migration is not encrypted, so it needs an isolated or encrypted network.")
    return sentences(
        msg("Each VM is set to encrypt its live migration. Encrypted links would make that unnecessary."),
        msg("Generation 1 VMs are the exception, and need a private or encrypted link.") if 1 in generations else None,
    )


def _exposures(design: Design) -> Iterator[Message]:
    yield _migration_exposure(design)
    kind = None if design.witness is None else design.witness.kind
    if kind is WitnessKind.CLOUD:
        yield msg("The cloud witness depends on an access key: switch to the other key before regenerating it.")
    elif kind is WitnessKind.FILE_SHARE:
        yield msg("Only the cluster account should write to the witness share, since it affects quorum.")
    yield sentences(
        writer_of(design).forcing_advice,
        msg("The servers also control the arrays' replication.") if enabler_pairs(design) else None,
    )


def _alerts(design: Design) -> Iterator[Message]:
    parts = [msg("servers")]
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
        yield msg("The VMs would no longer fit on the servers that survive the worst failure.")


def _copy_alerts(design: Design) -> Iterator[Message]:
    yield from writer_of(design).alerts
    if backup_plan(design):
        yield msg("A backup has failed.")
    if local_pools(design) or any(host.drives for host in hosts_with_own_disks(design)):
        yield POOL_ALERT
    for product in products_of(design):
        yield texts_for(product).alert(product)
    if any(lun.r2 is not None and lun.mode is ReplicationMode.ASYNC for lun in design.luns):
        yield msg("The asynchronous copy falls further behind than the RPO allows.")
