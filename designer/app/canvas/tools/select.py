"""The select tool: picking, rubber band, dragging with snapping, moving between sites and linking from handles."""

from enum import Enum, auto
from itertools import chain

from msgspec import Struct
from PySide6.QtCore import Qt

from designer.app.canvas.overlays.adornments import Guide
from designer.app.canvas.snapping import SnapTargets, on_grid, snap_offset
from designer.app.canvas.tools.canvas_tool import SelectingTool
from designer.app.canvas.tools.host import ToolHost
from designer.app.canvas.tools.line_bend import LineBend, remove_waypoint
from designer.app.canvas.tools.resize import Corner, corner_at, resize_command
from designer.app.canvas.tools.tool import Pointer
from designer.app.canvas.tools.wire import LinkDrag
from designer.base.texts import Message, msg
from designer.drawing.clicked_part import ClickedPart
from designer.drawing.diagram.arbiter_box import moved_as_one
from designer.drawing.graphics.geometry import Point, corners_of
from designer.drawing.graphics.scene import BADGE_Z
from designer.drawing.routes.waypoints import is_level, piece_at
from designer.editing.commands.placement import MoveElements, MoveIntoSite
from designer.editing.commands.properties import MoveVms
from designer.editing.commands.surroundings import MoveOutOfSite
from designer.editing.copying.duplicate import CopyElements
from designer.editing.layout import bounds
from designer.editing.layout.framing import with_members
from designer.editing.support import allowed_connections
from designer.editing.support.new_elements import emptiest_node
from designer.editing.undo.command import Command
from designer.model.design import Design
from designer.model.mediator import Mediator
from designer.model.node import Node
from designer.model.note import Note
from designer.model.site import Site
from designer.model.surroundings import Arrow, ExternalBox
from designer.model.view import View
from designer.model.witness import Witness
from designer.model.workload import VirtualMachine
from designer.planning.auto_layout import SITE_HEAD

_DRAG_PIXELS = 4
_HOVER_REACH = 26.0
_SITE_EDGE_PIXELS = 10


class _Gesture(Enum):
    NONE = auto()
    PRESSED = auto()
    MOVING = auto()
    RESIZING = auto()
    CARRYING_VM = auto()
    BENDING = auto()
    BANDING = auto()
    WIRING = auto()


class _Drag(Struct, frozen=True):
    """The command and guides of a drag, and the element that it aims at."""

    command: Command
    guides: tuple[Guide, ...] = ()
    target: str | None = None


class _DragContext(Struct, frozen=True):
    """Data computed once at the start of a drag. ``sites`` is ordered topmost first."""

    design: Design
    selection: tuple[str, ...]
    chosen: tuple[str, ...]
    frame: bounds.Box
    standing: SnapTargets
    sites: tuple[tuple[str, bounds.Box], ...]


class SelectTool(SelectingTool):
    """The default tool."""

    def __init__(self, host: ToolHost) -> None:
        super().__init__(host)
        self._gesture = _Gesture.NONE
        self._pressed: Pointer | None = None
        self._element: str | None = None
        self._is_inside = False
        """Whether the press was inside a site, where dragging starts a rubber band instead of moving the site."""
        self._contexts: dict[tuple[str, ...], _DragContext] = {}
        self._line_bend: LineBend | None = None
        self._pull = LinkDrag(host)
        self._corner: Corner | None = None

    @property
    def is_busy(self) -> bool:
        return self._gesture not in {_Gesture.NONE, _Gesture.PRESSED}

    @property
    def is_holding(self) -> bool:
        """True from the press onwards, since a drag would move the pressed element."""
        return self._gesture is not _Gesture.NONE

    def press(self, pointer: Pointer) -> None:
        """Pick the element under the pointer; a press on a handle starts a link or a resize."""
        if not pointer.is_left:
            return
        self._pressed = pointer
        if self._pull.grab(pointer):
            self._gesture = _Gesture.WIRING
            return
        part = self._host.part_at(pointer.at)
        # A site's badge stands on the corner by which it is resized.
        self._corner = None if part is not None and part.badge else corner_at(self._host, pointer)
        if self._corner is not None:
            self._element, self._gesture = self._corner.element_id, _Gesture.RESIZING
            return
        self._element = self._host.element_at(pointer.at)
        self._gesture = _Gesture.PRESSED
        self._is_inside = self._lies_inside(self._element, pointer)
        if not self._is_inside:
            self._pick(pointer)

    def move(self, pointer: Pointer) -> None:
        if self._gesture is _Gesture.NONE:
            under = self._host.element_at(pointer.at)
            self._hover(pointer, under)
            self.cursor = self._cursor_at(pointer, under)
            return
        if self._gesture is _Gesture.PRESSED:
            if self._pressed is None or (pointer.screen - self._pressed.screen).manhattanLength() < _DRAG_PIXELS:
                return
            self._gesture = _Gesture.BANDING if self._is_inside else self._gesture_for(self._element)
            self._begin_drag()
            self._host.adorn(handles_of=None)
        if self._gesture is _Gesture.WIRING:
            self._pull.follow(pointer.at)
        elif self._gesture is _Gesture.BANDING and self._pressed is not None:
            self._show_band(self._pressed.at, pointer.at)
        elif self._gesture is _Gesture.CARRYING_VM:
            self._preview_vm_drag(pointer)
        else:
            self._preview(self._drag(pointer))

    def release(self, pointer: Pointer) -> None:
        """End the gesture with at most one command or selection change."""
        if not pointer.is_left:
            return
        gesture, self._gesture = self._gesture, _Gesture.NONE
        if gesture is _Gesture.PRESSED:
            self._click(pointer)
        elif gesture is _Gesture.WIRING:
            if not self._pull.end(pointer.at):
                self._pull.drop()
        elif gesture is _Gesture.BANDING and self._pressed is not None:
            self._select_band(self._pressed.at, pointer)
        elif gesture is not _Gesture.NONE:
            self._gesture = gesture
            drag = self._drag(pointer)
            self._gesture = _Gesture.NONE
            self._end_preview()
            if drag is not None:
                self._commit_drag(gesture, drag.command)
            elif gesture is _Gesture.CARRYING_VM and not self._is_on_node(pointer):
                self._host.show_hint(msg("Drop the VM on a server."))
        self._pressed = None

    def _commit_drag(self, gesture: _Gesture, command: Command) -> None:
        if isinstance(command, CopyElements):
            self._host.commit_copies(command)
        elif gesture is _Gesture.BENDING and self._line_bend is not None:
            self._line_bend.finish(command)
        else:
            self._host.commit(command)

    def double_click(self, pointer: Pointer) -> None:
        """Edit the name or value under the pointer, or remove a waypoint; on empty canvas, open the insert menu."""
        design, part = self._host.design, self._host.part_at(pointer.at)
        if design is None:
            return
        if part is None:
            self._host.offer_insert(pointer.at)
        elif remove_waypoint(self._host, design, part.element_id, pointer):
            return
        elif self._renames(part):
            self._host.rename(part.element_id)
        else:
            self._host.open_part(part, edits=True)

    def _renames(self, part: ClickedPart) -> bool:
        """Return whether the part is a note, or the name or the blank area of a card."""
        element = self._find(part.element_id)
        name = getattr(element, "name", None)
        if part.badge:
            return False
        if name is None or part.is_vm_count or self._is_line(part.element_id):
            return isinstance(element, Note | Arrow)
        return not part.text or part.is_name(name)

    def _is_line(self, element_id: str) -> bool:
        item = self._host.picture.symbol_of(element_id)
        return item is not None and item.is_line

    def cancel(self) -> None:
        self._gesture, self._pressed = _Gesture.NONE, None
        if self._pull.source is not None:
            self._pull.drop()
        self._end_preview()
        self._host.adorn(band=None, handles_of=None)

    # Picking

    def _pick(self, pointer: Pointer) -> None:
        """Select on press what a drag would move; deselecting and toggling wait for the release."""
        chosen = self._host.selection
        if self._element is None or self._element in chosen or pointer.holds(Qt.KeyboardModifier.ControlModifier):
            return
        self._host.select((*chosen, self._element) if pointer.extends_selection else (self._element,))

    def _begin_drag(self) -> None:
        """Select the dragged element if the press left it unselected, and record the route of a dragged link."""
        self._contexts.clear()
        is_taken = self._gesture in {_Gesture.MOVING, _Gesture.CARRYING_VM}
        line = self._host.picture.symbol_of(self._element or "") if self._gesture is _Gesture.BENDING else None
        design, pressed = self._host.design, self._pressed
        self._line_bend = LineBend(self._host, design, line, pressed) if design and line and pressed else None
        if is_taken and self._element is not None and self._element not in self._host.selection:
            self._host.select((self._element,))

    def _click(self, pointer: Pointer) -> None:
        """Select and open what was clicked. With Shift or Ctrl, add it to the selection instead."""
        if not pointer.extends_selection:
            self._host.select(() if self._element is None else (self._element,))
            if (part := self._host.part_at(pointer.at)) is not None:
                self._host.open_part(part, edits=False)
        elif self._element is not None:
            self._add_to_selection(self._element, pointer)

    def _lies_inside(self, element_id: str | None, pointer: Pointer) -> bool:
        """Return whether the pointer is on the background of an unselected site that has members.

        A site is dragged by its header or border, or from anywhere once it is selected.
        """
        design, site = self._host.design, self._find(element_id)
        if design is None or not isinstance(site, Site) or site.id in self._host.selection:
            return False
        item = self._host.picture.symbol_of(site.id)
        homes = chain((node.site for node in design.nodes), (array.site for array in design.arrays))
        if item is None or site.id not in homes:
            return False
        box, edge = item.outline.bounds(), _SITE_EDGE_PIXELS / pointer.scale
        across = box.x + edge < pointer.at.x < box.right - edge
        return across and box.y + SITE_HEAD < pointer.at.y < box.bottom - edge

    # Hovering

    def _hover(self, pointer: Pointer, under: str | None) -> None:
        design = self._host.design
        held = self._host.handled
        if held is not None and self._is_near(held, pointer, under):
            return
        can = design is not None and under is not None and allowed_connections.can_start_link(design.find(under))
        self._host.adorn(handles_of=under if can else None)

    def _is_near(self, element_id: str, pointer: Pointer, under: str | None) -> bool:
        """Return whether the pointer is on the symbol or close enough to be heading for one of its handles."""
        item = self._host.picture.symbol_of(element_id)
        if item is None or under == element_id:
            return item is not None
        around = item.outline.bounds().grown(_HOVER_REACH / pointer.scale)
        over_other = isinstance(self._find(under), allowed_connections.SiteMember)
        return around.holds(pointer.at) and not over_other

    def _find(self, element_id: str | None) -> object:
        design = self._host.design
        return None if design is None or element_id is None else design.find(element_id)

    def _cursor_at(self, pointer: Pointer, under: str | None) -> Qt.CursorShape:
        """Return the cursor that shows what a press here would start."""
        badges = (item for item in self._host.picture.upper if item.z == BADGE_Z)
        if self._pull.end_at(pointer) is not None or any(badge.bounds.holds(pointer.at) for badge in badges):
            return Qt.CursorShape.PointingHandCursor
        if self._pull.handle_at(pointer) is not None:
            return Qt.CursorShape.CrossCursor
        if (corner := corner_at(self._host, pointer)) is not None:
            return corner.cursor
        item = self._host.picture.symbol_of(under or "")
        if item is not None and item.is_line:
            way = corners_of(item.outline)
            level = is_level(way, piece_at(way, pointer.at))
            return Qt.CursorShape.SizeVerCursor if level else Qt.CursorShape.SizeHorCursor
        moves = isinstance(self._find(under), Site) and not self._lies_inside(under, pointer)
        return Qt.CursorShape.SizeAllCursor if moves else Qt.CursorShape.ArrowCursor

    # Dragging

    def _gesture_for(self, element_id: str | None) -> _Gesture:
        element = self._find(element_id)
        if isinstance(element, VirtualMachine):
            return _Gesture.CARRYING_VM
        if element is None:
            return _Gesture.BANDING
        if bounds.has_place(element):  # type: ignore[arg-type]  # _find returns elements only
            return _Gesture.MOVING
        item = self._host.picture.symbol_of(element_id or "")
        return _Gesture.BENDING if item is not None and item.is_line else _Gesture.BANDING

    def _drag(self, pointer: Pointer) -> _Drag | None:
        design, pressed = self._host.design, self._pressed
        if design is None or pressed is None or self._element is None:
            return None
        match self._gesture:
            case _Gesture.MOVING:
                return self._move_drag(design, pressed, pointer)
            case _Gesture.CARRYING_VM:
                return self._vm_drag(design, pointer)
            case _Gesture.RESIZING:
                return self._resize_drag(design, pointer)
            case _Gesture.BENDING:
                return self._bend_drag(pointer)
            case _:
                return None

    def _move_drag(self, design: Design, pressed: Pointer, pointer: Pointer) -> _Drag:
        around = self._drag_context(design, self._host.selection)
        site = self._new_site(design, around, pointer)
        copied = pointer.holds(Qt.KeyboardModifier.ControlModifier)
        if site is None and not copied:
            around = self._drag_context(design, moved_as_one(design, with_members(design, around.selection)))
        chosen = around.chosen
        offset = Point(pointer.at.x - pressed.at.x, pointer.at.y - pressed.at.y)
        if pointer.holds(Qt.KeyboardModifier.ShiftModifier):
            offset = Point(offset.x, 0) if abs(offset.x) >= abs(offset.y) else Point(0, offset.y)
        dx, dy = round(offset.x), round(offset.y)
        guides: tuple[Guide, ...] = ()
        if self._host.snaps and not pointer.holds(Qt.KeyboardModifier.AltModifier):
            rest = snap_offset(around.frame, around.standing, offset, scale=pointer.scale)
            dx, dy, guides = rest.dx, rest.dy, rest.guides
            if pointer.holds(Qt.KeyboardModifier.ShiftModifier):
                dx, dy = (dx, 0) if offset.y == 0 else (0, dy)
        if not copied and _leaves_sites(around, pointer.at, (dx, dy)):
            return _Drag(MoveOutOfSite(design.id, chosen, dx, dy), guides)
        if copied:
            hosted_vms = (vm.id for vm in design.vms if vm.node in chosen and vm.id in around.selection)
            return _Drag(CopyElements(design.id, (*chosen, *hosted_vms), dx, dy, site), guides, site)
        if site is not None:
            return _Drag(MoveIntoSite(design.id, chosen, site, dx, dy), guides, site)
        return _Drag(MoveElements(design.id, chosen, dx, dy), guides)

    def _drag_context(self, design: Design, selection: tuple[str, ...]) -> _DragContext:
        """Return the dragged elements and their snap targets; cached, since the document is fixed during a drag."""
        known = self._contexts.get(selection)
        if known is None or known.design is not design:
            boxes = bounds.boxes(design)
            chosen = tuple(element_id for element_id in selection if element_id in boxes) or (self._element or "",)
            carried = {member for element_id in chosen for member in bounds.members_of(design, element_id)} | set(
                chosen
            )
            frame = boxes[chosen[0]]
            for element_id in chosen[1:]:
                frame = frame.around(boxes[element_id])
            standing = SnapTargets(_snap_targets(design, boxes, carried))
            sites = tuple((site.id, boxes[site.id]) for site in reversed(design.sites))
            known = self._contexts[selection] = _DragContext(design, selection, chosen, frame, standing, sites)
        return known

    def _new_site(self, design: Design, around: _DragContext, pointer: Pointer) -> str | None:
        """Return the site that the dragged elements would move to, or None if it is the grabbed element's own site.

        Outside the sites this is the nearest one, as for placement; otherwise the element's own site would grow over
        the others. A selection that spans both sites and is moved slightly stays in both.
        """
        elements = [design.find(element_id) for element_id in around.chosen]
        if not all(isinstance(element, allowed_connections.SiteMember) for element in elements):
            return None
        if not design.floating_ids.isdisjoint(around.chosen):
            return None
        x, y = round(pointer.at.x), round(pointer.at.y)
        site = next((site_id for site_id, box in around.sites if box.holds(x, y)), None)
        if site is None and not any(isinstance(element, Witness | Mediator | ExternalBox) for element in elements):
            fit = [
                candidate
                for candidate in around.sites
                if allowed_connections.placement_refusal(design, Node, candidate[0]) is None
            ]
            site = min(fit, key=lambda candidate: candidate[1].gap(x, y), default=(None,))[0]
        home = getattr(design.find(self._element or ""), "site", None)
        return site if site != home else None

    def _is_on_node(self, pointer: Pointer) -> bool:
        return isinstance(self._find(self._host.element_at(pointer.at)), Node | VirtualMachine)

    def _preview_vm_drag(self, pointer: Pointer) -> None:
        """Preview the VMs on the target node, or attached to the pointer if there is no target."""
        drag, pressed = self._drag(pointer), self._pressed
        self._preview(drag)
        if drag is not None or pressed is None:
            self._host.adorn(carried=None)
        else:
            self._host.adorn(carried=Point(pointer.at.x - pressed.at.x, pointer.at.y - pressed.at.y))

    def _vm_drag(self, design: Design, pointer: Pointer) -> _Drag | None:
        vms = tuple(
            element_id for element_id in self._host.selection if isinstance(design.find(element_id), VirtualMachine)
        )
        boxes = bounds.boxes(design)
        over = [node.id for node in design.nodes if boxes[node.id].holds(round(pointer.at.x), round(pointer.at.y))]
        site = bounds.site_at(design, *_rounded(pointer.at))
        own_sites = {design.node(design.vm(vm_id).node).site for vm_id in vms}
        if not over and site is not None and site.id not in own_sites and design.nodes_in(site.id):
            over = [emptiest_node(design, site.id).id]
        if over and pointer.holds(Qt.KeyboardModifier.ControlModifier):
            return _Drag(CopyElements(design.id, vms, inside=over[-1]), target=over[-1])
        if not over or all(design.vm(vm_id).node == over[-1] for vm_id in vms):
            return None
        return _Drag(MoveVms(design.id, vms, over[-1]), target=over[-1])

    def _resize_drag(self, design: Design, pointer: Pointer) -> _Drag | None:
        if self._corner is None:
            return None
        snap = self._host.snaps and not pointer.holds(Qt.KeyboardModifier.AltModifier)
        return _Drag(resize_command(design, self._corner, *(on_grid(v) if snap else round(v) for v in pointer.at)))

    def _bend_drag(self, pointer: Pointer) -> _Drag | None:
        snaps = self._host.snaps and not pointer.holds(Qt.KeyboardModifier.AltModifier)
        return None if self._line_bend is None else _Drag(self._line_bend.command(pointer.at, snaps=snaps))

    def _preview(self, drag: _Drag | None) -> None:
        refusal: Message | None = None
        if drag is None:
            self._host.preview(None)
            self._host.adorn(guides=(), target=None)
        else:
            refusal = self._host.preview(drag.command)
            self._host.adorn(guides=drag.guides, target=drag.target, is_target_allowed=refusal is None)
        self._host.show_hint(refusal)

    def _end_preview(self) -> None:
        self._host.preview(None)
        self._host.adorn(guides=(), target=None, is_target_allowed=True, carried=None)
        self._host.show_hint(None)


def _leaves_sites(around: _DragContext, at: Point, offset: tuple[int, int]) -> bool:
    """Return whether only boxes are dragged, each from a site, to a point outside all sites.

    A frame may go with them. It is held by its edge, so its middle counts instead of the pointer.
    """
    housed = {box.id for box in around.design.boxes if box.site}
    cards = set(around.chosen) - around.design.floating_ids
    if not cards or not cards <= housed:
        return False
    if len(cards) < len(around.chosen):
        block = around.frame.moved(*offset)
        at = Point(block.x + block.width / 2, block.y + block.height / 2)
    return not any(site.holds(*_rounded(at)) for _, site in around.sites)


def _snap_targets(design: Design, boxes: dict[str, bounds.Box], carried: set[str]) -> list[bounds.Box]:
    """Return the snap targets: every box except the dragged ones and their sites."""
    homes = {getattr(design.by_id[element_id], "site", None) for element_id in carried if element_id in design.by_id}
    elsewhere = {key for key in design.floating_ids if design.view_of(key) is not View.OVERVIEW}
    skipped = carried | homes | elsewhere
    return [box for key, box in boxes.items() if key not in skipped]


def _rounded(point: Point) -> tuple[int, int]:
    return round(point.x), round(point.y)
