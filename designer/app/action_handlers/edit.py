"""Action handlers for the Edit, Insert and Arrange menus."""

from collections.abc import Iterable
from copy import replace
from functools import partial

from PySide6.QtCore import QObject, Signal
from PySide6.QtGui import QGuiApplication

from designer.app.canvas.design_canvas import DesignCanvas
from designer.app.commands.actions import ActionSet
from designer.app.document.document_controller import DocumentController
from designer.app.services.context import AppContext
from designer.app.services.notices import Notice, NoticeSeverity
from designer.base.texts import msg, msg_n
from designer.drawing.clicked_part import ClickedPart
from designer.editing.commands.elements import RemoveElements
from designer.editing.commands.placement import (
    AlignElements,
    ArrangeDesign,
    DistributeElements,
    Edge,
    LayoutAxis,
    SetLocked,
)
from designer.editing.commands.second_copy import delete_command
from designer.editing.commands.switches import RemovePort
from designer.editing.copying import clipboard
from designer.editing.copying.between_views import for_view, holds_only_annotations
from designer.editing.copying.clipboard import Paste
from designer.editing.copying.cut_restore import Cutting
from designer.editing.layout import bounds
from designer.editing.layout.shifting import ends_of
from designer.model.design import Design
from designer.model.node import Node
from designer.model.view import View
lazy from designer.app.panels.properties.resources_dialog import ResourcesDialog
lazy from designer.app.panels.tables.sheet_columns import likely_rows
lazy from designer.app.panels.tables.sheet_paste import read_cells
lazy from designer.app.panels.tables.table_cells import Rows, table_text


class EditHandlers(QObject):
    """Edits of the selection. Each is one command; new elements end up selected."""

    table_wanted = Signal(object)
    """Carries the kind of ``Rows`` to create from the table on the clipboard."""

    def __init__(
        self, controller: DocumentController, context: AppContext, canvas: DesignCanvas, parent: QObject | None = None
    ) -> None:
        super().__init__(parent)
        self._controller = controller
        self._context = context
        self._canvas = canvas
        self._pasted: tuple[Paste, tuple[str, ...]] | None = None
        """The last paste and the selection it produced."""
        self._port: str | None = None
        """The name of the selected node's port that was clicked last; empty for its HBAs."""
        self._is_isl_clicked = False
        """Whether the replication link was selected by a click on one of its inter-switch links."""
        self._store_id = ""
        """The array or pool on which the selected volume was clicked."""
        canvas.host.part_opened.connect(self._note_part)
        canvas.part_pointed_at.connect(self._note_part)
        controller.selection_changed.connect(self._forget_part)

    def _note_part(self, part: ClickedPart) -> None:
        design, (field, _, rest) = self._controller.design, part.path.partition(".")
        self._port = None
        self._is_isl_clicked = part.is_inter_switch_link
        self._store_id = part.store_id
        if design is not None and isinstance(node := design.by_id.get(part.element_id), Node):
            self._port = node.ports[int(rest.split(".")[0])].name if ".switch" in rest else {"hbas": ""}.get(field)

    def _forget_part(self) -> None:
        self._port = None
        self._is_isl_clicked = False
        self._store_id = ""

    def bind(self, actions: ActionSet) -> None:
        actions.bind("edit.cut", self.cut)
        actions.bind("edit.copy", self.copy)
        actions.bind("edit.copy_table", self.copy_table)
        actions.bind("edit.paste", self.paste)
        actions.bind("edit.duplicate", self.duplicate)
        actions.bind("edit.delete", self.delete)
        actions.bind("edit.rename", self.rename)
        actions.bind("edit.dependencies", self.edit_dependencies)
        actions.bind("edit.select_all", self.select_all)
        actions.bind("edit.select_none", self.select_none)
        actions.bind("edit.select_kind", self.select_kind)
        actions.bind("edit.select_connected", self.select_connected)
        for placeable in self._canvas.placer.offered:
            if placeable.action:
                actions.bind(placeable.action, partial(self._canvas.place_at_pointer, placeable))
        for edge in Edge:
            actions.bind(f"arrange.{edge.value}", partial(self._align, edge))
        actions.bind("arrange.across", partial(self._distribute, LayoutAxis.HORIZONTAL))
        actions.bind("arrange.down", partial(self._distribute, LayoutAxis.VERTICAL))
        actions.bind("arrange.lock", self.toggle_lock)
        actions.bind("arrange.lock_all", self.toggle_everything)
        actions.bind("arrange.auto", self.arrange)

    def cut(self) -> None:
        """Copy, then remove, including the VMs copied with a node, which would otherwise be duplicated on paste."""
        design, chosen = self._controller.design, self._controller.selection
        if design is not None and chosen:
            text = clipboard.cut(design, chosen)
            along = tuple(vm_id for vm_id in clipboard.vms_cut_with(design, chosen) if vm_id not in chosen)
            if self._controller.run(RemoveElements(design.id, (*chosen, *along))):
                after = self._controller.project.design(design.id)
                self._controller.last_cut.store_cut(text, Cutting(design, after, chosen))
                if along:
                    self._notify_vms_cut(len(along))

    def _notify_vms_cut(self, count: int) -> None:
        message = msg_n("{n} VM was cut with its server.", "{n} VMs were cut with their servers.", count)
        self._controller.confirm_edit(
            Notice(message, hint=msg("Deleting a server instead moves its VMs to the other servers."))
        )

    def edit_dependencies(self) -> None:
        """Open the dependency editor for the selected group, or for the group of the selected role."""
        design, chosen = self._controller.design, self._controller.selection
        if design is None or not chosen:
            return
        group = next((group for group in design.groups if chosen[0] in {group.id, group.vm}), None)
        if group is not None:
            ResourcesDialog(self._controller, self._context, group.id, self._canvas.window()).open_once()

    def copy(self) -> None:
        """Put the selection on the clipboard as text."""
        design, chosen = self._controller.design, self._controller.selection
        if design is not None and chosen:
            self._controller.last_cut.forget()
            QGuiApplication.clipboard().setText(clipboard.copy(design, chosen))

    def copy_table(self) -> None:
        """Copy the properties of the selection as spreadsheet rows."""
        design, chosen = self._controller.design, self._controller.selection
        if design is not None and chosen:
            QGuiApplication.clipboard().setText(table_text(design, chosen, self._context.translator))

    def paste(self) -> None:
        """Paste into the current variant, inside the selected site or node.

        Elements cut from this variant keep their identity on the first paste, so cut and paste is a move.
        """
        design, text = self._controller.design, QGuiApplication.clipboard().text()
        if design is None:
            return
        paste = self._controller.last_cut.paste_into(design.id)
        if paste is None and self._offer_tables(text):
            return
        paste = Paste(design.id, text) if paste is None else replace(paste, inside=self._target(paste.text))
        self._paste(paste)
        self._pasted = paste, self._controller.selection

    def _target(self, text: str) -> str | None:
        """Return the paste target: the single selected element, or the previous target on a repeated paste."""
        chosen = self._controller.selection
        if self._pasted is not None:
            last, made = self._pasted
            if (last.design_id, last.text, made) == (self._controller.design_id, text, chosen):
                return last.inside
        return chosen[0] if len(chosen) == 1 else None

    def _offer_tables(self, text: str) -> bool:
        """Offer to add a table from the clipboard as elements; return False if the text is not a table."""
        cells = read_cells(text)
        if len(cells) < 2 and max((len(row) for row in cells), default=0) < 2:
            return False
        names = {
            Rows.NODES: msg("Add as servers"),
            Rows.VMS: msg("Add as VMs"),
            Rows.LUNS: msg("Add as LUN pairs"),
        }
        first, second, *_ = likely_rows(cells)
        self._controller.notify(
            Notice(
                msg("The clipboard contains a table."),
                action_text=names[first],
                action=partial(self._ask_for_table, first),
                other_text=names[second],
                other=partial(self._ask_for_table, second),
            )
        )
        return True

    def _ask_for_table(self, rows: Rows) -> None:
        self.table_wanted.emit(rows)

    def duplicate(self) -> None:
        """Paste a copy of the selection without touching the clipboard."""
        design, chosen = self._controller.design, self._controller.selection
        if design is not None and chosen:
            self._paste(Paste(design.id, clipboard.copy(design, chosen), is_duplicate=True))

    def delete(self) -> None:
        """Remove the selection and the elements that depend on it, or only the clicked port or copy of a volume."""
        design, chosen = self._controller.design, self._controller.selection
        if design is None or not chosen:
            return
        node = design.by_id[chosen[0]]
        if self._is_isl_clicked:
            reason = msg("An ISL follows from the replication and the host paths.")
            self._controller.notify(Notice(reason, hint=msg("To delete the replication, first click its arrow.")))
        elif self._port is None or not isinstance(node, Node):
            if self._controller.run(delete_command(design, chosen, self._store_id)):
                self._store_id = ""
        elif any(port.name == self._port for port in node.ports):
            self._controller.run(RemovePort(design.id, node.id, self._port))
        else:
            self._controller.notify(Notice(msg("To delete the server, first click its name.")))

    def rename(self) -> None:
        """Start in-place renaming on the canvas."""
        if chosen := self._controller.selection:
            self._canvas.host.rename(chosen[0])

    def select_all(self) -> None:
        """Select every placed element but the boxes and notes of the other views."""
        design = self._controller.design
        if design is not None:
            self._select_shown(design, (element.id for element in design.elements() if bounds.has_place(element)))

    def _select_shown(self, design: Design, element_ids: Iterable[str]) -> None:
        views = {None, self._canvas.shown_view}
        self._controller.select(key for key in element_ids if design.view_of(key) in views)

    def select_none(self) -> None:
        self._controller.select(())

    def select_kind(self) -> None:
        """Select all elements of the same types as the selection."""
        design = self._controller.design
        if design is not None:
            kinds = {type(design.by_id[element_id]) for element_id in self._controller.selection}
            self._select_shown(design, (element.id for element in design.elements() if type(element) in kinds))

    def select_connected(self) -> None:
        """Extend the selection to its links and their other endpoints."""
        design = self._controller.design
        if design is not None:
            chosen = set(self._controller.selection)
            met: list[tuple[str, ...]] = [(link.id, *ends_of(design, link.id)) for link in design.links()]
            met += [(arrow.id, *arrow.ends) for arrow in design.shown_arrows if arrow.view is self._canvas.shown_view]
            connected = [element_id for ids in met if chosen & set(ids) for element_id in ids]
            self._select_shown(design, (*self._controller.selection, *connected))

    def toggle_lock(self) -> None:
        """Lock the selected symbols where they are; unlock them when all are locked."""
        design = self._controller.design
        if design is not None:
            placed = self._placed(design)
            known = bounds.places(design)
            self._canvas.commit(
                SetLocked(design.id, placed, not all(known[element_id].locked for element_id in placed))
            )

    def toggle_everything(self) -> None:
        """Lock the whole diagram against accidental moves, or unlock it if it is locked."""
        design = self._controller.design
        if design is not None:
            self._canvas.commit(SetLocked(design.id, tuple(bounds.places(design)), not bounds.is_fully_locked(design)))

    def arrange(self) -> None:
        design = self._controller.design
        if design is not None:
            self._canvas.commit(ArrangeDesign(design.id))
            self._canvas.view.fit()

    def _align(self, edge: Edge) -> None:
        design = self._controller.design
        if design is not None:
            self._canvas.commit(AlignElements(design.id, self._placed(design), edge))

    def _distribute(self, axis: LayoutAxis) -> None:
        design = self._controller.design
        if design is not None:
            self._canvas.commit(DistributeElements(design.id, self._placed(design), axis))

    def _placed(self, design: Design) -> tuple[str, ...]:
        return tuple(
            element_id for element_id in self._controller.selection if bounds.has_place(design.by_id[element_id])
        )

    def _paste(self, paste: Paste) -> None:
        design = self._controller.design
        if design is None:
            return
        view = self._canvas.shown_view
        if holds_only_annotations(paste.text) and (text := for_view(paste.text, view)) != paste.text:
            paste = replace(paste, text=text, cutting=None)
        if self._canvas.host.commit_copies(paste):
            is_back = self._is_restored(design, paste.cutting)
            missing = None if is_back else clipboard.left_out(design, paste.text, inside=paste.inside)
            if missing is not None:
                self._controller.confirm_edit(Notice(missing, NoticeSeverity.WARNING))
            elif self._is_selection_undrawn():
                self._controller.confirm_edit(Notice(msg("The copy was added, but this view does not draw it.")))

    def _is_selection_undrawn(self) -> bool:
        """Whether the shown view has no symbol for the selection. In the overview, only switches have none."""
        design, chosen = self._controller.design, self._controller.selection
        if self._canvas.shown_view is View.OVERVIEW:
            return design is not None and any(switch.id in chosen for switch in design.switches)
        drawn = {key for item in self._canvas.picture.items for key in (item.element_id, *item.members)}
        return drawn.isdisjoint(chosen)

    def _is_restored(self, before: Design, cutting: Cutting | None) -> bool:
        """Whether the cut elements were restored to their own variant, in which case nothing is left out."""
        after = self._controller.design
        if cutting is None or after is None or cutting.before.id != before.id:
            return False
        return all(element_id in after.by_id and element_id not in before.by_id for element_id in cutting.element_ids)
