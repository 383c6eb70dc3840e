"""The import wizard's third step for an update: the VMs that are added, removed and changed."""

from PySide6.QtWidgets import QWidget

from designer.app.layouts import column, grows
from designer.app.services.context import AppContext
from designer.app.widgets.fact_table import FactCell, FactRow, FactTable
from designer.app.widgets.parts import plain_label
from designer.base.texts import msg
from designer.drawing.graphics.ink import Face
from designer.editing.requirements.inventory_update.vm_update import HEADINGS, VmChanges


class ChangesPage(QWidget):
    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self.summary, self.totals = plain_label(context, "", face=Face.SEMIBOLD), plain_label(context, "")
        self.table = FactTable(context, "changedVms", msg("Changes"))
        self.setLayout(column(self.summary, self.totals, grows(self.table), spacing=8))

    def show_changes(self, changes: VmChanges | None) -> None:
        text = self._context.text
        self.summary.setText(text(changes.summary) if changes else "")
        self.totals.setText(text(changes.totals) if changes else "")
        rows = ([text(cell) for cell in row] for row in (changes.rows if changes else ()))
        self.table.facts.show(
            [FactCell(text(heading)) for heading in HEADINGS],
            [FactRow(tuple(FactCell(cell, hint=cell) for cell in row)) for row in rows],
        )
        self.table.set_widths((110, 260, 0), stretch=2)
