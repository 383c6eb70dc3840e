"""Give each action its own result, in one pass over the steps, and a sequence its outcome.

Every step, move and outage names the action from which it follows. If an empty S2 fails, and P1 seven seconds later,
both actions last until the VMs of P1 run again, but only the second reports their outage.
"""

from collections import Counter
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from copy import replace

from designer.base.lazy import cached_property
from designer.base.texts import Message
from designer.engine.kernel.outages import OutageStart, outages_ending
from designer.engine.kernel.state import (
    ON_A_NODE,
    ClusterState,
    CopyCondition,
    Moved,
    Phase,
    ProcedureKind,
    VmCondition,
    VmState,
)
from designer.engine.kernel.step_kind import StepKind
from designer.engine.kernel.timeline import ActionResult, LinkChange, RunOutcome, Step
from designer.engine.kernel.tracking.differences import changed_places
from designer.engine.sequence.clock import ActionClock, broken_off
from designer.engine.sequence.counterfactuals import Counterfactuals, Replay
from designer.engine.sequence.power_watch import PowerWatch
from designer.engine.sequence.schedule import ActionSpan
from designer.model.scenario import MOVEMENT_KINDS, RECOVERIES, Action, ActionKind
from designer.resilience.cluster.fault_syntax import LossKind

_SINGLE_MOVES = frozenset({ActionKind.MIGRATE, ActionKind.QUICK, ActionKind.MOVE})
_MOVING = frozenset({*MOVEMENT_KINDS, ActionKind.EVACUATE, ActionKind.RESUME})
_POWER = frozenset({ActionKind.SHUTDOWN, ActionKind.START})
_TEST_RESULTS = frozenset(
    {StepKind.TEST_COPIES_NOT_STARTED, StepKind.TEST_READY, StepKind.TEST_COPIES_LOST, StepKind.TEST_ENDED}
)


class PlannedOutages:
    """Remembers the outages in which a VM was off as planned when an action ended."""

    def __init__(self, planned_off_in: Callable[[ClusterState], frozenset[str]]) -> None:
        self._planned_off_in = planned_off_in
        self.starts: set[OutageStart] = set()

    def note(self, state: ClusterState) -> frozenset[str]:
        """Return the VMs that are off as planned in this state."""
        down = {vm.id: vm.down_since_us for vm in state.vms if vm.down_since_us is not None}
        if not down:
            return frozenset()
        planned_off = self._planned_off_in(state)
        self.starts.update(start for start in down.items() if start[0] in planned_off)
        return planned_off


class _Tally:
    """Collects the moves, outages and lost changes of one action. ``index`` is its place among the run's actions."""

    def __init__(self, index: int, span: ActionSpan, before: ClusterState, planned: PlannedOutages) -> None:
        self.index, self.span, self.before = index, span, before
        self._planned = planned
        self.overlapping: set[int] = set()
        """The other actions that were under way at some time during this one."""
        self.planned_outages_us: dict[str, int] = {}
        self.outages_us: dict[str, int] = {}
        self.moves: dict[str, RunOutcome] = {}
        self.reasons: dict[str, Message] = {}
        self.test_steps: list[Step] = []
        self.booted: dict[str, None] = {}
        self.booting: set[str] = set()
        self.restart_outage_us = self.io_pause_us = self.live_pause_us = 0
        self.unconverged: dict[str, None] = {}
        self.link_change: LinkChange | None = None
        self.losses_us: Counter[str] = Counter()
        self.has_unbounded_loss = False
        self.clock = ActionClock(span.start_us)
        self.disturbs_recovery = False
        """Whether it is a failure that comes while another action tries to bring VMs back."""
        self.crashed: set[str] = set()
        """The VMs that it has crashed while they were paused or starting."""
        self.power = PowerWatch(index, span.action.target) if span.action.kind in _POWER else None

    def note_outage(self, vm_id: str, start_us: int, end_us: int) -> None:
        is_planned = (vm_id, start_us) in self._planned.starts
        if vm_id in self.booting and not is_planned:
            self.restart_outage_us = max(self.restart_outage_us, end_us - start_us)
        self.booting.discard(vm_id)
        if self.span.action.kind is ActionKind.PLANNED_FAILOVER:  # it lasts until clients reach its VMs
            has_arrived = self.moves.get(vm_id) is RunOutcome.COMPLETED
            (self.clock.note_success if has_arrived else self.clock.note_activity)(end_us)
        outages_us = self.planned_outages_us if is_planned else self.outages_us
        outages_us[vm_id] = max(end_us - start_us, outages_us.get(vm_id, 0))

    def note_migration_pause(self, before: ClusterState, vm: VmState, length_us: int) -> None:
        """Note the part that a live migration has in a VM's outage, which ends after the state ``before``."""
        if vm.is_unconverged:
            self.unconverged[vm.id] = None
        move = before.procedure_of(vm.id) if vm.condition is VmCondition.PAUSED else None
        if move is not None and move.kind is ProcedureKind.LIVE:
            self.live_pause_us = max(self.live_pause_us, length_us)

    def _note_link_change(self, before: ClusterState, step: Step) -> None:
        """Keep the states around a change of the links' quality. Its consequences take the rest of the instant."""
        if step.time_us != self.span.start_us:
            return
        if self.link_change is not None:
            self.link_change = LinkChange(self.link_change.before, step.state)
        elif step.state.degraded != before.degraded:
            self.link_change = LinkChange(before, step.state)

    def note_move(self, moved: Moved, step: Step, reason: Message) -> None:
        """Note that a move which the action asked for ends with this step, which can be another action's."""
        action, outcome = self.span.action, RunOutcome(moved.outcome)
        if action.kind in _SINGLE_MOVES and moved.vm != action.target:
            return
        self.moves[moved.vm] = outcome
        if outcome is RunOutcome.COMPLETED:
            self.clock.note_success(step.time_us)
            return
        self.reasons.setdefault(moved.vm, reason)
        has_failed_precheck = step.phase is Phase.PRE_CHECK and step.action == self.index
        if outcome is RunOutcome.REFUSED or (has_failed_precheck and action.kind is not ActionKind.PLANNED_FAILOVER):
            self.clock.note_refusal(step.time_us)
        else:
            self.clock.note_interruption(step.time_us)

    def note_step(self, before: ClusterState, step: Step) -> None:
        """Note one of the action's own steps."""
        if self.span.action.kind in _MOVING:  # only an arrival is a success
            self.clock.note_activity(step.time_us)
        elif step.kind is StepKind.RESTORE_ABORTED:
            self.clock.note_interruption(step.time_us)
        elif step.kind is StepKind.RESTART_ABORTED:
            (self.clock.note_interruption if self.overlapping else self.clock.note_refusal)(step.time_us)
        elif step.kind is StepKind.OPERATION_REJECTED and self.overlapping and step.time_us > self.span.start_us:
            self.clock.note_interruption(step.time_us)  # a promotion that was possible when it began
        else:
            self.clock.note_success(step.time_us)
        is_single_move = self.span.action.kind in _SINGLE_MOVES
        if step.kind is StepKind.VM_LEFT_BEHIND and not is_single_move:
            self.moves[step.subject] = RunOutcome.REFUSED
        if step.kind is StepKind.VOLUME_OWNER_CHANGED and not is_single_move:
            self.moves[step.subject] = RunOutcome.COMPLETED
        self._note_link_change(before, step)
        if step.kind in _TEST_RESULTS:
            self.test_steps.append(step)
        if step.pauses_io:
            self.io_pause_us = max(self.io_pause_us, step.duration_us)
        has_same_counters = step.state.writes is before.writes and step.state.replica is before.replica
        has_same_counters &= step.state.backup is before.backup
        for subject, lost_us in () if has_same_counters else _losses(before, step.state):
            self.has_unbounded_loss |= lost_us is None
            self.losses_us[subject] += lost_us or 0

    def result(self, start: ClusterState, end: ClusterState, blame: Counterfactuals) -> ActionResult:
        """Return the result in the state at its ``end``. ``start`` is the state at the start of the run."""
        span = self.span
        down = {vm.id: _with_true_cause(vm, blame) for vm in end.vms if vm.down_since_us is not None}
        planned_off = self._planned.note(end) if down else frozenset()
        own_down = self._own_down(down.values(), blame) if down else []
        lasting = (vm for vm in own_down if not vm.is_shut_down and vm.down_by not in self.overlapping)
        lasting_us = {vm.id: span.end_us - (vm.down_since_us or 0) for vm in lasting}
        protected_us = [time_us for vm_id, time_us in lasting_us.items() if vm_id not in planned_off]
        protected_us += self.outages_us.values()
        planned_off_us = max(self.planned_outages_us.values(), default=0)
        has_own_moves = span.action.kind in _MOVING or span.action.kind is ActionKind.SHUTDOWN
        moves = self.moves if has_own_moves else {}
        stayed = tuple(key for key, outcome in moves.items() if outcome is not RunOutcome.COMPLETED)
        cut_short_us = self._cut_short_us(has_left_something=bool(stayed))
        busy_until_us = self.clock.last_us if self.overlapping else span.end_us
        pauses_us = [self.outages_us[vm.id] for vm in self._without_restart if vm.down_since_us is None]
        return ActionResult(
            action=span.action,
            start_us=span.start_us,
            end_us=span.end_us,
            steps=range(span.first_step, span.end_step),
            refusal=span.refusal,
            outcome=self._outcome(down) if span.action.kind in _MOVING else None,
            moved=tuple(key for key, outcome in moves.items() if outcome is RunOutcome.COMPLETED),
            stayed=stayed,
            restarted=tuple(vm_id for vm_id in self.booted if vm_id not in down or vm_id not in self.booting),
            outage_us=max((planned_off_us, *protected_us, *lasting_us.values())),
            io_pause_us=self.io_pause_us,
            vms_down=tuple(down),
            lost_us=None if self.has_unbounded_loss else max(self.losses_us.values(), default=0),
            why_stayed=tuple(self.reasons[key] for key in stayed),
            shut_down=tuple(vm.id for vm in down.values() if vm.is_shut_down),
            vm_pause_us=max(pauses_us, default=0),
            planned_off=tuple(vm_id for vm_id in down if vm_id in planned_off),
            back_from_planned_off=tuple(self.planned_outages_us),
            planned_off_us=planned_off_us,
            protected_outage_us=max(protected_us, default=0),
            busy_us=(busy_until_us if cut_short_us is None else cut_short_us) - span.start_us,
            test_steps=tuple(self.test_steps),
            is_cut_short=cut_short_us is not None,
            restart_outage_us=self.restart_outage_us,
            is_anything_left=_is_anything_left(span.action.kind, start, self.before, end),
            own_down=tuple(vm.id for vm in own_down),
            continued=tuple(vm.id for vm in self._without_restart if vm.down_since_us is not None),
            crashed_in_shutdown=tuple(vm.id for vm in down.values() if vm.has_crashed_in_shutdown),
            live_pause_us=self.live_pause_us,
            unconverged=tuple(self.unconverged),
            link_change=self.link_change,
        )

    def _cut_short_us(self, *, has_left_something: bool) -> int | None:
        """Return when the action was cut short, or None. A failure and a wait have no work that could be."""
        kind = self.span.action.kind
        if kind in {ActionKind.FAIL, ActionKind.WAIT} or (kind in _MOVING and not has_left_something):
            return None
        if self.power is not None and self.power.lost_us is not None:
            return self.power.lost_us
        return self.clock.cut_short_us

    def _own_down(self, down: Iterable[VmState], blame: Counterfactuals) -> list[VmState]:
        """Return those of the VMs that are down at the end in whose outage the action has a part."""
        action = self.span.action
        earlier_outages = {(vm.id, vm.down_since_us) for vm in self.before.vms if vm.down_since_us is not None}
        vm_ids = {vm.id for vm in self.before.vms}
        is_failure = action.kind is ActionKind.FAIL and self.span.refusal is None
        own = []
        for vm in down:
            if vm.is_shut_down:
                is_own = action.kind is ActionKind.SHUTDOWN and action.target == vm.id and self.span.refusal is None
            elif vm.down_by == self.index or vm.id in self.crashed:
                is_own = True
            elif vm.down_by is not None and vm.down_by in self.overlapping:
                if vm.down_by > self.index:
                    continue
                # A failure can be what keeps the VMs of the one before from restarting.
                is_own = (
                    not blame.is_down_without(self.index, vm.id) if is_failure else _is_aimed_at(action, vm.id, vm_ids)
                )
            elif (vm.id, vm.down_since_us) not in earlier_outages:
                is_own = True
            elif is_failure:
                is_own = self.disturbs_recovery and not blame.is_down_without(self.index, vm.id)
            else:
                is_own = _is_aimed_at(action, vm.id, vm_ids)
            if is_own:
                own.append(vm)
        return own

    @cached_property
    def _without_restart(self) -> list[VmState]:
        """The VMs whose outage has ended without a boot, as they were before the action."""
        vm_ids = self.outages_us.keys() - self.booted
        return [vm for vm in self.before.vms if vm.id in vm_ids] if vm_ids else []

    def _outcome(self, down: Collection[str]) -> RunOutcome:
        """Return the outcome of the action's moves.

        A move that did not complete has failed if its VM was interrupted, and is otherwise cancelled.
        """
        unfinished = {key: outcome for key, outcome in self.moves.items() if outcome is not RunOutcome.COMPLETED}
        if self.span.refusal is not None:
            return RunOutcome.REFUSED
        if not unfinished:
            return RunOutcome.COMPLETED
        is_interrupted = any(key in down or key in self.booted for key in unfinished)
        return RunOutcome.FAILED if is_interrupted or RunOutcome.FAILED in unfinished.values() else RunOutcome.CANCELLED


class _OpenActions:
    """The tallies of the actions that are under way. It passes each step, move and outage to the right one."""

    def __init__(self, blame: Counterfactuals, start: ClusterState) -> None:
        self._blame = blame
        self._vm_index = {vm.id: place for place, vm in enumerate(start.vms)}
        self.tallies: dict[int, _Tally] = {}
        self._crashes: dict[str, Step] = {}
        """The last crash of each VM."""
        self._crashed_by: dict[str, int | None] = {}
        """The action that has crashed a VM in the middle of its present outage."""

    def begin(self, tally: _Tally) -> None:
        for other in self.tallies.values():
            other.overlapping.add(tally.index)
        tally.overlapping.update(self.tallies)
        is_recovering = any(other.span.action.kind in RECOVERIES for other in self.tallies.values())
        tally.disturbs_recovery = is_recovering and tally.span.action.kind is ActionKind.FAIL
        self.tallies[tally.index] = tally

    def note(self, before: ClusterState, step: Step) -> None:
        if not self.tallies:
            return
        self._tally_of(step.action).note_step(before, step)
        self._note_crashes(before, step)
        self._note_interruptions(before, step)
        if step.state.vms is not before.vms:
            self._note_outages(before, step)
        if step.kind is StepKind.VM_BOOTING:
            self._note_boot(step.state.vms[self._vm_index[step.subject]], step.action)
        for moved in _new_moves(before.moved, step.state.moved):
            # A planned failover is given up only when another failover takes its crashed VM over.
            reason = self._crashes.get(moved.vm, step) if step.kind is StepKind.FAILOVER_STARTED else step
            self._tally_of(moved.action).note_move(moved, step, reason.text)
        if step.kind in {StepKind.ROLLBACK_STARTED, StepKind.VM_LEFT_BEHIND}:
            for tally in self.tallies.values():
                tally.reasons[step.subject] = step.text

    def _note_interruptions(self, before: ClusterState, step: Step) -> None:
        for tally in self.tallies.values():
            if tally.power is not None:
                tally.power.note(before, step)
        is_test_harmed = step.kind in {StepKind.TEST_COPIES_LOST, StepKind.TEST_ENDED}
        if is_test_harmed and _is_test_starting(before) and not _is_test_starting(step.state):
            tests = (tally for tally in self.tallies.values() if tally.span.action.kind is ActionKind.TEST_FAILOVER)
            accepted = [tally for tally in tests if tally.span.refusal is None]
            accepted[-1].clock.note_interruption(step.time_us)
        is_only_action = len(self.tallies) == 1 and step.action in self.tallies
        for procedure in () if is_only_action else broken_off(before, step):
            if procedure.action is not None and procedure.action in self.tallies:
                self.tallies[procedure.action].clock.note_interruption(step.time_us)

    def _note_outages(self, before: ClusterState, step: Step) -> None:
        for vm, start_us, recorded in outages_ending(before.vms, step.state.vms, step.action):
            cause = self._blame.cause_of((vm.id, start_us), recorded)
            booting = (tally for tally in self.tallies.values() if vm.id in tally.booting)
            for tally in (*self._reporting(vm.id, cause, step.action), *booting):
                tally.note_outage(vm.id, start_us, step.time_us)
                tally.note_migration_pause(before, vm, step.time_us - start_us)
            self._crashed_by.pop(vm.id, None)

    def _note_crashes(self, before: ClusterState, step: Step) -> None:
        for place in changed_places(before.vms, step.state.vms):
            old, new = before.vms[place], step.state.vms[place]
            has_memory = old.condition in ON_A_NODE and old.condition is not VmCondition.STOPPING
            if new.condition is VmCondition.FAILED and has_memory and old.down_since_us is not None:
                follows_from_outage = step.action == old.down_by
                cause = _with_true_cause(old, self._blame).down_by if follows_from_outage else step.action
                self._crashed_by[new.id] = cause
                self._tally_of(cause).crashed.add(new.id)
                # The start of a replica is no procedure, so only the crash shows that it is broken off.
                for tally in self.tallies.values():
                    if tally.span.action.kind is ActionKind.FAILOVER and new.id in tally.booting:
                        tally.clock.note_interruption(step.time_us)
        if step.kind in {StepKind.VM_DOWN, StepKind.GUEST_CRASHED}:
            self._crashes[step.subject] = step

    def _note_boot(self, vm: VmState, action: int | None) -> None:
        """Count a VM's boot as a restart, for each action that reports its outage.

        A VM that was off from the start does not count, unless the action names it.
        """
        if vm.down_since_us is None and self._tally_of(action).span.action.target != vm.id:
            return
        for tally in self._reporting(vm.id, _with_true_cause(vm, self._blame).down_by, action):
            tally.booted[vm.id] = None
            tally.booting.add(vm.id)

    def _tally_of(self, action: int | None) -> _Tally:
        """Return the action's tally. What the timer of an earlier action does belongs to the latest one."""
        return self.tallies[action if action in self.tallies and action is not None else max(self.tallies)]

    def _reporting(self, vm_id: str, cause: int | None, ender: int | None) -> list[_Tally]:
        """Return the tallies of the actions that report a VM's outage.

        These are the action that caused it, a failure that crashed the VM during it, and a recovery that ends it.
        """
        ending, causes = self._tally_of(ender), {cause, self._crashed_by.get(vm_id)}
        reporting = [tally for index, tally in self.tallies.items() if index in causes]
        if cause not in self.tallies or ending.span.action.kind in RECOVERIES:
            reporting.append(ending)
        return reporting


def results_of(
    spans: Sequence[ActionSpan],
    start: ClusterState,
    steps: Sequence[Step],
    planned: PlannedOutages,
    *,
    replay: Replay,
    done: int,
) -> list[ActionResult]:
    """Return the results of a run's closed spans, without those of the first ``done``."""
    if done == len(spans):
        return []
    results: dict[int, ActionResult] = {}
    blame = Counterfactuals(spans, replay)
    under_way = _OpenActions(blame, start)
    begun = done
    first = spans[done].first_step
    state = steps[first - 1].state if first else start
    for index in range(first, max(span.end_step for span in spans[done:]) + 1):
        # An action that ends here does not overlap one that begins here, which may end here too.
        while True:
            for tally in [tally for tally in under_way.tallies.values() if tally.span.end_step == index]:
                results[tally.index] = under_way.tallies.pop(tally.index).result(start, state, blame)
            if begun == len(spans) or spans[begun].first_step != index:
                break
            under_way.begin(_Tally(begun, spans[begun], state, planned))
            begun += 1
        if index < len(steps):
            under_way.note(state, steps[index])
            state = steps[index].state
    return [results[number] for number in range(done, len(spans))]


def _is_test_starting(state: ClusterState) -> bool:
    return any(copy.condition in {CopyCondition.WAITING, CopyCondition.STARTING} for copy in state.test_copies)


def _with_true_cause(vm: VmState, blame: Counterfactuals) -> VmState:
    """Return the VM with its outage given to the right one of several failures at the same instant."""
    if vm.down_since_us is None:
        return vm
    cause = blame.cause_of((vm.id, vm.down_since_us), vm.down_by)
    return vm if cause == vm.down_by else replace(vm, down_by=cause)


def _is_aimed_at(action: Action, vm_id: str, vm_ids: Collection[str]) -> bool:
    """Whether the action waits out the outage of a VM, or could be meant to end it. ``vm_ids`` are all VMs."""
    if action.kind is ActionKind.REPAIR and action.target.startswith((f"{LossKind.VM}:", f"{LossKind.PAIR}:")):
        return f"{LossKind.VM}:{vm_id}" in action.target.split("+")
    if action.kind in {ActionKind.START, ActionKind.RESTORE} and action.target in vm_ids:
        return action.target == vm_id
    return action.kind is ActionKind.WAIT or action.kind in RECOVERIES


def _is_anything_left(kind: ActionKind, start: ClusterState, before: ClusterState, end: ClusterState) -> bool:
    """Whether a drain finds or leaves a VM on a paused node, or a failback a VM or a volume away from its start."""
    if kind is ActionKind.FAILBACK:
        return not _locations(before) == _locations(end) == _locations(start)
    is_drain = kind in {ActionKind.DRAIN, ActionKind.EVACUATE}
    on_paused_nodes = (vm for state in (before, end) for vm in state.vms if state.node(vm.node).paused)
    return is_drain and not all(vm.is_shut_down for vm in on_paused_nodes)


def _locations(state: ClusterState) -> list[str | None]:
    """Return the node of each VM, followed by the writable array of each pair."""
    return [*(vm.node for vm in state.vms), *(pair.writable for pair in state.pairs)]


def _new_moves(before: tuple[Moved, ...], after: tuple[Moved, ...]) -> Sequence[Moved]:
    if after is before or not after:
        return ()
    known = set(map(id, before))
    return [moved for moved in after if id(moved) not in known]


def _losses(before: ClusterState, after: ClusterState) -> Iterator[tuple[str, int | None]]:
    """Yield each volume or VM that has lost changes between two states, with their time; None if that has no bound."""
    for place in changed_places(before.writes, after.writes):
        old, new = before.writes[place], after.writes[place]
        if new.lost_us > old.lost_us:
            yield new.pair, new.lost_us - old.lost_us
    yield from after.replica_losses[len(before.replica_losses) :]
    yield from after.restore_losses[len(before.restore_losses) :]


def sequence_outcome(results: Sequence[ActionResult], *, is_any_vm_left_down: bool) -> RunOutcome:
    """Return the outcome of a whole sequence.

    It is stopped if a VM is left down, or else refused if any action was. Otherwise it is that of the last move.
    """
    if is_any_vm_left_down:
        return RunOutcome.STOPPED
    if any(result.refusal is not None for result in results):
        return RunOutcome.REFUSED
    return next((result.outcome for result in reversed(results) if result.outcome is not None), RunOutcome.COMPLETED)
