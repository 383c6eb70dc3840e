"""A design in miniature: two tinted sites, each with a stack of servers above its storage.

Compare, the start page, the documents' options and the cards of "Simulate in all variants" all draw from here.
Each takes the parts that it needs, and may put a label beside every server, such as its name or the number of its
running VMs.
"""

from collections.abc import Iterator, Sequence
from copy import replace
from dataclasses import dataclass, field
from math import ceil

from msgspec import Struct

from designer.base.lazy import cached_property
from designer.drawing.by_architecture import architecture_look
from designer.drawing.diagram.replication_look import ReplicationLook
from designer.drawing.graphics.geometry import Point, Rect, around, polyline
from designer.drawing.graphics.ink import TINT_OF, Face, Role, Stroke
from designer.drawing.graphics.lettering import STACK_LEADING, Lettering, Style, baseline
from designer.drawing.graphics.marks import Mark, area, card, line
from designer.drawing.symbols.display_state import AS_DESIGNED, Health
from designer.drawing.symbols.pictograms import DRUM_ASPECT, building, drum, scales, server_front
from designer.drawing.symbols.site import ROLE_OF, name_forms
from designer.drawing.symbols.store_sign import pool_drums, pool_frame
from designer.infrastructure.topology.down import Down
from designer.infrastructure.two_clusters.clusters import each_cluster
from designer.model.design import Design
from designer.model.node import Node
from designer.model.site import Site, SiteRole

# Lengths are in units, which are pixels in a miniature of this size.
_USUAL_WIDTH, _USUAL_HEIGHT = 190.0, 96.0
_SITE_GAP, _PADDING, _RADIUS = 24.0, 6.0, 6.0
_SERVER_WIDTH, _NARROWEST_SERVER, _PITCH, _LEAST_PITCH = 62.0, 19.0, 16.0, 10.0
_DRUM, _WITNESS = 25.0, 16.0
_SIDES = (SiteRole.PRIMARY, SiteRole.SECONDARY)
_MOST_COLUMNS, _MOST_POOL_DRUMS = 2, 3


class ServerPlace(Struct, frozen=True):
    """A server's front, and the room for a label on its right. If it stands for several nodes, they are counted."""

    nodes: tuple[Node, ...]
    front: Rect
    label: Rect


@dataclass(frozen=True)
class Miniature:
    """Fills ``box``; a design with one site takes its left half.

    The sites are named only if ``has_names``, in up to ``name_lines`` lines. Each server leaves room for a label of
    ``label_ems`` times the text size. ``down`` has what has failed, and ``off`` what is switched off.
    """

    design: Design
    lettering: Lettering
    box: Rect
    text_size: float
    has_names: bool = True
    label_ems: float = 0.0
    down: Down = field(default_factory=Down)
    name_lines: int = 1
    off: Down = field(default_factory=Down)

    def width_for_whole_words(self) -> float:
        """Return the least width of the box at which no word of a site's name is broken."""
        style = Style(self.text_size, Face.SEMIBOLD)
        words = (word for site in self.frames for word in self.lettering.shown(site.name).split())
        widest = max((self.lettering.width(word, style) for word in words), default=0.0)
        return (widest + 0.5) * _USUAL_WIDTH / ((_USUAL_WIDTH - _SITE_GAP) / 2 - 1.5 * _PADDING)

    def with_room_for_names(self) -> Miniature:
        """Return a miniature that is taller by the further lines that its sites' names need."""
        lines = max((len(self._name_rows(site)) for site in self.frames), default=1)
        height = self.box.height + (lines - self.name_lines) * STACK_LEADING * self.text_size
        return replace(self, box=replace(self.box, height=height), name_lines=lines)

    @cached_property
    def unit(self) -> float:
        return min(self.box.width / _USUAL_WIDTH, (self.box.height - self._head) / _USUAL_HEIGHT)

    @cached_property
    def frames(self) -> dict[Site, Rect]:
        """The primary site, and on its right the secondary."""
        gap = _SITE_GAP * self.unit
        width = (self.box.width - gap) / 2
        frames = {}
        for side, role in enumerate(_SIDES):
            if site := self.design.site_with_role(role):
                frames[site] = Rect(self.box.x + side * (width + gap), self.box.y, width, self.box.height)
        return frames

    def sites(self) -> Iterator[Mark]:
        for site, frame in self.frames.items():
            health = _health(site.id, self.down.sites, self.off.sites)
            role = health.role_or(ROLE_OF[site.role])
            yield card(
                frame,
                _RADIUS * self.unit,
                health.tint_or(TINT_OF[ROLE_OF[site.role]]),
                Stroke(role, min(1.0, self.unit)),
            )
            if self.has_names:
                yield from self._title(site, frame, role)

    def servers(self) -> Iterator[Mark]:
        style = Style(self.text_size, Face.SEMIBOLD)
        for site in self.frames:
            for place in self.server_places(site):
                first, front = place.nodes[0], place.front
                health = _health(first.id, self.down.nodes, self.off.nodes)
                yield from server_front(front, health)
                if len(place.nodes) > 1:
                    at = Point(front.x - 3 * self.unit, baseline(front.centre.y, style.size))
                    yield self.lettering.line(_count_text(place.nodes), at, style, anchor="end")

    def server_places(self, site: Site) -> list[ServerPlace]:
        """Stack the site's servers in one column or two. If they do not fit, those that look alike share a place."""
        nodes = self.design.nodes_in(site.id)
        room = self._server_room(self.frames[site])
        least_pitch = max(_LEAST_PITCH * self.unit, 1.1 * self.text_size if self.label_ems else 0)
        columns = max(1, ceil(len(nodes) / max(1, int(room.height / least_pitch))))
        least_width = (_NARROWEST_SERVER + 3) * self.unit + min(self.label_ems, 1.5) * self.text_size
        if columns == 1 or (columns <= _MOST_COLUMNS and columns * least_width <= room.width):
            return self._stacked([(node,) for node in nodes], room, columns)
        alike: dict[Health, list[Node]] = {}
        for node in nodes:
            alike.setdefault(_health(node.id, self.down.nodes, self.off.nodes), []).append(node)
        count_width = self.lettering.width(_count_text(nodes), Style(self.text_size, Face.SEMIBOLD)) + 2 * self.unit
        beside_count = Rect(room.x + count_width, room.y, room.width - count_width, room.height)
        return self._stacked([tuple(members) for members in alike.values()], beside_count, 1)

    def storage(self, copies: frozenset[str]) -> Iterator[Mark]:
        """Draw each site's drum, outlined at the sites in ``copies``. A pool has small drums in a dashed frame."""
        pools: dict[str, list[Rect]] = {}
        for site, (store, box) in self.stores.items():
            health = _health(store, self.down.arrays, self.off.arrays)
            if health is Health.UP:
                health = _health(site.id, self.down.sites, self.off.sites)
            if self._is_pool(store):
                pools.setdefault(store, []).append(box)
            for place in self._pool_drums(site, box) if self._is_pool(store) else (box,):
                yield from drum(place, is_writable=site.id not in copies, health=health)
        for boxes in pools.values():
            yield pool_frame(around(boxes))

    @cached_property
    def stores(self) -> dict[Site, tuple[str, Rect]]:
        """The id and the place of what stands for each site's storage."""
        stores = {}
        for site, frame in self.frames.items():
            if store := _store_at(self.design, site.id):
                height = _DRUM * self.unit
                width = 0.52 * frame.width if self._is_pool(store) else DRUM_ASPECT * height
                top = frame.bottom - _PADDING * self.unit - height
                stores[site] = store, Rect(frame.centre.x - width / 2, top, width, height)
        return stores

    def replication(self) -> Iterator[Mark]:
        """Draw the arrow between the stores. Between two clusters it is dashed, and may join hosts without a store."""
        if len(self.frames) < len(_SIDES) or self._receivers is None:
            return
        left, right = (self._arrow_end(site) for site in self.frames)
        towards = [side for side, site in enumerate(self.frames) if site.id in self._receivers]
        is_between_clusters = bool(architecture_look(self.design).standby_sites())
        yield from _small_arrow(left, right, towards, self.unit, is_dashed=is_between_clusters)

    @property
    def copies(self) -> frozenset[str]:
        """The site that, as designed, only receives what the other writes."""
        look = architecture_look(self.design)
        if look.standby_sites():
            return look.idle_standby_sites(vm.node for vm in self.design.vms)
        receivers = self._receivers or frozenset()
        return receivers if len(receivers) == 1 else frozenset()

    def witnesses(self) -> Iterator[Mark]:
        """Draw the scales between the sites, or in the lower corner of the one site that they belong to."""
        size, padding = _WITNESS * self.unit, _PADDING * self.unit
        for cluster in each_cluster(self.design):
            if cluster.witness is None:
                continue
            sites = witness_sides(cluster)
            corner = Point(self.box.centre.x - size / 2, self.box.y + padding)
            if len(sites) == 1 and (frame := self.frames.get(self.design.site(sites[0]))):
                is_left = frame.x == self.box.x
                x = frame.x + padding / 2 if is_left else frame.right - padding / 2 - size
                corner = Point(x, frame.bottom - padding - size)
            yield from scales(Rect(*corner, size, size))

    @property
    def _head(self) -> float:
        return (1.4 + (self.name_lines - 1) * STACK_LEADING) * self.text_size if self.has_names else 0.0

    @cached_property
    def _receivers(self) -> frozenset[str] | None:
        """The sites that replication writes to; None if nothing replicates."""
        design = self.design
        if standby := architecture_look(design).standby_sites():
            return standby
        if not design.replication_links or len({store for store, _ in self.stores.values()}) < len(_SIDES):
            return None
        receivers = set()
        for link in design.replication_links:
            is_forward, is_backward, _ = ReplicationLook(design, AS_DESIGNED, link).directions()
            if is_forward:
                receivers.add(design.site_of(link.b))
            if is_backward:
                receivers.add(design.site_of(link.a))
        return frozenset(receivers)

    def _is_pool(self, store_id: str) -> bool:
        return any(pool.id == store_id for pool in self.design.pools)

    def _title(self, site: Site, frame: Rect, role: Role) -> Iterator[Mark]:
        """The buildings give way if either name would not fit beside its own."""
        style, padding = Style(self.text_size, Face.SEMIBOLD, role), _PADDING * self.unit
        left, middle = frame.x + padding, frame.y + padding / 2 + 0.85 * self.text_size
        size = 1.25 * self.text_size
        longest = max(self.lettering.width(named.name, style) for named in self.frames)
        if left + 1.25 * size + longest <= frame.right - padding / 2:
            yield from building(Rect(left, middle - size / 2, size, size), role)
            left += 1.25 * size
        at = Point(left, baseline(middle, style.size))
        room = frame.right - padding / 2 - left
        if self.name_lines > 1:
            middle += (self.name_lines - 1) * STACK_LEADING * self.text_size / 2
            yield from self.lettering.stack(self._name_rows(site), Point(left, middle), style)
        else:
            name = self.lettering.fitting(name_forms(site.name, self.lettering), style, room)
            yield self.lettering.line(name, at, style, room=room)

    def _name_rows(self, site: Site) -> tuple[str, ...]:
        style = Style(self.text_size, Face.SEMIBOLD)
        room = self.frames[site].width - 1.5 * _PADDING * self.unit
        name = self.lettering.fitting(name_forms(site.name, self.lettering), style, room)
        return self.lettering.rows(name, style, room)

    def _server_room(self, frame: Rect) -> Rect:
        padding = _PADDING * self.unit
        top = frame.y + self._head + 1.3 * padding
        bottom = frame.bottom - padding - (_DRUM + 1) * self.unit
        return Rect(frame.x + padding, top, frame.width - 2 * padding, bottom - top)

    def _stacked(self, stacks: Sequence[tuple[Node, ...]], room: Rect, columns: int) -> list[ServerPlace]:
        rows = max(1, ceil(len(stacks) / columns))
        pitch, gap = min(_PITCH * self.unit, room.height / rows), 3 * self.unit
        column_width = (room.width - (columns - 1) * gap) / columns
        label_width = min(self.label_ems * self.text_size, max(0, column_width - _NARROWEST_SERVER * self.unit))
        front_width = min(_SERVER_WIDTH * self.unit, column_width - label_width)
        height = min(0.8 * pitch, 0.4 * front_width)
        cell_width = front_width + label_width
        left = room.centre.x - (columns * (cell_width + gap) - gap) / 2
        places = []
        for number, nodes in enumerate(stacks):
            column, row = divmod(number, rows)
            front = Rect(left + column * (cell_width + gap), room.y + row * pitch, front_width, height)
            label = Rect(front.right + 0.6 * gap, front.y, label_width - 0.6 * gap, height)
            places.append(ServerPlace(nodes, front, label))
        return places

    def _pool_drums(self, site: Site, box: Rect) -> list[Rect]:
        """Give each of the first few servers a drum."""
        return pool_drums(box, min(max(len(self.design.nodes_in(site.id)), 1), _MOST_POOL_DRUMS))

    def _arrow_end(self, site: Site) -> Rect:
        if len(self.stores) == len(_SIDES):
            return self.stores[site][1]
        room = self._server_room(self.frames[site])
        return Rect(room.x, room.y, room.width, 0.8 * _PITCH * self.unit)


def witness_sides(cluster: Design) -> list[str]:
    """Return the id of the cluster's site that holds its witness, or those of all its sites if none does."""
    own = [site.id for role in _SIDES if (site := cluster.site_with_role(role))]
    witness = cluster.witness
    if witness is None or witness.mirrored:
        return own
    home = cluster.share_site if witness.array is None else cluster.site_of(witness.array)
    return [site_id for site_id in own if site_id == home] or own


def _small_arrow(left: Rect, right: Rect, towards: Sequence[int], unit: float, *, is_dashed: bool) -> Iterator[Mark]:
    """Join two boxes, with a head at each side in ``towards``: 0 is the left one and 1 the right."""
    y, tips = left.centre.y, (left.right, right.x)
    bases = (tips[0] + 7 * unit, tips[1] - 7 * unit)
    ends = [Point(bases[side] if side in towards else tips[side], y) for side in (0, 1)]
    yield line(polyline(ends), Role.REPLICATION, 2 * unit, (3 * unit, 2 * unit) if is_dashed else ())
    for side in towards:
        corners = (Point(tips[side], y), Point(bases[side], y - 4 * unit), Point(bases[side], y + 4 * unit))
        yield area(polyline(corners, closed=True), Role.REPLICATION)


def _health(element_id: str, failed: frozenset[str], off: frozenset[str]) -> Health:
    if element_id in failed:
        return Health.DOWN
    return Health.OFF if element_id in off else Health.UP


def _store_at(design: Design, site_id: str) -> str | None:
    """Return the id of the pool, host or array that stands for the site's storage."""
    pools = [pool.id for pool in design.pools if pool.site in {None, site_id}]
    hosts = [host.id for host in architecture_look(design).hosts_on_own_disks() if host.site == site_id and host.drives]
    arrays = [array.id for array in design.arrays_in(site_id)]
    return next(iter((*pools, *hosts, *arrays)), None)


def _count_text(nodes: Sequence[Node]) -> str:
    return f"{len(nodes)}\u00a0×"
