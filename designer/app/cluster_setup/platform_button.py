"""The button that shows and changes the Windows version, architecture and storage of the shown variant."""

from PySide6.QtCore import Qt

from designer.app.cluster_setup.by_architecture import ClusterSetup
from designer.app.cluster_setup.popup import SetupButton
from designer.app.document.document_controller import DocumentController
from designer.app.services.context import AppContext
from designer.base.texts import Message, msg
from designer.editing.commands.drawing import SetPlatform
from designer.editing.commands.properties import SetClusterSetting
from designer.editing.undo.command import Command
from designer.editing.undo.macro import MacroCommand
from designer.model.design_platform import USUAL_PLATFORM, Platform
from designer.model.era import facts
from designer.model.link import SanProtocol
from designer.planning.platforms import configured_platform, platform_of


class PlatformButton(SetupButton):
    """Applies the choice of its popup as one undo step."""

    _asks_version = True

    def __init__(self, controller: DocumentController, context: AppContext) -> None:
        super().__init__(context)
        self._controller = controller
        self.setToolTip(context.text(msg("Windows version, architecture and storage")))
        self.setAccessibleDescription(self.toolTip())
        self.setFocusPolicy(Qt.FocusPolicy.TabFocus)  # a click leaves the focus on the canvas
        controller.document_changed.connect(self._refresh)
        controller.design_shown.connect(self._refresh)
        self._refresh()

    def _refresh(self) -> None:
        design = self._controller.design
        self.setEnabled(design is not None)
        platform = USUAL_PLATFORM if design is None else configured_platform(design)
        self.show_setup(ClusterSetup(platform.era, platform.product, design.san if design else SanProtocol.ISCSI))
        if design is not None:
            self.show_results((design,))

    def _parts(self) -> list[Message | str]:
        return [facts(self.setup.era).label, *super()._parts()[-2:]]

    def _choose(self, setup: ClusterSetup) -> None:
        assert setup.product is not None
        before = self._controller.project.design(self._controller.design_id)
        platform = Platform(era=setup.era, storage=setup.product.id)
        steps: list[Command] = []
        if platform == platform_of(before) != configured_platform(before):
            steps.append(SetClusterSetting(before.id, "enabler.product", platform.product.enabler))
        elif platform != configured_platform(before):
            steps.append(SetPlatform(before.id, platform, self._context.wording))
        steps += setup.san_steps(before)
        if steps:
            self._controller.run(MacroCommand(tuple(steps), steps[0].label(self._controller.project)))
