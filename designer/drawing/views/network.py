"""The network view: the sites with their switches and nodes, the circuits between them, and the table of networks."""

from collections.abc import Iterator, Mapping
from copy import replace
from dataclasses import dataclass

from msgspec import Struct

from designer.base.lazy import cached_property
from designer.base.texts import Message, msg, msg_in, with_dot
from designer.base.units import rate_text
from designer.drawing.graphics.geometry import Point, Rect, around, rounded_polyline, rounded_rectangle
from designer.drawing.graphics.ink import Role, Stroke
from designer.drawing.graphics.marks import Path, bounds_of
from designer.drawing.graphics.ruler import elided
from designer.drawing.graphics.scene import LABEL_Z, LINE_Z, SceneItem
from designer.drawing.symbols.display_state import Health
from designer.drawing.symbols.legend import legend_item
from designer.drawing.symbols.link import CORNER, LinkKind, quality_text, stroke_of
from designer.drawing.symbols.pill import LABEL_HEIGHT, label, label_style, label_width
from designer.drawing.views.frame import HEAD, PADDING, PAPER_WIDTH, Frame, line_entries, rates_text
from designer.drawing.views.network_site import SitePlan
from designer.drawing.views.network_table import table_items
from designer.planning.network.cables import Cable, CableUse

_WIDEST = 1400.0
"""A view that would be wider draws equal nodes once, however few they are."""
_LEAST_FULL_WIDTH = 900.0
"""Gives a small design the shape of a screen or a slide."""
_LANE, _GUTTER_STEP, _PIN_STEP, _WIDEST_NAME = 26.0, 12.0, 14.0, 120.0
_OVERHANG = 50.0
"""How far a label may reach into each site, if the sites then fit a page side by side."""
_LINES_WITH_SWITCHES = {
    Role.PRIMARY: msg_in("in a legend", "cables of switch {side}", side="A"),
    Role.THIRD: msg_in("in a legend", "cables of switch {side}", side="B"),
    Role.DIM: msg_in("in a legend", "peer link or uplink"),
    Role.REPLICATION: msg_in("in a legend", "replication"),
}
_LINES_WITHOUT_SWITCHES = {
    Role.PRIMARY: msg_in("in a legend", "link between the sites"),
    Role.DIM: msg_in("in a legend", "connection of a server"),
}


class _Span(Struct, frozen=True):
    """A route, or a replication link's circuits between two switches. ``id`` is the link's, ``key`` the line's."""

    id: str
    key: str
    name: str
    a: str
    b: str
    switches: tuple[str, ...]
    rate: Message
    role: Role | None = None


def network_items(frame: Frame) -> Iterator[SceneItem]:
    """Yield the items of the network view."""
    layout = _Layout(frame)
    if layout.row_width > _WIDEST:
        layout = _Layout(replace(frame, is_compact=True))
    items: list[SceneItem] = []
    for site_id, plan in layout.plans.items():
        items += frame.site_item(plan.site, layout.sites[site_id]), *plan.items(layout.content(site_id))
    for lane, link in enumerate(layout.routes):
        items += layout.route_items(link, lane)
    yield from items
    whole = around(layout.sites.values())
    table_top = whole.bottom + PADDING
    meanings = _LINES_WITH_SWITCHES if frame.design.switches else _LINES_WITHOUT_SWITCHES
    if frame.has_legend and (entries := line_entries(items, meanings)):
        yield (legend := legend_item(entries, items, frame.lettering))
        table_top = legend.bounds.bottom + PADDING / 2
    yield from table_items(frame, table_top, max(whole.width, PAPER_WIDTH - 2 * _LANE))


@dataclass(frozen=True)
class _Layout:
    """Places the sites side by side or, if a compact view is then too wide for a page, one below the other."""

    frame: Frame

    @cached_property
    def plans(self) -> Mapping[str, SitePlan]:
        return {site.id: SitePlan(self.frame, site) for site in self.frame.sites}

    @cached_property
    def routes(self) -> tuple[_Span, ...]:
        """The routes and then the replication circuits; each has a lane above the switches, the first the lowest."""
        design, circuits = self.frame.design, dict[tuple[str, str, str], list[Cable]]()
        spans = [
            _Span(link.id, link.id, link.name, link.a, link.b, link.switches, rate_text(link.rate_mbit))
            for link in design.network_links
        ]
        for cable in self.frame.cables:
            if cable.use is CableUse.REPLICATION and cable.link is not None:
                circuits.setdefault((cable.link, cable.a.element, cable.b.element), []).append(cable)
        for (link_id, near, far), cables in circuits.items():
            a, b, name = design.switch(near).site, design.switch(far).site, design.name_of(link_id)
            key = f"{link_id}@{near}:{far}" if any(span.id == link_id for span in spans) else link_id
            spans.append(_Span(link_id, key, name, a, b, (near, far), rates_text(cables), Role.REPLICATION))
        return tuple(span for span in spans if {span.a, span.b} <= self.plans.keys())

    @property
    def row_width(self) -> float:
        return sum(plan.width + self._gap for plan in self.plans.values()) - self._gap

    @cached_property
    def sites(self) -> Mapping[str, Rect]:
        plans, rects = self.plans.values(), {}
        rect = Rect(-self._gap, -PADDING, 0, 0)
        least_width = PAPER_WIDTH - 2 if self.frame.is_compact else _LEAST_FULL_WIDTH
        spare = max(least_width - self.row_width, 0) / max(len(plans), 1)
        for plan in plans:
            if self._is_stacked:
                width = max(PAPER_WIDTH - 2 * _LANE, *(other.width for other in plans))
                rect = Rect(0, rect.bottom + PADDING, width, self._head + plan.height)
            else:
                height = self._head + max(other.height for other in plans)
                rect = Rect(rect.right + self._gap, 0, plan.width + spare, height)
            rects[plan.site.id] = rect
        return rects

    def content(self, site_id: str) -> Rect:
        site = self.sites[site_id]
        return Rect(site.x, site.y + self._head, site.width, site.height - self._head)

    def route_items(self, link: _Span, lane: int) -> Iterator[SceneItem]:
        """Yield a route's line and its label."""
        (pin, start), (other_pin, end) = sorted(self._end(link, side, lane) for side in (0, 1))
        first = min(self.sites[link.a], self.sites[link.b], key=lambda rect: (rect.x, rect.y))
        text = self._text(link, self._facts(link))
        if self._is_stacked:
            gutter = first.right + (len(self.routes) - lane) * _GUTTER_STEP
            points = [pin, start, Point(gutter, start.y), Point(gutter, end.y), end, other_pin]
            left = first.right - label_width(self.frame.lettering, text) / 2
            centre = Point(left - PADDING, min(start.y, end.y))
        else:
            points, centre = [pin, start, end, other_pin], Point(first.right + self._gap / 2, start.y)
        stroke, curve = self._stroke(link), rounded_polyline(points, CORNER)
        marks, hint = (Path(curve, None, stroke),), msg("{name} – {facts}", name=link.name, facts=self._facts(link))
        is_cut = self.frame.is_down(link.id)
        yield SceneItem(
            link.key, link.id, LINE_Z, marks, curve, bounds_of(marks), is_line=True, hint=hint, is_alarming=is_cut
        )
        whole = with_dot(link.name, self._facts(link))
        pill = label(self.frame.lettering, text, centre, role=stroke.role, whole=whole)
        outline = rounded_rectangle(pill.rect, LABEL_HEIGHT / 2)
        yield SceneItem(f"{link.key}:label", link.id, LABEL_Z, pill.marks, outline, bounds_of(pill.marks), hint=hint)

    @cached_property
    def _gap(self) -> float:
        texts = (self._text(link, link.rate) for link in self.routes)
        widths = (label_width(self.frame.lettering, text) for text in texts)
        usual = max(widths, default=_LANE) + 2 * CORNER
        room = PAPER_WIDTH - 2 - sum(plan.width for plan in self.plans.values())
        return room if self.frame.is_compact and max(usual - 2 * _OVERHANG, _LANE) <= room < usual else usual

    @property
    def _head(self) -> float:
        return HEAD + _LANE * (self._core_lanes + len(self.routes)) - CORNER * bool(self.routes)

    @property
    def _core_lanes(self) -> int:
        """The core network takes the lane next to the switches."""
        return int(bool(self.frame.design.switches))

    @property
    def _is_stacked(self) -> bool:
        return self.frame.is_compact and not self.frame.is_on_screen and self.row_width > PAPER_WIDTH

    def _end(self, link: _Span, side: int, lane: int) -> tuple[Point, Point]:
        """Return where a route leaves its switch, and the point above in its lane. Without one, it leaves the core."""
        site_id, switch = (link.a, link.b)[side], link.switches[side] if link.switches else None
        box = self.content(site_id)
        twins = [other for other in self.routes if (switch in other.switches if switch else not other.switches)]
        rects = self.plans[site_id].switch_rects(box)
        rect = rects.get(switch or site_id) or self.plans[site_id].core_rect(box) or next(iter(rects.values()))
        x = rect.centre.x + ((len(twins) - 1) / 2 - twins.index(link)) * _PIN_STEP * (1 if box.x == 0 else -1)
        return Point(x, rect.y), Point(x, box.y - (self._core_lanes + lane + 0.6) * _LANE)

    def _is_dead(self, link: _Span) -> bool:
        return any(map(self.frame.is_down, (link.id, *link.switches)))

    def _stroke(self, link: _Span) -> Stroke:
        if self._is_dead(link):
            return stroke_of(LinkKind.LAN, Health.DOWN)
        if link.id in self.frame.condition.qualities:
            return stroke_of(LinkKind.LAN, Health.DEGRADED)
        return Stroke(link.role or self.plans[link.a].roles.get(next(iter(link.switches), ""), Role.PRIMARY), 2.4)

    def _facts(self, link: _Span) -> Message:
        if self._is_dead(link):
            return msg_in("state of a line", "cut")
        quality = self.frame.condition.qualities.get(link.id)
        return link.rate if quality is None else quality_text(quality)

    def _text(self, link: _Span, facts: Message) -> Message:
        lettering, style = self.frame.lettering, label_style(Role.TEXT)
        name = elided(lettering.ruler, link.name, _WIDEST_NAME, size=style.size, face=style.face, is_name=True)
        return with_dot(name, facts)
