"""Drop or list the scenarios that formats up to 16 could hide from the window.

The samples kept such scenarios for scripts, so a project that began as a sample has them too. One is dropped if
``--scenario`` with its id now plays the same as a standard scenario, and the documents do not refer to it. Any other
becomes an ordinary saved scenario.
"""

import re
from collections.abc import Collection
from typing import Any

from designer.base.errors import DesignerError
from designer.model.project import Project
from designer.model.scenario import Scenario
from designer.persistence.migrations.malformed import objects_in
lazy from designer.editing.support.stale_scenarios import why_not_playable
lazy from designer.engine.sequence.timed_form import has_same_events
lazy from designer.engine.standard_scenarios.catalogue import standard_scenario


def take_hidden_ids(document: dict[str, Any]) -> set[str]:
    """Remove ``is_listed`` from every scenario, and return the ids of those in which it was false."""
    hidden_ids = set()
    for scenario in objects_in(document, "scenarios"):
        if scenario.pop("is_listed", True) is False:
            hidden_ids.add(str(scenario.get("id")))
    return hidden_ids


def without_standard_twins(project: Project, hidden_ids: Collection[str]) -> Project:
    """Drop the hidden scenarios that a standard one replaces.

    The others go last, so that a name which the architect has used too still means the architect's scenario.
    """
    if not hidden_ids:
        return project
    listed, newly_listed = [], []
    for scenario in project.scenarios:
        if scenario.id not in hidden_ids:
            listed.append(scenario)
        elif _is_documented(scenario, project) or not _has_standard_twin(scenario, project):
            newly_listed.append(scenario)
    return project.evolve(scenarios=(*listed, *newly_listed))


def _is_documented(scenario: Scenario, project: Project) -> bool:
    """Whether the documents show the scenario, or the architect has reworded its section or its slide."""
    section = re.compile(rf"(^|/)scenarios?/{re.escape(scenario.id)}/")
    is_reworded = any(section.search(passage.name) for passage in project.document.passages)
    return scenario.is_in_document or is_reworded


def _has_standard_twin(scenario: Scenario, project: Project) -> bool:
    """Whether the standard scenario named by its id does the same, in every design that could play it."""
    own_designs = project.designs if scenario.design is None else (project.design(scenario.design),)
    designs = [design for design in own_designs if why_not_playable(scenario, design) is None]
    try:
        twins = [standard_scenario(design, scenario.id) for design in designs]
    except DesignerError:
        return False
    return bool(twins) and all(has_same_events(twin, scenario) for twin in twins)
