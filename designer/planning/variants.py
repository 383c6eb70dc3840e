"""Derive variants that share a workload: rebalance its VMs, size the nodes, and copy it from one design to another."""

from collections import Counter
from collections.abc import Sequence

from designer.model.defaults.names import ENGLISH_NAMES, DefaultNames
from designer.model.design import Design
from designer.model.node import Node
from designer.model.site import SiteRole
from designer.model.workload import VirtualMachine
from designer.planning.extent import node_counts, oldest_era
from designer.planning.reshape import Shape, groups_for, reshape
from designer.planning.sizing.hardware import NodeSize
from designer.planning.sizing.packing import (
    apportion,
    balance,
    memory_need_mib,
    node_size_for,
    surviving_nodes,
)
from designer.replica.clusters import clusters_of
from designer.storage.lookup import kind_of, kinds_of


def variant_of(
    design: Design, shape: Shape, *, resize_nodes: bool = True, words: DefaultNames = ENGLISH_NAMES
) -> Design:
    """Return the design in another shape, with its VMs balanced by memory.

    With ``resize_nodes``, either site can host all VMs; unless stretched, the primary can with a node down. Nodes that
    the user sized may grow for that, but never shrink.
    """
    variant = reshape(design, shape, words).evolve(description="")
    if resize_nodes:
        automatic, wanted = _automatic_sizes(design), _automatic_sizes(variant)
        ends = (variant.site(node.site).role is SiteRole.SECONDARY for node in variant.nodes)
        nodes = (_resized(node, automatic[end], wanted[end]) for node, end in zip(variant.nodes, ends, strict=True))
        variant = variant.evolve(nodes=tuple(nodes))
    return rebalanced(variant)


def rebalanced(design: Design) -> Design:
    """Balance the VMs over the nodes of their site.

    If they run at both sites on storage that both can write, each site's share follows its node count.
    """
    sites = {vm.id: design.node(vm.node).site for vm in design.vms}
    kinds = kinds_of(design)
    if len(set(sites.values())) > 1 and kinds and not any(kind.has_one_source for kind in kinds):
        free = sorted((vm for vm in design.vms if _may_run_anywhere(design, vm)), key=memory_need_mib)
        shares = Counter(node.site for node in design.nodes)
        sites |= zip((vm.id for vm in free), apportion(shares, len(free)), strict=True)
    hosts = _hosts(design, design.vms, sites, ())
    vms = tuple(vm.evolve(node=hosts[vm.id]) for vm in design.vms)
    return design.evolve(vms=vms, groups=groups_for(design, design.nodes, vms))


def _automatic_sizes(design: Design) -> tuple[NodeSize, ...]:
    """Return the size of the primary's nodes and of the secondary's; at a single site, its own twice."""
    counts, era = node_counts(design), oldest_era(design)
    survivors = surviving_nodes(counts[0], counts[-1], is_stretched=design.is_stretched)
    headroom = design.cluster.targets.headroom_percent or 0
    if design.replica is None:
        return (node_size_for(design.vms, survivors[0], headroom, era),) * 2
    clusters = clusters_of(design)
    loads = (clusters.primary.vms, clusters.failed_over.vms)
    return tuple(node_size_for(vms, count, headroom, era) for vms, count in zip(loads, survivors, strict=True))


def _resized(node: Node, automatic: NodeSize, wanted: NodeSize) -> Node:
    """Resize a node; its preset and price then no longer apply."""
    if NodeSize(node.sockets, node.cores_per_socket, node.memory_mib) == automatic:
        sized = node.evolve(
            sockets=wanted.sockets, cores_per_socket=wanted.cores_per_socket, memory_mib=wanted.memory_mib
        )
    else:
        sized = node.evolve(memory_mib=max(node.memory_mib, wanted.memory_mib))
    return node if sized == node else sized.evolve(preset="", cost=None)


def _may_run_anywhere(design: Design, vm: VirtualMachine) -> bool:
    group = design.group_of(vm.id)
    mirrored = all(kind_of(design, lun).is_protected for lun in map(design.lun, vm.luns))
    return mirrored and group is not None and (group.hosts is None or group.hosts >= design.node_ids)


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
