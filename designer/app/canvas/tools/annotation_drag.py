"""Moving and resizing the boxes, frames and notes of the network and storage views.

The screen may show a view in another form than the full one, but the design stores places in the full form. So each
step of a drag works out the wanted rectangle on the screen, and converts it to a stored place.
"""

from designer.app.canvas.snapping import on_grid
from designer.app.canvas.tools.host import ToolHost
from designer.app.canvas.tools.resize import Corner, dragged_by_corner, set_bounds_command
from designer.base.texts import msg
from designer.drawing.graphics.geometry import Point
from designer.drawing.views.framed import as_box, as_rect, cluster_symbols, enclosed_cluster_ids
from designer.editing.commands.surroundings import ResizeBox
from designer.editing.layout import bounds
from designer.editing.layout.framing import with_members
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
        self._cluster = cluster_symbols(design, host.picture)
        for key in host.selection if corner else with_members(design, host.selection):
            if key in design.floating_ids and (item := host.picture.symbol_of(key)) is not None:
                self._shown[key] = as_box(item.outline.bounds())

    def command(self, at: Point, *, snaps: bool) -> Command:
        """Return the command for the pointer at this point."""
        rounded = on_grid if snaps else round
        if self._corner is not None:
            key = self._corner.element_id
            wanted = dragged_by_corner(self._design, self._corner, self._shown[key], (rounded(at.x), rounded(at.y)))
            return self._placing_command(key, wanted)
        dx, dy = rounded(at.x - self._start.x), rounded(at.y - self._start.y)
        # The frames go last, when the cards that they are to enclose have arrived.
        keys = sorted(self._shown, key=self._is_frame)
        steps = tuple(self._placing_command(key, self._shown[key].moved(dx, dy)) for key in keys)
        return MacroCommand(steps, msg("Move {what}", what=captions(self._design, self._host.selection)))

    def _placing_command(self, element_id: str, shown: bounds.Box) -> Command:
        """Return the command that puts an annotation at the rectangle ``shown`` on the screen.

        The cluster cannot move here, so a frame holds those of its parts that it encloses at its new place.
        """
        design, to_stored = self._design, self._host.to_stored
        if not self._is_frame(element_id):
            return set_bounds_command(design, element_id, as_box(to_stored.card(as_rect(shown))))
        rect = as_box(to_stored.frame(as_rect(shown)))
        cluster_ids = enclosed_cluster_ids(design, shown, self._cluster)
        return ResizeBox(design.id, element_id, rect.x, rect.y, rect.width, rect.height, cluster_ids)

    def _is_frame(self, element_id: str) -> bool:
        return any(frame.id == element_id for frame in self._design.frames)
