"""The Problems panel: the shown variant's findings and their remedies. A click reveals the affected elements."""

from collections.abc import Iterator, Mapping, Sequence
from difflib import SequenceMatcher
from functools import partial
from types import MappingProxyType

from PySide6.QtCore import QEvent, QPoint, QRect, QSignalBlocker, QSize, Qt, QTimer, Signal
from PySide6.QtGui import QFontMetrics, QGuiApplication, QIcon, QKeyEvent, QPixmap, QResizeEvent
from PySide6.QtWidgets import (
    QAbstractItemView,
    QHeaderView,
    QMenu,
    QSizePolicy,
    QStackedLayout,
    QTableWidget,
    QTableWidgetItem,
    QWidget,
)

from designer.analysis.finding import Finding, Severity
from designer.app import layouts
from designer.app.canvas.rendering.fonts import interface_font
from designer.app.document.document_controller import DocumentController
from designer.app.formatting.descriptions import titles_of
from designer.app.panels.findings.explanation import explanation_of
from designer.app.panels.findings.problem_bar import ProblemBar, offers_wizard
from designer.app.panels.findings.problem_groups import ProblemGrouping, ProblemRow, rows_of
from designer.app.panels.findings.variant_findings import VariantFindings
from designer.app.panels.properties.field_help import FieldCard, FieldHelp
from designer.app.services.context import AppContext
from designer.app.widgets.item_views import set_up_for_reading
from designer.app.widgets.lazy_refresh import LazyRefresh
from designer.app.widgets.parts import EmptyState, named
from designer.app.widgets.severities import SEVERITY_ROLE, severity_name, severity_pixmap
from designer.base.lazy import cached_property
from designer.base.texts import Message, msg, msg_in, msg_n
from designer.drawing.graphics.ink import Face, Role
from designer.model.design import Design
lazy from designer.analysis.run import RULES
lazy from designer.editing.fixes import fix_for

_SEVERITY, _OBJECT, _DESCRIPTION, _REMEDY, _RULE = range(5)
_ICON = 18
_CELL_EDGES = 23
"""A cell's horizontal padding in pixels, both sides together."""
_ROW, _ROW_EDGES = 26, 9
_SEVERITY_WIDTH, _RULE_WIDTH, _OBJECT_WIDTH, _REMEDY_WIDTH = 120, 68, 130, 360
_CARD_WIDTH = 480
_ROW_NAMES, _EXPLAINED_NAMES = 3, 12
_OVERDUE_MS = 300
"""The delay before an outdated list is greyed out; it avoids flicker when the check is fast."""


class ProblemsPanel(QWidget):
    """Sorted by severity, with waived findings last and dimmed. Greyed out while a check is running."""

    shown = Signal(object)
    """Element ids to select and reveal."""
    waive_asked = Signal(object)
    """The :class:`Finding` to accept."""
    unwaive_asked = Signal(object)
    fix_asked = Signal(object)
    """The :class:`Finding` to fix."""
    wizard_asked = Signal()

    def __init__(self, controller: DocumentController, context: AppContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._controller = controller
        self._context = context
        self._overdue = QTimer(self, singleShot=True, interval=_OVERDUE_MS)
        self._overdue.timeout.connect(self._dim)
        self._row_contents: list[tuple[Finding, str] | None] = []
        """Each row's finding and objects, cached because most rows survive an edit."""
        self._heights: dict[tuple[str, int], int] = {}
        """Cached heights by text and column width."""
        self._rows: tuple[ProblemRow, ...] = ()
        self._chosen_key: tuple[str, str, tuple[str, ...]] | None = None
        self._variants = VariantFindings(context.tasks, self)
        self._variants.arrived.connect(self._refresh)
        self.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Preferred)
        self.bar = ProblemBar(context)
        self.table = named(QTableWidget(0, 5), "problems-table", context.text(msg("Problems")))
        self._set_up_table()
        self._empty = EmptyState(context, "circle-check", msg("No problems found"))
        self._nothing = EmptyState(context, "sitemap", msg("No variant is shown"))
        layout = layouts.column(self.bar, spacing=0)
        self.setLayout(layout)
        self._stack = QStackedLayout()
        layout.addLayout(self._stack)  # first: a stack without a parent shows its pages as windows
        for page in (self.table, self._empty, self._nothing):
            self._stack.addWidget(page)
        self._connect_signals()
        self._when_seen = LazyRefresh(self)
        self._when_seen.due.connect(self._refresh)
        controller.findings_changed.connect(self._on_findings_changed)
        controller.document_opened.connect(self._refresh)
        self._refresh()

    @cached_property
    def _icons(self) -> dict[Severity, QIcon]:
        """Created lazily, since the first findings arrive after the window is shown."""
        return {severity: _untinted(severity_pixmap(self._context, severity)) for severity in Severity}

    @property
    def findings(self) -> tuple[Finding, ...]:
        """The findings in row order, without headings."""
        return tuple(row.finding for row in self._rows if row.finding is not None)

    def step(self, *, back: bool = False) -> None:
        """Select the next or previous finding, wrapping around."""
        places = [place for place, row in enumerate(self._rows) if row.finding is not None]
        if not places:
            return
        now = self.table.currentRow()
        if back:
            wanted = next((place for place in reversed(places) if place < now), places[-1])
        else:
            wanted = next((place for place in places if place > now), places[0])
        self.table.setCurrentCell(wanted, _SEVERITY)
        self.table.selectRow(wanted)

    @property
    def chosen(self) -> Finding | None:
        """The selected finding, if it belongs to the shown variant."""
        row = self._chosen_row()
        return None if row is None or row.design.id != self._controller.design_id else row.finding

    def ask_fix(self) -> None:
        """Request the selected finding's quick fix."""
        if self.chosen is not None and self._has_fix(self.chosen):
            self.fix_asked.emit(self.chosen)

    def ask_accept(self) -> None:
        """Request to waive the selected finding, or to revoke its waiver."""
        finding = self.chosen
        if finding is not None:
            (self.unwaive_asked if finding.waived else self.waive_asked).emit(finding)

    def explain(self) -> None:
        """Open the selected finding's explanation above the panel."""
        if (card := self._explanation()) is not None:
            FieldCard(self._context, card, self, width=_CARD_WIDTH).show_above(self.bar.explain)

    def event(self, event: QEvent) -> bool:
        """Take F1 from the window's shortcut while a finding is selected, and explain it."""
        is_f1 = isinstance(event, QKeyEvent) and event.key() == Qt.Key.Key_F1 and not event.modifiers()
        if is_f1 and self.chosen is not None:
            if event.type() == QEvent.Type.KeyPress:
                self.explain()
            event.accept()
            return True
        return super().event(event)

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Redistribute the column widths and rewrap the texts."""
        super().resizeEvent(event)
        room = self.width() - _SEVERITY_WIDTH - _RULE_WIDTH
        head = self.table.horizontalHeader()
        with QSignalBlocker(head):
            head.resizeSection(_OBJECT, min(_OBJECT_WIDTH, room * 22 // 100))
            head.resizeSection(_REMEDY, min(_REMEDY_WIDTH, room * 38 // 100))
        self._fit_rows()

    def _connect_signals(self) -> None:
        self.bar.changed.connect(self._refresh)
        self.bar.fix.clicked.connect(self.ask_fix)
        self.bar.wizard.clicked.connect(self.wizard_asked)
        self.bar.accept.clicked.connect(self.ask_accept)
        self.bar.explain.clicked.connect(self.explain)
        self.table.itemSelectionChanged.connect(self._update_actions)
        self.table.itemSelectionChanged.connect(self._show_chosen)
        self.table.itemClicked.connect(self._show_again)
        self.table.customContextMenuRequested.connect(self._open_menu)

    def _set_up_table(self) -> None:
        names = (msg("Severity"), msg("Object"), msg("Description"), msg("Remedy"), msg("Rule"))
        self.table.setHorizontalHeaderLabels([self._context.text(name) for name in names])
        self.table.setShowGrid(False)
        self.table.setWordWrap(True)
        self.table.setIconSize(QSize(_ICON, _ICON))
        set_up_for_reading(self.table)
        self.table.setVerticalScrollMode(QAbstractItemView.ScrollMode.ScrollPerPixel)
        self.table.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.table.setContextMenuPolicy(Qt.ContextMenuPolicy.CustomContextMenu)
        self.table.setTabKeyNavigation(False)
        self.table.setFont(interface_font(9.0))
        head = self.table.horizontalHeader()
        head.setHighlightSections(False)
        head.setSectionResizeMode(_DESCRIPTION, QHeaderView.ResizeMode.Stretch)
        head.resizeSection(_SEVERITY, _SEVERITY_WIDTH)
        head.resizeSection(_RULE, _RULE_WIDTH)
        head.sectionResized.connect(self._on_column_resized)

    def _on_findings_changed(self) -> None:
        """Defer the update while hidden, unless a row is selected: the menu's Fix and Accept act on it."""
        if self._chosen_key is None:
            self._when_seen.ask()
        else:
            self._refresh()

    def _refresh(self) -> None:
        judgement = self._controller.judgement
        if judgement.is_stale:
            self._overdue.start()
        else:
            self._overdue.stop()
            self.table.setEnabled(True)
        if judgement.is_stale and judgement.findings:
            return
        judged = self._findings_by_design()
        has_findings = any(findings for _, findings in judged)
        self._rows = rows_of([(design, self._filtered(design, some)) for design, some in judged], self.bar.grouping)
        self.bar.setVisible(has_findings or self._shows_all)
        self._fill()
        if self._controller.design is None:
            self._stack.setCurrentWidget(self._nothing)
        elif self._rows or judgement.is_stale or (self._shows_all and self._variants.is_looking):
            self._stack.setCurrentWidget(self.table)
        elif has_findings:
            self._empty.set_text(self._context, msg("No problems match the filter"), None)
            self._stack.setCurrentWidget(self._empty)
        else:
            count = msg_n("{n} rule was checked.", "{n} rules were checked.", len(RULES))
            self._empty.set_text(self._context, msg("No problems found"), count)
            self._stack.setCurrentWidget(self._empty)

    def _dim(self) -> None:
        """Grey out the outdated list, unless it has focus, which disabling would take away."""
        self.table.setEnabled(self._shows_all or self.window().focusWidget() is self.table)

    @property
    def _shows_all(self) -> bool:
        return self.bar.grouping is ProblemGrouping.VARIANT

    def _findings_by_design(self) -> tuple[tuple[Design, tuple[Finding, ...]], ...]:
        """Return the listed designs with their unfiltered findings."""
        design = self._controller.design
        if design is None:
            return ()
        judgement = self._controller.judgement
        if not self._shows_all:
            return ((design, judgement.findings),)
        judged = self._variants.of(self._controller.project.designs)
        if judgement.is_stale:
            return judged
        return tuple((variant, judgement.findings if variant is design else findings) for variant, findings in judged)

    def _filtered(self, design: Design, findings: tuple[Finding, ...]) -> tuple[Finding, ...]:
        ordered = sorted(findings, key=lambda finding: finding.waived)
        return tuple(finding for finding in ordered if self.bar.passes_filters(finding, _titles(design, finding)))

    def _fill(self) -> None:
        kept = self._chosen_key
        with QSignalBlocker(self.table):
            self.table.clearSpans()
            self._sync_rows()
            for place, row in enumerate(self._rows):
                if row.finding is None:
                    self._fill_heading(place, row)
                    self._row_contents[place] = None
                    continue
                content = row.finding, self._objects(row.design, row.finding)
                if self._row_contents[place] != content:
                    self._row_contents[place] = content
                    self._fill_row(place, *content)
            self.table.clearSelection()
            again = next((place for place, row in enumerate(self._rows) if kept is not None and row.key == kept), -1)
            self.table.setCurrentCell(again, _SEVERITY if again >= 0 else -1)
            if again >= 0:
                self.table.selectRow(again)
        self._fit_rows()
        self._update_actions()

    def _sync_rows(self) -> None:
        """Insert and remove rows by diffing, so that unchanged rows need no rewriting."""
        before = [content and (content[0].rule, content[0].subjects) for content in self._row_contents]
        wanted = [row.finding and (row.finding.rule, row.finding.subjects) for row in self._rows]
        for _, start, end, first, last in reversed(SequenceMatcher(None, before, wanted).get_opcodes()):
            more = (last - first) - (end - start)
            if more > 0:
                self.table.model().insertRows(end, more)
                self._row_contents[end:end] = [None] * more
            elif more < 0:
                self.table.model().removeRows(end + more, -more)
                del self._row_contents[end + more : end]

    def _fill_heading(self, place: int, row: ProblemRow) -> None:
        """Fill a heading that spans all columns and is skipped by keyboard navigation."""
        for column in range(1, self.table.columnCount()):
            self.table.takeItem(place, column)
        cell = self._cell(self._context.text(row.heading), Role.DIM)
        cell.setFont(interface_font(9.0, Face.SEMIBOLD))
        cell.setFlags(Qt.ItemFlag.NoItemFlags)
        self.table.setItem(place, _SEVERITY, cell)
        self.table.setSpan(place, _SEVERITY, 1, self.table.columnCount())

    def _fill_row(self, row: int, finding: Finding, objects: str) -> None:
        role = Role.FAINT if finding.waived else Role.TEXT
        name = self._context.text(severity_name(finding.severity))
        severity = self._cell(name, Role.FAINT if finding.waived else SEVERITY_ROLE[finding.severity])
        severity.setIcon(self._icons[finding.severity])
        severity.setFont(interface_font(9.0, Face.SEMIBOLD))
        what = self._context.text(finding.message)
        if finding.waived:
            what = self._context.text(msg("You accepted this: {text}", text=what))
        remedy = self._cell(self._context.text(finding.remedy), Role.DIM)
        cells = (
            severity,
            self._cell(objects, role),
            self._cell(what, role),
            remedy,
            self._cell(finding.rule, Role.FAINT),
        )
        for column, cell in enumerate(cells):
            self.table.setItem(row, column, cell)

    def _objects(self, design: Design, finding: Finding, most: int = _ROW_NAMES) -> str:
        """List only the first subjects; wrapping hundreds of names would take longer than the check."""
        subjects = [subject for subject in finding.subjects if subject in design.by_id]
        shown = subjects if len(subjects) <= most + 1 else subjects[:most]
        rest = (msg_n("{n} more", "{n} more", len(subjects) - most),) if len(shown) < len(subjects) else ()
        return ", ".join(map(self._context.text, (*titles_of(design, shown), *rest) or (msg("Cluster"),)))

    def _cell(self, text: str, role: Role) -> QTableWidgetItem:
        item = QTableWidgetItem(text)
        item.setForeground(self._context.colour(role))
        item.setTextAlignment(Qt.AlignmentFlag.AlignLeft | Qt.AlignmentFlag.AlignVCenter)
        return item

    def _on_column_resized(self, column: int, _before: int, width: int) -> None:
        """Rewrap the texts; a stretched column reports its new width before the table has it."""
        self._fit_rows({column: width})

    def _fit_rows(self, widths: Mapping[int, int] = MappingProxyType({})) -> None:
        """Make each row as high as its texts. ``widths`` overrides the table's column widths."""
        metrics, before, self._heights = QFontMetrics(self.table.font()), self._heights, {}
        rooms = [
            (column, widths.get(column, self.table.columnWidth(column)) - _CELL_EDGES)
            for column in (_OBJECT, _DESCRIPTION, _REMEDY)
        ]
        heights = []
        for row in range(self.table.rowCount()):
            height = 0
            for column, room in rooms:
                item = self.table.item(row, column)
                if item is not None and room > 20:
                    text = item.text()
                    whole = self._heights[text, room] = before.get((text, room)) or _wrapped_height(metrics, text, room)
                    height = max(height, whole)
            heights.append(max(_ROW, height + _ROW_EDGES))
        self._set_heights(heights)

    def _set_heights(self, heights: Sequence[int]) -> None:
        """Set all heights with signals blocked; otherwise the table would lay out and paint a second time."""
        other = [(row, height) for row, height in enumerate(heights) if height != self.table.rowHeight(row)]
        if other:
            with QSignalBlocker(self.table.verticalHeader()):
                for row, height in other:
                    self.table.setRowHeight(row, height)
            self.table.doItemsLayout()

    def _chosen_row(self) -> ProblemRow | None:
        place = self.table.currentRow()
        return self._rows[place] if 0 <= place < len(self._rows) and self.table.selectedItems() else None

    def _update_actions(self) -> None:
        row, finding = self._chosen_row(), self.chosen
        self._chosen_key = None if row is None else row.key
        self.bar.offer(finding, has_fix=finding is not None and self._has_fix(finding))

    def _has_fix(self, finding: Finding) -> bool:
        project, design_id = self._controller.project, self._controller.design_id

        return not finding.waived and fix_for(project, design_id, finding.rule, finding.subjects) is not None

    def _show_chosen(self) -> None:
        row = self._chosen_row()
        if row is None or row.finding is None:
            return
        if row.design.id == self._controller.design_id:
            self.shown.emit(row.finding.subjects)
        else:
            # Switching variants rebuilds the list, so wait until the table has handled the click.
            QTimer.singleShot(0, self, partial(self._show_in_variant, row.design.id, row.finding.subjects))

    def _show_in_variant(self, design_id: str, subjects: tuple[str, ...]) -> None:
        """Switch to the finding's variant and reveal its subjects."""
        if any(design.id == design_id for design in self._controller.project.designs):
            self._controller.show_design(design_id)
            self.shown.emit(subjects)

    def _show_again(self, item: QTableWidgetItem) -> None:
        """Reveal the subjects on a click on the selected row, since the selection may have changed elsewhere."""
        finding = self.chosen
        if finding is None or item.row() != self.table.currentRow():
            return
        if self._controller.selection != finding.subjects:
            self.shown.emit(finding.subjects)

    def _explanation(self) -> FieldHelp | None:
        design, finding = self._controller.design, self.chosen
        if design is None or finding is None:
            return None
        return explanation_of(self._context, finding, self._objects(design, finding, _EXPLAINED_NAMES))

    def _copy(self) -> None:
        if (explanation := self._explanation()) is not None:
            QGuiApplication.clipboard().setText(explanation.spoken)

    def _open_menu(self, position: QPoint) -> None:
        finding = self.chosen
        if self.table.itemAt(position) is None or finding is None:
            return
        menu = QMenu(self)
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        if offers_wizard(finding):
            menu.addAction(self._context.text(msg("Configure Cluster Enabler…"))).triggered.connect(self.wizard_asked)
        if self._has_fix(finding):
            menu.addAction(self._context.text(msg_in("action", "Fix"))).triggered.connect(self.ask_fix)
        accept = msg("Revoke waiver") if finding.waived else msg("Accept with justification…")
        menu.addAction(self._context.text(accept), self.ask_accept)
        menu.addAction(self._context.text(msg("Copy finding")), self._copy)
        menu.addAction(f"{self.bar.explain.text()}\tF1", self.explain)
        menu.popup(self.table.viewport().mapToGlobal(position))


def _titles(design: Design, finding: Finding) -> Iterator[Message | str]:
    """Lazily yield the names of all the finding's subjects."""
    yield from titles_of(design, (subject for subject in finding.subjects if subject in design.by_id)) or (
        msg("Cluster"),
    )


def _wrapped_height(metrics: QFontMetrics, text: str, width: int) -> int:
    return metrics.boundingRect(QRect(0, 0, width, 2000), Qt.TextFlag.TextWordWrap, text).height()


def _untinted(pixmap: QPixmap) -> QIcon:
    """Return an icon that keeps its severity colours in a selected row."""
    icon = QIcon(pixmap)
    icon.addPixmap(pixmap, QIcon.Mode.Selected)
    return icon
