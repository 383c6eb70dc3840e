"""The dialog that gives a variant another storage product, and lists what that changes."""

from PySide6.QtWidgets import QWidget

from designer.analysis.lookups import oldest_era
from designer.app.dialogs.variants.form import Form, PreviewDialog
from designer.app.dialogs.variants.storage_fields import StorageFields
from designer.app.document.document_controller import DocumentController
from designer.app.layouts import STRETCH, extend, gap
from designer.app.services.context import AppContext
from designer.app.widgets.parts import plain_label, section_head
from designer.base.errors import DesignerError
from designer.base.texts import Message, msg, msg_in
from designer.base.units import duration_text, microseconds
from designer.editing.commands.storage_product import ChangeStorage
from designer.help.choice_labels import name_of_choice
from designer.help.field_labels import field_label
from designer.model.design import Design
from designer.model.era import Era
from designer.model.products import products_of
from designer.model.site import SiteRole
from designer.planning.storage_choice import storage_choice_of

_NONE = msg("none")
_Values = tuple[Message | str, ...]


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
        form.heading(msg("Storage"))
        self.storage = StorageFields(form)
        self.storage.show_choice(self._era, storage_choice_of(design))
        self.changes = plain_label(context, "", wrap=True)
        extend(self.left, form, gap(12), section_head(context, msg("What will change")), self.changes, STRETCH)
        form.changed.connect(self._update)
        self.resize(1080, 600)
        self._update()

    def accept(self) -> None:
        if self._controller.run(self._command()):
            super().accept()

    def _command(self) -> ChangeStorage:
        sites = (self._design.site_with_role(role) for role in (SiteRole.PRIMARY, SiteRole.SECONDARY))
        choice = self.storage.choice(*(len(self._design.nodes_in(site.id)) if site else 0 for site in sites))
        assert choice is not None
        return ChangeStorage(self._design.id, choice, self._context.wording)

    def _update(self) -> None:
        self.storage.follow(self._era)
        try:
            after = self._command().apply(self._controller.project).design(self._design.id)
        except DesignerError as error:
            self.changes.clear()
            self.show_refusal(error)
            return
        before = _storage_facts(self._design)
        lines = [
            msg("{what}: {before} → {after}", what=what, before=before[what] or _NONE, after=values or _NONE)
            for what, values in _storage_facts(after).items()
            if values != before[what]
        ]
        unchanged = msg("The product and its options stay the same.")
        self.changes.setText("\n".join(map(self._context.text, lines or [unchanged])))
        kept = msg(
            "The nodes and VMs stay. Settings of the present arrays and volumes may be replaced; Undo restores them."
        )
        if (after.is_stretched, after.is_single_site) != (self._design.is_stretched, self._design.is_single_site):
            kept = msg("The VMs run at the primary site, and nodes keep their size. New variant also sizes the nodes.")
        self.show_result(after, [[kept]])


def _storage_facts(design: Design) -> dict[Message | str, _Values]:
    mediator, choice = design.mediator, storage_choice_of(design)
    products = products_of(design) or (() if choice is None else (choice.product,))
    return {
        msg("Storage product"): tuple(product.title for product in products),
        msg("Nodes"): _counted(len(design.nodes)),
        msg("Sites"): tuple(site.name for site in design.sites),
        msg("Arrays"): tuple(dict.fromkeys(array.model for array in design.arrays)),
        field_label("san"): (name_of_choice(design.san),) if design.arrays else (),
        msg("Data copies"): tuple(dict.fromkeys(str(pool.copies) for pool in design.pools)),
        msg("Pool drives"): _counted(sum(node.drives for node in design.nodes)),
        msg("Number of CSVs"): _counted(sum(lun.csv for lun in design.luns)),
        msg("Other LUNs"): _counted(sum(not lun.csv for lun in design.luns)),
        msg("Host paths to the other site"): _counted(sum(link.carried_by is not None for link in design.san_links)),
        msg("Replication link"): tuple(name_of_choice(link.protocol) for link in design.replication_links),
        field_label("interval_s"): (duration_text(microseconds(design.replica.interval_s)),) if design.replica else (),
        msg("Mediator"): ()
        if mediator is None
        else (design.name_of(mediator.site) if mediator.site else msg("Cloud"),),
        msg("Witness"): () if design.witness is None else (name_of_choice(design.witness.kind),),
        msg("Cluster Enabler"): (name_of_choice(design.cluster.enabler.product),),
    }


def _counted(count: int) -> _Values:
    return (str(count),) if count else ()
