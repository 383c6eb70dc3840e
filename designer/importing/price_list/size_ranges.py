"""The sizes that are plausible for each kind of product (docs/price-list.md#held-back-rows).

They are our assumptions, and are meant to cover what was sold in 2010 as well as what is sold today.
"""

from msgspec import Struct

from designer.model.list_corrections import ListColumn
from designer.model.product_size import ProductKind, ProductSize

GIB_PER_GB = 10**9 / 2**30
_GB = GIB_PER_GB
_TB = 1000 * GIB_PER_GB
_GIB = 2**10
_TIB = 2**20
_GBIT = 1000


class SizeRange(Struct, frozen=True):
    """A range of sizes, with its limits included, in the model's units: MiB of memory, GiB of capacity and Mbit/s."""

    least: float
    most: float

    def includes(self, size: int) -> bool:
        return round(self.least) <= size <= round(self.most)


_STORE_CAPACITY = SizeRange(1 * _TB, 20_000 * _TB)
PLAUSIBLE_SIZES: dict[ProductKind, dict[ListColumn, SizeRange]] = {
    ProductKind.SERVER: {
        ListColumn.CPUS: SizeRange(1, 16),
        ListColumn.CORES: SizeRange(2, 1024),
        ListColumn.MEMORY: SizeRange(4 * _GIB, 32 * _TIB),
    },
    ProductKind.DRIVE: {ListColumn.CAPACITY: SizeRange(40 * _GB, 260 * _TB)},
    ProductKind.ARRAY: {ListColumn.CAPACITY: _STORE_CAPACITY},
    ProductKind.ACTIVE_ACTIVE_ARRAY: {ListColumn.CAPACITY: _STORE_CAPACITY},
    ProductKind.REPOSITORY: {ListColumn.CAPACITY: _STORE_CAPACITY},
    ProductKind.SWITCH: {ListColumn.PORTS: SizeRange(8, 1024), ListColumn.SPEED: SizeRange(100, 1600 * _GBIT)},
    ProductKind.FC_SWITCH: {ListColumn.PORTS: SizeRange(8, 1024), ListColumn.SPEED: SizeRange(2 * _GBIT, 256 * _GBIT)},
    ProductKind.CIRCUIT: {ListColumn.SPEED: SizeRange(10, 800 * _GBIT)},
    ProductKind.LICENCE: {ListColumn.CORES: SizeRange(2, 128)},
}
GUESSED_SIZES = {
    ProductKind.SERVER: SizeRange(4 * _GIB, 12 * _TIB),
    ProductKind.DRIVE: SizeRange(16 * _GB, 260 * _TB),
    **dict.fromkeys((ProductKind.ARRAY, ProductKind.ACTIVE_ACTIVE_ARRAY, ProductKind.REPOSITORY), _STORE_CAPACITY),
    **dict.fromkeys((ProductKind.SWITCH, ProductKind.FC_SWITCH), SizeRange(1 * _GBIT, 800 * _GBIT)),
    ProductKind.CIRCUIT: SizeRange(50, 800 * _GBIT),
}
"""What a memory, capacity or speed without a unit is likely to mean: a memory of "32" is not 32 TB, but a drive of "32"
may be a boot module. The size that is guessed must be plausible as well."""


def size_under(size: ProductSize, column: ListColumn) -> int:
    """Return the size that this column gives, or 0 if the product has none."""
    sizes = {
        ListColumn.CPUS: size.sockets,
        ListColumn.CORES: size.cores,
        ListColumn.MEMORY: size.memory_mib,
        ListColumn.CAPACITY: size.capacity_gib,
        ListColumn.PORTS: size.ports,
        ListColumn.SPEED: size.rate_mbit,
    }
    return sizes[column]
