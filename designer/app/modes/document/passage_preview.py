"""The preview in which the architect picks a passage to reword or hide. Its marks are painted over the pages.

An edit can move a passage to another page, so the scroll position alone would not keep the architect's place. Before a
new PDF replaces the old one, the preview notes some *anchors*: passages, and how far below the top of the view each is.
It then scrolls so that the first anchor that is still printed is where it was.
"""

from collections.abc import Callable, Sequence
from functools import partial

from msgspec import Struct
from PySide6.QtCore import QEvent, QPointF, QRectF, Qt, Signal
from PySide6.QtGui import QKeyEvent, QMouseEvent, QPainter, QPaintEvent
from PySide6.QtWidgets import QWidget

from designer.app.modes.document import passage_marks
from designer.app.modes.document.page_preview import GAP, Bookmark, PagePreview
from designer.app.modes.document.passage_map import PassageMap
from designer.app.services.announcements import announce
from designer.app.services.context import AppContext
from designer.base.texts import Message, msg, sentences
from designer.report.typesetting.regions import PassageRegion
from designer.report.wording.notices import quoted
from designer.report.wording.states import PassageState

_BESIDE_TEXT, _ABOVE_TEXT, _BELOW_TEXT = 6.0, 1.0, 2.5
"""The points between a passage and its outline."""
_ROOM_AROUND_REVEALED = 2 * GAP


class _Anchor(Struct, frozen=True):
    """The region number ``part`` of a passage, whose top is ``y`` pixels below that of the view."""

    name: str
    part: int
    y: float


class PassagePreview(PagePreview):
    passage_chosen = Signal(str)
    """The user has selected this passage; the name is empty after Esc."""
    edit_asked = Signal(str)
    hide_asked = Signal(str)

    def __init__(self, context: AppContext, parent: QWidget | None = None) -> None:
        super().__init__(context, parent)
        self._map = PassageMap()
        self._selected: str | None = None
        self._pointer: QPointF | None = None
        self._anchors: list[_Anchor] = []
        self._was_selected_printed = True
        self.viewport().setMouseTracking(True)
        self._describe()

    @property
    def selected(self) -> str | None:
        return self._selected

    def show_document(self, data: bytes) -> tuple[Bookmark, ...]:
        """Follow this with :meth:`show_passages`, which finds the place again."""
        self._anchors = self._present_anchors()
        self._was_selected_printed = bool(self._map.regions_of(self._selected))
        self._map = PassageMap()
        return super().show_document(data)

    def show_passages(self, regions: Sequence[PassageRegion], passages: Sequence[PassageState]) -> None:
        """Mark the passages of the PDF that was just shown."""
        self._map = PassageMap(regions, passages)
        self._return_to_anchor()
        if not self._was_selected_printed and self._map.regions_of(self._selected):
            self._reveal(self._selected)
        self._describe()
        self.viewport().update()

    def forget(self) -> None:
        self._map = PassageMap()
        self.select_passage(None, reveal=False)
        super().forget()

    def select_passage(self, name: str | None, *, reveal: bool) -> None:
        """Select a passage without a signal. With ``reveal``, scroll to it, or to its neighbour if it is hidden."""
        self._selected = name or None
        if name and reveal:
            is_printed = bool(self._map.regions_of(name))
            self._reveal(name if is_printed else self._map.neighbour(name, is_next=False))
        self._describe()
        self.viewport().update()

    def boxes_of(self, name: str) -> list[QRectF]:
        """Return the outlines of a passage in the viewport's coordinates, also those that are out of sight."""
        return [self._box(region) for region in self._map.regions_of(name)]

    # Events

    def paintEvent(self, event: QPaintEvent) -> None:
        super().paintEvent(event)
        pointed = self._pointed_region()
        with QPainter(self.viewport()) as painter:
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            for region in self._regions_in_view():
                name, box = region.name, self._box(region)
                if self._map.is_to_check(name):
                    passage_marks.paint_to_check(painter, box)
                if self._map.is_own(name):
                    passage_marks.paint_own_bar(painter, box)
                if name == self._selected:
                    passage_marks.paint_selected(painter, box, is_to_check=self._map.is_to_check(name))
                elif pointed is not None and name == pointed.name:
                    passage_marks.paint_pointed(painter, box)
            if pointed is not None and pointed.name != self._selected:
                passage_marks.paint_hint(painter, self._box(pointed), self._context.text(msg("Click to edit")))

    def viewportEvent(self, event: QEvent) -> bool:
        if event.type() is QEvent.Type.Leave:
            self._point_at(None)
        return super().viewportEvent(event)

    def mouseMoveEvent(self, event: QMouseEvent) -> None:
        self._point_at(event.position())

    def mousePressEvent(self, event: QMouseEvent) -> None:
        event.accept()  # the release follows only then

    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        self._point_at(event.position())
        region = self._pointed_region()
        if region is None or event.button() is not Qt.MouseButton.LeftButton:
            return
        self.select_passage(region.name, reveal=False)
        self.passage_chosen.emit(region.name)
        self.edit_asked.emit(region.name)

    def event(self, event: QEvent) -> bool:
        """Keep F2 and Delete from reaching the window's shortcuts, which act on the design."""
        if event.type() is QEvent.Type.ShortcutOverride and isinstance(event, QKeyEvent) and self._action_of(event):
            event.accept()
            return True
        return super().event(event)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        action = self._action_of(event)
        if action is None:
            super().keyPressEvent(event)
        else:
            action()

    # The keyboard

    def _action_of(self, event: QKeyEvent) -> Callable[[], None] | None:
        key = event.key()
        modifiers = event.modifiers() & ~Qt.KeyboardModifier.KeypadModifier
        if modifiers == Qt.KeyboardModifier.ControlModifier and key in {Qt.Key.Key_Down, Qt.Key.Key_Up}:
            return partial(self._step, is_next=key == Qt.Key.Key_Down)
        if modifiers or self._selected is None:
            return None
        if key in {Qt.Key.Key_Return, Qt.Key.Key_Enter, Qt.Key.Key_F2}:
            return partial(self.edit_asked.emit, self._selected)
        if key == Qt.Key.Key_Delete:
            return partial(self.hide_asked.emit, self._selected)
        return partial(self._choose, None) if key == Qt.Key.Key_Escape else None

    def _step(self, *, is_next: bool) -> None:
        """Go on from the selected passage. If there is none, or the user has scrolled away, begin in the view."""
        selected = self._selected
        is_in_view = any(region.name == selected for region in self._regions_in_view())
        is_hidden = selected is not None and not self._map.regions_of(selected)
        name = self._map.neighbour(selected, is_next=is_next) if selected and (is_in_view or is_hidden) else None
        if name is None and not is_in_view:
            name = self._first_from_view(is_next=is_next)
        if name is not None:
            self._choose(name)

    def _first_from_view(self, *, is_next: bool) -> str | None:
        """Return the first passage below the top of the view, or the last above its bottom."""
        if is_next:
            regions = (region for region in self._map.regions if self._box(region).bottom() > 0)
        else:
            bottom = self.viewport().height()
            regions = (region for region in reversed(self._map.regions) if self._box(region).top() < bottom)
        return next((region.name for region in regions), None)

    def _choose(self, name: str | None) -> None:
        self.select_passage(name, reveal=True)
        announce(self, self.accessibleDescription())
        self.passage_chosen.emit(name or "")

    def _describe(self) -> None:
        self.setAccessibleDescription(self._context.text(_description(self._map, self._selected)))

    # Places

    def _box(self, region: PassageRegion) -> QRectF:
        box = region.rectangle
        on_page = QRectF(box.x, box.y, box.width, box.height)
        return self.in_view(region.page, on_page.adjusted(-_BESIDE_TEXT, -_ABOVE_TEXT, _BESIDE_TEXT, _BELOW_TEXT))

    def _regions_in_view(self) -> list[PassageRegion]:
        view = QRectF(self.viewport().rect())
        on_pages = (region for page in self.visible_pages() for region in self._map.on_page(page))
        return [region for region in on_pages if self._box(region).intersects(view)]

    def _pointed_region(self) -> PassageRegion | None:
        pointer = self._pointer
        if pointer is None:
            return None
        return next((region for region in self._regions_in_view() if self._box(region).contains(pointer)), None)

    def _point_at(self, position: QPointF | None) -> None:
        before = self._pointed_region()
        self._pointer = position
        region = self._pointed_region()
        self.viewport().setCursor(Qt.CursorShape.PointingHandCursor if region else Qt.CursorShape.ArrowCursor)
        if region != before:
            self.viewport().update()

    def _reveal(self, name: str | None) -> None:
        """Scroll as little as shows the passage's first region, or the top of one that is taller than the view."""
        for region in self._map.regions_of(name)[:1]:
            box = self._box(region)
            below_view = max(0.0, box.bottom() + _ROOM_AROUND_REVEALED - self.viewport().height())
            self._scroll_by(min(below_view, box.top() - _ROOM_AROUND_REVEALED))

    def _scroll_by(self, pixels: float) -> None:
        self.verticalScrollBar().setValue(self.verticalScrollBar().value() + round(pixels))

    def _present_anchors(self) -> list[_Anchor]:
        """Return the best first: the selected passage, then the others in view."""
        in_view = self._regions_in_view()
        if not in_view:
            above = [region for region in self._map.regions if self._box(region).bottom() <= 0]
            return [self._anchor(region) for region in above[-1:]]
        selected = [region for region in in_view if region.name == self._selected]
        anchors = [self._anchor(region) for region in (*selected, *in_view)]
        # A long table may fill the view and then be hidden. What follows it takes its place.
        if following := self._map.neighbour(in_view[-1].name, is_next=True):
            anchors.append(_Anchor(following, 0, _ROOM_AROUND_REVEALED))
        return anchors

    def _anchor(self, region: PassageRegion) -> _Anchor:
        return _Anchor(region.name, self._map.regions_of(region.name).index(region), self._box(region).top())

    def _return_to_anchor(self) -> None:
        anchors, self._anchors = self._anchors, []
        for anchor in anchors:
            regions = self._map.regions_of(anchor.name)
            if anchor.part < len(regions):
                self._scroll_by(self._box(regions[anchor.part]).top() - anchor.y)
                return


def _description(passages: PassageMap, name: str | None) -> Message:
    """Tell a screen reader what is selected."""
    if name is None:
        return msg("Ctrl+Down and Ctrl+Up select a passage. Enter edits it, and Delete hides it.")
    state = passages.state(name)
    if state is None:
        return msg("Selected: your text in this chapter.")
    text = quoted(state.printed_own or state.passage.generated)
    return sentences(
        msg("Selected: “{text}”.", text=text) if text else msg("Selected: a table."),
        msg("It is hidden.") if state.is_hidden else None,
        msg("It is your own wording.") if passages.is_own(name) else None,
        msg("It is to check.") if state.is_to_check else None,
    )
