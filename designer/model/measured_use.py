"""The CPU use and the used disk space that an inventory measured (docs/model/sizes.md).

Sizing starts from what the VMs are given, and measurements never make hardware smaller. But the nodes that survive a
failure need at least the cores that their VMs keep busy: 144 busy cores and 20 % growth ask for 172.8 cores, however
few the vCPU ratio would allow.
"""

from collections.abc import Iterable, Sequence

from designer.base.texts import Decimal, Message, msg, sentences
from designer.base.units import MIB_PER_GIB, memory_text
from designer.model.design import Design
from designer.model.workload import VirtualMachine

MILLICORES_PER_CORE = 1000


def busy_cores(vms: Iterable[VirtualMachine]) -> float:
    """Return the cores that these VMs keep busy today. A VM that was not measured adds nothing."""
    return sum(vm.measured_millicores or 0 for vm in vms) / MILLICORES_PER_CORE


def least_cores(busy_today: float, growth_percent: int) -> float:
    """Return the fewest cores that carry this use after growth. A new core counts as one of today's."""
    return round(busy_today * (100 + growth_percent) / 100, 6)


def used_space_gib(vms: Iterable[VirtualMachine]) -> int:
    return sum(vm.used_disk_gib or 0 for vm in vms)


def cpu_use_text(vms: Sequence[VirtualMachine]) -> Message | None:
    """State the busy cores, and how many VMs were measured; None if none was."""
    measured = [vm for vm in vms if vm.measured_millicores is not None]
    if not measured:
        return None
    return msg(
        "Measured CPU use, in busy cores: {cores} ({count} of {total} VMs).",
        cores=Decimal(busy_cores(measured), 2, keep_zeros=False),
        count=len(measured),
        total=len(vms),
    )


def used_space_text(design: Design) -> Message | None:
    """State the used space, and how many VMs were measured; None if none was."""
    measured = [vm for vm in design.vms if vm.used_disk_gib is not None]
    if not measured:
        return None
    used, count, total = memory_text(used_space_gib(measured) * MIB_PER_GIB), len(measured), len(design.vms)
    if design.arrays and design.cluster.requirements.sizes_by_use:
        return msg("Measured used space: {used} ({count} of {total} VMs).", used=used, count=count, total=total)
    return msg(
        "Measured used space: {used} ({count} of {total} VMs); storage is sized for the whole disks.",
        used=used,
        count=count,
        total=total,
    )


def measured_use_text(design: Design) -> Message:
    return sentences(
        cpu_use_text(design.vms) or msg("CPU use was not measured, so only vCPUs are counted."), used_space_text(design)
    )
