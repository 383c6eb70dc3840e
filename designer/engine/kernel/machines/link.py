"""State machines of up/down components (links, arrays, site networks) and of fabrics, which can be degraded."""

from enum import StrEnum

from designer.engine.kernel.machines.table import StateMachine, each
from designer.engine.kernel.state import FabricCondition, PartHealth


class PartTrigger(StrEnum):
    FAIL = "fail"
    REPAIR = "repair"


class FabricTrigger(StrEnum):
    LOSE_PATH = "lose-path"
    LOSE_ALL = "lose-all"
    REPAIR_PATH = "repair-path"
    REPAIR_ALL = "repair-all"


PART = StateMachine(
    name="part",
    states=tuple(PartHealth),
    triggers=tuple(PartTrigger),
    moves={(PartHealth.UP, PartTrigger.FAIL): PartHealth.DOWN, (PartHealth.DOWN, PartTrigger.REPAIR): PartHealth.UP},
    ignored=frozenset({(PartHealth.DOWN, PartTrigger.FAIL), (PartHealth.UP, PartTrigger.REPAIR)}),
)

_T = FabricTrigger
_ALL = tuple(FabricCondition)

FABRIC = StateMachine(
    name="fabric",
    states=_ALL,
    triggers=tuple(FabricTrigger),
    moves={
        (FabricCondition.FULL, _T.LOSE_PATH): FabricCondition.DEGRADED,
        (FabricCondition.DEGRADED, _T.LOSE_PATH): FabricCondition.LOST,
        **each((FabricCondition.FULL, FabricCondition.DEGRADED), _T.LOSE_ALL, FabricCondition.LOST),
        (FabricCondition.DEGRADED, _T.REPAIR_PATH): FabricCondition.FULL,
        (FabricCondition.LOST, _T.REPAIR_PATH): FabricCondition.DEGRADED,
        **each((FabricCondition.DEGRADED, FabricCondition.LOST), _T.REPAIR_ALL, FabricCondition.FULL),
    },
    ignored=frozenset(
        {
            (FabricCondition.LOST, _T.LOSE_PATH),
            (FabricCondition.LOST, _T.LOSE_ALL),
            (FabricCondition.FULL, _T.REPAIR_PATH),
            (FabricCondition.FULL, _T.REPAIR_ALL),
        }
    ),
)
