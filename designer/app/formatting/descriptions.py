"""Describe elements in the GUI: type name, icon, title, tooltip and screen reader text."""

from collections.abc import Iterable, Sequence

from designer.app.document.document_controller import CheckResult
from designer.app.formatting.by_architecture import terms_of
from designer.app.formatting.key_facts import key_facts
from designer.app.services.context import AppContext
from designer.assessment.missing_vote import missing_vote_text
from designer.base.texts import Message, msg, msg_in, msg_n
from designer.drawing.graphics.ink import Role
from designer.editing.support.lookups import caption, end_caption
from designer.infrastructure.storage.lookup import kind_for
from designer.model.array import Array, ConsistencyGroup, LunCopy, LunPair
from designer.model.design import Design, Element
from designer.model.labels.choice_labels import phrase_of_choice
from designer.model.labels.role_texts import role_counts
from designer.model.link import Network, NetworkLink, ReplicationLink, SanLink, WitnessPath
from designer.model.mediator import Mediator
from designer.model.node import Node
from designer.model.note import Note
from designer.model.pool import StoragePool
from designer.model.products import product_of
from designer.model.site import Site, SiteRole
from designer.model.surroundings import Arrow, ExternalBox
from designer.model.switch import Switch
from designer.model.witness import Witness
from designer.model.workload import ResourceGroup, VirtualMachine, WorkloadKind

ROLE_ICONS = {
    WorkloadKind.VIRTUAL_MACHINE: "box",
    WorkloadKind.FILE_SERVER: "folder-share",
    WorkloadKind.SQL_SERVER: "table",
    WorkloadKind.GENERIC_SERVICE: "settings",
}
SITE_ROLES = {SiteRole.PRIMARY: Role.PRIMARY, SiteRole.SECONDARY: Role.SECONDARY, SiteRole.THIRD: Role.THIRD}


def kind_of(element: Element, design: Design | None = None) -> Message:
    """Return the name of the element's type, which for a link depends on its ``design``."""
    if isinstance(element, NetworkLink) and design is not None:
        return terms_of(design).link
    if isinstance(element, VirtualMachine):
        return phrase_of_choice(element.kind)
    if isinstance(element, ExternalBox) and element.is_frame:
        return msg_in("kind", "frame")
    if isinstance(element, LunPair) and (element.csv or element.r2 is None):
        return msg_in("kind", "CSV") if element.csv else msg("LUN")
    return _SITE_KINDS[element.role] if isinstance(element, Site) else _KINDS[type(element)]


def count_of(elements: Sequence[Element]) -> Message:
    """Return a count such as "3 nodes" for elements of a single type."""
    if roles := [element for element in elements if isinstance(element, VirtualMachine)]:
        return role_counts(roles, spelled_out=True)
    n = len(elements)
    if all(isinstance(element, LunPair) and element.r2 is None for element in elements):
        return msg_n("{n} LUN", "{n} LUNs", n)
    counts: dict[type, Message] = {
        Site: msg_n("{n} site", "{n} sites", n),
        Node: msg_n("{n} server", "{n} servers", n),
        Array: msg_n("{n} array", "{n} arrays", n),
        LunPair: msg_n("{n} LUN pair", "{n} LUN pairs", n),
        ConsistencyGroup: msg_n("{n} consistency group", "{n} consistency groups", n),
        ResourceGroup: msg_n("{n} resource group", "{n} resource groups", n),
        Network: msg_n("{n} network", "{n} networks", n),
        Switch: msg_n("{n} switch", "{n} switches", n),
        ReplicationLink: msg_n("{n} replication link", "{n} replication links", n),
        NetworkLink: msg_n("{n} LAN link", "{n} LAN links", n),
        SanLink: msg_n("{n} SAN link", "{n} SAN links", n),
        WitnessPath: msg_n("{n} path to the witness", "{n} paths to the witness", n),
        Witness: msg_n("{n} witness", "{n} witnesses", n),
        StoragePool: msg_n("{n} storage pool", "{n} storage pools", n),
        Mediator: msg_n("{n} mediator", "{n} mediators", n),
        ExternalBox: msg_n("{n} box", "{n} boxes", n),
        Arrow: msg_n("{n} arrow", "{n} arrows", n),
        Note: msg_n("{n} note", "{n} notes", n),
    }
    return counts[type(elements[0])]


_SITE_KINDS = {
    SiteRole.PRIMARY: msg_in("kind", "primary site"),
    SiteRole.SECONDARY: msg_in("kind", "secondary site"),
    SiteRole.THIRD: msg_in("kind", "third site"),
}
_KINDS: dict[type, Message] = {
    Node: msg_in("kind", "server"),
    Array: msg_in("kind", "array"),
    LunPair: msg_in("kind", "LUN pair"),
    ConsistencyGroup: msg_in("kind", "consistency group"),
    ResourceGroup: msg_in("kind", "resource group"),
    Network: msg_in("kind", "network"),
    Switch: msg_in("kind", "switch"),
    ReplicationLink: msg_in("kind", "replication link"),
    NetworkLink: msg_in("kind", "LAN link"),
    SanLink: msg_in("kind", "SAN link"),
    WitnessPath: msg_in("kind", "path to the witness"),
    Witness: msg_in("kind", "witness"),
    StoragePool: msg_in("kind", "storage pool"),
    Mediator: msg_in("kind", "mediator"),
    ExternalBox: msg_in("kind", "box"),
    Arrow: msg_in("kind", "arrow"),
    Note: msg_in("kind", "note"),
}
_ICONS: dict[type, str] = {
    Site: "building",
    Node: "server",
    Array: "database",
    LunPair: "stack-2",
    ConsistencyGroup: "folder",
    ResourceGroup: "package",
    Network: "network",
    Switch: "sitemap",
    ReplicationLink: "arrows-left-right",
    NetworkLink: "network",
    SanLink: "route",
    WitnessPath: "route",
    Witness: "scale",
    StoragePool: "database",
    Mediator: "target",
    ExternalBox: "square-rounded",
    Arrow: "arrow-right",
    Note: "note",
}


def icon_of(element: Element) -> str:
    return ROLE_ICONS[element.kind] if isinstance(element, VirtualMachine) else _ICONS[type(element)]


def place_of(design: Design, element: Element) -> Message | str:
    """Return the element's location or endpoints; empty if it has neither."""
    match element:
        case (
            Node(site=site)
            | Array(site=site)
            | Switch(site=site)
            | ExternalBox(site=str() as site)
            | WitnessPath(site=site)
            | Witness(site=str() as site)
        ):
            return design.name_of(site)
        case Mediator(site=at):
            return msg("Cloud") if at is None else design.name_of(at)
        case VirtualMachine(node=host) | Witness(array=str() as host) | LunPair(r1=LunCopy(array=host), r2=None):
            return msg("on {host}", host=design.name_of(host))
        case LunPair(r1=LunCopy(array=a), r2=LunCopy(array=b)) if not kind_for(
            product_of(design, element)
        ).has_one_source:
            return msg("{a} – {b}", a=design.name_of(a), b=design.name_of(b))
        case LunPair(r1=LunCopy(array=a), r2=LunCopy(array=b)) | Arrow(a=a, b=b) if element.name:
            return msg("{a} → {b}", a=caption(design, a), b=end_caption(design, b))
        case ReplicationLink(a=a, b=b) | NetworkLink(a=a, b=b):
            return msg("{a} – {b}", a=design.name_of(a), b=design.name_of(b))
        case Site(place=place):
            return place
        case _:
            return ""


def title_of(design: Design, element_id: str) -> Message | str:
    return caption(design, element_id)


def titles_of(design: Design, element_ids: Iterable[str]) -> tuple[Message | str, ...]:
    return tuple(title_of(design, element_id) for element_id in element_ids)


def spoken(context: AppContext, design: Design, element: Element, judgement: CheckResult) -> str:
    """Return the screen reader text: name, type, location, key facts and problem count."""
    return ", ".join(context.text(part) for line in _description_lines(design, element, judgement) for part in line)


def tip_of(context: AppContext, design: Design, element: Element, judgement: CheckResult) -> str:
    """Return the same as a multi-line tooltip, omitting a problem count of zero."""
    *lines, trouble = _description_lines(design, element, judgement)
    shown = (*lines, trouble) if _open_problems(element, judgement) else lines
    if isinstance(element, Node) and (reason := missing_vote_text(design, element)):
        shown = (*shown, (reason,))
    return "\n".join(" · ".join(map(context.text, line)) for line in shown if line)


def _description_lines(
    design: Design, element: Element, judgement: CheckResult
) -> tuple[tuple[Message | str, ...], ...]:
    return (
        (title_of(design, element.id),),
        tuple(filter(None, (kind_of(element, design), place_of(design, element)))),
        key_facts(design, element),
        (msg_n("{n} problem", "{n} problems", _open_problems(element, judgement)),),
    )


def _open_problems(element: Element, judgement: CheckResult) -> int:
    return sum(element.id in finding.subjects and not finding.waived for finding in judgement.findings)
