"""Host paths: a dotted bus from the nodes of a site to their array, and those to the other site where they matter."""

from collections import Counter, defaultdict
from collections.abc import Sequence
from itertools import pairwise
from typing import Literal

from designer.base.texts import msg_n
from designer.drawing.diagram.links import LinkPainter
from designer.drawing.diagram.san_curves import san_item, wire_curves
from designer.drawing.graphics.geometry import (
    Curve,
    Point,
    distance,
    length_of,
    point_along,
    polyline,
    rounded_polyline,
)
from designer.drawing.graphics.marks import bounds_of, dot
from designer.drawing.graphics.scene import LINE_Z, SceneItem
from designer.drawing.routes.routing import (
    OPPOSITE,
    LinkAnchor,
    Side,
    port,
)
from designer.drawing.symbols.display_state import Health
from designer.drawing.symbols.legend import kind_name
from designer.drawing.symbols.link import CORNER, LinkKind, line_marks
from designer.model.link import SanLink
from designer.planning.auto_layout import COLUMN_GAP

_LEAST_DROP = 16.0
_STEP = 14.0
"""The distance between the buses of two arrays of a site."""
_TRUNK_SHARE = 0.14
"""Where the paths from the other site enter the side of an array, above the replication link."""

_Path = tuple[Point, ...]
_Track = tuple[Literal["column", "row"], float]


def wire_sans(wiring: LinkPainter) -> None:
    design, cards = wiring.design, wiring.placing.cards
    links = [link for link in design.san_links if link.node in cards]
    near: dict[str, list[SanLink]] = {}
    for link in links:
        if design.node(link.node).site == design.site_of(link.array):
            near.setdefault(link.node, []).append(link)
    done: set[str] = set()
    junctions = {}
    for array in design.arrays:
        own = [link for of_site in near.values() for link in of_site if link.array == array.id]
        junctions[array.id], paths = _bus_paths(wiring, array.id, own)
        _wire_bus(wiring, paths)
        done.update(link.id for link in paths)
    trunks: dict[tuple[str, str], list[SanLink]] = {}
    for link in links:
        if link.node in near and link not in near[link.node] and not wiring.waypoints(link.id):
            trunks.setdefault((near[link.node][0].array, link.array), []).append(link)
            done.add(link.id)
    wire_curves(wiring, [link for link in links if link.id not in done])
    for (local, remote), far in trunks.items():
        if any(_matters(wiring, link, near[link.node]) for link in far):
            _wire_trunk(wiring, (local, remote), junctions[local], far)


def _matters(wiring: LinkPainter, far: SanLink, near: Sequence[SanLink]) -> bool:
    """Whether a path to the other site is revealed, is all that a node has left, or is the only thing that failed."""
    if far.id in wiring.revealed:
        return True
    if wiring.is_down(far.node, far.array):
        return False
    if all(wiring.is_down(link.id, link.array) for link in near):
        return not wiring.is_down(far.id)
    return wiring.is_down(far.id) and not wiring.is_down(far.carried_by or "")


def _bus_paths(wiring: LinkPainter, array_id: str, links: Sequence[SanLink]) -> tuple[Point, dict[SanLink, _Path]]:
    """Return where the bus meets the stem of the array, and the paths of the links that can take the bus."""
    cards, siblings = wiring.placing.cards, wiring.design.arrays_in(wiring.design.site_of(array_id))
    array = cards[array_id]
    above = [link for link in links if cards[link.node].bottom + _LEAST_DROP <= array.y]
    shift = ([each.id for each in siblings].index(array_id) - (len(siblings) - 1) / 2) * _STEP
    lowest = max((cards[link.node].bottom for link in above), default=array.y - 2 * _LEAST_DROP)
    junction = Point(array.centre.x, min(max((lowest + array.y) / 2 + shift, lowest + 4), array.y - 4))
    paths: dict[SanLink, _Path] = {}
    seen: Counter[str] = Counter()
    for link in above:
        card = cards[link.node]
        start = Point(card.centre.x + shift + seen[link.node] * _STEP / 2, card.bottom)
        seen[link.node] += 1
        turn = start.y + _LEAST_DROP / 2
        gutter = card.x - COLUMN_GAP / 2 if card.x > junction.x else card.right + COLUMN_GAP / 2
        for drop in ((start,), (start, Point(start.x, turn), Point(gutter, turn))):
            path = tuple(dict.fromkeys((*drop, Point(drop[-1].x, junction.y), junction, Point(junction.x, array.y))))
            if not wiring.waypoints(link.id) and wiring.router.is_free(path):
                paths[link] = path
                break
    return junction, paths


def _wire_bus(wiring: LinkPainter, paths: dict[SanLink, _Path]) -> None:
    """Draw each path as far as the first that it meets, so that no dotted lines lie on each other."""
    drawn = _DrawnPieces()
    for link, path in sorted(paths.items(), key=lambda item: length_of(item[1])):
        own = drawn.until_joined(path)
        drawn.add(own)
        wiring.router.take(own)
        cut = point_along(path[:2], 0.5)
        wiring.items.append(san_item(wiring, link, polyline(path), shown=polyline(own), cut=cut))


class _DrawnPieces:
    """The level and upright pieces of a bus, and their ends, filed under the columns and rows that they lie in."""

    def __init__(self) -> None:
        self._pieces: defaultdict[_Track, list[_Path]] = defaultdict(list)
        self._ends: defaultdict[_Track, set[Point]] = defaultdict(set)

    def add(self, path: _Path) -> None:
        for piece in pairwise(path):
            self._pieces[_track_of(*piece)].append(piece)
            for end in piece:
                for track in _tracks_through(end):
                    self._ends[track].add(end)

    def until_joined(self, path: _Path) -> _Path:
        """Return the path as far as the first point that it shares with a piece."""
        for number, (a, b) in enumerate(pairwise(path), start=1):
            met = [end for end in self._ends[_track_of(a, b)] if _lies_on(end, a, b)]
            if met:
                return (*path[:number], min(met, key=lambda point: distance(a, point)))
            if any(_lies_on(b, *piece) for track in _tracks_through(b) for piece in self._pieces[track]):
                return path[: number + 1]
        return path


def _tracks_through(point: Point) -> tuple[_Track, _Track]:
    return ("column", point.x), ("row", point.y)


def _track_of(a: Point, b: Point) -> _Track:
    column, row = _tracks_through(a)
    return column if a.x == b.x else row


def _lies_on(point: Point, a: Point, b: Point) -> bool:
    """Whether the point is on a level or upright piece."""
    return min(a.x, b.x) <= point.x <= max(a.x, b.x) and min(a.y, b.y) <= point.y <= max(a.y, b.y)


def _wire_trunk(wiring: LinkPainter, arrays: tuple[str, str], junction: Point, links: Sequence[SanLink]) -> None:
    """Draw all paths of one site's nodes to the other site's array as one line from their bus."""
    near, far = (wiring.placing.cards[array] for array in arrays)
    side: Side = "right" if near.centre.x < far.centre.x else "left"
    start, end = LinkAnchor(junction, side), port(far, OPPOSITE[side], _TRUNK_SHARE)
    curve = _swerve(junction, end.point, near.right if side == "right" else near.x)
    flat: Sequence[Point] = curve.flattened()[0]
    if not wiring.router.is_free(flat):
        flat = wiring.router.route([(start, end)])
        curve = rounded_polyline(flat, CORNER)
    is_down = all(wiring.is_down(link.id) for link in links)
    stroke = wiring.stroke(
        LinkKind.REMOTE_SAN, wiring.down_health(*(link.id for link in links)) if is_down else Health.UP
    )
    trunk = line_marks(curve, stroke)
    hint = msg_n(
        "Host paths of {n} server to the other site", "Host paths of {n} servers to the other site", len(links)
    )
    for link in links:
        marks = trunk if link is links[0] else (dot(junction, 2.0, stroke.role),)
        bounds = bounds_of(trunk).grown(2)
        wiring.items.append(
            SceneItem(link.id, link.id, LINE_Z, marks, curve, bounds, is_line=True, hint=hint, ends=arrays)
        )
    texts = (kind_name(LinkKind.REMOTE_SAN), kind_name(LinkKind.SAN))
    wiring.add_label(links[0].id, texts, (junction, point_along(flat, 0.6)), role=stroke.role)


def _swerve(start: Point, end: Point, turn_x: float) -> Curve:
    """Return a line that is level as far as ``turn_x`` and then changes height in an S-curve."""
    middle = (turn_x + end.x) / 2
    return Curve("MLC", (*start, turn_x, start.y, middle, start.y, middle, end.y, *end))
