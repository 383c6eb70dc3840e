"""``geocluster simulate``: play a scenario step by step, and print each action's result."""

import json
from argparse import Namespace
from collections.abc import Iterable, Iterator

from designer.analysis.caveats import Result, caveats_note
from designer.analysis.rules.products import figures_warning
from designer.base.texts import Decimal, Message, msg, msg_n, sentences, with_full_stop, with_label
from designer.base.units import US_PER_S, duration_text, seconds_text
from designer.cli.console import Console
from designer.cli.if_fails import outlook_json, outlooks_by_line, print_outlooks
from designer.cli.playing import play
from designer.cli.projects import PreparedOutput, add_project_options, open_design, refuse_onto_input
from designer.cli.scenario import add_scenario_options
from designer.cli.usage import Options
from designer.engine.kernel.guest_status import is_running
from designer.engine.kernel.state import REPLICA, Phase
from designer.engine.kernel.timeline import RunOutcome, Timeline
from designer.engine.narration.actions import action_title
from designer.engine.narration.results import result_text
from designer.engine.narration.slow_migration import UNKNOWN_TIME
from designer.engine.serialize import actions_json, run_json, trace_lines
from designer.engine.status.ending import ending_of
from designer.infrastructure.storage.io_pause import crossing_text, io_pause_text
from designer.infrastructure.two_clusters.clusters import clusters_of
from designer.model.design import Design
from designer.model.scenario import ActionKind, Scenario
from designer.report.terms import PHASE
from designer.resilience.network.migration_options import saving_note
from designer.runbook.timing.resync_time import resync_time
lazy from designer.film.beat import Beat
lazy from designer.film.script import script_of


def add_options(options: Options) -> None:
    add_project_options(options)
    add_scenario_options(options)
    options.option("--trace", metavar="OUT.jsonl", about=msg("write every step and its state hash as JSON Lines"))
    options.flag("--captions", about=msg("also give the captions of the run's film"))
    options.flag("--if-fails", about=msg("also say after each action what one more failure would do"))
    options.json_flag()


def run(arguments: Namespace, console: Console) -> int:
    """Run the scenario. Return 1 if the outcome is unfavourable."""
    refuse_onto_input(arguments.trace, arguments.file)
    project, design = open_design(arguments.file, arguments.design, console)
    played = play(arguments, project, design)
    scenario, timeline = played.scenario, played.timeline
    if arguments.trace is not None:
        lines = [json.dumps(line, ensure_ascii=False) for line in trace_lines(timeline, console.translator)]
        console.put_after_answer(PreparedOutput("".join(f"{line}\n" for line in lines).encode(), arguments.trace))
    captions = script_of(design, timeline, notes=played.notes).beats if arguments.captions else ()
    outlooks = outlooks_by_line(design, scenario, timeline) if arguments.if_fails else []
    if arguments.json:
        document = run_json(timeline, console.translator, design)
        document["warnings"] += map(console.text, played.notes)
        document |= actions_json(design, scenario, timeline, console.translator)
        for line, outlook in outlooks:
            for place in line.places:
                document["actions"][place] |= outlook_json(outlook)
        if arguments.captions:
            document["captions"] = [_caption_json(caption, console) for caption in captions]
        console.json(document)
    else:
        _print_steps(timeline, console)
        if captions:
            _print_captions(captions, console)
        if scenario.sequence or len(timeline.actions) > 1:
            _print_actions(design, timeline, console)
        if outlooks:
            print_outlooks(design, outlooks, console)
        ending = _ending(design, timeline, played.notes)
        for text in (*ending, *_final_notes(design, timeline), *_move_hints(design, scenario)):
            console.say(text)
    return 0 if timeline.outcome.is_favourable else 1


def _caption_json(beat: Beat, console: Console) -> dict[str, object]:
    detail = None if beat.detail is None else console.text(beat.detail)
    return {"time_s": beat.time_us / US_PER_S, "title": console.text(beat.title), "detail": detail}


def _print_steps(timeline: Timeline, console: Console) -> None:
    heads = (msg("step"), msg("time"), msg("duration"), msg("phase"), msg("description"))
    rows = []
    for step in timeline.steps:
        duration = _time(step.duration_us) if step.duration_us else ""
        if step.phase is Phase.STOP_AND_COPY and timeline.has_unconverged_pause(step.time_us, step.end_us):
            duration = UNKNOWN_TIME
        rows.append((str(step.n), _time(step.time_us), duration, PHASE[step.phase], step.text))
    console.table(heads, rows, right=(0, 1, 2))
    console.line("")


def _print_captions(captions: Iterable[Beat], console: Console) -> None:
    """Print each caption's two lines one below the other, as the film shows them."""
    rows: list[tuple[Message | str, Message]] = []
    for beat in captions:
        rows.append((_time(beat.time_us), beat.title))
        if beat.detail is not None:
            rows.append(("", beat.detail))
    console.table((msg("time"), msg("caption")), rows, right=(0,))
    console.line("")


def _print_actions(design: Design, timeline: Timeline, console: Console) -> None:
    rows = [
        (_time(result.start_us), action_title(design, result.action), result_text(design, result))
        for result in timeline.actions
    ]
    console.table((msg("time"), msg("action"), msg("result")), rows, right=(0,))
    console.line("")


def _ending(design: Design, timeline: Timeline, scenario_notes: Iterable[Message]) -> list[Message]:
    """Print the final state first, however well the actions before it went."""
    title, detail = ending_of(design, timeline)
    texts = [with_full_stop(with_label(design.label, title))]
    if detail is not None:
        texts.append(detail)
    total = msg("Total time {total}.", total=UNKNOWN_TIME if timeline.unconverged else duration_text(timeline.total_us))
    return [*texts, *scenario_notes, sentences(total, _transfer(timeline)), *_notes(design, timeline)]


def _final_notes(design: Design, timeline: Timeline) -> Iterator[Message]:
    """Name the VMs whose sessions were dropped, and any bug of the engine."""
    roles = {vm.id for vm in design.vms if not vm.is_vm}
    has_roles = any(step.subject in roles for step in timeline.steps)
    if timeline.dropped_sessions:
        yield _dropped(tuple(map(design.name_of, timeline.dropped_sessions)), has_roles=has_roles)
    for violation in timeline.violations:
        yield msg(
            "Invariant “{promise}” violated at step {step}: a bug in the program.",
            promise=violation.promise,
            step=violation.step,
        )


def _move_hints(design: Design, scenario: Scenario) -> Iterator[Message]:
    """Say how to move the roles whose live or quick migration was refused."""
    migrations = (action for action in scenario.every_action() if action.kind in {ActionKind.MIGRATE, ActionKind.QUICK})
    for role in map(design.vm, dict.fromkeys(action.target for action in migrations)):
        if not role.is_vm and scenario.sequence:
            yield msg("To move {role}, use the action move instead.", role=role.name)
        elif not role.is_vm:
            yield msg("To move {role}, use --move instead.", role=role.name)


def _notes(design: Design, timeline: Timeline) -> list[Message]:
    """The assumptions and caveats behind the figures of this run."""
    running = ((vm.id, vm.node) for vm in timeline.end.vms if is_running(timeline.end, vm))
    serving = {pair.id: pair.source for pair in timeline.end.pairs if len(pair.arrays_writable) > 1}
    notes = [
        io_pause_text(design, timeline.arbitration_pause_us),
        crossing_text(design, running, serving),
        figures_warning(design),
    ]
    if any(vm.restarted and not design.vm(vm.id).is_vm for vm in timeline.end.vms):
        notes.append(msg("The start and stop times of services are assumptions."))
    if any(step.subject == REPLICA for step in timeline.steps):
        title = clusters_of(design).settings.title
        notes.append(
            msg("The times of {product} and its data loss are estimates from the design's settings.", product=title)
        )
    if timeline.rounds:
        notes += [saving_note(design), caveats_note(design, Result.MIGRATION)]
    if timeline.outcome is RunOutcome.RECOVERED or _has_recovery_among_actions(timeline):
        notes.append(caveats_note(design, Result.RECOVERY))
    elif not timeline.rounds:
        notes.append(caveats_note(design, Result.SURVIVAL))
    if timeline.has_resync:
        luns = [lun.id for lun in design.luns]
        notes += [caveats_note(design, Result.RESYNC), *resync_time(design, luns, simulated_us=0).notes]
    return [note for note in notes if note is not None]


def _has_recovery_among_actions(timeline: Timeline) -> bool:
    """Whether VMs restarted after a failure in a run whose outcome does not say so."""
    has_failure = any(result.action.kind is ActionKind.FAIL for result in timeline.actions)
    has_restart = any(result.restarted for result in timeline.actions)
    return has_failure and has_restart and timeline.outcome is RunOutcome.COMPLETED


def _dropped(names: tuple[str, ...], *, has_roles: bool) -> Message:
    if has_roles:
        return msg_n(
            "The TCP sessions of {n} role are dropped: {names}.",
            "The TCP sessions of {n} roles are dropped: {names}.",
            len(names),
            names=names,
        )
    return msg_n(
        "The TCP sessions of {n} VM are dropped: {names}.",
        "The TCP sessions of {n} VMs are dropped: {names}.",
        len(names),
        names=names,
    )


def _transfer(timeline: Timeline) -> Message | None:
    if not timeline.data_sent_mib:
        return None
    sent, rounds = Decimal(timeline.data_sent_mib, 0), msg_n("{n} round", "{n} rounds", len(timeline.rounds))
    return msg("{sent}\u00a0MiB transferred in {rounds}.", sent=sent, rounds=rounds)


def _time(time_us: int) -> Message:
    return seconds_text(time_us / 1_000_000, 2)
