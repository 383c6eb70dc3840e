"""Commands that state tiers. ``revise`` takes them on to the other variants."""

from designer.base.texts import Message, msg
from designer.editing.commands.properties import with_setting
from designer.editing.requirements.tiers import matching_vms, with_tier, with_tier_order, with_vms_in_tier
from designer.editing.support.design_command import DesignCommand
from designer.editing.support.lookups import in_design
from designer.editing.undo.command import BaseCommand, refusal
from designer.editing.undo.command_sharing import Sharing
from designer.model.design import Design
from designer.model.project import Project
from designer.model.requirements import Tier


class SetTier(DesignCommand, frozen=True):
    """Add a tier, or set the targets of that of its name."""

    tier: Tier

    sharing = Sharing(makes_choices=False)

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Set the tier {name}", name=self.tier.name)

    def _edit(self, design: Design) -> Design:
        return with_tier(design, self.tier)


class AssignTier(DesignCommand, frozen=True):
    """Put the VMs whose names match into a tier, or with an empty name into none."""

    pattern: str
    name: str

    sharing = Sharing(makes_choices=False)

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Change {what}", what=msg("Tier"))

    def _edit(self, design: Design) -> Design:
        return with_vms_in_tier(design, {vm.id for vm in matching_vms(design, self.pattern)}, self.name)


class OrderTiers(DesignCommand, frozen=True):
    """Set the start order, in which the empty name stands for the other VMs. A tier that is left out is deleted."""

    names: tuple[str, ...]

    sharing = Sharing(makes_choices=False)

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Change {what}", what=msg("Tiers"))

    def _edit(self, design: Design) -> Design:
        freed = {vm.id for vm in design.vms if vm.tier not in self.names}
        return with_tier_order(with_vms_in_tier(design, freed, ""), self.names)


class RenameTier(BaseCommand, frozen=True):
    """Rename it in every variant, since they know the same tier by its name."""

    old: str
    new: str

    sharing = Sharing(makes_choices=False)

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Rename the tier {name}", name=self.old)

    def apply(self, project: Project) -> Project:
        for design in project.designs:
            if self.old in design.cluster.requirements.tier_by_name:
                project = in_design(project, design.id, self._renamed)
        return project

    def _renamed(self, design: Design) -> Design:
        stated, name = design.cluster.requirements, self.new.strip()
        if (taken := stated.tier_named(name)) and taken.name != self.old:
            raise refusal("name-taken", taken_text(taken))
        tiers = tuple(tier.evolve(name=name) if tier.name == self.old else tier for tier in stated.tiers)
        members = {vm.id for vm in design.vms if vm.tier == self.old}
        return with_vms_in_tier(with_setting(design, "requirements.tiers", tiers), members, name)


def taken_text(tier: Tier) -> Message:
    return msg("There is already a tier called {name}.", name=tier.name)
