"""The recommendation for a project, without the rest of its comparison."""

from designer.assessment.assess import assess
from designer.comparison.compare import rank


def advice_on(project):
    return rank(project, [assess(design, project) for design in project.designs]).recommendation
