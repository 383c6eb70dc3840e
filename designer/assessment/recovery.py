"""What becomes of one group of VMs after a failure: how they come back, how many, when, and with which loss of data.

An effect has many counts and times, and ``Effect.recovery`` draws this one conclusion from them, for all VMs or for
a tier. ``recovery_texts`` words it. The outputs only show those words, so they cannot disagree.
"""

from copy import replace
from enum import Enum, IntEnum, auto
from math import inf

from msgspec import Struct

from designer.infrastructure.backup.restore import Restore
from designer.model.services import Takeover


class Means(IntEnum):
    """How the VMs come through a failure. Up to ``OUTAGE`` they are the cluster's responses, best first."""

    UNAFFECTED = 0
    ON_SITE = 1
    FAILOVER = 2
    MANUAL = 3
    OUTAGE = 4  # they stay off until the repair
    UNREACHABLE = 5  # they run without a network until the repair
    RESTORE = 6
    LOST = 7  # their disks and every backup are gone


class LostData(Enum):
    """The kind of data loss that a recovery has."""

    NONE = auto()
    TIMED = auto()  # at most ``Recovery.loss_s``
    SECONDS = auto()
    ASSUMED_SECONDS = auto()
    UNREPLICATED = auto()
    SINCE_BACKUP = auto()
    POSSIBLE = auto()
    ALL = auto()


class Certainty(Enum):
    """How a recovery's figures are to be read: as a plain estimate, or with a condition."""

    ESTIMATE = auto()
    WORSE_ENDING = auto()  # of a race for the witness
    ONLY_IF_RACE_IS_LOST = auto()
    AFTER_DELIVERY = auto()  # the time starts when new hardware arrives, and nobody has said when that is
    LOWER_BOUND = auto()


class Recovery(Struct, frozen=True):
    """How a group of VMs comes back after a failure, when, and with what loss of data.

    ``time_s`` is the time until the last of the ``count`` VMs runs again; infinite where it has no bound.

    With ``takeovers``, the means, the time and the loss are the worst of the VMs and the services together. What a
    directory can lose is said of the directory alone, and is no part of that loss.
    """

    means: Means
    count: int
    time_s: float = inf
    loss: LostData = LostData.NONE
    loss_s: float = 0.0
    certainty: Certainty = Certainty.ESTIMATE
    takeovers: tuple[Takeover, ...] = ()
    before_takeovers: Recovery | None = None
    others_manual_s: float = 0.0
    """Where some VMs stay off and the others stop too, the time in which an administrator restarts those."""

    @property
    def of_vms(self) -> Recovery:
        """The recovery of the VMs alone, without the takeovers of services."""
        return self.before_takeovers or self

    def with_takeovers(self, takeovers: tuple[Takeover, ...]) -> Recovery:
        if not takeovers:
            return self
        time_s = max(takeover.time_s for takeover in takeovers)
        joined = replace(self, time_s=max(self.time_s, time_s), takeovers=takeovers, before_takeovers=self)
        if time_s:
            is_automatic = all(takeover.is_automatic for takeover in takeovers)
            joined = replace(joined, means=max(self.means, Means.FAILOVER if is_automatic else Means.MANUAL))
        loss_s = max((takeover.loss_s for takeover in takeovers if not takeover.is_of_directory), default=0)
        loss = LostData.UNREPLICATED if loss_s == inf else LostData.TIMED
        return replace(joined, loss=loss, loss_s=loss_s) if loss_s > self.loss_s else joined

    @property
    def is_automatic(self) -> bool:
        return self.means < Means.MANUAL

    @property
    def needs_backup(self) -> bool:
        return self.means in {Means.RESTORE, Means.LOST}


def recovery_by(restore: Restore) -> Recovery:
    """Return the recovery of VMs by this restore from backup. They are lost if it is not possible."""
    count = len(restore.vms)
    if not restore.is_possible:
        return Recovery(Means.LOST, count, loss=LostData.ALL, loss_s=inf)
    last = restore.last
    loss = LostData.TIMED if last.rpo_s < inf else LostData.POSSIBLE
    certainty = Certainty.AFTER_DELIVERY if last.wait_s == inf else Certainty.ESTIMATE
    return Recovery(Means.RESTORE, count, last.least_s, loss, last.rpo_s, certainty)
