"""The moves, failures and generated scenarios that every design offers, and the titles of scenarios."""

from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from copy import replace
from enum import StrEnum
from operator import attrgetter

from msgspec import Struct

from designer.analysis.single_verdicts import verdicts_of
from designer.app.modes.simulate.scenarios.by_architecture import scenarios_of
from designer.base.errors import DesignerError, UnknownElement
from designer.base.texts import Message, as_message, msg, with_label
from designer.engine.narration.actions import action_title
from designer.engine.scripted_failover import with_failover
from designer.engine.sequence.timed_form import actions_in_order, single_failure
from designer.film.titles import sequence_title
from designer.infrastructure.two_clusters.clusters import each_cluster
from designer.model.design import Design
from designer.model.labels.choice_labels import movement_kind_name
from designer.model.link import NetworkLink, ReplicationLink
from designer.model.products import mediator_of
from designer.model.scenario import MOVEMENT_KINDS, Action, ActionKind, Scenario, ScenarioName
from designer.resilience.cluster.action_targets import check_targets
from designer.resilience.cluster.fault_syntax import Loss, LossKind, describe, format_target, parse_target
from designer.resilience.evaluation.single_failures import with_worse_winner
from designer.resilience.evaluation.verdict import evaluate_in_turn
from designer.runbook.by_architecture.choice import procedures_of
from designer.runbook.dialect import dialect_of
from designer.runbook.scenarios.generate import names_for

AD_HOC_ID = "run"
"""The id of a scenario that is not saved."""
LONGEST_NAME = 120
_settings_of = attrgetter("begins_at_min", "from_runbook", "site", "additions")
_VM_MOVES = (ActionKind.MIGRATE, ActionKind.QUICK, ActionKind.MOVE)


class ScenarioParameter(StrEnum):
    """What the user can change in a standard scenario."""

    VM = "vm"
    VOLUME = "lun"
    NODE = "node"
    ARRAY = "array"
    DRIVE = "drive"
    SWITCH = "switch"
    ROUTE = "link"
    RACE_WINNER = "race"
    TO = "to"
    KIND = "kind"


class ParameterChoice(Struct, frozen=True):
    """The values of a parameter with their names, and the value in use."""

    parameter: ScenarioParameter
    options: Mapping[str, Message | str]
    value: str


class Offer(Struct, frozen=True):
    """An entry of the chooser. ``lack`` says why a saved scenario cannot be played."""

    title: Message | str
    scenario: Scenario
    choices: tuple[ParameterChoice, ...] = ()
    lack: Message | None = None


def standard_moves(design: Design, wanted: Mapping[str, str]) -> Iterator[Offer]:
    """Yield the planned operations; ``wanted`` holds parameter values, each used where it applies."""
    yield from (_move(_move_name(kind), Action(kind=kind)) for kind in scenarios_of(design).site_moves)
    if all(len(cluster.nodes) < 2 for cluster in each_cluster(design)):
        return
    if design.vms:
        yield _migration(design, wanted)
    node = _choice(ScenarioParameter.NODE, _node_names(design), wanted, design.vms[0].node if design.vms else None)
    yield _move(msg("Drain a node"), Action(kind=ActionKind.DRAIN, target=node.value), node)
    if volumes := {lun.id: lun.name for lun in design.luns if lun.csv}:
        volume = _choice(ScenarioParameter.VOLUME, volumes, wanted)
        targets = scenarios_of(design).usual_targets(design, design.nodes[0].id, (node.id for node in design.nodes))
        to = _choice(ScenarioParameter.TO, _node_names(design), wanted, next(iter(targets), None))
        move = Action(kind=ActionKind.MOVE_VOLUME, target=volume.value, to=to.value)
        yield _move(msg("Move a volume"), move, volume, to)


def generated_scenarios(design: Design) -> Iterator[Offer]:
    """Yield the scenarios that are read from the runbook. The primary site is not named, so that any variant has it."""
    for name in names_for(design):
        scenario = Scenario(id=AD_HOC_ID, name=name.value, from_runbook=name)
        site_ids = [] if name is ScenarioName.PATCH_NIGHT else _replaceable_site_ids(design)
        for each in (scenario, *(scenario.evolve(site=site_id) for site_id in site_ids[1:])):
            yield Offer(_generated_title(design, name, each.site), each)


def _replaceable_site_ids(design: Design) -> list[str]:
    return [site.id for site in procedures_of(design, dialect_of(design)).replaceable_sites()]


def _generated_title(design: Design, name: ScenarioName, site_id: str | None) -> Message:
    site_ids = [site_id] if site_id else _replaceable_site_ids(design)
    if name is ScenarioName.PATCH_NIGHT or not site_ids:
        return name.title
    return msg("{scenario}: {site}", scenario=name.title, site=design.name_of(site_ids[0]))


def standard_failures(design: Design, wanted: Mapping[str, str]) -> Iterator[Offer]:
    """Yield the single failures of the parts that the design has, each with the failover to replicas that it needs."""
    return (replace(offer, scenario=with_failover(design, offer.scenario)) for offer in _failures(design, wanted))


def _failures(design: Design, wanted: Mapping[str, str]) -> Iterator[Offer]:
    if not design.nodes:
        return
    busiest = max(design.nodes, key=lambda node: len(design.vms_on(node.id)))
    node = _choice(ScenarioParameter.NODE, _node_names(design), wanted, busiest.id)
    yield Offer(msg("A node"), failure(f"node:{node.value}"), (node,))
    yield from (Offer(site.name, failure(f"site:{site.id}")) for site in design.sites)
    if design.network_links:
        yield _lan_failure(design, wanted)
    if design.replication_links:
        yield Offer(msg("The replication link"), failure(_all_links(design.replication_links)))
    if design.switches:
        switch = _choice(ScenarioParameter.SWITCH, {switch.id: switch.name for switch in design.switches}, wanted)
        yield Offer(msg("A switch"), failure(f"switch:{switch.value}"), (switch,))
    if design.network_links[1:]:
        route = _choice(ScenarioParameter.ROUTE, {link.id: link.name for link in design.network_links}, wanted)
        yield Offer(msg("A route"), failure(f"link:{route.value}"), (route,))
    if design.arrays:
        array = _choice(ScenarioParameter.ARRAY, {array.id: array.name for array in design.arrays}, wanted)
        yield Offer(msg("An array"), failure(f"array:{array.value}"), (array,))
    if pooled := {key: name for key, name in _node_names(design).items() if key in design.pool_by_node}:
        drive = _choice(ScenarioParameter.DRIVE, pooled, wanted)
        yield Offer(msg("A drive"), failure(f"drive:{drive.value}"), (drive,))
    if design.witness is not None:
        yield Offer(msg("The witness"), failure("witness"))
    if mediator_of(design) is not None:
        yield Offer(msg("The mediator"), failure("mediator"))


def _lan_failure(design: Design, wanted: Mapping[str, str]) -> Offer:
    """Offer the failure of all network links.

    Where the sites then race for the witness, either can be chosen to win.
    """
    scenarios = scenarios_of(design)
    target = _all_links(design.network_links)
    site_ids = scenarios.racing_sites(design)
    if not site_ids:
        return Offer(scenarios.links_title, failure(target))
    winner = _choice(ScenarioParameter.RACE_WINNER, {site_id: design.name_of(site_id) for site_id in site_ids}, wanted)
    if winner.value != site_ids[0]:
        target = f"{target}+{Loss(LossKind.RACE, winner.value)}"
    return Offer(scenarios.links_title, failure(target), (winner,))


def _all_links(links: Iterable[NetworkLink | ReplicationLink]) -> str:
    return "+".join(f"link:{link.id}" for link in links)


def parameters_of(scenario: Scenario) -> dict[str, str]:
    """Return the parameter values with which a standard scenario would equal this one."""
    parameters: dict[str, str] = {}
    for action in actions_in_order(scenario):
        if action.kind in _VM_MOVES:
            return {
                ScenarioParameter.KIND: action.kind.value,
                ScenarioParameter.VM: action.target,
                ScenarioParameter.TO: action.to or "",
            }
        if action.kind is ActionKind.MOVE_VOLUME:
            return {ScenarioParameter.VOLUME: action.target, ScenarioParameter.TO: action.to or ""}
        if action.kind is ActionKind.DRAIN:
            return {ScenarioParameter.NODE: action.target}
        for loss in action.target.split("+"):
            kind, _, element_id = loss.partition(":")
            parameters.setdefault(kind, element_id)
    parameters.setdefault(ScenarioParameter.RACE_WINNER, "")  # the usual winner is not written in a scenario
    return parameters


def has_same_events(first: Scenario, second: Scenario) -> bool:
    """Whether two scenarios do the same, whatever their names and their form."""
    if _settings_of(first) != _settings_of(second):
        return False
    try:
        return actions_in_order(first) == actions_in_order(second)
    except UnknownElement:  # an incomplete move in a file
        return first == second


def is_empty(scenario: Scenario) -> bool:
    return not (scenario.sequence or scenario.actions or scenario.movement or scenario.from_runbook)


def edited_title(scenario: Scenario) -> Message | None:
    """Return "Patch night (changed)" for an unsaved scenario that began as one from the runbook."""
    if scenario.id != AD_HOC_ID or is_empty(scenario) or (scenario.from_runbook and not scenario.additions):
        return None
    origin = scenario.from_runbook or next((name for name in ScenarioName if name.value == scenario.name), None)
    return None if origin is None else msg("{name} (changed)", name=origin.title)


def scenario_title(design: Design, scenario: Scenario) -> Message:
    """Summarise a scenario in one line, or return its name if it refers to elements that the design lacks."""
    try:
        return _summary(design, scenario)
    except UnknownElement:
        return as_message(scenario.name)


def failure(target: str) -> Scenario:
    return single_failure(target, scenario_id=AD_HOC_ID)


def assessed_failure(design: Design, target: str) -> Scenario:
    """Return the scenario that a card or a risk describes. Of a race for the witness, that is the worse ending."""
    with suppress(DesignerError):  # the run reports a target that the design no longer has
        instants = parse_target(target, design)
        verdict = evaluate_in_turn(design, instants, verdicts_of(design))
        target = format_target(with_worse_winner(design, instants, verdict))
    return with_failover(design, failure(target))


def _summary(design: Design, scenario: Scenario) -> Message:
    if scenario.from_runbook is not None:
        generated = _generated_title(design, scenario.from_runbook, scenario.site)
        return msg("{name} (changed)", name=generated) if scenario.additions else generated
    actions = actions_in_order(scenario)
    for action in actions:
        check_targets(design, action)
    if (title := edited_title(scenario)) is not None:
        return title
    if not actions:
        return msg("New scenario")
    first, *later = actions
    if not later and first.kind in MOVEMENT_KINDS:
        return move_title(design, first)
    if [action.target for action in later] == [LossKind.FAILOVER]:
        return sequence_title((action_title(design, first), describe(design, ((Loss(LossKind.FAILOVER),),))))
    if not later:
        return action_title(design, first)
    return sequence_title([action_title(design, action) for action in actions])


def move_title(design: Design, move: Action) -> Message:
    """Name a move that starts from the design."""
    kind, name, target = _move_name(move.kind), design.name_of(move.target), design.name_of(move.to or "")
    if move.kind in _VM_MOVES:
        source = design.name_of(design.vm(move.target).node)
        return msg("{kind} {vm}: {source} → {target}", kind=kind, vm=name, source=source, target=target)
    if move.kind is ActionKind.MOVE_VOLUME:
        return msg("{kind} {volume} → {target}", kind=kind, volume=name, target=target)
    return with_label(kind, name) if move.target else kind


def _migration(design: Design, wanted: Mapping[str, str]) -> Offer:
    """Offer the move of one role, by default to the other site. Only a VM can be migrated."""
    first_vm = next((vm.id for vm in design.vms if vm.is_vm), None)
    vm = _choice(ScenarioParameter.VM, {vm.id: vm.name for vm in design.vms}, wanted, first_vm)
    role = design.vm(vm.value)
    others = _node_names(design, without=role.node)
    to = _choice(ScenarioParameter.TO, others, wanted, scenarios_of(design).target_for(design, role, others))
    kinds = _VM_MOVES if role.is_vm else (ActionKind.MOVE,)
    kind = _choice(ScenarioParameter.KIND, {kind.value: _move_name(kind) for kind in kinds}, wanted)
    move = Action(kind=ActionKind(kind.value), target=vm.value, to=to.value)
    return _move(msg("Move a role") if first_vm is None else msg("Migrate a VM"), move, vm, to, kind)


def _move(title: Message, move: Action, *choices: ParameterChoice) -> Offer:
    return Offer(title, Scenario(id=AD_HOC_ID, name=move.kind.value, sequence=(move,)), choices)


def _move_name(kind: ActionKind) -> Message:
    return movement_kind_name(MOVEMENT_KINDS[kind])


def _choice(
    parameter: ScenarioParameter,
    options: Mapping[str, Message | str],
    wanted: Mapping[str, str],
    default: str | None = None,
) -> ParameterChoice:
    value = next(value for value in (wanted.get(parameter), default, *options) if value and value in options)
    return ParameterChoice(parameter, options, value)


def _node_names(design: Design, *, without: str = "") -> dict[str, Message]:
    return {
        node.id: as_message(node.name)
        if len(design.nodes_in(node.site)) == len(design.nodes)
        else msg("{node} · {site}", node=node.name, site=design.site(node.site).name)
        for node in design.nodes
        if node.id != without
    }
