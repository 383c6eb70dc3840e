"""Finds the part of a symbol that is under the pointer: a field, a text or the count of a node's VMs."""

from collections.abc import Callable, Iterator
from copy import replace

from msgspec import Struct

from designer.base.texts import Message, msg_n
from designer.base.units import memory_text, rate_text
from designer.drawing.by_architecture import architecture_look
from designer.drawing.diagram.arbiter_box import is_boxed
from designer.drawing.diagram.cluster_frames import is_cluster_outline
from designer.drawing.diagram.replica_arrow import interval_texts
from designer.drawing.graphics.geometry import Point, Rect, around
from designer.drawing.graphics.marks import bounds_of, text_bounds, texts_of
from designer.drawing.graphics.scene import BADGE_Z, SITE_Z, Scene, SceneItem
from designer.drawing.views.host_paths import CROSSING_MARK
from designer.drawing.views.san_switches import fabric_key
from designer.drawing.views.volume_sets import size_text
from designer.infrastructure.two_clusters.clusters import clusters_of
from designer.model.array import Array, LunPair, model_name
from designer.model.design import Design, Element
from designer.model.drives import drive_size_text
from designer.model.link import NetworkLink, ReplicationLink
from designer.model.mediator import Mediator
from designer.model.node import Node
from designer.model.pool import StoragePool
from designer.model.witness import Witness
from designer.planning.network.fabrics import FabricSwitch, PortKind, fabric_switches, inter_switch_links, san_ports

_SEPARATOR = " · "
_REACH = 2.0


class ClickedPart(Struct, frozen=True):
    """``path`` is the field that is drawn there, if the picture names it. ``text`` is the value under the pointer.

    ``element_id`` is empty for a cluster setting, and for a derived symbol, whose item has the key ``derived``.
    """

    element_id: str
    path: str = ""
    text: str = ""
    is_vm_count: bool = False
    is_replica_count: bool = False
    is_inter_switch_link: bool = False
    derived: str = ""
    badge: str = ""
    """The key of the item whose badge was clicked."""
    store_id: str = ""
    """The array or pool on which a volume's copy was clicked."""

    def is_name(self, name: str) -> bool:
        """Whether the text is this name, whole or elided."""
        head, cut, tail = self.text.partition("…")
        return name.startswith(head) and name.endswith(tail) if cut else self.text in name.split(_SEPARATOR)


def loose_item_at(scene: Scene, point: Point) -> SceneItem | None:
    """Return what picking by outline misses: a derived symbol, or a line whose text stands beside it."""
    near = (item for item in reversed(scene.items) if item.z != SITE_Z and item.bounds.holds(point))
    return next((item for item in near if (_value_at(item, point) if item.is_line else _is_derived(item))), None)


def part_at(design: Design, item: SceneItem, point: Point, shown: Callable[[Message | str], str]) -> ClickedPart:
    """A spot names its field; any other text is recognised by its value, which ``shown`` words as the picture does."""
    if item.z == BADGE_Z:
        return ClickedPart(item.element_id, badge=item.key.removeprefix("badge:"))
    if not item.element_id and not is_cluster_outline(item):
        return ClickedPart("", derived=item.key)
    if spot := next((spot for spot in item.spots if spot.rect.holds(point)), None):
        return ClickedPart(spot.element_id or item.element_id, spot.path)
    element = design.find(item.element_id)
    store_id = item.part_of if isinstance(element, LunPair) else ""
    part = ClickedPart(item.element_id, text=_value_at(item, point), store_id=store_id)
    if isinstance(element, ReplicationLink) and CROSSING_MARK in item.key:
        part = replace(part, is_inter_switch_link=True)
    count = item.key.removeprefix(f"{item.element_id}:")
    if count in {"more", "replicas"} and bounds_of(item.marks).grown(_REACH).holds(point):
        return replace(part, is_vm_count=True, is_replica_count=count == "replicas")
    if isinstance(element, Witness | Mediator) and is_boxed(design, element.id) and _is_title(item, part.text):
        return replace(part, text=element.name)
    if element is None or not part.text or part.is_name(getattr(element, "name", "")):
        return part
    for text, setting in _settings(design, element):
        if ClickedPart("", text=_plain(part.text)).is_name(_plain(shown(text))):
            return setting
    words = f" {_plain(part.text)}"
    paths = (path for value, path in _values(element, item.key) if words.endswith(f" {_plain(shown(value))}"))
    return replace(part, path=next(paths, ""))


def name_rect(item: SceneItem, name: str) -> Rect | None:
    """Return where the item shows this name: whole, elided, or broken into lines."""
    lines = []
    for text, transform in texts_of(item.marks):
        rect = transform.apply_to_rect(text_bounds(text))
        if ClickedPart("", text=text.text).is_name(name) or (name and text.text.startswith(name + _SEPARATOR)):
            return rect
        if text.text.removesuffix("…") in name:
            lines.append(rect)
    return around(lines) if lines else None


def title_rect(item: SceneItem) -> Rect | None:
    """Return the place of an item's only text, which stands for its name, as "Witness" does."""
    boxes = [transform.apply_to_rect(text_bounds(text)) for text, transform in texts_of(item.marks)]
    return boxes[0] if len(boxes) == 1 else None


def fabric_switch_of(design: Design, part: ClickedPart) -> FabricSwitch | None:
    switches = fabric_switches(design) if part.derived else ()
    return next((switch for switch in switches if fabric_key(switch.site, switch.fabric) == part.derived), None)


def fabric_ports(design: Design, switch: FabricSwitch) -> list[tuple[int, ClickedPart, int]]:
    """Return each used port's number, what is cabled to it with the field that decides that, and its Mbit/s."""
    rows = []
    for port in san_ports(design):
        if (port.site, port.fabric) == (switch.site, switch.fabric):
            part = ClickedPart(port.element, "hbas" if port.kind is PortKind.INITIATOR else "host_ports")
            if port.kind is PortKind.REPLICATION:
                links = (link.id for link in design.replication_links if port.element in {link.a, link.b})
                part = ClickedPart(next(links, port.element), "paths")
            name = f"{design.name_of(port.element)} {port.name}"
            rows.append((port.switch_port, replace(part, text=name), port.rate_mbit))
    for circuit in inter_switch_links(design):
        if circuit.fabric == switch.fabric and switch.site in circuit.sites:
            part = ClickedPart(circuit.link, "rate_mbit", f"ISL {circuit.fabric}")
            rows.append((circuit.switch_ports[circuit.sites.index(switch.site)], part, circuit.rate_mbit))
    return sorted(rows, key=lambda row: row[0])


def _settings(design: Design, element: Element) -> Iterator[tuple[Message | str, ClickedPart]]:
    """Yield the texts on the replicas' arrow that are not about that element."""
    look = architecture_look(design)
    if (link := look.arrow_link()) is not None and link.id == element.id:
        clusters, interval = clusters_of(design), ClickedPart("", "replica.interval_s")
        yield from ((text, interval) for text in interval_texts(design))
        yield clusters.settings.product_name, ClickedPart("", "replica.product_name")
        yield clusters.settings.title, interval
        count = msg_n("{n} VM", "{n} VMs", len(clusters.replicated))
        yield count, ClickedPart("", is_vm_count=True, is_replica_count=True)


def _values(element: Element, key: str) -> Iterator[tuple[Message | str, str]]:
    """Yield the values with which a text on the element's symbol can end, and their fields."""
    match element:
        case Node():
            for cores in (element.sockets * element.cores_per_socket, element.cores_per_socket):
                yield msg_n("{n} core", "{n} cores", cores), "cores_per_socket"
            yield memory_text(element.memory_mib), "memory_mib"
            yield drive_size_text(element.drive_gib), "drive_gib"
            yield from ((rate_text(port.rate_mbit), f"ports.{at}.rate_mbit") for at, port in enumerate(element.ports))
            yield rate_text(element.hba_rate_mbit), "hba_rate_mbit"
        case Array():
            yield model_name(element), "model"
            yield size_text(element.usable_gib or 0), "usable_gib"
        case LunPair():
            is_second = element.r2 is not None and key.endswith(f"@{element.r2.array}")
            yield size_text(element.copies[is_second].size_gib), "r2.size_gib" if is_second else "r1.size_gib"
        case StoragePool():
            yield from ((msg_n("{n} copy", "{n} copies", n), "copies") for n in (element.copies, element.site_copies))
        case NetworkLink():
            yield rate_text(element.rate_mbit), "rate_mbit"
        case ReplicationLink():
            yield element.protocol.value.upper(), "protocol"
            yield rate_text(element.rate_mbit), "rate_mbit"


def _is_title(item: SceneItem, text: str) -> bool:
    """Whether the text is the title in the arbiters' box, which is drawn last and stands for the arbiter's name."""
    texts = [mark.text for mark, _ in texts_of(item.marks)]
    return texts[-1:] == [text]


def _is_derived(item: SceneItem) -> bool:
    return not item.element_id and item.hint is not None


def _plain(text: str) -> str:
    return " ".join(text.replace("×", " ").split())


def _value_at(item: SceneItem, point: Point) -> str:
    """Return the value at the point from a line such as ``48 cores · 768 GiB``, taking its letters as equally wide."""
    for text, transform in texts_of(item.marks):
        box = transform.apply_to_rect(text_bounds(text)).grown(_REACH)
        if box.holds(point):
            letters = round(len(text.text) * (point.x - box.x) / box.width)
            return text.text.split(_SEPARATOR)[text.text[: letters + 1].count(_SEPARATOR)]
    return ""
