"""Compare a design with the collected cluster: settings, nodes, networks and storage."""

from collections.abc import Iterable, Iterator

from designer.base.texts import msg
from designer.importing.as_built.checks import Check, CheckTopic, ElementChecker
from designer.importing.as_built.host_checks import host_checks
from designer.importing.as_built.workload_checks import workload_checks
from designer.importing.collector_file import (
    ISOLATION,
    REPLICATION_MODES,
    TRANSPORTS,
    CollectedCluster,
    CollectedProperties,
    subnet_of,
)
from designer.importing.names import short_name
from designer.importing.processors import era_of
from designer.infrastructure.storage.lookup import kind_of, pool_of
from designer.infrastructure.storage.racks import is_site_aware
from designer.model.addresses import addresses_in
from designer.model.array import LunPair
from designer.model.design import Design
from designer.model.era import Era, facts
from designer.model.labels.choice_labels import name_of_choice
from designer.model.labels.field_labels import field_label
from designer.model.link import NetworkRole
from designer.model.node import HostSize, Node
from designer.model.policy import QuorumMode
from designer.planning.network.hosts import cluster_role, cluster_subnets
from designer.resilience.network import migration_options
from designer.resilience.network.migration_path import migration_order

_NETWORK_USES = {0: msg("none"), 1: msg("Cluster only"), 3: msg("Cluster and client")}


def compare(design: Design, collected: CollectedCluster) -> tuple[Check, ...]:
    """Set every setting that Windows can report beside its designed value. Array replication is not among them."""
    return (
        *_cluster(design, collected),
        *_nodes(design, collected),
        *_networks(design, collected),
        *host_checks(design, collected),
        *_storage(design, collected),
        *workload_checks(design, collected),
    )


def _is_since(design: Design, era: Era) -> bool:
    eras = list(Era)
    return all(eras.index(node.os) >= eras.index(era) for node in design.nodes)


def _cluster(design: Design, collected: CollectedCluster) -> Iterator[Check]:
    cluster, seen = design.cluster, collected.cluster
    of, beat = ElementChecker(CheckTopic.CLUSTER, cluster.name), cluster.heartbeat
    yield of.word(msg("Name"), cluster.name, seen.text("Name"))
    if addresses := addresses_in(cluster.access_point.address):
        yield of.names(field_label("address"), map(str, addresses), collected.access_point.names("Addresses"))
    point = cluster.access_point
    yield of.time(
        "HostRecordTTL", point.host_record_ttl_s, collected.access_point.number("HostRecordTTL"), unit_ms=1000
    )
    registers = collected.access_point.flag("RegisterAllProvidersIP")
    yield of.flag("RegisterAllProvidersIP", designed=point.register_all_addresses, built=registers)
    yield of.value(msg("Quorum"), cluster.quorum.mode, collected.quorum_mode, name_of_choice)
    if cluster.quorum.mode is not QuorumMode.NODE_MAJORITY:
        yield of.word(msg("Witness"), "Online", collected.quorum.text("WitnessState"))
    if _is_since(design, Era.W2012):
        yield of.flag(field_label("dynamic"), designed=cluster.quorum.dynamic, built=seen.flag("DynamicQuorum"))
    beats = {
        "SameSubnet": (beat.same_subnet_delay_ms, beat.same_subnet_threshold),
        "CrossSubnet": (beat.cross_subnet_delay_ms, beat.cross_subnet_threshold),
    }
    if is_site_aware(design):
        beats["CrossSite"] = beat.cross_site_delay_ms, beat.cross_site_threshold
    for reach, (delay_ms, threshold) in beats.items():
        yield of.time(f"{reach}Delay", delay_ms, seen.number(f"{reach}Delay"))
        yield of.value(f"{reach}Threshold", threshold, seen.number(f"{reach}Threshold"))
    if _is_since(design, Era.W2016):
        yield from _since_2016(design, of, seen)


def _since_2016(design: Design, of: ElementChecker, seen: CollectedProperties) -> Iterator[Check]:
    preferred, resiliency = design.cluster.quorum.preferred_site, design.cluster.resiliency
    if is_site_aware(design):
        site = (seen.text("PreferredSite") or "") if "PreferredSite" in seen.properties else None
        yield of.word(field_label("preferred_site"), design.name_of(preferred) if preferred else "", site)
    isolation = ISOLATION.get(seen.text("ResiliencyLevel") or "")
    yield of.value(field_label("isolation"), resiliency.isolation, isolation, name_of_choice)
    yield of.time(field_label("period_s"), resiliency.period_s, seen.number("ResiliencyDefaultPeriod"), unit_ms=1000)
    threshold = seen.number("QuarantineThreshold")
    yield of.value(field_label("quarantine_threshold"), resiliency.quarantine_threshold, threshold)
    yield of.time(field_label("quarantine_s"), resiliency.quarantine_s, seen.number("QuarantineDuration"), unit_ms=1000)
    if migration_options.cluster_facts(design).cluster_limits_migrations:
        parallel = migration_options.parallel_migrations(design)
        yield of.value(field_label("parallel"), parallel, seen.number("MaximumParallelMigrations"))


def _by_host(items: Iterable[CollectedProperties] | None) -> dict[str, CollectedProperties]:
    return {short_name(item.name): item for item in items or ()}


def _nodes(design: Design, collected: CollectedCluster) -> Iterator[Check]:
    members, hosts, domains = _by_host(collected.nodes), _by_host(collected.hosts), _by_host(collected.fault_domains)
    for node in design.nodes:
        of, key = ElementChecker(CheckTopic.NODES, node.name), short_name(node.name)
        member = members.pop(key, None)
        if member is None:
            yield of.exists(built=None if collected.nodes is None else False)
            continue
        yield of.word(msg("State"), "Up", member.text("State"))
        yield of.value(field_label("votes"), node.votes, member.number("NodeWeight"))
        if _is_since(design, Era.W2016) and len({other.site for other in design.nodes}) > 1:
            parent = (domains[key].text("ParentName") or "") if key in domains else None
            yield of.word(msg("Site"), design.name_of(node.site), parent)
        yield from _host(design, node, of, hosts.get(key, CollectedProperties()))
    yield from (
        ElementChecker(CheckTopic.NODES, extra.name).exists(designed=False, built=True) for extra in members.values()
    )


def _host(design: Design, node: Node, of: ElementChecker, host: CollectedProperties) -> Iterator[Check]:
    yield of.value(field_label("os"), node.os, era_of(host.text("OperatingSystem") or ""), lambda era: facts(era).label)
    if not node.is_unknown(HostSize.CPU):
        yield of.value(field_label("sockets"), node.sockets, host.number("Sockets"))
        yield of.value(field_label("cores_per_socket"), node.cores_per_socket, host.number("CoresPerSocket"))
    if not node.is_unknown(HostSize.MEMORY):
        yield of.capacity(field_label("memory_mib"), node.memory_mib, host.size_mib("MemoryCapacity"))
    if node.virtual_switch:
        switches = host.names("Switches")
        wanted = [name for name in switches or () if name.casefold() == node.virtual_switch.casefold()]
        yield of.names(field_label("virtual_switch"), (node.virtual_switch,), wanted or switches)
    version = migration_options.cluster_facts(design)
    if migration_options.allows_parallel_migrations(version) and not version.cluster_limits_migrations:
        parallel = migration_options.parallel_migrations(design)
        yield of.value(field_label("parallel"), parallel, host.number("MaximumVirtualMachineMigrations"))
    if version.migration_transports:
        transport = TRANSPORTS.get(host.text("VirtualMachineMigrationPerformanceOption") or "")
        yield of.value(field_label("transport"), migration_options.transport_of(design), transport, name_of_choice)


def _networks(design: Design, collected: CollectedCluster) -> Iterator[Check]:
    """The cluster has one network for each subnet, so a designed network may be several."""
    left = list(collected.networks or ())
    chooses = any(NetworkRole.LIVE_MIGRATION in network.roles for network in design.networks)
    for network_id, subnets in cluster_subnets(design).items():
        network = design.network(network_id)
        of = ElementChecker(CheckTopic.NETWORKS, network.name)
        parts = [part for part in left if subnet_of(part) in subnets or part.name.casefold() == network.name.casefold()]
        left = [part for part in left if part not in parts]
        if not parts:
            yield of.exists(built=None if collected.networks is None else False)
        elif subnets and all(map(subnet_of, parts)):
            yield of.names(field_label("subnet"), map(str, subnets), (str(subnet_of(part)) for part in parts))
        use = cluster_role(network)
        for part in parts:
            yield of.value(msg("Cluster use"), use, part.number("Role"), lambda use: _NETWORK_USES.get(use, str(use)))
            if chooses:
                migrates = network in migration_order(design, None)
                yield of.flag(msg("Live migration"), designed=migrates, built=part.flag("LiveMigration"))
    unplanned = (part for part in left if part.number("Role"))
    yield from (ElementChecker(CheckTopic.NETWORKS, part.name).exists(designed=False, built=True) for part in unplanned)


def _volume_named(name: str, volumes: Iterable[CollectedProperties] | None) -> CollectedProperties | None:
    """Find a disk by its resource name or its folder under ClusterStorage."""
    for volume in volumes or ():
        folder = (volume.text("Path") or "").rpartition("\\")[2]
        if name.casefold() in {volume.name.casefold(), folder.casefold()}:
            return volume
    return None


def _storage(design: Design, collected: CollectedCluster) -> Iterator[Check]:
    """A disk that no role uses may be offline: all such disks have one owner, which sees only its own site."""
    left, used = list(collected.shared_volumes or ()), {lun_id for vm in design.vms for lun_id in vm.luns}
    for lun in design.luns:
        of, shared = ElementChecker(CheckTopic.STORAGE, lun.name), _volume_named(lun.name, left)
        disk = shared or _volume_named(lun.name, collected.disks)
        if disk is None:
            yield of.exists(built=None if collected.disks is None or collected.shared_volumes is None else False)
            continue
        if lun.csv or lun.id in used:
            yield of.word(msg("State"), "Online", disk.text("State"))
        yield of.flag(field_label("csv"), designed=kind_of(design, lun).is_csv(lun), built=shared is not None)
        if shared is not None:
            left.remove(shared)
            yield of.capacity(msg("Size"), lun.r1.size_gib * 1024, shared.size_mib("Size"))
        yield from _protection(design, lun, of, collected)
    unplanned = (volume for volume in left if not volume.is_performance_history)
    yield from (
        ElementChecker(CheckTopic.STORAGE, volume.name).exists(designed=False, built=True) for volume in unplanned
    )


def _protection(design: Design, lun: LunPair, of: ElementChecker, collected: CollectedCluster) -> Iterator[Check]:
    if (pool := pool_of(design, lun)) is not None:
        disk = _volume_named(lun.name, collected.virtual_disks) or CollectedProperties()
        yield of.value(field_label("copies"), pool.copies, disk.number("NumberOfDataCopies"))
    if kind_of(design, lun).replicates_by_nodes:
        name = lun.name if lun.consistency_group is None else design.name_of(lun.consistency_group)
        group = _volume_named(name, collected.replication)
        if group is None:
            yield of.word(msg("Replication group"), name, None if collected.replication is None else "")
        else:
            yield of.value(
                msg("Replication"), lun.mode, REPLICATION_MODES.get(group.text("ReplicationMode") or ""), name_of_choice
            )
