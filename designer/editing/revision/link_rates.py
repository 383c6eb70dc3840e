"""Repeat a rate that is typed on a link between the sites in the other variants of that architecture.

They would use the same lines, so a rate in only one of them would distort the comparison. As with a fact, a link
follows only if it agreed before: both rates were automatic, or both were set to the same number. A proposal gets
the typed rates too.
"""

from collections.abc import Sequence

from msgspec import Struct

from designer.editing.support.lookups import with_element
from designer.infrastructure.topology.carriers import is_on_routes
from designer.model.design import Design
from designer.model.link import NetworkLink, ReplicationLink
from designer.model.set_values import as_automatic, set_rate_mbit
from designer.model.value_kind import ValueKind
from designer.planning.extent import inter_site_links
from designer.planning.generate import generate_values
from designer.planning.sizing.links import with_set_rate

_Link = NetworkLink | ReplicationLink


class _RateChange(Struct, frozen=True):
    """A link's set rate before and after the edit; None stands for automatic."""

    old_mbit: int | None
    new_mbit: int | None


def with_edited_rates(design: Design, before: Design, after: Design) -> Design:
    """Return the design with the rates that were set or released in another; the very same one if it takes none."""
    are_links_unchanged = inter_site_links(before) == inter_site_links(after)
    if are_links_unchanged or design.architecture is not after.architecture:
        return design
    for link in _bought_links(design):
        change = _change_for(design, link, before, after)
        if change is None or change.old_mbit == change.new_mbit or set_rate_mbit(link) != change.old_mbit:
            continue
        if change.new_mbit is None:
            released = with_element(design, as_automatic(link, ValueKind.BANDWIDTH))
            design = generate_values(released, [(link.id, ValueKind.BANDWIDTH)])
        else:
            design = with_set_rate(design, (link.id,), change.new_mbit)
    return design


def takes_rate(other: Design, design: Design, link: _Link) -> bool:
    """Whether a rate that is typed on this link of the design reaches the ``other`` variant."""
    if other.architecture is not design.architecture or link not in _bought_links(design):
        return False
    alike = (twin for twin in _bought_links(other) if _sort_of(other, twin) == _sort_of(design, link))
    return any(set_rate_mbit(twin) == set_rate_mbit(link) for twin in alike)


def with_typed_rates(design: Design, variants: Sequence[Design]) -> Design:
    """Give each link of a new design the typed rate of the first variant of its architecture that has such links."""
    peers = [variant for variant in variants if variant.architecture is design.architecture]
    for link in _bought_links(design):
        rate_mbit = _typed_mbit(design, link, peers)
        if rate_mbit is not None:
            design = with_set_rate(design, (link.id,), rate_mbit)
    return design


def _typed_mbit(design: Design, link: _Link, peers: Sequence[Design]) -> int | None:
    """Return the set rate of all of a peer's links of this sort or, if they differ, of the one with this id."""
    sort = _sort_of(design, link)
    for peer in peers:
        rates = {other.id: set_rate_mbit(other) for other in _bought_links(peer) if _sort_of(peer, other) == sort}
        if rates:
            distinct = set(rates.values())
            return distinct.pop() if len(distinct) == 1 else rates.get(link.id)
    return None


def _change_for(design: Design, link: _Link, before: Design, after: Design) -> _RateChange | None:
    """Return the change of all the edited variant's links of this sort or, if they differ, of the one with this id."""
    old_by_id = {old.id: old for old in _bought_links(before)}
    changes = {}
    for edited in _bought_links(after):
        if edited.id in old_by_id and _sort_of(after, edited) == _sort_of(design, link):
            changes[edited.id] = _RateChange(set_rate_mbit(old_by_id[edited.id]), set_rate_mbit(edited))
    distinct = set(changes.values())
    return distinct.pop() if len(distinct) == 1 else changes.get(link.id)


def _bought_links(design: Design) -> list[_Link]:
    """An owned link's rate is shared with the owned equipment."""
    return [link for link in inter_site_links(design) if not link.owned]


def _sort_of(design: Design, link: _Link) -> tuple[object, ...]:
    """All routes are alike. A replication link's rate is a total, which suits only the same paths."""
    if isinstance(link, NetworkLink):
        return ()
    return link.protocol, link.paths, is_on_routes(design, link)
