"""Commands for a design that is drawn by hand: choose its platform, and wire what is still loose."""

from designer.base.texts import Message, msg
from designer.editing.commands.storage_product import ChangeStorage
from designer.editing.support.auto_storage import with_wired_storage
from designer.editing.support.auto_wiring import prepared, with_lan, with_usual_mediator
from designer.editing.support.by_architecture import StretchedEditing, editing_of
from designer.editing.support.design_command import DesignCommand
from designer.editing.support.lookups import design_for_label, in_design
from designer.editing.support.new_elements import new_mediator
from designer.editing.support.platform_change import with_platform
from designer.editing.undo.command import BaseCommand, refusal
from designer.model.defaults.names import ENGLISH_NAMES, DefaultNames
from designer.model.design import Design
from designer.model.design_platform import Platform
from designer.model.project import Project
from designer.planning.platforms import configured_platform, platform_of
from designer.planning.storage_choice import misfit, usual_choice
from designer.planning.structure.by_architecture import with_following_targets


class SetPlatform(BaseCommand, frozen=True):
    """Set the Windows version and storage product. What is drawn is converted, and what is added next follows."""

    design_id: str
    platform: Platform
    wording: DefaultNames = ENGLISH_NAMES

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Change the platform to {platform}", platform=self.platform.label)

    def apply(self, project: Project) -> Project:
        """Refuse a product that does not run on the Windows version."""
        present = project.design(self.design_id)
        if self.platform == configured_platform(present):
            return project
        choice = usual_choice(self.platform.product, 1, 1)
        if self.platform == platform_of(present):  # the volumes have the product, but the Cluster Enabler is another
            return ChangeStorage(self.design_id, choice, self.wording).apply(project)
        reason = misfit(choice, self.platform.era)
        if reason is not None:
            raise refusal("storage-misfit", reason, self.design_id)

        def changed(design: Design) -> Design:
            moved = with_platform(prepared(design), self.platform, self.wording)
            if len(project.designs) > 1:  # variants are compared by the same targets
                return moved
            return with_following_targets(moved, platform_of(design).product, self.platform.product)

        return in_design(project, self.design_id, changed, rearranges=True)


class LinkSites(DesignCommand, frozen=True):
    """Link the primary and the secondary site with the platform's usual LAN, unless they are linked."""

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Add a LAN link between the sites")

    def _edit(self, design: Design) -> Design:
        return with_lan(design)


class AddMediator(DesignCommand, frozen=True):
    """Add the mediator of active-active arrays at the third site, as the wizard does."""

    wording: DefaultNames = ENGLISH_NAMES

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Add a mediator")

    def new_id(self, project: Project) -> str:
        return new_mediator(project.design(self.design_id), None, "").id

    def _edit(self, design: Design) -> Design:
        return with_usual_mediator(design, self.wording)


class WireStorage(BaseCommand, frozen=True):
    """Give the VMs volumes, and set up the replication or the pool if both sites can hold a copy."""

    design_id: str
    wording: DefaultNames = ENGLISH_NAMES

    def label(self, project: Project) -> Message:
        design = design_for_label(project, self.design_id)
        return (StretchedEditing if design is None else editing_of(design)).wiring_label

    def apply(self, project: Project) -> Project:
        return in_design(project, self.design_id, self._wired)

    def _wired(self, design: Design) -> Design:
        return with_wired_storage(design, self.wording)
