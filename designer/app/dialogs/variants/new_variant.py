"""The New variant dialog: the VMs and Windows version of the shown variant on other nodes or another product."""

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QWidget

from designer.analysis.lookups import oldest_era
from designer.app.dialogs.variants.form import Form, PreviewDialog
from designer.app.dialogs.variants.node_counts import add_counts_field, parse_counts, variant_facts
from designer.app.document.document_controller import DocumentController
from designer.app.layouts import STRETCH, extend
from designer.app.services.context import AppContext
from designer.app.widgets.parts import secondary_button
from designer.base.errors import DesignerError
from designer.base.texts import msg, msg_in, msg_n
from designer.editing.commands.reshape import AddVariant
from designer.editing.undo.command import Command
from designer.editing.undo.macro import MacroCommand
from designer.model.design import Design
from designer.model.era import Era
from designer.model.products import products_of
from designer.planning.advice import two_site_products, witnesses_for
from designer.planning.blueprint import WitnessPlace
from designer.planning.reshape import shape_of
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
        form = Form(context)
        form.heading(msg("Sites and nodes"))
        self.counts = add_counts_field(context, form)
        self.counts.setText(f"{shape.primary + 1}+{shape.secondary and shape.secondary + 1}")
        places = witnesses_for(oldest_era(design) or Era.W2025, next(iter(products_of(design)), None))
        same = ("", msg("as in {label}", label=design.label))
        products = ((product.id, product.label) for product in two_site_products(oldest_era(design) or Era.W2025))
        self.product = form.choice(msg("Storage product"), (same, *products))
        self.witness = form.choice(msg("Witness"), (same, *((place.value, WITNESS_PLACE[place]) for place in places)))
        self.resizes = form.flag(msg("Size the nodes' memory for the VMs"))
        self.resizes.setChecked(True)
        form.note(msg("The Windows version and the VMs are kept; the VMs are rebalanced."), is_wide=True)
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
        return as_one_step(
            tuple(
                AddVariant(
                    self._design.id,
                    primary,
                    secondary,
                    witness,
                    resize_nodes=self.resizes.isChecked(),
                    storage=product.id if product else self.product.currentData(),
                    wording=self._context.wording,
                )
                for primary, secondary, product in parse_counts(self.counts.text())
            )
        )

    def _update(self) -> None:
        project = self._controller.project
        try:
            added = self._controller.revised(self._command()).project.designs[len(project.designs) :]
        except DesignerError as error:
            self.show_refusal(error)
        else:
            self.show_result(added[0], map(variant_facts, added))


def as_one_step(additions: tuple[Command, ...]) -> Command:
    """Combine commands that each add a variant."""
    if len(additions) == 1:
        return additions[0]
    return MacroCommand(additions, msg_n("Add {n} variant", "Add {n} variants", len(additions)))
