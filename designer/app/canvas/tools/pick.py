"""The select tool of the views that lay themselves out: it picks elements, and moves only cables."""

from PySide6.QtCore import QMimeData, Qt

from designer.app.canvas.overlays.adornments import Wire
from designer.app.canvas.tools.canvas_tool import SelectingTool, entry_id_of
from designer.app.canvas.tools.tool import Pointer
from designer.base.texts import Message, msg
from designer.drawing.clicked_part import ClickedPart, fabric_switch_of
from designer.drawing.graphics.geometry import Point
from designer.drawing.graphics.scene import SITE_Z
from designer.editing.commands.switches import recable
from designer.editing.layout import bounds
from designer.editing.support.new_elements import ElementKind
from designer.model.node import Node

_DRAG_PIXELS = 6
_NOTHING = ClickedPart("")
_SITED = frozenset({ElementKind.NODE, ElementKind.ARRAY})
_ARROWS = frozenset({Qt.Key.Key_Left, Qt.Key.Key_Right, Qt.Key.Key_Up, Qt.Key.Key_Down})


class PickTool(SelectingTool):
    _pressed: Pointer | None = None
    _is_cabling = False

    @property
    def is_busy(self) -> bool:
        return self._is_cabling

    def press(self, pointer: Pointer) -> None:
        """Select the element under the pointer; Shift adds it to the selection, and Ctrl toggles it."""
        if not pointer.is_left:
            return
        part, chosen = self._host.part_at(pointer.at) or _NOTHING, self._host.selection
        element_id = part.element_id or None
        toggles = pointer.holds(Qt.KeyboardModifier.ControlModifier)
        keeps = toggles or pointer.holds(Qt.KeyboardModifier.ShiftModifier)
        kept = tuple(other for other in chosen if keeps and other != element_id)
        self._host.select(kept if element_id is None or (toggles and element_id in chosen) else (*kept, element_id))
        self._pressed, self._clicked = (None, _NOTHING) if keeps else (pointer, part)
        self._host.adorn(selected=(part.derived,) if self._clicked.derived else self._host.selection)

    def move(self, pointer: Pointer) -> None:
        """Pull the cable of the pressed port."""
        if self._pressed is None or not self._clicked.path.endswith(".switch"):
            return
        self._is_cabling |= (pointer.screen - self._pressed.screen).manhattanLength() > _DRAG_PIXELS
        if self._is_cabling:
            switch_id = self._switch_at(pointer.at)
            self._host.adorn(wire=Wire(self._pressed.at, pointer.at, True if switch_id else None), target=switch_id)
            self._host.show_hint(None if switch_id else msg("Drop the cable on a switch of the node's site."))

    def release(self, pointer: Pointer) -> None:
        """Open the pressed part. A pulled cable is plugged in for all nodes that its card stands for."""
        if self._pressed is None or not pointer.is_left:
            return
        design, part = self._host.design, self._clicked
        switch_id = self._switch_at(pointer.at) if self._is_cabling else None
        item = self._host.picture.symbol_of(part.derived or part.element_id)
        self.cancel()
        if design is not None and item is not None:
            if switch_id:
                self._host.commit(recable(design, (item.element_id, *item.members), part.path, switch_id))
            elif part.derived and isinstance(item.hint, Message) and not fabric_switch_of(design, part):
                self._host.show_hint(item.hint, beside=item.key)
        self._open(part)

    def cancel(self) -> None:
        self._pressed, self._is_cabling = None, False
        self._host.adorn(wire=None, target=None)
        self._host.show_hint(None)

    def double_click(self, pointer: Pointer) -> None:
        if (part := self._host.part_at(pointer.at)) is not None:
            self._host.open_part(part, edits=True)

    def key(self, key: int, modifiers: Qt.KeyboardModifier) -> bool:
        """Let the arrows move the selection, as they do with Alt in the overview."""
        return super().key(key, Qt.KeyboardModifier.AltModifier if key in _ARROWS else modifiers)

    def drag_over(self, data: QMimeData, at: Point) -> bool:
        """Outline the site that would get the node or array. The other entries switch to the overview."""
        placeable = self._placeable(data)
        if not entry_id_of(data):
            return False
        if placeable is None or placeable.kind not in _SITED:
            self._host.show_overview()
            return True
        site_id = self._site_at(at)
        self._host.adorn(target=site_id)
        self._host.show_hint(None if site_id else msg("Drop it on a site."))
        return site_id is not None

    def drop(self, data: QMimeData, at: Point) -> bool:
        """Add the node or array to the site under the pointer, at its next free place in the overview."""
        design, placeable, site_id = self._host.design, self._placeable(data), self._site_at(at)
        if design is None or placeable is None or site_id is None or placeable.kind not in _SITED:
            return False
        box = bounds.boxes(design)[site_id]
        return self.place(placeable, Point(box.x + box.width / 2, box.y + box.height / 2), settles=True)

    def _escape(self) -> bool:
        if self._clicked.derived:
            self._host.adorn(selected=self._host.selection)
            self._open(_NOTHING)
        return super()._escape()

    def _switch_at(self, at: Point) -> str | None:
        design, under = self._host.design, self._host.element_at(at)
        node = None if design is None else design.find(self._clicked.element_id)
        switches = design.switches_in(node.site) if design is not None and isinstance(node, Node) else ()
        return next((switch.id for switch in switches if switch.id == under), None)

    def _site_at(self, at: Point) -> str | None:
        sites = (item for item in self._host.picture.items if item.z == SITE_Z and item.bounds.holds(at))
        return next((item.element_id for item in sites), None)
