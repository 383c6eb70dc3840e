"""Collects what the program says about a run, and where it says it. Nothing is judged here."""

from collections.abc import Iterator

from designer.engine.kernel.timeline import Timeline
from designer.engine.narration import lines, results
from designer.engine.status import ending, run_status
from designer.film import script
from designer.model.design import Design
from tests.support.ledger.claims import Passage, Place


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
        yield Passage(Place.CAPTION, beat.title, beat.detail, beat.steps.start, beat.steps.stop, time_us=beat.time_us)

    last = len(timeline.steps)
    for title, detail in dict.fromkeys([(closing.title, closing.detail), tuple(ending.ending_of(design, timeline))]):
        yield Passage(Place.ENDING, title, detail, 0, last)
    for sentence in run_status.status_of(design, timeline.end).not_as_designed:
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
