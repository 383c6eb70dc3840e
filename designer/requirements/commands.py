"""The command that gives all variants the same workload."""

from designer.base.record import record
from designer.base.texts import Message, msg
from designer.editing.support.stale_scenarios import without_stale_scenarios
from designer.editing.undo.command import BaseCommand
from designer.model.project import Project
from designer.requirements.vm_placement import with_workload_of


@record
class ApplyWorkloadToAll(BaseCommand):
    """Give every other variant that has nodes the VMs and roles of this design, on its own nodes and storage."""

    design_id: str

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Apply the workload to all variants")

    def apply(self, project: Project) -> Project:
        source = project.design(self.design_id)
        designs = tuple(
            with_workload_of(design, source) if design is not source and design.nodes else design
            for design in project.designs
        )
        if designs == project.designs:
            return project
        return without_stale_scenarios(project, project.evolve(designs=designs))
