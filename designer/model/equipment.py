"""A piece of the client's equipment, described apart from any element of a variant (docs/requirements.md)."""

from enum import StrEnum

from pydantic import Field

from designer.base.frozen import Frozen
from designer.base.ids import IdText
from designer.model.array import ArrayFamily
from designer.model.node import MOST_NODE_MIB, CpuVendor, HostSize
from designer.model.site import SiteRole
from designer.model.value_kind import SetValues


class EquipmentKind(StrEnum):
    """``FABRICS`` are all Fibre Channel switches of a site. ``LINK`` is an IP link between the two sites."""

    SERVER = "server"
    ARRAY = "array"
    SWITCH = "switch"
    FABRICS = "fabrics"
    LINK = "link"
    REPLICATION_LINK = "replication-link"


class Equipment(Frozen):
    """A specification, of which only the fields of its kind count. They are named as in the kind's element.

    ``site`` is None for a link. ``rate_mbit`` is a link's bandwidth, or the speed of a server's network ports.
    """

    kind: EquipmentKind
    site: SiteRole | None = None
    preset: str = Field(default="", max_length=80)
    cpu_vendor: CpuVendor = CpuVendor.INTEL
    cpu_family: str = Field(default="", max_length=80)
    cpu_year: int | None = Field(default=None, ge=2000, le=2100)
    sockets: int = Field(default=2, ge=1, le=64)
    cores_per_socket: int = Field(default=16, ge=1, le=256)
    threads_per_core: int = Field(default=2, ge=1, le=8)
    memory_mib: int = Field(default=524_288, ge=512, le=MOST_NODE_MIB)
    drives: int = Field(default=0, ge=0, le=256)
    drive_gib: int = Field(default=3576, ge=1, le=1 << 20)
    hba_rate_mbit: int = Field(default=32_000, ge=1, le=1_000_000)
    rate_mbit: int = Field(default=25_000, ge=1, le=10_000_000)
    family: ArrayFamily = ArrayFamily.OTHER
    model: str = Field(default="", max_length=120)
    usable_gib: int | None = Field(default=None, ge=0, le=1 << 40)
    storage_processors: int = Field(default=2, ge=1, le=64)
    ports: int = Field(default=48, ge=1, le=1024)
    fabrics: int = Field(default=2, ge=1, le=8)
    assumed_sizes: tuple[HostSize, ...] = ()


class PlannedEquipment(Frozen):
    """What a variant would buy for the element ``id``, were it not the client's, and which of the sizes are set."""

    id: IdText
    equipment: Equipment
    set_values: SetValues = ()
