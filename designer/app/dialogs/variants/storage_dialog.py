"""The dialog that gives a variant another storage product, and lists what that changes."""

from PySide6.QtWidgets import QWidget

from designer.analysis.lookups import oldest_era
from designer.app.cluster_setup.by_architecture import ClusterSetup
from designer.app.cluster_setup.own_disks import own_disk_sites
from designer.app.cluster_setup.popup import SETUP_TITLE
from designer.app.dialogs.variants.storage_fields import StorageFields
from designer.app.document.document_controller import DocumentController
from designer.app.layouts import STRETCH, column, container, extend, gap, grows, scroll_area
from designer.app.services.context import AppContext
from designer.app.widgets.form import Form, PreviewDialog
from designer.app.widgets.parts import plain_label, section_head
from designer.base.errors import DesignerError
from designer.base.texts import msg, msg_in
from designer.editing.commands.storage_product import ChangeStorage
from designer.editing.undo.command import Command
from designer.editing.undo.macro import MacroCommand
from designer.model.design import Design
from designer.model.era import Era
from designer.model.site import SiteRole
from designer.planning.advice import products_for, usual_choice
from designer.planning.storage_choice import storage_choice_of
from designer.planning.variants import with_product
from designer.requirements.changes import hardware_changes


class StorageDialog(PreviewDialog):
    """Applies the change as one undo step."""

    def __init__(
        self, controller: DocumentController, context: AppContext, design: Design, parent: QWidget | None = None
    ) -> None:
        title = msg("Storage product of {label}", label=design.label)
        super().__init__(context, title, msg_in("action", "Change"), parent)
        self.setObjectName("storageDialog")
        self._controller = controller
        self._design = design
        self._era = oldest_era(design) or Era.W2025
        form = Form(context)
        form.heading(SETUP_TITLE)
        self.storage = StorageFields(context, form)
        choice = storage_choice_of(design) or usual_choice(products_for(self._era)[0], 1, 1)
        self.storage.button.own_disks_of = self._own_disks_of
        self.storage.show_choice(self._era, choice, design.san)
        self.changes = plain_label(context, "", wrap=True)
        heading = msg("What will change")
        changes = scroll_area(container(column(self.changes, STRETCH), "page"), name=context.text(heading))
        extend(self.left, form, gap(12), section_head(context, heading), grows(changes))
        form.changed.connect(self._update)
        self.storage.button.setFocus()
        self.confirm.setDefault(True)
        self.resize(1080, 600)
        self._update()

    def accept(self) -> None:
        if self._controller.run(self._command()):
            super().accept()

    def _node_counts(self) -> list[int]:
        sites = (self._design.site_with_role(role) for role in (SiteRole.PRIMARY, SiteRole.SECONDARY))
        return [len(self._design.nodes_in(site.id)) if site else 0 for site in sites]

    def _own_disks_of(self, setup: ClusterSetup) -> frozenset[SiteRole]:
        counts = self._node_counts()
        if setup.product is None or 1 not in counts:
            return frozenset()
        try:
            return own_disk_sites(with_product(self._design, usual_choice(setup.product, *counts)))
        except DesignerError:
            return frozenset()

    def _command(self) -> Command:
        choice = self.storage.choice(*self._node_counts())
        assert choice is not None
        change = ChangeStorage(self._design.id, choice, self._context.wording)
        steps = self.storage.button.setup.san_steps(self._design)
        return MacroCommand((change, *steps), change.label(self._controller.project))

    def _update(self) -> None:
        self.storage.follow(self._era)
        try:
            after = self._controller.revised(self._command()).project.design(self._design.id)
        except DesignerError as error:
            self.changes.clear()
            self.show_refusal(error)
            return
        self.storage.show_results((after,))
        lines = hardware_changes(self._design, after)
        unchanged = msg("The product and its options stay the same.")
        self.changes.setText("\n".join(map(self._context.text, lines or [unchanged])))
        replaced = msg("Settings of the present arrays and volumes may be replaced; Undo restores them.")
        self.show_result(after, [[replaced], [msg("To keep this design as well, use New variant.")]])
