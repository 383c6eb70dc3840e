"""The buttons above the table of ports, which add a port to the selected node or remove one."""

from functools import partial

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QMenu, QWidget

from designer.app.document.document_controller import DocumentController
from designer.app.layouts import row
from designer.app.services.context import AppContext
from designer.app.widgets.parts import push_button
from designer.base.texts import msg
from designer.editing.commands.switches import RemovePort, add_port
from designer.model.node import Node


class PortButtons(QWidget):
    """Enabled while exactly one node with ports is selected."""

    added = Signal(str, str)
    """Carries the node's id and the path of the new port's first field."""

    def __init__(self, controller: DocumentController, context: AppContext) -> None:
        super().__init__()
        self._controller = controller
        self.add = push_button(context, msg("Add port"), self._add_port)
        self.remove = push_button(context, msg("Remove port"))
        self.menu = QMenu(self.remove)
        self.menu.aboutToShow.connect(self._list_ports)
        self.remove.setMenu(self.menu)
        self.setLayout(row(self.add, self.remove))
        self.setToolTip(context.text(msg("For the selected server")))
        controller.selection_changed.connect(self._enable)
        controller.document_changed.connect(self._enable)
        self._enable()

    def _node(self) -> Node | None:
        design = self._controller.design
        selection = self._controller.selection
        element = design.find(selection[0]) if design is not None and len(selection) == 1 else None
        return element if isinstance(element, Node) and element.ports else None

    def _enable(self) -> None:
        self.setEnabled(self._node() is not None)

    def _add_port(self) -> None:
        design = self._controller.design
        node = self._node()
        if design is not None and node is not None and self._controller.run(add_port(design, node)):
            self.added.emit(node.id, f"ports.{len(node.ports)}.switch")

    def _list_ports(self) -> None:
        self.menu.clear()
        if (node := self._node()) is None:
            return
        for port in node.ports:
            command = RemovePort(self._controller.design_id, node.id, port.name)
            self.menu.addAction(port.name.replace("&", "&&"), partial(self._controller.run, command))
