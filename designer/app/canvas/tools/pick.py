"""The select tool of the network and storage views: it picks elements, and moves cables, switches and annotations."""

from PySide6.QtCore import Qt

from designer.app.canvas.overlays.adornments import Wire
from designer.app.canvas.tools.annotation_drag import AnnotationDrag
from designer.app.canvas.tools.canvas_tool import SelectingTool
from designer.app.canvas.tools.host import ToolHost
from designer.app.canvas.tools.line_bend import LineBend
from designer.app.canvas.tools.resize import corner_at
from designer.app.canvas.tools.switch_drag import SwitchDrag
from designer.app.canvas.tools.tool import Pointer
from designer.app.canvas.tools.wire import LinkDrag
from designer.base.texts import Message, msg
from designer.drawing.clicked_part import ClickedPart, fabric_switch_of
from designer.drawing.graphics.geometry import Point
from designer.editing.commands.switches import recable
from designer.editing.undo.command import Command
from designer.model.design import Design
from designer.model.node import Node
from designer.model.site import Site
from designer.model.switch import Switch
from designer.model.view import View

_DRAG_PIXELS = 6
_HOVER_PIXELS = 26
_NOTHING = ClickedPart("")
_ARROWS = frozenset({Qt.Key.Key_Left, Qt.Key.Key_Right, Qt.Key.Key_Up, Qt.Key.Key_Down})


class PickTool(SelectingTool):
    def __init__(self, host: ToolHost) -> None:
        super().__init__(host)
        self._pressed: Pointer | None = None
        self._clicked = _NOTHING
        self._is_cabling = False
        self._is_banding = False
        self._pull = LinkDrag(host)
        self._drag: AnnotationDrag | SwitchDrag | LineBend | None = None

    @property
    def is_busy(self) -> bool:
        return self._is_cabling or self._is_banding or self._drag is not None or self._pull.source is not None

    def _is_annotation(self, element_id: str | None) -> bool:
        design = self._host.design
        return design is not None and design.view_of(element_id or "") is self._host.shown_view

    def press(self, pointer: Pointer) -> None:
        """Select the element under the pointer. Shift and Ctrl keep the selection, and wait for the release."""
        if not pointer.is_left:
            return
        design, chosen = self._host.design, self._host.selection
        is_on_own_handle = self._pull.handle_at(pointer) is not None
        if (is_on_own_handle or all(map(self._is_annotation, chosen))) and self._pull.grab(pointer):
            return
        if design is not None and (corner := corner_at(self._host, pointer)) is not None:
            self._drag = AnnotationDrag(self._host, design, pointer.at, corner)
            return
        part = self._host.part_at(pointer.at) or _NOTHING
        may_drag_selection = part.element_id in chosen and self._is_annotation(part.element_id)
        if not (pointer.extends_selection or may_drag_selection):
            self._host.select((part.element_id,) if part.element_id else ())
        self._pressed, self._clicked = pointer, _NOTHING if pointer.extends_selection else part
        self._host.adorn(selected=(part.derived,) if self._clicked.derived else self._host.selection)

    def move(self, pointer: Pointer) -> None:
        """Go on with a drag, or start one: of a cable, a switch, the selected annotations or a band."""
        design, pressed = self._host.design, self._pressed
        if design is not None and pressed is not None and not self.is_busy:
            if (pointer.screen - pressed.screen).manhattanLength() <= _DRAG_PIXELS:
                return
            self._start_drag(design, pressed)

        if self._pull.source is not None:
            self._pull.follow(pointer.at)
        elif self._drag is not None:
            self._host.show_hint(self._host.preview(self._drag_command(self._drag, pointer)))
        elif pressed is None:
            self._hover(pointer)
        elif self._is_banding:
            self._show_band(pressed.at, pointer.at)
        elif self._is_cabling:
            switch_id = self._switch_at(pointer.at)
            self._host.adorn(wire=Wire(pressed.at, pointer.at, True if switch_id else None), target=switch_id)
            self._host.show_hint(None if switch_id else msg("Drop the cable on a switch of the server's site."))

    def _start_drag(self, design: Design, pressed: Pointer) -> None:
        element_id, at = self._clicked.element_id, pressed.at
        element = design.find(element_id)
        self._is_cabling = self._clicked.path.endswith(".switch")
        self._is_banding = isinstance(element, Site | None)
        if element_id in design.floating_ids:
            self._drag = AnnotationDrag(self._host, design, at, None)
            self._host.adorn(handles_of=None)
        elif self._is_annotation(element_id):
            self._drag = LineBend(self._host, design, self._host.picture.by_key[element_id], pressed)
        elif isinstance(element, Switch) and self._host.shown_view is View.NETWORK:
            self._drag = SwitchDrag(design, self._host.picture, element, at)

    def _drag_command(self, drag: AnnotationDrag | SwitchDrag | LineBend, pointer: Pointer) -> Command:
        return drag.command(pointer.at, snaps=self._host.snaps and not pointer.holds(Qt.KeyboardModifier.AltModifier))

    def _hover(self, pointer: Pointer) -> None:
        """Show the connection handles of a box or note, until the pointer is too far away to be heading for one."""
        design, under = self._host.design, self._host.element_at(pointer.at)
        held = self._host.picture.symbol_of(self._host.handled or "")
        if design is not None and under in design.floating_ids:
            self._host.adorn(handles_of=under)
        elif held is not None and not held.bounds.grown(_HOVER_PIXELS / pointer.scale).holds(pointer.at):
            self._host.adorn(handles_of=None)
        corner = corner_at(self._host, pointer)
        self.cursor = Qt.CursorShape.ArrowCursor if corner is None else corner.cursor

    def release(self, pointer: Pointer) -> None:
        """Open the pressed part. A pulled cable is plugged in for all nodes that its card stands for."""
        if not pointer.is_left:
            return
        if self._pull.source is not None:
            self._pull.end(pointer.at)
            self._pull.drop()
        elif self._drag is not None:
            drag, command = self._drag, self._drag_command(self._drag, pointer)
            self.cancel()
            if isinstance(drag, LineBend):
                drag.finish(command)
            else:
                self._host.commit(command)
        elif self._pressed is not None and self._is_banding:
            self._select_band(self._pressed.at, pointer)
            self.cancel()
        elif self._pressed is not None and self._pressed.extends_selection:
            self._extend_selection(self._pressed)
            self.cancel()
        elif self._pressed is not None:
            self._end_press(pointer)

    def _extend_selection(self, pressed: Pointer) -> None:
        if (part := self._host.part_at(pressed.at)) is not None and part.element_id:
            self._add_to_selection(part.element_id, pressed)

    def _end_press(self, pointer: Pointer) -> None:
        design, part = self._host.design, self._clicked
        switch_id = self._switch_at(pointer.at) if self._is_cabling else None
        item = self._host.picture.symbol_of(part.derived or part.element_id)
        self.cancel()
        if design is not None and item is not None:
            if switch_id:
                self._host.commit(recable(design, (item.element_id, *item.members), part.path, switch_id))
            elif part.derived and isinstance(item.hint, Message) and not fabric_switch_of(design, part):
                self._host.show_hint(item.hint, beside=item.key)
        self._host.open_part(part, edits=False)

    def cancel(self) -> None:
        if self._drag is not None:
            self._host.preview(None)
        if self._pull.source is not None:
            self._pull.drop()
        self._pressed, self._drag = None, None
        self._is_cabling = self._is_banding = False
        self._host.adorn(wire=None, target=None, band=None)
        self._host.show_hint(None)

    def double_click(self, pointer: Pointer) -> None:
        """Rename on a name, a box or a note; on any other part, edit its field."""
        design, part = self._host.design, self._host.part_at(pointer.at)
        if design is None or part is None:
            return
        name = getattr(design.find(part.element_id), "name", "")
        if self._is_annotation(part.element_id) or (name and part.is_name(name)):
            self._host.rename(part.element_id)
        else:
            self._host.open_part(part, edits=True)

    def key(self, key: int, modifiers: Qt.KeyboardModifier) -> bool:
        """Let the arrows move the selection, as they do with Alt in the overview. Boxes and notes are nudged."""
        design, chosen = self._host.design, self._host.selection
        are_placed_here = all(map(self._is_annotation, chosen))
        nudges = design is not None and bool(chosen) and are_placed_here and design.floating_ids.issuperset(chosen)
        return super().key(key, Qt.KeyboardModifier.AltModifier if key in _ARROWS and not nudges else modifiers)

    def _escape(self) -> bool:
        if self._clicked.derived:
            self._host.adorn(selected=self._host.selection)
            self._clicked = _NOTHING
            self._host.open_part(_NOTHING, edits=False)
        return super()._escape()

    def _switch_at(self, at: Point) -> str | None:
        design, under = self._host.design, self._host.element_at(at)
        node = None if design is None else design.find(self._clicked.element_id)
        switches = design.switches_in(node.site) if design is not None and isinstance(node, Node) else ()
        return next((switch.id for switch in switches if switch.id == under), None)
