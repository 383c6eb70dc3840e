"""``geocluster simulate``: play a scenario step by step, and tell each action's result."""

import json
from argparse import Namespace
from collections.abc import Iterable, Iterator

from designer.analysis.caveats import Result, caveats_note
from designer.analysis.rules.products import figures_note
from designer.assessment.run_pause import paused_outcome
from designer.base.texts import Decimal, Message, msg, msg_n, sentences
from designer.base.units import duration_text, seconds_text
from designer.cli.console import Console
from designer.cli.playing import play
from designer.cli.projects import PreparedOutput, add_project_options, open_design, refuse_onto_input
from designer.cli.scenario import add_scenario_options
from designer.cli.usage import Options
from designer.engine.kernel.state import REPLICA, VmCondition
from designer.engine.kernel.timeline import RunOutcome, Timeline
from designer.engine.narration.actions import action_title
from designer.engine.narration.by_architecture import simulation_warnings
from designer.engine.narration.results import headline, partner_texts, result_text
from designer.engine.narration.simplifications import simplification_texts
from designer.engine.serialize import actions_json, run_json, trace_lines
from designer.film.replica_captions import protection_texts
from designer.model.design import Design
from designer.model.scenario import ActionKind, Scenario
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
    played = play(arguments, project, design)
    scenario, timeline = played.scenario, played.timeline
    if arguments.trace is not None:
        lines = [json.dumps(line, ensure_ascii=False) for line in trace_lines(timeline, console.translator)]
        console.put_after_answer(PreparedOutput("".join(f"{line}\n" for line in lines).encode(), arguments.trace))
    if arguments.json:
        document = run_json(timeline, console.translator, design)
        document["warnings"] += map(console.text, played.notes)
        console.json(document | actions_json(design, scenario, timeline, console.translator))
    else:
        _print_steps(timeline, console)
        if scenario.sequence or len(timeline.actions) > 1:
            _print_actions(design, timeline, console)
            texts = _ending_of_actions(design, timeline, played.notes)
        else:
            texts = _ending_of_one_action(design, timeline)
        for text in (*texts, *_final_notes(design, timeline), *_move_hints(design, scenario)):
            console.say(text)
    return 0 if timeline.outcome.is_favourable else 1


def _print_steps(timeline: Timeline, console: Console) -> None:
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


def _print_actions(design: Design, timeline: Timeline, console: Console) -> None:
    rows = [
        (_time(result.start_us), action_title(design, result.action), result_text(design, result))
        for result in timeline.actions
    ]
    console.table((msg("time"), msg("action"), msg("result")), rows, right=(0,))
    console.line("")


def _ending_of_actions(design: Design, timeline: Timeline, scenario_notes: Iterable[Message]) -> list[Message]:
    """Tell the final state first, however well the actions before it went."""
    title, detail = headline(design, timeline)
    texts = [msg("{design}: {outcome}.", design=design.label, outcome=title)]
    if detail is not None:
        texts.append(detail)
    texts += scenario_notes
    total = msg("Total time {total}.", total=duration_text(timeline.total_us))
    texts.append(sentences(total, _transfer(timeline)))
    return [*texts, *simulation_warnings(timeline.end), *_notes(design, timeline)]


def _ending_of_one_action(design: Design, timeline: Timeline) -> list[Message]:
    """Tell the outcome of a single move or failure in the older form."""
    texts = [_outcome(design, timeline)]
    if not timeline.is_idle:
        texts.append(_totals(timeline, has_roles=_involves_roles(design, timeline)))
    texts += (*protection_texts(timeline.end), *_notes(design, timeline))
    if timeline.planned_off:
        texts.append(planned_off_text(len(timeline.planned_off)))
    return [*texts, *partner_texts(design, timeline), *simplification_texts(design, timeline)]


def _involves_roles(design: Design, timeline: Timeline) -> bool:
    roles = {vm.id for vm in design.vms if not vm.is_vm}
    return any(step.subject in roles for step in timeline.steps)


def _final_notes(design: Design, timeline: Timeline) -> Iterator[Message]:
    """Name the VMs that should run and do not, those whose sessions were dropped, and any bug of the engine."""
    has_roles = _involves_roles(design, timeline)
    as_planned = timeline.planned_off.union(timeline.shut_down)
    stopped = (vm.id for vm in timeline.end.vms if vm.condition is not VmCondition.RUNNING)
    if off := tuple(design.name_of(vm_id) for vm_id in stopped if vm_id not in as_planned):
        yield _not_running(off, has_roles=has_roles)
    if timeline.dropped_sessions:
        yield _dropped(tuple(map(design.name_of, timeline.dropped_sessions)), has_roles=has_roles)
    for violation in timeline.violations:
        yield msg(
            "Invariant “{promise}” violated at step {step}: a bug in the program.",
            promise=violation.promise,
            step=violation.step,
        )


def _outcome(design: Design, timeline: Timeline) -> Message:
    if paused := paused_outcome(timeline):
        return msg("{design}: {ending}", design=design.label, ending=paused)
    return msg("{design}: {outcome}.", design=design.label, outcome=RUN_OUTCOME[timeline.outcome])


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
    return sentences(times, _transfer(timeline))


def _transfer(timeline: Timeline) -> Message | None:
    if not timeline.data_sent_mib:
        return None
    sent, rounds = Decimal(timeline.data_sent_mib, 0), msg_n("{n} round", "{n} rounds", len(timeline.rounds))
    return msg("{sent}\u00a0MiB transferred in {rounds}.", sent=sent, rounds=rounds)


def _time(time_us: int) -> Message:
    return seconds_text(time_us / 1_000_000, 2)
