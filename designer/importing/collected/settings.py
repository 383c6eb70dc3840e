"""Give a design the collected settings and health of the cluster, its witness and its nodes."""

from collections import Counter

from designer.importing.collected.matching import MatchedCluster
from designer.importing.collector_file import ISOLATION, TRANSPORTS, CollectedProperties
from designer.importing.names import short_name
from designer.model.addresses import extract_addresses
from designer.model.design import Design
from designer.model.entered_settings import DNS_TTL, RESILIENCY_PERIOD, with_collected_period, with_entered
from designer.model.node import Edition, HostSize, Node, NodeCondition, edition_in
from designer.model.policy import MigrationSettings, QuorumMode
from designer.model.readings import with_readings
from designer.model.replica import ReplicaAuthentication, ReplicaSettings
from designer.model.set_values import as_set
from designer.model.value_kind import ValueKind
from designer.model.witness import Witness, WitnessKind

_CONDITIONS = {"Up": NodeCondition.UP, "Paused": NodeCondition.PAUSED}
_EDITIONS = {"datacenter": Edition.DATACENTER, "standard": Edition.STANDARD, "hyper-v server": Edition.HYPERV}
_MAX_DETAIL = 80


def with_collected_settings(design: Design, matched: MatchedCluster) -> Design:
    """Return the design with every setting that the file has. The others stay as they are."""
    collected, cluster = matched.collected, design.cluster
    seen, access_point = collected.cluster, collected.access_point
    quorum = with_readings(cluster.quorum, dynamic=seen.flag("DynamicQuorum"))
    if collected.quorum_mode is QuorumMode.DISK_ONLY and quorum.mode is QuorumMode.NODE_AND_DISK:
        quorum = quorum.evolve(mode=QuorumMode.DISK_ONLY)
    core = next((group for group in collected.groups or () if group.text("GroupType") == "Cluster"), None)
    if core is not None and design.is_stretched and (owner_id := matched.node_id(core.text("OwnerNode"))):
        quorum = quorum.evolve(core_group_site=design.node(owner_id).site)
    addresses = "" if matched.hides_names else extract_addresses(" ".join(access_point.names("Addresses") or ()))
    cluster = cluster.evolve(
        quorum=quorum,
        heartbeat=with_readings(
            cluster.heartbeat,
            same_subnet_delay_ms=seen.number("SameSubnetDelay"),
            same_subnet_threshold=seen.number("SameSubnetThreshold"),
            cross_subnet_delay_ms=seen.number("CrossSubnetDelay"),
            cross_subnet_threshold=seen.number("CrossSubnetThreshold"),
            cross_site_delay_ms=seen.number("CrossSiteDelay"),
            cross_site_threshold=seen.number("CrossSiteThreshold"),
        ),
        resiliency=with_readings(
            cluster.resiliency,
            isolation=ISOLATION.get(seen.text("ResiliencyLevel") or ""),
            period_s=seen.number("ResiliencyDefaultPeriod"),
            quarantine_threshold=seen.number("QuarantineThreshold"),
            quarantine_s=seen.number("QuarantineDuration"),
        ),
        access_point=with_readings(
            cluster.access_point,
            address=addresses,
            host_record_ttl_s=access_point.number("HostRecordTTL"),
            register_all_addresses=access_point.flag("RegisterAllProvidersIP"),
        ),
        migration=_migration(cluster.migration, matched),
        replica=cluster.replica and _replica(cluster.replica, matched),
    )
    design = design.evolve(
        cluster=cluster,
        witness=design.witness and _witness(design, design.witness, matched),
        nodes=tuple(_node(node, matched) for node in design.nodes),
    )
    if seen.number("ResiliencyDefaultPeriod") == cluster.resiliency.period_s:
        design = with_collected_period(design)
    return with_entered(design, RESILIENCY_PERIOD, DNS_TTL)


def _migration(settings: MigrationSettings, matched: MatchedCluster) -> MigrationSettings:
    """Each host has these settings, and the design takes the first host's. A limit of the cluster overrides them."""
    host = next(
        (host for host in matched.collected.hosts or () if host.number("MemoryCapacity")), CollectedProperties()
    )
    cluster_limit = matched.collected.cluster.positive("MaximumParallelMigrations")
    return with_readings(
        settings,
        parallel=cluster_limit or host.number("MaximumVirtualMachineMigrations"),
        transport=TRANSPORTS.get(host.text("VirtualMachineMigrationPerformanceOption") or ""),
    )


def _replica(settings: ReplicaSettings, matched: MatchedCluster) -> ReplicaSettings:
    """The schedule that most VMs have becomes that of the design."""
    collected = matched.collected
    if collected.drawn_standby is None:
        return settings
    sources = [vm for vm in matched.vms.values() if collected.replicates_to_standby(vm)]

    def most_common(name: str) -> int | None:
        return next((value for value, _ in Counter(vm.number(name) for vm in sources).most_common(1)), None)

    has_certificates = any(vm.text("ReplicaAuthentication") == "Certificate" for vm in sources)
    settings = with_readings(
        settings,
        interval_s=most_common("ReplicaFrequencySec"),
        history_h=most_common("ReplicaRecoveryHistory"),
        authentication=ReplicaAuthentication.CERTIFICATE if has_certificates else ReplicaAuthentication.KERBEROS,
        standby_name=matched.name(collected.drawn_standby.name, settings.standby_name, _MAX_DETAIL),
    )
    return as_set(settings, ValueKind.INTERVAL)


def _witness(design: Design, witness: Witness, matched: MatchedCluster) -> Witness:
    """A share is named by its path, and a disk as in the cluster."""
    quorum = matched.collected.quorum
    location = quorum.text("WitnessLocation")
    if witness.kind is WitnessKind.CLOUD and location:
        location = f"{witness.name} ({location})"
    is_failed = quorum.text("WitnessState") in {"Failed", "Offline"}
    witness = witness.evolve(name=matched.name(location, witness.name), is_failed=is_failed)
    if witness.array is not None and (owner_id := matched.node_id(quorum.text("WitnessOwner"))):
        arrays = design.arrays_in(design.node(owner_id).site)
        witness = witness.evolve(array=arrays[0].id if arrays else witness.array)
    return witness


def _node(node: Node, matched: MatchedCluster) -> Node:
    part, computer = matched.host_of(node.id)
    host = next((host for host in part.hosts or () if short_name(host.name) == computer), CollectedProperties())
    state = next((member.text("State") for member in part.nodes or () if short_name(member.name) == computer), None)
    caption = (host.text("OperatingSystem") or "").casefold()
    edition = next((edition for word, edition in _EDITIONS.items() if word in caption), node.edition)
    switch_name = next(iter(host.names("Switches") or ()), None)
    node = node.evolve(
        condition=_CONDITIONS.get(state, NodeCondition.DOWN) if state else NodeCondition.UP,
        edition=edition_in(node.os, edition),
        virtual_switch=matched.name(switch_name, node.virtual_switch, _MAX_DETAIL),
    )

    # Windows sets compatibility mode for each VM, and a design for each node. It holds only if every VM has it.
    flags = {vm.flag("CompatibilityForMigrationEnabled") for vm in matched.vms.values()} - {None}
    if flags:
        node = as_set(node.evolve(processor_compatibility=flags == {True}), ValueKind.COMPATIBILITY)

    drives = [drive for drive in part.drives or () if drive.computer == computer]
    if drives and node.drives:
        drive_gib = round(sum(drive.size_mib("Size") or 0 for drive in drives) / len(drives) / 1024)
        known = with_readings(node, drives=len(drives), drive_gib=drive_gib)
        node = known.evolve(assumed_sizes=tuple(size for size in node.assumed_sizes if size is not HostSize.DRIVES))
    return node
