"""The storage view: below each site's nodes and fabrics its stores, with the two copies of a volume side by side."""

from collections.abc import Iterator, Sequence
from copy import replace
from dataclasses import dataclass
from itertools import zip_longest

from msgspec import Struct

from designer.base.lazy import cached_property
from designer.base.texts import Message, msg, msg_in, msg_n, with_dot
from designer.base.units import rate_text
from designer.drawing.by_architecture import architecture_look
from designer.drawing.diagram.placement import sites_of_pool
from designer.drawing.diagram.replica_arrow import interval_texts, name_lines
from designer.drawing.diagram.storage_links import path_key
from designer.drawing.graphics.geometry import Point, Rect, point_along, polyline, rectangle, rounded_polyline
from designer.drawing.graphics.ink import Face, Role, Stroke
from designer.drawing.graphics.lettering import Style
from designer.drawing.graphics.marks import Mark, bounds_of, card
from designer.drawing.graphics.scene import LABEL_Z, SYMBOL_Z, SceneItem, Spot, placed
from designer.drawing.symbols.legend import LegendEntry, drum_entry, kind_name, legend_item, line_entry
from designer.drawing.symbols.link import CORNER, LinkKind, directed, stroke_of
from designer.drawing.symbols.pictograms import scales
from designer.drawing.symbols.pill import label, label_style
from designer.drawing.symbols.store_sign import store_sign
from designer.drawing.symbols.witness import mediator_card
from designer.drawing.views.frame import DIM, HEAD, NAME, PADDING, PAPER_WIDTH, RADIUS, Frame, line_entries
from designer.drawing.views.host_paths import HostPathPainter, line_item
from designer.drawing.views.volume_sets import VolumeSet, size_text, volume_sets
from designer.infrastructure.storage.arbitration import witness_mirror
from designer.infrastructure.storage.capacity.pool_capacity import capacity_of
from designer.infrastructure.topology.carriers import carried_links, is_between_fabrics, is_on_routes
from designer.infrastructure.two_clusters.clusters import clusters_of, each_cluster
from designer.model.array import Array, model_name
from designer.model.design import Design
from designer.model.link import ReplicationLink
from designer.model.pool import StoragePool
from designer.model.site import Site
from designer.model.witness import WitnessKind
from designer.planning.auto_layout import WITNESS_HEIGHT, WITNESS_WIDTH
from designer.planning.sizing.array_need import needed_gib

_SITE_WIDTH, _GAP, _COMPACT_GAP = 410.0, 170.0, 128.0
_STORE_HEAD, _STORE_GAP = 52.0, 30.0
_SIGN_CORNER, _SIGN_HEIGHT = Point(10, 14), 32.0
_INSET, _ROW_GAP, _LEADING = 8.0, 6.0, 14.0
_REPLICA_Y = HEAD + 27.0
_TILE_HEAD = 27.0
"""The height of a tile without its lines of facts."""
_VOLUME = Style(12, Face.SEMIBOLD)
_HEADING = Style(11, Face.SEMIBOLD, Role.REPLICATION)
_CABLES = {
    Role.PRIMARY: msg_in("in a legend", "storage path {side}", side="A"),
    Role.THIRD: msg_in("in a legend", "storage path {side}", side="B"),
    Role.DIM: kind_name(LinkKind.DRIVES),
}


class _Shelf(Struct, frozen=True):
    """An array or pool in the box of a site; a pool over two racks has one in each."""

    store: Array | StoragePool
    site: Site

    @property
    def key(self) -> str:
        return self.store.id if self.store.site else f"{self.store.id}@{self.site.id}"


_Row = dict[_Shelf, VolumeSet]


def storage_items(frame: Frame) -> Iterator[SceneItem]:
    """Yield the items of the storage view."""
    view = _StorageView(frame, HostPathPainter(frame))
    items = list(view.items())
    yield from items
    if frame.has_legend and (entries := view.legend_entries(items)):
        yield legend_item(entries, items, frame.lettering)


@dataclass(frozen=True)
class _StorageView:
    """Sites are columns. The first store of every site is in the first band, the second below it, and so on."""

    frame: Frame
    paths: HostPathPainter

    def items(self) -> Iterator[SceneItem]:
        top = self.paths.bottom
        cards: dict[_Shelf, Rect] = {}
        for band in zip_longest(*map(self._shelves, self._boxes)):
            shelves = [shelf for shelf in band if shelf is not None]
            rows = self._rows(shelves)
            height = self._head + sum(self._height(row) + _ROW_GAP for row in rows) + _INSET - _ROW_GAP
            holders = [shelf for shelf in shelves if self._holds_witness(shelf)]
            height += _TILE_HEAD + _ROW_GAP if holders else 0
            for shelf in shelves:
                box = self._boxes[shelf.site]
                cards[shelf] = rect = Rect(box.x + PADDING, top, box.width - 2 * PADDING, height)
                yield self._store(shelf, rect)
                yield from self.paths.array_items(shelf.store.id, rect, box)
            yield from self._volumes(rows, cards, top)
            yield from (item for shelf in holders for item in self._witness(shelf, cards[shelf]))
            top += height + _STORE_GAP
        bottom = top - _STORE_GAP + PADDING if cards else top
        for site, box in self._boxes.items():
            yield self.frame.site_item(site, replace(box, height=bottom))
            yield from self.paths.site_items(site, box)
        if len(self._boxes) > 1:
            yield from self.paths.crossing_items(list(self._boxes.items())[:2])
        yield from self._mediator(cards, bottom)
        yield from self._replica_arrow()

    def legend_entries(self, items: Sequence[SceneItem]) -> list[LegendEntry]:
        """Explain the lines among the items and, if a store holds only copies, the two kinds of drum."""
        design = self.frame.design
        arrows = [item for item in items if item.z >= SYMBOL_Z]
        entries = line_entries(items, _CABLES)
        entries += line_entries(arrows, {Role.REPLICATION: msg_in("in a legend", "replication")})
        if design.mediator and design.arrays:
            entries.append(line_entry(LinkKind.MEDIATOR))
        if not all(self._is_writable(shelf) for site in self._boxes for shelf in self._shelves(site)):
            entries += drum_entry(is_writable=True), drum_entry(is_writable=False)
        return entries

    # Layout

    @cached_property
    def _gap(self) -> float:
        return _COMPACT_GAP if self.frame.is_compact else _GAP

    @cached_property
    def _boxes(self) -> dict[Site, Rect]:
        """The sites' columns, without height."""
        design = self.frame.design
        usual = (PAPER_WIDTH - 2 - self._gap) / 2 if self.frame.is_compact else _SITE_WIDTH
        boxes, x = {}, 0.0
        for site in dict.fromkeys((*self.frame.sites, *(design.site(array.site) for array in design.arrays))):
            boxes[site] = Rect(x, 0, max(usual, self.paths.least_width(site)), 0)
            x = boxes[site].right + self._gap
        return boxes

    @cached_property
    def _sets(self) -> tuple[VolumeSet, ...]:
        frames = (replace(self.frame, design=cluster) for cluster in each_cluster(self.frame.design))
        return tuple(volumes for frame in frames for volumes in volume_sets(frame))

    def _cluster_of(self, shelf: _Shelf) -> Design:
        clusters = each_cluster(self.frame.design)
        return next((cluster for cluster in clusters if shelf.store.id in cluster.by_id), self.frame.design)

    def _shelves(self, site: Site) -> list[_Shelf]:
        design = self.frame.design
        pools = [pool for pool in design.pools if site in sites_of_pool(design, pool)]
        stores: list[Array | StoragePool] = [*pools, *design.arrays_in(site.id)]
        return [_Shelf(store, site) for store in stores]

    def _rows(self, shelves: Sequence[_Shelf]) -> list[_Row]:
        """Give a row to each volume with two copies in the band; the others follow, packed, and the logs come last."""
        rows: list[_Row] = []
        single: dict[_Shelf, list[VolumeSet]] = {shelf: [] for shelf in shelves}
        for volumes in sorted(self._sets, key=lambda volumes: volumes.is_log):
            holders = [shelf for shelf in shelves if shelf.store.id in volumes.first.arrays]
            if len(holders) == 1:
                single[holders[0]].append(volumes)
            elif holders:
                rows.append(dict.fromkeys(holders, volumes))
        packed = (zip(shelves, row, strict=True) for row in zip_longest(*single.values()))
        return rows + [{shelf: volumes for shelf, volumes in row if volumes} for row in packed]

    def _height(self, row: _Row) -> float:
        return _TILE_HEAD + _LEADING * max(len(self._fact_lines(volumes, shelf)) for shelf, volumes in row.items())

    def _fact_lines(self, volumes: VolumeSet, shelf: _Shelf) -> list[str]:
        """Join a tile's facts into as few lines as hold them."""
        lettering, room = self.frame.lettering, self._boxes[shelf.site].width - 2 * PADDING - 4 * _INSET
        lines: list[str] = []
        for fact in map(lettering.shown, volumes.facts_at(shelf.store.id, shelf.site.id)):
            if lines and lettering.width(longer := f"{lines[-1]} · {fact}", DIM) <= room:
                lines[-1] = longer
            else:
                lines += lettering.rows(fact, DIM, room)
        return lines

    # Stores and volumes

    def _is_writable(self, shelf: _Shelf) -> bool:
        """Whether hosts write to the store, as its drum in the overview says."""
        data = [volumes for volumes in self._sets if shelf.store.id in volumes.first.arrays and not volumes.is_log]
        if not data:
            return shelf.site.id not in self._idle_standby
        return any(self._is_written(volumes, shelf) for volumes in data)

    def _is_written(self, volumes: VolumeSet, shelf: _Shelf) -> bool:
        return shelf.site.id not in self._idle_standby and volumes.is_written_at(shelf.store.id)

    @cached_property
    def _idle_standby(self) -> frozenset[str]:
        design = self.frame.design
        return architecture_look(design).idle_standby_sites(vm.node for vm in design.vms)

    def _store_texts(self, shelf: _Shelf) -> tuple[Message | str, Message]:
        """Return what the store is, and how full."""
        design, store = self._cluster_of(shelf), shelf.store
        total = sum(copy.size_gib for lun in design.luns_on(store.id) for copy in lun.copies if copy.array == store.id)
        if isinstance(store, Array):
            facts: Message | str = model_name(store)
            usable = store.usable_gib
            if usable is not None:  # thin volumes take less than their size
                total = needed_gib(self.frame.design, store)
        else:
            drives = msg_n("{n} drive", "{n} drives", sum(node.drives for node in design.nodes_in(shelf.site.id)))
            facts = with_dot(msg_n("{n} copy", "{n} copies", store.site_copies), drives)
            usable = capacity_of(design, store).usable_gib
        if usable is None:
            return facts, msg("{size} in volumes", size=size_text(total))
        return facts, msg("{size} of {usable}", size=size_text(total), usable=size_text(usable))

    def _sign(self, shelf: _Shelf) -> tuple[Rect, tuple[Mark, ...]]:
        health, is_pool = self.frame.condition.health_of(shelf.store.id), isinstance(shelf.store, StoragePool)
        return store_sign(
            _SIGN_CORNER, _SIGN_HEIGHT, is_pool=is_pool, is_writable=self._is_writable(shelf), health=health
        )

    @cached_property
    def _head(self) -> float:
        """The height of the stores' headings. The size takes a third line if any name leaves it no room."""
        measure = self.frame.lettering.width
        for site, box in self._boxes.items():
            for shelf in self._shelves(site):
                (sign, _), (_, used) = self._sign(shelf), self._store_texts(shelf)
                needed = sign.right + measure(shelf.store.name, NAME) + measure(used, DIM) + 3 * _INSET + 4
                if needed > box.width - 2 * PADDING:
                    return _STORE_HEAD + _LEADING
        return _STORE_HEAD

    def _store(self, shelf: _Shelf, rect: Rect) -> SceneItem:
        write, store = self.frame.lettering.line, shelf.store
        (facts, used), (place, sign) = self._store_texts(shelf), self._sign(shelf)
        left, right = place.right + _INSET, rect.width - _INSET - 4
        if self._head > _STORE_HEAD:
            size = write(used, Point(left, 43 + _LEADING), DIM, room=right - left)
        else:
            size = write(used, Point(right, 27), DIM, anchor="end")
        marks = (
            self.frame.panel(store.id, rect.width, rect.height),
            *sign,
            write(store.name, Point(left, 27), NAME, room=right - left),
            size,
            write(facts, Point(left, 43), DIM, room=right - left),
        )
        item = placed(shelf.key, marks, rect, RADIUS, element_id=store.id, title=store.name)
        return replace(item, members=() if store.site else (store.id,), is_alarming=self.frame.is_down(store.id))

    def _volumes(self, rows: Sequence[_Row], cards: dict[_Shelf, Rect], top: float) -> Iterator[SceneItem]:
        y, has_heading = top + self._head, False
        for row in rows:
            height = self._height(row)
            tiles = {shelf: Rect(cards[shelf].x + _INSET, y, cards[shelf].width - 2 * _INSET, height) for shelf in row}
            for shelf, volumes in row.items():
                yield self._tile(volumes, shelf, tiles[shelf])
            (near, volumes), *others = row.items()
            if others and others[0][1] is volumes and self._are_neighbours(near, far := others[0][0]):
                middle = self._boxes[near.site].right + self._gap / 2
                if not has_heading:
                    has_heading = True
                    yield self._heading(volumes, Point(middle, y - 6))
                yield from self._arrow(volumes, (near, far), (tiles[near], tiles[far]), middle)
            y += height + _ROW_GAP

    def _are_neighbours(self, near: _Shelf, far: _Shelf) -> bool:
        return self._boxes[far.site].x == self._boxes[near.site].right + self._gap

    def _tile(self, volumes: VolumeSet, shelf: _Shelf, rect: Rect) -> SceneItem:
        lettering, store_id = self.frame.lettering, shelf.store.id
        box, room = Rect(0, 0, rect.width, rect.height), rect.width - 2 * _INSET
        if volumes.lacks_second_copy:
            role, face = Role.DIM, card(box, 5, Role.PANEL, Stroke(Role.DIM, 0.8, (3.0, 2.0)))
        elif self._is_written(volumes, shelf):
            role, face = Role.REPLICATION, card(box, 5, Role.REPLICATION_TINT, Stroke(Role.REPLICATION, 1.2))
        else:
            role, face = Role.DIM, card(box, 5, Role.BACKGROUND, Stroke(Role.LINE))
        corner = Point(rect.width - _INSET, 17)
        side = lettering.line(volumes.role_at(store_id), corner, Style(11, Face.SEMIBOLD, role), anchor="end")
        beside = room - side.width - _INSET
        title = lettering.fitting(volumes.titles, _VOLUME, beside)
        marks: list[Mark] = [face, lettering.line(title, Point(_INSET, 17), _VOLUME, room=beside), side]
        for at, text in enumerate(self._fact_lines(volumes, shelf)):
            marks.append(lettering.line(text, Point(_INSET, 33 + at * _LEADING), DIM, room=room))
        own = tuple(lun.id for lun in volumes.luns if lun.id in self.frame.design.by_id)
        key, element_id = f"{volumes.first.id}@{shelf.key}", next(iter(own), store_id)
        item = placed(key, tuple(marks), rect, 5, element_id=element_id, part_of=shelf.key)
        return replace(item, members=own, hint=volumes.titles[0])

    def _holds_witness(self, shelf: _Shelf) -> bool:
        """Whether the disk witness, or its mirror, is on this array."""
        design = self._cluster_of(shelf)
        witness = design.witness
        if witness is None or witness.kind is not WitnessKind.DISK:
            return False
        mirror = witness_mirror(design)
        return shelf.store.id in ({witness.array} if mirror is None else mirror.arrays)

    def _witness(self, shelf: _Shelf, store: Rect) -> Iterator[SceneItem]:
        """Yield the disk witness as the last tile of its array."""
        lettering, witness = self.frame.lettering, self.frame.design.witness
        if witness is None:
            return
        rect = Rect(store.x + _INSET, store.bottom - _INSET - _TILE_HEAD, store.width - 2 * _INSET, _TILE_HEAD)
        sign = Rect(_INSET, 4.5, 18, 18)
        name = lettering.line(
            witness.name, Point(sign.right + 6, 18), _VOLUME, room=rect.width - sign.right - 2 * _INSET
        )
        marks = self.frame.panel(witness.id, rect.width, rect.height, Role.THIRD), *scales(sign), name
        yield placed(f"{witness.id}@{shelf.key}", marks, rect, RADIUS, element_id=witness.id, part_of=shelf.key)

    # Between the sites

    def _replica_arrow(self) -> Iterator[SceneItem]:
        """Yield the replication between two clusters at the level of the nodes, or of the arrays if they copy."""
        design, lettering = self.frame.design, self.frame.lettering
        if (link := architecture_look(design).arrow_link()) is None:
            return
        left, right, *_ = self._boxes.values()
        y = self.paths.bottom + _STORE_HEAD if clusters_of(design).copies_volumes else _REPLICA_Y
        points, room = (Point(left.right, y), Point(right.x, y)), self._gap - 10
        stroke, at = stroke_of(LinkKind.REPLICATION, self.frame.condition.health_of(link.id)), point_along(points, 0.5)
        marks = (
            *directed(points, replace(stroke, width=2.2), forward=True, backward=False),
            *(
                lettering.line(text, Point(at.x, at.y - 10 - row * _LEADING), _HEADING, anchor="middle")
                for row, text in enumerate(reversed(name_lines(design, _HEADING, room, lettering)))
            ),
            lettering.line(interval_texts(design)[0], Point(at.x, at.y + 18), DIM, anchor="middle", room=room),
        )
        yield SceneItem(link.id, link.id, SYMBOL_Z, marks, polyline(points), bounds_of(marks), is_line=True)

    def _link_of(self, volumes: VolumeSet) -> ReplicationLink | None:
        links = carried_links(self.frame.design)
        return next((link for link in links if {link.a, link.b} == volumes.first.arrays), None)

    def _heading(self, volumes: VolumeSet, foot: Point) -> SceneItem:
        """Name what replicates, and over which link, in lines that end at ``foot``."""
        lettering, link, room = self.frame.lettering, self._link_of(volumes), self._gap - 10
        block = lettering.block(volumes.look.replicator, Point(0, 0), _HEADING, room=room, leading=_LEADING)
        lines: list[tuple[Message | str, Style]] = [(text.text, _HEADING) for text in block]
        if volumes.look.sender is not None:
            lines.append((volumes.look.sender, DIM))
        if link is not None:
            lines.append((with_dot(link.protocol.value.upper(), rate_text(link.rate_mbit)), DIM))
            lines += [(text, DIM) for text in self._carrier_text(link)]
        elif volumes.look.without_link is not None:
            lines.append((volumes.look.without_link, replace(DIM, role=Role.FAILED)))
        marks = tuple(
            lettering.line(text, Point(foot.x, foot.y - at * _LEADING), style, anchor="middle", room=room)
            for at, (text, style) in enumerate(reversed(lines))
        )
        box, element_id = bounds_of(marks).grown(3), "" if link is None else link.id
        return SceneItem(element_id or f"{volumes.first.id}:heading", element_id, SYMBOL_Z, marks, rectangle(box), box)

    def _carrier_text(self, link: ReplicationLink) -> tuple[Message, ...]:
        design = self.frame.design
        if is_on_routes(design, link):
            return (msg("over the LAN"),)
        if is_between_fabrics(design, link):
            return (msg("over the ISLs"),)
        return (msg("dedicated circuits"),) if design.switches else ()

    def _arrow(
        self, volumes: VolumeSet, shelves: tuple[_Shelf, _Shelf], tiles: tuple[Rect, Rect], middle: float
    ) -> Iterator[SceneItem]:
        lettering, link, y = self.frame.lettering, self._link_of(volumes), tiles[0].centre.y
        element_id = volumes.first.r1.array if link is None else link.id
        is_replicating = volumes.look.without_link is None if link is None else volumes.pair.is_replicating
        stroke = stroke_of(LinkKind.REPLICATION, self.frame.condition.health_of(element_id), replicating=is_replicating)
        forward, backward = (volumes.is_written_at(shelf.store.id) for shelf in shelves)
        points = Point(tiles[0].right, y), Point(tiles[1].x, y)
        marks = directed(points, replace(stroke, width=2.2), forward=forward, backward=backward)
        key = f"{volumes.first.id}:arrow"
        yield SceneItem(key, element_id, SYMBOL_Z + 1, marks, polyline(points), bounds_of(marks), is_line=True)
        lacks_link = link is None and not is_replicating
        texts = (msg("not replicated"),) if lacks_link else volumes.arrow_texts()
        text = lettering.fitting(texts, label_style(stroke.role), self._gap - 26)
        pill = label(lettering, text, Point(middle, y), role=stroke.role)
        box, spots = pill.rect.grown(1), (Spot(pill.rect, "mode", volumes.first.id),)
        yield SceneItem(f"{key}:label", element_id, LABEL_Z, pill.marks, rectangle(pill.rect), box, spots=spots)

    def _mediator(self, cards: dict[_Shelf, Rect], bottom: float) -> Iterator[SceneItem]:
        """Yield the mediator below the gap, with a path to the lowest array of each of the first two sites."""
        mediator = self.frame.design.mediator
        if mediator is None or not self._boxes:
            return
        middle = next(iter(self._boxes.values())).right + self._gap / 2
        rect = Rect(middle - WITNESS_WIDTH / 2, bottom + PADDING, WITNESS_WIDTH, WITNESS_HEIGHT)
        health = self.frame.condition.health_of(mediator.id)
        marks = mediator_card(mediator.name, health, self.frame.lettering, in_cloud=mediator.site is None)
        yield placed(mediator.id, marks, rect, RADIUS, title=mediator.name)
        lowest = {shelf.site: shelf for shelf in cards if isinstance(shelf.store, Array)}
        for shelf in list(lowest.values())[:2]:
            end = Point(cards[shelf].centre.x, cards[shelf].bottom)
            start = Point(rect.x if end.x < middle else rect.right, rect.centre.y)
            curve = rounded_polyline((start, Point(end.x, start.y), end), CORNER)
            key = path_key(mediator.id, shelf.store.id)
            yield line_item(key, mediator.id, curve, stroke_of(LinkKind.MEDIATOR, self.frame.condition.health_of(key)))
