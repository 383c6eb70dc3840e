"""How each kind of storage is generated: its stores, the nodes' hardware, its log volumes and the cluster's size.

The wizard, the change of product, drawing by hand and the import all ask ``plan_for``.
"""

from collections import Counter
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from itertools import count
from typing import ClassVar

from designer.base.texts import Message, msg
from designer.infrastructure.storage.capacity.logs import log_volumes, possible_logs
from designer.infrastructure.storage.kind import StorageKind
from designer.infrastructure.storage.kinds.pool import CampusPool
from designer.infrastructure.storage.kinds.storage_replica import StorageReplica
from designer.infrastructure.storage.kinds.stretched_pools import StretchedPools
from designer.infrastructure.storage.lookup import kind_for
from designer.model.array import Array, LunCopy, LunPair
from designer.model.design import Design
from designer.model.era import Era, facts
from designer.model.node import Node
from designer.model.pool import Copies, StoragePool
from designer.model.product_size import ListedDrive
from designer.model.products import products_of
from designer.model.reference import limits
from designer.model.set_values import as_automatic, is_fixed
from designer.model.site import SiteRole
from designer.model.storage.catalogue import OFFERED
from designer.model.storage.product import StorageProduct
from designer.model.value_kind import ValueKind
from designer.model.workload import VirtualMachine
from designer.planning.arithmetic.packing import drives_for, mirrored_drives_for, rack_link_mbit
from designer.planning.extent import main_sites, node_counts

MOST_RACK_NODES = 5
"""The largest rack of a campus cluster (S87)."""
STRETCH_SITE_NODES = range(2, 9)
"""The nodes at each site of a stretch cluster with a pool at each (S200)."""
POOL_NODES = range(2, 17)
"""The nodes of a cluster with Storage Spaces Direct at one site."""
POOL_RESERVE_MIB = 16_384
"""The memory that a pool is assumed to take on each node (docs/model/memory.md)."""
LOG_PREFIX = "log-"
"""Begins the id of a log volume that was generated, and may be removed again."""
CAMPUS_PRODUCT = next(product for product in OFFERED if isinstance(kind_for(product), CampusPool))
STRETCH_PRODUCT = next(product for product in OFFERED if isinstance(kind_for(product), StretchedPools))
REPLICA_ON_ARRAYS_PRODUCT = next(product for product in OFFERED if type(kind_for(product)) is StorageReplica)
Drives = tuple[int, int]
"""The number of a node's drives, and the size of each in GiB."""


class StoragePlan:
    """An array at each site; the two replicate by themselves.

    A subclass changes either the stores or the replication, so that one of each can be combined.
    """

    # Stores

    has_disk_witness: ClassVar[bool] = True
    copy_counts: ClassVar[tuple[Copies, ...]] = ()
    """The numbers of data copies to choose from."""

    def pools(self, design: Design, copies: Copies, new_id: Callable[[str], str]) -> tuple[StoragePool, ...]:
        """Return one pool for both sites, or the primary's and the secondary's; existing ones are kept."""
        return ()

    def can_hold_copy(self, design: Design, site_id: str) -> bool:
        return bool(design.arrays_in(site_id))

    def reason_for_both_sites(self) -> Message | None:
        """Say why keeping a VM at one site would save nothing; None if it can save hardware."""
        return None

    def fitted_node(self, design: Design, node: Node) -> Node:
        """Return a node of ``design``, which is on another product, with the hardware to reach these stores."""
        hbas = node.hbas or (limits.MIN_HOST_PATHS.value if design.pools else 0)
        return without_drives(node).evolve(hbas=hbas, pool_reserve_mib=0)

    def usual_copies(self, site_nodes: int) -> Copies:
        return 2

    def advised_copies(self, site_nodes: int, era: Era) -> Copies:
        """Return the copies that a proposal gets, so that no rule asks for more."""
        return self.usual_copies(site_nodes)

    def with_advised_standby(self, design: Design) -> Design:
        """Give the standby of a new proposal the copies that suit it, where the advice for it differs."""
        return design

    def mirror_nodes(self, primary: int, secondary: int = 0) -> int:
        """Return the node count that decides the chosen number of copies."""
        return min(primary, secondary)

    def pool_nodes(self, design: Design, pool: StoragePool) -> int:
        """Return the node count that this pool's copies follow."""
        return min(node_counts(design), default=0)

    def copies_misfit(self, copies: Copies, site_nodes: int) -> Message | None:
        """Say why this many nodes cannot keep one of ``copy_counts``."""
        return None

    def node_drives(
        self,
        role: SiteRole,
        volumes_gib: int,
        site_nodes: int,
        copies: Copies | None,
        *,
        listed: Sequence[ListedDrive] = (),
    ) -> Drives | None:
        """Return the drives that each node of this site needs for these volumes; None if an array holds them.

        Unless the chosen number of ``copies`` suits the nodes, a pool keeps the usual one.
        """
        return None

    # Size of the cluster

    nodes_goal: ClassVar[Message] = msg("Servers at both sites")
    location_km: ClassVar[int | None] = None
    """The extent of the one location in which all nodes must be; None if the sites may be apart."""

    def site_nodes(self, era: Era) -> range:
        return range(1, facts(era).max_nodes // 2 + 1)

    def allows(self, primary: int, secondary: int) -> bool:
        return True

    def size_misfit(self, product: StorageProduct, label: str) -> Message | None:
        """Say why :meth:`allows` refuses these node counts."""
        return None

    def wanted_nodes(self, counts: Iterable[int]) -> int:
        """Return the number of nodes that each site needs, given those that the sites have."""
        return 1

    def least_total_mbit(self, site_nodes: int, port_mbit: int) -> int:
        """Return the bandwidth that the vendor asks of all routes together; 0 if any route has enough."""
        return 0

    # Replication

    def suits(self, array: Array, product: StorageProduct) -> bool:
        return array.family in product.families

    def missing_logs(
        self, luns: Sequence[LunPair], vms: Sequence[VirtualMachine], taken: Iterable[str]
    ) -> tuple[LunPair, ...]:
        """Return the log volumes that these LUNs lack, with ids that are not ``taken``."""
        return ()

    def needless_logs(self, design: Design) -> frozenset[str]:
        """Return the ids of the log volumes that the design loses on this product."""
        return log_volumes(design)

    def volumes_misfit(self, product: StorageProduct, volumes: int) -> Message | None:
        """Say why this many CSVs cannot serve VMs at both sites."""
        return None


class _Unreplicated(StoragePlan):
    """Any array, with one copy of each volume. A single host keeps its drives."""

    def fitted_node(self, design: Design, node: Node) -> Node:
        is_host = len(design.nodes_in(node.site)) == 1 and node.id not in design.pool_by_node
        fitted = super().fitted_node(design, node)
        return fitted.with_fields_of(node, ("drives", "set_values")) if is_host else fitted

    def node_drives(
        self,
        role: SiteRole,
        volumes_gib: int,
        site_nodes: int,
        copies: Copies | None,
        *,
        listed: Sequence[ListedDrive] = (),
    ) -> Drives | None:
        return mirrored_drives_for(volumes_gib, listed) if site_nodes == 1 else None

    def suits(self, array: Array, product: StorageProduct) -> bool:
        return True

    def site_nodes(self, era: Era) -> range:
        return range(1, facts(era).max_nodes + 1)


class _ReplicatedByNodes(StoragePlan):
    """Any stores, with a log volume for each replication group on each."""

    def suits(self, array: Array, product: StorageProduct) -> bool:
        return True

    def missing_logs(
        self, luns: Sequence[LunPair], vms: Sequence[VirtualMachine], taken: Iterable[str]
    ) -> tuple[LunPair, ...]:
        groups = dict.fromkeys(
            (copy.array, lun.consistency_group or lun.id) for lun in luns if lun.r2 is not None for copy in lun.copies
        )
        lacking = Counter(store for store, _ in groups) - Counter(lun.r1.array for lun in possible_logs(luns, vms))
        ids, logs = set(taken), []
        for store, number in lacking.items():
            free = free_ids(f"{LOG_PREFIX}{store.removeprefix('array-').removeprefix('pool-')[:40]}-", ids)
            copy = LunCopy(array=store, size_gib=limits.REPLICA_LOG_GIB.value)
            logs += [LunPair(id=(key := next(free)), name=key.upper(), r1=copy) for _ in range(number)]
        return tuple(logs)

    def needless_logs(self, design: Design) -> frozenset[str]:
        return frozenset()

    def volumes_misfit(self, product: StorageProduct, volumes: int) -> Message | None:
        if volumes > 1:
            return None
        return msg(
            "With {product} a volume is writable at one site, so VMs at both sites need at least two volumes.",
            product=product.label,
        )


class _OnDrives(StoragePlan):
    """Pools of the nodes' own drives."""

    has_disk_witness = False
    has_equal_sites = False

    def can_hold_copy(self, design: Design, site_id: str) -> bool:
        return bool(design.nodes_in(site_id))

    def fitted_node(self, design: Design, node: Node) -> Node:
        peers = (node, *design.nodes) if self.has_equal_sites else (node,)
        if not (node.drives and is_fixed(node, ValueKind.DRIVES)):
            largest = max(peers, key=lambda peer: peer.drives * peer.drive_gib)
            node = node.with_fields_of(largest, ("drives", "drive_gib"))
        return node.evolve(hbas=0, pool_reserve_mib=node.pool_reserve_mib or POOL_RESERVE_MIB)


class _Campus(_OnDrives):
    """One pool over two equal racks."""

    copy_counts = (2, 4)
    has_equal_sites = True
    nodes_goal = msg("Equal servers in both racks")
    location_km = limits.CAMPUS_KM.value

    def reason_for_both_sites(self) -> Message:
        return msg("the racks are equal, and both hold all data")

    def pools(self, design: Design, copies: Copies, new_id: Callable[[str], str]) -> tuple[StoragePool, ...]:
        pool = design.pool or StoragePool(id=new_id("pool"), name="S2D pool")
        return (pool.evolve(copies=copies),)

    def usual_copies(self, site_nodes: int) -> Copies:
        """Return two copies in each rack where it has two nodes to hold them, otherwise one."""
        return 4 if site_nodes > 1 else 2

    def node_drives(
        self,
        role: SiteRole,
        volumes_gib: int,
        site_nodes: int,
        copies: Copies | None,
        *,
        listed: Sequence[ListedDrive] = (),
    ) -> Drives | None:
        rack_copies = (copies or self.usual_copies(site_nodes)) // 2
        return drives_for(volumes_gib, rack_copies, site_nodes, listed)

    def site_nodes(self, era: Era) -> range:
        return range(1, MOST_RACK_NODES + 1)

    def allows(self, primary: int, secondary: int) -> bool:
        return primary == secondary <= MOST_RACK_NODES

    def size_misfit(self, product: StorageProduct, label: str) -> Message:
        return msg(
            "{product} needs two equal racks, from 1+1 to {most}+{most} servers, not {label}.",
            product=product.label,
            most=MOST_RACK_NODES,
            label=label,
        )

    def wanted_nodes(self, counts: Iterable[int]) -> int:
        return max((1, *counts))

    def least_total_mbit(self, site_nodes: int, port_mbit: int) -> int:
        """Return the bandwidth of all storage ports of one rack (S88)."""
        return rack_link_mbit(site_nodes, port_mbit)


class _AtEachSite(_OnDrives):
    def pools(self, design: Design, copies: Copies, new_id: Callable[[str], str]) -> tuple[StoragePool, ...]:
        sites = {"P": design.site_with_role(SiteRole.PRIMARY), "S": design.site_with_role(SiteRole.SECONDARY)}
        kept = {pool.site: pool.evolve(copies=copies) for pool in design.pools if pool.site is not None}
        return tuple(
            kept.get(site.id)
            or StoragePool(id=new_id(f"pool-{letter.lower()}"), name=f"Pool {letter}", site=site.id, copies=copies)
            for letter, site in sites.items()
            if site is not None
        )

    def usual_copies(self, site_nodes: int) -> Copies:
        """Return a three-way mirror where a site has three nodes to hold it, otherwise a two-way mirror."""
        return 3 if site_nodes > 2 else 2

    def node_drives(
        self,
        role: SiteRole,
        volumes_gib: int,
        site_nodes: int,
        copies: Copies | None,
        *,
        listed: Sequence[ListedDrive] = (),
    ) -> Drives | None:
        if copies is None or self.copies_misfit(copies, site_nodes):
            copies = self.usual_copies(site_nodes)
        return drives_for(volumes_gib, copies, site_nodes, listed)


class _Stretch(_ReplicatedByNodes, _AtEachSite):
    """A pool at each of two equal sites."""

    copy_counts = (2, 3)
    has_equal_sites = True
    nodes_goal = msg("Equal sites, from 2+2")

    def site_nodes(self, era: Era) -> range:
        return STRETCH_SITE_NODES

    def allows(self, primary: int, secondary: int) -> bool:
        return primary == secondary and primary in STRETCH_SITE_NODES

    def size_misfit(self, product: StorageProduct, label: str) -> Message:
        return msg(
            "{product} needs two equal sites, from {least}+{least} to {most}+{most} servers, not {label}.",
            product=product.label,
            least=STRETCH_SITE_NODES[0],
            most=STRETCH_SITE_NODES[-1],
            label=label,
        )

    def wanted_nodes(self, counts: Iterable[int]) -> int:
        return max((STRETCH_SITE_NODES[0], *counts))


class _SitePools(_AtEachSite, _Unreplicated):
    """An unreplicated pool under the cluster at each of these sites, and an array at the other."""

    copy_counts = (2, 3, 4)

    def __init__(self, roles: Collection[SiteRole]) -> None:
        self._roles = roles

    def pools(self, design: Design, copies: Copies, new_id: Callable[[str], str]) -> tuple[StoragePool, ...]:
        pools = []
        for pool in super().pools(design, copies, new_id):
            site = design.site(pool.site or "")
            if site.role in self._roles:
                pools.append(pool.evolve(copies=self._copies_at(design, site.id, copies)))
        return tuple(pools)

    def can_hold_copy(self, design: Design, site_id: str) -> bool:
        return self._plan_at(design, site_id).can_hold_copy(design, site_id)

    def fitted_node(self, design: Design, node: Node) -> Node:
        return self._plan_at(design, node.site).fitted_node(design, node)

    def node_drives(
        self,
        role: SiteRole,
        volumes_gib: int,
        site_nodes: int,
        copies: Copies | None,
        *,
        listed: Sequence[ListedDrive] = (),
    ) -> Drives | None:
        if role in self._roles and site_nodes > 1:
            return super().node_drives(role, volumes_gib, site_nodes, copies, listed=listed)
        return _Unreplicated().node_drives(role, volumes_gib, site_nodes, copies, listed=listed)

    def advised_copies(self, site_nodes: int, era: Era) -> Copies:
        """Two nodes get a nested mirror (SD19), which came with Windows Server 2019."""
        return 4 if site_nodes == 2 and era is not Era.W2016 else self.usual_copies(site_nodes)

    def with_advised_standby(self, design: Design) -> Design:
        """A standby needs no nested mirror: like each pool of a stretch cluster, it has a copy at the other site."""
        if len(design.pools) < 2:
            return design
        primary, standby = design.pools
        usual = self.usual_copies(self.pool_nodes(design, standby))
        return design.evolve(pools=(primary, standby.evolve(copies=usual)))

    def mirror_nodes(self, primary: int, secondary: int = 0) -> int:
        return next(iter(self._pool_sizes(primary, secondary)), POOL_NODES[0])

    def pool_nodes(self, design: Design, pool: StoragePool) -> int:
        return len(design.nodes_in(pool.site or ""))

    def copies_misfit(self, copies: Copies, site_nodes: int) -> Message | None:
        if copies == 4 and site_nodes != 2:
            return msg("Four copies are a nested mirror, which needs exactly two servers.")
        return msg("Three copies need at least three servers.") if copies == 3 and site_nodes < 3 else None

    def site_nodes(self, era: Era) -> range:
        return range(1, POOL_NODES.stop)

    def allows(self, primary: int, secondary: int) -> bool:
        return max(self._pool_sizes(primary, secondary), default=0) in POOL_NODES

    def size_misfit(self, product: StorageProduct, label: str) -> Message:
        return msg("Storage Spaces Direct needs a cluster of 2 to {most} servers.", most=POOL_NODES[-1])

    def _copies_at(self, design: Design, site_id: str, chosen: Copies) -> Copies:
        """Return the number of copies in the site's pool. ``chosen`` is meant for the first pool.

        A new choice also reaches the other pool if both have the same usual number, as in a 4+3 but not in a 3+2.
        Otherwise a pool keeps its number. One that does not fit the nodes gives way to the usual number.
        """
        nodes = len(design.nodes_in(site_id))
        usual = self.usual_copies(nodes)
        first_pool_nodes = self.mirror_nodes(*node_counts(design))
        is_like_first = usual == self.usual_copies(first_pool_nodes)
        present = [pool.copies for pool in design.pools if pool.site == site_id]
        is_new_choice = not present or design.pools[0].copies != chosen
        candidates = [chosen] if is_like_first and is_new_choice else present
        for copies in candidates:
            if not self.copies_misfit(copies, nodes):
                return copies
        return usual

    def _pool_sizes(self, primary: int, secondary: int) -> list[int]:
        """A single host has its own drives, and no pool."""
        counts = {SiteRole.PRIMARY: primary, SiteRole.SECONDARY: secondary}
        return [count for role, count in counts.items() if role in self._roles and count > 1]

    def _plan_at(self, design: Design, site_id: str) -> StoragePlan:
        return _OnDrives() if design.site(site_id).role in self._roles else _Unreplicated()


_ON_ARRAYS = StoragePlan()
_PLANS: dict[type[StorageKind], StoragePlan] = {
    StorageKind: _Unreplicated(),
    StorageReplica: _ReplicatedByNodes(),
    CampusPool: _Campus(),
    StretchedPools: _Stretch(),
}


def plan_for(product: StorageProduct | None) -> StoragePlan:
    if product is not None and product.pooled_sites:
        return _SitePools(product.pooled_sites)
    return _ON_ARRAYS if product is None else _PLANS.get(type(kind_for(product)), _ON_ARRAYS)


def plan_of(design: Design) -> StoragePlan:
    """Return the plan of the design's pools, even empty ones, or else of its first product."""
    if design.pool is None and design.pools and not design.is_stretched:
        return _SitePools(pooled_sites(design))
    if design.pools:
        return plan_for(STRETCH_PRODUCT if design.pool is None else CAMPUS_PRODUCT)
    return plan_for(next(iter(products_of(design)), None))


def pooled_sites(design: Design) -> frozenset[SiteRole]:
    """Return the sites that have a pool. One without a store follows the platform, or else the other site."""
    built = {design.site(pool.site).role for pool in design.pools if pool.site}
    chosen = design.platform.product.pooled_sites if design.platform else frozenset()
    wanted = chosen if built <= chosen else frozenset(site.role for site in main_sites(design))
    return wanted - {design.site(array.site).role for array in design.arrays} | built


def without_drives(node: Node) -> Node:
    """Return a node whose VMs lie on an array. Should it get drives again, they are automatic."""
    return as_automatic(node.evolve(drives=0), ValueKind.DRIVES)


def free_ids(prefix: str, taken: set[str]) -> Iterator[str]:
    return (key for key in (f"{prefix}{number:02d}" for number in count(1)) if key not in taken)
