"""The project of a new user, who draws a 2+1 without a witness and adds a 1+1 and a 2+2."""

from functools import cache

from designer.editing.commands.drawing import AddMediator, WireStorage
from designer.editing.commands.elements import AddElement
from designer.editing.commands.reshape import AddVariant
from designer.editing.commands.variants import AddEmptyDesign
from designer.editing.next_steps import next_steps
from designer.editing.revision.revise import revise
from designer.editing.support.new_elements import ElementKind
from designer.model.project import Project

_DRAWN = (
    *(("site", None),) * 2,
    *(("node", site_id) for site_id in ("site-p", "site-p", "site-s")),
    *(("array", site_id) for site_id in ("site-p", "site-s")),
    *(("vm", node_id) for node_id in ("p1", "p2") * 3),
)


def with_outlined_parts(project: Project, design_id: str = "") -> Project:
    """Click the outlines of the replication link and then of the mediator, where the variant has them."""
    design_id = design_id or project.designs[0].id
    for step_id in ("replication", "mediator"):
        for step in next_steps(project.design(design_id)):
            if step.id == step_id and step.outline is not None:
                project = revise(project, step.command, design_id).project
    return project


@cache
def freshly_drawn() -> Project:
    project = AddEmptyDesign().apply(Project())
    design_id = project.designs[0].id
    commands = [AddElement(design_id, ElementKind(kind), inside=parent, wired=True) for kind, parent in _DRAWN]
    commands[7:7] = [WireStorage(design_id), AddMediator(design_id)]  # between the arrays and the VMs
    for command in (*commands, AddVariant(design_id, 1, 1), AddVariant(design_id, 2, 2)):
        project = revise(project, command, design_id).project
    return project
