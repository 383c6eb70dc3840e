"""Convert a design to a format-neutral diagram of shapes, connections and their properties.

Elements without a symbol are stored as page properties, so that importing the diagram restores the whole design.
"""

from collections import Counter
from collections.abc import Iterator, Mapping
from copy import replace
from itertools import product
from math import ceil, sqrt

from designer.base.grouping import group_by
from designer.base.texts import ENGLISH
from designer.drawing.diagram.cluster_frames import cluster_frame
from designer.drawing.diagram.placement import floating_rects, places_of
from designer.drawing.diagram.replication_look import ReplicationLook
from designer.drawing.graphics.marks import texts_of
from designer.drawing.graphics.scene import Scene
from designer.drawing.graphics.xml_text import xml_safe
from designer.drawing.routes.arrow_routes import ArrowEnds, arrow_routes
from designer.drawing.symbols.display_state import AS_DESIGNED, standby_key
from designer.importing.diagrams.diagram import Connection, Diagram, DiagramShape, Facts, Point, ShapeBounds
from designer.importing.diagrams.facts import AUTOMATIC_ROUTE, ELEMENT, KIND, facts_of, packed
from designer.importing.diagrams.kinds import ARROW, CALLOUT, LINES, MEDIATOR_PATH, REPLICA_ARROW, TWO_WAY, ShapeKind
from designer.infrastructure.two_clusters.clusters import clusters_of, each_cluster
from designer.model.array import Array, LunPair
from designer.model.design import Design
from designer.model.layout import Layout
from designer.model.link import ReplicationLink
from designer.model.mediator import Mediator
from designer.model.node import Node
from designer.model.note import Note
from designer.model.pool import StoragePool
from designer.model.site import Site
from designer.model.surroundings import ExternalBox
from designer.model.view import View
from designer.model.witness import Witness
from designer.model.workload import VirtualMachine
from designer.planning.auto_layout import witness_site
from designer.report.diagram.look import COPY_OF

_HEAD, _MARGIN, _GAP = 30.0, 12.0, 4.0
_TALLEST = 22.0
_PARTS = (ShapeKind.VM, ShapeKind.LUN, ShapeKind.COPY)
_Drawn = Site | Node | Array | StoragePool | Mediator | LunPair | VirtualMachine | Witness | Note | ExternalBox


def outline(design: Design) -> Diagram:
    """Place every symbol as on the canvas, with VMs and LUNs as boxes inside their hosts."""
    sketch = _Sketch(design)
    shapes, lines = tuple(sketch.shapes()), tuple(sketch.lines())
    return Diagram(xml_safe(design.label), shapes, lines, _page(design, {it.fact(ELEMENT) for it in shapes + lines}))


def as_pictured(diagram: Diagram, overview: Scene) -> Diagram:
    """Replace the VMs and LUNs that the overview only counts by one box for each host, such as “+22”."""
    named = {item.element_id for item in overview.items if any(texts_of(item.marks))}
    parts = [shape for shape in diagram.shapes if shape.fact(KIND) in _PARTS and shape.fact(COPY_OF) is None]
    part_ids = {part.id for part in parts}
    shapes = {shape.id: shape for shape in diagram.shapes if shape.id not in part_ids}
    for host_id, own in group_by(parts, lambda part: part.container or "").items():
        shown = [part for part in own if part.fact(ELEMENT) in named]
        if counted := [part for part in own if part.fact(ELEMENT) not in named]:
            shown.append(replace(counted[0], id=f"{host_id}-more", label=f"+{len(counted)}"))
        for part, box in zip(shown, _rows(shapes[host_id].box, len(shown)), strict=True):
            shapes[part.id] = replace(part, box=box)
    lines = tuple(line for line in diagram.connections if line.source in shapes and line.target in shapes)
    return Diagram(diagram.name, tuple(shapes.values()), lines)


def _page(design: Design, drawn: set[str | None]) -> Facts:
    """Return the design's own fields, the elements without symbols, and the order of all elements."""
    hidden: dict[str, object] = {}
    for name in ("boxes", "arrows", "notes"):
        hidden[name] = tuple(element for element in getattr(design, name) if element.id not in drawn)
    in_other_views = design.floating_ids - drawn
    other_places = tuple(it for it in design.layout.places if it.element in in_other_views)
    hidden["layout"] = Layout(places=other_places, switch_order=design.layout.switch_order)
    unseen = ["networks", "consistency_groups", "groups", *hidden]
    if design.network_layout is not None or design.switches:
        unseen += ["switches", "network_layout"]
    if design.witness is None:
        unseen.append("witness_paths")
    shown = {"description", "waivers", "platform", "san", "has_chosen_fibre_channel", "orders_by_need", "cluster"}
    left_out = set(type(design).model_fields).difference(shown, unseen)
    properties = facts_of(design.model_copy(update=hidden), without=left_out)
    order = packed([element.id for element in design.elements()])
    return ((KIND, "design"), (ELEMENT, design.id), *_xml_safe(properties), ("order", order))


class _Sketch:
    def __init__(self, design: Design) -> None:
        places = places_of(design)
        self._design, self._places = design, places
        self._frames = {site.id: rect for site in design.sites if (rect := cluster_frame(design, site, places))}
        self._replica_volumes = [
            lun for part in each_cluster(design) for lun in part.luns if lun.id not in design.by_id
        ]
        self._rects = places.sites | places.cards | floating_rects(design, View.OVERVIEW)
        self._shown_boxes = tuple(box for box in design.shown_boxes if box.view is View.OVERVIEW)
        self._boxes = {
            element_id: ShapeBounds(rect.x, rect.y, rect.width, rect.height) for element_id, rect in self._rects.items()
        }
        self._sized = {place.element for place in design.layout.places if place.sized_by_hand}
        self._overlapping = {place.element for place in design.layout.places if place.may_overlap}
        self._locked = {place.element for place in design.layout.places if place.locked}
        inside = Counter([vm.node for vm in design.vms] + [copy.array for lun in design.luns for copy in lun.copies])
        inside.update(lun.r1.array for lun in self._replica_volumes)
        drawn: dict[ShapeKind, tuple[_Drawn, ...]] = {
            ShapeKind.SITE: design.sites,
            ShapeKind.NODE: design.nodes,
            ShapeKind.ARRAY: design.arrays,
            ShapeKind.POOL: design.pools,
            ShapeKind.MEDIATOR: design.mediators,
            ShapeKind.VM: design.vms,
            ShapeKind.LUN: design.luns,
            ShapeKind.WITNESS: () if design.witness is None else (design.witness,),
            ShapeKind.NOTE: design.laid_out_notes,
            ShapeKind.BOX: self._shown_boxes,
        }
        self._names: dict[str | None, str] = {
            element.id: _name(kind, element.id) for kind, elements in drawn.items() for element in elements
        }
        self._room = {host: _rows(self._boxes[host], count) for host, count in inside.items()}

    def shapes(self) -> Iterator[DiagramShape]:
        """Yield a shape for every element with a symbol, containers first."""
        design = self._design
        for site in design.sites:
            yield self._shape(ShapeKind.SITE, site)
        yield from self._clusters()
        for node in design.nodes:
            yield self._shape(ShapeKind.NODE, node, _name(ShapeKind.SITE, node.site), without="site")
        for array in design.arrays:
            yield self._shape(ShapeKind.ARRAY, array, _name(ShapeKind.SITE, array.site), without="site")
        for pool in design.pools:
            yield self._shape(ShapeKind.POOL, pool)
        for mediator in design.mediators:
            yield self._shape(ShapeKind.MEDIATOR, mediator, self._names.get(mediator.site))
        for vm in design.vms:
            yield self._shape(
                ShapeKind.VM, vm, _name(ShapeKind.NODE, vm.node), without="node", box=next(self._room[vm.node])
            )
        yield from self._luns()
        if design.witness is not None:
            site_id = witness_site(design)
            yield self._shape(
                ShapeKind.WITNESS, design.witness, None if site_id is None else _name(ShapeKind.SITE, site_id)
            )
        for note in design.laid_out_notes:
            yield self._shape(ShapeKind.NOTE, note, without="about" if note.about in self._names else "")
        yield from map(self._box, self._shown_boxes)

    def _box(self, box: ExternalBox) -> DiagramShape:
        bare = box.evolve(detail="", site=None, width=None, height=None)  # the shape itself says these
        shape = self._shape(ShapeKind.BOX, bare, self._names.get(box.site))
        return replace(shape, label=xml_safe(f"{box.name}\n{box.detail}")) if box.detail else shape

    def _clusters(self) -> Iterator[DiagramShape]:
        """Yield the frames of two clusters, and the witness that the design stores only once."""
        design = self._design
        for site_id, rect in self._frames.items():
            name = xml_safe(clusters_of(design).cluster_of(design.nodes_in(site_id)[0].id).cluster.name)
            box, facts = ShapeBounds(rect.x, rect.y, rect.width, rect.height), ((KIND, ShapeKind.FRAME.value),)
            yield DiagramShape(_name(ShapeKind.FRAME, site_id), name, (), box, self._names[site_id], facts)
        for cluster in each_cluster(design):
            if (witness := cluster.witness) and (home := witness_site(cluster)) not in {
                None,
                witness_site(design),
            }:
                box, copy = (
                    self._boxes[standby_key(witness.id)],
                    ((KIND, ShapeKind.COPY.value), (COPY_OF, ShapeKind.WITNESS.value)),
                )
                yield DiagramShape(
                    _name(ShapeKind.COPY, witness.id), xml_safe(witness.name), (), box, self._names[home], copy
                )

    def _luns(self) -> Iterator[DiagramShape]:
        for lun in self._design.luns:
            home = lun.r1.array
            yield self._shape(ShapeKind.LUN, lun, self._names[home], box=next(self._room[home]))
            if lun.r2 is not None:
                facts = ((KIND, ShapeKind.COPY.value), (ELEMENT, lun.id))
                box, home = next(self._room[lun.r2.array]), self._names[lun.r2.array]
                yield DiagramShape(_name(ShapeKind.COPY, lun.id), xml_safe(lun.name), (), box, home, facts)
        for lun in self._replica_volumes:
            box, home = next(self._room[lun.r1.array]), self._names[lun.r1.array]
            yield DiagramShape(
                _name(ShapeKind.COPY, lun.id), xml_safe(lun.name), (), box, home, ((KIND, ShapeKind.COPY.value),)
            )

    def lines(self) -> Iterator[Connection]:
        """Yield a connection for every link, and those of the mediator, and a callout from each note to its subject."""
        design, names = self._design, self._names
        routes = {
            route.link: tuple((float(it.x), float(it.y)) for it in route.waypoints) for route in design.layout.routes
        }
        for kind, line in LINES.items():
            for link in getattr(design, line.collection):
                ends = [names[getattr(link, field)] for field, _ in line.ends]
                if len(ends) == 1:
                    if design.witness is None:
                        continue
                    ends.append(names[design.witness.id])
                properties = facts_of(link, without=("id", "name", *(field for field, _ in line.ends)))
                if isinstance(link, ReplicationLink):
                    look = ReplicationLook(design, AS_DESIGNED, link)
                    properties += ((TWO_WAY, "true"),) if look.is_two_way else ()
                points = routes.get(link.id, ())
                facts = ((KIND, kind), (ELEMENT, link.id), *_xml_safe(properties))
                label = xml_safe(getattr(link, "name", ""))
                yield Connection(f"line-{link.id}", label, ends[0], ends[1], waypoints=points, facts=facts)
        yield from self._arrows(routes)
        yield from self._annotations()

    def _arrows(self, stored: Mapping[str, tuple[Point, ...]]) -> Iterator[Connection]:
        """Lead the arrows around the cards, which yEd does not do by itself."""
        names, places = self._names, self._places
        arrows = [it for it in self._design.shown_arrows if it.view is View.OVERVIEW and {it.a, it.b} <= names.keys()]
        ends = {
            it.id: ArrowEnds(a, b, None, ())
            for it in arrows
            if (a := self._rects.get(it.a)) and (b := self._rects.get(it.b or ""))
        }
        routes = arrow_routes(tuple(ends.values()), tuple(places.cards.values()), tuple(places.sites.values()), ())
        bends = {
            key: tuple((round(it.x), round(it.y)) for it in way[1:-1]) for key, way in zip(ends, routes, strict=True)
        }
        for arrow in arrows:
            automatic = () if arrow.id in stored else bends.get(arrow.id, ())
            look = facts_of(arrow, without=("id", "name", "a", "b", "free_end", "view"))
            facts = ((KIND, ARROW), (ELEMENT, arrow.id), (AUTOMATIC_ROUTE, packed(automatic)), *look)
            label, points = xml_safe(arrow.name), stored.get(arrow.id, automatic)
            source, target = (names[end] for end in arrow.ends)
            yield Connection(f"line-{arrow.id}", label, source, target, waypoints=points, facts=facts)

    def _annotations(self) -> Iterator[Connection]:
        design, names = self._design, self._names
        for mediator, array in product(design.mediators, design.arrays):
            key, facts = f"{MEDIATOR_PATH}-{array.id}", ((KIND, MEDIATOR_PATH),)
            yield Connection(key, "", names[mediator.id], names[array.id], facts=facts)
        hosts = [cluster.nodes[0] for cluster in each_cluster(design) if cluster.nodes]
        if hosts[1:]:
            a, b = (
                _name(ShapeKind.FRAME, host.site) if host.site in self._frames else names[host.id] for host in hosts
            )
            yield Connection(
                REPLICA_ARROW,
                xml_safe(ENGLISH.render(clusters_of(design).settings.title)),
                a,
                b,
                facts=((KIND, REPLICA_ARROW),),
            )
        for note in design.laid_out_notes:
            if note.about in names:
                facts = ((KIND, CALLOUT),)
                yield Connection(f"callout-{note.id}", "", names[note.id], names[note.about], facts=facts)

    def _shape(
        self,
        kind: ShapeKind,
        element: _Drawn,
        holder: str | None = None,
        *,
        without: str = "",
        box: ShapeBounds | None = None,
    ) -> DiagramShape:
        """Build an element's shape. Name and position are part of the shape and not repeated as properties."""
        field = "text" if isinstance(element, Note) else "name"
        facts = [
            (KIND, kind.value),
            (ELEMENT, element.id),
            *_xml_safe(facts_of(element, without=("id", "view", field, without))),
        ]
        if element.id in self._locked:
            facts.append(("locked", "true"))
        if element.id in self._sized:
            facts.append(("sized_by_hand", "true"))
        if element.id in self._overlapping:
            facts.append(("may_overlap", "true"))
        label = xml_safe(getattr(element, field))
        return DiagramShape(_name(kind, element.id), label, (), box or self._boxes[element.id], holder, tuple(facts))


def _rows(host: ShapeBounds, count: int) -> Iterator[ShapeBounds]:
    """Lay out ``count`` boxes in a grid below a card's header, shrinking them to fit."""
    width, height = host.width - 2 * _MARGIN, max(host.height - _HEAD - _GAP, 8.0)
    columns = max(3, ceil(sqrt(count * width / (4 * height))))
    step_x, step_y = width / columns, min(height / ceil(count / columns), _TALLEST)
    gap = min(_GAP, step_x / 8, step_y / 4)
    for index in range(count):
        row, column = divmod(index, columns)
        x, y = host.x + _MARGIN + column * step_x, host.y + _HEAD + row * step_y
        yield ShapeBounds(round(x, 3), round(y, 3), round(step_x - gap, 3), round(step_y - gap, 3))


def _xml_safe(facts: Facts) -> Facts:
    return tuple((name, xml_safe(text)) for name, text in facts)


def _name(kind: ShapeKind, element_id: str) -> str:
    return f"{kind}-{element_id}"
