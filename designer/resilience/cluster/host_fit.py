"""Whether a host can run a VM at all, even with nothing else on it, and why not (docs/model/memory.md)."""

from collections.abc import Iterable
from enum import StrEnum
from functools import cache

from designer.infrastructure.two_clusters.clusters import each_cluster
from designer.model.design import Design
from designer.model.era import Era, facts
from designer.model.node import Node
from designer.model.services import site_role_of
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
    is_too_large = vm.memory.startup_mib + vm.memory.overhead_mib > node.available_mib
    return incompatibility(design, node, vm) or (Misfit.MEMORY if is_too_large else None)


def incompatibility(design: Design, node: Node, vm: VirtualMachine) -> Misfit | None:
    """Return the part of :func:`misfit` that no memory cures (S420, S421), for callers that count memory themselves."""
    if len(design.eras) > 1 and vm.is_vm and configuration_version(design, vm) not in facts(node.os).vm_versions:
        return Misfit.VERSION
    return Misfit.PROCESSORS if vm.vcpus > node.logical_processors and vm.is_vm else None


def why_off(design: Design, vm: VirtualMachine, node_ids: Iterable[str]) -> Misfit:
    """Return why none of these nodes has started the VM: memory, unless all of them are incompatible."""
    reasons = set()
    for node_id in node_ids:
        if (reason := incompatibility(design, design.node(node_id), vm)) is None:
            return Misfit.MEMORY
        reasons.add(reason)
    return min(reasons, default=Misfit.MEMORY)


def possible_hosts(design: Design, vm: VirtualMachine) -> tuple[Node, ...]:
    """Return the nodes that may be asked to run the VM or its replica."""
    group, home, cluster = design.group_of(vm.id), design.node(vm.node), own_cluster(design, vm)

    def may_host(node: Node) -> bool:
        if node.id not in cluster.node_ids:
            return _has_replica(design, vm)
        return node is home or (group is not None and bool(vm.luns) and (group.hosts is None or node.id in group.hosts))

    return tuple(filter(may_host, design.nodes))


def lowered_version(design: Design, vm: VirtualMachine) -> str | None:
    """Return the value for ``New-VM -Version``; None if the default of the VM's node will do."""
    if len(design.eras) == 1 or not vm.is_vm:
        return None
    version = configuration_version(design, vm)
    return None if version == facts(design.node(vm.node).os).vm_versions[-1] else f"{version}.0"


def configuration_version(design: Design, vm: VirtualMachine) -> int:
    """Return the major version at which to create the VM: the highest that its cluster and its replica's accept (S420).

    If there is none, it is the highest that its own node shares with most of their Windows versions.
    """
    eras = design.eras if _has_replica(design, vm) else own_cluster(design, vm).eras
    return _common_version(design.node(vm.node).os, eras)


def own_cluster(design: Design, vm: VirtualMachine) -> Design:
    return next(cluster for cluster in each_cluster(design) if vm.node in cluster.node_ids)


def _has_replica(design: Design, vm: VirtualMachine) -> bool:
    return vm.replicated and vm.is_vm and site_role_of(design, vm) is not SiteRole.SECONDARY


@cache
def _common_version(home: Era, eras: frozenset[Era]) -> int:
    own = facts(home).vm_versions
    selectable = [version for version in reversed(own) if version >= _OLDEST_SELECTABLE_VERSION]
    return max(selectable, key=lambda version: sum(version in facts(era).vm_versions for era in eras), default=own[-1])
