"""The button that shows and changes the Windows version and the storage product of the shown variant."""

from functools import partial

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QMenu, QPushButton

from designer.app.document.document_controller import DocumentController
from designer.app.services.context import AppContext
from designer.base.texts import Message, msg
from designer.editing.commands.drawing import SetPlatform
from designer.editing.commands.properties import SetClusterSetting
from designer.model.design_platform import Platform
from designer.model.era import Era, facts
from designer.model.storage.catalogue import CHOICES
from designer.planning.advice import products_for
from designer.planning.platforms import configured_platform, platform_of, product_label
from designer.planning.storage_choice import runs_on


class PlatformButton(QPushButton):
    """A product that needs a later version says so; a version that needs another product names it."""

    def __init__(self, controller: DocumentController, context: AppContext) -> None:
        super().__init__()
        self._controller = controller
        self._context = context
        self.setToolTip(context.text(msg("Windows version and storage product")))
        self.setAccessibleDescription(self.toolTip())
        self.setFocusPolicy(Qt.FocusPolicy.TabFocus)  # a click leaves the focus on the canvas
        self.setStyleSheet("QPushButton { padding-right: 24px; }")
        self.choices = QMenu(self)
        self.choices.aboutToShow.connect(self._fill)
        self.setMenu(self.choices)
        controller.document_changed.connect(self._refresh)
        controller.design_shown.connect(self._refresh)
        self._refresh()

    def _refresh(self) -> None:
        design = self._controller.design
        self.setEnabled(design is not None)
        self.setText(self._context.text((Platform() if design is None else configured_platform(design)).label))

    def _fill(self) -> None:
        self.choices.clear()
        design = self._controller.project.design(self._controller.design_id)
        now = platform_of(design)
        for era in reversed(Era):
            fits = runs_on(now.product, era)
            platform = Platform(era=era, storage=now.storage if fits else products_for(era)[0].id)
            self._offer(facts(era).label if fits else platform.label, platform, now)
        self.choices.addSeparator()
        for product in CHOICES:
            self._offer(product_label(product, now.era), now.evolve(storage=product.id), configured_platform(design))

    def _offer(self, text: Message | str, platform: Platform, now: Platform) -> None:
        action = self.choices.addAction(self._context.text(text))
        action.setCheckable(True)
        action.setChecked(platform == now)
        action.setEnabled(runs_on(platform.product, platform.era))
        action.triggered.connect(partial(self._choose, platform))

    def _choose(self, platform: Platform) -> None:
        before = self._controller.project.design(self._controller.design_id)
        if platform == platform_of(before) != configured_platform(before):
            self._controller.run(SetClusterSetting(before.id, "enabler.product", platform.product.enabler))
            return
        self._controller.run(SetPlatform(before.id, platform, self._context.wording))
