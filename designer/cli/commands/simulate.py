"""``geocluster simulate``: simulate a migration or failures step by step."""

import json
from argparse import Namespace

from designer.analysis.caveats import Result, caveats_note
from designer.analysis.rules.products import figures_note
from designer.assessment.run_pause import paused_outcome
from designer.base.texts import Decimal, Message, msg, msg_n, sentences
from designer.base.units import seconds_text
from designer.cli.console import Console
from designer.cli.projects import PreparedOutput, add_project_options, open_design, refuse_onto_input
from designer.cli.scenario import add_scenario_options, scenario_from
from designer.cli.usage import Options
from designer.engine.kernel.state import REPLICA, VmCondition
from designer.engine.kernel.timeline import RunOutcome, Timeline
from designer.engine.run import run as run_scenario
from designer.engine.serialize import run_json, trace_lines
from designer.film.replica_captions import protection_texts
from designer.model.design import Design
from designer.model.scenario import Movement, MovementKind
from designer.replica.clusters import clusters_of
from designer.report.terms import PHASE, RUN_OUTCOME
from designer.resilience.failover.planned_off import planned_off_text
from designer.resilience.network.migration_options import saving_note
from designer.runbook.timing.resync_time import resync_time
from designer.storage.io_pause import crossing_text, io_pause_text


def add_options(options: Options) -> None:
    add_project_options(options)
    add_scenario_options(options)
    options.option("--trace", metavar="OUT.jsonl", about=msg("write every step and its state hash as JSON Lines"))
    options.json_flag()


def run(arguments: Namespace, console: Console) -> int:
    """Run the scenario. Return 1 if the outcome is unfavourable."""
    refuse_onto_input(arguments.trace, arguments.file)
    project, design = open_design(arguments.file, arguments.design, console)
    scenario = scenario_from(arguments, project, design)
    timeline = run_scenario(design, scenario)
    if arguments.trace is not None:
        lines = [json.dumps(line, ensure_ascii=False) for line in trace_lines(timeline, console.translator)]
        console.put_after_answer(PreparedOutput("".join(f"{line}\n" for line in lines).encode(), arguments.trace))
    if arguments.json:
        console.json(run_json(timeline, console.translator, design))
    else:
        _print_timeline(design, timeline, console)
        _suggest_move(design, scenario.movement, console)
    return 0 if timeline.outcome.is_favourable else 1


def _print_timeline(design: Design, timeline: Timeline, console: Console) -> None:
    console.table(
        (msg("step"), msg("time"), msg("duration"), msg("phase"), msg("description")),
        [
            (
                str(step.n),
                _time(step.time_us),
                _time(step.duration_us) if step.duration_us else "",
                PHASE[step.phase],
                step.text,
            )
            for step in timeline.steps
        ],
        right=(0, 1, 2),
    )
    console.line("")
    roles = {vm.id for vm in design.vms if not vm.is_vm}
    has_roles = any(step.subject in roles for step in timeline.steps)
    console.say(_outcome(design, timeline))
    if not timeline.is_idle:
        console.say(_totals(timeline, has_roles=has_roles))
    for note in (*protection_texts(timeline.end), *_notes(design, timeline)):
        console.say(note)
    if timeline.outcome is RunOutcome.COMPLETED and timeline.is_lasting:
        console.say(
            msg("The move completed, but a later failure took roles down.")
            if has_roles
            else msg("The migration completed, but a later failure took VMs down.")
        )
    if timeline.planned_off:
        console.say(planned_off_text(len(timeline.planned_off)))
    stopped = (vm.id for vm in timeline.end.vms if vm.condition is not VmCondition.RUNNING)
    off = tuple(design.name_of(vm_id) for vm_id in stopped if vm_id not in timeline.planned_off)
    if off:
        console.say(_not_running(off, has_roles=has_roles))
    if timeline.dropped_sessions:
        console.say(_dropped(tuple(map(design.name_of, timeline.dropped_sessions)), has_roles=has_roles))
    for violation in timeline.violations:
        console.say(
            msg(
                "Invariant “{promise}” violated at step {step}: a bug in the program.",
                promise=violation.promise,
                step=violation.step,
            )
        )


def _outcome(design: Design, timeline: Timeline) -> Message:
    if paused := paused_outcome(timeline):
        return msg("{design}: {ending}", design=design.label, ending=paused)
    return msg("{design}: {outcome}.", design=design.label, outcome=RUN_OUTCOME[timeline.outcome])


def _suggest_move(design: Design, movement: Movement | None, console: Console) -> None:
    """Name the option that moves a role whose live or quick migration was refused."""
    if movement is not None and movement.vm and movement.kind in {MovementKind.LIVE, MovementKind.QUICK}:
        role = design.vm(movement.vm)
        if not role.is_vm:
            console.say(msg("To move {role}, use --move instead.", role=role.name))


def _notes(design: Design, timeline: Timeline) -> list[Message]:
    """The assumptions and caveats behind the figures of this run."""
    running = ((vm.id, vm.node) for vm in timeline.end.vms if vm.condition is VmCondition.RUNNING)
    serving = {pair.id: pair.source for pair in timeline.end.pairs if len(pair.arrays_writable) > 1}
    notes = [
        io_pause_text(design, timeline.arbitration_pause_us),
        crossing_text(design, running, serving),
        figures_note(design),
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
    if timeline.outcome is RunOutcome.RECOVERED:
        notes.append(caveats_note(design, Result.RECOVERY))
    elif not timeline.rounds:
        notes.append(caveats_note(design, Result.SURVIVAL))
    if timeline.has_resync:
        luns = [lun.id for lun in design.luns]
        notes += [caveats_note(design, Result.RESYNC), *resync_time(design, luns, timeline.total_us).notes]
    return [note for note in notes if note is not None]


def _not_running(names: tuple[str, ...], *, has_roles: bool) -> Message:
    if has_roles:
        return msg_n(
            "{n} role is not running at the end: {names}.",
            "{n} roles are not running at the end: {names}.",
            len(names),
            names=names,
        )
    return msg_n(
        "{n} VM is not running at the end: {names}.",
        "{n} VMs are not running at the end: {names}.",
        len(names),
        names=names,
    )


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


def _totals(timeline: Timeline, *, has_roles: bool) -> Message:
    total = _time(timeline.total_us)
    is_open = bool(timeline.left_down) or (timeline.is_lasting and not timeline.blackout_us)
    if is_open and has_roles:
        times = msg("The simulation ends after {total}; roles are still down.", total=total)
    elif is_open:
        times = msg("The simulation ends after {total}; VMs are still down.", total=total)
    elif has_roles:
        times = msg(
            "Total time {total}; longest downtime {blackout}.", total=total, blackout=_time(timeline.blackout_us)
        )
    else:
        times = msg(
            "Total time {total}; longest VM downtime {blackout}.", total=total, blackout=_time(timeline.blackout_us)
        )
    sent, rounds = Decimal(timeline.data_sent_mib, 0), msg_n("{n} round", "{n} rounds", len(timeline.rounds))
    transfer = msg("{sent}\u00a0MiB transferred in {rounds}.", sent=sent, rounds=rounds)
    return sentences(times, transfer if timeline.data_sent_mib else None)


def _time(time_us: int) -> Message:
    return seconds_text(time_us / 1_000_000, 2)
