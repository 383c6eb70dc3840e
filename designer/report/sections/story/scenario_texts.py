"""What the high-level design and the slides say of a scenario: its result, and the cells of each line."""

from collections.abc import Iterator, Sequence

from designer.base.texts import Message, msg, msg_in, msg_n, sentences
from designer.base.units import US_PER_MIN, duration_text
from designer.engine.kernel.timeline import ActionResult, Timeline
from designer.engine.narration.lines import (
    Harm,
    ScenarioLine,
    cut_short_fact,
    is_only_pause,
    other_vms_pause,
    planned_off_fact,
    stop_fact,
)
from designer.engine.narration.slow_migration import UNKNOWN_TIME, unconverged_clause
from designer.engine.status.ending import ending_of
from designer.engine.status.run_status import status_of
from designer.model.design import Design
from designer.model.labels.role_texts import counted, has_only_vms
from designer.model.scenario import ActionKind
from designer.report.content import Cell, Tone
from designer.report.ticked_scenarios import SimulatedScenario

START, ACTION, DURATION = msg("Start (h:min)"), msg("Action"), msg("Cluster reacts for")
OUTAGE, DATA_LOST = msg("Outage"), msg("Data lost")

_TONES = {Harm.NONE: Tone.PLAIN, Harm.UNFINISHED: Tone.CAUTION, Harm.INTERRUPTED: Tone.CAUTION, Harm.DOWN: Tone.BAD}
_REPAIR_KEEPS_DATA_NOTE = msg(
    "The scenario assumes that repaired equipment comes back with its data. If the equipment were destroyed, the "
    "outage could be longer and more data could be lost."
)
_VOLUME_PAUSE_NOTE = msg(
    "When the storage switches to the other site, the VMs can pause for longer than in an ordinary live migration."
)
_MEANINGS = {
    ActionKind.DRAIN: msg("Draining a server moves its VMs to the others."),
    ActionKind.EVACUATE: msg("Evacuating a site moves its VMs and their storage to the other site."),
    ActionKind.RESUME: msg("Resuming brings the VMs back."),
    ActionKind.START: msg("The time for starting leaves out the servers' own boot."),
    ActionKind.RESTORE: msg("The time of a restore leaves out the search for a clean restore point."),
    ActionKind.FAILBACK: msg("Failing back returns the VMs to their usual servers."),
    ActionKind.TEST_FAILOVER: msg("A test failover starts isolated copies of the VMs, which no user reaches."),
    ActionKind.CLEAR_QUARANTINE: msg("A server that fails repeatedly is quarantined: the cluster does not use it."),
    ActionKind.REVERSE: msg("Reversing replication copies changes in the other direction."),
    ActionKind.VOTE: msg("The cluster runs while it has a majority of the votes."),
}


def scenario_result(simulated: SimulatedScenario) -> Message:
    """Say how the scenario ends, and what was worst on the way."""
    detail = ending_of(simulated.design, simulated.timeline, with_causes=False).detail
    return sentences(_final_state(simulated.design, simulated.timeline), detail)


def _final_state(design: Design, timeline: Timeline) -> Message:
    status = status_of(design, timeline.end)
    down, total = len(status.not_running), status.vm_count
    if not down:
        if has_only_vms(design):
            return msg("All VMs are running when the scenario ends.")
        return msg("All roles are running when the scenario ends.")
    if has_only_vms(design):
        return msg_n(
            "{n} of {total} VMs is down when the scenario ends.",
            "{n} of {total} VMs are down when the scenario ends.",
            down,
            total=total,
        )
    return msg_n(
        "{n} of {total} roles is down when the scenario ends.",
        "{n} of {total} roles are down when the scenario ends.",
        down,
        total=total,
    )


def chart_caption(simulated: SimulatedScenario) -> Message:
    return msg("{name}: VMs running, with estimated times", name=simulated.scenario.name)


def table_caption(simulated: SimulatedScenario) -> Message:
    return msg("{name}: step by step in variant {label}", name=simulated.scenario.name, label=simulated.design.label)


def table_note(simulated: SimulatedScenario) -> Message:
    """Return the note that explains the table of actions to a reader who is no engineer."""
    kinds = {line.result.action.kind for line in simulated.lines}
    return sentences(
        msg("The times apply only to this scenario, which is not necessarily the worst case."),
        _REPAIR_KEEPS_DATA_NOTE if {ActionKind.FAIL, ActionKind.REPAIR} <= kinds else None,
        *(meaning for kind, meaning in _MEANINGS.items() if kind in kinds),
        _VOLUME_PAUSE_NOTE if _pauses_for_volumes(simulated) else None,
    )


def _pauses_for_volumes(simulated: SimulatedScenario) -> bool:
    lun_ids = {lun.id for lun in simulated.design.luns}
    for line in simulated.lines:
        result = line.result
        is_pause = result.protected_outage_us and is_only_pause(simulated.design, result)
        if is_pause and not lun_ids.isdisjoint(result.moved):
            return True
    return False


def start_cell(line: ScenarioLine) -> Cell:
    """Return the action's start as h:min since the scenario began.

    A duration rounded to two digits would not tell apart the actions after a long wait.
    """
    hours, minutes = divmod(round(line.result.start_us / US_PER_MIN), 60)
    return Cell(f"{hours}:{minutes:02}")


def duration_cell(line: ScenarioLine) -> Cell:
    result = line.result
    if result.action.kind is ActionKind.WAIT or result.end_us == result.start_us:
        return Cell("–")  # a wait has its time in its title
    if result.unconverged:
        return Cell(UNKNOWN_TIME)
    return Cell(duration_text(result.busy_us if result.is_cut_short else result.end_us - result.start_us))


def outage_cell(simulated: SimulatedScenario, line: ScenarioLine, *, with_reason: bool = True) -> Cell:
    """Return the cell that says how the action interrupted the VMs.

    ``with_reason`` adds why the action was refused, or why something stayed behind.
    """
    result = line.result
    facts = list(_interruptions(simulated, result))
    if result.refusal is not None:
        facts.insert(0, msg("Refused: {reason}", reason=result.refusal) if with_reason else msg("Refused"))
    elif result.why_stayed:
        facts.append(result.why_stayed[0] if with_reason else msg("not completed"))
    elif cut_short := cut_short_fact(result):
        facts.append(cut_short)
    if not facts:
        return Cell(msg_in("outage", "nothing more") if result.has_other_outage else msg_in("outage", "none"))
    text = facts[0]
    for fact in facts[1:]:
        text = msg("{first}; {second}", first=text, second=fact)
    return Cell(text, _TONES[line.harm])


def loss_cell(simulated: SimulatedScenario, line: ScenarioLine) -> Cell:
    lost_us = line.result.lost_us
    if lost_us is None:
        return Cell(msg("changes of an unknown time"), Tone.BAD)
    if lost_us:
        return Cell(msg("up to {time} of changes", time=duration_text(lost_us)), Tone.BAD)
    steps = line.result.steps
    was_outdated = simulated.timeline.state_after(steps.start - 1).has_taken_outdated_copy
    if not was_outdated and simulated.timeline.state_after(steps.stop - 1).has_taken_outdated_copy:
        return Cell(msg_in("loss of data", "since replication stopped"), Tone.BAD)
    earlier = simulated.timeline.actions[: line.places.start]
    if was_outdated or any(result.lost_us != 0 for result in earlier):
        return Cell(msg("nothing more"))
    if line.result.left_down or line.result.planned_off:  # what it costs to get the VMs back is not known yet
        return Cell(msg("none so far"))
    return Cell(msg_in("loss of data", "none"))


def worst_lines(lines: Sequence[ScenarioLine], count: int) -> list[ScenarioLine]:
    """Return at most ``count`` lines in their order of time: all if they fit, or else the worst that affect a VM.

    Failures come before all else, even harmless ones: without them, the reader would blame a result on the wrong cause.
    """
    if len(lines) <= count:
        return list(lines)
    noticed = [
        line for line in lines if _is_failure(line) or line.harm is not Harm.NONE or _interruption_us(line.result)
    ]
    noticed.sort(key=lambda line: (_is_failure(line), _severity(line)), reverse=True)
    worst = noticed[:count] or lines[:count]
    return sorted(worst, key=lambda line: line.places.start)


def _is_failure(line: ScenarioLine) -> bool:
    return line.result.action.kind is ActionKind.FAIL and line.result.refusal is None


def _severity(line: ScenarioLine) -> tuple[bool, bool, int, int]:
    """Return a key that sorts lines from harmless to worst: by data lost, then harm, then interruption.

    Among lines that lose data, and among those that do not, a wait counts least: it only continues what an action
    began.
    """
    result = line.result
    is_action = result.action.kind is not ActionKind.WAIT
    return result.lost_us != 0, is_action, list(Harm).index(line.harm), _interruption_us(result)


def _interruption_us(result: ActionResult) -> int:
    return max(result.protected_outage_us, result.io_pause_us)


def _interruptions(simulated: SimulatedScenario, result: ActionResult) -> Iterator[Message]:
    """Yield a phrase for each way in which the action interrupted VMs, such as "3 VMs down"."""
    design = simulated.design
    down = result.reported_down
    if result.unconverged:
        yield unconverged_clause(design, result.unconverged)
    elif result.protected_restarts:
        time = duration_text(_restart_outage_us(simulated, result))
        yield msg("{time} to restart {vms}", time=time, vms=_counted(design, result.protected_restarts))
    elif result.protected_outage_us and is_only_pause(design, result):
        yield stop_fact(design, result)
    elif result.protected_outage_us and not down:
        yield duration_text(result.protected_outage_us)
    if pause := other_vms_pause(result):
        yield pause
    if down:
        # The time is left out: an outage that goes on is only as long as the action happens to be.
        yield msg("{vms} down", vms=_counted(design, down))
    if result.io_pause_us > result.protected_outage_us:
        yield msg("disks pause for {time}", time=duration_text(result.io_pause_us))
    if planned := planned_off_fact(design, result):
        yield planned
    if result.reported_shut_down:
        yield msg("{vms} off as planned", vms=_counted(design, result.reported_shut_down))


def _restart_outage_us(simulated: SimulatedScenario, result: ActionResult) -> int:
    """Return the longest outage of the VMs that the action restarted.

    The action's outage also covers the VMs that stay down, which may have stopped long before those that restart.
    """
    state = simulated.timeline.steps[result.steps[-1]].state
    restarted = set(result.protected_restarts)
    return min(result.protected_outage_us, max(vm.outage_us for vm in state.vms if vm.id in restarted))


def _counted(design: Design, vm_ids: Sequence[str]) -> Message:
    return counted(len(vm_ids), roles=not all(design.vm(vm_id).is_vm for vm_id in vm_ids))
