"""Turn the CPU use that exports give, as a percentage or for a whole host, into the busy cores of each VM.

Only a tool's export is read. The "CPU %" of a hand-made list may be a share of the VM or of its host.
"""

from copy import replace

from designer.base.grouping import group_by
from designer.importing.inventory import Inventory, Machine


def cores_at(percent: float | None, cores: int | None) -> float | None:
    """Return how many of these cores or vCPUs are busy; None if either figure is unknown."""
    if percent is None or not cores:
        return None
    return cores * percent / 100


def with_host_use_shared(estate: Inventory) -> Inventory:
    """Divide what a host's measured VMs leave of its CPU use among its other running VMs, by their vCPUs."""
    running_by_host = group_by((vm for vm in estate.machines if vm.is_running), lambda vm: vm.host)
    cores_per_vcpu: dict[str, float] = {}
    for host in estate.hosts:
        running = running_by_host.get(host.name, ())
        host_cores = cores_at(host.cpu_percent, (host.sockets or 0) * (host.cores_per_socket or 0))
        unmeasured_vcpus = sum(_vcpus(vm) for vm in running if vm.busy_cores is None)
        if host_cores and unmeasured_vcpus:
            left = max(host_cores - sum(vm.busy_cores or 0 for vm in running), 0)
            # The export may list only some of the host's VMs, and a vCPU cannot keep more than one core busy.
            cores_per_vcpu[host.name] = min(left / unmeasured_vcpus, 1)

    machines = []
    for vm in estate.machines:
        takes_share = vm.is_running and vm.busy_cores is None and vm.host in cores_per_vcpu
        machines.append(replace(vm, busy_cores=_vcpus(vm) * cores_per_vcpu[vm.host]) if takes_share else vm)
    return replace(estate, machines=tuple(machines))


def _vcpus(vm: Machine) -> int:
    return vm.processors or 1
