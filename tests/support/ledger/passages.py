"""Collects what the program says about a run, and where it says it. Nothing is judged here."""

from collections.abc import Iterator
from random import Random

from designer.assessment.effects import single_losses
from designer.engine.kernel.timeline import Timeline
from designer.engine.narration import lines, results
from designer.engine.simulation import Simulation
from designer.engine.status import ending, run_status
from designer.film import next_action, script
from designer.film.failed_parts import FailedParts
from designer.film.if_fails import trial
from designer.model.design import Design
from designer.model.scenario import Action
from tests.support.ledger.claims import Passage, Place
from tests.support.ledger.forecasts import Forecast


def passages_of(design: Design, timeline: Timeline) -> Iterator[Passage]:
    """Yield each action's result, each brief line, the film's captions, the ending and the final status."""
    for number, result in enumerate(timeline.actions):
        text = results.result_text(design, result)
        yield Passage(Place.RESULT, None, text, result.steps.start, result.steps.stop, numbers=(number,))
    for line in lines.lines_of(design, timeline):
        steps, text = line.result.steps, lines.brief_text(design, line)
        yield Passage(Place.BRIEF, None, text, steps.start, steps.stop, numbers=tuple(line.places))

    opening, *beats, closing = script.script_of(design, timeline).beats
    yield Passage(Place.OPENING, opening.title, opening.detail, 0, 0)
    for beat in beats:
        first, last = beat.steps.start, beat.steps.stop
        yield Passage(Place.CAPTION, beat.title, beat.detail, first, last, time_us=beat.time_us)

    last = len(timeline.steps)
    for title, detail in dict.fromkeys([(closing.title, closing.detail), tuple(ending.ending_of(design, timeline))]):
        yield Passage(Place.ENDING, title, detail, 0, last)
    status = run_status.status_of(design, timeline.end)
    for sentence in (*status.not_as_designed, *status.moves):
        yield Passage(Place.STATUS, None, sentence, 0, last)
    yield from _status_in_first_pause(design, timeline)


def _status_in_first_pause(design: Design, timeline: Timeline) -> Iterator[Passage]:
    """No run ends in the blackout of a migration, so its sentence is read when a VM is first paused."""
    for count, step in enumerate(timeline.steps, start=1):
        if any(vm.condition == "paused" for vm in step.state.vms):
            for sentence in run_status.status_of(design, step.state).blackouts:
                yield Passage(Place.STATUS, None, sentence, 0, count)
            return


def final_figures(design: Design, timeline: Timeline) -> dict[str, object]:
    """Return the figures of the final status."""
    status = run_status.status_of(design, timeline.end)
    return {
        "not running": {vm_id for vm_id, _ in status.not_running},
        "away": set(status.away),
        "has quorum": status.has_quorum,
        "has lost data": status.has_lost_data,
    }


def forecasts_after(simulation: Simulation, most: int | None, chance: Random) -> Iterator[Forecast]:
    """Yield what "If this fails now" says of so many failures, or of all."""
    failed = FailedParts(simulation.design, simulation.state)
    losses = [(loss, kind) for loss, kind in single_losses(simulation.design).items() if failed.can_fail(loss)]
    chance.shuffle(losses)
    # Nodes, sites and arrays come first: a design has many links, whose failures stop few VMs.
    losses.sort(key=lambda item: item[0].kind not in {"node", "site", "array"})
    for loss, kind in losses[:most]:
        for result in trial.try_failure(simulation, loss, kind):
            yield Forecast(result.event, result.recovery.value, result.down_count, _next_steps)


def _next_steps(simulation: Simulation) -> tuple[Action, ...]:
    return next_action.next_recovery(simulation.design, simulation.timeline(), simulation.rules)
