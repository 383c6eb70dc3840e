"""Finds what each step of a run is about, from its phase and states, and groups like steps into passages."""

from enum import Enum, auto
from itertools import chain, groupby

from designer.base.record import record
from designer.engine.kernel.state import (
    MOVEMENTS,
    Act,
    ClusterState,
    Phase,
    Procedure,
    ProcedureKind,
    VmCondition,
    Waiting,
)
from designer.engine.kernel.timeline import Outcome, Step, Timeline
from designer.engine.kernel.tracking.differences import exchanged
from designer.model.array import PairState
from designer.storage.pair import COPYING


class Topic(Enum):
    """What a passage is about. ``OTHER`` is told in the words of its steps."""

    CHECKS = auto()
    SETUP = auto()
    FIRST_ROUND = auto()
    LATER_ROUNDS = auto()
    PAUSE = auto()
    SAVE = auto()
    SHUT_DOWN = auto()
    OFFLINE = auto()
    OWNER = auto()
    SWAP = auto()
    ONLINE = auto()
    RESTORE = auto()
    RESUME = auto()
    CLEAN_UP = auto()
    ROLL_BACK = auto()
    MOVE_ENDS = auto()
    MOVES = auto()
    DRAIN = auto()
    FAULT = auto()
    REPAIR = auto()
    VMS_DOWN = auto()
    VMS_FROZEN = auto()
    REPLICATION_STOPS = auto()
    UNREPLICATED = auto()
    RESYNC = auto()
    IN_SYNC = auto()
    HEARTBEATS = auto()
    REGROUP = auto()
    ARBITRATION = auto()
    QUORUM = auto()
    FORCED_QUORUM = auto()
    NODES_AWAITED = auto()
    NODES_GIVEN_UP = auto()
    ADMINISTRATOR = auto()
    DECISION = auto()
    PROMOTION = auto()
    RESUMPTION = auto()
    FAILBACK = auto()
    TAKEOVER = auto()
    BOOT = auto()
    RUNNING = auto()
    MEDIATOR_MISSED = auto()
    IO_PAUSE = auto()
    IO_RESUMES = auto()
    VOLUME_PAUSE = auto()
    VOLUME_SWITCH = auto()
    REDIRECTED = auto()
    POOL = auto()
    OTHER = auto()


@record
class Passage:
    """Consecutive steps on one topic. ``before`` is the state before the first of them."""

    topic: Topic
    indices: range
    steps: tuple[Step, ...]
    before: ClusterState

    @property
    def after(self) -> ClusterState:
        return self.steps[-1].state


_BY_PHASE = {
    Phase.PRE_CHECK: Topic.CHECKS,
    Phase.SETUP: Topic.SETUP,
    Phase.STOP_AND_COPY: Topic.PAUSE,
    Phase.OFFLINE: Topic.OFFLINE,
    Phase.ROLE_CHANGE: Topic.SWAP,
    Phase.ONLINE: Topic.ONLINE,
    Phase.RESUME: Topic.RESUME,
    Phase.CLEAN_UP: Topic.CLEAN_UP,
}
_BY_ACT = {
    Act.SAVE: Topic.SAVE,
    Act.SHUT_DOWN: Topic.SHUT_DOWN,
    Act.OWNER: Topic.OWNER,
    Act.RESTORE: Topic.RESTORE,
    Act.BOOT: Topic.BOOT,
}
_MEMBERSHIP = {Act.DETECT: Topic.HEARTBEATS, Act.REGROUP: Topic.REGROUP, Act.ARBITRATE: Topic.ARBITRATION}
_BY_CONDITION = {
    VmCondition.FAILED: Topic.VMS_DOWN,
    VmCondition.STALLED: Topic.VMS_FROZEN,
    VmCondition.PAUSED_CRITICAL: Topic.VMS_FROZEN,
    VmCondition.STARTING: Topic.BOOT,
    VmCondition.RUNNING: Topic.RUNNING,
}
_RECOVERY = (Topic.TAKEOVER, Topic.BOOT, Topic.RUNNING)
_BULK = frozenset({*_RECOVERY, Topic.MOVES})
_ASIDES = frozenset(
    {
        Topic.OTHER,
        Topic.REDIRECTED,
        Topic.DECISION,
        Topic.REPLICATION_STOPS,
        Topic.UNREPLICATED,
        Topic.RESYNC,
        Topic.IN_SYNC,
    }
)
_POOL_STATES = frozenset({"Healthy", "In Service", "Degraded", "Offline"})
_REPLICATING = frozenset({PairState.SYNCHRONIZED, PairState.CONSISTENT})


def passages_of(timeline: Timeline) -> tuple[Passage, ...]:
    """Split the run into passages that cover all steps in order."""
    steps = timeline.steps
    states = (timeline.start, *(step.state for step in steps))
    kinds = {vm.id: "vm" for vm in timeline.start.vms} | {pair.id: "pair" for pair in timeline.start.pairs}
    moving = moving_vms(steps)
    movements = [movement_of(step, before) if moving else None for step, before in zip(steps, states, strict=False)]
    topics = [
        _storage_topic(step, before, movement)
        or _topic(step, before, kinds.get(step.subject), movement, several=len(moving) > 1)
        for step, before, movement in zip(steps, states, movements, strict=False)
    ]
    _mark_volume_switches(topics, steps, kinds)
    _join_bulk(topics, steps, kinds)
    _mark_pair_operations(topics, steps, kinds)

    def likeness(index: int) -> tuple[object, ...]:
        step = steps[index]
        if topics[index] is Topic.OTHER:
            return step.time_us, step.phase, step.before, step.after, kinds.get(step.subject, step.n)
        if topics[index] is Topic.POOL:
            return Topic.POOL, step.n
        return (topics[index], step.time_us if topics[index] in {Topic.FAULT, Topic.REPAIR, Topic.QUORUM} else None)

    runs = (list(indices) for _, indices in groupby(range(len(steps)), likeness))
    return tuple(
        Passage(topics[run[0]], range(run[0], run[-1] + 1), steps[run[0] : run[-1] + 1], states[run[0]]) for run in runs
    )


def moving_vms(steps: tuple[Step, ...]) -> dict[str, Procedure]:
    """Return the first migration or move of each VM that has one during these steps."""
    found: dict[str, Procedure] = {}
    seen: tuple[Procedure, ...] = ()
    for step in steps:
        for procedure in exchanged(seen, step.state.procedures)[1]:
            if procedure.kind in MOVEMENTS:
                found.setdefault(procedure.subject, procedure)
        seen = step.state.procedures
    return found


def movement_of(step: Step, before: ClusterState) -> Procedure | None:
    """Return the migration or move that a step of a VM or of its LUN belongs to."""
    for procedure in (*step.state.procedures, *before.procedures):
        swaps = step.phase is Phase.ROLE_CHANGE and procedure.phase is Phase.ROLE_CHANGE
        if procedure.kind in MOVEMENTS and (
            procedure.subject == step.subject or (swaps and step.subject in {pair.id for pair in before.pairs})
        ):
            return procedure
    return None


def _topic(step: Step, before: ClusterState, kind: str | None, movement: Procedure | None, *, several: bool) -> Topic:
    if kind is None:
        return _cluster_topic(step, before)
    if any(
        moved.vm == step.subject and moved.outcome != Outcome.COMPLETED and moved not in before.moved
        for moved in step.state.moved
    ):
        return Topic.MOVE_ENDS
    if movement is not None and (step.phase in _BY_PHASE or step.phase is Phase.MEMORY):
        return Topic.MOVES if several else _movement_topic(step, before, movement)
    return _vm_topic(step, before) if kind == "vm" else _pair_topic(step, before)


def _storage_topic(step: Step, before: ClusterState, movement: Procedure | None) -> Topic | None:
    """Return the topic of a step of the mediator, an I/O pause, a volume move, a redirection or the pool."""
    state = step.state
    move = next((found for found in state.procedures if found.kind is ProcedureKind.VOLUME and found.stage), None)
    act = move.stage.act if move is not None and move.stage is not None else None
    is_own = step.phase is not Phase.DETECT and step.phase is not Phase.REGROUP and movement is None
    is_repair = step.phase in {Phase.REGROUP, Phase.RESYNC} and {step.before, step.after} <= _POOL_STATES
    rules = (
        (step.phase is Phase.ARBITRATE and state.mediator_missed > before.mediator_missed, Topic.MEDIATOR_MISSED),
        (step.phase is Phase.ARBITRATE and len(state.io_pauses) > len(before.io_pauses), Topic.IO_PAUSE),
        (step.phase is Phase.ARBITRATE and len(state.io_pauses) < len(before.io_pauses), Topic.IO_RESUMES),
        (is_own and act is Act.HOLD_VOLUME, Topic.VOLUME_PAUSE),
        (is_repair, Topic.POOL),
        (step.before == step.after and not step.duration_us and _is_redirected(step, before), Topic.REDIRECTED),
    )
    return next((topic for applies, topic in rules if applies), None)


def _is_redirected(step: Step, before: ClusterState) -> bool:
    """Whether the step's VM begins to use redirected access."""
    if step.state.vms is before.vms:
        return False
    vms = zip(before.vms, step.state.vms, strict=True)
    return any(new.id == step.subject and new.through and not old.through for old, new in vms)


def _movement_topic(step: Step, before: ClusterState, movement: Procedure) -> Topic:
    stage = movement.stage
    if movement.source == movement.target:
        return Topic.ROLL_BACK
    is_remark = step.before == step.after and not step.duration_us and step.state.procedures == before.procedures
    if stage is None or is_remark or (stage.act is Act.WAIT and stage.phase is Phase.PRE_CHECK):
        return Topic.OTHER
    if step.phase is Phase.MEMORY:
        return Topic.LATER_ROUNDS if stage.round > 1 else Topic.FIRST_ROUND
    return _BY_ACT.get(stage.act, _BY_PHASE[step.phase])


def _vm_topic(step: Step, before: ClusterState) -> Topic:
    if step.before != step.after and step.after in _BY_CONDITION:
        return _BY_CONDITION[VmCondition(step.after)]
    if step.phase is Phase.MANUAL and step.state.vm(step.subject).waits_for is Waiting.PERSON:
        return Topic.DECISION
    procedure = step.state.procedure_of(step.subject)
    stage = None if procedure is None else procedure.stage
    advances = stage is not None and stage.act in {Act.OWNER, Act.RESOURCE} and step.before != step.after
    if advances and step.phase is Phase.RESTART and before.vm(step.subject).condition is not VmCondition.RUNNING:
        return Topic.TAKEOVER
    return Topic.TAKEOVER if step.phase is Phase.ROLE_CHANGE else Topic.OTHER


def _pair_topic(step: Step, before: ClusterState) -> Topic:
    if step.phase is Phase.RESYNC and (step.before in COPYING or step.after in COPYING):
        is_done = step.after in _REPLICATING and not any(pair.state in COPYING for pair in step.state.pairs)
        return Topic.IN_SYNC if is_done else Topic.RESYNC
    if step.phase is Phase.MANUAL or step.before == step.after:
        return Topic.OTHER
    if step.phase in {Phase.RESTART, Phase.ROLE_CHANGE}:
        return Topic.TAKEOVER
    if step.before in _REPLICATING and step.after in {PairState.PARTITIONED, PairState.SUSPENDED}:
        return Topic.REPLICATION_STOPS
    if step.after == PairState.SUSPENDED and step.state.pair(step.subject).copy != before.pair(step.subject).copy:
        return Topic.UNREPLICATED
    return Topic.IN_SYNC if step.after in _REPLICATING else Topic.OTHER


def _cluster_topic(step: Step, before: ClusterState) -> Topic:
    quorum = step.state.quorum
    procedure, earlier = step.state.procedure_of(step.subject), before.procedure_of(step.subject)
    act = procedure.stage.act if procedure is not None and procedure.stage is not None else None
    is_cluster = step.subject == "cluster"
    was_isolated = earlier is not None and earlier.kind is ProcedureKind.ISOLATION
    rules = (
        (step.phase is Phase.DETECT and (step.before, step.after) == ("up", "down"), Topic.FAULT),
        (step.phase is Phase.DETECT and (step.before, step.after) == ("down", "up"), Topic.REPAIR),
        (step.phase is Phase.PRE_CHECK and (step.before, step.after) == ("up", "paused"), Topic.DRAIN),
        (
            step.phase is Phase.MANUAL and quorum.forced_by == step.subject != before.quorum.forced_by,
            Topic.FORCED_QUORUM,
        ),
        (step.phase is Phase.PRE_CHECK and is_cluster and bool(step.state.queue) and not before.queue, Topic.FAILBACK),
        (step.phase is Phase.MANUAL and is_cluster and not quorum.living, Topic.ADMINISTRATOR),
        (is_cluster and (step.before != step.after or quorum.settled > before.quorum.settled), Topic.QUORUM),
        (act is Act.ISOLATE and step.duration_us > 0, Topic.NODES_AWAITED),
        (was_isolated and step.phase is Phase.REGROUP and step.subject not in quorum.living, Topic.NODES_GIVEN_UP),
    )
    topic = next((topic for applies, topic in rules if applies), Topic.OTHER)
    return _MEMBERSHIP[act] if act in _MEMBERSHIP and is_cluster and step.duration_us else topic


def _mark_volume_switches(topics: list[Topic], steps: tuple[Step, ...], kinds: dict[str, str]) -> None:
    """Find the steps in which a moved volume changes sides and owner: those of LUNs at the end of an I/O pause."""
    ends = {step.end_us for topic, step in zip(topics, steps, strict=True) if topic is Topic.VOLUME_PAUSE}
    for index, step in enumerate(steps):
        is_switch = step.phase in {Phase.ROLE_CHANGE, Phase.ONLINE, Phase.RESUME} and not step.duration_us
        if is_switch and step.time_us in ends and kinds.get(step.subject) == "pair":
            topics[index] = Topic.VOLUME_SWITCH


def _mark_pair_operations(topics: list[Topic], steps: tuple[Step, ...], kinds: dict[str, str]) -> None:
    """Find the promotions and resumptions that an administrator starts. A rejected one changes no pair."""
    manual = [
        index
        for index, step in enumerate(steps)
        if topics[index] is Topic.OTHER and step.phase is Phase.MANUAL and kinds.get(step.subject) == "pair"
    ]
    promoted_at = {steps[index].end_us for index in manual if steps[index].duration_us}
    resyncs = {(step.subject, step.time_us) for step in steps if step.phase is Phase.RESYNC}
    for index in manual:
        step = steps[index]
        if step.duration_us or (step.time_us in promoted_at and step.before != step.after):
            topics[index] = Topic.PROMOTION
        elif step.before == step.after and (step.subject, step.time_us) in resyncs:
            topics[index] = Topic.RESUMPTION


def _join_bulk(topics: list[Topic], steps: tuple[Step, ...], kinds: dict[str, str]) -> None:
    """Give the interleaved steps of many VMs one topic, that of the VM which is furthest ahead.

    Remarks on VMs and LUNs in between belong to it. Those in the recovery of a single VM keep their own beats.
    """
    last: int | None = None
    for index, (topic, step) in enumerate(zip(tuple(topics), steps, strict=True)):
        if topic not in _BULK:
            if topic not in _ASIDES or step.subject not in kinds:
                last = None
            continue
        if last is not None and (topic is Topic.MOVES) == (topics[last] is Topic.MOVES):
            running = (procedure.subject for procedure in step.state.procedures)
            vms = (
                subject for subject in chain((step.subject, steps[last].subject), running) if kinds.get(subject) == "vm"
            )
            first = next(vms, None)
            if topic is Topic.MOVES or any(subject != first for subject in vms):
                topics[last:index] = [topics[last]] * (index - last)
                if topic in _RECOVERY:
                    topics[index] = max(topic, topics[last], key=_RECOVERY.index)
        last = index
