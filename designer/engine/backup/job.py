"""Plan the restore that a state calls for, or say why there is none.

The times and the lost data are those of the document's tables. After ransomware, they come from ``encryption``. After
the loss of a site or an array, they come from ``planning.restoring``. A sound VM is restored as the largest one is.
"""

from collections.abc import Collection
from math import inf

from msgspec import Struct

from designer.base.texts import Message
from designer.engine.kernel.compile import Plan, down_of, failed_in
from designer.engine.kernel.state import ON_A_NODE, ClusterState, VmData, VmState
from designer.engine.narration import backup as narration
from designer.infrastructure.backup.encryption import fastest_restore, protected_sources, restores_in_place
from designer.infrastructure.backup.plan import BackupPlan, Repository, backup_plan
from designer.infrastructure.backup.restore import Restore, TierRestore, single_vm_restore
from designer.infrastructure.two_clusters.links import are_sites_cut_off
from designer.model.design import Design
from designer.model.scenario import EVERY_VM
from designer.model.tiers import is_from_backup
from designer.planning.restoring.choice import RestoreNeed, SiteRestore, best_restore, surviving_backups
from designer.planning.restoring.lost_disks import has_lost_disks, has_lost_storage, vms_without_copy


class RestoreJob(Struct, frozen=True):
    """The ``tiers`` are restored from the ``source`` in their order, after a preparation of ``preparation_s``.

    The VMs ``without_disks`` become new VMs at the ``site``, and the others are restored in their place. Those
    ``without_room`` are left out, because they need new hardware.
    """

    source: Repository
    tiers: tuple[TierRestore, ...]
    preparation_s: float
    site: str | None
    without_disks: frozenset[str]
    without_room: tuple[str, ...]

    @property
    def vms(self) -> tuple[str, ...]:
        return tuple(vm_id for tier in self.tiers for vm_id in tier.vms)


def plan_restore(plan: Plan, state: ClusterState, target: str) -> RestoreJob | Message:
    """Return the restore of one VM or of all that need it, or else the reason why it is refused."""
    design = plan.design
    backup = backup_plan(design)
    if backup is None:
        return narration.NO_BACKUP
    if state.backup is not None and state.backup.is_restoring:
        return narration.RESTORE_RUNS

    asked = state.vms if target == EVERY_VM else (state.vms[plan.vm_index[target]],)
    without_disks = vms_without_disks(design, state, asked)
    vms = [vm for vm in asked if vm.data is VmData.ENCRYPTED or vm.id in without_disks]
    if not vms:
        reason = narration.NOTHING_TO_RESTORE if target == EVERY_VM else _why_sound_vm_stays(plan, state, asked[0])
        if reason is not None:
            return reason
        vms = list(asked)

    sources = usable_backups(design, state)
    if not sources:
        is_attacked = state.backup is not None and state.backup.has_encrypted_backups
        is_none_safe = is_attacked and not backup.policy.survives_ransomware
        return narration.NO_SAFE_BACKUP if is_none_safe else narration.BACKUPS_DOWN
    in_place = [vm for vm in vms if vm.id not in without_disks]
    if not all(reaches_storage(plan, state, vm) for vm in in_place):
        return narration.NO_SERVER
    sources = [source for source in sources if reaches_vms(plan, state, source, in_place)]
    if not sources:
        return narration.NO_LINK

    preparation_s = design.cluster.timings.manual_decision_ms / 1000
    if any(vm.data is VmData.ENCRYPTED for vm in vms):
        preparation_s += backup.policy.clean_up_wait_s or 0
    chosen = _timed(design, backup, state, vms, without_disks=without_disks, sources=sources)
    return _job_of(chosen, preparation_s, without_disks)


def restore_obstacle(design: Design, state: ClusterState) -> Message | None:
    """Return why the VMs that need the design's backup cannot have it, short of a repair or new hardware; else None."""
    if backup_plan(design) is None:
        return None
    job = plan_restore(Plan(design), state, EVERY_VM)
    lasting = (narration.NO_SAFE_BACKUP, narration.BACKUPS_DOWN, narration.NO_ROOM, narration.NO_ROOM_FOR_ALL)
    return job if isinstance(job, Message) and job in lasting else None


def usable_backups(design: Design, state: ClusterState) -> list[Repository]:
    """Return the backups that are neither down with their site nor encrypted."""
    backup, sources = backup_plan(design), surviving_backups(design, down_of(state))
    if backup is not None and state.backup is not None and state.backup.has_encrypted_backups:
        return protected_sources(backup, sources)
    return sources


def _job_of(chosen: SiteRestore, preparation_s: float, without_disks: set[str]) -> RestoreJob | Message:
    """Leave out the tiers that have no place to go."""
    restore = chosen.restore
    tiers = tuple(tier for tier in restore.tiers if not tier.needs_hardware)
    if not tiers:
        is_single_vm = sum(len(tier.vms) for tier in restore.tiers) == 1
        return narration.NO_ROOM if is_single_vm else narration.NO_ROOM_FOR_ALL
    if restore.source is None or tiers[-1].transfer_s == inf:
        return narration.NO_LINK
    without_room = tuple(vm_id for tier in restore.tiers if tier.needs_hardware for vm_id in tier.vms)
    return RestoreJob(restore.source, tiers, preparation_s, chosen.site, frozenset(without_disks), without_room)


def vms_without_disks(design: Design, state: ClusterState, vms: Collection[VmState]) -> set[str]:
    """Return those of the VMs that are down and have no usable copy. The replica of an encrypted VM is of no use."""
    failed = failed_in(state)
    new_vms = () if state.backup is None else state.backup.new_vms
    if not (failed.sites or failed.arrays or new_vms):
        return set()
    at_standby = set() if state.replica is None else set(state.replica.at_standby)
    unreversed = set() if state.replica is None else set(state.replica.unreversed)
    down = [vm for vm in vms if vm.down_since_us is not None]
    without_copy = vms_without_copy(design, [vm.id for vm in down], failed)

    lost = set()
    for vm in down:
        is_encrypted = vm.data is VmData.ENCRYPTED
        site_id = design.site_by_node[vm.node]
        if vm.id in new_vms:
            is_lost = is_encrypted or has_lost_storage(design, site_id, failed)
        elif vm.id in at_standby:
            has_replica = not is_encrypted and vm.id not in unreversed and vm.id not in without_copy
            is_lost = has_lost_storage(design, site_id, failed) and not has_replica
        else:
            is_lost = vm.id in without_copy or (is_encrypted and has_lost_disks(design, design.vm(vm.id), failed))
        if is_lost:
            lost.add(vm.id)
    return lost


def exposed_vms(plan: Plan, state: ClusterState) -> list[str]:
    """Return the VMs whose disks ransomware can encrypt, which takes a running server that can write to them."""
    # A VM for which the design has no room has never run.
    existing = [vm for vm in state.vms if vm.condition in ON_A_NODE or vm.down_since_us is not None]
    return [vm.id for vm in existing if vm.condition in ON_A_NODE or reaches_storage(plan, state, vm)]


def _why_sound_vm_stays(plan: Plan, state: ClusterState, vm: VmState) -> Message | None:
    """A sound VM can be taken back to its last backup, as after a deleted file or a failed update."""
    if state.backup is not None and vm.id in state.backup.new_vms:
        return narration.NOT_A_ROLE
    if vm.is_held_off or plan.procedures.of(state, vm.id) is not None:
        return narration.BUSY
    return None


def reaches_vms(plan: Plan, state: ClusterState, source: Repository, vms: Collection[VmState]) -> bool:
    """Whether the backup's data gets to these VMs. Those at the other site need a working link."""
    design = plan.design
    is_at_data_site = any(site.id == source.site for site in design.data_sites)
    if not is_at_data_site or not are_sites_cut_off(design, plan.down(state)):
        return True
    return all(design.site_by_node[vm.node] == source.site for vm in vms)


def reaches_storage(plan: Plan, state: ClusterState, vm: VmState) -> bool:
    """Whether a running node can write to the place where the VM has its disks."""
    design, down = plan.design, plan.down(state)
    running = [node for node in design.nodes if node.id not in down.nodes]
    if design.replica is not None:
        site_id = design.site_by_node[vm.node]
        running = [node for node in running if node.site == site_id]
        if vm.id in (state.replica.at_standby if state.replica else ()):
            return bool(running)
    lun_ids = plan.vms[vm.id].luns
    if not lun_ids:
        return vm.node not in down.nodes
    reached = {store for node in running for store in plan.arrays_reached(down, node.id)}
    return all(not reached.isdisjoint(plan.luns[lun_id].arrays) for lun_id in lun_ids)


def _timed(
    design: Design,
    backup: BackupPlan,
    state: ClusterState,
    vms: list[VmState],
    *,
    without_disks: set[str],
    sources: list[Repository],
) -> SiteRestore:
    vm_ids, down = {vm.id for vm in vms}, down_of(state)
    if without_disks:
        need = RestoreNeed(down, vm_ids, without_disks, _hosts_of_others(design, state, vm_ids))
        return best_restore(design, backup, need, sources)
    if vms[0].data is VmData.ENCRYPTED:
        hosts = {vm.id: vm.node for vm in vms}
        return SiteRestore(None, fastest_restore(restores_in_place(design, backup, sources, hosts)))
    tier = single_vm_restore(design, backup, design.vm(vms[0].id), sources[0])
    return SiteRestore(None, Restore(sources[0], (tier,)))


def _hosts_of_others(design: Design, state: ClusterState, restored: set[str]) -> dict[str, str]:
    """Return the node of each VM that runs. One that is still to fail over counts for a node that is left."""
    down = down_of(state)
    running_nodes = [node.id for node in design.nodes if node.id not in down.nodes]
    stopped = [vm for vm in state.vms if vm.condition not in ON_A_NODE and vm.id not in restored]
    hosts = {vm.id: vm.node for vm in state.vms if vm.condition in ON_A_NODE and vm.id not in restored}
    lost = vms_without_disks(design, state, stopped)
    for vm in stopped:
        stays_off = vm.id in lost or vm.is_shut_down or vm.down_since_us is None
        if running_nodes and not stays_off and not is_from_backup(design, design.vm(vm.id)):
            hosts[vm.id] = vm.node if vm.node in running_nodes else running_nodes[-1]
    return hosts
