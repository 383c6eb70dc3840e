"""Gives each step of a run its topic, and groups consecutive steps on one topic into passages.

A run has too many steps to caption each. The four prechecks of a migration, for example, all have the topic ``CHECKS``
and become one passage. A step's topic follows from its kind and from whether it belongs to a migration. When many VMs
move or restart at once, their steps interleave and the topic would change at almost every step, so these steps get a
common topic first. Each action that finds the cluster settled is told apart from the one before.
"""

from collections.abc import Sequence
from enum import Enum, auto
from itertools import pairwise

from designer.base.record import record
from designer.base.texts import Message
from designer.engine.kernel.state import MOVEMENTS, REPLICA, ClusterState, Phase, Procedure, ProcedureKind, VmCondition
from designer.engine.kernel.step_kind import StepKind
from designer.engine.kernel.timeline import Step, Timeline
from designer.engine.kernel.tracking.differences import exchanged
from designer.storage.pair import COPYING

Caption = tuple[Message, Message | None]
"""A title and one line of detail."""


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
    NODE_DRAIN = auto()
    FAULT = auto()
    REPAIR = auto()
    VMS_DOWN = auto()
    VMS_FROZEN = auto()
    PREEMPTION = auto()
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
    FAILOVER = auto()
    SHUTDOWNS = auto()
    LAST_CHANGES = auto()
    REVERSAL = auto()
    REPLICAS_BOOT = auto()
    NEW_ADDRESSES = auto()
    REQUEST = auto()
    OPERATION = auto()
    WAIT = auto()
    POWER_OFF = auto()
    POWER_ON = auto()
    GUESTS_STOP = auto()
    OTHER = auto()


@record
class Passage:
    """Consecutive steps on one topic. ``before`` is the state before the first of them.

    ``has_roles`` is set for its caption if it concerns a role that is not a VM. ``parts`` are the passages
    that were joined into this one, if any. It ``follows_rest`` if it begins an action that found the cluster settled.
    """

    topic: Topic
    indices: range
    steps: tuple[Step, ...]
    before: ClusterState
    has_roles: bool = False
    parts: tuple["Passage", ...] = ()
    follows_rest: bool = False

    @property
    def after(self) -> ClusterState:
        return self.steps[-1].state


_TOPICS = {
    StepKind.FAULT: Topic.FAULT,
    StepKind.REPAIR: Topic.REPAIR,
    StepKind.HEARTBEATS_MISSED: Topic.HEARTBEATS,
    StepKind.REGROUP: Topic.REGROUP,
    StepKind.WITNESS_LOCKED: Topic.ARBITRATION,
    StepKind.QUORUM_RETAINED: Topic.QUORUM,
    StepKind.QUORUM_LOST: Topic.QUORUM,
    StepKind.ADMINISTRATOR_NEEDED: Topic.ADMINISTRATOR,
    StepKind.QUORUM_FORCED: Topic.FORCED_QUORUM,
    StepKind.NODE_ISOLATED: Topic.NODES_AWAITED,
    StepKind.NODE_AWAITED: Topic.NODES_AWAITED,
    StepKind.NODE_GIVEN_UP: Topic.NODES_GIVEN_UP,
    StepKind.VM_DOWN: Topic.VMS_DOWN,
    StepKind.GUEST_CRASHED: Topic.VMS_DOWN,
    StepKind.VM_TURNED_OFF: Topic.VMS_DOWN,
    StepKind.VM_PREEMPTED: Topic.PREEMPTION,
    StepKind.VM_STALLED: Topic.VMS_FROZEN,
    StepKind.VM_PAUSED: Topic.VMS_FROZEN,
    StepKind.DECISION_NEEDED: Topic.DECISION,
    StepKind.OWNER_CHANGED: Topic.TAKEOVER,
    StepKind.RESOURCE_GOING_ONLINE: Topic.TAKEOVER,
    StepKind.RESOURCE_ONLINE: Topic.TAKEOVER,
    StepKind.VM_BOOTING: Topic.BOOT,
    StepKind.VM_RUNNING: Topic.RUNNING,
    StepKind.VM_CONTINUED: Topic.RUNNING,
    StepKind.DISK_RESPONDS: Topic.RUNNING,
    StepKind.MOVE_REFUSED: Topic.MOVE_ENDS,
    StepKind.MOVE_CANCELLED: Topic.MOVE_ENDS,
    StepKind.MOVE_FAILED: Topic.MOVE_ENDS,
    StepKind.MOVE_ABORTED: Topic.MOVE_ENDS,
    StepKind.MOVE_ROLLED_BACK: Topic.MOVE_ENDS,
    StepKind.VOLUME_MOVE_REFUSED: Topic.MOVE_ENDS,
    StepKind.NODE_DRAINED: Topic.NODE_DRAIN,
    StepKind.FAILBACK_REQUESTED: Topic.FAILBACK,
    StepKind.REPLICATION_STOPPED: Topic.REPLICATION_STOPS,
    StepKind.ARRAYS_SEPARATED: Topic.REPLICATION_STOPS,
    StepKind.WRITES_UNREPLICATED: Topic.UNREPLICATED,
    StepKind.IN_SYNC: Topic.IN_SYNC,
    StepKind.MANUAL_RESUME: Topic.RESUMPTION,
    StepKind.MANUAL_PROMOTION: Topic.PROMOTION,
    StepKind.COPY_PROMOTED: Topic.PROMOTION,
    StepKind.MEDIATOR_LOST: Topic.MEDIATOR_MISSED,
    StepKind.IO_PAUSED: Topic.IO_PAUSE,
    StepKind.IO_RESUMED: Topic.IO_RESUMES,
    StepKind.IO_REDIRECTED: Topic.REDIRECTED,
    StepKind.VOLUME_PAUSED: Topic.VOLUME_PAUSE,
    StepKind.VOLUME_RESUMED: Topic.VOLUME_SWITCH,
    StepKind.VOLUME_OWNER_CHANGED: Topic.VOLUME_SWITCH,
    StepKind.POOL_DEGRADED: Topic.POOL,
    StepKind.POOL_OFFLINE: Topic.POOL,
    StepKind.POOL_ONLINE: Topic.POOL,
    StepKind.POOL_REPAIR_STARTED: Topic.POOL,
    StepKind.POOL_REPAIR_INTERRUPTED: Topic.POOL,
    StepKind.POOL_REPAIR_BLOCKED: Topic.POOL,
    StepKind.POOL_REPAIRED: Topic.POOL,
    StepKind.FAILOVER_STARTED: Topic.FAILOVER,
    StepKind.ACTION_REFUSED: Topic.REQUEST,
    StepKind.SITE_EVACUATED: Topic.REQUEST,
    StepKind.NODE_RESUMED: Topic.REQUEST,
    StepKind.SHUTDOWN_REQUESTED: Topic.REQUEST,
    StepKind.VM_START_REQUESTED: Topic.OPERATION,
    StepKind.VOTE_CHANGED: Topic.OPERATION,
    StepKind.WITNESS_MOVED: Topic.OPERATION,
    StepKind.PREFERENCE_CHANGED: Topic.OPERATION,
    StepKind.WAITING: Topic.WAIT,
    StepKind.SWITCHED_OFF: Topic.POWER_OFF,
    StepKind.SWITCHED_ON: Topic.POWER_ON,
}
_TOPICS_IN_A_FAILOVER = {
    (StepKind.VM_SHUT_DOWN, Phase.OFFLINE): Topic.SHUTDOWNS,
    (StepKind.PENDING_WRITES_SENT, Phase.REPLICATION): Topic.LAST_CHANGES,
    (StepKind.REPLICATION_REVERSED, Phase.REPLICATION): Topic.REVERSAL,
    (StepKind.VM_BOOTING, Phase.ONLINE): Topic.REPLICAS_BOOT,
    (StepKind.VM_RUNNING, Phase.ONLINE): Topic.REPLICAS_BOOT,
    (StepKind.VM_RECONNECTED, Phase.RESUME): Topic.NEW_ADDRESSES,
}
"""The stages of one VM's failover with Hyper-V Replica, in their order."""
_TOPICS_IN_A_MOVE = {
    StepKind.STATE_CHECKED: Topic.CHECKS,
    StepKind.HOSTS_CHECKED: Topic.CHECKS,
    StepKind.MEMORY_CHECKED: Topic.CHECKS,
    StepKind.STORAGE_CHECKED: Topic.CHECKS,
    StepKind.MIGRATION_SET_UP: Topic.SETUP,
    StepKind.FIRST_ROUND: Topic.FIRST_ROUND,
    StepKind.LATER_ROUND: Topic.LATER_ROUNDS,
    StepKind.FINAL_COPY: Topic.PAUSE,
    StepKind.VM_SAVED: Topic.SAVE,
    StepKind.VM_SHUT_DOWN: Topic.SHUT_DOWN,
    StepKind.RESOURCE_GOING_OFFLINE: Topic.OFFLINE,
    StepKind.RESOURCE_OFFLINE: Topic.OFFLINE,
    StepKind.OWNER_CHANGED: Topic.OWNER,
    StepKind.RESOURCE_GOING_ONLINE: Topic.ONLINE,
    StepKind.RESOURCE_ONLINE: Topic.ONLINE,
    StepKind.VM_RESTORED: Topic.RESTORE,
    StepKind.VM_BOOTING: Topic.BOOT,
    StepKind.VM_RESUMED: Topic.RESUME,
    StepKind.VM_RUNNING: Topic.RESUME,
    StepKind.ROLLBACK_STARTED: Topic.ROLL_BACK,
    StepKind.CLEANED_UP: Topic.CLEAN_UP,
    StepKind.CLEAN_UP_SKIPPED: Topic.CLEAN_UP,
    StepKind.MOVE_AWAITS_NODES: Topic.CLEAN_UP,
    StepKind.MOVE_COMPLETED: Topic.CLEAN_UP,
}
"""The topics in the migration or move of a single VM."""

_SWAP_KINDS = frozenset(
    {
        StepKind.PENDING_WRITES_SENT,
        StepKind.STORAGE_FAILOVER,
        StepKind.STORAGE_TAKEOVER,
        StepKind.STORAGE_FAILBACK,
        StepKind.REPLICATION_REVERSED,
        StepKind.REVERSAL_FAILED,
        StepKind.CHANGES_COPIED_BACK,
        StepKind.VOLUME_FAILOVER,
        StepKind.IN_SYNC,
        StepKind.RESOURCE_GOING_ONLINE,
    }
)
"""In the phase of a role change, the steps that take the storage to the other site."""

_COPY_KINDS = frozenset(
    {
        StepKind.RESYNC_STARTED,
        StepKind.RESYNC_RUNNING,
        StepKind.RESYNC_INTERRUPTED,
        StepKind.BANDWIDTH_CHANGED,
        StepKind.SOURCE_UPDATING,
        StepKind.SOURCE_UPDATED,
        StepKind.REPLICATION_REVERSED,
    }
)
"""In the phase of a resynchronization, the steps of the copying."""

_RECOVERY = (Topic.TAKEOVER, Topic.BOOT, Topic.RUNNING)
"""The topics of a VM's restart, in their order."""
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
"""A step on one of these topics about a VM or a LUN does not interrupt the recovery or the migration of many VMs."""
_INSTANT_TOPICS = frozenset({Topic.FAULT, Topic.REPAIR, Topic.QUORUM, Topic.POWER_OFF, Topic.POWER_ON})
"""Steps on these topics share a passage only if they happen at the same instant."""
_TOLD_SINGLY = frozenset({Topic.POOL, Topic.REQUEST, Topic.OPERATION, Topic.WAIT})
"""Each step on these topics has its own caption."""


def passages_of(timeline: Timeline) -> tuple[Passage, ...]:
    """Split the run into passages that cover all steps. A migration's parts are told only if it is the only one."""
    spans = spans_between_rests(timeline)
    move_count = sum(len(moving_vms(timeline.steps[span.start : span.stop])) for span in spans)
    return tuple(passage for span in spans for passage in passages_in(timeline, span, has_several_moves=move_count > 1))


def passages_in(timeline: Timeline, span: range, *, has_several_moves: bool) -> tuple[Passage, ...]:
    """Split the steps with these indices into passages. No other step has a bearing on them."""
    steps = timeline.steps[span.start : span.stop]
    before = timeline.state_after(span.start - 1)
    vms_and_pairs = {vm.id for vm in before.vms} | {pair.id for pair in before.pairs}
    topics = _step_topics(steps, before, has_several_moves=has_several_moves)

    passages = []
    start = 0
    for end in range(1, len(steps) + 1):
        topic = topics[start]
        has_same_topic = end < len(steps) and topics[end] is topic
        if has_same_topic and _share_passage(topic, steps[start], steps[end], vms_and_pairs):
            continue
        passage = Passage(topic, span[start:end], steps[start:end], before, follows_rest=start == 0)
        passages.append(passage)
        start = end
        before = passage.after
    return tuple(passages)


def spans_between_rests(timeline: Timeline) -> list[range]:
    """Split the steps' indices before each action that overlaps no earlier one."""
    cuts = {0, len(timeline.steps)}
    busy_until = 0
    for result in timeline.actions:
        if result.steps.start >= busy_until:
            cuts.add(result.steps.start)
        busy_until = max(busy_until, result.steps.stop)
    return [range(start, stop) for start, stop in pairwise(sorted(cuts))]


def moving_vms(steps: tuple[Step, ...]) -> dict[str, Procedure]:
    """Return the first migration or move of each VM that has one during these steps."""
    by_vm: dict[str, Procedure] = {}
    seen: Sequence[Procedure] = ()
    for step in steps:
        for procedure in exchanged(seen, step.state.procedures)[1]:
            if procedure.kind in MOVEMENTS:
                by_vm.setdefault(procedure.subject, procedure)
        seen = step.state.procedures
    return by_vm


def movement_of(step: Step, before: ClusterState) -> Procedure | None:
    """Return the migration or move that a step of a VM or of its LUN belongs to."""
    for procedure in (*step.state.procedures, *before.procedures):
        swaps = step.phase is Phase.ROLE_CHANGE and procedure.phase is Phase.ROLE_CHANGE
        if procedure.kind in MOVEMENTS and (
            procedure.subject == step.subject or (swaps and step.subject in {pair.id for pair in before.pairs})
        ):
            return procedure
    return None


def _share_passage(topic: Topic, first: Step, later: Step, vms_and_pairs: set[str]) -> bool:
    """Whether two steps on one topic can be told under one caption."""
    is_same_instant = first.time_us == later.time_us
    if topic in _INSTANT_TOPICS:
        return is_same_instant
    if topic is Topic.OTHER:
        # The caption is the text of the first step, so the others must say the same, at most of another VM or LUN.
        is_same_change = first.kind is later.kind and first.before == later.before and first.after == later.after
        has_like_subject = first.subject == later.subject or {first.subject, later.subject} <= vms_and_pairs
        return is_same_instant and is_same_change and has_like_subject
    return topic not in _TOLD_SINGLY


def _step_topics(steps: tuple[Step, ...], before: ClusterState, *, has_several_moves: bool) -> list[Topic]:
    vms = {vm.id for vm in before.vms}
    pairs = {pair.id for pair in before.pairs}
    has_moves = bool(moving_vms(steps))
    volume_switch_times = {step.end_us for step in steps if step.kind is StepKind.VOLUME_PAUSED}
    failover_starts = {StepKind.FAILOVER_STARTED, StepKind.PLANNED_FAILOVER_STARTED}

    # First, each step by itself.
    topics = []
    for step in steps:
        topic = None
        if step.time_us in volume_switch_times and step.subject in pairs and _is_swap(step):
            topic = Topic.VOLUME_SWITCH
        elif has_moves:
            topic = _topic_in_move(step, before, several=has_several_moves)
        topics.append(topic or _topic(step, before, vms))
        before = step.state

    # Then common topics for the interleaved steps of many VMs.
    if not has_moves and any(step.kind in failover_starts for step in steps):
        topics = _join_failover(topics, steps)
    return _join_bulk(topics, steps, vms, pairs)


def _is_swap(step: Step) -> bool:
    return step.phase is Phase.ROLE_CHANGE and step.kind in _SWAP_KINDS


def _topic_in_move(step: Step, before: ClusterState, *, several: bool) -> Topic | None:
    """Return the topic of a step that advances a migration or move; None for any other step."""
    movement = movement_of(step, before)
    if movement is None:
        return None
    topic = Topic.SWAP if _is_swap(step) else _TOPICS_IN_A_MOVE.get(step.kind)
    if topic is None:
        return None
    if several:
        return Topic.MOVES
    return Topic.ROLL_BACK if movement.is_rollback else topic


def _topic(step: Step, before: ClusterState, vms: set[str]) -> Topic:
    if _is_swap(step):
        return Topic.TAKEOVER
    if step.phase is Phase.RESYNC and step.kind in _COPY_KINDS:
        return Topic.RESYNC
    if step.subject in vms and _stops_guest(step):
        return Topic.GUESTS_STOP
    topic = _TOPICS.get(step.kind, Topic.OTHER)
    if topic is Topic.MOVE_ENDS and step.subject == REPLICA:
        return Topic.OTHER
    if topic is Topic.IN_SYNC and any(pair.state in COPYING for pair in step.state.pairs):
        return Topic.RESYNC
    if topic is Topic.TAKEOVER and step.subject in vms and before.vm(step.subject).condition is VmCondition.RUNNING:
        return Topic.OTHER
    return topic


def _stops_guest(step: Step) -> bool:
    """Whether the step of a VM belongs to a clean shutdown that is no part of a move or a failover."""
    if step.kind is not StepKind.VM_SHUT_DOWN:
        return step.kind is StepKind.SWITCHED_OFF
    procedure = step.state.procedure_of(step.subject)
    return procedure is not None and procedure.kind is ProcedureKind.GUEST_POWER


def _join_failover(topics: list[Topic], steps: tuple[Step, ...]) -> list[Topic]:
    """Give the steps of overlapping Hyper-V Replica failovers the topic of the VM that is furthest ahead.

    The wait for clients to learn the new addresses is the exception: it is told only from the last boot on.
    """
    failover_topics: dict[int, Topic] = {}
    last_boot = 0
    for index, step in enumerate(steps):
        topic = _TOPICS_IN_A_FAILOVER.get((step.kind, step.phase))
        if topic is not None and topics[index] is not Topic.GUESTS_STOP:
            failover_topics[index] = topic
        if topic is Topic.REPLICAS_BOOT:
            last_boot = index
    has_new_addresses = Topic.NEW_ADDRESSES in failover_topics.values()

    order = list(_TOPICS_IN_A_FAILOVER.values())
    joined = list(topics)
    furthest = Topic.SHUTDOWNS
    for index, topic in failover_topics.items():
        if has_new_addresses and index >= last_boot:
            furthest = Topic.NEW_ADDRESSES
        elif topic is Topic.NEW_ADDRESSES:
            furthest = Topic.REPLICAS_BOOT  # other replicas are still booting
        else:
            furthest = max(furthest, topic, key=order.index)
        joined[index] = furthest
    return joined


def _join_bulk(topics: list[Topic], steps: tuple[Step, ...], vms: set[str], pairs: set[str]) -> list[Topic]:
    """Give the interleaved steps of many restarting or migrating VMs the topic of the VM that is furthest ahead.

    Asides between these steps take the topic too: for several VMs, TAKEOVER, RESYNC, BOOT, TAKEOVER becomes TAKEOVER,
    TAKEOVER, BOOT, BOOT. In the recovery of a single VM, every step keeps its topic.
    """
    joined: list[Topic] = []
    asides: list[Topic] = []  # held back until the next step shows whether the bulk goes on
    previous: Step | None = None  # the last step that was no aside
    for topic, step in zip(topics, steps, strict=True):
        if topic in _ASIDES and (step.subject in vms or step.subject in pairs):
            asides.append(topic)
            continue
        bulk_topic = None
        if previous is not None:
            bulk_topic = _continued_bulk_topic(joined[-1], topic, previous, step, vms=vms)
        if bulk_topic is None:
            joined += asides
            joined.append(topic)
        else:
            joined += [joined[-1]] * len(asides)
            joined.append(bulk_topic)
        asides.clear()
        previous = step
    return joined + asides


def _continued_bulk_topic(
    previous_topic: Topic, topic: Topic, previous: Step, step: Step, *, vms: set[str]
) -> Topic | None:
    """Return the topic of a step that continues the migration or the recovery of many VMs; otherwise None."""
    if previous_topic is Topic.MOVES and topic is Topic.MOVES:
        return Topic.MOVES
    if previous_topic in _RECOVERY and topic in _RECOVERY and _are_several_vms_busy(previous, step, vms):
        return max(previous_topic, topic, key=_RECOVERY.index)
    return None


def _are_several_vms_busy(previous: Step, step: Step, vms: set[str]) -> bool:
    """Whether the two steps and the procedures in progress concern more than one VM."""
    busy = {previous.subject, step.subject} & vms
    for procedure in step.state.procedures:
        if procedure.subject in vms:
            busy.add(procedure.subject)
        if len(busy) > 1:
            break
    return len(busy) > 1
