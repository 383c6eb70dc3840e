"""A finished run: its steps with their complete states, and lookup by time. Stepping back is just a lookup."""

from bisect import bisect_right
from dataclasses import dataclass
from enum import StrEnum

from msgspec import Struct

from designer.base.lazy import cached_property
from designer.base.texts import Message
from designer.engine.kernel.fingerprint import state_digest, states_digest
from designer.engine.kernel.outages import EndedOutage, OutageKind, OutageStart, outages_ending
from designer.engine.kernel.safety import Violation
from designer.engine.kernel.state import ClusterState, Phase, Procedure, ProcedureKind, Stage, VmCondition, VmState
from designer.engine.kernel.step_kind import StepKind
from designer.model.scenario import Action
from designer.resilience.cluster.votes import Quorum

_WITHOUT_SESSIONS = frozenset({VmCondition.OFF, VmCondition.FAILED, VmCondition.SAVED, VmCondition.STARTING})


class RunOutcome(StrEnum):
    """How a run ended. The first four apply to migrations, the others to runs with faults only."""

    COMPLETED = "completed"
    CANCELLED = "cancelled"
    FAILED = "failed"
    REFUSED = "refused"
    UNAFFECTED = "unaffected"
    RECOVERED = "recovered"
    STOPPED = "stopped"

    @property
    def is_favourable(self) -> bool:
        """Whether every request completed, or all VMs recovered automatically."""
        return self in {RunOutcome.COMPLETED, RunOutcome.RECOVERED, RunOutcome.UNAFFECTED}


class Step(Struct, frozen=True, gc=False):
    """Something that happened at ``time_us``, with the state right after it.

    ``duration_us`` is the duration of what begins here (0 if instantaneous). ``subject`` is an element's id; ``before``
    and ``after`` are its state names. ``cause`` is the number of the step that led here. ``kind`` is what happens and
    ``text`` says it; ``why`` is the reason, ``otherwise`` what would happen without it, ``source`` the rule's source.

    ``action`` is the index, in ``Timeline.actions``, of the action from which the step follows. A step that counts the
    votes keeps that ``count``, since the state has the votes as they are adjusted afterwards.
    """

    n: int
    time_us: int
    duration_us: int
    phase: Phase
    subject: str
    before: str
    after: str
    cause: int | None
    text: Message
    why: Message
    otherwise: Message
    source: str
    state: ClusterState
    kind: StepKind = StepKind.OTHER
    action: int | None = None
    count: Quorum | None = None

    @property
    def end_us(self) -> int:
        return self.time_us + self.duration_us

    @property
    def pauses_io(self) -> bool:
        """Whether I/O waits for the step's duration while the VMs count as running."""
        return self.kind in {StepKind.IO_PAUSED, StepKind.PATH_FAILOVER}

    @property
    def digest(self) -> str:
        """Hash of the state after this step."""
        return state_digest(self.state)


class Interval(Struct, frozen=True):
    """Something in progress at a moment, from ``start_us`` to ``end_us``; ``fraction`` of it is done (0 to 1).

    ``round`` and ``volume_kib`` belong to memory rounds. ``source`` and ``target`` are nodes, or arrays of a resync.
    """

    kind: ProcedureKind
    stage: Stage
    subject: str
    source: str
    target: str
    start_us: int
    end_us: int
    fraction: float

    @property
    def phase(self) -> Phase:
        return self.stage.phase

    @property
    def round(self) -> int:
        """The memory round, from 1; 0 outside the memory phase."""
        return self.stage.round

    @property
    def volume_kib(self) -> int:
        """Total KiB that the memory round sends."""
        return self.stage.volume_kib


class Moment(Struct, frozen=True):
    """One instant of a run: the last step at or before it, the state, and what is in progress."""

    time_us: int
    step: Step
    state: ClusterState
    intervals: tuple[Interval, ...]


class SentRound(Struct, frozen=True):
    """One pre-copy round of a live migration: its number, the volume sent and the time taken."""

    n: int
    vm: str
    volume_kib: int
    time_us: int

    @property
    def sent_mib(self) -> float:
        return self.volume_kib / 1024

    @property
    def time_s(self) -> float:
        return self.time_us / 1_000_000


class LinkChange(Struct, frozen=True):
    """The states before links have degraded or recovered, and after all that follows from it at once."""

    before: ClusterState
    after: ClusterState


class ActionResult(Struct, frozen=True):
    """What happened from an action's start until the cluster had settled.

    Actions that overlap share their steps, but each has only its own moves, restarts, outages and lost changes. One
    that ends an outage, such as a repair, reports it too. ``busy_us`` is the time that its own work took, until
    that was done or, if it ``is_cut_short``, given up.

    ``steps`` are the indices of those steps, and ``refusal`` says why the action changed nothing. ``outcome`` is that
    of its moves, or None if it asked for none; ``moved`` names the VMs and LUNs that arrived, and ``stayed`` the rest.
    ``why_stayed`` has the text of the step that says why, for each of those.

    ``outage_us`` is its longest outage, counted from that outage's beginning, whether or not it has ended. A
    VM that was shut down on purpose counts only once it runs again. ``vms_down`` are down at the end, for any reason,
    and ``shut_down`` are those of them that an administrator has shut down.
    ``lost_us`` is the longest time of lost changes: 0 without a loss, and None if that has no bound.
    ``vm_pause_us`` is the longest outage of a VM that ran before the action and continued without a restart.
    ``restart_outage_us`` is the longest of those that restarted, unless they were off as planned.

    ``planned_off`` are those of ``vms_down`` that stay off as their tier plans. ``back_from_planned_off`` did so
    before, and run again after at most ``planned_off_us``. ``protected_outage_us`` is ``outage_us`` without both.
    """

    action: Action
    start_us: int
    end_us: int
    steps: range
    refusal: Message | None = None
    outcome: RunOutcome | None = None
    moved: tuple[str, ...] = ()
    stayed: tuple[str, ...] = ()
    restarted: tuple[str, ...] = ()
    outage_us: int = 0
    io_pause_us: int = 0
    vms_down: tuple[str, ...] = ()
    lost_us: int | None = 0
    why_stayed: tuple[Message, ...] = ()
    shut_down: tuple[str, ...] = ()
    vm_pause_us: int = 0
    planned_off: tuple[str, ...] = ()
    back_from_planned_off: tuple[str, ...] = ()
    planned_off_us: int = 0
    protected_outage_us: int = 0
    busy_us: int = 0
    restart_outage_us: int = 0
    is_anything_left: bool = False
    """Whether a drain finds or leaves a VM on a paused node, or a failback a VM or a volume elsewhere."""
    test_steps: tuple[Step, ...] = ()
    """Its steps that say what has become of a test failover, without those about a single copy."""
    is_cut_short: bool = False
    own_down: tuple[str, ...] = ()
    """Those of ``vms_down`` that the action has stopped, has kept off, could have brought back, or has waited for."""
    continued: tuple[str, ...] = ()
    """The VMs that were saved or paused before the action, and run again without a restart."""
    crashed_in_shutdown: tuple[str, ...] = ()
    """Those of ``shut_down`` that failed before their shutdown was over."""
    live_pause_us: int = 0
    """The longest of its outages that was the pause of a live migration."""
    unconverged: tuple[str, ...] = ()
    """The VMs in whose outage a memory copy did not converge. The result's times are then not shown."""
    link_change: LinkChange | None = None

    @property
    def left_down(self) -> tuple[str, ...]:
        """The VMs that are down at the end, except those that were shut down or are off as planned."""
        as_planned = {*self.planned_off, *self.shut_down}
        return tuple(vm_id for vm_id in self.vms_down if vm_id not in as_planned)

    @property
    def reported_down(self) -> tuple[str, ...]:
        """Those of ``left_down`` that the action's result reports."""
        return self._own(self.left_down)

    @property
    def reported_planned_off(self) -> tuple[str, ...]:
        return self._own(self.planned_off)

    @property
    def reported_shut_down(self) -> tuple[str, ...]:
        """The VMs that the action has shut down cleanly."""
        return tuple(vm_id for vm_id in self._own(self.shut_down) if vm_id not in self.crashed_in_shutdown)

    @property
    def has_other_outage(self) -> bool:
        """Whether VMs are down at the end in whose outage the action has no part, and which nobody has shut down."""
        return not set(self.vms_down) <= {*self.own_down, *self.shut_down}

    def _own(self, vm_ids: tuple[str, ...]) -> tuple[str, ...]:
        own = set(self.own_down)
        return tuple(vm_id for vm_id in vm_ids if vm_id in own)

    @property
    def protected_restarts(self) -> tuple[str, ...]:
        """The VMs that restarted, except those that had been off as planned."""
        as_planned = set(self.back_from_planned_off)
        return tuple(vm_id for vm_id in self.restarted if vm_id not in as_planned)


@dataclass(frozen=True)
class Timeline:
    """All steps of a run in order, numbered from 1, and the run's totals.

    ``blackout_us`` is the longest interruption of any VM; an ongoing one counts up to the end of the run. ``sent_kib``
    covers the memory rounds and the remainder sent during the blackout. ``violations`` is empty unless the engine has a
    bug. ``tcp_tolerance_us`` is the longest interruption that guest TCP sessions survive. ``further`` lists the
    additional resources of groups as (VM, id, name). ``planned_off`` are those of ``still_down`` that stay off as
    their tier plans; ``blackout_us`` leaves them out, and those that are ``shut_down`` too.

    ``actions`` holds the result of each action, in the order in which they began. ``planned_outages`` are those in
    which a VM stayed off as its tier plans, whether or not it runs again.
    """

    design: str
    start: ClusterState
    steps: tuple[Step, ...]
    outcome: RunOutcome
    total_us: int
    blackout_us: int
    sent_kib: int
    rounds: tuple[SentRound, ...]
    violations: tuple[Violation, ...]
    tcp_tolerance_us: int = 20_000_000
    further: tuple[tuple[str, str, str], ...] = ()
    planned_off: frozenset[str] = frozenset()
    actions: tuple[ActionResult, ...] = ()
    planned_outages: frozenset[OutageStart] = frozenset()

    def resource_name(self, vm_id: str, key: str) -> str:
        """Return a resource's display name: its type, or its own name if it is an additional resource."""
        return next((name for vm, resource, name in self.further if (vm, resource) == (vm_id, key)), str(key))

    def state_after(self, step: int) -> ClusterState:
        """Return the state after the step with this index, or the initial state for a negative index."""
        return self.steps[step].state if step >= 0 else self.start

    @property
    def end(self) -> ClusterState:
        """The state after the last step."""
        return self.steps[-1].state if self.steps else self.start

    @cached_property
    def still_down(self) -> tuple[str, ...]:
        """The VMs that were running and are still down at the end of the run, in design order."""
        return tuple(vm.id for vm in self.end.vms if vm.down_since_us is not None)

    @cached_property
    def left_down(self) -> tuple[str, ...]:
        """The VMs that are down at the end of the run, except those that were shut down or are off as planned."""
        as_planned = self.planned_off.union(self.shut_down)
        return tuple(vm_id for vm_id in self.still_down if vm_id not in as_planned)

    @property
    def shut_down(self) -> tuple[str, ...]:
        """The VMs that an administrator has shut down and not started again."""
        return tuple(vm.id for vm in self.end.vms if vm.is_shut_down)

    @cached_property
    def has_restart(self) -> bool:
        return any(vm.restarted for vm in self.end.vms)

    @cached_property
    def ended_outages(self) -> tuple[EndedOutage, ...]:
        """Every outage of a VM that is over, in the order of their ends."""
        outages = []
        booted: set[str] = set()
        before = self.start
        for step in self.steps:
            if step.kind is StepKind.VM_BOOTING:
                booted.add(step.subject)
            for vm, start_us, action in outages_ending(before.vms, step.state.vms, step.action):
                if (vm.id, start_us) in self.planned_outages:
                    kind = OutageKind.PLANNED_OFF
                elif vm.id in booted or step.time_us - start_us > self.tcp_tolerance_us:
                    kind = OutageKind.OUTAGE
                else:
                    kind = OutageKind.PAUSE
                outages.append(EndedOutage(vm.id, start_us, step.time_us, kind, action, vm.is_unconverged))
                booted.discard(vm.id)
            before = step.state
        return tuple(outages)

    def ended(self, kind: OutageKind) -> list[EndedOutage]:
        """Return the outages of this kind that are over."""
        return [outage for outage in self.ended_outages if outage.kind is kind]

    @cached_property
    def unconverged(self) -> tuple[str, ...]:
        """The VMs whose memory copy has not converged in some migration, so that their downtime is unknown."""
        return tuple(vm.id for vm in self.end.vms if vm.unconverged_since_us is not None)

    def has_unconverged_pause(self, start_us: int, end_us: int) -> bool:
        """Whether this time overlaps an outage that is over, and whose length cannot be estimated."""
        if not self.unconverged:
            return False
        unknown = (outage for outage in self.ended_outages if outage.is_unconverged)
        return any(outage.start_us < end_us and start_us < outage.end_us for outage in unknown)

    @cached_property
    def dropped_sessions(self) -> tuple[str, ...]:
        """The VMs whose TCP sessions are gone: booted again, down at the end, or interrupted for too long (S18)."""
        ran = {vm.id for vm in self.start.vms if vm.condition is VmCondition.RUNNING}
        return tuple(
            vm.id
            for vm in self.end.vms
            if vm.id in ran and (vm.restarted or _is_gone(vm) or vm.outage_us > self.tcp_tolerance_us)
        )

    @cached_property
    def io_pause_us(self) -> int:
        """The longest pause of I/O, for an arbitration or the failover of an iSCSI path."""
        return max((step.duration_us for step in self.steps if step.pauses_io), default=0)

    @cached_property
    def arbitration_pause_us(self) -> int:
        """The longest pause of I/O while active-active arrays arbitrate. Within the disk timeout it is no downtime."""
        return max((step.duration_us for step in self.steps if step.kind is StepKind.IO_PAUSED), default=0)

    @property
    def has_resync(self) -> bool:
        """Whether any pair is resynchronized during the run."""
        return any(step.phase is Phase.RESYNC for step in self.steps)

    @property
    def is_idle(self) -> bool:
        """Whether the requested migration had nothing to move, and no VM was interrupted."""
        has_moved = bool(self.end.moved) or any(result.moved or result.stayed for result in self.actions)
        return self.outcome is RunOutcome.COMPLETED and not has_moved and not self.blackout_us

    @property
    def is_lasting(self) -> bool:
        """Whether an outage is still ongoing, so that ``blackout_us`` is only a lower bound."""
        return bool(self.still_down)

    @property
    def data_sent_mib(self) -> float:
        """MiB sent over the migration network."""
        return self.sent_kib / 1024

    @cached_property
    def fingerprint(self) -> str:
        """Hash over all states in order: equal runs have equal fingerprints everywhere."""
        return states_digest((self.start, *(step.state for step in self.steps)))

    @cached_property
    def times_us(self) -> tuple[int, ...]:
        """The time of each step, ascending."""
        return tuple(step.time_us for step in self.steps)

    def index_at(self, time_us: int) -> int:
        """The index of the last step at or before ``time_us``; 0 before the first step."""
        return max(0, bisect_right(self.times_us, time_us) - 1)

    def at(self, time_us: int) -> Moment:
        """The moment at ``time_us``, clamped to the run. Raises IndexError for a run without steps."""
        time = min(max(time_us, 0), max(self.total_us, self.times_us[-1]))
        return self.moment(self.index_at(time), time)

    def at_step(self, index: int) -> Moment:
        """The moment right after step ``index``, counted from 0 and clamped to the run."""
        inside = min(max(index, 0), len(self.steps) - 1)
        return self.moment(inside, self.steps[inside].time_us)

    def moment(self, index: int, time_us: int) -> Moment:
        """The state after step ``index``, with what is in progress at ``time_us``."""
        step = self.steps[index]
        intervals = tuple(
            _interval(procedure, procedure.stages[procedure.index], time_us)
            for procedure in step.state.procedures
            if procedure.index >= 0
        )
        return Moment(time_us, step, step.state, intervals)


def _is_gone(vm: VmState) -> bool:
    """Whether the VM is off, or runs without its network."""
    return vm.down_since_us is not None if vm.condition is VmCondition.RUNNING else vm.condition in _WITHOUT_SESSIONS


def _interval(procedure: Procedure, stage: Stage, time_us: int) -> Interval:
    passed = time_us - procedure.since_us
    fraction = 1.0 if stage.duration_us <= 0 else min(1.0, max(0.0, passed / stage.duration_us))
    return Interval(
        kind=procedure.kind,
        stage=stage,
        subject=procedure.subject,
        source=procedure.source,
        target=procedure.target,
        start_us=procedure.since_us,
        end_us=procedure.since_us + stage.duration_us,
        fraction=fraction,
    )
