"""Moving and resizing the boxes, frames and notes of the network and storage views.

The user drags what the screen shows, but the design stores places in the view's full form. So each step works out the
wanted rectangle on the screen, and carries it over.
"""

from designer.app.canvas.snapping import on_grid
from designer.app.canvas.tools.host import ToolHost
from designer.app.canvas.tools.resize import Corner, dragged_by_corner, set_bounds_command
from designer.base.texts import msg
from designer.drawing.graphics.geometry import Point, Rect
from designer.editing.layout import bounds
from designer.editing.support.lookups import captions
from designer.editing.undo.command import Command
from designer.editing.undo.macro import MacroCommand
from designer.model.design import Design


class AnnotationDrag:
    """A drag of the selected annotations from the point ``start``, or of one by its ``corner``."""

    def __init__(self, host: ToolHost, design: Design, start: Point, corner: Corner | None) -> None:
        self._host = host
        self._design = design
        self._start = start
        self._corner = corner
        self._shown: dict[str, bounds.Box] = {}
        for key in host.selection:
            if key in design.floating_ids and (item := host.picture.symbol_of(key)) is not None:
                self._shown[key] = _whole(item.outline.bounds())

    def command(self, at: Point, *, snaps: bool) -> Command:
        """Return the command for the pointer at this point."""
        rounded = on_grid if snaps else round
        if self._corner is not None:
            key = self._corner.element_id
            wanted = dragged_by_corner(self._design, self._corner, self._shown[key], (rounded(at.x), rounded(at.y)))
            return self._putting(key, wanted)
        dx, dy = rounded(at.x - self._start.x), rounded(at.y - self._start.y)
        steps = tuple(self._putting(key, box.moved(dx, dy)) for key, box in self._shown.items())
        return MacroCommand(steps, msg("Move {what}", what=captions(self._design, tuple(self._shown))))

    def _putting(self, element_id: str, shown: bounds.Box) -> Command:
        rect, to_stored = Rect(shown.x, shown.y, shown.width, shown.height), self._host.to_stored
        is_frame = any(frame.id == element_id for frame in self._design.frames)
        stored = to_stored.frame(rect) if is_frame else to_stored.card(rect)
        return set_bounds_command(self._design, element_id, _whole(stored))


def _whole(rect: Rect) -> bounds.Box:
    return bounds.Box(round(rect.x), round(rect.y), round(rect.width), round(rect.height))
