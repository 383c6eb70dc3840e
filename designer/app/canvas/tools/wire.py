"""Dragging a line from an element, shared by the connector and the select tool's handles.

A new line is a link if the cluster can connect its two ends, and otherwise an arrow, which may also end on the empty
canvas. An existing line whose end is dragged stays what it is.
"""

from designer.app.canvas.overlays.adornments import END, HANDLE, Wire, end_points, handle_points
from designer.app.canvas.snapping import on_grid
from designer.app.canvas.tools.host import Creating, ToolHost
from designer.app.canvas.tools.tool import Pointer
from designer.base.texts import Message, msg
from designer.drawing.graphics.geometry import Point, Rect, distance
from designer.editing.commands.connections import AddArrow, Connect, MoveEnd, ends_of
from designer.editing.commands.surroundings import MoveFreeEnd
from designer.editing.layout import bounds
from designer.editing.support import allowed_connections
from designer.editing.support.lookups import caption
from designer.editing.undo.command import Command
from designer.editing.undo.macro import MacroCommand
from designer.model.array import Array
from designer.model.design import Design, Element
from designer.model.layout import Waypoint
from designer.model.node import Node
from designer.model.note import Note
from designer.model.surroundings import Arrow
from designer.model.view import View

_SHORTEST_ARROW = 24.0
"""A free end nearer to its symbol than this is taken for a slip of the hand."""
_INSERT_DISTANCE = 96.0
"""How far beyond a clicked handle the middle of an inserted element lies."""


class LinkDrag:
    """A line's drag: starts at an element, dims invalid targets and ends in at most one command."""

    def __init__(self, host: ToolHost) -> None:
        self._host = host
        self._source: str | None = None
        self._start = Point(0, 0)
        self._refusals: dict[str, Message] = {}
        self._reconnected: tuple[str, str | None] | None = None
        """When reconnecting: the line's id and the element at its dragged end, which is None for a free end."""
        self._handle_reach = 0.0
        """If the drag began on a handle: how near to its start a release counts as a click on that handle."""

    @property
    def source(self) -> str | None:
        """The element at which the line starts; None unless a drag is in progress."""
        return self._source

    @property
    def _moved_arrow(self) -> Arrow | None:
        design = self._host.design
        line = design.find(self._reconnected[0]) if design and self._reconnected else None
        return line if isinstance(line, Arrow) else None

    @property
    def _is_callout(self) -> bool:
        """A new line from a note is its leader."""
        design = self._host.design
        is_from_note = design is not None and isinstance(design.find(self._source or ""), Note)
        return is_from_note and self._moved_arrow is None

    @property
    def _can_end_free(self) -> bool:
        """Whether the dragged end may stay on the empty canvas: that of a new arrow, or the head of an old one."""
        if self._reconnected is None:
            return not self._is_callout
        return self._moved_arrow is not None and self._moved_arrow.b == self._reconnected[1]

    def _is_joint(self, element: Element | None) -> bool:
        if self._is_callout:
            return element is not None
        if self._reconnected is not None and self._moved_arrow is None:
            return allowed_connections.can_start_link(element)
        return allowed_connections.can_end_arrow(element)

    def _refusal(self, design: Design, source: str, target: str) -> Message | None:
        view = self._host.shown_view
        if self._reconnected is None:
            if allowed_connections.link_ends(design, source, target):
                return None
            if isinstance(design.find(source), Note) or isinstance(design.find(target), Note):
                return allowed_connections.refusal(design, source, target)
            return allowed_connections.arrow_refusal(design, source, target, view)
        end, arrow = self._reconnected[1], self._moved_arrow
        if target == end:
            return None
        if arrow is not None:
            a, b = (target, arrow.b) if end == arrow.a else (arrow.a, target)
            return allowed_connections.arrow_refusal(design, a, b, view)
        kinds = {allowed_connections.link_kind(design.find(source), design.find(key)) for key in (end or "", target)}
        other_type = msg("That would change the link type. Draw a new link instead.") if len(kinds) > 1 else None
        return allowed_connections.refusal(design, source, target) or other_type

    # Starting

    def grab(self, pointer: Pointer) -> bool:
        """Start at an end of the selected line, or else at a connection handle, if the pointer is on one."""
        if self._grab_link_end(pointer):
            return True
        handled = self.handle_at(pointer)
        if handled is None or not self.begin(handled, pointer.at):
            return False
        self._handle_reach = HANDLE / pointer.scale
        return True

    def handle_at(self, pointer: Pointer) -> str | None:
        element_id = self._host.handled
        item = None if element_id is None else self._host.picture.symbol_of(element_id)
        if item is None:
            return None
        reach = HANDLE / pointer.scale
        near = any(distance(point, pointer.at) <= reach for point in handle_points(item, pointer.scale))
        return element_id if near else None

    def end_at(self, pointer: Pointer) -> tuple[str, int, Point] | None:
        """Return the selected line, the index of its end under the pointer, and the position of its other end."""
        design, chosen = self._host.design, self._host.selection
        item = self._host.picture.symbol_of(chosen[0]) if len(chosen) == 1 else None
        if design is None or item is None or not item.is_line:
            return None
        points = end_points(item)
        near = [place for place in (0, 1) if distance(points[place], pointer.at) <= END / pointer.scale]
        return (chosen[0], near[0], points[1 - near[0]]) if near else None

    def _grab_link_end(self, pointer: Pointer) -> bool:
        """Start dragging an end of the selected line, if the pointer is on one."""
        design, end = self._host.design, self.end_at(pointer)
        if design is None or end is None:
            return False
        link_id, place, other = end
        line = design.find(link_id)
        ends = (line.a, line.b) if isinstance(line, Arrow) else ends_of(design, link_id)
        return len(ends) == 2 and self.begin_at_end(link_id, ends[place], other)

    def begin(self, element_id: str, at: Point) -> bool:
        """Start at the element; return False if no line can start there."""
        design = self._host.design
        if design is None or not self._is_joint(design.find(element_id)):
            return False
        self._source, self._start = element_id, at
        others = (it.id for it in design.elements() if it.id != element_id and self._is_joint(it))
        self._refusals = {key: reason for key in others if (reason := self._refusal(design, element_id, key))}
        self._host.adorn(refused=frozenset(self._refusals), handles_of=None, wire=Wire(at, at), focused=element_id)
        return True

    def begin_at_end(self, link_id: str, end: str | None, at: Point) -> bool:
        """Start dragging one end of an existing line; ``at`` is the position of its fixed end."""
        design = self._host.design
        ends = () if design is None else ends_of(design, link_id)
        # An arrow with a free end has only one element, whichever end is dragged.
        other = next((end_id for end_id in ends if end_id != end), end)
        self._reconnected = link_id, end
        if other is None or not self.begin(other, at):
            self._reconnected = None
            return False
        return True

    # Dragging and ending

    def follow(self, at: Point) -> None:
        """Move the dragged end to this point. The hint says why a target is refused, or would get only an arrow."""
        design = self._host.design
        if design is None or self._source is None:
            return
        target = self.target_at(at)
        hint = refusal = None if target is None else self._refusals.get(target)
        if target is not None and refusal is None and self._reconnected is None:
            hint = allowed_connections.only_arrow_hint(design, self._source, target)
        allowed = None if target is None else refusal is None
        self._host.adorn(wire=Wire(self._start, at, allowed), target=target, is_target_allowed=refusal is None)
        self._host.show_hint(hint)

    def end(self, at: Point, *, repeats: bool = False) -> bool:
        """End at the element here, or on the empty canvas; return False if a refused target keeps the drag going."""
        design, source = self._host.design, self._source
        symbol = None if design is None or source is None else self._start_symbol(design, source)
        if distance(at, self._start) < self._handle_reach:
            self._offer_insert()
        elif (target := self.target_at(at)) is not None:
            return self.connect(target, repeats=repeats)
        elif design and source and symbol and self._can_end_free and not symbol.grown(_SHORTEST_ARROW).holds(at):
            tip = Point(on_grid(at.x), on_grid(at.y)) if self._host.snaps else at
            self._end_free(design, source, _free_end(symbol, tip), repeats=repeats)
        else:
            self.drop()
        return True

    def connect(self, target: str, *, repeats: bool = False) -> bool:
        """End at this element unless it is refused. Without ``repeats`` the tool ends, and an arrow is named."""
        design, source = self._host.design, self._source
        if design is None or source is None or target == source:
            return False
        if target in self._refusals:
            self._host.show_hint(self._refusals[target])
            return False
        if self._reconnected is not None:
            line_id, end = self._reconnected
            command = self._reconnection(design, line_id, end, target)
            self.drop()
            if target != end:
                self._host.commit(command)
        elif ends := allowed_connections.link_ends(design, source, target):
            self._add(Connect(design.id, *ends), repeats=repeats)
        else:
            self._add(AddArrow(design.id, source, target, self._host.shown_view), repeats=repeats)
        return True

    def _reconnection(self, design: Design, line_id: str, end: str | None, target: str) -> Command:
        """Return the command that moves an end to the target. A free end at the other side stays where it is."""
        move, arrow = MoveEnd(design.id, line_id, end, target), self._moved_arrow
        symbol = self._start_symbol(design, target)
        if arrow is None or arrow.b is not None or end is None or symbol is None:
            return move
        stay = MoveFreeEnd(design.id, line_id, _free_end(symbol, self._start))
        label = msg("Reconnect {line} to {element}", line=caption(design, line_id), element=caption(design, target))
        return MacroCommand((move, stay), label)

    def _end_free(self, design: Design, source: str, free_end: Waypoint, *, repeats: bool) -> None:
        if (arrow := self._moved_arrow) is None:
            self._add(AddArrow(design.id, source, None, self._host.shown_view, free_end), repeats=repeats)
        else:
            self.drop()
            self._host.commit(MoveFreeEnd(design.id, arrow.id, free_end))

    def _add(self, command: Creating, *, repeats: bool) -> None:
        self.drop()
        if self._host.commit_new(command) and not repeats:
            self._host.finish_tool()
            if isinstance(command, AddArrow):
                self._host.rename(self._host.selection[0])

    def _offer_insert(self) -> None:
        """Answer a click on a handle with the elements that can be added on its side, and connected."""
        source, handle = self._source, self._start
        item = self._host.picture.symbol_of(source or "")
        self.drop()
        if item is not None and self._host.shown_view is View.OVERVIEW:
            centre = item.outline.bounds().centre
            stretch = _INSERT_DISTANCE / distance(centre, handle)
            at = Point(handle.x + (handle.x - centre.x) * stretch, handle.y + (handle.y - centre.y) * stretch)
            self._host.offer_insert(at, connected_to=source)

    def drop(self) -> None:
        """End the drag and clear its adornments."""
        self._source = self._reconnected = None
        self._refusals, self._handle_reach = {}, 0.0
        self._host.adorn(refused=frozenset(), wire=None, target=None, is_target_allowed=True, focused=None)
        self._host.show_hint(None)

    # What lies where

    def target_at(self, at: Point) -> str | None:
        """Return the target here, even a refused one; None for the source, the site round it and the empty canvas."""
        design, source = self._host.design, self._source
        target = None if self._host.element_at(at) == source else self.joint_at(at)
        if design is None or source is None or target is None or not self._can_end_free:
            return target
        return None if target in allowed_connections.containers_of(design, source) else target

    def joint_at(self, at: Point) -> str | None:
        """Return the connectable element here; for an item drawn on a card, the card."""
        design = self._host.design
        element_id = self._host.element_at(at)
        if design is None or element_id is None:
            return None
        return element_id if self._is_joint(design.find(element_id)) else self._card_under(design, at)

    def _card_under(self, design: Design, at: Point) -> str | None:
        """Return the node or array under an item that cannot be connected itself, such as a LUN."""
        for item in reversed(self._host.picture.items):
            is_card = isinstance(design.find(item.element_id), Node | Array) and item.element_id != self._source
            if is_card and not item.is_line and item.outline.bounds().holds(at):
                return item.element_id
        return None

    def _start_symbol(self, design: Design, element_id: str) -> Rect | None:
        """Return the rectangle at which an arrow from this element is drawn. In the overview, a VM's is its node's."""
        if self._host.shown_view is View.OVERVIEW:
            element_id = getattr(design.find(element_id), "node", element_id)
            if (box := bounds.boxes(design).get(element_id)) is not None:
                return Rect(box.x, box.y, box.width, box.height)
        item = self._host.picture.symbol_of(element_id)
        return None if item is None else item.outline.bounds()


def _free_end(symbol: Rect, tip: Point) -> Waypoint:
    return Waypoint(x=round(tip.x - symbol.x), y=round(tip.y - symbol.y))
