"""Distinguish what is wrong with a design from what is merely not drawn yet."""

from designer.base.errors import EditRefused
from designer.editing.next_steps import NextStep, next_steps
from designer.model.design import Design
from designer.model.project import Project
from designer.resilience.cluster.second_site import lacks_replication_path

_PARTS = frozenset({"sites", "nodes", "vms", "storage", "pool", "replication", "mediator", "witness"})
_LINKING = frozenset({"sites", "storage", "replication"})
"""The steps that also draw the links between the sites."""


def missing_steps(design: Design) -> tuple[NextStep, ...]:
    """Return the due steps that add a part. A generated or imported design has none: it lacks a part by choice.

    The LAN comes with the sites, and a volume gets its second copy with the replication link. So a copy that nothing
    can carry between finished sites has lost its link. That is an error, not a step.
    """
    if design.platform is None:
        return ()
    missing = tuple(step for step in next_steps(design) if step.is_due and step.id in _PARTS)
    has_nodes = all(step.id != "nodes" for step in missing)
    if missing and has_nodes and lacks_replication_path(design):
        return tuple(step for step in missing if step.id not in _LINKING)
    return missing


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
