"""The capacity of a Storage Spaces Direct pool, in GiB."""

from msgspec import Struct

from designer.infrastructure.storage.pool_quorum import PoolLayout
from designer.model.design import Design
from designer.model.pool import StoragePool

MOST_RESERVE_DRIVES = 4
"""Microsoft advises leaving one drive of each node unallocated, up to this number (S100)."""


class PoolCapacity(Struct, frozen=True):
    """How much a pool can hold, and how much of that the design uses.

    ``raw_gib`` is all drives together, and ``reserve_gib`` the part of it left unallocated for repairs.

    ``usable_gib`` is the total size of the volumes that fit beside the reserve, and ``most_gib`` without a reserve.
    ``volumes_gib`` is the total size of the design's volumes.
    """

    raw_gib: int
    reserve_gib: int
    usable_gib: int
    most_gib: int
    volumes_gib: int

    @property
    def free_gib(self) -> int:
        """The room for further volumes; negative if the volumes exceed the usable capacity."""
        return self.usable_gib - self.volumes_gib


def capacity_of(design: Design, pool: StoragePool) -> PoolCapacity:
    """Return the pool's capacity. Each rack holds all data, so the smaller rack limits it."""
    racks = PoolLayout(design, pool).racks.values()
    nodes = [node for rack in racks for node in rack]
    sizes = [sum(node.drives * node.drive_gib for node in rack) for rack in racks]
    reserve = min(len(nodes), MOST_RESERVE_DRIVES) * max((node.drive_gib for node in nodes), default=0)
    mirrored, copies = min(sizes, default=0) * len(sizes), pool.copies
    volumes = sum(lun.r1.size_gib for lun in design.luns_on(pool.id))
    return PoolCapacity(sum(sizes), reserve, max(mirrored - reserve, 0) // copies, mirrored // copies, volumes)
