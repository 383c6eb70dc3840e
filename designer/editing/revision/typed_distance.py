"""Take the first length that is typed on a link between the sites for their distance.

Until the architect states the distance, a usual one is assumed. Whoever then types 70 km on the link has stated it, and
the documents must not go on asking for it. Once it is stated, a link's length is only that of its cable.
"""

from designer.model.design import Design
from designer.model.project import Project
from designer.model.value_kind import ValueKind
from designer.planning.extent import inter_site_links
from designer.planning.sizing.distance import is_distance_assumed, with_site_distance


def with_distance_from_link(before: Project, edited: Project) -> Project:
    for old in before.designs:
        new = next((design for design in edited.designs if design.id == old.id), old)
        if new is not old and is_distance_assumed(old) and (typed_km := _newly_typed_km(old, new)):
            edited = edited.with_design(with_site_distance(new, typed_km))
    return edited


def _newly_typed_km(old: Design, new: Design) -> int:
    """Return 0 if none was typed. A typed 0 is left to the Requirements page, since it changes the kind of link."""
    old_lengths = {link.id: link.distance_km for link in inter_site_links(old)}
    typed_km = 0
    for link in inter_site_links(new):
        has_changed = link.id in old_lengths and link.distance_km != old_lengths[link.id]
        if has_changed and ValueKind.DISTANCE in link.set_values:
            typed_km = max(typed_km, link.distance_km)
    return typed_km
