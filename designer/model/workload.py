"""Virtual machines and other clustered roles, their memory settings, and their resource groups."""

import re
from collections.abc import Callable, Iterable
from enum import StrEnum
from functools import lru_cache
from itertools import pairwise
from operator import attrgetter, not_
from sys import intern
from typing import Annotated, Any, Self

from pydantic import Field

from designer.base.dependency_graph import DependencyGraph
from designer.base.errors import IntegrityBroken
from designer.base.frozen import INDIVIDUAL, Frozen
from designer.base.grouping import multimap
from designer.base.ids import IdText
from designer.base.lazy import cached_property
from designer.base.texts import msg
from designer.model.addresses import AddressText
from designer.model.policy import FailoverPolicy
from designer.model.replica import MOST_HISTORY_H, MOST_INTERVAL_S
from designer.model.requirements import TIER_NAME_LENGTH
from designer.model.site import SiteRole
from designer.model.value_kind import SetValues
from designer.model.vm_devices import AdapterNumbersText, NetworksText, SharedDisksText, devices_in

VOLUME_FILL_PERCENT = 80
"""How full a new volume is."""
USUAL_DISK_GIB = 80
"""The disks of a VM whose size is not known."""


class MemoryKind(StrEnum):
    """Static memory or Dynamic Memory."""

    STATIC = "static"
    DYNAMIC = "dynamic"


class VmMemory(Frozen):
    """Memory of a VM, in MiB (docs/model/memory.md). Static memory uses only ``startup_mib``.

    ``minimum_mib`` exists from 2012 on; before that, startup memory is the minimum. ``demand_mib`` is the expected
    guest demand, ``buffer_percent`` is added to it, and ``weight`` (0–10,000) sets the priority under contention.
    """

    kind: MemoryKind = MemoryKind.STATIC
    startup_mib: int = Field(default=4096, ge=8, le=1 << 40)
    minimum_mib: int | None = Field(default=None, ge=8, le=1 << 40)
    maximum_mib: int | None = Field(default=None, ge=8, le=1 << 40)
    demand_mib: int | None = Field(default=None, ge=0, le=1 << 40)
    buffer_percent: int = Field(default=20, ge=0, le=10_000)
    weight: int = Field(default=5000, ge=0, le=100_000)

    @cached_property
    def is_dynamic(self) -> bool:
        return self.kind is MemoryKind.DYNAMIC

    @cached_property
    def largest_mib(self) -> int:
        """The most the VM can hold: maximum for Dynamic Memory (startup when unset), else the static size."""
        return (self.maximum_mib or self.startup_mib) if self.is_dynamic else self.startup_mib

    @property
    def used_mib(self) -> int:
        """What the guest uses, whether a variant gives it static or Dynamic Memory."""
        return (self.is_dynamic and self.demand_mib) or self.startup_mib

    @cached_property
    def overhead_mib(self) -> int:
        """Host memory overhead of the VM: 32 MiB + 8 MiB for each GiB after the first (S52)."""
        return 32 + 8 * max(0, -(-self.largest_mib // 1024) - 1)


class StartPriority(StrEnum):
    """Start priority of a group (2012 and newer); ``NONE`` is not started automatically."""

    NONE = "none"
    LOW = "low"
    MEDIUM = "medium"
    HIGH = "high"


class ServiceRole(StrEnum):
    """Infrastructure role of a VM; only roles that cluster startup may depend on are distinguished."""

    OTHER = "other"
    DOMAIN_CONTROLLER = "domain-controller"
    DNS = "dns"
    DOMAIN_CONTROLLER_AND_DNS = "domain-controller-and-dns"


class ServiceKind(StrEnum):
    """How the VMs of one service take over from each other (docs/services.md)."""

    CONTROLLERS = "controllers"
    SYNC_GROUP = "sync-group"
    ASYNC_GROUP = "async-group"


SERVICE_NAME_LENGTH = 80
_CONTROLLER_NAME = re.compile(r"([a-z]+[-_])?(ad)?dc[-_]?\d+(\..*)?", re.IGNORECASE)


class WorkloadKind(StrEnum):
    """What a group makes highly available (docs/model/roles.md)."""

    VIRTUAL_MACHINE = "virtual-machine"
    FILE_SERVER = "file-server"
    SQL_SERVER = "sql-server"
    GENERIC_SERVICE = "generic-service"


_ASSUMED_START_MS = {
    WorkloadKind.FILE_SERVER: 2000,
    WorkloadKind.SQL_SERVER: 30_000,
    WorkloadKind.GENERIC_SERVICE: 5000,
}


class SizeKind(StrEnum):
    """One of the three sizes of a VM that decide the capacity it needs."""

    VCPUS = "vcpus"
    MEMORY = "memory"
    DISK = "disk"


class VirtualMachine(Frozen):
    """A VM or, by ``kind``, another clustered role.

    ``node`` is its initial host; ``dirty_mib_s`` is the rate at which it dirties unique pages.

    ``hot_set_mib`` is the writable working set (None: half of the memory). ``migration_networks`` lists the live
    migration networks in order of preference; empty uses all with that role, those without a gateway first and cluster
    and CSV networks last (S14). ``service`` names a service that it provides together with other VMs.
    ``time_sensitive`` means that even a short pause is an outage, as for a member of a guest cluster (S18).

    Clients reach a role that is not a VM by ``network_name`` and ``address``, and its ``memory`` is what it takes on
    the host. ``service_name`` is its Windows service or SQL Server instance, which takes ``start_ms`` to start (None:
    the time assumed for its kind).
    """

    id: IdText
    name: str = Field(min_length=1, max_length=120)
    node: IdText
    luns: tuple[IdText, ...] = ()
    disk_gib: int | None = Field(default=None, ge=0, le=1 << 30)
    vcpus: int = Field(default=2, ge=1, le=4096)
    memory: VmMemory = VmMemory()
    dirty_mib_s: float = Field(default=10.0, ge=0, le=1_000_000)
    hot_set_mib: int | None = Field(default=None, ge=0, le=1 << 40)
    migration_networks: tuple[IdText, ...] = ()
    guest_os: str = Field(default="Windows Server 2008 R2 SP1", max_length=80)
    """Empty if unknown, as for every new VM. The default must stay: stored fingerprints of texts' bases omit it."""
    address: AddressText = ""
    priority: StartPriority = StartPriority.MEDIUM
    service: str = Field(default="", max_length=SERVICE_NAME_LENGTH)
    service_kind: ServiceKind | None = None
    service_role: ServiceRole = ServiceRole.OTHER
    time_sensitive: bool = False
    kind: Annotated[WorkloadKind, INDIVIDUAL] = WorkloadKind.VIRTUAL_MACHINE
    network_name: Annotated[str, INDIVIDUAL] = Field(default="", max_length=63)
    service_name: Annotated[str, INDIVIDUAL] = Field(default="", max_length=80)
    start_ms: int | None = Field(default=None, ge=0, le=3_600_000)
    replicated: bool = True
    """Whether it has a replica, in a design with two clusters."""
    replica_interval_s: int | None = Field(default=None, ge=1, le=MOST_INTERVAL_S)
    replica_history_h: int | None = Field(default=None, ge=0, le=MOST_HISTORY_H)
    """Its own interval and recovery history; None follows the design."""
    write_mib_s: float | None = Field(default=None, ge=0, le=1_000_000)
    peak_write_mib_s: float | None = Field(default=None, ge=0, le=1_000_000)
    """Its average and peak write throughput, as entered."""
    measured_write_mib_s: Annotated[float | None, INDIVIDUAL] = Field(default=None, ge=0, le=1_000_000)
    measured_peak_mib_s: Annotated[float | None, INDIVIDUAL] = Field(default=None, ge=0, le=1_000_000)
    """The same from an inventory. Different VMs reach these peaks at different times."""
    measured_millicores: Annotated[int | None, INDIVIDUAL] = Field(default=None, ge=0, le=4_096_000)
    """The CPU use in an inventory, in thousandths of a physical core."""
    used_disk_gib: Annotated[int | None, INDIVIDUAL] = Field(default=None, ge=0, le=1 << 30)
    """The part of its disks that holds data."""
    home_site: SiteRole | None = None
    """The site of a stretched cluster at which sizing places it; None for either."""
    tier: str = Field(default="", max_length=TIER_NAME_LENGTH)
    """The name of its tier. Without one, it has the design's targets."""
    kept_local: bool = False
    """Whether sizing has confined it to one site for its tier's or its service's sake, and may undo that."""
    is_held: Annotated[bool, INDIVIDUAL] = Field(default=False, exclude_if=not_)
    """Whether its automatic node stays as it is for now, because the architect has moved another VM."""
    generation: int | None = Field(default=None, ge=1, le=2)
    """1 boots by BIOS and 2 by UEFI; None follows the guest."""
    networks: NetworksText = ""
    """The network of each adapter. Without any, it has one adapter on the design's VM network."""
    disconnected_adapters: AdapterNumbersText = ""
    """The numbers of those ``networks`` whose adapter is not connected to the switch."""
    shared_disks: SharedDisksText = ""
    """One of the VMs that share a disk gives its size, which is part of that VM's ``disk_gib`` alone."""
    has_raw_disk: bool = False
    assumed_sizes: tuple[SizeKind, ...] = ()
    """The sizes that its inventory lacks, and that nobody has entered or confirmed since."""
    set_values: SetValues = ()
    sort_name: Annotated[str, INDIVIDUAL] = Field(default="", max_length=120)
    """Its first name, once it has another. Placement orders equal VMs by name, and a new name must move no VM."""

    def evolve(self, **changes: Any) -> Self:  # noqa: ANN401 - as in the base class
        """Return a changed copy. A size that changes is no longer assumed, unless ``assumed_sizes`` is given too."""
        changed = super().evolve(**changes)
        if not self.assumed_sizes or "assumed_sizes" in changes:
            return changed
        still_assumed = tuple(size for size in self.assumed_sizes if changed.size(size) == self.size(size))
        return changed if still_assumed == self.assumed_sizes else changed.evolve(assumed_sizes=still_assumed)

    def size(self, size: SizeKind) -> object:
        """Return the values in which a size is entered, for comparison."""
        memory = self.memory.startup_mib, self.memory.demand_mib
        return {SizeKind.VCPUS: self.vcpus, SizeKind.MEMORY: memory, SizeKind.DISK: self.disk_gib}[size]

    def renamed(self, name: str) -> VirtualMachine:
        first_name = self.sort_name or self.name
        return self.evolve(name=name, sort_name="" if name == first_name else first_name)

    @property
    def is_vm(self) -> bool:
        return self.kind is WorkloadKind.VIRTUAL_MACHINE

    @property
    def is_domain_controller(self) -> bool:
        """An inventory gives no roles, so a name such as ``PRG-DC01`` counts too."""
        is_stated = self.service_role in {ServiceRole.DOMAIN_CONTROLLER, ServiceRole.DOMAIN_CONTROLLER_AND_DNS}
        return is_stated or bool(_CONTROLLER_NAME.fullmatch(self.name))

    @property
    def is_dns_server(self) -> bool:
        return self.service_role in {ServiceRole.DNS, ServiceRole.DOMAIN_CONTROLLER_AND_DNS}

    @property
    def addresses(self) -> tuple[str, ...]:
        """The entries of ``address``; a role has an IP Address resource for each."""
        return tuple(self.address.split(", ")) if self.address else ()

    def starts_in_ms(self, vm_boot_ms: int) -> int:
        """Return the time from start to service: ``vm_boot_ms`` for a VM, the service's start time for other roles."""
        if self.is_vm:
            return vm_boot_ms
        return _ASSUMED_START_MS[self.kind] if self.start_ms is None else self.start_ms

    @cached_property
    def class_key(self) -> str:
        """Equivalence key that ignores names, LUNs, size, load and guest settings."""
        load = {"disk_gib", "vcpus", "memory", "dirty_mib_s", "hot_set_mib", "measured_millicores", "used_disk_gib"}
        load |= {"write_mib_s", "peak_write_mib_s", "measured_write_mib_s", "measured_peak_mib_s", "assumed_sizes"}
        guest = {"guest_os", "address", "service", "service_kind", "service_role", "time_sensitive", "home_site"}
        guest |= {"generation", "networks", "disconnected_adapters", "shared_disks", "has_raw_disk"}
        names = {"id", "name", "sort_name", "network_name", "service_name"}
        addresses = "" if self.is_vm else str(len(self.addresses))
        placement = {"luns", "set_values", "is_held"}
        return intern(self.model_dump_json(exclude={*placement, *names, *load, *guest}) + addresses)


def disk_sharers(vms: Iterable[VirtualMachine]) -> dict[str, list[tuple[VirtualMachine, int]]]:
    """Return the VMs of each shared disk, with the GiB that each counts for it."""
    sharing = (vm for vm in vms if vm.shared_disks and vm.is_vm)
    return multimap((name, (vm, gib or 0)) for vm in sharing for name, gib in devices_in(vm.shared_disks))


class RestartAction(StrEnum):
    """Response to a resource failure: RestartAction 0, 1 and 2 (S5).

    ``NONE`` leaves the resource failed. ``RESTART`` restarts it on the same node. ``FAIL_OVER`` restarts it and fails
    the group over once the restart threshold is reached.
    """

    NONE = "none"
    RESTART = "restart"
    FAIL_OVER = "fail-over"


Clause = tuple[IdText, ...]
"""Resources of which one must be online: an OR."""


class ResourceSettings(Frozen):
    """Health checks, dependencies and restart policy of a resource. Times in ms.

    ``depends_on`` is the dependency expression in conjunctive normal form: every clause needs one member online.
    Members are ids of additional resources in the group, or ``vm``, ``configuration``, ``disk`` and ``enabler``;
    built-in dependencies are implicit. ``possible_owners`` are the nodes that may host the resource (empty: all); the
    group can run only where all its resources can.

    ``restart_threshold`` restarts are allowed within ``restart_period_ms``, and the next failure escalates; the 2008 R2
    consoles create resources with 1, the API with 3. ``retry_period_ms`` None disables automatic retries. The
    LooksAlive and IsAlive intervals are those of the resource type.

    See docs/model/failover.md; S5.
    """

    depends_on: tuple[Clause, ...] = ()
    possible_owners: tuple[IdText, ...] = ()
    restart_action: RestartAction = RestartAction.FAIL_OVER
    restart_threshold: int = Field(default=1, ge=0, le=1000)
    restart_period_ms: int = Field(default=900_000, ge=1, le=0xFFFF_FFFF)
    restart_delay_ms: int = Field(default=500, ge=0, le=3_600_000)
    retry_period_ms: int | None = Field(default=3_600_000, ge=1, le=0xFFFF_FFFE)
    pending_timeout_ms: int = Field(default=180_000, ge=1, le=0xFFFF_FFFF)
    deadlock_timeout_ms: int = Field(default=300_000, ge=1000, le=0xFFFF_FFFF)
    looks_alive_ms: int = Field(default=5000, ge=10, le=0xFFFF_FFFE)
    is_alive_ms: int = Field(default=60_000, ge=10, le=0xFFFF_FFFE)

    @property
    def providers(self) -> frozenset[str]:
        """Every resource that ``depends_on`` names."""
        return frozenset().union(*self.depends_on)

    @cached_property
    def class_key(self) -> str:
        """Equivalence key, faster to compare than the settings."""
        return intern(self.model_dump_json())


VM_PENDING_MS = 600_000
"""Usual PendingTimeout of a VM resource (from memory, unverified); DeadlockTimeout must not be shorter (S5)."""


class FurtherKind(StrEnum):
    """Type of an additional resource in a VM's group."""

    IP_ADDRESS = "ip-address"
    NETWORK_NAME = "network-name"
    GENERIC_SERVICE = "generic-service"
    GENERIC_APPLICATION = "generic-application"
    GENERIC_SCRIPT = "generic-script"
    FILE_SHARE = "file-share"
    OTHER = "other"


class FurtherResource(Frozen):
    """An additional resource in a VM's group; ``id`` and ``name`` are each unique within the group.

    ``online_ms`` and ``offline_ms`` are the assumed times to come online and go offline.
    """

    id: IdText
    name: str = Field(min_length=1, max_length=120)
    kind: FurtherKind = FurtherKind.OTHER
    settings: ResourceSettings = ResourceSettings()
    online_ms: int = Field(default=1000, ge=0, le=86_400_000)
    offline_ms: int = Field(default=1000, ge=0, le=86_400_000)


BUILT_IN_RESOURCES: tuple[str, ...] = ("vm", "configuration", "disk", "enabler")
"""Ids of the built-in resources in dependency expressions and fault targets, dependents first."""

BUILT_IN_RESOURCE_NAMES: tuple[str, ...] = (
    "Virtual Machine",
    "Virtual Machine Configuration",
    "Physical Disk",
    "Cluster Enabler",
)
"""Cluster names of the built-in resources; reserved, so additional resources cannot use them."""

ROLE_ADDRESS, ROLE_AGENT = "address", "agent"
"""Ids of the IP Address and the SQL Server Agent that a role other than a VM has besides the built-in resources.

In such a role ``vm`` stands for the service and ``configuration`` for the Network Name.
"""


class ResourceGroup(Frozen):
    """The cluster group ("service or application", later "role") of one VM.

    It holds the built-in resources Cluster Enabler ← Physical Disk ← Virtual Machine Configuration ← Virtual Machine
    (docs/model/migration.md), each with its settings, and ``further_resources``. The design rejects circular
    dependencies and those outside the group, so they never appear as findings (rule CL09).

    ``preferred_owners`` is ordered; ``possible_owners`` is further restricted by those of the resources.
    ``failover_threshold`` None means the default, the number of nodes − 1, within ``failover_period_h`` hours (S6).
    ``auto_failback`` allows automatic failback between the hours ``failback_start_h`` and ``failback_end_h`` (None:
    immediately; equal hours: all day). ``persistent_state`` is whether the group comes online when the cluster starts.
    ``policy`` is the group's Cluster Enabler policy (None: that of the cluster).
    """

    id: IdText
    name: str = Field(min_length=1, max_length=120)
    vm: IdText
    preferred_owners: tuple[IdText, ...] = ()
    possible_owners: tuple[IdText, ...] = ()
    cluster_enabler_resource: bool = True
    disk_depends_on_enabler: bool = True
    failover_threshold: int | None = Field(default=None, ge=0, le=1000)
    failover_period_h: int = Field(default=6, ge=1, le=1193)
    auto_failback: bool = False
    anti_affinity: tuple[str, ...] = ()
    failback_start_h: int | None = Field(default=None, ge=0, le=23)
    failback_end_h: int | None = Field(default=None, ge=0, le=23)
    persistent_state: bool = True
    vm_resource: ResourceSettings = ResourceSettings(
        pending_timeout_ms=VM_PENDING_MS, deadlock_timeout_ms=VM_PENDING_MS
    )
    configuration_resource: ResourceSettings = ResourceSettings()
    disk_resource: ResourceSettings = ResourceSettings()
    enabler_resource: ResourceSettings = ResourceSettings()
    further_resources: tuple[FurtherResource, ...] = ()
    policy: FailoverPolicy | None = None
    set_values: SetValues = ()

    @property
    def settings(self) -> dict[str, ResourceSettings]:
        """Settings by resource id: built-in resources first, dependents before providers."""
        return dict(
            zip(
                (*BUILT_IN_RESOURCES, *(resource.id for resource in self.further_resources)),
                self._resources,
                strict=True,
            )
        )

    @property
    def _resources(self) -> tuple[ResourceSettings, ...]:
        own = (self.vm_resource, self.configuration_resource, self.disk_resource, self.enabler_resource)
        return (*own, *(resource.settings for resource in self.further_resources)) if self.further_resources else own

    @cached_property
    def class_key(self) -> str:
        """Equivalence key that ignores names, the VM and anti-affinity."""
        return _class_key_of(_SETTINGS(self))

    @property
    def behaviour(self) -> tuple[object, ...]:
        """Equivalence key that also ignores the group's owner lists."""
        return _BEHAVIOUR(self)

    # The design checks these three on every edit, but only for one group per equivalence class.

    @cached_property
    def holds_together(self) -> bool:
        """Always true; raises ``IntegrityBroken`` for a circular dependency or one outside the group.

        See docs/model/failover.md; S8.
        """
        if not any(settings.depends_on for settings in self._resources):
            return True
        known = {*self.settings, ROLE_ADDRESS, ROLE_AGENT}
        for name, settings in self.settings.items():
            if unknown := sorted(settings.providers - known):
                message = msg(
                    "{owner}: “{name}” depends on “{target}”, which is not a resource of the group.",
                    owner=self.id,
                    name=name,
                    target=unknown[0],
                )
                raise IntegrityBroken("dependency-outside-group", message, subjects=(self.id, unknown[0]))
        if cycle := self.dependency_graph().cycle():
            names = tuple(sorted(name for name in cycle if name in self.settings))
            message = msg("{owner}: circular dependency among {names}.", owner=self.id, names=names)
            raise IntegrityBroken("dependency-circle", message, subjects=(self.id,))
        return True

    def dependency_graph(self) -> DependencyGraph:
        """Return the entered dependencies together with the built-in ones, by resource id."""
        providers = {name: set(settings.providers) for name, settings in self.settings.items()}
        for dependent, provider in pairwise(BUILT_IN_RESOURCES):
            providers[dependent].add(provider)
        providers.setdefault(ROLE_ADDRESS, set())
        providers.setdefault(ROLE_AGENT, {"vm"})
        return DependencyGraph(providers)

    @cached_property
    def named_owners(self) -> frozenset[str]:
        """Ids of the nodes in any owner list of the group or its resources."""
        return _shared(frozenset(self.preferred_owners).union(*self._host_lists))

    @cached_property
    def lists_twice(self) -> bool:
        """Whether a list of owners has a node twice, or two resources have one id or one name."""
        lists = [self.preferred_owners, *self._host_lists]
        if self.further_resources:
            lists.append((*BUILT_IN_RESOURCES, *(resource.id for resource in self.further_resources)))
            lists.append((*BUILT_IN_RESOURCE_NAMES, *(resource.name for resource in self.further_resources)))
        return any(len(set(listed)) != len(listed) for listed in lists)

    @property
    def _host_lists(self) -> list[tuple[str, ...]]:
        """The possible owners of the group and of each resource, where any are named."""
        own = [self.possible_owners] if self.possible_owners else []
        return own + [settings.possible_owners for settings in self._resources if settings.possible_owners]

    def hosts_among(self, node_ids: Iterable[str]) -> tuple[str, ...]:
        """Filter the nodes, keeping their order, to possible owners of the group and all its resources.

        See docs/model/failover.md.
        """
        able = self.hosts
        return tuple(node_ids) if able is None else tuple(filter(able.__contains__, node_ids))

    @cached_property
    def hosts(self) -> frozenset[str] | None:
        """Ids of the possible owners of the group and all its resources; None if unrestricted."""
        named = [frozenset(hosts) for hosts in self._host_lists]
        return _shared(frozenset.intersection(*named)) if named else None

    def with_hosts(self, change: Callable[[tuple[str, ...]], tuple[str, ...]]) -> ResourceGroup:
        """Apply ``change`` to each resource's possible owners; an empty list means all nodes."""

        def changed(settings: ResourceSettings) -> ResourceSettings:
            return settings.evolve(possible_owners=change(settings.possible_owners))

        if not any(resource.possible_owners for resource in self._resources):
            return self
        return self.evolve(
            vm_resource=changed(self.vm_resource),
            configuration_resource=changed(self.configuration_resource),
            disk_resource=changed(self.disk_resource),
            enabler_resource=changed(self.enabler_resource),
            further_resources=tuple(
                resource.evolve(settings=changed(resource.settings)) for resource in self.further_resources
            ),
        )


_IDENTITY_FIELDS = ("id", "name", "vm", "anti_affinity", "set_values")
_SETTING_NAMES = tuple(
    f"{name}.class_key" if field.annotation is ResourceSettings else name
    for name, field in ResourceGroup.model_fields.items()
    if name not in _IDENTITY_FIELDS
)
_SETTINGS = attrgetter(*_SETTING_NAMES)
_BEHAVIOUR = attrgetter(*(name for name in _SETTING_NAMES if name not in {"preferred_owners", "possible_owners"}))


@lru_cache(maxsize=1024)
def _shared(node_ids: frozenset[str]) -> frozenset[str]:
    """Return the first equal set. Most groups name the same nodes, and a set of its own for each would fill memory."""
    return node_ids


@lru_cache(maxsize=1024)
def _class_key_of(settings: tuple[object, ...]) -> str:
    return intern(repr(settings))


def change_by_class(
    groups: Iterable[ResourceGroup], change: Callable[[ResourceGroup], ResourceGroup]
) -> tuple[ResourceGroup, ...]:
    """Apply ``change`` to the groups in order, calling it once per equivalence class.

    It must read and write only fields that are part of ``class_key``. Unchanged groups keep their identity.
    """
    patterns: dict[str, ResourceGroup | None] = {}

    def changed(group: ResourceGroup) -> ResourceGroup:
        if group.class_key not in patterns:
            first = change(group)
            patterns[group.class_key] = None if first is group else first
            return first
        pattern = patterns[group.class_key]
        return group if pattern is None else pattern.with_fields_of(group, _IDENTITY_FIELDS)

    return tuple(map(changed, groups))
