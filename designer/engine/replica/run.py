"""Run a scenario on two clusters: give each event to the cluster that it concerns."""

from collections.abc import Iterable, Iterator
from heapq import heappop

from designer.engine.cluster.recovery import beyond_recovery
from designer.engine.kernel.compile import Plan, down_of
from designer.engine.kernel.event_queue import QueuedEvent
from designer.engine.kernel.events import CancelMovement, Event, Fail, Repair, RequestMovement
from designer.engine.kernel.machines.link import PartTrigger
from designer.engine.kernel.safety import Violation
from designer.engine.kernel.state import ClusterState, Phase
from designer.engine.kernel.step_kind import StepKind
from designer.engine.kernel.timeline import RunOutcome, Step
from designer.engine.narration import replica as narration
from designer.engine.narration.faults import explain_fault, explain_repair
from designer.engine.narration.movement import explain_refusal
from designer.engine.operations.faults import changed_parts
from designer.engine.replica.failover import ReplicaFailovers
from designer.engine.replica.joined import JoinedRun, Side
from designer.engine.replica.protection import PROTECTIONS
from designer.engine.replica.rules import TwoClusterRules
from designer.engine.sequence.rules import ActionRules
from designer.engine.sequence.settled import has_settled
from designer.engine.step import react
from designer.model.design import Design
from designer.model.scenario import Movement, MovementKind
from designer.replica.clusters import is_single_host
from designer.resilience.cluster.fault_syntax import Instant, Loss, LossKind, describe, newly_down, newly_up
from designer.resilience.failover.planned_off import off_as_planned
from designer.resilience.failover.replica_failover import in_cluster, lent_witness_loss
from designer.resilience.network.link_quality import NO_DEGRADATION


class TwoClusters:
    """One run of a design with two clusters. Each cluster's invariants are checked on its own state."""

    def __init__(self, design: Design, begins_at_min: int, last_action_us: int | None) -> None:
        self._run = run = JoinedRun(design, begins_at_min)
        self.plan, self.start, self.agenda = Plan(design), run.state, run.agenda
        self.rules: ActionRules = TwoClusterRules(design)
        self._protection = PROTECTIONS[run.clusters.settings.product](run, last_action_us or 0)
        self._failovers = ReplicaFailovers(run, self._protection)
        self._followed = self._outline()
        self._told = 0

    @property
    def state(self) -> ClusterState:
        return self._run.state

    @property
    def now_us(self) -> int:
        return self._run.now_us

    @property
    def next_story_us(self) -> int | None:
        return self._run.stories[0][0] if self._run.stories else None

    def has_settled(self) -> bool:
        run = self._run
        return not run.stories and has_settled(run.agenda, run.now_us, run.primary.state, run.standby.state)

    def look_around(self) -> Iterable[Step]:
        run = self._run
        if run.agenda.next_us != run.now_us and (outline := self._outline()) != self._followed:
            self._followed = outline
            self._protection.follow()
            self._failovers.follow()
        return self._new_steps()

    def continue_story(self) -> Iterable[Step]:
        run = self._run
        run.now_us, _, story = heappop(run.stories)
        if (delay_us := next(story, None)) is not None:
            run.begin(story, delay_us)
        return self._new_steps()

    def handle(self, entry: QueuedEvent) -> Iterable[Step]:
        self._run.now_us = entry.time_us
        self._handle(entry)
        return self._new_steps()

    def _new_steps(self) -> Iterator[Step]:
        while self._told < len(self._run.steps):
            step = self._run.steps[self._told]
            self._told += 1
            self._watch(step)
            yield self._protection.cited(step)

    def forget_moves(self) -> None:
        """The replicas' arrow reads the moves of a planned failover, so they stay."""

    def violations(self, _before: ClusterState, step: Step) -> tuple[Violation, ...]:
        return tuple(violation for violation in self._run.violations if violation.step == step.n)

    def planned_off(self, end: ClusterState) -> set[str]:
        run = self._run
        off = {vm_id for side in run.sides for vm_id in beyond_recovery(side.plan, side.state)}
        planned = off_as_planned(run.design, down_of(end), off)
        if run.failed_over or run.primary.quorum.living or off:  # or else forcing quorum could bring them back
            planned |= self._failovers.planned_off()
        return planned - run.failed_over

    def _outline(self) -> tuple[object, ...]:
        """Return what the replicas' protection depends on, leaving out the progress of single VMs."""
        run = self._run
        sides = ((side.plan.down(side.state), side.state.quorum, any(side.work)) for side in run.sides)
        return *sides, run.links, run.sites, *run.qualities.items()

    def _watch(self, step: Step) -> None:
        """Pass on which replicated VMs restart, and whether only their guest had crashed."""
        if step.kind is StepKind.POOL_ONLINE:  # a pool returns only with its cluster's quorum, not with the repair
            self._failovers.keep_old_copies_off()
        if step.subject not in self._run.replicated or step.subject in self._run.failed_over:
            return
        if step.kind is StepKind.GUEST_CRASHED:
            self._protection.spare_log(step.subject)
        elif step.kind is StepKind.VM_BOOTING and step.phase is Phase.RESTART:
            self._protection.note_restart(step.state.vms[self.plan.vm_index[step.subject]])
        elif step.kind is StepKind.VM_RUNNING and not self._run.primary.counts_votes:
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
                    run.begin(self._failovers.unplanned())
            case RequestMovement(movement):
                self._request(entry, movement)
            case CancelMovement(vm_id):
                if not self._failovers.cancel(vm_id):
                    moving = run.standby if any(run.standby.work) else run.primary
                    self._react(run.side_of(vm_id) if vm_id else moving, entry, event)
            case _:
                self._react(run.side_of_entry.pop(entry.sequence), entry, event)

    def _react(self, side: Side, entry: QueuedEvent, event: Event) -> None:
        effect = react(side.plan, side.state, entry._replace(event=event), self._run.next_n)
        self._run.take(side, effect.state, effect.steps, effect.calls)

    def _strike(self, entry: QueuedEvent, losses: Instant, trigger: PartTrigger) -> None:
        """Fail or repair parts. What belongs to neither cluster, such as the link between them, is told first."""
        run, fails = self._run, trigger is PartTrigger.FAIL
        parts = (newly_down if fails else newly_up)(run.design, down_of(run.state), losses)
        run.sites, run.links = (
            changed_parts(run.sites, parts.sites, trigger),
            changed_parts(run.links, parts.links, trigger),
        )
        own = {side: self._concerning(side, losses) for side in run.sides}
        own[run.primary] += lent_witness_loss(run.clusters, losses)
        for loss in losses:
            if fails and loss.quality is not None:
                run.qualities[loss.id] = run.qualities.get(loss.id, NO_DEGRADATION).degraded(loss.quality)
            elif not fails and loss.id in run.qualities:
                run.qualities[loss.id] = run.qualities[loss.id].restored(loss.quality)
            if not any(loss in its for its in own.values()):
                words = (explain_fault if fails else explain_repair)(describe(run.design, ((loss,),)))
                failed = "down" if loss.quality is None else "degraded"
                run.tell(words, Phase.DETECT, subject=loss.element or loss.kind.value, failed=failed)
        for side, its in own.items():
            if its:
                self._react(side, entry, Fail(its) if fails else Repair(its))
            if its and not fails and is_single_host(side.plan.design) and side.running_nodes:
                self._failovers.power_on(side, side.plan.vms)

    def _concerning(self, side: Side, losses: Instant) -> Instant:
        """The failure of a VM, or of one of its resources, concerns the cluster that runs it."""
        vms = {group.id: group.vm for group in self._run.design.groups} | {vm_id: vm_id for vm_id in side.plan.vms}
        return tuple(
            loss
            for loss in in_cluster(side.plan.design, losses)
            if loss.element not in vms or self._run.side_of(vms[loss.element]) is side
        )

    def _request(self, entry: QueuedEvent, movement: Movement) -> None:
        run = self._run
        if movement.kind is MovementKind.PLANNED_FAILOVER:
            self._failovers.planned()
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
