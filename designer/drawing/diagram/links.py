"""The lines of a diagram while they are routed around its symbols, and the places of their labels."""

from collections.abc import Iterator, Sequence
from copy import copy, replace
from dataclasses import dataclass, field
from itertools import pairwise

from designer.base.texts import Message, msg, msg_in
from designer.base.units import milliseconds_text, rate_text
from designer.drawing.diagram.arbiter_box import arbiter_box, boxed
from designer.drawing.diagram.placement import Placing
from designer.drawing.graphics.geometry import (
    Point,
    Rect,
    around,
    crosses,
    distance,
    joined,
    length_of,
    point_along,
    rectangle,
    rounded_polyline,
)
from designer.drawing.graphics.ink import Role, Stroke
from designer.drawing.graphics.lettering import Lettering, baseline
from designer.drawing.graphics.marks import Mark, Text, bounds_of
from designer.drawing.graphics.scene import LABEL_Z, LINE_Z, SceneItem
from designer.drawing.routes.routing import (
    LinkRouter,
)
from designer.drawing.symbols.display_state import AS_DESIGNED, DisplayState, Health
from designer.drawing.symbols.link import CORNER, LinkKind, cross, stroke_of
from designer.drawing.symbols.pill import label, label_height, label_style, label_width
from designer.model.design import Design
from designer.model.link import SanLink
from designer.planning.auto_layout import SITE_GAP, SITE_HEAD
from designer.planning.sizing.distance import stated_distance_km

BUS_RISE = 8.0
"""How far above its nodes a LAN runs at least."""

_LABEL_SHARES = (0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74)
_CAPTION_ROOM, _CAPTION_GAP, _CAPTION_LEADING = SITE_GAP - 12.0, 6.0, 1.25
_LINE_GROWTH = 0.75
"""Lines grow less than text, as an exponent."""


@dataclass(slots=True)
class LinkPainter:
    """Collects the lines and labels of one design. ``revealed`` are the elements whose details are drawn."""

    design: Design
    placing: Placing
    condition: DisplayState
    lettering: Lettering
    router: LinkRouter = field(init=False)
    labels: list[Rect] = field(default_factory=list)
    items: list[SceneItem] = field(default_factory=list)
    kinds: set[LinkKind] = field(default_factory=set)
    revealed: frozenset[str] = frozenset()
    drawn: dict[str, tuple[Point, ...]] = field(init=False)
    whole_paths: dict[str, tuple[Point, ...]] = field(default_factory=dict)
    """The routes of the lines that are shown only :meth:`outside_arbiters`, by their keys."""

    def __post_init__(self) -> None:
        self.drawn = {
            route.link: tuple(Point(float(point.x), float(point.y)) for point in route.waypoints)
            for route in self.design.layout.routes
        }
        self.router = LinkRouter(tuple(self.placing.cards.values()), tuple(self.placing.sites.values()))

    def renamed(self, design: Design) -> LinkPainter:
        """Copy the wiring for a design that differs only in the names and values of the connected elements."""
        changed = {new.id for old, new in zip(self.design.nodes, design.nodes, strict=True) if old.name != new.name}
        changed |= {new.id for old, new in zip(self.design.arrays, design.arrays, strict=True) if old.name != new.name}
        hints = {
            link.id: san_hint(link, design.name_of(link.node), design.name_of(link.array))
            for link in design.san_links
            if link.node in changed or link.array in changed
        }
        other = copy(self)
        other.design, other.labels, other.kinds = design, list(self.labels), set(self.kinds)
        other.items = [
            replace(item, hint=hints[item.key]) if item.key in hints and not item.ends else item for item in self.items
        ]
        return other

    def outside_arbiters(self, points: Sequence[Point]) -> tuple[Point, ...]:
        """Cut off the ends of a route that the box of the witness and the mediator covers at this text size."""
        if (box := arbiter_box(self.design)) is None:
            return tuple(points)
        rect = boxed(self.placing, box, self.lettering).cards[box.arbiters[0].id]
        return _from_edge(_from_edge(tuple(points), rect)[::-1], rect)[::-1]

    def place_label(self, texts: Sequence[Message | str], points: Sequence[Point]) -> tuple[Message | str, Point]:
        """Return the longest of the texts (given longest first) that fits on the path, and its centre.

        Symbols and other labels are never covered if any position is free of them. Gaps between sites are preferred to
        site frames.
        """
        best: tuple[float, int, Point] | None = None
        for number, text in enumerate(texts):
            width, height = label_width(self.lettering, text), label_height(self.lettering)
            for at in _label_spots(points):
                rect = Rect(at.x - width / 2, at.y - height / 2, width, height)
                corners = sum(rect.grown(6).holds(corner) for corner in points[1:-1])
                cost = self._label_cost(rect) + 3.0 * corners
                if best is None or cost < best[0]:
                    best = (cost, number, at)
                if cost == 0:
                    return text, at
        if best is None:
            return texts[0], points[0]
        return texts[best[1]], best[2]

    def add_label(
        self,
        element_id: str,
        texts: Sequence[Message | str],
        points: Sequence[Point],
        *,
        role: Role,
        cut: bool = False,
        captions: Sequence[Message | str] = (),
    ) -> None:
        """Put a label on a path if it has room there; ``cut`` adds a cross beside it.

        The ``captions``, such as a typed name, stand above the label, except those that it says itself.
        """
        text, at = self.place_label(texts, points)
        shown = label(self.lettering, text, at, role=role)
        if not self.has_room_for(shown.rect):
            return
        # Large labels of two routes are taller than the distance between their lines.
        if above := [other for other in self.labels if other.overlaps(shown.rect) and other.bottom < at.y]:
            at = Point(at.x, around(above).bottom + shown.rect.height / 2 + 1)
            shown = label(self.lettering, text, at, role=role)
        said = self.lettering.shown(text).split(" · ")
        unsaid = [caption for caption in captions if self.lettering.shown(caption) not in said]
        lines = self._caption_lines(unsaid, shown.rect, points, role)
        rects = (shown.rect, bounds_of(lines)) if lines else (shown.rect,)
        self.labels += rects
        marks = (*cross(_beside(shown.rect, points)), *shown.marks, *lines) if cut else (*shown.marks, *lines)
        key, outline = f"{element_id}:label", joined(map(rectangle, rects))
        self.items.append(SceneItem(key, element_id, LABEL_Z, marks, outline, bounds_of(marks), hint=texts[0]))

    def _caption_lines(
        self, captions: Sequence[Message | str], pill: Rect, points: Sequence[Point], role: Role
    ) -> tuple[Text, ...]:
        """Write a line for each caption: above the pill, else below or beside it, clear of the path and the cards."""
        if not captions:
            return ()
        style = label_style(role)
        size = self.lettering.size(style)
        pitch = _CAPTION_LEADING * size
        width = min(max(self.lettering.width(caption, style) for caption in captions), _CAPTION_ROOM)
        height = len(captions) * pitch
        left = self._off_the_sites(Rect(pill.centre.x - width / 2, pill.y, width, pill.height)).x
        above = Rect(left, pill.y - _CAPTION_GAP - height, width, height)
        below = Rect(left, pill.bottom + _CAPTION_GAP, width, height)
        beside = Rect(pill.right + _CAPTION_GAP, pill.centre.y - height / 2, width, height)
        for box in (above, below, beside):
            is_on_path = any(crosses(start, end, box) for start, end in pairwise(points))
            if is_on_path or self.router.count_near(box, 0) or any(map(box.overlaps, self.labels)):
                continue
            lines = []
            for row, caption in enumerate(captions):
                at = Point(box.centre.x, baseline(box.y + (row + 0.5) * pitch, size))
                lines.append(self.lettering.line(caption, at, style, anchor="middle", room=_CAPTION_ROOM))
            return tuple(lines)
        return ()

    def _off_the_sites(self, text: Rect) -> Rect:
        """Move a text sideways into the gap, if only its end reaches into a site."""
        for site in self.placing.sites.values():
            if text.overlaps(site, _CAPTION_GAP) and text.centre.x > site.right:
                return text.moved(site.right + _CAPTION_GAP - text.x, 0)
            if text.overlaps(site, _CAPTION_GAP) and text.centre.x < site.x:
                return text.moved(site.x - _CAPTION_GAP - text.right, 0)
        return text

    def has_room_for(self, text: Rect) -> bool:
        """Whether to show a text here: an enlarged one goes rather than cover something, except in a simulation."""
        if not self.lettering.is_brief or self.condition is not AS_DESIGNED:
            return True
        headings = (Rect(site.x, site.y, site.width, SITE_HEAD) for site in self.placing.sites.values())
        if any(heading.holds(text.centre) for heading in headings):
            return False
        return not self.router.count_near(text, 0) and not any(map(text.overlaps, self.labels))

    def stroke(self, kind: LinkKind, health: Health, *, replicating: bool = True) -> Stroke:
        self.kinds.add(kind)
        return stroke_of(kind, health, replicating=replicating, weight=self.lettering.weight**_LINE_GROWTH)

    def _label_cost(self, rect: Rect) -> float:
        cost = 1000.0 * self.router.count_near(rect, 4)
        cost += sum(500.0 for other in self.labels if rect.overlaps(other, 4))
        sites = self.placing.sites.values()
        if not self.lettering.is_brief:
            return cost + sum(10.0 for site in sites if rect.overlaps(site, 16))
        # A large label may be wider than the gap: cover the frames as little and as evenly as possible.
        covered = (min(rect.right, site.right) - max(rect.x, site.x) for site in sites if rect.overlaps(site))
        return cost + max(covered, default=0.0) / 10

    def add_line(self, element_id: str, marks: tuple[Mark, ...], points: Sequence[Point], hint: Message | str) -> None:
        outline = rounded_polyline(points, CORNER)
        self.items.append(
            SceneItem(element_id, element_id, LINE_Z, marks, outline, bounds_of(marks), is_line=True, hint=hint)
        )

    def is_down(self, *element_ids: str) -> bool:
        """Whether any of these elements has failed or is switched off."""
        return any(self.condition.health_of(key).is_down for key in element_ids)

    def down_health(self, *element_ids: str) -> Health:
        """Return the look of a line that needs all these elements: failed, switched off, or up."""
        healths = {self.condition.health_of(key) for key in element_ids}
        return next((health for health in (Health.DOWN, Health.OFF) if health in healths), Health.UP)

    def waypoints(self, link_id: str) -> tuple[Point, ...]:
        return self.drawn.get(link_id, ())


def san_hint(link: SanLink, a: str, b: str) -> Message:
    return msg("SAN · {a} – {b} · {rate}", a=a, b=b, rate=rate_text(link.rate_mbit))


def link_hint(name: Message | str, rate_mbit: int, rtt_us: int) -> Message:
    """Name a link with its bandwidth and latency."""
    return msg("{name} · {rate} · {delay}", name=name, rate=rate_text(rate_mbit), delay=milliseconds_text(rtt_us))


def distance_text(design: Design) -> Message | None:
    """``60 km``, if the architect has stated a distance between the sites."""
    distance_km = stated_distance_km(design)
    return msg("{value}\u00a0km", value=distance_km) if distance_km else None


def down_texts(name: Message | str) -> tuple[Message | str, ...]:
    return (msg("{name} · cut", name=name), msg_in("state of a line", "cut"))


def _from_edge(points: tuple[Point, ...], rect: Rect) -> tuple[Point, ...]:
    """Let an orthogonal path that starts within the rectangle start where it leaves it."""
    first_outside = next((number for number, point in enumerate(points) if not rect.holds(point)), 0)
    if not first_outside:
        return points
    x, y = points[first_outside]
    return Point(min(max(x, rect.x), rect.right), min(max(y, rect.y), rect.bottom)), *points[first_outside:]


def _label_spots(points: Sequence[Point]) -> Iterator[Point]:
    """Yield label positions on a path: longest segment first, from its middle outwards."""
    pieces = sorted(pairwise(points), key=lambda piece: -distance(*piece))
    for piece in pieces:
        for share in _LABEL_SHARES:
            yield point_along(piece, share)


def _beside(rect: Rect, points: Sequence[Point]) -> Point:
    """Return a point on the path just outside the label."""
    length = length_of(points)
    steps = [point_along(points, number / 60) for number in range(1, 60)] if length else [rect.centre]
    outside = [point for point in steps if not rect.grown(9).holds(point)]
    return min(outside, key=lambda point: distance(point, rect.centre), default=rect.centre)
