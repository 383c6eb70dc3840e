"""The right panel: the findings and the fields of the selection, or else what failures do to the design."""

from collections.abc import Callable

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QStackedWidget

from designer.analysis.finding import Finding
from designer.app.document.document_controller import DocumentChange, DocumentController
from designer.app.layouts import LEFT, STRETCH, aligned, column, extend, scroll_area
from designer.app.panels.findings.selection_findings import SelectionFindings
from designer.app.panels.guide.design_summary import DesignSummary
from designer.app.panels.guide.example_note import ExampleNote
from designer.app.panels.guide.fabric_page import FabricPage
from designer.app.panels.guide.failure_cards import FailureCards
from designer.app.panels.properties.inspector import Inspector
from designer.app.services.context import AppContext
from designer.app.widgets.lazy_refresh import LazyRefresh
from designer.app.widgets.parts import PADDING, UNIT, Scrolled, push_button
from designer.base.texts import msg
from designer.editing.commands.distance import SetDistance
from designer.editing.commands.network import SetNetworkLayout
from designer.model.design import Design
from designer.model.labels.network_help import LAYOUT_MEANINGS
from designer.planning.network.fabrics import FabricSwitch
from designer.planning.network.layouts import suitable_layout


class GuidePanel(QStackedWidget):
    """Shows one page at a time: that of the whole design, the inspector, or a Fibre Channel switch."""

    play_asked = Signal(str, str)
    """The variant's id and the event."""
    replicas_asked = Signal()

    def __init__(
        self,
        controller: DocumentController,
        context: AppContext,
        inspector: Inspector,
        badged_findings: Callable[[], tuple[Finding, ...]],
    ) -> None:
        super().__init__()
        self._controller = controller
        self._context = context
        self._inspector = inspector
        self.example = ExampleNote(controller, context)
        self.failures = FailureCards(context)
        self.failures.setObjectName("failureCards")
        self.summary = DesignSummary(controller, context)
        self.settings = push_button(context, msg("All cluster settings…"), self._show_cluster_settings)
        self.add_network = push_button(context, msg("Add switches and VLANs"), self._add_network)
        layout = column(self.example, self.failures, self.summary, margins=PADDING, spacing=4 * UNIT)
        for link in (self.add_network, self.settings):
            link.setProperty("kind", "link")
        extend(layout, aligned(self.add_network, LEFT), aligned(self.settings, LEFT), STRETCH)
        self.page = scroll_area(Scrolled(layout), sideways=True)
        self.page.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        self.addWidget(self.page)
        self.example.follow_sample()
        self.addWidget(inspector)
        self.fabric = FabricPage(context)
        self.fabric.field_asked.connect(self._edit_field)
        self._fabric_index = self.addWidget(scroll_area(self.fabric))
        self.findings = SelectionFindings(controller, context, badged_findings)
        self.findings.listed_changed.connect(self._place_findings)
        self._place_findings()
        self._refresh = LazyRefresh(self)
        self._refresh.due.connect(self._show_design)
        self.failures.play_asked.connect(self.play_asked)
        self.summary.buttons["replicated"].clicked.connect(self.replicas_asked)
        self.summary.buttons["network"].clicked.connect(self._show_layout)
        self.summary.distance.entered.connect(self._set_distance)
        controller.document_changed.connect(self._follow_change)
        controller.selection_changed.connect(self._follow_selection)
        controller.design_shown.connect(self._start_over)
        self._start_over()

    def show_inspector(self) -> None:
        """Show the selection's properties, or the cluster settings, until the next selection or click on the canvas."""
        self.setCurrentWidget(self._inspector)

    def show_switch(self, design: Design, switch: FabricSwitch) -> None:
        self.fabric.show_switch(design, switch)
        self.setCurrentIndex(self._fabric_index)

    def _place_findings(self) -> None:
        self._inspector.show_header(self.findings, is_empty=not self.findings.listed)

    def _edit_field(self, element_id: str, path: str) -> None:
        self._controller.select((element_id,))
        self._inspector.edit_field(path)

    def follow_click(self) -> None:
        """Return to the page of the selection after a click on the canvas, which need not change the selection."""
        self._follow_selection()

    def _start_over(self) -> None:
        self.follow_click()
        self._refresh.ask()

    def _follow_change(self, change: DocumentChange) -> None:
        if change.alters(self._controller.design_id):
            self._refresh.ask()
            if self.currentIndex() == self._fabric_index:
                self._follow_selection()

    def _follow_selection(self) -> None:
        is_guiding = self._controller.design is not None and not self._controller.selection
        self.setCurrentWidget(self.page if is_guiding else self._inspector)

    def _show_design(self) -> None:
        if (design := self._controller.design) is None:
            return
        self.summary.show_design(design)
        self.add_network.setVisible(bool(design.nodes) and design.network_layout is None)
        self.add_network.setToolTip(self._context.text(LAYOUT_MEANINGS[suitable_layout(design)]))
        self.failures.setVisible(bool(design.vms))
        self.failures.evaluate(design)

    def _show_cluster_settings(self) -> None:
        self._controller.select(())
        self.show_inspector()
        self._inspector.focus_default()

    def _show_layout(self) -> None:
        self._show_cluster_settings()
        if (form := self._inspector.form) is not None and form.layout_choice is not None:
            form.layout_choice.box.setFocus(Qt.FocusReason.OtherFocusReason)

    def _add_network(self) -> None:
        if (design := self._controller.design) is not None:
            self._controller.run(SetNetworkLayout(design.id, suitable_layout(design)))

    def _set_distance(self, distance_km: int | None) -> None:
        if (design := self._controller.design) is not None:
            self._controller.break_merging()
            self._controller.run(SetDistance(design.id, distance_km))
