"""The administrator's next action at the end of a run, in the order of the runbook.

The final state says what is left to do, and the rules of the engine say whether that is allowed. The run's actions only
give the decision times, the names of the faults, and what has been tried already.
"""

from bisect import bisect_left
from collections.abc import Iterable, Iterator
from copy import replace
from itertools import takewhile

from msgspec import Struct

from designer.base.lazy import cached_property
from designer.base.texts import Message, msg, msg_n
from designer.base.units import US_PER_MIN, US_PER_MS
from designer.engine.kernel.compile import Plan, down_of
from designer.engine.kernel.guest_status import GuestStatus, is_powered_on, own_status
from designer.engine.kernel.queries import running_in_quarantine
from designer.engine.kernel.state import NodeStatus, QuorumState, Waiting
from designer.engine.kernel.step_kind import StepKind
from designer.engine.kernel.timeline import ActionResult, Step, Timeline
from designer.engine.narration.actions import action_title
from designer.engine.narration.lines import line_title
from designer.engine.narration.replica import RESYNC_AWAITED
from designer.engine.operations.volume_move import can_change_sides
from designer.engine.replica.protection import until_off_peak_us
from designer.engine.sequence.manual_start import configured_off_in, manual_starts, repair_actions
from designer.engine.sequence.rules import ActionRules
from designer.engine.sequence.timed_form import as_sequence
from designer.engine.simulation import rules_for
from designer.engine.status.after_repair import resumable_pairs
from designer.film.failed_parts import FailedParts
from designer.infrastructure.storage.access import reachable_arrays, replication_up
from designer.infrastructure.storage.failover_table import CopyAge
from designer.infrastructure.storage.lookup import kind_of
from designer.infrastructure.storage.pair import handled_together
from designer.infrastructure.topology.reach import reach_in
from designer.infrastructure.two_clusters.clusters import clusters_of
from designer.model.design import Design
from designer.model.scenario import KINDS_WITH_DESTINATION, LONGEST_MS, MOST_ACTIONS, Action, ActionKind, Scenario
from designer.resilience.cluster.action_targets import RESTORE_ALL
from designer.resilience.cluster.admission import in_start_order
from designer.resilience.cluster.fault_syntax import Loss, LossKind, describe, parse_target
from designer.resilience.cluster.second_site import nodes_near_data
from designer.resilience.failover.durations import AWAY_MS, NODE_OFF_MS

_DISRUPTIONS = frozenset({ActionKind.FAIL, ActionKind.SHUTDOWN})
_DRAINS = frozenset({ActionKind.DRAIN, ActionKind.EVACUATE})
_DECISIONS = frozenset({LossKind.QUORUM, LossKind.PROMOTE, LossKind.FAILOVER})
_RECOVERIES = _DECISIONS | {LossKind.VM}
_PLANNED_FAILOVER = Action(kind=ActionKind.PLANNED_FAILOVER)


class NextAction(Struct, frozen=True):
    """The administrator's ``actions`` that begin at ``at_us``, and the ``scenario`` that ends with them."""

    label: Message
    actions: tuple[Action, ...]
    at_us: int
    scenario: Scenario


def is_decision(action: Action) -> bool:
    """Whether it is a recovery for which the design allows the administrator time to decide."""
    loss_kind = action.target.partition(":")[0]
    return action.kind is ActionKind.FAILOVER or (action.kind is ActionKind.REPAIR and loss_kind in _DECISIONS)


class _Proposal(Struct, frozen=True):
    """Actions that are due at ``earliest_ms`` after the start of the run, or else as soon as it has ended."""

    label: Message
    actions: tuple[Action, ...]
    earliest_ms: int = 0

    @property
    def commands(self) -> set[str]:
        return {action.command for action in self.actions}


def next_action(design: Design, scenario: Scenario, timeline: Timeline) -> NextAction | None:
    """Return the next action after the scenario's run, or None if nothing is left to do.

    It comes after the run's last step and after the design's decision times, unless the run ends with a wait: that is
    the architect's own time for it. An action that would be refused is not offered, nor again one that did not help.
    """
    if (proposal := _first_allowed(design, timeline)) is not None:
        label, actions = proposal.label, _timed(timeline, proposal)
    elif (wait := _wait_for_resync(design, scenario, timeline)) is not None:
        label, actions = _return_label(design), (wait, _PLANNED_FAILOVER)
    else:
        return None
    delay_ms = actions[0].after_ms
    at_us = timeline.total_us if delay_ms is None else timeline.actions[-1].start_us + delay_ms * US_PER_MS
    played = as_sequence(scenario, timeline.actions)
    return NextAction(label, actions, at_us, played.evolve(sequence=(*played.sequence, *actions)))


def _wait_for_resync(design: Design, scenario: Scenario, timeline: Timeline) -> Action | None:
    """Return a wait into the off-peak window, if only a resynchronization keeps the VMs from the primary site.

    The wait ends once the cluster has settled, and so after the copy, whose length is not known beforehand.
    """
    replica = timeline.end.replica
    if replica is None or not replica.at_standby or len(timeline.actions) + 2 > MOST_ACTIONS:
        return None
    closed_us = until_off_peak_us(scenario.begins_at_min, timeline.total_us)
    if not closed_us or rules_for(design).refusal(timeline.end, _PLANNED_FAILOVER) is not RESYNC_AWAITED:
        return None
    wait_us = (closed_us // US_PER_MIN + 1) * US_PER_MIN
    return Action(kind=ActionKind.WAIT, wait_ms=wait_us // US_PER_MS, after_ms=delay_after_run_ms(timeline))


def _return_label(design: Design) -> Message:
    return msg("Planned failback to {site}", site=clusters_of(design).primary.sites[0].name)


def next_recovery(
    design: Design, timeline: Timeline, rules: ActionRules | None = None, *, is_prompt: bool = False
) -> tuple[Action, ...]:
    """Return the next actions that bring VMs back without a repair, timed as by :func:`next_action`; none at the end.

    Pass the run's ``rules`` to save the time for new ones. An administrator who ``is_prompt`` does not wait for the
    cluster to settle after an earlier step, but acts as soon as the actions are due and allowed.
    """
    if not timeline.actions or len(timeline.still_down) == len(timeline.shut_down):
        return ()
    rules = rules or rules_for(design)
    proposal = _first_of(_Administrator(design, timeline).recoveries(), timeline, rules)
    if proposal is None:
        return ()
    first, *others = _timed(timeline, proposal)
    if is_prompt and first.after_ms is None:
        first = first.evolve(after_ms=_prompt_delay_ms(timeline, proposal, rules))
    return first, *others


def _prompt_delay_ms(timeline: Timeline, proposal: _Proposal, rules: ActionRules) -> int:
    """Return the time from the last action's start until the proposal is due, and it is clear which VMs need it."""
    waiting_in_the_end = [vm.waits_for for vm in timeline.end.vms]

    def is_ready_after(step: Step) -> bool:
        if [vm.waits_for for vm in step.state.vms] != waiting_in_the_end:
            return False
        return all(rules.refusal(step.state, action) is None for action in proposal.actions)

    last = timeline.actions[-1]
    first_ready = bisect_left(timeline.steps, True, lo=last.steps.start, key=is_ready_after)
    ready_us = timeline.steps[min(first_ready, len(timeline.steps) - 1)].time_us
    due_ms = max(proposal.earliest_ms, ready_us // US_PER_MS + 1)
    return min(max(due_ms - last.start_us // US_PER_MS, 0), LONGEST_MS)


def _timed(timeline: Timeline, proposal: _Proposal) -> tuple[Action, ...]:
    delay_ms = delay_after_run_ms(timeline, 0 if _ends_with_wait(timeline) else proposal.earliest_ms)
    first, *others = proposal.actions
    return first.evolve(after_ms=delay_ms), *(action.evolve(after_ms=0) for action in others)


def due_ms(design: Design, timeline: Timeline, action: Action) -> int:
    """Return when an action that is chosen by hand is due, counted from the start of the run; 0 if it needs no time.

    A repair, a start or a decision takes as long as when it is the next action.
    """
    if not timeline.actions or _ends_with_wait(timeline):
        return 0
    administrator = _Administrator(design, timeline)
    if is_decision(action):
        return administrator.decision_ms(action)
    if restored_ms := administrator.restored_ms(action):
        return restored_ms
    proposals = administrator.proposals()
    return next((found.earliest_ms for found in proposals if action.command in found.commands), 0)


def run_up_to(timeline: Timeline, count: int) -> Timeline:
    """Return the part of a run in which the cluster settles after so many actions."""
    results = timeline.actions[:count]
    steps = timeline.steps[: max(result.steps.stop for result in results)]
    return replace(timeline, steps=steps, actions=results, total_us=max(result.end_us for result in results))


def _first_allowed(design: Design, timeline: Timeline) -> _Proposal | None:
    if not timeline.actions:
        return None
    return _first_of(_Administrator(design, timeline).proposals(), timeline, rules_for(design))


def _first_of(proposals: Iterable[_Proposal], timeline: Timeline, rules: ActionRules) -> _Proposal | None:
    """Return the first proposal of which the rules allow anything, with only what they allow."""
    for proposal in proposals:
        allowed = tuple(action for action in proposal.actions if rules.refusal(timeline.end, action) is None)
        if allowed and len(timeline.actions) + len(allowed) <= MOST_ACTIONS:
            return replace(proposal, actions=allowed)
    return None


def _ends_with_wait(timeline: Timeline) -> bool:
    return timeline.actions[-1].action.kind is ActionKind.WAIT


def omitted_recovery(design: Design, timeline: Timeline) -> Message | None:
    """Name the first recovery that was due during the run, or is due at its end, and that the scenario never does."""
    rules, results = rules_for(design), timeline.actions
    commands = {result.action.command for result in results}
    if Action(kind=ActionKind.FAILOVER).command in commands:
        commands.add(Action(kind=ActionKind.REPAIR, target=str(Loss(LossKind.FAILOVER))).command)
    for count, result in enumerate(results, start=1):
        following = results[count] if count < len(results) else None
        is_overtaken = following is not None and following.start_us < result.end_us
        if is_overtaken or not set(result.vms_down).difference(result.shut_down):
            continue
        so_far = run_up_to(timeline, count)
        for proposal in _Administrator(design, so_far).recoveries():
            allowed = {action.command for action in proposal.actions if rules.refusal(so_far.end, action) is None}
            is_due = following is None or proposal.earliest_ms * US_PER_MS < following.start_us
            if allowed and is_due and commands.isdisjoint(allowed):
                return proposal.label
    return None


def delay_after_run_ms(timeline: Timeline, earliest_ms: int = 0) -> int | None:
    """Return the time after the last action's start; None if the next can follow as soon as the cluster has settled.

    The run of a timed scenario may have gone on after that, until its timers had run out.
    """
    due_us = max(earliest_ms * US_PER_MS, timeline.total_us + 1)
    settled_us = max(result.end_us for result in timeline.actions)
    if due_us <= settled_us + 1:
        return None
    delay_us = due_us - timeline.actions[-1].start_us
    return min(-(-delay_us // US_PER_MS), LONGEST_MS)


class _Administrator:
    """Proposes what the end of a run calls for."""

    def __init__(self, design: Design, timeline: Timeline) -> None:
        self._design, self._timeline, self._state = design, timeline, timeline.end
        self._timings = design.cluster.timings
        self._results = [result for result in timeline.actions if result.refusal is None]

    def recoveries(self) -> Iterator[_Proposal]:
        """Propose what brings VMs back without a repair."""
        state = self._state
        # A VM that no client reaches leaves its node as soon as another accepts it.
        needs_node = (vm.waits_for is Waiting.PAUSED or own_status(vm) is GuestStatus.UNREACHABLE for vm in state.vms)
        if any(needs_node) or self._do_paused_nodes_hold_a_copy():
            yield from self._resume()
        if self._timeline.left_down:
            yield from self._clear_quarantines(earliest_ms=self._forced_ms)
        for quorum in self._state.quorums:
            yield from self._force_quorum(quorum)
        yield self._promote()
        # A start in the VM's own cluster loses nothing, unlike a failover to its replica.
        yield self._start_waiting_vms()
        yield self._start_unclustered_vms()
        yield from self._fail_over()

    def proposals(self) -> Iterator[_Proposal]:
        if self._is_current_copy_intact():  # its return loses nothing, unlike the promotion of an outdated one
            yield self._start_waiting_vms()
            yield from self._switch_on()
            yield from self._repair()
        yield from self.recoveries()
        yield self._plain(RESTORE_ALL)  # it includes the decision time
        yield self._start_waiting_vms(with_configured_off=True)
        yield self._plain(Action(kind=ActionKind.END_TEST))
        # Restore the equipment and the second copy.
        yield from self._switch_on()
        yield from self._repair()
        yield from self._clear_quarantines()
        yield self._resynchronize()
        # Return to the design.
        yield from self._resume()
        yield self._move_volumes_left_behind()
        yield from self._fail_back()
        yield from self._return_to_primary()

    def _do_paused_nodes_hold_a_copy(self) -> bool:
        """Whether a VM is down without its disks, and only paused nodes reach their other copy."""
        state = self._state
        paused = [node_id for node_id in state.quorum.active_members if state.node(node_id).paused]
        if not paused:
            return False
        in_use = self._arrays_of(set(state.quorum.active_members).difference(paused))
        waiting = (self._design.vm(vm.id) for vm in state.vms if vm.down_since_us is not None and not vm.is_shut_down)
        pairs = (state.pair(lun_id) for vm in waiting for lun_id in vm.luns)
        copies = {side for pair in pairs if pair.writable not in in_use for side in (pair.source, pair.target)}
        return not copies.isdisjoint(self._arrays_of(paused) - in_use)

    def _is_current_copy_intact(self) -> bool:
        """Whether VMs wait for a volume whose other copy is outdated, while its own array has not failed."""
        state = self._state
        waiting = (self._design.vm(vm.id) for vm in state.vms if vm.down_since_us is not None and not vm.is_shut_down)
        pairs = (state.pair(lun_id) for vm in waiting for lun_id in vm.luns)
        stores = {pair.writable for pair in pairs if pair.copy is CopyAge.OLD and pair.writable is not None}
        if not stores or stores <= self._arrays_of(state.quorum.active_members):
            return False
        sites = (Loss(LossKind.SITE, self._design.site_of(store)) for store in stores)
        arrays = (Loss(LossKind.ARRAY, array.id) for array in self._design.arrays if array.id in stores)
        return not any(map(self._failed.has_failed, (*sites, *arrays)))

    def restored_ms(self, action: Action) -> int:
        """Return when the action starts or repairs equipment, or starts a waiting VM; 0 for any other action."""
        if action.kind is ActionKind.START and Loss(LossKind.VM, action.target) in self._manual_starts:
            return self._decided_ms
        if action.kind is ActionKind.START:
            return self._switched_on_ms(action.target)
        is_repair = action.kind is ActionKind.REPAIR and any(map(self._needs_repair, self._losses(action)))
        return self._repaired_ms if is_repair else 0

    def decision_ms(self, action: Action) -> int:
        """Return when the administrator forces quorum, promotes or fails over; 0 if nothing has been disrupted."""
        if not self._disruptions:
            return 0
        losses = self._losses(action)
        if copies := [loss for loss in losses if loss.kind is LossKind.PROMOTE]:
            return self._promoted_ms(copies)
        return self._forced_ms if losses[0].kind is LossKind.QUORUM else self._decided_ms

    def _resume(self) -> Iterator[_Proposal]:
        """Propose to resume the evacuated sites and the paused nodes.

        A site that was evacuated is resumed as a whole, which brings its volumes back too.
        """
        paused = [node.id for node in self._state.nodes if node.paused]
        evacuated = {result.action.target for result in self._results if result.action.kind is ActionKind.EVACUATE}
        sites = [site.id for site in self._design.sites if site.id in evacuated]
        for element_id in (*sites, *paused) if paused else ():
            yield self._plain(Action(kind=ActionKind.RESUME, target=element_id))

    def _clear_quarantines(self, *, earliest_ms: int = 0) -> Iterator[_Proposal]:
        for node_id in running_in_quarantine(self._state):
            clearing = self._plain(Action(kind=ActionKind.CLEAR_QUARANTINE, target=node_id))
            yield replace(clearing, earliest_ms=earliest_ms)

    def _force_quorum(self, quorum: QuorumState) -> Iterator[_Proposal]:
        """Force quorum on the running node that can write to the most LUNs; then the most votes decide."""
        state, votes = self._state, dict(quorum.votes)
        running = [node.id for node in state.nodes if node.id in votes and node.condition is not NodeStatus.DOWN]
        quarantined = running_in_quarantine(state)
        running = [node_id for node_id in running if node_id not in quarantined]
        worth_forcing = reach_in(self._design, down_of(state)).worth_forcing
        running = nodes_near_data(self._design, [node_id for node_id in running if worth_forcing[node_id]])
        if quorum.active_members or not running:
            return

        def rank(node_id: str) -> tuple[int, bool, bool, int]:
            arrays = self._arrays_of((node_id,))
            partition = next((nodes for nodes in quorum.partitions if node_id in nodes), ())
            writable = sum(pair.writable in arrays for pair in state.pairs)
            return writable, bool(arrays), node_id in quorum.members, sum(votes[peer] for peer in partition)

        node_id = max(running, key=rank)
        label = msg("Force quorum on {node}", node=self._design.name_of(node_id))
        yield _Proposal(label, repair_actions(self._untried((Loss(LossKind.QUORUM, node_id),))), self._forced_ms)

    def _promote(self) -> _Proposal:
        """Promote the copies that waiting VMs need, on the arrays that the cluster still reaches."""
        design, state = self._design, self._state
        reached = self._arrays_of(state.quorum.active_members)
        waiting = [design.vm(vm.id) for vm in state.vms if vm.waits_for is Waiting.PERSON]
        first_user: dict[str, str] = {}
        for vm in in_start_order(design, waiting):
            for lun_id in vm.luns:
                first_user.setdefault(lun_id, vm.id)
        copies = []
        for lun_id in self._one_per_consistency_group(lun_id for vm in waiting for lun_id in vm.luns):
            pair = state.pair(lun_id)
            sides = (*self._sides_near(first_user[lun_id], lun_id), pair.writable, pair.source, pair.target)
            array_id = next((side for side in sides if side in reached), None)
            if array_id is not None and pair.arrays_writable != (array_id,):
                copies.append(Loss(LossKind.PROMOTE, f"{lun_id}/{array_id}"))
        untried = self._untried(copies)
        arrays = tuple(dict.fromkeys(design.name_of(loss.id.partition("/")[2]) for loss in untried))
        label = msg("Promote the replicas on {arrays}", arrays=arrays)
        return _Proposal(label, repair_actions(untried), self._promoted_ms(untried))

    def _sides_near(self, vm_id: str, lun_id: str) -> list[str]:
        """Return the side of an active-active volume at the VM's own site, if either side holds all of its data.

        Promoting that side lets the VM restart where it is, as the failure matrix assumes.
        """
        design, lun = self._design, self._design.lun(lun_id)
        if kind_of(design, lun).has_one_source or self._state.pair(lun_id).copy is not CopyAge.EQUAL:
            return []
        site_id = design.site_by_node[self._state.vm(vm_id).node]
        return [array_id for array_id in sorted(lun.arrays) if design.site_of(array_id) == site_id]

    def _promoted_ms(self, copies: Iterable[Loss]) -> int:
        """Return when these copies are promoted. One that is or may be outdated takes a decision of its own."""
        design, state = self._design, self._state
        forced_ms = [at_ms for loss, at_ms in self._done_ms.items() if loss.kind is LossKind.QUORUM]
        at_ms = max(forced_ms) + self._timings.regroup_ms if forced_ms else self._decided_ms
        if any(
            state.pair(loss.element).copy is CopyAge.OLD
            or (forced_ms and not replication_up(design, down_of(state), design.lun(loss.element)))
            for loss in copies
        ):
            at_ms += self._timings.manual_storage_ms
        return at_ms

    def _fail_over(self) -> Iterator[_Proposal]:
        """Start the Hyper-V replicas of the VMs that stay down."""
        if self._state.replica is None or self._configured_off.issuperset(self._timeline.left_down):
            return
        done_ms = self._done_ms.get(Loss(LossKind.FAILOVER))
        if done_ms is None or self._is_failover_needed_after(done_ms):
            yield replace(self._plain(Action(kind=ActionKind.FAILOVER)), earliest_ms=self._decided_ms)

    def _is_failover_needed_after(self, done_ms: int) -> bool:
        """Whether a VM has gone down since the last failover, such as one that was only paused at that time."""
        later_steps = takewhile(lambda step: step.time_us // US_PER_MS > done_ms, reversed(self._timeline.steps))
        return any(step.kind is StepKind.FAILOVER_NEEDED for step in later_steps)

    def _start_waiting_vms(self, *, with_configured_off: bool = False) -> _Proposal:
        """Start the VMs that the cluster leaves off. Those that are set to No auto start are no part of a recovery."""
        wanted = (start for start in self._manual_starts if with_configured_off or start.id not in self._configured_off)
        waiting = self._untried(wanted)
        return _Proposal(_start_label(len(waiting)), repair_actions(waiting), self._decided_ms)

    def _start_unclustered_vms(self) -> _Proposal:
        """Start the VMs that are down and have no cluster group, since nothing else restarts them."""
        tried = {result.action.target for result in self._since_disruption if result.action.kind is ActionKind.START}
        down = (vm for vm in self._state.vms if vm.down_since_us is not None and not vm.is_shut_down)
        # A cluster notes what each of its own VMs waits for.
        unattended = (vm for vm in down if vm.waits_for is None and vm.id not in tried)
        vm_ids = [vm.id for vm in unattended if self._state.node(vm.node).condition is not NodeStatus.DOWN]
        starts = (Action(kind=ActionKind.START, target=vm_id) for vm_id in vm_ids)
        allowed = tuple(start for start in starts if self._rules.refusal(self._state, start) is None)
        return _Proposal(_start_label(len(allowed)), allowed, self._decided_ms)

    @cached_property
    def _configured_off(self) -> frozenset[str]:
        return configured_off_in(self._design, self._state)

    @cached_property
    def _manual_starts(self) -> list[Loss]:
        return manual_starts(self._design, self._state)

    def _switch_on(self) -> Iterator[_Proposal]:
        state = self._state
        off = [part.id for part in state.sites if part.is_switched_off]
        off += [node.id for node in state.nodes if node.is_switched_off]
        for element_id in (*off, *self._timeline.shut_down):
            start = self._plain(Action(kind=ActionKind.START, target=element_id))
            yield replace(start, earliest_ms=self._switched_on_ms(element_id))

    def _switched_on_ms(self, element_id: str) -> int:
        """Return when a site or a node is started again; 0 if a wait has followed its shutdown.

        It stays off as long as in the runbook's scenarios. While VMs are down, the administrator decides to start it.
        """
        off_ms = {site.id: AWAY_MS for site in self._design.sites if site.id == element_id}
        for node in self._design.nodes:
            if node.id == element_id:
                off_ms = {node.id: NODE_OFF_MS, node.site: AWAY_MS}
        for result in takewhile(lambda result: result.action.kind is not ActionKind.WAIT, reversed(self._results)):
            if result.action.kind is ActionKind.SHUTDOWN and result.action.target in off_ms:
                planned_ms = result.start_us // US_PER_MS + off_ms[result.action.target]
                return min(planned_ms, self._decided_ms) if self._timeline.left_down else planned_ms
        return 0

    def _repair(self) -> Iterator[_Proposal]:
        """Repair all remaining faults, after the outage that the runbook assumes."""
        last_kinds = {
            replace(loss, quality=None): result.action.kind
            for result in self._results
            for loss in self._losses(result.action)
        }
        unrepaired = (loss for loss, kind in last_kinds.items() if kind is ActionKind.FAIL)
        faults = self._untried(filter(self._needs_repair, unrepaired))
        if faults:
            label = msg("Repair: {what}", what=describe(self._design, (faults,)))
            yield _Proposal(label, repair_actions(faults), self._repaired_ms)

    def _needs_repair(self, loss: Loss) -> bool:
        return loss.kind is not LossKind.RACE and self._failed.needs_repair(loss)

    def _resynchronize(self) -> _Proposal:
        """Resume the stopped pairs whose arrays are connected, unless the design has them so and nothing has failed."""
        stopped = resumable_pairs(self._design, self._state)
        pairs = self._untried(Loss(LossKind.PAIR, lun_id) for lun_id in self._one_per_consistency_group(stopped))
        return _Proposal(msg("Resynchronize the replicas"), repair_actions(pairs) if self._disruptions else ())

    def _move_volumes_left_behind(self) -> _Proposal:
        """Bring their volumes to the VMs that an administrator has put elsewhere, where access is redirected."""
        latest = takewhile(lambda result: result.action.kind is ActionKind.MOVE_VOLUME, reversed(self._results))
        tried = {result.action.target for result in latest}
        targets: dict[str, str] = {}
        for vm in self._state.vms:
            if vm.through and (vm.id, vm.node) in self._placed:
                movable = (lun_id for lun_id in self._design.vm(vm.id).luns if lun_id not in tried)
                targets |= {key: vm.node for key in movable if can_change_sides(self._plan, self._state, key, vm.node)}
        lun_ids = self._one_per_consistency_group(targets)
        moves = tuple(Action(kind=ActionKind.MOVE_VOLUME, target=lun_id, to=targets[lun_id]) for lun_id in lun_ids)
        return _Proposal(line_title(self._design, moves) if moves else msg("Move a volume"), moves)

    @cached_property
    def _placed(self) -> set[tuple[str, str | None]]:
        """Each VM that an administrator has moved singly, with the node to which it went."""
        requests = (result for result in self._results if result.action.kind in KINDS_WITH_DESTINATION)
        return {(vm_id, result.action.to) for result in requests for vm_id in result.moved}

    def _fail_back(self) -> Iterator[_Proposal]:
        """Return the VMs and their volumes, unless the VMs are where the administrator has put them."""
        has_drained = any(result.action.kind in _DRAINS for result in self._results)
        if not (self._disruptions or has_drained) or self._results[-1].action.kind is ActionKind.FAILBACK:
            return
        for group in self._design.groups:
            vm, home = self._state.vm(group.vm), (*group.preferred_owners, self._design.vm(group.vm).node)[0]
            is_away = is_powered_on(self._state, vm) and vm.node != home and (vm.id, vm.node) not in self._placed
            is_volume_away = vm.node == home and bool(vm.through) and self._can_return_volume(vm.id, home)
            if (is_away or is_volume_away) and any(
                {vm.node, home} <= set(quorum.active_members) for quorum in self._state.quorums
            ):
                yield self._plain(Action(kind=ActionKind.FAILBACK))
                return

    def _can_return_volume(self, vm_id: str, node_id: str) -> bool:
        return any(can_change_sides(self._plan, self._state, lun_id, node_id) for lun_id in self._design.vm(vm_id).luns)

    def _return_to_primary(self) -> Iterator[_Proposal]:
        """After a failover between two clusters, protect the VMs again, and then bring them back."""
        replica = self._state.replica
        if replica is None or not self._results:
            return
        last = self._results[-1]
        if replica.unreversed and last.action.kind is not ActionKind.REVERSE:
            yield self._plain(Action(kind=ActionKind.REVERSE))
        has_tried_return = last.action.kind is ActionKind.PLANNED_FAILOVER and self._at_standby(last.steps.start - 1)
        if replica.at_standby and not has_tried_return:
            yield _Proposal(_return_label(self._design), (_PLANNED_FAILOVER,))

    def _at_standby(self, step: int) -> tuple[str, ...]:
        """Return the VMs that have failed over to the standby cluster, after the step with this index."""
        replica = self._timeline.state_after(step).replica
        return () if replica is None else replica.at_standby

    def _plain(self, action: Action) -> _Proposal:
        return _Proposal(action_title(self._design, action), (action,))

    @cached_property
    def _plan(self) -> Plan:
        return Plan(self._design)

    @cached_property
    def _rules(self) -> ActionRules:
        return rules_for(self._design)

    @cached_property
    def _failed(self) -> FailedParts:
        return FailedParts(self._design, self._state)

    @cached_property
    def _disruptions(self) -> list[ActionResult]:
        return [result for result in self._results if result.action.kind in _DISRUPTIONS]

    @property
    def _disrupted_ms(self) -> int:
        """The time of the last failure or shutdown."""
        return self._disruptions[-1].start_us // US_PER_MS if self._disruptions else 0

    @property
    def _decided_ms(self) -> int:
        return self._disrupted_ms + self._timings.manual_decision_ms

    @property
    def _forced_ms(self) -> int:
        """In the failure matrix, the decision time includes the regroup that follows a forced quorum."""
        return self._decided_ms - self._timings.regroup_ms

    @property
    def _repaired_ms(self) -> int:
        """It counts from the last failure or recovery, so that one repair does not delay another."""
        recovered_ms = (at_ms for loss, at_ms in self._done_ms.items() if loss.kind in _RECOVERIES)
        return max((self._disrupted_ms, *recovered_ms)) + AWAY_MS

    @cached_property
    def _since_disruption(self) -> list[ActionResult]:
        """The results after the last failure or shutdown, the latest first."""
        return list(takewhile(lambda result: result.action.kind not in _DISRUPTIONS, reversed(self._results)))

    @cached_property
    def _done_ms(self) -> dict[Loss, int]:
        """The repairs and manual operations since the last failure or shutdown, with their times."""
        done_ms: dict[Loss, int] = {}
        for result in self._since_disruption:
            for loss in self._losses(result.action):
                done_ms.setdefault(loss, result.start_us // US_PER_MS)
        return done_ms

    def _losses(self, action: Action) -> list[Loss]:
        if action.kind is ActionKind.FAILOVER:
            return [Loss(LossKind.FAILOVER)]
        if action.kind not in {ActionKind.FAIL, ActionKind.REPAIR}:
            return []
        return [loss for instant in parse_target(action.target, self._design) for loss in instant]

    def _untried(self, targets: Iterable[Loss]) -> tuple[Loss, ...]:
        return tuple(target for target in targets if target not in self._done_ms)

    def _arrays_of(self, node_ids: Iterable[str]) -> set[str]:
        down = down_of(self._state)
        return {array for node in node_ids for array in reachable_arrays(self._design, down, self._design.node(node))}

    def _one_per_consistency_group(self, lun_ids: Iterable[str]) -> Iterable[str]:
        return {frozenset(handled_together(self._design, lun_id)): lun_id for lun_id in lun_ids}.values()


def _start_label(count: int) -> Message:
    return msg_n("Start {n} waiting VM", "Start {n} waiting VMs", count)
