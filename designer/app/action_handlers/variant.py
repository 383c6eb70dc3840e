"""Action handlers for variants."""

from functools import partial
from typing import TYPE_CHECKING

from PySide6.QtCore import Signal

from designer.app.commands.actions import ActionSet
from designer.app.document.document_controller import Mode
from designer.app.document.window_part import WindowPart
from designer.app.services.notices import Notice
from designer.app.widgets.ask_text import TextPrompt
from designer.base.errors import DesignerError
from designer.base.texts import msg, one_per_line, sentences
from designer.editing.commands.variants import (
    AddDesign,
    AddEmptyDesign,
    DuplicateDesign,
    RecommendDesign,
    RemoveDesign,
    RenameDesign,
)
from designer.model.design_platform import USUAL_PLATFORM
from designer.persistence.clock import local_date

if TYPE_CHECKING:
    from designer.app.dialogs.new_cluster import NewClusterDialog
    from designer.app.runtime.background import JobOutcome
    from designer.comparison.proposal.propose import ProposedVariant
    from designer.model.design import Design
    from designer.model.project import Project


class VariantHandlers(WindowPart):
    """Adds, renames, recommends and removes variants."""

    proposed = Signal(object)
    """The ids of the variants that Compare is to show."""

    def bind(self, actions: ActionSet) -> None:
        actions.bind("variant.new", self.ask_new)
        actions.bind("variant.empty", self.add_empty)
        actions.bind("variant.enabler", self.configure_enabler)
        actions.bind("variant.storage", self.change_storage)
        actions.bind("variant.set_values", self.set_values)
        actions.bind("variant.release_values", self.release_values)
        actions.bind("variant.propose", self.propose)
        actions.bind("variant.reliability", self.show_reliability)
        actions.bind("variant.era", self.show_another_era)
        actions.bind("variant.swap_sites", self.swap_sites)
        actions.bind("variant.duplicate", self.duplicate)
        actions.bind("variant.rename", self.ask_label)
        actions.bind("variant.recommend", self.recommend)
        actions.bind("variant.delete", self.remove)
        actions.bind("variant.next", partial(self._show_adjacent, 1))
        actions.bind("variant.previous", partial(self._show_adjacent, -1))

    def ask_new(self) -> None:
        """Ask for variants of the shown design; open the wizard if it has no nodes at two sites to start from."""
        from designer.app.dialogs.variants.new_variant import NewVariantDialog  # noqa: PLC0415 - loads the report

        design = self._controller.design
        if design is None:
            self.ask_blueprints()
            return
        try:
            dialog = NewVariantDialog(self._controller, self._context, design, self._window)
        except DesignerError:
            self.ask_blueprints()
            return
        dialog.wizard_asked.connect(self.ask_blueprints)
        dialog.open_once()

    def set_values(self) -> None:
        """Stop the shown variant from following edits, as for a design that is ordered or built."""
        from designer.revision.regenerate import KeepValues  # noqa: PLC0415 - loads the analysis

        design = self._controller.design
        if design is not None and self._controller.run(KeepValues((design.id,), sets_all=True)):
            text = msg("The sizes and VM placement of {label} are frozen.", label=design.label)
            self._controller.notify(Notice(text))

    def release_values(self) -> None:
        from designer.revision.regenerate import Regenerate  # noqa: PLC0415 - loads the analysis

        self._controller.run(Regenerate((self._controller.design_id,), releases_sizes=True, releases_interval=True))

    def change_storage(self) -> None:
        """Open the dialog that changes the storage product of the shown variant."""
        from designer.app.dialogs.variants.storage_dialog import StorageDialog  # noqa: PLC0415 - loads the analysis

        if (design := self._controller.design) is not None:
            StorageDialog(self._controller, self._context, design, self._window).open_once()

    def ask_blueprints(self) -> None:
        """Open the new cluster wizard for another variant."""
        from designer.app.dialogs.new_cluster import NewClusterDialog  # noqa: PLC0415 - loads the engine and the report

        dialog = NewClusterDialog(self._context, self._window, self._controller)
        dialog.accepted.connect(partial(self._add, dialog))
        dialog.open_once()

    def configure_enabler(self) -> None:
        """Open the Cluster Enabler wizard for the shown variant."""
        from designer.app.dialogs.enabler_wizard.wizard import EnablerWizard  # noqa: PLC0415 - loads the analysis

        EnablerWizard(self._controller, self._context, self._window).open_once()

    def propose(self) -> None:
        """Search in the background; the status bar shows the progress, and cancels."""
        from designer.app.runtime.worker import report_progress  # noqa: PLC0415 - used with the process pool only
        from designer.comparison.proposal.propose import ProposalScope, propose  # noqa: PLC0415 - loads the analysis

        project, scope = self._controller.project, ProposalScope(shown=self._controller.design_id)
        job = partial(
            propose, project, scope, words=self._context.wording, progress=report_progress, today=local_date()
        )
        done = partial(self._add_proposal, project)
        self._context.tasks.submit("variant-proposal", job, done, name=msg("Proposing variants"), heavy=True)

    def _add_proposal(self, asked: "Project", outcome: "JobOutcome[tuple[ProposedVariant, ...]]") -> None:
        controller, proposal = self._controller, outcome.value
        if proposal is None:
            if outcome.refusal and not outcome.is_cancelled:
                controller.notify(Notice(outcome.refusal.message))
        elif asked is not controller.project:
            text = msg("The project changed during the search, so no variant was added.")
            controller.notify(Notice(text, action_text=msg("Propose variants"), action=self.propose, is_long=True))
        else:
            self._put_proposal(proposal)

    def _put_proposal(self, proposal: "tuple[ProposedVariant, ...]") -> None:
        from designer.app.document.size_texts import lost_prices_text  # noqa: PLC0415 - loads the analysis
        from designer.app.modes.compare.variant_menu import MAX_VARIANTS  # noqa: PLC0415 - a part of Compare
        from designer.comparison.proposal.propose import proposal_command  # noqa: PLC0415 - loads the analysis
        from designer.comparison.proposal.summary import proposal_summary  # noqa: PLC0415 - loads the analysis
        from designer.costs.lost_prices import lost_prices  # noqa: PLC0415 - loads the analysis

        controller = self._controller
        before, shown = controller.project, controller.design_id
        command = proposal_command(proposal)
        if not controller.run(command):
            return
        for proposed in proposal:
            if proposed.design and proposed.replaced and proposed.replaced.id == shown:
                controller.show_design(proposed.design.id)
        controller.set_mode(Mode.COMPARE)

        designs = controller.project.designs
        prices = controller.project.prices
        compared = {proposed.design.id for proposed in proposal if proposed.design}
        if len(compared) < MAX_VARIANTS:
            compared.add(before.chosen_id or controller.design_id)  # what the proposal is to be weighed against
        self.proposed.emit(tuple(design.id for design in designs if design.id in compared))

        reasons = [proposed.reason for proposed in proposal if proposed.reason]
        lost = []
        for old_id, successor in command.successors:
            if successor is not None:
                lost += lost_prices(before, controller.project, old_id, successor.id)
        lines = sentences(*proposal_summary(before, proposal), lost_prices_text(lost)), *reasons
        # With the same template, it replaces the notice of an earlier proposal.
        text = msg("{items}", items=one_per_line(*lines))

        def holds() -> bool:
            return controller.project.designs is designs and controller.project.prices is prices

        controller.notify(Notice(text, stands=True, holds=holds))

    def show_reliability(self) -> None:
        """Open the modeless dialog of MTBF and MTTR values, which all variants share."""
        from designer.app.modes.compare.tabs.reliability_dialog import show_reliability  # noqa: PLC0415 - loads the analysis

        show_reliability(self._controller, self._context, self._window)

    def show_another_era(self) -> None:
        """Show which results would change on another Windows version."""
        from designer.app.dialogs.version_change import VersionChangeDialog  # noqa: PLC0415 - loads the analysis

        design = self._controller.design
        if design is not None and design.nodes:
            VersionChangeDialog(self._controller, self._context, design, self._window).open_once()

    def swap_sites(self) -> None:
        """Make the other building the primary site, in all variants."""
        from designer.app.document.site_swap import swap_sites  # noqa: PLC0415 - loads the analysis

        swap_sites(self._controller, self._controller.design_id)

    def add_empty(self) -> None:
        """Add a variant with nothing in it and show it."""
        self._add_and_show(AddEmptyDesign(platform=USUAL_PLATFORM))

    def duplicate(self) -> None:
        """Add a copy of the shown variant and show it."""
        self._add_and_show(DuplicateDesign(self._controller.design_id))

    def ask_label(self) -> None:
        """Ask for a new label for the current variant."""
        design = self._controller.design
        if design is None:
            return
        dialog = TextPrompt(self._context, msg("Rename variant"), msg("Label"), design.label, parent=self._window)
        dialog.given.connect(self._rename)
        dialog.open_once()

    def recommend(self) -> None:
        """Recommend the variant, and ask for the reason if the figures favour another."""
        from designer.report.open_points import favoured_instead  # noqa: PLC0415 - not needed at startup

        self._controller.run(RecommendDesign(self._controller.design_id))
        project = self._controller.project
        job, done = partial(favoured_instead, project), partial(self._ask_reason, project)
        self._context.tasks.submit("recommendation", job, done, name=msg("Comparing variants"), heavy=True)

    def _ask_reason(self, compared: "Project", outcome: "JobOutcome[Design | None]") -> None:
        from designer.app.modes.document.reason_dialog import ReasonDialog  # noqa: PLC0415 - not needed at startup

        project = self._controller.project
        is_same = project.designs == compared.designs and project.recommended == compared.recommended
        if outcome.value is None or project.recommended is None or not is_same or project.recommendation_reason:
            return
        chosen = project.design(project.recommended).label
        dialog = ReasonDialog(
            self._controller, self._context, chosen=chosen, favoured=outcome.value.label, parent=self._window
        )
        dialog.open_once()

    def remove(self) -> None:
        self._controller.run(RemoveDesign(self._controller.design_id))

    def _add(self, dialog: "NewClusterDialog") -> None:
        new_id = AddDesign(dialog.blueprints()[0]).new_id(self._controller.project)
        if self._controller.run(dialog.addition()):
            self._controller.show_design(new_id)

    def _add_and_show(self, command: AddEmptyDesign | DuplicateDesign) -> None:
        new_id = command.new_id(self._controller.project)
        if self._controller.run(command):
            self._controller.show_design(new_id)

    def _rename(self, label: str) -> None:
        self._controller.break_merging()
        self._controller.run(RenameDesign(self._controller.design_id, label))

    def _show_adjacent(self, step: int) -> None:
        ids = [design.id for design in self._controller.project.designs]
        if self._controller.design_id in ids:
            self._controller.show_design(ids[(ids.index(self._controller.design_id) + step) % len(ids)])
