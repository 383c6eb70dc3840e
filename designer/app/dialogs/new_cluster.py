"""The New cluster wizard: a form for one or more blueprints beside a live preview of the first design."""

from copy import replace

from PySide6.QtWidgets import QWidget

from designer.app.dialogs.variants.counts_page import as_one_step
from designer.app.dialogs.variants.layout_field import LayoutField
from designer.app.dialogs.variants.name_fields import NameFields
from designer.app.dialogs.variants.node_counts import CountsField, variant_facts
from designer.app.dialogs.variants.storage_fields import StorageFields
from designer.app.document.document_controller import DocumentController
from designer.app.layouts import STRETCH, column, container, extend, row
from designer.app.services.context import AppContext
from designer.app.widgets.choice_box import choose
from designer.app.widgets.dialog import assign_mnemonics
from designer.app.widgets.distance_box import NOT_SET, explain_distance
from designer.app.widgets.form import Form, PreviewDialog
from designer.app.widgets.parts import PADDING, link_button, secondary_button, section_head
from designer.app.widgets.version_box import add_version_box
from designer.base.errors import DesignerError
from designer.base.texts import msg, msg_in
from designer.base.units import MIB_PER_GIB, US_PER_MS, milliseconds_text, rate_text
from designer.drawing.graphics.ink import Role
from designer.editing.commands.variants import AddDesign
from designer.editing.requirements.table import DISTANCE, ERA
from designer.editing.undo.macro import PrecomputedCommand
from designer.infrastructure.storage.lookup import kind_for
from designer.infrastructure.topology.carriers import is_on_routes
from designer.model.design import Design
from designer.model.era import Era
from designer.model.labels.choice_labels import name_of_choice
from designer.model.policy import FailoverPolicy
from designer.model.project import Project, new_project
from designer.model.requirements import USUAL_GROWTH_PERCENT, FactOrigin
from designer.planning.advice import advised, check_fit, todays_blueprint, usual_witness_of, witnesses_for
from designer.planning.arithmetic.hardware import node_sizes, usual_hardware_era
from designer.planning.arithmetic.vm_mix import VM_MIXES
from designer.planning.blueprint import MAX_MIGRATION_MBIT, MAX_VMS, Blueprint, WitnessPlace, build
from designer.planning.labels import distinguished, joined_labels
from designer.planning.network.layouts import layout_for
from designer.planning.network.san import usual_san
from designer.planning.storage_choice import StorageChoice, Variant
from designer.report.terms import WITNESS_PLACE

_MAX_GIB = 24 * 1024.0
_MAX_KM = 20_000
_CLASSIC = Blueprint(primary=2, secondary=1)


class NewClusterDialog(PreviewDialog):
    """Asks five things, and the rest under More. The preview updates on every change.

    Memory and links left at 0 are sized automatically.
    With a ``controller`` it adds variants to that project, and does not ask for the facts that the project has.
    """

    def __init__(
        self, context: AppContext, parent: QWidget | None = None, controller: DocumentController | None = None
    ) -> None:
        super().__init__(context, msg("New cluster wizard"), msg_in("action", "Create"), parent)
        self.setObjectName("generateDialog")
        self._is_filling = False
        self._is_distance_typed = False
        self._controller = controller
        designs = (controller.design, *controller.project.designs) if controller and controller.design else ()
        self._known_vms = next((len(design.vms) for design in designs if design.vms), 0)
        self._known_distances = [km for design in designs for km in DISTANCE.read(design).values()]
        self._known_era = next((era for design in designs if (era := _stated_era(design))), None)
        self._build_form()
        self.names = NameFields(context)
        self.names.changed.connect(self._update)
        self.right.insertWidget(0, self.names)
        self._build_overrides()
        self._show_more()
        tip = msg("Fills in a 2+1 cluster with EMC arrays and a LUN for each VM")
        self.classic = secondary_button(
            context, msg("Fill in a 2008 R2 example"), self.show_classic, icon="history", tip=tip
        )
        self.foot.insertWidget(0, self.classic)
        self.resize(1200, 660)
        self._show_blueprint(todays_blueprint())
        self.counts.setFocus()
        self.counts.selectAll()  # typing replaces the text, as in a field reached by Tab

    def blueprints(self) -> tuple[Blueprint, ...]:
        """Return a blueprint for each entered variant; raises ``DesignerError`` for unreadable node counts."""
        return tuple(dict.fromkeys(self._overridden(self._advised(variant)) for variant in self._counts.variants()))

    def project(self) -> Project:
        """Return a new project with the entered variants and names; raises ``DesignerError`` like ``blueprints``."""
        designs = tuple(map(self.names.applied_to, self._built(self.blueprints())))
        customer = self.names.customer_name
        name = customer or joined_labels(designs)
        return new_project(name, self._context.wording, designs, customer)

    def addition(self) -> PrecomputedCommand:
        """Return the command that adds the variants, sized for the project's facts except where a size is entered."""
        assert self._controller is not None
        before, (first, *others) = self._controller.project, self.blueprints()
        adding = as_one_step((AddDesign(first, instead_of=self._controller.design_id), *map(AddDesign, others)))
        after = self._controller.revised(adding).project
        return PrecomputedCommand(adding, before, after)

    def show_classic(self) -> None:
        """Fill in the 2008 R2 cluster, with its own link speeds."""
        self._show_blueprint(_CLASSIC)
        self.more.setChecked(True)  # the values that it fills in must not stay hidden
        choose(self.witness, _CLASSIC.witness.value)
        self.link.setValue(_CLASSIC.link_mbit)
        self.migration.setValue(_CLASSIC.migration_mbit)
        self.rtt.setValue(_CLASSIC.rtt_us / US_PER_MS)

    # Fields

    def _build_form(self) -> None:
        first = Form(self._context)
        form = self._form = Form(self._context)
        self.era = add_version_box(first, self._context)
        self.storage = StorageFields(self._context, first, extra=(None,), options_form=form)
        self._counts = CountsField(self._context, first, self.storage.button)
        self.counts = self._counts.line
        self.distance = first.number(msg("Distance"), NOT_SET, _MAX_KM, "km")
        explain_distance(self._context, self.distance)
        self.distance.lineEdit().textEdited.connect(self._mark_distance_typed)
        self.vms = first.number(msg("Number of VMs"), 0, MAX_VMS)
        first.offer(first.note(msg("The VMs are those of the project."), is_wide=True), applies=bool(self._known_vms))
        first.offer(self.distance, applies=not self._known_distances)
        first.offer(self.era, applies=self._known_era is None)
        first.offer(self.vms, applies=not self._known_vms)

        self.more = link_button(self._context, msg("More"))
        self.more.toggled.connect(self._show_more)
        self.more.setCheckable(True)
        self.more.setAutoDefault(False)
        self.storage.volumes.setMinimum(0)
        self.storage.volumes.setSpecialValueText(self._context.text(msg("automatic")))
        policies = ((policy.value, name_of_choice(policy)) for policy in FailoverPolicy)
        self.policy = form.choice(msg("Failover between sites"), policies)
        self.unconfigured = form.flag(msg("Configure the Cluster Enabler later"))
        self.node_size = form.choice(msg("Server size"))
        self.witness = form.choice(msg("Witness"))
        self.network = LayoutField(self._context, form)
        self.mix = form.choice(
            msg("VM mix"), (*((mix.id, mix.label) for mix in VM_MIXES), ("", msg("All the same size")))
        )
        form.offer(self.mix, applies=not self._known_vms)
        self.vm_memory = form.decimal(msg("Memory per VM"), 0.5, _MAX_GIB, "GiB")
        self.spread = form.flag(msg("Run VMs at both sites"))
        for part in (first, form):
            part.changed.connect(self._update)
        extend(self.left, first, row(self.more, STRETCH), form, STRETCH)

    def _show_more(self) -> None:
        is_open = self.more.isChecked()
        self.more.setIcon(self._context.icon("chevron-down" if is_open else "chevron-right", Role.PRIMARY))
        self._form.setVisible(is_open)
        self._overrides.setVisible(is_open)
        self.names.setVisible(is_open and self._controller is None)
        assign_mnemonics(self)

    def _mark_distance_typed(self) -> None:
        self._is_distance_typed = True

    def _build_overrides(self) -> None:
        memory, links = (Form(self._context, label_width=0, field_width=width) for width in (112, 176))
        self.node_memory = memory.decimal(msg("Memory per server"), 0, _MAX_GIB, "GiB")
        self.node_memory.setSpecialValueText(self._context.text(msg("automatic")))
        self.secondary_memory = memory.decimal(msg("… at the secondary site"), 0, _MAX_GIB, "GiB")
        self.secondary_memory.setSpecialValueText(self._context.text(msg("automatic")))
        self.link = links.number(msg("Replication"), 0, 10_000_000, "Mbit/s")
        self.migration = links.number(msg("LAN"), 0, MAX_MIGRATION_MBIT, "Mbit/s")
        self.rtt = links.decimal(msg("Latency (RTT)"), 0, 1000, "ms", digits=2)
        self._links = links
        for form in (memory, links):
            form.changed.connect(self._update)
        head = section_head(self._context, msg("Memory and inter-site links"))
        self._overrides = container(column(head, row(memory, links, STRETCH, spacing=PADDING)))
        extend(self.right, self._overrides)

    def _show_blueprint(self, blueprint: Blueprint) -> None:
        self._is_filling = True
        era = self._known_era or blueprint.era
        choose(self.era, era.value)
        self.storage.show_choice(era, blueprint.storage, blueprint.san)
        self._offer_what_applies()
        self.counts.setText(blueprint.label)
        self.network.show_layout(blueprint.network)
        choose(self.witness, "")
        choose(self.node_size, "")
        choose(self.mix, "" if blueprint.mix is None else blueprint.mix.id)
        choose(self.policy, blueprint.policy.value)
        distance_km = next(iter(self._known_distances), blueprint.distance_km or None)
        self.distance.setValue(NOT_SET if distance_km is None else distance_km)
        self.vms.setValue(self._known_vms or blueprint.vms)
        self.vm_memory.setValue(blueprint.vm_memory_mib / MIB_PER_GIB)
        self.spread.setChecked(blueprint.spread)
        self.unconfigured.setChecked(blueprint.unconfigured)
        for field in (self.node_memory, self.secondary_memory, self.link, self.migration, self.rtt):
            field.setValue(0)
        self.storage.volumes.setValue(0)
        self._is_filling = False
        self._update()

    def _offer_what_applies(self) -> None:
        form, era = self._form, Era(self.era.currentData())
        self.storage.follow(era)
        product = self.storage.chosen
        self._counts.follow()
        self.network.follow(layout_for(product, era), self.storage.button.setup.san)
        places = ((place.value, WITNESS_PLACE[place]) for place in witnesses_for(era, product))
        form.fill(self.witness, (("", msg("automatic")), *places))
        sizes = ((repr(size), size.label) for size in node_sizes(usual_hardware_era(era)))
        form.fill(self.node_size, (("", msg("Sized for the VMs")), *sizes))
        form.offer(self.vm_memory, applies=not (self._known_vms or self.mix.currentData()))
        form.offer(self.spread, applies=product is None or kind_for(product).is_protected)
        for field in (self.policy, self.unconfigured):
            form.offer(field, applies=product is None or kind_for(product).needs_enabler)

    # Result

    def _built(self, blueprints: tuple[Blueprint, ...]) -> tuple[Design, ...]:
        for blueprint in blueprints:
            if not blueprint.is_stretched:
                check_fit(blueprint)
        if self._controller is not None:
            known = {design.id for design in self._controller.project.designs}
            return tuple(design for design in self.addition().after.designs if design.id not in known)
        return distinguished([build(blueprint) for blueprint in blueprints], self._context.wording)

    def _advised(self, variant: Variant) -> Blueprint:
        primary, secondary, product = variant
        storage = self.storage.choice(primary, secondary)
        if product is not None:
            storage = StorageChoice(product, self.storage.volume_count)
        setup = self.storage.button.setup
        san = setup.san if product is None else setup.chosen_san or usual_san(product)
        era, size_at = Era(self.era.currentData()), self.node_size.currentIndex()
        blueprint = advised(
            Blueprint(
                primary=primary,
                secondary=secondary,
                vms=self.vms.value(),
                vm_memory_mib=_mib(self.vm_memory.value()),
                node_memory_mib=_mib(self.node_memory.value()) or None,
                secondary_memory_mib=_mib(self.secondary_memory.value()) or None,
                era=era,
                policy=FailoverPolicy.AUTO if self.policy.isHidden() else FailoverPolicy(self.policy.currentData()),
                wording=self._context.wording,
                storage=storage,
                automatic_csvs=storage is not None and not self.storage.volumes.value(),
                automatic_array_csvs=storage is not None,
                automatic_votes=True,
                growth_percent=None if storage is None else USUAL_GROWTH_PERCENT,
                network=self.network.chosen,
                san=san,
                has_chosen_fibre_channel=setup.has_chosen_fibre_channel,
                spread=self.spread.isChecked(),
                distance_km=max(self.distance.value(), 0),
                one_location=self.distance.value() == 0,
                distance_is_typed=self._is_distance_typed,
                node_size=node_sizes(usual_hardware_era(era))[size_at - 1] if size_at else None,
                mix=next((mix for mix in VM_MIXES if mix.id == self.mix.currentData()), None),
            )
        )
        chosen = self.witness.currentData()
        return replace(blueprint, witness=WitnessPlace(chosen) if chosen else usual_witness_of(blueprint))

    def _overridden(self, blueprint: Blueprint) -> Blueprint:
        return replace(
            blueprint,
            link_mbit=self.link.value() or blueprint.link_mbit,
            migration_mbit=self.migration.value() or blueprint.migration_mbit,
            migration_is_typed=bool(self.migration.value()),
            rtt_us=round(self.rtt.value() * US_PER_MS) or blueprint.rtt_us,
            unconfigured=self.unconfigured.isChecked() and not self.unconfigured.isHidden(),
        )

    def _update(self) -> None:
        if self._is_filling:
            return
        self._offer_what_applies()
        try:
            blueprints = self.blueprints()
            designs = self._built(blueprints)
        except DesignerError as error:
            self.show_refusal(error)
            return
        self.storage.show_results(designs)
        first = designs[0]
        circuits = (
            first.network_links
            if first.replica
            else [link for link in first.replication_links if not is_on_routes(first, link)]
        )
        self._links.offer(self.link, applies=bool(circuits))
        if self.link.value() and not circuits:  # a hidden value would still limit the traffic
            self.link.setValue(0)
            return
        advice = self._advised(self._counts.variants()[0])
        routes = () if first.replica else first.network_links
        for field, value in (
            (self.link, rate_text(sum(link.rate_mbit for link in circuits))),
            (self.migration, rate_text(routes[0].rate_mbit if routes else advice.migration_mbit)),
            (self.rtt, milliseconds_text(advice.rtt_us)),
        ):
            text = self._context.text(msg("automatic: {value}", value=value))
            if not field.value() and text != field.specialValueText():  # setting it rewrites what is being typed
                field.setSpecialValueText(text)
        self.show_result(self.names.applied_to(designs[0]), map(variant_facts, designs))


def _stated_era(design: Design) -> Era | None:
    is_stated = ERA.origin(design) is FactOrigin.STATED and not design.is_today
    return ERA.read(design).get("") if is_stated else None


def _mib(gib: float) -> int:
    return round(gib * MIB_PER_GIB)
