"""Let a project's saved scenarios keep their meaning when a design gets another network layout."""

from collections.abc import Iterator, Mapping
from dataclasses import replace

from designer.base.ids import next_id
from designer.editing.support.stale_scenarios import fits
from designer.model.design import Design
from designer.model.project import Project
from designer.model.scenario import Action, ActionKind, Scenario
from designer.resilience.cluster.fault_syntax import Loss, LossKind, format_target, parse_target


def with_carried_scenarios(project: Project, before: Design) -> Project:
    """Let what happened to a link of ``before`` happen to the second route that it got, too.

    A scenario that other designs share becomes one for each design, since the others need their old targets.
    """
    twins = {
        old.id: link.id
        for link in project.design(before.id).network_links
        if link.id not in before.by_id
        for old in before.network_links
        if {old.a, old.b} == {link.a, link.b}
    }
    taken = {scenario.id for scenario in project.scenarios}

    def carried(scenario: Scenario) -> Iterator[Scenario]:
        is_affected = twins and scenario.design in {None, before.id} and fits(scenario, before)
        actions = tuple(_on_both(action, before, twins) for action in scenario.actions) if is_affected else None
        if actions in {None, scenario.actions}:
            yield scenario
            return
        shared = project.designs if scenario.design is None else ()
        others = [design.id for design in shared if design.id != before.id and fits(scenario, design)]
        yield scenario.evolve(actions=actions, design=before.id if others else scenario.design)
        for design_id in others:
            taken.add(new_id := next_id(f"{scenario.id[:56]}-", taken))
            yield scenario.evolve(id=new_id, design=design_id)

    scenarios = tuple(new for scenario in project.scenarios for new in carried(scenario))
    return project if scenarios == project.scenarios else project.evolve(scenarios=scenarios)


def _on_both(action: Action, design: Design, twins: Mapping[str, str]) -> Action:
    def doubled(loss: Loss) -> tuple[Loss, ...]:
        return (loss, replace(loss, id=twins[loss.id])) if loss.kind is LossKind.LINK and loss.id in twins else (loss,)

    if action.kind is ActionKind.CANCEL:
        return action
    old = parse_target(action.target, design)
    new = tuple(tuple(each for loss in instant for each in doubled(loss)) for instant in old)
    return action if new == old else action.evolve(target=format_target(new))
