"""Commands that add a variant derived from a design, with different node counts, witness or votes."""

from copy import replace

from designer.base.errors import DesignerError
from designer.base.texts import Message, msg
from designer.editing.support.lookups import shortened
from designer.editing.support.naming import free_id
from designer.editing.support.variant_labels import free_label
from designer.editing.undo.command import BaseCommand, refusal
from designer.model.defaults.names import ENGLISH_NAMES, DefaultNames
from designer.model.design import Design
from designer.model.project import Project
from designer.planning.blueprint import WitnessPlace, design_id_of
from designer.planning.labels import label_beside
from designer.planning.reshape import Shape, has_third_site, witness_after
from designer.planning.variants import comparable_variant


class AddDerivedDesign(BaseCommand, frozen=True):
    """Append a derived design, e.g. for another Windows version, as a variant with a unique id and label."""

    design: Design
    label_text: str

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Add design {label}", label=shortened(self.label_text))

    def apply(self, project: Project) -> Project:
        new_id = free_id(self.design.id, {design.id for design in project.designs})
        named = self.design.evolve(id=new_id, label=free_label(project, self.label_text))
        return project.evolve(designs=(*project.designs, named))


class AddVariant(BaseCommand, frozen=True):
    """Append a variant with the design's Windows version, storage and VMs on other node counts, rebalanced.

    ``witness`` None leaves the witness to :func:`witness_after`, which adds no third site. ``storage`` is the id
    of another product; no ``secondary`` nodes make a single site.
    """

    design_id: str
    primary: int
    secondary: int
    witness: WitnessPlace | None = None
    label_text: str = ""
    storage: str = ""
    wording: DefaultNames = ENGLISH_NAMES

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Add design {label}", label=shortened(self.label_text) or f"{self.primary}+{self.secondary}")

    def apply(self, project: Project) -> Project:
        """Refuse a design that cannot be reshaped and invalid node counts."""
        design = project.design(self.design_id)
        shape = Shape(self.primary, self.secondary, storage=self.storage)
        # A design that is not stretched needs no third site, so only the other variants show whether one exists.
        assumes_third_site = not design.is_stretched and any(map(has_third_site, project.designs))
        try:
            witness = self.witness or witness_after(design, shape, assumes_third_site=assumes_third_site)
            shape = replace(shape, witness=witness)
            variant = comparable_variant(design, shape, words=self.wording, assumes_third_site=assumes_third_site)
        except DesignerError as error:
            raise refusal(error.code, error.message, *error.subjects) from error
        label = label_beside(variant, project.designs, self.wording)
        return AddDerivedDesign(variant, self.label_text.strip() or label).apply(project)

    def new_id(self, project: Project) -> str:
        return free_id(design_id_of(self.primary, self.secondary), {design.id for design in project.designs})
