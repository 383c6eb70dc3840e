"""Dragging a switch to another place in its site's row in the network view."""

from designer.drawing.graphics.geometry import Point
from designer.drawing.graphics.scene import Scene
from designer.editing.commands.switches import MoveSwitch
from designer.model.design import Design
from designer.model.switch import Switch


class SwitchDrag:
    """A drag of the switch from the point ``start``. The row keeps its places, and the switch takes the nearest."""

    def __init__(self, design: Design, picture: Scene, switch: Switch, start: Point) -> None:
        self._design_id = design.id
        self._switch_id = switch.id
        centres = {other.id: picture.by_key[other.id].bounds.centre.x for other in design.switches_in(switch.site)}
        self._places = sorted(centres.values())
        self._grip = start.x - centres[switch.id]

    def command(self, at: Point, *, snaps: bool) -> MoveSwitch:
        """Return the command for the pointer at this point."""
        nearest = min(self._places, key=lambda place: abs(at.x - self._grip - place))
        return MoveSwitch(self._design_id, self._switch_id, self._places.index(nearest))
