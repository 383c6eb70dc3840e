"""Small schematics for paper, drawn at their printed size: a variant, and a moment of a live migration."""

import re
from collections.abc import Iterator, Sequence

from designer.base.record import record
from designer.base.texts import Message, msg
from designer.drawing.diagram.miniature import Miniature, small_arrow, witness_sides
from designer.drawing.graphics.geometry import Point, Rect, around, polyline, translation
from designer.drawing.graphics.ink import TINT_OF, Face, Role, Stroke
from designer.drawing.graphics.lettering import Lettering, Style, baseline
from designer.drawing.graphics.marks import Group, Mark, card, line
from designer.drawing.graphics.scene import Scene, placed
from designer.drawing.symbols.pictograms import DRUM_ASPECT, drum, scales, server_front
from designer.drawing.symbols.site import ROLE_OF
from designer.drawing.symbols.store_sign import pool_frame
from designer.model.design import Design
from designer.model.node import Node, host_name
from designer.replica.clusters import each_cluster, is_single_host

WIDTH, TEXT_SIZE = 142.0, 7.0
_GAP, _INSET, _BOX = 9.0, 5.0, 13.0
_SITE_WIDTH = (WIDTH - _GAP) / 2
_HEIGHT, _VARIANT_HEIGHT, _ABOVE_SITES = 74.0, 78.0, 16.0
_HOST_TOP, _HOST_HEIGHT, _STORAGE_TOP, _DRUM_HEIGHT = 15.0, 33.0, 53.0, 16.0
_LINE_UNIT = 0.65
"""The size of lines and arrowheads, as a share of those on a screen."""
_NAME_EMS, _MOST_NAMED = 3.0, 8
_NAME_PARTS = (r".+", r"[^-_ ]+$", r"^[^-_ ]+", r"^.\d$|\d+(?=\D*$)", r"^...", r"^..", r"..$")


@record
class Label:
    """A text, and the colour that repeats its meaning. Storage is writable if its label has that of replication."""

    text: Message | str
    role: Role = Role.DIM


@record
class MigrationMoment:
    """The VM and its storage at the source and the target; None where there is none.

    A single label of ``storage`` is a pool over both sites. ``mirrored_to`` holds the sides that replication writes to.
    """

    vm: tuple[Label | None, Label | None]
    storage: tuple[Label | None, ...]
    mirrored_to: tuple[int, ...] = ()
    is_copying: bool = False


def variant_sketch(design: Design, lettering: Lettering) -> Scene:
    """Draw the design's miniature with the names of its nodes, and the witness above it."""
    box = Rect(0, 0, WIDTH, _VARIANT_HEIGHT)
    names_nodes = all(len(design.nodes_in(site.id)) <= _MOST_NAMED for site in design.sites)
    miniature = Miniature(design, lettering, box, TEXT_SIZE, label_ems=_NAME_EMS if names_nodes else 0)
    marks = [*miniature.sites(), *miniature.servers(), *miniature.storage(miniature.copies), *miniature.replication()]
    if names_nodes:
        marks += _node_names(miniature)
    for cluster in each_cluster(design):
        marks += _witness(cluster, miniature)
    shift = box.centre.x - around(miniature.frames.values()).centre.x if design.is_single_site else 0
    return _scene((Group(tuple(marks), translation(shift, _ABOVE_SITES)),), _ABOVE_SITES + _VARIANT_HEIGHT)


def migration_sketch(design: Design, nodes: tuple[Node, Node], moment: MigrationMoment, lettering: Lettering) -> Scene:
    """Draw the source and the target node, each at its site, with the VM and its storage."""
    marks: list[Mark] = []
    vm_boxes = []
    for side, (node, vm) in enumerate(zip(nodes, moment.vm, strict=True)):
        site = design.site(node.site)
        role, frame = ROLE_OF[site.role], Rect(side * (_SITE_WIDTH + _GAP), 0, _SITE_WIDTH, _HEIGHT)
        marks.append(card(frame, 4, TINT_OF[role], Stroke(role, 0.6)))
        marks.append(_centred(Label(site.name, role), Rect(frame.x, 1.5, frame.width, _BOX), lettering))
        host = _inside(side, _HOST_TOP, _HOST_HEIGHT)
        marks += _host(node, host, lettering)
        vm_boxes.append(Rect(host.x + 3, host.bottom - _BOX - 3, host.width - 6, _BOX))
        if vm is not None:
            marks += card(vm_boxes[-1], 2, Role.PANEL, Stroke(vm.role, 0.8)), _centred(vm, vm_boxes[-1], lettering)
    if moment.is_copying:
        marks += small_arrow(vm_boxes[0], vm_boxes[1], (1,), _LINE_UNIT, role=Role.PRIMARY)
    return _scene([*marks, *_storage(moment, lettering)], _HEIGHT)


def _scene(marks: Sequence[Mark], height: float) -> Scene:
    """Every sketch of a kind has the same bounds, so that they line up."""
    return Scene((placed("sketch", tuple(marks), Rect(0, 0, WIDTH, height), 0, element_id=""),))


def _inside(side: int, top: float, height: float) -> Rect:
    return Rect(side * (_SITE_WIDTH + _GAP) + _INSET, top, _SITE_WIDTH - 2 * _INSET, height)


def _node_names(miniature: Miniature) -> Iterator[Mark]:
    for site in miniature.frames:
        places = miniature.server_places(site)
        if not places:
            continue
        names = _short_names([place.nodes[0].name for place in places], places[0].label.width, miniature.lettering)
        for name, place in zip(names, places, strict=True):
            yield _beside(Label(name, Role.TEXT), place.label, miniature.lettering)


def _short_names(names: Sequence[str], room: float, lettering: Lettering) -> Sequence[str]:
    """Shorten names until they fit and still differ: PRG-HV01 to HV01, then 01. The last resort is to number them."""
    style = Style(TEXT_SIZE, Face.MEDIUM)
    for pattern in _NAME_PARTS:
        parts = [match[0] if (match := re.search(pattern, host_name(name) or name)) else name for name in names]
        if len(set(parts)) == len(parts) and all(lettering.width(part, style) <= room for part in parts):
            return parts
    return [str(place + 1) for place in range(len(names))]


def _witness(cluster: Design, miniature: Miniature) -> Iterator[Mark]:
    """Draw a cluster's witness above the site that holds it, or above all its sites with a line to each."""
    lettering, site_ids = miniature.lettering, witness_sides(cluster)
    frames = [frame for site, frame in miniature.frames.items() if site.id in site_ids]
    if not frames:
        return
    below = around(frames)
    row = Rect(below.x, -_ABOVE_SITES, below.width, _BOX)
    if cluster.witness is None:
        yield _centred(Label(msg("single host") if is_single_host(cluster) else msg("no witness")), row, lettering)
        return
    box = Rect(row.centre.x - 23, row.y, 46, _BOX)
    for frame in frames:
        corners = (box.centre, Point(frame.centre.x, box.centre.y), Point(frame.centre.x, 0))
        yield line(polyline(corners), Role.THIRD, 0.7, (2.0, 1.5))
    yield card(box, 3, Role.THIRD_TINT, Stroke(Role.THIRD, 0.6))
    yield from scales(Rect(box.x + 3, box.y + 1.5, 10, 10))
    yield _centred(Label(msg("Witness"), Role.THIRD), Rect(box.x + 13, box.y, box.width - 14, _BOX), lettering)


def _host(node: Node, box: Rect, lettering: Lettering) -> Iterator[Mark]:
    """A long name takes room from the server's front."""
    name = Label(node.name, Role.TEXT)
    spare = box.width - 9 - lettering.width(node.name, Style(TEXT_SIZE, Face.MEDIUM))
    front = Rect(box.x + 3, box.y + 4, min(max(spare, 16), 34), 8.5)
    yield card(box, 3, Role.PANEL, Stroke(Role.LINE, 0.7))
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


def _beside(label: Label, rect: Rect, lettering: Lettering) -> Mark:
    at = Point(rect.x, baseline(rect.centre.y, TEXT_SIZE))
    return lettering.line(label.text, at, Style(TEXT_SIZE, Face.MEDIUM, label.role), room=rect.width)


def _centred(label: Label, rect: Rect, lettering: Lettering) -> Mark:
    at, style = Point(rect.centre.x, baseline(rect.centre.y, TEXT_SIZE)), Style(TEXT_SIZE, Face.MEDIUM, label.role)
    return lettering.line(label.text, at, style, anchor="middle", room=rect.width - 2)
