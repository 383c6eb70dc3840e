"""The waves in which the VMs move to the new hosts, and the least time that their data needs.

Nothing is known of the old platform's speed, so the times come from the two rates that the design does have. The disks
enter through a node's management network, and their second copy crosses the link between the sites. For example,
1,000 GiB are 8,590 Gbit: at least 14 minutes at 10 Gbit/s, and 2.4 hours over a link of 1 Gbit/s.
"""

from collections.abc import Sequence
from math import fsum

from designer.analysis.figures.replication_link import link_loads, rack_loads
from designer.base.grouping import group_by
from designer.base.record import record
from designer.base.texts import Message, msg
from designer.base.units import BITS_PER_MIB, MIB_PER_GIB
from designer.model.design import Design
from designer.model.tiers import tier_groups
from designer.model.workload import StartPriority, VirtualMachine
from designer.model.write_load import write_load
from designer.replica.sizing import replica_load, replicated_vms
from designer.storage.copies import has_second_copy
from designer.topology.carriers import management_network, mbit_on

_MBIT_PER_GIB = MIB_PER_GIB * BITS_PER_MIB / 1_000_000
_PRIORITIES = {
    StartPriority.NONE: msg("No automatic start"),
    StartPriority.LOW: msg("Low priority"),
    StartPriority.MEDIUM: msg("Medium priority"),
    StartPriority.HIGH: msg("High priority"),
}
"""From the least critical to the most."""


@record
class MoveWave:
    """VMs that move together. ``replicated_gib`` is the part of their ``data_gib`` that gets a second copy."""

    name: Message
    vm_count: int
    data_gib: float
    replicated_gib: float
    is_size_assumed: bool


def waves(design: Design) -> tuple[MoveWave, ...]:
    """Return a wave for each tier, or without tiers for each priority, the least critical first."""
    disks_gib = write_load(design).disks_gib
    replicated_gib = _replicated_gib(design)
    found = []
    for name, vms in _groups(design):
        data_gib = fsum(disks_gib[vm.id] for vm in vms)
        second_copy_gib = fsum(replicated_gib[vm.id] for vm in vms)
        is_size_assumed = any(vm.disk_gib is None for vm in vms)
        found.append(MoveWave(name, len(vms), data_gib, second_copy_gib, is_size_assumed))
    return tuple(found)


def copy_mbit(design: Design) -> int:
    """Return the speed of the fastest node on the management network; 0 if no node is on it."""
    network = management_network(design)
    if network is None:
        return 0
    return max((mbit_on(node, frozenset({network.id})) for node in design.nodes), default=0)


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
    return data_gib * _MBIT_PER_GIB / rate_mbit


def _groups(design: Design) -> list[tuple[Message, Sequence[VirtualMachine]]]:
    """A clustered role that is no VM has no disks to copy, and is in no wave."""
    groups: list[tuple[Message, Sequence[VirtualMachine]]] = []
    for tier in reversed(tier_groups(design)):
        members = [vm for vm in tier.vms if vm.is_vm]
        if members:
            groups.append((tier.title, members))
    if groups:
        return groups
    by_priority = group_by((vm for vm in design.vms if vm.is_vm), lambda vm: vm.priority)
    if len(by_priority) == 1:
        return [(msg("All VMs"), vms) for vms in by_priority.values()]
    return [(name, by_priority[priority]) for priority, name in _PRIORITIES.items() if priority in by_priority]


def _replicated_gib(design: Design) -> dict[str, float]:
    """Return how much of each VM's data gets a second copy. Its disks are divided evenly among its volumes."""
    disks_gib = write_load(design).disks_gib
    with_replica = {vm.id for vm in replicated_vms(design)}
    copied_volumes = {lun.id for lun in design.luns if has_second_copy(design, lun)}
    replicated_gib = {}
    for vm in design.vms:
        share_on_copied = len(copied_volumes.intersection(vm.luns)) / max(len(vm.luns), 1)
        share = 1.0 if vm.id in with_replica else share_on_copied
        replicated_gib[vm.id] = disks_gib[vm.id] * share
    return replicated_gib
