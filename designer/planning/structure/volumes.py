"""The volumes of a design on another storage product: kept, packed onto CSVs, or split into a LUN for each VM."""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence

from msgspec import Struct

from designer.infrastructure.storage.capacity.logs import log_volumes
from designer.infrastructure.storage.kind import StorageKind
from designer.infrastructure.storage.lookup import kind_for, kind_of
from designer.infrastructure.storage.site_affinity import csv_sites
from designer.model.array import Array, LunCopy, LunPair, PairState, ReplicationMode
from designer.model.design import Design
from designer.model.era import facts
from designer.model.pool import StoragePool
from designer.model.products import has_unknown_storage, product_of, products_of
from designer.model.set_values import is_fixed
from designer.model.storage.product import StorageProduct
from designer.model.value_kind import ValueKind
from designer.model.workload import USUAL_DISK_GIB, VOLUME_FILL_PERCENT, VirtualMachine
from designer.planning.arithmetic.packing import apportion, deal, volume_size_gib
from designer.planning.storage_choice import StorageChoice, local_csvs
from designer.planning.storage_plans import free_ids, plan_for


class Stores(Struct, frozen=True):
    """Where new volumes go: ``by_site`` maps the primary, then the secondary site to an array or the pool."""

    product: StorageProduct
    by_site: Mapping[str, str]

    @classmethod
    def of(
        cls, product: StorageProduct, sites: Iterable[str], arrays: Sequence[Array], pools: Sequence[StoragePool]
    ) -> Stores:
        """Take each site's pool, or else its first array. A site that is about to go may have neither."""
        first = {array.site: array.id for array in reversed(arrays)}
        stores = {site: next((it.id for it in pools if it.site in {None, site}), first.get(site)) for site in sites}
        return cls(product, {site: store for site, store in stores.items() if store})

    @property
    def kind(self) -> StorageKind:
        return kind_for(self.product)

    @property
    def may_lag(self) -> bool:
        """Whether a volume can be replicated asynchronously."""
        return self.kind.is_protected and self.kind.has_one_source

    def home(self, site_id: str) -> str:
        """Return the site that is the source or the preferred side for a VM at this site."""
        return site_id if self.kind.has_one_source and site_id in self.by_site else next(iter(self.by_site))

    def copies(self, site_id: str, size_gib: int) -> dict[str, LunCopy | None]:
        """Return ``r1`` and ``r2`` of a volume for VMs at this site."""
        source = self.by_site[self.home(site_id)]
        other = next((store for store in self.by_site.values() if store != source and self.kind.is_protected), None)
        return {
            "r1": LunCopy(array=source, size_gib=size_gib),
            "r2": None if other is None else LunCopy(array=other, size_gib=size_gib),
        }

    def volume(self, lun_id: str, site_id: str, size_gib: int, **fields: object) -> LunPair:
        """Return a new CSV or LUN, as the product uses them, for VMs at this site."""
        shared = self.product.uses_csv
        named = {"id": lun_id, "name": lun_id.replace("lun", "CSV" if shared else "LUN"), "csv": shared}
        return LunPair.model_validate(
            named | {"technology": self.product.technology} | self.copies(site_id, size_gib) | fields
        )


class Volumes(Struct, frozen=True):
    """The new LUNs and the VMs on them. ``replaced`` are the ids of the dropped LUNs, which new ones may reuse."""

    luns: tuple[LunPair, ...]
    vms: tuple[VirtualMachine, ...]
    replaced: frozenset[str]


def volumes_on(design: Design, choice: StorageChoice, stores: Stores) -> Volumes:
    """Return the design's volumes on the chosen product.

    Roles other than VMs keep their own disks. Unreplicated LUNs stay so, unless nothing was replicated before.
    """
    # 1. Decide which volumes go, and convert the others.
    to_protect = _volumes_to_protect(design)
    protected_ids = {lun.id for lun in to_protect}
    replaced = _replaced(design, choice, to_protect)
    dropped = replaced | _dropped_logs(design, stores)
    kept = _kept_volumes(design, stores, protected_ids, dropped)

    # 2. Find a volume for each VM that loses one, or has none.
    movers = [vm for vm in design.vms if replaced.intersection(vm.luns) or (vm.is_vm and not vm.luns)]
    kept_csvs = [lun for lun in kept if lun.csv and lun.id in protected_ids]
    taken_ids = design.by_id.keys() - dropped
    packer = _Packer(design, stores, replaced, taken_ids)
    if not stores.product.uses_csv:
        packed, homes = packer.own_luns(movers)
    elif kept_csvs:
        packed, homes = packer.onto_reachable(kept_csvs, movers)
    else:
        packed, homes = packer.new_csvs(movers, choice.volumes)
    vms = _on_new_volumes(design.vms, homes, replaced)

    # 3. A packed volume is either new, or a kept one that has grown.
    packed_by_id = {lun.id: lun for lun in packed}
    old = {lun.id: packed_by_id.get(lun.id, lun) for lun in kept}
    new = {lun.id: lun for lun in packed if lun.id not in old}
    luns = (*new.values(), *old.values()) if stores.product.uses_csv else (*old.values(), *new.values())
    logs = plan_for(stores.product).missing_logs(luns, vms, taken_ids | new.keys())
    return Volumes(luns + logs, vms, dropped)


def resized(lun: LunPair, size_gib: int) -> LunPair:
    return lun.evolve(r1=lun.r1.evolve(size_gib=size_gib), r2=lun.r2 and lun.r2.evolve(size_gib=size_gib))


def enlarged(lun: LunPair, added_gib: int) -> LunPair:
    """Make room for more data, unless the volume's size is set."""
    return lun if is_fixed(lun, ValueKind.VOLUME_SIZE) else resized(lun, lun.r1.size_gib + added_gib)


def _volumes_to_protect(design: Design) -> list[LunPair]:
    """Return the protected volumes. If there are none, return the CSVs and used LUNs that need not stay local."""
    protected = [lun for lun in design.luns if kind_of(design, lun).is_protected]
    if protected:
        return protected
    used = {lun_id for vm in design.vms for lun_id in vm.luns}
    local = local_csvs(design)
    return [lun for lun in design.luns if (lun.csv or lun.id in used) and lun.id not in local]


def _dropped_logs(design: Design, stores: Stores) -> frozenset[str]:
    """Return the ids of the log volumes that go: all of them if arrays replace pools, or pools arrays."""
    are_stores_replaced = stores.kind.has_arrays == bool(design.pools)
    if are_stores_replaced:
        return log_volumes(design)
    return plan_for(stores.product).needless_logs(design)


def _kept_volumes(design: Design, stores: Stores, protected_ids: set[str], dropped: frozenset[str]) -> list[LunPair]:
    """Return the volumes that are not dropped. Those that are protected, or lose their store, are converted."""
    sites = _majority_sites(design)
    store_ids = set(stores.by_site.values())

    def keeps_store(lun: LunPair) -> bool:
        return lun.arrays <= store_ids or _stays_on_array(design, lun, stores)

    kept = []
    for lun in design.luns:
        if lun.id in dropped:
            continue
        if lun.id in protected_ids or not keeps_store(lun):
            kept.append(_converted(design, lun, stores, sites.get(lun.id, "")))
        else:
            kept.append(lun)
    return kept


def _on_new_volumes(
    vms: Iterable[VirtualMachine], homes: Mapping[str, str], replaced: frozenset[str]
) -> tuple[VirtualMachine, ...]:
    """Give each VM that ``homes`` names that volume in place of its replaced ones."""
    updated = []
    for vm in vms:
        if vm.id in homes:
            remaining = [lun_id for lun_id in vm.luns if lun_id not in replaced]
            updated.append(vm.evolve(luns=(homes[vm.id], *remaining)))
        else:
            updated.append(vm)
    return tuple(updated)


def _replaced(design: Design, choice: StorageChoice, protected: Sequence[LunPair]) -> frozenset[str]:
    """Return the ids of the LUNs whose VMs move to other volumes."""
    # Naming unknown storage only says what replicates the volumes that were measured on it.
    if has_unknown_storage(design) and any(lun.free_gib is not None for lun in protected):
        return frozenset()
    csvs = frozenset(lun.id for lun in protected if lun.csv)
    unchanged = products_of(design) == (choice.product,)
    if not choice.product.uses_csv:
        return frozenset() if unchanged else csvs
    if len(csvs) == choice.volumes and unchanged:
        return frozenset()
    of_vms = {lun_id for vm in design.vms if vm.is_vm for lun_id in vm.luns}
    of_roles = {lun_id for vm in design.vms if not vm.is_vm for lun_id in vm.luns}
    own = frozenset(lun.id for lun in protected if not lun.csv and lun.id in of_vms and lun.id not in of_roles)
    return own if len(csvs) == choice.volumes else own | csvs


def _majority_sites(design: Design) -> dict[str, str]:
    """Map each used LUN to the site where most of its VMs run."""
    sites: dict[str, Counter[str]] = {}
    for vm in design.vms:
        for lun_id in vm.luns:
            sites.setdefault(lun_id, Counter())[design.node(vm.node).site] += 1
    return {lun_id: counts.most_common(1)[0][0] for lun_id, counts in sites.items()}


def _stays_on_array(design: Design, lun: LunPair, stores: Stores) -> bool:
    roles = (design.site(design.site_of(store)).role for store in lun.arrays)
    return stores.kind.has_arrays and kind_of(design, lun).has_arrays and stores.product.pooled_sites.isdisjoint(roles)


def _converted(design: Design, lun: LunPair, stores: Stores, site_id: str) -> LunPair:
    """Return a kept LUN on the new product, synchronized and without the old product's settings."""
    product = stores.product
    if kind_of(design, lun).is_protected and product_of(design, lun).id == product.id:
        return lun
    copies = stores.copies(site_id, lun.r1.size_gib)
    if not stores.kind.is_protected and _stays_on_array(design, lun, stores):
        local = (copy for copy in lun.copies if design.store(copy.array).site == stores.home(site_id))
        copies = {"r1": next(local, lun.r1), "r2": None}
    elif lun.r2 is not None and _stays_on_array(design, lun, stores):
        at_home = design.store(lun.r2.array).site == stores.home(site_id)
        copies = {"r1": lun.r2, "r2": lun.r1} if at_home else {"r1": lun.r1, "r2": lun.r2}
    return lun.evolve(
        **copies,
        technology=product.technology,
        mode=lun.mode if stores.may_lag else ReplicationMode.SYNC,
        state=PairState.SYNCHRONIZED,
        writable=None,
        domino=False,
        stale_s=0,
        link_limbo_ms=0,
        autolink_recovery=False,
        no_preference=False,
        consistency_group=lun.consistency_group if stores.kind.has_replica else None,
    )


_Packed = tuple[list[LunPair], dict[str, str]]
"""New or changed LUNs, and the id of each moved VM's new LUN."""


class _Packer:
    """Puts VMs on volumes, carrying over their share of the size of the LUNs that they leave."""

    def __init__(self, design: Design, stores: Stores, replaced: frozenset[str], taken: set[str]) -> None:
        self._design, self._stores, self._replaced = design, stores, replaced
        self._users = Counter(lun_id for vm in design.vms for lun_id in vm.luns)
        self._ids = free_ids("lun-", taken)
        # Windows moves a VM to the site that owns its CSV, although active-active arrays can write at both.
        self._keeps_sites_apart = stores.kind.has_mediator and all(facts(era).preferred_site for era in design.eras)

    def own_luns(self, vms: Sequence[VirtualMachine]) -> _Packed:
        luns = [self._volume([vm], self._home(vm)) for vm in vms]
        return luns, {vm.id: lun.id for vm, lun in zip(vms, luns, strict=True)}

    def new_csvs(self, vms: Sequence[VirtualMachine], number: int) -> _Packed:
        homes = Counter(self._home(vm) for vm in vms)
        sites = apportion({site: homes[site] for site in self._stores.by_site}, number)
        sites = sites or (self._stores.home(""),) * number
        members = self._members(vms, sites)
        luns = [self._volume(group, site) for group, site in zip(members, sites, strict=True)]
        names = {lun.id: lun.name for lun in self._design.luns if lun.csv}
        luns = [lun.evolve(name=names[lun.id]) if lun.id in names else lun for lun in luns]
        return luns, {vm.id: lun.id for lun, group in zip(luns, members, strict=True) for vm in group}

    def onto_reachable(self, csvs: Sequence[LunPair], vms: Sequence[VirtualMachine]) -> _Packed:
        """Put the VMs on these CSVs. Without replication, the VMs of a site that has none of them get a new one."""
        stores = self._stores
        if stores.kind.is_protected:
            return self._onto(csvs, vms)
        sources = {lun.r1.array for lun in csvs}
        near, far = [], []
        for vm in vms:
            site_id = stores.home(self._design.node(vm.node).site)
            if stores.by_site[site_id] in sources:
                near.append(vm)
            else:
                far.append(vm)
        grown, homes = self._onto(csvs, near)
        if not far:
            return grown, homes
        new, far_homes = self.new_csvs(far, 1)
        return grown + new, homes | far_homes

    def _onto(self, csvs: Sequence[LunPair], vms: Sequence[VirtualMachine]) -> _Packed:
        """Add the VMs to existing CSVs, which grow by their size."""
        site_of = {store: site for site, store in self._stores.by_site.items()}
        sites = [self._stores.home(site_of.get(lun.writable_array, "")) for lun in csvs]
        if self._keeps_sites_apart:
            owners = csv_sites(self._design)
            sites = [owners.get(lun.id, site) for lun, site in zip(csvs, sites, strict=True)]
        members = self._members(vms, sites)
        filled = [(lun, group) for lun, group in zip(csvs, members, strict=True) if group]
        luns = [enlarged(lun, volume_size_gib(self._used_gib(group), shared=True)) for lun, group in filled]
        return luns, {vm.id: lun.id for lun, group in filled for vm in group}

    def _members(self, vms: Sequence[VirtualMachine], sites: Sequence[str]) -> list[list[VirtualMachine]]:
        """Deal the VMs round the volumes of their site, or round all volumes if it has none."""
        every = [str(index) for index in range(len(sites))]
        places = {site: [key for key in every if sites[int(key)] == site] or every for site in self._stores.by_site}
        members: list[list[VirtualMachine]] = [[] for _ in sites]
        for vm, key in zip(vms, deal([self._home(vm) for vm in vms], places), strict=True):
            members[int(key)].append(vm)
        return members

    def _volume(self, vms: Sequence[VirtualMachine], site_id: str) -> LunPair:
        modes = {lun.mode for vm in vms for lun in self._left_by(vm)}
        stays_async = self._stores.may_lag and modes == {ReplicationMode.ASYNC}
        mode = ReplicationMode.ASYNC if stays_async else ReplicationMode.SYNC
        size_gib = volume_size_gib(self._used_gib(vms), shared=self._stores.product.uses_csv)
        return self._stores.volume(next(self._ids), site_id, size_gib, mode=mode)

    def _home(self, vm: VirtualMachine) -> str:
        site_id = self._design.node(vm.node).site
        return site_id if self._keeps_sites_apart and site_id in self._stores.by_site else self._stores.home(site_id)

    def _left_by(self, vm: VirtualMachine) -> list[LunPair]:
        return [self._design.lun(lun_id) for lun_id in vm.luns if lun_id in self._replaced]

    def _used_gib(self, vms: Sequence[VirtualMachine]) -> float:
        """Return the VMs' disk sizes; a VM without one counts with its share of the LUNs that it leaves."""

        def share(vm: VirtualMachine) -> float:
            size = sum(lun.r1.size_gib / self._users[lun.id] for lun in self._left_by(vm))
            return size * VOLUME_FILL_PERCENT / 100 or USUAL_DISK_GIB

        return sum(share(vm) if vm.disk_gib is None else vm.disk_gib for vm in vms)
