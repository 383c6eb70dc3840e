"""Give a design the VMs of another, on its own nodes and volumes."""

from collections import Counter
from collections.abc import Sequence

from designer.base.ids import next_id
from designer.model.array import LunPair
from designer.model.design import Design, Element
from designer.model.products import product_for
from designer.model.site import SiteRole
from designer.model.workload import USUAL_DISK_GIB, ResourceGroup, VirtualMachine
from designer.planning.carried_writes import with_writes_of
from designer.planning.sizing.packing import (
    balance,
    local_owners,
    memory_need_mib,
    volume_size_gib,
)
from designer.planning.storage_change import remaining_waivers
from designer.planning.storage_choice import is_unstretched
from designer.planning.storage_plans import plan_for
from designer.planning.unstretched import with_fitting_wan, with_roles
from designer.planning.volumes import resized
from designer.storage.capacity.usage import volume_usage
from designer.storage.lookup import kind_for, kind_of

_OWN = ("node", "luns", "replicated", "replica_interval_s", "replica_history_h")
"""What a VM keeps when it follows another design's."""


def with_workload_of(design: Design, source: Design) -> Design:
    """Return the design, which must have nodes, with the VMs and roles of ``source``.

    Those that it has already keep their node, volumes and owners. New ones go to the least loaded node of the
    corresponding site. Volumes grow where the disks no longer fit; the nodes stay as they are.
    """
    known, source = {vm.id: vm for vm in design.vms}, with_roles(source) if is_unstretched(source) else source
    networks = {network.id for network in design.networks}
    wanted = [
        vm.evolve(migration_networks=tuple(key for key in vm.migration_networks if key in networks))
        for vm in source.vms
    ]
    placed = {vm.id: vm.with_fields_of(known[vm.id], _OWN) for vm in wanted if vm.id in known}
    new = [vm for vm in wanted if vm.id not in known]
    hosts = _hosts(design, new, {vm.id: _same_site(design, source, vm) for vm in new}, tuple(placed.values()))
    disks = _Disks(design, source, tuple(placed.values()))
    placed |= {vm.id: disks.give(vm.evolve(node=hosts[vm.id])) for vm in new}
    vms = tuple(placed[vm.id] for vm in wanted)
    is_host = is_unstretched(design) and len(design.nodes) == 1
    luns, groups = disks.luns(vms), () if is_host else _groups(design, source, vms)
    gone = _ids(*design.vms, *design.groups, *design.luns) - _ids(*vms, *groups, *luns)
    witness = design.witness
    changed = design.evolve(
        vms=vms,
        groups=groups,
        luns=luns,
        witness=witness.evolve(hosted_by=None) if witness is not None and witness.hosted_by in gone else witness,
        mediators=tuple(
            mediator.evolve(hosted_by=None) if mediator.hosted_by in gone else mediator for mediator in design.mediators
        ),
        notes=tuple(note.evolve(about=None) if note.about in gone else note for note in design.notes),
        waivers=remaining_waivers(design.waivers, design.by_id.keys() - gone),
    )
    changed = with_writes_of(changed, source)
    luns = changed.luns
    full = {key: usage.used_gib for key, usage in volume_usage(changed).items() if usage.is_overfull}
    grown = (resized(lun, volume_size_gib(full[lun.id], shared=lun.csv)) if lun.id in full else lun for lun in luns)
    return with_fitting_wan(design, changed.evolve(luns=tuple(grown)))


def _ids(*elements: Element) -> set[str]:
    return {element.id for element in elements}


def _hosts(
    design: Design, vms: Sequence[VirtualMachine], sites: dict[str, str], present: Sequence[VirtualMachine]
) -> dict[str, str]:
    """Map the VMs to the nodes of their ``sites``, which already host ``present``."""
    used: Counter[str] = Counter()
    for vm in present:
        used[vm.node] += memory_need_mib(vm)
    hosts: dict[str, str] = {}
    for site_id in set(sites.values()):
        loads = {vm.id: memory_need_mib(vm) for vm in vms if sites[vm.id] == site_id}
        hosts |= balance(loads, {node.id: node.available_mib for node in design.nodes_in(site_id)}, used)
    return hosts


def _same_site(design: Design, source: Design, vm: VirtualMachine) -> str:
    """Return the design's site with the role of the VM's site in the source, or else any site with nodes."""
    role = source.site(source.node(vm.node).site).role
    site = design.site_with_role(SiteRole.PRIMARY if design.is_stretched != source.is_stretched else role)
    return site.id if site is not None and design.nodes_in(site.id) else design.nodes[0].site


def _groups(design: Design, source: Design, vms: Sequence[VirtualMachine]) -> tuple[ResourceGroup, ...]:
    """Return the source's groups with the owners and the Cluster Enabler settings of this design."""
    homes = {vm.id: design.node(vm.node) for vm in vms}
    everybody = tuple(node.id for node in design.nodes)
    local = local_owners(vms, ([node.id for node in design.nodes_in(site.id)] for site in design.sites))
    taken, groups = set(design.by_id) | set(source.by_id), []
    for group in source.groups:
        own, home = design.group_of(group.vm), homes[group.vm]
        model = own or next(iter(design.groups), group)
        away = () if design.replica else tuple(node.id for node in design.nodes if node.site != home.site)
        nearest = (*local[group.vm], *away)
        group_id = own.id if own else next_id("group-", taken, digits=2) if group.id in design.by_id else group.id
        taken.add(group_id)
        groups.append(
            group.with_hosts(lambda hosts: tuple(host for host in hosts if host in everybody)).evolve(
                id=group_id,
                preferred_owners=own.preferred_owners if own else nearest,
                possible_owners=own.possible_owners if own else tuple(key for key in everybody if key in nearest),
                cluster_enabler_resource=model.cluster_enabler_resource,
                disk_depends_on_enabler=model.disk_depends_on_enabler,
                policy=own.policy if own else None,
            )
        )
    return tuple(groups)


class _Disks:
    """Gives new VMs volumes of the design's own kind: a place on a CSV where it has any, otherwise their own LUNs."""

    def __init__(self, design: Design, source: Design, staying: Sequence[VirtualMachine]) -> None:
        self._design, self._source = design, source
        protected = [lun for lun in design.luns if kind_of(design, lun).is_protected]
        self._csvs = [lun for lun in design.luns if lun.csv]
        self._models = protected or list(design.luns)
        self._users = Counter(lun_id for vm in staying for lun_id in vm.luns)
        self._taken = set(design.by_id) | _ids(*source.vms, *source.groups)
        self._added: list[LunPair] = []

    def give(self, vm: VirtualMachine) -> VirtualMachine:
        originals = [self._source.lun(lun_id) for lun_id in vm.luns]
        if is_unstretched(self._design) and not self._design.arrays_in(self._design.node(vm.node).site):
            return vm.evolve(luns=())
        is_on_host = is_unstretched(self._source) and vm.is_vm and not originals
        if is_on_host and self._models and not self._csvs:
            originals = [self._models[0].evolve(csv=True)]  # sized for the VM, as if it came from a CSV
        if self._csvs and (is_on_host or (originals and (vm.is_vm or originals[0].csv))):
            near = self._writable_near(vm, self._csvs)
            chosen = min(near, key=lambda lun: (lun.id not in vm.luns, self._users[lun.id]))
            self._users[chosen.id] += 1
            return vm.evolve(luns=(chosen.id,))
        copies = [self._own_lun(vm, original) for original in originals]
        return vm.evolve(luns=tuple(lun.id for lun in copies if lun is not None))

    def luns(self, vms: Sequence[VirtualMachine]) -> tuple[LunPair, ...]:
        """Return all LUNs, without those that only removed VMs used; CSVs stay."""
        unused = {key for vm in self._design.vms for key in vm.luns} - {key for vm in vms for key in vm.luns}
        luns = (*(lun for lun in self._design.luns if lun.csv or lun.id not in unused), *self._added)
        for plan in {plan_for(product_for(lun.technology)) for lun in self._added}:
            luns += plan.missing_logs(luns, vms, self._taken)
        return luns

    def _writable_near(self, vm: VirtualMachine, luns: Sequence[LunPair]) -> Sequence[LunPair]:
        local = {array.id for array in self._design.arrays_in(self._design.node(vm.node).site)}
        kinds = {lun.id: kind_for(product_for(lun.technology)) for lun in luns}
        return [lun for lun in luns if not kinds[lun.id].has_one_source or lun.writable_array in local] or luns

    def _own_lun(self, vm: VirtualMachine, original: LunPair) -> LunPair | None:
        """Copy a LUN of the source onto this design's storage; None if it has no such storage."""
        fits = original.arrays <= {store.id for store in self._design.arrays} | {pool.id for pool in self._design.pools}
        if not self._models and not fits:
            return None
        model = self._writable_near(vm, self._models or [original])[0]
        lun_id = original.id if original.id not in self._taken else next_id("lun-", self._taken, digits=2)
        self._taken.add(lun_id)
        size_gib = (
            volume_size_gib(vm.disk_gib or USUAL_DISK_GIB, shared=False) if original.csv else original.r1.size_gib
        )
        lun = resized(model, size_gib).evolve(id=lun_id, csv=False, consistency_group=None)
        self._added.append(
            lun.evolve(
                name=lun_id.upper() if original.csv or lun_id != original.id else original.name,
                r1=lun.r1.evolve(device=""),
                r2=lun.r2 and lun.r2.evolve(device=""),
                write_mib_s=None if original.csv else original.write_mib_s,
                peak_write_mib_s=None if original.csv else original.peak_write_mib_s,
            )
        )
        return self._added[-1]
