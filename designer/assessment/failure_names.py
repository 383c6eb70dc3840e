"""A failure named by its class, such as "the third site, then a site", and never by its elements."""

from collections import Counter
from collections.abc import Sequence
from enum import Enum, auto
from functools import reduce

from designer.base.texts import Message, msg, msg_in, msg_n
from designer.model.design import Design
from designer.model.site import SiteRole
from designer.resilience.cluster.fault_syntax import Instant, Loss, LossKind, failing
from designer.storage.racks import SiteText, worded_for
from designer.topology.carriers import is_on_routes

Event = tuple[Instant, ...]


class Part(Enum):
    """A class of parts, in the order in which a client asks about them."""

    SERVER = auto()
    SITE = auto()
    ARRAY = auto()
    DRIVE = auto()
    ROUTE = auto()
    LAN = auto()
    REPLICATION = auto()
    PATH = auto()
    SERVER_PATHS = auto()
    ARBITER = auto()
    SERVERS = auto()
    SITE_SERVERS = auto()
    ROUTES = auto()
    ALL_LINKS = auto()
    SWITCHES = auto()
    FABRIC = auto()
    ARRAYS = auto()


Parts = tuple[tuple[Part, ...], ...]
"""A class of events: what fails together, one instant after the other."""

_NAMES: dict[Part, Message | SiteText] = {
    Part.SERVER: msg_in("what fails", "a server"),
    Part.SITE: SiteText(msg_in("what fails", "a site"), msg_in("what fails", "a rack")),
    Part.ARRAY: msg_in("what fails", "an array"),
    Part.DRIVE: msg_in("what fails", "a drive"),
    Part.ROUTE: msg_in("what fails", "a switch or a route"),
    Part.LAN: msg_in("what fails", "the LAN link"),
    Part.REPLICATION: msg_in("what fails", "replication"),
    Part.PATH: msg_in("what fails", "a path to the storage"),
    Part.SERVER_PATHS: msg_in("what fails", "a server's whole storage connection"),
    Part.SERVERS: msg_in("what fails", "two servers"),
    Part.SITE_SERVERS: SiteText(
        msg_in("what fails", "all servers of a site"), msg_in("what fails", "all servers of a rack")
    ),
    Part.ROUTES: msg_in("what fails", "all LAN routes"),
    Part.ALL_LINKS: SiteText(
        msg_in("what fails", "all links between the sites"), msg_in("what fails", "all links between the racks")
    ),
    Part.SWITCHES: SiteText(
        msg_in("what fails", "all switches of a site"), msg_in("what fails", "all switches of a rack")
    ),
    Part.FABRIC: msg_in("what fails", "a site's storage network"),
    Part.ARRAYS: msg_in("what fails", "both arrays"),
}
_UNSTRETCHED_NAMES = {
    Part.ROUTE: msg_in("what fails", "a switch"),
    Part.LAN: msg_in("what fails", "the link between the sites"),
}
_SITES = {
    SiteRole.PRIMARY: msg_in("what fails", "the primary site"),
    SiteRole.SECONDARY: msg_in("what fails", "the secondary site"),
}
_BY_KIND = {
    LossKind.NODE: Part.SERVER,
    LossKind.NODES: Part.SITE_SERVERS,
    LossKind.ARRAY: Part.ARRAY,
    LossKind.DRIVE: Part.DRIVE,
    LossKind.SWITCH: Part.ROUTE,
    LossKind.ROUTE: Part.ROUTE,
    LossKind.PATH: Part.PATH,
    LossKind.FABRIC: Part.FABRIC,
    LossKind.FABRIC_SHARED: Part.FABRIC,
}
_SEVERAL = {Part.SERVER: Part.SERVERS, Part.ARRAY: Part.ARRAYS, Part.ROUTE: Part.SWITCHES}
_PLURAL = frozenset({Part.SERVERS, Part.SITE_SERVERS, Part.ROUTES, Part.ALL_LINKS, Part.SWITCHES, Part.ARRAYS})


def parts_of(design: Design, event: Event) -> Parts:
    return tuple(_parts_at(design, instant) for instant in event)


def class_name(design: Design, parts: Parts, events: Sequence[Event] = ()) -> Message:
    """Name a class in lower case, for a table. A site is named if all its ``events`` strike the same."""
    steps = (
        msg("{items}", items=_names(design, step, [event[at] for event in events])) for at, step in enumerate(parts)
    )
    return reduce(lambda first, second: msg("{first}, then {second}", first=first, second=second), steps)


def happening(design: Design, events: Sequence[Event]) -> Message:
    """Word the events of one class as a lower-case clause."""
    *earlier, last = parts_of(design, events[0])
    names = _names(design, last, [event[-1] for event in events])
    if last == (Part.SITE,):
        clause = msg("{site} is lost", site=names[0])
    elif len(last) > 1:
        clause = msg("{parts} fail together", parts=names)
    else:
        clause = msg_n("{part} fails", "{part} fail", 1 + (last[0] in _PLURAL), part=names[0])
    if not earlier:
        return clause
    return msg("{clause} while {part} is down", clause=clause, part=class_name(design, tuple(earlier), events))


def arbiter_note(design: Design) -> Message | None:
    """Say what the class of the witness holds, if that is more than its name says."""
    parts = (
        (design.witness, msg_in("what fails", "the witness")),
        (design.mediator, msg_in("what fails", "the mediator")),
        (design.witness_paths, msg_in("what fails", "the links to it")),
    )
    name = _name(design, Part.ARBITER)
    members = tuple(member for part, member in parts if part and member != name)
    return msg("The rows for {name} include {members}.", name=name, members=members) if members else None


def _names(design: Design, parts: Sequence[Part], instants: Sequence[Instant]) -> tuple[Message, ...]:
    sites = {loss.id for instant in instants for loss in instant if _part(design, loss) is Part.SITE}
    site = _name(design, Part.SITE)
    if len(sites) == 1:
        lost = design.site(sites.pop())
        site = worded_for(SiteText(_SITES[lost.role], msg("{name}", name=lost.name)), design)
        site = msg_in("what fails", "the site") if design.is_single_site else site
    return tuple(site if part is Part.SITE else _name(design, part) for part in parts)


def _name(design: Design, part: Part) -> Message:
    if part in _UNSTRETCHED_NAMES and not design.is_stretched and len(design.network_links) < 2:
        return _UNSTRETCHED_NAMES[part]
    if part is not Part.ARBITER:
        return worded_for(_NAMES[part], design)
    if design.site_with_role(SiteRole.THIRD) is not None:
        return msg_in("what fails", "the third site")
    return msg_in("what fails", "the mediator") if design.witness is None else msg_in("what fails", "the witness")


def _parts_at(design: Design, instant: Instant) -> tuple[Part, ...]:
    counts = Counter(_part(design, loss) for loss in instant)
    routes = set(failing(design.network_links))
    if routes and routes <= set(instant):
        takes_replication = counts.pop(Part.REPLICATION, 0) or (
            len(routes) > 1 and all(is_on_routes(design, link) for link in design.replication_links)
        )
        counts[Part.ROUTE if len(routes) > 1 else Part.LAN] -= len(routes)
        counts[Part.ALL_LINKS if takes_replication else Part.ROUTES if len(routes) > 1 else Part.LAN] = 1
    parts = (_SEVERAL.get(part, part) if count > 1 else part for part, count in counts.items() if count)
    return tuple(sorted(parts, key=lambda part: (part is Part.ARBITER, part.value)))


def _part(design: Design, loss: Loss) -> Part:
    if loss.kind is LossKind.SITE:
        return Part.ARBITER if design.site(loss.id).role is SiteRole.THIRD else Part.SITE
    if loss.kind is not LossKind.LINK:
        return _BY_KIND.get(loss.kind, Part.ARBITER)
    links = (
        (Part.ROUTE if len(design.network_links) > 1 else Part.LAN, design.network_links),
        (Part.REPLICATION, design.replication_links),
        (Part.ARBITER, design.witness_paths),
    )
    return next((part for part, members in links if any(link.id == loss.id for link in members)), Part.SERVER_PATHS)
