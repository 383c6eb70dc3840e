"""The settings of Hyper-V Replica, which makes each site a cluster of its own (docs/storage/hyper-v-replica.md)."""

from enum import StrEnum
from typing import Literal

from pydantic import Field

from designer.base.frozen import Frozen

Interval = Literal[30, 300, 900]
INTERVALS_S: tuple[Interval, ...] = (30, 300, 900)
"""The replication frequencies that Hyper-V offers (S270)."""


class ReplicaAuthentication(StrEnum):
    """Kerberos runs over HTTP and is not encrypted; certificates run over HTTPS and need no domain (S272)."""

    KERBEROS = "kerberos"
    CERTIFICATE = "certificate"

    @property
    def tcp_port(self) -> int:
        return 80 if self is ReplicaAuthentication.KERBEROS else 443


class ReplicaSettings(Frozen):
    """How the VMs of the primary site are replicated to the standby site.

    Each VM says whether it takes part, and may have an interval and a history of its own.

    ``history_h`` is the number of hourly recovery points besides the latest. ``change_percent``, from files before
    format 10, overrides that of ``ClusterSettings``. ``changes_addresses`` means that the guests get other IP addresses
    at failover. ``has_recovery_rights`` is the architect's statement that disaster-recovery rights cover the standby's
    Windows licences.

    ``failover_ms`` is the assumed time to fail over one VM, and ``readdress_ms`` that until clients find a new address.
    Where addresses are kept, ``move_subnet_ms`` is that to move the VMs' subnet and gateway to the other site.
    """

    interval_s: Interval = 300
    history_h: int = Field(default=0, ge=0, le=24)
    change_percent: float | None = Field(default=None, gt=0, le=1000)
    changes_addresses: bool = True
    authentication: ReplicaAuthentication = ReplicaAuthentication.KERBEROS
    has_recovery_rights: bool = False
    standby_name: str = Field(default="HVSTANDBY", min_length=1, max_length=80)
    failover_ms: int = Field(default=10_000, ge=1000, le=3_600_000)
    readdress_ms: int = Field(default=300_000, ge=0, le=86_400_000)
    move_subnet_ms: int = Field(default=900_000, ge=0, le=86_400_000)
