"""The page of Add variants that puts the shown variant's VMs on other node counts or another product."""

from collections.abc import Iterator, Sequence
from copy import replace

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QWidget

from designer.app.cluster_setup.by_architecture import ClusterSetup
from designer.app.cluster_setup.popup import SETUP_TITLE
from designer.app.dialogs.variants.node_counts import CountsField, variant_facts
from designer.app.dialogs.variants.product_options import ProductOptions
from designer.app.dialogs.variants.setup_field import add_setup_button
from designer.app.dialogs.variants.variant_card import CardList, VariantCard
from designer.app.document.document_controller import DocumentController
from designer.app.layouts import STRETCH, column, grows, row
from designer.app.services.context import AppContext
from designer.app.widgets.form import Form
from designer.app.widgets.parts import PADDING, compact_label, show_or_hide
from designer.base.errors import DesignerError
from designer.base.texts import Message, msg, msg_n
from designer.drawing.graphics.ink import Role
from designer.editing.commands.reshape import AddVariant
from designer.editing.commands.storage_product import ChangeStorage
from designer.editing.undo.command import Command
from designer.editing.undo.macro import MacroCommand, PrecomputedCommand
from designer.model.design import Design, oldest_era
from designer.model.era import Era
from designer.model.products import on_pools, without_replication
from designer.planning.advice import witnesses_for
from designer.planning.blueprint import WitnessPlace
from designer.planning.extent import node_counts
from designer.planning.platforms import platform_of
from designer.planning.reshape import Shape, shape_of, witness_after, witness_place
from designer.planning.storage_choice import storage_choice_of
from designer.report.terms import WITNESS_PLACE


class CountsPage(QWidget):
    """A form beside the variants that it gives. Raises ``DesignerError`` for a design without nodes to start from."""

    changed = Signal()

    def __init__(self, controller: DocumentController, context: AppContext, design: Design) -> None:
        shape = shape_of(design)
        super().__init__()
        self._context = context
        self.count: int | None = None
        """The number of entered variants; None if they cannot be made."""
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
        form.heading(msg("Sites and servers"))
        self._counts = CountsField(context, form, self.button)
        self.line = self._counts.line
        suggested = _suggested_counts(design, shape, controller.project.designs)
        self.line.setText(suggested.removesuffix(self._present.offer.implied_counts))
        self.witness = form.choice(msg("Witness"))
        form.note(
            msg(
                "The new variants keep the names, sizes and VM placements that you set. Everything else is filled in "
                "for you."
            ),
            is_wide=True,
        )
        self.list = CardList[VariantCard]()
        self.refusal = compact_label(context, Role.FAILED)
        results = column(self.refusal, grows(self.list.area))
        self.setLayout(row(column(form, STRETCH), grows(results), spacing=2 * PADDING))
        form.changed.connect(self._update)
        self._update()

    def command(self) -> Command:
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
        """Say where the variants get their witness if none is chosen. That can depend on their number of nodes."""
        design = self._design
        if design.is_stretched:
            places = {witness_after(design, shape) for shape in (Shape(1, 1), Shape(2, 1))}
            if places == {WitnessPlace.PRIMARY, WitnessPlace.NONE}:
                return msg("at the primary site, if needed")
            if places != {witness_place(design)}:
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
            added = self._controller.revised(self.command()).project.designs[len(project.designs) :]
        except DesignerError as error:
            added = ()
            show_or_hide(self.refusal, self._context.text(error.message))
        else:
            self.refusal.hide()
            self.button.show_results(added)
        self.list.show_cards([VariantCard(self._context, variant, variant_facts(variant)[1:]) for variant in added])
        self.count = len(added) or None
        self.changed.emit()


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
