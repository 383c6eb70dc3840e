"""Find the saved scenarios that an edit of designs leaves without the elements they name."""

from designer.base.errors import DesignerError
from designer.model.design import Design
from designer.model.project import Project
from designer.model.scenario import EVERY_MOVEMENT, ActionKind, Scenario
from designer.resilience.cluster.fault_syntax import parse_target


def without_stale_scenarios(before: Project, after: Project) -> Project:
    """Drop the scenarios that could run in some design before the edit and in none after it."""
    kept = tuple(
        scenario for scenario in after.scenarios if _is_usable(scenario, after) or not _is_usable(scenario, before)
    )
    return after if len(kept) == len(after.scenarios) else after.evolve(scenarios=kept)


def fits(scenario: Scenario, design: Design) -> bool:
    """Whether the design has every element that the scenario names."""
    movement = scenario.movement
    named = [] if movement is None else [movement.vm, movement.to, movement.node, movement.lun]
    named += [action.target for action in scenario.actions if action.kind is ActionKind.CANCEL]
    try:
        for action in scenario.actions:
            if action.kind is not ActionKind.CANCEL:
                parse_target(action.target, design)
    except DesignerError:
        return False
    if any(key not in {None, EVERY_MOVEMENT} and key not in design.by_id for key in named):
        return False
    return movement is None or movement.lun is None or getattr(design.by_id[movement.lun], "csv", False)


def _is_usable(scenario: Scenario, project: Project) -> bool:
    return any(fits(scenario, design) for design in project.designs if scenario.design in {None, design.id})
