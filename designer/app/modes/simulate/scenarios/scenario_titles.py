"""The titles of scenarios in Simulate, and the menu's entries for those from the runbook."""

from collections.abc import Iterator

from designer.base.errors import UnknownElement
from designer.base.texts import Message, as_message, msg, with_label
from designer.engine.narration.actions import action_title
from designer.engine.sequence.timed_form import actions_in_order
from designer.engine.standard_scenarios.moves import move_name
from designer.engine.standard_scenarios.offer import AD_HOC_ID, VM_MOVES, Offer
from designer.film.titles import sequence_title
from designer.model.design import Design
from designer.model.scenario import MOVEMENT_KINDS, Action, ActionKind, Scenario, ScenarioName
from designer.resilience.cluster.action_targets import check_targets
from designer.resilience.cluster.fault_syntax import Loss, LossKind, describe
from designer.runbook.by_architecture.choice import procedures_of
from designer.runbook.dialect import dialect_of
from designer.runbook.scenarios.generate import names_for

LONGEST_NAME = 120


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
    kind, name, target = move_name(move.kind), design.name_of(move.target), design.name_of(move.to or "")
    if move.kind in VM_MOVES:
        source = design.name_of(design.vm(move.target).node)
        return msg("{kind} {vm}: {source} → {target}", kind=kind, vm=name, source=source, target=target)
    if move.kind is ActionKind.MOVE_VOLUME:
        return msg("{kind} {volume} → {target}", kind=kind, volume=name, target=target)
    return with_label(kind, name) if move.target else kind
