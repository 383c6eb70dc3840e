"""Decide which actions are allowed in a design with two clusters.

Failovers and the reversal of replication are judged here. An action on one element, such as the drain of a node, is
passed to the rules of the cluster that has the element.
"""

from collections.abc import Iterator

from msgspec.structs import replace

from designer.base.texts import Message
from designer.engine.kernel.compile import Plan
from designer.engine.kernel.event_context import EventContext
from designer.engine.kernel.state import CLUSTER, STANDBY_CLUSTER, ClusterState
from designer.engine.narration import replica as narration
from designer.engine.narration.isolated_copies import NO_TEST
from designer.engine.operations.maintenance import NO_QUORUM, away_from_home, why_not_failed_back
from designer.engine.operations.movement import why_not_cancelled
from designer.engine.replica.joined import Side, replication_in
from designer.engine.replica.situation import ReplicaSituation
from designer.engine.sequence.rules import ActionRules
from designer.infrastructure.two_clusters.clusters import clusters_of, is_single_host
from designer.model.design import Design, Element
from designer.model.scenario import EVERY_MOVEMENT, FAULT_KINDS, Action, ActionKind
from designer.resilience.cluster.fault_syntax import Loss, LossKind, parse_target

_NEEDS_CLUSTER = frozenset({ActionKind.DRAIN, ActionKind.RESUME, ActionKind.VOTE})
_OPERATIONS = frozenset({LossKind.QUORUM, LossKind.PAIR, LossKind.PROMOTE})
"""What an administrator does to one cluster, although it is written as a failure or a repair."""


class TwoClusterRules(ActionRules):
    """The action rules of a design with two clusters. They take the state that joins both clusters."""

    def __init__(self, design: Design) -> None:
        super().__init__(Plan(design))
        clusters = clusters_of(design)
        self._plans = Plan(clusters.primary), Plan(clusters.with_replicas)

    def refusal(self, state: ClusterState, action: Action) -> Message | None:
        situation = self._situation(state)
        match action.kind:
            case ActionKind.TEST_FAILOVER:
                reason = situation.why_not_tested()
            case ActionKind.END_TEST:
                reason = None if state.test_copies else NO_TEST
            case ActionKind.PLANNED_FAILOVER:
                reason = _why_not_switched(situation)
            case ActionKind.FAILOVER:
                reason = _why_not_failed_over(situation)
            case ActionKind.REVERSE:
                reason = situation.why_not_reversed()
            case ActionKind.EVACUATE:
                reason = narration.NO_EVACUATION
            case ActionKind.FAILBACK:
                reason = _why_not_failed_back(situation)
            case ActionKind.CANCEL:
                reason = _why_not_cancelled(situation, None if action.target == EVERY_MOVEMENT else action.target)
            case kind if kind in FAULT_KINDS:
                reason = self._fault_refusal(situation, action)
            case _:
                reason = self._element_refusal(situation, action) if action.target else None
        return reason

    def _situation(self, state: ClusterState) -> ReplicaSituation:
        states = replication_in(state).clusters
        primary = Side(self._plans[0], states[0], CLUSTER)
        standby = Side(self._plans[1], states[1], STANDBY_CLUSTER)
        return ReplicaSituation(self._plan, state, (primary, standby))

    def _element_refusal(self, situation: ReplicaSituation, action: Action) -> Message | None:
        side, replica = situation.side_of(action.target), situation.replication
        if action.target in replica.switching or action.target in replica.awaiting_turn:
            return narration.FAILOVER_RUNS
        if action.to is not None and action.to not in side.plan.nodes:
            return narration.other_cluster(self._plan.name(action.to))
        if action.kind in _NEEDS_CLUSTER and is_single_host(side.plan.design):
            return narration.single_host(side.plan.design.nodes[0].name)
        return ActionRules(side.plan).refusal(side.state, action)

    def _fault_refusal(self, situation: ReplicaSituation, action: Action) -> Message | None:
        """Return why a failure or a repair is refused, or None.

        An action with several operations at one instant is refused only if all of them are.
        """
        first_instant = parse_target(action.target, self._plan.design)[0]
        reasons = [_loss_refusal(situation, action, loss) for loss in first_instant]
        return None if None in reasons else reasons[0]

    def _cluster_actions(self, state: ClusterState) -> Iterator[Action]:
        yield Action(kind=ActionKind.PLANNED_FAILOVER)
        yield Action(kind=ActionKind.FAILOVER)
        replication = self._situation(state).replication
        if replication.unreversed or not replication.at_standby:
            yield Action(kind=ActionKind.REVERSE)  # after a planned failover it would do nothing
        yield Action(kind=ActionKind.END_TEST if state.test_copies else ActionKind.TEST_FAILOVER)
        yield from super()._cluster_actions(state)

    def _element_actions(self, state: ClusterState, element: Element) -> Iterator[Action]:
        """Yield an element's actions, except moves to the other cluster and cluster operations on a single host."""
        situation = self._situation(state)
        side = situation.side_of(element.id)
        with_witness = replace(state, witness=state.witness or situation.replication.standby_witness)
        for action in super()._element_actions(with_witness, element):
            needs_cluster = action.kind in _NEEDS_CLUSTER or action.target == str(Loss(LossKind.QUORUM, element.id))
            if action.to in {None, *side.plan.nodes} and not (needs_cluster and is_single_host(side.plan.design)):
                yield action


def cancelling_sides(situation: ReplicaSituation, vm_id: str | None) -> list[Side]:
    """Return the clusters in which the VM's migration, or any, can be cancelled."""
    sides = situation.sides if vm_id is None else (situation.side_of(vm_id),)
    return [side for side in sides if why_not_cancelled(_context(side), vm_id) is None]


def failback_sides(situation: ReplicaSituation) -> list[Side]:
    """Return the clusters that carry out a failback.

    If no VM is away from its node, one cluster is still returned, so that it reports that there is nothing to do.
    """
    able = [side for side in situation.sides if why_not_failed_back(_context(side)) is None]
    return [side for side in able if away_from_home(_context(side))] or able[:1]


def _why_not_failed_back(situation: ReplicaSituation) -> Message | None:
    contexts = [context for context in map(_context, situation.sides) if away_from_home(context)]
    if reasons := [why_not_failed_back(context) for context in contexts]:
        return None if None in reasons else reasons[0]
    if situation.replication.at_standby:
        return narration.NO_FAILBACK
    return None if situation.primary.state.quorum.active_members else NO_QUORUM


def _why_not_cancelled(situation: ReplicaSituation, vm_id: str | None) -> Message | None:
    replica = situation.replication
    if any(vm_id in {None, queued} for queued in replica.awaiting_turn) or cancelling_sides(situation, vm_id):
        return None
    if any(vm_id in {None, switching} for switching in replica.switching):
        return narration.FAILOVER_BEGUN
    moving = situation.standby if any(situation.standby.work) else situation.primary
    return why_not_cancelled(_context(situation.side_of(vm_id) if vm_id else moving), vm_id)


def _why_not_switched(situation: ReplicaSituation) -> Message | None:
    """Return why a planned failover is refused, or None.

    While VMs are down, that is the reason. The resynchronization that they will need is named only once they run again.
    """
    reason = situation.why_not_switched()
    return narration.VMS_DOWN if reason is narration.RESYNC_DUE else reason


def _why_not_failed_over(situation: ReplicaSituation) -> Message | None:
    """Return why an unplanned failover is refused, or None. It is refused if it could start no replica."""
    reason = situation.why_not_failed_over()
    if reason is narration.NOTHING_DOWN and situation.replication.switching:
        return narration.FAILOVER_RUNS
    if reason is narration.NOTHING_DOWN and situation.planned_off:
        return narration.ONLY_BACKUP_DOWN
    if reason is not None:
        return reason
    starts = {side: situation.failover_starts(side) for side in situation.sides}
    reasons = [situation.why_all_misfit(side, starts[side]) for side in situation.sides if starts[side]]
    return None if None in reasons else reasons[0]


def _loss_refusal(situation: ReplicaSituation, action: Action, loss: Loss) -> Message | None:
    if loss.kind is LossKind.FAILOVER:
        return _why_not_failed_over(situation)
    if loss.kind not in _OPERATIONS:
        return None
    side = situation.side_of(loss.element)
    if loss.kind is LossKind.QUORUM and is_single_host(side.plan.design):
        return narration.single_host(side.plan.name(loss.element))
    return ActionRules(side.plan).refusal(side.state, action.evolve(target=str(loss)))


def _context(side: Side) -> EventContext:
    return EventContext(side.plan, side.state, now_us=0, next_n=0, cause=None)
