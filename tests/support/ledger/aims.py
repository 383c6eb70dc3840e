"""What an action is to bring about, and what it has left undone."""

from designer.model.scenario import Action
from tests.support.ledger import readings
from tests.support.ledger.ledger import Ledger, Turn

MOVES_OF_ONE_VM = frozenset({"migrate", "quick", "move"})
MOVING = frozenset({*MOVES_OF_ONE_VM, "move-volume", "drain", "evacuate", "resume", "failback", "planned-failover"})
REFUSALS = ("move-refused", "volume-move-refused", "vm-left-behind", "move-cancelled", "vm-stays-off")
"""The kinds of step after which a VM or a volume stays where it is."""


def to_move(ledger: Ledger, action: Action, index: int) -> set[str]:
    """Return the VMs that the action has yet to move in a state. A VM that is off does not count."""
    state, nodes = ledger.states[index], ledger.nodes_of(action.target)
    on = {vm_id for vm_id, condition in readings.conditions(state).items() if condition in readings.POWERED}
    if action.kind in MOVES_OF_ONE_VM:
        return {action.target} if ledger.host(action.target, index) != action.to else set()
    if action.kind in {"drain", "evacuate", "shutdown"}:
        return {vm_id for vm_id in on if ledger.host(vm_id, index) in nodes}
    if action.kind == "resume":
        drained = {vm_id for node_id in nodes for vm_id in state.node(node_id).drained}
        return {vm_id for vm_id in on & drained if ledger.host(vm_id, index) not in nodes}
    if action.kind == "failback":
        preferred = {group.vm: group.preferred_owners[0] for group in ledger.design.groups if group.preferred_owners}
        homes = ledger.homes | preferred
        return {vm_id for vm_id in on if ledger.host(vm_id, index) != homes[vm_id]}
    return set()


def switched_volumes(ledger: Ledger, index: int) -> dict[str, str]:
    """Return the volumes that only one side can ever write to, and that are not at their side of the design."""
    designed = {lun.id: lun.writable_array for lun in ledger.design.luns if lun.id not in ledger.active_active}
    now = readings.writable_sides(ledger.states[index])
    return {lun_id: store for lun_id, store in now.items() if designed.get(lun_id, store) != store}


def arrived(ledger: Ledger, first: int, last: int) -> set[str]:
    """Return the VMs and volumes whose moves succeed between two states."""
    return {move.subject for move in ledger.moves if first < move.end <= last and ledger.has_arrived(move)}


def has_left_something(ledger: Ledger, turn: Turn) -> bool:
    """Whether a move that the action asked for was refused, or did not arrive."""
    mishaps = {ledger.subjects[index] for index in ledger.steps_of_kind(*REFUSALS, after=turn.first, until=turn.last)}
    attempts = (move for move in ledger.moves if turn.first < move.first <= turn.last)
    mishaps.update(move.subject for move in attempts if not ledger.has_arrived(move))
    if to_move(ledger, turn.action, turn.first) - arrived(ledger, turn.first, turn.last):
        return True
    if turn.action.kind in MOVES_OF_ONE_VM:
        return turn.action.target in mishaps or ledger.is_refused(turn)
    if turn.action.kind == "drain":
        states = range(turn.first, turn.last + 1)
        return any(
            ledger.host(vm_id, index) == turn.action.target
            for vm_id in mishaps & ledger.homes.keys()
            for index in states
        )
    return bool(mishaps)


def target_lost_us(ledger: Ledger, turn: Turn) -> int | None:
    """Return when the VM that was to shut down has crashed, or the last node failed that was to go off or to join."""
    action, during = turn.action, range(turn.first + 1, turn.last + 1)
    if action.kind not in {"shutdown", "start"} or ledger.is_refused(turn):
        return None
    crashes = (span for span in ledger.spans(readings.crashed_in_shutdown) if span.subject == action.target)
    if action.target in ledger.homes:
        return next((span.start_us for span in crashes if span.first in during), None)

    is_start = action.kind == "start"
    nodes = (ledger.states[turn.first].node(node_id) for node_id in ledger.nodes_of(action.target))
    switched = (node for node in nodes if (node.is_switched_off if is_start else node.condition != "down"))
    failures_us = [_failure_on_the_way_us(ledger, turn, node.id) for node in switched]
    return None if None in failures_us else max(failures_us, default=None)


def _failure_on_the_way_us(ledger: Ledger, turn: Turn, node_id: str) -> int | None:
    """Return when the node fails, if that is before it has joined after its start, or before its shutdown is over."""
    for index in range(turn.first + 1, turn.last + 1):
        old, new = ledger.states[index - 1].node(node_id), ledger.states[index].node(node_id)
        if new.condition == "down" and not new.is_switched_off:
            return ledger.times_us[index]
        is_over = new.condition == "up" if turn.action.kind == "start" else old.is_stopping and not new.is_stopping
        if is_over:
            break
    return None


def is_plainly_undone(ledger: Ledger, turn: Turn) -> bool:
    """Whether the run ends without what the action was for, and no later action has asked for the same."""
    action, end = turn.action, ledger.states[-1]
    if any(later.action.command == action.command for later in ledger.turns[turn.number + 1 :]):
        return False
    nodes = [end.node(node_id) for node_id in ledger.nodes_of(action.target)]
    is_vm = action.target in ledger.homes
    is_serving = action.target in ledger.serving(ledger.last)
    undone = {
        "drain": not all(node.paused for node in nodes),
        "evacuate": not all(node.paused for node in nodes),
        "resume": any(node.paused for node in nodes),
        "shutdown": is_serving or any(node.condition != "down" for node in nodes),
        "start": (is_vm and not is_serving) or any(node.condition == "down" for node in nodes),
        "failback": bool(ledger.away(ledger.last)),
        "failover": len(ledger.serving(ledger.last)) < len(ledger.homes),
        "reverse": bool(end.replica and end.replica.unreversed),
        "planned-failover": True,
    }
    if action.kind in MOVES_OF_ONE_VM:
        is_overruled = action.target in arrived(ledger, turn.first, ledger.last)
        return ledger.host(action.target, ledger.last) != action.to and not is_overruled
    return undone.get(action.kind, False)
