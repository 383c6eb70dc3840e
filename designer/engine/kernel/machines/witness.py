"""State machine of the witness: up or down. Its owner is decided by arbitration."""

from designer.engine.kernel.machines.link import PartTrigger
from designer.engine.kernel.machines.table import StateMachine
from designer.engine.kernel.state import PartHealth

WITNESS = StateMachine(
    name="witness",
    states=tuple(PartHealth),
    triggers=tuple(PartTrigger),
    moves={(PartHealth.UP, PartTrigger.FAIL): PartHealth.DOWN, (PartHealth.DOWN, PartTrigger.REPAIR): PartHealth.UP},
    ignored=frozenset({(PartHealth.DOWN, PartTrigger.FAIL), (PartHealth.UP, PartTrigger.REPAIR)}),
)
