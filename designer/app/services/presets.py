"""Hardware presets for the palette and inspector: built-in ones, the user's own, and those of the price list."""

from enum import Enum
from pathlib import Path

from msgspec import Struct

from designer.analysis.sources import titled
from designer.assets.catalogue import catalogue
from designer.base.texts import Message, as_message, msg, msg_in, msg_n, with_aside, with_commas, with_label
from designer.base.units import gib_text, memory_text
from designer.editing.commands.properties import SetProperty
from designer.editing.commands.server_model import MODEL_FIELDS
from designer.editing.support.new_elements import ElementKind
from designer.editing.undo.command import Command
from designer.editing.undo.macro import MacroCommand
from designer.model.array import Array
from designer.model.design import Design, Element
from designer.model.node import Node
from designer.model.prices import ListedProduct, ProductList
from designer.model.product_size import ProductKind
from designer.model.reference.limits import Standing
from designer.persistence.user_presets import Plain, UserPreset, load_user_presets, save_user_presets
from designer.planning.sizing.listed import can_take_place_of

NODE_FIELDS = (*MODEL_FIELDS, "hbas")
ARRAY_FIELDS = ("family", "model", "storage_processors", "licences")
GRADES: dict[Standing, Message] = {
    Standing.PUBLISHED: msg_in("grade of a figure", "published"),
    Standing.JUDGEMENT: msg_in("grade of a figure", "estimate"),
    Standing.TO_VERIFY: msg_in("grade of a figure", "to be verified"),
}

_UNNAMED: dict[Standing, Message] = {
    Standing.JUDGEMENT: msg("a typical size, as an example"),
    Standing.TO_VERIFY: msg("check the vendor's specification sheet"),
}
"""Shown instead of a source for figures that have none."""


class Preset(Struct, frozen=True):
    """Field values for a node or an array. Only a built-in preset has a ``grade``."""

    kind: ElementKind
    name: str
    facts: tuple[tuple[str, object], ...]
    source: str = ""
    grade: Standing | None = None
    published: tuple[tuple[str, str], ...] = ()
    """Fields whose figures are published, with the source of each."""
    listed: ListedProduct | None = None
    """The row of the project's price list that it stands for."""

    @property
    def is_own(self) -> bool:
        return self.grade is None and self.listed is None

    @property
    def title(self) -> Message:
        """The display name; translated for built-in presets that are named by their size."""
        if self.listed is not None:
            return _listed_title(self.listed)
        facts = dict(self.facts)
        sockets, cores, memory = facts.get("sockets"), facts.get("cores_per_socket"), facts.get("memory_mib")
        if self.is_own or not (isinstance(sockets, int) and isinstance(cores, int) and isinstance(memory, int)):
            return as_message(self.name)
        size = _server_size_text(sockets, cores, memory)
        cpu = str(facts.get("cpu_family"))
        return with_aside(size, cpu) if cpu in self.name else size

    @property
    def source_text(self) -> Message:
        """The source and grade of the preset as a whole."""
        if self.listed is not None:
            return with_commas(msg("Price list"), self.listed.part_number or None)
        if self.grade is None:
            return msg("Custom preset")
        unnamed = _UNNAMED.get(self.grade, self.source)
        return msg("{source} ({grade})", source=titled(self.source) or unnamed, grade=GRADES[self.grade])

    def field_source_text(self, path: str) -> Message:
        """Return the source and grade of one field."""
        source = dict(self.published).get(path)
        if source is None:
            return self.source_text
        return msg("{source} ({grade})", source=titled(source), grade=GRADES[Standing.PUBLISHED])

    def suits(self, design: Design, element: Node | Array) -> bool:
        """A listed array prices only an array whose replication it can run, and of the same vendor."""
        if self.listed is None or not isinstance(element, Array):
            return True
        return can_take_place_of(design, element, self.listed.as_array)

    def value(self, path: str) -> object:
        """Return the preset's value for a field, or ``...`` if it has none."""
        return dict(self.facts).get(path, ...)

    def command(self, design_id: str, *element_ids: str) -> Command:
        """Return the command that applies the preset to elements as one undo step."""
        setting = tuple(
            SetProperty(design_id, element_id, path, value) for element_id in element_ids for path, value in self.whole
        )
        return MacroCommand(setting, msg("Apply preset {name}", name=self.title))

    @property
    def whole(self) -> tuple[tuple[str, object], ...]:
        """The field values plus the preset's name, which links an element to it."""
        return (*self.facts, ("preset", self.name))


class PresetLibrary:
    """All presets. The file of user-defined presets is re-read before every change and written after it."""

    def __init__(self, own_file: Path | None = None) -> None:
        self._file = own_file
        self._own: tuple[UserPreset, ...] = ()
        self._product_list: ProductList | None = None
        self._listed: tuple[Preset, ...] = ()
        self.reload()

    def follow_price_list(self, product_list: ProductList | None) -> bool:
        """Offer the servers and arrays of the project's price list; return whether it is another than before."""
        if product_list is self._product_list:
            return False
        self._product_list = product_list
        self._listed = _listed_presets(product_list) if product_list else ()
        return True

    def reload(self) -> bool:
        """Reload the user-defined presets, which other tabs may have changed; return whether they differ."""
        before = self._own
        if self._file is not None:
            self._own = load_user_presets(self._file)
        return self._own != before

    def of(self, kind: ElementKind) -> tuple[Preset, ...]:
        """Return the presets of a kind: the price list's, the built-in ones, and the user's own."""
        listed = tuple(preset for preset in self._listed if preset.kind is kind)
        shipped = _nodes() if kind is ElementKind.NODE else _arrays() if kind is ElementKind.ARRAY else ()
        own = tuple(Preset(kind, preset.name, preset.facts) for preset in self._own if preset.kind == kind.value)
        return (*listed, *shipped, *own)

    def all(self) -> tuple[Preset, ...]:
        """Every preset, nodes first."""
        return (*self.of(ElementKind.NODE), *self.of(ElementKind.ARRAY))

    def preset_of(self, element: Element) -> Preset | None:
        """Return the preset that the element was made from, if it still exists."""
        kind = kind_of(element)
        if kind is None or not isinstance(element, Node | Array) or not element.preset:
            return None
        return next((preset for preset in self.of(kind) if preset.name == element.preset), None)

    def keep(self, element: Node | Array, name: str) -> Preset:
        """Save the element's hardware as a preset, replacing one of the same name. Raises ``OSError``."""
        kind = ElementKind.NODE if isinstance(element, Node) else ElementKind.ARRAY
        paths = NODE_FIELDS if isinstance(element, Node) else ARRAY_FIELDS
        facts = tuple((path, _plain(getattr(element, path))) for path in paths)
        self.reload()
        others = tuple(preset for preset in self._own if (preset.kind, preset.name) != (kind.value, name))
        self._store((*others, UserPreset(kind.value, name, facts)))
        return Preset(kind, name, facts)

    def forget(self, preset: Preset) -> None:
        """Delete a user-defined preset. Raises ``OSError``."""
        self.reload()
        self._store(tuple(other for other in self._own if (other.kind, other.name) != (preset.kind.value, preset.name)))

    def _store(self, own: tuple[UserPreset, ...]) -> None:
        if self._file is not None:
            save_user_presets(self._file, own)
        self._own = own


def kind_of(element: Element) -> ElementKind | None:
    """The kind of presets that an element can take; None for one that takes none."""
    if isinstance(element, Node):
        return ElementKind.NODE
    return ElementKind.ARRAY if isinstance(element, Array) else None


def is_same(value: object, wanted: object) -> bool:
    """Compare a field with a preset value, which stores enum members as plain strings."""
    if isinstance(value, Enum) and isinstance(wanted, str):
        return bool(value.value == wanted)
    if isinstance(value, tuple) and isinstance(wanted, list | tuple):
        return len(value) == len(wanted) and all(is_same(a, b) for a, b in zip(value, wanted, strict=True))
    return bool(value == wanted)


def _nodes() -> tuple[Preset, ...]:
    presets = []
    for node in catalogue().nodes:
        values = tuple((path, getattr(node, path)) for path in NODE_FIELDS)
        published = tuple(node.published.items())
        presets.append(Preset(ElementKind.NODE, node.name, values, node.source, node.standing, published))
    return tuple(presets)


def _listed_presets(product_list: ProductList) -> tuple[Preset, ...]:
    presets: dict[str, Preset] = {}
    for product in product_list.products:
        size = product.size
        name = product.preset_name
        if size.kind is ProductKind.SERVER:
            cores_per_socket = size.cores // size.sockets
            facts = ("sockets", size.sockets), ("cores_per_socket", cores_per_socket), ("memory_mib", size.memory_mib)
            presets.setdefault(name, Preset(ElementKind.NODE, name, facts, listed=product))
        elif size.kind in {ProductKind.ARRAY, ProductKind.ACTIVE_ACTIVE_ARRAY}:
            capacity = "usable_gib", size.capacity_gib
            presets.setdefault(name, Preset(ElementKind.ARRAY, name, (capacity,), listed=product))
    return tuple(presets.values())


def _listed_title(product: ListedProduct) -> Message:
    size = product.size
    if size.kind is ProductKind.SERVER:
        size_text = _server_size_text(size.sockets, size.cores // size.sockets, size.memory_mib)
    else:
        size_text = gib_text(size.capacity_gib)
    model = product.name or product.part_number
    return with_label(model, size_text) if model else size_text


def _server_size_text(sockets: int, cores_per_socket: int, memory_mib: int) -> Message:
    return msg_n(
        "{sockets} × {n} core, {ram}",
        "{sockets} × {n} cores, {ram}",
        cores_per_socket,
        sockets=sockets,
        ram=memory_text(memory_mib),
    )


def _arrays() -> tuple[Preset, ...]:
    presets = []
    for array in catalogue().arrays:
        values = tuple((path, getattr(array, path)) for path in ARRAY_FIELDS)
        published = tuple(array.published.items())
        presets.append(Preset(ElementKind.ARRAY, array.name, values, array.source, array.standing, published))
    return tuple(presets)


def _plain(value: object) -> Plain:
    if isinstance(value, Enum):
        return str(value.value)
    if isinstance(value, tuple):
        return [str(item.value) if isinstance(item, Enum) else str(item) for item in value]
    assert value is None or isinstance(value, str | int | float | bool)
    return value
