"""Round-trip import: restore a design from an exported diagram, including edits made in the other program.

Shapes may have been moved, renamed, copied, deleted or added, and their data edited. An added shape becomes a note,
unless ``recognition`` says what it is.
"""

import re
from collections.abc import Iterable, Iterator
from contextlib import suppress

from designer.base.errors import IntegrityBroken
from designer.base.frozen import Frozen
from designer.base.ids import ID_PATTERN, next_id
from designer.base.texts import Message, msg
from designer.importing.diagrams.diagram import Connection, Diagram, DiagramShape, containers_of, title_of
from designer.importing.diagrams.elements import TYPES, Raw, fitted, without
from designer.importing.diagrams.facts import AUTOMATIC_ROUTE, ELEMENT, KIND, fields_from, packed
from designer.importing.diagrams.kinds import ARROW, CALLOUT, LINES, MEDIATOR_PATH, REPLICA_ARROW, ShapeKind
from designer.importing.diagrams.recognition import NOT_TAKEN, certain_kind, chosen_kind, doubtful
from designer.importing.draft import DoubtfulShape, Draft, ImportOptions, Line
from designer.importing.inventory import Origin, Subject
from designer.importing.names import sanitize_name
from designer.importing.parsing import errors
from designer.model.design import COLLECTIONS, Design
from designer.model.labels.field_labels import field_label
from designer.model.layout import Layout, Place, Route, Waypoint
from designer.model.link import SanLink
from designer.model.policy import ClusterSettings
from designer.model.surroundings import Arrow
from designer.planning.auto_layout import (
    ARRAY_HEIGHT,
    ARRAY_WIDTH,
    MEDIATOR_HEIGHT,
    MEDIATOR_WIDTH,
    NODE_HEIGHT,
    NODE_WIDTH,
    WITNESS_HEIGHT,
    WITNESS_WIDTH,
)
from designer.planning.footprints import size_fields
from designer.planning.network.host_ports import cabled_locally

_COLLECTIONS = {
    ShapeKind.SITE: "sites",
    ShapeKind.NODE: "nodes",
    ShapeKind.ARRAY: "arrays",
    ShapeKind.POOL: "pools",
    ShapeKind.MEDIATOR: "mediators",
    ShapeKind.LUN: "luns",
    ShapeKind.VM: "vms",
    ShapeKind.WITNESS: "witness",
    ShapeKind.NOTE: "notes",
    ShapeKind.BOX: "boxes",
}
_HOLDERS = {
    ShapeKind.NODE: ("site", ShapeKind.SITE),
    ShapeKind.ARRAY: ("site", ShapeKind.SITE),
    ShapeKind.VM: ("node", ShapeKind.NODE),
}
"""The field that refers to an element's container, and the container's kind."""
_SIZES = {
    ShapeKind.NODE: (NODE_WIDTH, NODE_HEIGHT),
    ShapeKind.ARRAY: (ARRAY_WIDTH, ARRAY_HEIGHT),
    ShapeKind.WITNESS: (WITNESS_WIDTH, WITNESS_HEIGHT),
    ShapeKind.MEDIATOR: (MEDIATOR_WIDTH, MEDIATOR_HEIGHT),
}
_STANDS_FOR = {ShapeKind.ARRAY: {ShapeKind.ARRAY, ShapeKind.POOL}}
"""A replication link can end at a pool."""
_ONLY_ONE = {
    ShapeKind.WITNESS: msg("a cluster has only one witness"),
    ShapeKind.MEDIATOR: msg("a design has only one mediator"),
    ShapeKind.POOL: msg("a cluster has only one storage pool"),
}
_WITHOUT_PLACE = frozenset({ShapeKind.VM, ShapeKind.LUN, ShapeKind.COPY, ShapeKind.POOL})
_SUBJECTS = {ShapeKind.NODE: Subject.HOST, ShapeKind.ARRAY: Subject.ARRAY, ShapeKind.VM: Subject.VM}
_MAX_NAME, _MAX_NOTE = 120, 4000


def is_ours(diagram: Diagram) -> bool:
    """Return whether the page was exported by this program."""
    return dict(diagram.facts).get(KIND) == "design"


def restore(diagram: Diagram, origin: Origin, name: str, wishes: ImportOptions | None = None) -> Draft:
    """Restore the design. Raises ``InventoryUnreadable``, citing the file ``name``, for inconsistent shape data."""
    return _Restoration(diagram, wishes or ImportOptions()).draft(origin, name)


def doubtful_additions(diagram: Diagram) -> tuple[DoubtfulShape, ...]:
    """List the shapes added to a site or a node that become notes unless the user takes them."""
    return tuple(_Restoration(diagram, ImportOptions()).doubtful.values())


class _Restoration:
    def __init__(self, diagram: Diagram, options: ImportOptions) -> None:
        self._diagram = diagram
        self._options = options
        self._page, _ = fields_from(Design, dict(diagram.facts))
        order = re.findall(r'"([^"]+)"', dict(diagram.facts).get("order", ""))
        self._order = {element_id: place for place, element_id in enumerate(order)}
        self._parts: dict[str, list[Raw]] = {name: _listed(self._page.get(name)) for name in (*COLLECTIONS, "witness")}
        self._taken = {str(raw.get("id")) for members in self._parts.values() for raw in members}
        self._shapes = {shape.id: shape for shape in diagram.shapes}
        self._above = containers_of(diagram.shapes)
        self._kinds = {shape.id: self._kind(shape) for shape in diagram.shapes}
        self._element_of: dict[str | None, str] = {}
        self.doubtful = {
            shape.id: doubtful(shape, title_of(shape), title_of(holder), is_on_host=holder.fact(KIND) == ShapeKind.NODE)
            for shape in diagram.shapes
            if shape.fact(KIND) is None
            and self._kinds[shape.id] is ShapeKind.NOTE
            and (holder := self._holder(shape, ShapeKind.SITE, ShapeKind.NODE)) is not None
        }
        self._reasons: dict[str, Message] = dict.fromkeys(self.doubtful, NOT_TAKEN)

    def draft(self, origin: Origin, name: str) -> Draft:
        """Build the draft, with the outcome of every shape and connector."""
        everything: tuple[DiagramShape | Connection, ...] = (*self._diagram.shapes, *self._diagram.connections)
        for item in everything:
            if item.fact(KIND) != ShapeKind.COPY and (element_id := item.fact(ELEMENT) or "") not in self._taken:
                self._keep(item.id, element_id)
        for kind in _COLLECTIONS:
            for shape in self._diagram.shapes:
                if self._kinds[shape.id] is kind:
                    self._add(shape, kind)
        for line in self._diagram.connections:
            is_at_box = ShapeKind.BOX in (self._kinds.get(end or "") for end in (line.source, line.target))
            if line.fact(KIND) == ARROW or (is_at_box and line.fact(KIND) is None):
                self._add_arrow(line)
            else:
                self._add_link(line)
        self._update_groups()
        design = self._design(name)
        design = design.evolve(nodes=tuple(cabled_locally(design, node) for node in design.nodes))
        return Draft(origin, design.evolve(layout=self._layout(design)), tuple(self._lines(design)))

    # Shapes

    def _kind(self, shape: DiagramShape) -> ShapeKind | None:
        """Use the declared kind, else the chosen or certain kind if its container allows it, else a note."""
        with suppress(ValueError):
            return ShapeKind(shape.fact(KIND) or "")
        holder = self._holder(shape, ShapeKind.SITE, ShapeKind.NODE)
        is_on_host = holder is not None and holder.fact(KIND) == ShapeKind.NODE
        kind = chosen_kind(shape, self._options) or certain_kind(shape, is_on_host=is_on_host)
        if kind is ShapeKind.WITNESS or (kind in _HOLDERS and holder and holder.fact(KIND) == _HOLDERS[kind][1]):
            return kind
        return ShapeKind.NOTE if shape.label.strip() else None

    def _keep(self, item_id: str, element_id: str) -> None:
        if re.match(ID_PATTERN, element_id):
            self._element_of[item_id] = element_id
            self._taken.add(element_id)

    def _id_of(self, item: DiagramShape | Connection, prefix: str) -> str:
        """Return the element's id, allocating one with the original's prefix for a copy."""
        if item.id not in self._element_of:
            like = item.fact(ELEMENT) or ""
            stem = re.sub(r"\d+$", "", like) if re.match(ID_PATTERN, like) else ""
            self._keep(item.id, next_id(stem[:50] or prefix, self._taken))
        return self._element_of[item.id]

    def _add(self, shape: DiagramShape, kind: ShapeKind) -> None:
        members = self._parts[_COLLECTIONS[kind]]
        raw = self._fields(shape, TYPES[_COLLECTIONS[kind]])
        if kind in _ONLY_ONE and any(
            kind is not ShapeKind.POOL or other.get("site") == raw.get("site") for other in members
        ):
            self._reasons[shape.id] = _ONLY_ONE[kind]
            return
        if shape.fact(KIND) is None and kind in {ShapeKind.NODE, ShapeKind.ARRAY} and members:
            raw = dict(members[0])
        is_new = shape.id not in self._element_of
        raw["id"] = self._id_of(shape, f"{kind}-")
        if kind is ShapeKind.NOTE:
            raw["text"] = shape.label[:_MAX_NOTE]
        elif kind is ShapeKind.BOX:
            raw |= self._box_fields(shape, is_frame=raw.get("is_frame") is True)
        else:
            raw["name"] = shape.label if shape.fact(KIND) else sanitize_name(shape.label, _MAX_NAME)
        if kind in _HOLDERS:
            field, holder_kind = _HOLDERS[kind]
            holder = self._holder(shape, holder_kind)
            raw[field] = self._element_of.get(None if holder is None else holder.id)
        elif kind is ShapeKind.LUN and (holder := self._holder(shape, ShapeKind.ARRAY)) is not None:
            raw["r1"] = _fields_of(raw.get("r1")) | {"array": self._element_of.get(holder.id)}
        elif kind is ShapeKind.MEDIATOR or (kind is ShapeKind.WITNESS and ("site" in raw or shape.fact(KIND) is None)):
            holder = self._holder(shape, ShapeKind.SITE)
            raw["site"] = raw.get("site") if holder is None else self._element_of.get(holder.id)
        if kind is ShapeKind.VM and is_new:
            raw.pop("luns", None)
            raw.setdefault("guest_os", "")
        members.append(raw)

    def _box_fields(self, shape: DiagramShape, *, is_frame: bool) -> Raw:
        name, *rest = shape.label.strip("\n").split("\n")
        texts = {"name": name[:_MAX_NAME] or title_of(shape), "detail": " ".join(rest)[:_MAX_NAME]}
        if is_frame:
            return texts
        site = self._holder(shape, ShapeKind.SITE)
        return {
            **texts,
            "site": site and self._element_of.get(site.id),
            **(size_fields(round(shape.box.width), round(shape.box.height)) if shape.box.area else {}),
        }

    def _holder(self, shape: DiagramShape, *kinds: ShapeKind) -> DiagramShape | None:
        """Return the innermost container of one of these kinds, declared or geometric."""
        above = (self._shapes[parent_id] for parent_id in self._above[shape.id])
        return next((parent for parent in above if parent.fact(KIND) in kinds), None)

    def _fields(self, item: DiagramShape | Connection, kind: type[Frozen]) -> Raw:
        fields, misfits = fields_from(kind, dict(item.facts))
        self._note_invalid_fields(item.id, misfits)
        return fields

    def _note_invalid_fields(self, item_id: str, names: Iterable[str]) -> None:
        labels = tuple(field_label(name) for name in names)
        if labels:
            self._reasons[item_id] = msg("invalid value for {fields}; the default is used", fields=labels)

    # Connectors

    def _add_arrow(self, line: Connection) -> None:
        a, b = map(self._element_of.get, (line.source, line.target))
        if a is None or b is None:
            self._reasons[line.id] = msg("no longer attached to its original endpoints")
        else:
            name = line.label.replace("\n", " ")[:_MAX_NAME]
            raw = self._fields(line, Arrow) | {"id": self._id_of(line, "arrow-"), "name": name, "a": a, "b": b}
            self._parts["arrows"].append(raw)

    def _add_link(self, line: Connection) -> None:
        kind = line.fact(KIND) or self._infer_link_kind(line)
        if kind == CALLOUT:
            note_id = self._element_of.get(line.source)
            note = next((candidate for candidate in self._parts["notes"] if candidate["id"] == note_id), None)
            if note is not None:
                note["about"] = self._element_of.get(line.target)
            return
        if kind in {MEDIATOR_PATH, REPLICA_ARROW}:
            return
        if kind not in LINES:
            self._reasons[line.id] = msg("no link type exists between these shapes")
            return
        known = LINES[kind]
        raw = self._fields(line, known.type)
        ends = [end for end in (line.source, line.target) if end is not None]
        # A link that is drawn between the replicating nodes names its arrays in its data.
        for field, wanted in (end for end in known.ends if end[0] not in raw):
            end = next((end for end in ends if self._kinds.get(end) in _STANDS_FOR.get(wanted, {wanted})), None)
            if end is None:
                self._reasons[line.id] = msg("no longer attached to its original endpoints")
                return
            ends.remove(end)
            raw[field] = self._element_of[end]
        raw["id"] = self._id_of(line, "link-")
        if "name" in known.type.model_fields:
            raw["name"] = line.label if line.fact(KIND) else sanitize_name(line.label, _MAX_NAME) or raw["id"]
        self._parts[known.collection].append(raw)

    def _infer_link_kind(self, line: Connection) -> str | None:
        """Infer the kind of an added connector from its ends."""
        ends = sorted(str(self._kinds.get(end or "")) for end in (line.source, line.target))
        return next((kind for kind, known in LINES.items() if sorted(wanted for _, wanted in known.ends) == ends), None)

    # The design

    def _update_groups(self) -> None:
        """Create groups for new VMs, and add new nodes to owner lists that contained all the old nodes."""
        nodes = [raw["id"] for raw in self._parts["nodes"]]
        old = [node_id for node_id in nodes if node_id in self._order]
        for group in self._parts["groups"] if len(nodes) > len(old) else ():
            for field in ("preferred_owners", "possible_owners"):
                owners = group.get(field)
                if isinstance(owners, list) and all(node_id in owners for node_id in old):
                    group[field] = [*owners, *(node_id for node_id in nodes if node_id not in old)]
        for vm in self._parts["vms"]:
            if vm["id"] not in self._order:
                group_id = next_id("group-", self._taken, digits=2)
                self._taken.add(group_id)
                owners = sorted(nodes, key=lambda node: node != vm["node"])
                group = {"id": group_id, "name": vm["name"], "vm": vm["id"]}
                self._parts["groups"].append(group | {"preferred_owners": owners, "possible_owners": nodes})

    def _design(self, name: str) -> Design:
        elements, gone = self._elements()
        fields = {"id": dict(self._diagram.facts).get(ELEMENT), "label": self._diagram.name}
        own = (
            "description",
            "waivers",
            "platform",
            "network_layout",
            "san",
            "has_chosen_fibre_channel",
            "orders_by_need",
        )
        fields |= {field: self._page[field] for field in own if field in self._page}
        design = fitted(Design, fields)[0] or Design(
            id="drawing", label=sanitize_name(self._diagram.name, _MAX_NAME) or "1"
        )
        cluster = _fields_of(self._page.get("cluster"))
        cluster["quorum"] = without(_fields_of(cluster.get("quorum")), gone)
        witness = elements.pop("witness")
        try:
            return design.evolve(
                **elements,
                witness=witness[0] if witness else None,
                cluster=fitted(ClusterSettings, cluster)[0] or ClusterSettings(),
            )
        except IntegrityBroken as error:
            raise errors.contradictory(name, error.message) from error

    def _elements(self) -> tuple[dict[str, tuple[Frozen, ...]], frozenset[str]]:
        """Return the elements in order, and the ids of those that were deleted or depend on a deleted element."""
        gone = frozenset(self._order) - self._taken
        shape_of = {element_id: shape_id for shape_id, element_id in self._element_of.items()}
        while True:
            elements: dict[str, tuple[Frozen, ...]] = {}
            lost = set()
            for collection, members in self._parts.items():
                members.sort(key=lambda raw: self._order.get(raw["id"], len(self._order)))
                fits = [fitted(TYPES[collection], without(raw, gone)) for raw in members]
                elements[collection] = tuple(element for element, _ in fits if element is not None)
                for raw, (element, misfits) in zip(members, fits, strict=True):
                    self._note_invalid_fields(shape_of.get(raw["id"]) or "", misfits)
                    if element is None:
                        lost.add(raw["id"])
            if lost <= gone:
                return elements, gone
            gone |= lost

    def _layout(self, design: Design) -> Layout:
        """Keep the diagram's positions; unchanged sizes stay at their defaults."""
        other_views = fitted(Layout, _fields_of(self._page.get("layout")))[0] or Layout()
        places = [place for place in other_views.places if place.element in design.floating_ids]
        for shape in self._diagram.shapes:
            kind, element_id = self._kinds[shape.id], self._element_of.get(shape.id, "")
            if kind is None or kind in _WITHOUT_PLACE or element_id not in design.by_id or not shape.box.area:
                continue
            size: tuple[int | None, int | None] = (max(round(shape.box.width), 1), max(round(shape.box.height), 1))
            is_usual = size == _SIZES.get(kind) or (kind in _SIZES and shape.fact(KIND) is None)
            keeps_own_size = kind is ShapeKind.BOX and element_id not in design.floating_ids
            if is_usual or keeps_own_size:
                size = (None, None)
            places.append(
                Place(
                    element=element_id,
                    x=round(shape.box.x),
                    y=round(shape.box.y),
                    width=size[0],
                    height=size[1],
                    locked=shape.fact("locked") == "true",
                    sized_by_hand=shape.fact("sized_by_hand") == "true",
                    may_overlap=shape.fact("may_overlap") == "true",
                )
            )
        return other_views.evolve(places=tuple(places), routes=tuple(self._routes(design)))

    def _routes(self, design: Design) -> Iterator[Route]:
        for line in self._diagram.connections:
            link = self._element_of.get(line.id, "")
            points = [(round(x), round(y)) for x, y in line.waypoints]
            if not points or link not in design.by_id or line.fact(AUTOMATIC_ROUTE) == packed(points):
                continue
            # The route of a host path starts at the node, whichever way it was drawn.
            if isinstance(design.find(link), SanLink) and self._kinds.get(line.target or "") is ShapeKind.NODE:
                points.reverse()
            yield Route(link=link, waypoints=tuple(Waypoint(x=x, y=y) for x, y in points))

    def _lines(self, design: Design) -> Iterator[Line]:
        for shape in self._diagram.shapes:
            kind, element_id = self._kinds[shape.id], self._element_of.get(shape.id)
            if kind is None or kind in {ShapeKind.COPY, ShapeKind.FRAME, ShapeKind.ICON}:
                continue
            taken = element_id if element_id in design.by_id and shape.id not in self.doubtful else None
            reason = self._reasons.get(shape.id) or (None if taken else msg("its parent element is missing"))
            role = design.site(design.node(taken).site).role if taken and kind is ShapeKind.NODE else None
            place = self._holder(shape, ShapeKind.SITE)
            today = "" if place is None else title_of(place)
            yield Line(_SUBJECTS.get(kind, Subject.SHAPE), title_of(shape), taken, role, reason, today)
        for line in self._diagram.connections:
            if line.fact(KIND) not in {CALLOUT, MEDIATOR_PATH, REPLICA_ARROW}:
                element_id = self._element_of.get(line.id)
                taken = element_id if element_id in design.by_id else None
                yield Line(Subject.LINK, title_of(line), taken, reason=self._reasons.get(line.id))


def _listed(value: object) -> list[Raw]:
    listed = value if isinstance(value, list) else ()
    return [item for item in listed if isinstance(item, dict) and isinstance(item.get("id"), str)]


def _fields_of(value: object) -> Raw:
    return dict(value) if isinstance(value, dict) else {}
