"""The VMs that need no restart: those that keep their node and their storage, and those that are only paused.

A large cluster has thousands of node failures, and looking at every VM in each would be slow. So two questions are
asked apart. Which VMs keep their storage? That is asked of ``case.base``, which for a failure of nodes alone is the
cluster before the failure, so all such failures share the answer. Which nodes survive with quorum? That is asked for
each failure, and stops or keeps all the VMs of a node at once.

One thing ties the two together. A VM in redirected access sends its I/O through another node, its carrier. If P1 does
so through P2, and P2 fails, the VMs of P1 are examined again although P1 has survived.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from copy import replace

from msgspec import Struct

from designer.base.ids import natural_key
from designer.base.memoize import memoize
from designer.base.units import US_PER_MS
from designer.infrastructure.storage.failover_table import DataLoss
from designer.infrastructure.storage.path_failover import path_changes, path_pause_us
from designer.infrastructure.storage.volumes import needs_cluster
from designer.model.design import Design
from designer.model.workload import ResourceGroup, VirtualMachine
from designer.resilience.cluster.access import redirected_through
from designer.resilience.cluster.admission import Loads, held_at_least_mib
from designer.resilience.cluster.condition import Case
from designer.resilience.cluster.outcome import Outcome, VmVerdict
from designer.resilience.cluster.votes import Quorum
from designer.resilience.evaluation.recovery import RecoveryState, claims_of
from designer.resilience.evaluation.vm_verdicts import WITH_QUORUM, kept_down
from designer.resilience.failover.dependencies import VM, group_chain
from designer.resilience.failover.durations import crashed_for_us, is_passed_on, notice_us
from designer.resilience.failover.failed_resources import keeps_down
from designer.resilience.failover.options import keeps_enabler, keeps_storage
from designer.resilience.failover.pausing import continues_after, first_automatic, pause_us, volume_failover_us
from designer.resilience.failover.pending_timeout import pending_limit_ms
from designer.resilience.failover.representatives import as_own, host_classes
from designer.resilience.failover.vm_failover import Failover


class NodeVms(Struct, frozen=True):
    """The VMs of one node and their verdicts if it survives. ``ids`` are those that run.

    Without a node, these are VMs that are down in any case. ``clustered`` VMs also need quorum. ``redirected`` names
    one VM of each class in redirected access, which depends on another node. ``held_mib`` is the least memory that
    the running VMs hold.
    """

    node: str | None
    clustered: bool
    ids: tuple[str, ...]
    verdicts: Mapping[str, VmVerdict]
    redirected: tuple[str, ...] = ()
    held_mib: int = 0


class _Staying(Struct, frozen=True):
    """The VMs that stay unless their nodes fail or lose quorum. All failures of nodes alone share this.

    ``verdicts`` has a key for every VM, in design order, also for the ``stopped`` ones, which do not stay in any case.
    ``notable`` are those verdicts that say more than that the VM runs as before.
    """

    by_node: tuple[NodeVms, ...]
    verdicts: dict[str, VmVerdict]
    notable: Mapping[str, VmVerdict]
    stopped: frozenset[str]


class _Pause(Struct, frozen=True):
    """When the cluster notices that a VM has lost its storage, and when the VM's pause runs out."""

    noticed_us: int
    ends_us: int


_UNDECIDED = VmVerdict("", Outcome.O, None, DataLoss.NONE, None, started=False)
"""Holds the place of a stopped VM among the verdicts, until its recovery is decided."""


def keep_running(case: Case, quorum: Quorum) -> RecoveryState:
    """Begin a recovery with the VMs that either keep running or cannot come online anywhere.

    It starts from the VMs that keep their storage, and takes away those of each node that has failed or lost quorum.
    If P1 of P1, P2 and S1 fails, the VMs of P1 are ``stopped``, and the others keep the verdicts that all failures of
    nodes share. The recovery's own ``verdicts`` are only those that say more than that a VM runs as before.
    """
    staying = _staying(case.base)
    stopped_ids = set(staying.stopped)
    notable = dict(staying.notable)
    running: list[NodeVms] = []
    for node_vms in staying.by_node:
        if node_vms.node is None:  # a faulty resource keeps these VMs down, and they have their verdicts
            continue
        has_failed = node_vms.node in case.down.nodes
        lacks_quorum = node_vms.clustered and not quorum.is_active_member(node_vms.node)
        if has_failed or lacks_quorum:
            stopped_ids.update(node_vms.verdicts.keys())
        elif node_vms.redirected and not _keeps_carriers(case, node_vms):
            # Only those VMs stay that have paths of their own or find another carrier.
            stopped_ids.update(node_vms.verdicts.keys())
            for remaining in _examined_again(case, node_vms):
                stopped_ids.difference_update(remaining.verdicts.keys())
                notable |= remaining.verdicts
                running.append(remaining)
        else:
            running.append(node_vms)

    running_ids = (vm_id for node_vms in running for vm_id in node_vms.ids)
    stopped_in_design_order = sorted(stopped_ids, key=case.before.position_by_vm.__getitem__)
    return RecoveryState(
        case,
        quorum,
        verdicts={vm_id: verdict for vm_id, verdict in notable.items() if vm_id not in stopped_ids},
        shared=staying.verdicts,
        loads=_loads_of(case.design, running),
        claims=claims_of(case, running_ids),
        stopped=case.design.vms_by_id(stopped_in_design_order),
    )


def continue_paused(recovery: RecoveryState) -> None:
    """Decide the VMs that are paused on their nodes while their volumes fail over, one volume after another.

    From Windows Server 2016 on, a VM that loses its CSV is paused. If the volume fails over by itself before the pause
    runs out, the VM continues where it is. Any other VM stays undecided, for the later steps to restart.

    If an array with two CSVs fails, the VMs of the first continue after the time to notice that and to fail it over.
    Those of the second have a place further back in the queue, and wait ``storage_per_group_ms`` longer.
    """
    case, design = recovery.case, recovery.case.design
    turn_us = design.cluster.timings.storage_per_group_ms * US_PER_MS
    # Volumes queue behind those whose loss is noticed at the same time. A queue gives the place of each set of volumes.
    queue_by_time: defaultdict[int, dict[tuple[str, ...], int]] = defaultdict(dict)
    for vm, failover, pause in _paused_vms(recovery):
        option = first_automatic(recovery.claims.unclaimed(vm.id, failover.options(vm)))
        if option is None:
            continue
        option = as_own(option, failover.vm, vm)
        if not continues_after(case, option, pause.ends_us - pause.noticed_us, at_us=pause.noticed_us):
            continue

        queue = queue_by_time[pause.noticed_us]
        place = queue.setdefault(option.changes, len(queue))
        continues_us = pause.noticed_us + place * turn_us + volume_failover_us(design, option)
        home = case.before.node_of(vm.id) or ""
        recovery.verdicts[vm.id] = VmVerdict(
            vm.id,
            WITH_QUORUM[option.effort],
            home,
            DataLoss.NONE,
            continues_us,
            started=True,
            row=option.row,
            through="" if option.node == home else option.node,
            paused=True,
        )
        recovery.place(vm, home, option)
        recovery.paused.append(vm.id)


def with_path_pauses(case: Case, vms: tuple[VmVerdict, ...]) -> tuple[VmVerdict, ...]:
    """Add the pause of the VMs whose I/O moves to another iSCSI path, even if the cluster stops them later."""
    if case.ground or not case.design.uses_iscsi:
        return vms
    changes, time_us = path_changes(case.design, case.before.down, case.down), path_pause_us(case.design)
    waiting: set[str] = set()
    for first_id, vm_ids in host_classes(case).members.items():
        if (node_id := case.before.node_of(first_id)) and changes(first_id, node_id):
            waiting.update(vm_ids)
    waiting -= case.down.vms
    if not waiting:
        return vms
    return tuple(replace(vm, path_pause_us=time_us) if vm.vm in waiting else vm for vm in vms)


def _paused_vms(recovery: RecoveryState) -> list[tuple[VirtualMachine, Failover, _Pause]]:
    """Return the undecided VMs that are paused on a node with quorum, in the order of their ids."""
    case, quorum = recovery.case, recovery.quorum
    at_home = [vm for vm in recovery.undecided() if quorum.is_active_member(case.before.node_of(vm.id))]
    if not at_home:
        return []
    failover_by_vm = recovery.ways.of(at_home)
    # Equal VMs share a failover, and so their pause.
    pauses = {failover: _pause(case, quorum, failover) for failover in set(failover_by_vm.values())}
    paused = []
    for vm in at_home:
        failover = failover_by_vm[vm.id]
        if (pause := pauses[failover]) is not None:
            paused.append((vm, failover, pause))
    return sorted(paused, key=lambda entry: natural_key(entry[0].id))


def _pause(case: Case, quorum: Quorum, failover: Failover) -> _Pause | None:
    """Return None for a VM that fails instead."""
    limit_us = pause_us(case.design, failover.vm)
    if not limit_us or failover.stays_failed or failover.vm.id in case.down.vms:
        return None
    begins_us = case.design.cluster.timings.disk_io_timeout_ms * US_PER_MS
    return _Pause(notice_us(case, quorum, failover.vm), begins_us + limit_us)


def _loads_of(design: Design, running: Iterable[NodeVms]) -> Loads:
    vm_ids = []
    held_mib: defaultdict[str, int] = defaultdict(int)
    for node_vms in running:
        if node_vms.node is not None:
            vm_ids.append((node_vms.node, node_vms.ids))
            held_mib[node_vms.node] += node_vms.held_mib
    return Loads(design, vm_ids, held_mib)


def _keeps_carriers(case: Case, node_vms: NodeVms) -> bool:
    """Whether the same nodes still carry the I/O of the VMs in redirected access."""
    for vm in case.design.vms_by_id(node_vms.redirected):
        carrier_before = node_vms.verdicts[vm.id].through
        if case.carrier_of(vm, node_vms.node or "") != carrier_before:
            return False
    return True


def _examined_again(case: Case, node_vms: NodeVms) -> Iterator[NodeVms]:
    """Return those of the node's VMs that stay although a node that carried I/O for some of them has failed."""
    class_of = host_classes(case.base).of
    representative_ids = dict.fromkeys(class_of[vm_id] for vm_id in node_vms.verdicts)
    return _vms_by_node(case, representative_ids)


@memoize()
def _staying(case: Case) -> _Staying:
    by_node = tuple(_vms_by_node(case, host_classes(case).members))
    decided: dict[str, VmVerdict] = {}
    for node_vms in by_node:
        decided |= node_vms.verdicts
    unaffected = Outcome.N
    return _Staying(
        by_node,
        verdicts=dict.fromkeys(case.before.vm_ids, _UNDECIDED) | decided,
        notable={vm.vm: vm for vm in decided.values() if vm.through or vm.outcome is not unaffected},
        stopped=frozenset(case.before.vm_ids).difference(decided),
    )


def _vms_by_node(case: Case, representative_ids: Iterable[str]) -> Iterator[NodeVms]:
    """Return, per node, the VMs of these classes that stay if it keeps quorum, and those that are down in any case."""
    members = host_classes(case.base).members
    staying: defaultdict[tuple[str | None, bool], list[NodeVms]] = defaultdict(list)
    for vm in case.design.vms_by_id(representative_ids):
        alike = _staying_class(case, vm, members[vm.id])
        if alike is not None:
            staying[alike.node, alike.clustered].append(alike)
    return map(_joined, staying.values())


def _staying_class(case: Case, vm: VirtualMachine, members: tuple[str, ...]) -> NodeVms | None:
    """Return what becomes of the class that ``vm`` represents; None if its VMs must be recovered.

    A VM with a faulty resource or a crashed guest is alone in its class.
    """
    broken = keeps_down(case, vm) if case.down.resources and vm.id not in case.before.idle else None
    if broken is not None:
        return NodeVms(None, clustered=True, ids=(), verdicts={vm.id: kept_down(vm, broken)})
    home = case.before.node_of(vm.id)
    if home is None or home in case.down.nodes or not _stays(case, vm, home):
        return None
    if vm.id in case.down.vms and (group := case.design.group_of(vm.id)) is not None:
        return _on_node(case.design, home, [_after_crash(case, vm, group, home)])
    return _unaffected(case.prior, members, home, redirected_through(case, vm, home))


def _on_node(design: Design, node_id: str, alike: Sequence[VmVerdict]) -> NodeVms:
    """Sum up the verdicts of one class of VMs that stay on the node."""
    first = design.vm(alike[0].vm)
    running = tuple(verdict.vm for verdict in alike if verdict.node)
    return NodeVms(
        node_id,
        clustered=design.group_of(first.id) is not None or needs_cluster(design, first.luns),
        ids=running,
        verdicts={verdict.vm: verdict for verdict in alike},
        redirected=(first.id,) if alike[0].through else (),
        held_mib=held_at_least_mib(design.vms_by_id(running), design.node(node_id).os),
    )


def _joined(classes: Sequence[NodeVms]) -> NodeVms:
    """Join classes that are on the same node, and all clustered or all not."""
    ids: list[str] = []
    redirected: list[str] = []
    verdicts: dict[str, VmVerdict] = {}
    for alike in classes:
        ids += alike.ids
        redirected += alike.redirected
        verdicts |= alike.verdicts
    held_mib = sum(alike.held_mib for alike in classes)
    return NodeVms(classes[0].node, classes[0].clustered, tuple(ids), verdicts, tuple(redirected), held_mib)


def _stays(case: Case, vm: VirtualMachine, node_id: str) -> bool:
    """Whether the VM stays on its surviving node: it keeps its disks and its enabler, and does not fail over."""
    keeps = keeps_storage(case, vm, case.design.node(node_id)) and keeps_enabler(case, vm, node_id)
    return keeps and not is_passed_on(case, vm)


@memoize()
def _unaffected(case: Case, vm_ids: tuple[str, ...], node_id: str, through: str) -> NodeVms:
    """Return a class of VMs that simply keep running. All failures share these verdicts."""
    alike = [VmVerdict(vm, Outcome.N, node_id, DataLoss.NONE, 0, started=True, through=through) for vm in vm_ids]
    return _on_node(case.design, node_id, alike)


def _after_crash(case: Case, vm: VirtualMachine, group: ResourceGroup, node_id: str) -> VmVerdict:
    """Return the verdict for a VM whose guest crashes, and which the cluster restarts on its node."""
    if vm.starts_in_ms(case.design.cluster.timings.vm_boot_ms) > pending_limit_ms(group.vm_resource):
        return kept_down(vm, group_chain(case.design, group).name_of(VM))
    time = crashed_for_us(case, vm)
    if time is None:
        return VmVerdict(vm.id, Outcome.O, None, DataLoss.NONE, None, started=False)
    return VmVerdict(vm.id, Outcome.L, node_id, DataLoss.NONE, time, started=True)
