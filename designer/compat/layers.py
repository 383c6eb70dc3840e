"""Diagram layers, which can be hidden or made unselectable. They are view state and are not saved in the project."""

from collections.abc import Iterable
from dataclasses import replace
from enum import StrEnum

from designer.base.texts import Message, msg, msg_in
from designer.drawing.by_architecture import architecture_look
from designer.drawing.graphics.scene import Scene, SceneItem
from designer.model.array import Array, ConsistencyGroup, LunPair
from designer.model.design import Design, Element
from designer.model.link import Network, NetworkLink, ReplicationLink, SanLink, WitnessPath
from designer.model.mediator import Mediator
from designer.model.node import Node
from designer.model.note import Note
from designer.model.pool import StoragePool
from designer.model.witness import Witness
from designer.model.workload import ResourceGroup, VirtualMachine

_BADGE = "badge:"


class Layer(StrEnum):
    """A group of element types. Sites and the legend belong to no layer and are always visible."""

    COMPUTE = "compute"
    STORAGE = "storage"
    REPLICATION = "replication"
    HEARTBEAT = "heartbeat"
    VMS = "vms"
    NOTES = "notes"


_LAYER_OF: dict[type, Layer] = {
    Node: Layer.COMPUTE,
    Array: Layer.STORAGE,
    StoragePool: Layer.STORAGE,
    Mediator: Layer.REPLICATION,
    LunPair: Layer.STORAGE,
    ConsistencyGroup: Layer.STORAGE,
    SanLink: Layer.STORAGE,
    ReplicationLink: Layer.REPLICATION,
    Network: Layer.HEARTBEAT,
    NetworkLink: Layer.HEARTBEAT,
    WitnessPath: Layer.HEARTBEAT,
    Witness: Layer.HEARTBEAT,
    VirtualMachine: Layer.VMS,
    ResourceGroup: Layer.VMS,
    Note: Layer.NOTES,
}


def layer_name(layer: Layer) -> Message:
    match layer:
        case Layer.COMPUTE:
            return msg_in("layer", "Nodes")
        case Layer.STORAGE:
            return msg("Storage and SAN")
        case Layer.REPLICATION:
            return msg_in("layer", "Replication")
        case Layer.HEARTBEAT:
            return msg("Networks, heartbeat and witness")
        case Layer.VMS:
            return msg("Virtual machines")
        case Layer.NOTES:
            return msg_in("layer", "Notes")


def layer_of(element: Element | None) -> Layer | None:
    """Return the layer of an element; None for sites."""
    return _LAYER_OF.get(type(element))


def elements_in_layers(design: Design, layers: Iterable[Layer]) -> frozenset[str]:
    wanted = frozenset(layers)
    if not wanted:
        return frozenset()
    arrow = architecture_look(design).arrow_link()
    layers_of = (
        (element, Layer.REPLICATION if element is arrow else layer_of(element)) for element in design.elements()
    )
    return frozenset(element.id for element, layer in layers_of if layer in wanted)


def hidden_elements(design: Design, hidden: Iterable[Layer]) -> frozenset[str]:
    """Return the ids of the elements in the layers, and of the links that would dangle without them."""
    gone = elements_in_layers(design, hidden)
    if not gone:
        return gone
    sans = (link.id for link in design.san_links if link.node in gone)
    return gone.union(sans, (link.id for link in design.replication_links if link.a in gone))


def without_layers(scene: Scene, design: Design, hidden: Iterable[Layer]) -> Scene:
    """Remove the hidden layers with their badges and card parts; return the same scene if nothing is hidden."""
    gone = hidden_elements(design, hidden)
    if not gone:
        return scene
    left = (item for item in scene.items if not _is_hidden(scene, item, gone))
    return Scene(tuple(left if gone.isdisjoint(design.node_ids) else map(_ending_at_sites, left)))


def _ending_at_sites(item: SceneItem) -> SceneItem:
    if not item.to_nodes:
        return item
    inner = frozenset(map(id, item.to_nodes))
    return replace(item, marks=tuple(mark for mark in item.marks if id(mark) not in inner), to_nodes=())


def _is_hidden(scene: Scene, item: SceneItem, gone: frozenset[str]) -> bool:
    if item.element_id in gone or item.part_of in gone or not gone.isdisjoint((*item.ends, *item.members)):
        return True
    if item.key.startswith(_BADGE):
        bearer = scene.by_key.get(item.key.removeprefix(_BADGE))
        return bearer is not None and _is_hidden(scene, bearer, gone)
    return False
