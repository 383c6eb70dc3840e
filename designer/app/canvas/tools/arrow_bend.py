"""Bending an arrow of the network or storage view, whose waypoints are stored for the view's full form."""

from designer.app.canvas.snapping import on_grid
from designer.app.canvas.tools.host import ToolHost
from designer.drawing.graphics.geometry import Point, corners_of
from designer.drawing.graphics.scene import SceneItem
from designer.drawing.routes.waypoints import bent_at_piece, piece_at
from designer.editing.commands.placement import SetWaypoints
from designer.editing.undo.command import Command
from designer.model.design import Design


class ArrowBend:
    """A drag of the arrow's segment that lies at the point ``start``."""

    def __init__(self, host: ToolHost, design: Design, arrow: SceneItem, start: Point) -> None:
        self._host = host
        self._design_id = design.id
        self._arrow_id = arrow.element_id
        self._corners = corners_of(arrow.outline)
        self._piece = piece_at(self._corners, start)

    def command(self, at: Point, *, snaps: bool) -> Command:
        """Return the command for the pointer at this point."""
        here = Point(on_grid(at.x), on_grid(at.y)) if snaps else at
        bends = map(self._host.to_stored.point, bent_at_piece(self._corners, self._piece, here))
        points = dict.fromkeys((round(bend.x), round(bend.y)) for bend in bends)
        return SetWaypoints(self._design_id, self._arrow_id, tuple(points))
