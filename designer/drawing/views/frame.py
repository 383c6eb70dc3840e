"""What the network and storage views share: two site boxes side by side, and one card for equal nodes."""

from collections.abc import Callable, Hashable, Iterable, Mapping, Sequence
from copy import replace
from dataclasses import dataclass

from msgspec import Struct

from designer.base.ids import natural_key
from designer.base.lazy import cached_property
from designer.base.name_ranges import as_ranges
from designer.base.texts import Message, msg, msg_n
from designer.base.units import rate_text
from designer.drawing.by_architecture import architecture_look
from designer.drawing.graphics.geometry import Curve, Point, Rect
from designer.drawing.graphics.ink import Face, Role, Stroke
from designer.drawing.graphics.lettering import Lettering, Style
from designer.drawing.graphics.marks import Mark, Path, card
from designer.drawing.graphics.scene import SITE_Z, SceneItem, placed
from designer.drawing.symbols import site as sites
from designer.drawing.symbols.display_state import DisplayState, Health
from designer.drawing.symbols.legend import LegendEntry, stroke_entry
from designer.drawing.symbols.pictograms import server_front
from designer.model.classes import Grouping
from designer.model.design import Design
from designer.model.node import Node
from designer.model.site import Site, SiteRole
from designer.planning.network.cables import Cable, cables_of

PAPER_WIDTH = 700.0
"""The widest compact view whose text is still ``legibility.PAPER_TEXT`` on A4."""
PADDING = 14.0
HEAD = 44.0
"""Height of a site's header."""
RADIUS = 8.0
SHEET_STEP = 3.0
"""A stack of equal nodes has two more sheets, each this far to the right and down."""
NAME = Style(13, Face.SEMIBOLD)
PLAIN = Style(11)
DIM = Style(11, role=Role.DIM)
SIDE_ROLES = (Role.PRIMARY, Role.THIRD)
"""The colours of the A and B side: switches, routes and fabrics."""
_MOST_CARDS = 3
_MOST_NAME_PARTS = 3


class NodeSet(Struct, frozen=True):
    """One node, or equal nodes that share a card."""

    nodes: tuple[Node, ...]

    @property
    def first(self) -> Node:
        return self.nodes[0]

    @property
    def name(self) -> str:
        """``P1``, ``P1, P2, P4–P16``, or ``P1 +15`` if the names form too few ranges for a card."""
        names = sorted((node.name for node in self.nodes), key=natural_key)
        parts = as_ranges(names, most_named=2, dash="–")
        return ", ".join(parts) if len(parts) <= _MOST_NAME_PARTS else f"{names[0]} +{len(names) - 1}"

    @property
    def count(self) -> Message | None:
        """``16 nodes``; None for a single one."""
        return msg_n("{n} server", "{n} servers", len(self.nodes)) if self.nodes[1:] else None


@dataclass(frozen=True)
class Frame:
    """The input of a view. ``is_compact`` asks for ``PAPER_WIDTH`` or less, with all equal nodes drawn once."""

    design: Design
    lettering: Lettering
    condition: DisplayState
    is_compact: bool = False
    is_on_screen: bool = False
    has_legend: bool = False

    @cached_property
    def sites(self) -> tuple[Site, ...]:
        """The sites that can hold nodes, the primary one first."""
        own = (site for site in self.design.sites if site.role is not SiteRole.THIRD or self.design.nodes_in(site.id))
        return tuple(sorted(own, key=lambda site: list(SiteRole).index(site.role)))

    @cached_property
    def cables(self) -> tuple[Cable, ...]:
        return cables_of(self.design)

    def is_down(self, element_id: str) -> bool:
        return self.condition.health_of(element_id).is_down

    def node_sets(self, site: Site, key: Callable[[Node], Hashable] | None = None) -> tuple[NodeSet, ...]:
        """Return the site's cards. Nodes share one if their health and ``key`` (by default their class) are equal."""
        nodes = self.design.nodes_in(site.id)
        if len(nodes) <= _MOST_CARDS and not self.is_compact:
            return tuple(NodeSet((node,)) for node in nodes)
        key_of = key or (lambda node: self.design.classes.nodes.of[node.id])
        equal = Grouping.by_key((node.id, (key_of(node), self.condition.health_of(node.id))) for node in nodes)
        return tuple(NodeSet(tuple(map(self.design.node, ids))) for ids in equal.members.values())

    def site_item(self, site: Site, rect: Rect) -> SceneItem:
        """Build a site's box."""
        nodes = self.design.nodes_in(site.id)
        inside = [node.id for node in nodes] + [array.id for array in self.design.arrays_in(site.id)]
        is_lost = nodes and all(map(self.is_down, inside))
        health = self.condition.health_of(site.id)
        if is_lost and not health.is_down:
            health = Health.DOWN
        look = sites.SiteLook(site.name, site.place, site.role, rect.width, rect.height, 0, 0, 0, health)
        look = replace(look, caption=architecture_look(self.design).site_caption(site))
        marks, hint = sites.site_container(look, self.lettering), sites.title_text(site.name, site.place)
        return placed(site.id, marks, rect, sites.RADIUS, z=SITE_Z, hint=hint, title=site.name)

    def panel(self, element_id: str, width: float, height: float, role: Role = Role.LINE) -> Mark:
        """Draw an element's empty card at the origin; that of a failed one is tinted and dashed."""
        box = Rect(0, 0, width, height)
        if self.is_down(element_id):
            return card(box, RADIUS, Role.FAILED_TINT, Stroke(Role.FAILED, 1.6, (6.0, 3.0)))
        return card(box, RADIUS, Role.PANEL, Stroke(role))

    def server(self, nodes: NodeSet, box: Rect) -> tuple[Mark, ...]:
        """Draw the front of a card's server. These views are about cables, so they show no votes."""
        return server_front(box, self.condition.health_of(nodes.first.id))

    def node_item(self, nodes: NodeSet, rect: Rect, content: Sequence[Mark]) -> SceneItem:
        """Build a card around ``content``, whose origin is its corner. A stack selects its first node."""
        first = nodes.first
        steps = (2 * SHEET_STEP, SHEET_STEP) if nodes.count else ()
        sheets = (card(Rect(at, at, rect.width, rect.height), RADIUS, Role.PANEL, Stroke(Role.LINE)) for at in steps)
        marks = (*sheets, self.panel(first.id, rect.width, rect.height), *content)
        item = placed(
            first.id, marks, rect, RADIUS, hint=", ".join(member.name for member in nodes.nodes), title=nodes.name
        )
        return replace(
            item,
            bounds=item.bounds.united(item.bounds.moved(*(steps[:1] or (0.0,)) * 2)),
            members=tuple(node.id for node in nodes.nodes[1:]),
            is_alarming=self.is_down(first.id),
        )


def line_entries(items: Iterable[SceneItem], meanings: Mapping[Role, Message]) -> list[LegendEntry]:
    """Return a legend's entry for each colour in ``meanings`` that one of the lines among the items has."""
    strokes: dict[Role, Stroke] = {}
    for item in items:
        if item.is_line and isinstance(path := item.marks[0], Path) and path.stroke is not None:
            strokes.setdefault(path.stroke.role, path.stroke)
    return [stroke_entry(strokes[role], words) for role, words in meanings.items() if role in strokes]


def cable_curve(start: Point, end: Point) -> Curve:
    """Return an S-curve that leaves and arrives vertically."""
    middle = (start.y + end.y) / 2
    return Curve("MC", (*start, start.x, middle, end.x, middle, *end))


def rates_text(cables: Sequence[Cable]) -> Message:
    """``32 Gbit/s``, or ``2 × 32 Gbit/s`` for several cables of one speed; the sum if their speeds differ."""
    if cables[1:] and len({cable.rate_mbit for cable in cables}) == 1:
        return msg("{n}\u00a0× {facts}", n=len(cables), facts=rate_text(cables[0].rate_mbit))
    return rate_text(sum(cable.rate_mbit for cable in cables))
