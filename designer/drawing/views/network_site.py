"""A site in the network view: its switches with their peer link and uplinks, its nodes, and the cables between them."""

from collections.abc import Iterator, Mapping
from copy import replace
from dataclasses import dataclass
from math import ceil

from designer.base.lazy import cached_property
from designer.base.texts import Message, msg, msg_in, msg_n
from designer.drawing.graphics.geometry import Curve, Point, Rect, joined, polyline
from designer.drawing.graphics.ink import Role, Stroke
from designer.drawing.graphics.lettering import baseline
from designer.drawing.graphics.marks import Group, Mark, Path, bounds_of, card
from designer.drawing.graphics.scene import LINE_Z, SceneItem, Spot, placed
from designer.drawing.symbols.display_state import Health
from designer.drawing.symbols.link import LinkKind, stroke_of
from designer.drawing.symbols.pictograms import switch_front
from designer.drawing.views.frame import (
    DIM,
    NAME,
    PADDING,
    RADIUS,
    SHEET_STEP,
    SIDE_ROLES,
    Frame,
    cable_curve,
    rates_text,
)
from designer.drawing.views.network_node import NodeCard, cabling_of
from designer.model.site import Site
from designer.model.switch import Switch
from designer.planning.network.cables import PEER_CABLES, Cable, CableUse, core_id, ports_used
from designer.planning.network.switching import switch_row

_SWITCH_HEIGHT, _SWITCH_WIDTHS, _PEER_GAP = 60.0, (108.0, 168.0), 24.0
_FRONT = Rect(10, 7, 88, 17)
_CABLE_DROP, _CARD_GAP = 48.0, 12.0
_PEER_STEP, _DETOUR_STEP = 7.0, 4.0
_TEXT_MARGINS = 18.0
_CORE_HEIGHT, _CORE_RISE, _CORE_INSET = 19.0, 9.0, 16.0


@dataclass(frozen=True)
class SitePlan:
    """Measures a site's content, and draws it into a ``box`` below the site's header and the routes."""

    frame: Frame
    site: Site

    @cached_property
    def switches(self) -> tuple[Switch, ...]:
        return switch_row(self.frame.design, self.site.id)

    @cached_property
    def roles(self) -> Mapping[str, Role]:
        """The colour of each switch's cables. A switch keeps it when it is moved in the row."""
        listed = self.frame.design.switches_in(self.site.id)
        return {switch.id: SIDE_ROLES[at % len(SIDE_ROLES)] for at, switch in enumerate(listed)}

    @cached_property
    def width(self) -> float:
        switches = max(len(self.switches), 2) * (self._least_switch_width + _PEER_GAP) - _PEER_GAP
        return max(switches, self._cards_width) + 2 * PADDING

    @property
    def height(self) -> float:
        return (
            _SWITCH_HEIGHT
            + _CABLE_DROP
            + max((node_card.height for node_card in self._cards), default=0.0)
            + PADDING
            + 2
        )

    def switch_rects(self, box: Rect) -> dict[str, Rect]:
        """Return the places of the switches by id; without switches, that of the LAN by the site's id."""
        room = box.width - 2 * PADDING
        if not self.switches:
            return {self.site.id: Rect(box.x + PADDING, box.y, room, _SWITCH_HEIGHT)}
        count = len(self.switches)
        step = min((room + _PEER_GAP) / count, _SWITCH_WIDTHS[1] + _PEER_GAP)
        left = box.centre.x - (count * step - _PEER_GAP) / 2
        return {
            switch.id: Rect(left + at * step, box.y, step - _PEER_GAP, _SWITCH_HEIGHT)
            for at, switch in enumerate(self.switches)
        }

    def core_rect(self, box: Rect) -> Rect | None:
        """Return the place of the client's core network; None without uplinks."""
        if not self._uplink_cables:
            return None
        *others, last = (rect.centre.x for rect in self.switch_rects(box).values())
        left, right = others[0] + _CORE_INSET if others else box.x + PADDING, last - _CORE_INSET
        return Rect(left, box.y - _CORE_RISE - _CORE_HEIGHT, right - left, _CORE_HEIGHT)

    def items(self, box: Rect) -> Iterator[SceneItem]:
        switches, cards = self.switch_rects(box), list(self._card_rects(box))
        yield from (node_card.item(rect, self.roles) for node_card, rect in cards)
        if not self.switches:
            yield from self._plain_lan(switches[self.site.id], cards)
            return
        used = ports_used(self.frame.design)
        for switch in self.switches:
            yield self._switch(switch, switches[switch.id], used[switch.id])
            yield from self._cables(switch, switches[switch.id], cards)
        for first, second in self.frame.design.peer_links:
            if first in switches and second in switches:
                yield self._peer_link(first, second, switches)
        yield from self._uplinks(switches, box)

    @property
    def _least_switch_width(self) -> float:
        """The width that the switches' names need, within the limits of a switch's card."""
        narrowest, widest = _SWITCH_WIDTHS
        needed = (ceil(self.frame.lettering.width(switch.name, NAME)) + _TEXT_MARGINS for switch in self.switches)
        return min(max((narrowest, *needed)), widest)

    @cached_property
    def _uplink_cables(self) -> list[Cable]:
        return [cable for cable in self.frame.cables if cable.use is CableUse.UPLINK and cable.a.element in self.roles]

    @cached_property
    def _cards(self) -> tuple[NodeCard, ...]:
        return tuple(NodeCard(self.frame, nodes) for nodes in self.frame.node_sets(self.site, cabling_of))

    @property
    def _cards_width(self) -> float:
        return (
            sum(node_card.width + _CARD_GAP + SHEET_STEP * bool(node_card.nodes.count) for node_card in self._cards)
            - _CARD_GAP
        )

    def _card_rects(self, box: Rect) -> Iterator[tuple[NodeCard, Rect]]:
        """Centre the cards in a row; each takes some of the spare width."""
        extra = min((box.width - 2 * PADDING - self._cards_width) / max(len(self._cards), 1), 36.0)
        left = box.centre.x - (self._cards_width + extra * len(self._cards)) / 2
        for node_card in self._cards:
            yield node_card, Rect(left, box.y + _SWITCH_HEIGHT + _CABLE_DROP, node_card.width + extra, node_card.height)
            left += node_card.width + extra + _CARD_GAP + SHEET_STEP * bool(node_card.nodes.count)

    def _switch(self, switch: Switch, rect: Rect, used: int) -> SceneItem:
        is_down = self.frame.is_down(switch.id)
        facts = msg_n("{used} of {n} port", "{used} of {n} ports", switch.ports, used=used)
        shown = msg_in("state of a switch", "down") if is_down else facts
        marks = (
            self.frame.panel(switch.id, rect.width, rect.height, self.roles[switch.id]),
            *self._two_lines(switch.name, shown, rect, is_wrong=is_down or used > switch.ports),
            *switch_front(_FRONT, self.frame.condition.health_of(switch.id)),
        )
        hint = msg("{name} – {facts}", name=switch.name, facts=facts)
        item = placed(switch.id, marks, rect, RADIUS, hint=hint, title=switch.name)
        ports = Spot(Rect(rect.x, rect.bottom - 18, rect.width, 18), "ports")
        return replace(item, is_alarming=is_down, spots=(ports,))

    def _two_lines(self, name: str, facts: Message, rect: Rect, *, is_wrong: bool = False) -> tuple[Mark, ...]:
        write, room = self.frame.lettering.line, rect.width - _TEXT_MARGINS
        style = replace(DIM, role=Role.FAILED) if is_wrong else DIM
        return write(name, Point(10, 39), NAME, room=room), write(facts, Point(10, 53), style, room=room)

    def _cables(self, switch: Switch, rect: Rect, cards: list[tuple[NodeCard, Rect]]) -> Iterator[SceneItem]:
        """Yield a switch's cables to the nodes. One to a stack stands for a cable of each node, and is thicker."""
        ends = [(host, *tab) for host, place in cards for tab in host.tabs(place) if tab[0].switch == switch.id]
        step = min(24.0, (rect.width - 2 * RADIUS) / max(len(ends), 1))
        for at, (node_card, port, tab) in enumerate(ends):
            nodes = node_card.nodes
            start = Point(rect.centre.x + (at - (len(ends) - 1) / 2) * step, rect.bottom)
            stroke = self._stroke(Stroke(self.roles[switch.id], 2.4 if nodes.count else 1.4), switch.id, nodes.first.id)
            curve = cable_curve(start, Point(tab.centre.x, tab.y))
            hint = f"{nodes.name} {port.name} – {switch.name}"
            yield _line_item(
                f"{switch.id}:cable:{at}", nodes.first.id, curve, stroke, hint=hint, path=node_card.port_field(port)
            )

    def _peer_link(self, first: str, second: str, switches: Mapping[str, Rect]) -> SceneItem:
        left, right = sorted((switches[first], switches[second]), key=lambda rect: rect.x)
        levels = (left.centre.y + (at - (PEER_CABLES - 1) / 2) * _PEER_STEP for at in range(PEER_CABLES))
        curve = joined(polyline((Point(left.right, y), Point(right.x, y))) for y in levels)
        if any(left.x < rect.x < right.x for rect in switches.values()):
            curve = joined(_line_below(left, right, (at + 1) * _DETOUR_STEP) for at in range(PEER_CABLES))
        stroke = self._stroke(Stroke(Role.DIM, 1.6), first, second)
        return _line_item(f"{first}:peer:{second}", first, curve, stroke, hint=msg("Peer link"), path="peer")

    def _uplinks(self, switches: Mapping[str, Rect], box: Rect) -> Iterator[SceneItem]:
        """Yield the client's core network, above the switches and between their routes, and the uplinks to it."""
        if (rect := self.core_rect(box)) is None:
            return
        cables = self._uplink_cables
        lettering, name, key = self.frame.lettering, msg("Core network"), core_id(self.site.id)
        at = Point(rect.width / 2, baseline(rect.height / 2, DIM.size))
        marks = (
            card(Rect(0, 0, rect.width, rect.height), 5, Role.PANEL, Stroke(Role.DIM, 1.0, (3.0, 3.0))),
            lettering.line(name, at, DIM, anchor="middle", room=rect.width - 4),
        )
        hint = msg("Uplinks to the client's core network: {rates}", rates=rates_text(cables))
        yield placed(key, marks, rect, 5, element_id="", hint=hint)
        for at_cable, switch_id in enumerate(cable.a.element for cable in cables):
            x = min(max(switches[switch_id].centre.x, rect.x + _CORE_INSET), rect.right - _CORE_INSET)
            curve = polyline((Point(x, box.y), Point(x, rect.bottom)))
            stroke = self._stroke(Stroke(Role.DIM, 1.6), switch_id)
            yield _line_item(f"{key}:{at_cable}", switch_id, curve, stroke, hint=hint)

    def _plain_lan(self, rect: Rect, cards: list[tuple[NodeCard, Rect]]) -> Iterator[SceneItem]:
        """Yield what stands for the switches of a site that has none, with a line to each node."""
        outline = card(Rect(0, 0, rect.width, rect.height), RADIUS, Role.PANEL, Stroke(Role.DIM, 1.0, (3.0, 3.0)))
        faded = Group(switch_front(_FRONT), opacity=0.35)
        marks = (outline, faded, *self._two_lines("LAN", msg("no switches designed"), rect))
        yield placed(f"{self.site.id}:lan", marks, rect, RADIUS, element_id=self.site.id)
        for node_card, place in cards:
            node = node_card.nodes.first
            if node.nics:
                curve = polyline((Point(place.centre.x, rect.bottom), Point(place.centre.x, place.y)))
                stroke = self._stroke(Stroke(Role.DIM, 1.4), node.id)
                yield _line_item(f"{node.id}:lan", node.id, curve, stroke, hint=node_card.nodes.name)

    def _stroke(self, usual: Stroke, *ends: str) -> Stroke:
        return stroke_of(LinkKind.LAN, Health.DOWN) if any(map(self.frame.is_down, ends)) else usual


def _line_below(left: Rect, right: Rect, depth: float) -> Curve:
    """Join two switches by a line that passes below those between them."""
    start, end = Point(left.right - RADIUS - depth, left.bottom), Point(right.x + RADIUS + depth, right.bottom)
    return polyline((start, Point(start.x, start.y + depth), Point(end.x, end.y + depth), end))


def _line_item(
    key: str, element_id: str, curve: Curve, stroke: Stroke, *, hint: Message | str, path: str = ""
) -> SceneItem:
    marks = (Path(curve, None, stroke),)
    spots = (Spot(curve.bounds().grown(RADIUS), path),) if path else ()
    return SceneItem(key, element_id, LINE_Z, marks, curve, bounds_of(marks), is_line=True, hint=hint, spots=spots)
