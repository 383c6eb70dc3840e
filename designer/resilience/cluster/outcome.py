"""Outcome codes, their ranking, and the verdict for one VM."""

from collections.abc import Iterable, Sequence
from enum import StrEnum
from operator import attrgetter
from typing import Self

from msgspec import Struct

from designer.infrastructure.storage.failover_table import DataLoss
from designer.model.services import Takeover
from designer.resilience.cluster.host_fit import Misfit


class Outcome(StrEnum):
    """Outcome codes from best to worst; ``R`` (race) is outside the ranking (docs/model/failures.md)."""

    N = "N"
    """No impact."""
    L = "L"
    """Local: an automatic restart on the same storage."""
    X = "X"
    """Cross-site: an automatic failover with replication up, which is a swap."""
    T = "T"
    """Takeover: an automatic failover with the other copy unreachable."""
    T_SPLIT = "T!"
    """A takeover while the isolated nodes can still write, which risks a split brain."""
    M_X = "M-X"
    """Manual: as ``X``, but an administrator fails over."""
    M_T = "M-T"
    """As ``T``, but an administrator takes over."""
    Q = "Q"
    """Quorum is lost. An administrator forces it on nodes whose storage is writable."""
    QX = "QX"
    """Forced quorum, and then a swap."""
    QT = "QT"
    """Forced quorum, and then a takeover."""
    O = "O"  # noqa: E741 - a published outcome code
    """Outage until a repair."""
    R = "R"
    """Race: the result depends on which partition reaches the witness first."""


RANK = {outcome: rank for rank, outcome in enumerate(Outcome)}
WITHOUT_QUORUM = frozenset({Outcome.Q, Outcome.QX, Outcome.QT})
MANUAL = WITHOUT_QUORUM | {Outcome.M_X, Outcome.M_T}
AUTOMATIC = frozenset({Outcome.L, Outcome.X, Outcome.T, Outcome.T_SPLIT})


class VmVerdict(Struct, frozen=True):
    """The verdict for one VM. ``node`` is where it runs or would be started manually; None if nowhere.

    ``rto_us`` is None for an outage until repair and for a VM that fits on no node. ``held_us`` is the part of
    it spent waiting for the VM's failed node (ResiliencyDefaultPeriod). ``row`` is the row of the storage decision
    table.

    Reasons for a manual start: ``over_limit``, its group has reached its failover threshold; ``by_settings``, the
    restart action of its resources leaves the group where it failed.

    Reasons for an outage: ``tied``, no possible owner is left; ``broken``, the name of the faulty resource that keeps
    it down; ``halted``, domino mode blocks its storage at both sites; ``bound``, another VM holds their shared storage
    on a side where this VM cannot start; ``never_ran``, it was already down before the failure and still is.

    ``through`` is the node that carries its I/O in CSV redirected access, else empty. ``paused`` means that it waits on
    its node during a storage failover and resumes without a reboot. ``io_pause_us`` is how long its I/O stops while
    active-active arrays arbitrate, and ``path_pause_us`` while MPIO leaves a failed iSCSI path.

    ``disconnected`` means that no client reaches its node. It keeps running, but is unreachable until the cluster
    has moved it (``L``), or until the repair (``O``). If the cluster loses quorum too, it is not ``started``.

    ``uncovered`` means that the design leaves the VM out of its recovery on purpose: it stays off as its tier plans, it
    is set not to start automatically, it runs at the standby, or, without tiers, it has no replica while others fail
    over. The outcome does not count it.

    ``misfit`` says why no node takes the VM. A VM that never fitted on its own node has it once that node is lost.

    ``displaced`` means that the cluster saves it to make room for a VM of higher priority. It is ``started`` if it is
    restored on another node.

    The evaluator never sets ``takeover``; ``designer.analysis.takeovers`` does.
    """

    vm: str
    outcome: Outcome
    node: str | None
    data_loss: DataLoss
    rto_us: int | None
    started: bool
    row: str = ""
    over_limit: bool = False
    held_us: int = 0
    tied: bool = False
    broken: str = ""
    halted: bool = False
    by_settings: bool = False
    never_ran: bool = False
    through: str = ""
    bound: bool = False
    paused: bool = False
    io_pause_us: int = 0
    disconnected: bool = False
    uncovered: bool = False
    misfit: Misfit | None = None
    path_pause_us: int = 0
    displaced: bool = False
    takeover: Takeover | None = None

    @property
    def has_no_room(self) -> bool:
        """Whether the VM is off only because it fits on no node."""
        return not self.started and self.outcome not in {Outcome.N, Outcome.O}

    @property
    def stays_down(self) -> bool:
        """Whether the VM ran, and nobody can bring it back before the repair."""
        return not self.never_ran and (self.outcome is Outcome.O or self.has_no_room)


grounds_of = attrgetter(*(name for name in VmVerdict.__struct_fields__ if name not in {"vm", "node", "rto_us"}))
"""Return a key that is equal for verdicts with the same outcome for the same reasons."""


class VmVerdicts(tuple[VmVerdict, ...]):
    """The verdicts of all VMs, in the design's order. All but the ``notable`` ones say only that the VM runs as before.

    When one node of sixty fails, its VMs are the notable ones, and no summary needs to look at the others.
    """

    notable: tuple[VmVerdict, ...]

    @classmethod
    def of(cls, everyone: Iterable[VmVerdict], notable: Iterable[VmVerdict]) -> Self:
        verdicts = cls(everyone)
        verdicts.notable = tuple(notable)
        return verdicts


def notable(vms: Iterable[VmVerdict]) -> Iterable[VmVerdict]:
    """Skip the verdicts that are known to say only that the VM runs as before."""
    return vms.notable if isinstance(vms, VmVerdicts) else vms


def affected(vms: Iterable[VmVerdict]) -> tuple[VmVerdict, ...]:
    """Return the verdicts of the VMs that do not simply keep running, and that recovery covers."""
    unaffected = Outcome.N
    return tuple([vm for vm in notable(vms) if vm.outcome is not unaffected and not vm.uncovered])


def worst_outcome(vms: Sequence[VmVerdict]) -> Outcome:
    """Return the worst outcome of the VMs that had been running; ``O`` if there are VMs but none ever ran."""
    harmed = [vm.outcome for vm in affected(vms) if not vm.never_ran]
    if not harmed and vms and all(vm.never_ran for vm in vms):
        return Outcome.O
    return max(harmed, key=RANK.__getitem__, default=Outcome.N)
