"""The import wizard's third step for a new cluster: its platform, and the variants that survive the loss of a site."""

from collections.abc import Sequence
from copy import replace

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QListWidget, QSizePolicy, QWidget

from designer.app.cluster_setup.popup import SETUP_TITLE
from designer.app.dialogs.import_wizard.selection_page import size_text
from designer.app.dialogs.variants.layout_field import LayoutField
from designer.app.dialogs.variants.node_counts import CountsField
from designer.app.dialogs.variants.product_options import ProductOptions
from designer.app.dialogs.variants.setup_field import add_setup_button
from designer.app.layouts import LEFT, TOP, aligned, column, container, grows, row, scroll_area
from designer.app.services.context import AppContext
from designer.app.widgets.check_list import CheckList
from designer.app.widgets.choice_box import choose
from designer.app.widgets.fact_table import FactCell, FactRow
from designer.app.widgets.form import Form
from designer.app.widgets.parts import PADDING, compact_label, section_head
from designer.app.widgets.version_box import add_version_box
from designer.base.errors import DesignerError
from designer.base.texts import Decimal, Message, msg, msg_n, sentences
from designer.base.units import MIB_PER_GIB, percent_text
from designer.comparison.by_architecture import one_product_each
from designer.drawing.graphics.ink import Role
from designer.editing.requirements.table import ERA, GROWTH, HEADROOM, VCPU_RATIO
from designer.importing.draft import Draft, ImportOptions
from designer.importing.inventory import Inventory
from designer.importing.target.proposal import preview
from designer.importing.target_options import (
    Sized,
    Target,
)
from designer.model.design import Design
from designer.model.era import Era
from designer.model.measured_use import measured_use_text
from designer.model.requirements import USUAL_DISTANCE_KM
from designer.model.storage.catalogue import OFFERED
from designer.model.storage.product import StorageProduct
from designer.planning.advice import witnesses_for
from designer.planning.arithmetic.hardware import node_sizes, usual_hardware_era
from designer.planning.blueprint import WitnessPlace
from designer.planning.labels import label_of, product_label_of
from designer.planning.network.layouts import layout_for
from designer.planning.sizing.distance import is_one_location
from designer.planning.storage_choice import Variant, runs_on
from designer.planning.storage_plans import plan_for
from designer.report.terms import WITNESS_PLACE

_COLUMNS = (
    (msg("Variant"), 150),
    (msg("Server size"), 160),
    (msg("Memory"), 70),
    (msg("vCPUs per core"), 70),
    (msg("Limited by"), 0),
)
_MAX_GIB, _MAX_VOLUMES = 24 * 1024, 64


class TargetPage(QWidget):
    """Proposes variants on every change; the wizard builds the ticked ones and shows their draft here."""

    changed = Signal()

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self._listed: tuple[Variant, ...] = ()
        self._sizes: dict[Variant, Sized] = {}
        """Those of the variants that have been built for ``_sized_for``, so that an unticked row keeps its figures."""
        self._sized_for: tuple[Inventory, ImportOptions] | None = None
        self._unticked: set[str] = set()
        self._required = _required_by(None)
        """Holds what is stated on Requirements. The form can override the Windows version and the one location."""
        self._build_form()
        self._usual_setup = self.button.setup
        self._has_own_setup = False
        self.button.changed.connect(self._note_own_setup)
        others = Form(context, label_width=130, field_width=250)
        others.heading(msg("Other variants"))
        self.each_architecture = others.flag(msg("Propose variants for each kind of storage"))
        self._counts = CountsField(context, others, self.button)
        self.counts = self._counts.line
        self._offer_what_applies()
        for form in (self._form, others):
            form.changed.connect(self._on_form_changed)
        self.variants = CheckList(context, msg("Variants"), _COLUMNS, {2, 3})
        self.variants.setFixedHeight(160)
        self.variants.ticked.connect(self._tick)
        self.disks = compact_label(context, Role.DIM)
        self.assumed = QListWidget()
        self.assumed.setAccessibleName(context.text(msg("Assumptions")))
        self.assumed.setWordWrap(True)
        self.assumed.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.assumed.setVerticalScrollMode(QListWidget.ScrollMode.ScrollPerPixel)
        self.assumed.setResizeMode(QListWidget.ResizeMode.Adjust)
        self.assumed.setSelectionMode(QListWidget.SelectionMode.NoSelection)
        self.assumed.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Ignored)
        self.assumed.setMinimumHeight(72)
        load = section_head(context, msg("Load after a failure, with growth"))
        assumptions = section_head(context, msg("Assumptions"))
        right = column(
            load, self.variants, self.disks, aligned(others, LEFT), assumptions, grows(self.assumed), spacing=8
        )
        page = container(row(aligned(self._form, TOP), grows(right), spacing=2 * PADDING), "page")
        self.setLayout(column(scroll_area(page)))

    def _build_form(self) -> None:
        form = Form(self._context, label_width=130, field_width=230)
        text = self._context.text
        self._form = form
        form.heading(SETUP_TITLE)
        self.era = add_version_box(form, self._context)
        self.button, self.options = add_setup_button(form, self._context), ProductOptions(self._context, form)
        self.volumes = form.number(msg("Number of CSVs"), 0, _MAX_VOLUMES)
        self.one_location = form.flag(msg("Both sites in one location (campus)"))
        self.witness = form.choice(msg("Witness"))
        self.network = LayoutField(self._context, form)
        form.heading(msg("Servers"))
        self.node_size = form.choice(msg("Server size"))
        self.node_memory = form.number(msg("Memory per server"), 0, _MAX_GIB, "GiB")
        for field in (self.volumes, self.node_memory):
            field.setSpecialValueText(text(msg("automatic")))
        choose(self.era, OFFERED[0].usual_era.value)

    def start_from(self, design: Design | None) -> None:
        """Take the client's facts from the design, or else the usual ones. A field that the user has changed stays."""
        before, required = self._required, _required_by(design)
        self._required = required
        if self.one_location.isChecked() == before.one_location:
            self.one_location.setChecked(required.one_location)
        if self.era.currentData() == before.era:
            if not self._has_own_setup:  # an older Windows may have displaced the usual product
                self.button.show_setup(self._usual_setup)
            choose(self.era, str(required.era))
            self._offer_what_applies()

    def _note_own_setup(self) -> None:
        self._has_own_setup = True

    def propose(self, estate: Inventory, options: ImportOptions) -> Target:
        """List the smallest and the typed variants; return the target of those ticked. Raises ``DesignerError``."""
        target = self._target()
        options = replace(options, target=target)
        if self._sized_for != (estate, options):
            self._sized_for = estate, options
            self._sizes = {}
        self._listed = ()
        try:
            if self.each_architecture.isChecked():
                return _for_each_architecture(target, Era(self.era.currentData()))
            typed = self._counts.variants() if self.counts.text().strip() else ()
            target = _with_usual_options(target, [variant.product for variant in typed if variant.product])
            self._listed = _listed_variants(estate, options, target, typed)
        finally:
            self._show_rows()
        ticked = tuple(variant for variant in self._listed if _key(variant, target) not in self._unticked)
        if not ticked:
            raise DesignerError("node-counts", msg("Tick at least one variant."))
        return replace(target, nodes=ticked)

    def show_draft(self, draft: Draft | None) -> None:
        """Show the sizes, the storage and the assumptions of the built variants; None clears the last two."""
        self.assumed.clear()
        self.disks.clear()
        if draft is not None:
            self.button.show_results(draft.designs)
            self._form.offer(self.volumes, applies=self.button.has_csvs)
            self.assumed.addItems(
                [self._context.text(assumption) for assumption in draft.assumptions[len(draft.warnings) :]]
            )
            remarks = sentences(_storage_text(draft), measured_use_text(draft.design))
            later = msg("You can set growth and recovery targets later, on the Requirements page.")
            self.disks.setText(self._context.text(sentences(remarks, later)))
            if self.each_architecture.isChecked():
                self.variants.show_rows([self._row(sized.variant, sized) for sized in draft.sizes], set())
            else:
                self._sizes.update((sized.variant, sized) for sized in draft.sizes)
                self._show_rows()

    def _show_rows(self) -> None:
        rows = [self._row(variant, self._sizes.get(variant)) for variant in self._listed]
        self.variants.show_rows(rows, self._unticked)

    def _target(self) -> Target:
        era, size_at = Era(self.era.currentData()), self.node_size.currentIndex()
        return replace(
            self._required,
            era=era,
            witness=WitnessPlace(key) if (key := self.witness.currentData()) else None,
            node_size=node_sizes(usual_hardware_era(era))[size_at - 1] if size_at else None,
            node_memory_mib=self.node_memory.value() * MIB_PER_GIB or None,
            network=self.network.chosen,
            automatic_network=self.network.is_suitable,
            volumes=None if self.volumes.isHidden() else self.volumes.value() or None,
            storage=self.button.setup.product,
            san=self.button.setup.chosen_san,
            has_chosen_fibre_channel=self.button.setup.has_chosen_fibre_channel,
            copies=self.options.chosen_copies,
            interval_s=self.options.interval_s(),
            product_name=self.options.product_name,
            distance_km=0 if self.one_location.isChecked() else USUAL_DISTANCE_KM,
            one_location=self.one_location.isChecked(),
        )

    def _offer_what_applies(self) -> None:
        form, era = self._form, Era(self.era.currentData())
        self.button.follow(era)
        setup = self.button.setup
        product = setup.product
        self.options.follow(product)
        self._counts.follow()
        self.network.follow(layout_for(product, era), setup.san)
        places = ((place.value, WITNESS_PLACE[place]) for place in witnesses_for(era, product))
        form.fill(self.witness, (("", msg("automatic")), *places))
        sizes = ((repr(size), size.label) for size in node_sizes(usual_hardware_era(era)))
        form.fill(self.node_size, (("", msg("Sized for the VMs")), *sizes))
        form.offer(self.volumes, applies=self.button.has_csvs)

    def _on_form_changed(self) -> None:
        for by_hand in (self.counts, self.variants):
            by_hand.setDisabled(self.each_architecture.isChecked())
        self._offer_what_applies()
        self.changed.emit()

    def _tick(self, key: str, is_taken: bool) -> None:
        (self._unticked.discard if is_taken else self._unticked.add)(key)
        self.changed.emit()

    def _row(self, variant: Variant, sized: Sized | None) -> FactRow:
        """A variant that has not been built has only its label."""
        target, product = self._target(), variant.product
        label = label_of(*variant, self._context.wording)
        if product and (product != target.storage or self.each_architecture.isChecked()):
            label = product_label_of(variant.primary, variant.secondary, product, self._context.wording)
        if sized is None:
            blanks = [FactCell("") for _ in _COLUMNS[1:]]
            return FactRow((FactCell(label), *blanks), _key(variant, target))

        # Each load is a share of what its target allows, and the highest one limits the variant.
        memory_load = sized.memory_percent / (100 - target.headroom_percent)
        vcpu_load = sized.vcpus_per_core / target.vcpus_per_core
        measured_load = sized.busy_percent / 100
        is_memory = memory_load >= max(vcpu_load, measured_load)
        cpu_limit = msg("Measured CPU use") if measured_load > vcpu_load else msg("vCPUs")
        limit = msg("Memory") if is_memory else cpu_limit
        if not sized.fits:
            limit = msg("Too little memory") if is_memory else msg("Too few cores")
        elif sized.meets_targets is None:
            limit = msg("Assumed VM sizes")
        ratio = msg("{ratio}\u00a0:\u00a01", ratio=Decimal(sized.vcpus_per_core, 1))
        texts = (
            label,
            *map(self._context.text, (sized.size_text, percent_text(sized.memory_percent), ratio, limit)),
        )
        role = {True: Role.TEXT, False: Role.FAILED, None: Role.PENDING}[sized.meets_targets]
        return FactRow(tuple(FactCell(text, role, hint=text) for text in texts), _key(variant, target))


def _required_by(design: Design | None) -> Target:
    required = Target(era=OFFERED[0].usual_era)
    if design is None:
        return required
    required = replace(required, one_location=is_one_location(design))
    for name, fact in (("growth_percent", GROWTH), ("vcpus_per_core", VCPU_RATIO), ("headroom_percent", HEADROOM)):
        if (value := fact.read(design)[""]) is not None:
            required = replace(required, **{name: value})
    for era in ERA.read(design).values():
        required = replace(required, era=era)
    return required


def _for_each_architecture(target: Target, era: Era) -> Target:
    products = tuple(product for product in one_product_each((target.storage,), era) if runs_on(product, era))
    return replace(_with_usual_options(target, products), products=products, tries_storage=True)


def _with_usual_options(target: Target, products: Sequence[StorageProduct]) -> Target:
    """The form's options belong to its own product, so these others get their usual ones."""
    plain = replace(target, copies=None, interval_s=None, product_name="")
    return replace(target, others=tuple(replace(plain, storage=product) for product in products))


def _listed_variants(
    estate: Inventory, options: ImportOptions, target: Target, typed: Sequence[Variant]
) -> tuple[Variant, ...]:
    """Return the smallest variants and then the typed ones. Raises ``DesignerError``."""
    try:
        smallest = _with_two_plus_one(preview(estate, replace(options, target=target)))
    except DesignerError:
        if not typed:
            raise
        smallest = ()
    return preview(estate, replace(options, target=replace(target, nodes=(*smallest, *typed))))


def _with_two_plus_one(smallest: tuple[Variant, ...]) -> tuple[Variant, ...]:
    """Where one node can run all VMs, the choice is between 1+1, 2+1 and 2+2."""
    primary, secondary, product = smallest[0]
    if (primary, secondary) == (1, 1) and plan_for(product).allows(2, 1):
        return smallest[0], Variant(2, 1, product), Variant(2, 2, product)
    return smallest


def _key(variant: Variant, target: Target) -> str:
    """A variant on the form's product is known by its node counts, so that it stays unticked on another product."""
    counts = f"{variant.primary}+{variant.secondary}"
    if variant.product is None or variant.product == target.storage:
        return counts
    return f"{counts} {variant.product.id}"


def _storage_text(draft: Draft) -> Message:
    luns = draft.design.luns
    return msg_n(
        "The storage is sized to fit the VMs' disks: {n} volume of {capacity}.",
        "The storage is sized to fit the VMs' disks: {n} volumes, {capacity} in total.",
        len(luns),
        capacity=size_text(sum(lun.r1.size_gib for lun in luns) * MIB_PER_GIB),
    )
