"""The Cluster Enabler wizard: its pages, the obstacles under them, and Finish."""

from itertools import pairwise

from PySide6.QtWidgets import QWidget

from designer.app.dialogs.enabler_wizard.cluster_page import ClusterPage
from designer.app.dialogs.enabler_wizard.groups_page import GroupsPage
from designer.app.dialogs.enabler_wizard.node_pages import DiscoveryPage, InstallPage
from designer.app.dialogs.enabler_wizard.obstacle_list import ObstacleList
from designer.app.dialogs.enabler_wizard.page import EnablerPage
from designer.app.dialogs.enabler_wizard.review_page import ReviewPage
from designer.app.dialogs.enabler_wizard.services_page import ServicesPage
from designer.app.document.document_controller import DocumentController
from designer.app.services.context import AppContext
from designer.app.services.notices import Notice, NoticeSeverity
from designer.app.widgets.dialog import assign_mnemonics
from designer.app.widgets.wizard import Wizard
from designer.base.errors import DesignerError
from designer.base.texts import msg, msg_in
from designer.editing.cluster_enabler.draft import EnablerDraft
from designer.editing.cluster_enabler.obstacles import STAGE_LABELS, EnablerStage
from designer.editing.undo.command import Command

_STAGES: tuple[EnablerStage | None, ...] = (*EnablerStage, None)
"""The stage of each page; the review has none."""
_TITLES = (*(STAGE_LABELS[stage] for stage in EnablerStage), msg("Review dependencies"))
_LAST = len(_STAGES) - 1


class EnablerWizard(Wizard):
    """Works on a draft; Finish applies it to the project as one undo step."""

    def __init__(self, controller: DocumentController, context: AppContext, parent: QWidget | None = None) -> None:
        super().__init__(context, _TITLES, parent)
        self._controller = controller
        self.draft = EnablerDraft.of(controller.project, controller.design_id)
        self.setObjectName("enablerWizard")
        self.setWindowTitle(context.text(msg("Configure Cluster Enabler")))
        self._build_pages()
        self.steps.currentRowChanged.connect(self._refresh)
        self._go_to(0)

    @property
    def page(self) -> EnablerPage:
        return self._pages[self.steps.currentRow()]

    def _build_pages(self) -> None:
        context = self._context
        self.obstacles = ObstacleList(context)
        self.obstacles.fix_asked.connect(self._fix)
        self.obstacles.undo_asked.connect(self._undo_fix)
        kinds = (ClusterPage, DiscoveryPage, InstallPage, ServicesPage, GroupsPage, ReviewPage)
        self._pages: tuple[EnablerPage, ...] = tuple(kind(context, self.draft) for kind in kinds)
        for page in self._pages:
            page.changed.connect(self._adopt)
            self.stack.addWidget(page)
        self.column.addWidget(self.obstacles)  # below, so that a new obstacle does not move the controls

    def _adopt(self, draft: EnablerDraft) -> None:
        self.draft = draft
        self._refresh()

    def _refresh(self) -> None:
        place, text = self.steps.currentRow(), self._context.text
        stop = _STAGES.index(self.draft.stopped_at)
        is_stopped = self.draft.stopped_at is not None and stop <= place
        self.title.setText(text(_TITLES[place]))
        self.intro.setText(text(self.page.intro))
        self.page.show_draft(self.draft)
        self.stack.setCurrentIndex(place)
        self.obstacles.show_stage(self.draft, _STAGES[place])
        self._mark_steps(place, stop, is_stopped=is_stopped)
        self.back.setEnabled(place > 0)
        self.next.setEnabled(not is_stopped)
        self.next.setText(text(msg_in("wizard", "Finish") if place == _LAST else msg_in("wizard", "Next")))
        progress = msg("Step {step} of {steps}", step=place + 1, steps=len(_STAGES))
        self._show_status(msg("The wizard cannot continue past this obstacle.") if is_stopped else progress)
        for first, second in pairwise((self.obstacles, *self.obstacles.buttons)):
            self.setTabOrder(first, second)
        assign_mnemonics(self)

    def _focus_page(self) -> None:
        """Focus the first fix if the page is blocked, or else the page."""
        is_fixable = not self.next.isEnabled() and self.obstacles.buttons
        (self.obstacles.buttons[0] if is_fixable else self.page.first_control).setFocus()

    def _fix(self, fix: Command) -> None:
        try:
            self._adopt(self.draft.edited(fix, _STAGES[self.steps.currentRow()]))
        except DesignerError as refusal:
            self._show_status(refusal.message)
        self._focus_page()

    def _undo_fix(self) -> None:
        self._adopt(self.draft.without_last_edit())
        self._focus_page()

    def _finish(self) -> None:
        before = self._controller.project
        try:
            self._controller.attempt(self.draft.command())
        except DesignerError as refusal:
            self._show_status(refusal.message)
            return
        self._controller.show_design(self.draft.design_id)
        if self._controller.project is not before:
            text = msg("The Cluster Enabler is now configured in variant {variant}.", variant=self.draft.after.label)
            self._controller.notify(
                Notice(text, NoticeSeverity.DONE, msg("One Undo reverts all of the wizard's changes."))
            )
        self.accept()
