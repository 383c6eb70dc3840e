"""The effective live migration options: the transport, its assumed gain, and the number of parallel migrations."""

from designer.base.texts import Message, msg
from designer.base.units import US_PER_MS, percent_text
from designer.model.design import Design
from designer.model.era import Era, EraFacts, facts
from designer.model.policy import MigrationTransport
from designer.resilience.network.smb_limit import smb_limits_mbit

SMB_CONNECTIONS = 4
"""TCP connections that SMB Multichannel opens by default on an adapter with Receive Side Scaling."""

_ERAS = tuple(Era)


def cluster_facts(design: Design) -> EraFacts:
    """The features of the oldest Windows version among the nodes; of the newest version if there is no node."""
    return facts(min(design.eras, key=_ERAS.index, default=_ERAS[-1]))


def allows_parallel_migrations(version: EraFacts) -> bool:
    """Whether the number of simultaneous live migrations can be set: from 2012 on (S11, S13, S71)."""
    return version.parallel_migrations > 1 or version.cluster_limits_migrations


def parallel_migrations(design: Design) -> int:
    """How many live migrations run at once: the entered number where the version allows it, else its default."""
    version = cluster_facts(design)
    entered = design.cluster.migration.parallel if allows_parallel_migrations(version) else None
    return entered or version.parallel_migrations


def transport_of(design: Design) -> MigrationTransport:
    """The transport in use: TCP/IP before 2012 R2, later the chosen one, by default compression (S13, S72)."""
    if not cluster_facts(design).migration_transports:
        return MigrationTransport.TCP
    return design.cluster.migration.transport or MigrationTransport.COMPRESSION


def tcp_connections(design: Design) -> int:
    """How many TCP connections carry the memory of one VM."""
    chosen = design.cluster.migration.transport is MigrationTransport.SMB
    return SMB_CONNECTIONS if chosen and cluster_facts(design).migration_transports else 1


def saving_percent(design: Design) -> int:
    """The share of the copy rounds' time that the transport in use is assumed to save over plain TCP/IP."""
    settings = design.cluster.migration
    if settings.smb_saving_percent and smb_limits_mbit(design):
        return 0  # a saving would send more than the limit allows
    return {
        MigrationTransport.TCP: 0,
        MigrationTransport.COMPRESSION: settings.compression_saving_percent,
        MigrationTransport.SMB: settings.smb_saving_percent,
    }[transport_of(design)]


def shutdown_us(design: Design) -> int:
    """How long a guest takes to shut down for a cold move: half of a boot, by assumption."""
    return design.cluster.timings.vm_boot_ms * US_PER_MS // 2


def saving_note(design: Design) -> Message | None:
    """State the assumed gain, to be shown beside a migration time; None if no gain is assumed."""
    percent = saving_percent(design)
    if not percent:
        return None
    if transport_of(design) is MigrationTransport.SMB:
        return msg(
            "SMB is assumed to save {saving} of the memory copy time and none of the blackout.",
            saving=percent_text(percent),
        )
    return msg(
        "Compression is assumed to save {saving} of the memory copy time and none of the blackout; volumes are given "
        "before compression.",
        saving=percent_text(percent),
    )


def encrypts_migrations(design: Design) -> bool:
    """Whether this cluster's generation 2 VMs are set to encrypt their live migrations."""
    return bool(design.network_links) and all(facts(era).encrypts_migration for era in design.eras)
