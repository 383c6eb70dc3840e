"""The volumes of a design on another storage product: kept, packed onto CSVs, or split into a LUN for each VM."""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence

from designer.base.record import record
from designer.model.array import Array, LunCopy, LunPair, PairState, ReplicationMode
from designer.model.design import Design
from designer.model.era import facts
from designer.model.pool import StoragePool
from designer.model.products import product_of, products_of
from designer.model.set_values import is_fixed
from designer.model.storage.product import StorageProduct
from designer.model.value_kind import ValueKind
from designer.model.workload import USUAL_DISK_GIB, VOLUME_FILL_PERCENT, VirtualMachine
from designer.planning.arithmetic.packing import apportion, deal, volume_size_gib
from designer.planning.storage_choice import StorageChoice, local_csvs
from designer.planning.storage_plans import free_ids, plan_for
from designer.storage.capacity.logs import log_volumes
from designer.storage.kind import StorageKind
from designer.storage.lookup import kind_for, kind_of
from designer.storage.site_affinity import csv_sites


@record
class Stores:
    """Where new volumes go: ``by_site`` maps the primary, then the secondary site to an array or the pool."""

    product: StorageProduct
    by_site: Mapping[str, str]

    @classmethod
    def of(
        cls, product: StorageProduct, sites: Iterable[str], arrays: Sequence[Array], pools: Sequence[StoragePool]
    ) -> "Stores":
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


@record
class Volumes:
    """The new LUNs and the VMs on them. ``replaced`` are the ids of the dropped LUNs, which new ones may reuse."""

    luns: tuple[LunPair, ...]
    vms: tuple[VirtualMachine, ...]
    replaced: frozenset[str]


def volumes_on(design: Design, choice: StorageChoice, stores: Stores) -> Volumes:
    """Return the design's volumes on the chosen product.

    Roles other than VMs keep their own disks. Unreplicated LUNs stay so, unless nothing was replicated before.
    """
    used = {lun_id for vm in design.vms for lun_id in vm.luns}
    protected = [lun for lun in design.luns if kind_of(design, lun).is_protected]
    local = local_csvs(design)
    protected = protected or [lun for lun in design.luns if (lun.csv or lun.id in used) and lun.id not in local]
    replaced = _replaced(design, choice, protected)
    plan = plan_for(stores.product)
    logs = plan.needless_logs(design)
    if stores.kind.has_arrays == bool(design.pools):  # the logs go with the stores that are replaced
        logs = log_volumes(design)
    protected_ids, sites = {lun.id for lun in protected}, _majority_sites(design)
    kept = [
        lun
        if lun.id not in protected_ids
        and (lun.arrays <= set(stores.by_site.values()) or _stays_on_array(design, lun, stores))
        else _converted(design, lun, stores, sites.get(lun.id, ""))
        for lun in design.luns
        if lun.id not in replaced and lun.id not in logs
    ]
    movers = [vm for vm in design.vms if replaced.intersection(vm.luns) or (vm.is_vm and not vm.luns)]
    taken = design.by_id.keys() - replaced - logs
    shared = [lun for lun in kept if lun.csv and lun.id in protected_ids]
    packer = _Packer(design, stores, replaced, taken)
    if not stores.product.uses_csv:
        made, homes = packer.own_luns(movers)
    elif shared:
        served = {site for site, store in stores.by_site.items() if any(lun.r1.array == store for lun in shared)}
        far = (
            []
            if stores.kind.is_protected
            else [vm for vm in movers if stores.home(design.node(vm.node).site) not in served]
        )
        made, homes = packer.onto(shared, [vm for vm in movers if vm not in far])
        own, far_homes = packer.new_csvs(far, 1) if far else ([], {})
        made, homes = made + own, homes | far_homes
    else:
        made, homes = packer.new_csvs(movers, choice.volumes)
    changed = {lun.id: lun for lun in made}
    kept = [changed.pop(lun.id, lun) for lun in kept]
    luns = (*changed.values(), *kept) if stores.product.uses_csv else (*kept, *changed.values())
    vms = tuple(
        vm.evolve(luns=(homes[vm.id], *(key for key in vm.luns if key not in replaced))) if vm.id in homes else vm
        for vm in design.vms
    )
    return Volumes(luns + plan.missing_logs(luns, vms, taken | changed.keys()), vms, replaced | logs)


def resized(lun: LunPair, size_gib: int) -> LunPair:
    return lun.evolve(r1=lun.r1.evolve(size_gib=size_gib), r2=lun.r2 and lun.r2.evolve(size_gib=size_gib))


def enlarged(lun: LunPair, added_gib: int) -> LunPair:
    """Make room for more data, unless the volume's size is set."""
    return lun if is_fixed(lun, ValueKind.VOLUME_SIZE) else resized(lun, lun.r1.size_gib + added_gib)


def _replaced(design: Design, choice: StorageChoice, protected: Sequence[LunPair]) -> frozenset[str]:
    """Return the ids of the LUNs whose VMs move to other volumes."""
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

    def onto(self, csvs: Sequence[LunPair], vms: Sequence[VirtualMachine]) -> _Packed:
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
