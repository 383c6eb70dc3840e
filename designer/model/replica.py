"""The replication of VMs between two clusters, one at each site (docs/storage/hyper-v-replica.md)."""

from enum import StrEnum
from math import ceil
from typing import ClassVar, Self

from pydantic import Field, model_validator

from designer.base.frozen import Frozen
from designer.base.texts import Message, msg
from designer.base.units import US_PER_MS, exact_duration_text
from designer.model.value_kind import SetValues, ValueKind

INTERVALS_S = (30, 300, 900)
MOST_HOURLY_POINTS = 24
"""The replication frequencies and the recovery points that Hyper-V offers (S270)."""
USUAL_INTERVAL_S = 300
"""The only one of Windows Server 2012."""
MOST_HISTORY_H = 30 * 24
MOST_INTERVAL_S = MOST_HISTORY_H * 3600
MOST_NAME_LENGTH = 60
PLAN_START_MS = 120_000
WAVE_VMS = 10
"""Assumed for another product: the time until its failover plan runs, and the VMs that it then takes at once.

Ten is the limit of one such product (S532).
"""


class ReplicaProduct(StrEnum):
    """What replicates, by its id in the catalogue. ``OTHER`` is backup software or asynchronous arrays."""

    HYPER_V = "hyper-v-replica"
    OTHER = "other-replication"


class ReplicaAuthentication(StrEnum):
    """Kerberos runs over HTTP and is not encrypted; certificates run over HTTPS and need no domain (S272)."""

    KERBEROS = "kerberos"
    CERTIFICATE = "certificate"

    @property
    def tcp_port(self) -> int:
        return 80 if self is ReplicaAuthentication.KERBEROS else 443


class ReplicaSettings(Frozen):
    """How the VMs of the primary site are replicated to the standby site.

    Each VM says whether it takes part, and may have an interval and a history of its own. Hyper-V Replica's
    ``interval_s`` follows the RPOs, unless it is among the ``set_values``.

    ``history_h`` is the number of hours for which recovery points are kept. ``change_percent`` overrides that of
    ``ClusterSettings``. ``changes_addresses`` means that the guests get other IP addresses at failover.
    ``has_recovery_rights`` is the architect's statement that disaster-recovery rights cover the standby's Windows
    licences.

    ``failover_ms`` is the assumed time to fail over one VM, and ``readdress_ms`` that until clients find a new address.
    Where addresses are kept, ``move_subnet_ms`` is that to move the VMs' subnet and gateway to the other site.

    Another product has a ``product_name``. It fails the VMs over in waves, unless ``product_failover_ms`` gives one
    time for all. With ``by_arrays`` it copies whole volumes, if both sites have an array.
    """

    id: ClassVar[str] = "cluster.replica"
    """Stands for these settings where values are listed by element. No element can have this id."""

    product: ReplicaProduct = ReplicaProduct.HYPER_V
    product_name: str = Field(default="", max_length=MOST_NAME_LENGTH)
    product_failover_ms: int | None = Field(default=None, ge=1000, le=86_400_000)
    by_arrays: bool = False
    interval_s: int = Field(default=USUAL_INTERVAL_S, ge=1, le=MOST_INTERVAL_S)
    history_h: int = Field(default=0, ge=0, le=MOST_HISTORY_H)
    change_percent: float | None = Field(default=None, gt=0, le=1000)
    changes_addresses: bool = True
    authentication: ReplicaAuthentication = ReplicaAuthentication.KERBEROS
    has_recovery_rights: bool = False
    standby_name: str = Field(default="HVSTANDBY", min_length=1, max_length=80)
    failover_ms: int = Field(default=10_000, ge=1000, le=3_600_000)
    readdress_ms: int = Field(default=300_000, ge=0, le=86_400_000)
    move_subnet_ms: int = Field(default=900_000, ge=0, le=86_400_000)
    set_values: SetValues = ()

    @model_validator(mode="after")
    def _check_schedule(self) -> Self:
        if not self.offers(self.interval_s) or self.history_h > self.most_history_h:
            raise ValueError("Hyper-V Replica has an interval of 30, 300 or 900 s, and at most 24 hourly points")
        return self

    def offers(self, interval_s: int) -> bool:
        return self.product is ReplicaProduct.OTHER or interval_s in INTERVALS_S

    @property
    def chosen_interval_s(self) -> int | None:
        """The interval that the architect gave; None if it is automatic, or another product's default."""
        is_stated = self.product is ReplicaProduct.OTHER and self.interval_s != USUAL_INTERVAL_S
        return self.interval_s if is_stated or ValueKind.INTERVAL in self.set_values else None

    @property
    def most_history_h(self) -> int:
        return MOST_HISTORY_H if self.product is ReplicaProduct.OTHER else MOST_HOURLY_POINTS

    @property
    def title(self) -> Message | str:
        """The product's name."""
        if self.product is ReplicaProduct.HYPER_V:
            return "Hyper-V Replica"
        return " ".join(self.product_name.split()) or msg("Third-party replication")

    @property
    def has_doubtful_rights(self) -> bool:
        """Whether disaster-recovery rights are stated, although the Hyper-V role does not replicate (S533)."""
        return self.has_recovery_rights and self.product is not ReplicaProduct.HYPER_V

    @property
    def wave_ms(self) -> int:
        """The duration of another product's wave. Each VM counts as with Hyper-V Replica, so that the two compare."""
        return WAVE_VMS * self.failover_ms

    def failover_time_ms(self, vm_count: int) -> int:
        """Return the time until the first ``vm_count`` replicas in start order are ready to boot."""
        if self.product is ReplicaProduct.HYPER_V or not vm_count:
            return vm_count * self.failover_ms
        if self.product_failover_ms is not None:
            return self.product_failover_ms
        waves = ceil(vm_count / WAVE_VMS)
        return PLAN_START_MS + waves * self.wave_ms

    @property
    def waves_text(self) -> Message | None:
        """The assumption behind another product's failover time; None if the time was entered."""
        if self.product is ReplicaProduct.HYPER_V or self.product_failover_ms is not None:
            return None
        return msg(
            "The failover is assumed to take {start}, plus {wave} for each wave of {count} VMs in start order.",
            start=exact_duration_text(PLAN_START_MS * US_PER_MS),
            wave=exact_duration_text(self.wave_ms * US_PER_MS),
            count=WAVE_VMS,
        )
