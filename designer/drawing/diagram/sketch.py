"""Small schematics for paper, drawn at their printed size: a variant, and a moment of a live migration."""

from collections.abc import Iterator, Sequence

from msgspec import Struct

from designer.base.replace import replace
from designer.base.texts import Message, msg
from designer.drawing.diagram.miniature import Miniature, small_arrow, witness_sides
from designer.drawing.graphics.geometry import Point, Rect, around, polyline, translation
from designer.drawing.graphics.ink import TINT_OF, Face, Role, Stroke
from designer.drawing.graphics.lettering import STACK_LEADING, Lettering, Style, baseline
from designer.drawing.graphics.marks import Group, Mark, Text, card, line
from designer.drawing.graphics.scene import Scene, placed
from designer.drawing.symbols.pictograms import DRUM_ASPECT, drum, scales, server_front
from designer.drawing.symbols.site import ROLE_OF, name_forms
from designer.drawing.symbols.store_sign import pool_frame
from designer.infrastructure.two_clusters.clusters import each_cluster, is_single_host
from designer.model.design import Design
from designer.model.node import Node, host_name

WIDTH, TEXT_SIZE = 142.0, 7.0
_GAP, _INSET, _BOX = 9.0, 5.0, 13.0
_SITE_WIDTH = (WIDTH - _GAP) / 2
_HEIGHT, _VARIANT_HEIGHT, _ABOVE_SITES = 74.0, 78.0, 16.0
_HOST_TOP, _HOST_HEIGHT, _STORAGE_TOP, _DRUM_HEIGHT = 15.0, 33.0, 53.0, 16.0
_LINE_UNIT = 0.65
"""The size of lines and arrowheads, as a share of those on a screen."""
_NAME_EMS, _MOST_NAMED = 3.0, 8
_NAME = Style(TEXT_SIZE, Face.MEDIUM)
_LEADING = STACK_LEADING * TEXT_SIZE
_HOST_ROOM, _BESIDE_FRONT = _SITE_WIDTH - 2 * _INSET - 2, _SITE_WIDTH - 2 * _INSET - 23


class Label(Struct, frozen=True):
    """A text, and the colour that repeats its meaning. Storage is writable if its label has that of replication."""

    text: Message | str
    role: Role = Role.DIM


class MigrationMoment(Struct, frozen=True):
    """The VM and its storage at the source and the target; None where there is none.

    A single label of ``storage`` is a pool over both sites. ``mirrored_to`` holds the sides that replication writes to.
    """

    vm: tuple[Label | None, Label | None]
    storage: tuple[Label | None, ...]
    mirrored_to: tuple[int, ...] = ()
    is_copying: bool = False


def variant_sketch(design: Design, lettering: Lettering, width: float = WIDTH) -> Scene:
    """Draw the design's miniature, and the witness above it. The nodes are named if all their names fit.

    It is wider than a narrow ``width``, up to the usual one, where a word of a site's name would not fit.
    """
    usual = Miniature(design, lettering, Rect(0, 0, WIDTH, _VARIANT_HEIGHT), TEXT_SIZE)
    width = max(width, min(usual.width_for_whole_words(), WIDTH))
    box = Rect(0, 0, width, _VARIANT_HEIGHT)
    miniature = _with_node_labels(Miniature(design, lettering, box, TEXT_SIZE).with_room_for_names())
    marks = [*miniature.sites(), *miniature.servers(), *miniature.storage(miniature.copies), *miniature.replication()]
    if miniature.label_ems:
        marks += _node_names(miniature)
    for cluster in each_cluster(design):
        marks += _witness(cluster, miniature)
    shift = box.centre.x - around(miniature.frames.values()).centre.x if design.is_single_site else 0
    return _scene((Group(tuple(marks), translation(shift, _ABOVE_SITES)),), _ABOVE_SITES + miniature.box.height, width)


def migration_sketch(design: Design, nodes: tuple[Node, Node], moment: MigrationMoment, lettering: Lettering) -> Scene:
    """Draw the source and the target node, each at its site, with the VM and its storage."""
    sites = [design.site(node.site) for node in nodes]
    titles = [_title_rows(site.name, lettering) for site in sites]
    names = _rows_below_fronts(nodes, lettering)
    # Long names push down what is below them.
    title_depth = (max(map(len, titles)) - 1) * _LEADING
    name_depth = max(map(len, names)) * _LEADING
    height = _HEIGHT + title_depth + name_depth

    marks: list[Mark] = []
    vm_boxes = []
    for side, (node, vm) in enumerate(zip(nodes, moment.vm, strict=True)):
        role, frame = ROLE_OF[sites[side].role], Rect(side * (_SITE_WIDTH + _GAP), 0, _SITE_WIDTH, height)
        marks.append(card(frame, 4, TINT_OF[role], Stroke(role, 0.6)))
        middle = Point(frame.centre.x, 1.5 + (_BOX + title_depth) / 2)
        marks += lettering.stack(titles[side], middle, replace(_NAME, role=role), anchor="middle")
        host = _inside(side, _HOST_TOP + title_depth, _HOST_HEIGHT + name_depth)
        marks += _host(node, host, names[side], lettering)
        vm_boxes.append(Rect(host.x + 3, host.bottom - _BOX - 3, host.width - 6, _BOX))
        if vm is not None:
            marks += card(vm_boxes[-1], 2, Role.PANEL, Stroke(vm.role, 0.8)), _centred(vm, vm_boxes[-1], lettering)
    if moment.is_copying:
        marks += small_arrow(vm_boxes[0], vm_boxes[1], (1,), _LINE_UNIT, role=Role.PRIMARY)
    storage = Group(tuple(_storage(moment, lettering)), translation(0, height - _HEIGHT))
    return _scene([*marks, storage], height)


def _title_rows(site_name: str, lettering: Lettering) -> tuple[str, ...]:
    room = _SITE_WIDTH - 2
    return lettering.rows(lettering.fitting(name_forms(site_name, lettering), _NAME, room), _NAME, room)


def _rows_below_fronts(nodes: Sequence[Node], lettering: Lettering) -> list[tuple[str, ...]]:
    """Return the lines of each node's name; none if all names fit beside the fronts."""
    if all(lettering.width(node.name, _NAME) <= _BESIDE_FRONT for node in nodes):
        return [() for _ in nodes]
    return [lettering.rows(node.name, _NAME, _HOST_ROOM) for node in nodes]


def _scene(marks: Sequence[Mark], height: float, width: float = WIDTH) -> Scene:
    """Every sketch of a kind has the same width, so that they line up."""
    return Scene((placed("sketch", tuple(marks), Rect(0, 0, width, height), 0, element_id=""),))


def _inside(side: int, top: float, height: float) -> Rect:
    return Rect(side * (_SITE_WIDTH + _GAP) + _INSET, top, _SITE_WIDTH - 2 * _INSET, height)


def _with_node_labels(plain: Miniature) -> Miniature:
    """Leave room for a name beside each server, unless one would be cut."""
    design = plain.design
    if any(len(design.nodes_in(site.id)) > _MOST_NAMED for site in design.sites):
        return plain
    widest = max((plain.lettering.width(_node_label(node), _NAME) for node in design.nodes), default=0.0)
    labelled = replace(plain, label_ems=max(_NAME_EMS, (widest + 2) / TEXT_SIZE))
    return plain if any(name.cut for name in _node_names(labelled)) else labelled


def _node_names(miniature: Miniature) -> Iterator[Text]:
    for site in miniature.frames:
        for place in miniature.server_places(site):
            yield _beside(Label(_node_label(place.nodes[0]), Role.TEXT), place.label, miniature.lettering)


def _node_label(node: Node) -> str:
    return host_name(node.name) or node.name


def _witness(cluster: Design, miniature: Miniature) -> Iterator[Mark]:
    """Draw a cluster's witness above the site that holds it, or above all its sites with a line to each."""
    lettering, site_ids = miniature.lettering, witness_sides(cluster)
    frames = [frame for site, frame in miniature.frames.items() if site.id in site_ids]
    if not frames:
        return
    below = around(frames)
    row = Rect(below.x, -_ABOVE_SITES, below.width, _BOX)
    if cluster.witness is None:
        text = msg("single host") if is_single_host(cluster) else msg("no witness")
        style = replace(_NAME, role=Role.DIM)
        yield from lettering.stack(lettering.rows(text, style, row.width), row.centre, style, anchor="middle")
        return
    box = Rect(row.centre.x - 23, row.y, 46, _BOX)
    for frame in frames:
        corners = (box.centre, Point(frame.centre.x, box.centre.y), Point(frame.centre.x, 0))
        yield line(polyline(corners), Role.THIRD, 0.7, (2.0, 1.5))
    yield card(box, 3, Role.THIRD_TINT, Stroke(Role.THIRD, 0.6))
    yield from scales(Rect(box.x + 3, box.y + 1.5, 10, 10))
    yield _centred(Label(msg("Witness"), Role.THIRD), Rect(box.x + 13, box.y, box.width - 14, _BOX), lettering)


def _host(node: Node, box: Rect, rows_below: Sequence[str], lettering: Lettering) -> Iterator[Mark]:
    """A long name takes room from the server's front, and a longer one stands below it."""
    yield card(box, 3, Role.PANEL, Stroke(Role.LINE, 0.7))
    if rows_below:
        yield from server_front(Rect(box.centre.x - 17, box.y + 4, 34, 8.5))
        middle = Point(box.centre.x, box.y + 14.5 + len(rows_below) * _LEADING / 2)
        yield from lettering.stack(rows_below, middle, _NAME, anchor="middle")
        return
    name = Label(node.name, Role.TEXT)
    spare = box.width - 9 - lettering.width(node.name, Style(TEXT_SIZE, Face.MEDIUM))
    front = Rect(box.x + 3, box.y + 4, min(max(spare, 16), 34), 8.5)
    yield from server_front(front)
    yield _beside(name, Rect(front.right + 3, front.y, box.right - front.right - 4, front.height), lettering)


def _storage(moment: MigrationMoment, lettering: Lettering) -> Iterator[Mark]:
    """The drums stand next to the gap, so that the arrow joins them, and have their labels on the outside."""
    rows = [_inside(side, _STORAGE_TOP, _DRUM_HEIGHT) for side in (0, 1)]
    width = DRUM_ASPECT * _DRUM_HEIGHT
    drums = [Rect(x, _STORAGE_TOP, width, _DRUM_HEIGHT) for x in (rows[0].right - width - 2, rows[1].x + 2)]
    if len(moment.storage) == 1:
        yield pool_frame(around(rows).grown(2))
    labels = moment.storage * 2 if len(moment.storage) == 1 else moment.storage
    for side, label in enumerate(labels):
        if label is not None:
            yield from drum(drums[side], is_writable=label.role is Role.REPLICATION)
            left = drums[side].right if side else rows[side].x
            yield _centred(label, Rect(left, _STORAGE_TOP, rows[side].width - width - 2, _DRUM_HEIGHT), lettering)
    if moment.mirrored_to:
        yield from small_arrow(drums[0], drums[1], moment.mirrored_to, _LINE_UNIT)


def _beside(label: Label, rect: Rect, lettering: Lettering) -> Text:
    at = Point(rect.x, baseline(rect.centre.y, TEXT_SIZE))
    return lettering.line(label.text, at, Style(TEXT_SIZE, Face.MEDIUM, label.role), room=rect.width)


def _centred(label: Label, rect: Rect, lettering: Lettering) -> Mark:
    at, style = Point(rect.centre.x, baseline(rect.centre.y, TEXT_SIZE)), Style(TEXT_SIZE, Face.MEDIUM, label.role)
    return lettering.line(label.text, at, style, anchor="middle", room=rect.width - 2)
