"""What-if dialog for another Windows version on all nodes: changed settings, new and resolved findings."""

from functools import partial

from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QWidget

from designer.analysis.finding import Finding
from designer.analysis.version_change import VersionChange, pack_of, version_change_effects
from designer.app.document.document_controller import DocumentController
from designer.app.layouts import STRETCH, column, grows, row, stack
from designer.app.runtime.background import JobOutcome
from designer.app.services.context import AppContext
from designer.app.services.notices import Notice, NoticeSeverity
from designer.app.widgets.dialog import Dialog
from designer.app.widgets.fact_table import FactCell, FactRow, FactTable
from designer.app.widgets.parts import EmptyState, plain_label, secondary_button
from designer.app.widgets.version_box import VersionBox
from designer.base.texts import msg, msg_in
from designer.drawing.graphics.ink import Role
from designer.editing.requirements.commands import AddOnOtherVersion
from designer.model.design import Design, oldest_era
from designer.model.era import Era, facts

CHANNEL = "another era"
_WIDTHS = (92, 72, 0)


class VersionChangeDialog(Dialog):
    """Previews the effect of another Windows version, which the user can add as a new variant."""

    def __init__(
        self, controller: DocumentController, context: AppContext, design: Design, parent: QWidget | None = None
    ) -> None:
        super().__init__(parent, "anotherEra", context.text(msg("Another Windows version")), size=(720, 480))
        self._controller = controller
        self._context = context
        self._design = design
        self.era = VersionBox(context)
        self.era.setFixedWidth(240)
        name = context.text(msg("If all servers of {label} ran", label=design.label))
        self.era.setAccessibleName(name)
        present = oldest_era(design)
        for era in Era:
            if era is not present:
                self.era.addItem(facts(era).label, era)
        self.era.setCurrentIndex(self.era.count() - 1)
        self.summary_label = plain_label(context, "", role=Role.DIM, wrap=True)
        self.table = FactTable(context, "eraFindings", msg("New and resolved findings"))
        self.table.show_headings(msg_in("column", "Change"), msg("Rule"), msg("Description"))
        text = msg("No findings are added or resolved.")
        self._stack = stack(self.table, EmptyState(context, "shield-check", msg("Same findings"), text))
        self._build(name)
        self.era.currentIndexChanged.connect(self._evaluate)
        self._evaluate()

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._fit_table()

    @property
    def _era(self) -> Era:
        return Era(self.era.currentData())  # Qt returns the enum as a string

    def add_variant(self) -> None:
        """Add the changed design as a new variant, in one undo step."""
        era = self._era
        label = msg("{label} on {os}", label=self._design.label, os=facts(era).label)
        if self._controller.run(AddOnOtherVersion(self._design.id, era, self._context.text(label))):
            added = self._controller.project.designs[-1]
            self._controller.show_design(added.id)
            self._controller.notify(
                Notice(msg("“{label}” was added as a variant.", label=added.label), NoticeSeverity.DONE)
            )
            self.accept()

    # Layout

    def _build(self, name: str) -> None:
        head = row(plain_label(self._context, name), self.era, STRETCH, spacing=8)
        tip = msg("Add it as a new variant for comparison")
        self.add = secondary_button(self._context, msg("Add as a variant"), self.add_variant, icon="plus", tip=tip)
        close = secondary_button(self._context, msg_in("action", "Close"), self.reject)
        foot = row(STRETCH, self.add, close, spacing=8)
        self.setLayout(column(head, self.summary_label, grows(self._stack), foot, margins=16, spacing=12))

    # Results

    def _evaluate(self) -> None:
        job = partial(version_change_effects, self._design, self._era)
        self._context.tasks.submit(
            CHANNEL, job, self._show_result, name=msg("Checking the design on another Windows version")
        )

    def _show_result(self, outcome: JobOutcome[VersionChange]) -> None:
        change = outcome.value
        if change is None:
            return
        pack, present = change.pack, pack_of(self._design)
        lines = []
        if change.taken_along:
            lines.append(msg("Also changes: {changes}.", changes=change.taken_along))
        if pack is not None and pack != present:
            lines.append(msg("The rules for {pack} apply.", pack=pack.title))
        self.summary_label.setText(" ".join(self._context.text(line) for line in lines))
        rows = [self._row(finding, comes=True) for finding in change.appear]
        rows += [self._row(finding, comes=False) for finding in change.disappear]
        self.table.facts.change(rows)
        self._stack.setCurrentIndex(0 if rows else 1)
        self._fit_table()

    def _row(self, finding: Finding, *, comes: bool) -> FactRow:
        text = self._context.text
        description = text(finding.message)
        word = msg_in("finding", "new") if comes else msg_in("finding", "resolved")
        role = Role.FAILED if comes else Role.ONLINE
        hint = f"{description}\n{text(finding.remedy)}\n{text(finding.source_text)}"
        return FactRow(
            (
                FactCell(text(word), role, letter="+" if comes else "−", background=role),
                FactCell(finding.rule, bold=True),
                FactCell(description, hint=hint, wraps=True),
            )
        )

    def _fit_table(self) -> None:
        self.table.set_widths(_WIDTHS, stretch=2)
        self.table.fit_heights({2: self.table.viewport().width() - sum(_WIDTHS)})
