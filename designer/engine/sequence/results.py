"""Give each action its own result, in one pass over the steps, and a sequence its outcome."""

from collections.abc import Callable, Collection, Sequence

from designer.base.texts import Message
from designer.engine.kernel.outages import OutageStart, outages_ending
from designer.engine.kernel.state import ClusterState, Moved
from designer.engine.kernel.step_kind import StepKind
from designer.engine.kernel.timeline import ActionResult, RunOutcome, Step
from designer.engine.sequence.schedule import ActionSpan
from designer.model.scenario import MOVEMENT_KINDS, ActionKind

_SINGLE_MOVES = frozenset({ActionKind.MIGRATE, ActionKind.QUICK, ActionKind.MOVE})
_MOVING = frozenset({*MOVEMENT_KINDS, ActionKind.EVACUATE, ActionKind.RESUME})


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
    """What has happened so far during one action."""

    def __init__(self, span: ActionSpan, before: ClusterState, planned: PlannedOutages) -> None:
        self.span, self.before = span, before
        self._planned = planned
        self.planned_outages_us: dict[str, int] = {}
        self.outages_us: dict[str, int] = {}
        self.moves: dict[str, RunOutcome] = {}
        self.reasons: dict[str, Message] = {}
        self.booted: dict[str, None] = {}
        self.io_pause_us = 0

    def note(self, step: Step, ended: Sequence[OutageStart], moves: Sequence[Moved]) -> None:
        for vm_id, start_us in ended:
            is_planned = (vm_id, start_us) in self._planned.starts
            outages_us = self.planned_outages_us if is_planned else self.outages_us
            outages_us[vm_id] = max(step.time_us - start_us, outages_us.get(vm_id, 0))
        action = self.span.action
        for moved in moves:
            if action.kind not in _SINGLE_MOVES or moved.vm == action.target:
                self.moves[moved.vm] = RunOutcome(moved.outcome)
                if moved.outcome != RunOutcome.COMPLETED:
                    self.reasons.setdefault(moved.vm, step.text)
        if step.kind in {StepKind.ROLLBACK_STARTED, StepKind.VM_LEFT_BEHIND}:
            self.reasons[step.subject] = step.text
        if step.kind is StepKind.VM_LEFT_BEHIND and action.kind not in _SINGLE_MOVES:
            self.moves[step.subject] = RunOutcome.REFUSED
        if step.kind is StepKind.VOLUME_OWNER_CHANGED and action.kind not in _SINGLE_MOVES:
            self.moves[step.subject] = RunOutcome.COMPLETED
        if step.kind is StepKind.VM_BOOTING:
            self.booted[step.subject] = None
        if step.pauses_io:
            self.io_pause_us = max(self.io_pause_us, step.duration_us)

    def result(self, end: ClusterState) -> ActionResult:
        span = self.span
        down = {vm.id: vm for vm in end.vms if vm.down_since_us is not None}
        planned_off = self._planned.note(end)
        lasting_us = {vm.id: span.end_us - (vm.down_since_us or 0) for vm in down.values() if not vm.is_shut_down}
        protected_us = [time_us for vm_id, time_us in lasting_us.items() if vm_id not in planned_off]
        protected_us += self.outages_us.values()
        planned_off_us = max(self.planned_outages_us.values(), default=0)
        has_own_moves = span.action.kind in _MOVING or span.action.kind is ActionKind.SHUTDOWN
        moves = self.moves if has_own_moves else {}
        stayed = tuple(key for key, outcome in moves.items() if outcome is not RunOutcome.COMPLETED)
        return ActionResult(
            action=span.action,
            start_us=span.start_us,
            end_us=span.end_us,
            steps=range(span.first_step, span.end_step),
            refusal=span.refusal,
            outcome=self._outcome(down) if span.action.kind in _MOVING else None,
            moved=tuple(key for key, outcome in moves.items() if outcome is RunOutcome.COMPLETED),
            stayed=stayed,
            restarted=tuple(self.booted),
            outage_us=max((planned_off_us, *protected_us, *lasting_us.values())),
            io_pause_us=self.io_pause_us,
            vms_down=tuple(down),
            lost_us=_lost_us(self.before, end),
            why_stayed=tuple(self.reasons[key] for key in stayed),
            shut_down=tuple(vm.id for vm in down.values() if vm.is_shut_down),
            vm_pause_us=self._vm_pause_us(),
            planned_off=tuple(vm_id for vm_id in down if vm_id in planned_off),
            back_from_planned_off=tuple(self.planned_outages_us),
            planned_off_us=planned_off_us,
            protected_outage_us=max(protected_us, default=0),
        )

    def _vm_pause_us(self) -> int:
        running = (vm.id for vm in self.before.vms if vm.down_since_us is None)
        return max((self.outages_us.get(vm_id, 0) for vm_id in running if vm_id not in self.booted), default=0)

    def _outcome(self, down: Collection[str]) -> RunOutcome:
        """A move that did not complete has failed if its VM was interrupted, and is otherwise cancelled."""
        unfinished = {key: outcome for key, outcome in self.moves.items() if outcome is not RunOutcome.COMPLETED}
        if self.span.refusal is not None:
            return RunOutcome.REFUSED
        if not unfinished:
            return RunOutcome.COMPLETED
        is_interrupted = any(key in down or key in self.booted for key in unfinished)
        return RunOutcome.FAILED if is_interrupted or RunOutcome.FAILED in unfinished.values() else RunOutcome.CANCELLED


def results_of(
    spans: Sequence[ActionSpan], start: ClusterState, steps: Sequence[Step], planned: PlannedOutages
) -> list[ActionResult]:
    """Return the results of closed spans, in their order. ``start`` and ``steps`` are those of the whole run."""
    if not spans:
        return []
    results: dict[int, ActionResult] = {}
    tallies: dict[int, _Tally] = {}
    begun = 0
    first = spans[0].first_step
    state = steps[first - 1].state if first else start
    for index in range(first, max(span.end_step for span in spans) + 1):
        while begun < len(spans) and spans[begun].first_step == index:
            tallies[begun] = _Tally(spans[begun], state, planned)
            begun += 1
        for number in [number for number, tally in tallies.items() if tally.span.end_step == index]:
            results[number] = tallies.pop(number).result(state)
        if index < len(steps):
            step = steps[index]
            ended = list(outages_ending(state.vms, step.state.vms, step.time_us))
            moves = _new_moves(state.moved, step.state.moved)
            for tally in tallies.values():
                tally.note(step, ended, moves)
            state = step.state
    return [results[number] for number in range(len(spans))]


def _new_moves(before: tuple[Moved, ...], after: tuple[Moved, ...]) -> Sequence[Moved]:
    if after is before or not after:
        return ()
    known = set(map(id, before))
    return [moved for moved in after if id(moved) not in known]


def _lost_us(before: ClusterState, after: ClusterState) -> int | None:
    """Return the longest time whose changes a volume or a replica has lost between two states."""
    lost_us = [new.lost_us - old.lost_us for old, new in zip(before.writes, after.writes, strict=True)]
    for _, replica_lost_us in after.replica_losses[len(before.replica_losses) :]:
        if replica_lost_us is None:
            return None
        lost_us.append(replica_lost_us)
    return max(lost_us, default=0)


def sequence_outcome(results: Sequence[ActionResult], *, is_any_vm_left_down: bool) -> RunOutcome:
    """The final state comes first, then any refusal, and then what became of the last move."""
    if is_any_vm_left_down:
        return RunOutcome.STOPPED
    if any(result.refusal is not None for result in results):
        return RunOutcome.REFUSED
    return next((result.outcome for result in reversed(results) if result.outcome is not None), RunOutcome.COMPLETED)
