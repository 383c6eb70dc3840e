"""Change the shown variant's Windows version, architecture and storage in the popup, and show first what that does.

The edit has up to two parts. The *platform* is converted however much of the variant is drawn, and gets the product's
usual options. The popup then shows those options, such as the number of CSVs, and only if the architect changes one is
the storage built again with them. A variant without nodes has neither options nor a result to show.
"""

from PySide6.QtCore import QObject, QSignalBlocker
from PySide6.QtWidgets import QWidget

from designer.app.cluster_setup.by_architecture import ClusterSetup
from designer.app.cluster_setup.own_disks import own_disk_sites
from designer.app.cluster_setup.popup import SetupPopup
from designer.app.dialogs.variants.storage_fields import StorageOptionFields
from designer.app.document.document_controller import DocumentController
from designer.app.layouts import STRETCH, column, container, grows, scroll_area
from designer.app.services.context import AppContext
from designer.app.widgets.form import Form
from designer.app.widgets.parts import plain_label, section_head, show_or_hide
from designer.app.widgets.preview import ScenePreview
from designer.base.errors import DesignerError
from designer.base.texts import msg
from designer.drawing.graphics.ink import Role
from designer.editing.commands.drawing import SetPlatform
from designer.editing.commands.storage_product import ChangeStorage
from designer.editing.hardware.change_lines import hardware_changes
from designer.editing.undo.command import Command
from designer.editing.undo.macro import MacroCommand
from designer.model.design import Design
from designer.model.design_platform import Platform
from designer.model.site import SiteRole
from designer.model.storage.product import StorageProduct
from designer.planning.platforms import configured_platform
from designer.planning.storage_choice import StorageChoice, storage_choice_of, usual_choice
from designer.planning.variants import with_product

_RESULT_WIDTH, _PICTURE_HEIGHT, _CHANGES_HEIGHT = 400, 200, 130


class SetupEdit(QObject):
    """Builds the setup popup for the shown variant, previews the choice, and applies it as one undo step.

    It lives as long as its ``popup``.
    """

    def __init__(
        self, controller: DocumentController, context: AppContext, setup: ClusterSetup, parent: QWidget
    ) -> None:
        super().__init__()
        self._controller = controller
        self._context = context
        self._design = controller.project.design(controller.design_id)
        self._counts = _node_counts(self._design)
        self._offered_for: StorageProduct | None = None
        self._offered: StorageChoice | None = None
        """What the option fields held before the architect changed any; None while they are hidden."""
        self.popup = SetupPopup(context, setup, parent, asks_version=True, own_disks_of=self._own_disks_of)
        self.setParent(self.popup)
        self.popup.chosen.connect(self._apply)
        if self._design.nodes:
            self._add_details()

    def _add_details(self) -> None:
        context = self._context
        self._form = Form(context, label_width=120)
        self.storage = StorageOptionFields(context, self._form)
        self.picture = ScenePreview(context)
        self.picture.setFixedSize(_RESULT_WIDTH, _PICTURE_HEIGHT)
        self.changes = plain_label(context, "", wrap=True)
        self.refusal = plain_label(context, "", role=Role.FAILED, wrap=True)
        heading = msg("What will change")
        lines = container(column(self.refusal, self.changes, STRETCH), "page")
        area = scroll_area(lines, framed=False, name=context.text(heading))
        area.setFixedWidth(_RESULT_WIDTH)
        area.setMinimumHeight(_CHANGES_HEIGHT)
        result = container(column(self.picture, section_head(context, heading), grows(area), spacing=4))
        self.popup.extend(self._form, result)
        self.popup.setup_changed.connect(self._update)
        self._form.changed.connect(self._update)
        self._update()

    def _update(self) -> None:
        try:
            if self.popup.setup.product != self._offered_for:
                self._offer_options()
            after = self._result_of(self._steps())
        except DesignerError as error:
            self._show_refusal(self._context.text(error.message))
            self.changes.clear()
            return
        self._show_refusal("")
        self.picture.show_design(after)
        unchanged = msg("Nothing yet.") if after is self._design else msg("The hardware stays the same.")
        lines = hardware_changes(self._design, after) or (unchanged,)
        self.changes.setText("\n".join(map(self._context.text, lines)))

    def _show_refusal(self, reason: str) -> None:
        show_or_hide(self.refusal, reason)
        self.popup.buttons.main.setEnabled(not reason)

    def _offer_options(self) -> None:
        """Show the options that the variant would have on the chosen product, if it would have storage."""
        self._offered_for = self._offered = None
        self._form.hide()
        converted = self._result_of(self._platform_steps())
        self._offered_for = self.popup.setup.product
        choice = storage_choice_of(converted)
        if choice is None:
            return
        has_csvs = choice.product.uses_csv and SiteRole.PRIMARY not in own_disk_sites(converted)
        with QSignalBlocker(self._form):
            self.storage.offer(choice.product, has_csvs=has_csvs)
            self.storage.show_values(choice)
        self._form.show()
        self._counts = _node_counts(converted)
        self._offered = choice  # stays if the fields refuse it, as for more copies than the nodes can keep
        self._offered = self.storage.choice(*self._counts)

    def _result_of(self, steps: list[Command]) -> Design:
        if not steps:
            return self._design
        return self._controller.revised(self._as_one_command(steps)).project.design(self._design.id)

    def _apply(self) -> None:
        if steps := self._steps():
            self._controller.run(self._as_one_command(steps))

    def _as_one_command(self, steps: list[Command]) -> Command:
        return MacroCommand(tuple(steps), steps[0].label(self._controller.project))

    def _steps(self) -> list[Command]:
        """Return the commands for all that is chosen in the popup. Raises ``DesignerError`` if an option is wrong."""
        steps = self._platform_steps()
        if self._offered is not None:
            choice = self.storage.choice(*self._counts)
            if choice is not None and choice != self._offered:
                steps.append(ChangeStorage(self._design.id, choice, self._context.wording))
        return [*steps, *self.popup.setup.san_steps(self._design)]

    def _platform_steps(self) -> list[Command]:
        setup, design = self.popup.setup, self._design
        assert setup.product is not None
        platform = Platform(era=setup.era, storage=setup.product.id)
        if platform == configured_platform(design):
            return []
        return [SetPlatform(design.id, platform, self._context.wording)]

    def _own_disks_of(self, setup: ClusterSetup) -> frozenset[SiteRole]:
        counts = _node_counts(self._design)
        if setup.product is None or 1 not in counts:
            return frozenset()
        try:
            return own_disk_sites(with_product(self._design, usual_choice(setup.product, *counts)))
        except DesignerError:
            return frozenset()


def _node_counts(design: Design) -> tuple[int, int]:
    return design.node_count(SiteRole.PRIMARY), design.node_count(SiteRole.SECONDARY)
