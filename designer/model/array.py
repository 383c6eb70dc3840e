"""Storage arrays, LUNs and the pairs that replicate them."""

from enum import StrEnum
from sys import intern
from typing import Annotated, Any, Self

from pydantic import Field

from designer.base.frozen import INDIVIDUAL, Frozen
from designer.base.ids import IdText
from designer.base.lazy import cached_property
from designer.model.addresses import AddressText, Wwpns
from designer.model.value_kind import SetValues


class ArrayFamily(StrEnum):
    """Families that differ in how they replicate (docs/model/storage.md)."""

    CLARIION = "clariion"
    VNX = "vnx"
    DMX = "symmetrix-dmx"
    VMAX = "vmax"
    POWERMAX = "powermax"
    POWERSTORE = "powerstore"
    FLASHARRAY = "flasharray"
    ALLETRA = "alletra"
    ONTAP = "ontap"
    OTHER = "other"


MIRRORVIEW_FAMILIES = frozenset({ArrayFamily.CLARIION, ArrayFamily.VNX})
SRDF_FAMILIES = frozenset({ArrayFamily.DMX, ArrayFamily.VMAX, ArrayFamily.POWERMAX})
FAMILY_NAMES = {
    ArrayFamily.CLARIION: "CLARiiON",
    ArrayFamily.VNX: "VNX",
    ArrayFamily.DMX: "Symmetrix DMX",
    ArrayFamily.VMAX: "VMAX",
    ArrayFamily.POWERMAX: "PowerMax",
}
"""The families whose model numbers say nothing without the family's name."""


class ReplicationLicence(StrEnum):
    """Replication features an array is licensed for."""

    MIRRORVIEW_S = "mirrorview-s"
    MIRRORVIEW_A = "mirrorview-a"
    SRDF_S = "srdf-s"
    SRDF_A = "srdf-a"
    SRDF_METRO = "srdf-metro"


class DriveKind(StrEnum):
    """The drives that hold an array's data."""

    FLASH = "flash"
    HYBRID = "hybrid"
    HARD_DISKS = "hard-disks"


class Array(Frozen):
    """A storage array. MirrorView/S needs ``write_intent_log``.

    ``address`` is that of its management interface. See docs/model/storage.md.
    """

    id: IdText
    name: str = Field(min_length=1, max_length=120)
    site: IdText
    family: ArrayFamily = ArrayFamily.CLARIION
    model: str = Field(default="CX4-240", max_length=80)
    usable_gib: int | None = Field(default=None, ge=0, le=1 << 40)
    drive_kind: DriveKind | None = None
    storage_processors: int = Field(default=2, ge=1, le=64)
    host_ports: int = Field(default=4, ge=1, le=64)
    wwpns: Wwpns = ()
    address: AddressText = ""
    licences: tuple[ReplicationLicence, ...] = ()
    write_intent_log: bool = True
    preset: str = Field(default="", max_length=80)
    owned: Annotated[bool, INDIVIDUAL] = False
    planned_gib: Annotated[int, INDIVIDUAL] = Field(default=0, ge=0, le=1 << 50)
    """The capacity that sizing plans for. It counts while no ``usable_gib`` is entered."""
    set_values: SetValues = ()

    @property
    def known_drive_kind(self) -> DriveKind | None:
        """The kind that was entered, or else flash for an array to buy. That of an owned array is not assumed."""
        return self.drive_kind or (None if self.owned else DriveKind.FLASH)

    @property
    def has_unknown_capacity(self) -> bool:
        """Whether the client owns it, and nobody has entered its capacity."""
        return self.owned and self.usable_gib is None


class ReplicationMode(StrEnum):
    """Synchronous or asynchronous replication."""

    SYNC = "sync"
    ASYNC = "async"


class ReplicationTechnology(StrEnum):
    """Replication technology: array-based (MirrorView or SRDF, by array family) or a separate product."""

    ARRAY = "array"
    SRDF_METRO = "srdf-metro"
    VPLEX_METRO = "vplex-metro"
    RECOVERPOINT = "recoverpoint"
    STORAGE_REPLICA = "storage-replica"
    ACTIVECLUSTER = "activecluster"
    PEER_PERSISTENCE = "peer-persistence"
    SNAPMIRROR_ACTIVE_SYNC = "snapmirror-active-sync"
    POWERSTORE_METRO = "powerstore-metro"
    ACTIVE_ACTIVE = "active-active"
    S2D_CAMPUS = "s2d-campus"
    S2D_STRETCH = "s2d-stretch"


class PairState(StrEnum):
    """SRDF pair states; MirrorView states are mapped to them (docs/model/storage.md)."""

    SYNCHRONIZED = "Synchronized"
    SYNC_IN_PROGRESS = "SyncInProg"
    CONSISTENT = "Consistent"
    SUSPENDED = "Suspended"
    PARTITIONED = "Partitioned"
    SPLIT = "Split"
    FAILED_OVER = "Failed Over"
    R1_UPDATING = "R1 UpdInProg"
    R1_UPDATED = "R1 Updated"
    MIXED = "Mixed"
    INVALID = "Invalid"


class DiskType(StrEnum):
    """Windows disk type; the cluster and Cluster Enabler support only basic disks (ST09)."""

    BASIC = "basic"
    DYNAMIC = "dynamic"


class LunCopy(Frozen):
    """One side of a pair: its array (or the storage pool), size and device name."""

    array: IdText
    size_gib: int = Field(default=100, ge=1, le=1 << 30)
    device: str = Field(default="", max_length=80)


class LunPair(Frozen):
    """A LUN and its replica; unreplicated if ``r2`` is None.

    ``r1`` was the source when the pair was created. ``writable`` is the array that hosts write to at the start of a run
    (None: R1), and ``state`` the pair state then. ``stale_s`` is how long the copies have been out of sync by then, if
    the state implies it; 0 means a full copy for a synchronising pair.

    ``write_mib_s`` and ``peak_write_mib_s`` are the average and peak write throughput in MiB/s; None if not entered.
    ``cycle_s`` is the cycle time of an asynchronous pair, whose replica lags by at most two cycles
    (docs/model/links.md).

    ``link_limbo_ms`` is the link limbo period: how long writes wait before a link failure is declared (S32).
    ``autolink_recovery`` resumes replication automatically when the link returns (S32, S62).
    ``no_preference`` means that neither of two active arrays has a head start in their race to the mediator (S80).
    ``free_gib`` is the free space that was measured on the volume; None if nobody has measured it.
    ``is_size_unknown`` marks a log volume that must exist, but whose size nobody has read. It has the least size.
    """

    id: IdText
    name: str = Field(min_length=1, max_length=120)
    r1: Annotated[LunCopy, INDIVIDUAL]
    r2: Annotated[LunCopy | None, INDIVIDUAL] = None
    mode: ReplicationMode = ReplicationMode.SYNC
    state: PairState = PairState.SYNCHRONIZED
    writable: IdText | None = None
    domino: bool = False
    stale_s: int = Field(default=0, ge=0, le=31_536_000)
    cycle_s: int = Field(default=30, ge=1, le=604_800)
    link_limbo_ms: int = Field(default=0, ge=0, le=3_600_000)
    autolink_recovery: bool = False
    csv: bool = False
    disk_type: DiskType = DiskType.BASIC
    technology: ReplicationTechnology = ReplicationTechnology.ARRAY
    write_mib_s: float | None = Field(default=None, ge=0, le=1_000_000)
    peak_write_mib_s: float | None = Field(default=None, ge=0, le=1_000_000)
    consistency_group: IdText | None = None
    no_preference: bool = False
    free_gib: Annotated[int | None, INDIVIDUAL] = Field(default=None, ge=0, le=1 << 30)
    is_size_unknown: Annotated[bool, INDIVIDUAL] = False
    set_values: SetValues = ()

    def evolve(self, **changes: Any) -> Self:  # noqa: ANN401 - as in the base class
        """Return a changed copy. The measured free space grows and shrinks with the volume, unless it is given too."""
        changed = super().evolve(**changes)
        added_gib = changed.r1.size_gib - self.r1.size_gib
        if self.free_gib is None or not added_gib or "free_gib" in changes:
            return changed
        return changed.evolve(free_gib=max(0, self.free_gib + added_gib))

    @cached_property
    def class_key(self) -> str:
        """Equivalence key that ignores names, size, load and consistency group."""
        load = {"write_mib_s", "peak_write_mib_s", "free_gib", "is_size_unknown"}
        own = {"id", "name", "r1", "r2", "consistency_group", "set_values", *load}
        return intern(" ".join((self.model_dump_json(exclude=own), *(copy.array for copy in self.copies))))

    @cached_property
    def copies(self) -> tuple[LunCopy, ...]:
        """R1, then R2 where there is one."""
        return (self.r1,) if self.r2 is None else (self.r1, self.r2)

    @cached_property
    def arrays(self) -> frozenset[str]:
        """The ids of the arrays that hold a copy."""
        return frozenset(copy.array for copy in self.copies)

    @property
    def writable_array(self) -> str:
        """The id of the array that hosts write to at the start."""
        return self.r1.array if self.writable is None else self.writable

    def other_store(self, store_id: str) -> str:
        """Return the id of the array or pool with the other copy; ``store_id`` if there is no other."""
        return next((copy.array for copy in self.copies if copy.array != store_id), store_id)


class ConsistencyGroup(Frozen):
    """Pairs that change state together; MirrorView limits the name to 32 characters (ST21)."""

    id: IdText
    name: str = Field(min_length=1, max_length=120)


ARRAY_MODEL_FIELDS = ("family", "model", "preset", "drive_kind", "storage_processors", "host_ports")
"""The fields that come with an array's model."""


def model_name(array: Array) -> str:
    """Return family and model, e.g. ``CLARiiON CX4-240``; empty if neither is known."""
    family = FAMILY_NAMES.get(array.family, "")
    return array.model if not family or array.model.startswith(family) else f"{family} {array.model}".strip()
