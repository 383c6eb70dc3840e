"""Active-passive arrays with the roles R1 and R2 (docs/storage/srdf-and-mirrorview.md)."""

from designer.infrastructure.storage.kinds.replicated import Replicated


class ArrayPair(Replicated):
    """Arrays with the roles R1 and R2, which a product outside the cluster swaps."""

    has_r1_and_r2 = True


class ClusterEnabler(ArrayPair):
    """Arrays whose roles a cluster resource swaps before the disk comes online."""

    needs_enabler = True
