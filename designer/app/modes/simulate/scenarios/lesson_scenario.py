"""The scenario that a lesson plays."""

from designer.assets.samples import Lesson
from designer.engine.standard_scenarios.catalogue import standard_scenario
from designer.engine.standard_scenarios.offer import AD_HOC_ID
from designer.model.project import Project
from designer.model.scenario import Scenario


def lesson_scenario(project: Project, lesson: Lesson) -> Scenario:
    """Return the saved scenario that the lesson names, or else the standard one, as Simulate's menu offers it."""
    for saved in project.scenarios:
        if saved.id == lesson.scenario:
            return saved
    return standard_scenario(project.design(lesson.design), lesson.scenario).evolve(id=AD_HOC_ID, name=AD_HOC_ID)
