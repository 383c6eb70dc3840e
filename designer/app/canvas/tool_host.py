"""The design canvas's ``ToolHost``: answers the tools' queries, and previews and commits their commands."""

from typing import Any

from PySide6.QtCore import QElapsedTimer, QObject, Signal

from designer.analysis.finding import Finding
from designer.app.canvas.canvas_overlays import CanvasOverlays
from designer.app.canvas.canvas_view import CanvasView
from designer.app.canvas.drawn_variant import DrawnVariant
from designer.app.canvas.inline_editing import InlineEditing
from designer.app.canvas.insertion import insertion_at_nearest_site
from designer.app.canvas.navigator import Navigator
from designer.app.canvas.placer import Placeable, Placer, PlannedEntry, all_placeables, with_wording
from designer.app.canvas.tools.host import Creating
from designer.app.canvas.vm_count import VmCount
from designer.app.commands.actions import ActionSet
from designer.app.document.document_controller import DocumentController
from designer.app.services.context import AppContext
from designer.base.errors import DesignerError
from designer.base.lazy import cached_property
from designer.base.texts import Message, msg
from designer.drawing.clicked_part import ClickedPart, loose_item_at, part_at
from designer.drawing.graphics.geometry import Point, Rect
from designer.drawing.graphics.scene import Scene
from designer.drawing.views.forms import FormChange
from designer.editing.layout import bounds
from designer.editing.support.new_elements import ElementKind
from designer.editing.undo.command import Command
from designer.editing.undo.undo_selection import main_elements
from designer.model.design import Design
from designer.model.surroundings import FOLLOWS_POLICY, ExternalBox
from designer.model.view import View

_NUDGE_MERGE_MS = 1000
"""Nudges that follow each other within this time are merged into one undo step."""


class CanvasToolHost(QObject):
    """Implements :class:`~designer.app.canvas.tools.host.ToolHost`, which documents the members."""

    insert_offered = Signal(object, object)
    link_started = Signal(str, object)
    equipment_placed = Signal(object, object)
    """A switch or the backup is to be added: the palette entry, and its command."""
    properties_asked = Signal()
    part_opened = Signal(object, bool)
    badge_opened = Signal()
    """A badge was clicked, which has selected its element."""
    previewing_changed = Signal()
    tool_finished = Signal()

    def __init__(  # noqa: PLR0913 - the parts of the canvas that tools work with
        self,
        view: CanvasView,
        controller: DocumentController,
        context: AppContext,
        *,
        actions: ActionSet,
        drawn: DrawnVariant,
        navigator: Navigator,
        overlays: CanvasOverlays,
        editor: InlineEditing,
    ) -> None:
        super().__init__(view)
        self._view = view
        self._controller = controller
        self._context = context
        self._actions = actions
        self._drawn = drawn
        self._navigator = navigator
        self._overlays = overlays
        self._editor = editor
        self._last_nudge = QElapsedTimer()
        self.placer = Placer(all_placeables(context.presets))
        self.is_previewing = False

    @cached_property
    def vm_count(self) -> VmCount:
        return VmCount(self._view, self._controller, self._context)

    # Queries

    @property
    def design(self) -> Design | None:
        return self._controller.design

    @property
    def picture(self) -> Scene:
        return self._view.canvas.value

    @property
    def shown_view(self) -> View:
        return self._drawn.shown_view

    @property
    def to_stored(self) -> FormChange:
        return self._drawn.form.reversed()

    def placing_command(self, design: Design, placeable: Placeable, at: Point, *, settles: bool = False) -> Creating:
        if placeable.is_annotation and not self._drawn.is_overview:
            x, y = self.to_stored.point(at)
            return placeable.command_in_view(design, self.shown_view, round(x), round(y))
        if not self._drawn.is_overview:
            return insertion_at_nearest_site(design, placeable, self.picture, at)
        return placeable.command(design, round(at.x), round(at.y), settles=settles)

    @property
    def selection(self) -> tuple[str, ...]:
        return self._controller.selection

    @property
    def snaps(self) -> bool:
        return self._context.preferences.snap

    @property
    def handled(self) -> str | None:
        return self._overlays.adornments.handles_of

    @property
    def uses_auto_placement(self) -> bool:
        return self._navigator.pointer_position() is None

    def pointer_place(self) -> Point:
        return self._navigator.insertion_point()

    def band_touches(self, *, is_leftward: bool) -> bool:
        return self._context.preferences.band.touches(is_leftward=is_leftward)

    def elements_in(self, band: Rect, *, touched: bool) -> tuple[str, ...]:
        return self._view.canvas.elements_in(band, touched=touched)

    def element_at(self, point: Point) -> str | None:
        return self._view.canvas.element_at(point)

    def part_at(self, point: Point) -> ClickedPart | None:
        loose = None if self._drawn.is_overview else loose_item_at(self.picture, point)
        picked = self._view.canvas.pickable_at(point)
        is_annotation = picked is not None and self._drawn.is_movable(picked.element_id)
        item = picked if is_annotation else loose or picked
        return None if item is None or self.design is None else part_at(self.design, item, point, self._context.text)

    def selected_findings(self) -> tuple[Finding, ...]:
        """Return the findings in the badges of the selected elements, gravest first."""
        keys = {item.key for element_id in self.selection for item in self.picture.items_of(element_id)}
        return self._drawn.badged_findings(keys)

    # Editing

    def select(self, element_ids: tuple[str, ...]) -> None:
        self._controller.select(element_ids)

    def preview(self, command: Command | None) -> Message | None:
        refusal = self._drawn.preview(None if command is None else with_wording(command, self._context.wording))
        is_previewing = command is not None and refusal is None
        if is_previewing is not self.is_previewing:
            self.is_previewing = is_previewing
            self.previewing_changed.emit()
        return refusal

    def commit(self, command: Command, *, makes: str | None = None) -> bool:
        """Run the command as a separate undo step, and select the element that it ``makes``."""
        self._controller.break_merging()
        done = self._controller.run(command, makes=makes)
        self._controller.break_merging()
        self._last_nudge.invalidate()
        return done

    def nudge(self, command: Command) -> bool:
        if not self._last_nudge.isValid() or self._last_nudge.elapsed() > _NUDGE_MERGE_MS:
            self._controller.break_merging()
        self._last_nudge.start()
        was_visible = self._navigator.is_selection_visible()
        done = self._controller.run(command)
        if was_visible and not self._navigator.is_selection_visible():
            self.reveal(self.selection)
        return done

    def commit_new(self, command: Creating) -> bool:
        command = with_wording(command, self._context.wording)
        try:
            new_id = command.new_id(self._controller.project)
        except DesignerError:
            return self._controller.run(command)  # reports the refusal
        done = self.commit(command, makes=new_id)
        if done:
            self._navigator.reveal_if_hidden((new_id,))
        return done

    def commit_copies(self, command: Command) -> bool:
        before = self.design
        if not self.commit(with_wording(command, self._context.wording)):
            return False
        after = self.design
        assert before is not None
        assert after is not None
        copies = main_elements(after, (element_id for element_id in after.by_id if element_id not in before.by_id))
        self._controller.select(copies)
        self._navigator.reveal_if_hidden(tuple(key for key in copies if bounds.has_place(after.by_id[key])))
        return True

    def commit_placed(self, placeable: Placeable, command: Creating, *, asks: bool) -> bool:
        if isinstance(placeable.kind, PlannedEntry):
            self.equipment_placed.emit(placeable, command)
            return True
        if asks and placeable.id == "vm":
            return self._commit_vms(command)
        if not self.commit_new(command):
            return False
        if placeable.kind in {ElementKind.NOTE, ElementKind.BOX} and self.selection:
            self.rename(self.selection[0])
        return True

    def _commit_vms(self, command: Creating) -> bool:
        before, command = self._controller.project, with_wording(command, self._context.wording)
        if not self.commit_new(command) or self.design is None:
            return False
        node_id = self.design.vm(command.new_id(before)).node
        card = self.picture.symbol_of(node_id)
        corner = self._view.middle() if card is None else Point(card.bounds.x, card.bounds.bottom)
        self.vm_count.ask(before, command, self._view.mapFromScene(*corner))
        return True

    def start_link(self, name: str, at: Point) -> None:
        self.link_started.emit(name, at)

    def rename(self, element_id: str, *, typed: str = "") -> None:
        """Edit the name or note text inline. If the canvas cannot, Enter and F2 lead to the inspector."""
        element = None if self.design is None else self.design.find(element_id)
        if isinstance(element, ExternalBox) and element.is_repository:
            self.show_hint(FOLLOWS_POLICY, beside=element_id)
            return
        if self._editor.begin(element_id, typed=typed):
            return
        if typed:
            self.show_hint(msg("A SAN link cannot be renamed; it is named after its endpoints."), beside=element_id)
        else:
            self.show_properties()

    # Feedback and requests to the window

    def adorn(self, **changes: Any) -> None:  # noqa: ANN401 - fields of Adornments
        self._overlays.adorn(**changes)

    def show_hint(self, message: Message | None, *, beside: str | None = None) -> None:
        self._overlays.show_hint(message, beside=beside)

    def reveal(self, element_ids: tuple[str, ...]) -> None:
        self._navigator.reveal(element_ids)

    def offer_insert(self, at: Point, connected_to: str | None = None) -> None:
        self.insert_offered.emit(at, connected_to)

    def show_properties(self) -> None:
        self.properties_asked.emit()

    def open_part(self, part: ClickedPart, *, edits: bool) -> None:
        if part.badge:
            self.badge_opened.emit()
        else:
            self.part_opened.emit(part, edits)

    def trigger_key(self, keys: str) -> bool:
        return self._actions.trigger_canvas_key(keys)

    def finish_tool(self) -> None:
        self.tool_finished.emit()
