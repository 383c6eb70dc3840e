"""The canvas widget of Design mode: assembles its parts, switches tools and follows the document."""

from PySide6.QtCore import QPoint, Qt, Signal
from PySide6.QtGui import QKeySequence, QShortcut
from PySide6.QtWidgets import QWidget

from designer.app.canvas.canvas_overlays import CanvasOverlays
from designer.app.canvas.canvas_view import CanvasView
from designer.app.canvas.drawn_variant import DrawnVariant
from designer.app.canvas.inline_editing import InlineEditing
from designer.app.canvas.insertion import insertion, joinable
from designer.app.canvas.navigator import Navigator
from designer.app.canvas.placer import LINK_ID, PLACEABLES, Placeable
from designer.app.canvas.tool_host import CanvasToolHost
from designer.app.canvas.tools.cable import CableTool
from designer.app.canvas.tools.connect import ConnectTool
from designer.app.canvas.tools.host import Creating
from designer.app.canvas.tools.join import JoinTool
from designer.app.canvas.tools.pan import PanTool
from designer.app.canvas.tools.pick import PickTool
from designer.app.canvas.tools.place import PlaceTool
from designer.app.canvas.tools.select import SelectTool
from designer.app.canvas.tools.tool import Tool
from designer.app.commands.actions import ActionSet
from designer.app.commands.removal_keys import holds_elements
from designer.app.document.document_controller import DocumentController
from designer.app.layouts import column
from designer.app.services.context import AppContext
from designer.app.services.notices import notice_of
from designer.base.errors import DesignerError
from designer.base.texts import Message, msg
from designer.drawing.graphics.geometry import Point
from designer.drawing.graphics.scene import Scene
from designer.editing.undo.command import Command
from designer.model.design import Design
from designer.model.view import View


class DesignCanvas(QWidget):
    """The canvas as the rest of the window sees it.

    :class:`DrawnVariant` composes the scene, :class:`Navigator` positions the view, :class:`CanvasOverlays` shows
    what lies over the diagram, and the tools edit through :class:`CanvasToolHost`.
    """

    tool_changed = Signal(str)
    """``select``, ``pan``, ``link``, ``join`` or ``place``."""
    insert_offered = Signal(object, object)
    """The insert menu is requested: :class:`Point`, id of the element to connect to or None."""
    properties_asked = Signal()
    part_pointed_at = Signal(object)
    """The ``ClickedPart`` under a right-click, just before its menu is asked for."""
    menu_asked = Signal(object, object)
    """A context menu is requested: global position, :class:`Point` in scene coordinates."""
    hint_shown = Signal(str)
    """The text of the hint bubble; empty when it is hidden."""
    previewing_changed = Signal()
    view_shown = Signal()

    def __init__(
        self, controller: DocumentController, context: AppContext, actions: ActionSet, parent: QWidget | None = None
    ) -> None:
        super().__init__(parent)
        self._controller = controller
        self.view = view = CanvasView(context.ink)
        view.setObjectName("canvas")
        view.setAccessibleName(context.text(msg("Canvas")))
        view.setAcceptDrops(True)
        holds_elements(view)
        self.setLayout(column(view))
        self._drawn = DrawnVariant(view, controller, context)
        self._navigator = Navigator(view, controller, context.settings)
        self._editor = InlineEditing(view, controller, context)
        self.overlays = CanvasOverlays(view, controller, context, drawn=self._drawn, actions=actions)
        self.host = CanvasToolHost(
            view,
            controller,
            context,
            actions=actions,
            drawn=self._drawn,
            navigator=self._navigator,
            overlays=self.overlays,
            editor=self._editor,
        )
        self.placer = self.host.placer
        self.tool_name = "select"
        self._escape = QShortcut(QKeySequence(Qt.Key.Key_Escape), self, self.use_select)
        """Leaves a tool wherever the focus is."""
        self._escape.setEnabled(False)
        self._tool: Tool = SelectTool(self.host)
        view.set_tool(self._tool)
        view.show_grid(shown=context.preferences.grid)
        self._connect()
        self._drawn.compose()
        self.overlays.show_selection(controller.selection)
        view.fit()

    @property
    def design(self) -> Design | None:
        """The current variant, without any preview."""
        return self._controller.design

    @property
    def picture(self) -> Scene:
        """The scene on display, including any preview."""
        return self.view.canvas.value

    @property
    def is_previewing(self) -> bool:
        """Whether the scene shows a tool's preview instead of the document."""
        return self.host.is_previewing

    @property
    def shown_view(self) -> View:
        return self._drawn.shown_view

    def show_view(self, view: View) -> None:
        """Show the overview or another view."""
        if view is self.shown_view:
            return
        self._editor.commit_pending()
        self._editor.close()
        self._navigator.switch_to(view)
        self._drawn.show_view(view)
        self.use_select()
        self._navigator.restore_view()
        self.overlays.show_selection(self._controller.selection)
        self.view_shown.emit()

    def copy_view_from(self, former: DesignCanvas) -> None:
        """Show what the canvas of a replaced window showed, at the same zoom and position."""
        self._navigator.restore_view()  # that of the overview, which leaving it saves again
        self.show_view(former.shown_view)
        self.view.restore_view_state(former.view.view_state)

    # Tools

    def use_select(self) -> None:
        self._use("select", SelectTool(self.host) if self._drawn.is_overview else PickTool(self.host))

    def use_pan(self) -> None:
        self._use("pan", PanTool(self.host))

    def use_link(self, name: str = LINK_ID, at: Point | None = None) -> None:
        """Start the connector, at the element under the point if one is given."""
        tool = CableTool(self.host) if self.shown_view is View.NETWORK else ConnectTool(self.host)
        self._use(name, tool)
        if at is not None:
            tool.start_at(at)

    def use_join(self, source: str, targets: tuple[str, ...]) -> None:
        """Let the user link ``source`` to one of the targets with the keyboard."""
        tool = JoinTool(self.host, source, targets)
        self._use("join", tool)
        tool.begin()

    def use_place(self, placeable: Placeable) -> None:
        """Place the palette entry with the next click, or at once if it needs no point."""
        design = self.design
        if design is None or placeable.needs_point(design):
            self._use("place", PlaceTool(self.host, placeable))
            self.overlays.show_instruction(
                msg("{what}: click in the diagram to place it, or press Esc to cancel.", what=placeable.text)
            )
        else:
            self.use_select()
            self.insert(placeable, self.host.pointer_place())

    def place_at_pointer(self, placeable: Placeable) -> None:
        """Activate the place tool and preview the entry at once; without a pointer, also show a keyboard hint."""
        self.use_place(placeable)
        at, settles, design = self.host.pointer_place(), self.host.uses_auto_placement, self.design
        if design is None or not isinstance(self._tool, PlaceTool):
            return
        if self._tool.show_placing(placeable, at, settles=settles) and self._navigator.pointer_position() is None:
            self.overlays.instruction.hide()
            command = self.host.placing_command(design, placeable, at, settles=settles)
            new_id = command.new_id(self._controller.project)
            self.show_hint(
                msg("Enter places it here, Shift+Enter places it and adds another, Esc cancels."), beside=new_id
            )

    def _use(self, name: str, tool: Tool) -> None:
        self._tool = tool
        self.tool_name = name
        self._escape.setEnabled(name != "select")
        self.host.preview(None)
        self.view.set_tool(tool)
        if name != "select":  # so that keys reach a tool that was chosen from a menu
            self.view.setFocus(Qt.FocusReason.OtherFocusReason)
        self.overlays.reset_for_tool(name)
        self.tool_changed.emit(name)

    # View

    def fit_selection(self) -> None:
        self.fit_elements(self._controller.selection)

    def fit_elements(self, element_ids: tuple[str, ...]) -> None:
        if self._drawn.is_overview and any(
            item.members for key in element_ids for item in self.picture.symbols_of(key)
        ):
            self.view.zoom_to(1.0)  # opens the group
        self._navigator.fit(element_ids)

    def reveal(self, element_ids: tuple[str, ...]) -> None:
        """Scroll the elements into view."""
        self._navigator.reveal(element_ids)

    def show_hint(self, message: Message | None, *, beside: str | None = None) -> None:
        """Show a hint at the pointer or below an element; None hides it."""
        self.overlays.show_hint(message, beside=beside)

    # Editing

    def commit(self, command: Command) -> bool:
        """Run the command as a separate undo step; return whether it succeeded."""
        return self.host.commit(command)

    def commit_new(self, command: Creating) -> bool:
        """Run a command that creates an element, then select and reveal that element."""
        return self.host.commit_new(command)

    def insert(
        self, placeable: Placeable, at: Point, connected_to: str | None = None, *, settles: bool = False
    ) -> None:
        """Place the palette entry and, in the same undo step, connect it to ``connected_to``."""
        design = self.design
        if design is None:
            return
        if not self._drawn.is_overview:
            self.host.commit_placed(placeable, self.host.placing_command(design, placeable, at), asks=True)
            return
        try:
            command = insertion(
                self._controller.project, design, placeable, at, joined_to=connected_to, settles=settles
            )
        except DesignerError as refusal:
            self._controller.notify(notice_of(refusal))
            return
        self.host.commit_placed(placeable, command, asks=True)

    def add_to_site(self, placeable: Placeable, site_id: str) -> None:
        """Add the palette entry at its usual place in the site."""
        design, site = self.design, self.picture.symbol_of(site_id)
        if design is None:
            return
        if placeable.is_annotation and site is not None and not self._drawn.is_overview:
            self.insert(placeable, site.bounds.centre)
        else:
            self.host.commit_placed(placeable, placeable.command_in_site(design, site_id), asks=True)

    def insertable(self, at: Point, connected_to: str | None) -> tuple[Placeable, ...]:
        """Return the entries that can be inserted here and, if an element is given, connected to it."""
        design = self.design
        if design is None or connected_to is None:
            return PLACEABLES
        return joinable(self._controller.project, design, at, connected_to)

    # Signals

    def _connect(self) -> None:
        controller = self._controller
        controller.set_gesture_canceller(self.view.cancel_gesture)
        controller.open_field.wanted.connect(self._editor.commit_pending)
        controller.document_changed.connect(self._show_change)
        controller.document_opened.connect(self._navigator.forget_views)
        controller.document_opened.connect(self._show_document)
        controller.design_shown.connect(self._show_document)
        controller.findings_changed.connect(self._drawn.show_findings)
        controller.came_back.connect(self._show_undo)
        self._editor.edited.connect(self.host.commit)
        self._navigator.revealed.connect(self.overlays.reposition_align_bar)
        self.overlays.hint_changed.connect(self.hint_shown)
        self.host.insert_offered.connect(self.insert_offered)
        self.host.properties_asked.connect(self.properties_asked)
        self.host.previewing_changed.connect(self.previewing_changed)
        self.host.link_started.connect(self.use_link)
        self.host.tool_finished.connect(self.use_select)
        self.view.menu_asked.connect(self._request_menu)
        self.view.selection_menu_asked.connect(self._request_selection_menu)

    def _show_change(self) -> None:
        self.overlays.end_flash()
        self.view.stay_after_edit()
        self._drawn.show_document()

    def _show_document(self) -> None:
        self._navigator.switch_to(self.shown_view)
        self._editor.close()
        self.use_select()
        # Opening a document calls this twice, and composing a large diagram is expensive.
        self._drawn.show_document(anew=False)
        self._navigator.restore_view()
        if self.isVisible():
            self.view.setFocus(Qt.FocusReason.OtherFocusReason)

    def _show_undo(self, affected: tuple[str, ...], subjects: tuple[str, ...]) -> None:
        """Flash and reveal the drawn elements that an undo or redo affected, and select the step's subjects."""
        drawn = tuple(element_id for element_id in affected if self.picture.symbol_of(element_id) is not None)
        self._controller.select(element_id for element_id in subjects if element_id in drawn)
        self.overlays.flash(drawn)
        self._navigator.reveal_if_hidden(drawn)

    def _request_menu(self, position: QPoint, at: Point) -> None:
        element_id = self.host.element_at(at)
        if element_id is None:
            self._controller.select(())
        elif element_id not in self._controller.selection:
            self._controller.select((element_id,))
        if part := self.host.part_at(at):
            self.part_pointed_at.emit(part)
        self.menu_asked.emit(position, at)

    def _request_selection_menu(self) -> None:
        self.menu_asked.emit(*self._navigator.menu_anchor())
