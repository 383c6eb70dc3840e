"""How a volume is drawn, by its kind of storage. The diagram, its overlays and the film's close-up all ask here."""

from typing import ClassVar

from designer.base.texts import Message, msg
from designer.drawing.symbols.display_state import PairLook
from designer.infrastructure.storage.arbitration import arbitration_of, lacks_preference
from designer.infrastructure.storage.kind import StorageKind
from designer.infrastructure.storage.kinds.active_active import ActiveActive
from designer.infrastructure.storage.kinds.cluster_enabler import ClusterEnabler
from designer.infrastructure.storage.kinds.pool import CampusPool
from designer.infrastructure.storage.kinds.storage_replica import StorageReplica
from designer.infrastructure.storage.lookup import kind_of
from designer.model.array import LunPair, PairState
from designer.model.design import Design
from designer.model.products import product_of


class VolumeLook:
    """The defaults draw a volume that is written at one store, with an arrow from that store to the other."""

    names_product: ClassVar[bool] = True
    """The replication link is labelled with the product."""

    is_between_hosts: ClassVar[bool] = False
    """The replication link joins the nodes rather than the stores."""

    can_stop: ClassVar[bool] = False
    """A store that runs is marked as stopped when it has lost the arbitration."""

    closed_copy: ClassVar[Message | None] = None
    """The state of the copy that is not writable, if the arrays' access states do not apply."""

    sender: ClassVar[Message | None] = None
    """Who sends the writes, unless the stores do."""

    without_link: ClassVar[Message | None] = msg("no link")
    """The warning if no replication link joins the copies; None if they need none."""

    reversal: ClassVar[Message] = msg("reversing replication")

    def __init__(self, design: Design, lun: LunPair) -> None:
        self._design, self._lun = design, lun

    @property
    def replicator(self) -> Message | str:
        """The name of what replicates the volume."""
        return product_of(self._design, self._lun).opening_name

    @property
    def is_two_way(self) -> bool:
        """Whether hosts write to the volume at both ends."""
        return False

    @property
    def has_standby(self) -> bool:
        """Whether one store's paths only stand by, so that its hosts write through the other."""
        return False

    @property
    def is_protected(self) -> bool:
        return self._lun.r2 is not None

    @property
    def has_equal_copies(self) -> bool:
        """Whether neither copy is a source or preferred."""
        return self._lun.r2 is not None and lacks_preference(self._lun)

    def written_at(self, pair: PairLook) -> frozenset[str | None]:
        """Return the stores to draw as writable; None stands for neither."""
        if self.is_two_way and pair.state is PairState.SYNCHRONIZED:
            return self._lun.arrays
        return frozenset((pair.writable,))

    def leading_store(self, pair: PairLook) -> str:
        """Return the store that is labelled as the source or, if both are active, as the preferred side."""
        return pair.source


class _ClusterEnablerLook(VolumeLook):
    names_product = False
    reversal = msg("swapping R1 and R2")


class _StorageReplicaLook(VolumeLook):
    is_between_hosts = True
    sender = msg("by the servers")
    closed_copy = msg("not mounted")

    @property
    def replicator(self) -> str:
        return "Storage Replica"

    def leading_store(self, pair: PairLook) -> str:
        return pair.writable or pair.source


class _ActiveActiveLook(VolumeLook):
    can_stop = True

    @property
    def is_two_way(self) -> bool:
        return arbitration_of(self._design, self._lun).serves_both

    @property
    def has_standby(self) -> bool:
        return not self.is_two_way

    def leading_store(self, pair: PairLook) -> str:
        if arbitration_of(self._design, self._lun).keeps_preference:
            return self._lun.writable_array
        return pair.writable or pair.source


class _PoolLook(VolumeLook):
    sender = msg("by the servers")
    without_link = None
    replicator = msg("Mirror between racks")
    is_protected = has_equal_copies = True


_LOOKS: dict[type[StorageKind], type[VolumeLook]] = {
    ClusterEnabler: _ClusterEnablerLook,
    StorageReplica: _StorageReplicaLook,
    ActiveActive: _ActiveActiveLook,
    CampusPool: _PoolLook,
}


def look_of(design: Design, lun: LunPair) -> VolumeLook:
    """Return the look of the volume's kind, or of the kind that it is derived from."""
    kind = kind_of(design, lun)
    return next((look for base, look in _LOOKS.items() if isinstance(kind, base)), VolumeLook)(design, lun)
