"""The New variant dialog: the VMs and Windows version of the shown variant on other nodes or another product."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QWidget

from designer.analysis.lookups import oldest_era
from designer.app.cluster_setup.by_architecture import ClusterSetup
from designer.app.cluster_setup.popup import SETUP_TITLE
from designer.app.dialogs.variants.node_counts import CountsField, variant_facts
from designer.app.dialogs.variants.product_options import ProductOptions
from designer.app.dialogs.variants.setup_field import add_setup_button
from designer.app.document.document_controller import DocumentController
from designer.app.layouts import STRETCH, extend
from designer.app.services.context import AppContext
from designer.app.widgets.form import Form, PreviewDialog
from designer.app.widgets.parts import secondary_button
from designer.base.errors import DesignerError
from designer.base.texts import Message, msg, msg_in, msg_n
from designer.editing.commands.reshape import AddVariant
from designer.editing.commands.storage_product import ChangeStorage
from designer.editing.undo.command import Command
from designer.editing.undo.macro import MacroCommand, PrecomputedCommand
from designer.model.design import Design
from designer.model.era import Era
from designer.model.products import on_pools, without_replication
from designer.planning.advice import witnesses_for
from designer.planning.blueprint import WitnessPlace
from designer.planning.extent import node_counts
from designer.planning.platforms import platform_of
from designer.planning.reshape import Shape, shape_of, witness_after, witness_place
from designer.planning.storage_choice import storage_choice_of
from designer.report.terms import WITNESS_PLACE


class NewVariantDialog(PreviewDialog):
    """Adds one or more variants as one undo step. Raises ``DesignerError`` for a design without two sites of nodes."""

    wizard_asked = Signal()

    def __init__(
        self, controller: DocumentController, context: AppContext, design: Design, parent: QWidget | None = None
    ) -> None:
        shape = shape_of(design)
        super().__init__(context, msg("New variant"), msg_in("action", "Create"), parent)
        self.setObjectName("newVariantDialog")
        self._controller = controller
        self._design = design
        self._present = ClusterSetup(oldest_era(design) or Era.W2025, platform_of(design).product, design.san)
        form = self._form = Form(context)
        form.heading(SETUP_TITLE)
        self.button = add_setup_button(form, context, extra=(on_pools(platform_of(design).product, ()),))
        self.button.show_setup(self._present)
        self.options = ProductOptions(context, form)
        if choice := storage_choice_of(design):
            self.options.show_schedule(choice.interval_s, choice.product_name)
        form.heading(msg("Sites and nodes"))
        self._counts = CountsField(context, form, self.button)
        self.counts = self._counts.line
        suggested = _suggested_counts(design, shape, controller.project.designs)
        self.counts.setText(suggested.removesuffix(self._present.offer.implied_counts))
        self.witness = form.choice(msg("Witness"))
        form.note(msg("The VMs and the sizes that you set are kept; the rest is generated."), is_wide=True)
        extend(self.left, form, STRETCH)
        self.wizard = secondary_button(context, msg("From scratch…"), self._ask_wizard, icon="wand")
        self.foot.insertWidget(0, self.wizard)
        form.changed.connect(self._update)
        self.resize(1080, 560)
        self.counts.setFocus()
        self.counts.selectAll()
        self._update()

    def accept(self) -> None:
        known = len(self._controller.project.designs)
        if self._controller.run(self._command()):
            self._controller.show_design(self._controller.project.designs[known].id)
            super().accept()

    def _ask_wizard(self) -> None:
        self.reject()
        self.wizard_asked.emit()

    def _command(self) -> Command:
        witness = WitnessPlace(self.witness.currentData()) if self.witness.currentData() else None
        chosen, words = self.button.setup.product, self._context.wording
        project, additions = self._controller.project, []
        for primary, secondary, named in self._counts.variants():
            product = named or (None if chosen == self._present.product else chosen)
            add = AddVariant(
                self._design.id,
                primary,
                secondary,
                witness,
                storage=product.id if product else "",
                wording=words,
            )
            project = add.apply(project)
            options = MacroCommand(tuple(self._option_steps(project.designs[-1])), add.label(project))
            project = options.apply(project)
            additions.append(MacroCommand((add, options), options.name))
        return PrecomputedCommand(as_one_step(tuple(additions)), self._controller.project, project)

    def _option_steps(self, variant: Design) -> Iterator[Command]:
        """Yield the edits that give a new variant the entered options and SAN."""
        setup, choice = self.button.setup, storage_choice_of(variant)
        if choice and setup.product and choice.product in (setup.product, without_replication(setup.product)):
            entered = self.options.applied_to(choice, *node_counts(variant))
            if entered != choice:
                yield ChangeStorage(variant.id, entered, self._context.wording)
        yield from replace(setup, product=platform_of(variant).product).san_steps(variant)

    def _usual_witness_text(self) -> Message:
        """A cluster with an odd number of static votes has no witness, which one with an even number needs."""
        design = self._design
        if design.is_stretched and witness_after(design, Shape(1, 1)) is not witness_place(design):
            return msg("where the votes need one")
        return msg("as in {label}", label=design.label)

    def _update(self) -> None:
        setup = self.button.setup
        self.options.follow(setup.product)
        self._counts.follow()
        places = ((place.value, WITNESS_PLACE[place]) for place in witnesses_for(setup.era, setup.product))
        self._form.fill(self.witness, (("", self._usual_witness_text()), *places))
        project = self._controller.project
        try:
            added = self._controller.revised(self._command()).project.designs[len(project.designs) :]
        except DesignerError as error:
            self.show_refusal(error)
        else:
            self.button.show_results(added)
            self.show_result(added[0], map(variant_facts, added))


def _suggested_counts(design: Design, shape: Shape, designs: Sequence[Design]) -> str:
    """A stretched 2+1 is weighed against 1+1 and 2+2. Otherwise, or if both exist, each site gets one more node."""
    if design.is_stretched and (shape.primary, shape.secondary) == (2, 1):
        existing = {node_counts(other) for other in designs if other.is_stretched}
        if missing := [f"{count}+{count}" for count in (1, 2) if (count, count) not in existing]:
            return ", ".join(missing)
    return f"{shape.primary + 1}+{shape.secondary and shape.secondary + 1}"


def as_one_step(additions: tuple[Command, ...]) -> Command:
    """Combine commands that each add a variant."""
    if len(additions) == 1:
        return additions[0]
    return MacroCommand(additions, msg_n("Add {n} variant", "Add {n} variants", len(additions)))
