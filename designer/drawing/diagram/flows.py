"""Migration traffic and redirected I/O between nodes: a bold dashed line with a label."""

from collections.abc import Iterator, Sequence

from designer.drawing.diagram.links import LinkPainter
from designer.drawing.diagram.text_room import label_rooms
from designer.drawing.graphics.geometry import Point, Rect, rounded_polyline
from designer.drawing.graphics.ink import Role
from designer.drawing.graphics.marks import bounds_of
from designer.drawing.graphics.scene import FLOW_Z, SceneItem
from designer.drawing.routes.routing import LinkRouter, port
from designer.drawing.symbols.display_state import DisplayState, MemoryTransfer
from designer.drawing.symbols.link import flow_marks

_DEPTH = 40.0
_STEP = 26.0
_SHARE = 0.3
_CORNER = 28.0
_HEAD = 44.0
"""Height of a site's header, including the LAN bus below its name."""


def flow_items(wiring: LinkPainter, condition: DisplayState) -> Iterator[SceneItem]:
    """Yield the lines and labels of all flows between drawn nodes."""
    cards = wiring.placing.cards
    moving = [flow for flow in condition.flows if flow.source != flow.target]
    if not moving:
        return
    before = len(wiring.items)
    heads = [Rect(site.x, site.y, site.width, _HEAD) for site in wiring.placing.sites.values()]
    router = wiring.router.avoiding([*heads, *label_rooms(wiring, wiring.items)])
    for number, flow in enumerate(flow for flow in moving if flow.source in cards and flow.target in cards):
        points = _path(router, cards[flow.source], cards[flow.target], number)
        yield _line(wiring, flow, points)
    yield from wiring.items[before:]


def _line(wiring: LinkPainter, flow: MemoryTransfer, points: Sequence[Point]) -> SceneItem:
    role = Role.PENDING if flow.is_io else Role.PRIMARY
    marks = flow_marks(rounded_polyline(points, _CORNER), points, flow.share, role=role)
    wiring.add_label(flow.vm, (flow.label,), points, role=role)
    outline = rounded_polyline(points, _CORNER)
    return SceneItem(f"{flow.vm}:flow", flow.vm, FLOW_Z, marks, outline, bounds_of(marks), is_line=True)


def _path(router: LinkRouter, source: Rect, target: Rect, number: int) -> tuple[Point, ...]:
    """Route down from the source, across below both cards and up into the target, avoiding other symbols."""
    start = port(source, "bottom", _SHARE if source.x < target.x else 1 - _SHARE)
    end = port(target, "bottom", 1 - _SHARE if source.x < target.x else _SHARE)
    level = max(source.bottom, target.bottom) + _DEPTH + number * _STEP
    points = (start.point, Point(start.point.x, level), Point(end.point.x, level), end.point)
    if router.is_free(points):
        router.take(points)
        return points
    return router.route([(start, end)])
