"""The upper half of the storage view: nodes, the two fabrics, and the paths from the nodes to their stores."""

from collections.abc import Hashable, Iterator, Sequence
from copy import replace
from dataclasses import dataclass

from designer.base.lazy import cached_property
from designer.base.texts import Message, msg, msg_n, with_dot
from designer.base.units import rate_text
from designer.drawing.by_architecture import architecture_look
from designer.drawing.diagram.unstretched import own_disks_texts
from designer.drawing.graphics.geometry import Curve, Point, Rect, polyline, rounded_polyline
from designer.drawing.graphics.ink import Face, Role, Stroke
from designer.drawing.graphics.lettering import STACK_LEADING, Style, baseline
from designer.drawing.graphics.marks import Mark, Path, bounds_of, card
from designer.drawing.graphics.scene import LABEL_Z, LINE_Z, SceneItem, Spot, placed
from designer.drawing.symbols.display_state import Health
from designer.drawing.symbols.link import CORNER, LinkKind, stroke_of
from designer.drawing.symbols.pictograms import switch_front
from designer.drawing.symbols.pill import label, label_style
from designer.drawing.views.frame import DIM, HEAD, NAME, PADDING, RADIUS, SIDE_ROLES, Frame, NodeSet, rates_text
from designer.drawing.views.san_switches import SanSwitch, fabric_key, san_switches
from designer.model.drives import drive_size_text
from designer.model.link import SanLink
from designer.model.node import Node
from designer.model.site import Site
from designer.planning.network.cables import Cable
from designer.planning.network.fabrics import FABRICS

CROSSING_MARK = "@across-"
"""Joins the link and the fabric in the key of a line between the switches of two sites."""
_ROLES = dict(zip(FABRICS, SIDE_ROLES, strict=True))
_NODE_HEIGHT, _NODE_GAP, _NARROWEST_NODE, _WIDEST_NODE = 72.0, 10.0, 118.0, 220.0
_FABRIC_WIDTH, _FABRIC_HEIGHT = 108.0, 52.0
_USUAL_NAME_LINES = 2
_USUAL_NODE, _ABOVE_FABRIC = 150.0, 40.0
_STAGGER = 24.0
"""Fabric B lies this much lower if the fabrics span the sites, so that each has a straight line to its other half."""
_DROP = 28.0
_TAB_HEIGHT, _NODE_PITCH, _ARRAY_PITCH = 16.0, 56.0, 58.0
_TAB = Style(11, Face.MEDIUM)
_MOST_TABS = 2
_NO_LOCAL_PATH = (2.6, 3.0)
"""The dashes of a line that carries no path to the local array."""
_Tab = tuple[Message | str, Role, list[Cable]]


@dataclass(frozen=True)
class HostPathPainter:
    """Draws the nodes and fabrics of a site into its box, whose top is at 0."""

    frame: Frame

    @cached_property
    def bottom(self) -> float:
        """The top of the first store."""
        if not self._switches:
            return HEAD + self._node_height + _DROP
        return self._fabric_top + _FABRIC_HEIGHT + _DROP + self._stagger

    def least_width(self, site: Site) -> float:
        return 2 * PADDING + len(self._sets(site)) * (_NARROWEST_NODE + _NODE_GAP) - _NODE_GAP

    def site_items(self, site: Site, box: Rect) -> Iterator[SceneItem]:
        """Yield the nodes, their cables and the fabrics."""
        sets = self._sets(site)
        pitch = min((box.width - 2 * PADDING + _NODE_GAP) / max(len(sets), 1), _WIDEST_NODE + _NODE_GAP)
        left = box.centre.x - (len(sets) * pitch - _NODE_GAP) / 2
        for at, nodes in enumerate(sets):
            rect = Rect(left + at * pitch, HEAD, pitch - _NODE_GAP, self._node_height)
            yield from self._node(nodes, rect, box, (at + 1) / (len(sets) + 1))
        yield from (
            self._switch(switch, self._fabric_rect(box, switch.fabric)) for switch in self._switches_at(site.id)
        )

    def array_items(self, array_id: str, rect: Rect, box: Rect) -> Iterator[SceneItem]:
        """Yield an array's ports and their cables. Those of a lower array run down the site's margins."""
        is_first = rect.y == self.bottom
        for switch in self._switches_at(self.frame.design.site_of(array_id)):
            place, tabs = self._fabric_rect(box, switch.fabric), self._array_tabs(array_id, switch, is_first=is_first)
            for at, (name, role, cables) in enumerate(tabs):
                end = Point(place.centre.x + (at - (len(tabs) - 1) / 2) * _ARRAY_PITCH, rect.y)
                curve = polyline((Point(end.x, place.bottom), end)) if is_first else _detour(place, end, box)
                key, (tab, marks) = f"{array_id}:{switch.fabric}{at}", self._tab(name, role)
                yield line_item(f"{key}:cable", array_id, curve, self._stroke(Stroke(role, 1.4), switch.element_id))
                hint = msg("{name} – {facts}", name=tuple(cable.a.port for cable in cables), facts=rates_text(cables))
                item = placed(key, marks, tab.moved(*end), 4, z=LABEL_Z, element_id=array_id, hint=hint)
                yield item if role is Role.REPLICATION else replace(item, spots=(Spot(item.bounds, "host_ports"),))

    def crossing_items(self, sites: Sequence[tuple[Site, Rect]]) -> Iterator[SceneItem]:
        """Yield each fabric's line between two sites: its circuits or, in a design without switches, its paths."""
        (site, left), (_, right) = sites
        lettering, style = self.frame.lettering, label_style(Role.TEXT)
        for switch in self._switches_at(site.id):
            fabric, role, cables = switch.fabric, _ROLES[switch.fabric], switch.crossing
            near, far = self._fabric_rect(left, fabric), self._fabric_rect(right, fabric)
            y = near.y + _FABRIC_HEIGHT * (0.25 if fabric == FABRICS[0] else 0.75)
            curve = polyline((Point(near.right, y), Point(far.x, y)))
            if cables and (link_id := cables[0].link):
                name = self.frame.design.name_of(link_id) if switch.element_id else f"ISL {fabric}"
                texts = with_dot(name, rates_text(cables)), rates_text(cables)
                text = lettering.fitting(texts, style, right.x - left.right + PADDING)
                stroke = self._stroke(Stroke(role, 2.4), link_id, cables[0].a.element, cables[0].b.element)
                line = line_item(f"{link_id}{CROSSING_MARK}{fabric}", link_id, curve, stroke)
            elif self._remote and not self.frame.design.switches:
                text = msg("cross-site paths {fabric}", fabric=fabric)
                line = self._cable(self._remote, f"across-{fabric}", curve, Stroke(role, 2.4, _NO_LOCAL_PATH))
            else:
                continue
            marks = (*line.marks, *label(lettering, text, Point((left.right + right.x) / 2, y), role=role).marks)
            members = tuple(link.id for link in self._remote)
            yield replace(line, marks=marks, bounds=bounds_of(marks), members=members)

    @cached_property
    def _switches(self) -> tuple[SanSwitch, ...]:
        return san_switches(self.frame)

    @cached_property
    def _stagger(self) -> float:
        return _STAGGER if self._remote or any(switch.crossing for switch in self._switches) else 0.0

    @cached_property
    def _remote(self) -> list[SanLink]:
        design = self.frame.design
        return [link for link in design.san_links if design.node(link.node).site != design.site_of(link.array)]

    def _switches_at(self, site_id: str) -> list[SanSwitch]:
        return [switch for switch in self._switches if switch.site == site_id]

    def _array_tabs(self, array_id: str, switch: SanSwitch, *, is_first: bool) -> list[_Tab]:
        """Name up to two host ports. Count the ports if there are more, or if some replicate."""
        role, hosts, mirrors = _ROLES[switch.fabric], _own(switch.hosts, array_id), _own(switch.replication, array_id)
        if mirrors and is_first:
            tabs: list[_Tab] = [
                (msg("{n}× host", n=len(hosts)), role, hosts),
                (msg("{n}× repl.", n=len(mirrors)), Role.REPLICATION, mirrors),
            ]
            return [tab for tab in tabs if tab[2]]
        if len(cables := hosts + mirrors) > (_MOST_TABS if is_first else 1):
            return [(msg_n("{n} port", "{n} ports", len(cables)), role, cables)]
        return [(cable.a.port, role, [cable]) for cable in cables]

    def _sets(self, site: Site) -> tuple[NodeSet, ...]:
        def cabling(node: Node) -> Hashable:
            links = self.frame.design.san_links_of(node.id)
            paths = frozenset((link.array, link.paths, self.frame.is_down(link.id)) for link in links)
            return node.hbas, node.hba_rate_mbit, node.ports, node.drives, node.drive_gib, paths

        return self.frame.node_sets(site, cabling)

    def _name_room(self, nodes: NodeSet, card_width: float) -> float:
        counted = self.frame.lettering.width(nodes.count, DIM) + 8 if nodes.count else 0.0
        return card_width - 20 - counted

    @cached_property
    def _node_height(self) -> float:
        """The height of the nodes' cards, which grow for names of more than two lines."""
        lettering, line_counts = self.frame.lettering, [_USUAL_NAME_LINES]
        for sets in map(self._sets, self.frame.sites):
            width = _USUAL_NODE if sets[1:] else _WIDEST_NODE
            line_counts += [len(lettering.rows(nodes.name, NAME, self._name_room(nodes, width))) for nodes in sets]
        return _NODE_HEIGHT + (max(line_counts) - _USUAL_NAME_LINES) * STACK_LEADING * NAME.size

    @property
    def _fabric_top(self) -> float:
        return HEAD + self._node_height + _ABOVE_FABRIC

    def _fabric_rect(self, box: Rect, fabric: str) -> Rect:
        side = FABRICS.index(fabric)
        x = box.centre.x + (2 * side - 1) * min(box.width * 0.225, 90.0) - _FABRIC_WIDTH / 2
        return Rect(x, self._fabric_top + side * self._stagger, _FABRIC_WIDTH, _FABRIC_HEIGHT)

    def _node(self, nodes: NodeSet, rect: Rect, box: Rect, share: float) -> Iterator[SceneItem]:
        """Yield a card with its adapters; their cables end at ``share`` of a fabric's width."""
        design, lettering, node = self.frame.design, self.frame.lettering, nodes.first
        room, depth = rect.width - 20, rect.height - _NODE_HEIGHT
        name_room = self._name_room(nodes, rect.width)
        marks: list[Mark] = []
        if lettering.width(nodes.name, NAME) > name_room:  # a flatter front makes room for the second line
            marks += self.frame.server(nodes, Rect(10, 5, min(room, 98), 14))
            marks += lettering.whole(nodes.name, Rect(10, 19.5, name_room, 29 + depth), NAME)
        else:
            marks += self.frame.server(nodes, Rect(10, 8, min(room, 140), 20))
            marks.append(lettering.line(nodes.name, Point(10, 44 + depth), NAME))
        marks.append(lettering.line(self._hardware(node, room), Point(10, 58 + depth), DIM, room=room))
        if nodes.count:
            marks.append(lettering.line(nodes.count, Point(rect.width - 10, 44 + depth), DIM, anchor="end"))
        yield self.frame.node_item(nodes, rect, marks)
        if pool := design.pool_by_node.get(node.id):
            curve = polyline((Point(rect.centre.x, rect.bottom), Point(rect.centre.x, self.bottom)))
            yield line_item(f"{pool.id}:{node.id}", node.id, curve, stroke_of(LinkKind.DRIVES))
        links = [link for member in nodes.nodes for link in design.san_links_of(member.id)]
        links = [link for link in links if link not in self._remote] or links
        for switch in self._switches_at(node.site) if links else ():
            if cables := _own(switch.hosts, node.id):
                fabric, role = switch.fabric, _ROLES[switch.fabric]
                start = Point(rect.centre.x + (FABRICS.index(fabric) - 0.5) * _NODE_PITCH, rect.bottom)
                place = self._fabric_rect(box, fabric)
                x, middle = place.x + share * place.width, (start.y + self._fabric_top) / 2 + 4
                curve = Curve("MCL", (*start, start.x, middle, x, middle, x, self._fabric_top, x, place.y))
                has_local_path = fabric == FABRICS[0] or any(link.paths > 1 for link in links)
                stroke = Stroke(role, 1.4) if has_local_path else Stroke(role, 1.4, _NO_LOCAL_PATH)
                yield self._cable(links, fabric, curve, self._stroke(stroke, switch.element_id))
                several = f"{len(cables)}× {'NIC' if switch.element_id else 'HBA'}"
                tab, shape = self._tab(several if cables[1:] else cables[0].a.port, role)
                item = placed(f"{node.id}:{fabric}", shape, tab.moved(*start), 4, z=LABEL_Z, element_id=node.id)
                paths = (f"ports.{at}.switch" for at, port in enumerate(node.ports) if port.name == cables[0].a.port)
                yield replace(item, spots=(Spot(item.bounds, next(paths, "hbas")),))

    def _hardware(self, node: Node, room: float) -> Message | str:
        if node.id in self.frame.design.pool_by_node:
            return msg("{n}\u00a0× {facts}", n=node.drives, facts=drive_size_text(node.drive_gib))
        if node in architecture_look(self.frame.design).hosts_on_own_disks():
            return self.frame.lettering.fitting(own_disks_texts(node), DIM, room)
        if self.frame.design.uses_iscsi:
            cables = [cable for switch in self._switches for cable in _own(switch.hosts, node.id)]
            return rates_text(cables) if cables and self.frame.design.san_links_of(node.id) else msg("no host paths")
        if node.hbas and self.frame.design.san_links_of(node.id):
            return msg("{n}\u00a0× {facts}", n=node.hbas, facts=rate_text(node.hba_rate_mbit))
        return msg("no host paths")

    def _switch(self, switch: SanSwitch, rect: Rect) -> SceneItem:
        write, middle, room = self.frame.lettering.line, rect.width / 2, rect.width - 6
        marks = (
            self.frame.panel(switch.element_id, rect.width, rect.height, _ROLES[switch.fabric]),
            *switch_front(Rect(10, 6, rect.width - 20, 16), self.frame.condition.health_of(switch.element_id)),
            write(switch.name, Point(middle, 34.5), Style(12, Face.SEMIBOLD), anchor="middle", room=room),
            write(switch.facts, Point(middle, 47), DIM, anchor="middle", room=room),
        )
        ends = (cable.a for cable in (*switch.hosts, *switch.replication))
        cabled = tuple(f"{self.frame.design.name_of(end.element)} {end.port}" for end in ends)
        hint = msg("{name} – {facts}", name=switch.name, facts=cabled)
        key = switch.element_id or fabric_key(switch.site, switch.fabric)
        return placed(key, marks, rect, RADIUS, element_id=switch.element_id, hint=hint)

    def _stroke(self, usual: Stroke, *parts: str) -> Stroke:
        return stroke_of(LinkKind.SAN, Health.DOWN) if any(map(self.frame.is_down, parts)) else usual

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


def _own(cables: Sequence[Cable], element_id: str) -> list[Cable]:
    return [cable for cable in cables if cable.a.element == element_id]
