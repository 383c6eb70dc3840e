"""Commands carried out one after the other, without a session."""

from designer.editing.revision.revise import revise
from designer.model.design import Design
from designer.model.project import Project


def edited(project: Project, *commands) -> Project:
    """Return the project after the commands and all that follows from them."""
    for command in commands:
        project = revise(project, command).project
    return project


def revised(design: Design, *commands) -> Design:
    """Return the design after the commands and all that follows from them, in a project of its own."""
    return edited(Project(designs=(design,)), *commands).designs[0]


def applied(design: Design, *commands) -> Design:
    """Return the design after the commands alone: no automatic value follows."""
    project = Project(designs=(design,))
    for command in commands:
        project = command.apply(project)
    return project.designs[0]
