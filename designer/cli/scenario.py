"""Scenario options: a sequence of ``--do``, a ``--scenario`` by name, or the flags of a timed run.

A name means a scenario that is saved in the project, or else a standard one or one from the runbook.
The flags give at most one move, and failures and repairs at absolute times.
"""

import re
from argparse import Namespace

from designer.base.errors import UnknownElement
from designer.base.texts import msg
from designer.cli.actions import action_forms, typed_action
from designer.cli.projects import find_lun, find_node, find_vm
from designer.cli.targets import LONGEST_TARGET, milliseconds_after, split_time, typed_target
from designer.cli.usage import Options, UsageError, shortened
from designer.editing.support.stale_scenarios import why_not_playable
from designer.engine.standard_scenarios.catalogue import STANDARD_NAMES, applicable_names, standard_scenario
from designer.model.design import Design
from designer.model.project import Project
from designer.model.scenario import (
    EVERY_MOVEMENT,
    MOST_ACTIONS,
    Action,
    ActionKind,
    Movement,
    MovementKind,
    Scenario,
    ScenarioName,
)
from designer.resilience.cluster.fault_syntax import format_target
lazy from designer.runbook.scenarios.generate import names_for

_MOVEMENTS = {
    "migrate": MovementKind.LIVE,
    "quick": MovementKind.QUICK,
    "move": MovementKind.MOVE,
    "move-volume": MovementKind.MOVE_VOLUME,
}
GENERATED_NAMES = tuple(name.value for name in ScenarioName)


def add_scenario_options(options: Options) -> None:
    about_do = msg(
        "the next action; repeatable; it starts once the cluster has settled, or SECONDS after the one before began: "
        "{forms}",
        forms=", ".join(action_forms()),
    )
    options.repeatable("--do", metavar="ACTION[@SECONDS]", about=about_do, most=MOST_ACTIONS)
    options.once("--migrate", metavar="VM", about=msg("live-migrate a VM; requires --to"))
    options.once("--quick", metavar="VM", about=msg("quick-migrate a VM; requires --to"))
    options.once("--move", metavar="VM", about=msg("planned move of a VM or another role; requires --to"))
    about_volume = msg("move a Cluster Shared Volume to another owner; requires --to")
    options.once("--move-volume", metavar="LUN", about=about_volume)
    options.once("--to", metavar="NODE", about=msg("destination server"))
    options.once("--drain", metavar="NODE", about=msg("drain all VMs from a server"))
    options.flag("--failback", about=msg("fail VMs back to their preferred servers"))
    about_planned = msg("two clusters: shut the VMs down, send the last changes, reverse replication and boot")
    options.flag("--planned-failover", about=about_planned)
    about_fail = msg(
        "what fails or degrades (link:ID~loss=2,latency=50), and after how many seconds; repeatable; “then” separates "
        "consecutive events; pair:LUN suspends a pair manually, split:LUN splits it, swap:LUN makes its R1/R2 swap "
        "fail, race:SITE lets that site win the race for the witness"
    )
    options.repeatable("--fail", metavar="TARGET[@SECONDS]", about=about_fail)
    about_repair = msg(
        "what is repaired; repeatable; pair:LUN resumes replication, promote:LUN/ARRAY promotes the copy on that "
        "array, update:LUN updates R1, quorum:NODE forces quorum, failover starts the replicas"
    )
    options.repeatable("--repair", metavar="TARGET[@SECONDS]", about=about_repair)
    about_cancel = msg("cancel the migration of a VM, or all migrations; repeatable")
    options.repeatable("--cancel", metavar="[VM]@SECONDS", about=about_cancel)
    about_scenario = msg(
        "a scenario that is saved in the project, or one of these: {names}", names=(*STANDARD_NAMES, *GENERATED_NAMES)
    )
    options.once("--scenario", metavar="NAME", about=about_scenario)
    options.option(
        "--clock",
        metavar="HH:MM",
        read=_parse_clock,
        about=msg("start time, which matters for the failback window (default: 09:00)"),
    )


def has_scenario_options(arguments: Namespace) -> bool:
    """Return whether any scenario option was given."""
    return arguments.scenario is not None or bool(arguments.do) or _has_older_flags(arguments)


def _has_older_flags(arguments: Namespace) -> bool:
    """Return whether a migration, failure, repair or cancellation was given."""
    events = (*arguments.fail, *arguments.repair, *arguments.cancel)
    return bool(_chosen_movements(arguments) or events) or arguments.to is not None


def _chosen_movements(arguments: Namespace) -> list[str]:
    values = vars(arguments)
    chosen = [name for name in (*_MOVEMENTS, "drain") if values.get(name.replace("-", "_")) is not None]
    return chosen + [name for name in ("failback", "planned-failover") if values.get(name.replace("-", "_"))]


def generated_name(arguments: Namespace, project: Project, design: Design) -> str | None:
    """Return the name of the generated scenario that the options ask for, if any. A saved one comes first."""
    name = _unsaved_name(arguments, project, design)
    return name if name in GENERATED_NAMES else None


def standard_name(arguments: Namespace, project: Project, design: Design) -> str | None:
    """Return the name of the standard scenario that the options ask for, if any. A saved one comes first."""
    name = _unsaved_name(arguments, project, design)
    return name if name in STANDARD_NAMES else None


def _unsaved_name(arguments: Namespace, project: Project, design: Design) -> str | None:
    """Return the name after ``--scenario``, unless it means a saved scenario."""
    _refuse_mixed_options(arguments)
    name: str | None = arguments.scenario
    saved = None if name is None else _find_saved(name, project, design)
    # One that is saved for another design does not stand in the way of the design that was asked for.
    is_for_another = saved is not None and arguments.design is not None and saved.design not in {None, design.id}
    return name if saved is None or is_for_another else None


def scenario_from(arguments: Namespace, project: Project, design: Design) -> Scenario:
    """Build the scenario from the options, or find it by name. Raises ``UsageError`` and ``UnknownElement``."""
    if (name := standard_name(arguments, project, design)) is not None:
        scenario = standard_scenario(design, name)
    elif arguments.scenario is not None:
        scenario = _saved_scenario(arguments.scenario, project, design)
    elif arguments.do:
        sequence = tuple(typed_action(text, design) for text in arguments.do)
        scenario = Scenario(id="command-line", name="command line", sequence=sequence)
    else:
        scenario = _older_scenario(arguments, design)
    return scenario if arguments.clock is None else scenario.evolve(begins_at_min=arguments.clock)


def _refuse_mixed_options(arguments: Namespace) -> None:
    if arguments.scenario is not None and (arguments.do or _has_older_flags(arguments)):
        raise UsageError("scenario-mixed", msg("--scenario cannot be combined with --do, migrations or failures."))
    if arguments.do and _has_older_flags(arguments):
        message = msg("--do cannot be combined with options such as --migrate or --fail; give each action with --do.")
        raise UsageError("do-mixed", message)


def _older_scenario(arguments: Namespace, design: Design) -> Scenario:
    movement = _movement(arguments, design)
    actions = tuple(
        _action(kind, text, design)
        for kind, texts in ((ActionKind.FAIL, arguments.fail), (ActionKind.REPAIR, arguments.repair))
        for text in texts
    ) + tuple(_cancel(text, design) for text in arguments.cancel)
    if movement is None and not actions:
        raise UsageError(
            "scenario-empty",
            msg(
                "Nothing to simulate: specify --do ACTION, --scenario NAME, a migration (--migrate VM --to NODE) "
                "or --fail TARGET."
            ),
        )
    return Scenario(id="command-line", name="command line", movement=movement, actions=actions)


def _parse_clock(text: str) -> int:
    """Parse HH:MM into minutes after midnight."""
    match = re.fullmatch(r"([01]?\d|2[0-3]):([0-5]\d)", text, re.ASCII)
    if match is None:
        message = msg("--clock must be a time from 00:00 to 23:59, not “{text}”.", text=shortened(text))
        raise UsageError("usage-clock", message)
    return int(match[1]) * 60 + int(match[2])


def _find_saved(name: str, project: Project, design: Design) -> Scenario | None:
    named = (scenario for scenario in project.scenarios if name in {scenario.id, scenario.name})
    return min(named, key=lambda scenario: scenario.design not in {None, design.id}, default=None)


def _saved_scenario(name: str, project: Project, design: Design) -> Scenario:
    saved = _find_saved(name, project, design)
    if saved is None:
        known = _playable_names(project, design)
        message = msg("The project has no scenario “{name}”. Available: {known}.", name=shortened(name), known=known)
        raise UnknownElement("scenario-unknown", message)
    if saved.design is not None and saved.design != design.id:
        message = msg(
            "The scenario {name} belongs to the design {wanted}: add --design {wanted}.",
            name=saved.name,
            wanted=saved.design,
        )
        raise UsageError("scenario-other-design", message)
    if reason := why_not_playable(saved, design):
        raise UnknownElement("scenario-stale", reason)
    return saved


def _playable_names(project: Project, design: Design) -> tuple[str, ...]:
    """Return the names that ``--scenario`` plays. A scenario that is saved for another design plays in that one."""
    names = []
    for saved in project.scenarios:
        own_design = design if saved.design is None else project.design(saved.design)
        if why_not_playable(saved, own_design) is None:
            names.append(saved.id)
    names += applicable_names(design)
    names += [name.value for name in names_for(design)]
    return tuple(dict.fromkeys(names))


def _movement(arguments: Namespace, design: Design) -> Movement | None:
    chosen = _chosen_movements(arguments)
    if len(chosen) > 1:
        names = tuple(f"--{name}" for name in chosen)
        raise UsageError(
            "movements-many",
            msg("{names} cannot be combined; give several moves with --do, one after the other.", names=names),
        )
    name = chosen[0] if chosen else None
    if arguments.to is not None and name not in _MOVEMENTS:
        raise UsageError("to-alone", msg("--to requires --migrate, --quick, --move or --move-volume."))
    if name is None:
        return None
    if name in {MovementKind.FAILBACK, MovementKind.PLANNED_FAILOVER}:
        return Movement(kind=MovementKind(name))
    if name == "drain":
        return Movement(kind=MovementKind.DRAIN, node=find_node(design, arguments.drain).id)
    if arguments.to is None:
        raise UsageError(
            "to-missing", msg("{option} requires --to NODE to specify the destination.", option=f"--{name}")
        )
    if _MOVEMENTS[name] is MovementKind.MOVE_VOLUME:
        lun = find_lun(design, arguments.move_volume)
        return Movement(kind=MovementKind.MOVE_VOLUME, lun=lun.id, to=find_node(design, arguments.to).id)
    vm = find_vm(design, getattr(arguments, name))
    return Movement(kind=_MOVEMENTS[name], vm=vm.id, to=find_node(design, arguments.to).id)


def _action(kind: ActionKind, text: str, design: Design) -> Action:
    target, seconds = split_time(text)
    if len(target) > LONGEST_TARGET:
        raise UsageError("target-long", msg("The target “{target}” is too long.", target=shortened(target)))
    instants = format_target(typed_target(target, design))
    return Action(kind=kind, target=instants, at_ms=_start_ms(text, seconds))


def _cancel(text: str, design: Design) -> Action:
    vm, seconds = split_time(text)
    target = find_vm(design, vm).id if vm else EVERY_MOVEMENT
    return Action(kind=ActionKind.CANCEL, target=target, at_ms=_start_ms(text, seconds))


def _start_ms(text: str, seconds: str | None) -> int:
    return 0 if seconds is None else milliseconds_after(text, seconds)
