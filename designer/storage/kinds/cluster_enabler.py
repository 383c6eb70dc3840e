"""Active-passive arrays with the roles R1 and R2 (docs/storage/srdf-and-mirrorview.md)."""

from designer.storage.kind import StorageKind


class ArrayPair(StorageKind):
    """Arrays with the roles R1 and R2, which a product outside the cluster swaps."""

    is_protected = True
    has_replica = True
    has_r1_and_r2 = True


class ClusterEnabler(ArrayPair):
    """Arrays whose roles a cluster resource swaps before the disk comes online."""

    needs_enabler = True
