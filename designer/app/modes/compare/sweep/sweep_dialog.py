"""The Explore configurations dialog: downtime against cost for each configuration, and the Pareto front."""

from functools import partial

from PySide6.QtCore import QModelIndex
from PySide6.QtGui import QCloseEvent
from PySide6.QtWidgets import QCheckBox, QHBoxLayout, QMenu, QProgressBar, QSpinBox, QSplitter, QWidget

from designer.analysis.lookups import oldest_era
from designer.app.document.document_controller import DocumentController
from designer.app.layouts import STRETCH, column, container, gap, grows, row, splitter, stack
from designer.app.modes.chart_view import ChartView
from designer.app.modes.compare.sweep.sweep_job import SweepJob
from designer.app.modes.compare.sweep.sweep_rows import OWN, headings, rows_of, summary, sweep_chart, varies_storage
from designer.app.runtime.background import JobOutcome
from designer.app.services.context import AppContext
from designer.app.services.notices import Notice, NoticeSeverity
from designer.app.widgets.dialog import Dialog
from designer.app.widgets.fact_table import FactTable
from designer.app.widgets.parts import PADDING, EmptyState, pad_spin_box, plain_label, push_button, secondary_button
from designer.base.errors import DesignerError
from designer.base.texts import Message, msg, msg_in, msg_n
from designer.comparison.decision import shape_label
from designer.comparison.sweep import Sweep, sweep_of
from designer.comparison.trade_off import DOWNTIME, VariantPoint, variant_points
from designer.drawing.graphics.ink import Face, Role
from designer.drawing.graphics.scene import Scene
from designer.editing.commands.reshape import AddShape
from designer.model.design import Design
from designer.model.era import Era
from designer.planning.advice import products_for
from designer.planning.reshape import Shape, reshape, shape_of, shapes

CHANNEL = "own variants"
_MAX_NODES = 8
_DEFAULT_MAX_NODES = 2
_COLUMNS = (68, 182, 68, 62, 84, 106, 106, 106, 56)
_COLUMNS_WITH_STORAGE = (60, 116, 92, 56, 56, 80, 106, 106, 106, 56)


class SweepDialog(Dialog):
    """Modeless, so that several configurations can be opened in turn."""

    def __init__(self, controller: DocumentController, context: AppContext, parent: QWidget | None = None) -> None:
        super().__init__(parent, "sweepDialog", context.text(msg("Explore configurations")), size=(1240, 640))
        self._controller = controller
        self._context = context
        self._design: Design | None = None
        self._sweep = Sweep((), "nodes", ())
        self._chosen: int | None = None
        self._is_filling = False
        self._own: tuple[VariantPoint, ...] = ()
        self.job = SweepJob(context.tasks, self)
        self.job.advanced.connect(self._show_progress)
        self._build()
        controller.document_changed.connect(self._show_state)
        controller.document_opened.connect(self.close)

    def show_design(self, design: Design) -> None:
        """Select the design to sweep, stopping a running sweep of another design."""
        if self._design is not None and self._design == design:
            return
        self.job.stop()
        self.job.points = ()
        self._design = design
        try:
            own = shape_of(design)
            self.primary.setValue(max(_DEFAULT_MAX_NODES, min(own.primary, _MAX_NODES)))
            self.secondary.setValue(max(_DEFAULT_MAX_NODES, min(own.secondary, _MAX_NODES)))
        except DesignerError:
            pass
        self._sweep, self._chosen, self._own = Sweep((), "nodes", ()), None, ()
        self._title.setText(self._context.text(msg("Variant {label}", label=design.label)))
        self._offer_products(design)
        self._update_count()
        self._show_progress()

    def start(self) -> None:
        """Evaluate all configurations up to the entered node counts."""
        design, wanted = self._design, self._shapes()
        if design is None or not wanted:
            return
        self._chosen = None
        project = self._controller.project
        self.job.start(design, wanted, project.reliability, project.prices)
        self._context.tasks.submit(
            CHANNEL,
            partial(variant_points, project.designs, project.reliability, project.prices),
            self._on_variants_placed,
        )

    def open_point(self) -> None:
        """Add the selected configuration as a new variant, in one undo step."""
        design, at = self._design, self._chosen
        if design is None or at is None:
            return
        point = self._sweep.points[at]
        silent = tuple(node.name for node in reshape(design, point.shape).nodes if node.votes == 0)
        command = AddShape(design.id, point.shape, self._context.text(shape_label(point.shape, silent)))
        new_id = command.new_id(self._controller.project)
        if self._controller.run(command):
            self._controller.show_design(new_id)
            label = self._controller.project.design(new_id).label
            self._controller.notify(Notice(msg("“{label}” was added as a variant.", label=label), NoticeSeverity.DONE))

    def closeEvent(self, event: QCloseEvent) -> None:
        self.job.stop()
        super().closeEvent(event)

    def reject(self) -> None:
        self.job.stop()
        super().reject()

    # Building

    def _build(self) -> None:
        text = msg("Evaluates every combination of node count per site, witness and vote assignment.")
        self._empty = EmptyState(self._context, "git-compare", msg("No results yet"), text)
        self._stack = stack(self._empty, self._build_results())
        self.setLayout(column(self._build_head(), grows(self._stack), self._build_foot(), margins=16, spacing=PADDING))

    def _build_head(self) -> QHBoxLayout:
        self._title = plain_label(self._context, "", points=10.5, face=Face.SEMIBOLD)
        label = plain_label(self._context, msg("Maximum nodes"), role=Role.DIM)
        self.primary, self.secondary = QSpinBox(), QSpinBox()
        names = (msg("Maximum nodes at the primary site"), msg("Maximum nodes at the secondary site"))
        for spin, name in zip((self.primary, self.secondary), names, strict=True):
            spin.setRange(1, _MAX_NODES)
            spin.setValue(_DEFAULT_MAX_NODES)
            spin.setToolTip(self._context.text(name))
            spin.setAccessibleName(self._context.text(name))
            spin.valueChanged.connect(self._update_count)
            pad_spin_box(spin)
        self.products = QMenu(self)
        self.storage = secondary_button(self._context, msg("Storage: as designed"), icon="database")
        self.storage.setMenu(self.products)
        self._number = plain_label(self._context, "", role=Role.DIM)
        self.progress = QProgressBar()
        self.progress.setFixedWidth(160)
        self.progress.setTextVisible(False)
        self.begin = push_button(
            self._context, msg_in("action", "Evaluate"), self.start, icon="player-play", accent=True
        )
        self.begin.setDefault(True)
        tip = msg("Stops and keeps the results so far")
        self.cancel = push_button(self._context, msg_in("action", "Stop"), self.job.stop, tip=tip)
        plus = plain_label(self._context, "+", role=Role.DIM)
        choices = (label, self.primary, plus, self.secondary, self.storage, self._number)
        return row(self._title, gap(PADDING), *choices, STRETCH, self.progress, self.begin, self.cancel, spacing=8)

    def _build_results(self) -> QSplitter:
        self.chart = ChartView(self._context, fills=True)
        self.chart.chosen.connect(self._choose_key)
        self.only_front = QCheckBox(self._context.text(msg("Pareto-optimal only")))
        self.only_front.toggled.connect(self._show_rows)
        self.table = FactTable(self._context, "sweepTable", msg("All evaluated variants"))
        self.table.selectionModel().currentChanged.connect(self._choose_row)
        self.table.doubleClicked.connect(self._open_row)
        across = splitter(self.chart, container(column(self.only_front, grows(self.table))))
        across.setStretchFactor(0, 1)
        across.setStretchFactor(1, 0)
        across.setSizes([346, 862])
        return across

    def _build_foot(self) -> QHBoxLayout:
        self.summary_label = plain_label(self._context, "", points=9.5, role=Role.DIM, wrap=True)
        tip = msg("Adds the selected variant to the project; Undo removes it")
        self.adopt = push_button(self._context, msg("Open as a new variant"), self.open_point, accent=True, tip=tip)
        close = push_button(self._context, msg_in("action", "Close"), self.close)
        for button in (self.adopt, close, self.cancel):
            button.setAutoDefault(False)
        return row(grows(self.summary_label), self.adopt, close, spacing=8)

    def _offer_products(self, design: Design) -> None:
        self.products.clear()
        for product in products_for(oldest_era(design) or Era.W2025):
            action = self.products.addAction(product.label)
            action.setData(product.id)
            action.setCheckable(True)
            action.toggled.connect(self._update_count)
            action.toggled.connect(self._show_state)

    @property
    def _product_ids(self) -> tuple[str, ...]:
        return tuple(action.data() for action in self.products.actions() if action.isChecked())

    # Display

    def _on_variants_placed(self, outcome: JobOutcome[tuple[VariantPoint, ...]]) -> None:
        """Plot the project's own variants as they were when the sweep started."""
        self._own = outcome.value or ()
        self._draw()

    def _shapes(self) -> tuple[Shape, ...]:
        if self._design is None:
            return ()
        try:
            return shapes(self._design, self.primary.value(), self.secondary.value(), self._product_ids)
        except DesignerError as refusal:
            self._show_status(refusal.message)
            return ()

    def _update_count(self) -> None:
        count, products = len(self._shapes()), len(self._product_ids)
        varied = msg_n("Storage: {n} product", "Storage: {n} products", products)
        self.storage.setText(self._context.text(varied if products else msg("Storage: as designed")))
        self._number.setText(self._context.text(msg_n("{n} variant", "{n} variants", count)) if count else "")
        self.begin.setEnabled(bool(count) and not self.job.is_running)

    def _show_progress(self) -> None:
        job = self.job
        self._sweep = sweep_of(job.points)
        self.progress.setRange(0, max(1, job.total))
        self.progress.setValue(len(job.points))
        self.progress.setVisible(job.is_running)
        self.cancel.setVisible(job.is_running)
        self.begin.setVisible(not job.is_running)
        self.begin.setEnabled(not job.is_running)
        for field in (self.primary, self.secondary, self.storage):
            field.setEnabled(not job.is_running)
        self._stack.setCurrentIndex(1 if job.points or job.is_running else 0)
        self._show_rows()
        self._show_state()

    def _show_rows(self) -> None:
        rows = rows_of(self._context, self._sweep, only_front=self.only_front.isChecked())
        self._is_filling = True
        self.table.facts.show(headings(self._context, self._sweep), rows)
        widths = _COLUMNS_WITH_STORAGE if varies_storage(self._sweep) else _COLUMNS
        self.table.fit_headings(dict(enumerate(widths)))
        self.table.set_widths(widths, stretch=-1)
        self.table.fit_heights(dict(enumerate(widths)))
        at = next((number for number, row in enumerate(rows) if row.key == str(self._chosen)), None)
        if at is not None:
            self.table.setCurrentIndex(self.table.facts.index(at, 0))
        self._is_filling = False
        self._draw()

    def _draw(self) -> None:
        sweep, chosen = self._sweep, self._chosen
        front = ", ".join(self._context.text(summary(sweep.points[at])) for at in sweep.front)

        def build_scene(width: float, height: float) -> Scene:
            return sweep_chart(self._context.lettering, sweep, chosen, self._own, width=width, height=height)

        self.chart.show_chart(build_scene, self._context.text(msg("Pareto-optimal: {points}", points=front or "–")))

    def _show_state(self) -> None:
        is_same = self._is_current()
        self.adopt.setEnabled(self._chosen is not None and is_same)
        if self.job.fault is not None:
            self._show_status(self.job.fault)
        elif self._design is not None and not is_same:
            self._show_status(msg("The variant has changed; close the dialog and evaluate again to open a result."))
        elif self._chosen is not None:
            point = self._sweep.points[self._chosen]
            why = point.figure(DOWNTIME).cells[0].reason
            self._show_status(msg("{point}. {why}", point=summary(point), why=why))
        elif self._sweep.points:
            done = msg_n("{n} variant evaluated.", "{n} variants evaluated.", len(self._sweep.points))
            more = msg("Filled diamonds are Pareto-optimal; squares are this project's variants.")
            self._show_status(msg("{done} {more} {price}", done=done, more=more, price=self._sweep.price_reason))
        elif self._product_ids and self._shapes():
            self._show_status(msg("The project's VMs are placed on each ticked product; its variants are not changed."))
        elif self._shapes():
            self._show_status(
                msg("The project's VMs, storage and links are used as they are; its variants are not changed.")
            )

    def _is_current(self) -> bool:
        """Whether the design, the reliability inputs and the prices are unchanged since the sweep."""
        design, project = self._design, self._controller.project
        is_judged_so = not self.job.points or (self.job.typed, self.job.prices) == (project.reliability, project.prices)
        return design is not None and is_judged_so and any(other == design for other in project.designs)

    def _show_status(self, text: Message) -> None:
        self.summary_label.setText(self._context.text(text))

    def _choose_row(self, index: QModelIndex) -> None:
        key = self.table.key_at(index)
        if key and not self._is_filling:
            self._chosen = int(key)
            self._draw()
            self._show_state()

    def _choose_key(self, key: str) -> None:
        if key.startswith(OWN):
            own = next(variant for variant in self._own if key == f"{OWN}{variant.design}")
            self._show_status(msg("{label} is a variant of this project.", label=own.label))
            return
        rows = [row.key for row in self.table.facts.rows]
        if key not in rows:
            self.only_front.setChecked(False)
            rows = [row.key for row in self.table.facts.rows]
        self.table.setCurrentIndex(self.table.facts.index(rows.index(key), 0))

    def _open_row(self) -> None:
        if self.adopt.isEnabled():
            self.open_point()
