"""Action handlers for findings: navigate, apply a quick fix, add or remove a waiver."""

from functools import partial
from typing import TYPE_CHECKING

from PySide6.QtWidgets import QWidget

from designer.analysis.finding import Finding
from designer.app.canvas.design_canvas import DesignCanvas
from designer.app.commands.actions import ActionSet
from designer.app.dialogs.waiver import WaiverDialog
from designer.app.document.applying_fixes import apply_fix
from designer.app.document.document_controller import DocumentController, Mode
from designer.app.document.window_part import WindowPart
from designer.app.panels.side_panels import SidePanels
from designer.app.services.context import AppContext
from designer.editing.commands.variants import AddWaiver, RemoveWaiver
from designer.model.note import Waiver

if TYPE_CHECKING:
    from designer.app.dialogs.quick_fix import FixDialog
    from designer.app.dialogs.waiver import WaiverDialog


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
        panels.each.fix_asked.connect(self.show_fix)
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

    def show_findings(self, findings: tuple[Finding, ...]) -> None:
        """Open Problems with these findings at the top, and select the first."""
        self._panels.show_panel("bottom", "problems")
        self._panels.each.problems.show_first(findings)

    def show_fix(self, finding: Finding) -> None:
        """Show what a quick fix would change."""
        from designer.editing.fixes import fix_for  # noqa: PLC0415 - loads the failure analysis

        project, design_id = self._controller.project, self._controller.design_id
        command = fix_for(project, design_id, finding.rule, finding.subjects, words=self._context.wording)
        if command is None:
            return
        from designer.app.dialogs.quick_fix import FixDialog  # noqa: PLC0415 - loads the comparison package

        dialog = FixDialog(self._context, project, design_id, finding=finding, command=command, parent=self._window)
        dialog.accepted.connect(partial(self._fix, dialog))
        dialog.open_once()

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
        """Go to the next or previous finding; from an element that the user selected, to those of its badge."""
        self._controller.set_mode(Mode.DESIGN)
        self._panels.show_panel("bottom", "problems")
        problems = self._panels.each.problems
        is_stepping = problems.chosen is not None and set(self._controller.selection) <= set(problems.chosen.subjects)
        badged = () if is_stepping else self._canvas.host.selected_findings()
        if badged:
            problems.show_first(badged)
        else:
            problems.step(back=back)

    def _fix(self, dialog: "FixDialog") -> None:
        apply_fix(self._controller, dialog.command, dialog.cost)

    def _waive(self, dialog: "WaiverDialog") -> None:
        waiver: Waiver = dialog.waiver()
        self._context.preferences.author = waiver.owner
        self._controller.run(AddWaiver(self._controller.design_id, waiver))
