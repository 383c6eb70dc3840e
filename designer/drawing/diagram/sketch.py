"""Small schematics for paper, drawn at their printed size: a variant, and a moment of a live migration."""

import re
from collections.abc import Iterator, Sequence
from math import ceil

from designer.base.record import record
from designer.base.texts import Message, msg, msg_n
from designer.drawing.by_architecture import architecture_look
from designer.drawing.graphics.geometry import Point, Rect, around, polyline, translation
from designer.drawing.graphics.ink import TINT_OF, Face, Role, Stroke
from designer.drawing.graphics.lettering import Lettering, Style, baseline
from designer.drawing.graphics.marks import Group, Mark, area, card, line
from designer.drawing.graphics.scene import Scene, placed
from designer.drawing.symbols.site import ROLE_OF
from designer.model.design import Design
from designer.model.node import Node, host_name
from designer.model.site import Site, SiteRole
from designer.replica.clusters import each_cluster, is_single_host

WIDTH, TEXT_SIZE = 142.0, 7.0
_GAP, _INSET, _BOX = 5.0, 5.0, 13.0
_SITE_WIDTH = (WIDTH - _GAP) / 2
_SIDES = (SiteRole.PRIMARY, SiteRole.SECONDARY)
_NODES_TOP, _NODES_HEIGHT, _STORAGE_TOP, _HEIGHT = 16.0, 32.0, 56.0, 74.0
_NODES_ABREAST, _NODE_GAP = 4, 2.0
_ABOVE_SITES = 20.0
_ARROW_HEAD = 4.5
_NAME_PARTS = (r".+", r"[^-_ ]+$", r"^[^-_ ]+", r"^.\d$|\d+(?=\D*$)", r"^...", r"^..", r"..$")


@record
class Label:
    """The text of a box, and the colour that repeats its meaning."""

    text: Message | str
    role: Role = Role.DIM


@record
class MigrationMoment:
    """The VM and its storage at the source and the target; None where there is none.

    A single label of ``storage`` spans both sites. ``mirrored_to`` holds the sides that replication writes to.
    """

    vm: tuple[Label | None, Label | None]
    storage: tuple[Label | None, ...]
    mirrored_to: tuple[int, ...] = ()
    is_copying: bool = False


def variant_sketch(design: Design, lettering: Lettering) -> Scene:
    """Draw the sites with their nodes and storage, and the witness above them. A node without a vote is dashed."""
    sites = [design.site_with_role(role) for role in _SIDES]
    marks = list(_sites(sites, lettering))
    storage: list[Label | None] = []
    for side, site in enumerate(sites):
        storage.append(None if site is None else _storage_at(design, site))
        if site is not None:
            marks += _nodes(design.nodes_in(site.id), side, lettering)
    storage = [Label(pool.name, Role.REPLICATION) for pool in design.pools if pool.site is None] or storage
    is_mirrored = len(storage) > 1 and all(storage) and bool(design.replication_links)
    marks += _storage(storage, (0, 1) if is_mirrored else (), lettering)
    if design.replica is not None:
        hosts = [_inside(side, _NODES_TOP, _NODES_HEIGHT) for side in (0, 1)]
        marks += _arrow(hosts[0], hosts[1], (1,), Role.REPLICATION, dash=(1.2, 1.0))
    for side, cluster in enumerate(each_cluster(design)):
        marks += _witness(cluster, (0, 1) if design.is_stretched else (side,), lettering)
    shift = (WIDTH - _SITE_WIDTH) / 2 if design.is_single_site else 0
    return _scene((Group(tuple(marks), translation(shift, 0)),) if shift else marks, top=-_ABOVE_SITES)


def migration_sketch(design: Design, nodes: tuple[Node, Node], moment: MigrationMoment, lettering: Lettering) -> Scene:
    """Draw the source and the target node, each at its site, with the VM and its storage."""
    marks = list(_sites([design.site(node.site) for node in nodes], lettering))
    boxes = []
    for side, (node, vm) in enumerate(zip(nodes, moment.vm, strict=True)):
        host = _inside(side, _NODES_TOP, _NODES_HEIGHT)
        marks.append(card(host, 3, Role.PANEL, Stroke(Role.LINE, 0.7)))
        marks.append(_centred(Label(node.name, Role.TEXT), Rect(host.x, host.y + 1, host.width, _BOX), lettering))
        boxes.append(Rect(host.x + 3, host.bottom - _BOX - 3, host.width - 6, _BOX))
        if vm is not None:
            marks += _box(vm, boxes[-1], lettering)
    if moment.is_copying:
        marks += _arrow(boxes[0], boxes[1], (1,), Role.PRIMARY)
    return _scene([*marks, *_storage(moment.storage, moment.mirrored_to, lettering)])


def _storage_at(design: Design, site: Site) -> Label | None:
    pools = (pool.name for pool in design.pools if pool.site == site.id)
    names = (*(array.name for array in design.arrays_in(site.id)), *pools)
    if any(host.site == site.id and host.drives for host in architecture_look(design).hosts_on_own_disks()):
        return Label(msg("own disks"), Role.REPLICATION)
    return Label(msg("{name}", name=names), Role.REPLICATION) if names else None


def _scene(marks: Sequence[Mark], top: float = 0.0) -> Scene:
    """Every sketch of a kind has the same bounds, so that they line up."""
    moved = (Group(tuple(marks), translation(0, -top)),)
    return Scene((placed("sketch", moved, Rect(0, 0, WIDTH, _HEIGHT - top), 0, element_id=""),))


def _left(side: int) -> float:
    return side * (_SITE_WIDTH + _GAP)


def _inside(side: int, top: float, height: float) -> Rect:
    return Rect(_left(side) + _INSET, top, _SITE_WIDTH - 2 * _INSET, height)


def _sites(sites: Sequence[Site | None], lettering: Lettering) -> Iterator[Mark]:
    for side, site in enumerate(sites):
        if site is not None:
            role = ROLE_OF[site.role]
            yield card(Rect(_left(side), 0, _SITE_WIDTH, _HEIGHT), 4, TINT_OF[role], Stroke(role, 0.6))
            yield _centred(Label(site.name, role), Rect(_left(side), 2, _SITE_WIDTH, _BOX), lettering)


def _nodes(nodes: Sequence[Node], side: int, lettering: Lettering) -> Iterator[Mark]:
    """Draw a box for each node, or one with their number where two rows are too few."""
    room = _inside(side, _NODES_TOP, _NODES_HEIGHT)
    if len(nodes) > 2 * _NODES_ABREAST:
        yield from _box(Label(msg_n("{n} node", "{n} nodes", len(nodes))), room, lettering)
        return
    rows = 1 if len(nodes) < _NODES_ABREAST else 2
    abreast = max(1, ceil(len(nodes) / rows))
    pitch, rise = (room.width + _NODE_GAP) / max(2, abreast), room.height / 2 + _NODE_GAP / 2
    left, top = room.centre.x - (abreast * pitch - _NODE_GAP) / 2, room.centre.y - (rows * rise - _NODE_GAP) / 2
    names = _short_names([node.name for node in nodes], pitch - _NODE_GAP - 2, lettering)
    for place, node in enumerate(nodes):
        row, column = divmod(place, abreast)
        box = Rect(left + column * pitch, top + row * rise, pitch - _NODE_GAP, rise - _NODE_GAP)
        yield card(box, 2, Role.PANEL, Stroke(Role.DIM, 0.6, () if node.votes else (2.0, 1.5)))
        yield _centred(Label(names[place], Role.TEXT), box, lettering)


def _short_names(names: Sequence[str], room: float, lettering: Lettering) -> Sequence[str]:
    """Shorten names until they fit and still differ: PRG-HV01 to HV01, then 01. The last resort is to number them."""
    style = Style(TEXT_SIZE, Face.MEDIUM)
    for pattern in _NAME_PARTS:
        parts = [match[0] if (match := re.search(pattern, host_name(name) or name)) else name for name in names]
        if len(set(parts)) == len(parts) and all(lettering.width(part, style) <= room for part in parts):
            return parts
    return [str(place + 1) for place in range(len(names))]


def _storage(labels: Sequence[Label | None], mirrored_to: Sequence[int], lettering: Lettering) -> Iterator[Mark]:
    boxes = [_inside(side, _STORAGE_TOP, _BOX) for side in (0, 1)]
    if len(labels) == 1:
        boxes = [boxes[0].united(boxes[1])]
    for label, box in zip(labels, boxes, strict=False):
        if label is not None:
            yield from _box(label, box, lettering)
    if mirrored_to:
        yield from _arrow(boxes[0], boxes[1], mirrored_to, Role.REPLICATION)


def _witness(design: Design, served: Sequence[int], lettering: Lettering) -> Iterator[Mark]:
    """Draw a cluster's witness above the site that holds it, or above the ``served`` sides with a line to each."""
    witness = design.witness
    if witness is None:
        room = around(Rect(_left(side), -_ABOVE_SITES, _SITE_WIDTH, _BOX) for side in served)
        yield _centred(Label(msg("single host") if is_single_host(design) else msg("no witness")), room, lettering)
        return
    home = witness.site if witness.array is None else design.array(witness.array).site
    sites = [design.site_with_role(role) for role in _SIDES]
    sides = [side for side in served if (site := sites[side]) is not None and site.id == home] or served
    middles = [_left(side) + _SITE_WIDTH / 2 for side in sides]
    box = Rect(sum(middles) / len(middles) - 24, -_ABOVE_SITES, 48, _BOX)
    for x in middles:
        corners = (box.centre, Point(x, box.centre.y), Point(x, 0))
        yield line(polyline(corners), Role.THIRD, 0.7, (2.0, 1.5))
    yield from _box(Label(msg("Witness"), Role.THIRD), box, lettering)


def _box(label: Label, rect: Rect, lettering: Lettering) -> tuple[Mark, ...]:
    return card(rect, 2, Role.PANEL, Stroke(label.role, 0.8)), _centred(label, rect, lettering)


def _centred(label: Label, rect: Rect, lettering: Lettering) -> Mark:
    at, style = Point(rect.centre.x, baseline(rect.centre.y, TEXT_SIZE)), Style(TEXT_SIZE, Face.MEDIUM, label.role)
    return lettering.line(label.text, at, style, anchor="middle", room=rect.width - 2)


def _arrow(
    left: Rect, right: Rect, towards: Sequence[int], role: Role, *, dash: tuple[float, ...] = ()
) -> Iterator[Mark]:
    """Join two boxes, with a head at each side in ``towards``."""
    y, tips = left.centre.y, (left.right, right.x)
    bases = (tips[0] + _ARROW_HEAD, tips[1] - _ARROW_HEAD)
    ends = [Point(bases[side] if side in towards else tips[side], y) for side in (0, 1)]
    yield line(polyline(ends), role, 1.2, dash)
    for side in towards:
        corners = (Point(tips[side], y), Point(bases[side], y - 2.8), Point(bases[side], y + 2.8))
        yield area(polyline(corners, closed=True), role)
