"""A node's card in the network view: its ports on the upper edge, the team, and the adapters with their VLANs."""

from collections import Counter
from collections.abc import Hashable, Iterator, Mapping
from copy import replace
from dataclasses import dataclass

from msgspec import Struct

from designer.base.lazy import cached_property
from designer.base.texts import Message, as_message, msg, with_dot
from designer.base.units import rate_text
from designer.drawing.graphics.geometry import Point, Rect, around, polyline, rounded_rectangle
from designer.drawing.graphics.ink import Face, Role, Stroke
from designer.drawing.graphics.lettering import STACK_LEADING, Style, baseline
from designer.drawing.graphics.marks import Mark, card, line
from designer.drawing.graphics.scene import SceneItem, Spot
from designer.drawing.views.frame import DIM, NAME, PLAIN, RADIUS, Frame, NodeSet
from designer.drawing.views.vlan_rows import vlan_rows
from designer.model.labels.choice_labels import name_of_choice
from designer.model.link import Network
from designer.model.node import Node
from designer.model.switch import Port

TAB_RISE = 9.0
"""How far a port stands above its card."""

_INSET, _GAP, _ROW, _BAR, _FOOT = 10.0, 10.0, 17.0, 21.0, 50.0
_FRONT_WIDTHS, _FRONT_HEIGHT, _FRONT_GAP = (48.0, 110.0), 20.0, 8.0
_TAB_GAP, _WIDEST_TAB, _WIDEST_NAME, _LEAST_WIDTH = 4.0, 72.0, 130.0, 132.0
_STRONG = Style(11, Face.MEDIUM)


class _Row(Struct, frozen=True):
    """An adapter, or a network of the VMs. ``port`` is empty for one on the team."""

    port: str
    network_id: str
    name: Message | str
    fact: Message | str
    is_from_vms: bool = False


def cabling_of(node: Node) -> Hashable:
    """Return what the card shows of a node besides its name."""
    return node.ports, node.teaming, node.without_addresses().nics


@dataclass(frozen=True)
class NodeCard:
    """Measures and draws the card of a node, or of equally cabled ones."""

    frame: Frame
    nodes: NodeSet

    @cached_property
    def width(self) -> float:
        measure = self.frame.lettering.width
        tabs = len(self._ports) * (self._tab_width + _TAB_GAP) - _TAB_GAP
        rows = (
            self._indent(row) + min(measure(row.name, PLAIN), _WIDEST_NAME) + _GAP + measure(row.fact, DIM)
            for row in (*self._shared, *self._dedicated)
        )
        team = measure(self._team_name, _STRONG) + _GAP if self.nodes.first.team else 0.0
        name = _FRONT_WIDTHS[0] + _FRONT_GAP + min(measure(self.nodes.name, NAME), _WIDEST_NAME)
        return max(_LEAST_WIDTH, 2 * _INSET + max(tabs, team, name, measure(self._facts, DIM), *rows))

    @property
    def height(self) -> float:
        return self._dedicated_top + _ROW * len(self._dedicated) + _FOOT + self._name_depth

    def tabs(self, rect: Rect) -> Iterator[tuple[Port, Rect]]:
        """Yield the ports on a card at this place, those of the team first."""
        step = min((rect.width - 2 * _INSET + _TAB_GAP) / max(len(self._ports), 1), self._tab_width + 16)
        left = rect.centre.x - (step * (len(self._ports) - 1) + self._tab_width) / 2
        for at, port in enumerate(self._ports):
            yield port, Rect(left + at * step, rect.y - TAB_RISE, self._tab_width, 2 * TAB_RISE)

    def item(self, rect: Rect, roles: Mapping[str, Role]) -> SceneItem:
        """Build the card; ``roles`` are the colours of the switches."""
        box, write, room = Rect(0, 0, rect.width, rect.height), self.frame.lettering.line, rect.width - 2 * _INSET
        marks = [*self._team(box), *self._rows(self._shared, self._shared_top, box)]
        if self._dedicated:
            marks += [_rule(self._dedicated_top - 3, box), *self._rows(self._dedicated, self._dedicated_top, box)]
        for port, tab in self.tabs(box):
            role = roles.get(port.switch or "")
            stroke = Stroke(role, 1.2) if role else Stroke(Role.DIM, 1.0, (2.0, 2.0))
            at = Point(tab.centre.x, baseline(0, _STRONG.size))
            marks += [card(tab, 4, Role.PANEL, stroke), write(port.name, at, _STRONG, anchor="middle", room=tab.width)]
        foot = box.bottom - _FOOT - self._name_depth
        marks += [
            _rule(foot + 4, box),
            *self._named_front(Rect(_INSET, foot + 9 + self._name_depth / 2, room, _FRONT_HEIGHT)),
            write(self._facts, Point(_INSET, box.bottom - 8), DIM, room=room),
        ]
        item = self.frame.node_item(self.nodes, rect, marks)
        with_tabs = around((rect, *(tab.grown(1) for _, tab in self.tabs(rect))))
        outline, spots = rounded_rectangle(with_tabs, RADIUS), tuple(self._spots(rect))
        return replace(item, bounds=item.bounds.united(with_tabs), outline=outline, spots=spots)

    def port_field(self, port: Port) -> str:
        """Return the path of the port's first field."""
        return f"ports.{self.nodes.first.ports.index(port)}.switch"

    def _spots(self, rect: Rect) -> Iterator[Spot]:
        """Yield the ports and the team, and for each row the VLAN of its network and the node's adapter."""
        node = self.nodes.first
        yield from (Spot(tab, self.port_field(port)) for port, tab in self.tabs(rect))
        if node.team:
            yield Spot(Rect(rect.x, rect.y + TAB_RISE + 9, rect.width, _BAR), "teaming")
        adapters = {
            nic.network: f"nics.{at}.{'port' if node.ports else 'rate_mbit'}" for at, nic in enumerate(node.nics)
        }
        for rows, top in ((self._shared, self._shared_top), (self._dedicated, self._dedicated_top)):
            for at, row in enumerate(rows):
                if row.is_from_vms:  # it is edited at the VMs
                    continue
                whole, network_id = Rect(rect.x, rect.y + top + at * _ROW, rect.width, _ROW), row.network_id
                if node.ports:
                    width = self.frame.lettering.width(row.fact, DIM) + _INSET
                    yield Spot(Rect(whole.right - width, whole.y, width, _ROW), "vlan", network_id)
                yield Spot(whole, adapters[network_id]) if network_id in adapters else Spot(whole, "name", network_id)

    def _named_front(self, row: Rect) -> Iterator[Mark]:
        """Draw the server's front as wide as the name beside it allows."""
        lettering, (narrowest, widest) = self.frame.lettering, _FRONT_WIDTHS
        spare = row.width - _FRONT_GAP - lettering.width(self.nodes.name, NAME)
        front = replace(row, width=min(max(spare, narrowest), widest))
        yield from self.frame.server(self.nodes, front)
        yield from lettering.stack(self._name_rows, Point(front.right + _FRONT_GAP, row.centre.y), NAME)

    @cached_property
    def _name_rows(self) -> tuple[str, ...]:
        room = self.width - 2 * _INSET - _FRONT_WIDTHS[0] - _FRONT_GAP
        return self.frame.lettering.rows(self.nodes.name, NAME, room + 1)

    @property
    def _name_depth(self) -> float:
        """The height that the name's further lines add to the card."""
        return (len(self._name_rows) - 1) * STACK_LEADING * NAME.size

    def _team(self, box: Rect) -> Iterator[Mark]:
        if not self.nodes.first.team:
            return
        bar = Rect(_INSET, TAB_RISE + 9, box.width - 2 * _INSET, _BAR)
        for port, tab in self.tabs(box):
            if port.teamed:
                yield line(polyline((Point(tab.centre.x, tab.bottom), Point(tab.centre.x, bar.y))), Role.DIM, 1.6)
        yield card(bar, 5, Role.BACKGROUND, Stroke(Role.DIM))
        at = Point(bar.centre.x, baseline(bar.centre.y, _STRONG.size))
        yield self.frame.lettering.line(self._team_name, at, _STRONG, anchor="middle")

    def _rows(self, rows: tuple[_Row, ...], top: float, box: Rect) -> Iterator[Mark]:
        write = self.frame.lettering.line
        for at, row in enumerate(rows):
            y, left = baseline(top + (at + 0.5) * _ROW, PLAIN.size), _INSET + self._indent(row)
            fact = write(row.fact, Point(box.right - _INSET, y), DIM, anchor="end")
            if row.port:
                yield write(row.port, Point(_INSET, y), _STRONG, room=self._tab_width)
            yield write(row.name, Point(left, y), PLAIN, room=fact.origin.x - left - _GAP / 2)
            yield fact

    def _indent(self, row: _Row) -> float:
        return self._tab_width if row.port else 0.0

    @cached_property
    def _ports(self) -> list[Port]:
        return sorted(self.nodes.first.ports, key=lambda port: not port.teamed)

    @cached_property
    def _tab_width(self) -> float:
        widest = max((self.frame.lettering.width(port.name, _STRONG) for port in self._ports), default=0.0)
        return min(widest + 8, _WIDEST_TAB)

    @property
    def _team_name(self) -> Message | str:
        node = self.nodes.first
        return msg("vSwitch ({teaming})", teaming=name_of_choice(node.teaming)) if node.team[1:] else "vSwitch"

    @cached_property
    def _shared(self) -> tuple[_Row, ...]:
        """The virtual adapters and the guests' networks; on a node without ports, its adapters with their rates."""
        node, design = self.nodes.first, self.frame.design
        if not node.ports:
            return tuple(
                _Row("", nic.network, design.name_of(nic.network), rate_text(nic.rate_mbit)) for nic in node.nics
            )
        own = [design.network(nic.network) for nic in node.nics if node.ports_of(nic) == node.team]
        guests = [network for network in design.networks if network.is_for_vms and node.team and network not in own]
        return tuple(row for network in (*own, *guests) for row in self._network_rows("", network))

    @cached_property
    def _dedicated(self) -> tuple[_Row, ...]:
        node, design = self.nodes.first, self.frame.design
        return tuple(
            row
            for port in node.ports
            for nic in node.nics
            if not port.teamed and port in node.ports_of(nic)
            for row in self._network_rows(port.name, design.network(nic.network))
        )

    def _network_rows(self, port: str, network: Network) -> Iterator[_Row]:
        for vlan in vlan_rows(self.frame.design, network):
            yield _Row(port, network.id, vlan.name, vlan.label, vlan.is_from_vms)

    @property
    def _shared_top(self) -> float:
        node = self.nodes.first
        return 7.0 + TAB_RISE * bool(node.ports) + (_BAR + 6) * bool(node.team)

    @property
    def _dedicated_top(self) -> float:
        return self._shared_top + _ROW * len(self._shared) + 6 * bool(self._dedicated)

    @cached_property
    def _facts(self) -> Message:
        """``16 nodes · 2 × 25 Gbit/s``."""
        rates = Counter(port.rate_mbit for port in self._ports)
        parts = [msg("{n}\u00a0× {facts}", n=count, facts=rate_text(rate)) for rate, count in rates.items()]
        ports = as_message(tuple(parts)) if parts else msg("no ports designed")
        return with_dot(self.nodes.count, ports) if self.nodes.count else ports


def _rule(y: float, box: Rect) -> Mark:
    return line(polyline((Point(_INSET, y), Point(box.right - _INSET, y))), Role.LINE)
