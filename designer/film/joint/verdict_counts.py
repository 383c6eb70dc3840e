"""The number of running VMs over time, read from the evaluator's verdict instead of a run of the engine.

The last step is the recovery time that Compare shows. Before it, the count errs on the low side, in two ways. A verdict
does not say when a VM stops, so one that runs on until its node gives up quorum counts as down from the failure. And
VMs of one tier that wait in one start queue all have the time of the last of them, so they return in one step.
"""

from collections import Counter, defaultdict

from designer.film.joint.census import Census
from designer.model.design import Design
from designer.resilience.cluster.condition import at_start
from designer.resilience.cluster.outcome import Outcome
from designer.resilience.evaluation.summary import Verdict


def counts_of_verdict(design: Design, ending: Verdict) -> tuple[Census, ...]:
    """Return the census before the failure, at it, and whenever VMs run again. ``ending`` must not be a race."""
    start = at_start(design)
    running: Counter[str | None] = Counter()
    changes: defaultdict[int, Counter[str | None]] = defaultdict(Counter)  # by time, and then by node
    for vm in ending.vms:
        if vm.vm in start.idle:
            continue
        first_node = start.node_of(vm.vm)
        running[first_node] += 1
        if vm.outcome is Outcome.N:
            continue
        changes[0][first_node] -= 1
        if vm.started and vm.rto_us is not None:
            changes[vm.rto_us][vm.node] += 1

    counts = [Census(-1, _in_design_order(design, running), start.down)]
    for time_us in sorted(changes):
        running.update(changes[time_us])
        counts.append(Census(time_us, _in_design_order(design, running), ending.after.down))
    return tuple(counts)


def _in_design_order(design: Design, running: Counter[str | None]) -> tuple[int, ...]:
    return tuple(running[node.id] for node in design.nodes)
