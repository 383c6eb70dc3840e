"""Action handlers for the canvas: views, copying as an image, connecting by keyboard."""

from functools import partial
from sys import maxsize

from PySide6.QtCore import QPoint
from PySide6.QtGui import QCursor, QGuiApplication
from PySide6.QtWidgets import QMenu, QWidget

from designer.app.canvas.design_canvas import DesignCanvas
from designer.app.canvas.screenshots import ImageExport
from designer.app.commands.actions import ActionSet
from designer.app.commands.mnemonics import MnemonicMenu, shown
from designer.app.document.document_controller import DocumentController
from designer.app.document.window_part import WindowPart
from designer.app.services.context import AppContext
from designer.base.texts import msg
from designer.editing.commands.connections import Connect
from designer.editing.commands.placement import (
    MoveIntoSite,
    SetWaypoints,
)
from designer.editing.commands.properties import SetProperty
from designer.editing.commands.surroundings import SetFrame
from designer.editing.copying.duplicate import PasteProperties
from designer.editing.layout import bounds
from designer.editing.layout.shifting import ends_of
from designer.editing.layout.spacing import offset_into_site
from designer.editing.support import allowed_connections
from designer.editing.support.lookups import LINK_TYPES, caption, shown_elements
from designer.editing.undo.command import Command
from designer.editing.undo.macro import MacroCommand
from designer.model.design import Design
from designer.model.note import Note
from designer.model.view import View


class CanvasHandlers(WindowPart):
    """Handles the canvas actions. Each change to the document is a single command."""

    def __init__(
        self, controller: DocumentController, context: AppContext, canvas: DesignCanvas, window: QWidget
    ) -> None:
        super().__init__(controller, context, window)
        self._canvas = canvas
        self._actions: ActionSet | None = None
        self.pictures = ImageExport(controller, context, canvas, window)

    def bind(self, actions: ActionSet) -> None:
        self._actions = actions
        actions.bind("edit.copy_picture", self.pictures.copy)
        for view in View:
            actions.bind(f"view.{view.value}", partial(self._show_view, view))
        self._canvas.view_shown.connect(self.mark)
        actions.bind("tool.join", self.join)
        actions.bind("arrange.into_site", self.ask_site)
        actions.bind("arrange.straighten", self.straighten)
        actions.bind("arrange.unpoint", self.detach_notes)
        actions.bind("arrange.frame", self.toggle_frames)
        self._controller.selection_changed.connect(self.mark)
        self._controller.document_changed.connect(self.mark)
        actions.bind("edit.paste_properties", self.paste_properties)
        self.mark()

    def mark(self) -> None:
        """Update the check marks of the toggle actions."""
        if self._actions is not None:
            for view in View:
                self._actions.action(f"view.{view.value}").setChecked(view is self._canvas.shown_view)
            self._actions.action("arrange.frame").setChecked(self._are_frames_selected())

    def _are_frames_selected(self) -> bool:
        design, chosen = self._controller.design, self._controller.selection
        return design is not None and bool(chosen) and {frame.id for frame in design.frames}.issuperset(chosen)

    def toggle_frames(self) -> None:
        """Turn the selected boxes into frames, or back into boxes if all are frames."""
        design, chosen = self._controller.design, self._controller.selection
        if design is not None:
            self._canvas.host.commit(SetFrame(design.id, chosen, is_frame=not self._are_frames_selected()))
        self.mark()

    def _show_view(self, view: View) -> None:
        self._canvas.show_view(view)
        self.mark()

    def join(self) -> None:
        """Connect the two selected elements, or let the user pick a target for a single one by keyboard."""
        design, chosen = self._controller.design, self._controller.selection
        if design is None or not chosen:
            return
        if len(chosen) == 2:
            self._canvas.commit_new(Connect(design.id, chosen[0], chosen[1]))
            return
        source = chosen[-1]
        targets = _targets(design, source)
        if design.view_of(source) is self._canvas.shown_view:
            targets = tuple(filter(self._canvas.picture.symbol_of, targets))
        if targets:
            self._canvas.use_join(source, targets)
        else:
            text = msg("Nothing in this variant can be connected to {name}.", name=caption(design, source))
            if any(source in ends_of(design, link.id) for link in design.links()):
                text = msg("{name} is already connected to every possible target.", name=caption(design, source))
            self._canvas.show_hint(text, beside=source)

    def straighten(self) -> None:
        """Remove the waypoints of the selected links."""
        design = self._controller.design
        if design is None:
            return
        links = [
            element_id for element_id in self._controller.selection if isinstance(design.find(element_id), LINK_TYPES)
        ]
        bent = [link_id for link_id in links if design.layout.route_of(link_id) is not None]
        steps: tuple[Command, ...] = tuple(SetWaypoints(design.id, link_id, ()) for link_id in bent)
        self._canvas.commit(steps[0] if len(steps) == 1 else MacroCommand(steps, msg("Auto-route links")))

    def detach_notes(self) -> None:
        """Detach the selected notes from the elements they point at."""
        design = self._controller.design
        if design is None:
            return
        notes = [element_id for element_id in self._controller.selection if isinstance(design.find(element_id), Note)]
        steps: tuple[Command, ...] = tuple(SetProperty(design.id, note_id, "about", None) for note_id in notes)
        self._canvas.commit(steps[0] if len(steps) == 1 else MacroCommand(steps, msg("Detach notes")))

    def paste_properties(self) -> None:
        """Apply the properties of the copied element to the selection."""
        design, chosen = self._controller.design, self._controller.selection
        if design is not None and chosen:
            self._canvas.host.commit(PasteProperties(design.id, chosen, QGuiApplication.clipboard().text()))

    def ask_site(self) -> None:
        """Pop up the menu of sites to move the selection into."""
        menu = self.site_menu()
        menu.aboutToHide.connect(menu.deleteLater)
        menu.popup(self._menu_position())

    def site_menu(self) -> QMenu:
        """Build the menu of sites; those that cannot take the selection are disabled, with the reason as tooltip."""
        menu = MnemonicMenu("", self._window)
        design = self._controller.design
        if design is None:
            return menu
        chosen = tuple(element_id for element_id in self._controller.selection if _may_live_in_site(design, element_id))
        for site in design.sites:
            reasons = [allowed_connections.move_refusal(design, element_id, site.id) for element_id in chosen]
            refused = next((reason for reason in reasons if reason is not None), None)
            action = menu.addAction(self._context.icon("building"), shown(site.name))
            action.setEnabled(bool(chosen) and refused is None)
            action.setToolTip("" if refused is None else self._context.text(refused))
            action.triggered.connect(partial(self._move_into, chosen, site.id))
        menu.setToolTipsVisible(True)
        return menu

    def _move_into(self, chosen: tuple[str, ...], site_id: str) -> None:
        design = self._controller.design
        if design is not None:
            dx, dy = offset_into_site(design, chosen, site_id)
            self._canvas.commit(MoveIntoSite(design.id, chosen, site_id, dx, dy))

    def _menu_position(self) -> QPoint:
        viewport = self._canvas.view.viewport()
        if viewport.rect().contains(viewport.mapFromGlobal(QCursor.pos())):
            return QCursor.pos()
        return viewport.mapToGlobal(viewport.rect().center())


def _targets(design: Design, source: str) -> tuple[str, ...]:
    """Return the valid link targets for the source, nearest first."""
    boxes = bounds.boxes(design)
    is_note = isinstance(design.find(source), Note)
    legal = [
        element.id
        for element in shown_elements(design)
        if element.id != source
        and (allowed_connections.can_start_link(element) or (is_note and isinstance(element, LINK_TYPES)))
        and allowed_connections.refusal(design, source, element.id) is None
    ]
    start = boxes.get(source)
    if start is None:
        return ()

    def far(element_id: str) -> tuple[int, str]:
        if isinstance(design.by_id[element_id], LINK_TYPES):
            return maxsize, element_id
        box = boxes.get(element_id, start)  # a pool has no position
        across = 2 * box.x + box.width - 2 * start.x - start.width
        down = 2 * box.y + box.height - 2 * start.y - start.height
        return abs(across) + abs(down), element_id

    return tuple(sorted(legal, key=far))


def _may_live_in_site(design: Design, element_id: str) -> bool:
    return isinstance(design.find(element_id), allowed_connections.SiteMember)
