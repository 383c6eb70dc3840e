"""The VLANs, subnets and gateways of the networks of all variants."""

from collections.abc import Iterable, Sequence

from PySide6.QtCore import Qt
from PySide6.QtGui import QGuiApplication
from PySide6.QtWidgets import QHeaderView

from designer.app.document.document_controller import DocumentController
from designer.app.formatting.requirement_fields import NETWORKS_TITLE
from designer.app.panels.tables.cell_grid import CellGrid
from designer.app.panels.tables.cell_model import CellModel, Index
from designer.app.panels.tables.sheet_columns import named_columns
from designer.app.panels.tables.sheet_paste import read_cells
from designer.app.panels.tables.table_cells import Rows, clipboard_text, parsed, spec_of
from designer.app.services.context import AppContext
from designer.app.services.notices import Notice, NoticeSeverity
from designer.app.widgets.parts import ROW
from designer.base.texts import msg
from designer.editing.requirements.commands import SetFact
from designer.editing.requirements.table import GATEWAY, SECONDARY_SUBNET, SUBNET, VLAN
from designer.editing.undo.command import Command
from designer.editing.undo.macro import MacroCommand
from designer.model.design import Design
from designer.planning.network.routing import planned_network, planned_networks

_FACTS = {"vlan": VLAN, "subnet": SUBNET, "gateway_address": GATEWAY, "secondary_subnet": SECONDARY_SUBNET}
_COLUMNS = {path: place for place, path in enumerate(("name", *_FACTS))} | {"gateway": 3}


class NetworkTable(CellGrid):
    """As high as its rows."""

    def __init__(self, controller: DocumentController, context: AppContext) -> None:
        self.cells = _NetworkCells(controller, context)
        super().__init__(self.cells)
        self._controller = controller
        self.setAccessibleName(context.text(NETWORKS_TITLE))
        self.setWordWrap(False)
        self.verticalHeader().hide()
        self.verticalHeader().setDefaultSectionSize(ROW)
        self.horizontalHeader().setSectionResizeMode(QHeaderView.ResizeMode.Stretch)
        self.horizontalHeader().setSectionResizeMode(_COLUMNS["vlan"], QHeaderView.ResizeMode.Fixed)
        self.copy_asked.connect(self._copy)
        self.paste_asked.connect(self._paste)
        self.clear_asked.connect(self._clear)
        controller.open_field.wanted.connect(self.commit_pending)

    def show_designs(self, designs: Sequence[Design]) -> None:
        self.cells.show_designs(designs)
        self.setFixedHeight(self.horizontalHeader().sizeHint().height() + ROW * self.cells.rowCount() + 4)
        self.viewport().update()

    def _copy(self) -> None:
        chosen = self.selectedIndexes()
        rows, columns = sorted({index.row() for index in chosen}), sorted({index.column() for index in chosen})
        lines = ([self.cells.text_at(row, column) for column in columns] for row in rows)
        QGuiApplication.clipboard().setText(clipboard_text(lines))

    def _clear(self) -> None:
        self.cells.fill((index.row(), index.column(), "") for index in self.selectedIndexes())

    def _paste(self) -> None:
        """Headings choose the columns and names the rows; without them, start at the current cell."""
        lines, at = [line for line in read_cells(QGuiApplication.clipboard().text()) if any(line)], self.currentIndex()
        if not lines:
            return
        names = {self.cells.text_at(row, 0).casefold(): row for row in range(self.cells.rowCount())}
        is_named = len(lines[-1]) > 1 and lines[-1][0][:1].isalpha()
        columns: Sequence[int | None] = range(0 if is_named else max(1, at.column()), self.cells.columnCount())
        headed = [_COLUMNS.get(head.spec.path) if head else None for head in named_columns(Rows.NETWORKS, lines[0])]
        if any(headed) and not any(map(str.isdigit, lines[0])):
            columns, lines = [0 if is_named and 0 not in headed else headed[0], *headed[1:]], lines[1:]
        cells, skipped = [], []
        for place, line in enumerate(lines, start=max(0, at.row())):
            texts = dict(zip(columns, line, strict=False))
            row = names.get(texts[0].strip().casefold()) if 0 in texts else place
            if row is None or row >= self.cells.rowCount():
                skipped.append(texts.get(0, line[0]))
            else:
                cells += [(row, column, text) for column, text in texts.items() if column]
        if self.cells.fill(cells) and skipped:
            text = msg("Skipped rows that match no network: {names}.", names=tuple(skipped))
            self._controller.notify(Notice(text, NoticeSeverity.WARNING))


class _NetworkCells(CellModel):
    def __init__(self, controller: DocumentController, context: AppContext) -> None:
        super().__init__(controller, context)
        self.columns = tuple(spec_of(Rows.NETWORKS, path) for path in ("name", *_FACTS))
        self._designs: Sequence[Design] = ()

    def show_designs(self, designs: Sequence[Design]) -> None:
        networks = {network.id: network for design in designs for network in planned_networks(design)}
        self._designs, self._design = designs, designs[0]
        if list(networks) != [network.id for network in self.elements]:
            self.beginResetModel()
            self.elements = tuple(networks.values())
            self.endResetModel()

    def fill(self, cells: Iterable[tuple[int, int, str]]) -> bool:
        """Set these rows and columns as one undo step, or none of them."""
        commands = []
        for row, column, text in cells:
            try:
                commands += [self._command(row, column, text)] if column else []
            except ValueError as error:
                self._report_error(f"{self.text_at(row, 0)}, {self.title(column)}", error.args[0])
                return False
        return self._controller.run(MacroCommand(tuple(commands), msg("Change {what}", what=NETWORKS_TITLE)))

    def text_at(self, row: int, column: int) -> str:
        network = planned_network(self._design_at(row, column), self.elements[row].id)
        value = getattr(network, self.columns[column].path)
        return "" if value is None else str(value)

    def rowCount(self, parent: Index | None = None) -> int:
        return len(self.elements)

    def flags(self, index: Index) -> Qt.ItemFlag:
        flags = super().flags(index)
        fact, row = _FACTS.get(self.columns[index.column()].path), index.row()
        applies = fact and index.isValid() and self.elements[row].id in fact.read(self._design_at(row, 0))
        return flags if applies else flags & ~Qt.ItemFlag.ItemIsEditable

    def _design_at(self, row: int, column: int) -> Design:
        """Return the first design that has the network, preferring one that does not leave the value open."""
        key, path = self.elements[row].id, self.columns[column].path
        having = (design for design in self._designs if key in VLAN.read(design))
        return min(having, key=lambda design: getattr(planned_network(design, key), path) is None)

    def _command(self, row: int, column: int, text: str) -> Command:
        design, spec = self._design_at(row, column), self.columns[column]
        value = parsed(design, spec, text, self._context.translator.language)
        return SetFact(design.id, _FACTS[spec.path].id, value, self.elements[row].id)
