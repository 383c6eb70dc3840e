"""The name of an action, as a line of a scenario or an entry of a menu."""

from collections.abc import Sequence

from designer.base.texts import Message, msg, msg_n
from designer.base.units import US_PER_MIN, US_PER_MS, duration_text, exact_duration_text
from designer.engine.narration.names import volumes_text
from designer.infrastructure.storage.pair import handled_together
from designer.model.design import Design
from designer.model.scenario import EVERY_MOVEMENT, EVERY_VM, FAULT_KINDS, Action, ActionKind
from designer.resilience.cluster.fault_syntax import Instant, Loss, LossKind, describe, parse_target, without_race


def action_title(design: Design, action: Action) -> Message:
    """Name the action, such as "Drain P1". The design must have what it names."""
    if action.kind in FAULT_KINDS:
        return _fault_title(design, action)
    if action.kind is ActionKind.CANCEL and action.target == EVERY_MOVEMENT:
        return msg("Cancel all migrations")
    if action.kind is ActionKind.RESTORE and action.target == EVERY_VM:
        return msg("Restore the VMs from backup")
    if action.kind is ActionKind.MOVE_WITNESS:
        return _witness_title(design, action.target)
    name, node = design.name_of(action.target), design.name_of(action.to or "")
    time = _wait_text((action.wait_ms or 0) * US_PER_MS)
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
        ActionKind.CLEAR_QUARANTINE: msg("Clear the quarantine of {node}", node=name),
        ActionKind.RESUME: msg("Resume {element}", element=name),
        ActionKind.SHUTDOWN: msg("Shut down {element}", element=name),
        ActionKind.START: msg("Start {element}", element=name),
        ActionKind.RESTORE: msg("Restore {name} from backup", name=name),
        ActionKind.FAILBACK: msg("Fail the VMs back"),
        ActionKind.TEST_FAILOVER: msg("Test failover"),
        ActionKind.END_TEST: msg("End the test failover"),
        ActionKind.PLANNED_FAILOVER: msg("Planned failover"),
        ActionKind.FAILOVER: msg("Fail over to the replicas"),
        ActionKind.REVERSE: msg("Reverse replication"),
        ActionKind.WAIT: msg("Wait {time}", time=time),
    }[action.kind]


def started_vms(action: Action) -> list[str]:
    """Return the ids that a start names, or a repair of VMs alone such as ``vm:a+vm:b``; none for any other action."""
    if action.kind is ActionKind.START:
        return [action.target]
    targets = [target.partition(":") for target in action.target.split("+")]
    is_start = action.kind is ActionKind.REPAIR and all(kind == LossKind.VM for kind, _, _ in targets)
    return [vm_id for _, _, vm_id in targets] if is_start else []


def _wait_text(time_us: int) -> Message:
    """Word the length of a wait: exactly if it is a round time, as a typed one is, and otherwise rounded.

    A wait that was split at the playhead would otherwise read "7,563.2 s".
    """
    is_round = time_us % US_PER_MIN == 0 or (time_us < 5 * US_PER_MIN and time_us % (100 * US_PER_MS) == 0)
    return exact_duration_text(time_us) if is_round else duration_text(time_us)


def _witness_title(design: Design, target: str) -> Message:
    if design.witness is not None and target == design.witness.id:
        return msg("Move the witness back")
    return msg("Move the witness to {site}", site=design.name_of(target))


def _fault_title(design: Design, action: Action) -> Message:
    """Name a failure or a repair.

    Some operations of an administrator, such as forcing quorum, are stored as one of these. They get their own names.
    """
    instants = parse_target(action.target, design)
    losses = [loss for instant in instants for loss in instant]
    kinds = {loss.kind for loss in losses}
    if action.kind is ActionKind.FAIL:
        if kinds == {LossKind.PAIR}:
            return msg("Suspend the replication of {volumes}", volumes=_pairs_text(design, losses))
        if kinds == {LossKind.RANSOMWARE}:
            return msg("Ransomware attack")
        what = describe(design, instants)
        if all(loss.quality is not None for loss in losses):
            return msg("Degraded: {what}", what=what)
        return what if kinds == {LossKind.RACE} else msg("Failure: {what}", what=what)
    return _repair_title(design, without_race(instants))


def _repair_title(design: Design, instants: tuple[Instant, ...]) -> Message:
    losses = [loss for instant in instants for loss in instant]
    kinds = {loss.kind for loss in losses}
    if not losses:
        return msg("The race for the witness has its default winner")
    if kinds == {LossKind.QUORUM}:
        return msg("Force quorum on {node}", node=tuple(design.name_of(loss.element) for loss in losses))
    if kinds == {LossKind.PAIR}:
        return msg("Resynchronize {volumes}", volumes=_pairs_text(design, losses))
    if kinds == {LossKind.PROMOTE}:
        return _promotion_title(design, losses)
    if kinds == {LossKind.FAILOVER}:
        return msg("Fail over to the replicas")
    if kinds == {LossKind.VM} and len(losses) == 1:
        return msg("Start {element}", element=design.name_of(losses[0].id))
    if kinds == {LossKind.VM}:
        return msg_n("Start {n} VM", "Start {n} VMs", len(losses))
    return msg("Repair: {what}", what=describe(design, instants))


def _pairs_text(design: Design, losses: Sequence[Loss]) -> Message | str:
    """Name a single pair. Count several, with the volumes that are handled together with them."""
    if len(losses) == 1:
        return design.name_of(losses[0].element)
    return volumes_text(design, {member for loss in losses for member in handled_together(design, loss.element)})


def _promotion_title(design: Design, losses: Sequence[Loss]) -> Message:
    """Name the promotion of replicas, with the volume's name or the number of volumes.

    If it covers all mirrored volumes that the VMs use on those arrays, the title names only the arrays.
    """
    array_ids = dict.fromkeys(loss.id.partition("/")[2] for loss in losses)
    arrays = tuple(map(design.name_of, array_ids))
    promoted = {member for loss in losses for member in handled_together(design, loss.element)}
    used = map(design.lun, {lun_id for vm in design.vms for lun_id in vm.luns})
    if promoted >= {lun.id for lun in used if lun.r2 is not None and not array_ids.keys().isdisjoint(lun.arrays)}:
        return msg("Promote the replicas on {arrays}", arrays=arrays)
    if len(promoted) == 1:
        return msg("Promote {volume} on {array}", volume=design.name_of(losses[0].element), array=arrays)
    return msg_n("Promote {n} volume on {arrays}", "Promote {n} volumes on {arrays}", len(promoted), arrays=arrays)
