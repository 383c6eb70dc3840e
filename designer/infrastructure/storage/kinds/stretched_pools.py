"""A Storage Spaces Direct pool at each site, joined by Storage Replica (docs/storage/s2d-stretch.md)."""

from designer.infrastructure.storage.kind import StorageKind
from designer.infrastructure.storage.kinds.storage_replica import StorageReplica


class StretchedPools(StorageReplica):
    has_arrays = False


class SiteVolume(StorageKind):
    """An unreplicated volume in the pool of one site, such as a log volume."""

    has_arrays = False
