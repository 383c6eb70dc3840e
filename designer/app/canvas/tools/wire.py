"""Dragging a link from one element to another, shared by the link tool and the select tool's handles."""

from designer.app.canvas.overlays.adornments import END, HANDLE, Wire, end_points, handle_points
from designer.app.canvas.tools.host import ToolHost
from designer.app.canvas.tools.tool import Pointer
from designer.base.texts import Message, msg
from designer.drawing.graphics.geometry import Point, distance
from designer.editing.commands.connections import AddArrow, Connect, MoveEnd, ends_of
from designer.editing.support import allowed_connections
from designer.model.array import Array
from designer.model.design import Design, Element
from designer.model.node import Node
from designer.model.note import Note
from designer.model.site import Site
from designer.model.surroundings import Arrow, ExternalBox
from designer.model.view import View


class LinkDrag:
    """A link drag: starts at an element, dims invalid targets and ends in at most one command."""

    def __init__(self, host: ToolHost, *, draws_arrows: bool = False) -> None:
        self._draws_arrows = draws_arrows
        self._host = host
        self._source: str | None = None
        self._start = Point(0, 0)
        self._refusals: dict[str, Message] = {}
        self._reconnected: tuple[str, str] | None = None
        """When reconnecting: the link's id and the element at its dragged end."""

    @property
    def source(self) -> str | None:
        """The element at which the link starts; None unless a drag is in progress."""
        return self._source

    @property
    def _moved_arrow(self) -> Arrow | None:
        design = self._host.design
        line = design.find(self._reconnected[0]) if design and self._reconnected else None
        return line if isinstance(line, Arrow) else None

    @property
    def _is_arrow(self) -> bool:
        return (self._draws_arrows and not self._is_callout) or self._moved_arrow is not None

    @property
    def _is_from_box(self) -> bool:
        design = self._host.design
        return design is not None and isinstance(design.find(self._source or ""), ExternalBox)

    @property
    def _is_callout(self) -> bool:
        """Whatever the tool, a new line from a note is its leader."""
        design = self._host.design
        is_from_note = design is not None and isinstance(design.find(self._source or ""), Note)
        return is_from_note and self._moved_arrow is None

    def _is_joint(self, element: Element | None) -> bool:
        if self._is_callout:
            return element is not None
        if self._is_from_box:
            return allowed_connections.can_end_arrow(element)
        return (allowed_connections.can_end_arrow if self._is_arrow else allowed_connections.can_start_link)(element)

    def _refusal(self, design: Design, source: str, target: str) -> Message | None:
        if not self._is_arrow:
            return allowed_connections.refusal(design, source, target)
        if (arrow := self._moved_arrow) is not None and source == arrow.b:
            source, target = target, source
        return allowed_connections.arrow_refusal(design, source, target, self._host.shown_view)

    def grab(self, pointer: Pointer) -> bool:
        """Start at an end of the selected link, or else at a connection handle, if the pointer is on one."""
        if self._grab_link_end(pointer):
            return True
        handled = self.handle_at(pointer)
        return handled is not None and self.begin(handled, pointer.at)

    def handle_at(self, pointer: Pointer) -> str | None:
        element_id = self._host.handled
        item = None if element_id is None else self._host.picture.symbol_of(element_id)
        if item is None:
            return None
        reach = HANDLE / pointer.scale
        near = any(distance(point, pointer.at) <= reach for point in handle_points(item, pointer.scale))
        return element_id if near else None

    def end_at(self, pointer: Pointer) -> tuple[str, int, Point] | None:
        """Return the selected link, the index of its end under the pointer, and the position of its other end."""
        design, chosen = self._host.design, self._host.selection
        item = self._host.picture.symbol_of(chosen[0]) if len(chosen) == 1 else None
        if design is None or item is None or not item.is_line:
            return None
        points = end_points(item)
        near = [place for place in (0, 1) if distance(points[place], pointer.at) <= END / pointer.scale]
        return (chosen[0], near[0], points[1 - near[0]]) if near else None

    def _grab_link_end(self, pointer: Pointer) -> bool:
        """Start dragging an end of the selected link, if the pointer is on one."""
        design, end = self._host.design, self.end_at(pointer)
        if design is None or end is None:
            return False
        link_id, place, other = end
        ends = ends_of(design, link_id)
        return len(ends) == 2 and self.begin_at_end(link_id, ends[place], other)

    def begin(self, element_id: str, at: Point) -> bool:
        """Start at the element; return False if no link can start there."""
        design = self._host.design
        if design is None or not self._is_joint(design.find(element_id)):
            return False
        self._source, self._start = element_id, at
        others = (it.id for it in design.elements() if it.id != element_id and self._is_joint(it))
        self._refusals = {key: reason for key in others if (reason := self._refusal(design, element_id, key))}
        self._host.adorn(refused=frozenset(self._refusals), handles_of=None, wire=Wire(at, at), focused=element_id)
        return True

    def begin_at_end(self, link_id: str, end: str, at: Point) -> bool:
        """Start dragging one end of an existing link; ``at`` is the position of its fixed end."""
        design = self._host.design
        other = None if design is None else next((end_id for end_id in ends_of(design, link_id) if end_id != end), None)
        self._reconnected = link_id, end
        if design is None or other is None or not self.begin(other, at):
            self._reconnected = None
            return False
        kind = allowed_connections.link_kind(design.find(other), design.find(end))
        for element in () if self._is_arrow else design.elements():
            if (
                allowed_connections.can_start_link(element)
                and allowed_connections.link_kind(design.find(other), element) is not kind
            ):
                self._refusals.setdefault(element.id, msg("That would change the link type. Draw a new link instead."))
        self._refusals.pop(end, None)
        self._host.adorn(refused=frozenset(self._refusals))
        return True

    def follow(self, at: Point) -> None:
        """Move the free end to this point."""
        if self._source is None:
            return
        target = self.target_at(at)
        refusal = None if target is None else self._refusals.get(target)
        allowed = None if target is None else refusal is None
        self._host.adorn(wire=Wire(self._start, at, allowed), target=target, is_target_allowed=refusal is None)
        self._host.show_hint(refusal)

    def end(self, at: Point, *, repeats: bool = False) -> bool:
        """Connect to the element here; return whether the drag is over. A refused target keeps it going."""
        design, source, target = self._host.design, self._source, self.target_at(at)
        if design is None or source is None:
            self.drop()
            return True
        if target is None:
            is_new = self._reconnected is None and not self._draws_arrows and self._host.shown_view is View.OVERVIEW
            self.drop()
            if is_new:
                self._host.offer_insert(at, connected_to=source)
            return True
        return self.connect(target, repeats=repeats)

    def connect(self, target: str, *, repeats: bool = False) -> bool:
        """End at this element unless it is refused. Without ``repeats`` the tool ends, and an arrow is named."""
        design, source = self._host.design, self._source
        if design is None or source is None or target == source:
            return False
        if target in self._refusals:
            self._host.show_hint(self._refusals[target])
            return False
        reconnected = self._reconnected
        is_arrow = self._is_arrow
        self.drop()
        if reconnected is None:
            arrow = AddArrow(design.id, source, target, self._host.shown_view)
            is_done = self._host.commit_new(arrow if is_arrow else Connect(design.id, source, target))
            if is_done and not repeats:
                self._host.finish_tool()
                if self._host.design and self._host.design.arrows != design.arrows:
                    self._host.rename(self._host.selection[0])
        elif target != reconnected[1]:
            self._host.commit(MoveEnd(design.id, *reconnected, target))
        return True

    def target_at(self, at: Point) -> str | None:
        """Return the target here, even a refused one; None for empty canvas and for the source.

        A new link from a node or array never ends at a site, so a site's background counts as empty canvas.
        """
        design = self._host.design
        target = None if self._host.element_at(at) == self._source else self.joint_at(at)
        if design is None or target is None or self._source is None or self._reconnected is not None:
            return target
        is_background = isinstance(design.find(target), Site) and isinstance(design.find(self._source), Node | Array)
        return None if is_background and not self._draws_arrows else target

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

    def drop(self) -> None:
        """End the drag and clear its adornments."""
        self._source = self._reconnected = None
        self._refusals = {}
        self._host.adorn(refused=frozenset(), wire=None, target=None, is_target_allowed=True, focused=None)
        self._host.show_hint(None)
