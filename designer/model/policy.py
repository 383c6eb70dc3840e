"""Cluster-wide settings: Cluster Enabler, quorum, heartbeat, migration, targets and assumed timings."""

from enum import StrEnum
from typing import Any, Self

from msgspec import Struct
from pydantic import Field

from designer.base.frozen import Frozen
from designer.base.ids import IdText
from designer.model.addresses import AddressText
from designer.model.prices import NamedCost
from designer.model.replica import ReplicaSettings
from designer.model.requirements import Requirements


class EnablerProduct(StrEnum):
    """The product that ties array roles to cluster groups."""

    SRDF_CE = "srdf-ce"
    MIRRORVIEW_CE = "mirrorview-ce"
    NONE = "none"


class FailoverPolicy(StrEnum):
    """Cluster Enabler group policy: ``auto`` allows automatic cross-site failover, ``restrict`` does not.

    See docs/model/storage.md.
    """

    AUTO = "auto"
    RESTRICT = "restrict"


class EnablerSettings(Frozen):
    """Cluster Enabler product, version and policy.

    ``takeover_link_down`` allows automatic failover while the other array is unreachable; otherwise an administrator
    decides (docs/model/failures.md; S35). ``delay_failback`` prevents immediate failback to a returning node.
    """

    product: EnablerProduct = EnablerProduct.MIRRORVIEW_CE
    version: str = Field(default="3.1", max_length=20)
    policy: FailoverPolicy = FailoverPolicy.AUTO
    takeover_link_down: bool = True
    delay_failback: bool = True


class QuorumMode(StrEnum):
    """Quorum models of Windows failover clusters (docs/model/quorum.md)."""

    NODE_MAJORITY = "node-majority"
    NODE_AND_FILE_SHARE = "node-and-file-share"
    NODE_AND_DISK = "node-and-disk"
    NODE_AND_CLOUD = "node-and-cloud"
    DISK_ONLY = "disk-only"


class QuorumSettings(Frozen):
    """How votes are counted. ``core_group_site`` owns the core cluster group and so wins a race by default."""

    mode: QuorumMode = QuorumMode.NODE_MAJORITY
    dynamic: bool = False
    preferred_site: IdText | None = None
    core_group_site: IdText | None = None
    automatic_failover_wanted: bool = True
    is_witness_unknown: bool = False
    """Whether nobody has said if the cluster has a witness. Until then it is simulated without one."""

    def evolve(self, **changes: Any) -> Self:  # noqa: ANN401 - as in the base class
        """Return a changed copy. Adding a witness changes the mode, and from then on the witness is known."""
        changed = super().evolve(**changes)
        if changed.is_witness_unknown and changed.mode is not self.mode:
            return changed.evolve(is_witness_unknown=False)
        return changed


class HeartbeatSettings(Frozen):
    """Heartbeat delay (ms) and threshold (missed heartbeats) within a subnet, across subnets and across sites (S47).

    The cross-site values apply to site-aware clusters, 2016 and later.
    """

    same_subnet_delay_ms: int = Field(default=1000, ge=1, le=60_000)
    same_subnet_threshold: int = Field(default=5, ge=1, le=1000)
    cross_subnet_delay_ms: int = Field(default=1000, ge=1, le=60_000)
    cross_subnet_threshold: int = Field(default=5, ge=1, le=1000)
    cross_site_delay_ms: int = Field(default=1000, ge=1, le=60_000)
    cross_site_threshold: int = Field(default=20, ge=1, le=1000)


class Isolation(StrEnum):
    """When an isolated node keeps its VMs for a while: ResiliencyLevel 2 and 1 of the cluster (S7).

    ``ALWAYS`` is the default. ``KNOWN_REASON`` needs a notification, which an unreachable node cannot send.
    """

    ALWAYS = "always"
    KNOWN_REASON = "known-reason"


class ResiliencySettings(Frozen):
    """VM resiliency in 2016 and later: transient failures do not cause failover.

    The cluster waits ``period_s`` (ResiliencyDefaultPeriod; 0: not at all) for an unresponsive node, failed or
    isolated, before it fails over that node's VMs. A node that drops out ``quarantine_threshold`` times within an hour
    is quarantined for ``quarantine_s``. A VM whose CSV stops responding is paused for up to ``storage_timeout_s``
    (AutomaticCriticalErrorActionTimeout; 0: it fails when its I/O times out).

    See docs/model/failover.md, docs/model/timings.md; S7.
    """

    isolation: Isolation = Isolation.ALWAYS
    period_s: int = Field(default=240, ge=0, le=0xFFFF_FFFF)
    quarantine_threshold: int = Field(default=3, ge=1, le=1000)
    quarantine_s: int = Field(default=7200, ge=0, le=0xFFFF_FFFF)
    storage_timeout_s: int = Field(default=1800, ge=0, le=86_400)


class PrecopyLaw(StrEnum):
    """Pre-copy model that predicts how many dirty pages are resent."""

    SATURATING = "saturating"
    LINEAR = "linear"


class MigrationTransport(StrEnum):
    """Hyper-V's live migration performance options (VirtualMachineMigrationPerformanceOption, 2012 R2 and later)."""

    TCP = "tcp"
    COMPRESSION = "compression"
    SMB = "smb"


class MigrationSettings(Frozen):
    """Live migration settings: usable bandwidth, pre-copy limits and the pre-copy model.

    ``efficiency_percent`` is goodput over link speed (94 on 1 GbE, measured). ``rounds`` None uses the Windows
    version's limit. Pre-copy ends when the remaining pages can be sent within ``downtime_target_ms``.
    ``tcp_tolerance_ms`` is the pause that guest TCP sessions survive (S18). ``parallel`` is the number of simultaneous
    migrations (2012 and later; None uses the version's limit, S13); up to 2008 R2 it is one (S11).

    ``tcp_window_kib`` limits a TCP stream to one window per round trip; None sets no limit. The default corresponds to
    129 Mbit/s at 180 ms (measured). ``transport`` None uses the version's default. ``compression_saving_percent`` and
    ``smb_saving_percent`` are the assumed share of the copy time that those transports save over plain TCP.
    """

    efficiency_percent: int = Field(default=94, ge=1, le=100)
    rounds: int | None = Field(default=None, ge=1, le=10_000)
    law: PrecopyLaw = PrecopyLaw.SATURATING
    downtime_target_ms: int = Field(default=30, ge=0, le=600_000)
    tcp_tolerance_ms: int = Field(default=20_000, ge=1, le=3_600_000)
    parallel: int | None = Field(default=None, ge=1, le=1000)
    tcp_window_kib: int | None = Field(default=2834, ge=1, le=1 << 30)
    transport: MigrationTransport | None = None
    compression_saving_percent: int = Field(default=35, ge=0, le=90)
    smb_saving_percent: int = Field(default=0, ge=0, le=90)


class Timings(Frozen):
    """Durations used by the simulation, in ms (docs/model/timings.md). All are assumptions.

    ``io_pause_ms`` is how long I/O stops while active-active arrays arbitrate; None uses the product's figure.
    """

    pre_check_ms: int = Field(default=500, ge=0, le=3_600_000)
    setup_ms: int = Field(default=1500, ge=0, le=3_600_000)
    final_state_ms: int = Field(default=300, ge=0, le=3_600_000)
    disk_off_ms: int = Field(default=1000, ge=0, le=3_600_000)
    role_change_ms: int = Field(default=5000, ge=0, le=3_600_000)
    role_change_per_device_ms: int = Field(default=200, ge=0, le=3_600_000)
    disk_on_ms: int = Field(default=2000, ge=0, le=3_600_000)
    lateral_disk_ms: int = Field(default=500, ge=0, le=3_600_000)
    resume_ms: int = Field(default=500, ge=0, le=3_600_000)
    clean_up_ms: int = Field(default=1000, ge=0, le=3_600_000)
    regroup_ms: int = Field(default=2000, ge=0, le=3_600_000)
    arbitration_ms: int = Field(default=2000, ge=0, le=3_600_000)
    disk_io_timeout_ms: int = Field(default=60_000, ge=0, le=3_600_000)
    local_restart_ms: int = Field(default=30_000, ge=0, le=3_600_000)
    lateral_try_ms: int = Field(default=30_000, ge=0, le=3_600_000)
    takeover_link_up_ms: int = Field(default=10_000, ge=0, le=3_600_000)
    takeover_link_down_ms: int = Field(default=20_000, ge=0, le=3_600_000)
    disk_online_ms: int = Field(default=5000, ge=0, le=3_600_000)
    config_online_ms: int = Field(default=1000, ge=0, le=3_600_000)
    vm_boot_ms: int = Field(default=60_000, ge=0, le=3_600_000)
    parallel_starts: int = Field(default=8, ge=1, le=1000)
    storage_per_group_ms: int = Field(default=1000, ge=0, le=3_600_000)
    manual_decision_ms: int = Field(default=1_800_000, ge=0, le=86_400_000)
    manual_storage_ms: int = Field(default=1_800_000, ge=0, le=86_400_000)
    save_rate_mib_s: int = Field(default=100, ge=1, le=100_000)
    io_pause_ms: int | None = Field(default=None, ge=0, le=3_600_000)

    def role_change_of_ms(self, devices: int) -> int:
        """Return the duration of a planned R1/R2 swap of ``devices`` devices."""
        return self.role_change_ms + max(devices - 1, 0) * self.role_change_per_device_ms

    def longest_enabler_ms(self, devices: int) -> int:
        """Return the longest expected Cluster Enabler operation on ``devices`` devices: swap or failover."""
        return max(self.role_change_of_ms(devices), self.takeover_link_up_ms, self.takeover_link_down_ms)


class WithoutMediator(StrEnum):
    """What active-active arrays do when they lose each other and already have no mediator."""

    PREFERRED_CONTINUES = "preferred-continues"
    BOTH_STOP = "both-stop"


class GenericArrays(Frozen):
    """What the architect states about active-active arrays that the catalogue lacks; the rest is assumed.

    Their I/O pause is ``Timings.io_pause_ms``. ``max_rtt_us`` also replaces the assumed limit of any other product.
    """

    product_name: str = Field(default="", max_length=60)
    max_rtt_us: int | None = Field(default=None, ge=1, le=1_000_000)
    without_mediator: WithoutMediator | None = None
    is_unknown: bool = False
    """Whether the arrays are only placeholders for existing storage that nobody has named yet."""


class FailureCase(StrEnum):
    """The two cases for which recovery targets are stated.

    A ``COMPONENT`` is a node, switch, route, path, drive, witness or mediator. ``SITE`` is a site or its storage.
    """

    COMPONENT = "component"
    SITE = "site"


class RecoveryTargets(Struct, frozen=True):
    """The targets of one case: RTO and RPO, None where not set, and whether recovery must be automatic."""

    rto_s: int | None
    rpo_s: int | None
    is_automatic: bool


def allows_manual_recovery(rto_s: int | None) -> bool:
    """Whether a client who states this RTO is taken to accept an administrator's work: from one hour on."""
    return rto_s is not None and rto_s >= 3600


class Targets(Frozen):
    """Service targets of the design; None where no target is set.

    ``data_loss_s`` is the RPO (0: no data loss) and ``recovery_s`` the RTO of a VM after any single failure, unless
    ``site_targets_differ``: then a lost site has those that start with ``site_``. ``automatic_recovery`` is for a
    failed component; ``QuorumSettings.automatic_failover_wanted`` is the same for a lost site.
    Without ``covers_site_loss``, a lost site has no target at all.
    ``restart_on_site`` means that a failed node's VMs must restart at their own site;
    ``Design.requires_restart_on_site`` says whether that is in force.
    ``blackout_ms`` is the longest pause of a planned migration, and ``write_ms`` the highest acceptable write latency.
    ``headroom_percent`` is the share of the surviving nodes' memory that must stay free after the worst failure.
    ``availability_percent`` is the least share of the year that the average VM must run.
    """

    data_loss_s: int | None = Field(default=None, ge=0, le=31_536_000)
    recovery_s: int | None = Field(default=None, ge=0, le=31_536_000)
    blackout_ms: int | None = Field(default=None, ge=0, le=86_400_000)
    write_ms: float | None = Field(default=None, ge=0, le=60_000)
    headroom_percent: int | None = Field(default=10, ge=0, le=90)
    availability_percent: float | None = Field(default=None, ge=0, le=100)
    automatic_recovery: bool = True
    restart_on_site: bool = True
    covers_site_loss: bool = True
    site_targets_differ: bool = False
    site_data_loss_s: int | None = Field(default=None, ge=0, le=31_536_000)
    site_recovery_s: int | None = Field(default=None, ge=0, le=31_536_000)


class AccessPoint(Frozen):
    """Client access point: HostRecordTTL and whether all addresses are registered in DNS.

    ``clients_try_all_addresses`` means that clients support MultiSubnetFailover or similar (S50). ``address`` holds the
    cluster's IP addresses, one per subnet.
    """

    address: AddressText = ""
    host_record_ttl_s: int = Field(default=1200, ge=0, le=604_800)
    register_all_addresses: bool = False
    clients_try_all_addresses: bool = False


class Validation(StrEnum):
    """Status of cluster validation; ``planned`` until the cluster is built."""

    PLANNED = "planned"
    PASSED = "passed"
    PASSED_WITHOUT_STORAGE = "passed-without-storage"
    FAILED = "failed"
    OMITTED = "omitted"


class Costs(Frozen):
    """A variant's own cost settings. The project's currency and period come before its ``currency`` and ``years``.

    ``years`` is the period over which recurring costs are counted. ``named_costs`` count in this variant only.
    """

    currency: str = Field(default="", max_length=12)
    years: int = Field(default=5, ge=1, le=50)
    named_costs: tuple[NamedCost, ...] = ()


_DEFAULT_TARGET_IDS = frozenset(
    {"automatic-recovery", "automatic-site-recovery", "restart-on-site", "site-loss", "headroom", "vcpu-ratio"}
)
"""The ids under which ``Requirements.confirmed`` holds the targets of a new project."""


class ClusterSettings(Frozen):
    """Cluster-wide settings.

    ``metro_witness`` assumes a mediator outside all sites for a design that has none. ``name_services_outside`` means
    that a domain controller and a DNS server run outside the cluster, which allows a cold start. With ``replica`` each
    site is a cluster of its own, and both have these settings.
    """

    name: str = Field(default="HVCLUSTER", min_length=1, max_length=80)
    enabler: EnablerSettings = EnablerSettings()
    quorum: QuorumSettings = QuorumSettings()
    heartbeat: HeartbeatSettings = HeartbeatSettings()
    resiliency: ResiliencySettings = ResiliencySettings()
    migration: MigrationSettings = MigrationSettings()
    timings: Timings = Timings()
    auto_start: bool = True
    targets: Targets = Targets()
    access_point: AccessPoint = AccessPoint()
    validation: Validation = Validation.PLANNED
    metro_witness: bool = False
    generic_arrays: GenericArrays = GenericArrays()
    is_replication_mode_unknown: bool = False
    """Whether nobody has said which volumes replicate synchronously. Until then all are simulated as synchronous."""
    are_links_unknown: bool = False
    """Whether an import has had to assume the links between the sites. A value of theirs is known once it is typed."""
    name_services_outside: bool = False
    costs: Costs = Costs()
    replica: ReplicaSettings | None = None
    change_percent: float | None = Field(default=None, gt=0, le=1000)
    """The share of the VMs' disks that is written in a day, as entered."""
    host_peak_mib_s: float | None = Field(default=None, gt=0, le=1_000_000)
    """The sum of the peak disk throughputs of the hosts on which the VMs were measured."""
    requirements: Requirements = Requirements()
    spreads_vms: bool = False
    """Whether VMs run at both sites where they can."""
    is_spread_unstated: bool = False
    """True of a drawn design until the architect sets ``spreads_vms``. Its VMs stay, but a proposal spreads them."""
    automatic_csvs: bool = False
    """Whether the number of CSVs follows the data."""
    same_servers: bool = False
    """For sizing: whether all automatic servers get one size, even where one site would do with smaller ones."""
    entered_settings: tuple[str, ...] = Field(default=(), max_length=20)
    """The paths of the settings that were typed or collected, among those for which the program has advice."""

    @property
    def has_default_targets(self) -> bool:
        return self.targets == Targets() and self.quorum.automatic_failover_wanted

    @property
    def has_only_assumed_targets(self) -> bool:
        """Whether the targets are the defaults, and the client has confirmed none of them."""
        return self.has_default_targets and _DEFAULT_TARGET_IDS.isdisjoint(self.requirements.confirmed)

    @property
    def targeted_cases(self) -> tuple[FailureCase, ...]:
        return tuple(FailureCase) if self.targets.covers_site_loss else (FailureCase.COMPONENT,)

    def recovery_targets(self, case: FailureCase) -> RecoveryTargets:
        targets = self.targets
        if case is FailureCase.COMPONENT:
            return RecoveryTargets(targets.recovery_s, targets.data_loss_s, targets.automatic_recovery)
        if not targets.covers_site_loss:
            return RecoveryTargets(None, None, is_automatic=False)
        if targets.site_targets_differ:
            rto_s, rpo_s = targets.site_recovery_s, targets.site_data_loss_s
        else:
            rto_s, rpo_s = targets.recovery_s, targets.data_loss_s
        return RecoveryTargets(rto_s, rpo_s, self.quorum.automatic_failover_wanted)

    def with_recovery_targets(self, component: RecoveryTargets, site: RecoveryTargets) -> Self:
        differ = (site.rto_s, site.rpo_s) != (component.rto_s, component.rpo_s)
        targets = self.targets.evolve(
            recovery_s=component.rto_s,
            data_loss_s=component.rpo_s,
            automatic_recovery=component.is_automatic,
            site_targets_differ=differ,
            site_recovery_s=site.rto_s if differ else None,
            site_data_loss_s=site.rpo_s if differ else None,
        )
        return self.evolve(targets=targets, quorum=self.quorum.evolve(automatic_failover_wanted=site.is_automatic))
