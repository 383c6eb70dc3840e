"""Action handlers for findings: navigate, apply a quick fix, add or remove a waiver."""

from functools import partial

from PySide6.QtWidgets import QWidget

from designer.analysis.finding import Finding
from designer.app.canvas.design_canvas import DesignCanvas
from designer.app.commands.actions import ActionSet
from designer.app.dialogs.waiver import WaiverDialog
from designer.app.document.document_controller import DocumentController, Mode
from designer.app.document.window_part import WindowPart
from designer.app.panels.side_panels import SidePanels
from designer.app.services.context import AppContext
from designer.app.services.notices import Notice, NoticeSeverity
from designer.base.texts import msg
from designer.editing.commands.variants import AddWaiver, RemoveWaiver
from designer.editing.quick_fixes.trade_offs import TRADE_OFFS
from designer.model.note import Waiver
lazy from designer.editing.fixes import fix_for


class ProblemHandlers(WindowPart):
    """Serves the panels that list findings and their keyboard shortcuts."""

    def __init__(
        self,
        controller: DocumentController,
        context: AppContext,
        canvas: DesignCanvas,
        *,
        panels: SidePanels,
        window: QWidget,
    ) -> None:
        super().__init__(controller, context, window)
        self._canvas = canvas
        self._panels = panels
        panels.each.subjects_shown.connect(self.show_subjects)
        canvas.host.badge_opened.connect(self.show_findings)
        panels.each.badged_findings = canvas.host.selected_findings
        panels.each.fix_asked.connect(self.fix)
        panels.each.waive_asked.connect(self.ask_waiver)
        panels.each.unwaive_asked.connect(self.unwaive)

    def bind(self, actions: ActionSet) -> None:
        actions.bind("tools.next_problem", partial(self._step, back=False))
        actions.bind("tools.previous_problem", partial(self._step, back=True))
        each = self._panels.each
        actions.bind("tools.fix", lambda: each.problems.ask_fix())  # noqa: PLW0108 - the panel is built lazily

    def show_subjects(self, subjects: tuple[str, ...]) -> None:
        """Select the subjects of a finding and scroll them into view."""
        self._controller.select(subjects)
        self._canvas.reveal(subjects)

    def show_findings(self) -> None:
        """Open the right panel, which explains the findings of the element whose badge was clicked."""
        self._panels.show_panel("right", "inspector")

    def fix(self, finding: Finding) -> None:
        """Run the quick fix as one undo step. Its notice goes with the next edit, so Undo takes back nothing else."""
        controller, words = self._controller, self._context.wording
        command = fix_for(controller.project, controller.design_id, finding.rule, finding.subjects, words=words)
        if command is None:
            return
        done = msg("Applied: {fix}.", fix=command.label(controller.project))
        controller.break_merging()
        if controller.run(command):
            trade_off = TRADE_OFFS.get(finding.rule)
            controller.confirm_edit(Notice(done, NoticeSeverity.DONE, trade_off, undo=controller.undo))

    def ask_waiver(self, finding: Finding) -> None:
        """Ask for the justification of a waiver."""
        dialog = WaiverDialog(self._context, finding, self._window)
        dialog.accepted.connect(partial(self._waive, dialog))
        dialog.open_once()

    def unwaive(self, finding: Finding) -> None:
        """Remove the waiver that covers the finding."""
        design = self._controller.design
        if design is None:
            return
        for waiver in design.waivers:
            covers = not waiver.subjects or set(finding.subjects) <= set(waiver.subjects)
            if waiver.rule == finding.rule and covers:
                self._controller.run(RemoveWaiver(design.id, waiver.rule, waiver.subjects))
                return

    def _step(self, *, back: bool) -> None:
        """Go to the next or previous finding."""
        self._controller.set_mode(Mode.DESIGN)
        self._panels.show_panel("bottom", "problems")
        self._panels.each.problems.step(back=back)

    def _waive(self, dialog: WaiverDialog) -> None:
        waiver: Waiver = dialog.waiver()
        self._context.preferences.author = waiver.owner
        self._controller.run(AddWaiver(self._controller.design_id, waiver))
