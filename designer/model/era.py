"""Windows Server versions with their limits and features; rules read them here instead of using literals."""

from copy import replace
from enum import StrEnum

from msgspec import Struct


class Era(StrEnum):
    """The Windows Server version a cluster runs on, oldest first."""

    W2008R2 = "2008r2"
    W2008R2SP1 = "2008r2sp1"
    W2012 = "2012"
    W2012R2 = "2012r2"
    W2016 = "2016"
    W2019 = "2019"
    W2022 = "2022"
    W2025 = "2025"


class EraFacts(Struct, frozen=True):
    """Limits and features of one Windows version. Memory in MiB, counts per cluster or host as named.

    Sources: S55 for the limits, S42 for quorum, S47 and S74 for heartbeats, S7 for VM resiliency, S56 for Storage
    Replica, S66 for encrypted migrations, S69 for Cluster Shared Volume traffic, S51/S53 for Dynamic Memory. Copy
    passes are from S10 and partly from memory, unverified. See the rule texts. ``support_ended`` is the year in which
    extended support ends, from Microsoft's product lifecycle.

    ``vm_versions`` are the servers' VM configuration versions that a host accepts; the last is its own (S420). That
    table begins with 5.0, so 4 stands for anything older, which 2012 R2 is assumed to accept.
    """

    label: str
    max_nodes: int
    max_vms_per_cluster: int
    max_vms_per_host: int
    max_logical_processors: int
    max_host_memory_mib: int
    max_vcpus_per_vm: int
    max_vm_memory_mib: int
    dynamic_memory: bool
    minimum_memory: bool
    dynamic_quorum: bool
    dynamic_witness: bool
    preferred_site: bool
    cloud_witness: bool
    vm_resiliency: bool
    storage_replica: bool
    encrypts_migration: bool
    standard_edition_clusters: bool
    start_priorities: bool
    routes_shared_volumes: bool
    copy_rounds: int
    parallel_migrations: int
    heartbeat_same_threshold: int
    heartbeat_cross_threshold: int
    heartbeat_site_threshold: int
    migration_transports: bool = False
    cluster_limits_migrations: bool = False
    support_ended: int | None = None
    vm_versions: tuple[int, ...] = (4,)
    drain_sets_maintenance_mode: bool = False
    fails_back_live: bool = False
    drains_on_shutdown: bool = False


_TIB = 1024 * 1024
_R2 = EraFacts(
    label="Windows Server 2008 R2",
    max_nodes=16,
    max_vms_per_cluster=1000,
    max_vms_per_host=384,
    max_logical_processors=64,
    max_host_memory_mib=_TIB,
    max_vcpus_per_vm=4,
    max_vm_memory_mib=64 * 1024,
    dynamic_memory=False,
    minimum_memory=False,
    dynamic_quorum=False,
    dynamic_witness=False,
    preferred_site=False,
    cloud_witness=False,
    vm_resiliency=False,
    storage_replica=False,
    encrypts_migration=False,
    standard_edition_clusters=False,
    start_priorities=False,
    routes_shared_volumes=False,
    copy_rounds=10,
    parallel_migrations=1,
    heartbeat_same_threshold=5,
    heartbeat_cross_threshold=5,
    heartbeat_site_threshold=20,
    support_ended=2020,
)


def _later(label: str, base: EraFacts, **changes: int | bool | tuple[int, ...] | None) -> EraFacts:
    """Return ``base`` with another label and the named facts changed."""
    return replace(base, label=label, **changes)  # type: ignore[arg-type]  # replace checks the names


_R2SP1 = _later("Windows Server 2008 R2 SP1", _R2, dynamic_memory=True)
_W2012 = _later(
    "Windows Server 2012",
    _R2SP1,
    max_nodes=64,
    max_vms_per_cluster=8000,
    max_vms_per_host=1024,
    max_logical_processors=320,
    max_host_memory_mib=4 * _TIB,
    max_vcpus_per_vm=64,
    max_vm_memory_mib=_TIB,
    minimum_memory=True,
    dynamic_quorum=True,
    standard_edition_clusters=True,
    start_priorities=True,
    routes_shared_volumes=True,
    parallel_migrations=2,
    # The moves that the cluster starts itself are live migrations (S523).
    fails_back_live=True,
    support_ended=2023,
)
_W2012R2 = _later(
    "Windows Server 2012 R2",
    _W2012,
    dynamic_witness=True,
    drains_on_shutdown=True,
    copy_rounds=5,
    migration_transports=True,
    vm_versions=(4, 5),
    # Defaults when the Hyper-V role is installed (S47).
    heartbeat_same_threshold=10,
    heartbeat_cross_threshold=20,
)
_W2016 = _later(
    "Windows Server 2016",
    _W2012R2,
    max_logical_processors=512,
    max_host_memory_mib=24 * _TIB,
    max_vcpus_per_vm=240,
    max_vm_memory_mib=12 * _TIB,
    preferred_site=True,
    cloud_witness=True,
    vm_resiliency=True,
    storage_replica=True,
    encrypts_migration=True,
    support_ended=2027,
    vm_versions=(5, 8),
)
_W2019 = _later("Windows Server 2019", _W2016, heartbeat_same_threshold=20, support_ended=2029, vm_versions=(5, 8, 9))
_W2022 = _later(
    "Windows Server 2022",
    _W2019,
    max_logical_processors=1024,
    max_host_memory_mib=256 * _TIB,
    max_vcpus_per_vm=1024,
    max_vm_memory_mib=240 * _TIB,
    support_ended=None,
    vm_versions=(8, 9, 10),
    # Since the September 2022 update the cluster's MaximumParallelMigrations overrides the hosts' setting (S71).
    cluster_limits_migrations=True,
    parallel_migrations=1,
    # A drain also puts the node's pool drives into storage maintenance mode (S151).
    drain_sets_maintenance_mode=True,
)

ERA_FACTS: dict[Era, EraFacts] = {
    Era.W2008R2: _R2,
    Era.W2008R2SP1: _R2SP1,
    Era.W2012: _W2012,
    Era.W2012R2: _W2012R2,
    Era.W2016: _W2016,
    Era.W2019: _W2019,
    Era.W2022: _W2022,
    Era.W2025: _later(
        "Windows Server 2025", _W2022, max_logical_processors=2048, max_vcpus_per_vm=2048, vm_versions=(8, 9, 10, 12)
    ),
}


def facts(era: Era) -> EraFacts:
    return ERA_FACTS[era]


def rolling_upgrades(old: Era, new: Era) -> tuple[Era, ...]:
    """Return the versions that a cluster passes on its way to ``new``, one in each cluster OS rolling upgrade (S422).

    There is no such way from a version before 2012 R2, and none back.
    """
    eras = tuple(Era)
    if eras.index(old) < eras.index(Era.W2012R2):
        return ()
    return eras[eras.index(old) + 1 : eras.index(new) + 1]
