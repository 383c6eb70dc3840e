"""Carry out the actions of a procedure in a simulation, and react to them as an administrator would.

An action with nothing to do is left out. VMs that cannot outlast a power-off are shut down before it, and started as
soon as they can run again. If an action is refused on the way out, nothing is switched off and everything returns.
Each of these outages and refusals gets a note with its cause.
"""

from collections.abc import Iterable, Iterator, Sequence

from designer.base.errors import SimulationRefused
from designer.base.texts import Message, msg
from designer.engine.kernel.guest_status import is_powered_on
from designer.engine.kernel.timeline import ActionResult, Timeline
from designer.engine.simulation import Simulation
from designer.model.design import Design
from designer.model.scenario import MOST_ACTIONS, Action, ActionKind
from designer.model.site import Site
from designer.replica.clusters import each_cluster
from designer.runbook.scenarios import notes
from designer.runbook.scenarios.needless import node_ids_of, what_is_left
from designer.runbook.step_actions import play_together, together
from designer.runbook.timing.rehearsal import vms_away


class Administrator:
    def __init__(self, design: Design, begins_at_min: int) -> None:
        self._design, self._begins_at_min = design, begins_at_min
        self._simulation = Simulation(design, begins_at_min)
        self._shut_down: list[str] = []
        """The VMs that are to be started again."""
        self.notes: list[Message] = []

    def switch_off_and_on(
        self, element_id: str, off_ms: int, before: Sequence[Action], after: Sequence[Action]
    ) -> bool:
        """Switch a node or a site off for a time, between the actions. Return False if it had to turn back."""
        is_ready = self._prepare(element_id, before)
        if is_ready:
            self._switch_off(element_id)
            self._play(Action(kind=ActionKind.WAIT, wait_ms=off_ms))
            self._play(Action(kind=ActionKind.START, target=element_id))
        self._go_through(after)
        return is_ready

    def lose_and_repair(self, site: Site, lost_ms: int, recovery: Sequence[Action], back: Sequence[Action]) -> None:
        self._play(Action(kind=ActionKind.FAIL, target=f"site:{site.id}"))
        self._go_through(recovery)
        if waited_ms := sum(action.after_ms or 0 for action in self._simulation.actions):
            self.notes.append(notes.manual_recovery(waited_ms))
        (waiting,) = self._play(Action(kind=ActionKind.WAIT, wait_ms=lost_ms))
        if waiting.vms_down:
            steps = self._simulation.timeline().steps
            self.notes.append(notes.off_until_repair(self._design, waiting.vms_down, site, steps))
        self._go_through(back)

    def finish(self) -> tuple[Timeline, tuple[Message, ...]]:
        """Return the run and its notes. A VM that could not be started so far gets a last try, which says why."""
        design, results = self._design, self._simulation.results
        last_tries = self._play(*(Action(kind=ActionKind.START, target=vm_id) for vm_id in self._shut_down))
        self.notes += notes.refused(design, last_tries[:1])
        self.notes += notes.offline_moves(design, results)
        if away := vms_away(design, self._simulation.state):
            self.notes.append(notes.not_back(design, away, results))
        return self._simulation.timeline(), tuple(dict.fromkeys(self.notes))

    def _prepare(self, element_id: str, actions: Sequence[Action]) -> bool:
        for batch in _batches(actions):
            results = self._play(*self._needed(batch, is_returning=False))
            if (refusal := next(notes.refused(self._design, results), None)) is not None:
                self.notes.append(notes.turned_back(self._design, element_id, refusal))
                return False
        return True

    def _go_through(self, actions: Sequence[Action]) -> None:
        """Play what follows a power-off or a failure. A refusal is noted, and the rest goes on."""
        self._start_vms()
        for batch in _batches(actions):
            needed = self._needed(batch, is_returning=True)
            if stopped := [action.target for action in needed if action.kind is ActionKind.SHUTDOWN]:
                self.notes.append(notes.offline_failback(self._design, stopped))
            self.notes += notes.refused(self._design, self._play(*needed))
            self._start_vms()

    def _needed(self, batch: Sequence[Action], *, is_returning: bool) -> tuple[Action, ...]:
        """Return what is left to do of simultaneous actions. One for which several steps stand is tried once."""
        state, results = self._simulation.state, self._simulation.results
        untried = (action for action in batch if not results or action != results[-1].action)
        left = (what_is_left(self._design, state, action, is_returning=is_returning) for action in untried)
        return together(filter(None, left), batch[0].after_ms)

    def _switch_off(self, element_id: str) -> None:
        design, node_ids = self._design, node_ids_of(self._design, element_id)
        state = self._simulation.state
        running = [vm for vm in state.vms if is_powered_on(state, vm)]
        staying = [vm.id for vm in running if vm.node in node_ids]
        if staying:
            self.notes.append(notes.cannot_leave(design, staying, element_id, self._simulation.results))
        # A host stops and starts the VMs outside the cluster by itself.
        clustered = {group.vm for cluster in each_cluster(design) for group in cluster.groups}
        self._stop_vms(vm_id for vm_id in staying if vm_id in clustered)

        # Which of the other VMs depend on the element shows once it is off.
        played = self._simulation.actions
        shutdown = Action(kind=ActionKind.SHUTDOWN, target=element_id)
        (result,) = self._play(shutdown)
        harmed = {*result.vms_down, *result.restarted}.difference(staying)
        dependent = [vm.id for vm in running if vm.id in harmed]
        if not dependent:
            return
        if not all(quorum.living for quorum in self._simulation.state.quorums):
            self.notes.append(notes.without_quorum(design, element_id, self._simulation.state))
            return

        # An administrator would have known, so the run is played again with those VMs shut down first.
        self.notes.append(notes.without_storage(design, dependent, element_id))
        self._simulation = Simulation(design, self._begins_at_min)
        self._simulation.play(*played)
        self._stop_vms(dependent)
        self._play(shutdown)

    def _stop_vms(self, vm_ids: Iterable[str]) -> None:
        results = self._play(*(Action(kind=ActionKind.SHUTDOWN, target=vm_id) for vm_id in vm_ids))
        self._shut_down += (result.action.target for result in results if result.refusal is None)

    def _start_vms(self) -> None:
        """Start the VMs that were shut down, once no node is paused any more and they have their storage."""
        simulation = self._simulation
        if not self._shut_down or any(node.paused for node in simulation.state.nodes):
            return
        wanted = (Action(kind=ActionKind.START, target=vm_id) for vm_id in self._shut_down)
        self._play(*(action for action in wanted if simulation.refusal(action) is None))
        still_off = {vm.id for vm in simulation.state.vms if vm.is_shut_down}
        self._shut_down = [vm_id for vm_id in self._shut_down if vm_id in still_off]

    def _play(self, *actions: Action) -> list[ActionResult]:
        """Play the actions at one instant."""
        if len(self._simulation.results) + len(actions) > MOST_ACTIONS:
            text = msg(
                "For {design}, this scenario would have more than {most} actions. Use fewer VMs.",
                design=self._design.label,
                most=MOST_ACTIONS,
            )
            raise SimulationRefused("scenario-too-long", text)
        return play_together(self._simulation, actions)


def _batches(actions: Iterable[Action]) -> Iterator[list[Action]]:
    """Yield the actions that start at one instant together."""
    batch: list[Action] = []
    for action in actions:
        if batch and action.after_ms != 0:
            yield batch
            batch = []
        batch.append(action)
    if batch:
        yield batch
