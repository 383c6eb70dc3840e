"""Continue a failure with the administrator's failover, where the evaluator's verdict needs one."""

from designer.base.units import US_PER_MS
from designer.engine.kernel.step_kind import StepKind
from designer.engine.run import iterate
from designer.engine.sequence.timed_form import actions_in_order
from designer.infrastructure.two_clusters.clusters import clusters_of
from designer.infrastructure.two_clusters.sizing import replicated_vms
from designer.model.design import Design
from designer.model.scenario import Action, ActionKind, Scenario
from designer.resilience.cluster.fault_syntax import Loss, LossKind, parse_target
from designer.resilience.cluster.outcome import Outcome
from designer.resilience.evaluation.verdict import evaluate


def with_failover(design: Design, scenario: Scenario) -> Scenario:
    """Add the failover to a scenario of one failure, after the design's decision time. Any other stays as it is."""
    replicated = {vm.id for vm in replicated_vms(design)}
    if not replicated:
        return scenario
    played = actions_in_order(scenario)
    if [action.kind for action in played] != [ActionKind.FAIL]:
        return scenario
    failure = played[0]
    clusters = clusters_of(design)
    instants = parse_target(failure.target, design)
    moved = [
        vm for vm in evaluate(design, instants).vms if vm.vm in replicated and vm.node in clusters.standby.node_ids
    ]
    if not moved:
        return scenario
    start_ms = failure.after_ms or 0
    failed_ms = start_ms
    if instants[1:]:
        failed_ms = max(step.time_us for step in iterate(design, scenario) if step.kind is StepKind.FAULT) // US_PER_MS
    forced = [Loss(LossKind.QUORUM, vm.node or "") for vm in moved if vm.outcome is Outcome.QT][:1]
    at_ms = failed_ms + design.cluster.timings.manual_decision_ms
    actions = (
        Action(kind=ActionKind.REPAIR, target=str(loss), at_ms=at_ms) for loss in (*forced, Loss(LossKind.FAILOVER))
    )
    timed_failure = failure.evolve(at_ms=start_ms, after_ms=None)
    return scenario.evolve(movement=None, actions=(timed_failure, *actions), sequence=())
