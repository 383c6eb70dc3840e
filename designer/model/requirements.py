"""The client's facts that belong to no element, other than the targets of the whole design."""

from enum import StrEnum
from typing import Self

from pydantic import Field

from designer.base.frozen import Frozen
from designer.base.ids import IdText
from designer.base.lazy import cached_property
from designer.model.addresses import AddressText, DomainText, addresses_in
from designer.model.backup import BackupPolicy
from designer.model.equipment import Equipment, PlannedEquipment

USUAL_GROWTH_PERCENT, USUAL_VCPUS_PER_CORE = 20, 4
USUAL_DISTANCE_KM = 20
USUAL_EVACUATION_S = 7200
USUAL_VM_TRAFFIC_MBIT = 10
MOST_GROWTH_PERCENT = 1000
MOST_TIERS, TIER_NAME_LENGTH = 12, 40
FEWEST_VCPUS_PER_CORE, MOST_VCPUS_PER_CORE = 0.5, 16
MOST_DATA_REDUCTION = 20
SMALL_CLIENT_VMS = 20
SMALL_CLIENT_MIB = 256 * 1024
"""The most VMs, and the most VM memory, of a small client. Both limits are our assumptions."""
VENDOR_SUPPORT = "vendor-support"
"""The id under which ``Requirements.confirmed`` holds that the server vendor supports S2D stretch."""
CONFIRMED_REDUCTION = "data-reduction"
"""The id under which ``Requirements.confirmed`` holds that the array vendor has confirmed the data reduction."""
RESTART_ON_SITE_ID = "restart-on-site"
AUTOMATIC_SITE_RECOVERY_ID = "automatic-site-recovery"


class FactOrigin(StrEnum):
    """Where the value of a fact comes from."""

    STATED = "stated"
    MEASURED = "measured"
    DEFAULT = "default"


class AcceptedStorage(StrEnum):
    """The kinds of storage that the client accepts."""

    ANY = "any"
    ARRAYS = "arrays"
    S2D = "s2d"


class ArrayBasis(StrEnum):
    """What arrays are sized for: their whole volumes, or the space that the VMs use."""

    PROVISIONED = "provisioned"
    USED = "used"


class StatedNetwork(Frozen):
    """The client's values for a network that only switches and arrays are on, and that is therefore no element."""

    id: IdText
    vlan: int | None = Field(default=None, ge=1, le=4094)
    subnet: str = Field(default="", max_length=80)
    gateway_address: AddressText = ""


class TierTargets(Frozen):
    """RTO and RPO, None where not set, and whether recovery must be automatic."""

    rto_s: int | None = Field(default=None, ge=0, le=31_536_000)
    rpo_s: int | None = Field(default=None, ge=0, le=31_536_000)
    is_automatic: bool = False


class Tier(Frozen):
    """A name with targets for a failed ``component`` and a lost ``site``; None follows the design's.

    With ``from_backup`` a lost site has no target. Tiers start in the order of their list, before the VMs without a
    tier unless ``after_others``. The order is stored, so that easing a target never delays anything.
    """

    name: str = Field(min_length=1, max_length=TIER_NAME_LENGTH)
    component: TierTargets | None = None
    site: TierTargets | None = None
    from_backup: bool = False
    after_others: bool = False


class Requirements(Frozen):
    """What is None is not checked.

    ``workload_growth_percent`` applies to memory, vCPUs, disks and writes. ``vcpus_per_core`` is the most that a core
    may carry after growth and the worst failure. ``distance_km`` is that between the two sites, 0 if it is not stated,
    and ``max_link_mbit`` the most bandwidth that can be had between them. ``confirmed`` holds the ids of the facts that
    were stated with a value that is also the default, and ``VENDOR_SUPPORT``. ``one_location`` says that a distance of
    0 km was stated.
    ``evacuation_s`` is the time in which one route should empty a site by live migration; None is the usual time.
    ``vm_traffic_mbit`` is what a route keeps for each VM's own traffic; None is the usual rate.
    ``data_reduction`` is the ratio by which the arrays are assumed to compress and deduplicate: 2 is 2:1.

    ``unused_equipment`` is what the client owns but no element of this variant is. ``planned_equipment`` is what owned
    elements would otherwise be; see :mod:`designer.planning.owned_equipment`.
    """

    workload_growth_percent: int | None = Field(default=None, ge=0, le=MOST_GROWTH_PERCENT)
    vcpus_per_core: float | None = Field(default=None, ge=FEWEST_VCPUS_PER_CORE, le=MOST_VCPUS_PER_CORE)
    distance_km: int = Field(default=0, ge=0, le=40_000)
    one_location: bool = False
    evacuation_s: int | None = Field(default=None, ge=60, le=31_536_000)
    vm_traffic_mbit: int | None = Field(default=None, ge=0, le=100_000)
    max_link_mbit: int | None = Field(default=None, ge=1, le=10_000_000)
    accepted_storage: AcceptedStorage = AcceptedStorage.ANY
    size_arrays_by: ArrayBasis = ArrayBasis.PROVISIONED
    data_reduction: float = Field(default=1, ge=1, le=MOST_DATA_REDUCTION)
    backup: BackupPolicy | None = None
    domain: DomainText = ""
    dns_servers: AddressText = ""
    networks: tuple[StatedNetwork, ...] = Field(default=(), max_length=100)
    confirmed: tuple[str, ...] = Field(default=(), max_length=100)
    tiers: tuple[Tier, ...] = Field(default=(), max_length=MOST_TIERS)
    unused_equipment: tuple[Equipment, ...] = Field(default=(), max_length=1000)
    planned_equipment: tuple[PlannedEquipment, ...] = Field(default=(), max_length=1000)

    @cached_property
    def tier_by_name(self) -> dict[str, Tier]:
        return {tier.name: tier for tier in self.tiers}

    @cached_property
    def tier_ranks(self) -> dict[str, int]:
        """The start order by name. The empty name stands for the VMs without a tier."""
        early, late = ([it.name for it in self.tiers if it.after_others is after] for after in (False, True))
        return {name: rank for rank, name in enumerate((*early, "", *late))}

    @property
    def has_vendor_support(self) -> bool:
        """Whether the server vendor has confirmed its support for S2D stretch."""
        return VENDOR_SUPPORT in self.confirmed

    @property
    def sizes_by_use(self) -> bool:
        """Whether arrays are sized for the space that the VMs use."""
        return self.size_arrays_by is ArrayBasis.USED

    def with_confirmation(self, fact_id: str, *, is_confirmed: bool = True) -> Self:
        """Return the requirements with this fact confirmed, or with its confirmation withdrawn."""
        others = [other for other in self.confirmed if other != fact_id]
        return self.evolve(confirmed=tuple(sorted([*others, fact_id] if is_confirmed else others)))

    def tier_named(self, typed: str) -> Tier | None:
        return next((tier for tier in self.tiers if tier.name.casefold() == typed.strip().casefold()), None)

    @property
    def dns_addresses(self) -> tuple[str, ...]:
        return tuple(map(str, addresses_in(self.dns_servers)))

    def network(self, network_id: str) -> StatedNetwork:
        return next((stated for stated in self.networks if stated.id == network_id), StatedNetwork(id=network_id))

    @property
    def planned_evacuation_s(self) -> int:
        return self.evacuation_s or USUAL_EVACUATION_S

    @property
    def planned_vm_traffic_mbit(self) -> int:
        return USUAL_VM_TRAFFIC_MBIT if self.vm_traffic_mbit is None else self.vm_traffic_mbit
