"""The command that sizes variants for the present requirements."""

from functools import partial

from designer.base.record import record
from designer.base.texts import Message, msg
from designer.editing.support.lookups import in_design
from designer.editing.support.stale_scenarios import without_stale_scenarios
from designer.editing.undo.command import BaseCommand
from designer.model.design import Design
from designer.model.project import Project
from designer.planning.sizing.sized import ALL_PARTS, SizedPart, sized
from designer.requirements.update import with_earlier_sizing

_PLACEMENT = frozenset({SizedPart.PLACEMENT})


@record
class Resize(BaseCommand):
    design_ids: tuple[str, ...]
    parts: frozenset[SizedPart] = ALL_PARTS

    def label(self, project: Project) -> Message:
        labels = tuple(design.label for design in project.designs if design.id in self.design_ids)
        return msg("Resize {what}", what=labels)

    def apply(self, project: Project) -> Project:
        after = project if self.parts == _PLACEMENT else with_earlier_sizing(project)
        for design_id in self.design_ids:
            after = in_design(after, design_id, partial(sized, parts=self.parts))
        return without_stale_scenarios(project, after)


def unused_nodes_text(design: Design) -> Message | None:
    """Name the nodes that run nothing although a fresh placement would give them VMs."""
    empty = [node for node in design.nodes if design.vms and not design.vms_on(node.id)]
    placed = sized(design, _PLACEMENT) if empty else design
    names = tuple(node.name for node in empty if placed.vms_on(node.id))
    # With fewer VMs than nodes, another node would be empty instead.
    if sum(not placed.vms_on(node.id) for node in design.nodes) >= len(empty):
        return None
    return msg("No VM runs on {nodes}.", nodes=names)


@record
class UseEmptyNodes(BaseCommand):
    """Rebalance those of the variants in which a node runs nothing that should."""

    design_ids: tuple[str, ...]

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Rebalance VMs")

    def apply(self, project: Project) -> Project:
        unbalanced = tuple(key for key in self.design_ids if unused_nodes_text(project.design(key)))
        return Resize(unbalanced, _PLACEMENT).apply(project)
