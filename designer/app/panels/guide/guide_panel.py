"""The right panel: the guide while nothing is selected, otherwise the inspector."""

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QStackedWidget

from designer.app.commands.actions import ActionSet
from designer.app.document.applying_fixes import apply_fix
from designer.app.document.document_controller import DocumentChange, DocumentController, Mode
from designer.app.layouts import LEFT, STRETCH, aligned, column, extend, scroll_area
from designer.app.panels.guide.design_summary import DesignSummary
from designer.app.panels.guide.fabric_page import FabricPage
from designer.app.panels.guide.failure_cards import FailureCards
from designer.app.panels.guide.step_list import StepList
from designer.app.panels.guide.verdict_lines import VerdictLines
from designer.app.panels.properties.inspector import Inspector
from designer.app.services.context import AppContext
from designer.app.widgets.lazy_refresh import LazyRefresh
from designer.app.widgets.parts import PADDING, UNIT, Scrolled, push_button
from designer.base.replace import replace
from designer.base.texts import msg
from designer.editing.commands.distance import SetDistance
from designer.editing.commands.network import SetNetworkLayout
from designer.editing.next_steps import FAILOVER, NextStep, next_steps
from designer.model.design import Design
from designer.model.labels.network_help import LAYOUT_MEANINGS
from designer.planning.network.fabrics import FabricSwitch
from designer.planning.network.layouts import suitable_layout


class GuidePanel(QStackedWidget):
    """The verdicts of the guide stay in sight above the inspector."""

    play_asked = Signal(str, str)
    """The variant's id and the event."""
    migration_asked = Signal(str)
    """The id of the VM to migrate."""
    vms_asked = Signal()
    replicas_asked = Signal()

    def __init__(
        self, controller: DocumentController, context: AppContext, actions: ActionSet, inspector: Inspector
    ) -> None:
        super().__init__()
        self._controller = controller
        self._context = context
        self._inspector = inspector
        self._is_drawing = False
        """Whether the shown variant lacked something, until its last step is taken."""
        self._steps: tuple[NextStep, ...] = ()
        self._fixed: dict[str, NextStep] = {}
        """The fixes taken keep their rows, so that no other button moves under the pointer."""
        self.failures, self.steps = FailureCards(context), StepList(context)
        self.failures.setObjectName("failureCards")
        self.summary = DesignSummary(controller, context)
        self.settings = push_button(context, msg("All cluster settings…"), self._show_cluster_settings)
        self.add_network = push_button(context, msg("Add switches and VLANs"), self._add_network)
        layout = column(self.failures, self.steps, self.summary, margins=PADDING, spacing=4 * UNIT)
        for link in (self.add_network, self.settings):
            link.setProperty("kind", "link")
        extend(layout, aligned(self.add_network, LEFT), aligned(self.settings, LEFT), STRETCH)
        self.page = scroll_area(Scrolled(layout), sideways=True)
        self.page.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        self.addWidget(self.page)
        self.addWidget(inspector)
        self.fabric = FabricPage(context)
        self.fabric.field_asked.connect(self._edit_field)
        self._fabric_index = self.addWidget(scroll_area(self.fabric))
        self.verdicts = self._add_verdicts()
        self._refresh = LazyRefresh(self)
        self._refresh.due.connect(self._show_design)
        self.failures.play_asked.connect(self.play_asked)
        self.failures.answered.connect(self._follow_site_verdict)
        self.steps.taken.connect(self._take)
        self._connect_summary()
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

    def _edit_field(self, element_id: str, path: str) -> None:
        self._controller.select((element_id,))
        self._inspector.edit_field(path)

    def follow_click(self) -> None:
        """Return to the page of the selection after a click on the canvas, which need not change the selection."""
        self._follow_selection()

    def tick_last_step(self) -> None:
        """End the list of a design that has just been drawn, however its migration was started."""
        design = self._controller.design
        if design is None or not self._is_drawing:
            return
        *parts, play = next_steps(design, self._context.wording)
        if not any(step.is_due for step in parts):
            self._is_drawing = False
            self._fixed = {play.id: replace(play, is_done=True)}
            self._refresh.ask()

    def _connect_summary(self) -> None:
        self.summary.buttons["workload"].clicked.connect(self.vms_asked)
        self.summary.buttons["replicated"].clicked.connect(self.replicas_asked)
        self.summary.distance.entered.connect(self._set_distance)
        self.summary.buttons["targets"].clicked.connect(self._ask_targets)
        self.summary.buttons["network"].clicked.connect(self._show_layout)

    def _add_verdicts(self) -> VerdictLines:
        verdicts = VerdictLines(self._context)
        self._inspector.show_above(verdicts)
        self.failures.answered.connect(verdicts.show_answers)
        self.failures.answered.connect(self._inspector.place_page)
        verdicts.next_steps.clicked.connect(self._show_steps)
        return verdicts

    def _start_over(self) -> None:
        self._fixed.clear()
        self._is_drawing = False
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
        steps = next_steps(design, self._context.wording)
        if any(step.is_due for step in steps[:-1]):
            self._is_drawing = True
            self._fixed.clear()
        self._steps = steps
        self._list_steps(design)
        self.summary.show_design(design)
        self.verdicts.next_steps.setVisible(self._is_drawing)
        self.summary.setVisible(not self._is_drawing)
        self.add_network.setVisible(bool(design.nodes) and design.network_layout is None)
        self.add_network.setToolTip(self._context.text(LAYOUT_MEANINGS[suitable_layout(design)]))
        self.failures.evaluate(design)

    def _list_steps(self, design: Design) -> None:
        """List all steps while drawing. Afterwards a drawn design keeps only what is still on offer."""
        *parts, play = self._steps
        fixed = [step for step in self._fixed.values() if all(step.id != part.id for part in parts)]
        offers = [step for step in parts if step.is_optional and design.platform is not None]
        rows = (*parts, *fixed, play) if self._is_drawing else (*offers, *fixed)
        self.steps.show_steps(rows)
        self.steps.setVisible(bool(rows))

    def _follow_site_verdict(self, design: Design) -> None:
        """Tick automatic site failover only while the card says so: its fix does not remove every obstacle."""
        from designer.comparison.summary.if_this_fails import is_site_failover_automatic  # noqa: PLC0415 - loaded

        if (step := self._fixed.get(FAILOVER)) is not None and design is self._controller.design:
            self._fixed[FAILOVER] = replace(step, is_done=is_site_failover_automatic(design))
            self._list_steps(design)

    def _show_steps(self) -> None:
        self._controller.select(())
        self._follow_selection()

    def _take(self, step_id: str, count: int) -> None:
        design = self._controller.project.design(self._controller.design_id)
        step = next(step for step in next_steps(design, self._context.wording, vms=count) if step.id == step_id)
        self._controller.select(())
        if step.command is not None and step.is_fix:
            self._fixed[step.id] = replace(step, is_done=step.id != FAILOVER, command=None)
            apply_fix(self._controller, step.command, step.cost)
        elif step.command is not None:
            self._controller.break_merging()
            self._controller.run(step.command)
        else:
            self.tick_last_step()
            self.migration_asked.emit(next((vm for vm in design.vms if vm.is_vm), design.vms[0]).id)

    def _show_cluster_settings(self) -> None:
        self._controller.select(())
        self.show_inspector()
        self._inspector.focus_default()

    def _ask_targets(self) -> None:
        self._controller.set_mode(Mode.REQUIREMENTS)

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
