"""The table model of connections between elements; texts are rendered lazily."""

from collections.abc import Collection, Iterator

from PySide6.QtCore import QAbstractTableModel, QModelIndex, QObject, QPersistentModelIndex, Qt

from designer.app.formatting.descriptions import kind_of, title_of
from designer.app.services.context import AppContext
from designer.base.texts import Message, msg, msg_in
from designer.drawing.graphics.ink import Role
from designer.model.design import Design
from designer.model.link import NetworkLink, ReplicationLink, SanLink

_Index = QModelIndex | QPersistentModelIndex
_Connection = tuple[tuple[str, ...], Message, str, str]
"""The link's id (or the ids of a VM and its node or LUN), the connection type and the ids of both ends."""
_HEADINGS = (msg_in("connection", "Type"), msg("From"), msg_in("connection", "To"))
_RUNS_ON, _USES = msg("runs on"), msg("uses")
_TEXT, _INK = Qt.ItemDataRole.DisplayRole, Qt.ItemDataRole.ForegroundRole


class ConnectionModel(QAbstractTableModel):
    """Lists links first, then each VM's node and LUNs."""

    def __init__(self, context: AppContext, parent: QObject) -> None:
        super().__init__(parent)
        self._context = context
        self._design: Design | None = None
        self._connections: list[_Connection] = []

    def show(self, design: Design | None, about: Collection[str]) -> None:
        """List the connections of these elements, or all if none are given. Keep the current row if possible."""
        joints = [] if design is None else list(_connections(design))
        if about:
            chosen = frozenset(about)
            joints = [joint for joint in joints if not chosen.isdisjoint((*joint[0], *joint[2:]))]
        before, after = len(self._connections), len(joints)
        if after < before:
            self.beginRemoveRows(QModelIndex(), after, before - 1)
        elif after > before:
            self.beginInsertRows(QModelIndex(), before, after - 1)
        self._design, self._connections = design, joints
        if after < before:
            self.endRemoveRows()
        elif after > before:
            self.endInsertRows()
        if joints:
            self.dataChanged.emit(self.index(0, 0), self.index(after - 1, len(_HEADINGS) - 1))

    def ids_at(self, row: int) -> tuple[str, ...]:
        """Return the id of the row's link, or the ids of its VM and node or LUN; empty if out of range."""
        return self._connections[row][0] if 0 <= row < len(self._connections) else ()

    def rowCount(self, parent: _Index | None = None) -> int:
        return len(self._connections)

    def columnCount(self, parent: _Index | None = None) -> int:
        return len(_HEADINGS)

    def headerData(self, section: int, orientation: Qt.Orientation, role: int = _TEXT) -> object:
        is_heading = role == _TEXT and orientation is Qt.Orientation.Horizontal
        return self._context.text(_HEADINGS[section]) if is_heading else None

    def data(self, index: _Index, role: int = _TEXT) -> object:
        if role == _TEXT and self._design is not None and index.isValid():
            _, kind, *ends = self._connections[index.row()]
            return self._context.text(title_of(self._design, ends[index.column() - 1]) if index.column() else kind)
        return self._context.colour(Role.DIM) if role == _INK and index.column() == 0 else None


def _connections(design: Design) -> Iterator[_Connection]:
    for link in design.links():
        if isinstance(link, SanLink):
            yield (link.id,), kind_of(link), link.node, link.array
        elif isinstance(link, ReplicationLink | NetworkLink):
            yield (link.id,), kind_of(link, design), link.a, link.b
        elif (end := design.witness or design.mediator) is not None:
            yield (link.id,), kind_of(link), link.site, end.id
    for vm in design.vms:
        yield (vm.id, vm.node), _RUNS_ON, vm.id, vm.node
        for lun in vm.luns:
            yield (vm.id, lun), _USES, vm.id, lun
