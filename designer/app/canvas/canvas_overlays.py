"""Owns what is shown over the diagram: adornments, hint bubble, tooltip, align bar and view switch."""

from collections.abc import Iterator
from copy import replace
from typing import Any

from PySide6.QtCore import QObject, QPoint, QRect, Qt, QTimer, Signal
from PySide6.QtGui import QCursor
from PySide6.QtWidgets import QApplication, QPushButton

from designer.app.canvas.canvas_view import CanvasView
from designer.app.canvas.drawn_variant import DrawnVariant
from designer.app.canvas.overlays.adornments import Adornments
from designer.app.canvas.overlays.align_bar import AlignBar
from designer.app.canvas.overlays.bubble import Bubble, Tip
from designer.app.canvas.view_switch import ViewSwitch
from designer.app.canvas.zoom_buttons import ZoomButtons
from designer.app.commands.actions import ActionSet
from designer.app.document.document_controller import DocumentController
from designer.app.formatting.descriptions import tip_of
from designer.app.services.context import AppContext
from designer.base.texts import Message
from designer.drawing.diagram.arbiter_box import is_boxed
from designer.drawing.graphics.geometry import Point
from designer.drawing.graphics.scene import SceneItem
from designer.editing.layout import bounds
from designer.model.note import Note
from designer.model.site import Site
from designer.planning.auto_layout import SITE_HEAD

_FLASH_MS = 900


class CanvasOverlays(QObject):
    """Keeps the overlays in step with the selection, the scene, the pointer and the active tool."""

    hint_changed = Signal(str)
    """The text of the hint bubble; empty when it is hidden."""

    def __init__(
        self,
        view: CanvasView,
        controller: DocumentController,
        context: AppContext,
        *,
        drawn: DrawnVariant,
        actions: ActionSet,
    ) -> None:
        super().__init__(view)
        self._view = view
        self._controller = controller
        self._context = context
        self._drawn = drawn
        self._tool_name = "select"
        self.adornments = Adornments()
        self.align_bar = AlignBar(context, actions, view)
        self.view_switch = ViewSwitch(context, actions, view)
        self.zoom_buttons = ZoomButtons(actions, view)
        controls = self.view_switch, self.zoom_buttons, self.align_bar
        self.bubble = Bubble(view.viewport(), controls)
        self.instruction = Bubble(view.viewport(), controls)
        """Says what the active tool waits for."""
        self.tip = Tip(view.viewport(), controls)
        self._flash_timer = QTimer(self, singleShot=True, interval=_FLASH_MS)
        self._flash_timer.timeout.connect(self.end_flash)
        drawn.composed.connect(self._follow_scene)
        controller.selection_changed.connect(self.show_selection)
        view.resized.connect(self.align_bar.reposition)
        view.tip_asked.connect(self._show_tip)
        view.tip_ended.connect(self.tip.hide)
        view.pointer_moved.connect(self._follow_pointer)

    # Adornments

    def adorn(self, **changes: Any) -> None:  # noqa: ANN401 - fields of Adornments, checked by replace
        """Update fields of the adornments."""
        self.adornments = replace(self.adornments, **changes)
        self._view.set_adornments(self.adornments)

    def reset_for_tool(self, name: str) -> None:
        """Clear whatever the previous tool was showing."""
        self._tool_name = name
        self.adorn(handles_of=None, target=None, wire=None, band=None, guides=(), focused=None, refused=frozenset())
        self.show_hint(None)
        self.instruction.hide()
        self._update_align_bar()

    def show_selection(self, selection: tuple[str, ...]) -> None:
        """Outline and raise the selected elements; a single site, box, note or link also gets its handles."""
        is_movable = all(map(self._drawn.is_movable, selection))
        design = self._controller.design if is_movable else None
        resizable = link = None
        if design is not None and len(selection) == 1 and (item := self._symbol_of(selection[0])) is not None:
            if item.is_line:
                link = selection[0]
            elif bounds.is_sizable(design.by_id[selection[0]]) and not is_boxed(design, selection[0]):
                resizable = selection[0]
        self.show_hint(None)
        self.adorn(selected=selection, corner_of=resizable, ends_of=link, bends=self._drawn.bends(selection))
        self._view.canvas.raise_elements(selection)
        self._update_align_bar()

    def flash(self, element_ids: tuple[str, ...]) -> None:
        """Highlight the elements briefly."""
        self.adorn(flashed=element_ids)
        self._flash_timer.start()

    def end_flash(self) -> None:
        """Remove the highlight of :meth:`flash`."""
        self.adorn(flashed=())

    def _follow_scene(self) -> None:
        locked, bends = self._drawn.locked, self._drawn.bends(self._controller.selection)
        if (locked, bends) != (self.adornments.locked, self.adornments.bends):
            self.adorn(locked=locked, bends=bends)

    # Hints and tooltips

    def show_hint(self, message: Message | None, *, beside: str | None = None) -> None:
        """Show a hint at the pointer or below an element; None hides it."""
        if message is None:
            self.bubble.hide()
            self.hint_changed.emit("")
            return
        self.tip.hide()
        corner = self._view.viewport().mapFromGlobal(QCursor.pos()) + QPoint(16, 20)
        anchor = None if beside is None else self._symbol_of(beside)
        if anchor is not None:
            box = anchor.outline.bounds()
            corner = self._view.mapFromScene(box.x, box.bottom) + QPoint(0, 10)
        text = self._context.text(message)
        self.bubble.set_text(text, corner)
        self.hint_changed.emit(text)

    def show_instruction(self, message: Message) -> None:
        """Show the text at the top of the canvas until the tool changes."""
        self.instruction.set_text(self._context.text(message), QPoint(self.view_switch.geometry().right() + 16, 0))

    def _show_tip(self, position: QPoint, at: Point) -> None:
        item = self._view.canvas.item_at(at)
        is_busy = self.bubble.isVisible() or QApplication.mouseButtons() is not Qt.MouseButton.NoButton
        text = "" if item is None or is_busy or self._tool_name == "place" else self._tip_text(item)
        if text:
            self.tip.show_hint(text, self._view.viewport().mapFromGlobal(position))
        else:
            self.tip.hide()

    def _tip_text(self, item: SceneItem) -> str:
        """Describe the element; for a badge, a note or the "more VMs" chip, give the text that did not fit."""
        design = self._controller.design
        element = None if design is None else design.find(item.element_id)
        has_own_hint = isinstance(element, Note) or item.key.startswith("badge:") or item.key.endswith(":more")
        if design is None or element is None or has_own_hint:
            return self._context.text(item.hint or "")
        return tip_of(self._context, design, element, self._controller.judgement)

    def _follow_pointer(self, at: Point | None) -> None:
        self.tip.follow(None if at is None else self._view.mapFromScene(*at))

    # Align bar

    def reposition_align_bar(self) -> None:
        """Move a visible align bar off the symbols, after the view has scrolled."""
        if self.align_bar.isVisible():
            self.align_bar.avoid_overlap(self._obstacles())

    def _update_align_bar(self) -> None:
        design, selection = self._controller.design, self._controller.selection
        placed = 0 if design is None else sum(bounds.has_place(design.by_id[element_id]) for element_id in selection)
        is_wanted = placed >= 2 and self._tool_name == "select" and self._drawn.is_overview
        if is_wanted and not self.align_bar.isVisible():
            self.align_bar.avoid_overlap(self._obstacles())
        self.align_bar.setVisible(is_wanted)

    def _obstacles(self) -> Iterator[QRect]:
        """Yield the viewport rectangles of the other controls, the outlines, the cards and the site headers."""
        design = self._controller.design
        if design is None:
            return
        yield self.zoom_buttons.geometry().translated(-self._view.viewport().pos())
        yield self.view_switch.geometry().translated(-self._view.viewport().pos())
        for outline in self._view.viewport().findChildren(QPushButton):
            if outline.isVisible():
                yield outline.geometry()
        for element_id in bounds.places(design):
            if (item := self._symbol_of(element_id)) is not None:
                box = item.outline.bounds()
                bottom = box.y + SITE_HEAD if isinstance(design.by_id[element_id], Site) else box.bottom
                yield QRect(self._view.mapFromScene(box.x, box.y), self._view.mapFromScene(box.right, bottom))

    def _symbol_of(self, element_id: str) -> SceneItem | None:
        return self._view.canvas.value.symbol_of(element_id)
