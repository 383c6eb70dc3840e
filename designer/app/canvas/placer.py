"""Palette entries and the commands that place them on the canvas, shared by click, drag, keyboard and menus."""

from dataclasses import dataclass
from enum import StrEnum

from msgspec import Struct, structs

from designer.app.formatting.descriptions import ROLE_ICONS
from designer.app.services.presets import Preset, PresetLibrary
from designer.base.errors import EditRefused
from designer.base.texts import Message, as_message, msg, msg_in
from designer.editing.commands.drawn_shapes import DrawShape, draw_box
from designer.editing.commands.elements import AddElement
from designer.editing.commands.icon_boxes import AddIconBox
from designer.editing.commands.properties import SetProperty
from designer.editing.commands.switches import AddSwitch
from designer.editing.commands.view_annotations import ANNOTATION_KINDS, AddToView
from designer.editing.copying.clipboard import Paste
from designer.editing.copying.duplicate import CopyBeside, CopyElements
from designer.editing.layout.bounds import Box, boxes, site_at
from designer.editing.layout.slots import dropped_card
from designer.editing.quick_fixes import missing_parts
from designer.editing.requirements.add_backup import AddBackup
from designer.editing.support.allowed_connections import placement_refusal
from designer.editing.support.new_elements import ElementKind
from designer.editing.undo.command import Command
from designer.editing.undo.macro import MacroCommand
from designer.model.array import Array
from designer.model.defaults.names import DefaultNames
from designer.model.design import Design
from designer.model.node import Node
from designer.model.pool import StoragePool
from designer.model.project import Project
from designer.model.site import Site, SiteRole
from designer.model.surroundings import BoxIcon
from designer.model.view import View
from designer.model.witness import WitnessKind
from designer.model.workload import WorkloadKind
from designer.planning.auto_layout import (
    ARRAY_HEIGHT,
    ARRAY_WIDTH,
    BOX_HEIGHT,
    BOX_WIDTH,
    EMPTY_HEIGHT,
    EMPTY_WIDTH,
    NODE_HEIGHT,
    NODE_WIDTH,
    NOTE_HEIGHT,
    NOTE_WIDTH,
    SITE_GAP,
    WITNESS_HEIGHT,
    WITNESS_WIDTH,
)
from designer.planning.extent import main_sites

MIME_TYPE = "application/x-geocluster-element"
LINK_ID = "link"
"""The palette entry that starts the connector instead of placing an element."""


class PlannedEntry(StrEnum):
    """The palette entries that the network layout or the backup policy has to provide for."""

    SWITCH = "switch"
    BACKUP = "backup"


type _Kind = ElementKind | PlannedEntry
type _Placing = AddBackup | AddElement | AddIconBox | AddSwitch | DrawShape | MacroCommand
_SIZES: dict[_Kind, tuple[int, int]] = {
    ElementKind.SITE: (EMPTY_WIDTH, EMPTY_HEIGHT),
    ElementKind.NODE: (NODE_WIDTH, NODE_HEIGHT),
    ElementKind.ARRAY: (ARRAY_WIDTH, ARRAY_HEIGHT),
    ElementKind.WITNESS: (WITNESS_WIDTH, WITNESS_HEIGHT),
    ElementKind.MEDIATOR: (WITNESS_WIDTH, WITNESS_HEIGHT),
    ElementKind.BOX: (BOX_WIDTH, BOX_HEIGHT),
    ElementKind.NOTE: (NOTE_WIDTH, NOTE_HEIGHT),
}
_SITED = frozenset({ElementKind.NODE, ElementKind.ARRAY})
_HOSTED: dict[_Kind, tuple[type, ...]] = {
    ElementKind.VM: (Node, Site),
    ElementKind.LUN: (Array, StoragePool, Site),
}
_OTHER_VIEWS: dict[_Kind, tuple[View, ...]] = {
    ElementKind.NODE: (View.NETWORK, View.STORAGE),
    ElementKind.ARRAY: (View.STORAGE,),
    ElementKind.LUN: (View.STORAGE,),
    ElementKind.NETWORK: (View.NETWORK,),
    ElementKind.BOX: (View.NETWORK, View.STORAGE),
    ElementKind.NOTE: (View.NETWORK, View.STORAGE),
    PlannedEntry.SWITCH: (View.NETWORK,),
}


class Placeable(Struct, frozen=True):
    """A palette entry. ``action`` is the id of its action; ``facts`` are preset field values."""

    id: str
    text: Message
    icon: str
    kind: _Kind
    action: str = ""
    role: SiteRole | None = None
    witness_kind: WitnessKind = WitnessKind.FILE_SHARE
    facts: tuple[tuple[str, object], ...] = ()
    workload_kind: WorkloadKind = WorkloadKind.VIRTUAL_MACHINE
    box_icon: BoxIcon = BoxIcon.PLAIN
    box_name: str = ""
    """The name of a new box, if it is not that of its icon."""

    @property
    def views(self) -> tuple[View, ...]:
        """The views in which the entry can be used."""
        return View.OVERVIEW, *_OTHER_VIEWS.get(self.kind, ())

    def needs_point(self, design: Design) -> bool:
        """Whether the user says where it goes. The first switches have their places, and there is only one backup."""
        if self.kind is PlannedEntry.BACKUP:
            return design.cluster.requirements.backup is None
        return not (self.kind is PlannedEntry.SWITCH and design.network_layout is None)

    @property
    def enabling_action(self) -> str:
        """The id of the action that must be enabled for this entry to be available."""
        return self.action or f"insert.{self.kind.value}"

    @property
    def has_own_position(self) -> bool:
        """Whether the element has its own position on the canvas."""
        return self.kind in _SIZES

    @property
    def is_annotation(self) -> bool:
        """Whether the entry is a box, a note or another annotation, which any view can hold."""
        return self.kind in ANNOTATION_KINDS

    @property
    def is_sizable(self) -> bool:
        """Whether the user can drag the element out to any size."""
        return self.kind is ElementKind.SITE or (self.is_annotation and self.box_icon is BoxIcon.PLAIN)

    def command_in_view(self, design: Design, view: View, x: int, y: int) -> AddToView | AddIconBox:
        """Return the command that centres an annotation at (x, y) of the network or storage view's full form."""
        width, height = _SIZES[self.kind]
        return self._with_icon(
            design, AddToView(design.id, ElementKind(self.kind), view, x - width // 2, y - height // 2)
        )

    @property
    def goes_into_site(self) -> bool:
        """Whether a site can hold the element, or its host."""
        kinds = {*_SITED, *_HOSTED, ElementKind.MEDIATOR, ElementKind.BOX, PlannedEntry.SWITCH}
        return self.kind in kinds or self._is_share

    def command_in_site(self, design: Design, site_id: str) -> _Placing:
        """Return the command that adds the element at its usual place in the site, with its host if that is missing."""
        if self.kind is PlannedEntry.SWITCH:
            return AddSwitch(design.id, site_id)
        frame = boxes(design)[site_id]
        if (offered := self._offered_host(design, frame.x + 1, frame.y + 1)) is not None:
            return self._with_host(design, offered, frame.x + 1, frame.y + 1)
        return self._with_icon(design, self._adding(design, site_id, corner=(None, None)))

    def command(self, design: Design, x: int, y: int, *, settles: bool = False) -> _Placing:
        """Return the command that centres the element at (x, y), snapped to the grid, or adds it to the host there.

        A site, node or array that is dropped near its usual place lines up with the others. The first node or array of
        an empty design also creates its site. A point on the outline of a missing host also creates that host.

        With ``settles``, nobody aimed at the point: it is the middle of the selection or of the view. The element then
        takes its usual place, and the point at most selects its host.
        """
        if self.kind is PlannedEntry.SWITCH:
            return AddSwitch(design.id, self._host(design, x, y) or "")
        if self.kind is PlannedEntry.BACKUP:
            corner = None if settles else _centred_on(x, y, BOX_WIDTH, BOX_HEIGHT)
            return AddBackup(design.id, None if settles else self._host(design, x, y), corner)
        if settles and not self._selects_host(design, x, y):
            return self._adding(design, host=None, corner=(None, None))
        if self.kind is ElementKind.BOX and not settles and (narrowed := _box_between_sites(design, x, y)):
            return self._with_icon(design, narrowed)
        return self._with_icon(design, self._command_at(design, x, y, settles=settles))

    def _with_icon[T: AddElement | AddToView | DrawShape | MacroCommand](
        self, design: Design, adding: T
    ) -> T | AddIconBox:
        return adding if self.box_icon is BoxIcon.PLAIN else AddIconBox(design.id, adding, self.box_icon, self.box_name)

    def _selects_host(self, design: Design, x: int, y: int) -> bool:
        """Whether a point that nobody aimed at says where the element belongs.

        Whatever was inserted last is selected. That must not put the witness into the secondary site, a node into the
        third, or the VMs beside the standby's array.
        """
        if self.kind in {ElementKind.WITNESS, ElementKind.MEDIATOR}:
            return self.witness_kind is WitnessKind.DISK
        if self.kind is ElementKind.VM and design.nodes:
            under = [design.by_id[key] for key, box in boxes(design).items() if box.holds(x, y)]
            if any(isinstance(element, Array | StoragePool) for element in under):
                return False
        needs_main_site = self.kind in _SITED or self.kind in _HOSTED
        site = site_at(design, x, y)
        is_at_third_site = site is not None and site.role is SiteRole.THIRD
        return not (needs_main_site and is_at_third_site and main_sites(design))

    def _command_at(self, design: Design, x: int, y: int, *, settles: bool) -> AddElement | MacroCommand:
        if self.kind in _SITED and all(site.role is SiteRole.THIRD for site in design.sites):
            return self._with_host(design, AddElement(design.id, ElementKind.SITE, wired=True), x, y)
        if (offered := self._offered_host(design, x, y)) is not None:
            return self._with_host(design, offered, x, y)
        host = self._host(design, x, y)
        corner = (None, None) if settles and self.kind is not ElementKind.NOTE else self._corner(design, host, x, y)
        return self._adding(design, host, corner)

    def _adding(
        self, design: Design, host: str | None, corner: tuple[int | None, int | None]
    ) -> AddElement | MacroCommand:
        left, top = corner
        adding = AddElement(
            design.id,
            ElementKind(self.kind),
            x=left,
            y=top,
            inside=host,
            role=self.role,
            witness_kind=self.witness_kind,
            workload_kind=self.workload_kind,
            wired=True,
        )
        return self._with_preset(design, adding) if self.facts else adding

    def _corner(self, design: Design, host: str | None, x: int, y: int) -> tuple[int | None, int | None]:
        if self.kind in _SITED and host is not None:
            slot = dropped_card(design, host, Node if self.kind is ElementKind.NODE else Array, (x, y))
            return slot.x, slot.y
        if self.kind is ElementKind.SITE:
            return self._site_corner(design, x, y)
        if not self.has_own_position:
            return None, None
        return _centred_on(x, y, *_SIZES[self.kind])

    def _site_corner(self, design: Design, x: int, y: int) -> tuple[int | None, int | None]:
        """Return the corner of a site that is dropped at the point, or (None, None) for its usual place.

        The first site takes its usual place, and so does one that is dropped near that place or on another site.
        One that is dropped further to the side of the first is level with it.
        """
        if not design.sites or site_at(design, x, y) is not None:
            return None, None
        project, adding = (
            Project(designs=(design,)),
            AddElement(design.id, ElementKind.SITE, role=self.role, wired=True),
        )
        try:
            usual = boxes(adding.apply(project).design(design.id))[adding.new_id(project)]
        except EditRefused:
            return None, None
        if usual.grown(SITE_GAP).holds(x, y):
            return None, None
        left, top = _centred_on(x, y, usual.width, usual.height)
        is_beside = self.role is not SiteRole.THIRD and abs(top - usual.y) < max(usual.height, SITE_GAP)
        return left, usual.y if is_beside else top

    def _offered_host(self, design: Design, x: int, y: int) -> AddElement | None:
        """Return the command that adds the missing site at the point, or the first node or array of the site there."""
        if self.kind not in _SITED and self.kind not in _HOSTED:
            return None
        site = site_at(design, x, y)
        if site is None:
            return missing_parts.site_at_outline(design, x, y)
        if self.kind is ElementKind.VM and not design.nodes_in(site.id):
            return next((offer for offer in missing_parts.nodes(design) if offer.inside == site.id), None)
        if self.kind is ElementKind.LUN:
            return next((offer for offer in missing_parts.arrays(design) if offer.inside == site.id), None)
        return None

    def _with_host(
        self, design: Design, add_host: AddElement | MacroCommand, x: int, y: int
    ) -> AddElement | MacroCommand:
        """Add the host and then the element, as one undo step.

        The element's command must name its host, so it is made for a trial project that has the host already. That
        may bring us here again: a VM dropped on the outline of a missing site needs the site, and then a node.
        """
        label = msg("Add {what}", what=self.text)
        add_element = None
        try:
            trial = add_host.apply(Project(designs=(design,)))
            add_element = self._command_at(trial.design(design.id), x, y, settles=True)
            new_id = add_element.new_id(trial)
        except EditRefused:
            # The real run is refused likewise, and tells the user why.
            return MacroCommand((add_host,) if add_element is None else (add_host, add_element), label)
        further = add_element.commands if isinstance(add_element, MacroCommand) else (add_element,)
        return MacroCommand((add_host, *further), label, makes=new_id)

    def _with_preset(self, design: Design, adding: AddElement) -> AddElement | MacroCommand:
        """Combine the addition and the preset's values into one undo step, unless the addition would be refused."""
        try:
            new_id = adding.new_id(Project(designs=(design,)))
        except EditRefused:
            return adding
        setting = tuple(SetProperty(design.id, new_id, path, value) for path, value in self.facts)
        return MacroCommand((adding, *setting), msg("Add {what}", what=self.text), makes=new_id)

    def host_at(self, design: Design, x: int, y: int) -> str | None:
        """Return the id of the element that would host the new one at this point, for highlighting."""
        return None if self._offered_host(design, x, y) else self._host(design, x, y)

    def _host(self, design: Design, x: int, y: int) -> str | None:
        """Return the id of the smallest suitable host under the point; for equipment, else the nearest site."""
        by_id = boxes(design)
        if self.kind is PlannedEntry.BACKUP:
            with_nodes = [site.id for site in main_sites(design) if design.nodes_in(site.id)]
            return min(with_nodes, key=lambda key: by_id[key].gap(x, y), default=None)
        kinds = _HOSTED.get(self.kind, (Site,) if self.goes_into_site else ())
        hosts = {key: box for key, box in by_id.items() if isinstance(design.by_id[key], kinds)}
        if self.kind is PlannedEntry.SWITCH:
            switched = [key for key in hosts if design.nodes_in(key) or design.switches_in(key)]
            return min(switched, key=lambda key: hosts[key].gap(x, y), default=None)
        inside = [key for key, box in hosts.items() if box.holds(x, y)]
        if inside:
            return min(inside, key=lambda key: hosts[key].width * hosts[key].height)
        return self._nearest_site(design, hosts, x, y) if self.kind in _SITED else None

    def _nearest_site(self, design: Design, hosts: dict[str, Box], x: int, y: int) -> str | None:
        """Return the nearest site that may hold a node or array dropped outside the sites."""
        kind = Node if self.kind is ElementKind.NODE else Array
        fit = [key for key in hosts if placement_refusal(design, kind, key) is None]
        return min(fit, key=lambda key: hosts[key].gap(x, y), default=None)

    @property
    def _is_share(self) -> bool:
        return self.kind is ElementKind.WITNESS and self.witness_kind is WitnessKind.FILE_SHARE


def _box_between_sites(design: Design, x: int, y: int) -> DrawShape | None:
    """Return the command for a box in a gap between two sites that is too narrow for its usual size."""
    usual = Box(*_centred_on(x, y, BOX_WIDTH, BOX_HEIGHT), BOX_WIDTH, BOX_HEIGHT)
    rects = boxes(design)
    beside = [site for site in design.sites if rects[site.id].meets(usual.grown(BOX_HEIGHT))]
    if len(beside) < 2 or site_at(design, x, y) is not None:
        return None
    drawing = draw_box(design, usual)
    return None if drawing.is_frame or drawing.rect == usual else drawing


def _centred_on(x: int, y: int, width: int, height: int) -> tuple[int, int]:
    """Return the corner, on the grid, of a symbol of this size whose middle is at the point."""
    return round((x - width // 2) / 8) * 8, round((y - height // 2) / 8) * 8


def _role(kind: WorkloadKind, text: Message, action: str) -> Placeable:
    return Placeable(kind.value, text, ROLE_ICONS[kind], ElementKind.VM, action, workload_kind=kind)


def _box(entry_id: str, text: Message, icon: str, box_icon: BoxIcon, *, name: str = "") -> Placeable:
    return Placeable(entry_id, text, icon, ElementKind.BOX, f"insert.{entry_id}", box_icon=box_icon, box_name=name)


PLACEABLES: tuple[Placeable, ...] = (
    Placeable("site", msg("Site"), "building", ElementKind.SITE, "insert.site"),
    Placeable(
        "third-site", msg("Third site"), "building-community", ElementKind.SITE, "insert.third_site", SiteRole.THIRD
    ),
    Placeable("node", msg("Server"), "server", ElementKind.NODE, "insert.node"),
    Placeable("vm", msg("Virtual machine"), "box", ElementKind.VM, "insert.vm"),
    _role(WorkloadKind.FILE_SERVER, msg("File server"), "insert.file_server"),
    _role(WorkloadKind.SQL_SERVER, msg("SQL Server instance"), "insert.sql_server"),
    _role(WorkloadKind.GENERIC_SERVICE, msg("Generic service"), "insert.generic_service"),
    Placeable("array", msg("Array"), "database", ElementKind.ARRAY, "insert.array"),
    Placeable("lun", msg_in("palette", "LUN pair"), "stack-2", ElementKind.LUN, "insert.lun"),
    Placeable("mediator", msg("Mediator"), "target", ElementKind.MEDIATOR, "insert.mediator"),
    Placeable("witness", msg("Witness"), "scale", ElementKind.WITNESS, "insert.witness"),
    Placeable("witness-disk", msg("Witness disk"), "database", ElementKind.WITNESS, witness_kind=WitnessKind.DISK),
    Placeable("witness-cloud", msg("Cloud witness"), "cloud", ElementKind.WITNESS, witness_kind=WitnessKind.CLOUD),
    Placeable("network", msg("Network"), "network", ElementKind.NETWORK, "insert.network"),
    Placeable("switch", msg_in("name", "Switch"), "switch-horizontal", PlannedEntry.SWITCH, "insert.switch"),
    _box("firewall", msg_in("name", "Firewall"), "wall", BoxIcon.FIREWALL),
    _box("router", msg_in("name", "Router"), "router", BoxIcon.ROUTER),
    _box("wan", as_message("WAN"), "cloud", BoxIcon.CLOUD, name="WAN"),
    _box("users", msg_in("name", "Users"), "users", BoxIcon.USERS),
    Placeable("backup", msg("Backup"), "archive", PlannedEntry.BACKUP, "insert.backup"),
    Placeable("box", msg("Box"), "square-rounded", ElementKind.BOX, "insert.box"),
    Placeable("note", msg("Note"), "note", ElementKind.NOTE, "insert.note"),
)


def with_wording[T: Command](command: T, wording: DefaultNames) -> T:
    """Return the command with ``wording`` set, which supplies the default names of added elements."""
    if isinstance(command, AddElement | AddIconBox | AddToView | DrawShape | Paste | CopyElements | CopyBeside):
        return structs.replace(command, wording=wording)
    if isinstance(command, MacroCommand):
        return structs.replace(command, commands=tuple(with_wording(step, wording) for step in command.commands))
    return command


def preset_placeable(preset: Preset) -> Placeable:
    icon = "server" if preset.kind is ElementKind.NODE else "database"
    placed_id = f"preset:{preset.kind.value}:{preset.name}"
    return Placeable(placed_id, preset.title, icon, preset.kind, facts=preset.whole)


def all_placeables(presets: PresetLibrary) -> tuple[Placeable, ...]:
    """Return all palette entries: the plain elements, then the presets."""
    return (*PLACEABLES, *(preset_placeable(preset) for preset in presets.all()))


@dataclass
class Placer:
    """The available palette entries, by id."""

    offered: tuple[Placeable, ...] = PLACEABLES

    def find(self, placeable_id: str) -> Placeable | None:
        return next((placeable for placeable in self.offered if placeable.id == placeable_id), None)
