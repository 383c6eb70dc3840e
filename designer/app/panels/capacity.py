"""The Capacity panel: each node's installed memory, host reserve, VM memory and load after a site failure.

The sizing of links, CPUs, licences and costs is shown below it.
"""

from collections.abc import Sequence

from PySide6.QtCore import QModelIndex, Qt
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QWidget

from designer.analysis.figures.site_loss import carried_after_loss, lost_site
from designer.analysis.figures.survivors import backup_vms_of
from designer.app import layouts
from designer.app.document.document_controller import CheckResult, DocumentChange, DocumentController
from designer.app.layouts import STRETCH, container, scroll_area
from designer.app.panels.sizing_table import SizingTable
from designer.app.services.context import AppContext
from designer.app.widgets.fact_table import FactCell, FactRow, FactTable
from designer.app.widgets.lazy_refresh import LazyRefresh
from designer.base.texts import msg, msg_in, msg_n
from designer.base.units import memory_text, percent_text
from designer.drawing.graphics.ink import Role
from designer.model.design import Design
from designer.model.labels.role_texts import role_counts
from designer.model.node import Node
from designer.resilience.cluster.admission import target_mib

_OPTIONAL_COLUMNS, _FULL_WIDTH = (1, 3), 860
"""The columns hidden in a narrow table, and the width from which they are shown."""
_NAME_COLUMNS = (0, 1)
_LAST = 7
_WIDTHS = (74, 112, 92, 118, 92, 92, 48, 220)


class CapacityTable(QWidget):
    """One row per node."""

    def __init__(self, controller: DocumentController, context: AppContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._controller = controller
        self._context = context
        self.table = FactTable(context, "capacity", msg_in("section", "Capacity"))
        figures = msg("Installed"), msg("Host reserve"), msg("Available to VMs"), msg("Required by VMs"), msg("VMs")
        self.table.show_headings(
            msg("Server"), msg("Site"), *figures, msg("After a site failure"), numeric=range(2, _LAST)
        )
        self.table.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.sizes = SizingTable(context)
        self._build()
        for table in (self.table, self.sizes):
            table.clicked.connect(self._select)
        self._when_seen = LazyRefresh(self)
        self._when_seen.due.connect(self.refresh)
        controller.document_changed.connect(self._on_document_changed)
        controller.findings_changed.connect(self._on_findings_changed)
        for signal in (controller.document_opened, controller.design_shown):
            signal.connect(self._when_seen.ask)
        self._when_seen.ask()

    def refresh(self) -> None:
        design = self._controller.design
        rows = () if design is None else tuple(self._row(design, node) for node in design.nodes)
        self.table.facts.change(rows)
        self.table.setColumnHidden(_LAST, design is not None and not any(lost_site(design, it) for it in design.nodes))
        self._fit_columns()
        self.sizes.show_design(design, self._controller.project.prices)

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._fit_columns()

    def _fit_columns(self) -> None:
        """Hide columns that the inspector also shows before eliding any text; fit the height to the rows."""
        table, spared = self.table, _OPTIONAL_COLUMNS if self.width() < _FULL_WIDTH else ()
        for column in _OPTIONAL_COLUMNS:
            table.setColumnHidden(column, column in spared)
        widths = self._widths([column for column in range(_LAST) if column not in spared])
        table.set_widths([widths.get(column, width) for column, width in enumerate(_WIDTHS)], stretch=_LAST)
        table.fit_headings(widths)
        taken = sum(widths.values())
        table.fit_heights({_LAST: max(_WIDTHS[1], table.viewport().width() - taken)})
        table.fix_height_to_rows()

    def _widths(self, columns: Sequence[int]) -> dict[int, int]:
        """Return widths that keep headings on one line if the last column still fits; otherwise headings wrap."""
        usual = {column: _WIDTHS[column] for column in columns}
        for column in usual.keys() & _NAME_COLUMNS:
            usual[column] = self.table.name_width(column, usual[column])
        whole = {column: max(width, self.table.heading_width(column)) for column, width in usual.items()}
        return whole if sum(whole.values()) + _WIDTHS[_LAST] <= self.table.viewport().width() else usual

    def _build(self) -> None:
        """Stack both tables in one scroll area."""
        inside = container(layouts.column(self.table, self.sizes, STRETCH, spacing=10), "scrolled")
        scroll = scroll_area(inside, framed=False, name=self.table.accessibleName())
        scroll.setAccessibleName(self.table.accessibleName())
        self.setLayout(layouts.column(scroll))

    def _on_document_changed(self, change: DocumentChange) -> None:
        if change.before.prices != change.after.prices:
            self._when_seen.ask()

    def _on_findings_changed(self, judgement: CheckResult) -> None:
        """Refresh once the findings are current; their background job has already computed the VM placement."""
        if not judgement.is_stale:
            self._when_seen.ask()

    def _row(self, design: Design, node: Node) -> FactRow:
        text, number = self._context.text, self._context.translator.number
        vms = design.vms_on(node.id)
        wanted = sum(target_mib(vm.memory) + vm.memory.overhead_mib for vm in vms)
        tight = wanted > node.available_mib
        cells = (
            FactCell(node.name, bold=True, hint=design.name_of(node.site)),
            FactCell(design.name_of(node.site), Role.DIM),
            FactCell(text(memory_text(node.memory_mib)), right=True),
            FactCell(text(memory_text(node.kept_by_parent_mib)), Role.DIM, right=True),
            FactCell(text(memory_text(node.available_mib)), right=True),
            FactCell(text(memory_text(wanted)), Role.FAILED if tight else Role.TEXT, right=True, bold=tight),
            FactCell(number(len(vms)), right=True),
            self._after_loss(design, node),
        )
        return FactRow(cells, node.id)

    def _after_loss(self, design: Design, node: Node) -> FactCell:
        lost = lost_site(design, node)
        if lost is None:
            return FactCell("–", Role.FAINT)
        shares, waiting = carried_after_loss(design, node, lost)
        worst = max((share.pressure_percent for share in shares), default=0)
        here = msg("{roles} here", roles=role_counts(design.vm(share.vm) for share in shares))
        if count := len(backup_vms_of(design, lost)):
            here = msg(
                "{here}, {waiting}", here=here, waiting=msg_n("{n} VM from backup", "{n} VMs from backup", count)
            )
        if waiting:
            unplaced = msg("{roles} not placed", roles=role_counts(map(design.vm, waiting)))
            message = msg("{here}, {waiting}", here=here, waiting=unplaced)
            return FactCell(self._context.text(message), Role.FAILED, bold=True, wraps=True)
        if worst > 100:
            message = msg("{here}, memory pressure up to {share}", here=here, share=percent_text(worst))
        elif any(share.assigned_mib < share.target_mib for share in shares):
            message = msg("{here}, no free memory", here=here)
        else:
            return FactCell(self._context.text(msg("{here}, no memory pressure", here=here)), Role.DIM, wraps=True)
        return FactCell(self._context.text(message), Role.PENDING, wraps=True)

    def _select(self, index: QModelIndex) -> None:
        key = (self.table if index.model() is self.table.facts else self.sizes).key_at(index)
        if key:
            self._controller.select((key,))
