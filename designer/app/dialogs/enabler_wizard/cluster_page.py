"""The first page: the variant, and the product to install in it."""

from collections.abc import Iterable
from functools import partial

from designer.app.dialogs.enabler_wizard.page import EnablerPage
from designer.app.layouts import extend, grid, grows
from designer.app.services.context import AppContext
from designer.app.widgets.choice_box import ChoiceBox
from designer.app.widgets.elided_label import ElidedLabel
from designer.app.widgets.parts import PADDING, plain_label, show_or_hide
from designer.app.widgets.preview import ScenePreview
from designer.base.texts import Message, msg
from designer.drawing.graphics.ink import Role
from designer.editing.cluster_enabler.draft import EnablerDraft
from designer.editing.cluster_enabler.services import detect_services
from designer.editing.commands.properties import SetClusterSetting
from designer.model.design import Design
from designer.model.labels.choice_labels import name_of_choice
from designer.model.policy import EnablerProduct, FailoverPolicy
from designer.model.reference import limits
from designer.model.storage.catalogue import PRODUCTS


class ClusterPage(EnablerPage):
    def __init__(self, context: AppContext, draft: EnablerDraft) -> None:
        intro = msg("Choose the Windows cluster and the product to install. Nothing changes until you finish.")
        super().__init__(context, draft, intro)
        self._drawn: Design | None = None
        self._set_aside: dict[str, EnablerDraft] = {}
        self.variant, self.product, self.version, self.policy = ChoiceBox(), ChoiceBox(), ChoiceBox(), ChoiceBox()
        boxes = (self.variant, self.product, self.version, self.policy)
        titles = (msg("Variant"), msg("Product"), msg("Version"), msg("Default failover policy"))
        cells = grid(
            list(map(self._label_for, boxes, titles, strict=True)), boxes, spacing=(PADDING, 4), shares=(4, 3, 2, 4)
        )
        self.set_aside_note = plain_label(context, "", role=Role.PENDING, wrap=True)
        self.picture = ScenePreview(context)
        self.state = ElidedLabel(role="dim")
        extend(self.column, cells, self.set_aside_note, grows(self.picture), self.state)
        self.variant.activated.connect(self._choose_variant)
        self.product.activated.connect(partial(self._set, self.product, "enabler.product"))
        self.version.activated.connect(partial(self._set, self.version, "enabler.version"))
        self.policy.activated.connect(self._choose_policy)
        self.first_control = self.variant

    def _refresh(self) -> None:
        draft = self._draft
        design, enabler = draft.before, draft.after.cluster.enabler
        versions = {*(release.text for release in limits.ENABLER_RELEASES), design.cluster.enabler.version}
        self._fill(self.variant, ((each.id, each.label) for each in draft.original.designs), design.id)
        products = (product.enabler for product in PRODUCTS if product.enabler is not EnablerProduct.NONE)
        self._fill(self.product, ((each.value, name_of_choice(each)) for each in products), enabler.product.value)
        self._fill(self.version, ((version, version) for version in sorted(versions)), enabler.version)
        self._fill(self.policy, ((each.value, name_of_choice(each)) for each in FailoverPolicy), enabler.policy.value)
        note = msg(
            "Finish configures only {variant}. Your choices for {others} are kept until you close the wizard.",
            variant=design.label,
            others=tuple(other.before.label for other in self._set_aside.values()),
        )
        show_or_hide(self.set_aside_note, self._context.text(note) if self._set_aside else "")
        if design is not self._drawn:
            self._drawn = design
            self.picture.show_design(design)
        state = msg(
            "Servers with the Cluster Enabler: {installed} of {nodes} · Resource groups configured for it: "
            "{configured} of {groups}",
            installed=sum(node.cluster_enabler_installed for node in design.nodes),
            nodes=len(design.nodes),
            configured=sum(service.configured for service in detect_services(design)),
            groups=len(design.groups),
        )
        self.state.setText(self._context.text(state))

    def _fill(self, box: ChoiceBox, entries: Iterable[tuple[str, Message | str]], current: str) -> None:
        box.clear()
        for value, text in entries:
            box.addItem(self._context.text(text), value)
        box.setCurrentIndex(box.findData(current))

    def _choose_variant(self) -> None:
        """Keep the choices made for this variant, and return to those made for the chosen one."""
        draft, chosen = self._draft, self.variant.currentData()
        if chosen == draft.design_id:
            return
        if draft != EnablerDraft.of(draft.original, draft.design_id):
            self._set_aside[draft.design_id] = draft
        self.changed.emit(self._set_aside.pop(chosen, None) or EnablerDraft.of(draft.original, chosen))

    def _set(self, box: ChoiceBox, path: str, index: int) -> None:
        self.changed.emit(self._draft.edited(SetClusterSetting(self._draft.design_id, path, box.itemData(index))))

    def _choose_policy(self) -> None:
        self.changed.emit(self._draft.with_policy(FailoverPolicy(self.policy.currentData())))
