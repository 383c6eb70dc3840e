"""The page that Edit VMs opens: the table of VMs, with a filter, totals, and one tier or service for several rows."""

from functools import partial

from PySide6.QtCore import QEvent, Qt
from PySide6.QtGui import QKeyEvent, QKeySequence
from PySide6.QtWidgets import QMenu, QWidget

from designer.app.document.document_controller import DocumentController
from designer.app.formatting.vm_totals import vm_totals
from designer.app.layouts import STRETCH, column, container, gap, grows, row
from designer.app.panels.tables.service_dialog import ServiceDialog
from designer.app.panels.tables.table_cells import Rows
from designer.app.panels.tables.table_editor import PASTE_HINT, TableEditor
from designer.app.services.context import AppContext
from designer.app.services.notices import Notice
from designer.app.widgets.ask_text import TextPrompt
from designer.app.widgets.elided_label import ElidedLabel
from designer.app.widgets.parts import PADDING, UNIT, filter_field, push_button, separator
from designer.base.texts import msg, msg_in
from designer.drawing.graphics.ink import Role
from designer.editing.commands.bulk import SetProperties
from designer.model.requirements import MOST_TIERS, TIER_NAME_LENGTH

_FILTER_WIDTH = 280
_FOOT_HEIGHT = 48
"""A long notice grows upwards from the status bar. It covers the hint there, and not the table's scroll bar."""


class VmSheet(QWidget):
    """Shows the VMs of the current variant. The totals are those of the rows that the filter leaves."""

    def __init__(self, controller: DocumentController, context: AppContext) -> None:
        super().__init__()
        self._controller = controller
        self._context = context
        self.editor = TableEditor(controller, context, kinds=(Rows.VMS,))
        self.back = push_button(
            context, msg_in("wizard", "Back"), controller.leave_vm_sheet, icon="arrow-left", tip=msg("Back (Esc)")
        )
        self.filter = filter_field(context, msg("Filter the VMs"), msg("Filter by name, tier, server or OS"))
        self.filter.setFixedWidth(_FILTER_WIDTH)
        self.totals = ElidedLabel(role="title")
        self.set_tier = push_button(context, msg("Set tier"), tip=msg("Puts the VMs of the selected rows in one tier"))
        self.tier_menu = QMenu(self.set_tier)
        self.set_tier.setMenu(self.tier_menu)
        tip = msg("Marks the VMs of the selected rows as one service that protects itself")
        self.mark_service = push_button(context, msg("Service…"), self._ask_service, tip=tip)
        self.add = push_button(context, msg("Add row"), self.editor.add_row)
        self._lay_out()

        self.filter.textChanged.connect(self.editor.filter_rows)
        context.settings.keep_text("VM filter", self.filter)
        self.filter.returnPressed.connect(self.focus_default)
        self.tier_menu.aboutToShow.connect(self._list_tiers)
        self.editor.refreshed.connect(self._show_totals)
        self._show_totals()

    def focus_default(self) -> None:
        self.editor.table.setFocus(Qt.FocusReason.OtherFocusReason)

    def event(self, event: QEvent) -> bool:
        """Keep Ctrl+F from the window's search: here it goes to the filter."""
        is_override = event.type() is QEvent.Type.ShortcutOverride
        if is_override and isinstance(event, QKeyEvent) and event.matches(QKeySequence.StandardKey.Find):
            event.accept()
            return True
        return super().event(event)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Esc empties the filter while it has the focus, and otherwise goes back. An open cell takes Esc first."""
        if event.matches(QKeySequence.StandardKey.Find):
            self.filter.setFocus(Qt.FocusReason.ShortcutFocusReason)
        elif event.key() != Qt.Key.Key_Escape:
            super().keyPressEvent(event)
        elif self.filter.hasFocus() and self.filter.text():
            self.filter.clear()
        else:
            self._controller.leave_vm_sheet()

    def _lay_out(self) -> None:
        context = self._context
        tools = (self.filter, self.set_tier, self.mark_service, self.add)
        head = row(self.back, gap(UNIT), grows(self.totals), *tools, margins=(PADDING, 2 * UNIT), spacing=2 * UNIT)
        hint = ElidedLabel(context.text(PASTE_HINT), role="faint")
        foot = container(column(hint, STRETCH, margins=(PADDING, UNIT)))
        foot.setFixedHeight(_FOOT_HEIGHT)
        self.setLayout(column(head, separator(context), grows(self.editor), separator(context), foot, spacing=0))
        self.setObjectName("vm-sheet")
        self.setAttribute(Qt.WidgetAttribute.WA_StyledBackground)
        self.setStyleSheet(f"#vm-sheet {{ background: #{context.ink[Role.PANEL]}; }}")

    def _show_totals(self) -> None:
        design = self._controller.design
        self.totals.setText(vm_totals(design, self._context.translator, without=self.editor.model.hidden))
        for button in (self.set_tier, self.mark_service, self.add):
            button.setEnabled(design is not None)

    def _list_tiers(self) -> None:
        design = self._controller.design
        assert design is not None
        text = self._context.text
        names = design.cluster.requirements.tier_by_name
        self.tier_menu.clear()
        for name in names:
            self.tier_menu.addAction(name.replace("&", "&&"), partial(self._put_in_tier, name))
        if names:
            self.tier_menu.addAction(text(msg("No tier")), partial(self._put_in_tier, ""))
            self.tier_menu.addSeparator()
        self.tier_menu.addAction(text(msg("New tier…")), self._ask_tier).setEnabled(len(names) < MOST_TIERS)

    def _ask_tier(self) -> None:
        if not self._require_selection():
            return
        prompt = TextPrompt(self._context, msg("New tier"), msg("Name"), "", parent=self.window())
        prompt.line.setMaxLength(TIER_NAME_LENGTH)
        prompt.given.connect(self._put_in_tier)
        prompt.open_once()

    def _put_in_tier(self, name: str) -> None:
        if not self._require_selection():
            return
        changes = tuple((vm_id, "tier", name) for vm_id in self.editor.selected_ids())
        self.focus_default()
        self._controller.run(SetProperties(self._controller.design_id, changes))

    def _ask_service(self) -> None:
        if self._require_selection():
            design_id, vm_ids = self._controller.design_id, self.editor.selected_ids()
            ServiceDialog(self._controller, self._context, design_id, vm_ids, parent=self.window()).open_once()

    def _require_selection(self) -> bool:
        """Return whether rows are selected; if none is, say how to select them."""
        if self.editor.selected_ids():
            return True
        self._controller.notify(Notice(msg("Select the VMs first. Ctrl+A selects all rows that the filter shows.")))
        self.focus_default()
        return False
