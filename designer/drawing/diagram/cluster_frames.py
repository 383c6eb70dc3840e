"""The dashed, named outline round the nodes of each cluster.

A stretched cluster has one outline across its sites, with its name in the gap between them. Where that would take in
storage, as when the sites are stacked, each site gets an outline with the same name. A single host has none.

The outline is drawn last and gives way to everything: its name takes the first free place on its edge, and the dashes
stop short of each card and text in their way. Only the name can be clicked.
"""

from collections.abc import Iterator, Sequence
from copy import replace
from itertools import chain, pairwise, product

from designer.base.texts import Message, msg, msg_n, with_dot
from designer.drawing.by_architecture import architecture_look
from designer.drawing.diagram.lan_lines import bus_rise
from designer.drawing.diagram.placement import Placing
from designer.drawing.graphics.geometry import Curve, Point, Rect, around, boxes_along
from designer.drawing.graphics.ink import Face, Role, Stroke
from designer.drawing.graphics.interrupted import interrupted_frame
from designer.drawing.graphics.lettering import Lettering, Style, baseline
from designer.drawing.graphics.marks import Path, Text, flattened, text_bounds, texts_of
from designer.drawing.graphics.scene import FRAME_Z, LABEL_Z, SITE_Z, SYMBOL_Z, SceneItem, Spot, boxed
from designer.drawing.symbols.site import RADIUS
from designer.infrastructure.two_clusters.clusters import each_cluster
from designer.model.design import Design
from designer.model.node import NETBIOS_LENGTH, Node
from designer.model.site import Site
from designer.planning.auto_layout import SITE_PADDING
from designer.planning.frames import NODE_TITLE_HEIGHT

_KEY = "cluster-outline:"
_NAME_FIELDS = ("name", "replica.standby_name")
"""The settings that hold the names of the first cluster and of the second."""
_NAME = Style(12, Face.SEMIBOLD)
_MARGIN = SITE_PADDING / 2
_HEAD = 16.0
"""The room above the nodes, or above their LAN."""
_HEADING_HEIGHT = 34.0
_CLEARANCE = 3.0
_NAME_INSET = 20.0
_NAME_SHARES = (0.0, 1.0, 0.5, 0.25, 0.75)
_WRAPPED_HEIGHTS, _BESIDE_WIDTH = (80.0, 52.0, 30.0), 160.0
_LEAST_SHARE = 0.75


def cluster_items(
    design: Design, placing: Placing, others: Sequence[SceneItem], lettering: Lettering
) -> Iterator[SceneItem]:
    """Yield the outlines and their names, clear of the ``others``."""
    headings = _headings(placing, others)
    taken = [*headings, *(item.bounds for item in others if _is_card_or_label(item))]
    lines = [item for item in others if item.is_line]
    borders = [Rect(x, site.y, 0, site.height) for site in placing.sites.values() for x in (site.x, site.right)]
    for cluster, field in zip(each_cluster(design), _NAME_FIELDS, strict=False):
        for nodes in _enclosed_together(cluster, placing):
            key, node_ids = _KEY + nodes[0].id, tuple(node.id for node in nodes)
            frame = _below_titles(_frame(design, nodes, placing, headings), others)
            places = _NamePlaces(frame, nodes, placing, lettering)
            forms = _name_forms(design, cluster)
            name = places.first_free(forms, (*taken, *borders), lines) or places.first_free(forms, taken, lines)
            if name:
                box = around(map(text_bounds, name)).grown(_CLEARANCE)
                taken.append(box)
                hint = msg("Cluster {name}", name=cluster.cluster.name)
                label = boxed(f"{key}:name", "", name, LABEL_Z, hint=hint, area=box)
                yield replace(label, ends=node_ids, spots=(Spot(box, field),))
            weight = lettering.weight**0.75
            yield outline_item(key, frame, node_ids, Stroke(Role.DIM, weight, (5 * weight, 4 * weight)), taken=taken)


def outline_item(
    key: str, frame: Rect, node_ids: tuple[str, ...], stroke: Stroke, *, taken: Sequence[Rect] = ()
) -> SceneItem:
    """Build an outline. Its hit area is a diagonal, which has the frame's size but catches no click."""
    in_the_way = [rect.grown(_CLEARANCE - 1) for rect in taken if rect.overlaps(frame, _CLEARANCE)]
    marks = (Path(interrupted_frame(frame, RADIUS, in_the_way), None, stroke),)
    diagonal = Curve("ML", (frame.x, frame.y, frame.right, frame.bottom))
    return SceneItem(key, "", SITE_Z + 1, marks, diagonal, frame.grown(stroke.width), ends=node_ids)


def is_cluster_outline(item: SceneItem) -> bool:
    """Whether the item is an outline or its name."""
    return item.key.startswith(_KEY)


def cluster_frame(design: Design, site: Site, placing: Placing) -> Rect | None:
    """Return the outline of the cluster that a site has to itself, beside another one."""
    nodes = architecture_look(design).framed_nodes(site)
    return _frame(design, nodes, placing, ()) if nodes else None


def _enclosed_together(cluster: Design, placing: Placing) -> list[Sequence[Node]]:
    """Return the nodes of each outline of a cluster."""
    if len(cluster.nodes) < 2:
        return []
    by_site: list[Sequence[Node]] = [nodes for site in cluster.sites if (nodes := cluster.nodes_in(site.id))]
    whole = _around_nodes(cluster.nodes, placing).grown(_MARGIN)
    stores = (placing.cards.get(store.id) for store in cluster.stores)
    takes_in_storage = any(whole.overlaps(store) for store in stores if store is not None)
    is_side_by_side = all(gap.width > 0 for gap in _gaps(cluster.nodes, placing))
    return [cluster.nodes] if is_side_by_side and not takes_in_storage else by_site


def _gaps(nodes: Sequence[Node], placing: Placing) -> list[Rect]:
    """Return the room between each two of the nodes' sites; its width is negative if one is above the other."""
    sites = sorted((placing.sites[site_id] for site_id in {node.site for node in nodes}), key=lambda site: site.x)
    return [Rect(left.right, left.y, right.x - left.right, left.height) for left, right in pairwise(sites)]


def _around_nodes(nodes: Sequence[Node], placing: Placing) -> Rect:
    return around(placing.cards[node.id] for node in nodes)


def _frame(design: Design, nodes: Sequence[Node], placing: Placing, headings: Sequence[Rect]) -> Rect:
    """Return the outline's rectangle. Its top runs below the site's heading, and above the LAN if there is room."""
    highest = min(nodes, key=lambda node: placing.cards[node.id].y)
    card, site = placing.cards[highest.id], placing.sites[highest.site]
    has_lan = any(architecture_look(design).wired_sites(link) for link in design.network_links)
    content_top = card.y - bus_rise(site, card) if has_lan else card.y
    level_sites = [placing.sites[key] for key in {node.site for node in nodes} if placing.sites[key].y <= site.y]
    above = (heading for heading in headings if any(level.contains(heading) for level in level_sites))
    top = max(content_top - _HEAD, site.y + _HEADING_HEIGHT, *(heading.bottom + _CLEARANCE for heading in above))
    if top > content_top - _CLEARANCE:
        top = card.y - _MARGIN / 2
    box = _around_nodes(nodes, placing).grown(_MARGIN)
    return Rect(box.x, top, box.width, box.bottom - top)


def _below_titles(outline: Rect, items: Sequence[SceneItem]) -> Rect:
    """Lower the outline's bottom edge below the title of each frame that is fitted to nodes in it."""
    reach = Rect(outline.x, outline.y, outline.width, outline.height + NODE_TITLE_HEIGHT)
    frames = (item.outline.bounds() for item in items if item.z == FRAME_Z)
    bottom = max((frame.bottom + _MARGIN / 2 for frame in frames if reach.contains(frame)), default=outline.bottom)
    return Rect(outline.x, outline.y, outline.width, max(bottom, outline.bottom) - outline.y)


def _headings(placing: Placing, items: Sequence[SceneItem]) -> list[Rect]:
    sites = (item for item in items if item.z == SITE_Z and item.key in placing.sites)
    return [transform.apply_to_rect(text_bounds(text)) for item in sites for text, transform in texts_of(item.marks)]


def _is_card_or_label(item: SceneItem) -> bool:
    return item.z >= SYMBOL_Z and not item.is_line and (not item.part_of or item.key.endswith(":disks"))


def _name_forms(design: Design, cluster: Design) -> list[Message | str]:
    """``Cluster HVCL01`` and the bare name. Two clusters also count their members, which their sites do not."""
    name = cluster.cluster.name
    title = name if name.casefold().startswith("cluster") else msg("Cluster {name}", name=name)
    if cluster is design:
        return [title, name]
    count = msg_n("{n} server", "{n} servers", len(cluster.nodes))
    members = (msg("{nodes} and a witness", nodes=count), count) if cluster.witness else (count,)
    return [*(with_dot(title, facts) for facts in members), title, name]


class _NamePlaces:
    """The places for a name on an outline: in a gap between the sites, then along its top, then along its bottom."""

    def __init__(self, frame: Rect, nodes: Sequence[Node], placing: Placing, lettering: Lettering) -> None:
        self._frame = frame
        self._cards = _around_nodes(nodes, placing)
        self._gaps = _gaps(nodes, placing)
        self._lettering = lettering

    def first_free(
        self, forms: Sequence[Message | str], taken: Sequence[Rect], lines: Sequence[SceneItem]
    ) -> tuple[Text, ...]:
        """Write the longest form that has a free place, or else the shortest in several lines."""
        shortest, size = forms[-1], self._lettering.size(_NAME)
        candidates = chain(((line,) for line in self._candidates(forms)), self._wrapped_candidates(shortest))
        if len(self._lettering.shown(shortest)) > NETBIOS_LENGTH:
            # In one line, a long name would lie across the edges of the sites.
            in_gap = (self._wrapped(shortest, room) for height in _WRAPPED_HEIGHTS for room in self._gap_rooms(height))
            candidates = chain(
                (name for name in in_gap if name[1:] and name[0].size >= _LEAST_SHARE * size), candidates
            )
        for name in candidates:
            box = around(map(text_bounds, name))
            if not any(map(box.grown(1).overlaps, taken)) and not any(_runs_through(line, box) for line in lines):
                return name
        return ()

    def _wrapped_candidates(self, name: Message | str) -> Iterator[tuple[Text, ...]]:
        """Yield the name in a gap between the sites, or below or beside the outline; the largest text first."""
        frame, rooms = self._frame, list[Rect]()
        for height in _WRAPPED_HEIGHTS:
            rooms += self._gap_rooms(height)
            for width in (frame.width / 2 - _NAME_INSET, frame.width / 3):
                lefts = (frame.x + share * (frame.width - width) for share in _NAME_SHARES)
                rooms += [Rect(left, frame.bottom, width, height) for left in lefts]
            beside = (frame.right + SITE_PADDING, frame.x - SITE_PADDING - _BESIDE_WIDTH)
            rooms += [Rect(left, frame.centre.y - height / 2, _BESIDE_WIDTH, height) for left in beside]
        names = (self._wrapped(name, room) for room in rooms)
        yield from sorted(names, key=lambda lines: -lines[0].size)

    def _gap_rooms(self, height: float) -> Iterator[Rect]:
        bottom = self._frame.bottom
        for gap in self._gaps:
            if gap.width > 2 * _NAME_INSET:
                for top in (bottom - height / 2, bottom - height, bottom):
                    yield Rect(gap.x + 2 * _CLEARANCE, top, gap.width - 4 * _CLEARANCE, height)

    def _wrapped(self, name: Message | str, room: Rect) -> tuple[Text, ...]:
        return self._lettering.whole(name, room, _NAME, anchor="middle")

    def _candidates(self, forms: Sequence[Message | str]) -> Iterator[Text]:
        lettering, frame = self._lettering, self._frame
        size = lettering.size(_NAME)
        for form, gap in product(forms, self._gaps):
            if lettering.width(form, _NAME) <= gap.width - 2 * _CLEARANCE:
                for level in (frame.bottom, frame.bottom - size):
                    yield lettering.line(form, Point(gap.centre.x, baseline(level, size)), _NAME, anchor="middle")
        # Large text moves outwards, off the cards.
        reach = 0.6 * size + _CLEARANCE
        levels = min(frame.y, self._cards.y - reach), max(frame.bottom, self._cards.bottom + reach)
        room = frame.width - 2 * _NAME_INSET
        for form in forms:
            spare = room - lettering.width(form, _NAME)
            if spare < 0:
                continue
            for level in levels:
                for share in _NAME_SHARES:
                    at = Point(frame.x + _NAME_INSET + share * spare, baseline(level, size))
                    yield lettering.line(form, at, _NAME)


def _runs_through(line: SceneItem, box: Rect) -> bool:
    if not line.bounds.overlaps(box):
        return False
    for mark, _ in flattened(line.marks):
        pieces = boxes_along(mark.curve) if isinstance(mark, Path) else ()
        for left, top, right, bottom in pieces:
            if box.overlaps(Rect(left, top, right - left, bottom - top), _CLEARANCE):
                return True
    return False
