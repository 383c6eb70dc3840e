"""A test failover of Hyper-V Replica: isolated copies of the replicas start, and are deleted again (S271).

The copies start on the nodes and at the times of a real failover. They are no VMs of either cluster, so nothing that
counts or restarts VMs sees them. They take only the memory that is left: if a real VM needs it, a copy is turned off.
We assume that the copies are not clustered, so one that is lost stays off until the test ends.
"""

from collections.abc import Collection

from msgspec.structs import replace

from designer.base.grouping import group_by
from designer.engine.kernel.event_context import Narration
from designer.engine.kernel.queries import has_storage
from designer.engine.kernel.state import ClusterState, CopyCondition, IsolatedCopy, NodeStatus, Phase
from designer.engine.narration import isolated_copies as narration
from designer.engine.narration.isolated_copies import CopyLoss
from designer.engine.replica.joined import JoinedRun, Side, Story
from designer.engine.replica.situation import ReplicaSituation
from designer.resilience.cluster.admission import Loads, needed_mib
from designer.resilience.failover.replica_failover import ReplicaStart


class FailoverTest:
    """Starts, follows and deletes the test copies of one run. The copies themselves are in the run's state."""

    def __init__(self, run: JoinedRun) -> None:
        self._run = run
        self._boots: dict[str, Story] = {}
        """The story of each copy that does not run yet."""
        self._began_us = 0
        self._checked: ClusterState | None = None
        """The state of their cluster in which the copies were last found able to run."""

    def start(self) -> None:
        """Begin the test. The rules have made sure that at least one copy can start."""
        run, situation = self._run, ReplicaSituation.of(self._run)
        sender, starts = situation.tested_side, situation.test_starts
        self._began_us, self._checked = run.now_us, None

        copies = dict.fromkeys(situation.tested_ids)
        for start in starts:
            if start.node is not None:
                copies[start.vm] = IsolatedCopy(start.vm, start.node, CopyCondition.WAITING)
                self._boots[start.vm] = story = self._boot(start)
                run.begin(story, start.failed_over_us)
        all_copies = tuple(copy or IsolatedCopy(vm_id, "", CopyCondition.OFF) for vm_id, copy in copies.items())
        run.replication = replace(run.replication, test_copies=all_copies)
        run.narrate(narration.explain_test(len(all_copies), run.other(sender).site_name), Phase.MANUAL)

        reasons = [sender.direction.misfits[start.misfit] for start in starts if start.misfit]
        reasons += [sender.direction.cannot_start] * (len(all_copies) - len(starts))
        for reason in dict.fromkeys(reasons):
            run.narrate(narration.explain_unstarted_copies(reasons.count(reason), reason), Phase.MANUAL)

    def end(self) -> None:
        self._delete_copies(narration.explain_test_end())

    def give_way_to_failover(self) -> None:
        """End the test, if there is one, because the replicas are needed for real."""
        if self._run.replication.test_copies:
            self._delete_copies(narration.explain_test_broken_off())

    def follow(self) -> None:
        """Turn off the copies that have lost their node, their disks or their memory."""
        run = self._run
        node_id = next((copy.node for copy in run.replication.test_copies if copy.node), None)
        if node_id is None:
            return
        side = run.side_of(node_id)
        if side.state is self._checked:  # a copy that boots changes nothing in its cluster
            return
        self._checked = side.state

        copies = [copy for copy in run.replication.test_copies if copy.condition is not CopyCondition.OFF]
        losses = _losses(side, copies)
        for loss, lost in group_by(losses, losses.__getitem__).items():
            vm_ids = [copy.vm for copy in lost]
            run.cancel({self._boots.pop(vm_id) for vm_id in vm_ids if vm_id in self._boots})
            self._set_condition(vm_ids, CopyCondition.OFF)
            node_ids = {copy.node for copy in lost}
            names = tuple(node.name for node in run.design.nodes if node.id in node_ids)
            run.narrate(narration.explain_lost_copies(len(vm_ids), names, loss), Phase.DETECT)

    def _boot(self, start: ReplicaStart) -> Story:
        run, node_id = self._run, start.node or ""
        name, node = run.design.name_of(start.vm), run.design.name_of(node_id)
        self._set_condition((start.vm,), CopyCondition.STARTING)
        run.narrate(narration.explain_copy_boot(name, node), Phase.ONLINE)
        yield start.booted_us - start.failed_over_us

        del self._boots[start.vm]
        self._set_condition((start.vm,), CopyCondition.RUNNING)
        run.narrate(narration.explain_copy_running(name, node), Phase.ONLINE)
        if not self._boots:
            count = sum(copy.condition is CopyCondition.RUNNING for copy in run.replication.test_copies)
            site = run.side_of(node_id).site_name
            run.narrate(narration.explain_test_ready(count, site, run.now_us - self._began_us), Phase.ONLINE)

    def _set_condition(self, vm_ids: Collection[str], condition: CopyCondition) -> None:
        replica = self._run.replication
        copies = (replace(copy, condition=condition) if copy.vm in vm_ids else copy for copy in replica.test_copies)
        self._run.replication = replace(replica, test_copies=tuple(copies))

    def _delete_copies(self, words: Narration) -> None:
        run = self._run
        run.cancel(set(self._boots.values()))
        self._boots = {}
        run.replication = replace(run.replication, test_copies=())
        run.narrate(words, Phase.MANUAL)


def _losses(side: Side, copies: Collection[IsolatedCopy]) -> dict[IsolatedCopy, CopyLoss]:
    """Return the copies that their cluster can no longer run. Those that are first in start order keep their memory."""
    plan, state = side.plan, side.state
    placement = plan.residents.placement(state)
    loads = Loads(plan.design, ((node_id, (vm_id,)) for vm_id, node_id in placement if node_id is not None))
    losses = {}
    for copy in copies:
        vm, condition = plan.vms[copy.vm], state.node(copy.node).condition
        is_outside_cluster = side.counts_votes and condition is not NodeStatus.UP
        if condition is NodeStatus.DOWN:
            losses[copy] = CopyLoss.NODE
        elif is_outside_cluster or not has_storage(plan, state, copy.vm, copy.node):
            losses[copy] = CopyLoss.DISKS
        elif not loads.has_room(copy.node, needed_mib(vm)):
            losses[copy] = CopyLoss.MEMORY
        else:
            loads.add(vm, copy.node)
    return losses
