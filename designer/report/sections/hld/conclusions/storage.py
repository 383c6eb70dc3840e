"""The paragraph that opens the storage chapter: how the data is copied. What a failure costs is a requirement's row."""

from designer.assessment.assess import Assessment
from designer.assessment.mechanisms import mirroring_kind
from designer.assessment.requirement_table.row import RowId
from designer.assessment.requirement_table.table import judged_table
from designer.base.texts import Message, msg, sentences
from designer.infrastructure.storage.kind import StorageKind
from designer.infrastructure.storage.kinds.active_active import ActiveActive
from designer.infrastructure.storage.kinds.cluster_enabler import ClusterEnabler
from designer.infrastructure.storage.kinds.pool import CampusPool
from designer.infrastructure.storage.kinds.storage_replica import StorageReplica
from designer.infrastructure.storage.kinds.stretched_pools import StretchedPools
from designer.infrastructure.storage.racks import SiteText
from designer.infrastructure.storage.selection import protected_volumes
from designer.infrastructure.two_clusters.clusters import clusters_of
from designer.model.array import ReplicationMode
from designer.resilience.cluster.second_site import lacks_replication_path

_SENT_BY_SERVERS = msg(
    "Each volume is writable at only one site at a time. The servers send the changes to the other site over the "
    "network, so replication needs a running server at each site."
)
_PRINCIPLES: dict[type[StorageKind] | None, Message] = {
    StorageReplica: _SENT_BY_SERVERS,
    StretchedPools: _SENT_BY_SERVERS,
    ActiveActive: msg(
        "Both arrays present each volume as the same disk, so a VM can move to the other site without a storage "
        "failover. If the arrays lose contact, each volume stays online on at most one of them."
    ),
    ClusterEnabler: msg(
        "Each volume is writable on one array at a time. Before a VM starts at the other site, the Cluster Enabler "
        "software makes the copy there writable and reverses the replication."
    ),
    CampusPool: msg(
        "Every server can use every volume, so a VM can move to the other rack without a storage failover. The copies "
        "take at least half of the drives' capacity."
    ),
}


def storage_conclusion(assessment: Assessment) -> Message | None:
    """Return None where replication has no path, which has a warning of its own."""
    design = assessment.design
    if design.is_single_site:
        return msg("All volumes are at one site, so only a backup that is kept elsewhere can outlast its loss.")
    if lacks_replication_path(design):
        return None
    if any(row.kind == "unworkable" for row in judged_table(assessment).of(RowId.SITE)):
        return msg("Replication cannot work as designed until the missed requirements are met.")
    if design.replica is not None and clusters_of(design).replicated:
        return msg(
            "{product} copies the VMs' changes asynchronously to replicas, which stay off until an administrator "
            "fails them over.",
            product=clusters_of(design).settings.title,
        )

    protected = protected_volumes(design)
    if not protected:
        return msg("The storage is not replicated.")
    if any(lun.mode is ReplicationMode.ASYNC for lun in protected):
        mode = msg("Asynchronous replication sends writes later, so a site failure loses the most recent ones.")
        return sentences(mode, _PRINCIPLES.get(mirroring_kind(design)))
    synchronous = SiteText(
        msg("Replication is synchronous: a write to a mirrored volume is confirmed once both sites have it."),
        msg("Replication is synchronous: a write to a mirrored volume is confirmed once both racks have it."),
    )
    return sentences(synchronous.in_document(design), _PRINCIPLES.get(mirroring_kind(design)))
