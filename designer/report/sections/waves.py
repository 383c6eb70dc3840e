"""The plan of the move: a pilot, then a wave for each tier, divided into batches that each fit a maintenance window.

Nothing is known of the old platform's speed, so one is assumed. The disks enter through a node's management network,
and their second copy crosses the link between the sites; either may be slower. For example, 1,000 GiB are 8,590 Gbit:
72 minutes at the assumed 2 Gbit/s, and 2.4 hours over a link of 1 Gbit/s.

A synchronous mirror confirms no write before both copies have it, so there the copy itself takes those 2.4 hours.
Asynchronous replication lets the VM start after 72 minutes, and sends the data while the VM runs.
"""

from collections.abc import Sequence
from math import ceil, fsum

from msgspec import Struct

from designer.analysis.figures.replication_link import link_loads, rack_loads
from designer.base.grouping import group_by
from designer.base.texts import Message, as_message, msg
from designer.base.units import BITS_PER_MIB, MIB_PER_GIB
from designer.infrastructure.storage.copies import has_second_copy
from designer.infrastructure.topology.carriers import management_network, mbit_on
from designer.infrastructure.two_clusters.sizing import replica_load, replicated_vms
from designer.model.array import ReplicationMode
from designer.model.design import Design
from designer.model.labels.choice_labels import name_of_choice
from designer.model.tiers import tier_groups
from designer.model.workload import StartPriority, VirtualMachine
from designer.model.write_load import write_load

# These limits are our assumptions. Half of a window is left for checks and for the way back.
WINDOW_S = 8 * 3600
MOST_COPY_S = WINDOW_S // 2
MOST_BATCH_VMS = 25
SOURCE_MBIT = 2000
_MOST_PILOT_VMS = 3
_VMS_PER_PILOT_VM = 10

_MBIT_PER_GIB = MIB_PER_GIB * BITS_PER_MIB / 1_000_000
_PRIORITIES = {
    StartPriority.NONE: as_message(name_of_choice(StartPriority.NONE)),
    StartPriority.LOW: msg("Low priority"),
    StartPriority.MEDIUM: msg("Medium priority"),
    StartPriority.HIGH: msg("High priority"),
}
"""From the least critical to the most."""


class VmMove(Struct, frozen=True):
    """Of the ``data_gib``, ``mirrored_gib`` gets its second copy during the move, and ``replicated_gib`` after it."""

    vm: VirtualMachine
    data_gib: float
    mirrored_gib: float
    replicated_gib: float
    copy_s: float

    @property
    def is_size_assumed(self) -> bool:
        return self.vm.disk_gib is None


class MoveWave(Struct, frozen=True):
    """The pilot, or the remaining VMs of a tier. Each batch takes one window."""

    name: Message
    batches: tuple[tuple[VmMove, ...], ...]

    @property
    def moves(self) -> list[VmMove]:
        return [move for batch in self.batches for move in batch]

    @property
    def is_size_assumed(self) -> bool:
        return any(move.is_size_assumed for move in self.moves)


def waves(design: Design) -> tuple[MoveWave, ...]:
    """Return the pilot and a wave for each tier, or else each priority, the least critical first."""
    if design.is_in_service:
        return ()  # its VMs are there already
    moves = _vm_moves(design)
    if not moves:
        return ()
    if len(moves) == 1:
        (only,) = moves.values()
        return (MoveWave(as_message(only.vm.name), ((only,),)),)
    groups = _groups(design, moves)
    _, least_critical = groups[0]
    pilot = _pilot(least_critical, len(moves))
    pilot_ids = {move.vm.id for move in pilot}
    found = [MoveWave(msg("Pilot"), (pilot,))]
    for name, members in groups:
        remaining = [move for move in members if move.vm.id not in pilot_ids]
        if remaining:
            found.append(MoveWave(name, _batches(remaining)))
    return tuple(found)


def total_copy_s(moves: Sequence[VmMove]) -> float:
    return fsum(move.copy_s for move in moves)


def copy_mbit(design: Design) -> int:
    """Return the old platform's assumed speed, or that of the fastest node on the management network if it is less."""
    network = management_network(design)
    if network is None:
        return SOURCE_MBIT
    fastest_mbit = max((mbit_on(node, frozenset({network.id})) for node in design.nodes), default=0)
    return min(SOURCE_MBIT, fastest_mbit or SOURCE_MBIT)


def replication_mbit(design: Design) -> float:
    """Return the most that can be written to the second copy, as the design sizes its links; 0 without a link."""
    if replicated_vms(design):
        return replica_load(design).usable_mbit
    rates = []
    for load in (*link_loads(design), *rack_loads(design)):
        # The time of a full copy allows for compression, and for a pool that sends each write more than once.
        if load.idle_copy_s:
            volumes_gib = sum(lun.r1.size_gib for lun in design.luns if lun.arrays == set(load.arrays))
            rates.append(volumes_gib * _MBIT_PER_GIB / load.idle_copy_s)
    return fsum(rates)


def least_time_s(data_gib: float, rate_mbit: float) -> float:
    """Return 0 if the rate is not known."""
    return data_gib * _MBIT_PER_GIB / rate_mbit if rate_mbit else 0


def _pilot(candidates: Sequence[VmMove], vm_count: int) -> tuple[VmMove, ...]:
    """Take the smallest VMs, as far as they fit one window."""
    size = min(_MOST_PILOT_VMS, ceil(vm_count / _VMS_PER_PILOT_VM))
    pilot: list[VmMove] = []
    for move in sorted(candidates, key=lambda move: move.data_gib)[:size]:
        if not pilot or _has_room(pilot, move):
            pilot.append(move)
    return tuple(pilot)


def _batches(moves: Sequence[VmMove]) -> tuple[tuple[VmMove, ...], ...]:
    """Pack by first fit decreasing. A VM that fits no window gets a batch of its own."""
    batches: list[list[VmMove]] = []
    for move in sorted(moves, key=lambda move: move.copy_s, reverse=True):
        for batch in batches:
            if _has_room(batch, move):
                batch.append(move)
                break
        else:
            batches.append([move])
    return tuple(map(tuple, batches))


def _has_room(batch: Sequence[VmMove], move: VmMove) -> bool:
    return len(batch) < MOST_BATCH_VMS and total_copy_s(batch) + move.copy_s <= MOST_COPY_S


def _groups(design: Design, moves: dict[str, VmMove]) -> list[tuple[Message, Sequence[VmMove]]]:
    groups: list[tuple[Message, Sequence[VmMove]]] = []
    for tier in reversed(tier_groups(design)):
        members = [moves[vm.id] for vm in tier.vms if vm.id in moves]
        if members:
            groups.append((tier.title, members))
    if groups:
        return groups
    by_priority = group_by(moves.values(), lambda move: move.vm.priority)
    if len(by_priority) == 1:
        return [(msg("Remaining VMs"), list(moves.values()))]
    return [(name, by_priority[priority]) for priority, name in _PRIORITIES.items() if priority in by_priority]


def _vm_moves(design: Design) -> dict[str, VmMove]:
    """Return the moves by VM id. A VM's disks are divided evenly among its volumes."""
    # A clustered role that is no VM has no disks to copy.
    vms = [vm for vm in design.vms if vm.is_vm]
    disks_gib = write_load(design).disks_gib
    with_replica = {vm.id for vm in replicated_vms(design)}
    copied = [lun for lun in design.luns if has_second_copy(design, lun)]
    asynchronous = {lun.id for lun in copied if lun.mode is ReplicationMode.ASYNC}
    synchronous = {lun.id for lun in copied} - asynchronous
    copy_rate = copy_mbit(design)
    mirror_rate = replication_mbit(design) if synchronous else 0
    moves = {}
    for vm in vms:
        data_gib = disks_gib[vm.id]
        mirrored_gib = data_gib * _share_on(synchronous, vm)
        replicated_gib = data_gib if vm.id in with_replica else data_gib * _share_on(asynchronous, vm)
        copy_s = max(least_time_s(data_gib, copy_rate), least_time_s(mirrored_gib, mirror_rate))
        moves[vm.id] = VmMove(vm, data_gib, mirrored_gib, replicated_gib, copy_s)
    return moves


def _share_on(volume_ids: set[str], vm: VirtualMachine) -> float:
    return len(volume_ids.intersection(vm.luns)) / max(len(vm.luns), 1)
