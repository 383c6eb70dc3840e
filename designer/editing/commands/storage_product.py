"""The command that changes a design's storage product or its options."""

from designer.base.errors import DesignerError
from designer.base.texts import Message, msg
from designer.editing.support.variant_labels import with_following_label
from designer.editing.undo.command import BaseCommand, refusal
from designer.model.defaults.names import ENGLISH_NAMES, DefaultNames
from designer.model.project import Project
from designer.planning.extent import oldest_era
from designer.planning.platforms import platform_of
from designer.planning.storage_choice import StorageChoice, misfit
from designer.planning.structure.by_architecture import with_following_targets
from designer.planning.variants import with_product


class ChangeStorage(BaseCommand, frozen=True):
    """Put a design on this storage. Saved scenarios that name removed elements go with them."""

    design_id: str
    choice: StorageChoice
    wording: DefaultNames = ENGLISH_NAMES

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Change the storage to {product}", product=self.choice.product.title)

    def apply(self, project: Project) -> Project:
        """Refuse a product or an option that does not fit the design, and a design without two sites."""
        design = project.design(self.design_id)
        reason = misfit(self.choice, oldest_era(design))
        if reason is not None:
            raise refusal("storage-misfit", reason, design.id)
        try:
            changed = with_product(design, self.choice, self.wording)
        except DesignerError as error:
            raise refusal(error.code, error.message, *error.subjects) from error
        if design.platform is not None:
            changed = changed.evolve(platform=design.platform.evolve(storage=self.choice.product.id))
        if len(project.designs) == 1:  # variants are compared by the same targets
            changed = with_following_targets(changed, platform_of(design).product, self.choice.product)
        changed = with_following_label(project, design, changed, self.wording)
        return project if changed == design else project.with_design(changed)
