"""Storage Replica in a stretch cluster: the nodes replicate, and the direction follows the owner of the disk."""

from designer.storage.kind import StorageKind


class StorageReplica(StorageKind):
    is_protected = True
    has_replica = True
    replicates_by_nodes = True
