"""Base class of the design tools: drops from the palette, keyboard navigation, nudging and renaming by typing."""

from math import hypot

from PySide6.QtCore import QMimeData, Qt

from designer.app.canvas.overlays.adornments import band_rect
from designer.app.canvas.placer import LINK_ID, MIME_TYPE, Placeable
from designer.app.canvas.tools.host import ToolHost
from designer.app.canvas.tools.resize import Corner, resize_command
from designer.app.canvas.tools.tool import Pointer, Tool
from designer.drawing.diagram.arbiter_box import is_boxed
from designer.drawing.graphics.geometry import Point, Rect, corners_of
from designer.drawing.graphics.scene import SceneItem
from designer.drawing.routes.waypoints import bent_by
from designer.editing.commands.placement import MoveElements, SetWaypoints
from designer.editing.copying.duplicate import CopyBeside
from designer.editing.layout import bounds
from designer.model.array import Array
from designer.model.design import Design
from designer.model.node import Node
from designer.model.view import View
from designer.planning.auto_layout import COLUMN_GAP, ROW_GAP

NUDGE, FAR_NUDGE, FINE_NUDGE = 8, 40, 1
_COPY_MODIFIERS = Qt.KeyboardModifier.ControlModifier | Qt.KeyboardModifier.ShiftModifier
_RESIZE_MODIFIERS = Qt.KeyboardModifier.AltModifier | Qt.KeyboardModifier.ShiftModifier
_ARROWS: dict[int, tuple[int, int]] = {
    Qt.Key.Key_Left: (-1, 0),
    Qt.Key.Key_Right: (1, 0),
    Qt.Key.Key_Up: (0, -1),
    Qt.Key.Key_Down: (0, 1),
}
_SHORTCUTS: dict[int, str] = {Qt.Key.Key_Home: "Home", Qt.Key.Key_Insert: "Ins"}


class CanvasTool(Tool):
    def __init__(self, host: ToolHost) -> None:
        self._host = host

    def key(self, key: int, modifiers: Qt.KeyboardModifier) -> bool:
        """Handle navigation (Tab, Alt+arrows), nudging and resizing (arrows), Home, Insert, Enter and Escape."""
        if key == Qt.Key.Key_Escape:
            return self._escape()
        if key in {Qt.Key.Key_Tab, Qt.Key.Key_Backtab}:
            is_for_tabs = modifiers & Qt.KeyboardModifier.ControlModifier
            return not is_for_tabs and self._select_next(back=key == Qt.Key.Key_Backtab)
        arrow = _ARROWS.get(key)
        if arrow is not None:
            if modifiers & _RESIZE_MODIFIERS == _RESIZE_MODIFIERS:
                return self._resize(arrow)
            walks = modifiers & Qt.KeyboardModifier.AltModifier
            return self._select_towards(arrow) if walks else self._nudge(arrow, modifiers)
        if key in {Qt.Key.Key_Return, Qt.Key.Key_Enter} and not modifiers:
            if len(self._host.selection) != 1:
                self._host.show_properties()
            elif not self.is_holding:
                self._host.rename(self._host.selection[0])
            return True
        return self._trigger_shortcut(key, modifiers)

    def drag_over(self, data: QMimeData, at: Point) -> bool:
        """Preview the dragged palette entry."""
        placeable = self._placeable(data)
        if placeable is None:
            return entry_id_of(data) == LINK_ID
        return self.show_placing(placeable, at)

    def drop(self, data: QMimeData, at: Point) -> bool:
        """Place the dragged palette entry, or start a link."""
        if entry_id_of(data) == LINK_ID:
            self._host.start_link(entry_id_of(data), at)
            return True
        placeable = self._placeable(data)
        return placeable is not None and self.place(placeable, at, asks=True)

    def leave(self) -> None:
        """Clear the hover state."""
        if not self.is_busy:
            self._host.preview(None)
            self._host.adorn(target=None, handles_of=None)
            self._host.show_hint(None)

    def show_placing(self, placeable: Placeable, at: Point, *, settles: bool = False) -> bool:
        """Preview the placement; if it is refused, show the reason at the pointer and return False."""
        design = self._host.design
        if design is None:
            return False
        command = self._host.placing_command(design, placeable, at, settles=settles)
        refusal = self._host.preview(command)
        is_overview = self._host.shown_view is View.OVERVIEW
        target = placeable.host_at(design, round(at.x), round(at.y)) if is_overview else None
        self._host.adorn(target=target, is_target_allowed=refusal is None)
        self._host.show_hint(refusal)
        return refusal is None

    def place(self, placeable: Placeable, at: Point, *, settles: bool = False, asks: bool = False) -> bool:
        """Place the element and select it. With ``asks``, the user can then make several VMs of one."""
        design = self._host.design
        self._host.preview(None)
        self._host.adorn(target=None, is_target_allowed=True)
        self._host.show_hint(None)
        if design is None:
            return False
        command = self._host.placing_command(design, placeable, at, settles=settles)
        return self._host.commit_placed(placeable, command, asks=asks)

    def _placeable(self, data: QMimeData) -> Placeable | None:
        return self._host.placer.find(entry_id_of(data))

    def _escape(self) -> bool:
        if self.is_busy:
            self.cancel()
        elif self._host.selection:
            self._host.select(())
        else:
            return False
        return True

    def _trigger_shortcut(self, key: int, modifiers: Qt.KeyboardModifier) -> bool:
        is_shortcut = key in _SHORTCUTS and not modifiers & ~Qt.KeyboardModifier.ShiftModifier
        return is_shortcut and not self.is_holding and self._host.trigger_key(_SHORTCUTS[key])

    def _nudge(self, arrow: tuple[int, int], modifiers: Qt.KeyboardModifier) -> bool:
        design, chosen = self._host.design, self._host.selection
        if design is None or not chosen:
            return False
        if modifiers & _COPY_MODIFIERS == _COPY_MODIFIERS:
            return self._copy_beside(design, chosen[-1], arrow)
        step = NUDGE
        if modifiers & Qt.KeyboardModifier.ShiftModifier:
            step = FAR_NUDGE
        elif modifiers & Qt.KeyboardModifier.ControlModifier:
            step = FINE_NUDGE
        line = self._host.picture.symbol_of(chosen[0]) if len(chosen) == 1 else None
        if line is not None and line.is_line:
            return self._bend(design, line, arrow[0] * step, arrow[1] * step)
        self._host.nudge(MoveElements(design.id, chosen, arrow[0] * step, arrow[1] * step))
        return True

    def _bend(self, design: Design, line: SceneItem, dx: int, dy: int) -> bool:
        """Move the link's longest segment that is perpendicular to the arrow."""
        bends = bent_by(corners_of(line.outline), dx, dy)
        if bends is not None:
            points = dict.fromkeys((round(bend.x), round(bend.y)) for bend in bends)
            self._host.nudge(SetWaypoints(design.id, line.element_id, tuple(points)))
        return True

    def _resize(self, arrow: tuple[int, int]) -> bool:
        """Move the right or bottom edge of the selected site, box or note."""
        design, chosen = self._host.design, self._host.selection
        if (
            design is None
            or len(chosen) != 1
            or not bounds.is_sizable(design.by_id[chosen[0]])
            or is_boxed(design, chosen[0])
        ):
            return False
        box, last = bounds.boxes(design)[chosen[0]], Corner(chosen[0], is_left=False, is_top=False)
        self._host.nudge(resize_command(design, last, box.right + arrow[0] * NUDGE, box.bottom + arrow[1] * NUDGE))
        return True

    def _copy_beside(self, design: Design, element_id: str, arrow: tuple[int, int]) -> bool:
        """Add a copy in the arrow's direction, connected like the original."""
        item = self._host.picture.symbol_of(element_id)
        if item is None or not isinstance(design.find(element_id), Node | Array):
            return False
        box = item.outline.bounds()
        dx, dy = arrow[0] * (round(box.width) + COLUMN_GAP), arrow[1] * (round(box.height) + ROW_GAP)
        self._host.commit_new(CopyBeside(design.id, element_id, dx, dy))
        return True

    def _select_next(self, *, back: bool) -> bool:
        order = self._reading_order()
        if not order:
            return False
        last = self._host.selection[-1] if self._host.selection else ""
        following = len(order) - 1 if back else 0
        if last in order:
            following = order.index(last) + (-1 if back else 1)
            if not 0 <= following < len(order):
                return False
        self._host.select((order[following],))
        return True

    def _select_towards(self, arrow: tuple[int, int]) -> bool:
        chosen = self._host.selection[-1] if self._host.selection else ""
        at = self._host.picture.symbol_of(chosen)
        if at is None:
            return self._select_next(back=False)
        alike = (item for item in self._host.picture.items if _are_alike(item, at) and item.element_id)
        rects = {item.element_id: item.bounds for item in alike}
        start = at.bounds.centre
        ahead = [
            (_weighted_distance(start, rect.centre, arrow), key)
            for key, rect in rects.items()
            if key != chosen and _lies_towards(start, rect.centre, arrow)
        ]
        if ahead:
            _, nearest = min(ahead)
            self._host.select((nearest,))
        return True

    def _reading_order(self) -> list[str]:
        """Return element ids from top left to bottom right, in rows 40 points high."""
        rects = self._rects()
        return sorted(rects, key=lambda key: (rects[key].y // 40, rects[key].x))

    def _rects(self) -> dict[str, Rect]:
        rects: dict[str, Rect] = {}
        for item in self._host.picture.items:
            if item.element_id and item.element_id not in rects:
                rects[item.element_id] = item.bounds
        return rects


class SelectingTool(CanvasTool):
    """Base of the tools that select by click and by rubber band."""

    def type_text(self, text: str) -> bool:
        """Start renaming the one selected element with this text."""
        if len(self._host.selection) != 1 or self.is_holding:
            return False
        self._host.rename(self._host.selection[0], typed=text)
        return True

    def _add_to_selection(self, element_id: str, pointer: Pointer) -> None:
        """Add the clicked element to the selection. With Ctrl, one that is selected is taken out."""
        chosen = self._host.selection
        if element_id not in chosen:
            self._host.select((*chosen, element_id))
        elif pointer.holds(Qt.KeyboardModifier.ControlModifier):
            self._host.select(tuple(other for other in chosen if other != element_id))

    def _show_band(self, start: Point, end: Point) -> None:
        touched = self._host.band_touches(is_leftward=end.x < start.x)
        self._host.adorn(band=band_rect(start, end), is_band_touching=touched)

    def _select_band(self, start: Point, pointer: Pointer) -> None:
        """Select the elements in the band; with Shift or Ctrl, add them to the selection."""
        touched = self._host.band_touches(is_leftward=pointer.at.x < start.x)
        banded = self._host.elements_in(band_rect(start, pointer.at), touched=touched)
        self._host.select((*self._host.selection, *banded) if pointer.extends_selection else banded)
        self._host.adorn(band=None)


def entry_id_of(data: QMimeData) -> str:
    """Return the id of the dragged palette entry; empty if something else is dragged."""
    return bytes(data.data(MIME_TYPE).data()).decode()


def _lies_towards(start: Point, end: Point, arrow: tuple[int, int]) -> bool:
    along = (end.x - start.x) * arrow[0] + (end.y - start.y) * arrow[1]
    aside = abs((end.x - start.x) * arrow[1]) + abs((end.y - start.y) * arrow[0])
    return along > 4 and aside <= 2 * along


def _are_alike(first: SceneItem, second: SceneItem) -> bool:
    """Return whether both are cards, both parts of cards, or both links."""
    return first.z == second.z and bool(first.part_of) == bool(second.part_of)


def _weighted_distance(start: Point, end: Point, arrow: tuple[int, int]) -> float:
    aside = abs((end.x - start.x) * arrow[1]) + abs((end.y - start.y) * arrow[0])
    return hypot(end.x - start.x, end.y - start.y) + aside
