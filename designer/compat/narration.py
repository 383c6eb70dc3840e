"""Released step explanations that the engine now chooses by the kind of storage."""

from designer.base.texts import Message, msg
from designer.engine.kernel.event_context import Narration
from designer.engine.kernel.step_kind import StepKind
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


def explain_partition(pair: str, left: str, suspended: str) -> Narration:
    """Explain a partition of an active-active pair; ``left`` is the array that continues."""
    return Narration(
        msg(
            "{pair}: the arrays have lost connectivity; {left} continues, and {suspended} suspends I/O",
            pair=pair,
            left=left,
            suspended=suspended,
        ),
        msg("Only one side may continue: the preferred side or, if a witness confirms its failure, the other."),
        msg("Both sides would accept writes and diverge (split brain)."),
        "docs/model/storage.md#decision-table rows D15, D16; S28, S41",
        StepKind.ARRAYS_SEPARATED,
    )


def explain_stop(pair: str, lost: str, suspended: str) -> Narration:
    """Explain the failure of an active-active pair's preferred array without a mediator."""
    return Narration(
        msg(
            "{pair}: {lost} is down, and {suspended} suspends I/O because no mediator confirms that",
            pair=pair,
            lost=lost,
            suspended=suspended,
        ),
        msg(
            "Without a witness, an array failure looks like a link failure, in which only the preferred side may "
            "continue."
        ),
        msg("A link failure alone would leave both sides accepting writes."),
        "docs/model/storage.md#decision-table row D16; S28, S41",
        StepKind.ARRAYS_SEPARATED,
    )
