"""The captions at the two ends of a film: the state before the first step, and the outcome.

A sequence of actions ends with the engine's headline. A single move or failure ends with the gravest thing that there
is to tell, such as "2 VMs stay down", or else with where it has led: "VM 01 is now on S1".
"""

from collections.abc import Iterator, Sequence

from designer.assessment.run_kind import has_one_move_at_most, needs_headline, told_outcome
from designer.assessment.run_pause import pause_ending
from designer.base.texts import Message, msg, msg_n, sentences
from designer.base.units import duration_text
from designer.engine.kernel.state import (
    ClusterState,
    VmCondition,
    Waiting,
)
from designer.engine.kernel.timeline import RunOutcome, Timeline
from designer.engine.narration.by_architecture import simulation_warnings
from designer.engine.narration.results import headline, partner_texts
from designer.engine.narration.simplifications import simplification_texts
from designer.engine.operations.volume_move import volume_moves
from designer.film.captions import failed_move_title, listed_names, running_text
from designer.film.replica_captions import failover_ending, protection_texts
from designer.film.storage_captions import redirection_text
from designer.film.topics import Caption, moving_vms
from designer.film.traffic import detour_text, is_about_network
from designer.help.role_texts import counted, has_only_vms
from designer.model.array import LunPair
from designer.model.design import Design
from designer.resilience.cluster.misfit_texts import LACKS
from designer.resilience.failover.planned_off import planned_off_text


def opening_caption(design: Design, timeline: Timeline) -> Caption:
    """Describe the state before the first step."""
    moving = moving_vms(timeline.steps) if has_one_move_at_most(timeline) else {}
    if len(moving) == 1:
        (movement,) = moving.values()
        vm = timeline.start.vm(movement.subject)
        if vm.condition is VmCondition.RUNNING and timeline.steps[0].subject == vm.id:
            target = design.node(movement.target)
            title = msg("{vm} is running on {node}", vm=design.name_of(vm.id), node=design.name_of(vm.node))
            detail = msg(
                "It is to move to {node} ({site}). Variant: {design}.",
                design=design.label,
                node=target.name,
                site=design.name_of(target.site),
            )
            return title, detail
    title = running_text(timeline.start, roles=not has_only_vms(design))
    return title, msg("The starting point: {design}.", design=design.label)


def closing_caption(design: Design, timeline: Timeline, notes: Sequence[Message] = ()) -> Caption:
    """Tell the outcome, whether it was only one ending of a race, and the notes of a generated scenario."""
    if needs_headline(timeline):
        title, detail = _headline_caption(design, timeline)
    else:
        title, detail = _outcome_caption(design, timeline)
        notes = (*partner_texts(design, timeline), *simplification_texts(design, timeline), *notes)
    race = _race_text(design, timeline)
    return title, sentences(detail, race, *notes) if race or notes else detail


def _race_text(design: Design, timeline: Timeline) -> Message | None:
    rivals = timeline.end.quorum.rivals
    if len(rivals) < 2:
        return None
    winners = listed_names(design, rivals[0])
    return msg("The race for the witness can also end the other way, with {nodes} out of the cluster.", nodes=winners)


def _headline_caption(design: Design, timeline: Timeline) -> Caption:
    title, detail = headline(design, timeline)
    warnings = simulation_warnings(timeline.end)
    return title, sentences(detail, *warnings) if warnings else detail


def _outcome_caption(design: Design, timeline: Timeline) -> Caption:
    """End a single move or failure with the first of these endings that applies."""
    end = timeline.end
    roles = _is_about_roles(design, timeline)
    downtime = _downtime(timeline, roles=roles)
    data_loss = _data_loss(end)
    planned_off = planned_off_text(len(timeline.planned_off)) if timeline.planned_off else None

    # 1. Two clusters have failed over.
    if (failover := failover_ending(design, timeline, downtime)) is not None:
        return failover

    # 2. VMs stay down, against the plan or by it.
    if timeline.left_down:
        count = len(timeline.left_down)
        title = msg_n("{who} stays down", "{who} stay down", count, who=counted(count, roles=roles))
        return title, sentences(*_why_down(timeline), planned_off, data_loss)
    if planned_off is not None:
        downtime_of_others = downtime if timeline.blackout_us else None
        return running_text(end, roles=roles), sentences(downtime_of_others, planned_off, data_loss)

    # 3. A volume was to move.
    if (volume_title := _volume_ending(design, timeline)) is not None:
        return volume_title, sentences(downtime, data_loss)

    # 4. A failure is over, or a move has not succeeded.
    if not end.moved or timeline.outcome is not RunOutcome.COMPLETED:
        title = _unfinished_moves_title(timeline, roles=roles) if end.moved else _recovery_title(timeline, roles=roles)
        detour = detour_text(design, timeline.start, end) if is_about_network(design, timeline) else None
        return title, sentences(detour, downtime, data_loss)

    # 5. The moves have succeeded.
    if _are_all_back(timeline):
        if roles:
            return msg("All roles are back on their original nodes"), sentences(downtime, data_loss)
        return msg("All VMs are back on their original nodes"), sentences(downtime, data_loss)
    return _moved_title(design, end, roles=roles), sentences(downtime, redirection_text(design, end), data_loss)


def _is_about_roles(design: Design, timeline: Timeline) -> bool:
    """Whether to say "roles" for "VMs": one that was moved or interrupted, or else any at all, is not a VM."""
    end = timeline.end
    concerned = {vm.id for vm in end.vms if vm.outage_us or vm.down_since_us is not None}
    if len(end.moved) == 1:
        concerned.add(end.moved[0].vm)
    if not concerned:
        return not has_only_vms(design)
    return any(not vm.is_vm and vm.id in concerned for vm in design.vms)


def _data_loss(end: ClusterState) -> Message | None:
    """Tell how the replicas are protected, or else whether writes were lost."""
    if protection := protection_texts(end):
        return sentences(*protection)
    return msg("Some acknowledged writes were lost.") if any(writes.lost for writes in end.writes) else None


def _are_all_back(timeline: Timeline) -> bool:
    vms = zip(timeline.start.vms, timeline.end.vms, strict=True)
    return all((old.node, old.condition) == (new.node, new.condition) for old, new in vms)


def _moved_title(design: Design, end: ClusterState, *, roles: bool) -> Message:
    count = len(end.moved)
    if count > 1:
        return msg_n("{who} has moved", "{who} have moved", count, who=counted(count, roles=roles))
    vm = end.vm(end.moved[0].vm)
    return msg("{vm} is now on {node}", vm=design.name_of(vm.id), node=design.name_of(vm.node))


def _why_down(timeline: Timeline) -> Iterator[Message]:
    reasons = {timeline.end.vm(vm_id).waits_for for vm_id in timeline.left_down}
    lacks = [text for misfit, text in LACKS.items() if Waiting(misfit) in reasons]
    yield from lacks
    if not lacks or len(lacks) < len(reasons):
        yield msg("Recovery needs an administrator or a repair.")


def _downtime(timeline: Timeline, *, roles: bool) -> Message:
    if pause := pause_ending(timeline):
        return pause
    if not timeline.blackout_us:
        return msg("No role was interrupted.") if roles else msg("No VM was interrupted.")
    time = duration_text(timeline.blackout_us)
    return (
        msg("The longest downtime of a role was {time}.", time=time)
        if roles
        else msg("The longest downtime of a VM was {time}.", time=time)
    )


def _volume_ending(design: Design, timeline: Timeline) -> Message | None:
    """Tell where a volume has gone, if the run moves exactly one and no VM fails to follow."""
    refused = [moved.vm for moved in timeline.end.moved if isinstance(design.find(moved.vm), LunPair)]
    if refused:
        return msg("{volumes}: not moved", volumes=listed_names(design, refused))
    moves = {(move.moved_lun, move.target) for step in timeline.steps for move in volume_moves(step.state)}
    if len(moves) != 1 or timeline.outcome is not RunOutcome.COMPLETED:
        return None
    lun, node = moves.pop()
    return msg("{node} now owns {volume}", node=design.name_of(node), volume=design.name_of(lun))


def _unfinished_moves_title(timeline: Timeline, *, roles: bool) -> Message:
    if any(moved.outcome == RunOutcome.COMPLETED for moved in timeline.end.moved):
        return msg("Only some of the roles have moved") if roles else msg("Only some of the VMs have moved")
    return failed_move_title(timeline.outcome, roles=roles)


def _recovery_title(timeline: Timeline, *, roles: bool) -> Message:
    if not timeline.blackout_us:
        return running_text(timeline.end, roles=roles)
    if timeline.end.quorum.by_hand:
        return (
            msg("The roles are back after manual intervention")
            if roles
            else msg("The VMs are back after manual intervention")
        )
    if told_outcome(timeline) is RunOutcome.RECOVERED:
        return msg("The roles recovered automatically") if roles else msg("The VMs recovered automatically")
    return running_text(timeline.end, roles=roles)
