"""Bending a line with the pointer. Outside the overview, waypoints are stored for the view's full form."""

from designer.app.canvas.snapping import on_grid
from designer.app.canvas.tools.host import ToolHost
from designer.app.canvas.tools.tool import Pointer
from designer.drawing.graphics.geometry import Point, corners_of, distance
from designer.drawing.graphics.scene import SceneItem
from designer.drawing.routes.waypoints import bend_at, bent_at_corner, bent_at_piece, piece_at
from designer.editing.commands.placement import SetWaypoints
from designer.editing.undo.command import Command
from designer.model.design import Design
from designer.model.view import View

_WAYPOINT_PIXELS = 12


class LineBend:
    """A drag of the line's corner, waypoint or segment that lies under the ``pressed`` pointer."""

    def __init__(self, host: ToolHost, design: Design, line: SceneItem, pressed: Pointer) -> None:
        self._host = host
        self._design_id = design.id
        self._line_id = line.element_id
        self._corners = corners_of(line.outline)
        self._waypoints = _shown_waypoints(host, design, line.element_id)
        self._pressed = pressed

    def command(self, at: Point, *, snaps: bool) -> Command:
        """Return the command for the pointer at this point."""
        here = Point(on_grid(at.x), on_grid(at.y)) if snaps else at
        return _setting(self._host, self._design_id, self._line_id, self._bends(here))

    def finish(self, command: Command) -> None:
        """Commit the bend, or say why the line cannot follow it."""
        refusal = self._host.preview(command)
        self._host.preview(None)
        if refusal is None:
            self._host.commit(command)
        self._host.show_hint(refusal)

    def _bends(self, here: Point) -> tuple[Point, ...]:
        """Move a corner or waypoint freely, or a segment perpendicularly. The route stays orthogonal."""
        start, reach = self._pressed.at, _WAYPOINT_PIXELS / self._pressed.scale
        for corners in ((self._corners[0], *self._waypoints, self._corners[-1]), self._corners):
            corner = bend_at(corners, start, reach)
            if corner is not None:
                return bent_at_corner(corners, corner, here)
        return bent_at_piece(self._corners, piece_at(self._corners, start), here)


def remove_waypoint(host: ToolHost, design: Design, line_id: str, pointer: Pointer) -> bool:
    """Remove the line's waypoint under the pointer; return False if there is none."""
    points = _shown_waypoints(host, design, line_id)
    kept = tuple(point for point in points if distance(point, pointer.at) > _WAYPOINT_PIXELS / pointer.scale)
    return kept != points and host.commit(_setting(host, design.id, line_id, kept))


def _shown_waypoints(host: ToolHost, design: Design, line_id: str) -> tuple[Point, ...]:
    route = design.layout.route_of(line_id)
    points = () if route is None else tuple(Point(waypoint.x, waypoint.y) for waypoint in route.waypoints)
    return points if host.shown_view is View.OVERVIEW else tuple(map(host.to_stored.reversed().point, points))


def _setting(host: ToolHost, design_id: str, line_id: str, bends: tuple[Point, ...]) -> SetWaypoints:
    stored = bends if host.shown_view is View.OVERVIEW else map(host.to_stored.point, bends)
    points = dict.fromkeys((round(bend.x), round(bend.y)) for bend in stored)
    return SetWaypoints(design_id, line_id, tuple(points))
