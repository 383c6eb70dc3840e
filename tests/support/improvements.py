"""The improvements of a project or of some designs, the best first."""

from designer.assessment.assess import assess
from designer.comparison.improvements.search import find_improvements
from designer.model.project import Project


def improvements_of(project):
    return find_improvements(project, [assess(design, project) for design in project.designs])


def best_improvement(*designs):
    return next(iter(improvements_of(Project(designs=designs))), None)


def changes(improvement):
    return [str(change).replace("\u00a0", " ") for change in improvement.changes]
