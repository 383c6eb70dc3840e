"""A failure named by its class, such as "the third site, then a site", and never by its elements."""

from collections import Counter
from collections.abc import Sequence
from enum import Enum, auto
from functools import reduce

from designer.assessment.by_architecture import failure_words_of
from designer.assessment.effects import FailureKind
from designer.base.texts import Message, as_message, msg, msg_in, msg_n
from designer.infrastructure.storage.racks import SiteText, worded_for
from designer.infrastructure.topology.carriers import is_cut_with_routes
from designer.model.design import Design
from designer.model.site import SiteRole
from designer.resilience.cluster.fault_syntax import Instant, Loss, LossKind, failing

Event = tuple[Instant, ...]
FAILURE_TITLES: dict[FailureKind, Message | SiteText] = {
    FailureKind.NODE: msg("A server fails"),
    FailureKind.SITE: SiteText(msg("A site is lost"), msg("A rack is lost")),
    FailureKind.LINK: msg("A link or switch fails"),
    FailureKind.ARRAY: msg("An array or drive fails"),
}


class PartClass(Enum):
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
    THREE_SERVERS = auto()
    SITE_SERVERS = auto()
    ROUTES = auto()
    ALL_LINKS = auto()
    SWITCHES = auto()
    FABRIC = auto()
    ARRAYS = auto()


Parts = tuple[tuple[PartClass, ...], ...]
"""A class of events: what fails together, one instant after the other."""

_NAMES: dict[PartClass, Message | SiteText] = {
    PartClass.SERVER: msg_in("what fails", "a server"),
    PartClass.SITE: SiteText(msg_in("what fails", "a site"), msg_in("what fails", "a rack")),
    PartClass.ARRAY: msg_in("what fails", "an array"),
    PartClass.DRIVE: msg_in("what fails", "a drive"),
    PartClass.ROUTE: msg_in("what fails", "a switch or a link"),
    PartClass.REPLICATION: msg_in("what fails", "replication"),
    PartClass.PATH: msg_in("what fails", "a path to the storage"),
    PartClass.SERVER_PATHS: msg_in("what fails", "a server's whole storage connection"),
    PartClass.SERVERS: msg_in("what fails", "two servers"),
    PartClass.THREE_SERVERS: msg_in("what fails", "three servers"),
    PartClass.SITE_SERVERS: SiteText(
        msg_in("what fails", "all servers of a site"), msg_in("what fails", "all servers of a rack")
    ),
    PartClass.ROUTES: msg_in("what fails", "all LAN routes"),
    PartClass.ALL_LINKS: SiteText(
        msg_in("what fails", "all links between the sites"), msg_in("what fails", "all links between the racks")
    ),
    PartClass.SWITCHES: SiteText(
        msg_in("what fails", "all switches of a site"), msg_in("what fails", "all switches of a rack")
    ),
    PartClass.FABRIC: msg_in("what fails", "a site's storage network"),
    PartClass.ARRAYS: msg_in("what fails", "both arrays"),
}
_SERVERS_APART = SiteText(
    msg_in("what fails", "two servers at different sites"), msg_in("what fails", "two servers in different racks")
)
_BY_KIND = {
    LossKind.NODE: PartClass.SERVER,
    LossKind.NODES: PartClass.SITE_SERVERS,
    LossKind.ARRAY: PartClass.ARRAY,
    LossKind.DRIVE: PartClass.DRIVE,
    LossKind.SWITCH: PartClass.ROUTE,
    LossKind.ROUTE: PartClass.ROUTE,
    LossKind.PATH: PartClass.PATH,
    LossKind.FABRIC: PartClass.FABRIC,
    LossKind.FABRIC_SHARED: PartClass.FABRIC,
}
_ARBITERS = {
    LossKind.WITNESS: msg_in("what fails", "the witness"),
    LossKind.MEDIATOR: msg_in("what fails", "the mediator"),
}
_SEVERAL = {PartClass.SERVER: PartClass.SERVERS, PartClass.ARRAY: PartClass.ARRAYS, PartClass.ROUTE: PartClass.SWITCHES}
_PLURAL = frozenset(
    {
        PartClass.SERVERS,
        PartClass.THREE_SERVERS,
        PartClass.SITE_SERVERS,
        PartClass.ROUTES,
        PartClass.ALL_LINKS,
        PartClass.SWITCHES,
        PartClass.ARRAYS,
    }
)


def parts_of(design: Design, event: Event) -> Parts:
    return tuple(_parts_at(design, instant) for instant in event)


def class_name(design: Design, parts: Parts, events: Sequence[Event] = ()) -> Message:
    """Name a class in lower case, for a table. A site is named if all its ``events`` strike the same."""
    steps = (as_message(_names(design, step, [event[at] for event in events])) for at, step in enumerate(parts))
    return reduce(lambda first, second: msg("{first}, then {second}", first=first, second=second), steps)


def happening(design: Design, events: Sequence[Event]) -> Message:
    """Word the events of one class as a lower-case clause."""
    *earlier, last = parts_of(design, events[0])
    names = _names(design, last, [event[-1] for event in events])
    if last == (PartClass.SITE,):
        clause = msg("{site} is lost", site=names[0])
    elif len(last) > 1:
        clause = msg("{parts} fail together", parts=names)
    else:
        clause = msg_n("{part} fails", "{part} fail", 1 + (last[0] in _PLURAL), part=names[0])
    if not earlier:
        return clause
    if earlier == [last] and last == (PartClass.SERVER,):
        return msg("a server fails while another is down")
    return msg("{clause} while {part} is down", clause=clause, part=class_name(design, tuple(earlier), events))


def _names(design: Design, parts: Sequence[PartClass], instants: Sequence[Instant]) -> tuple[Message, ...]:
    losses = [loss for instant in instants for loss in instant]
    sites = {loss.id for loss in losses if part_of(design, loss) is PartClass.SITE}
    site = _name(design, PartClass.SITE)
    if len(sites) == 1:
        site = failure_words_of(design).site_name(design, design.site(sites.pop()))
    return tuple(site if part is PartClass.SITE else _name(design, part) for part in parts)


def _name(design: Design, part: PartClass) -> Message:
    if part is PartClass.LAN:
        return failure_words_of(design).only_link
    if part is PartClass.SERVERS and design.is_stretched:  # two of one site are not evaluated
        return worded_for(_SERVERS_APART, design)
    if part is PartClass.ROUTE and len(design.network_links) < 2:
        return failure_words_of(design).switch
    if part is PartClass.ROUTE and not design.switches:  # no switch has been evaluated
        return msg_in("what fails", "a network link")
    if part is not PartClass.ARBITER:
        return worded_for(_NAMES[part], design)
    third = design.site_with_role(SiteRole.THIRD)
    arbiters = [arbiter for arbiter in (design.witness, design.mediator) if arbiter is not None]
    if third is not None and all(arbiter.site == third.id for arbiter in arbiters):
        return msg_in("what fails", "the third site")
    if len(arbiters) > 1:
        return msg_in("what fails", "the witness or mediator")
    return _ARBITERS[LossKind.MEDIATOR] if design.witness is None else _ARBITERS[LossKind.WITNESS]


def _parts_at(design: Design, instant: Instant) -> tuple[PartClass, ...]:
    counts = Counter(part_of(design, loss) for loss in instant)
    if counts == {PartClass.SERVER: 3}:
        return (PartClass.THREE_SERVERS,)
    routes = set(failing(design.network_links))
    if routes and routes <= set(instant):
        takes_replication = counts.pop(PartClass.REPLICATION, 0) or (
            len(routes) > 1 and all(is_cut_with_routes(design, link) for link in design.replication_links)
        )
        counts[PartClass.ROUTE if len(routes) > 1 else PartClass.LAN] -= len(routes)
        counts[PartClass.ALL_LINKS if takes_replication else PartClass.ROUTES if len(routes) > 1 else PartClass.LAN] = 1
    parts = (_SEVERAL.get(part, part) if count > 1 else part for part, count in counts.items() if count)
    return tuple(sorted(parts, key=lambda part: (part is PartClass.ARBITER, part.value)))


def part_of(design: Design, loss: Loss) -> PartClass:
    """Return the class of one failed part."""
    if loss.kind is LossKind.SITE:
        return PartClass.ARBITER if design.site(loss.id).role is SiteRole.THIRD else PartClass.SITE
    if loss.kind is not LossKind.LINK:
        return _BY_KIND.get(loss.kind, PartClass.ARBITER)
    links = (
        (PartClass.ROUTE if len(design.network_links) > 1 else PartClass.LAN, design.network_links),
        (PartClass.REPLICATION, design.replication_links),
        (PartClass.ARBITER, design.witness_paths),
    )
    return next(
        (part for part, members in links if any(link.id == loss.id for link in members)), PartClass.SERVER_PATHS
    )
