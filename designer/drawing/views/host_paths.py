"""The upper half of the storage view: nodes, the two fabrics, and the paths from the nodes to their stores."""

from collections.abc import Hashable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cached_property

from designer.base.texts import Message, msg, msg_n
from designer.base.units import rate_text
from designer.drawing.graphics.geometry import Curve, Point, Rect, polyline, rounded_polyline
from designer.drawing.graphics.ink import Face, Role, Stroke
from designer.drawing.graphics.lettering import Style, baseline
from designer.drawing.graphics.marks import Mark, Path, bounds_of, card
from designer.drawing.graphics.scene import LABEL_Z, LINE_Z, SceneItem, placed
from designer.drawing.symbols.display_state import Health
from designer.drawing.symbols.link import CORNER, LinkKind, stroke_of
from designer.drawing.symbols.pill import label
from designer.drawing.views.frame import DIM, HEAD, NAME, PADDING, SIDE_ROLES, Frame, NodeSet
from designer.drawing.views.volume_sets import size_text
from designer.model.link import SanLink
from designer.model.node import Node
from designer.model.site import Site
from designer.planning.network.fabrics import FABRICS, SanPort, san_ports

_ROLES = dict(zip(FABRICS, SIDE_ROLES, strict=True))
_NODE_HEIGHT, _NODE_GAP, _NARROWEST_NODE, _WIDEST_NODE = 54.0, 10.0, 118.0, 220.0
_FABRIC_WIDTH, _FABRIC_HEIGHT = 108.0, 36.0
_FABRIC_TOP = HEAD + _NODE_HEIGHT + 46.0
_STAGGER = 28.0
"""Fabric B lies this much lower if the fabrics span the sites, so that each has a straight line to its other half."""
_DROP = 28.0
_TAB_HEIGHT, _TAB_PITCH = 16.0, 50.0
_TAB = Style(11, Face.MEDIUM)
_MOST_TABS = 2


@dataclass(frozen=True)
class HostPaths:
    """Draws the nodes and fabrics of a site into its box, whose top is at 0."""

    frame: Frame

    @cached_property
    def bottom(self) -> float:
        """The top of the first store."""
        if not self._ports:
            return HEAD + _NODE_HEIGHT + _DROP
        return _FABRIC_TOP + _FABRIC_HEIGHT + _DROP + (_STAGGER if self._remote else 0.0)

    def least_width(self, site: Site) -> float:
        return 2 * PADDING + len(self._sets(site)) * (_NARROWEST_NODE + _NODE_GAP) - _NODE_GAP

    def site_items(self, site: Site, box: Rect) -> Iterator[SceneItem]:
        """Yield the nodes, their cables and the fabrics."""
        sets = self._sets(site)
        pitch = min((box.width - 2 * PADDING + _NODE_GAP) / max(len(sets), 1), _WIDEST_NODE + _NODE_GAP)
        left = box.centre.x - (len(sets) * pitch - _NODE_GAP) / 2
        for at, nodes in enumerate(sets):
            rect = Rect(left + at * pitch, HEAD, pitch - _NODE_GAP, _NODE_HEIGHT)
            yield from self._node(nodes, rect, box, (at + 1) / (len(sets) + 1))
        for fabric in FABRICS:
            if ports := [port for port in self._ports if (port.site, port.fabric) == (site.id, fabric)]:
                yield self._fabric(ports, self._fabric_rect(box, fabric))

    def array_items(self, array_id: str, rect: Rect, box: Rect) -> Iterator[SceneItem]:
        """Yield an array's host ports and their cables. Those of a lower array run down the site's margins."""
        for fabric, role in _ROLES.items():
            ports, switch = self._ports_of(array_id, fabric), self._fabric_rect(box, fabric)
            is_first = rect.y == self.bottom
            names: list[Message | str] = [port.name for port in ports]
            if len(ports) > (_MOST_TABS if is_first else 1):
                names = [_ports_text(len(ports))]
            for at, name in enumerate(names):
                end = Point(switch.centre.x + (at - (len(names) - 1) / 2) * _TAB_PITCH, rect.y)
                curve = polyline((Point(end.x, switch.bottom), end)) if is_first else _detour(switch, end, box)
                key, (tab, marks) = f"{array_id}:{fabric}{at}", self._tab(name, role)
                yield line_item(f"{key}:cable", array_id, curve, Stroke(role, 1.4))
                yield placed(key, marks, tab.moved(*end), 4, z=LABEL_Z, element_id=array_id)

    def crossing_items(self, left: Rect, right: Rect) -> Iterator[SceneItem]:
        """Yield each fabric's line between the two sites, if nodes have paths to the other site's array."""
        used = {port.fabric for link in self._remote for port in self._ports if port.element == link.node}
        for fabric in sorted(used):
            near, far = self._fabric_rect(left, fabric), self._fabric_rect(right, fabric)
            y = near.y + _FABRIC_HEIGHT * (0.3 if fabric == FABRICS[0] else 0.7)
            curve, role = polyline((Point(near.right, y), Point(far.x, y))), _ROLES[fabric]
            line = self._cable(self._remote, f"across-{fabric}", curve, Stroke(role, 2.4, (2.6, 3.0)))
            text = msg("cross-site paths {fabric}", fabric=fabric)
            pill = label(self.frame.lettering, text, Point((left.right + right.x) / 2, y), role=role)
            marks = (*line.marks, *pill.marks)
            yield replace(line, marks=marks, bounds=bounds_of(marks))

    @cached_property
    def _ports(self) -> tuple[SanPort, ...]:
        return san_ports(self.frame.design)

    @cached_property
    def _remote(self) -> list[SanLink]:
        design = self.frame.design
        return [link for link in design.san_links if design.node(link.node).site != design.site_of(link.array)]

    def _ports_of(self, element_id: str, fabric: str) -> list[SanPort]:
        return [port for port in self._ports if (port.element, port.fabric) == (element_id, fabric)]

    def _sets(self, site: Site) -> tuple[NodeSet, ...]:
        def make(node: Node) -> Hashable:
            links = self.frame.design.san_links_of(node.id)
            paths = frozenset((link.array, link.paths, self.frame.is_down(link.id)) for link in links)
            return node.hbas, node.hba_rate_mbit, node.drives, node.drive_gib, paths

        return self.frame.node_sets(site, make)

    def _fabric_rect(self, box: Rect, fabric: str) -> Rect:
        side = FABRICS.index(fabric)
        x = box.centre.x + (2 * side - 1) * min(box.width * 0.225, 90.0) - _FABRIC_WIDTH / 2
        return Rect(x, _FABRIC_TOP + (side * _STAGGER if self._remote else 0.0), _FABRIC_WIDTH, _FABRIC_HEIGHT)

    def _node(self, nodes: NodeSet, rect: Rect, box: Rect, share: float) -> Iterator[SceneItem]:
        """Yield a card with its adapters; their cables end at ``share`` of a fabric's width."""
        design, lettering, node = self.frame.design, self.frame.lettering, nodes.first
        room = rect.width - 20
        counted = lettering.width(nodes.count, DIM) + 8 if nodes.count else 0.0
        marks: list[Mark] = [
            lettering.line(nodes.name, Point(10, 20), NAME, room=room - counted),
            lettering.line(self._hardware(node), Point(10, 36), DIM, room=room),
        ]
        if nodes.count:
            marks.append(lettering.line(nodes.count, Point(rect.width - 10, 20), DIM, anchor="end"))
        yield self.frame.node_item(nodes, rect, marks)
        if pool := design.pool_by_node.get(node.id):
            curve = polyline((Point(rect.centre.x, rect.bottom), Point(rect.centre.x, self.bottom)))
            yield line_item(f"{pool.id}:{node.id}", node.id, curve, stroke_of(LinkKind.DRIVES))
        links = [link for one in nodes.nodes for link in design.san_links_of(one.id)]
        links = [link for link in links if link not in self._remote] or links
        for side, (fabric, role) in enumerate(_ROLES.items()):
            if ports := self._ports_of(node.id, fabric):
                start = Point(rect.centre.x + (side - 0.5) * (_TAB_PITCH + 6), rect.bottom)
                switch = self._fabric_rect(box, fabric)
                x, middle = switch.x + share * switch.width, (start.y + _FABRIC_TOP) / 2 + 4
                curve = Curve("MCL", (*start, start.x, middle, x, middle, x, _FABRIC_TOP, x, switch.y))
                yield self._cable(links, fabric, curve, Stroke(role, 1.4))
                tab, shape = self._tab(f"{len(ports)}× HBA" if ports[1:] else ports[0].name, role)
                yield placed(f"{node.id}:{fabric}", shape, tab.moved(*start), 4, z=LABEL_Z, element_id=node.id)

    def _hardware(self, node: Node) -> Message:
        if node.id in self.frame.design.pool_by_node:
            return msg("{n}\u00a0× {facts}", n=node.drives, facts=size_text(node.drive_gib))
        if node.hbas and self.frame.design.san_links_of(node.id):
            return msg("{n}\u00a0× {facts}", n=node.hbas, facts=rate_text(node.hba_rate_mbit))
        return msg("no host paths")

    def _fabric(self, ports: Sequence[SanPort], rect: Rect) -> SceneItem:
        lettering, fabric, middle = self.frame.lettering, ports[0].fabric, rect.width / 2
        name = msg("Fabric {fabric}", fabric=fabric)
        marks = (
            card(Rect(0, 0, rect.width, rect.height), 6, Role.PANEL, Stroke(_ROLES[fabric], 1.2)),
            lettering.line(name, Point(middle, 15.5), Style(12, Face.SEMIBOLD), anchor="middle"),
            lettering.line(_ports_text(len(ports)), Point(middle, 29.5), DIM, anchor="middle"),
        )
        cabled = tuple(f"{self.frame.design.name_of(port.element)} {port.name}" for port in ports)
        hint = msg("{name} – {facts}", name=name, facts=cabled)
        return placed(f"{ports[0].site}:fabric-{fabric}", marks, rect, 6, element_id="", hint=hint)

    def _tab(self, name: Message | str, role: Role) -> tuple[Rect, tuple[Mark, ...]]:
        """Return a port's rectangle, centred on the origin, and its marks with their corner at the origin."""
        box = Rect(0, 0, self.frame.lettering.width(name, _TAB) + 10, _TAB_HEIGHT)
        at = Point(box.centre.x, baseline(box.centre.y, _TAB.size))
        marks = card(box, 4, Role.PANEL, Stroke(role)), self.frame.lettering.line(name, at, _TAB, anchor="middle")
        return box.moved(-box.centre.x, -box.centre.y), marks

    def _cable(self, links: Sequence[SanLink], name: str, curve: Curve, stroke: Stroke) -> SceneItem:
        if all(self.frame.is_down(link.id) for link in links):
            stroke = stroke_of(LinkKind.SAN, Health.DOWN)
        item = line_item(f"{links[0].id}@{name}", links[0].id, curve, stroke)
        return replace(item, members=tuple(link.id for link in links))


def line_item(key: str, element_id: str, curve: Curve, stroke: Stroke) -> SceneItem:
    marks = (Path(curve, None, stroke),)
    return SceneItem(key, element_id, LINE_Z, marks, curve, bounds_of(marks), is_line=True)


def _detour(switch: Rect, end: Point, box: Rect) -> Curve:
    is_left = switch.centre.x < box.centre.x
    start = Point(switch.x if is_left else switch.right, switch.centre.y)
    x, y = box.x + PADDING / 2 if is_left else box.right - PADDING / 2, end.y - _TAB_HEIGHT
    return rounded_polyline((start, Point(x, start.y), Point(x, y), Point(end.x, y), end), CORNER)


def _ports_text(count: int) -> Message:
    return msg_n("{n} port", "{n} ports", count)
