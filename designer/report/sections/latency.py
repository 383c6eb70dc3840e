"""The latency between the sites: the most that the design tolerates, and what to expect.

The limits are those of :mod:`designer.assessment.latency_limits`. A link's own latency is no limit:
it is only an estimate from the distance, or an assumption while the distance is not known.
"""

from collections.abc import Iterator, Sequence

from designer.assessment.latency_limits import latency_limits
from designer.base.grouping import multimap
from designer.base.texts import Message, as_message, msg, with_aside
from designer.base.units import milliseconds_text
from designer.infrastructure.topology.carriers import carriers_of
from designer.model.design import Design
from designer.model.link import NetworkLink, ReplicationLink
from designer.planning.extent import inter_site_links
from designer.planning.sizing.distance import is_latency_assumed


def stretched_latency(design: Design) -> Iterator[Message]:
    """Yield the limits of a cluster that spans the links, and then what to expect; nothing without links."""
    links = _ordered_links(design)
    if not links:
        return
    yield from (limit.text for limit in latency_limits(design).distinct)
    yield from _expected(design, links)
    if assumed := [link for link in links if is_latency_assumed(design, link)]:
        yield msg(
            "The distance is not known, so this document assumes a link latency of {rtt}.",
            rtt=_latencies(assumed, with_names=assumed != links),
        )


def standby_latency(design: Design) -> Iterator[Message]:
    """The same between two clusters, where nothing waits for the link."""
    if links := _ordered_links(design):
        yield msg("Replication is asynchronous, so the design sets no limit on latency.")
        yield from _expected(design, links)


def _ordered_links(design: Design) -> list[NetworkLink | ReplicationLink]:
    return [link for link in inter_site_links(design) if not _is_carried(design, link)]


def _expected(design: Design, links: list[NetworkLink | ReplicationLink]) -> Iterator[Message]:
    if known := [link for link in links if not is_latency_assumed(design, link)]:
        yield msg("The expected latency is {rtt}.", rtt=_latencies(known, with_names=known != links))


def _is_carried(design: Design, link: NetworkLink | ReplicationLink) -> bool:
    return isinstance(link, ReplicationLink) and bool(carriers_of(design, link))


def _latencies(links: Sequence[NetworkLink | ReplicationLink], *, with_names: bool) -> Message:
    """Give the one latency, or each with the links that have it."""
    names = multimap((link.rtt_us, link.name) for link in links)
    if len(names) == 1 and not with_names:
        return milliseconds_text(links[0].rtt_us)
    each = (with_aside(milliseconds_text(rtt), tuple(own)) for rtt, own in names.items())
    return as_message(tuple(each))
