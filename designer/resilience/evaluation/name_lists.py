"""Lists of element names for use in sentences. Long lists are shortened to counts."""

from collections import Counter
from collections.abc import Callable, Iterable, Sequence

from designer.base.ids import natural_key
from designer.base.texts import Message, as_message, msg, msg_n
from designer.model.design import Design

_MAX_NAMED_NODES = 4
_LISTED = 6
_AllNodesPhrase = Callable[[int, str], Message]
"""A phrase for all nodes of a site, from their number and its name."""


def nodes_text(design: Design, node_ids: Sequence[str]) -> Message:
    """Name the nodes in the middle of a sentence."""
    return _text(design, node_ids, first=_all, other=_all)


def nodes_opening(design: Design, node_ids: Sequence[str]) -> Message:
    """Name the nodes at the start of a sentence."""
    return _text(design, node_ids, first=_all_opening, other=_all)


def hosts_text(design: Design, node_ids: Sequence[str]) -> Message:
    """Name the nodes as a location, after "on" or "at"."""
    return _text(design, node_ids, first=_on_all, other=_on_all)


def named(design: Design, element_ids: Iterable[str]) -> tuple[str | Message, ...]:
    """List the first few element names, then how many more there are."""
    return abbreviated_list([design.name_of(element_id) for element_id in element_ids])


def sorted_list(names: Iterable[str | Message]) -> tuple[str | Message, ...]:
    """List the first few names in their natural order, whatever the order in which the elements were drawn."""
    return abbreviated_list(sorted(names, key=lambda name: natural_key(str(name))))


def abbreviated_list(names: Sequence[str | Message], *, listed: int = _LISTED) -> tuple[str | Message, ...]:
    """List the first few names, then how many more there are; a dash for none."""
    if not names:
        return ("–",)
    if len(names) <= listed + 1:
        return tuple(names)
    return (*names[:listed], msg_n("{n} more", "{n} more", len(names) - listed))


def _text(design: Design, node_ids: Sequence[str], *, first: _AllNodesPhrase, other: _AllNodesPhrase) -> Message:
    if len(node_ids) <= _MAX_NAMED_NODES:
        return as_message(tuple(map(design.name_of, node_ids)))
    counts: list[Message] = []
    totals = Counter(design.site_by_node.values())
    among = Counter(map(design.site_by_node.get, set(node_ids)))
    for site in design.sites:
        count, total = among[site.id], totals[site.id]
        if count and count == total:
            counts.append((other if counts else first)(count, site.name))
        elif count:
            counts.append(msg("{n} of {total} servers of {site}", n=count, total=total, site=site.name))
    return as_message(tuple(counts))


def _all(n: int, site: str) -> Message:
    return msg_n("the only server of {site}", "all {n} servers of {site}", n, site=site)


def _all_opening(n: int, site: str) -> Message:
    return msg_n("The only server of {site}", "All {n} servers of {site}", n, site=site)


def _on_all(n: int, site: str) -> Message:
    """A separate text, because Czech needs the locative case after "on"."""
    return msg_n("the one server of {site}", "the {n} servers of {site}", n, site=site)
