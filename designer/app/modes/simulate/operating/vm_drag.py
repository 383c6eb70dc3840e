"""Dragging a VM onto a node, in any frame of a film."""

from collections.abc import Callable

from msgspec import Struct
from PySide6.QtCore import QEvent, QObject, QPoint, Qt, QTimer, Signal
from PySide6.QtGui import QKeyEvent, QMouseEvent
from PySide6.QtWidgets import QApplication

from designer.app.canvas.canvas_view import CanvasView
from designer.app.canvas.overlays.adornments import Adornments
from designer.app.canvas.overlays.bubble import Bubble
from designer.app.modes.simulate.operating.choices import StateChoices
from designer.app.modes.simulate.operating.pointing import node_at, vms_to_drag
from designer.app.services.announcements import announce
from designer.app.services.context import AppContext
from designer.base.texts import Message, msg
from designer.drawing.graphics.ink import Role
from designer.model.scenario import Action

_GHOST_OFFSET, _REASON_OFFSET = QPoint(6, -26), QPoint(12, 20)
_REASON_MS = 6000


class _Carried(Struct, frozen=True):
    """What is being dragged: one VM, or several of which the user will choose one.

    ``moves`` has the first VM's move to each other node. ``refusals`` has the reason for each node that refuses all of
    the VMs. ``adornments_before`` are the canvas's marks to restore after the drag.
    """

    vm_ids: tuple[str, ...]
    moves: dict[str, Action]
    refusals: dict[str, Message]
    adornments_before: Adornments


class VmDrag(QObject):
    """Lets the user drag a VM onto a node, by filtering the canvas's events.

    A drag that starts elsewhere still pans.
    """

    begun = Signal()
    dropped = Signal(Action)
    dropped_several = Signal(object, str, QPoint)
    """The ids of the VMs of which one is to move, the id of the node, and the pointer's place on the screen."""

    # A class default: a canvas that is being destroyed still sends events after Python has cleared this instance.
    _carried: _Carried | None = None

    def __init__(self, context: AppContext, canvas: CanvasView, choices_now: Callable[[], StateChoices | None]) -> None:
        super().__init__(canvas)
        self._context, self._canvas, self._choices_now = context, canvas, choices_now
        self._pressed: tuple[tuple[str, ...], QPoint] | None = None
        self.ghost, self.reason = Bubble(canvas, name="ghost"), Bubble(canvas)
        self.ghost.setStyleSheet(
            f"background: #{context.ink[Role.PRIMARY]}; color: #{context.ink[Role.ON_SOLID]};"
            "border-radius: 5px; padding: 4px 9px;"
        )
        self.ghost.setWordWrap(False)
        self._reason_timer = QTimer(self, singleShot=True, interval=_REASON_MS)
        self._reason_timer.timeout.connect(self.reason.hide)
        canvas.installEventFilter(self)
        canvas.viewport().installEventFilter(self)

    def cancel(self) -> None:
        carried, self._carried, self._pressed = self._carried, None, None
        self.ghost.hide()
        self.reason.hide()
        self._reason_timer.stop()
        if carried is not None:
            self._canvas.set_adornments(carried.adornments_before)
            self._canvas.viewport().setCursor(Qt.CursorShape.ArrowCursor)

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        if isinstance(event, QMouseEvent):
            return watched is self._canvas.viewport() and self._handle_mouse(event)
        if self._carried is None:
            return False
        if isinstance(event, QKeyEvent):
            event.accept()  # no shortcut may change the run under the VM
            if event.type() is QEvent.Type.KeyPress and event.key() == Qt.Key.Key_Escape:
                self.cancel()
            return True
        if event.type() in {QEvent.Type.Hide, QEvent.Type.FocusOut}:
            self.cancel()
        return False

    def _handle_mouse(self, event: QMouseEvent) -> bool:
        position, is_left = event.position().toPoint(), event.button() is Qt.MouseButton.LeftButton
        was_carrying = self._carried is not None
        if event.type() is QEvent.Type.MouseMove:
            self._move(position, event.buttons())
        elif event.type() is QEvent.Type.MouseButtonRelease:
            if is_left:
                self._release(position)
        else:
            self.cancel()
            vm_ids = self._vms_at(position) if is_left else ()
            self._pressed = (vm_ids, position) if vm_ids else None
        return was_carrying

    def _vms_at(self, position: QPoint) -> tuple[str, ...]:
        choices = self._choices_now()
        return () if choices is None else vms_to_drag(self._canvas.canvas, choices, self._canvas.point_at(position))

    def _move(self, position: QPoint, buttons: Qt.MouseButton) -> None:
        if buttons == Qt.MouseButton.NoButton:
            self._hover(position)
        elif self._pressed is not None:
            vm_ids, start = self._pressed
            if (position - start).manhattanLength() >= QApplication.startDragDistance():
                self._pick_up(vm_ids)
        if self._carried is not None:
            self._carry(self._carried, position)

    def _hover(self, position: QPoint) -> None:
        if self._carried is not None:  # the release went elsewhere
            self.cancel()
        is_over_vm = bool(self._vms_at(position))
        self._canvas.viewport().setCursor(Qt.CursorShape.OpenHandCursor if is_over_vm else Qt.CursorShape.ArrowCursor)

    def _pick_up(self, vm_ids: tuple[str, ...]) -> None:
        self._pressed = None
        self.begun.emit()
        choices = self._choices_now()
        if choices is None:
            return
        vm_id = vm_ids[0]
        others = (node.id for node in choices.design.nodes if node.id != choices.state.vm(vm_id).node)
        moves = {node_id: choices.move(vm_id, node_id) for node_id in others}
        refusals = {}
        for node_id, move in moves.items():
            reason = choices.refusal(move)
            if reason is not None and all(choices.refusal(choices.move(other, node_id)) for other in vm_ids[1:]):
                vm, node = choices.design.name_of(vm_id), choices.design.name_of(node_id)
                refusals[node_id] = msg("{vm} cannot move to {node}: {reason}.", vm=vm, node=node, reason=reason)
        self._carried = _Carried(vm_ids, moves, refusals, self._canvas.adornments)
        several = self._context.text(msg("One of {count} VMs", count=len(vm_ids)))
        self.ghost.setText(several if vm_ids[1:] else choices.design.name_of(vm_id))

    def _carry(self, carried: _Carried, position: QPoint) -> None:
        node_id = self._node_at(carried, position)
        refusal = carried.refusals.get(node_id or "")
        allowed_nodes = tuple(node for node in carried.moves if node not in carried.refusals)
        marks = Adornments(
            flashed=allowed_nodes,
            refused=frozenset(carried.refusals),
            target=node_id,
            is_target_allowed=refusal is None,
        )
        self._canvas.set_adornments(marks)
        cursor = Qt.CursorShape.ClosedHandCursor if refusal is None else Qt.CursorShape.ForbiddenCursor
        self._canvas.viewport().setCursor(cursor)
        self.ghost.set_text(self.ghost.text(), position + _GHOST_OFFSET)
        if refusal is None:
            self.reason.hide()
        else:
            self.reason.set_text(self._context.text(refusal), position + _REASON_OFFSET)

    def _release(self, position: QPoint) -> None:
        carried = self._carried
        self.cancel()
        node_id = None if carried is None else self._node_at(carried, position)
        if carried is None or node_id is None:
            return
        if node_id not in carried.refusals:
            if carried.vm_ids[1:]:
                self.dropped_several.emit(carried.vm_ids, node_id, self._canvas.viewport().mapToGlobal(position))
            else:
                self.dropped.emit(carried.moves[node_id])
            return
        text = self._context.text(carried.refusals[node_id])
        self.reason.set_text(text, position + _REASON_OFFSET)
        self._reason_timer.start()
        announce(self._canvas, text)

    def _node_at(self, carried: _Carried, position: QPoint) -> str | None:
        if not self._canvas.viewport().rect().contains(position):
            return None
        return node_at(self._canvas.canvas.value, carried.moves, self._canvas.point_at(position))
