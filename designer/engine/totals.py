"""What a run's steps add up to: the longest outage, the memory sent, and the real durations of interrupted stages."""

from operator import attrgetter

from msgspec.structs import replace

from designer.engine.kernel.state import Act, ClusterState, Phase, Procedure, ProcedureKind
from designer.engine.kernel.timeline import SentRound, Step
from designer.engine.kernel.tracking.differences import exchanged
from designer.engine.transfer.bandwidth import sent_part


def longest_outage_us(end: ClusterState, total_us: int, planned_off: frozenset[str]) -> int:
    """Return the longest downtime of any VM; an ongoing outage counts up to the end of the run."""
    ongoing = [
        total_us - vm.down_since_us
        for vm in end.vms
        if vm.down_since_us is not None and vm.id not in planned_off and not vm.is_shut_down
    ]
    return max([*map(attrgetter("outage_us"), end.vms), *ongoing], default=0)


def shorten_interrupted(steps: list[Step], before: ClusterState, latest: Step) -> None:
    """Correct the durations of the earlier ``steps`` whose stages the ``latest`` step has cut short.

    A step is recorded when its stage begins, with the planned duration. If a memory round of 60 s is aborted after
    10 s, its step must last 10 s.
    """
    for procedure in _interrupted_procedures(before, latest):
        index = _index_of_stage_step(steps, procedure)
        if index is not None:
            steps[index] = replace(steps[index], duration_us=latest.time_us - procedure.since_us)


def _interrupted_procedures(before: ClusterState, step: Step) -> list[Procedure]:
    """Return the procedures, as they were ``before``, whose stage the step aborted or rescheduled before its end."""
    if step.state.procedures is before.procedures:
        return []
    old_versions, new_versions = exchanged(before.procedures, step.state.procedures)
    new_by_serial = {procedure.serial: procedure for procedure in new_versions}
    interrupted = []
    for old in old_versions:
        if not old.has_time_left(step.time_us):
            continue
        new = new_by_serial.get(old.serial)
        if new is None or not _is_in_same_stage(old, new):
            interrupted.append(old)
    return interrupted


def _is_in_same_stage(old: Procedure, new: Procedure) -> bool:
    return new.index == old.index and new.since_us == old.since_us and new.stage == old.stage


def _index_of_stage_step(steps: list[Step], procedure: Procedure) -> int | None:
    """Return the index of the step that began the procedure's current stage; None if the stage recorded no step.

    A step does not name its procedure, so it is recognized by its time, its subject and having a duration.
    """
    subject = procedure.moved_lun if procedure.kind is ProcedureKind.VOLUME else procedure.subject
    for index in reversed(range(len(steps))):
        step = steps[index]
        if step.time_us < procedure.since_us:
            break
        if step.subject == subject and _begins_stage(procedure, step):
            return index
    return None


def memory_sent(steps: list[Step]) -> tuple[tuple[SentRound, ...], int]:
    """Return the pre-copy rounds and the total KiB sent; an aborted round counts with the part it sent.

    Parts of a round that were sent at different bandwidths are merged.
    """
    rounds: dict[tuple[str, int, int], SentRound] = {}
    sent = 0
    for step in steps:
        if step.phase not in {Phase.MEMORY, Phase.STOP_AND_COPY}:
            continue
        procedure = step.state.procedure_of(step.subject)
        stage = None if procedure is None else procedure.stage
        if procedure is None or stage is None or not stage.volume_kib or not _begins_stage(procedure, step):
            continue
        part = sent_part(stage, step.duration_us)
        sent += part
        if stage.act is Act.SEND:
            key = (step.subject, procedure.serial, stage.round)
            known = rounds.get(key, SentRound(stage.round, step.subject, 0, 0))
            rounds[key] = replace(known, volume_kib=known.volume_kib + part, time_us=known.time_us + step.duration_us)
    return tuple(rounds.values()), sent


def _begins_stage(procedure: Procedure, step: Step) -> bool:
    return procedure.since_us == step.time_us and step.duration_us > 0
