"""The memory settings of an imported VM. What the inventory reports of its demand is never lowered."""

from math import ceil

from designer.importing.inventory import Machine
from designer.model.era import Era, facts
from designer.model.workload import MemoryKind, VmMemory

USUAL_MIB = 4096
"""The startup memory of a VM whose size is unknown."""
_MIN_MIB, _MAX_MIB = 8, 1 << 40
_BUFFER = 1.2
"""Demand plus the default buffer of Dynamic Memory."""
_DEFAULT_MAXIMUM_MIB = 1 << 20
"""Hyper-V reports this maximum for static VMs too."""


def has_grown(startup_mib: int, used_mib: int | None) -> bool:
    """Whether a VM uses more than its startup memory, which takes Dynamic Memory."""
    return used_mib is not None and used_mib > startup_mib


def may_grow(startup_mib: int, maximum_mib: int | None) -> bool:
    """Whether an administrator has set a maximum above the startup memory, which suggests Dynamic Memory."""
    return maximum_mib is not None and startup_mib < maximum_mib != _DEFAULT_MAXIMUM_MIB


def with_buffer_mib(demand_mib: int) -> int:
    """What Dynamic Memory assigns for a demand by default."""
    return min(max(ceil(demand_mib * _BUFFER), _MIN_MIB), _MAX_MIB)


def estimated_minimum_mib(startup_mib: int, demand_mib: int | None) -> int | None:
    """Return the minimum that a static VM would have with Dynamic Memory; None if its demand is unknown."""
    return None if demand_mib is None else min(with_buffer_mib(demand_mib), startup_mib)


def is_dynamic(machine: Machine) -> bool:
    return machine.is_dynamic or bool(machine.least_mib or machine.most_mib)


def memory_of(machine: Machine, era: Era) -> VmMemory:
    """Dynamic Memory where the VM has it; else static, with its measured demand kept in case it is turned on."""
    startup = _bounded(machine.memory_mib) or USUAL_MIB
    demand = None if machine.active_mib is None else min(machine.active_mib, _MAX_MIB)
    has_minimum = facts(era).minimum_memory
    if not is_dynamic(machine):
        minimum = estimated_minimum_mib(startup, demand) if has_minimum else None
        return VmMemory(startup_mib=startup, demand_mib=demand, minimum_mib=minimum)
    maximum = _bounded(machine.most_mib)
    if maximum is None and demand is not None and has_grown(startup, demand):
        maximum = with_buffer_mib(demand)  # without a maximum the VM could not grow beyond its startup memory
    return VmMemory(
        kind=MemoryKind.DYNAMIC,
        startup_mib=startup,
        minimum_mib=_bounded(machine.least_mib) if has_minimum else None,
        maximum_mib=None if maximum is None else max(maximum, startup),
        demand_mib=demand,
    )


def _bounded(size_mib: int | None) -> int | None:
    return None if not size_mib else min(max(size_mib, _MIN_MIB), _MAX_MIB)
