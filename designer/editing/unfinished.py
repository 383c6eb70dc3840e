"""Tell what is wrong with a design from what is merely not drawn yet."""

from designer.base.errors import EditRefused
from designer.editing.next_steps import NextStep, next_steps
from designer.model.design import Design
from designer.model.project import Project

_PARTS = frozenset({"sites", "nodes", "vms", "storage", "pool", "replication", "witness"})


def missing_steps(design: Design) -> tuple[NextStep, ...]:
    """Return the due steps that add a part. A generated or imported design has none: it lacks a part by choice."""
    if design.platform is None:
        return ()
    return tuple(step for step in next_steps(design) if step.is_due and step.id in _PARTS)


def finished(design: Design) -> Design:
    """Return the design as it will be after its missing steps, as far as they can be taken."""
    for _ in _PARTS:
        command = next((step.command for step in missing_steps(design) if step.command is not None), None)
        if command is None:
            break
        try:
            design = command.apply(Project(designs=(design,))).design(design.id)
        except EditRefused:
            break
    return design
