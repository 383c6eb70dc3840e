"""Connection and containment rules, checked by tools before they offer a target and again by commands.

Only what the model cannot represent is refused here. Poor design choices are reported as findings.
"""

from enum import StrEnum

from designer.base.texts import Message, msg
from designer.editing.support.by_architecture import editing_of
from designer.model.array import Array
from designer.model.design import Design, Element
from designer.model.mediator import Mediator
from designer.model.node import Node
from designer.model.note import Note
from designer.model.pool import StoragePool
from designer.model.products import products_of
from designer.model.site import Site, SiteRole
from designer.model.surroundings import ExternalBox
from designer.model.switch import Switch
from designer.model.view import View
from designer.model.witness import Witness, WitnessKind
from designer.model.workload import VirtualMachine
from designer.planning.storage_choice import host_paths

SiteMember = Node | Array | Witness | Mediator | ExternalBox


class ConnectionKind(StrEnum):
    SAN = "san"
    REPLICATION = "replication"
    LAN = "lan"
    WITNESS_PATH = "witness-path"
    CALLOUT = "callout"
    ARROW = "arrow"


def link_kind(first: Element | None, second: Element | None) -> ConnectionKind | None:
    """Return the type of link between two elements, in either order; None if they cannot be connected."""
    if isinstance(first, Note) or isinstance(second, Note):
        return ConnectionKind.CALLOUT
    if isinstance(first, ExternalBox) or isinstance(second, ExternalBox):
        return ConnectionKind.ARROW
    for end, other in ((first, second), (second, first)):
        match end, other:
            case Node(), Array():
                return ConnectionKind.SAN
            case (Array(), Array()) | (StoragePool(), StoragePool()):
                return ConnectionKind.REPLICATION
            case Site(), Site():
                return ConnectionKind.LAN
            case Node(site=site), Node(site=other_site) if site != other_site:
                return ConnectionKind.LAN
            case Site(), Witness() | Mediator():
                return ConnectionKind.WITNESS_PATH
    return None


def can_start_link(element: Element | None) -> bool:
    is_site_pool = isinstance(element, StoragePool) and element.site is not None
    return is_site_pool or isinstance(element, Site | Node | Array | Witness | Mediator | Note | ExternalBox)


def can_end_arrow(element: Element | None) -> bool:
    return can_start_link(element) or isinstance(element, StoragePool | VirtualMachine | Switch)


def arrow_view(design: Design, a: str, b: str | None) -> View:
    """Return the view in which an arrow between the two is drawn, if a box or note decides it; else the overview."""
    return design.view_of(a) or design.view_of(b or "") or View.OVERVIEW


def _is_shown_in(design: Design, end: Element | None, view: View) -> bool:
    if isinstance(end, Switch):
        return view is not View.OVERVIEW
    if isinstance(end, ExternalBox) and end not in design.shown_boxes:
        return False
    return end is not None and design.view_of(end.id) in {None, view}


def containers_of(design: Design, element_id: str) -> tuple[str, ...]:
    """Return the ids of the site in which the element stands and, for a VM, of its node."""
    element = design.find(element_id)
    if isinstance(element, VirtualMachine):
        return element.node, design.node(element.node).site
    site_id = getattr(element, "site", None)
    return () if site_id is None else (site_id,)


def arrow_refusal(design: Design, a: str, b: str | None, view: View | None = None) -> Message | None:
    """Return why no further arrow can lead from ``a`` to ``b`` in the view, or None if one can.

    Without ``b``, the arrow has a free end.
    """
    if a == b:
        return msg("An arrow needs two different ends.")
    view = view or arrow_view(design, a, b)
    ends = (a,) if b is None else (a, b)
    for key in ends:
        end = design.find(key)
        if not can_end_arrow(end) or not _is_shown_in(design, end, view):
            return msg("An arrow cannot start or end at {name}.", name=design.name_of(key))
        if any(container in ends for container in containers_of(design, key)):
            return msg("An arrow cannot connect {name} to the element that contains it.", name=design.name_of(key))
    if b is not None and any((arrow.a, arrow.b, arrow.view) == (a, b, view) for arrow in design.arrows):
        return _already_connected(design.name_of(a), design.name_of(b))
    return None


def link_ends(design: Design, a: str, b: str) -> tuple[str, str] | None:
    """Return the ends of the link or callout that a connector between the two makes; None if it makes neither.

    VMs cover much of their node's card, so one stands for its node if that can be linked.
    """
    first, second = design.find(a), design.find(b)
    kind = link_kind(first, second)
    if kind is None:
        a = first.node if isinstance(first, VirtualMachine) else a
        b = second.node if isinstance(second, VirtualMachine) else b
    return (a, b) if kind is not ConnectionKind.ARROW and refusal(design, a, b) is None else None


def only_arrow_hint(design: Design, a: str, b: str) -> Message | None:
    """Return why a connector between two parts of the cluster makes only an arrow; None if nobody expects a link."""
    first, second = design.find(a), design.find(b)
    if link_kind(first, second) in {ConnectionKind.ARROW, ConnectionKind.CALLOUT} or link_ends(design, a, b):
        return None
    if can_start_link(first) and can_start_link(second):
        return msg("This draws only an arrow, not a link. {reason}", reason=refusal(design, a, b) or "")
    return None


def refusal(design: Design, a: str, b: str) -> Message | None:
    """Return why the two elements cannot be connected, or None if they can. Only arrows have a direction."""
    first, second = design.find(a), design.find(b)
    if first is None or second is None:
        return msg("The design {design} has no element “{id}”.", design=design.label, id=a if first is None else b)
    if a == b:
        return msg("A link needs two different ends.")
    return _refusal_by_kind(design, first, second)


def _refusal_by_kind(design: Design, first: Element, second: Element) -> Message | None:
    match link_kind(first, second):
        case ConnectionKind.ARROW:
            return arrow_refusal(design, first.id, second.id)
        case ConnectionKind.SAN:
            return _san_refusal(design, first, second)
        case ConnectionKind.REPLICATION:
            return editing_of(design).replication_link_refusal()
        case ConnectionKind.LAN:
            return _lan_refusal(design, first, second)
        case ConnectionKind.WITNESS_PATH:
            return _path_refusal(design, first, second)
        case ConnectionKind.CALLOUT:
            return _callout_refusal(design, first, second)
        case None:
            return msg(
                "{a} and {b} cannot be connected. You can connect a server to an array, an array to another array, a "
                "site to another site, or a site to the witness.",
                a=design.name_of(first.id),
                b=design.name_of(second.id),
            )


def are_connected(design: Design, a: str, b: str) -> bool:
    """Whether the link that a drag between the two elements would draw exists."""
    first, second = design.by_id[a], design.by_id[b]
    match link_kind(first, second):
        case ConnectionKind.SAN:
            return any({link.node, link.array} == {a, b} for link in design.san_links)
        case ConnectionKind.REPLICATION:
            return any({link.a, link.b} == {a, b} for link in design.replication_links)
        case ConnectionKind.LAN:
            return any({link.a, link.b} == {lan_end(first), lan_end(second)} for link in design.network_links)
        case ConnectionKind.WITNESS_PATH:
            return any(path.site in {a, b} for path in design.witness_paths)
        case _:
            return False


def lan_end(element: Element) -> str:
    """Return the site at which a LAN link ends that is drawn to this site or node."""
    return element.site if isinstance(element, Node) else element.id


def placement_refusal(design: Design, kind: type[Element], site_id: str) -> Message | None:
    """Return why elements of this type cannot be placed in the site, or None if they can."""
    site = design.find(site_id)
    if not isinstance(site, Site):
        return msg("The design {design} has no site “{id}”.", design=design.label, id=site_id)
    if issubclass(kind, Node | Array) and site.role is SiteRole.THIRD:
        return msg("{site} is a third site and can host only the witness.", site=site.name)
    if not issubclass(kind, SiteMember):
        return msg("Only servers, arrays, boxes and the witness can be placed in a site.")
    return None


def move_refusal(design: Design, element_id: str, site_id: str) -> Message | None:
    """Return why the element cannot be moved into the site, or None if it can."""
    element = design.find(element_id)
    if element is None:
        return msg("The design {design} has no element “{id}”.", design=design.label, id=element_id)
    if element_id in design.floating_ids:
        return msg("{name} cannot belong to a site.", name=design.name_of(element_id))
    if isinstance(element, Witness):
        if element.kind is WitnessKind.DISK:
            return msg("{witness} is a disk and is always at the site of its array.", witness=element.name)
        if element.kind is WitnessKind.CLOUD:
            return msg("{witness} is in the cloud and belongs to no site.", witness=element.name)
    return placement_refusal(design, type(element), site_id)


def carrier_to(design: Design, array: Array) -> str | None:
    """Return the replication link that can carry host paths to this array from the other site, if there is one."""
    if not any(map(host_paths, products_of(design))):
        return None
    return next((link.id for link in design.replication_links if array.id in {link.a, link.b}), None)


def _san_refusal(design: Design, first: Element, second: Element) -> Message | None:
    node, array = (first, second) if isinstance(first, Node) else (second, first)
    assert isinstance(node, Node)
    assert isinstance(array, Array)
    if node.site != array.site and carrier_to(design, array) is None:
        return msg(
            "{node} and {array} are at different sites. Connect the server to an array at its own site, and let the "
            "arrays replicate between the sites.",
            node=node.name,
            array=array.name,
        )
    if any(link.node == node.id and link.array == array.id for link in design.san_links):
        return _already_connected(node.name, array.name)
    return None


def _lan_refusal(design: Design, first: Element, second: Element) -> Message | None:
    """Allow parallel links, each with its own cable route, only between the sites themselves."""
    if isinstance(first, Node) and are_connected(design, first.id, second.id):
        return _already_connected(design.name_of(lan_end(first)), design.name_of(lan_end(second)))
    return None


def _path_refusal(design: Design, first: Element, second: Element) -> Message | None:
    site, witness = (first, second) if isinstance(first, Site) else (second, first)
    assert isinstance(site, Site)
    assert isinstance(witness, Witness | Mediator)
    if isinstance(witness, Witness) and witness.kind is WitnessKind.DISK:
        return msg("{witness} is a disk on an array and is accessed over the SAN.", witness=witness.name)
    if witness.site == site.id:
        return msg("{witness} is already at {site}.", witness=witness.name, site=site.name)
    if any(path.site == site.id for path in design.witness_paths):
        return _already_connected(site.name, witness.name)
    return None


def _callout_refusal(design: Design, first: Element, second: Element) -> Message | None:
    note, other = (first, second) if isinstance(first, Note) else (second, first)
    if isinstance(note, Note) and note.about == other.id:
        return msg("The note already points to {name}.", name=design.name_of(other.id))
    if design.view_of(other.id) not in {None, design.view_of(note.id)}:
        return msg("{name} is in another view.", name=design.name_of(other.id))
    return None


def _already_connected(a: str, b: str) -> Message:
    return msg("{a} and {b} are already connected.", a=a, b=b)
