"""The dialog in which the architect states what the client owns, for all variants at once."""

from collections.abc import Iterator, Sequence

from PySide6.QtWidgets import QLayout, QSpinBox, QWidget

from designer.app.document.document_controller import DocumentController
from designer.app.layouts import STRETCH, column, extend, row
from designer.app.modes.requirements.fact_editor import FIRST_VARIANT
from designer.app.services.announcements import announce
from designer.app.services.context import AppContext
from designer.app.widgets.choice_box import choose
from designer.app.widgets.dialog import ButtonBox, Dialog
from designer.app.widgets.form import Form
from designer.app.widgets.parts import PADDING, hint_label, styled_label
from designer.base.errors import DesignerError
from designer.base.field_types import field_type
from designer.base.texts import Message, as_message, msg
from designer.base.units import MIB_PER_GIB
from designer.editing.requirements.commands import SetOwnedEquipment
from designer.editing.requirements.equipment_texts import site_name
from designer.editing.requirements.table import OWNED
from designer.editing.undo.macro import MacroCommand
from designer.model.array import Array, ArrayFamily
from designer.model.design import Design
from designer.model.equipment import Equipment, EquipmentKind
from designer.model.labels.choice_labels import name_of_choice
from designer.model.labels.field_labels import field_label
from designer.model.reference.cpu_generations import vendor_of
from designer.model.site import SiteRole
from designer.planning.owned_equipment import LotKey, owned_equipment, places_for, specification_of

_MOST_COUNT = 64
_MOST_GIB = 1 << 30
"""The model allows more than a spin box can hold."""
_LABEL_WIDTH, _FIELD_WIDTH = 150, 150


class OwnedDialog(Dialog):
    """Shows the equipment of the first design. What the dialog has no field for stays as it is."""

    def __init__(
        self, controller: DocumentController, context: AppContext, designs: Sequence[Design], parent: QWidget
    ) -> None:
        super().__init__(parent, "ownedDialog", context.text(OWNED.title))
        self._controller, self._context, self._design = controller, context, designs[0]
        self.lots: dict[LotKey, _LotFields] = {}
        owned = owned_equipment(self._design)
        has_second_site = any(not design.is_single_site for design in designs) or not self._design.nodes
        has_second_site |= any(lot for key, lot in owned.items() if key.site is not SiteRole.PRIMARY)

        forms = row(spacing=3 * PADDING)
        for role in (SiteRole.PRIMARY, SiteRole.SECONDARY, None) if has_second_site else (SiteRole.PRIMARY,):
            form = Form(context, label_width=_LABEL_WIDTH, field_width=_FIELD_WIDTH)
            form.heading(as_message(site_name(role, designs)) if role else msg("Links between the sites"))
            for key in (key for key in owned if key.site is role):
                self.lots[key] = _FIELDS[key.kind](form, key, designs)
            extend(forms, column(form, STRETCH))

        hint = hint_label(
            context, msg("Every variant uses this equipment where it can. It is neither sized nor priced.")
        )
        self.error = styled_label(role="error", wrap=True)
        self.error.hide()
        self.buttons = ButtonBox(self, context, msg("OK"), self._submit)
        layout = column(forms, hint, self.error, self.buttons, margins=16, spacing=10)
        layout.setSizeConstraint(QLayout.SizeConstraint.SetFixedSize)  # the dialog grows with the fields that appear
        self.setLayout(layout)

    def _submit(self) -> None:
        project = self._controller.project
        items = tuple(item for fields in self.lots.values() for item in fields.items())
        command = SetOwnedEquipment(self._design.id, items)
        steps = (command,) if project.designs else (FIRST_VARIANT, command)
        try:
            self._controller.attempt(MacroCommand(steps, command.label(project)))
        except DesignerError as error:
            self.error.setText(self._context.text(error.message))
            self.error.show()
            announce(self, self.error.text())
        else:
            self.accept()


class _LotFields:
    """The number of things of one kind at one site, and the fields that they have in common.

    The fields show the first thing, or else what a variant would buy. Only a field that is changed is applied to all,
    so servers that differ stay different.
    """

    def __init__(self, form: Form, key: LotKey, designs: Sequence[Design]) -> None:
        self._form, self._designs = form, designs
        self._owned = owned_equipment(designs[0])[key].items
        planned = (specification_of(element, key) for design in designs for element in places_for(design, key))
        self._first = self._owned[0] if self._owned else next(planned, Equipment(kind=key.kind, site=key.site))
        self.count = form.number(_TITLES[key.kind], 0, max(_MOST_COUNT, len(self._owned)))
        self.count.setValue(len(self._owned))
        self._numbers: dict[str, QSpinBox] = {}
        self._details = self._add_details()
        self._shown = self._values()
        self._offer_details(len(self._owned))
        self.count.valueChanged.connect(self._offer_details)

    def items(self) -> Iterator[Equipment]:
        changes = {name: value for name, value in self._values().items() if value != self._shown[name]}
        for position in range(self.count.value()):
            item = self._owned[position] if position < len(self._owned) else self._first
            # A preset names a certain product, which this no longer is.
            yield item.evolve(**changes, preset="") if changes else item

    def _offer_details(self, count: int) -> None:
        for field in self._details:
            self._form.offer(field, applies=count > 0)

    def _add_details(self) -> list[QWidget]:
        """Add the fields of the specification, and return those that are shown once there is such a thing."""
        return []

    def _add_number(self, name: str, label: Message, unit: str = "") -> QSpinBox:
        """Add the number that the model's field ``name`` holds, within its limits."""
        field = field_type(Equipment, name)
        box = self._numbers[name] = self._form.number(label, field.least, field.most, unit)
        box.setValue(getattr(self._first, name))
        return box

    def _values(self) -> dict[str, object]:
        return {name: box.value() for name, box in self._numbers.items()}


class _ServerFields(_LotFields):
    def _add_details(self) -> list[QWidget]:
        form, server = self._form, self._first
        if not self._owned:  # the client's CPUs are not those that a variant would buy
            self._first = server.evolve(cpu_family="", cpu_year=None, preset="")
        self.cpu = form.line(field_label("cpu_family"), msg("not known"))
        self.cpu.setMaxLength(field_type(Equipment, "cpu_family").max_length)
        self.cpu.setText(self._first.cpu_family)
        self.sockets = self._add_number("sockets", msg("Sockets"))
        self.cores = self._add_number("cores_per_socket", msg("Cores per socket"))
        self.memory = form.number(msg("Memory"), 1, _MOST_GIB, "GiB")
        self.memory.setValue(server.memory_mib // MIB_PER_GIB)
        self.drives = self._add_number("drives", msg("Drives"))
        self.drive_size = self._add_number("drive_gib", msg("Drive size"), "GiB")
        sizes: list[QWidget] = [self.cpu, self.sockets, self.cores, self.memory]
        if server.drives or any(node.drives for design in self._designs for node in design.nodes):
            return [*sizes, self.drives, self.drive_size]
        for field in (self.drives, self.drive_size):
            form.offer(field, applies=False)
        return sizes

    def _values(self) -> dict[str, object]:
        family = self.cpu.text().strip()
        return {
            "cpu_family": family,
            "cpu_vendor": vendor_of(family) or self._first.cpu_vendor,
            "memory_mib": self.memory.value() * MIB_PER_GIB,
            **super()._values(),
        }


class _ArrayFields(_LotFields):
    def _add_details(self) -> list[QWidget]:
        form, array = self._form, self._first
        self.family = form.choice(msg("Family"), ((family.value, name_of_choice(family)) for family in ArrayFamily))
        self.model = form.line(msg("Model"))
        self.capacity = form.number(msg("Array capacity"), 0, _MOST_GIB, "GiB")
        choose(self.family, array.family.value)
        self.model.setMaxLength(field_type(Array, "model").max_length)
        self.model.setText(array.model)
        self.capacity.setSpecialValueText("–")
        self.capacity.setValue(min(array.usable_gib or 0, _MOST_GIB))
        self.family.activated.connect(self.model.clear)
        return [self.family, self.model, self.capacity]

    def _values(self) -> dict[str, object]:
        family, model = ArrayFamily(self.family.currentData()), self.model.text().strip()
        return {"family": family, "model": model, "usable_gib": self.capacity.value() or None}


class _LinkFields(_LotFields):
    def _add_details(self) -> list[QWidget]:
        self.rate = self._add_number("rate_mbit", msg("Bandwidth"), "Mbit/s")
        return [self.rate]


class _FabricFields(_LotFields):
    """The fabrics of a site are owned together or not at all, so a tick stands for their number."""

    def _add_details(self) -> list[QWidget]:
        self._form.offer(self.count, applies=False)
        self.tick = self._form.flag(msg("FC switches"))
        self.tick.setChecked(bool(self._owned))
        self.tick.toggled.connect(lambda is_ticked: self.count.setValue(int(is_ticked)))
        return []


_TITLES = {
    EquipmentKind.SERVER: msg("Servers"),
    EquipmentKind.ARRAY: msg("Arrays"),
    EquipmentKind.SWITCH: msg("Switches"),
    EquipmentKind.FABRICS: msg("FC switches"),
    EquipmentKind.LINK: msg("LAN or WAN links"),
    EquipmentKind.REPLICATION_LINK: msg("Replication links"),
}
_FIELDS: dict[EquipmentKind, type[_LotFields]] = {
    EquipmentKind.SERVER: _ServerFields,
    EquipmentKind.ARRAY: _ArrayFields,
    EquipmentKind.SWITCH: _LotFields,
    EquipmentKind.FABRICS: _FabricFields,
    EquipmentKind.LINK: _LinkFields,
    EquipmentKind.REPLICATION_LINK: _LinkFields,
}
