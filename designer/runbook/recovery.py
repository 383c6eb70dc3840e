"""The procedures by which an administrator reaches the result that the evaluator gives for a failure."""

from collections.abc import Iterator

from designer.base.texts import Message, with_aside
from designer.infrastructure.two_clusters.clusters import clusters_of, each_cluster, name_of
from designer.model.design import Design
from designer.resilience.cluster.outcome import MANUAL, Outcome
from designer.resilience.evaluation.summary import Verdict
from designer.runbook.steps import FORCE_QUORUM, FORCE_STORAGE, PARTIAL, UNPLANNED


def recovery_procedures(design: Design, verdict: Verdict) -> Iterator[Message]:
    """Yield their titles in order, for a verdict that is no race."""
    clusters = clusters_of(design)
    standby = design.node_ids - each_cluster(design)[0].node_ids
    running = [vm for vm in verdict.vms if vm.outcome is not Outcome.O and not (vm.has_no_room or vm.uncovered)]
    local = {vm.outcome for vm in running if vm.node not in standby}
    moved = {vm.outcome for vm in running if vm.node in standby} & MANUAL
    if local & MANUAL:
        if not verdict.quorum.winners:
            yield FORCE_QUORUM
        if verdict.quorum.winners or local & (MANUAL - {Outcome.Q}):
            yield FORCE_STORAGE
    if Outcome.QT in moved:
        yield with_aside(FORCE_QUORUM, name_of(clusters.standby))
    if moved:
        yield PARTIAL if local and not clusters.moves_subnet else UNPLANNED
