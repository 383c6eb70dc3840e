"""Carry out the actions of a procedure in a simulation, and react to them as an administrator would.

An action with nothing to do is left out. VMs that cannot outlast a power-off are shut down before it, and started as
soon as they can run again. If an action is refused on the way out, nothing is switched off and everything returns.
Each of these outages and refusals gets a note with its cause.
"""

from collections.abc import Iterable, Iterator, Sequence

from designer.base.errors import SimulationRefused
from designer.base.texts import Message, msg, msg_n, sentence_of, sentences
from designer.base.units import US_PER_MS, duration_text
from designer.engine.kernel.state import PartHealth, VmCondition
from designer.engine.kernel.timeline import ActionResult, Timeline
from designer.engine.narration.actions import action_title
from designer.engine.simulation import Simulation
from designer.model.design import Design
from designer.model.scenario import MOST_ACTIONS, Action, ActionKind
from designer.model.site import Site
from designer.model.tiers import is_from_backup
from designer.replica.clusters import each_cluster
from designer.resilience.evaluation.name_lists import named
from designer.runbook.scenarios.needless import is_needless, node_ids_of
from designer.runbook.step_actions import together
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
            time = duration_text(waited_ms * US_PER_MS)
            self.notes.append(msg("The recovery is manual. The design allows {time} for its decisions.", time=time))
        (away,) = self._play(Action(kind=ActionKind.WAIT, wait_ms=lost_ms))
        self._note_vms(
            away.vms_down,
            msg_n(
                "{vms} stays off until {site} is repaired.",
                "{vms} stay off until {site} is repaired.",
                len(away.vms_down),
                vms=named(self._design, away.vms_down),
                site=site.name,
            ),
        )
        self._go_through(back)

    def finish(self) -> tuple[Timeline, tuple[Message, ...]]:
        """Return the run and its notes."""
        for vm_id in self._shut_down:
            self._go_through([Action(kind=ActionKind.START, target=vm_id)])
        away = vms_away(self._design, self._simulation.state)
        names = named(self._design, away)
        not_back = msg_n("{vms} has not returned.", "{vms} have not returned.", len(away), vms=names)
        self._note_vms(away, sentences(not_back, self._why_stayed(away)))
        return self._simulation.timeline(), tuple(dict.fromkeys(self.notes))

    def _prepare(self, element_id: str, actions: Sequence[Action]) -> bool:
        for batch in _batches(actions):
            if (refused := self._carry_out(batch, is_returning=False)) is not None:
                name = self._design.name_of(element_id)
                turning = msg("So {element} stays on, and everything returns to its place.", element=name)
                self.notes.append(sentences(refused, turning))
                return False
        return True

    def _go_through(self, actions: Sequence[Action]) -> None:
        self._start_vms()
        for batch in _batches(actions):
            if (refused := self._carry_out(batch, is_returning=True)) is not None:
                self.notes.append(refused)
            self._start_vms()

    def _carry_out(self, batch: Sequence[Action], *, is_returning: bool) -> Message | None:
        """Play those of the simultaneous actions that have something to do, and tell of the first refusal."""
        design, simulation = self._design, self._simulation
        # Several steps can stand for one action, which is tried once.
        last = simulation.results[-1].action if simulation.results else None
        untried = (action for action in batch if action != last)
        needed = [it for it in untried if not is_needless(design, simulation.state, it, is_returning=is_returning)]
        results = self._play(*together(needed, batch[0].after_ms))
        stopped = [it.target for it in needed if it.kind is ActionKind.SHUTDOWN]
        self._note_vms(
            stopped,
            msg(
                "The storage of {vms} cannot be switched back while in use, so the failback needs a shutdown.",
                vms=named(design, stopped),
            ),
        )
        for result in results:
            if result.refusal is not None:
                title = action_title(design, result.action)
                return msg("“{action}” is refused: {reason}.", action=title, reason=result.refusal)
        return None

    def _switch_off(self, element_id: str) -> None:
        design, name = self._design, self._design.name_of(element_id)
        staying = self._running_on(element_id)
        names = named(design, staying)
        stopped = msg_n(
            "{vms} cannot leave {element}, and is shut down until that is back.",
            "{vms} cannot leave {element}, and are shut down until that is back.",
            len(staying),
            vms=names,
            element=name,
        )
        self._note_vms(staying, sentences(stopped, self._why_not_left(staying, element_id)))
        # A host stops and starts the VMs outside the cluster by itself.
        clustered = {group.vm for cluster in each_cluster(design) for group in cluster.groups}
        self._stop_vms(vm_id for vm_id in staying if vm_id in clustered)

        # Which of the other VMs depend on it shows when it is off.
        played = self._simulation.actions
        running = [vm.id for vm in self._simulation.state.vms if vm.condition is VmCondition.RUNNING]
        shutdown = Action(kind=ActionKind.SHUTDOWN, target=element_id)
        (result,) = self._play(shutdown)
        harmed = {*result.vms_down, *result.restarted}.difference(staying)
        dependent = [vm_id for vm_id in running if vm_id in harmed]
        if not dependent:
            return
        if not all(quorum.living for quorum in self._simulation.state.quorums):
            self.notes.append(self._why_quorum_is_lost(name))
            return
        self.notes.append(
            msg_n(
                "{vms} has no storage without {element}, and is shut down until that is back.",
                "{vms} have no storage without {element}, and are shut down until that is back.",
                len(dependent),
                vms=named(design, dependent),
                element=name,
            )
        )
        self._simulation = Simulation(design, self._begins_at_min)
        self._play(*played)
        self._stop_vms(dependent)
        self._play(shutdown)

    def _why_quorum_is_lost(self, name: str) -> Message:
        lost = msg(
            "Without {element}, the cluster loses quorum whichever nodes vote, and every VM stops.", element=name
        )
        witness = self._simulation.state.witness
        if witness is None or witness.health is PartHealth.UP:
            return lost
        return sentences(lost, msg("The witness is switched off too; move it elsewhere beforehand."))

    def _running_on(self, element_id: str) -> list[str]:
        node_ids = node_ids_of(self._design, element_id)
        return [
            vm.id for vm in self._simulation.state.vms if vm.node in node_ids and vm.condition is VmCondition.RUNNING
        ]

    def _why_not_left(self, vm_ids: Sequence[str], element_id: str) -> Message:
        design, name = self._design, self._design.name_of(element_id)
        unplanned = [vm_id for vm_id in vm_ids if not is_from_backup(design, design.vm(vm_id))]
        if not unplanned and element_id not in design.node_ids:
            return msg("This is as planned for a tier that relies on backup.")
        return self._why_stayed(unplanned or vm_ids) or msg(
            "No other node or replica takes over from {element}.", element=name
        )

    def _why_stayed(self, vm_ids: Sequence[str]) -> Message | None:
        """Return the latest reason for which one of the VMs did not move."""
        wanted = set(vm_ids)
        for result in reversed(self._simulation.results):
            for vm_id, reason in zip(result.stayed, result.why_stayed, strict=True):
                if vm_id in wanted:
                    return sentence_of(reason)
        return None

    def _stop_vms(self, vm_ids: Iterable[str]) -> None:
        actions = together(Action(kind=ActionKind.SHUTDOWN, target=vm_id) for vm_id in vm_ids)
        self._play(*actions)
        self._shut_down += (action.target for action in actions)

    def _start_vms(self) -> None:
        """Start the VMs that were shut down, once no node is paused any more and they have their storage."""
        simulation = self._simulation
        if not self._shut_down or any(node.paused for node in simulation.state.nodes):
            return
        wanted = (Action(kind=ActionKind.START, target=vm_id) for vm_id in self._shut_down)
        self._play(*together(action for action in wanted if simulation.refusal(action) is None))
        still_off = {vm.id for vm in simulation.state.vms if vm.is_shut_down}
        self._shut_down = [vm_id for vm_id in self._shut_down if vm_id in still_off]

    def _note_vms(self, vm_ids: Sequence[str], note: Message) -> None:
        if vm_ids:
            self.notes.append(note)

    def _play(self, *actions: Action) -> list[ActionResult]:
        if len(self._simulation.results) + len(actions) > MOST_ACTIONS:
            text = msg(
                "For {design}, this scenario would have more than {most} actions. Use fewer VMs.",
                design=self._design.label,
                most=MOST_ACTIONS,
            )
            raise SimulationRefused("scenario-too-long", text)
        return self._simulation.play(*actions) if actions else []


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
