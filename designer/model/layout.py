"""Diagram layout: symbol positions and link waypoints, in points with y pointing down."""

from operator import not_

from pydantic import Field

from designer.base.frozen import Frozen
from designer.base.ids import IdText

_MAX_COORDINATE = 1_000_000


class Place(Frozen):
    """Top left corner of an element's symbol, and its size if it has one of its own (sites, notes, frames).

    A site is at least this large, and encloses its members. In a variant with fewer nodes it is smaller, unless it is
    ``sized_by_hand``. A box under a card gives way, unless it ``may_overlap`` because the user has put them so.
    A box or note of the network or storage view has its place in the full form of that view.

    A frame's ``members`` may name elements that only other variants have. None stands for what it encloses.
    """

    element: IdText
    x: int = Field(ge=-_MAX_COORDINATE, le=_MAX_COORDINATE)
    y: int = Field(ge=-_MAX_COORDINATE, le=_MAX_COORDINATE)
    width: int | None = Field(default=None, ge=1, le=_MAX_COORDINATE)
    height: int | None = Field(default=None, ge=1, le=_MAX_COORDINATE)
    locked: bool = False
    sized_by_hand: bool = False
    may_overlap: bool = Field(default=False, exclude_if=not_)
    members: tuple[IdText, ...] | None = Field(default=None, fail_fast=True)


class Waypoint(Frozen):
    """A point that a link is drawn through."""

    x: int = Field(ge=-_MAX_COORDINATE, le=_MAX_COORDINATE)
    y: int = Field(ge=-_MAX_COORDINATE, le=_MAX_COORDINATE)


class Route(Frozen):
    """The waypoints of one link, in order from its first end."""

    link: IdText
    waypoints: tuple[Waypoint, ...] = Field(default=(), fail_fast=True)


class Layout(Frozen):
    """Element positions and link routes. An element without a position is laid out automatically.

    ``switch_order`` lists the switches that the user has put in order in the network view, from left to right.
    """

    places: tuple[Place, ...] = Field(default=(), fail_fast=True)
    routes: tuple[Route, ...] = Field(default=(), fail_fast=True)
    switch_order: tuple[IdText, ...] = Field(default=(), fail_fast=True, exclude_if=lambda order: not order)

    def place_of(self, element_id: str) -> Place | None:
        return next((place for place in self.places if place.element == element_id), None)

    def route_of(self, link_id: str) -> Route | None:
        return next((route for route in self.routes if route.link == link_id), None)

    def with_places(self, *moved: Place) -> Layout:
        """A layout in which ``moved`` replace the places of the same elements; new ones come last, in order."""
        by_id = {place.element: place for place in moved}
        kept = tuple(by_id.pop(place.element, place) for place in self.places)
        return self.evolve(places=kept + tuple(place for place in moved if place.element in by_id))

    def with_route(self, route: Route) -> Layout:
        """A layout with the link's route replaced, or dropped when it has no waypoints."""
        kept = tuple(other for other in self.routes if other.link != route.link)
        return self.evolve(routes=(*kept, route) if route.waypoints else kept)

    def without(self, element_ids: frozenset[str]) -> Layout:
        """Return the layout without the positions and routes of these elements."""
        return self.evolve(
            places=tuple(place for place in self.places if place.element not in element_ids),
            routes=tuple(route for route in self.routes if route.link not in element_ids),
            switch_order=tuple(key for key in self.switch_order if key not in element_ids),
        )
