"""Whether a host can run a VM at all, even with nothing else on it, and why not (docs/model/memory.md)."""

from enum import StrEnum
from functools import cache

from designer.model.design import Design
from designer.model.era import Era, facts
from designer.model.node import Node
from designer.model.site import SiteRole
from designer.model.workload import VirtualMachine

_OLDEST_SELECTABLE_VERSION = 5


class Misfit(StrEnum):
    """What keeps a VM from starting on a host."""

    MEMORY = "memory"
    PROCESSORS = "processors"
    VERSION = "version"


def misfit(design: Design, node: Node, vm: VirtualMachine) -> Misfit | None:
    """Return why the empty ``node`` cannot start the VM, or None if it can. Other roles need only memory.

    For a replica, pass the whole design and its VM: the configuration version depends on where the VM was created.
    """
    if len(design.eras) > 1 and vm.is_vm and configuration_version(design, vm) not in facts(node.os).vm_versions:
        return Misfit.VERSION
    if vm.vcpus > node.logical_processors and vm.is_vm:
        return Misfit.PROCESSORS
    return Misfit.MEMORY if vm.memory.startup_mib + vm.memory.overhead_mib > node.available_mib else None


def configuration_version(design: Design, vm: VirtualMachine) -> int:
    """Return the major version at which to create the VM: the highest that its cluster and its replica's accept (S420).

    If there is none, it is the highest that its own node shares with most of their Windows versions.
    """
    home, eras = design.node(vm.node), design.eras
    if design.replica is not None and not (vm.replicated and design.site(home.site).role is not SiteRole.SECONDARY):
        eras = frozenset(node.os for node in design.nodes_in(home.site))
    return _common_version(home.os, eras)


@cache
def _common_version(home: Era, eras: frozenset[Era]) -> int:
    own = facts(home).vm_versions
    selectable = [version for version in reversed(own) if version >= _OLDEST_SELECTABLE_VERSION]
    return max(selectable, key=lambda version: sum(version in facts(era).vm_versions for era in eras), default=own[-1])
