"""The Add variants dialog: other node counts, proposals for the client's facts, or an empty variant."""

from enum import IntEnum

from PySide6.QtCore import Signal
from PySide6.QtGui import QAction, QActionGroup
from PySide6.QtWidgets import QWidget

from designer.app.commands.segments import ActionSegments
from designer.app.dialogs.variants.counts_page import CountsPage
from designer.app.dialogs.variants.proposal_page import ProposalPage
from designer.app.document.document_controller import DocumentController, Mode
from designer.app.layouts import STRETCH, column, grows, row, stack
from designer.app.services.context import AppContext
from designer.app.widgets.dialog import ButtonBox, Dialog
from designer.app.widgets.parts import PADDING, EmptyState, link_button
from designer.base.errors import DesignerError
from designer.base.texts import Message, msg, msg_in, msg_n
from designer.comparison.proposal.start import sizable_designs
from designer.editing.commands.variants import AddEmptyDesign
from designer.editing.undo.command import Command
from designer.model.design_platform import USUAL_PLATFORM


class VariantSource(IntEnum):
    """Where the new variants come from, in the order of the dialog's pages."""

    COUNTS = 0
    PROPOSALS = 1
    EMPTY = 2


_TITLES = {
    VariantSource.COUNTS: msg("Other server counts"),
    VariantSource.PROPOSALS: msg("Proposed from requirements"),
    VariantSource.EMPTY: msg_in("a variant", "Empty"),
}


class AddVariantsDialog(Dialog):
    """Adds variants in one undo step. It opens on the page of ``source``, or else on the first that applies."""

    wizard_asked = Signal()
    versions_asked = Signal()

    def __init__(
        self,
        controller: DocumentController,
        context: AppContext,
        source: VariantSource = VariantSource.COUNTS,
        parent: QWidget | None = None,
    ) -> None:
        super().__init__(parent, "addVariantsDialog", context.text(msg("Add variants")), (1040, 590))
        self._controller = controller
        self._context = context
        self.counts = self._counts_page()
        self.proposals = ProposalPage(controller, context)
        self.proposals.changed.connect(self._update_button)
        hint = msg("You draw it yourself. It gets the client's requirements, and the VMs with its first server.")
        empty = EmptyState(context, "sitemap", msg("An empty canvas"), hint)
        self._pages = stack(self.counts or QWidget(), self.proposals, empty)

        self._actions = self._source_actions()
        segments = ActionSegments({source.name.lower(): action for source, action in self._actions.items()})
        self.wizard = link_button(context, msg("New cluster wizard…"), self._ask_wizard)
        self.wizard.setAutoDefault(False)
        self.versions = link_button(context, msg("Compare Windows versions…"), self._ask_versions)
        self.versions.setAutoDefault(False)
        self.versions.setEnabled(controller.design is not None and bool(controller.design.nodes))
        buttons = ButtonBox(self, context, msg("Add variants"))
        self.confirm = buttons.main
        self.confirm.setDefault(True)
        foot = row(self.wizard, self.versions, grows(buttons), spacing=PADDING)
        self.setLayout(column(row(segments, STRETCH), grows(self._pages), foot, margins=16, spacing=PADDING))
        self.finished.connect(self.proposals.stop)
        self.show_source(next(offered for offered in (source, *VariantSource) if self._actions[offered].isEnabled()))

    @property
    def source(self) -> VariantSource:
        return VariantSource(self._pages.currentIndex())

    def show_source(self, source: VariantSource) -> None:
        self._actions[source].setChecked(True)
        self._pages.setCurrentIndex(source)
        if source is VariantSource.PROPOSALS:
            self.proposals.start()
        elif source is VariantSource.COUNTS and self.counts is not None:
            self.counts.line.setFocus()
            self.counts.line.selectAll()
        self._update_button()

    def accept(self) -> None:
        controller = self._controller
        before, shown_id = controller.project, controller.design_id
        if self.source is VariantSource.PROPOSALS and not self.proposals.is_current:
            self.show_source(VariantSource.PROPOSALS)  # the project has changed since the search
            return
        if not controller.run(self._command()):
            return
        if self.source is VariantSource.PROPOSALS:
            if controller.project.recommended is None:
                controller.show_design(controller.project.planned_designs[0].id)  # it ranks first
            else:
                controller.show_design(self.proposals.successor_id(shown_id))
            controller.set_mode(Mode.COMPARE)
        elif len(controller.project.designs) == len(before.designs) + 1:  # beside several, the architect's stays open
            controller.show_design(controller.project.designs[len(before.designs)].id)
        if self.source is VariantSource.EMPTY:
            controller.set_mode(Mode.DESIGN)
        super().accept()

    def _counts_page(self) -> CountsPage | None:
        """Build the page of other node counts; None unless the shown variant has nodes to start from."""
        if self._controller.design is None:
            return None
        try:
            page = CountsPage(self._controller, self._context, self._controller.design)
        except DesignerError:
            return None
        page.changed.connect(self._update_button)
        return page

    def _source_actions(self) -> dict[VariantSource, QAction]:
        refusals: dict[VariantSource, Message] = {}
        if self.counts is None:
            refusals[VariantSource.COUNTS] = msg("Add a server first.")
        if not sizable_designs(self._controller.project, ""):
            refusals[VariantSource.PROPOSALS] = msg("Add or import VMs first; the variants are sized for them.")
        group = QActionGroup(self)
        group.triggered.connect(self._choose_source)
        actions = {}
        for source, title in _TITLES.items():
            action = actions[source] = group.addAction(self._context.text(title))
            action.setData(source.value)
            action.setCheckable(True)
            action.setEnabled(source not in refusals)
            action.setToolTip(self._context.text(refusals.get(source, "")))
        return actions

    def _choose_source(self, action: QAction) -> None:
        self.show_source(VariantSource(action.data()))

    def _page(self) -> CountsPage | ProposalPage | None:
        """Return the shown page; None for the empty variant, which has nothing to enter."""
        return {VariantSource.COUNTS: self.counts, VariantSource.PROPOSALS: self.proposals}.get(self.source)

    def _command(self) -> Command:
        page = self._page()
        return AddEmptyDesign(platform=USUAL_PLATFORM) if page is None else page.command()

    def _update_button(self) -> None:
        """Set the main button's text, and enable it if the page has a result.

        With no proposal ticked it stays enabled, since it still records what else was considered.
        """
        page = self._page()
        count = 1 if page is None else page.count
        if count is None:
            text = msg("Add variants")
        elif count:
            text = msg_n("Add {n} variant", "Add {n} variants", count)
        else:
            text = msg("Keep the present variants")
        self.confirm.setText(self._context.text(text))
        self.confirm.setEnabled(count is not None)

    def _ask_wizard(self) -> None:
        self.reject()
        self.wizard_asked.emit()

    def _ask_versions(self) -> None:
        self.reject()
        self.versions_asked.emit()
