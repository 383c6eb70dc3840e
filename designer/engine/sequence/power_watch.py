"""Find out whether a failure has cut a shutdown or a start short.

The steps of such an action go on after the failure. If P1 fails three seconds into its shutdown, the action still waits
until the VMs of P1 run elsewhere. But it has lost its target, and so counts as cut short after three seconds. A site
is lost as a target only when all the nodes that the action was switching have failed.
"""

from designer.engine.kernel.state import ClusterState, NodeStatus
from designer.engine.kernel.timeline import Step
from designer.engine.kernel.tracking.differences import changed_places


class PowerWatch:
    """Follows the VM or the nodes that one action shuts down or starts. ``action`` is that action's index."""

    def __init__(self, action: int, target: str) -> None:
        self._action, self._target = action, target
        self._nodes: set[str] = set()
        self.lost_us: int | None = None
        """When the target failed on its way, or None if it did not."""

    def note(self, before: ClusterState, step: Step) -> None:
        """Note a step of any action."""
        for place in changed_places(before.vms, step.state.vms):
            old, new = before.vms[place], step.state.vms[place]
            if new.id == self._target and new.has_crashed_in_shutdown and not old.has_crashed_in_shutdown:
                self.lost_us = step.time_us
        if step.state.nodes is not before.nodes:
            self._note_nodes(before, step)

    def _note_nodes(self, before: ClusterState, step: Step) -> None:
        for old, new in zip(before.nodes, step.state.nodes, strict=True):
            is_down = new.condition is NodeStatus.DOWN
            has_begun = (new.is_stopping and not old.is_stopping) or (old.is_switched_off and not new.is_switched_off)
            if has_begun and not is_down and step.action == self._action:
                self._nodes.add(new.id)

            # A node that has been switched on is stopped until it joins the cluster.
            was_on_its_way = old.is_stopping or old.condition is NodeStatus.STOPPED
            has_failed = is_down and not new.is_switched_off
            if was_on_its_way and has_failed and new.id in self._nodes:
                self._nodes.remove(new.id)
                if not self._nodes:
                    self.lost_us = step.time_us
