"""State machine of a cluster node: up, isolated, stopped or down."""

from enum import StrEnum

from designer.engine.kernel.machines.table import StateMachine
from designer.engine.kernel.state import NodeStatus as Condition


class NodeTrigger(StrEnum):
    CRASH = "crash"
    LEAVE = "leave"
    ISOLATE = "isolate"
    START = "start"
    JOIN = "join"


_T = NodeTrigger

NODE = StateMachine(
    name="node",
    states=tuple(Condition),
    triggers=tuple(NodeTrigger),
    moves={
        (Condition.UP, _T.CRASH): Condition.DOWN,
        (Condition.STOPPED, _T.CRASH): Condition.DOWN,
        (Condition.UP, _T.LEAVE): Condition.STOPPED,
        (Condition.UP, _T.ISOLATE): Condition.ISOLATED,
        (Condition.ISOLATED, _T.CRASH): Condition.DOWN,
        (Condition.ISOLATED, _T.LEAVE): Condition.STOPPED,
        (Condition.ISOLATED, _T.JOIN): Condition.UP,
        (Condition.DOWN, _T.START): Condition.STOPPED,
        (Condition.STOPPED, _T.JOIN): Condition.UP,
    },
    ignored=frozenset(
        {
            (Condition.DOWN, _T.CRASH),
            (Condition.ISOLATED, _T.ISOLATE),
            (Condition.STOPPED, _T.ISOLATE),
            (Condition.ISOLATED, _T.START),
            (Condition.DOWN, _T.LEAVE),
            (Condition.STOPPED, _T.LEAVE),
            (Condition.STOPPED, _T.START),
            (Condition.UP, _T.START),
            (Condition.UP, _T.JOIN),
        }
    ),
)
