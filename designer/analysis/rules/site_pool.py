"""Rules for storage inside the hosts of one site: a cluster's Storage Spaces Direct pool, or a single host's drives."""

from collections.abc import Iterator
from math import ceil

from designer.analysis.by_architecture import analysis_of
from designer.analysis.finding import Severity
from designer.analysis.lookups import ids, networks_with
from designer.analysis.rule import Observation, Rule, eras_before
from designer.analysis.rules.storage_pool import for_each_pool, pool_nodes
from designer.base.texts import msg, msg_n
from designer.base.units import rate_text
from designer.infrastructure.storage.capacity.raw_limits import exceeds_raw_limits, raw_limits_tb, raw_tb
from designer.infrastructure.two_clusters.own_disks import mirrored_gib, own_disks_gib
from designer.infrastructure.two_clusters.sizing import disks_gib
from designer.model.design import Design
from designer.model.era import Era
from designer.model.link import NetworkRole
from designer.model.pool import StoragePool
from designer.model.reference import limits
from designer.planning.storage_plans import POOL_NODES
from designer.resilience.cluster.votes import witness_vote_configured
from designer.resilience.evaluation.name_lists import named


@for_each_pool
def unsupported_cluster(design: Design, pool: StoragePool) -> Iterator[Observation]:
    """SD16: the pool of a site needs 2 to 16 nodes, with Windows Server 2016 or later."""
    nodes = pool_nodes(design, pool)
    if nodes and len(nodes) not in POOL_NODES:
        text = msg_n(
            "{pool} has {n} server, but needs 2 to {most}.",
            "{pool} has {n} servers, but needs 2 to {most}.",
            len(nodes),
            pool=pool.name,
            most=POOL_NODES[-1],
        )
        yield Observation((pool.id,), text, msg("Change the number of servers, or choose other storage."))
    if old := ids(node for node in nodes if node.os in eras_before(Era.W2016)):
        text = msg("The Windows version on {nodes} has no Storage Spaces Direct.", nodes=named(design, old))
        yield Observation((*old, pool.id), text, msg("Use Windows Server 2016 or later."))


@for_each_pool
def no_witness(design: Design, pool: StoragePool) -> Iterator[Observation]:
    """SD17: two nodes require a witness. Three or four should have one, which is a warning."""
    if witness_vote_configured(design):
        return
    count, remedy = len(pool_nodes(design, pool)), msg("Use a cloud witness, or a file share outside the cluster.")
    if count == 2:
        yield Observation((pool.id,), msg("The two servers of {pool} require a witness.", pool=pool.name), remedy)
    elif count in {3, 4}:
        text = msg(
            "Microsoft strongly recommends a witness for three or four servers. Without one, it rates {pool} for one "
            "server failure only.",
            pool=pool.name,
        )
        yield Observation((pool.id,), text, remedy, Severity.WARNING)


@for_each_pool
def slow_adapters(design: Design, pool: StoragePool) -> Iterator[Observation]:
    """SD18: 10 Gbit/s is the minimum; the 25 Gbit/s advised from four nodes on are a remark.

    Without a storage network, the pool uses the fastest cluster network.
    """
    nodes, least, advised = pool_nodes(design, pool), limits.POOL_PORT_MBIT.value, limits.ADVISED_POOL_PORT_MBIT.value
    storage, rates = networks_with(design, NetworkRole.STORAGE), {}
    for node in nodes:
        nics = [nic for nic in node.nics if nic.network in storage]
        if nics := nics or [nic for nic in node.nics if design.network(nic.network).is_clustered]:
            rates[node.id] = max(port.rate_mbit for nic in nics for port in node.ports_of(nic) or (nic,))
    if slow := tuple(key for key, rate in rates.items() if rate < least):
        text = msg("The adapters of {nodes} are too slow for Storage Spaces Direct.", nodes=named(design, slow))
        yield Observation(slow, text, msg("Use at least {rate} for storage traffic.", rate=rate_text(least)))
    elif len(nodes) >= 4 and (slow := tuple(key for key, rate in rates.items() if rate < advised)):
        text = msg(
            "For four or more servers, Microsoft advises faster adapters than those of {nodes}.",
            nodes=named(design, slow),
        )
        remedy = msg("Use at least {rate} for storage traffic.", rate=rate_text(advised))
        yield Observation(slow, text, remedy, Severity.INFO)


@for_each_pool
def two_way_mirror(design: Design, pool: StoragePool) -> Iterator[Observation]:
    """SD19: Microsoft advises a nested mirror on two nodes, and three copies on more."""
    if pool.copies == 2 <= (count := len(pool_nodes(design, pool))):
        yield Observation(
            (pool.id,),
            msg(
                "{pool} keeps two copies, so a drive failure while a server is down stops its volumes.", pool=pool.name
            ),
            msg("Use three copies.")
            if count > 2
            else msg("For production, use four copies (nested resiliency), on Windows Server 2019 or later."),
        )


def small_own_drives(design: Design) -> Iterator[Observation]:
    """ST56: a single host's drives must hold its VMs or replicas. It is an error if they would not even unmirrored."""
    for host in analysis_of(design).single_hosts():
        node, disks = host.nodes[0], disks_gib(design)
        if node.drives and (needed := own_disks_gib(design).get(node.id, 0)) > mirrored_gib(node):
            is_full = sum(disks[vm.id] for vm in host.vms if not vm.luns) > node.drives * node.drive_gib
            text = msg(
                "{node} needs {needed}\u00a0GiB, free space included. Its drives hold {usable}\u00a0GiB, assuming "
                "mirrored pairs.",
                node=node.name,
                needed=needed,
                usable=mirrored_gib(node),
            )
            severity = Severity.ERROR if is_full else None
            yield Observation((node.id,), text, msg("Add drives, or use larger ones."), severity)


def large_own_drives(design: Design) -> Iterator[Observation]:
    """SD21: a single host has no pool, so Microsoft's limit for the servers of a pool is only a guide for it."""
    for host in analysis_of(design).single_hosts():
        node = host.nodes[0]
        size_tb = raw_tb(node.drives, node.drive_gib)
        if node.id not in design.pool_by_node and exceeds_raw_limits([size_tb], node.os):
            server_limit_tb, _ = raw_limits_tb(node.os)
            text = msg(
                "{node} has {raw}\u00a0TB of drives. That is more than the {limit}\u00a0TB that Microsoft supports in "
                "a server with Storage Spaces Direct.",
                node=node.name,
                raw=ceil(size_tb),
                limit=server_limit_tb,
            )
            remedy = msg("Use a cluster with a pool or an array, or have the server's vendor confirm this capacity.")
            yield Observation((node.id,), text, remedy)


_E, _W, _I = Severity.ERROR, Severity.WARNING, Severity.INFO
RULES: tuple[Rule, ...] = (
    Rule("SD16", _E, msg("Unsupported cluster for a pool"), unsupported_cluster, ("S102",)),
    Rule("SD17", _E, msg("Small pool without a witness"), no_witness, ("S101",)),
    Rule("SD18", _E, msg("Adapters too slow for the pool"), slow_adapters, ("S102",)),
    Rule("SD19", _I, msg("Pool survives only one failure"), two_way_mirror, ("S100",)),
    Rule("SD21", _W, msg("Single host with too much storage"), large_own_drives, ("S102",), limits.Standing.JUDGEMENT),
    Rule("ST56", _W, msg("Drives of a single host too small"), small_own_drives, (), limits.Standing.JUDGEMENT),
)
