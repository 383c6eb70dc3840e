"""What every kind of storage answers. The kinds are in ``kinds``, and ``lookup`` finds that of a volume."""

from typing import ClassVar


class StorageKind:
    """A way of keeping a volume. The defaults describe a LUN on one array, without a second copy."""

    has_arrays: ClassVar[bool] = True
    """The copies lie on arrays, which nodes reach over host paths; otherwise on the nodes' own drives."""

    is_protected: ClassVar[bool] = False
    """Both sites hold a copy."""

    has_replica: ClassVar[bool] = False
    """A second store holds a copy, which a replication link keeps current."""

    has_one_source: ClassVar[bool] = True
    """Only one site's copy is writable at a time."""

    has_r1_and_r2: ClassVar[bool] = False
    """The arrays have fixed roles, which something other than the cluster must swap."""

    needs_enabler: ClassVar[bool] = False
    """A Cluster Enabler resource swaps the roles."""

    replicates_by_nodes: ClassVar[bool] = False
    """The nodes replicate over SMB, through a log volume at each site."""

    has_mediator: ClassVar[bool] = False
    """The arrays arbitrate between themselves when they lose contact."""

    spans_racks: ClassVar[bool] = False
    """The two sites are racks of one campus, which share one store."""
