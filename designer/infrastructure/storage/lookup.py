"""Find the kind of storage of a product, a volume or a design."""

from designer.infrastructure.storage.kind import StorageKind
from designer.infrastructure.storage.kinds.active_active import ActiveActive
from designer.infrastructure.storage.kinds.cluster_enabler import ArrayPair, ClusterEnabler
from designer.infrastructure.storage.kinds.pool import CampusPool
from designer.infrastructure.storage.kinds.storage_replica import StorageReplica
from designer.infrastructure.storage.kinds.stretched_pools import SiteVolume, StretchedPools
from designer.model.array import LunPair, ReplicationMode
from designer.model.design import Design
from designer.model.pool import StoragePool
from designer.model.products import products_of, switching_of
from designer.model.storage.product import StorageProduct, Switching

_UNREPLICATED, _SITE_VOLUME = StorageKind(), SiteVolume()
_KINDS: dict[Switching, StorageKind] = {
    Switching.ENABLER: ClusterEnabler(),
    Switching.EXTERNAL: ArrayPair(),
    Switching.CLUSTER: StorageReplica(),
    Switching.BOTH_ACTIVE: ActiveActive(),
    Switching.POOL: CampusPool(),
    Switching.CLUSTER_POOLS: StretchedPools(),
    Switching.NONE: _UNREPLICATED,
}
_ON_ARRAYS = {Switching.POOL: Switching.EXTERNAL, Switching.CLUSTER_POOLS: Switching.CLUSTER}
"""How a pair of arrays behaves if it is set to a product of pools."""


def kind_for(product: StorageProduct) -> StorageKind:
    return _SITE_VOLUME if product.pooled_sites and product.array is None else _KINDS[product.switching]


def kind_of(design: Design, lun: LunPair) -> StorageKind:
    """Return the kind that the volume behaves as. Asynchronous replication has one source on any array."""
    if design.pools and (pool := pool_of(design, lun)):
        if pool.site is None:
            return _KINDS[Switching.POOL]
        return _SITE_VOLUME if lun.r2 is None else _KINDS[Switching.CLUSTER_POOLS]
    if lun.r2 is None:
        return _UNREPLICATED
    switching = switching_of(lun)
    lags = switching is Switching.BOTH_ACTIVE and lun.mode is ReplicationMode.ASYNC
    return _KINDS[Switching.EXTERNAL if lags else _ON_ARRAYS.get(switching, switching)]


def kinds_of(design: Design) -> tuple[StorageKind, ...]:
    """Return the kinds of the design's products, in the order of their first use."""
    return tuple(dict.fromkeys(map(kind_for, products_of(design))))


def built_kinds(design: Design) -> set[type[StorageKind]]:
    """Return the classes of the design's kinds. A pool over two racks is built even if it has no volume."""
    return {type(kind) for kind in kinds_of(design)} | (set() if design.pool is None else {CampusPool})


def nodes_replicate(design: Design) -> bool:
    """Whether the nodes send the copies of the data themselves, over SMB."""
    return design.pool is not None or any(kind.replicates_by_nodes for kind in kinds_of(design))


def pool_of(design: Design, lun: LunPair) -> StoragePool | None:
    """Return the pool that holds the volume's first copy; None if an array does."""
    return next((pool for pool in design.pools if pool.id == lun.r1.array), None)


def uses_arrays(design: Design) -> bool:
    """Whether the design has arrays, or no storage yet."""
    return bool(design.arrays) or not design.pools


def is_replicated(design: Design) -> bool:
    """Whether a pool spans the racks, or stores at different sites are linked and mirror the volumes, if any."""
    linked = any(design.site_of(link.a) != design.site_of(link.b) for link in design.replication_links)
    return design.pool is not None or (linked and (not design.luns or any(lun.r2 for lun in design.luns)))
