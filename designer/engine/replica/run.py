"""Run a scenario on two clusters: give each event to the cluster that it concerns."""

from collections.abc import Iterable, Iterator, Sequence
from copy import replace
from functools import partial

from designer.base.grouping import group_by
from designer.base.texts import Message
from designer.engine.cluster.recovery import beyond_recovery
from designer.engine.kernel.compile import down_of
from designer.engine.kernel.copying import with_own_collections
from designer.engine.kernel.event_context import EventContext
from designer.engine.kernel.event_queue import QueuedEvent
from designer.engine.kernel.events import (
    CancelMovement,
    Event,
    Fail,
    Operate,
    PowerEvent,
    Refuse,
    Repair,
    RequestMovement,
    WaitEnds,
)
from designer.engine.kernel.machines.link import PartTrigger
from designer.engine.kernel.safety import Violation
from designer.engine.kernel.state import CLUSTER, ClusterState, NodeStatus, Phase, VmCondition
from designer.engine.kernel.step_kind import StepKind
from designer.engine.kernel.timeline import RunOutcome, Step
from designer.engine.narration import replica as narration
from designer.engine.narration.actions import action_title
from designer.engine.narration.faults import explain_fault, explain_repair
from designer.engine.narration.maintenance import explain_refused_action
from designer.engine.narration.movement import explain_refusal
from designer.engine.operations.faults import changed_parts
from designer.engine.replica.failover import ReplicaFailovers
from designer.engine.replica.joined import JoinedRun, Side, replication_in
from designer.engine.replica.protection import PROTECTIONS
from designer.engine.replica.rules import TwoClusterRules, cancelling_sides, failback_sides
from designer.engine.replica.situation import ReplicaSituation
from designer.engine.sequence.clusters import Occasion, VmOperation
from designer.engine.sequence.rules import ActionRules
from designer.engine.sequence.settled import has_settled
from designer.engine.step import carry_out, react
from designer.infrastructure.two_clusters.clusters import is_single_host
from designer.model.design import Design
from designer.model.scenario import Action, ActionKind, Movement, MovementKind
from designer.resilience.cluster.fault_syntax import Instant, Loss, LossKind, describe, newly_down, newly_up
from designer.resilience.failover.planned_off import off_as_planned
from designer.resilience.failover.replica_failover import in_cluster, lent_witness_loss
from designer.resilience.network.link_quality import NO_DEGRADATION

_OF_A_SITES_HOSTS = frozenset({LossKind.PATH, LossKind.FABRIC, LossKind.NODES})


class TwoClusters:
    """One run of a design with two clusters. Each cluster's invariants are checked on its own state."""

    def __init__(self, design: Design, begins_at_min: int, last_action_us: int | None) -> None:
        self._run = run = JoinedRun(design, begins_at_min)
        self.plan, self.start, self.agenda = run.plan, run.state, run.agenda
        self.rules: ActionRules = TwoClusterRules(design)
        self._is_sequence = last_action_us is None
        self._protection = PROTECTIONS[run.clusters.settings.product](run, last_action_us)
        self._failovers = ReplicaFailovers(run, self._protection)
        self._followed = self._outline()
        self._yielded_count = 0
        self._is_lent_witness_off = False

    @property
    def state(self) -> ClusterState:
        return self._run.state

    @property
    def now_us(self) -> int:
        return self._run.now_us

    @property
    def next_story_us(self) -> int | None:
        return self._run.next_story_us

    def has_settled(self) -> bool:
        return not self._run.has_story_at_work and self._have_clusters_settled()

    def branch(self) -> TwoClusters:
        twin: TwoClusters = with_own_collections(self)
        twin._run = run = self._run.branch()
        twin.start, twin.agenda = run.state, run.agenda
        twin._protection = self._protection.branch(run)
        twin._failovers = self._failovers.branch(run, twin._protection)
        return twin

    def _have_clusters_settled(self) -> bool:
        run = self._run
        return has_settled(run.agenda, run.now_us, run.primary.state, run.standby.state)

    def record_consequences(self) -> Iterable[Step]:
        run = self._run
        if run.agenda.next_us != run.now_us and (outline := self._outline()) != self._followed:
            self._followed = outline
            self._protection.follow()
            self._failovers.follow()
        if run.agenda.next_us != run.now_us:
            self._failovers.test.follow()
        return self._new_steps()

    def continue_story(self) -> Iterable[Step]:
        self._run.continue_story()
        self._protection.pass_time()
        return self._new_steps()

    def handle(self, entry: QueuedEvent) -> Iterable[Step]:
        self._run.now_us, self._run.action = entry.time_us, entry.action
        self._protection.pass_time()
        self._handle(entry)
        self._follow_lent_witness(entry)
        return self._new_steps()

    def apply(self, occasion: Occasion, operation: VmOperation, vm_ids: Sequence[str]) -> Iterable[Step]:
        run = self._run
        run.now_us, run.action = occasion
        self._protection.pass_time()
        by_side = group_by(vm_ids, run.side_of) or {run.primary: []}
        for side, own in by_side.items():
            with run.acting(side) as context:
                carry_out(context, partial(_with_vms, operation, own))
        if vm_ids:
            self._followed = ()
        return self._new_steps()

    def replicate_anew(self, vm_ids: Sequence[str], /) -> Iterable[Step]:
        self._protection.replicate_anew(vm_ids)
        return self._new_steps()

    def _new_steps(self) -> Iterator[Step]:
        while self._yielded_count < len(self._run.steps):
            step = self._run.steps[self._yielded_count]
            self._yielded_count += 1
            self._watch(step)
            yield self._protection.cited(step)

    def forget_moves(self) -> None:
        self._run.forget_moves()

    def violations(self, _before: ClusterState, step: Step) -> tuple[Violation, ...]:
        return tuple(violation for violation in self._run.violations if violation.step == step.n)

    def planned_off(self, end: ClusterState) -> set[str]:
        run = self._run
        replication = replication_in(end)
        primary = replace(run.primary, state=replication.clusters[0])
        standby = replace(run.standby, state=replication.clusters[1])
        off = {vm_id for side in (primary, standby) for vm_id in beyond_recovery(side.plan, side.state)}
        planned = off_as_planned(run.design, down_of(end), off)
        if (
            replication.at_standby or primary.quorum.active_members or off
        ):  # or else forcing quorum could bring them back
            planned |= ReplicaSituation(run.plan, end, (primary, standby)).planned_off
        return planned.difference(replication.at_standby)

    def _outline(self) -> tuple[object, ...]:
        """Return what the replicas' protection depends on, leaving out the progress of single VMs."""
        run = self._run
        sides = ((side.plan.down(side.state), side.state.quorum, any(side.work)) for side in run.sides)
        is_failing_over = bool(run.replication.awaiting_turn or run.replication.switching)
        is_settled = self._is_sequence and self._have_clusters_settled()
        return *sides, run.links, run.sites, is_failing_over, is_settled, *run.qualities.items()

    def _watch(self, step: Step) -> None:
        """Pass on which replicated VMs restart, and whether they went down without a crash of their host."""
        if step.kind is StepKind.POOL_ONLINE:  # a pool returns only with its cluster's quorum, not with the repair
            self._failovers.keep_old_copies_off()
        if step.subject not in self._run.replicated:
            return
        if step.kind in {StepKind.GUEST_CRASHED, StepKind.SWITCHED_OFF}:
            self._protection.spare_log(step.subject)
        elif step.kind is StepKind.VM_BOOTING and step.phase is Phase.RESTART:
            self._protection.note_restart(step.state.vms[self.plan.vm_index[step.subject]])
        elif (
            step.kind is StepKind.VM_RUNNING
            and step.phase is Phase.RESTART
            and not self._run.side_of(step.subject).counts_votes
        ):
            self._followed = ()  # a single host has no procedures whose end would show

    def _handle(self, entry: QueuedEvent) -> None:
        run, event = self._run, entry.event
        match event:
            case Fail(losses):
                self._strike(entry, losses, PartTrigger.FAIL)
            case Repair(losses):
                self._strike(
                    entry, tuple(loss for loss in losses if loss.kind is not LossKind.FAILOVER), PartTrigger.REPAIR
                )
                self._failovers.keep_old_copies_off()
                if Loss(LossKind.FAILOVER) in losses:
                    # In the timed form, what else happens at this instant comes first.
                    (run.start if self._is_sequence else run.begin)(self._failovers.unplanned())
            case RequestMovement(movement):
                self._request(entry, movement)
            case CancelMovement(vm_id):
                self._cancel(entry, vm_id)
            case Operate(action):
                self._operate(entry, action)
            case PowerEvent(_, element_id):
                self._react_to_power(entry, element_id)
            case Refuse(action, reason):
                self._refuse(action, reason)
            case WaitEnds():
                self._protection.end_wait()
            case _:
                self._react(run.side_of_entry.pop(entry.sequence), entry, event)

    def _cancel(self, entry: QueuedEvent, vm_id: str | None) -> None:
        run = self._run
        sides = cancelling_sides(ReplicaSituation.of(run), vm_id)
        if not self._failovers.cancel(vm_id) and not sides:
            moving = run.standby if any(run.standby.work) else run.primary
            sides = [run.side_of(vm_id) if vm_id else moving]
        for side in sides:
            self._react(side, entry, entry.event)

    def _operate(self, entry: QueuedEvent, action: Action) -> None:
        run, target = self._run, action.target
        if action.kind is ActionKind.REVERSE:
            self._protection.reverse()
        elif action.kind is ActionKind.TEST_FAILOVER:
            self._failovers.test.start()
        elif action.kind is ActionKind.END_TEST:
            self._failovers.test.end()
        elif action.kind in {ActionKind.SHUTDOWN, ActionKind.START}:
            if target in run.replicated and run.vm(target).condition is VmCondition.OFF:
                self._protection.spare_log(target)
            self._react_to_power(entry, target)
        else:
            self._react(run.side_of(target), entry, entry.event)

    def _react_to_power(self, entry: QueuedEvent, element_id: str) -> None:
        """Pass a change of a site's power to its cluster.

        A site's power also concerns the other cluster, if that has its witness there.
        """
        run = self._run
        own = run.side_of(element_id)
        self._react(own, entry, entry.event)
        if any(site.id == element_id for site in run.other(own).state.sites):
            self._react(run.other(own), entry, entry.event)
        self._failovers.keep_old_copies_off()

    def _follow_lent_witness(self, entry: QueuedEvent) -> None:
        """Take the primary's share down while its host at the standby site is switched off."""
        run, host = self._run, self._run.design.witness_host
        witness = run.primary.state.witness
        if host is None or witness is None or run.primary.plan.design.witness_host is not None:
            return
        if host.id in run.standby.plan.nodes:
            node = run.standby.state.node(host.id)
            is_off, runs = node.is_switched_off, node.condition is not NodeStatus.DOWN
        else:
            vm = run.standby.vm(host.id)
            is_off = vm.condition is VmCondition.OFF and vm.down_since_us is not None
            runs = vm.condition is VmCondition.RUNNING
        if is_off and not self._is_lent_witness_off:
            self._is_lent_witness_off = run.is_witness_following = True
            self._react(run.primary, entry, Fail((Loss(LossKind.WITNESS),)))
            run.is_witness_following = False
        elif runs and self._is_lent_witness_off:
            self._is_lent_witness_off = False
            if down_of(run.primary.state).witness:
                self._react(run.primary, entry, Repair((Loss(LossKind.WITNESS),)))

    def _refuse(self, action: Action, reason: Message) -> None:
        """Record that an action is refused. Only the whole design can name every element of an action."""
        run, side = self._run, self._run.primary
        subject = action.target if action.target in run.design.by_id else CLUSTER
        context = EventContext(side.plan, side.state, now_us=run.now_us, next_n=run.next_n, cause=None)
        context.action = run.action
        words = explain_refused_action(action_title(run.design, action), reason)
        context.record(words, phase=Phase.PRE_CHECK, subject=subject, before="–")
        run.take(side, context.state, tuple(context.steps), ())

    def _react(self, side: Side, entry: QueuedEvent, event: Event) -> None:
        effect = react(side.plan, side.state, entry._replace(event=event), self._run.next_n)
        self._run.take(side, effect.state, effect.steps, effect.calls)

    def _strike(self, entry: QueuedEvent, losses: Instant, trigger: PartTrigger) -> None:
        """Fail or repair parts. What belongs to neither cluster, such as the link between them, is narrated first."""
        run, fails = self._run, trigger is PartTrigger.FAIL
        parts = (newly_down if fails else newly_up)(run.design, down_of(run.state), losses)
        run.sites, run.links = (
            changed_parts(run.sites, parts.sites, trigger),
            changed_parts(run.links, parts.links, trigger),
        )
        own = {side: self._concerning(side, losses) for side in run.sides}
        lent = lent_witness_loss(run.clusters, losses)
        own[run.primary] += lent
        run.is_witness_following = bool(lent)
        for loss in losses:
            if fails and loss.quality is not None:
                run.qualities[loss.id] = run.qualities.get(loss.id, NO_DEGRADATION).degraded(loss.quality)
            elif not fails and loss.id in run.qualities:
                run.qualities[loss.id] = run.qualities[loss.id].restored(loss.quality)
            if not any(loss in its for its in own.values()):
                what = describe(run.design, ((loss,),))
                words = explain_fault(what, is_degradation=loss.quality is not None) if fails else explain_repair(what)
                failed = "down" if loss.quality is None else "degraded"
                run.narrate(words, Phase.DETECT, subject=loss.element or loss.kind.value, failed=failed)
        for side, its in own.items():
            if its:
                self._react(side, entry, Fail(its) if fails else Repair(its))
            if its and not fails and is_single_host(side.plan.design) and side.running_nodes:
                self._failovers.power_on(side, side.plan.vms)
        run.is_witness_following = False

    def _concerning(self, side: Side, losses: Instant) -> Instant:
        """Return the losses that concern this cluster.

        The failure of a VM or its resource concerns the cluster that runs it, and that of hosts their own site.
        """
        vms = {group.id: group.vm for group in self._run.design.groups} | {vm_id: vm_id for vm_id in side.plan.vms}
        owners = vms | {loss.element: loss.element for loss in losses if loss.kind in _OF_A_SITES_HOSTS}
        return tuple(
            loss
            for loss in in_cluster(side.plan.design, losses)
            if loss.element not in owners
            or loss.kind is LossKind.SITE
            or self._run.side_of(owners[loss.element]) is side
        )

    def _request(self, entry: QueuedEvent, movement: Movement) -> None:
        run = self._run
        if movement.kind is MovementKind.PLANNED_FAILOVER:
            self._failovers.planned()
            return
        if movement.kind is MovementKind.FAILBACK and self._is_sequence:
            for side in failback_sides(ReplicaSituation.of(run)):
                self._react(side, entry, entry.event)
            return
        if movement.kind is MovementKind.FAILBACK and run.failed_over:
            self._failovers.refuse(narration.NO_FAILBACK)
            return
        subject = movement.vm or movement.lun or movement.node or ""
        side = run.side_of(subject)
        if movement.to is None or movement.to in side.plan.nodes:
            self._react(side, entry, entry.event)
            return
        with run.acting(side) as context:
            context.conclude(subject, RunOutcome.REFUSED)
            reason = narration.other_cluster(run.design.name_of(movement.to))
            words = explain_refusal(
                side.plan.name(subject), reason, is_vm=subject in side.plan.vms.keys() - side.plan.roles
            )
            context.record(words, phase=Phase.PRE_CHECK, subject=subject)


def _with_vms(operation: VmOperation, vm_ids: Sequence[str], context: EventContext) -> None:
    operation(context, vm_ids)
