"""Released step explanations that the engine now chooses by the kind of storage."""

from designer.base.texts import Message
from designer.engine.kernel.event_context import Narration
from designer.engine.narration.movement import explain_host_check, explain_memory_check, explain_state_check
from designer.engine.narration.storage import ArrayPairWording
from designer.engine.narration.transitions import REPLICA_TRANSITIONS, explain_transition


def check_saying(what: str, vm: str, source: str, target: str, **facts: Message | str) -> Narration:
    match what:
        case "state":
            return explain_state_check(vm, source, target)
        case "hosts":
            return explain_host_check(source, target, facts["network"])
        case "memory":
            return explain_memory_check(vm, target, facts["memory"])
        case _:
            return ArrayPairWording().explain_check(vm, target)


def replica_saying(pair: str, trigger: str, source: str, target: str) -> Narration:
    return explain_transition(pair, trigger, source, target, table=REPLICA_TRANSITIONS)
