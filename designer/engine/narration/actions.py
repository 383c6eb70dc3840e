"""The name of an action, as a line of a scenario or an entry of a menu."""

from designer.base.texts import Message, msg
from designer.base.units import US_PER_MS, exact_duration_text
from designer.model.design import Design
from designer.model.scenario import EVERY_MOVEMENT, FAULT_KINDS, Action, ActionKind
from designer.resilience.cluster.fault_syntax import LossKind, describe, parse_target


def action_title(design: Design, action: Action) -> Message:
    """Name the action, such as "Drain P1". The design must have what it names."""
    if action.kind in FAULT_KINDS:
        return _fault_title(design, action)
    if action.kind is ActionKind.CANCEL and action.target == EVERY_MOVEMENT:
        return msg("Cancel all migrations")
    name, node = design.name_of(action.target), design.name_of(action.to or "")
    time = exact_duration_text((action.wait_ms or 0) * US_PER_MS)
    vote = msg("Give {name} a vote", name=name) if action.vote else msg("Remove the vote of {name}", name=name)
    return {
        ActionKind.CANCEL: msg("Cancel the migration of {name}", name=name),
        ActionKind.MIGRATE: msg("Migrate {name} to {node}", name=name, node=node),
        ActionKind.QUICK: msg("Quick-migrate {name} to {node}", name=name, node=node),
        ActionKind.MOVE: msg("Move {vm} to {node}", vm=name, node=node),
        ActionKind.MOVE_VOLUME: msg("Move volume {volume} to {node}", volume=name, node=node),
        ActionKind.PREFER: msg("Prefer {name}", name=name),
        ActionKind.DRAIN: msg("Drain {name}", name=name),
        ActionKind.EVACUATE: msg("Evacuate {site}", site=name),
        ActionKind.VOTE: vote,
        ActionKind.RESUME: msg("Resume {element}", element=name),
        ActionKind.SHUTDOWN: msg("Shut down {element}", element=name),
        ActionKind.START: msg("Start {element}", element=name),
        ActionKind.FAILBACK: msg("Fail the VMs back"),
        ActionKind.PLANNED_FAILOVER: msg("Planned failover"),
        ActionKind.FAILOVER: msg("Fail over to the replicas"),
        ActionKind.REVERSE: msg("Reverse replication"),
        ActionKind.WAIT: msg("Wait {time}", time=time),
    }[action.kind]


def _fault_title(design: Design, action: Action) -> Message:
    """An administrator's operation, which is written as a failure or a repair, is called by its own name."""
    instants = parse_target(action.target, design)
    what = describe(design, instants)
    losses = [loss for instant in instants for loss in instant]
    kinds = {loss.kind for loss in losses}
    names = tuple(design.name_of(loss.element) for loss in losses)
    if action.kind is ActionKind.FAIL:
        if kinds == {LossKind.PAIR}:
            return msg("Suspend the replication of {volumes}", volumes=names)
        return msg("Failure: {what}", what=what)
    if kinds == {LossKind.QUORUM}:
        return msg("Force quorum on {node}", node=names)
    if kinds == {LossKind.PAIR}:
        return msg("Resynchronize {volumes}", volumes=names)
    if kinds == {LossKind.PROMOTE}:
        arrays = dict.fromkeys(design.name_of(loss.id.partition("/")[2]) for loss in losses)
        return msg("Promote the replicas on {arrays}", arrays=tuple(arrays))
    if kinds == {LossKind.FAILOVER}:
        return msg("Fail over to the replicas")
    return msg("Repair: {what}", what=what)
