"""Simulation events: external faults, repairs and administrator requests, and the engine's internal events."""

from enum import StrEnum

from msgspec import Struct

from designer.base.texts import Message
from designer.model.scenario import Action, Movement
from designer.resilience.cluster.fault_syntax import Loss


class Fail(Struct, frozen=True):
    """The listed components fail simultaneously."""

    losses: tuple[Loss, ...]


class Repair(Struct, frozen=True):
    """The listed components are restored simultaneously."""

    losses: tuple[Loss, ...]


class RequestMovement(Struct, frozen=True):
    """An administrator requests a migration, drain or failback."""

    movement: Movement


class Operate(Struct, frozen=True):
    """An administrator does what is no single move, such as a resume, a shutdown or a change of votes."""

    action: Action


class PowerStep(StrEnum):
    """The parts of a shutdown or a start. Each begins when the cluster has settled after the one before."""

    STOP_VMS = "stop-vms"
    NODE_OFF = "node-off"
    SITE_NODE_OFF = "site-node-off"
    ARRAYS_OFF = "arrays-off"
    SITE_OFF = "site-off"
    ARRAYS_ON = "arrays-on"
    NODES_ON = "nodes-on"
    START_VMS = "start-vms"
    RESUME_PAIRS = "resume-pairs"


class PowerEvent(Struct, frozen=True):
    """A shutdown or a start goes on with one step for a node or a site."""

    step: PowerStep
    element: str


class Refuse(Struct, frozen=True):
    """An action is refused, and changes nothing."""

    action: Action
    reason: Message


class WaitEnds(Struct, frozen=True):
    """The time of a wait has passed."""


class MoveNext(Struct, frozen=True):
    """The next queued VM may start its migration."""


class Advance(Struct, frozen=True):
    """Advance the procedure with this serial number to its next stage.

    Ignored if the procedure was aborted or its current stage was extended. ``index`` is the stage that ends, or None if
    the caller knows that it is due.
    """

    serial: int
    index: int | None = None


class CancelMovement(Struct, frozen=True):
    """An administrator cancels the migration of one VM, or of all VMs (None)."""

    vm: str | None


class EvaluateStorage(Struct, frozen=True):
    """Re-evaluate pairs and disks. ``parts`` means that nodes, arrays or links changed, not just R1/R2 roles."""

    parts: bool


class EndIoPause(Struct, frozen=True):
    """Active-active arrays have finished arbitrating these LUNs, which took ``time_us``."""

    luns: tuple[str, ...]
    time_us: int


class EvaluateGroups(Struct, frozen=True):
    """Look for groups that should be online but are not."""


class Promote(Struct, frozen=True):
    """The arrays have completed a manual promotion: one side of a pair is now the writable one."""

    loss: Loss


Event = (
    Fail
    | Repair
    | Promote
    | RequestMovement
    | Operate
    | PowerEvent
    | Refuse
    | WaitEnds
    | CancelMovement
    | MoveNext
    | Advance
    | EvaluateStorage
    | EndIoPause
    | EvaluateGroups
)
