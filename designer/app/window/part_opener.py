"""Opens what was clicked on the canvas: a field in the inspector, or the list of VMs."""

from PySide6.QtCore import QObject, Qt, QTimer
from PySide6.QtWidgets import QApplication

from designer.app.document.document_controller import DocumentController, Mode
from designer.app.panels.side_panels import SidePanels
from designer.drawing.clicked_part import ClickedPart, fabric_switch_of


class PartOpener(QObject):
    """A click opens the list only once no second click can follow, because the panel moves the picture."""

    def __init__(self, controller: DocumentController, panels: SidePanels) -> None:
        super().__init__(panels)
        self._controller = controller
        self._panels = panels
        self._single_click = QTimer(self, singleShot=True)
        self._single_click.timeout.connect(self._list_counted)
        self._counts_replicas = False
        controller.selection_changed.connect(self._single_click.stop)

    def open(self, part: ClickedPart, edits: bool) -> None:
        """Show the part of the selected element; ``edits`` also gives its field the focus, as for a setting."""
        self._single_click.stop()
        design, guide = self._controller.design, self._panels.each.guide
        if not part.element_id:
            self._controller.select(())
        if part.is_vm_count:
            self._counts_replicas = part.is_replica_count
            self._single_click.start(0 if edits else QApplication.doubleClickInterval())
        elif design is not None and (switch := fabric_switch_of(design, part)):
            self._panels.show_panel("right", "inspector")
            guide.show_switch(design, switch)
        elif not (part.element_id or part.path):
            guide.follow_click()
        elif edits or not part.element_id:
            self._panels.show_panel("right", "inspector")
            guide.show_inspector()
            self._panels.each.inspector.edit_field(part.path, part.text)
        elif part.path:
            self._panels.each.inspector.reveal_field(part.path)

    def _list_counted(self) -> None:
        (self.list_replicas if self._counts_replicas else self.list_vms)()

    def list_vms(self) -> None:
        """Show the table of VMs, and select those of the selected nodes."""
        from designer.app.panels.tables.table_cells import Rows  # noqa: PLC0415 - the tables are built lazily

        if (design := self._controller.design) is None:
            return
        self._controller.set_mode(Mode.DESIGN)
        tables = self._panels.each.tables
        tables.show_rows(Rows.VMS)
        self._panels.show_tall("tables")
        self._controller.select(tuple(vm.id for vm in design.vms if vm.node in self._controller.selection))
        tables.table.setFocus(Qt.FocusReason.OtherFocusReason)

    def list_replicas(self) -> None:
        """Show the table of VMs at its last columns, which say whether and how each is replicated."""
        self.list_vms()
        table, model = self._panels.each.tables.table, self._panels.each.tables.model
        table.scrollTo(model.index(0, model.columnCount() - 1))
