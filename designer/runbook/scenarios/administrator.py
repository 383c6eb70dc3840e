"""Carry out the actions of a procedure in a simulation, and react to them as an administrator would.

An action with nothing to do is left out. VMs that cannot outlast a power-off are shut down before it, and started as
soon as they can run again. If an action is refused on the way out, nothing is switched off and everything returns.
Each of these outages and refusals gets a note with its cause.
"""

from collections.abc import Iterable, Iterator, Sequence

from designer.base.texts import Message
from designer.base.units import US_PER_MS
from designer.engine.kernel.guest_status import is_powered_on
from designer.engine.sequence.manual_start import manual_starts, repair_actions
from designer.engine.simulation import Simulation
from designer.engine.status.unfinished import node_ids_of
from designer.infrastructure.two_clusters.clusters import each_cluster
from designer.model.design import Design
from designer.model.scenario import Action, ActionKind, Addition
from designer.model.site import Site
from designer.runbook.scenarios import notes
from designer.runbook.scenarios.additions import StepPlayer
from designer.runbook.scenarios.needless import what_is_left
from designer.runbook.step_actions import together
from designer.runbook.timing.rehearsal import vms_away


class Administrator:
    """Plays a procedure's actions in a simulation, and collects ``notes`` on its outages and refusals."""

    def __init__(self, design: Design, begins_at_min: int, additions: Sequence[Addition] = ()) -> None:
        self._design = design
        self.player = StepPlayer(design, begins_at_min, additions)
        self._shut_down: list[str] = []
        """The VMs that are to be started again."""
        self.notes: list[Message] = []

    @property
    def _simulation(self) -> Simulation:
        return self.player.simulation

    def switch_off_and_on(
        self, element_id: str, off_ms: int, before: Sequence[Action], after: Sequence[Action]
    ) -> bool:
        """Switch a node or a site off for a time, between the actions. Return False if it had to turn back."""
        is_ready = self._is_calm(element_id) and self._prepare(element_id, before) and self._is_calm(element_id)
        if is_ready:
            self._switch_off(element_id)
            self.player.wait(off_ms, Action(kind=ActionKind.SHUTDOWN, target=element_id))
            self.player.play(Action(kind=ActionKind.START, target=element_id))
        self._go_through(after)
        return is_ready

    def lose_and_repair(self, site: Site, lost_ms: int, recovery: Sequence[Action], back: Sequence[Action]) -> None:
        loss = Action(kind=ActionKind.FAIL, target=f"site:{site.id}")
        (failure,) = self.player.play(loss)
        self._go_through(recovery)
        self._start_waiting_vms(lost_us=failure.start_us)
        played = zip(self._simulation.actions, self.player.origins, strict=True)
        if waited_ms := sum(action.after_ms or 0 for action, origin in played if origin.addition is None):
            self.notes.append(notes.manual_recovery(waited_ms))
        self.player.wait(lost_ms, loss)
        if vms_down := self._simulation.results[-1].vms_down:
            steps = self._simulation.timeline().steps
            self.notes.append(notes.off_until_repair(self._design, vms_down, site, steps))
        self._go_through(back)

    def _start_waiting_vms(self, *, lost_us: int) -> None:
        """Start the VMs that the cluster leaves off, once the design's time for a decision has passed."""
        starts = repair_actions(manual_starts(self._design, self._simulation.state))
        passed_ms = (self._simulation.results[-1].start_us - lost_us) // US_PER_MS
        left_ms = self._design.cluster.timings.manual_decision_ms - passed_ms
        self.player.play(*together(starts, left_ms if left_ms > 0 else None))

    def finish(self) -> None:
        """End the procedure. A VM that could not be started so far gets a last try, which says why."""
        last_tries = self.player.play(*(Action(kind=ActionKind.START, target=vm_id) for vm_id in self._shut_down))
        self.notes += notes.refused(self._design, last_tries[:1])
        self.notes += notes.offline_moves(self._design, self._simulation.results)
        self.player.add_to_end()

    def final_notes(self) -> tuple[Message, ...]:
        """Return the notes of the finished run. VMs that have not returned are named only if nothing was added."""
        design, player = self._design, self.player
        found = [*self.notes, *(notes.unplayed(design, addition) for addition in player.unplayed)]
        has_additions = player.has_added or bool(player.unplayed)
        if not has_additions and (away := vms_away(design, self._simulation.state)):
            found.append(notes.not_back(design, away, self._simulation.results))
        return tuple(dict.fromkeys(found))

    def _is_calm(self, element_id: str) -> bool:
        """Whether planned work can go on. Nothing is switched off while an added action has left VMs down."""
        if self.player.has_added and self._simulation.results[-1].left_down:
            self.notes.append(notes.called_off(self._design, element_id))
            return False
        return True

    def _prepare(self, element_id: str, actions: Sequence[Action]) -> bool:
        """Play the actions before a power-off. Return False, with a note, at the first that is refused."""
        for batch in _batches(actions):
            results = self.player.play(*self._needed(batch, is_returning=False))
            if (refusal := next(notes.refused(self._design, results), None)) is not None:
                # After an added failure, the element may be down already, and not everything can return.
                is_certain = not self.player.has_added
                self.notes.append(notes.turned_back(self._design, element_id, refusal) if is_certain else refusal)
                return False
        return True

    def _go_through(self, actions: Sequence[Action]) -> None:
        """Play what follows a power-off or a failure. A refusal is noted, and the rest goes on."""
        self._start_vms()
        for batch in _batches(actions):
            needed = self._needed(batch, is_returning=True)
            if stopped := [action.target for action in needed if action.kind is ActionKind.SHUTDOWN]:
                self.notes.append(notes.offline_failback(self._design, stopped))
            results = self.player.play(*needed)
            if not self.player.has_added:  # or else the addition is the cause, and the lines report the rest
                self.notes += notes.refused(self._design, results)
            self._start_vms()

    def _needed(self, batch: Sequence[Action], *, is_returning: bool) -> tuple[Action, ...]:
        """Return those of the simultaneous actions that still have something to do.

        An action that repeats the one just played is left out, because several steps can stand for the same one.
        """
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
        shutdown = Action(kind=ActionKind.SHUTDOWN, target=element_id)
        (result,) = self.player.play_alone(shutdown)
        harmed = {*result.vms_down, *result.restarted}.difference(staying)
        dependent = [vm.id for vm in running if vm.id in harmed]
        if dependent and not all(quorum.active_members for quorum in self._simulation.state.quorums):
            self.notes.append(notes.without_quorum(design, element_id, self._simulation.state))
        elif dependent:
            # An administrator would have known, so the run is played again with those VMs shut down first.
            self.notes.append(notes.without_storage(design, dependent, element_id))
            self.player.take_back_last()
            self._stop_vms(dependent)
            self.player.play_alone(shutdown)
        self.player.add_to_last(1)

    def _stop_vms(self, vm_ids: Iterable[str]) -> None:
        results = self.player.play(*(Action(kind=ActionKind.SHUTDOWN, target=vm_id) for vm_id in vm_ids))
        self._shut_down += (result.action.target for result in results if result.refusal is None)

    def _start_vms(self) -> None:
        """Start the VMs that were shut down, once no node is paused any more and they have their storage."""
        simulation = self._simulation
        if not self._shut_down or any(node.paused for node in simulation.state.nodes):
            return
        wanted = (Action(kind=ActionKind.START, target=vm_id) for vm_id in self._shut_down)
        self.player.play(*(action for action in wanted if simulation.refusal(action) is None))
        still_off = {vm.id for vm in simulation.state.vms if vm.is_shut_down}
        self._shut_down = [vm_id for vm_id in self._shut_down if vm_id in still_off]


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
