"""The node counts worth trying, each with the least hardware that sizing can give it."""

from functools import cache
from typing import NamedTuple

from designer.comparison.by_architecture import contender_of
from designer.costs.licences import least_licences
from designer.model.design import Design
from designer.model.storage.product import StorageProduct
from designer.model.tiers import is_from_backup
from designer.planning.arithmetic.hardware import NodeSize, node_sizes
from designer.planning.blueprint import MAX_NODES_PER_SITE
from designer.planning.extent import main_sites, oldest_era
from designer.planning.sizing.disk_demand import disk_demand_of
from designer.planning.sizing.nodes import margins_of, with_set_size
from designer.planning.storage_plans import plan_for

_SMALL_SITE_NODES, _EXTRA_NODES = 8, 2
"""Licences alone would favour dozens of small servers, so a larger site has few more than it needs."""


class Outlay(NamedTuple):
    """What the ranking counts where prices do not decide."""

    licences: int
    memory_mib: int
    servers: int


class CountCandidate(NamedTuple):
    """``sizes`` has one entry for each site with nodes."""

    outlay: Outlay
    counts: tuple[int, int]
    sizes: tuple[NodeSize, ...]


def owned_counts(design: Design) -> tuple[int, int]:
    """Return the fewest nodes at each site with which every owned one stays."""
    sites = (enumerate(design.nodes_in(site.id), 1) for site in main_sites(design))
    primary, secondary, *_ = *(max((n for n, node in nodes if node.owned), default=0) for nodes in sites), 0
    return primary, secondary


def count_candidates(design: Design, product: StorageProduct) -> list[CountCandidate]:
    """Return the least outlay first. Servers exceed the usual sizes only if those of the largest cluster do.

    Node counts whose drives cannot hold the VMs' disks are left out, unless none can.
    """
    era, plan, margins, contender = oldest_era(design), plan_for(product), margins_of(design), contender_of(design)
    models = [design.nodes_in(site.id)[-1] for site in main_sites(design)]
    pinned = {vm.id for vm in design.vms if vm.home_site and design.node(vm.node).site != models[0].site}
    copied = (vm for vm in design.vms if vm.id in pinned or (vm.replicated and not is_from_backup(design, vm)))
    loads = design.vms, tuple(copied)

    @cache
    def server(site: int, survivors: int) -> tuple[NodeSize, int]:
        model = models[site]
        size = margins.need(loads[site], survivors).size(model.os, model.reserve_mib, model.threads_per_core)
        return size, least_licences(design, with_set_size(model, size, None))

    def candidate(counts: tuple[int, int]) -> CountCandidate:
        survivors = contender.survivors(*counts, has_local_vms=len(loads[1]) < len(loads[0]))
        lots = [(counts[site], *server(site, left)) for site, left in enumerate(survivors)]
        licences = sum(count * each for count, _, each in lots)
        memory_mib = sum(count * size.memory_mib for count, size, _ in lots)
        return CountCandidate(Outlay(licences, memory_mib, sum(counts)), counts, tuple(size for _, size, _ in lots))

    allowed = [count for count in plan.site_nodes(era) if count <= MAX_NODES_PER_SITE]
    pairs = ((primary, secondary) for primary in allowed for secondary in (allowed if models[1:] else (0,)))
    every = [candidate(counts) for counts in pairs if plan.allows(*counts)]
    owned = owned_counts(design)
    every = [it for it in every if it.counts[0] >= owned[0] and it.counts[1] >= owned[1]] or every
    present = [it for it in every if it.counts == owned]
    disks = disk_demand_of(design)
    every = [it for it in every if disks.fits(product, *it.counts, era)] or every
    largest = node_sizes(era)[-1], *every[-1].sizes
    cores, memory_mib = max(size.cores for size in largest), max(size.memory_mib for size in largest)
    usual = [it for it in every if all(size.cores <= cores and size.memory_mib <= memory_mib for size in it.sizes)]
    most = max(_SMALL_SITE_NODES, max(usual[0].counts) + _EXTRA_NODES, *owned)
    others = (it for it in usual if max(it.counts) <= most and it not in present)
    return present + sorted(others, key=lambda it: (it.outlay, it.counts[1]))
