"""``StorageKind``: the traits and questions by which kinds of storage differ.

A *trait* is a class attribute, such as ``has_mediator``. A question is a method, such as which stores are writable
after a failure. The subclasses in ``kinds`` override both, and ``lookup.kind_of`` returns the kind of a volume.
"""

from typing import ClassVar

from designer.infrastructure.storage.failover_table import CopyAge, FailoverRequest, RoleDecision, Situation, decide
from designer.infrastructure.storage.pair import PairStatus
from designer.infrastructure.topology.down import Down
from designer.model.array import LunPair
from designer.model.design import Design
from designer.model.policy import FailoverPolicy


class StorageKind:
    """A way of keeping a volume. The defaults describe a LUN on one array, without a second copy."""

    has_arrays: ClassVar[bool] = True
    """The copies lie on arrays, which nodes reach over host paths; otherwise on the nodes' own drives."""

    is_protected: ClassVar[bool] = False
    """Both sites hold a copy."""

    has_replica: ClassVar[bool] = False
    """A second store holds a copy, which a replication link keeps current."""

    has_one_source: ClassVar[bool] = True
    """Only one site's copy is writable at a time."""

    has_r1_and_r2: ClassVar[bool] = False
    """The arrays have fixed roles, which something other than the cluster must swap."""

    needs_enabler: ClassVar[bool] = False
    """A Cluster Enabler resource swaps the roles."""

    replicates_by_nodes: ClassVar[bool] = False
    """The nodes replicate over SMB, through a log volume at each site."""

    has_mediator: ClassVar[bool] = False
    """The arrays arbitrate between themselves when they lose contact."""

    spans_racks: ClassVar[bool] = False
    """The two sites are racks of one campus, which share one store."""

    def pair_at_start(self, lun: LunPair, *, replicating: bool) -> PairStatus:
        """Return the pair as the design gives it, reconciled with whether it can replicate."""
        return PairStatus(lun.id, lun.state, lun.r1.array, CopyAge.EQUAL)

    def writable_stores(
        self, design: Design, down: Down, lun: LunPair, pair: PairStatus, *, replicating: bool
    ) -> tuple[str, ...]:
        """Return the stores that accept writes without a failover, the preferred one first. They may have failed."""
        return (pair.writable,)

    def sites_with_copy(self, design: Design, lun: LunPair) -> set[str]:
        return {design.site_of(store) for store in lun.arrays}

    def owner_site(self, design: Design, lun: LunPair) -> str | None:
        """Return the site whose nodes normally own a CSV; None if any node may."""
        return design.site_of(lun.writable_array)

    def is_csv(self, lun: LunPair) -> bool:
        """Whether the volume is a Cluster Shared Volume once it is built."""
        return lun.csv

    def io_pause_us(self, design: Design, lun: LunPair) -> int:
        """Return how long I/O stops when the stores lose contact and one of them continues."""
        return 0

    def decide_failover(
        self, design: Design, lun: LunPair, situation: Situation, policy: FailoverPolicy
    ) -> RoleDecision:
        """Return the decision table's row for an unplanned failover. ``policy`` is Cluster Enabler's on that node."""
        return decide(
            situation, FailoverRequest.UNPLANNED, policy, alone_by_itself=design.cluster.enabler.takeover_link_down
        )

    def outlasts_site(self, design: Design, lun: LunPair, down: Down, policy: FailoverPolicy) -> bool:
        """Whether the healthy volume is writable without an administrator after a site's loss, given quorum."""
        return False

    def reverses_automatically(self, design: Design, lun: LunPair) -> bool:
        """Whether the cluster itself reverses replication when the disk moves to the other site."""
        return False

    def stays_behind(self, lun: LunPair) -> bool:
        """Whether a VM that changes sites uses redirected access to the volume, instead of taking it along."""
        return False

    def after_failover(
        self, lun: LunPair, pair: PairStatus, *, replicating: bool, swaps: bool, split_brain: bool
    ) -> PairStatus:
        """Return the pair once a VM has started on its other side. ``swaps`` is False if the R1/R2 swap fails."""
        return pair

    def settle(
        self, lun: LunPair, pair: PairStatus, stores: tuple[str, ...], *, replicating: bool, written: bool
    ) -> PairStatus:
        """Return the pair's settled state when its roles do not change. ``stores`` are the writable ones."""
        return pair

    def is_unprotected(self, design: Design, down: Down, pair: PairStatus, *, replicating: bool) -> bool:
        """Whether the settled volume has lost its protection against the loss of a site."""
        return False
