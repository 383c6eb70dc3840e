"""Judges what "If this fails now" says, by playing the failure after the story.

The story is played from its start, then the failure, and then the steps that the program's administrator takes. The raw
states must bear out the forecast. An administrator of the checker's own then tries whatever else needs no repair. If
that brings one more VM back, the forecast was too gloomy.
"""

from collections.abc import Callable, Iterator
from typing import NamedTuple

from designer.engine.kernel.state import ClusterState
from designer.engine.simulation import Simulation
from designer.model.scenario import Action
from tests.support.ledger import readings
from tests.support.ledger.ledger import Ledger
from tests.support.operating import do

_WITHOUT_REPAIR = (
    "clear-quarantine",
    "resume ",
    "start ",
    "failover",
    "repair quorum:",
    "repair promote:",
    "repair vm:",
)


class Forecast(NamedTuple):
    """What is said of the failure ``event``. ``next_steps`` returns what the program's administrator does next."""

    event: str
    recovery: str
    down_count: int
    next_steps: Callable[[Simulation], tuple[Action, ...]]


def faults_of_forecast(simulation: Simulation, forecast: Forecast) -> Iterator[tuple[str, str]]:
    """Yield the kind and the truth of each fault. The simulation has played the story, and is played on."""
    before = simulation.state
    simulation.play(do(f"fail {forecast.event}"))
    failure = len(simulation.results) - 1
    while steps := forecast.next_steps(simulation):
        if not all(action.command.startswith(_WITHOUT_REPAIR) for action in steps):
            yield "counts on a repair", f"it takes “{steps[0].command}”"
        simulation.play(*steps)

    ledger = Ledger(simulation.design, simulation.timeline())
    down = _down(ledger, simulation.state)
    if forecast.down_count != len(down):
        yield "miscounts the VMs that stay down", f"{sorted(down)} do"
    if forecast.recovery != (recovery := _recovery(ledger, failure, before)):
        yield "has a wrong recovery", f"it is {recovery}"

    for command in _further_steps(simulation.state, down):
        simulation.play(do(command))
    if revived := down - _down(ledger, simulation.state):
        yield "leaves VMs off that an administrator can start", f"{sorted(revived)} can run"


def _down(ledger: Ledger, state: ClusterState) -> set[str]:
    """Return the VMs that do not serve, unless they were shut down by hand or have never run."""
    off = readings.not_serving(state).keys() - ledger.never_ran(ledger.last)
    return {vm_id for vm_id in off if not state.vm(vm_id).is_shut_down}


def _recovery(ledger: Ledger, failure: int, before: ClusterState) -> str:
    turn = ledger.turns[failure]
    ran = ledger.homes.keys() - readings.not_serving(before)
    stopped = ran & {outage.subject for outage in ledger.outages if outage.end > turn.first}
    returned = stopped & ledger.serving(ledger.last)
    if not stopped:
        return "none"
    if not returned:
        return "impossible"
    return "automatic" if returned <= ledger.serving(turn.last) else "manual"


def _further_steps(state: ClusterState, down: set[str]) -> Iterator[str]:
    """Yield all that an administrator could still try for these VMs. What is refused changes nothing."""
    if not down:
        return
    yield from (f"resume {node_id}" for node_id in readings.paused_nodes(state))
    yield from (f"clear-quarantine {node_id}" for node_id in readings.running_in_quarantine(state))
    running = (node.id for node in state.nodes if node.condition != "down")
    yield from (f"repair quorum:{node_id}" for node_id in running)
    yield from (f"start {vm_id}" for vm_id in sorted(down))
    if state.replica is not None:
        yield "failover"
